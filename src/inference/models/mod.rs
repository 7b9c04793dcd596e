//! Installs the content, speech and voice models in a data directory.
//!
//! [`ModelInstaller`] serves commands, downloads and copies between nodes. `content`, `speech`
//! and `voice` hold what differs between the file formats.

pub mod content;
mod disk;
mod download_reader;
mod error;
mod installer;
mod load_guard;
mod lock;
mod partial_download;
mod shards;
pub mod speech;
mod staging;
pub mod voice;

pub use disk::{has_space, parse_sha256};
pub use download_reader::ChunkReader;
pub use error::{InstallError, MODEL_BYTES_MAX, ModelInstallError};
pub use installer::ModelInstaller;
pub use load_guard::LoadGuard;
pub use partial_download::PartialDownload;
pub use shards::{MergedShards, SHARD_INDEX, ShardIndex};
