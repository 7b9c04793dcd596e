//! Background jobs: reports, backups, abandoned interviews, retention, cleanup after erasure, key
//! rotation and usage records.

pub mod abandoned_interviews;
pub mod backup;
pub mod erasure_cleanup;
pub mod key_rotation;
pub mod list_imports;
pub mod metrics_history;
pub mod pipeline_backlog;
pub mod report;
pub mod retention;
pub mod text_cache;
pub mod token_usage;
