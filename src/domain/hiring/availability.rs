//! Interviewers' hours and busy times.

mod calendar;
mod days_off;
mod hours;

use crate::periods::Period;
pub use calendar::{
    BusyTimes, CALENDAR_HOSTS_MAX, CalendarProblem, CalendarSummary, FEED_BYTES_MAX,
    FEED_SECONDS_MAX, FEED_TEXT_BYTES_MAX, GZIP_MAGIC,
};
pub use days_off::{DAYS_OFF_MAX, DayOff};
pub use hours::{Availability, BookedInterview, DailyHours, FreeTime, HoursException, WeeklyHours};
use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::id::PersonId;
use crate::schema_version::{BOOKING, PLAN_CHANGES, SCREENING};
use crate::time::{Day, Time};

/// A command on interviewers' hours and busy times.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum AvailabilityCommand {
    /// Replaces a person's hours.
    SetHours {
        /// Their owner.
        person: PersonId,
        /// The new hours.
        hours: Availability,
        /// If given, the command is refused unless this is the stored revision.
        base_revision: Option<u32>,
    },
    /// Sets or replaces the calendar that a person's busy times are read from.
    ConnectCalendar {
        /// Its owner.
        person: PersonId,
        /// The feed's secret address.
        url: String,
        /// What was read from it.
        busy: BusyTimes,
    },
    /// Deletes a calendar's address and busy times.
    DisconnectCalendar {
        /// Its owner.
        person: PersonId,
    },
    /// Stores what has changed in a calendar.
    UpdateCalendar {
        /// Its owner.
        person: PersonId,
        /// The time of the check that this one follows. It is ignored after any other.
        previous_check: Time,
        /// Busy times that are gone.
        removed: Vec<Period>,
        /// New busy times.
        added: Vec<Period>,
        /// How completely it was read.
        summary: CalendarSummary,
    },
    /// Records that a calendar could not be read. Its busy times stay.
    RecordCalendarFailure {
        /// Its owner.
        person: PersonId,
        /// The time of the check that this one follows. It is ignored after any other.
        previous_check: Time,
        /// The cause.
        problem: CalendarProblem,
    },
    /// Changes the hosts that calendars may be read from, besides those in the settings.
    ChangeCalendarHosts {
        /// Normalised hosts to add.
        allow: Vec<String>,
        /// Normalised hosts to remove.
        remove: Vec<String>,
    },
    /// Changes the organisation's days off. Booked interviews stay.
    ChangeDaysOff {
        /// The entries to add or rename.
        add: Vec<DayOff>,
        /// The first and last date of each entry to remove.
        remove: Vec<(Day, Day)>,
    },
}

impl AvailabilityCommand {
    /// A feed's control of a person's free time, and an allowed host, would outlast an API token.
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::SetHours { .. }
            | Self::DisconnectCalendar { .. }
            | Self::UpdateCalendar { .. }
            | Self::RecordCalendarFailure { .. } => Policy::since(BOOKING),
            Self::ConnectCalendar { .. } => Policy::since(BOOKING).interactive(),
            Self::ChangeCalendarHosts { .. } => Policy::since(PLAN_CHANGES).interactive(),
            Self::ChangeDaysOff { .. } => Policy::since(SCREENING),
        }
    }
}
