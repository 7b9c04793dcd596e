//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use std::path::PathBuf;

use crate::Fault;
use crate::data_dir::DataDir;
use crate::state::StateDb;

#[doc(hidden)]
impl DataDir {
    /// Now [`Self::pre_upgrade_copy`].
    pub fn before_level(&self, version: u32) -> PathBuf {
        self.pre_upgrade_copy(version)
    }

    /// Now [`Self::schema_version_hold`].
    pub fn level_hold(&self) -> PathBuf {
        self.schema_version_hold()
    }
}

#[doc(hidden)]
impl StateDb {
    /// Now [`Self::close_cleanly`].
    pub fn rest(&self) -> Result<(), Fault> {
        self.close_cleanly()
    }
}
