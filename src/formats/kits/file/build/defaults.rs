//! Fills in what a plain list of questions leaves out.

use greenroom_domain::kit::Kit;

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

/// Gives every question a competency. For files that define none.
pub(super) fn competency(kit: &mut Kit) {
    for question in kit.questions.iter_mut().filter(|one| one.competency.trim().is_empty()) {
        question.competency = COMPETENCY.to_owned();
    }
}

/// Uses the title as the role, and the standard levels for a competency that has none.
pub(super) fn role_and_levels(kit: &mut Kit) {
    if kit.role.is_empty() {
        kit.role.clone_from(&kit.title);
    }
    for competency in kit.competencies.iter_mut().filter(|one| one.anchors.is_empty()) {
        competency.anchors = LEVELS.map(str::to_owned).into();
    }
}
