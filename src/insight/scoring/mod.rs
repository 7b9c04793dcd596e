//! Scores one answer: signals, learned models, calibrations and hints.

pub(crate) mod connectives;
pub(crate) mod hints;
pub mod model;
pub(crate) mod question_parts;
pub(crate) mod signal_descriptions;
pub(crate) mod signals;
