//! The lock on a model's folder, and the order of installations.
//!
//! **Invariant:** a model is only replaced by one with a later [`Stamp`].

use std::fs::{DirBuilder, File, TryLockError};
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;

use greenroom_config::models::Stamp;
use greenroom_domain::time::Time;
use jiff::Timestamp;

use super::disk::{MANIFEST, lock_file};
use super::error::ModelInstallError;

/// Keeps other installations out of a folder until it is dropped.
pub(crate) struct Lock {
    _file: File,
    /// Held by a copy, so that an operator's installation waits for it and is not refused.
    folder: Option<File>,
    /// A copy's installation time, or else the earliest one that follows the current model's.
    at: Time,
}

/// The stamp in a folder's manifest, even if the model itself is damaged.
pub(super) fn read_stamp(folder: &Path) -> Option<Stamp> {
    serde_json::from_slice(&std::fs::read(folder.join(MANIFEST)).ok()?).ok()
}

impl Lock {
    /// Locks a folder for an operator's installation, or for a copy of another node's.
    pub(crate) fn take(folder: &Path, copy_of: Option<&Stamp>) -> Result<Lock, ModelInstallError> {
        let failed = |error| ModelInstallError::Disk { path: folder.to_owned(), error };
        DirBuilder::new().recursive(true).mode(0o700).create(folder).map_err(failed)?;
        let outer = File::open(folder).map_err(failed)?;
        let Some(original) = copy_of else {
            // The wait ends with the copy, which has a timeout.
            outer.lock_shared().map_err(failed)?;
            let file = lock_file(folder)?;
            let at = read_stamp(folder).map_or(Time(0), |current| current.at.plus_ms(1));
            return Ok(Lock { _file: file, folder: None, at });
        };
        outer.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => ModelInstallError::Busy,
            TryLockError::Error(error) => failed(error),
        })?;
        let lock = Lock { _file: lock_file(folder)?, folder: Some(outer), at: original.at };
        // An operator may have installed a model since the copy was decided.
        if read_stamp(folder).is_some_and(|current| current >= *original) {
            Err(ModelInstallError::Busy)
        } else {
            Ok(lock)
        }
    }

    /// The installation time for the manifest. It follows the previous model's even if this node's
    /// clock is behind that of the node where that one was installed.
    pub(crate) fn installed_at(&self) -> Time {
        match self.folder {
            Some(_) => self.at,
            None => self.at.max(Time(Timestamp::now().as_millisecond())),
        }
    }
}
