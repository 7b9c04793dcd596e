//! Prometheus metrics, under the names documented in `docs/reference/metrics.md`.
//!
//! **Invariant:** labels come from closed sets, so the number of time series is bounded.

mod calls;
mod counters;
mod histogram;
mod labels;
mod requests;

use std::sync::{Arc, OnceLock};
use std::time::{SystemTime, UNIX_EPOCH};

pub use calls::CallMetrics;
pub use counters::SpeechTotals;
use counters::{LabelledCounters, SpeechCounters};
use greenroom_domain::refusal::RefusalCode;
use greenroom_domain::time::Time;
pub use histogram::{BucketCounts, LatencyHistogram};
pub use labels::{
    BackupResult, Closed, FrameDirection, LoginResult, ModelResult, ResumeSource, ShareLink,
    SpanResult,
};
use prometheus_client::encoding::text;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::{Metric, Registry, Unit};
use requests::RequestMetrics;
pub use requests::RouteStats;

use super::process;

/// All metrics of a node. Clones of a metric share its value.
pub struct Metrics {
    registry: Registry,
    started_at: Time,
    requests: RequestMetrics,
    frames: Family<[(&'static str, &'static str); 2], Counter>,
    counted: LabelledCounters,
    speech: SpeechCounters,
    /// How long a proposal waited for the log.
    pub proposal_queue: LatencyHistogram,
    /// How long a journal write took to become durable.
    pub journal_fsync: LatencyHistogram,
    /// How long a proposal took to be committed and applied here.
    pub quorum: LatencyHistogram,
    /// How long a command took to apply.
    pub apply: LatencyHistogram,
    /// How long a committed event took to reach all send queues of its room.
    pub fanout: LatencyHistogram,
    /// How long the engine took for an answer.
    pub analysis: LatencyHistogram,
    /// How long an LLM request took.
    pub model: LatencyHistogram,
    /// How long a snapshot of the state took.
    pub snapshot: LatencyHistogram,
    /// How long a backup took, including its verification.
    pub backup_time: LatencyHistogram,
    /// Hints shown in practices.
    pub hints: Counter,
    /// Content checks that this node's model completed.
    pub content_checks: Counter,
    /// Key points for which a draft was read before it was submitted.
    pub points_read_ahead: Counter,
    /// Those of them that a check has used.
    pub points_reused: Counter,
    /// Call processes that ended and were replaced.
    pub call_restarts: Counter,
    /// Audio and video calls.
    pub calls: CallMetrics,
    /// Open sockets.
    pub sockets: Gauge,
    /// Rooms in memory.
    pub rooms: Gauge,
    /// Open audio streams.
    pub speakers: Gauge,
    /// When the newest verified backup of this node was made, in Unix seconds; 0 without one.
    pub backup_newest: Gauge,
    /// When the backup of the newest off-site copy was made, in Unix seconds; 0 without one.
    pub offsite_newest: Gauge,
    /// The uploaded files of which this node has found no intact copy.
    pub files_damaged: Gauge,
    /// When the TLS certificate expires, in Unix seconds; 0 without one.
    pub tls_certificate_end: Gauge,
    /// How long before that admins are warned. It is not exported.
    pub tls_certificate_warning_seconds: Gauge,
    /// Where that certificate comes from.
    pub tls_certificate_by: OnceLock<&'static str>,
    /// Failed ACME orders since the last certificate.
    pub acme_failed_orders: Gauge,
    /// Gauges that are set on each scrape.
    pub seen: ScrapeGauges,
}

/// Gauges that are set on each scrape.
pub struct ScrapeGauges {
    /// 1 on the leader, else 0.
    pub leader: Gauge,
    /// The Raft term.
    pub term: Gauge,
    /// Log entries that this node has not applied yet.
    pub replication_lag_entries: Gauge,
    /// The largest replication lag of any node, in entries; known only on the leader.
    pub follower_lag_entries: Gauge,
    /// Proposals that wait for the log.
    pub proposals: Gauge,
    /// Seconds of audio waiting for transcription.
    pub speech_waiting: Gauge,
    /// Free space on the data directory's disk.
    pub disk_free: Gauge,
    /// Its size.
    pub disk_size: Gauge,
    memory: Gauge,
    open_files: Gauge,
    open_files_max: Gauge,
}

/// Increments a gauge until it is dropped.
#[derive(Debug)]
pub struct GaugeGuard(Gauge);

