//! Adds the stored parts of long lists of candidates, one command each.

use std::time::Duration;

use greenroom_cluster::{LeaderLocation, Replica};
use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_domain::hiring::list_import::{ListImportCommand, PART_ROWS, PartKey};
use greenroom_domain::id::PersonId;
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

/// Adds the next part, or drops one that is always refused, as for a position that has filled up.
/// Returns whether to go on.
async fn add_next(replica: &Replica) -> Result<bool, Fault> {
    let mut refused: Option<PartKey> = None;
    for _ in 0..ATTEMPTS_MAX {
        let Some((part, by, command)) = replica.read(next_command).await? else { return Ok(false) };
        if refused.is_some_and(|earlier| earlier != part) {
            return Ok(true);
        }
        let envelope = Envelope { by: Some(by), ..Envelope::own(replica.now(), command) };
        match replica.propose_command(envelope).await {
            Ok(CommandOutcome::Refused { .. }) => refused = Some(part),
            outcome => return Ok(outcome.is_ok()),
        }
    }

    let Some(part) = refused else { return Ok(false) };
    let take = Envelope::own(replica.now(), ListImportCommand::Take { part }.into());
    let is_dropped = matches!(replica.propose_command(take).await, Ok(CommandOutcome::Done));
    if is_dropped {
        tracing::warn!(position = %part.position, "a part of an imported list was refused");
    }
    Ok(is_dropped)
}

/// The next part, its importer, and the batch that adds and deletes it.
fn next_command(db: &Connection) -> Result<Option<(PartKey, PersonId, Command)>, Fault> {
    let Some(StoredPart { key, by, rows }) = list_import::next_part(db)? else { return Ok(None) };
    let mut batch = list_import::commands(db, by, key.position, rows)?;
    batch.before.insert(0, ListImportCommand::Take { part: key }.into());
    Ok(Some((key, by, Command::Batch(Box::new(batch)))))
}
