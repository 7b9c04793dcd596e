//! Serves the cluster's metrics history: the last day, with one sample per minute.

use axum::Json;
use axum::extract::State;
use greenroom_domain::limit::admin::MINUTE_MS;
use greenroom_domain::operations::metrics_sample::MinuteMetrics;
use greenroom_domain::time::Time;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::Serialize;
use utoipa::ToSchema;

/// The leader's metrics over the last 24 hours.
#[derive(Serialize, ToSchema)]
pub(crate) struct MetricsHistoryResponse {
    step_seconds: i64,
    items: Vec<MetricsSample>,
}

/// The metrics of one minute. Percentiles are null if nothing was measured.
#[derive(Serialize, ToSchema)]
pub(crate) struct MetricsSample {
    at: Time,
    leader: u64,
    requests: u64,
    errors: u64,
    #[schema(required)]
    p50_ms: Option<f64>,
    #[schema(required)]
    p95_ms: Option<f64>,
    #[schema(required)]
    p99_ms: Option<f64>,
    #[schema(required)]
    fsync_p99_ms: Option<f64>,
    rooms: u64,
    sockets: u64,
    memory_bytes: u64,
    disk_free_bytes: u64,
    /// How many log entries the slowest node was behind.
    lag: u64,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
) -> Result<Json<MetricsHistoryResponse>, ApiError> {
    let minutes = app.replica.read(query::operations::metrics_history::all).await?;
    let items = minutes.iter().map(item).collect();
    Ok(Json(MetricsHistoryResponse { step_seconds: MINUTE_MS / 1_000, items }))
}

fn item(minute: &MinuteMetrics) -> MetricsSample {
    let ms = |microseconds: Option<u64>| microseconds.map(|us| us as f64 / 1_000.0);
    MetricsSample {
        at: minute.at,
        leader: minute.leader,
        requests: minute.requests,
        errors: minute.errors,
        p50_ms: ms(minute.p50_us),
        p95_ms: ms(minute.p95_us),
        p99_ms: ms(minute.p99_us),
        fsync_p99_ms: ms(minute.fsync_p99_us),
        rooms: minute.rooms,
        sockets: minute.sockets,
        memory_bytes: minute.memory_bytes,
        disk_free_bytes: minute.disk_free_bytes,
        lag: minute.lag,
    }
}
