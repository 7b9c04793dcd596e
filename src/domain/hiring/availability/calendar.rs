//! What is read from a person's calendar: busy times, and never titles or participants.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::periods::Period;
use crate::time::Time;

/// The largest feed. Google's contain every past event with its guests, at about 3 kB each.
pub const FEED_TEXT_BYTES_MAX: usize = 256 << 20;

/// The largest feed after compression, which is how a node holds it in memory.
pub const FEED_BYTES_MAX: usize = 32 << 20;

/// The time for a whole download. Proton decrypts every event before it responds.
pub const FEED_SECONDS_MAX: u64 = 90;

/// The hosts that admins may allow. An organisation uses a few providers.
pub const CALENDAR_HOSTS_MAX: usize = 50;

/// The first bytes of a compressed feed (RFC 1952).
pub const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// The busy times of a calendar.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BusyTimes {
    /// Sorted and disjoint.
    pub periods: Vec<Period>,
    /// How completely the calendar was read.
    pub summary: CalendarSummary,
}

/// How completely a calendar was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CalendarSummary {
    /// Busy times are known until then. No later time is offered.
    pub covers_until: Time,
    /// Events whose date or repetition could not be read, and which may be missing.
    pub unreadable_events: u32,
    /// Time zones that the feed does not define. Their times are read in the owner's zone.
    pub unknown_zones: Vec<String>,
}

/// Why a calendar could not be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CalendarProblem {
    /// The address is not an `https` or `webcal` URL.
    InvalidAddress,
    /// Neither an admin nor `calendar.hosts` allows its host.
    HostNotAllowed,
    /// It redirects to a host that is not listed, or too often.
    Redirected,
    /// The server did not respond, or reported an error of its own.
    Unreachable,
    /// The server does not know the address, or wants a sign-in.
    Refused,
    /// The response is not a complete iCalendar file.
    NotACalendar,
    /// The feed exceeds a limit on size, time or memory.
    TooLarge,
}

impl CalendarProblem {
    /// The cause and the next step.
    pub const fn detail(self) -> &'static str {
        match self {
            Self::InvalidAddress => "must start with https:// or webcal://, without a user name",
            Self::HostNotAllowed => {
                "its host is not allowed; an admin can allow it under Integrations"
            }
            Self::Redirected => "it redirects too often, or to a host that is not allowed",
            Self::Unreachable => "the calendar's server did not respond; try again later",
            Self::Refused => "the calendar's server refused it; copy the private address again",
            Self::NotACalendar => "it is not a complete calendar; use the iCal (ICS) address",
            Self::TooLarge => "the calendar is too large; publish it with busy times only",
        }
    }
}
