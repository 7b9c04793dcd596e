//! Why an installation fails, and the limits that its messages name.

use std::io;
use std::path::PathBuf;

use greenroom_domain::limit;

use crate::entailment::ModelError;
use crate::speech::whisper::ModelFileError;

/// The size limit of a model's weights. Whisper's largest are 3.1 GB as 16-bit numbers.
pub const MODEL_BYTES_MAX: u64 = 4 << 30;

/// Disk space to leave free. At half of this a node refuses writes.
pub(super) const SPARED_BYTES: u64 = 2 * limit::DISK_FREE_BYTES_MIN;

/// Why a model was not installed. The previous model stays in use.
#[derive(Debug, thiserror::Error)]
pub enum ModelInstallError {
    /// The given checksum is malformed.
    #[error("`{0}` is not a SHA-256, which has 64 hexadecimal digits; copy the whole checksum")]
    BadSum(String),
    /// The checksum does not match.
    #[error(
        "the file has the SHA-256 {found} where {expected} was expected, so it is the wrong file \
         or was corrupted; download it again, or check the published checksum"
    )]
    OtherSum {
        /// The expected checksum.
        expected: String,
        /// The file's checksum.
        found: String,
    },
    /// The file is not a valid, complete model.
    #[error(transparent)]
    Unreadable(#[from] ModelFileError),
    /// The file exceeds the size limit.
    #[error(
        "the file exceeds the limit of {} GiB; install a smaller model, or one with 16-bit weights",
        MODEL_BYTES_MAX >> 30
    )]
    TooLarge,
    /// Reading the source failed.
    #[error("the transfer was interrupted: {0}; try again")]
    BrokeOff(io::Error),
    /// Too little disk space would remain for a running node.
    #[error(
        "the disk of {0} would have less than {spared} MiB left; free some space, or install a \
         smaller model",
        spared = SPARED_BYTES >> 20
    )]
    NoRoom(PathBuf),
    /// Another installation is in progress.
    #[error("another model is being installed; try again when that has finished")]
    Busy,
    /// Writing to the disk failed.
    #[error("{path} cannot be written: {error}")]
    Disk {
        /// The file or folder.
        path: PathBuf,
        /// The operating system's error.
        error: io::Error,
    },
}

/// Why a model of any kind was not installed.
#[derive(Debug, thiserror::Error)]
pub enum InstallError {
    /// It is not a usable model.
    #[error(transparent)]
    Model(#[from] ModelError),
    /// Reading the source, verifying the checksum or writing to disk failed.
    #[error(transparent)]
    Transfer(#[from] ModelInstallError),
}
