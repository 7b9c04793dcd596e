//! Handlers for changes of staff.

pub(crate) mod handover;
pub(crate) mod owner;
pub(crate) mod substitutes;
