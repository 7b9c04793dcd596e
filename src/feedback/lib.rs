//! What a person who practises is told about their answers.
//!
//! `check` finds the key points and mistakes in an answer with the content model. `decide` turns an
//! analysis into the band, the praise and the one next step, in the words of the coaching `notes`.
//! `review` does that for a whole practice. `own_words` and `improved` keep follow-up questions and
//! an LLM's rewrite to what the person said.
//!
//! **Invariant:** [`decide`] is the only source of feedback, so every screen and export agrees.
//!
//! **Invariant:** an answer with a warning gets no praise and no confirmed point.

mod check;
mod clauses;
mod decide;
mod improved;
mod notes;
mod own_words;
pub mod review;
mod wording;

pub use check::{Entailment, check};
pub use decide::{
    Band, Feedback, NextKind, NextStep, Praise, decide, decide_with_claims, withhold_credit,
};
pub use improved::without_added_facts;
pub use own_words::in_own_words;
