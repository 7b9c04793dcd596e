//! "Forgot password", and the emailed link that sets a new one.
//!
//! **Invariant:** the response to a request is the same for every address, and does not wait for
//! anything that depends on it. A request changes no password, session or earlier link.

use axum::Json;
use axum::extract::State;
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_auth::password::check_strength;
use greenroom_auth::rate_limiter::AuthAttempt;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::mail::MailCommand;
use greenroom_domain::person::Person;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::schema_version::BOOKING;
use greenroom_domain::text_validation::Email;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::{App, SharedApp};
use greenroom_services::notify::emails::is_link_valid;
use greenroom_store::Fault;
use greenroom_store::query::mail::accounts::may_request_reset;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;
use utoipa::ToSchema;

use crate::auth::account_security::open_session_command;
use crate::auth::sign_in::{SignInResponse, new_session, signed_in};

/// The requests that are handled in the background at once. Each takes a few milliseconds.
static PENDING: Semaphore = Semaphore::const_new(256);

/// The email address of an account.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ForgotPasswordBody {
    email: String,
}

/// The same for every address.
#[derive(Serialize, ToSchema)]
pub(crate) struct ForgotPasswordResponse {
    /// False if email is off, so that only an admin can help.
    sends_mail: bool,
}

/// The token of a reset link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResetLinkBody {
    token: String,
}

/// The account that a reset link belongs to.
#[derive(Serialize, ToSchema)]
pub(crate) struct ResetLinkResponse {
    email: Email,
    display_name: String,
    /// Whether the account has a second factor.
    needs_code: bool,
}

/// A new password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResetPasswordBody {
    token: String,
    password: String,
    /// The code of the second factor, or a recovery code.
    #[serde(default)]
    code: Option<String>,
}

pub(crate) async fn forgot(
    State(app): State<SharedApp>,
    write: WriteRequest<ForgotPasswordBody>,
) -> Result<Reply<ForgotPasswordResponse, 202>, ApiError> {
    let email = Email::new("email", &write.body.email)?;
    let sends_mail = app.post.sends_mail() && app.has_schema(BOOKING).await?;
    if sends_mail {
        let permit = PENDING.try_acquire().map_err(|_| {
            Refusal::new(RefusalCode::RateLimited, "too many reset requests; try again in a minute")
        })?;
        tokio::spawn(async move {
            if let Err(fault) = queue_email(&app, email).await {
                tracing::error!(%fault, "cannot queue a password reset");
            }
            drop(permit);
        });
    }
    Ok(Reply::new(ForgotPasswordResponse { sends_mail }))
}

/// Checks the limits first, so that requests beyond them write nothing to the log.
async fn queue_email(app: &App, email: Email) -> Result<(), Fault> {
    let now = app.replica.now();
    let read = move |db: &Connection| {
        let mut accounts = query::person::by_sign_in_email(db, email.as_str())?;
        accounts.extend(query::person::by_email(db, email.as_str())?);
        let mut ids = Vec::new();
        for (person, _) in accounts {
            if !person.is_unconfirmed() && may_request_reset(db, &person, now)? {
                ids.push(person.id);
            }
        }
        Ok(ids)
    };
    for person in app.replica.read(read).await? {
        let command = MailCommand::ForgotPassword { person }.into();
        match app.replica.propose_command(Envelope::own(app.replica.now(), command)).await {
            Ok(CommandOutcome::Refused { refusal }) => return Err(Fault::plain(refusal.detail)),
            Ok(_) => {}
            Err(unavailable) => return Err(Fault::plain(unavailable.to_string())),
        }
    }
    Ok(())
}

pub(crate) async fn check(
    State(app): State<SharedApp>,
    request: WriteRequest<ResetLinkBody>,
) -> Result<Json<ResetLinkResponse>, ApiError> {
    let account = resolve(&app, &request.body.token).await?;
    let email = account.shown_email().clone();
    let Person { id, display_name, .. } = account;
    let factor = app.replica.read(move |db| query::totp::of(db, id)).await?;
    let needs_code = factor.is_some_and(|factor| factor.confirmed);
    Ok(Json(ResetLinkResponse { email, display_name, needs_code }))
}

/// Sets the password and signs in, in one batch: a wrong second factor leaves the account as it is.
pub(crate) async fn reset(
    State(app): State<SharedApp>,
    write: WriteRequest<ResetPasswordBody>,
) -> Result<Reply<SignInResponse>, ApiError> {
    let write = write.without_key();
    let body = &write.body;
    let account = resolve(&app, &body.token).await?;
    check_strength(&body.password, account.shown_email().as_str(), &[&account.display_name])?;
    let session = new_session(&app, account.id);
    let sign_in = open_session_command(&app, session, body.code.as_deref()).await?;
    let reset = MailCommand::ResetPassword {
        person: account.id,
        generation: account.invite_generation,
        password_hash: app.passwords.hash(body.password.clone()).await?,
    };
    write.staged.before(reset.into());
    let done = write.run(&app, async || Ok(sign_in)).await?;
    let CommandOutcome::SignedIn { person, session } = &done.outcome else {
        return Err(invalid_link().into());
    };
    app.limiter.succeeded(AuthAttempt::Code(person.id));
    Ok(signed_in(&app, &done, (person, session), None))
}

/// The account of a valid link. The token names the email in which it was sent.
async fn resolve(app: &App, token: &str) -> Result<Person, ApiError> {
    let opened = app.secrets.open_link(TokenPurpose::PasswordReset, token);
    let (id, _) = opened.ok_or_else(invalid_link)?;
    let now = app.replica.now();
    let read = move |db: &Connection| {
        let Some(logged) = query::mail::by_id(db, id)? else { return Ok(None) };
        let person = query::person::by_id(db, logged.email.to)?;
        Ok(person.filter(|person| is_link_valid(&logged, person, now)))
    };
    Ok(app.replica.read(read).await?.ok_or_else(invalid_link)?)
}

fn invalid_link() -> Refusal {
    let detail = "this link was used or has expired; request a new one on the sign-in page";
    Refusal::new(RefusalCode::NotFound, detail)
}
