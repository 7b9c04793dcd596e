//! What every handler may use.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::http::HeaderValue;
use serde_json::Value;
use tokio::sync::{Semaphore, watch};

use crate::auth::failures::Failures;
use crate::auth::password::Passwords;
use crate::auth::rate::Limiter;
use crate::auth::secret::Secrets;
use crate::auth::ticket::TicketBook;
use crate::cluster::Replica;
use crate::config::network::Network;
use crate::domain::kit::Kit;
use crate::domain::limit::{self, pools};
use crate::insight::Engine;
use crate::insight::coach::BankQuestion;
use crate::jobs::backup::Backups;
use crate::jobs::takeout::Takeout;
use crate::jobs::uses::Uses;
use crate::pool::Pool;
use crate::room::answer::Analyst;
use crate::room::calibrations::Calibrations;
use crate::room::desk::Desk;
use crate::room::hub::{Hub, Rules};
use crate::room::rubrics::Rubrics;
use crate::speech;
use crate::store::Fault;
use crate::store::directory::Directory;
use crate::store::query;
use crate::telemetry::metrics::Metrics;

use super::chat::Chat;
use super::keys::Keys;
use super::lines::Lines;
use super::notices::Notices;
use super::outside::Outside;
use super::post::Post;
use super::provider::SignIn;
use super::spans::Spans;

/// The parts of a node, shared by all requests.
pub struct App {
    /// The replicated state.
    pub replica: Replica,
    /// The rooms.
    pub hub: Hub,
    /// Analyses answers that come over HTTP.
    pub analyst: Analyst,
    /// Socket tickets.
    pub tickets: TicketBook,
    /// Password hashing, bounded.
    pub passwords: Passwords,
    /// Keys of the cluster.
    pub secrets: Secrets,
    /// Who signs access tokens.
    pub issuer: String,
    /// Counters and histograms.
    pub metrics: Arc<Metrics>,
    /// The engine.
    pub engine: Arc<Engine>,
    /// The kits in the binary.
    pub kits: Vec<Kit>,
    /// Practice questions beyond the kits.
    pub bank: Arc<Vec<BankQuestion>>,
    /// The language model, if there is one.
    pub chat: Option<Chat>,
    /// Turns what people say into text.
    pub speech: speech::desk::Desk,
    /// Who outside is told of what happens here.
    pub post: Post,
    /// What people type to get here, where the settings say it.
    pub public_url: Option<String>,
    /// The address of this node itself, for links where nothing better is known.
    pub own_url: String,
    /// Names of this node that the settings give.
    pub names: Vec<String>,
    /// What is wrong with the way to this node.
    pub(crate) notices: Notices,
    /// How long a login lasts without being used.
    pub login_seconds: i64,
    /// The OpenAPI document.
    pub document: Value,
    /// What browsers are told about https, where it is spoken.
    pub hsts: Option<HeaderValue>,
    /// Further origins that may open sockets.
    pub allowed_origins: Vec<String>,
    /// The token that lets a collector read `/metrics` from elsewhere.
    pub metrics_token: Option<String>,
    /// Who collects traces, if somebody does.
    pub(crate) spans: Option<Spans>,
    /// Where the setup token lies until setup.
    pub directory: Arc<Directory>,
    /// The backups.
    pub backups: Arc<Backups>,
    /// People's own data as files.
    pub takeout: Takeout,
    /// What candidates of a live interview agree to or decline.
    pub consent_text: String,
    /// The setup token until setup.
    pub setup_token: Mutex<Option<String>>,
    /// Counts requests.
    pub limiter: Limiter,
    /// Who else says who somebody is.
    pub outside: Outside,
    /// Providers to sign in with.
    pub sign_ins: Vec<SignIn>,
    /// Proxies that may say for whom they speak.
    pub trusted_proxies: Vec<Network>,
    /// When this node last looked at the policies that an admin has set.
    pub(crate) limits_looked_at: Mutex<Option<Instant>>,
    /// A place for each socket of this node.
    pub(crate) sockets: Arc<Semaphore>,
    /// A place for each of them whose person is known.
    pub(crate) seats: Pool,
    /// Connections to other nodes.
    pub(crate) lines: Lines,
    /// A place for each tunnel that is being opened.
    pub(crate) tunnel_dials: Semaphore,
    /// Tokens of programs that were used here.
    pub uses: Arc<Uses>,
    /// Sign-ins that failed here.
    pub failures: Failures,
    /// Room for the bodies of requests.
    pub(crate) bodies: Pool,
    /// Room for those of them that are recordings, which take long.
    pub(crate) recordings: Pool,
    /// What this node knows of idempotency keys.
    pub(crate) keys: Arc<Keys>,
    set_up: AtomicBool,
    stopping: watch::Sender<bool>,
}

