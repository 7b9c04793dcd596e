//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use crate::pool::fair_queue::{Pool, PoolFull, PoolPermit};
use crate::pool::requester::Requester;

#[doc(hidden)]
impl Pool {
    /// Now [`Self::acquire`].
    pub async fn place(&self) -> Result<PoolPermit, PoolFull> {
        self.acquire().await
    }

    /// Now [`Self::acquire_for`].
    pub async fn place_for(&self, requester: Requester) -> Result<PoolPermit, PoolFull> {
        self.acquire_for(requester).await
    }
}

#[doc(hidden)]
impl Requester {
    /// Now [`Self::AUTHENTICATION`].
    pub const DOOR: Requester = Self::AUTHENTICATION;
}
