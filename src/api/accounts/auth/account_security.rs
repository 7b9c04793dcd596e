//! Handlers for the caller's sessions, password and second factor (TOTP).

use axum::Json;
use axum::extract::{Query, State};
use axum::http::Extensions;
use greenroom_auth::cluster_secrets::hash_token;
use greenroom_auth::password::check_strength;
use greenroom_auth::rate_limiter::{AuthAttempt, ClientNetwork};
use greenroom_auth::totp;
use greenroom_domain::accounts::person::{Person, Session};
use greenroom_domain::accounts::sign_in_method::SignInMethodCommand;
use greenroom_domain::command::{AccountCommand, SessionCommand};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{PersonId, SessionId};
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::auth::session_terms;
use greenroom_http::connection::client_ip;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_http::middleware::rate_limit;
use greenroom_http::router::reply::{Created, NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A new password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PasswordBody {
    current_password: String,
    new_password: String,
}

/// The caller's password, to confirm a sensitive action.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ProofBody {
    password: String,
}

/// A code from the authenticator app.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CodeBody {
    code: String,
}

/// An active session.
#[derive(Serialize, ToSchema)]
pub(crate) struct SessionResponse {
    id: SessionId,
    created_at: Time,
    expires_at: Time,
    /// Whether this request used it.
    current: bool,
    /// The browser that signed in, such as `Firefox`. Null if it is not known.
    #[schema(required)]
    browser: Option<String>,
    /// Its kind of device or operating system, such as `iPhone` or `Windows`. Null if not known.
    #[schema(required)]
    device: Option<String>,
}

/// A new secret for an authenticator app.
#[derive(Serialize, ToSchema)]
pub(crate) struct TotpSetupResponse {
    secret: String,
    /// The `otpauth://` URI, for a QR code.
    uri: String,
}

/// Single-use recovery codes. They are shown only once.
#[derive(Serialize, ToSchema)]
pub(crate) struct RecoveryCodesResponse {
    recovery_codes: Vec<String>,
}

