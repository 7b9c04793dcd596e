//! Tests of the journal on real files: intact, torn, truncated and with flipped bits.

use std::fs;

use tempfile::TempDir;

use super::*;

fn open(dir: &TempDir) -> Journal {
    try_open(dir).unwrap()
}

fn try_open(dir: &TempDir) -> Result<Journal, Fault> {
    Journal::open(&dir.path().join("journal.db"), Box::new(|_| {}))
}

fn wait(write: impl FnOnce(WriteCallback)) {
    let (tx, rx) = std::sync::mpsc::channel();
    write(Box::new(move |result| tx.send(result).unwrap()));
    rx.recv().unwrap().unwrap();
}

fn payloads(journal: &Journal) -> Vec<Vec<u8>> {
    journal.read(..).unwrap().iter().map(|p| p.to_vec()).collect()
}

#[test]
fn entries_can_be_read_at_once_and_after_a_restart() {
    let dir = tempfile::tempdir().unwrap();
    let journal = open(&dir);
    journal.append(vec![(1, b"a".to_vec()), (2, b"b".to_vec())], Box::new(|r| r.unwrap()));
    assert_eq!(payloads(&journal), [b"a", b"b"]);
    wait(|done| journal.append(vec![(3, b"c".to_vec())], done));
    drop(journal);
    assert_eq!(payloads(&open(&dir)), [b"a", b"b", b"c"]);
}

#[test]
fn a_truncated_tail_is_replaced_and_a_purged_head_is_gone() {
    let dir = tempfile::tempdir().unwrap();
    let journal = open(&dir);
    let entries = (1..=5).map(|n| (n, vec![n as u8])).collect();
    journal.append(entries, Box::new(|r| r.unwrap()));
    wait(|done| journal.truncate_after(3, done));
    wait(|done| journal.append(vec![(4, vec![40])], done));
    wait(|done| journal.purge(2, b"mark".to_vec(), done));
    assert_eq!(payloads(&journal), [vec![3], vec![40]]);
    assert_eq!(journal.marker(PURGED).unwrap().as_deref(), Some(&b"mark"[..]));
    assert_eq!(journal.last().unwrap().as_deref(), Some(&[40u8][..]));
}

#[test]
fn committed_marker_is_persisted_with_the_next_write() {
    let dir = tempfile::tempdir().unwrap();
    let journal = open(&dir);
    journal.mark_committed(b"7".to_vec());
    assert_eq!(journal.committed().unwrap().as_deref(), Some(&b"7"[..]));
    wait(|done| journal.append(vec![(1, b"a".to_vec())], done));
    drop(journal);
    assert_eq!(open(&dir).committed().unwrap().as_deref(), Some(&b"7"[..]));
}

#[test]
fn purged_entries_are_hidden_at_once_and_deleted_incrementally() {
    let dir = tempfile::tempdir().unwrap();
    let journal = open(&dir);
    wait(|done| journal.append((0..1_000).map(|n| (n, vec![1])).collect(), done));
    wait(|done| journal.purge(899, b"mark".to_vec(), done));
    assert_eq!(payloads(&journal).len(), 100);
    drop(journal);
    let rows = || -> i64 {
        let db = Connection::open(dir.path().join("journal.db")).unwrap();
        db.query_row("SELECT count(*) FROM entry", [], |row| row.get(0)).unwrap()
    };
    assert!((101..1_000).contains(&rows()), "{} rows", rows());
    let journal = open(&dir);
    assert_eq!(payloads(&journal).len(), 100);
    for n in 0..4 {
        wait(|done| journal.append(vec![(1_000 + n, vec![1])], done));
    }
    drop(journal);
    assert_eq!(rows(), 104);
    // Purge beyond the end, as installing a snapshot does.
    let journal = open(&dir);
    wait(|done| journal.purge(5_000, b"mark".to_vec(), done));
    assert!(payloads(&journal).is_empty() && journal.last().unwrap().is_none());
    wait(|done| journal.append(vec![(5_001, vec![2])], done));
    drop(journal);
    assert_eq!(payloads(&open(&dir)), [[2]]);
}

