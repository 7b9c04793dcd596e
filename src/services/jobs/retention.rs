//! The retention job: the leader deletes data whose retention period has ended, with a receipt.
//!
//! What is due is checked here and again when the command is applied, so that a legal hold placed
//! in between is respected.

use std::time::Duration;

use greenroom_cluster::{LeaderLocation, Replica, fresh};
use greenroom_domain::command::{CommandOutcome, Envelope, PrivacyCommand};
use greenroom_domain::{limit, privacy};
use greenroom_store::query::privacy::RetentionDue;
use greenroom_store::{Fault, query};

/// Deletes expired data when the node becomes leader, and then periodically.
pub async fn run(replica: Replica) {
    let mut poll = tokio::time::interval(Duration::from_secs(limit::RETENTION_LOOK_SECONDS));
    poll.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let mut leader = replica.watch_leader_location();
    loop {
        tokio::select! {
            _ = poll.tick() => {}
            changed = leader.changed() => match changed {
                Ok(()) => poll.reset_immediately(),
                Err(_) => return,
            },
        }
        if *leader.borrow_and_update() == LeaderLocation::Here
            && replica.is_time_settled()
            && let Err(fault) = expire(&replica).await
        {
            tracing::error!(%fault, "the retention sweep failed");
        }
    }
}

/// Deletes all expired data in bounded batches, and returns the number of batches.
pub async fn expire(replica: &Replica) -> Result<usize, Fault> {
    let mut batches = 0;
    loop {
        let now = replica.now();
        let read = move |db: &query::Connection| {
            let due = query::privacy::due(db, now, limit::EXPIRED_PER_COMMAND_MAX)?;
            let questions = query::saved_question::due(db, now)?;
            Ok((due, query::candidate_retention::orphans(db, now)?, questions))
        };
        let (due, orphans, questions) = replica.read(read).await?;
        let RetentionDue { interviews, contexts, mut positions, imported, job_ads, profiles } = due;
        // Every command also deletes expired legacy records; they may need one of their own.
        let others = contexts.is_empty() && positions.is_empty() && imported.is_empty();
        let no_profiles = profiles.is_empty() && orphans.is_empty();
        let nothing_saved = job_ads.is_empty() && questions.is_empty();
        if interviews.is_empty() && nothing_saved && no_profiles && others {
            return Ok(batches);
        }
        // One position per command, because it can have many candidates.
        positions.truncate(1);
        let expired = privacy::ExpiredData { receipt: fresh(), interviews, contexts, positions };
        let command = PrivacyCommand::Expire(expired).into();
        match replica.propose_command(Envelope::own(now, command)).await {
            Ok(CommandOutcome::Erased { receipt, counts, .. }) => {
                tracing::info!(%receipt, ?counts, "deleted data past its retention period");
                batches += 1;
            }
            // A hold was placed in between; the next sweep excludes it.
            Ok(_) => return Ok(batches),
            Err(unavailable) => {
                tracing::warn!(%unavailable, "the retention sweep is postponed");
                return Ok(batches);
            }
        }
    }
}