/// Cumulative request and fsync statistics.
#[derive(Clone, Debug)]
pub struct TrafficTotals {
    /// How long requests took.
    pub requests: BucketCounts,
    /// How many of them were server errors.
    pub errors: u64,
    /// How long the journal's writes took.
    pub fsyncs: BucketCounts,
}

/// The media type of [`Metrics::encode`].
pub const MEDIA_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

impl Metrics {
    /// All metrics, at zero.
    pub fn new() -> Arc<Metrics> {
        let mut registry = Registry::with_prefix("greenroom");
        let to = &mut registry;
        let started = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        register_build_info(to, started.as_secs());
        let requests = RequestMetrics::default();
        let help = "HTTP request duration";
        to.register_with_unit("http_request", help, Unit::Seconds, requests.clone());
        let metrics = Metrics {
            started_at: Time(started.as_millis() as i64),
            requests,
            frames: metric(to, "frames", "WebSocket frames sent and received"),
            counted: LabelledCounters::new(to),
            speech: SpeechCounters::new(to),
            proposal_queue: seconds(
                to,
                "proposal_queue",
                "Time that a proposal waited for the log",
            ),
            journal_fsync: seconds(to, "journal_fsync", "Time until a journal write was durable"),
            quorum: seconds(to, "quorum", "Time until a proposal was committed and applied"),
            apply: seconds(to, "apply", "Time to apply one command"),
            fanout: seconds(to, "fanout", "Time to queue a committed event for all connections"),
            analysis: seconds(to, "analysis", "Time to analyse one answer"),
            model: seconds(to, "model_request", "Language model request duration"),
            snapshot: seconds(to, "snapshot", "Time to build a snapshot"),
            backup_time: seconds(to, "backup", "Time to create and verify a backup"),
            hints: metric(to, "hints", "Hints shown in practices"),
            content_checks: metric(to, "content_checks", "Answers checked by this node's model"),
            points_read_ahead: metric(to, "content_points_read_ahead", "Key points read in drafts"),
            points_reused: metric(to, "content_points_reused", "Key points taken from drafts"),
            call_restarts: metric(to, "call_process_restarts", "Restarts of the call process"),
            calls: CallMetrics::new(to),
            sockets: metric(to, "sockets", "Open sockets"),
            rooms: metric(to, "rooms", "Rooms in memory"),
            speakers: metric(to, "speakers", "Open audio streams"),
            backup_newest: metric(
                to,
                "backup_newest_timestamp_seconds",
                "Unix time of this node's newest verified backup, 0 without one",
            ),
            offsite_newest: metric(
                to,
                "backup_offsite_newest_timestamp_seconds",
                "Unix time of the newest backup that has an off-site copy, 0 without one",
            ),
            files_damaged: metric(to, "files_damaged", "Uploaded files without an intact copy"),
            tls_certificate_end: metric(
                to,
                "tls_certificate_end_timestamp_seconds",
                "Unix time at which the TLS certificate expires, 0 without one",
            ),
            tls_certificate_warning_seconds: Gauge::default(),
            tls_certificate_by: OnceLock::new(),
            acme_failed_orders: metric(to, "acme_failed_orders", "Consecutive failed ACME orders"),
            seen: ScrapeGauges::new(to),
            registry,
        };
        Arc::new(metrics)
    }

    /// Encodes all metrics as OpenMetrics text, which Prometheus text parsers also accept.
    pub fn encode(&self) -> String {
        self.counted.refresh();
        self.seen.refresh_process_gauges();
        let mut page = String::new();
        text::encode(&mut page, &self.registry).expect("invariant: a String takes any text");
        page
    }

    /// When the node was started, by its machine's clock.
    pub fn started_at(&self) -> Time {
        self.started_at
    }

    /// Records a request. `route` is the router's template, or `None` if none matched.
    pub fn request(&self, method: &str, route: Option<&str>, status: u16, seconds: f64) {
        self.requests.observe(method, route, status, seconds);
    }

    /// Statistics per route, by descending total time.
    pub fn served(&self) -> Vec<RouteStats> {
        self.requests.served()
    }

    /// The cumulative statistics so far.
    pub fn traffic(&self) -> TrafficTotals {
        let (requests, errors) = self.requests.all();
        TrafficTotals { requests, errors, fsyncs: self.journal_fsync.counts() }
    }

    /// Counts a frame; `kind` is its `type` in the protocol.
    pub fn frame(&self, direction: FrameDirection, kind: &'static str) {
        self.frames.get_or_create(&[("direction", direction.word()), ("type", kind)]).inc();
    }

