//! Uploaded files.

use serde::{Deserialize, Serialize};

use super::id::FileId;

/// A file whose bytes are already stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewFile {
    /// The file's id.
    pub id: FileId,
    /// The original file name.
    pub name: String,
    /// Its media type.
    pub media_type: String,
    /// Its size.
    pub bytes: u64,
    /// SHA-256 of its bytes, as hexadecimal digits.
    pub sha256: String,
}

/// What identifies the bytes of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileRef {
    /// The file's id.
    pub id: FileId,
    /// Its size.
    pub bytes: u64,
    /// SHA-256 of its bytes, as hexadecimal digits.
    pub sha256: String,
}

impl From<&NewFile> for FileRef {
    fn from(file: &NewFile) -> FileRef {
        FileRef { id: file.id, bytes: file.bytes, sha256: file.sha256.clone() }
    }
}
