//! Backups: the whole state in one self-describing file, made while the node runs.
//!
//! `header` is the file's header, `verify` verifies a backup, and `directory` is the directory of
//! scheduled backups. Operators read `docs/handbook/backup.md`.
//!
//! **Invariant:** a backup appears atomically: it is written under a temporary name, synced, and
//! then renamed.

pub mod directory;
pub mod header;
pub mod lineage;
pub mod verify;

use std::fs::{DirBuilder, File, OpenOptions};
use std::io::{BufReader, Cursor, Read, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};

use greenroom_domain::id::PersonId;
use greenroom_domain::time::Time;
pub use header::{AuditHead, BackupManifest, BackupPayload, SchemaStep, header};
use rusqlite::Connection;
use sha2::{Digest, Sha256};
pub use verify::{BackupCheck, Verification};

use super::apply::erase;
use super::audit;
use super::schema::hexadecimal;
use super::state::{markers, open_reader};
use super::{Fault, query, snapshot};

/// A backup that is not saved yet. Dropping it frees its disk space.
pub struct PendingBackup {
    manifest: BackupManifest,
    header: Vec<u8>,
    payload: File,
}

/// Why a file cannot be used as a backup.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// The file is invalid.
    #[error("{0}")]
    Refused(String),
    /// An I/O or internal error.
    #[error("{0}")]
    Fault(#[from] Fault),
}

impl BackupError {
    fn refused(why: impl Into<String>) -> BackupError {
        BackupError::Refused(why.into())
    }
}

/// The copy buffer's size.
const CHUNK: usize = 1 << 20;

/// Copies the state into a pending backup. The copy in `work` is unlinked, so nothing is left of it
/// however the process ends.
pub fn make(state: &Path, work: &Path, at: Time) -> Result<PendingBackup, Fault> {
    let temp = temp_path(work)?;
    let copy = DeleteOnDrop(temp.clone());
    snapshot::copy_pages(state, &temp)?;
    let mut payload =
        File::open(&temp).map_err(|e| Fault::new("cannot read the copy of the state", e))?;
    let described = describe(&open_reader(&temp)?, at)?;
    drop(copy);
    let (bytes, sha256) = size_and_checksum(&mut payload)?;
    let manifest = BackupManifest { payload: BackupPayload { bytes, sha256 }, ..described };
    Ok(PendingBackup { header: header(&manifest)?, manifest, payload })
}

/// Reads a backup's manifest from its header.
pub fn manifest(file: &Path) -> Result<BackupManifest, BackupError> {
    header::read(&mut open(file)?)
}

/// Checks that a file has the size and checksum that its header states.
pub fn check_sum(file: &Path) -> Result<BackupManifest, BackupError> {
    let mut input = open(file)?;
    let manifest = header::read(&mut input)?;
    copy_verified(&mut input, &manifest.payload, &mut std::io::sink())?;
    Ok(manifest)
}

/// Restores a backup to a temporary file and runs all checks.
pub fn verify(file: &Path, work: &Path) -> Result<Verification, BackupError> {
    let temp = temp_path(work)?;
    let _copy = DeleteOnDrop(temp.clone());
    unpack(file, &temp)
}

/// Extracts the state from a backup to a new file, and checks it there.
pub fn unpack(file: &Path, to: &Path) -> Result<Verification, BackupError> {
    let mut input = open(file)?;
    let manifest = header::read(&mut input)?;
    let mut output = create(to)?;
    match copy_verified(&mut input, &manifest.payload, &mut output) {
        Ok(()) => {}
        Err(BackupError::Refused(why)) => {
            let checks = vec![BackupCheck { name: "payload", ok: false, detail: why }];
            return Ok(Verification { manifest, checks });
        }
        Err(fault) => return Err(fault),
    }
    output.sync_all().map_err(|e| Fault::new(format!("cannot save {}", to.display()), e))?;
    let checks = verify::database(to, &manifest);
    Ok(Verification { manifest, checks })
}

