//! Whether a later step of an application has stopped one of its booking links.

use greenroom_domain::hiring::application_table::Row;
use greenroom_domain::hiring::position::Round;
use greenroom_domain::interviews::interview::InterviewState::{Finished, Live};
use greenroom_domain::time::Time;
use rusqlite::Connection;

use super::Application;
use crate::Fault;
use crate::query::hiring::appointment;

impl Application {
    /// Whether a status, or a decision since a link was sent, stops that link.
    pub(crate) fn pauses_link(&self, rounds: &[Round], sent_at: Time, is_unused: bool) -> bool {
        match self.status() {
            Some(stored) => Row::with_status(Some(stored.status)).links.stop(is_unused),
            None if self.decided_at() < Some(sent_at) => false,
            None => Row::of(self.decided_stage(rounds)).links.stop(is_unused),
        }
    }

    /// Whether a later round has begun, or was logged with any date, since the link for `round` was
    /// sent. One that is only scheduled does not count: the rounds of a day are booked in any order.
    pub(crate) fn overtakes_link(
        &self,
        db: &Connection,
        rounds: &[Round],
        (round, sent_at): (&str, Time),
    ) -> Result<bool, Fault> {
        let is_later = |other: &str| {
            rounds.iter().skip_while(|one| one.id != round).skip(1).any(|one| one.id == other)
        };
        for (n, item) in self.interviews.iter().enumerate() {
            if matches!(self.effective_state(n), Live | Finished)
                && !self.outdates(item.sitting.interview)
                && item.sitting.round.as_deref().is_some_and(is_later)
            {
                let entered =
                    appointment::of(db, item.sitting.interview)?.map(|one| one.changed_at);
                if item.sitting.starts_at.max(Some(self.changed_at[n])).max(entered)
                    >= Some(sent_at)
                {
                    return Ok(true);
                }
            }
        }
        Ok(false)
    }
}
