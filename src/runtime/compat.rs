//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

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