#[test]
fn journal_without_checksums_is_migrated_once() {
    let dir = tempfile::tempdir().unwrap();
    let db = Connection::open(dir.path().join("journal.db")).unwrap();
    db.execute_batch(include_str!("../../../migrations/journal/0001_log.sql")).unwrap();
    let checksum = |text: &str| {
        use sha2::{Digest, Sha256};
        crate::schema::hexadecimal(&Sha256::digest(text.as_bytes()))
    };
    db.execute_batch(&format!(
        "CREATE TABLE migration (
            version INTEGER PRIMARY KEY, name TEXT NOT NULL, sha256 TEXT NOT NULL) STRICT;
         INSERT INTO migration VALUES (1, '0001_log', '{}');
         INSERT INTO entry VALUES (7, x'61'), (8, x'62');
         INSERT INTO marker VALUES ('vote', x'63');",
        checksum(include_str!("../../../migrations/journal/0001_log.sql"))
    ))
    .unwrap();
    drop(db);
    let journal = open(&dir);
    assert_eq!(payloads(&journal), [b"a", b"b"]);
    assert_eq!(journal.marker("vote").unwrap().as_deref(), Some(&b"c"[..]));
    drop(journal);
    let db = Connection::open(dir.path().join("journal.db")).unwrap();
    db.execute("UPDATE entry SET sum = NULL WHERE idx = 8", []).unwrap();
    drop(db);
    let error = try_open(&dir).err().unwrap().to_string();
    assert!(error.contains("entry 8") && error.contains("restore the newest backup"), "{error}");
}

/// A directory in memory if possible, because the journal is opened thousands of times.
fn fast_temp_dir() -> TempDir {
    tempfile::tempdir_in("/dev/shm").or_else(|_| tempfile::tempdir()).unwrap()
}

