//! Divides the questions of a position's kits among its rounds, so that none is asked twice.
//!
//! The division depends only on the plan, so all candidates get the same questions in a round.

use std::collections::BTreeSet;

use greenroom_domain::hiring::position::Round;
use greenroom_domain::interviews::kit::{Kit, KitQuestion};

use super::StoredPosition;

impl StoredPosition {
    /// The kit of a round with only that round's questions. A round for which none is left keeps
    /// the whole kit, because repeating a question is better than having none.
    pub fn kit_for_interview(&self, round: &str) -> Option<Kit> {
        let mut kit = self.kit_of(round)?.clone();
        // By text, because two kits can have the same question.
        let mut asked = BTreeSet::new();
        for planned in &self.position.rounds {
            let mut share = self.share_of(planned);
            share.retain(|question| !asked.contains(&question.text));
            if planned.id == round && !share.is_empty() {
                kit.questions = share.into_iter().cloned().collect();
                break;
            }
            asked.extend(share.into_iter().map(|question| &question.text));
        }
        Some(kit)
    }

    /// The rounds that assess a competency of the same kit take its questions in turn.
    fn share_of(&self, round: &Round) -> Vec<&KitQuestion> {
        let Some(kit) = self.kit_of(&round.id) else { return Vec::new() };
        let is_its_turn = |(n, question): &(usize, &KitQuestion)| {
            let competency = &question.competency;
            let assesses = |other: &&Round| {
                self.kit_of(&other.id).is_some_and(|other| other.id == kit.id)
                    && (other.competencies.is_empty() || other.competencies.contains(competency))
            };
            let earlier = kit.questions[..*n].iter().filter(|one| one.competency == *competency);
            let mut turns = self.position.rounds.iter().filter(assesses).cycle();
            turns.nth(earlier.count()).is_some_and(|taker| taker.id == round.id)
        };
        kit.questions.iter().enumerate().filter(is_its_turn).map(|(_, question)| question).collect()
    }
}
