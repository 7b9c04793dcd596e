//! Pins a snapshot under a unique name, so that the file that is sent matches its metadata.
//!
//! The newest snapshot always has the same name, and may be replaced between reading its log
//! position and opening it. The receiver would then resume from the older position and apply
//! entries twice.
//!
//! **Invariant:** a pinned file never changes; it is deleted when the next snapshot is saved.

use std::path::Path;

use sha2::{Digest, Sha256};

use super::{Snapshot, describe, remove};
use crate::Fault;
use crate::schema::hexadecimal;

/// The prefix of pinned files.
const PINNED: &str = "pinned-";

/// Links a snapshot's file under a unique name, and describes the file under that name.
pub fn pin(snapshot: &Snapshot, folder: &Path) -> Result<Snapshot, Fault> {
    let unnamed = folder.join("unfinished-pin.db");
    remove(&unnamed)?;
    // Copy if the file system has no hard links.
    std::fs::hard_link(&snapshot.path, &unnamed)
        .or_else(|_| std::fs::copy(&snapshot.path, &unnamed).map(|_| ()))
        .map_err(|e| Fault::new("cannot pin the snapshot", e))?;
    let found = describe(unnamed.clone())?;
    let hash = Sha256::digest(found.log_id.as_deref().unwrap_or_default());
    let path = folder.join(format!("{PINNED}{}.db", hexadecimal(&hash)));
    std::fs::rename(&unnamed, &path).map_err(|e| Fault::new("cannot pin the snapshot", e))?;
    // A rename between two links to the same file leaves both.
    remove(&unnamed)?;
    Ok(Snapshot { path, ..found })
}

/// Deletes pinned files, because they may hold erased data. Transfers in progress continue.
pub(crate) fn unpin(folder: &Path) -> std::io::Result<()> {
    for entry in std::fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with(PINNED) {
            std::fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::snapshot;
    use crate::state::{StateDb, StateEntry, StatePayload};

    #[test]
    fn a_pinned_snapshot_is_not_replaced_by_the_next() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        let folder = dir.path().join("snapshots");
        std::fs::create_dir(&folder).unwrap();
        let build = |index: u8| {
            state
                .apply_entries(&[StateEntry { log_id: vec![index], what: StatePayload::Blank }])
                .unwrap();
            snapshot::build(&state, &folder).unwrap();
            snapshot::current(&folder).unwrap().unwrap()
        };
        let pinned = pin(&build(1), &folder).unwrap();
        let again = pin(&snapshot::current(&folder).unwrap().unwrap(), &folder).unwrap();
        assert_eq!(again.path, pinned.path);
        let bytes = std::fs::read(&pinned.path).unwrap();
        // An open transfer reads to the end; the file is gone for one that has not started.
        let mut begun = std::fs::File::open(&pinned.path).unwrap();
        let next = pin(&build(2), &folder).unwrap();
        assert_eq!(next.log_id, Some(vec![2]));
        let mut sent = Vec::new();
        std::io::Read::read_to_end(&mut begun, &mut sent).unwrap();
        assert!(sent == bytes, "what was being sent has changed");
        assert!(!pinned.path.exists());
        assert_eq!(describe(next.path).unwrap().log_id, Some(vec![2]));
    }
}