    /// The counter of outgoing frames, for hot paths that avoid the label lookup.
    pub fn frames_sent(&self) -> Counter {
        let labels = [("direction", FrameDirection::Out.word()), ("type", "frame")];
        self.frames.get_or_create(&labels).clone()
    }

    /// Counts an event; `kind` is its dotted name in the API.
    pub fn event(&self, kind: &'static str) {
        self.counted.events.inc(kind);
    }

    /// Counts a refused request or frame.
    pub fn refusal(&self, code: RefusalCode) {
        self.counted.refusals.inc(code.as_str());
    }

    /// Counts a sign-in attempt.
    pub fn login(&self, result: LoginResult) {
        self.counted.logins.inc(result.word());
    }

    /// Counts a socket that resumed.
    pub fn resume(&self, source: ResumeSource) {
        self.counted.resumes.inc(source.word());
    }

    /// Counts a closed socket.
    pub fn socket_closed(&self, why: Closed) {
        self.counted.closed.inc(why.word());
    }

    /// Counts a share link created or revoked, on any node.
    pub fn share_link(&self, what: ShareLink) {
        self.counted.share_links.inc(what.word());
    }

    /// Counts an LLM request, including one that was skipped.
    pub fn model_request(&self, result: ModelResult) {
        self.counted.model.inc(result.word());
    }

    /// Counts exported or dropped trace spans.
    pub fn spans(&self, result: SpanResult, count: u64) {
        self.counted.spans.add(result.word(), count);
    }

    /// Counts a scheduled backup.
    pub fn backup(&self, result: BackupResult) {
        self.counted.backups.inc(result.word());
    }

    /// Copies the transcriber's counters.
    pub fn speech(&self, read: SpeechTotals) {
        self.speech.set(read);
    }
}

impl ScrapeGauges {
    fn new(to: &mut Registry) -> ScrapeGauges {
        ScrapeGauges {
            leader: metric(to, "leader", "1 on the leader, else 0"),
            term: metric(to, "term", "The Raft term"),
            replication_lag_entries: metric(
                to,
                "replication_lag_entries",
                "Entries not applied yet",
            ),
            follower_lag_entries: metric(
                to,
                "follower_lag_entries",
                "Largest replication lag of any node, as seen by the leader",
            ),
            proposals: metric(to, "proposals", "Proposals that wait for the log"),
            speech_waiting: metric(to, "speech_waiting_seconds", "Audio waiting for transcription"),
            disk_free: metric(to, "disk_free_bytes", "Free space on the data directory's disk"),
            disk_size: metric(to, "disk_size_bytes", "Size of the data directory's disk"),
            memory: metric(to, "memory_bytes", "Resident memory of the process"),
            open_files: metric(to, "open_files", "Open files and sockets"),
            open_files_max: metric(to, "open_files_max", "Limit on open files and sockets"),
        }
    }

    fn refresh_process_gauges(&self) {
        self.memory.set(process::memory_bytes() as i64);
        self.open_files.set(process::open_files() as i64);
        self.open_files_max.set(process::open_files_max() as i64);
    }
}

impl GaugeGuard {
    /// Increments the gauge.
    pub fn among(gauge: &Gauge) -> GaugeGuard {
        gauge.inc();
        GaugeGuard(gauge.clone())
    }
}

impl Drop for GaugeGuard {
    fn drop(&mut self) {
        self.0.dec();
    }
}

/// Registers the build version and the start time.
fn register_build_info(to: &mut Registry, started: u64) {
    let build = Family::<[(&'static str, &'static str); 1], Gauge>::default();
    build.get_or_create(&[("version", env!("CARGO_PKG_VERSION"))]).set(1);
    to.register("build_info", "The version of this node", build);
    let start: Gauge =
        metric(to, "start_timestamp_seconds", "Unix time at which the node was started");
    start.set(started as i64);
}

fn metric<M: Metric + Clone + Default>(to: &mut Registry, name: &str, help: &str) -> M {
    let metric = M::default();
    to.register(name, help, metric.clone());
    metric
}

fn seconds(to: &mut Registry, name: &str, help: &str) -> LatencyHistogram {
    let histogram = LatencyHistogram::default();
    to.register_with_unit(name, help, Unit::Seconds, histogram.clone());
    histogram
}

#[cfg(test)]
mod tests;