/// A copy of a journal's files at one moment.
#[derive(Clone)]
struct JournalFiles(Vec<(&'static str, Vec<u8>)>);

const NAMES: [&str; 3] = ["journal.db", "journal.db-wal", "journal.db-count"];

impl JournalFiles {
    fn of(dir: &TempDir) -> JournalFiles {
        let read = |name| (name, fs::read(dir.path().join(name)).unwrap_or_default());
        JournalFiles(NAMES.into_iter().map(read).collect())
    }

    fn get(&mut self, name: &str) -> &mut Vec<u8> {
        &mut self.0.iter_mut().find(|(known, _)| *known == name).unwrap().1
    }

    fn put(&self, dir: &TempDir) {
        let _ = fs::remove_file(dir.path().join("journal.db-shm"));
        for (name, bytes) in &self.0 {
            fs::write(dir.path().join(name), bytes).unwrap();
        }
    }
}

fn payload(n: u64) -> Vec<u8> {
    (0..200 + n * 37 % 900).map(|at| (at * 7 + n) as u8).collect()
}

/// Builds a journal with a vote and entries from 3 on, the first of them checkpointed. Returns its
/// files before and after the last write.
fn used_journal(dir: &TempDir) -> (JournalFiles, JournalFiles) {
    // Small pages, because the last write is truncated at every byte.
    let db = Connection::open(dir.path().join("journal.db")).unwrap();
    db.execute_batch("PRAGMA page_size = 512; VACUUM").unwrap();
    drop(db);
    let journal = open(dir);
    for n in 0..40 {
        wait(|done| journal.append(vec![(n, payload(n))], done));
    }
    wait(|done| journal.purge(2, b"purged".to_vec(), done));
    drop(journal);
    let journal = open(dir);
    wait(|done| journal.mark("vote", b"for 2 in term 5".to_vec(), done));
    for n in 40..60 {
        wait(|done| journal.append(vec![(n, payload(n))], done));
    }
    let before = JournalFiles::of(dir);
    wait(|done| journal.append(vec![(60, payload(60))], done));
    (before, JournalFiles::of(dir))
}

/// Verifies the entries from 3 on and the markers, and returns the number of entries.
fn verified_entry_count(journal: &Journal) -> Result<usize, Fault> {
    let entries = journal.read(..)?;
    for (n, entry) in (3..).zip(&entries) {
        assert_eq!(entry[..], payload(n), "entry {n} is another one");
    }
    assert_eq!(journal.marker("vote")?.as_deref(), Some(&b"for 2 in term 5"[..]));
    assert_eq!(journal.marker(PURGED)?.as_deref(), Some(&b"purged"[..]));
    Ok(entries.len())
}

#[test]
fn fifty_thousand_writes_leave_small_files() {
    let dir = fast_temp_dir();
    let journal = open(&dir);
    let size = |name: &str| fs::metadata(dir.path().join(name)).map_or(0, |file| file.len());
    let (mut database, mut log) = (0, 0);
    for n in 0..500 {
        let entries = (n * 100..(n + 1) * 100).map(|n| (n, vec![7; 1_000])).collect();
        wait(|done| journal.append(entries, done));
        // As after a snapshot: purge all but the newest entries.
        if n % 50 == 49 {
            wait(|done| journal.purge(n * 100 - 400, b"mark".to_vec(), done));
        }
        database = database.max(size("journal.db"));
        log = log.max(size("journal.db-wal"));
    }
    println!("at most {database} bytes, and {log} in the write-ahead log");
    // There are 5,000 entries of 1,000 bytes between two purges, and 50,000 in total.
    assert!(database < 12_000_000, "{database} bytes");
    assert!(log < 16_000_000, "{log} bytes in the write-ahead log");
}

#[test]
fn torn_last_write_is_discarded_at_every_cut_point() {
    let source = fast_temp_dir();
    let (mut before, after) = used_journal(&source);
    let from = before.get("journal.db-wal").len();
    let whole = after.clone().get("journal.db-wal").clone();
    let dir = fast_temp_dir();
    for end in from..=whole.len() {
        let mut torn = before.clone();
        *torn.get("journal.db-wal") = whole[..end].to_vec();
        torn.put(&dir);
        let held = verified_entry_count(&open(&dir)).unwrap();
        assert_eq!(held, if end == whole.len() { 58 } else { 57 }, "cut at {end}");
    }
}

#[test]
fn loss_of_an_acknowledged_write_is_detected() {
    let source = fast_temp_dir();
    let (mut before, after) = used_journal(&source);
    let dir = fast_temp_dir();
    let refused = |files: &JournalFiles| {
        files.put(&dir);
        let error = try_open(&dir).err().expect("it was noticed").to_string();
        assert!(error.contains("damaged") && error.contains("restore"), "{error}");
    };
    // Lose the tail, then the whole write-ahead log, then the database too.
    let mut cut = after.clone();
    *cut.get("journal.db-wal") = before.get("journal.db-wal").clone();
    refused(&cut);
    cut.get("journal.db-wal").clear();
    refused(&cut);
    cut.get("journal.db").clear();
    refused(&cut);
    // After a power cut the counter may lag; the write-ahead log check then finds the loss.
    let mut log = after.clone();
    log.get("journal.db-count").clear();
    let middle = log.get("journal.db-wal").len() / 2;
    log.get("journal.db-wal")[middle] ^= 1;
    refused(&log);
}

#[test]
fn a_flipped_bit_changes_nothing_or_is_refused() {
    let seed: u64 = std::env::var("TEST_SEED").map_or(0, |seed| seed.parse().unwrap());
    let mut rng = (seed + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
    let mut below = |n: usize| {
        rng ^= rng << 13;
        rng ^= rng >> 7;
        rng ^= rng << 17;
        (rng % n as u64) as usize
    };
    let source = fast_temp_dir();
    let (_, after) = used_journal(&source);
    let dir = fast_temp_dir();
    let (mut intact, mut refused) = (0, 0);
    for round in 0..600 {
        let mut files = after.clone();
        let name = NAMES[round % 3];
        let bytes = files.get(name);
        let (at, bit) = (below(bytes.len()), below(8));
        bytes[at] ^= 1 << bit;
        files.put(&dir);
        match try_open(&dir).and_then(|journal| verified_entry_count(&journal)) {
            Ok(entries) => {
                assert_eq!(entries, 58, "bit {bit} of byte {at} in {name}: entries are gone");
                intact += 1;
            }
            Err(fault) => {
                let message = fault.to_string();
                // A corrupt migration checksum looks like another build's.
                let clear = message.contains("restore") || message.contains("another build");
                assert!(clear, "bit {bit} of byte {at} in {name}: {message}");
                refused += 1;
            }
        }
    }
    assert!(intact > 100 && refused > 100, "{intact} sound, {refused} refused");
}
