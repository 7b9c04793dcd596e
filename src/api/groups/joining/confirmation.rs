//! Confirms the address that a member typed on a join page.
//!
//! **Invariant:** it takes both the emailed link and a session of the account. Otherwise the owner
//! of an address could give it to a stranger's account with one click.

use axum::extract::State;
use greenroom_auth::cluster_secrets::address_link;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::joining::JoiningCommand;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::query::{self, Connection};
use serde::Deserialize;
use utoipa::ToSchema;

use crate::accounts::second_account::has_second_factor;

/// The token of the emailed link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConfirmAddressBody {
    token: String,
    /// Whether the link's account may be closed, and its groups and practices moved, if another has
    /// proved the address. The default is true for its own session, and false for the other's.
    #[serde(default)]
    combine: Option<bool>,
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
    let ConfirmAddressBody { token, combine } = &write.body;
    let has_link = |to: &Person| address_link::is_valid(&app.secrets, to, token, app.replica.now());

    let email = person.shown_email().clone();
    let read = move |db: &Connection| match query::accounts::address::owner(db, email.as_str())? {
        Some(main) => Ok((Some(main.id), query::groups::second_account::of(db, &main)?)),
        None => Ok((None, Vec::new())),
    };
    let (main, others) = app.replica.read(read).await?;
    let second = others.iter().find(|it| it.is_unconfirmed() && has_link(it)).map(|it| it.id);

    let offer = "this link is for a second account with your address; if you created it, send \
        `combine: true` to move its groups and practices to your first account";
    let command = match second.zip(main) {
        Some((from, into)) if from == person.id => {
            if *combine == Some(false) {
                return Err(Refusal::conflict(offer).about("combine").into());
            }
            JoiningCommand::Combine { from, into }
        }
        Some((from, into)) if into == person.id && !has_second_factor(&app, from).await? => {
            if *combine != Some(true) {
                return Err(Refusal::new(RefusalCode::NotFound, offer).about("combine").into());
            }
            JoiningCommand::Combine { from, into }
        }
        _ if has_link(person) => JoiningCommand::ConfirmAddress { person: person.id },
        _ => {
            let detail = "this link has expired or is for another account; request a new one";
            return Err(Refusal::new(RefusalCode::NotFound, detail).into());
        }
    };
    Ok(write.run(&app, async || Ok(command.into())).await?.no_content())
}
