//! The models in a data directory.

pub mod content;
mod download_reader;
mod lock;
pub mod speech;
