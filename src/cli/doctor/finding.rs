//! The result of a check, and the collector for all results.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

/// A check's status, ordered worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CheckStatus {
    Fail,
    Warn,
    Skipped,
    Ok,
}

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CheckResult {
    pub(super) status: CheckStatus,
    /// What was found.
    pub(super) what: String,
    /// How to fix it.
    pub(super) fix: Option<String>,
    /// What `--fix` does about it.
    pub(super) auto_fix: Option<AutoFix>,
}

/// A safe automatic fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum AutoFix {
    /// Set the mode of a file or folder.
    Mode(PathBuf, u32),
    /// Create a folder.
    Folder(PathBuf),
}

/// The findings by check id. The first finding for an id wins.
#[derive(Default)]
pub(super) struct CheckResults(Mutex<BTreeMap<&'static str, CheckResult>>);

impl CheckStatus {
    /// The stable name used in JSON output.
    pub(super) const fn as_str(self) -> &'static str {
        match self {
            CheckStatus::Fail => "fail",
            CheckStatus::Warn => "warn",
            CheckStatus::Skipped => "skipped",
            CheckStatus::Ok => "ok",
        }
    }
}

impl CheckResult {
    /// The check passed.
    pub(super) fn ok(what: impl Into<String>) -> CheckResult {
        CheckResult { status: CheckStatus::Ok, what: what.into(), fix: None, auto_fix: None }
    }

    /// The check was skipped for this reason.
    pub(super) fn skipped(why: impl Into<String>) -> CheckResult {
        CheckResult { status: CheckStatus::Skipped, ..CheckResult::ok(why) }
    }

    /// It works now but needs attention.
    pub(super) fn warn(what: impl Into<String>, fix: impl Into<String>) -> CheckResult {
        CheckResult { status: CheckStatus::Warn, fix: Some(fix.into()), ..CheckResult::ok(what) }
    }

    /// Something is broken or insecure.
    pub(super) fn fail(what: impl Into<String>, fix: impl Into<String>) -> CheckResult {
        CheckResult { status: CheckStatus::Fail, ..CheckResult::warn(what, fix) }
    }

    /// Attaches an automatic fix.
    pub(super) fn with_auto_fix(self, auto_fix: AutoFix) -> CheckResult {
        CheckResult { auto_fix: Some(auto_fix), ..self }
    }
}

impl CheckResults {
    /// Records a finding.
    pub(super) fn note(&self, id: &'static str, finding: CheckResult) {
        let mut notes = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        notes.entry(id).or_insert(finding);
    }

    /// Records several checks as skipped.
    pub(super) fn skip(&self, ids: impl IntoIterator<Item = &'static str>, why: &str) {
        ids.into_iter().for_each(|id| self.note(id, CheckResult::skipped(why)));
    }

    /// The findings so far.
    pub(super) fn snapshot(&self) -> BTreeMap<&'static str, CheckResult> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
