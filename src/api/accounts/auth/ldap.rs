//! Signs in with a directory password, on the same route as a local one.
//!
//! **Invariant:** a pause and every answer but "active" are refused like a wrong password, with
//! their own text. The local password was tried first, so they must count against its limits too.

use axum::response::{IntoResponse, Response};
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_auth::cluster_secrets::sign_on_link::{DirectoryLink, KnownBrowser, SignOnToken};
use greenroom_auth::external_token::claim_rules::ClaimedRole;
use greenroom_clients::ldap::{Answer, Entry, Membership, Pause, User, Verdict};
use greenroom_domain::accounts::directory::ISSUER;
use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::accounts::sign_in_method::SignInMethodCommand;
use greenroom_domain::accounts::user_agent::UserAgent;
use greenroom_domain::command::Envelope;
use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::id::PersonId;
use greenroom_domain::limit::directory::STEP_TIMEOUT;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_http::auth::external_identity::ClaimedIdentity;
use greenroom_http::error::ApiError;
use greenroom_services::app::{App, SharedApp};
use greenroom_services::directory::{Directory, account_of, record_active};
use greenroom_store::query;

use crate::accounts::auth::account_security::bounded_password;
use crate::accounts::auth::sign_on::{SignOn, SignOnRequest, set_link_cookie, sign_on};

/// Returns `None` if there is no directory, or it does not accept the name and password.
pub(super) async fn sign_in(
    app: &SharedApp,
    name: &str,
    password: &str,
    code: Option<&str>,
    link: Option<&str>,
    browser: &mut KnownBrowser,
    agent: UserAgent,
) -> Result<Option<SignOn>, ApiError> {
    let Some(directory) = &app.ldap else { return Ok(None) };

    let holder = link_holder(app, link.unwrap_or_default()).await?;
    let mut known = browser.entries.clone();
    if let Some(holder) = &holder {
        known.extend(entry_names(app, holder).await?);
    }

    let verdict = verify(app, directory, User::typed(name), password, &known).await?;
    let verified = accepted(verdict).map_err(|why| why.refuse(RefusalCode::AuthInvalid))?;
    let Some((entry, membership)) = verified else { return Ok(None) };

    browser.add(&entry.id);
    let outcome = open(app, directory, &entry, &membership, code, agent).await?;

    // An admin's link could still set a password, and the account would be listed as invited.
    let now = app.replica.now();
    if let SignOn::Session(person, _) = &outcome
        && holder.is_some_and(|holder| holder.id == person.id && holder.is_invited(now))
    {
        let end = SignInMethodCommand::EndInvitation { person: person.id };
        app.replica.propose_command(Envelope::own(now, end.into())).await?;
    }
    Ok(Some(outcome))
}

/// The account of a valid link from "Forgot password" or an admin.
async fn link_holder(app: &App, token: &str) -> Result<Option<Person>, ApiError> {
    let now = app.replica.now();
    let emailed = DirectoryLink::open(&app.secrets, token, now).map(|link| link.0);
    // `open_link` refuses guest links, which staff can copy.
    let invited = app.secrets.open_link(TokenPurpose::Invite, token).or_else(|| {
        let claims = app.secrets.open_link_into(TokenPurpose::MemberInvite, token);
        claims.map(|(id, generation, _)| (id, generation))
    });
    let Some(id) = emailed.or_else(|| invited.map(|(id, _)| PersonId(id))) else { return Ok(None) };

    let person = app.replica.read(move |db| query::accounts::person::by_id(db, id)).await?;
    Ok(person.filter(|person| {
        let is_open = invited == Some((id.0, person.invite_generation)) && person.is_invited(now);
        emailed.is_some() || is_open
    }))
}

/// The ids of an account's entries, and its proven address for an entry that is not linked yet.
async fn entry_names(app: &App, person: &Person) -> Result<Vec<String>, ApiError> {
    let id = person.id;
    let entries = app.replica.read(move |db| query::accounts::directory::of_person(db, id)).await?;
    let address = (!person.is_unconfirmed()).then(|| person.shown_email().as_str().to_owned());
    Ok(entries.into_iter().map(|entry| entry.subject).chain(address).collect())
}