/// Rewrites a backup without these people. `None` if it contains none of them.
pub fn without(
    file: &Path,
    people: &[PersonId],
    work: &Path,
) -> Result<Option<PendingBackup>, BackupError> {
    let mut input = open(file)?;
    let manifest = header::read(&mut input)?;
    let temp = temp_path(work)?;
    let _copy = DeleteOnDrop(temp.clone());
    copy_verified(&mut input, &manifest.payload, &mut create(&temp)?)?;
    let Some(cleaned) = cleaned(&temp, people, work)? else { return Ok(None) };
    let _cleaned = DeleteOnDrop(cleaned.clone());
    Ok(Some(make(&cleaned, work, manifest.created_at)?))
}

/// Erases people from a state that is not in use, and returns how many it contained.
pub fn clean(state: &Path, people: &[PersonId]) -> Result<usize, Fault> {
    let folder = folder_of(state).to_owned();
    let mut erased = 0;
    for person in people {
        if let Some(cleaned) = cleaned(state, &[*person], &folder)? {
            std::fs::rename(&cleaned, state)
                .map_err(|e| Fault::new(format!("cannot replace {}", state.display()), e))?;
            erased += 1;
        }
    }
    Ok(erased)
}

/// Copies a state without some people, vacuumed so that free pages hold none of their data.
fn cleaned(state: &Path, people: &[PersonId], work: &Path) -> Result<Option<PathBuf>, Fault> {
    let mut db = Connection::open(state)
        .map_err(|e| Fault::new(format!("cannot open {}", state.display()), e))?;
    // The file is private and temporary, so it needs no fsync.
    db.pragma_update(None, "synchronous", "off")?;
    db.pragma_update(None, "foreign_keys", true)?;
    let tx = db.transaction()?;
    let mut erased = 0;
    for person in people {
        erased += usize::from(!erase::person(&tx, *person, None)?.is_empty());
    }
    tx.commit()?;
    if erased == 0 {
        return Ok(None);
    }
    let temp = temp_path(work)?;
    db.execute("VACUUM INTO ?1", [&*temp.to_string_lossy()])?;
    Ok(Some(temp))
}

/// Creates a file that only its owner can read.
pub fn create(path: &Path) -> Result<File, Fault> {
    OpenOptions::new()
        .create_new(true)
        .write(true)
        .mode(0o600)
        .open(path)
        .map_err(|e| Fault::new(format!("cannot create {}", path.display()), e))
}

/// Syncs a written file and renames it to its final name.
pub fn keep(file: &File, written: &Path, name: &Path) -> Result<(), Fault> {
    let steps = || -> std::io::Result<()> {
        file.sync_all()?;
        std::fs::rename(written, name)?;
        File::open(folder_of(name))?.sync_all()
    };
    steps().map_err(|e| Fault::new(format!("cannot save {}", name.display()), e))
}

/// Syncs every file in a directory. A restored state has no journal to recover from after a power
/// cut.
pub fn sync_folder(folder: &Path) -> Result<(), Fault> {
    let steps = || -> std::io::Result<()> {
        for entry in std::fs::read_dir(folder)? {
            let entry = entry?;
            if entry.file_type()?.is_file() {
                File::open(entry.path())?.sync_all()?;
            }
        }
        File::open(folder)?.sync_all()
    };
    steps().map_err(|e| Fault::new(format!("cannot sync {}", folder.display()), e))
}

/// Creates a private work directory, deleting anything that an earlier process left there.
pub fn empty_work(work: &Path) -> Result<(), Fault> {
    match std::fs::remove_dir_all(work) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            return Err(Fault::new(format!("cannot empty {}", work.display()), error));
        }
        _ => {}
    }
    make_folder(work)
}

impl PendingBackup {
    /// Its manifest.
    pub fn manifest(&self) -> &BackupManifest {
        &self.manifest
    }

    /// The size of the whole file.
    pub fn bytes(&self) -> u64 {
        self.header.len() as u64 + self.manifest.payload.bytes
    }

    /// A reader over the whole file.
    pub fn into_reader(self) -> impl Read + Send + 'static {
        Cursor::new(self.header).chain(self.payload)
    }
}

/// Deletes a file when dropped.
struct DeleteOnDrop(PathBuf);

impl Drop for DeleteOnDrop {
    fn drop(&mut self) {
        // If this fails, `empty_work` deletes the file at the next start.
        let _ = std::fs::remove_file(&self.0);
    }
}

