//! Crash recovery: opens a state that may be corrupt or was interrupted by a power cut.
//!
//! The state can be rebuilt from a snapshot and the journal, so a running node does not sync it.
//! After a process crash it is intact in the page cache. After a machine crash it is untrusted.
//! Such a state, or a corrupt one, is set aside, and the node starts with an empty one, which Raft
//! fills. The layer above, which can compare log positions, checks that the snapshot and journal
//! suffice, and only then deletes an untrusted state.

use std::fs::{self, File};
use std::io::{ErrorKind, Write};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use super::{Fault, chunked_write};

/// Opens the state. Also returns the path to which a corrupt one was moved.
pub(super) fn recover<T>(
    path: &Path,
    open: fn(&Path) -> Result<T, Fault>,
) -> Result<(T, Option<PathBuf>), Fault> {
    if !path.exists() {
        return open(path).map(|state| (state, None));
    }
    let suspect = marker_path(path, "suspect");
    let clean_shutdown = marker_path(path, "rested");
    if clean_shutdown.exists() {
        // Remove the markers in this order: both together mean that the state is durable.
        take_marker(&marker_path(path, UNSYNCED))?;
    }
    let clean_shutdown = take_marker(&clean_shutdown)?;
    if is_lost(path)? {
        tracing::warn!(
            "the state was not synced before the machine went down or the data was moved; \
             rebuilding it from the snapshot and journal"
        );
        set_aside(path, UNTRUSTED)?;
        take_marker(&marker_path(path, UNSYNCED))?;
        take_marker(&suspect)?;
        return open(path).map(|state| (state, None));
    }
    // After a clean shutdown nothing is half written, so the full check is skipped.
    let intact = !suspect.exists() && (clean_shutdown || chunked_write::is_intact(path)?);
    match if intact { open(path) } else { Err(Fault::damaged("it is corrupt")) } {
        Err(fault) if fault.is_damage() => {
            let aside = set_aside(path, DAMAGED)?;
            take_marker(&suspect)?;
            tracing::error!(
                %fault, aside = %aside.display(),
                "the state is damaged; it was set aside and is being rebuilt from the snapshot \
                 and journal; delete the damaged file when you no longer need it"
            );
            open(path).map(|state| (state, Some(aside)))
        }
        opened => opened.map(|state| (state, None)),
    }
}

/// The marker for a state that is not synced. It names the boot and the file for which the state
/// can be trusted.
const UNSYNCED: &str = "unsynced";

/// The end of the name of a corrupt database that was set aside.
const DAMAGED: &str = "damaged";

/// The same for a state that may lack writes, because it was not synced.
const UNTRUSTED: &str = "untrusted";

/// Marks the state as not synced. From now on a snapshot and the journal must suffice to rebuild
/// it.
pub fn note_unsynced(path: &Path) -> Result<(), Fault> {
    match file_identity(path)? {
        Some(identity) => write_marker(&marker_path(path, UNSYNCED), &identity),
        None => take_marker(&marker_path(path, UNSYNCED)).map(drop),
    }
}

/// If the state is marked as not synced, moves the mark to the file that is about to replace it.
pub(super) fn mark_replacement_unsynced(path: &Path, next: &Path) -> Result<(), Fault> {
    match file_identity(next)? {
        Some(identity) if marker_path(path, UNSYNCED).exists() => {
            write_marker(&marker_path(path, UNSYNCED), &identity)
        }
        _ => Ok(()),
    }
}

/// Whether the state was not synced when the machine restarted or the file was copied.
fn is_lost(path: &Path) -> Result<bool, Fault> {
    match fs::read_to_string(marker_path(path, UNSYNCED)) {
        Ok(recorded) => Ok(file_identity(path)?.as_deref() != Some(recorded.as_str())),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(false),
        Err(error) => Err(Fault::new("cannot read the state's sync marker", error)),
    }
}

/// Identifies this boot and the file. `None` if the system has no boot id.
fn file_identity(path: &Path) -> Result<Option<String>, Fault> {
    let Some(boot) = boot_id() else { return Ok(None) };
    let file =
        fs::metadata(path).map_err(|e| Fault::new(format!("cannot stat {}", path.display()), e))?;
    Ok(Some(format!("{boot} {} {}", file.dev(), file.ino())))
}

/// The machine's boot id.
pub fn boot_id() -> Option<String> {
    let id = fs::read_to_string("/proc/sys/kernel/random/boot_id").ok()?;
    Some(id.trim().to_owned()).filter(|id| !id.is_empty())
}

/// Marks a clean shutdown, with the state synced.
pub(super) fn mark_clean_shutdown(path: &Path) -> Result<(), Fault> {
    write_marker(&marker_path(path, "rested"), "")?;
    take_marker(&marker_path(path, UNSYNCED)).map(drop)
}

/// Marks the state as corrupt, so that the next start does not use it.
pub(super) fn mark_damaged(path: &Path) {
    if let Err(fault) = write_marker(&marker_path(path, "suspect"), "") {
        tracing::error!(%fault, "cannot mark the state as damaged");
    }
}