/// Lists the caller's active sessions, without API tokens.
pub(crate) async fn sessions(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<SessionResponse>>, ApiError> {
    let current = caller.session();
    let sessions = signed_in(&app, caller.person()?.id).await?;
    let read = move |db: &query::Connection| {
        let mut items = Vec::new();
        for session in &sessions {
            let agent = query::accounts::user_agent::of(db, session.id)?;
            items.push(SessionResponse {
                id: session.id,
                created_at: session.created_at,
                expires_at: session.expires_at,
                current: Some(session.id) == current,
                browser: agent.browser,
                device: agent.device,
            });
        }
        Ok(items)
    };
    let items = app.replica.read(read).await?;
    Ok(Json(paging.paginate(items)?))
}

/// A person's active sessions, without those that stand for API tokens.
async fn signed_in(app: &SharedApp, person: PersonId) -> Result<Vec<Session>, Fault> {
    let now = app.replica.now();
    let read = move |db: &query::Connection| {
        let tokens = query::accounts::tokens_and_keys::tokens(db, person, now)?;
        let mut sessions = query::accounts::person::sessions(db, person, now, query::ALL)?;
        sessions.retain(|session| !tokens.iter().any(|token| token.session == session.id));
        Ok(sessions)
    };
    app.replica.read(read).await
}

/// Ends one of the caller's sessions.
pub(crate) async fn end_session(
    State(app): State<SharedApp>,
    Id(session): Id<SessionId>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let person = write.caller.person()?.id;
    let found = app.replica.read(move |db| query::accounts::person::session(db, session)).await?;
    let own = found.is_some_and(|found| found.person == person && found.revoked_at.is_none());
    if !own {
        return Err(Refusal::not_found("login").into());
    }
    let done = write.run(&app, async || Ok(SessionCommand::Revoke { session }.into())).await?;
    Ok(done.no_content())
}

/// Ends all of the caller's sessions except the current one. API tokens stay.
pub(crate) async fn end_others(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let (person, current) = (write.caller.person()?.id, write.caller.session());
    loop {
        let all = signed_in(&app, person).await?;
        let others: Vec<_> = all.iter().filter(|other| Some(other.id) != current).collect();
        if others.is_empty() {
            return Ok(NoContent::default());
        }
        for other in others {
            write.prepare(&app, SessionCommand::Revoke { session: other.id }.into()).await?;
        }
    }
}

/// Changes the password and ends all other sessions.
pub(crate) async fn change_password(
    State(app): State<SharedApp>,
    extensions: Extensions,
    write: WriteRequest<PasswordBody>,
) -> Result<NoContent, ApiError> {
    let person = write.caller.person()?.clone();
    let new = &write.body.new_password;
    // Replays count as attempts too: an idempotency match would confirm a guessed password.
    let attempt = count_attempt(&app, &extensions, &person)?;
    let command = async || {
        let current = &write.body.current_password;
        verify_password(&app, &person, current, "current_password").await?;
        let strength = check_strength(new, person.shown_email().as_str(), &[&person.display_name]);
        strength.map_err(|error| error.about("new_password"))?;
        let password_hash = app.passwords.hash(new.clone()).await?;
        let keep = write.caller.session();
        Ok(AccountCommand::ChangePassword { person: person.id, password_hash, keep }.into())
    };
    let done = write.run(&app, command).await?;
    app.limiter.succeeded(attempt);
    Ok(done.no_content())
}

/// Creates a TOTP secret. It takes effect once a correct code confirms it.
pub(crate) async fn begin_totp(
    State(app): State<SharedApp>,
    extensions: Extensions,
    write: WriteRequest<ProofBody>,
) -> Result<Created<TotpSetupResponse>, ApiError> {
    let person = write.caller.person()?.clone();
    verify_password_limited(&app, &extensions, &person, &write.body.password, "password").await?;
    // A retry gets a new secret, because secrets are never stored in idempotency records.
    let write = write.without_key();
    let secret = totp::secret().map_err(|e| Fault::new("cannot generate a TOTP secret", e))?;
    let organisation = app.replica.read(query::operations::cluster::identity).await?;
    let organisation = organisation.and_then(|identity| identity.organisation);
    let organisation = organisation.unwrap_or_else(|| "Greenroom".to_owned());
    let uri = totp::uri(&secret, &organisation, person.shown_email().as_str());
    let begin = AccountCommand::BeginTotp { person: person.id, secret: secret.clone() }.into();
    let done = write.run(&app, async || Ok(begin)).await?;
    Ok(done.reply(Json(TotpSetupResponse { secret, uri })))
}

/// Confirms the TOTP secret with a code and returns recovery codes.
pub(crate) async fn confirm_totp(
    State(app): State<SharedApp>,
    extensions: Extensions,
    write: WriteRequest<CodeBody>,
) -> Result<Reply<RecoveryCodesResponse>, ApiError> {
    let person = write.caller.person()?.clone();
    let attempt = count_attempt(&app, &extensions, &person)?;
    let write = write.without_key();
    let id = person.id;
    let enrollment = app.replica.read(move |db| query::accounts::totp::of(db, id)).await?;
    let enrollment = enrollment.filter(|enrollment| !enrollment.confirmed);
    let enrollment = enrollment.ok_or_else(|| Refusal::conflict("set up a second factor first"))?;
    let step = totp::step_by(&enrollment.secret, &write.body.code, app.replica.clocks());
    let detail = "this code is wrong or has expired; check the clock of your device";
    let step = step.ok_or_else(|| Refusal::field("code", detail).with_key(ErrorKey::CodeWrong))?;
    let codes =
        totp::recovery_codes().map_err(|e| Fault::new("cannot generate recovery codes", e))?;
    let recovery = codes.iter().map(|code| hash_token(&totp::plain(code))).collect();
    let confirm = AccountCommand::ConfirmTotp { person: id, step, recovery }.into();

    let session = write.caller.session();
    if let Some((session, terms)) = session.zip(session_terms::find(&app, session).await?) {
        let method = terms.method;
        let proof = SessionCommand::RecordProof { session, method, used_factor: true };
        write.staged.after([proof.into()]);
    }

    let done = write.run(&app, async || Ok(confirm)).await?;
    app.limiter.succeeded(attempt);
    Ok(done.reply(Json(RecoveryCodesResponse { recovery_codes: codes })))
}

/// Removes the caller's second factor.
pub(crate) async fn remove_totp(
    State(app): State<SharedApp>,
    extensions: Extensions,
    write: WriteRequest<ProofBody>,
) -> Result<NoContent, ApiError> {
    let person = write.caller.person()?.clone();
    verify_password_limited(&app, &extensions, &person, &write.body.password, "password").await?;
    let done = write
        .run(&app, async || Ok(AccountCommand::RemoveTotp { person: person.id }.into()))
        .await?;
    Ok(done.no_content())
}

/// Lets an admin remove the second factor of a person who lost their device and recovery codes.
pub(crate) async fn reset_totp(
    State(app): State<SharedApp>,
    Id(person): Id<PersonId>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let command =
        SignInMethodCommand::ResetSecondFactor { person, keep: write.caller.session() }.into();
    Ok(write.run(&app, async || Ok(command)).await?.no_content())
}

/// Verifies the person's password. Failures count against the same limit as failed sign-ins.
pub(crate) async fn verify_password_limited(
    app: &SharedApp,
    extensions: &Extensions,
    person: &Person,
    password: &str,
    field: &str,
) -> Result<(), ApiError> {
    let attempt = count_attempt(app, extensions, person)?;
    if let Err(wrong) = verify_password(app, person, password, field).await
        && !super::ldap::confirms(app, person.id, password).await?
    {
        return Err(wrong);
    }
    app.limiter.succeeded(attempt);
    Ok(())
}

async fn verify_password(
    app: &SharedApp,
    person: &Person,
    password: &str,
    field: &str,
) -> Result<(), ApiError> {
    let email = person.email.as_str().to_owned();
    let found = app.replica.read(move |db| query::accounts::person::by_email(db, &email)).await?;
    let hash = found.and_then(|(_, hash)| hash);
    if !app.passwords.verify(bounded_password(password), hash).await? {
        let detail = "this is not the password of this account";
        return Err(Refusal::field(field, detail).with_key(ErrorKey::PasswordWrong).into());
    }
    Ok(())
}

fn count_attempt(
    app: &SharedApp,
    extensions: &Extensions,
    person: &Person,
) -> Result<AuthAttempt, ApiError> {
    let from = ClientNetwork::of(client_ip::of(extensions));
    let attempt = AuthAttempt::password(from, person.email.as_str());
    rate_limit::attempt(app, attempt)?;
    Ok(attempt)
}

/// Replaces an overlong password with an empty one: no stored password is that long.
pub(crate) fn bounded_password(password: &str) -> String {
    if password.len() > limit::PASSWORD_BYTES_MAX { String::new() } else { password.to_owned() }
}
