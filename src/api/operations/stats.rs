//! Serves usage statistics to admins and the operator.

use axum::Json;
use axum::extract::State;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use greenroom_store::query::operations::stats::UsageStats;
use serde::Serialize;
use utoipa::ToSchema;

/// Usage counts and the server's version.
#[derive(Serialize, ToSchema)]
pub(crate) struct StatsResponse {
    #[serde(flatten)]
    stats: UsageStats,
    version: &'static str,
}

pub(crate) async fn show(State(app): State<SharedApp>) -> Result<Json<StatsResponse>, ApiError> {
    let stats = app.replica.read(query::operations::stats::stats).await?;
    Ok(Json(StatsResponse { stats, version: env!("CARGO_PKG_VERSION") }))
}
