//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use crate::work_budget::StopSignal;

#[doc(hidden)]
impl StopSignal {
    /// Now [`Self::cancel`].
    pub fn tell(&self) {
        self.cancel()
    }

    /// Now [`Self::is_cancelled`].
    pub fn is_told(&self) -> bool {
        self.is_cancelled()
    }
}
