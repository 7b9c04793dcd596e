//! Installs the content and speech models in a data directory.
//!
//! [`ModelInstaller`] serves commands, downloads and copies between nodes. `content` and `speech`
//! hold what differs between the two file formats.

pub mod content;
mod disk;
mod download_reader;
mod error;
mod installer;
mod lock;
pub mod speech;

pub use disk::parse_sha256;
pub use download_reader::ChunkReader;
pub use error::{InstallError, ModelInstallError};
pub use installer::ModelInstaller;
