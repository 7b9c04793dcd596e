//! Exports request spans to the configured trace collector, as OTLP over HTTP with JSON.
//!
//! **Invariant:** no request waits for the collector. Spans that it does not accept in time are
//! dropped and counted.

pub mod trace_context;

use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use greenroom_domain::limit::admin::{SPANS_IN_ONE_MAX, SPANS_SECONDS, SPANS_WAITING_MAX};
use greenroom_domain::limit::http::{OUTSIDE_ANSWER_BYTES_MAX, OUTSIDE_ANSWER_SECONDS};
use greenroom_runtime::telemetry::metrics::{Metrics, SpanResult};
use serde_json::{Value, json};
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout_at};
use trace_context::TraceContext;

use super::http::{OutboundError, OutboundRequest, RequestLimits, TrustRoots, exchange};

/// Retries of one batch. Newer spans wait in the queue meanwhile.
const RETRIES_MAX: u32 = 3;

/// The longest `Retry-After` that is honoured in full, so that a wrong one cannot stop the export.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(300);

/// The queue of spans for the collector.
pub struct SpanExporter {
    sender: mpsc::Sender<RequestSpan>,
    metrics: Arc<Metrics>,
}

/// A completed request.
#[derive(Clone, Debug)]
pub struct RequestSpan {
    /// Its trace and parent.
    pub trace: TraceContext,
    /// The id in the log.
    pub request_id: String,
    /// The HTTP method.
    pub method: &'static str,
    /// The route pattern, if one matched.
    pub route: Option<String>,
    /// The status code.
    pub status: u16,
    /// When the response was sent.
    pub ended: SystemTime,
    /// How long it took.
    pub took: Duration,
}

impl SpanExporter {
    /// Starts the export task.
    pub fn to(collector: &str, node: u64, metrics: Arc<Metrics>) -> SpanExporter {
        let (sender, spans) = mpsc::channel(SPANS_WAITING_MAX);
        let url = format!("{collector}/v1/traces");
        tokio::spawn(send(url, node, spans, metrics.clone()));
        SpanExporter { sender, metrics }
    }

    /// Maps unknown methods to `_OTHER`, because clients can send arbitrary ones.
    pub fn named(method: &str) -> &'static str {
        const METHODS: [&str; 7] = ["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS"];
        METHODS.into_iter().find(|known| *known == method).unwrap_or("_OTHER")
    }

    /// Queues a span if its trace is sampled.
    pub fn export_span(&self, span: RequestSpan) {
        if span.trace.is_sampled() && self.sender.try_send(span).is_err() {
            self.metrics.spans(SpanResult::Dropped, 1);
        }
    }
}

/// Sends spans in batches until shutdown.
async fn send(
    url: String,
    node: u64,
    mut spans: mpsc::Receiver<RequestSpan>,
    metrics: Arc<Metrics>,
) {
    let mut is_failing = false;
    loop {
        let batch = next(&mut spans).await;
        if batch.is_empty() {
            return;
        }
        let sent = export(&url, &document(node, &batch).to_string()).await;
        let result = if sent.is_ok() { SpanResult::Sent } else { SpanResult::Dropped };
        metrics.spans(result, batch.len() as u64);
        match (&sent, std::mem::replace(&mut is_failing, sent.is_err())) {
            (Err(why), false) => {
                tracing::warn!(%why, url, "cannot export traces; requests are not affected");
            }
            (Ok(_), true) => tracing::info!(url, "trace export has resumed"),
            _ => {}
        }
    }
}

/// Sends one batch, and retries after the statuses that OTLP defines as retryable.
async fn export(url: &str, document: &str) -> Result<(), String> {
    let timeout = Duration::from_secs(OUTSIDE_ANSWER_SECONDS);
    let limits = RequestLimits { timeout, bytes_max: OUTSIDE_ANSWER_BYTES_MAX };
    let mut retries = 0;
    loop {
        let message = OutboundRequest::message(url, document.to_owned(), Vec::new());
        let Err(failure) = exchange(message, &TrustRoots::MACHINE, limits).await else {
            return Ok(());
        };
        let retryable = matches!(failure.error, OutboundError::Status(429 | 502..=504));
        if !retryable || retries == RETRIES_MAX {
            return Err(failure.describe(&[]));
        }
        let wait = failure.retry_after.unwrap_or(Duration::from_secs(1 << retries));
        tokio::time::sleep(wait.min(RETRY_AFTER_MAX)).await;
        retries += 1;
    }
}

/// Waits for a span, then briefly for more. Returns an empty batch at shutdown.
async fn next(spans: &mut mpsc::Receiver<RequestSpan>) -> Vec<RequestSpan> {
    let mut batch = Vec::new();
    spans.recv_many(&mut batch, SPANS_IN_ONE_MAX).await;
    let until = Instant::now() + Duration::from_secs(SPANS_SECONDS);
    while !batch.is_empty() && batch.len() < SPANS_IN_ONE_MAX {
        let remaining = SPANS_IN_ONE_MAX - batch.len();
        if !matches!(timeout_at(until, spans.recv_many(&mut batch, remaining)).await, Ok(1..)) {
            break;
        }
    }
    batch
}

fn document(node: u64, batch: &[RequestSpan]) -> Value {
    let attributes = [
        text("service.name", "greenroom"),
        text("service.version", env!("CARGO_PKG_VERSION")),
        text("service.instance.id", &node.to_string()),
    ];
    json!({"resourceSpans": [{
        "resource": {"attributes": attributes},
        "scopeSpans": [{
            "scope": {"name": "greenroom"},
            "spans": batch.iter().map(span).collect::<Vec<_>>(),
        }],
    }]})
}

fn span(span: &RequestSpan) -> Value {
    /// `SPAN_KIND_SERVER`.
    const SERVER: u32 = 2;
    /// `STATUS_CODE_ERROR`.
    const ERROR: u32 = 2;
    let route = span.route.as_deref();
    let ended = span.ended.duration_since(UNIX_EPOCH).unwrap_or_default();
    let started_at = ended.saturating_sub(span.took);
    let status = span.status.to_string();
    let mut attributes = vec![
        text("http.request.method", span.method),
        json!({"key": "http.response.status_code", "value": {"intValue": status}}),
        text("greenroom.request_id", &span.request_id),
    ];
    attributes.extend(route.map(|route| text("http.route", route)));
    let mut encoded = json!({
        "traceId": span.trace.id,
        "spanId": span.trace.span,
        "name": route.map_or(span.method.to_owned(), |route| format!("{} {route}", span.method)),
        "kind": SERVER,
        "startTimeUnixNano": started_at.as_nanos().to_string(),
        "endTimeUnixNano": ended.as_nanos().to_string(),
    });
    if let Some(parent) = &span.trace.parent {
        encoded["parentSpanId"] = parent.as_str().into();
    }
    if span.status >= 500 {
        encoded["status"] = json!({"code": ERROR});
        attributes.push(text("error.type", &status));
    }
    encoded["attributes"] = attributes.into();
    encoded
}

fn text(key: &str, value: &str) -> Value {
    json!({"key": key, "value": {"stringValue": value}})
}
