//! Recomputes, in small commands, the pipeline rows that a large import or an edit has left behind.
//! The same commands index the people whom the search has yet to.

use std::time::Duration;

use greenroom_cluster::{LeaderLocation, Replica};
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::operations::OperationsCommand;
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::accounts::person_index;
use greenroom_store::query::hiring::pipeline_index::has_backlog;

/// The interval between looks for what an interrupted request has left.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// The commands of one call: enough for 100,000 candidates, which is all accounts.
const COMMANDS_MAX: usize = 500;

/// Works off the backlog. What a failure leaves, the job completes.
pub async fn drain(replica: &Replica) -> Result<(), Fault> {
    refresh_while(replica, has_backlog).await
}

async fn refresh_while(
    replica: &Replica,
    is_due: fn(&Connection) -> Result<bool, Fault>,
) -> Result<(), Fault> {
    for _ in 0..COMMANDS_MAX {
        let refresh = Envelope::own(replica.now(), OperationsCommand::RefreshPipeline {}.into());
        if !replica.read(is_due).await?
            || !matches!(replica.propose_command(refresh).await, Ok(CommandOutcome::Done))
        {
            break;
        }
    }
    Ok(())
}

/// No request waits for the index of people, because the search finds them without it.
fn has_any_backlog(db: &Connection) -> Result<bool, Fault> {
    Ok(has_backlog(db)? || person_index::has_backlog(db)?)
}

/// Does so while this node leads, until it stops.
pub async fn run(replica: Replica) {
    let leader = replica.watch_leader_location();
    while leader.has_changed().is_ok() {
        tokio::time::sleep(POLL_INTERVAL).await;
        if replica.leader_location() == LeaderLocation::Here
            && let Err(fault) = refresh_while(&replica, has_any_backlog).await
        {
            tracing::error!(%fault, "some candidates' stages are out of date");
        }
    }
}
