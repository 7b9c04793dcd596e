//! Fair resource pools, for scarce worker slots and memory.
//!
//! Each requester has a share that leaves capacity for others, and waiters are served round-robin
//! by requester, not first come, first served. A reserve is kept for vital operations: signing in
//! and out, disabling, erasing and ending. The limits are in `domain/limit/pools.rs`.

pub mod fair_queue;
pub mod requester;

pub use fair_queue::{Pool, PoolFull, PoolPermit};
pub use requester::{ClientNetwork, Requester, RequesterId};
