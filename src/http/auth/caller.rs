//! Authenticates the caller of a request and checks the route's permission.

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method};
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_domain::accounts::person::{Person, Session};
use greenroom_domain::accounts::sign_in_policy::Compliance;
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::operations::rate_policy::{RateClass, RateTier};
use greenroom_domain::permission::{self, AccessRequest, Permission};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::time::Time;
use greenroom_runtime::pool::{ClientNetwork, RequesterId};
use greenroom_services::app::{App, SharedApp};
use greenroom_store::query::accounts::tokens_and_keys::ApiToken;
use greenroom_store::{Fault, query};

use super::credentials::{bearer, cookie, is_json_content};
use super::{external_identity, guest_session};
use crate::error::ApiError;
use crate::middleware::versions::Versioning;
use crate::router::access::Audit;

/// The browser's session cookie.
pub const SESSION_COOKIE: &str = "greenroom_session";

/// The cookie that a page repeats in [`CSRF_HEADER`].
pub const CSRF_COOKIE: &str = "csrf";

const CSRF_HEADER: &str = "x-csrf-token";

/// The prefix of API tokens, so that people and secret scanners recognise them.
pub const API_TOKEN_PREFIX: &str = "grt_";

/// The authenticated identity behind a request.
#[derive(Clone, Debug)]
pub enum Caller {
    /// No credentials.
    Anonymous,
    /// A person and the credential that they presented.
    Person(Box<Person>, CallerCredential),
    /// A local process with access to the Unix socket in the data directory.
    Operator,
}

/// How a person authenticated.
#[derive(Clone, Debug)]
pub enum CallerCredential {
    /// A regular session.
    Login(Session),
    /// A guest session, limited to one interview.
    Visit(Session, InterviewId),
    /// An API token, which is also a session.
    Token(Session, ApiToken),
    /// A token from an external issuer, with its expiry.
    Outside(Option<Time>),
}

/// The guard's settings for one route.
#[derive(Clone)]
pub(crate) struct GuardConfig {
    pub(crate) app: SharedApp,
    pub(crate) permission: Permission,
    /// Whether the route is available before setup.
    pub(crate) before_setup: bool,
    /// Whether it is available below the oldest schema version that a node serves.
    pub(crate) before_upgrade: bool,
    /// The schema version that the route needs.
    pub(crate) since: Option<u32>,
    /// Whether API tokens are refused.
    pub(crate) in_person: bool,
    /// Whether the credentials are in the body, so that cookies are ignored.
    pub(crate) has_own_credentials: bool,
    /// Whether a form of another site may post to the route.
    pub(crate) cross_site: bool,
    /// The rate limit class.
    pub(crate) class: Option<RateClass>,
    /// Whether the route may use the pools' reserved capacity.
    pub(crate) vital: bool,
    /// The body size limit.
    pub(crate) body_bytes_max: usize,
    /// How the route prevents stale saves.
    pub(crate) versioning: Option<Versioning>,
    /// Whether the route is audited.
    pub(crate) audit: Audit,
    /// Whether the route is a DELETE that responds without a body.
    pub(crate) is_plain_delete: bool,
}

impl Caller {
    /// The caller's account, or a refusal if there is none.
    pub fn person(&self) -> Result<&Person, Refusal> {
        match self {
            Caller::Person(person, _) => Ok(person),
            Caller::Anonymous => Err(missing()),
            Caller::Operator => Err(Refusal::denied(
                "the operator socket has no account; use --url with a person's --token",
            )),
        }
    }

    /// The account's id, if there is one.
    pub fn person_id(&self) -> Option<PersonId> {
        match self {
            Caller::Person(person, _) => Some(person.id),
            _ => None,
        }
    }

    /// The session, if there is one.
    pub fn session(&self) -> Option<SessionId> {
        match self {
            Caller::Person(
                _,
                CallerCredential::Login(session)
                | CallerCredential::Visit(session, _)
                | CallerCredential::Token(session, _),
            ) => Some(session.id),
            _ => None,
        }
    }

    /// The interview that a guest session is limited to.
    pub fn guest_interview(&self) -> Option<InterviewId> {
        match self {
            Caller::Person(_, CallerCredential::Visit(_, interview)) => Some(*interview),
            _ => None,
        }
    }

    /// The session, if it was opened with a link to one interview.
    pub fn guest_session(&self) -> Option<SessionId> {
        self.guest_interview().and(self.session())
    }

    /// The session, if it is an API token's.
    pub fn api_token(&self) -> Option<SessionId> {
        match self {
            Caller::Person(_, CallerCredential::Token(session, _)) => Some(session.id),
            _ => None,
        }
    }

    /// The expiry of an external token, which has no session.
    pub fn ends_at(&self) -> Option<Time> {
        match self {
            Caller::Person(_, CallerCredential::Outside(until)) => *until,
            _ => None,
        }
    }