/// Starts linking for staff whose local password is also their directory password. They would
/// otherwise seem to use the directory, and keep their access when they leave it.
pub(super) async fn offer_link(
    app: &SharedApp,
    person: &Person,
    password: &str,
    agent: UserAgent,
) -> Result<Option<SignOn>, ApiError> {
    let Some(directory) = &app.ldap else { return Ok(None) };
    let id = person.id;
    let is_local_only = directory.local_only.lock().await.contains(&id);
    let entries = app.replica.read(move |db| query::accounts::directory::of_person(db, id)).await?;
    let is_due = person.role != Role::Candidate && entries.is_empty() && !is_local_only;
    if !is_due {
        return Ok(None);
    }

    let email = person.shown_email();
    let verdict = verify(app, directory, User::typed(email.as_str()), password, &[]);
    let Ok(verdict) = tokio::time::timeout(STEP_TIMEOUT, verdict).await else { return Ok(None) };
    let (entry, membership) = match verdict? {
        Verdict::Answered(Answer::Active(entry, membership)) => (entry, membership),
        Verdict::Rejected | Verdict::Answered(Answer::Ambiguous(_)) => {
            directory.local_only.lock().await.insert(id);
            return Ok(None);
        }
        Verdict::Answered(_) | Verdict::Paused(_) => return Ok(None),
    };

    // An entry that leads to another account must not hide this one.
    let (_, details) = directory.user(app, &entry, app.replica.now()).await?;
    if !details.has(email) || record(app, &entry).await?.is_some() {
        return Ok(None);
    }
    open(app, directory, &entry, &membership, None, agent).await.map(Some)
}

async fn open(
    app: &SharedApp,
    directory: &Directory,
    entry: &Entry,
    membership: &Membership,
    code: Option<&str>,
    agent: UserAgent,
) -> Result<SignOn, ApiError> {
    let previous = record(app, entry).await?;
    let role = membership.role(&directory.client.settings.roles, previous);
    let (user, details) = directory.user(app, entry, app.replica.now()).await?;
    let identity = ClaimedIdentity {
        issuer: ISSUER.to_owned(),
        user,
        details,
        role: ClaimedRole { role, gap: None },
    };
    let request = SignOnRequest { identity, is_directory: true, agent };
    let outcome = sign_on(app, request, code, None).await?;

    if previous.is_none() {
        record(app, entry).await?;
    }
    Ok(outcome)
}

/// The refusal that sends a browser on to prove the existing account.
pub(super) fn proof_needed(token: &str) -> Response {
    let detail = "an account has this address already; prove it once with POST /api/v1/auth/link";
    let refusal = Refusal::denied(detail).with_key(ErrorKey::DirectoryLinkNeeded);
    let mut response = ApiError::from(refusal).into_response();
    set_link_cookie(response.headers_mut(), token);
    response
}

