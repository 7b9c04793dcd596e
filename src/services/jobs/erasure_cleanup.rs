//! The scrub job: each node removes traces of erased data from its own files.
//!
//! The state has the newest erasure receipt, and a marker in the data directory has the last one
//! scrubbed. Comparing them every second covers all cases: an applied erasure, one that came with a
//! snapshot, and a crash during a scrub.

use std::sync::Arc;
use std::time::Duration;

use greenroom_cluster::Replica;
use greenroom_store::{Fault, query};

use super::backup::Backups;

/// The polling interval. Erasure is promised to complete within a minute.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The delay after a failure.
const RETRY: Duration = Duration::from_secs(5);

/// Scrubs files until the node stops.
pub async fn run(replica: Replica, backups: Arc<Backups>) {
    let leader = replica.watch_leader_location();
    let mut last_error = String::new();
    while leader.has_changed().is_ok() {
        tokio::time::sleep(POLL_INTERVAL).await;
        match scrub_once(&replica, &backups).await {
            Ok(None) => {}
            Ok(Some(receipt)) => {
                last_error.clear();
                tracing::info!(receipt, "erased data has been removed from all files");
            }
            Err(fault) => {
                // Log each error once: it may be days until an operator frees space.
                let why = fault.to_string();
                if why != last_error {
                    tracing::warn!(%fault, "files still contain erased data; retrying");
                    last_error = why;
                }
                tokio::time::sleep(RETRY).await;
            }
        }
    }
}

async fn scrub_once(replica: &Replica, backups: &Arc<Backups>) -> Result<Option<u64>, Fault> {
    let Some(receipt) = replica.scrub_due().await? else { return Ok(None) };
    if !replica.has_room_to_scrub() {
        return Err(Fault::plain("the disk is too full to rewrite them; free some space"));
    }
    replica.scrub().await?;
    let people = replica.read(query::privacy::erased).await?;
    let rewritten = backups.erase(people).await?;
    if rewritten > 0 {
        tracing::info!(rewritten, "backups were rewritten without the erased people");
    }
    replica.note_scrubbed(receipt).await?;
    Ok(Some(receipt))
}
