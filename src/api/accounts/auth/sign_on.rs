//! The path from an identity that a provider or directory has verified to a session.
//!
//! **Invariant:** an equal address opens no account. It only leads to the proof in `link`.

use axum::http::HeaderMap;
use greenroom_auth::cluster_secrets::sign_on_link::{PendingLink, SignOnToken};
use greenroom_auth::rate_limiter::AuthAttempt;
use greenroom_domain::accounts::person::{Person, Role, Session};
use greenroom_domain::accounts::sign_in_method::{LINK_MS, SignInMethodCommand};
use greenroom_domain::accounts::user_agent::UserAgent;
use greenroom_domain::command::{
    Command, CommandOutcome, Envelope, ExternalSubject, IdempotencyKey,
};
use greenroom_domain::hiring::name_match::are_two_people;
use greenroom_domain::id::PersonId;
use greenroom_domain::text_validation::Email;
use greenroom_http::auth::external_identity::{ClaimedIdentity, disabled, follow, identified};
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
    pub(crate) agent: UserAgent,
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
    let SignOnRequest { identity, is_directory, agent } = request;
    let role = identity.role.role;

    let mut before: Vec<Command> = Vec::new();
    let destination = destination(app, &identity).await?;
    let takes_record = matches!(destination, Destination::Record(..));
    let person = match destination {
        Destination::Own => {
            let account = identified(app, &identity, true).await?.ok_or_else(disabled)?;
            // An admin's link that expired unused would list the account as invited for good.
            let has_lapsed = !account.joined && !account.is_invited(app.replica.now());
            if has_lapsed {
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
            let mut details = identity.details.clone();
            details.aliases.retain(|alias| *alias == email);
            let pending = PendingLink {
                identity: identity.subject(),
                email,
                details,
                display_name: identity.user.display_name,
                role,
                is_directory,
            };
            let token = pending.token(&app.secrets, app.replica.now()).map_err(Fault::from)?;
            return Ok(SignOn::NeedsProof(token));
        }
    };

    let proof = if is_directory { Proof::Directory(code) } else { Proof::Provider };
    let command = session::start(app, person, proof, agent).await?.batch(before);
    let envelope = Envelope { once, ..Envelope::own(app.replica.now(), command) };
    match app.replica.propose_command(envelope).await? {
        CommandOutcome::SignedIn { person, session } => {
            if is_directory {
                app.limiter.succeeded(AuthAttempt::Code(person.id));
            }
            let followed = if takes_record { follow(app, &identity).await? } else { None };
            Ok(SignOn::Session(followed.map_or(person, Box::new), session))
        }
        CommandOutcome::Refused { refusal } => Err(refusal.into()),
        _ => Err(Fault::plain("the sign-on opened no session").into()),
    }
}

async fn destination(app: &App, identity: &ClaimedIdentity) -> Result<Destination, ApiError> {
    let (subject, details) = (identity.subject(), identity.details.clone());
    let is_staff = identity.role.role != Role::Candidate;
    let name = identity.user.display_name.clone();

    let read = move |db: &query::Connection| {
        let known =
            query::accounts::access_policy::identity(db, &subject.issuer, &subject.subject)?;
        if known.is_some() {
            return Ok(Destination::Own);
        }

        // An account that has proved one address comes before one that has only typed another.
        let mut taken = Vec::new();
        for address in details.addresses() {
            let accounts = linkable_accounts(db, address, &subject)?;
            taken.extend(accounts.first().map(|(first, _)| (first.is_unconfirmed(), address)));
        }
        if let Some((_, address)) = taken.into_iter().min_by_key(|(is_typed, _)| *is_typed) {
            return Ok(Destination::Existing(address.clone()));
        }

        let Some(email) = details.email.filter(|_| is_staff) else {
            return Ok(Destination::Own);
        };
        Ok(match query::accounts::person::by_email(db, email.as_str())? {
            Some((record, _))
                if is_free_record(db, &record, &subject)?
                    && !(record.is_guest() && are_two_people(&name, &record.display_name)) =>
            {
                Destination::Record(record.id, record.invite_generation)
            }
            _ => Destination::Own,
        })
    };
    Ok(app.replica.read(read).await?)
}

/// Whether this is an applicant's record that is no other account's.
fn is_free_record(
    db: &query::Connection,
    record: &Person,
    ExternalSubject { issuer, subject, .. }: &ExternalSubject,
) -> Result<bool, Fault> {
    // Of several people at one address, the identity could be any.
    let rows = query::accounts::applicant_record::with_address(db, record.email.as_str())?;
    Ok(record.may_visit()
        && (rows.open.len() < 2 || !record.is_guest())
        && query::accounts::address::accounts_of(db, record.id)?.is_empty()
        && !query::accounts::identity::was_disconnected(db, record.id, issuer, subject)?)
}

/// The accounts with this address that the identity may prove, with their password hashes.
pub(super) fn linkable_accounts(
    db: &query::Connection,
    email: &Email,
    ExternalSubject { issuer, subject, .. }: &ExternalSubject,
) -> Result<Vec<(Person, Option<String>)>, Fault> {
    let mut found = Vec::new();
    for (account, hash) in query::accounts::sign_in_method::accounts_with_address(db, email)? {
        if !account.disabled
            && account.role != Role::Service
            && !query::accounts::identity::was_disconnected(db, account.id, issuer, subject)?
        {
            found.push((account, hash));
        }
    }
    Ok(found)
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

/// Sets the cookie of a pending link, or clears it if `token` is empty.
pub(super) fn set_link_cookie(headers: &mut HeaderMap, token: &str) {
    let seconds = if token.is_empty() { 0 } else { LINK_MS / 1_000 };
    let rest = format!("; Path=/api/v1/auth/link; Max-Age={seconds}; SameSite=Strict; HttpOnly");
    add_cookie_with(headers, LINK_COOKIE, token, &rest);
}

/// The issuer and name of every provider, directory and token issuer in the settings.
pub(crate) fn providers(app: &App) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for client in app.oidc_providers.iter() {
        all.push((client.provider.issuer.clone(), client.provider.name.clone()));
    }
    if app.ldap.is_some() {
        all.push((greenroom_domain::accounts::directory::ISSUER.to_owned(), "LDAP".to_owned()));
    }
    for (settings, _) in app.external_issuers.issuers.iter() {
        all.push((settings.issuer.clone(), settings.issuer.clone()));
    }
    all
}

/// The name that people know an issuer by, or its address if it is not in the settings.
pub(crate) fn provider_name(app: &App, issuer: &str) -> String {
    let found = providers(app).into_iter().find(|(known, _)| known == issuer);
    found.map_or_else(|| issuer.to_owned(), |(_, name)| name)
}
