//! Keeps an admin's invitation from giving a second account to a person who has joined a group.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::joining::JoiningCommand;
use greenroom_domain::id::PersonId;
use greenroom_http::error::ApiError;
use greenroom_http::write::StagedCommands;
use greenroom_services::app::{App, SharedApp};
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};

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

/// Combines that account into the invited one. The link replaces its password, but not its second
/// factor, which a sign-in in the same batch verifies.
pub(crate) async fn stage_combine(
    app: &SharedApp,
    staged: &StagedCommands,
    invited: &Person,
    code: Option<&str>,
) -> Result<(), ApiError> {
    let Some(from) = of_invited(app, invited).await? else { return Ok(()) };

    let sign_in = session::start(app, from, Proof::Password(code)).await?.stage(staged);
    staged.before(sign_in);
    staged.after([JoiningCommand::Combine { from, into: invited.id }.into()]);
    Ok(())
}

pub(crate) async fn has_second_factor(app: &App, person: PersonId) -> Result<bool, Fault> {
    let factor = app.replica.read(move |db| query::accounts::totp::of(db, person)).await?;
    Ok(factor.is_some_and(|factor| factor.confirmed))
}