    /// Refuses API tokens, for actions that would escalate their privileges.
    pub fn in_person(&self) -> Result<(), Refusal> {
        match self {
            Caller::Person(_, CallerCredential::Token(..)) => {
                Err(Refusal::denied("an API token cannot do this; sign in with your account"))
            }
            _ => Ok(()),
        }
    }

    /// The scope of the caller's idempotency keys. For anonymous callers the handler sets it, so
    /// that the keys of two clients cannot collide.
    pub fn scope(&self) -> Option<String> {
        match self {
            // An account keeps its keys while it acts as its applicant's record.
            Caller::Person(_, CallerCredential::Login(own) | CallerCredential::Token(own, _)) => {
                Some(scope_of(own.person))
            }
            Caller::Person(person, _) => Some(scope_of(person.id)),
            Caller::Operator => Some("operator".to_owned()),
            Caller::Anonymous => None,
        }
    }
}

/// The scope of a person's idempotency keys. Erasure uses it to find them.
pub(crate) fn scope_of(person: PersonId) -> String {
    format!("person:{person}")
}

impl FromRequestParts<SharedApp> for Caller {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _app: &SharedApp) -> Result<Caller, ApiError> {
        // Set by the guard. A route without a guard has no caller and fails closed.
        parts.extensions.get::<Caller>().cloned().ok_or_else(|| missing().into())
    }
}

/// The rate limit key and tier of a request. Anonymous callers are counted by address.
pub(crate) fn rate_limit_key(
    caller: Option<&Caller>,
    from: ClientNetwork,
) -> (RequesterId, RateTier) {
    match caller {
        Some(Caller::Person(person, _)) => {
            (RequesterId::Person(person.id), RateTier::of(person.role))
        }
        Some(Caller::Operator) => (RequesterId::Operator, RateTier::Service),
        Some(Caller::Anonymous) | None => (RequesterId::Address(from), RateTier::Anonymous),
    }
}

/// Refuses routes that are not available before setup.
pub(crate) async fn require_setup(config: &GuardConfig, operator: bool) -> Result<(), ApiError> {
    // The operator may form a cluster before setup.
    let early = config.before_setup && (config.permission == Permission::Public || operator);
    if !early && !config.app.check_set_up().await? {
        return Err(setup_needed().into());
    }
    Ok(())
}

/// Checks CSRF protection, token restrictions and the route's permission.
pub(crate) fn admit(
    config: &GuardConfig,
    method: &Method,
    headers: &HeaderMap,
    (caller, with_cookie): (Caller, bool),
) -> Result<Caller, ApiError> {
    if matches!(caller, Caller::Operator) {
        return Ok(caller);
    }
    let caller = match with_cookie && !is_safe(method) {
        true if config.cross_site => Caller::Anonymous,
        // Ignore an existing session. This is safe because a cross-site form cannot send JSON.
        true if config.has_own_credentials && is_json_content(headers) == Some(true) => {
            Caller::Anonymous
        }
        true => check_csrf(&config.app, &caller, headers).map(|()| caller)?,
        false => caller,
    };
    let role = match &caller {
        Caller::Person(person, _) => Some(person.role),
        _ => None,
    };
    let actor = permission::Actor {
        role,
        visits: caller.guest_interview().is_some(),
        ..permission::Actor::default()
    };
    if config.in_person {
        caller.in_person()?;
    }
    if let Caller::Person(_, CallerCredential::Token(_, token)) = &caller
        && token.read_only
        && !is_safe(method)
    {
        return Err(Refusal::denied("this API token is read-only").into());
    }
    match (permission::may(actor, AccessRequest::In(config.permission)), &caller) {
        (Ok(()), _) => Ok(caller),
        (Err(_), Caller::Anonymous) => Err(missing().into()),
        (Err(refusal), _) => Err(refusal.into()),
    }
}