/// An [`App`] as handlers hold it.
pub type Shared = Arc<App>;

/// What an [`App`] is made from.
pub struct Parts {
    /// The replicated state, founded.
    pub replica: Replica,
    /// The engine.
    pub engine: Arc<Engine>,
    /// Counters and histograms.
    pub metrics: Arc<Metrics>,
    /// The kits in the binary.
    pub kits: Vec<Kit>,
    /// The bank of practice questions.
    pub bank: Vec<BankQuestion>,
    /// The language model, if there is one.
    pub chat: Option<Chat>,
    /// Turns what people say into text.
    pub speech: speech::desk::Desk,
    /// Who outside is told of what happens here.
    pub post: Post,
    /// What people type to get here, where the settings say it.
    pub public_url: Option<String>,
    /// The address of this node itself.
    pub own_url: String,
    /// Names of this node that the settings give.
    pub names: Vec<String>,
    /// How long a login lasts without being used.
    pub login_seconds: i64,
    /// The OpenAPI document.
    pub document: Value,
    /// For how many seconds browsers remember https; `None` where it is not spoken.
    pub hsts_seconds: Option<u64>,
    /// Further origins that may open sockets.
    pub allowed_origins: Vec<String>,
    /// The token for `/metrics`.
    pub metrics_token: Option<String>,
    /// Where traces of requests go.
    pub otlp_url: Option<String>,
    /// Counts requests.
    pub limiter: Limiter,
    /// Who else says who somebody is.
    pub outside: Outside,
    /// Providers to sign in with.
    pub sign_ins: Vec<SignIn>,
    /// Proxies that may say for whom they speak.
    pub trusted_proxies: Vec<Network>,
    /// The data directory.
    pub directory: Arc<Directory>,
    /// The backups.
    pub backups: Arc<Backups>,
    /// What candidates of a live interview agree to or decline, if not our sentence.
    pub consent_text: Option<String>,
    /// What holds in rooms.
    pub rules: Rules,
    /// The setup token, if setup is still to be done.
    pub setup_token: Option<String>,
}

/// What is asked where nobody has written another sentence.
const CONSENT_TEXT: &str = "I agree that what I say and write in this interview is kept as text \
    and analysed on this organisation's own machine, so that the interviewers can assess my \
    answers. If I decline, only the interviewers' notes are kept. I can change my mind any time.";

/// Where exports are put together; backups empty it at each start.
const EXPORT_WORK: &str = "backup-work";

impl App {
    /// Puts a node together.
    pub async fn new(parts: Parts) -> Result<Shared, Fault> {
        let identity = parts
            .replica
            .read(query::cluster::identity)
            .await?
            .ok_or_else(|| Fault::plain("the cluster was not founded"))?;
        let secrets = Secrets::of(&identity)
            .map_err(|e| Fault::new("the cluster's keys cannot be read", e))?;
        let analyst = Analyst {
            replica: parts.replica.clone(),
            desk: Desk::new(parts.replica.clone()),
            calibrations: Calibrations::new(Engine::clone(&parts.engine)),
            rubrics: Rubrics::new(&parts.kits, &parts.bank),
            metrics: parts.metrics.clone(),
        };
        let (node, metrics) = (parts.replica.node(), parts.metrics.clone());
        let spans = parts.otlp_url.map(|url| Spans::to(&url, node, metrics));
        let chat = parts.chat.map(|chat| chat.counted_in(parts.metrics.clone()));
        Ok(Arc::new(App {
            hub: Hub::new(analyst.clone(), parts.rules),
            takeout: Takeout::new(analyst.desk.clone(), parts.directory.root().join(EXPORT_WORK)),
            analyst,
            consent_text: parts.consent_text.unwrap_or_else(|| CONSENT_TEXT.to_owned()),
            replica: parts.replica,
            tickets: TicketBook::new(),
            passwords: Passwords::new(),
            secrets,
            issuer: format!("greenroom:{}", identity.cluster_id),
            metrics: parts.metrics,
            engine: parts.engine,
            kits: parts.kits,
            bank: Arc::new(parts.bank),
            chat,
            speech: parts.speech,
            post: parts.post,
            public_url: parts.public_url,
            own_url: parts.own_url,
            names: parts.names,
            notices: Notices::default(),
            login_seconds: parts.login_seconds,
            document: parts.document,
            hsts: parts.hsts_seconds.and_then(hsts),
            allowed_origins: parts.allowed_origins,
            metrics_token: parts.metrics_token,
            spans,
            limiter: parts.limiter,
            outside: parts.outside,
            sign_ins: parts.sign_ins,
            trusted_proxies: parts.trusted_proxies,
            limits_looked_at: Mutex::default(),
            directory: parts.directory,
            backups: parts.backups,
            setup_token: Mutex::new(parts.setup_token),
            sockets: Arc::new(Semaphore::new(limit::SOCKETS_MAX)),
            seats: Pool::new(pools::SEATS),
            lines: Lines::new(),
            tunnel_dials: Semaphore::new(limit::TUNNEL_DIALS_MAX),
            uses: Arc::default(),
            failures: Failures::default(),
            bodies: Pool::new(pools::BODIES),
            recordings: Pool::new(pools::RECORDINGS),
            keys: Arc::default(),
            set_up: AtomicBool::new(identity.organisation.is_some()),
            stopping: watch::Sender::new(false),
        }))
    }

