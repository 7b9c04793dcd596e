//! Handlers for sign-in, token refresh and sign-out.

use axum::Json;
use axum::extract::State;
use axum::http::{Extensions, HeaderMap};
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_auth::cluster_secrets::sign_on_link::KnownBrowser;
use greenroom_auth::rate_limiter::{AuthAttempt, ClientNetwork};
use greenroom_domain::accounts::person::{Person, Role, Session};
use greenroom_domain::accounts::sign_in_policy::Compliance;
use greenroom_domain::command::{CommandOutcome, SessionCommand};
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use greenroom_http::audit;
use greenroom_http::auth::caller;
use greenroom_http::connection::client_ip;
use greenroom_http::connection::info;
use greenroom_http::error::ApiError;
use greenroom_http::middleware::rate_limit;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::{WriteOutcome, WriteRequest};
use greenroom_runtime::telemetry::metrics::LoginResult;
use greenroom_services::app::{App, SharedApp};
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::auth::cookies::{
    REMEMBERED_SECONDS, forget_cookies, known_browser, remember_member, set_cookies,
    set_known_browser, set_session_cookies,
};
use crate::accounts::auth::session::{self, Proof};
use crate::accounts::auth::sign_on::SignOn;
use crate::accounts::auth::{account_security, ldap};

/// Sign-in credentials.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LoginBody {
    /// With a directory, also a user name.
    email: String,
    password: String,
    /// The code of the second factor, or a recovery code.
    #[serde(default)]
    code: Option<String>,
    /// If two accounts have this address and password, opens the one from a group's join page.
    #[serde(default)]
    group_account: bool,
    /// Whether the cookies outlast the browser. If omitted, they last for `login.seconds`.
    #[serde(default)]
    keep_signed_in: Option<bool>,
    /// The token of a link from "Forgot password" or an admin. It allows the attempts at a
    /// directory password that are reserved for known browsers. An invalid one is ignored.
    #[serde(default)]
    link_token: Option<String>,
}

/// A refresh token.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct RefreshBody {
    refresh_token: String,
}

/// The session to end: that of the refresh token, or else the current one.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LogoutBody {
    #[serde(default)]
    refresh_token: Option<String>,
}

/// How long a replayed request gets the original access token. Later it gets a new one, because a
/// token close to expiry is of no use.
const SAME_TOKEN_MS: i64 = 60_000;

/// The tokens of a session. The response also sets the session cookies.
#[derive(Serialize, ToSchema)]
pub(crate) struct SignInResponse {
    access_token: String,
    /// Always `Bearer`.
    token_type: &'static str,
    /// The lifetime of the access token, in seconds.
    expires_in: i64,
    refresh_token: String,
    person: AccountResponse,
    /// Set if signing in with `group_account` would open another account.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    has_group_account: Option<bool>,
}

/// A person's own account.
#[derive(Serialize, ToSchema)]
pub(crate) struct AccountResponse {
    id: PersonId,
    email: Email,
    display_name: String,
    role: Role,
    /// The rate limit tier.
    tier: &'static str,
}

/// An empty object.
#[derive(Serialize, ToSchema)]
pub(crate) struct SignOutResponse {}

pub(crate) async fn login(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    extensions: Extensions,
    write: WriteRequest<LoginBody>,
) -> Result<Reply<SignInResponse>, ApiError> {
    let from = ClientNetwork::of(client_ip::of(&extensions));
    let visitor = ClientNetwork::of(info::rate_limit_address(&extensions));
    let attempts =
        [AuthAttempt::password(visitor, &write.body.email), AuthAttempt::AnyPassword(from)];
    for attempt in attempts {
        rate_limit::attempt(&app, attempt)?;
    }
    // A stored result would admit a caller who knows the idempotency key but not the password.
    let write = write.without_key();
    let mut browser = known_browser(&app, &headers);
    let result = open_session(&app, &write, &mut browser).await;
    let is_wrong_password = matches!(&result, Err(ApiError::Refused(refusal))
        if refusal.code == RefusalCode::AuthInvalid);
    if is_wrong_password {
        audit::failed(&app, &extensions, from, write.body.email.trim().to_lowercase());
    } else {
        for attempt in attempts {
            app.limiter.succeeded(attempt);
        }
    }
    if let Ok((SignOn::Session(person, _), _)) = &result {
        app.limiter.succeeded(AuthAttempt::Code(person.id));
    }
    app.metrics.login(match &result {
        Ok(_) => LoginResult::Ok,
        Err(ApiError::Limited { .. }) => LoginResult::Busy,
        Err(ApiError::Refused(refusal)) if refusal.code == RefusalCode::RateLimited => {
            LoginResult::Busy
        }
        Err(_) => LoginResult::Wrong,
    });
    let (outcome, has_other) = result?;
    let (person, session) = match &outcome {
        SignOn::Session(person, session) => (person.as_ref(), session),
        SignOn::NeedsProof(token) => {
            let mut response = ldap::proof_needed(token);
            set_known_browser(&app, response.headers_mut(), &browser)?;
            return Ok(Reply::unchecked(response, false));
        }
    };
    let mut body = tokens(&app, (person, session), None);
    body.has_group_account = has_other.then_some(true);
    let mut response = Reply::new(body);

    let max_age = match write.body.keep_signed_in {
        Some(remember) => remember.then_some(REMEMBERED_SECONDS),
        None => Some(app.login_seconds),
    };
    set_cookies(&app, response.headers_mut(), (session.id, None), max_age);
    set_known_browser(&app, response.headers_mut(), &browser)?;
    remember_member(&app, &headers, response.headers_mut(), person)?;
    Ok(response)
}

