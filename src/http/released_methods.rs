//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use crate::server::ListenerConfig;

#[doc(hidden)]
impl ListenerConfig {
    /// Now [`Self::redirect_only`].
    pub fn sends_on(&self) -> ListenerConfig {
        self.redirect_only()
    }
}
