//! Confirms the address that a member typed on a join page.
//!
//! **Invariant:** it takes both the emailed link and a session of the account. Otherwise the owner
//! of an address could give it to a stranger's account with one click.

use axum::extract::State;
use greenroom_auth::cluster_secrets::address_link;
use greenroom_domain::joining::JoiningCommand;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use serde::Deserialize;
use utoipa::ToSchema;

/// The token of the emailed link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConfirmAddressBody {
    token: String,
}

pub(crate) async fn send(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let write = write.without_key();
    let command = JoiningCommand::SendConfirmation { person: write.caller.person()?.id };
    if !app.post.sends_mail() {
        return Err(Refusal::conflict("email is not set up; ask an admin").into());
    }
    Ok(write.run(&app, async || Ok(command.into())).await?.no_content())
}

pub(crate) async fn confirm(
    State(app): State<SharedApp>,
    write: WriteRequest<ConfirmAddressBody>,
) -> Result<NoContent, ApiError> {
    let write = write.without_key();
    let person = write.caller.person()?;
    if !address_link::is_valid(&app.secrets, person, &write.body.token, app.replica.now()) {
        let detail = "this link has expired or is for another account; request a new one";
        return Err(Refusal::new(RefusalCode::NotFound, detail).into());
    }
    let command = JoiningCommand::ConfirmAddress { person: person.id };
    Ok(write.run(&app, async || Ok(command.into())).await?.no_content())
}
