//! Copies models between nodes. Each node polls the others and copies the newest installation.
//!
//! **Invariant:** a node only copies an installation that is newer than every one it has had. So
//! two models cannot replace each other in turns, and a deleted model does not come back.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::time::{Duration, Instant};

use futures_util::future::join_all;
use greenroom_config::models::{Installation, ModelKind, Stamp};
use tokio::io::{AsyncReadExt, Take};
use tokio::runtime::Handle;
use tokio::sync::watch;

use super::connect::{Dialer, PeerStream};
use super::model_store::{CopyError, ModelReport, ModelStore, Progress, Transfer};
use super::model_transfer_rpc::{self, FileRequest, NoReport};
use super::network::CHUNK_TIME;
use super::peer_connection::in_time;
use super::replica::Replica;

/// What one member reports about its models.
pub struct NodeModels {
    /// The member's id.
    pub node: u64,
    reports: Result<Vec<ModelReport>, NoReport>,
}

/// Failed attempts to copy one installation.
struct Retry {
    stamp: Stamp,
    failures: u32,
    not_before: Instant,
}

/// Lets the blocking thread that installs a copy wait for the network.
struct Bridge {
    runtime: Handle,
    /// Closed when the node stops.
    running: watch::Receiver<()>,
    deadline: Instant,
}

/// A file that arrives from another node.
struct RemoteFile<'a> {
    stream: Take<PeerStream>,
    bridge: &'a Bridge,
    /// Only the weights count as progress.
    progress: Option<&'a Transfer>,
}

/// The pause between polls. Each poll costs one TLS handshake per other node.
const POLL: Duration = Duration::from_secs(2);

/// A node that takes longer to report counts as unreachable, so that the admin's page is not late.
const REPORT_TIMEOUT: Duration = Duration::from_secs(3);

/// The pause after a failed copy doubles up to this, because each attempt can move gigabytes.
const RETRY_PAUSE_MAX: Duration = Duration::from_secs(10 * 60);

/// Enough for the largest model at 10 Mbit/s.
const COPY_TIMEOUT: Duration = Duration::from_secs(60 * 60);

impl Replica {
    /// This node's models.
    pub fn models(&self) -> &ModelStore {
        &self.inner.models
    }

    /// Asks every member for the state of its models.
    pub async fn model_reports(&self) -> Vec<NodeModels> {
        let ask = async |node| {
            let reports = tokio::time::timeout(REPORT_TIMEOUT, self.models_of(node)).await;
            NodeModels { node, reports: reports.unwrap_or(Err(NoReport::Unreachable)) }
        };
        let all = join_all(self.members().into_iter().map(ask)).await;

        let peers = all.iter().filter(|one| one.node != self.node());
        let reports = peers.filter_map(|one| Some((one.node, one.reports.clone().ok()?)));
        self.models().set_peer_reports(reports.collect());
        all
    }

    async fn models_of(&self, node: u64) -> Result<Vec<ModelReport>, NoReport> {
        if node == self.node() {
            return model_transfer_rpc::reports(self.models())
                .await
                .map_err(|_| NoReport::Unreachable);
        }
        model_transfer_rpc::ask_reports(self.inner.dialer.get().ok_or(NoReport::Unreachable)?, node)
            .await
    }
}

impl NodeModels {
    /// The node's report for one kind of model.
    pub fn of(&self, kind: ModelKind) -> Result<&ModelReport, NoReport> {
        let reports = self.reports.as_ref().map_err(|why| *why)?;
        reports.get(kind as usize).ok_or(NoReport::Unsupported)
    }

    /// The least memory that any of the nodes reports. Each may become the leader and run a model.
    pub fn least_memory_bytes(kind: ModelKind, all: &[NodeModels]) -> Option<u64> {
        all.iter().filter_map(|one| one.of(kind).ok()?.memory_bytes).min()
    }

    /// The nodes that have the installation that this one should copy, if there is one.
    pub fn sources<'a>(
        &self,
        kind: ModelKind,
        all: &'a [NodeModels],
    ) -> Vec<(u64, &'a Installation)> {
        let Ok(own) = self.of(kind) else { return Vec::new() };
        let offer = |one: &'a NodeModels| Some((one.node, one.of(kind).ok()?.installed.as_ref()?));
        let offers = || all.iter().filter_map(offer);
        let newest = offers().map(|(_, model)| &model.stamp).max();
        let wanted = newest.filter(|_| newest > own.newest.as_ref());
        offers().filter(|(_, model)| Some(&model.stamp) == wanted).collect()
    }
}

