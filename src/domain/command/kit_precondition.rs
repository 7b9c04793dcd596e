//! The condition under which a kit or its draft may be changed.

use serde::{Deserialize, Serialize};

/// Precedes a change to a kit in a batch, and refuses the batch if the condition does not hold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KitPrecondition {
    /// The kit's id.
    pub id: String,
    /// Whether the change is to the draft, and not to the published kit.
    pub of_draft: bool,
    /// The entity tags of `If-Match`, without quotes.
    pub if_match: Option<Vec<String>>,
    /// The entity tags of `If-None-Match`, without quotes.
    pub if_none_match: Option<Vec<String>>,
}

impl KitPrecondition {
    /// Whether it holds for the current entity tags of the kit and of its draft.
    ///
    /// Editing passes from one to the other, so the other's tag matches too. A new draft may name
    /// the version that it is based on. Publishing may name the draft that it replaces, which
    /// proves that nobody has saved or published since.
    pub fn holds(&self, published: Option<&str>, draft: Option<&str>) -> bool {
        let (own, other) = if self.of_draft {
            (draft, published.filter(|_| draft.is_none()))
        } else {
            (published, draft)
        };
        let names_own = |tag: &String| own.is_some_and(|own| tag == "*" || tag == own);
        let names_either = |tag: &String| names_own(tag) || other == Some(tag.as_str());
        self.if_match.as_ref().is_none_or(|tags| tags.iter().any(names_either))
            && !self.if_none_match.iter().flatten().any(names_own)
    }
}
