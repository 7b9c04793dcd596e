//! Compares the nodes' states. The leader names a log position, every node computes its checksum
//! there, and each fences a node that differs from a majority of independent witnesses.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use greenroom_domain::command::Envelope;
use greenroom_domain::operations::OperationsCommand;
use greenroom_store::query;

use super::replica::Replica;
use super::run::FenceReason;

/// Each node's checksum at one log position, and the node that its state was copied from.
type Checksums = BTreeMap<u64, (String, Option<u64>)>;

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
    let Ok(at) = replica.read(query::operations::cluster::newest_time).await else { return false };
    let check = Envelope::own(at, OperationsCommand::CheckState {}.into());
    replica.propose_command(check).await.is_ok()
}

fn compare(replica: &Replica) {
    let Some(own) = replica.inner.digests.newest() else { return };
    let (source, voters) = (&replica.inner.snapshot_source, replica.voters());
    let reports = replica.inner.health.fresh_reports().into_iter();
    let checksums: Checksums = reports
        .filter_map(|(node, report)| Some((node, report.digest?, report.copied_from)))
        .filter(|(_, digest, _)| digest.index == own.index)
        .chain([(replica.node(), own.clone(), source.at(own.index))])
        .map(|(node, digest, source)| (node, (digest.sha256, source)))
        .collect();
    let agrees = |voter: &u64| checksums.get(voter).is_some_and(|it| it.0 == own.sha256);
    if voters.iter().all(agrees) || witnesses(&checksums, &voters, &own.sha256) > 1 {
        source.confirm(own.index);
    }
    let outvoted = outvoted(&checksums, &voters);
    // This node learns its own verdict from the others, who then know why it left.
    for node in outvoted.iter().flatten().filter(|node| **node != replica.node()) {
        replica.inner.runs.fence(*node, FenceReason::Diverged);
    }
    if checksums.len() > 1 || replica.members().len() == 1 {
        let differ = checksums.values().any(|it| it.0 != own.sha256);
        replica.inner.health.lock().is_undecided = differ && outvoted.is_none();
    }
}

/// The nodes that differ from a majority of the voters; `None` if no majority agrees.
fn outvoted(checksums: &Checksums, voters: &[u64]) -> Option<Vec<u64>> {
    let has_majority = |it: &&String| 2 * witnesses(checksums, voters, it) > voters.len();
    let agreed = checksums.values().map(|it| &it.0).find(has_majority)?;
    Some(checksums.iter().filter(|(_, it)| it.0 != *agreed).map(|(node, _)| *node).collect())
}

/// The voters with this checksum. Those whose states go back to the same node count once.
fn witnesses(checksums: &Checksums, voters: &[u64], checksum: &str) -> usize {
    let origin = |voter: &u64| {
        let chain = std::iter::successors(Some(*voter), |node| checksums.get(node)?.1);
        let chain: Vec<u64> = chain.take(2 * checksums.len() + 1).collect();
        // Nodes that were filled from each other are named by the lowest id among them.
        let is_cycle = chain.len() > 2 * checksums.len();
        chain.into_iter().rev().take(if is_cycle { checksums.len() } else { 1 }).min()
    };
    let agreeing = voters.iter().filter(|it| checksums.get(it).is_some_and(|it| it.0 == checksum));
    agreeing.map(origin).collect::<BTreeSet<_>>().len()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `copies` are the nodes that were filled from a snapshot, each with its source.
    fn verdict(checksums: &str, voters: &[u64], copies: &[(u64, u64)]) -> Option<Vec<u64>> {
        let source = |node| copies.iter().find(|it| it.0 == node).map(|it| it.1);
        let all = (1..).zip(checksums.chars()).map(|(node, it)| (node, (it.into(), source(node))));
        outvoted(&all.collect(), voters)
    }

    #[test]
    fn only_a_majority_of_all_voters_outvotes_a_node() {
        assert_eq!(verdict("aba", &[1, 2, 3], &[]), Some(vec![2]));
        assert_eq!(verdict("aaab", &[1, 2, 3], &[]), Some(vec![4]));
        assert_eq!(verdict("ab", &[1, 2, 3], &[]), None);
        assert_eq!(verdict("abc", &[1, 2, 3], &[]), None);
        assert_eq!(verdict("aab", &[1, 2, 3, 4, 5], &[]), None);
        assert_eq!(verdict("abb", &[1, 2], &[]), None);
    }

    #[test]
    fn a_copy_is_no_witness_for_its_source() {
        assert_eq!(verdict("aab", &[1, 2, 3], &[(2, 1)]), None);
        assert_eq!(verdict("aab", &[1, 2, 3], &[(1, 9), (2, 9)]), None);
        assert_eq!(verdict("aab", &[1, 2, 3], &[(1, 2), (2, 1)]), None);
        assert_eq!(verdict("aaaab", &[1, 2, 3, 4, 5], &[(2, 1), (3, 2)]), None);
        assert_eq!(verdict("abb", &[1, 2, 3], &[(2, 1)]), Some(vec![1]));
    }
}
