//! Handlers for the caller's hours, calendar and week, and for the allowed calendar hosts.

pub(crate) mod calendar;
pub(crate) mod days_off;
pub(crate) mod hosts;
pub(crate) mod hours;
pub(crate) mod week;
