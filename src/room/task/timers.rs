//! The futures that a room's loop waits for besides its inputs.

use greenroom_cluster::LeaderLocation;
use tokio::sync::watch;
use tokio::time::Instant;

use super::BoxedFuture;

pub(super) async fn leadership_lost(leaders: &mut watch::Receiver<LeaderLocation>) {
    // A closed channel means that Raft has stopped, so this node does not lead either.
    let _ = leaders.wait_for(|leader| *leader != LeaderLocation::Here).await;
}

pub(super) async fn prepared<T>(preparing: &mut Option<BoxedFuture<T>>) -> T {
    match preparing {
        Some(future) => future.await,
        None => std::future::pending().await,
    }
}

pub(super) async fn sleep_until(deadline: Option<Instant>) {
    let Some(deadline) = deadline else { return std::future::pending().await };
    tokio::time::sleep_until(deadline).await;
}
