//! The pause in which a restored installation sends and deletes nothing, until an admin resumes.
//!
//! Like a clock jump, it is stored as a system alert, which every node can apply.

use crate::hiring::appointment::invitation::EmailKind;
use crate::operations::OperationsCommand;
use crate::operations::clock_jump::KEY_PREFIX;
use crate::operations::mail::{
    ACCOUNT_INVITATION, ASSIGNMENT_SET, PRACTICE_REMINDER, URGENT_EVENTS,
};
use crate::time::Time;

/// Follows the prefix of a jump's key, because a later recovery keeps only those alerts.
const KEY_KIND: &str = "restore.";

/// The events that time alone causes, so that the lost server queued them too.
const TIMED_EVENTS: [&str; 4] = [
    EmailKind::InterviewReminder.as_str(),
    EmailKind::ScorecardReminder.as_str(),
    PRACTICE_REMINDER,
    ASSIGNMENT_SET,
];

/// How long a restored node may take to queue those that were due before it started.
const CATCH_UP_MS: i64 = 60_000;

/// The admin's next step.
pub const ADVICE: &str = "That includes decisions, withdrawals, legal holds and erasures. Waiting \
    emails may have been sent already. Review what waits on the Backups page, then resume.";

/// The command that lists what waits.
pub const REVIEW_COMMAND: &str = "greenroom backup waiting";

/// A restore that no admin has reviewed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RestorePause {
    /// When the backup was made after which changes may be missing.
    pub backup_at: Time,
    /// When the restored node first started.
    pub since: Time,
}

impl RestorePause {
    /// The time after which a backup may lack changes. One that was made during an earlier pause
    /// still has the gap of that restore.
    pub fn gap_start(made_at: Time, earlier: Option<RestorePause>) -> Time {
        earlier.map_or(made_at, |earlier| earlier.backup_at.min(made_at))
    }

    /// The events of the links that leave during the pause, if they were requested after it began.
    pub fn link_events() -> impl Iterator<Item = &'static str> {
        URGENT_EVENTS.into_iter().chain([ACCOUNT_INVITATION])
    }

    /// Whether a delivery was due before the restore, so that the lost server may have sent it.
    pub fn may_have_been_sent(self, event: &str, due_at: Time) -> bool {
        let delay_ms = if TIMED_EVENTS.contains(&event) { CATCH_UP_MS } else { 0 };
        due_at < self.since.plus_ms(delay_ms)
    }

    /// What the admin is told.
    pub fn describe(self) -> String {
        format!(
            "Emails, webhooks and automatic deletion are paused after a restore. Changes after {} \
             may be missing.",
            to_the_minute(self.backup_at)
        )
    }

    /// The command that stores the pause and emails the admins.
    pub fn record(self) -> OperationsCommand {
        let fix = format!("{ADVICE}\n\n{REVIEW_COMMAND}");
        OperationsCommand::RaiseAlert { key: self.key(), what: self.describe(), fix }
    }

    /// The command that ends it.
    pub fn clear(self) -> OperationsCommand {
        OperationsCommand::ClearAlert { key: self.key() }
    }

    /// The pause that an alert names, if it names one.
    pub fn from_alert(key: &str, since: Time) -> Option<RestorePause> {
        let backup_at = key.strip_prefix(KEY_PREFIX)?.strip_prefix(KEY_KIND)?.parse().ok()?;
        Some(RestorePause { backup_at: Time(backup_at), since })
    }

    fn key(self) -> String {
        format!("{KEY_PREFIX}{KEY_KIND}{}", self.backup_at.0)
    }
}

/// A time for a sentence, such as `2027-01-05 02:00 UTC`.
pub fn to_the_minute(at: Time) -> String {
    let minutes = at.0.div_euclid(60_000).rem_euclid(24 * 60);
    format!("{} {:02}:{:02} UTC", at.day(), minutes / 60, minutes % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_was_due_before_the_restore_may_have_been_sent() {
        let pause = RestorePause { backup_at: Time(0), since: Time(1_000) };
        let (rejection, reminder) =
            (EmailKind::Decision.as_str(), EmailKind::InterviewReminder.as_str());

        assert!(pause.may_have_been_sent(rejection, Time(999)));
        assert!(!pause.may_have_been_sent(rejection, Time(4_000)));
        assert!(pause.may_have_been_sent(reminder, Time(4_000)));
        assert!(!pause.may_have_been_sent(reminder, pause.since.plus_ms(CATCH_UP_MS)));
    }
}
