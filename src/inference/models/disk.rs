//! Writes a model's files and its manifest: durably, privately, and without filling the disk.

use std::fs::{DirBuilder, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Read, Write};
use std::os::unix::fs::{DirBuilderExt, MetadataExt, OpenOptionsExt, chown};
use std::path::Path;

use rustix::process::geteuid;
use serde::Serialize;
use sha2::{Digest, Sha256};

use super::error::{MODEL_BYTES_MAX, ModelInstallError, SPARED_BYTES};

/// Bytes written between syncs. More would delay the next fsync of the journal, which is on the
/// same disk.
pub(super) const UNWRITTEN_BYTES: usize = 2 << 20;

/// The manifest, which names the installed model.
pub(super) const MANIFEST: &str = "model.json";

/// Validates a SHA-256 and converts it to lower case.
pub fn parse_sha256(text: &str) -> Result<String, ModelInstallError> {
    let sum = text.trim().to_ascii_lowercase();
    if sum.len() == 64 && sum.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        Ok(sum)
    } else {
        Err(ModelInstallError::BadSum(text.to_owned()))
    }
}

/// Creates the folder and takes the installation lock, which lasts while the returned file is open.
pub(super) fn lock_file(folder: &Path) -> Result<File, ModelInstallError> {
    let failed = |error| ModelInstallError::Disk { path: folder.to_owned(), error };
    create_folder(folder).map_err(failed)?;
    let lock = create(&folder.join("lock"), folder).map_err(failed)?;
    match lock.try_lock() {
        Ok(()) => Ok(lock),
        Err(TryLockError::WouldBlock) => Err(ModelInstallError::Busy),
        Err(TryLockError::Error(error)) => Err(failed(error)),
    }
}

/// Creates a folder that only the node's user can read.
pub(super) fn create_folder(folder: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(folder)?;
    chown_to_parent(folder, &folder.join(".."))
}

/// Creates a file that only the node's user can read.
fn create(path: &Path, folder: &Path) -> io::Result<File> {
    let mut how = OpenOptions::new();
    let file = how.create(true).truncate(true).write(true).mode(0o600).open(path)?;
    chown_to_parent(path, folder)?;
    Ok(file)
}

/// When run as root, gives `path` to the owner of the enclosing folder, which is the node's user.
pub(super) fn chown_to_parent(path: &Path, around: &Path) -> io::Result<()> {
    if !geteuid().is_root() {
        return Ok(());
    }
    let owner = std::fs::metadata(around)?;
    chown(path, Some(owner.uid()), Some(owner.gid()))
}

/// Copies the source to a file. Returns its size and SHA-256.
pub(super) fn receive(
    mut source: impl Read,
    to: &Path,
    folder: &Path,
) -> Result<(u64, String), ModelInstallError> {
    let failed = |error| ModelInstallError::Disk { path: to.to_owned(), error };
    let mut file = create(to, folder).map_err(failed)?;
    let mut piece = vec![0; UNWRITTEN_BYTES];
    let (mut hash, mut bytes, mut unwritten) = (Sha256::new(), 0, 0);
    loop {
        let length = match source.read(&mut piece) {
            Ok(0) => break,
            Ok(length) => length,
            Err(error) if error.kind() == ErrorKind::Interrupted => continue,
            Err(error) => return Err(ModelInstallError::BrokeOff(error)),
        };
        bytes += length as u64;
        if bytes > MODEL_BYTES_MAX {
            return Err(ModelInstallError::TooLarge);
        }
        hash.update(&piece[..length]);
        file.write_all(&piece[..length]).map_err(failed)?;
        unwritten += length;
        if unwritten >= UNWRITTEN_BYTES {
            file.sync_data().map_err(failed)?;
            unwritten = 0;
            if free_bytes(folder) < SPARED_BYTES {
                return Err(ModelInstallError::NoRoom(folder.to_owned()));
            }
        }
    }
    file.sync_all().map_err(failed)?;
    let sum = hash.finalize().iter().map(|byte| format!("{byte:02x}")).collect();
    Ok((bytes, sum))
}

/// Whether this many bytes fit into a folder and leave enough for a running node.
pub fn has_space(folder: &Path, bytes: u64) -> bool {
    let existing = folder.ancestors().find(|path| path.exists()).unwrap_or(folder);
    free_bytes(existing).saturating_sub(SPARED_BYTES) >= bytes
}

/// Free disk space. If unknown, it counts as unlimited until a write fails.
fn free_bytes(folder: &Path) -> u64 {
    let disk = rustix::fs::statvfs(folder);
    disk.map_or(u64::MAX, |disk| disk.f_bavail.saturating_mul(disk.f_frsize))
}

/// Replaces the manifest atomically.
pub(super) fn write_manifest(folder: &Path, installed: &impl Serialize) -> io::Result<()> {
    let fresh = folder.join(MANIFEST).with_extension("new");
    let text = serde_json::to_string_pretty(installed)?;
    let mut file = create(&fresh, folder)?;
    writeln!(file, "{text}")?;
    file.sync_all()?;
    std::fs::rename(&fresh, folder.join(MANIFEST))?;
    sync_folder(folder)
}

/// Syncs a folder, which makes the names of its files durable.
pub(super) fn sync_folder(folder: &Path) -> io::Result<()> {
    File::open(folder)?.sync_all()
}

/// Refuses a file whose SHA-256 is not the expected one, if one is expected.
pub(super) fn verify(expected: Option<&str>, found: &str) -> Result<(), ModelInstallError> {
    match expected.filter(|expected| *expected != found) {
        Some(expected) => Err(ModelInstallError::OtherSum {
            expected: expected.to_owned(),
            found: found.to_owned(),
        }),
        None => Ok(()),
    }
}
