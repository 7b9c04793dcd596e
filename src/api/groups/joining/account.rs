//! The public join page: looks up a link, and creates an account in its group.
//!
//! **Invariant:** without that account's password or a personal invitation, neither the response
//! nor the work depends on whether an address outside the group belongs to a candidate or to staff.

use std::sync::LazyLock;

use axum::Json;
use axum::extract::State;
use axum::http::{Extensions, HeaderMap};
use greenroom_auth::password::check_strength;
use greenroom_auth::rate_limiter::applications::with_plain_domain;
use greenroom_auth::rate_limiter::{AuthAttempt, ClientNetwork};
use greenroom_cluster::fresh;
use greenroom_domain::command::CommandOutcome;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::joining::{Invitee, JoiningCommand, Registration};
use greenroom_domain::id::PersonId;
use greenroom_domain::language::LocaleCommand;
use greenroom_domain::limit::pools;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::{self, Email};
use greenroom_http::connection::{client_ip, info};
use greenroom_http::error::ApiError;
use greenroom_http::middleware::rate_limit;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::{WriteOutcome, WriteRequest};
use greenroom_runtime::pool::Pool;
use greenroom_services::app::SharedApp;
use greenroom_services::email_content::organisation;
use greenroom_services::notify::reminders::sync_email_setting;
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::admission::Admission;
use crate::accounts::auth::cookies::remember_member;
use crate::accounts::auth::ldap;
use crate::accounts::auth::session::{self, Proof};
use crate::accounts::auth::sign_in::{SignInResponse, accounts_for, signed_in};

static JOINS: LazyLock<Pool> = LazyLock::new(|| Pool::new(pools::JOINS));

/// The token of a join link, to look it up.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct JoinCheckBody {
    token: String,
}

/// What the holder of a join link may know of its group.
#[derive(Serialize, ToSchema)]
pub(crate) struct JoinCheckResponse {
    organisation: String,
    /// The group's name.
    name: String,
    /// The email domains that may join; empty for all.
    domains: Vec<String>,
    state: JoinLinkState,
    /// True if the link has created an account for each seat, so that only others can join.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    link_used_up: bool,
    /// Set for a personal invitation.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    invitee: Option<JoinInvitee>,
}

/// The person to whom an invitation was emailed. Only their address can use it.
#[derive(Serialize, ToSchema)]
pub(crate) struct JoinInvitee {
    name: String,
    email: Email,
    /// If so, they must join with that account.
    has_account: bool,
}

/// Whether a group admits people.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum JoinLinkState {
    Open,
    Full,
    Archived,
}

/// A new member. If an account has this address and password, that account joins.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct JoinAccountBody {
    token: String,
    display_name: String,
    email: String,
    password: String,
    /// What to do if a member has the address with another password: `true` creates a separate
    /// account, and `false` returns 409. By default, the group's link returns 409 for the same name.
    #[serde(default)]
    separate_account: Option<bool>,
}

pub(crate) async fn check(
    State(app): State<SharedApp>,
    request: WriteRequest<JoinCheckBody>,
) -> Result<Json<JoinCheckResponse>, ApiError> {
    let Admission { group, invitee, has_account } =
        Admission::open(&app, &request.body.token).await?;
    let id = group.id;
    let read =
        move |db: &query::Connection| Ok((query::groups::member_count(db, id)?, organisation(db)?));
    let (members, organisation) = app.replica.read(read).await?;

    let state = match (group.archived_at, group.check_seat(members)) {
        (Some(_), _) => JoinLinkState::Archived,
        (None, Err(_)) => JoinLinkState::Full,
        (None, Ok(())) => JoinLinkState::Open,
    };
    Ok(Json(JoinCheckResponse {
        organisation,
        state,
        link_used_up: invitee.is_none() && group.is_link_used_up(),
        invitee: invitee.map(|Invitee { name, email, .. }| JoinInvitee {
            name,
            email,
            has_account,
        }),
        name: group.name,
        domains: group.domains,
    }))
}