/// Runs until the node stops.
pub(super) async fn run(replica: Replica, dialer: Dialer) {
    let mut retries: [Option<Retry>; ModelKind::ALL.len()] = Default::default();
    loop {
        tokio::time::sleep(POLL).await;
        if replica.members().len() < 2 {
            replica.models().set_peer_reports(BTreeMap::new());
            continue;
        }
        let all = replica.model_reports().await;
        let Some(own) = all.iter().find(|one| one.node == replica.node()) else { continue };
        for (kind, retry) in ModelKind::ALL.into_iter().zip(&mut retries) {
            let sources = own.sources(kind, &all);
            let Some((_, wanted)) = sources.first() else { continue };
            let earlier = retry.as_ref().filter(|retry| retry.stamp == wanted.stamp);
            if earlier.is_some_and(|retry| retry.not_before > Instant::now()) {
                continue;
            }
            // Each attempt asks the next node, in case one has a damaged file.
            let failures = earlier.map_or(0, |retry| retry.failures);
            let (node, model) = sources[failures as usize % sources.len()];
            if !copy(replica.models(), &dialer, kind, node, model).await {
                let pause = POLL.saturating_mul(2u32.saturating_pow(failures));
                let not_before = Instant::now() + pause.min(RETRY_PAUSE_MAX);
                let (stamp, failures) = (model.stamp.clone(), failures.saturating_add(1));
                *retry = Some(Retry { stamp, failures, not_before });
            }
        }
    }
}

/// Copies a model from a node. `false` if that failed; an installation in progress is no failure.
async fn copy(
    store: &ModelStore,
    dialer: &Dialer,
    kind: ModelKind,
    node: u64,
    model: &Installation,
) -> bool {
    let progress = Progress { from_node: Some(node), done_bytes: 0, total_bytes: model.bytes };
    let Ok(transfer) = store.begin(kind, progress) else { return true };
    let (_running, running) = watch::channel(());
    let deadline = Instant::now() + COPY_TIMEOUT;
    let bridge = Bridge { runtime: Handle::current(), running, deadline };
    let (dialer, model) = (dialer.clone(), model.clone());
    let work = move || {
        let installed = transfer.install_copy(&model, &mut |file| {
            let request = FileRequest::new(kind, &model.stamp, file);
            let stream = bridge.wait(model_transfer_rpc::ask_file(&dialer, node, &request))?;
            let progress = file.ends_with(kind.weights()).then_some(&transfer);
            Ok(Box::new(RemoteFile { stream, bridge: &bridge, progress }))
        });
        let kind = kind.as_str();
        match installed {
            Ok(()) => {
                tracing::info!(kind, node, model.name, "a model was copied from another node")
            }
            Err(CopyError::Busy) => {}
            Err(CopyError::Failed { cause, advice }) => {
                tracing::warn!(
                    kind,
                    node,
                    error = cause,
                    "a model was not copied from another node"
                );
                transfer.fail(format!("copying from node {node} failed: {advice}"));
                return false;
            }
        }
        true
    };
    tokio::task::spawn_blocking(work).await.unwrap_or(false)
}

impl Bridge {
    fn wait<T>(&self, work: impl Future<Output = io::Result<T>>) -> io::Result<T> {
        if Instant::now() > self.deadline {
            return Err(io::ErrorKind::TimedOut.into());
        }
        let mut running = self.running.clone();
        self.runtime.block_on(async {
            tokio::select! {
                biased;
                _ = running.changed() => Err(io::Error::other("this node is stopping")),
                done = in_time(CHUNK_TIME, work) => done,
            }
        })
    }
}

impl Read for RemoteFile<'_> {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        let length = self.bridge.wait(self.stream.read(to))?;
        if length == 0 && !to.is_empty() && self.stream.limit() > 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        if let Some(transfer) = self.progress {
            transfer.advance(length as u64);
        }
        Ok(length)
    }
}
