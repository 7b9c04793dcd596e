//! Storage: the journal (the Raft log), the state (in SQLite), files, snapshots and backups.
//!
//! `DESIGN.md` beside this file gives the reasons. Raft's own data is stored as opaque bytes.

#[cfg_attr(not(test), warn(clippy::disallowed_methods))]
pub mod audit;

pub mod data_dir;
pub mod schema;
pub mod tables;

pub mod benchmark_control;
pub mod journal;

#[cfg_attr(not(test), warn(clippy::disallowed_methods))]
mod apply;
pub mod backup;
pub mod chunked_write;
pub mod file_store;
pub mod query;
pub mod state_checksum;

pub mod disk_space;
pub mod disk_use;
pub mod snapshot;
pub mod state;
pub mod state_files;

pub mod crash_recovery;
pub mod former_states;

pub use apply::operations::erase::redaction::name_search;
pub use greenroom_runtime::Fault;
pub use snapshot::pin::pin;
