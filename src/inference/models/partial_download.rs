//! Keeps the bytes of an unfinished download on disk, so that the next attempt can resume it.
//!
//! The installers' own temporary files cannot serve for this, because they may be converted.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use sha2::{Digest, Sha256};

use super::disk::{UNWRITTEN_BYTES, chown_to_parent, create_folder};
use super::error::ModelInstallError;

/// The start of a remote file, after the SHA-256 of its version. It is locked while it is open.
pub struct PartialDownload {
    file: File,
    path: PathBuf,
    bytes: u64,
    unsynced: usize,
}

const EXTENSION: &str = "partial";

/// The size of the version's SHA-256.
const HEADER_BYTES: u64 = 32;

impl PartialDownload {
    /// Opens or creates the file for a URL in a model's folder.
    pub fn open(folder: &Path, url: &str) -> Result<PartialDownload, ModelInstallError> {
        let name: String = Sha256::digest(url).iter().map(|byte| format!("{byte:02x}")).collect();
        let path = folder.join(format!("{name:.16}.{EXTENSION}"));
        let failed = |error| ModelInstallError::Disk { path: path.clone(), error };
        create_folder(folder).map_err(failed)?;
        let file = OpenOptions::new().create(true).read(true).append(true).mode(0o600).open(&path);
        let file = file.map_err(failed)?;
        chown_to_parent(&path, folder).map_err(failed)?;
        file.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => ModelInstallError::Busy,
            TryLockError::Error(error) => failed(error),
        })?;
        let bytes = file.metadata().map_err(failed)?.len().saturating_sub(HEADER_BYTES);
        Ok(PartialDownload { file, path, bytes, unsynced: 0 })
    }

    /// Removes the partial downloads in a folder that `select` accepts.
    pub fn remove(folder: &Path, select: impl Fn(&Path) -> bool) {
        for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
            let path = entry.path();
            if path.extension().is_some_and(|extension| extension == EXTENSION)
                && select(&path)
                && let Err(error) = std::fs::remove_file(&path)
                && error.kind() != ErrorKind::NotFound
            {
                tracing::warn!(path = %path.display(), %error, "cannot remove a partial download");
            }
        }
    }

    /// Where it is stored.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// How much of the remote file it holds.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Whether it belongs to this version of the remote file.
    pub fn has_version(&self, version: &str) -> bool {
        let mut header = [0; HEADER_BYTES as usize];
        self.file.read_exact_at(&mut header, 0).is_ok() && header[..] == Sha256::digest(version)[..]
    }

    /// Empties it, for this version of the remote file.
    pub fn reset(&mut self, version: &str) -> Result<(), ModelInstallError> {
        self.bytes = 0;
        self.file.set_len(0).map_err(|error| self.failed(error))?;
        self.file.write_all(&Sha256::digest(version)).map_err(|error| self.failed(error))
    }

    /// Reads a chunk at an offset of the remote file.
    pub fn read(&self, offset: u64) -> Result<Vec<u8>, ModelInstallError> {
        let length = self.bytes.saturating_sub(offset).min(UNWRITTEN_BYTES as u64);
        let mut chunk = vec![0; length as usize];
        let read = self.file.read_exact_at(&mut chunk, HEADER_BYTES + offset);
        read.map(|()| chunk).map_err(ModelInstallError::BrokeOff)
    }

    /// Adds the next bytes of the remote file.
    pub fn append(&mut self, chunk: &[u8]) -> Result<(), ModelInstallError> {
        self.file.write_all(chunk).map_err(|error| self.failed(error))?;
        self.bytes += chunk.len() as u64;
        self.unsynced += chunk.len();
        if self.unsynced >= UNWRITTEN_BYTES {
            self.unsynced = 0;
            self.file.sync_data().map_err(|error| self.failed(error))?;
        }
        Ok(())
    }

    fn failed(&self, error: io::Error) -> ModelInstallError {
        ModelInstallError::Disk { path: self.path.clone(), error }
    }
}
