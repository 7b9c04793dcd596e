//! The questions of the kits that a person may practise.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use greenroom_domain::accounts::person::Role;
use greenroom_domain::interviews::analysis::QuestionType::{Design, Fact, Hypothetical, Knowledge};
use greenroom_domain::interviews::kit::essential::EssentialPoints;
use greenroom_domain::interviews::kit::{Kit, KitQuestion};
use greenroom_domain::search::fold;
use greenroom_formats::kits::for_practice;
use greenroom_insight::coach::practice_plan::{COMMON_KIT, STORY_OPENERS};
use greenroom_insight::coach::theme;
use greenroom_store::{Fault, query};

use super::wording::Wording;

/// An estimate for a question with its rubric and example, held twice.
const QUESTION_BYTES: usize = 4 << 10;

/// The newest version of a kit of the organisation.
#[derive(PartialEq)]
pub struct OrganisationKit {
    /// `None` if the person may not practise it. It still hides the built-in kit with its id.
    content: Option<Kit>,
    /// With `version`, what the bands of unfinished practices depend on.
    essential: EssentialPoints,
    version: u32,
}

/// A question in a kit.
pub struct KitEntry {
    /// The kit's id.
    pub kit_id: String,
    /// The kit's title.
    pub title: String,
    /// The kit's job title.
    pub role: String,
    /// False for a kit of the organisation.
    pub is_built_in: bool,
    /// Whether it is a programming problem.
    pub is_code: bool,
    /// The question with its rubric.
    pub question: KitQuestion,
    pub(super) wording: Arc<Wording>,
    pub(super) folded_title: String,
}

static BUILT_IN: LazyLock<Vec<Arc<KitEntry>>> = LazyLock::new(|| {
    let of = |kit: &Kit| entries(kit, true);
    let mut all: Vec<_> = for_practice().iter().flat_map(of).collect();
    all.sort_by_key(|entry| entry.kit_id != COMMON_KIT);
    all
});

impl KitEntry {
    /// Whether it asks for knowledge or code, or for what the person would do in a case that no
    /// theme of stories covers.
    pub fn needs_no_story(&self) -> bool {
        let KitQuestion { id, text, asks, reference, .. } = &self.question;
        if matches!(asks, Some(Knowledge | Fact)) || self.is_code || reference.is_some() {
            return true;
        }

        let is_hypothetical = match asks {
            Some(asks) => matches!(asks, Hypothetical | Design),
            None => {
                let opens_story = STORY_OPENERS.iter().any(|opener| text.starts_with(opener));
                !opens_story && (text.contains("What would you") || text.contains("How would you"))
            }
        };
        let relation = theme::of_question(&self.kit_id, id).filter(|_| self.is_built_in);
        is_hypothetical && relation.is_none_or(|relation| relation.asks_for.is_none())
    }
}

impl OrganisationKit {
    /// All of them by id, as someone with this role sees them now.
    pub fn load(db: &query::Connection, role: Role) -> Result<BTreeMap<String, Self>, Fault> {
        let mut found = BTreeMap::new();
        for kit in query::interviews::kit::list(db)? {
            let (id, version) = (kit.id.clone(), kit.version);
            let essential = kit.essential();
            let content = query::interviews::kit::is_seen_by(db, &kit, role)?.then_some(kit);
            found.insert(id, OrganisationKit { content, essential, version });
        }
        Ok(found)
    }

    pub(super) fn bytes(&self) -> usize {
        self.content.as_ref().map_or(0, |kit| kit.questions.len() * QUESTION_BYTES)
    }
}

/// The common questions, the other built-in ones, then the organisation's.
pub(super) fn questions(kits: &BTreeMap<String, OrganisationKit>) -> Vec<Arc<KitEntry>> {
    let built_in = BUILT_IN.iter().filter(|entry| !kits.contains_key(&entry.kit_id)).cloned();
    let open = kits.values().filter_map(|kit| kit.content.as_ref());
    built_in.chain(open.flat_map(|kit| entries(kit, false))).collect()
}

fn entries(kit: &Kit, is_built_in: bool) -> Vec<Arc<KitEntry>> {
    let entry = |question: &KitQuestion| KitEntry {
        kit_id: kit.id.clone(),
        title: kit.title.clone(),
        role: kit.role.clone(),
        is_built_in,
        is_code: !question.code.is_empty(),
        question: question.clone(),
        wording: Wording::of(&question.text),
        folded_title: fold(&kit.title),
    };
    kit.questions.iter().map(entry).map(Arc::new).collect()
}
