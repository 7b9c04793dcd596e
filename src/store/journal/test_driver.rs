//! A journal without its writer thread, so that a test controls when writes reach the disk.
//! The cluster simulation uses it. A Cargo feature would make tests and `cargo run` two builds.

use std::path::Path;

use super::{Committer, Fault, Journal};

impl Journal {
    /// Opens or creates the log; the committer writes only when it is stepped.
    pub fn open_stepped(path: &Path) -> Result<(Journal, Committer), Fault> {
        Journal::prepare(path, Box::new(|_| {}))
    }
}

impl Committer {
    /// Commits the queued writes.
    pub fn step(&mut self) {
        if let Ok(first) = self.received.try_recv() {
            self.commit(first);
        }
    }

    /// Fails every later write, as after a failed fsync.
    pub fn fail(&mut self) {
        self.broken = Some("the journal cannot be written: the simulated disk failed".to_owned());
    }
}
