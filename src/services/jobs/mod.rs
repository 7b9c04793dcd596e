//! Background jobs: reports, exports, backups, abandoned interviews, document parsing, retention,
//! scrubbing after erasure and personal data export.

pub mod abandoned_interviews;
pub mod backup;
pub mod erasure_cleanup;
pub mod key_rotation;
pub mod metrics_history;
pub mod report;
pub mod retention;
pub mod token_usage;