pub(crate) async fn refresh(
    State(app): State<SharedApp>,
    write: WriteRequest<RefreshBody>,
) -> Result<Reply<SignInResponse>, ApiError> {
    let opened = app.secrets.open_link_into(TokenPurpose::Refresh, &write.body.refresh_token);
    let (id, generation, guest_interview) = opened.ok_or_else(session_ended)?;
    let write = scoped_to_session(&app, write, SessionId(id)).await?;
    let command = async || {
        let expires_at = refreshed_expiry(&app, SessionId(id)).await?;
        Ok(SessionCommand::Refresh { session: SessionId(id), generation, expires_at }.into())
    };
    let done = write.run(&app, command).await?;
    let CommandOutcome::SignedIn { person, session } = &done.outcome else {
        return Err(session_ended().into());
    };

    let mut response = done.reply(Json(tokens(&app, (person, session), guest_interview)));
    let max_age = Some(app.login_seconds);
    set_cookies(&app, response.headers_mut(), (session.id, guest_interview), max_age);
    Ok(response)
}

/// The expiry that a refresh gives to a session.
async fn refreshed_expiry(app: &App, id: SessionId) -> Result<Time, ApiError> {
    let now = app.replica.now();
    let idle_ms = app.login_seconds * 1_000;
    let Some((person, session, Some(terms))) = app.replica.find_session(id).await? else {
        return Ok(now.plus_ms(idle_ms));
    };

    if terms.compliance(&person) == Compliance::NeedsSignIn {
        return Err(session_ended().into());
    }
    Ok(terms.refreshed(&session, now, idle_ms))
}

pub(crate) async fn logout(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    write: WriteRequest<LogoutBody>,
) -> Result<Reply<SignOutResponse>, ApiError> {
    let refresh_token = write.body.refresh_token.as_deref();
    // A retry after a lost response presents a session that has already ended.
    let ended_session =
        write.has_key().then(|| caller::session_id_from_headers(&app, &headers)).flatten();
    let token_session = refresh_token.map(|token| {
        let opened = app.secrets.open_link_into(TokenPurpose::Refresh, token);
        opened.map(|(id, ..)| SessionId(id)).ok_or_else(session_ended)
    });
    let session = match token_session {
        Some(session) => session?,
        None => write.caller.session().or(ended_session).ok_or_else(|| {
            Refusal::new(
                RefusalCode::AuthMissing,
                "sign in first, or send the refresh_token of the session to end",
            )
        })?,
    };
    let write = scoped_to_session(&app, write, session).await?;
    let done = write.run(&app, async || Ok(SessionCommand::Revoke { session }.into())).await?;
    let mut response = done.reply(Json(SignOutResponse {}));
    forget_cookies(response.headers_mut());
    Ok(response)
}

/// Scopes the idempotency key to the session's owner, even if the request is unauthenticated.
async fn scoped_to_session<T>(
    app: &SharedApp,
    write: WriteRequest<T>,
    session: SessionId,
) -> Result<WriteRequest<T>, ApiError> {
    let found = app.replica.read(move |db| query::accounts::person::session(db, session)).await?;
    Ok(match found {
        Some(session) => write.of(app, session.person)?,
        None => write.without_key(),
    })
}

/// Builds the sign-in response: tokens in the body and cookies in the headers. All of them are
/// derived from the session, so a replay gets the same response for a minute and an equivalent one
/// later. `only` restricts them to one interview.
pub(crate) fn signed_in<const STATUS: u16>(
    app: &App,
    done: &WriteOutcome,
    (person, session): (&Person, &Session),
    guest_interview: Option<InterviewId>,
) -> Reply<SignInResponse, STATUS> {
    let mut response = done.reply(Json(tokens(app, (person, session), guest_interview)));
    set_session_cookies(app, response.headers_mut(), session, guest_interview);
    response
}

