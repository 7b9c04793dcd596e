//! The path from an identity that a provider or directory has verified to a session.
//!
//! **Invariant:** an equal address opens no account. It only leads to the proof in `link`.

use axum::http::HeaderMap;
use greenroom_auth::cluster_secrets::sign_on_link::{PendingLink, SignOnToken};
use greenroom_auth::rate_limiter::AuthAttempt;
use greenroom_domain::accounts::person::{Person, Role, Session};
use greenroom_domain::accounts::sign_in_method::{LINK_MS, SignInMethodCommand};
use greenroom_domain::command::{Command, CommandOutcome, Envelope, IdempotencyKey};
use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::IDENTITY;
use greenroom_domain::text_validation::Email;
use greenroom_http::auth::external_identity::{ClaimedIdentity, disabled, identified};
use greenroom_http::error::ApiError;
use greenroom_services::app::{App, SharedApp};
use greenroom_store::{Fault, query};

use crate::accounts::auth::cookies::{add_cookie_with, set_session_cookies};
use crate::accounts::auth::session::{self, Proof};

/// The cookie that holds a [`PendingLink`].
pub(super) const LINK_COOKIE: &str = "greenroom_link";

/// A verified identity that asks for a session.
pub(crate) struct SignOnRequest {
    pub(crate) identity: ClaimedIdentity,
    /// A directory checks only a password, so the account's second factor is needed too.
    pub(crate) is_directory: bool,
}

/// How a sign-on ended.
pub(crate) enum SignOn {
    Session(Box<Person>, Session),
    /// An account has the address. The browser takes this cookie to the page `/link`.
    NeedsProof(String),
}

/// Which account an identity leads to.
enum Destination {
    /// Its own, which is created if it has none.
    Own,
    /// An applicant's record. Staff take it over, so that their application stays hidden from them.
    Record(PersonId, u32),
    /// One with this address, after proof.
    Existing(Email),
}

impl SignOn {
    pub(crate) fn set_cookies(&self, app: &App, headers: &mut HeaderMap) {
        match self {
            SignOn::Session(_, session) => set_session_cookies(app, headers, session, None),
            SignOn::NeedsProof(token) => set_link_cookie(headers, token),
        }
    }
}

/// Opens the identity's account, or asks for proof. `once` is stored with the session.
pub(crate) async fn sign_on(
    app: &SharedApp,
    request: SignOnRequest,
    code: Option<&str>,
    once: Option<IdempotencyKey>,
) -> Result<SignOn, ApiError> {
    let SignOnRequest { identity, is_directory } = request;
    let role = identity.role.role;

    let mut before: Vec<Command> = Vec::new();
    let person = match destination(app, &identity).await? {
        Destination::Own => {
            let account = identified(app, &identity, true).await?.ok_or_else(disabled)?;
            // An admin's link that expired unused would list the account as invited for good.
            let has_lapsed = !account.joined && !account.is_invited(app.replica.now());
            if has_lapsed && app.has_schema(IDENTITY).await? {
                before.push(SignInMethodCommand::EndInvitation { person: account.id }.into());
            }
            account.id
        }
        Destination::Record(person, generation) => {
            let identity = Box::new(identity.subject());
            let link = SignInMethodCommand::Link {
                person,
                generation,
                identity,
                role,
                by_password: false,
            };
            before.push(link.into());
            person
        }
        Destination::Existing(email) => {
            let pending = PendingLink {
                identity: identity.subject(),
                email,
                display_name: identity.user.display_name,
                role,
                is_directory,
            };
            let token = pending.token(&app.secrets, app.replica.now()).map_err(Fault::from)?;
            return Ok(SignOn::NeedsProof(token));
        }
    };

    let proof = if is_directory { Proof::Directory(code) } else { Proof::Provider };
    let command = session::start(app, person, proof).await?.batch(before);
    let envelope = Envelope { once, ..Envelope::own(app.replica.now(), command) };
    match app.replica.propose_command(envelope).await? {
        CommandOutcome::SignedIn { person, session } => {
            if is_directory {
                app.limiter.succeeded(AuthAttempt::Code(person.id));
            }
            Ok(SignOn::Session(person, session))
        }
        CommandOutcome::Refused { refusal } => Err(refusal.into()),
        _ => Err(Fault::plain("the sign-on opened no session").into()),
    }
}

async fn destination(app: &App, identity: &ClaimedIdentity) -> Result<Destination, ApiError> {
    let Some(email) = identity.user.email.clone() else { return Ok(Destination::Own) };
    let subject = identity.subject();
    let is_staff = identity.role.role != Role::Candidate;

    let read = move |db: &query::Connection| {
        let known =
            query::accounts::access_policy::identity(db, &subject.issuer, &subject.subject)?;
        if known.is_some() || query::schema_version::current(db)? < IDENTITY {
            return Ok(Ok(Destination::Own));
        }

        let accounts = query::accounts::sign_in_method::accounts_with_address(db, &email)?;
        let proven = || accounts.iter().filter(|(account, _)| !account.is_unconfirmed());
        if let Some((owner, _)) = proven().next()
            && proven().all(|(account, _)| account.disabled)
            && !has_identity_at(db, owner, &subject.issuer)?
        {
            return Ok(Err(disabled()));
        }
        if accounts.iter().any(|(account, _)| can_be_linked(account)) {
            return Ok(Ok(Destination::Existing(email)));
        }

        Ok(Ok(match query::accounts::person::by_email(db, email.as_str())? {
            Some((record, _)) if is_staff && record.is_record() && !record.disabled => {
                Destination::Record(record.id, record.invite_generation)
            }
            _ => Destination::Own,
        }))
    };
    Ok(app.replica.read(read).await??)
}

/// Whether the issuer already knows the account's owner. A new subject may then be another person.
pub(super) fn has_identity_at(
    db: &query::Connection,
    account: &Person,
    issuer: &str,
) -> Result<bool, Fault> {
    Ok(query::accounts::sign_in_method::identities(db, account.id)?
        .iter()
        .any(|(known, _)| known == issuer))
}

pub(super) fn can_be_linked(account: &Person) -> bool {
    !account.disabled && account.role != Role::Service
}

/// Sets the cookie of a pending link, or clears it if `token` is empty.
pub(super) fn set_link_cookie(headers: &mut HeaderMap, token: &str) {
    let seconds = if token.is_empty() { 0 } else { LINK_MS / 1_000 };
    let rest = format!("; Path=/api/v1/auth/link; Max-Age={seconds}; SameSite=Strict; HttpOnly");
    add_cookie_with(headers, LINK_COOKIE, token, &rest);
}

/// The issuer and name of every provider, directory and token issuer in the settings.
pub(crate) fn providers(app: &App) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for client in app.sign_ins.iter() {
        all.push((client.provider.issuer.clone(), client.provider.name.clone()));
    }
    if app.ldap.get().is_some() {
        all.push((greenroom_domain::accounts::directory::ISSUER.to_owned(), "LDAP".to_owned()));
    }
    for (settings, _) in app.outside.issuers.iter() {
        all.push((settings.issuer.clone(), settings.issuer.clone()));
    }
    all
}

/// The name that people know an issuer by, or its address if it is not in the settings.
pub(crate) fn provider_name(app: &App, issuer: &str) -> String {
    let found = providers(app).into_iter().find(|(known, _)| known == issuer);
    found.map_or_else(|| issuer.to_owned(), |(_, name)| name)
}