/// Whether this is the directory password of a person who is signed in.
pub(super) async fn confirms(
    app: &App,
    person: PersonId,
    password: &str,
) -> Result<bool, ApiError> {
    let Some(directory) = &app.ldap else { return Ok(false) };
    let accounts =
        app.replica.read(move |db| query::accounts::directory::of_person(db, person)).await?;

    for account in accounts {
        let known = [account.subject.clone()];
        let verdict = verify(app, directory, User::Id(account.subject), password, &known).await?;

        // A person whose entry was recreated has two.
        let is_disabled = matches!(verdict, Verdict::Answered(Answer::Disabled(_)));
        if !is_disabled && accepted(verdict).map_err(|why| why.about("password"))?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether this is the password of an entry that is not disabled. It opens no session.
pub(crate) async fn accepts(app: &App, name: &str, password: &str) -> bool {
    let Some(directory) = &app.ldap else { return false };
    match verify(app, directory, User::typed(name), password, &[]).await {
        Ok(Verdict::Answered(Answer::Disabled(_) | Answer::ServerDown(_))) => false,
        verdict => matches!(verdict, Ok(Verdict::Answered(_))),
    }
}

/// Checks one account ahead of the periodic check, and returns whether that refuses its owner.
pub(super) async fn check_now(app: &App, person: PersonId) -> Result<bool, ApiError> {
    let Some(directory) = &app.ldap else { return Ok(false) };
    let active = move |db: &query::Connection| {
        let mut accounts = query::accounts::directory::of_person(db, person)?;
        accounts.retain(|account| !account.has_left);
        Ok(accounts)
    };
    let before = app.replica.read(active).await?;
    let mut doubtful = directory.health().doubtful;
    if before.is_empty() || doubtful.unexplained.contains(&person) {
        return Ok(false);
    }

    // A local password must work while the directory hangs.
    let check = Box::pin(directory.check(app, &before));
    if let Ok(checked) = tokio::time::timeout(STEP_TIMEOUT, check).await {
        doubtful = checked?.unwrap_or(doubtful);
    }

    let is_signed_out = doubtful.signed_out.contains(&person);
    Ok(is_signed_out || app.replica.read(active).await?.len() < before.len())
}

async fn verify(
    app: &App,
    directory: &Directory,
    user: User,
    password: &str,
    known: &[String],
) -> Result<Verdict, ApiError> {
    Ok(Box::pin(directory.verify(app, user, &bounded_password(password), known)).await?)
}

/// The entry that may sign in, `None` for a wrong password, or what to tell the person.
fn accepted(verdict: Verdict) -> Result<Option<(Box<Entry>, Membership)>, Explanation> {
    let answer = match verdict {
        Verdict::Answered(answer) => answer,
        Verdict::Rejected => return Ok(None),
        Verdict::Paused(pause) => return Err(paused(&pause)),
    };

    Err(match answer {
        Answer::Active(entry, membership) => return Ok(Some((entry, membership))),
        Answer::Missing(_) => return Ok(None),
        Answer::Disabled(_) => ErrorKey::DirectoryDisabled
            .explain("your account in the directory is disabled or has expired; ask your IT team"),
        Answer::PasswordExpired(_) => ErrorKey::DirectoryPasswordExpired.explain(
            "your directory password has expired or must be changed; change it, then sign in again",
        ),
        Answer::Restricted(_) => ErrorKey::DirectoryRestricted.explain(
            "the directory does not let you sign in at this time or to this service; ask your IT \
             team",
        ),
        Answer::Ambiguous(_) => ErrorKey::DirectoryAmbiguous.explain(
            "several entries in the directory have this name or address; sign in with a user name \
             or address that only you have",
        ),
        Answer::Unreadable(..) | Answer::ServerDown(_) => ErrorKey::DirectoryUnavailable.explain(
            "the directory is unavailable and no local password was accepted; try again later",
        ),
    })
}

fn paused(pause: &Pause) -> Explanation {
    let minutes = pause.wait.as_millis().div_ceil(60_000) as usize;
    let detail = format!(
        "too many wrong passwords for this name; try a directory password again in {minutes} min"
    );

    if pause.is_for_new_browser {
        let detail = format!(
            "{detail}, in a browser where you have used it before, or with the link that Forgot \
             password gets you"
        );
        return ErrorKey::DirectoryPausedInNewBrowser { minutes }.explain(detail);
    }
    ErrorKey::DirectoryPaused { minutes }.explain(detail)
}

/// Records that the entry is active, if it has an account, and returns the role that it last gave.
async fn record(app: &App, entry: &Entry) -> Result<Option<Role>, ApiError> {
    let Some(account) = account_of(app, entry).await? else { return Ok(None) };

    record_active(app, &account, entry).await?;
    Ok(Some(account.role))
}
