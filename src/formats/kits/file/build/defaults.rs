//! Fills in what a plain list of questions leaves out.

use greenroom_domain::interviews::kit::Kit;
use serde::{Deserialize, Serialize};

/// The competency of a list without headings.
const COMPETENCY: &str = "General";

/// Rating levels that suit any competency. The kit editor has the same ones.
const LEVELS: [&str; 5] = [
    "Gives no relevant example, or one that raises concerns.",
    "Answers in general terms, and their own part is unclear.",
    "Gives a relevant example and explains what they did.",
    "Handles a difficult case well, with reasons and a clear result.",
    "Also shows a lasting improvement, or helps others to do the same.",
];

/// The texts that are filled in. They are English by default.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct KitDefaults {
    /// The competency of a list without headings.
    pub competency: String,
    /// The five rating levels.
    pub levels: Vec<String>,
}

impl Default for KitDefaults {
    fn default() -> KitDefaults {
        KitDefaults { competency: COMPETENCY.to_owned(), levels: LEVELS.map(str::to_owned).into() }
    }
}

impl KitDefaults {
    /// Gives every question a competency. For files that define none.
    pub(super) fn fill_competency(&self, kit: &mut Kit) {
        for question in kit.questions.iter_mut().filter(|one| one.competency.trim().is_empty()) {
            question.competency.clone_from(&self.competency);
        }
    }

    /// Uses the title as the role, and the standard levels for a competency that has none.
    pub(super) fn fill_role_and_levels(&self, kit: &mut Kit) {
        if kit.role.is_empty() {
            kit.role.clone_from(&kit.title);
        }
        for competency in kit.competencies.iter_mut().filter(|one| one.anchors.is_empty()) {
            competency.anchors.clone_from(&self.levels);
        }
    }
}
