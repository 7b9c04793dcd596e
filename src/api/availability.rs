//! Handlers for the caller's hours, calendar and week.

pub(crate) mod calendar;
pub(crate) mod hours;
pub(crate) mod week;
