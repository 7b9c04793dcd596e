//! Whether a later step of an application has stopped one of its booking links.

use greenroom_domain::hiring::application_table::Row;
use greenroom_domain::hiring::position::Round;
use greenroom_domain::interviews::interview::InterviewState::{Finished, Live};
use greenroom_domain::time::Time;

use super::Application;

impl Application {
    /// Whether a status, or a decision since a link was sent, stops that link.
    pub(crate) fn pauses_link(&self, rounds: &[Round], sent_at: Time, is_unused: bool) -> bool {
        match self.status() {
            Some(stored) => Row::with_status(Some(stored.status)).links.stop(is_unused),
            None if self.decided_at() < Some(sent_at) => false,
            None => Row::of(self.decided_stage(rounds)).links.stop(is_unused),
        }
    }

    /// Whether a later round has begun since the link for `round` was sent. One that is only
    /// scheduled does not count, because the rounds of one day are booked in any order.
    pub(crate) fn overtakes_link(&self, rounds: &[Round], round: &str, sent_at: Time) -> bool {
        let is_later = |other: &str| {
            rounds.iter().skip_while(|one| one.id != round).skip(1).any(|one| one.id == other)
        };
        self.interviews.iter().enumerate().any(|(n, item)| {
            matches!(self.effective_state(n), Live | Finished)
                && !self.outdates(item.sitting.interview)
                && item.sitting.round.as_deref().is_some_and(is_later)
                && item.sitting.starts_at.max(Some(self.changed_at[n])) >= Some(sent_at)
        })
    }
}