/// The body of that response.
pub(crate) fn tokens(
    app: &App,
    (person, session): (&Person, &Session),
    guest_interview: Option<InterviewId>,
) -> SignInResponse {
    let now = app.replica.now();
    let issued_at = session.expires_at.plus_ms(-app.login_seconds * 1_000);
    let is_recent = (0..SAME_TOKEN_MS).contains(&(now.0 - issued_at.0));
    let at = if is_recent { issued_at } else { now };
    let token = app.secrets.sign_access(
        person.id,
        (session.id, guest_interview),
        person.role,
        at,
        &app.issuer,
    );
    let refresh = (session.id.0, session.generation, guest_interview);
    SignInResponse {
        access_token: token,
        token_type: "Bearer",
        expires_in: limit::ACCESS_TOKEN_SECONDS,
        refresh_token: app.secrets.link_into(TokenPurpose::Refresh, refresh),
        person: view(person),
        has_group_account: None,
    }
}

/// An account as its owner sees it.
pub(crate) fn view(person: &Person) -> AccountResponse {
    AccountResponse {
        id: person.id,
        email: person.shown_email().clone(),
        display_name: person.display_name.clone(),
        role: person.role,
        tier: person.role.tier(),
    }
}

/// Signs in, and returns whether the password also opens an account from a join page.
async fn open_session(
    app: &SharedApp,
    write: &WriteRequest<LoginBody>,
    browser: &mut KnownBrowser,
) -> Result<(SignOn, bool), ApiError> {
    // Staff who must use single sign-on are denied, and may have the same directory password.
    let refusal = match open_local_session(app, write).await {
        Ok(Some(opened)) => return Ok(opened),
        Ok(None) => Refusal::new(RefusalCode::AuthInvalid, "wrong email address or password"),
        Err(ApiError::Refused(refusal)) if refusal.code == RefusalCode::AccessDenied => refusal,
        Err(error) => return Err(error),
    };

    let LoginBody { email, password, code, link_token, .. } = &write.body;
    let link = link_token.as_deref();
    let sign_in =
        ldap::sign_in(app, email, password, code.as_deref(), link, browser, write.agent());
    let outcome = Box::pin(sign_in).await?;
    Ok((outcome.ok_or(refusal)?, false))
}

/// The same for a local password; `None` if it opens no account.
async fn open_local_session(
    app: &SharedApp,
    write: &WriteRequest<LoginBody>,
) -> Result<Option<(SignOn, bool)>, ApiError> {
    let body = &write.body;
    let mut accounts = accounts_for(app, &body.email, &body.password).await?;
    accounts.retain(|person| !person.disabled);
    let person = if body.group_account { accounts.last() } else { accounts.first() };
    let Some(person) = person else { return Ok(None) };
    if ldap::check_now(app, person.id).await? {
        return Ok(None);
    }

    // Only a browser sends `keep_signed_in`, and a script could not follow the offer.
    if body.keep_signed_in.is_some()
        && let Some(offer) =
            Box::pin(ldap::offer_link(app, person, &body.password, write.agent())).await?
    {
        return Ok(Some((offer, false)));
    }

    let proof = Proof::Password(body.code.as_deref());
    let command = session::start(app, person.id, proof, write.agent()).await?.stage(&write.staged);
    let done = write.run(app, async || Ok(command)).await?;
    let CommandOutcome::SignedIn { person, session } = done.outcome else {
        return Err(session_ended().into());
    };
    Ok(Some((SignOn::Session(person, session), accounts.len() > 1 && !body.group_account)))
}

/// The accounts with this address and password: its owner's, then those from a join page.
pub(crate) async fn accounts_for(
    app: &SharedApp,
    email: &str,
    password: &str,
) -> Result<Vec<Person>, ApiError> {
    let email = email.trim().to_lowercase();
    let read = move |db: &query::Connection| {
        let normal = Email::normalize(&email);
        // The first release stored addresses with their invisible characters.
        let owner = match query::accounts::person::by_email(db, &email)? {
            None if !email.is_ascii() => query::accounts::person::by_email(db, &normal)?,
            found => found,
        };
        Ok((query::accounts::person::by_sign_in_email(db, &normal)?, owner))
    };
    let (typed, owner) = app.replica.read(read).await?;
    let password = account_security::bounded_password(password);
    let (owner, hash) = owner.map_or((None, None), |(person, hash)| (Some(person), hash));
    // Hash even if the account does not exist, so that timing does not reveal it.
    let is_correct = app.passwords.verify(password.clone(), hash).await?;
    let mut matches = Vec::from_iter(owner.filter(|_| is_correct));
    for (person, hash) in typed {
        if app.passwords.verify(password.clone(), hash).await? {
            matches.push(person);
        }
    }
    Ok(matches)
}

/// The response to a command that opened a session.
pub(crate) fn sign_in_reply(
    app: &App,
    done: WriteOutcome,
    guest_interview: Option<InterviewId>,
) -> Result<Reply<SignInResponse>, ApiError> {
    match &done.outcome {
        CommandOutcome::SignedIn { person, session } => {
            Ok(signed_in(app, &done, (person, session), guest_interview))
        }
        _ => Err(session_ended().into()),
    }
}

fn session_ended() -> Refusal {
    Refusal::new(RefusalCode::AuthInvalid, "this session has ended; sign in again")
}