pub(crate) async fn create(
    State(app): State<SharedApp>,
    extensions: Extensions,
    headers: HeaderMap,
    write: WriteRequest<JoinAccountBody>,
) -> Result<Reply<SignInResponse>, ApiError> {
    let write = write.without_key();
    let admission = Admission::open(&app, &write.body.token).await?;
    admission.group.check_active()?;
    let (display_name, email) = validate(&write.body)?;
    admission.group.check_address(&email)?;
    if let Some(invitee) = &admission.invitee {
        invitee.check_address(&email)?;
    }

    let _turn = JOINS.acquire().await.map_err(Fault::busy)?;
    // The form tests a password, so it shares the limits of signing in.
    let from = ClientNetwork::of(client_ip::of(&extensions));
    let visitor = ClientNetwork::of(info::rate_limit_address(&extensions));
    let attempts = [AuthAttempt::password(visitor, email.as_str()), AuthAttempt::AnyPassword(from)];
    for attempt in attempts {
        rate_limit::attempt(&app, attempt)?;
    }

    let known = own_account(&app, &admission, &email, &write.body.password).await?;
    let done = if let Some(person) = known {
        join(&app, &write, &admission, person).await?
    } else {
        let person = PersonId(fresh());
        let password_hash = app.passwords.hash(write.body.password.clone()).await?;
        let form = Registration {
            person,
            group: admission.group.id,
            display_name,
            email,
            password_hash,
            is_invited: admission.invitee.is_some(),
            is_separate: write.body.separate_account,
        };
        write.staged.before(JoiningCommand::Register { form: Box::new(form) }.into());
        // The confirmation email may be sent before the web app has reported its language.
        let language = crate::language::of_reader(&app, &write.caller, &headers).await?;
        let language = language.code().to_owned();
        write.staged.before(LocaleCommand::ReportBrowser { person, language }.into());
        sync_email_setting(&app).await?;
        rate_limit::new_account(&app, from)?;
        let joined = join(&app, &write, &admission, person).await;
        joined.inspect_err(|_| app.limiter.uncount_new_account(from))?
    };
    for attempt in attempts {
        app.limiter.succeeded(attempt);
    }

    let CommandOutcome::SignedIn { person, session } = &done.outcome else {
        return Err(Fault::plain("joining opened no session").into());
    };
    let mut response = signed_in(&app, &done, (person, session), None);
    remember_member(&app, &headers, response.headers_mut(), person)?;
    Ok(response)
}

/// The account that has this address and password. Of several, one that is in the group comes first.
async fn own_account(
    app: &SharedApp,
    admission: &Admission,
    email: &Email,
    password: &str,
) -> Result<Option<PersonId>, ApiError> {
    let mut accounts = accounts_for(app, email.as_str(), password).await?;
    if admission.has_account {
        accounts.retain(|account| !account.is_unconfirmed());
    }

    // A new account would store the directory's password, and outlast its entry.
    if accounts.is_empty()
        && (admission.has_account || Box::pin(ldap::accepts(app, email.as_str(), password)).await)
    {
        let detail = "you already have an account; sign in to join, or use Forgot password";
        let key = ErrorKey::InviteeHasAccount;
        return Err(Refusal::conflict(detail).about("email").with_key(key).into());
    }

    let group = Some(admission.group.id);
    let read = move |db: &query::Connection| {
        for account in accounts.iter().rev() {
            if query::groups::access(db, account.id, group)?.role.is_some() {
                return Ok(Some(account.id));
            }
        }
        Ok(accounts.last().map(|account| account.id))
    };
    Ok(app.replica.read(read).await?)
}

/// Joins and signs in, in one batch with what is staged, so that a refusal leaves no account.
async fn join(
    app: &SharedApp,
    write: &WriteRequest<JoinAccountBody>,
    admission: &Admission,
    person: PersonId,
) -> Result<WriteOutcome, ApiError> {
    let session = session::start(app, person, Proof::Password(None), write.agent()).await?;
    write.staged.before(admission.command(person));
    let sign_in = session.stage(&write.staged);
    write.run(app, async || Ok(sign_in)).await
}

fn validate(body: &JoinAccountBody) -> Result<(String, Email), Refusal> {
    let name = text_validation::name("display_name", &body.display_name);
    let email = Email::new("email", &body.email).map(with_plain_domain);
    match (name, email, check_strength(&body.password, &body.email, &[&body.display_name])) {
        (Ok(name), Ok(email), Ok(())) => Ok((name, email)),
        (name, email, password) => {
            let wrong = [name.err(), email.err(), password.err()];
            Err(Refusal::fields(wrong.into_iter().flatten().collect()))
        }
    }
}
