//! Shows and changes what the organisation uses Greenroom for.

use axum::Json;
use axum::extract::State;
use greenroom_domain::practice::{PracticeCommand, Purpose};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The organisation's purpose.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PurposeBody {
    purpose: Purpose,
}

pub(crate) async fn show(State(app): State<SharedApp>) -> Result<Json<PurposeBody>, ApiError> {
    Ok(Json(PurposeBody { purpose: app.replica.read(query::practice::purpose).await? }))
}

pub(crate) async fn replace(
    State(app): State<SharedApp>,
    write: WriteRequest<PurposeBody>,
) -> Result<Reply<PurposeBody>, ApiError> {
    let purpose = write.body.purpose;
    let done = write.run(&app, async || Ok(PracticeCommand::SetPurpose { purpose }.into())).await?;
    Ok(done.reply(Json(PurposeBody { purpose })))
}