/// Authenticates a request. The flag is true if the credential was a cookie.
pub(crate) async fn identify(
    app: &SharedApp,
    headers: &HeaderMap,
    permission: Permission,
) -> Result<(Caller, bool), ApiError> {
    let is_public = permission == Permission::Public;
    let found = if let Some(token) = bearer(headers) {
        if let Some(link) = token.strip_prefix(API_TOKEN_PREFIX) {
            return match api_token_caller(app, link).await? {
                Some(caller) => Ok((caller, false)),
                None if is_public => Ok((Caller::Anonymous, false)),
                None => Err(invalid_api_token().into()),
            };
        }
        // An external token can create or change an account, which needs a served schema.
        let external = if app.replica.is_serving().await? {
            external_identity::person(app, token, !is_public).await
        } else {
            Ok(None)
        };
        match external {
            Ok(Some((person, until))) => {
                return Ok((
                    Caller::Person(Box::new(person), CallerCredential::Outside(until)),
                    false,
                ));
            }
            Ok(None) => {}
            Err(ApiError::Refused(_)) if is_public => return Ok((Caller::Anonymous, false)),
            Err(error) => return Err(error),
        }
        app.refresh_keys().await?;
        match app.secrets.verify_access(token, app.replica.now(), &app.issuer) {
            Ok(claims) => Some((claims.sid, claims.interview, false)),
            // Stale credentials must not block public routes.
            Err(_) if is_public => None,
            Err(refusal) => return Err(refusal.into()),
        }
    } else if let Some(cookie) = cookie(headers, SESSION_COOKIE) {
        let opened = app.secrets.open_link_into(TokenPurpose::Cookie, cookie);
        opened.map(|(id, _, interview)| (SessionId(id), interview, true))
    } else {
        None
    };
    let Some((session_id, interview, with_cookie)) = found else {
        return Ok((Caller::Anonymous, false));
    };
    let credential = match (login(app, session_id).await?, interview) {
        (Some((person, session)), None) => Some((person, CallerCredential::Login(session))),
        (Some((person, session)), Some(guest_interview))
            if guest_session::is_valid(app, &person, guest_interview).await? =>
        {
            Some((person, CallerCredential::Visit(session, guest_interview)))
        }
        _ => None,
    };
    match credential {
        Some((person, credential)) => {
            Ok((Caller::Person(Box::new(person), credential), with_cookie))
        }
        None if is_public => Ok((Caller::Anonymous, false)),
        None => {
            Err(Refusal::new(RefusalCode::AuthExpired, "your session has ended; sign in again")
                .into())
        }
    }
}

/// The caller for an API token, if the token is valid.
async fn api_token_caller(app: &SharedApp, link: &str) -> Result<Option<Caller>, Fault> {
    let Some((id, _)) = app.secrets.open_link(TokenPurpose::ApiToken, link) else {
        return Ok(None);
    };
    let session = SessionId(id);
    let Some((person, session)) = login(app, session).await? else { return Ok(None) };
    let id = session.id;
    let token = app.replica.read(move |db| query::accounts::tokens_and_keys::token(db, id)).await?;
    if let Some(token) = &token {
        app.token_usage.note(token, app.replica.now());
    }
    Ok(token.map(|token| Caller::Person(Box::new(person), CallerCredential::Token(session, token))))
}

fn invalid_api_token() -> Refusal {
    let detail = "this API token is invalid, expired or revoked; create a new one or ask an admin";
    Refusal::new(RefusalCode::AuthInvalid, detail)
}

/// The session named by a request's access token or cookie, even if it has ended.
pub fn session_id_from_headers(app: &App, headers: &HeaderMap) -> Option<SessionId> {
    if let Some(token) = bearer(headers) {
        let claims = app.secrets.verify_access(token, app.replica.now(), &app.issuer);
        return claims.ok().map(|claims| claims.sid);
    }
    let opened = app.secrets.open_link_into(TokenPurpose::Cookie, cookie(headers, SESSION_COOKIE)?);
    opened.map(|(id, ..)| SessionId(id))
}

/// Loads a session and its person, if the session is valid and the account enabled.
pub async fn login(
    app: &SharedApp,
    session: SessionId,
) -> Result<Option<(Person, Session)>, Fault> {
    let now = app.replica.now();
    let found = app.replica.find_session(session).await?;
    let Some((person, session, terms)) = found else { return Ok(None) };

    let is_valid = !person.disabled
        && session.revoked_at.is_none()
        && session.expires_at > now
        && terms.is_none_or(|terms| terms.compliance(&person) != Compliance::NeedsSignIn);
    Ok(is_valid.then_some((person, session)))
}

fn check_csrf(app: &SharedApp, caller: &Caller, headers: &HeaderMap) -> Result<(), Refusal> {
    let Some(session) = caller.session() else { return Ok(()) };
    let sent = headers.get(CSRF_HEADER).and_then(|value| value.to_str().ok());
    let same = sent.is_some() && sent == cookie(headers, CSRF_COOKIE);
    let claims = sent.and_then(|token| app.secrets.open_link(TokenPurpose::Csrf, token));
    if same && claims.is_some_and(|(id, _)| id == session.0) {
        return Ok(());
    }
    Err(Refusal::denied(
        "the X-CSRF-Token header does not match this session's csrf cookie; reload the page",
    ))
}

fn is_safe(method: &Method) -> bool {
    matches!(*method, Method::GET | Method::HEAD | Method::OPTIONS)
}

/// The refusal that most routes return before setup.
pub fn setup_needed() -> Refusal {
    Refusal::new(
        RefusalCode::SetupNeeded,
        "this node is not set up yet; open the setup link that it printed, or run `greenroom \
         setup`",
    )
}

fn missing() -> Refusal {
    Refusal::new(RefusalCode::AuthMissing, "sign in first, or send a bearer token")
}