    /// Whether setup was done.
    pub fn is_set_up(&self) -> bool {
        self.set_up.load(Ordering::Acquire)
    }

    /// The same, but looks into the state before it says no: another node may have done it.
    pub(crate) async fn look_whether_set_up(&self) -> Result<bool, Fault> {
        if self.is_set_up() {
            return Ok(true);
        }
        let identity = self.replica.read(query::cluster::identity).await?;
        if identity.is_some_and(|identity| identity.organisation.is_some()) {
            self.note_set_up();
        }
        Ok(self.is_set_up())
    }

    /// Notes that setup was done: the token is of no use any more.
    pub(crate) fn note_set_up(&self) {
        self.set_up.store(true, Ordering::Release);
        self.setup_token.lock().unwrap_or_else(PoisonError::into_inner).take();
        if let Err(error) = std::fs::remove_file(self.directory.setup_token())
            && error.kind() != std::io::ErrorKind::NotFound
        {
            tracing::warn!(%error, "the used setup token could not be removed from the disk");
        }
    }

    /// Whether the stored data have at least this schema version.
    pub(crate) async fn has_schema(&self, version: u32) -> Result<bool, Fault> {
        Ok(self.replica.read(query::level::current).await? >= version)
    }

    /// The engine under the calibration that is in force now.
    pub(crate) async fn engine_in_force(&self) -> Result<Engine, Fault> {
        let calibrations = self.analyst.calibrations.clone();
        self.replica.read(move |db| calibrations.in_force(db)).await
    }

    /// Takes over the keys of access tokens that the state has now: another node may have changed
    /// them.
    pub(crate) async fn renew_keys(&self) -> Result<(), Fault> {
        match self.replica.read(query::keys::keys).await? {
            Some(keys) => self.take_over(&keys),
            None => Ok(()),
        }
    }

    /// The same with keys that were read.
    pub(crate) fn take_over(&self, keys: &query::keys::Keys) -> Result<(), Fault> {
        let next = keys.next.as_ref().map(|next| next.public_key.as_str());
        let turned = self.secrets.turn(&keys.signing_key, &keys.former, next);
        turned.map_err(|e| Fault::new("the cluster's keys cannot be read", e))
    }

    /// Whether the node is going down.
    pub fn is_stopping(&self) -> bool {
        *self.stopping.borrow()
    }

    /// Begins going down: `/readyz` says so from now on.
    pub fn begin_stop(&self) {
        self.stopping.send_replace(true);
    }

    /// Waits until the node is going down.
    pub(crate) async fn stopping(&self) {
        // The sender is ours, so it cannot be gone.
        let _ = self.stopping.subscribe().wait_for(|stopping| *stopping).await;
    }

    /// Waits until every socket is closed, for so long as a stopping node may.
    pub async fn sockets_closed(&self) {
        let all = u32::try_from(limit::SOCKETS_MAX).unwrap_or(u32::MAX);
        let patience = Duration::from_secs(limit::DRAIN_SECONDS);
        if tokio::time::timeout(patience, self.sockets.acquire_many(all)).await.is_err() {
            tracing::warn!("some sockets did not close in time and are cut off");
        }
    }
}

/// What browsers are told to remember (RFC 6797). Other names below this host may belong to others.
fn hsts(seconds: u64) -> Option<HeaderValue> {
    HeaderValue::from_str(&format!("max-age={seconds}")).ok()
}
