//! Closes the connections of an interview that is over, and unloads a room that is empty.

use std::time::Duration;

use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::limit;
use tokio::time::Instant;

use super::RoomLoop;
use crate::protocol::CloseReason;

impl RoomLoop {
    /// Once no more events can come, closes the connections that are up to date.
    pub(super) fn close_if_over(&mut self) {
        let is_complete = match self.room.state {
            InterviewState::Cancelled => true,
            InterviewState::Finished => self.room.report_ready || self.waited,
            _ => false,
        };
        let settled = self.preparing.is_none() && self.proposing.is_empty();
        if is_complete && settled && self.waiting.is_empty() && self.pad.is_settled() {
            self.roster.dismiss(CloseReason::RoomFinished, || None, |c| c.live);
            self.arm_idle_timer();
        } else if self.room.state.is_over() && self.deadline.is_none() && !self.waited {
            self.deadline = Some(Instant::now() + Duration::from_secs(limit::GOODBYE_SECONDS));
        }
    }

    /// Starts the idle timer of an empty room.
    pub(super) fn arm_idle_timer(&mut self) {
        if self.roster.is_empty() {
            self.deadline = Some(Instant::now() + Duration::from_secs(limit::ROOM_IDLE_SECONDS));
        }
    }

    /// Handles the deadline and returns whether the loop ends.
    pub(super) fn on_deadline(&mut self) -> bool {
        if self.roster.is_empty() {
            let busy = !self.waiting.is_empty()
                || !self.proposing.is_empty()
                || self.preparing.is_some()
                || !self.pad.is_settled()
                || !self.inputs.is_empty();
            if !busy && self.registry.retire(self.room.plan.id, &self.mailbox) {
                return true;
            }
            self.arm_idle_timer();
        } else {
            self.deadline = None;
            self.waited = true;
            self.close_if_over();
        }
        false
    }
}