/// Creates a directory that only its owner can access.
pub fn make_folder(folder: &Path) -> Result<(), Fault> {
    DirBuilder::new()
        .recursive(true)
        .mode(0o700)
        .create(folder)
        .map_err(|e| Fault::new(format!("cannot create the folder {}", folder.display()), e))
}

/// Creates a file and unlinks it at once, so that nothing is left however its use ends.
pub fn unnamed_file(work: &Path) -> Result<File, Fault> {
    let path = temp_path(work)?;
    let open = || {
        let mut options = File::options();
        let file = options.read(true).write(true).create_new(true).mode(0o600).open(&path)?;
        std::fs::remove_file(&path).map(|()| file)
    };
    open().map_err(|e| Fault::new(format!("cannot write in {}", work.display()), e))
}

/// A temporary path that is unique within this process.
fn temp_path(work: &Path) -> Result<PathBuf, Fault> {
    static NEXT: AtomicU64 = AtomicU64::new(1);
    make_folder(work)?;
    Ok(work.join(format!("unfinished-{}.db", NEXT.fetch_add(1, Ordering::Relaxed))))
}

fn open(file: &Path) -> Result<BufReader<File>, BackupError> {
    match File::open(file) {
        Ok(input) => Ok(BufReader::new(input)),
        Err(error) => Err(BackupError::refused(format!("it cannot be opened: {error}"))),
    }
}

/// Copies the payload and checks its size and checksum.
fn copy_verified(
    input: &mut impl Read,
    expected: &BackupPayload,
    to: &mut impl Write,
) -> Result<(), BackupError> {
    let fault = |e| BackupError::Fault(Fault::new("cannot copy the backup", e));
    let mut hash = Sha256::new();
    let mut chunk = vec![0; CHUNK];
    let mut bytes = 0_u64;
    loop {
        let n = input.read(&mut chunk).map_err(fault)?;
        bytes += n as u64;
        if bytes > expected.bytes {
            let expected = expected.bytes;
            return Err(BackupError::refused(format!(
                "it has extra data after its {expected} bytes"
            )));
        }
        if n == 0 {
            break;
        }
        hash.update(&chunk[..n]);
        to.write_all(&chunk[..n]).map_err(fault)?;
    }
    if bytes < expected.bytes {
        let expected = expected.bytes;
        return Err(BackupError::refused(format!(
            "it is truncated: it has {bytes} of {expected} bytes"
        )));
    }
    if hexadecimal(&hash.finalize()) != expected.sha256 {
        return Err(BackupError::refused("its content does not match its SHA-256"));
    }
    Ok(())
}

/// The manifest, without the payload's size and checksum.
fn describe(db: &Connection, at: Time) -> Result<BackupManifest, Fault> {
    let identity = query::cluster::identity(db)?;
    let chain = audit::verify_chain(db)?;
    let (log_id, _) = markers(db)?;
    Ok(BackupManifest {
        greenroom: env!("CARGO_PKG_VERSION").to_owned(),
        created_at: at,
        newest_at: query::cluster::newest_time(db)?,
        cluster_id: identity.as_ref().map(|identity| identity.cluster_id),
        organisation: identity.and_then(|identity| identity.organisation),
        log_id: log_id.map(|log_id| hexadecimal(&log_id)),
        schema: verify::schema(db)?,
        rows: verify::rows(db)?,
        audit: AuditHead { rows: chain.rows, hash: chain.head },
        payload: BackupPayload { bytes: 0, sha256: String::new() },
    })
}

fn size_and_checksum(file: &mut File) -> Result<(u64, String), Fault> {
    use std::io::{Seek, SeekFrom};
    let mut read = || -> std::io::Result<(u64, String)> {
        let mut hash = Sha256::new();
        let mut chunk = vec![0; CHUNK];
        let mut bytes = 0;
        loop {
            match file.read(&mut chunk)? {
                0 => break,
                n => {
                    bytes += n as u64;
                    hash.update(&chunk[..n]);
                }
            }
        }
        file.seek(SeekFrom::Start(0))?;
        Ok((bytes, hexadecimal(&hash.finalize())))
    };
    read().map_err(|e| Fault::new("cannot read the copy of the state", e))
}

fn folder_of(path: &Path) -> &Path {
    match path.parent() {
        Some(folder) if !folder.as_os_str().is_empty() => folder,
        _ => Path::new("."),
    }
}
