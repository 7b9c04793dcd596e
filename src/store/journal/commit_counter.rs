//! The commit counter: the journal's number of transactions, in a separate file.
//!
//! After a corrupt frame SQLite silently drops the rest of a write-ahead log. Acknowledged entries
//! would be lost, and the node could vote twice. So the journal's transaction count is copied here
//! after each commit; a journal with a lower count has lost data.
//!
//! **Invariant:** the count here never exceeds what is durable in the journal, so an intact journal
//! is never refused. It costs no fsync and may lag after a power cut, in which case `wal` has to
//! find the corruption.

use std::fs::{File, OpenOptions};
use std::os::unix::fs::FileExt;
use std::path::Path;

use crate::Fault;

/// The counter file of an open journal.
pub(super) struct CommitCounter {
    file: File,
}

const MAGIC: &[u8; 8] = b"GRCOUNT1";
const LENGTH: usize = 20;

impl CommitCounter {
    /// Opens or creates the file, and returns its count.
    pub(super) fn open(path: &Path) -> Result<(CommitCounter, Option<u64>), Fault> {
        let open = || -> std::io::Result<(File, Vec<u8>)> {
            let mut options = OpenOptions::new();
            let file = options.create(true).truncate(false).read(true).write(true).open(path)?;
            let mut bytes = vec![0; LENGTH + 1];
            let length = file.read_at(&mut bytes, 0)?;
            bytes.truncate(length);
            Ok((file, bytes))
        };
        let (file, bytes) =
            open().map_err(|e| Fault::new(format!("cannot open {}", path.display()), e))?;
        let counted = read(&bytes);
        if counted.is_none() && !bytes.is_empty() {
            let path = path.display();
            tracing::warn!(%path, "the journal's commit counter cannot be read; resetting it");
        }
        Ok((CommitCounter { file }, counted))
    }

    /// Records a count that is durable in the journal.
    pub(super) fn record(&self, written: u64) {
        // The journal is valid without the counter, so do not fail the write.
        if let Err(error) = self.file.write_all_at(&encode(written), 0) {
            tracing::warn!(%error, "the journal's commit counter cannot be written");
        }
    }

    /// Syncs the counter.
    pub(super) fn sync(&self) {
        if let Err(error) = self.file.sync_data() {
            tracing::warn!(%error, "the journal's commit counter cannot be synced");
        }
    }
}

fn encode(written: u64) -> [u8; LENGTH] {
    let mut bytes = [0; LENGTH];
    bytes[..8].copy_from_slice(MAGIC);
    bytes[8..16].copy_from_slice(&written.to_le_bytes());
    let checksum = crc32c::crc32c(&bytes[..16]);
    bytes[16..].copy_from_slice(&checksum.to_le_bytes());
    bytes
}

fn read(bytes: &[u8]) -> Option<u64> {
    let written = u64::from_le_bytes(bytes.get(8..16)?.try_into().ok()?);
    (bytes == encode(written)).then_some(written)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counter_is_read_back_unless_it_is_corrupt() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("journal.count");
        let (counter, before) = CommitCounter::open(&path).unwrap();
        assert_eq!(before, None);
        counter.record(u64::MAX);
        counter.record(7);
        assert_eq!(CommitCounter::open(&path).unwrap().1, Some(7));
        let bytes = std::fs::read(&path).unwrap();
        for (at, bit) in (0..bytes.len()).flat_map(|at| (0..8).map(move |bit| (at, bit))) {
            let mut changed = bytes.clone();
            changed[at] ^= 1 << bit;
            assert_eq!(read(&changed), None);
        }
        assert_eq!(read(&bytes[..19]), None);
    }
}
