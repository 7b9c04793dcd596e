//! Compares the nodes' states. The leader names a log position, every node computes its checksum
//! there, and each fences a node that differs from a majority.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use greenroom_domain::command::Envelope;
use greenroom_domain::operations::OperationsCommand;
use greenroom_store::query;

use super::replica::Replica;
use super::run::FenceReason;

/// The interval between looks at the checksums.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// The shortest regular interval between checks.
const INTERVAL_MIN: Duration = Duration::from_secs(20);

/// A larger state is checked less often, so that it takes this fraction of one core.
const REST_FACTOR: u32 = 300;

/// After a node has started, the rest is shorter by this factor.
const AFTER_START_FACTOR: u32 = 10;

/// Starts checks on the leader and compares the results everywhere, until the node stops.
pub(super) async fn run(replica: Replica) {
    let (mut last_check, mut checked_runs) = (Instant::now(), Vec::new());
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        compare(&replica);
        let Some(took) = replica.inner.digests.took() else { continue };
        let runs: Vec<_> = replica.inner.runs.known().values().map(|run| run.id).collect();
        let interval = (took * REST_FACTOR).max(INTERVAL_MIN);
        let interval = if runs == checked_runs { interval } else { interval / AFTER_START_FACTOR };
        if last_check.elapsed() >= interval && propose(&replica).await {
            (last_check, checked_runs) = (Instant::now(), runs);
        }
    }
}

async fn propose(replica: &Replica) -> bool {
    // A damaged file in the database is repaired by its move, which is better than a fence.
    let is_ready = replica.inner.files.lock().is_moved;
    if !is_ready || !replica.status().leader || replica.members().len() < 2 {
        return false;
    }
    // It does not advance the cluster's time, so a clock that is wrong overnight is not adopted.
    let Ok(at) = replica.read(query::cluster::newest_time).await else { return false };
    let check = Envelope::own(at, OperationsCommand::CheckState {}.into());
    replica.propose_command(check).await.is_ok()
}

fn compare(replica: &Replica) {
    let Some(own) = replica.inner.digests.newest() else { return };
    let reports = replica.inner.health.fresh_reports().into_iter();
    let others = reports.filter_map(|(node, report)| Some((node, report.digest?)));
    let digests: BTreeMap<u64, String> = others
        .filter(|(_, digest)| digest.index == own.index)
        .chain([(replica.node(), own.clone())])
        .map(|(node, digest)| (node, digest.sha256))
        .collect();
    let outvoted = outvoted(&digests, &replica.voters());
    // This node learns its own verdict from the others, who then know why it left.
    for node in outvoted.iter().flatten().filter(|node| **node != replica.node()) {
        replica.inner.runs.fence(*node, FenceReason::Diverged);
    }
    if digests.len() > 1 || replica.members().len() == 1 {
        let differ = digests.values().any(|digest| *digest != own.sha256);
        replica.inner.health.lock().is_undecided = differ && outvoted.is_none();
    }
}

/// The nodes that differ from a majority of the voters; `None` if no majority agrees.
fn outvoted(digests: &BTreeMap<u64, String>, voters: &[u64]) -> Option<Vec<u64>> {
    let votes = |digest| voters.iter().filter(|voter| digests.get(voter) == Some(digest)).count();
    let agreed = digests.values().find(|digest| 2 * votes(digest) > voters.len())?;
    Some(digests.iter().filter(|(_, digest)| *digest != agreed).map(|(node, _)| *node).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_majority_of_all_voters_outvotes_a_node() {
        let verdict = |digests: &str, voters: &[u64]| {
            outvoted(&(1..).zip(digests.chars().map(String::from)).collect(), voters)
        };
        assert_eq!(verdict("aba", &[1, 2, 3]), Some(vec![2]));
        assert_eq!(verdict("aaab", &[1, 2, 3]), Some(vec![4]));
        assert_eq!(verdict("ab", &[1, 2, 3]), None);
        assert_eq!(verdict("abc", &[1, 2, 3]), None);
        assert_eq!(verdict("aab", &[1, 2, 3, 4, 5]), None);
        assert_eq!(verdict("abb", &[1, 2]), None);
    }
}
