//! The handle to the replicated state: propose commands, read, and query the Raft status.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicI64;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use futures_util::future::BoxFuture;
use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_domain::limit::{self, pools};
use greenroom_domain::refusal::Refusal;
use greenroom_runtime::pool::{Pool, Requester};
use greenroom_runtime::telemetry::metrics::Metrics;
use greenroom_store::data_dir::DataDir;
use greenroom_store::disk_space::DiskMonitor;
use greenroom_store::journal::Journal;
use greenroom_store::state::StateDb;
use greenroom_store::{Fault, crash_recovery as store_recovery};
use openraft::Raft;
use openraft::errors::{ClientWriteError, RaftError};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::JoinSet;
use uuid::Uuid;

use super::async_runtime::ThreadedRuntime;
use super::clock::ClusterClock;
use super::connect::{Dialer, PeerStream};
use super::control_connections::ControlConnections;
use super::error::{StopReason, Unavailable};
use super::identity::NodeIdentity;
use super::leader_location::{self, LeaderContact, LeaderLocation};
use super::log_storage::LogAdapter;
use super::model_store::{ModelFiles, ModelStore};
use super::network::RaftClients;
use super::peer_addresses::PeerAddresses;
use super::peer_server::PeerHttpHandler;
use super::raft_types::{Proposal, RaftPeer, RaftTypes};
use super::state_machine::{MachineAdapter, OnApplied};
use super::wire_protocol::{NodeInfo, PeerService};
use super::write_quota::WriteQuota;
use super::{startup_check, timing};

/// How long a schema upgrade may take. It can derive rows for every candidate, and a node that gave
/// up waiting would fail to start.
const UPGRADE_SECONDS: u64 = 30 * 60;

/// The id of a cluster's first node. The cluster assigns later ones.
const FIRST_NODE: u64 = 1;

/// The inputs of [`Replica::open`].
pub struct ReplicaOptions {
    /// The locked data directory.
    pub directory: Arc<DataDir>,
    /// The node's metrics.
    pub metrics: Arc<Metrics>,
    /// The cluster port's listener.
    pub listener: TcpListener,
    /// The advertised cluster address.
    pub address: String,
    /// The advertised HTTP address.
    pub http: String,
    /// The unit of Raft's timers: a follower campaigns after three to four times this long.
    pub election: Duration,
}

/// The replicated state, as used by all layers above.
#[derive(Clone)]
pub struct Replica {
    pub(super) inner: Arc<ReplicaInner>,
}

/// This node's Raft status.
#[derive(Clone, Debug)]
pub struct RaftStatus {
    /// This node's id.
    pub node: u64,
    /// Whether it is the leader.
    pub leader: bool,
    /// The Raft term.
    pub term: u64,
    /// The leader's id, if known.
    pub leader_id: Option<u64>,
    /// The number of log entries not yet applied.
    pub lag_entries: u64,
    /// Why it stopped, if it did.
    pub stopped: Option<String>,
}

pub(super) struct ReplicaInner {
    pub(super) raft: Raft<RaftTypes, MachineAdapter>,
    pub(super) state: Arc<StateDb>,
    pub(super) directory: Arc<DataDir>,
    pub(super) models: ModelStore,
    pub(super) node: u64,
    pub(super) addresses: PeerAddresses,
    pub(super) about: Arc<Mutex<NodeInfo>>,
    pub(super) dialer: Arc<OnceLock<Dialer>>,
    pub(super) http_handler: Arc<OnceLock<PeerHttpHandler>>,
    /// The cluster port's listener, until it starts serving.
    pub(super) listener: Mutex<Option<TcpListener>>,
    /// Background tasks, which stop with the replica.
    pub(super) background_tasks: Mutex<JoinSet<()>>,
    pub(super) leader_contact: LeaderContact,
    leader_location: watch::Receiver<LeaderLocation>,
    on_applied: Arc<OnceLock<OnApplied>>,
    metrics: Arc<Metrics>,
    proposal_pool: Pool,
    pub(super) readers: Pool,
    pub(super) disk_monitor: DiskMonitor,
    pub(super) clock: ClusterClock,
    pub(super) write_quota: Arc<WriteQuota>,
    /// `None` after shutdown, because the journal closes with its last handle.
    journal: Mutex<Option<Journal>>,
}

