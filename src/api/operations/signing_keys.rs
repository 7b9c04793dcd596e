//! Handlers that show and rotate the keys that sign access tokens.

use axum::Json;
use axum::extract::State;
use greenroom_domain::time::Time;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::jobs::key_rotation;
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Options for rotating the signing key.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct RotateBody {
    /// Whether to invalidate the old key's tokens now, for a key that may be compromised.
    #[serde(default)]
    at_once: bool,
}

/// The keys that sign access tokens.
#[derive(Serialize, ToSchema)]
pub(crate) struct SigningKeysResponse {
    /// The id of the current key.
    kid: String,
    made_at: Time,
    #[schema(required)]
    next: Option<NextSigningKey>,
    /// The ids of retired keys whose tokens are still accepted.
    former: Vec<String>,
}

/// A key that is published and does not sign yet.
#[derive(Serialize, ToSchema)]
pub(crate) struct NextSigningKey {
    #[schema(required)]
    kid: Option<String>,
    made_at: Time,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
) -> Result<Json<SigningKeysResponse>, ApiError> {
    Ok(Json(view(&app).await?))
}

pub(crate) async fn rotate(
    State(app): State<SharedApp>,
    write: WriteRequest<RotateBody>,
) -> Result<Reply<SigningKeysResponse>, ApiError> {
    let (now, at_once) = (app.replica.now(), write.body.at_once);
    let command = async || {
        let keys = app
            .replica
            .read(query::accounts::tokens_and_keys::keys)
            .await?
            .ok_or_else(not_initialised)?;
        let command_result = key_rotation::command(&keys, now, at_once);
        Ok(command_result.map_err(|e| Fault::new("cannot generate a signing key", e))?)
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(Json(view(&app).await?)))
}

async fn view(app: &SharedApp) -> Result<SigningKeysResponse, ApiError> {
    let keys = app.reload_keys().await?.ok_or_else(not_initialised)?;
    let names = app.secrets.key_names(app.replica.now());
    let next = keys.next.map(|next| NextSigningKey { kid: names.next, made_at: next.made_at });
    Ok(SigningKeysResponse {
        kid: names.present,
        made_at: keys.made_at,
        next,
        former: names.former,
    })
}

/// Should be unreachable: every node has keys before it serves requests.
fn not_initialised() -> Fault {
    Fault::plain("the cluster has not been initialised")
}
