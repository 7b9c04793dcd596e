//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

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
