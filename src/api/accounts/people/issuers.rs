//! Lists the issuers that accounts sign in with, and moves one to a new address.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::accounts::directory;
use greenroom_domain::accounts::sign_in_method::SignInMethodCommand;
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::auth::sign_on::providers;

/// An issuer that is in the settings, or that accounts have signed in with.
#[derive(Serialize, ToSchema)]
pub(crate) struct IdentityIssuerResponse {
    issuer: String,
    /// Its name in the settings; null if it is not there.
    #[schema(required)]
    name: Option<String>,
    /// The number of identities.
    accounts: u32,
}

/// The old and new address of an issuer. Only the new one may be in the settings.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MoveIssuerBody {
    from: String,
    to: String,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<IdentityIssuerResponse>>, ApiError> {
    let mut all: BTreeMap<String, (Option<String>, u32)> = BTreeMap::new();
    for (issuer, accounts) in app.replica.read(query::accounts::sign_in_method::issuers).await? {
        all.insert(issuer, (None, accounts));
    }
    for (issuer, name) in providers(&app) {
        all.entry(issuer).or_default().0.get_or_insert(name);
    }
    all.remove(directory::ISSUER);

    let items = all.into_iter().map(|(issuer, (name, accounts))| IdentityIssuerResponse {
        issuer,
        name,
        accounts,
    });
    Ok(Json(paging.paginate(items.collect())?))
}

pub(crate) async fn move_issuer(
    State(app): State<SharedApp>,
    write: WriteRequest<MoveIssuerBody>,
) -> Result<NoContent, ApiError> {
    let MoveIssuerBody { from, to } = &write.body;
    if from == directory::ISSUER || to == directory::ISSUER {
        let detail =
            "a directory's accounts do not depend on its address; change only its settings";
        return Err(Refusal::conflict(detail).into());
    }

    // Otherwise a typo would lock everyone out, or mix the subjects of two working providers.
    let is_configured = |issuer: &str| providers(&app).iter().any(|(known, _)| known == issuer);
    if !is_configured(to) {
        let detail = "the new issuer is not in the settings; change them and restart first";
        return Err(Refusal::field("to", detail).into());
    }
    if is_configured(from) {
        let detail = "the old issuer is still in the settings; remove it and restart first";
        return Err(Refusal::field("from", detail).into());
    }

    let command = SignInMethodCommand::MoveIssuer { from: from.clone(), to: to.clone() }.into();
    Ok(write.run(&app, async || Ok(command)).await?.no_content())
}
