//! The retention job: the leader deletes data whose retention period has ended, with a receipt.
//!
//! What is due is checked here and again when the command is applied, so that a legal hold placed
//! in between is respected.

use std::time::Duration;

use greenroom_cluster::{LeaderLocation, Replica, fresh};
use greenroom_domain::command::{CommandOutcome, Envelope, PrivacyCommand};
use greenroom_domain::id::ReceiptId;
use greenroom_domain::limit;
use greenroom_domain::operations::privacy;
use greenroom_domain::schema_version::EXPIRY_BATCHES;
use greenroom_domain::time::Time;
use greenroom_store::query::operations::privacy::RetentionDue;
use greenroom_store::{Fault, query};
use tokio::sync::Mutex;

/// How long a request waits for its sweep: well within the request's own timeout.
const REQUEST_WAIT: Duration = Duration::from_secs(limit::REQUEST_SECONDS / 2);

/// Keeps a request and the job from deleting the same applications.
static TURN: Mutex<()> = Mutex::const_new(());

/// Deletes expired data when the node becomes leader or expiry resumes, and then periodically.
pub async fn run(replica: Replica) {
    let mut leader = replica.watch_leader_location();
    let mut swept_at: Option<Time> = None;
    loop {
        // By the observed time, so that a sweep follows when it skips a gap.
        let now = replica.deletion_time();
        let is_due =
            |(at, now): (Time, Time)| now.0.abs_diff(at.0) >= limit::RETENTION_LOOK_SECONDS * 1_000;
        let is_leader = *leader.borrow_and_update() == LeaderLocation::Here;
        if !is_leader || now.is_none() {
            swept_at = None;
        } else if swept_at.zip(now).is_none_or(is_due) {
            swept_at = now;
            if let Err(fault) = expire(&replica).await {
                tracing::error!(%fault, "the retention sweep failed");
            }
        }

        let pause = Duration::from_millis(limit::CLOCK_LOOK_MS);
        match tokio::time::timeout(pause, leader.changed()).await {
            Ok(Ok(())) => swept_at = None,
            Ok(Err(_)) => return,
            Err(_) => {}
        }
    }
}

/// Sweeps for a request that has changed the rules. A long sweep goes on after this returns.
pub async fn expire_now(replica: &Replica) -> Result<(), Fault> {
    let replica = replica.clone();
    let sweep = tokio::spawn(async move {
        let swept = expire(&replica).await;
        swept.inspect_err(|fault| tracing::error!(%fault, "the retention sweep failed"))
    });
    match tokio::time::timeout(REQUEST_WAIT, sweep).await {
        Ok(Ok(swept)) => swept,
        _ => Ok(()),
    }
}

/// Deletes all expired data in bounded batches.
async fn expire(replica: &Replica) -> Result<(), Fault> {
    let _turn = TURN.lock().await;
    loop {
        let Some(now) = replica.deletion_time() else { return Ok(()) };

        let read = move |db: &query::Connection| {
            let due = query::operations::privacy::due(db, now, limit::EXPIRED_PER_COMMAND_MAX)?;
            let nothing_prepared = query::practice::saved_question::due(db, now)?.is_empty()
                && query::practice::story::due(db, now)?.is_empty();
            let orphans = query::hiring::candidate_retention::orphans(db, now, None)?;
            Ok((due, orphans, nothing_prepared, query::schema_version::current(db)?))
        };
        let (due, orphans, nothing_prepared, version) = replica.read(read).await?;
        let RetentionDue { interviews, contexts, mut positions, imported, job_ads, profiles } = due;
        // Every command also deletes expired legacy records; they may need one of their own.
        let others = contexts.is_empty() && positions.is_empty() && imported.is_empty();
        let no_profiles = profiles.is_empty() && orphans.is_empty();
        let nothing_saved = job_ads.is_empty() && nothing_prepared;
        if interviews.is_empty() && nothing_saved && no_profiles && others {
            return Ok(());
        }
        // One position per command, because it can have many candidates.
        positions.truncate(1);
        let receipt = ReceiptId(fresh());
        if let Some(&position) = positions.first() {
            let plan = move |db: &query::Connection| {
                query::hiring::expiry_batch::plan(db, position, receipt, now)
            };
            let series = replica.read(plan).await?;
            if !series.is_empty() {
                if !propose_series(replica, series).await {
                    return Ok(());
                }
                continue;
            }
        }

        let orphans = orphans.into_iter().map(|(person, _)| person);
        let people = profiles.cvs.into_iter().chain(profiles.unused).chain(orphans);
        let profiles = (version >= EXPIRY_BATCHES).then(|| people.collect());
        let expired = privacy::ExpiredData { receipt, interviews, contexts, positions, profiles };
        let command = PrivacyCommand::Expire(expired).into();
        match replica.propose_command(Envelope::own(replica.now(), command)).await {
            Ok(CommandOutcome::Erased { receipt, counts, .. }) => {
                tracing::info!(%receipt, ?counts, "deleted data past its retention period");
            }
            // A hold was placed in between; the next sweep excludes it.
            Ok(_) => return Ok(()),
            Err(unavailable) => {
                tracing::warn!(%unavailable, "the retention sweep is postponed");
                return Ok(());
            }
        }
    }
}

/// Deletes a large position's applications one by one, so that other writes run in between. It stops
/// at a refusal, such as for a new legal hold. Returns whether it deleted any.
async fn propose_series(replica: &Replica, series: Vec<privacy::ExpiryBatch>) -> bool {
    let mut deleted = None;
    for batch in series {
        if replica.deletion_time().is_none() {
            break;
        }
        let command = PrivacyCommand::ExpireBatch(batch).into();
        match replica.propose_command(Envelope::own(replica.now(), command)).await {
            Ok(CommandOutcome::Erased { receipt, counts, .. }) => deleted = Some((receipt, counts)),
            Ok(_) => break,
            Err(unavailable) => {
                tracing::warn!(%unavailable, "the retention sweep is postponed");
                break;
            }
        }
    }

    let Some((receipt, counts)) = deleted else { return false };
    tracing::info!(%receipt, ?counts, "deleted data past its retention period");
    true
}
