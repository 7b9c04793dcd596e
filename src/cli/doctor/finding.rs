//! What a check has found, and the board on which all of them note it.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

/// How something stands, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Status {
    Fail,
    Warn,
    Skipped,
    Ok,
}

/// What a check says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Finding {
    pub(super) status: Status,
    /// What is so.
    pub(super) what: String,
    /// What to do about it.
    pub(super) fix: Option<String>,
    /// What `--fix` does about it.
    pub(super) mend: Option<Mend>,
}

/// What can be put right without harm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Mend {
    /// A file or folder gets this mode.
    Mode(PathBuf, u32),
    /// A folder is made.
    Folder(PathBuf),
}

/// The findings by the numbers of their checks. The first one counts.
#[derive(Default)]
pub(super) struct Board(Mutex<BTreeMap<&'static str, Finding>>);

impl Status {
    /// The stable name used in JSON output.
    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Status::Fail => "fail",
            Status::Warn => "warn",
            Status::Skipped => "skipped",
            Status::Ok => "ok",
        }
    }
}

impl Finding {
    /// All is well.
    pub(super) fn ok(what: impl Into<String>) -> Finding {
        Finding { status: Status::Ok, what: what.into(), fix: None, mend: None }
    }

    /// It was not looked at, and why.
    pub(super) fn skipped(why: impl Into<String>) -> Finding {
        Finding { status: Status::Skipped, ..Finding::ok(why) }
    }

    /// It works, and will not for ever.
    pub(super) fn warn(what: impl Into<String>, fix: impl Into<String>) -> Finding {
        Finding { status: Status::Warn, fix: Some(fix.into()), ..Finding::ok(what) }
    }

    /// Something does not work, or is open to whoever wants to do harm.
    pub(super) fn fail(what: impl Into<String>, fix: impl Into<String>) -> Finding {
        Finding { status: Status::Fail, ..Finding::warn(what, fix) }
    }

    /// `--fix` does it.
    pub(super) fn mended_by(self, mend: Mend) -> Finding {
        Finding { mend: Some(mend), ..self }
    }
}

impl Board {
    /// Notes what a check has found.
    pub(super) fn note(&self, id: &'static str, finding: Finding) {
        let mut notes = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        notes.entry(id).or_insert(finding);
    }

    /// Notes for several checks that they were not done.
    pub(super) fn skip(&self, ids: impl IntoIterator<Item = &'static str>, why: &str) {
        ids.into_iter().for_each(|id| self.note(id, Finding::skipped(why)));
    }

    /// What has been noted until now.
    pub(super) fn taken(&self) -> BTreeMap<&'static str, Finding> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
