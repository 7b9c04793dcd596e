//! Copies large files with periodic syncs.
//!
//! A gigabyte of dirty pages would delay the next fsync on the same disk, which is the journal's.
//! So the copy is synced every few megabytes.

use std::fs::File;
use std::io::{Read, Write};
use std::path::Path;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

use rusqlite::backup::{Backup, StepResult};
use rusqlite::{Connection, OpenFlags};

use super::Fault;

/// Bytes written between syncs: about 20 ms on a slow disk.
const UNWRITTEN_BYTES: usize = 2 << 20;

/// The pause between syncs of a file that another thread writes.
const SYNC_PAUSE: Duration = Duration::from_millis(10);

/// Pages copied between syncs, at SQLite's page size of 4 KiB.
const PAGES: i32 = (UNWRITTEN_BYTES / 4_096) as i32;

/// Writes to a file and syncs it every few megabytes. The caller syncs the rest.
pub struct PacedWriter<'a> {
    file: &'a File,
    unsynced: usize,
}

impl PacedWriter<'_> {
    /// Writes at the file's current position.
    pub fn new(file: &File) -> PacedWriter<'_> {
        PacedWriter { file, unsynced: 0 }
    }
}

impl Write for PacedWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        let written = self.file.write(bytes)?;
        self.unsynced += written;
        if self.unsynced >= UNWRITTEN_BYTES {
            self.unsynced = 0;
            self.file.sync_data()?;
        }
        Ok(written)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

/// Keeps syncing a file while SQLite writes it in one call.
pub(super) fn while_syncing<T>(file: &File, work: impl FnOnce() -> T) -> T {
    let (running, ended) = mpsc::channel::<()>();
    std::thread::scope(|scope| {
        scope.spawn(move || {
            let is_running = || ended.recv_timeout(SYNC_PAUSE) == Err(RecvTimeoutError::Timeout);
            // The caller's next sync, on a descriptor of its own, reports any error.
            while is_running() && file.sync_data().is_ok() {}
        });
        let _running = running;
        work()
    })
}

/// Copies what one read transaction sees into a new file, which is durable afterwards.
pub(super) fn database(source: &Connection, to: &Path) -> Result<(), Fault> {
    {
        let mut copy = Connection::open(to)?;
        // The file is not read until it is complete, and we sync it ourselves.
        copy.pragma_update(None, "synchronous", "off")?;
        let backup = Backup::new(source, &mut copy)?;
        let file = open(to)?;
        loop {
            match backup.step(PAGES)? {
                StepResult::Done => break,
                StepResult::More => synced(&file, to)?,
                _ => return Err(Fault::plain("the state could not be copied: it is in use")),
            }
        }
        drop(backup);
        // Otherwise the copy would be in WAL mode too, with two extra files.
        copy.pragma_update(None, "journal_mode", "delete")?;
    }
    synced(&open(to)?, to)
}

/// Copies a file; the copy is durable afterwards.
pub(super) fn file(from: &Path, to: &Path) -> Result<(), Fault> {
    let copy = || -> std::io::Result<()> {
        let mut source = File::open(from)?;
        stream(&mut source, &File::create(to)?)
    };
    copy().map_err(|e| Fault::new(format!("cannot copy {} to {}", from.display(), to.display()), e))
}

/// Writes all of a reader at a file's current position, and syncs the file.
pub(super) fn stream(from: &mut impl Read, to: &File) -> std::io::Result<()> {
    let mut source = std::io::BufReader::with_capacity(UNWRITTEN_BYTES / 8, from);
    std::io::copy(&mut source, &mut PacedWriter::new(to))?;
    to.sync_all()
}

/// Whether a database's structure is intact. Row content is not checked.
pub(super) fn is_intact(path: &Path) -> Result<bool, Fault> {
    let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let check = || -> Result<String, rusqlite::Error> {
        let db = Connection::open_with_flags(path, flags)?;
        db.busy_timeout(Duration::ZERO)?;
        db.query_row("PRAGMA quick_check(1)", [], |row| row.get(0))
    };
    match check().map_err(Fault::from) {
        Ok(result) => Ok(result == "ok"),
        Err(fault) if fault.is_damage() => Ok(false),
        Err(fault) => Err(fault),
    }
}

fn open(path: &Path) -> Result<File, Fault> {
    File::open(path).map_err(|e| Fault::new(format!("cannot open {}", path.display()), e))
}

fn synced(file: &File, path: &Path) -> Result<(), Fault> {
    file.sync_data().map_err(|e| Fault::new(format!("cannot write {}", path.display()), e))
}

/// Removes a file if it is there.
pub fn remove(path: &Path) -> Result<(), Fault> {
    match std::fs::remove_file(path) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(Fault::new(format!("cannot remove {}", path.display()), error))
        }
        _ => Ok(()),
    }
}
