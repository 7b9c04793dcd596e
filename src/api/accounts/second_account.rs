//! Keeps an admin's invitation from giving a second account to a person who has joined a group.

use axum::http::Extensions;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::accounts::user_agent::UserAgent;
use greenroom_domain::groups::joining::JoiningCommand;
use greenroom_domain::id::PersonId;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::write::StagedCommands;
use greenroom_services::app::{App, SharedApp};
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};

use crate::accounts::auth::account_security::verify_password_limited;
use crate::accounts::auth::session::{self, Proof};

/// The account that has proved the address of an invited person.
pub(crate) async fn of_invited(app: &App, invited: &Person) -> Result<Option<PersonId>, Fault> {
    let invited = invited.clone();
    let read = move |db: &Connection| {
        if query::accounts::account_emails::is_in_use(db, &invited)? {
            return Ok(None);
        }
        let others = query::groups::second_account::of(db, &invited)?;
        Ok(others.iter().find(|other| !other.is_unconfirmed()).map(|other| other.id))
    };
    app.replica.read(read).await
}

/// An admin can copy an invitation for whom it was meant, so it does not prove the account that has
/// its address. That account's work needs its password, unless its session or second factor is there.
pub(crate) async fn check_proof(
    app: &SharedApp,
    (caller, extensions): (&Caller, &Extensions),
    invited: &Person,
    password: &str,
) -> Result<(), ApiError> {
    let Some(id) = of_invited(app, invited).await? else { return Ok(()) };
    let is_signed_in = caller.person_id() == Some(id) && caller.in_person().is_ok();
    if is_signed_in || has_second_factor(app, id).await? {
        return Ok(());
    }

    let read = move |db: &Connection| {
        let has_work = query::accounts::private_work::exists(db, id)?;
        Ok(query::accounts::person::by_id(db, id)?.filter(|_| has_work))
    };
    let Some(author) = app.replica.read(read).await? else { return Ok(()) };
    verify_password_limited(app, extensions, &author, password, "password").await
}

/// Combines that account into the invited one. A sign-in in the same batch verifies its second
/// factor.
pub(crate) async fn stage_combine(
    app: &SharedApp,
    staged: &StagedCommands,
    invited: &Person,
    code: Option<&str>,
) -> Result<(), ApiError> {
    let Some(from) = of_invited(app, invited).await? else { return Ok(()) };

    // Combining ends this session at once, so it needs no browser.
    let session = session::start(app, from, Proof::Password(code), UserAgent::default()).await?;
    staged.before(session.stage(staged));
    staged.after([JoiningCommand::Combine { from, into: invited.id }.into()]);
    Ok(())
}

pub(crate) async fn has_second_factor(app: &App, person: PersonId) -> Result<bool, Fault> {
    let factor = app.replica.read(move |db| query::accounts::totp::of(db, person)).await?;
    Ok(factor.is_some_and(|factor| factor.confirmed))
}