/// A new UUIDv7, so that ids sort by creation time.
pub fn fresh() -> Uuid {
    Uuid::now_v7()
}

impl Replica {
    /// Opens the data directory, initialising a single-node cluster if it is empty, and waits until
    /// the state is as current as before the last stop.
    pub async fn open(options: ReplicaOptions) -> Result<Replica, Fault> {
        Replica::open_with_models(options, None).await
    }

    /// Like [`Replica::open`], for a node that shares its models with the others.
    ///
    /// An `async fn` is compiled in the crate that polls it. The box keeps openraft's code here.
    pub fn open_with_models(
        options: ReplicaOptions,
        models: Option<Arc<dyn ModelFiles>>,
    ) -> BoxFuture<'static, Result<Replica, Fault>> {
        Box::pin(Replica::start(options, models))
    }

    async fn start(
        options: ReplicaOptions,
        models: Option<Arc<dyn ModelFiles>>,
    ) -> Result<Replica, Fault> {
        let ReplicaOptions { directory, metrics, listener, address, http, election } = options;
        let (state, journal) = startup_check::open(&directory, &metrics)?;
        let state = Arc::new(state);
        let loaded = NodeIdentity::load(&directory)?;
        // A node that joined waits for admission. Any other node initialises its own cluster.
        let bootstraps = loaded.as_ref().is_none_or(|identity| identity.peers.is_empty());
        let identity = loaded.unwrap_or_else(|| NodeIdentity::new(FIRST_NODE));
        let node = identity.node;
        let (on_applied, dialer) = (Arc::new(OnceLock::new()), Arc::new(OnceLock::new()));
        let clock = state.read(greenroom_store::query::cluster::newest_time)?.0;
        let clock = Arc::new(AtomicI64::new(clock));
        let mut machine = MachineAdapter {
            runtime: ThreadedRuntime,
            state: state.clone(),
            snapshots: directory.snapshots(),
            on_applied: on_applied.clone(),
            metrics: metrics.clone(),
            clock: clock.clone(),
        };
        let write_quota = Arc::new(WriteQuota::new(directory.root()));
        let mut log = LogAdapter::new(journal.clone());
        log.set_write_quota(write_quota.clone());
        let growth = log.growth();
        startup_check::ensure_snapshot(&mut log, &mut machine).await?;
        store_recovery::note_unsynced(&directory.state())?;
        let control = ControlConnections::new(dialer.clone());
        let peers = RaftClients { dialer: dialer.clone(), control: control.clone() };
        let raft = Raft::new(node, Arc::new(timing::config(election)?), peers, log, machine)
            .await
            .map_err(|e| Fault::new("cannot start Raft", e))?;
        let version = env!("CARGO_PKG_VERSION").to_owned();
        let about = NodeInfo { address, http, version, level: greenroom_store::schema::NEWEST };
        let leader_contact = LeaderContact::new();
        let inner = ReplicaInner {
            addresses: PeerAddresses::new(state.clone(), &identity.peers),
            about: Arc::new(Mutex::new(about)),
            dialer,
            http_handler: Arc::default(),
            listener: Mutex::new(Some(listener)),
            background_tasks: Mutex::default(),
            leader_location: leader_location::watch(&raft, leader_contact.clone()),
            leader_contact,
            raft,
            state,
            disk_monitor: DiskMonitor::new(directory.root()),
            models: ModelStore::new(directory.clone(), models),
            directory,
            node,
            on_applied,
            metrics,
            proposal_pool: Pool::new(pools::PROPOSALS),
            readers: Pool::new(pools::READERS),
            clock: ClusterClock::new(clock),
            write_quota,
            journal: Mutex::new(Some(journal)),
        };
        let replica = Replica { inner: Arc::new(inner) };
        replica.start_log_compaction(growth);
        replica.start_timers(election, control);
        if let Some(credentials) = &identity.papers {
            replica.start_peer_server(credentials)?;
        }
        replica.recover(bootstraps).await?;
        Ok(replica)
    }

    fn start_timers(&self, election: Duration, control: ControlConnections) {
        self.spawn_background(timing::run_timers(self.inner.raft.clone(), election));
        self.spawn_background(control.keep_open(self.inner.raft.clone()));
        self.start_clock_monitor();
    }

    /// Replays the log up to where it was before the last stop.
    async fn recover(&self, bootstraps: bool) -> Result<(), Fault> {
        let raft = &self.inner.raft;
        let known = raft.is_initialized().await.map_err(|e| Fault::new("cannot start Raft", e))?;
        if !known && bootstraps {
            raft.initialize(BTreeMap::from([(self.inner.node, RaftPeer::default())]))
                .await
                .map_err(|e| Fault::new("cannot initialise the cluster", e))?;
        }
        startup_check::elect_if_single_voter(raft, self.inner.node).await?;
        if known || bootstraps {
            startup_check::wait(raft, self.inner.node).await?;
        }
        Ok(())
    }

    /// Registers the callback for applied commands. Later registrations are ignored.
    pub fn set_on_applied(&self, callback: OnApplied) {
        if self.inner.on_applied.set(callback).is_err() {
            tracing::error!("a second listener for applied commands was ignored");
        }
    }

    /// Proposes a command and waits until it is durable on a majority and applied here.
    pub async fn propose_command(&self, envelope: Envelope) -> Result<CommandOutcome, Unavailable> {
        let requester = Requester { vital: envelope.command.is_vital(), ..Requester::current() };
        let permit = self.inner.proposal_pool.take(requester, 1);
        let _permit = permit.map_err(|_| Unavailable::Busy)?;
        if let Some(why) = self.schema_too_old_for(&envelope.command).await? {
            return Ok(CommandOutcome::Refused { refusal: Refusal::conflict(why) });
        }
        if let Some(refusal) = self.check_capacity(&envelope).await? {
            return Ok(CommandOutcome::Refused { refusal });
        }
        let debug_enabled = tracing::enabled!(tracing::Level::DEBUG);
        let request_id = debug_enabled.then(|| envelope.request_id.clone()).flatten();
        let started = Instant::now();
        let is_upgrade = matches!(envelope.command, Command::RaiseLevel { .. });
        let seconds = if is_upgrade { UPGRADE_SECONDS } else { limit::PROPOSAL_SECONDS };
        let limit = Duration::from_secs(seconds);
        let write = timing::write(&self.inner.raft, Proposal::new(envelope));
        let result = tokio::time::timeout(limit, write).await.map_err(|_| Unavailable::Unknown)?;
        self.inner.metrics.quorum.observe(started.elapsed().as_secs_f64());
        match result {
            Ok(written) => {
                tracing::debug!(request_id, log_index = written.log_id.index, "a majority has it");
                written.data.0.ok_or(Unavailable::Unknown)
            }
            Err(RaftError::APIError(ClientWriteError::ForwardToLeader(_))) => {
                Err(Unavailable::NoLeader)
            }
            Err(RaftError::APIError(_)) => Err(Unavailable::Unknown),
            Err(RaftError::Fatal(fatal)) => Err(Unavailable::Stopped(fatal.to_string())),
        }
    }

    /// The number of proposals in flight.
    pub fn proposals(&self) -> usize {
        self.inner.proposal_pool.taken()
    }

    /// This node's Raft status.
    pub fn status(&self) -> RaftStatus {
        use openraft::async_runtime::watch::WatchReceiver;
        let metrics = self.inner.raft.metrics();
        let now = metrics.borrow_watched();
        let applied = now.last_applied.map_or(0, |log_id| log_id.index);
        RaftStatus {
            node: now.id,
            leader: now.current_leader == Some(now.id),
            leader_id: now.current_leader,
            term: now.current_term,
            lag_entries: now.last_log_index.unwrap_or(0).saturating_sub(applied),
            stopped: now.running_state.as_ref().err().map(ToString::to_string),
        }
    }

    /// Waits until this node must stop, after a disk fault or its removal from the cluster.
    pub async fn stopped(&self) -> StopReason {
        use openraft::async_runtime::watch::WatchReceiver;
        let mut metrics = self.inner.raft.metrics();
        loop {
            // Subscribe before checking, so that no notification is missed.
            let mut notified = std::pin::pin!(self.inner.addresses.changed());
            notified.as_mut().enable();
            if let Some(why) = self.status().stopped {
                return StopReason::Fault(why);
            }
            if self.inner.addresses.is_removed() {
                self.record_removal();
                return StopReason::Removed;
            }
            tokio::select! {
                changed = metrics.changed() => if changed.is_err() {
                    return StopReason::Fault("Raft has stopped".to_owned());
                },
                () = &mut notified => {}
            }
        }
    }

    /// Where the leader currently is.
    pub fn leader_location(&self) -> LeaderLocation {
        *self.inner.leader_location.borrow()
    }

    /// Subscribes to changes of [`Replica::leader_location`].
    pub fn watch_leader_location(&self) -> watch::Receiver<LeaderLocation> {
        self.inner.leader_location.clone()
    }

    /// The last applied log index.
    pub fn applied_index(&self) -> u64 {
        use openraft::async_runtime::watch::WatchReceiver;
        self.inner.raft.metrics().borrow_watched().last_applied.map_or(0, |log_id| log_id.index)
    }

    /// Makes the next read linearizable: confirms leadership with a majority, and waits until all
    /// committed entries are applied.
    pub async fn linearize(&self) -> Result<(), Unavailable> {
        let limit = Duration::from_secs(limit::LINEARIZE_SECONDS);
        let raft = &self.inner.raft;
        let read_barrier = raft.ensure_linearizable(timing::read_barrier(raft.config()));
        match tokio::time::timeout(limit, read_barrier).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(RaftError::Fatal(fatal))) => Err(Unavailable::Stopped(fatal.to_string())),
            Ok(Err(_)) | Err(_) => Err(Unavailable::NoLeader),
        }
    }

    /// An encrypted connection to the HTTP service of another node.
    pub async fn dial(&self, node: u64) -> Result<PeerStream, Unavailable> {
        let Some(dialer) = self.inner.dialer.get() else { return Err(Unavailable::NoLeader) };
        match dialer.dial(node, PeerService::Http).await {
            Ok(peer) => Ok(peer.way),
            Err(error) => {
                tracing::debug!(%error, "a request could not be forwarded");
                Err(Unavailable::NoLeader)
            }
        }
    }

    /// Registers the handler for other nodes' HTTP requests. Later registrations are ignored.
    pub fn on_peer_http(&self, serve: PeerHttpHandler) {
        let _ = self.inner.http_handler.set(serve);
    }

    /// Spawns a background task that stops with the replica.
    pub(super) fn spawn_background(&self, work: impl Future<Output = ()> + Send + 'static) {
        self.inner.background_tasks.lock().unwrap_or_else(PoisonError::into_inner).spawn(work);
    }

    /// The journal; `None` after shutdown.
    pub(super) fn journal(&self) -> Option<Journal> {
        self.inner.journal.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Stops Raft. Acknowledged writes are already on disk.
    pub async fn shutdown(&self) {
        self.purge_log_if_downgraded().await;
        let mut background_tasks = {
            let mut held =
                self.inner.background_tasks.lock().unwrap_or_else(PoisonError::into_inner);
            std::mem::take(&mut *held)
        };
        background_tasks.shutdown().await;
        drop(self.inner.journal.lock().unwrap_or_else(PoisonError::into_inner).take());
        if let Err(error) = self.inner.raft.shutdown().await {
            tracing::warn!(%error, "Raft did not stop cleanly");
        }
        self.downgrade_journal_if_held().await;
        self.close_cleanly().await;
    }
}
