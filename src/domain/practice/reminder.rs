//! The daily reminder to practise. A person has one time of day, and turns it on for each job.

mod schedule;

pub use schedule::{
    CALENDAR_DAYS, IDLE_DAYS, RemindedJob, ReminderSchedule, next_occurrence, reminder_days,
};
use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::id::{JobAdId, PersonId};
use crate::local_time::TimeOfDay;
use crate::schema_version::PRACTICE_REMINDERS;
use crate::time::Time;

/// A person's reminder. It outlasts their jobs, so that old unsubscribe links keep working.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reminder {
    /// The recipient.
    pub person: PersonId,
    /// The local time of the email.
    pub time: TimeOfDay,
    /// The IANA name of their time zone.
    pub time_zone: String,
    /// The unsubscribe token. It is random and not signed, so it survives a key rotation.
    pub secret: String,
    /// When the worker looks at it next; `None` once it has ended.
    pub next_at: Option<Time>,
    /// When the last email was queued.
    pub sent_at: Option<Time>,
}

/// What the worker decided for a reminder that was due. It needs time zone data, which may differ
/// between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReminderRun {
    /// The recipient.
    pub person: PersonId,
    /// The `next_at` that the worker read. The run is ignored if that has changed.
    pub due_at: Time,
    /// Whether to queue today's email.
    pub sends: bool,
    /// The jobs whose reminder has ended.
    pub ended: Vec<JobAdId>,
    /// When to look again; `None` if no job is left.
    pub next_at: Option<Time>,
}

/// A command on practice reminders.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ReminderCommand {
    /// Turns the reminder on for a job, and sets the person's time.
    Enable {
        /// The job's owner.
        person: PersonId,
        /// The job.
        job_ad: JobAdId,
        /// The local time of the email.
        time: TimeOfDay,
        /// The IANA name of their time zone.
        time_zone: String,
        /// The unsubscribe token, unless they have one.
        secret: String,
        /// The next occurrence of `time`.
        next_at: Time,
    },
    /// Turns it off.
    Disable {
        /// The job's owner.
        person: PersonId,
        /// The job; `None` for all.
        job_ad: Option<JobAdId>,
    },
    /// Queues the emails that are due, and schedules the next run of each reminder.
    Run {
        /// One for each person.
        runs: Vec<ReminderRun>,
    },
}

impl ReminderCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Enable { .. } | Self::Run { .. } => Policy::since(PRACTICE_REMINDERS),
            Self::Disable { .. } => Policy::since(PRACTICE_REMINDERS).vital(),
        }
    }
}
