//! The released paths of `greenroom::pool`.

pub use greenroom_runtime::pool::{
    ClientNetwork, ClientNetwork as Network, Pool, PoolFull as Full, PoolFull, PoolPermit as Place,
    PoolPermit, Requester as Asker, Requester, RequesterId, RequesterId as Who,
};
