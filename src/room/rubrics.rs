//! Finds the rubric of a question in a room: in the interview's kit, or in the coach's bank.

use std::sync::Arc;

use crate::domain::content::Rubric;
use crate::domain::interview::{Kind, Plan};
use crate::domain::kit::Kit;
use crate::insight::coach::BankQuestion;
use crate::store::{Fault, query};

/// The rubrics that are built into the binary.
#[derive(Clone, Default)]
pub struct Rubrics {
    kits: Arc<[Kit]>,
    bank: Arc<[BankQuestion]>,
}

impl Rubrics {
    /// From the built-in kits and the coach's bank.
    pub fn new(kits: &[Kit], bank: &[BankQuestion]) -> Rubrics {
        Rubrics { kits: kits.into(), bank: bank.into() }
    }

    /// The rubric of the question with this text; empty if it has none.
    pub fn find(
        &self,
        db: &query::Connection,
        plan: &Plan,
        question: &str,
    ) -> Result<Rubric, Fault> {
        let is_asked = |text: &str| text.trim() == question.trim();
        let kit = self.kit(db, plan)?;
        let in_kit = kit.iter().flat_map(|kit| &kit.questions).find(|one| is_asked(&one.text));
        let in_bank = || self.bank.iter().find(|one| is_asked(&one.text)).map(BankQuestion::rubric);
        Ok(in_kit.map(|one| one.rubric()).or_else(in_bank).unwrap_or_default())
    }

    fn kit(&self, db: &query::Connection, plan: &Plan) -> Result<Option<Kit>, Fault> {
        let Some(id) = &plan.kit_id else { return Ok(None) };
        let Some(stored) = query::scorecard::kit(db, plan.id)? else {
            return Ok(self.kits.iter().find(|kit| kit.id == *id).cloned());
        };
        if plan.kind == Kind::Live {
            return Ok(Some(stored));
        }
        // A result shows the rubric's points, and the kit may have been closed to candidates since.
        let Some(owner) = query::person::by_id(db, plan.owner)? else { return Ok(None) };
        Ok(query::kit::is_seen_by(db, &stored, owner.role)?.then_some(stored))
    }
}