/// Deletes what was set aside of a database, because it may hold erased data.
pub fn remove_damaged(path: &Path) -> Result<(), Fault> {
    remove_all(&marker_path(path, DAMAGED))?;
    remove_untrusted(path)
}

/// The untrusted state that was set aside, if there is one.
pub fn untrusted(path: &Path) -> Option<PathBuf> {
    Some(marker_path(path, UNTRUSTED)).filter(|aside| aside.exists())
}

/// Deletes it, once the snapshot and journal are known to cover it.
pub fn remove_untrusted(path: &Path) -> Result<(), Fault> {
    remove_all(&marker_path(path, UNTRUSTED))
}

/// Moves a corrupt database out of the way, if it exists.
pub fn set_aside_damaged(path: &Path) -> Result<(), Fault> {
    if path.exists() { set_aside(path, DAMAGED).map(drop) } else { Ok(()) }
}

fn set_aside(path: &Path, reason: &str) -> Result<PathBuf, Fault> {
    let aside = marker_path(path, reason);
    let steps = || -> std::io::Result<()> {
        for suffix in ["-wal", "-shm"] {
            remove(&with_suffix(&aside, suffix))?;
        }
        // Move the write-ahead log first, so that it is never taken for the new database's.
        match fs::rename(with_suffix(path, "-wal"), with_suffix(&aside, "-wal")) {
            Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        remove(&with_suffix(path, "-shm"))?;
        fs::rename(path, &aside)?;
        sync_folder(path)
    };
    steps().map_err(|e| Fault::new(format!("cannot set {} aside", path.display()), e))?;
    Ok(aside)
}

/// Removes a marker file and returns whether it existed.
fn take_marker(marker: &Path) -> Result<bool, Fault> {
    if !marker.exists() {
        return Ok(false);
    }
    fs::remove_file(marker)
        .and_then(|()| sync_folder(marker))
        .map_err(|e| Fault::new(format!("cannot remove {}", marker.display()), e))?;
    Ok(true)
}

fn write_marker(marker: &Path, contents: &str) -> Result<(), Fault> {
    let fresh = with_suffix(marker, ".new");
    let write_marker = || -> std::io::Result<()> {
        let mut file = File::create(&fresh)?;
        file.write_all(contents.as_bytes())?;
        file.sync_all()?;
        fs::rename(&fresh, marker)?;
        sync_folder(marker)
    };
    write_marker().map_err(|e| Fault::new(format!("cannot write {}", marker.display()), e))
}

/// Deletes a database with its `-wal` and `-shm` files.
fn remove_all(path: &Path) -> Result<(), Fault> {
    ["-wal", "-shm", ""].iter().try_for_each(|end| chunked_write::remove(&with_suffix(path, end)))
}

fn remove(path: &Path) -> std::io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}

/// Syncs a file's directory, which makes a rename or deletion durable.
pub(super) fn sync_folder(path: &Path) -> std::io::Result<()> {
    File::open(path.parent().unwrap_or(Path::new(".")))?.sync_all()
}

fn marker_path(path: &Path, what: &str) -> PathBuf {
    with_suffix(path, &format!(".{what}"))
}

/// The path of a sidecar file of a database.
pub(super) fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    PathBuf::from(name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::StateDb;
    use crate::state::open_or_recover;

    #[test]
    fn corrupt_database_is_set_aside() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("state.db");
        drop(StateDb::open(&path).unwrap());
        let whole = fs::read(&path).unwrap();
        assert!(whole.len() > 20_000);
        let mut garbled = whole.clone();
        // The root of the first table.
        garbled[4_096..4_196].fill(0xa5);
        let garbage = b"no database at all".repeat(1_000);
        for damaged in [&garbled[..], &garbage, &whole[..5_000], &whole[..whole.len() - 4_096]] {
            fs::write(&path, damaged).unwrap();
            let (state, aside) = open_or_recover(&path).unwrap();
            assert_eq!(fs::read(aside.unwrap()).unwrap(), damaged);
            assert_eq!(state.applied().unwrap(), (None, None));
            drop(state);
            assert!(open_or_recover(&path).unwrap().1.is_none(), "the new one is sound");
        }
        // An empty file is an empty database.
        fs::write(&path, b"").unwrap();
        let (state, aside) = open_or_recover(&path).unwrap();
        assert!(aside.is_none());
        assert_eq!(state.applied().unwrap(), (None, None));
    }

    #[test]
    fn damage_marker_survives_a_restart_and_clean_shutdown_marker_is_consumed() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("state.db");
        drop(StateDb::open(&path).unwrap());
        mark_clean_shutdown(&path).unwrap();
        assert!(open_or_recover(&path).unwrap().1.is_none());
        assert!(!marker_path(&path, "rested").exists());
        mark_clean_shutdown(&path).unwrap();
        mark_damaged(&path);
        assert!(open_or_recover(&path).unwrap().1.is_some());
        assert!(open_or_recover(&path).unwrap().1.is_none());
    }
}
