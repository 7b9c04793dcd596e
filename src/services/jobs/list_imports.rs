//! Adds the stored parts of long lists of candidates, one command each.

use std::collections::VecDeque;
use std::sync::PoisonError;
use std::time::Duration;

use greenroom_cluster::{LeaderLocation, Replica};
use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_domain::hiring::list_import::{ListImportCommand, PART_ROWS};
use greenroom_domain::id::ListImportId;
use greenroom_domain::limit;
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::hiring::list_import::{self, StoredPart};
use tokio::sync::Mutex;

/// The interval between looks for what an interrupted request has left.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// The parts of one call: those of five lists of the greatest length.
const PARTS_MAX: usize = 5 * limit::CANDIDATES_PER_UPLOAD_MAX / PART_ROWS;

/// A part is built again if it is refused, because another request may have created a record.
const ATTEMPTS_MAX: usize = 3;

/// Keeps a request and the job from proposing the same part.
static TURN: Mutex<()> = Mutex::const_new(());

/// The list and the number of rows of the latest parts that were dropped.
static DROPPED: std::sync::Mutex<VecDeque<(ListImportId, usize)>> =
    std::sync::Mutex::new(VecDeque::new());

/// Adds all stored parts. What a failure leaves, the job completes.
pub async fn drain(replica: &Replica) -> Result<(), Fault> {
    for _ in 0..PARTS_MAX {
        let _turn = TURN.lock().await;
        if !add_next(replica).await? {
            break;
        }
    }
    Ok(())
}

/// Does so while this node leads, until it stops.
pub async fn run(replica: Replica) {
    let leader = replica.watch_leader_location();
    while leader.has_changed().is_ok() {
        tokio::time::sleep(POLL_INTERVAL).await;
        if replica.leader_location() == LeaderLocation::Here
            && let Err(fault) = drain(&replica).await
        {
            tracing::error!(%fault, "an imported list is not yet complete");
        }
    }
}

/// The rows of a list that this node had to drop, for the request that imports it.
pub fn refused_rows(list: ListImportId) -> usize {
    let dropped = DROPPED.lock().unwrap_or_else(PoisonError::into_inner);
    dropped.iter().filter(|(of, _)| *of == list).map(|(_, rows)| rows).sum()
}

/// Adds the next part, or drops one that is always refused, as for a position that has filled up.
/// Returns whether to go on.
async fn add_next(replica: &Replica) -> Result<bool, Fault> {
    let mut refused: Option<StoredPart> = None;
    for _ in 0..ATTEMPTS_MAX {
        let Some((part, command)) = replica.read(next_command).await? else { return Ok(false) };
        if refused.as_ref().is_some_and(|earlier| earlier.key != part.key) {
            return Ok(true);
        }
        let envelope = Envelope { by: Some(part.by), ..Envelope::own(replica.now(), command) };
        match replica.propose_command(envelope).await {
            Ok(CommandOutcome::Refused { .. }) => refused = Some(part),
            outcome => return Ok(outcome.is_ok()),
        }
    }

    let Some(StoredPart { key, rows, .. }) = refused else { return Ok(false) };
    let take = Envelope::own(replica.now(), ListImportCommand::Take { part: key }.into());
    let is_dropped = matches!(replica.propose_command(take).await, Ok(CommandOutcome::Done));
    if is_dropped {
        tracing::warn!(position = %key.position, "a part of an imported list was refused");
        note_dropped(key.list, rows.len());
    }
    Ok(is_dropped)
}

fn note_dropped(list: ListImportId, rows: usize) {
    let mut dropped = DROPPED.lock().unwrap_or_else(PoisonError::into_inner);
    if dropped.len() >= PARTS_MAX {
        dropped.pop_front();
    }
    dropped.push_back((list, rows));
}

/// The next part, and the batch that adds and deletes it.
fn next_command(db: &Connection) -> Result<Option<(StoredPart, Command)>, Fault> {
    let Some(part) = list_import::next_part(db)? else { return Ok(None) };
    let mut batch = list_import::commands(db, part.by, part.key.position, part.rows.clone())?;
    batch.before.insert(0, ListImportCommand::Take { part: part.key }.into());
    Ok(Some((part, Command::Batch(Box::new(batch)))))
}
