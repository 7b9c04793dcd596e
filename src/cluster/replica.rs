//! The handle to the replicated state: propose commands, read, and query the Raft status.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicI64;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::limit::{self, pools};
use greenroom_domain::refusal::Refusal;
use greenroom_runtime::pool::{Pool, Requester};
use greenroom_runtime::telemetry::metrics::Metrics;
use greenroom_store::data_dir::DataDir;
use greenroom_store::disk_space::DiskMonitor;
use greenroom_store::journal::Journal;
use greenroom_store::state::StateDb;
use greenroom_store::{Fault, crash_recovery as store_recovery};
use openraft::errors::{ClientWriteError, RaftError};
use openraft::{Raft, ReadPolicy};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::JoinSet;
use uuid::Uuid;

use super::async_runtime::ThreadedRuntime;
use super::clock::ClusterClock;
use super::connect::{Dialer, PeerStream};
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
    /// The minimum election timeout.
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
    pub(super) book: PeerAddresses,
    pub(super) about: Arc<Mutex<NodeInfo>>,
    pub(super) dialer: Arc<OnceLock<Dialer>>,
    pub(super) on_guest: Arc<OnceLock<PeerHttpHandler>>,
    /// The cluster port's listener, until it starts serving.
    pub(super) listener: Mutex<Option<TcpListener>>,
    /// Background tasks, which stop with the replica.
    pub(super) beside: Mutex<JoinSet<()>>,
    pub(super) heard: LeaderContact,
    seat: watch::Receiver<LeaderLocation>,
    on_applied: Arc<OnceLock<OnApplied>>,
    metrics: Arc<Metrics>,
    places: Pool,
    pub(super) readers: Pool,
    pub(super) room: DiskMonitor,
    pub(super) clock: ClusterClock,
    pub(super) allowance: Arc<WriteQuota>,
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
    pub async fn open_with_models(
        options: ReplicaOptions,
        models: Option<Arc<dyn ModelFiles>>,
    ) -> Result<Replica, Fault> {
        let ReplicaOptions { directory, metrics, listener, address, http, election } = options;
        let (state, journal) = startup_check::open(&directory, &metrics)?;
        let state = Arc::new(state);
        let loaded = NodeIdentity::load(&directory)?;
        // A node that joined waits for admission. Any other node initialises its own cluster.
        let founds = loaded.as_ref().is_none_or(|identity| identity.peers.is_empty());
        let identity = loaded.unwrap_or_else(|| NodeIdentity::new(FIRST_NODE));
        let node = identity.node;
        let on_applied = Arc::new(OnceLock::new());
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
        let allowance = Arc::new(WriteQuota::new(directory.root()));
        let mut log = LogAdapter::new(journal.clone());
        log.count_for(allowance.clone());
        let growth = log.growth();
        let room = DiskMonitor::new(directory.root());
        startup_check::cover(&mut log, &mut machine).await?;
        store_recovery::note_unsynced(&directory.state())?;
        let config = Arc::new(timing::config(election)?);
        let dialer = Arc::new(OnceLock::new());
        let peers = RaftClients { dialer: dialer.clone() };
        let raft = Raft::new(node, config, peers, log, machine)
            .await
            .map_err(|e| Fault::new("cannot start Raft", e))?;
        let level = greenroom_store::schema::NEWEST;
        let version = env!("CARGO_PKG_VERSION").to_owned();
        let about = NodeInfo { address, http, version, level };
        let heard = LeaderContact::new();
        let inner = ReplicaInner {
            book: PeerAddresses::new(state.clone(), &identity.peers),
            about: Arc::new(Mutex::new(about)),
            dialer,
            on_guest: Arc::default(),
            listener: Mutex::new(Some(listener)),
            beside: Mutex::default(),
            seat: leader_location::watch(&raft, heard.clone()),
            heard,
            raft,
            state,
            models: ModelStore::new(directory.clone(), models),
            directory,
            node,
            on_applied,
            metrics,
            places: Pool::new(pools::PROPOSALS),
            readers: Pool::new(pools::READERS),
            room,
            clock: ClusterClock::new(clock),
            allowance,
            journal: Mutex::new(Some(journal)),
        };
        let replica = Replica { inner: Arc::new(inner) };
        replica.keep_log_short(growth);
        replica.keep_time();
        if let Some(papers) = &identity.papers {
            replica.open_port(papers)?;
        }
        replica.recover(founds).await?;
        Ok(replica)
    }

    /// Replays the log up to where it was before the last stop.
    async fn recover(&self, founds: bool) -> Result<(), Fault> {
        let raft = &self.inner.raft;
        let known = raft.is_initialized().await.map_err(|e| Fault::new("cannot start Raft", e))?;
        if !known && founds {
            raft.initialize(BTreeMap::from([(self.inner.node, RaftPeer::default())]))
                .await
                .map_err(|e| Fault::new("cannot initialise the cluster", e))?;
        }
        startup_check::stand_alone(raft, self.inner.node).await?;
        if known || founds {
            startup_check::wait(raft, self.inner.node).await?;
        }
        Ok(())
    }

    /// Registers the callback for applied commands. Later registrations are ignored.
    pub fn on_applied(&self, tell: OnApplied) {
        if self.inner.on_applied.set(tell).is_err() {
            tracing::error!("a second listener for applied commands was ignored");
        }
    }

    /// Proposes a command and waits until it is durable on a majority and applied here.
    pub async fn propose(&self, envelope: Envelope) -> Result<CommandOutcome, Unavailable> {
        let asker = Requester { vital: envelope.command.is_vital(), ..Requester::current() };
        let place = self.inner.places.take(asker, 1);
        let _place = place.map_err(|_| Unavailable::Busy)?;
        if let Some(why) = self.too_low_for(&envelope.command).await? {
            return Ok(CommandOutcome::Refused { refusal: Refusal::conflict(why) });
        }
        if let Some(refusal) = self.no_room_for(&envelope).await? {
            return Ok(CommandOutcome::Refused { refusal });
        }
        let told = tracing::enabled!(tracing::Level::DEBUG);
        let request_id = told.then(|| envelope.request_id.clone()).flatten();
        let began = Instant::now();
        let write = self.inner.raft.client_write(Proposal::new(envelope));
        let limit = Duration::from_secs(limit::PROPOSAL_SECONDS);
        let result = tokio::time::timeout(limit, write).await.map_err(|_| Unavailable::Unknown)?;
        self.inner.metrics.quorum.observe(began.elapsed().as_secs_f64());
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
        self.inner.places.taken()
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
            let mut told = std::pin::pin!(self.inner.book.changed());
            told.as_mut().enable();
            if let Some(why) = self.status().stopped {
                return StopReason::Fault(why);
            }
            if self.inner.book.is_cast_out() {
                self.note_removal();
                return StopReason::Removed;
            }
            tokio::select! {
                changed = metrics.changed() => if changed.is_err() {
                    return StopReason::Fault("Raft has stopped".to_owned());
                },
                () = &mut told => {}
            }
        }
    }

    /// Where the leader currently is.
    pub fn seat(&self) -> LeaderLocation {
        *self.inner.seat.borrow()
    }

    /// Subscribes to changes of [`Replica::seat`].
    pub fn watch_seat(&self) -> watch::Receiver<LeaderLocation> {
        self.inner.seat.clone()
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
        let asking = self.inner.raft.ensure_linearizable(ReadPolicy::ReadIndex);
        match tokio::time::timeout(limit, asking).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(RaftError::Fatal(fatal))) => Err(Unavailable::Stopped(fatal.to_string())),
            Ok(Err(_)) | Err(_) => Err(Unavailable::NoLeader),
        }
    }

    /// An encrypted connection to the HTTP service of another node.
    pub async fn dial(&self, node: u64) -> Result<PeerStream, Unavailable> {
        let Some(dialer) = self.inner.dialer.get() else { return Err(Unavailable::NoLeader) };
        match dialer.dial(node, PeerService::Http).await {
            Ok(greeted) => Ok(greeted.way),
            Err(no_way) => {
                tracing::debug!(%no_way, "a request could not be forwarded");
                Err(Unavailable::NoLeader)
            }
        }
    }

    /// Registers the handler for other nodes' HTTP requests. Later registrations are ignored.
    pub fn on_guest(&self, serve: PeerHttpHandler) {
        let _ = self.inner.on_guest.set(serve);
    }

    /// Spawns a background task that stops with the replica.
    pub(super) fn beside(&self, work: impl Future<Output = ()> + Send + 'static) {
        self.inner.beside.lock().unwrap_or_else(PoisonError::into_inner).spawn(work);
    }

    /// The journal; `None` after shutdown.
    pub(super) fn journal(&self) -> Option<Journal> {
        self.inner.journal.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Stops Raft. Acknowledged writes are already on disk.
    pub async fn shutdown(&self) {
        self.settle_before_stop().await;
        let mut beside = {
            let mut held = self.inner.beside.lock().unwrap_or_else(PoisonError::into_inner);
            std::mem::take(&mut *held)
        };
        beside.shutdown().await;
        drop(self.inner.journal.lock().unwrap_or_else(PoisonError::into_inner).take());
        if let Err(error) = self.inner.raft.shutdown().await {
            tracing::warn!(%error, "Raft did not stop cleanly");
        }
        self.settle_after_stop().await;
        self.rest().await;
    }
}
