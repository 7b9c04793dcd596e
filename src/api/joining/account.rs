//! The public join page: looks up a link, and creates an account in its group.
//!
//! **Invariant:** without that account's password, neither the response nor the work depends on
//! whether the address belongs to a candidate or to staff.

use std::sync::LazyLock;

use axum::Json;
use axum::extract::State;
use axum::http::{Extensions, HeaderMap};
use greenroom_auth::cluster_secrets::group_link;
use greenroom_auth::password::check_strength;
use greenroom_auth::rate_limiter::applications::with_plain_domain;
use greenroom_auth::rate_limiter::{AuthAttempt, ClientNetwork};
use greenroom_cluster::fresh;
use greenroom_domain::group::{Group, GroupCommand, invalid_link};
use greenroom_domain::id::PersonId;
use greenroom_domain::joining::JoiningCommand;
use greenroom_domain::language::LocaleCommand;
use greenroom_domain::limit::pools;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::LANGUAGES;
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

use crate::auth::account_security::open_session_command;
use crate::auth::sign_in::{SignInResponse, accounts_for, new_session, sign_in_reply};
use crate::groups::open_link;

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
}

pub(crate) async fn check(
    State(app): State<SharedApp>,
    request: WriteRequest<JoinCheckBody>,
) -> Result<Json<JoinCheckResponse>, ApiError> {
    let opened = group_link::open(&app.secrets, request.body.token.trim());
    let (id, generation) = opened.ok_or_else(invalid_link)?;
    let read = move |db: &query::Connection| {
        Ok((query::group::by_id(db, id)?, query::group::member_count(db, id)?, organisation(db)?))
    };
    let (group, members, organisation) = app.replica.read(read).await?;
    let group = group.filter(|group| group.link_open && group.link_generation == generation);
    let group = group.ok_or_else(invalid_link)?;
    let state = match (group.archived_at, group.check_seat(members)) {
        (Some(_), _) => JoinLinkState::Archived,
        (None, Err(_)) => JoinLinkState::Full,
        (None, Ok(())) => JoinLinkState::Open,
    };
    Ok(Json(JoinCheckResponse { organisation, name: group.name, domains: group.domains, state }))
}

pub(crate) async fn create(
    State(app): State<SharedApp>,
    extensions: Extensions,
    headers: HeaderMap,
    write: WriteRequest<JoinAccountBody>,
) -> Result<Reply<SignInResponse>, ApiError> {
    let write = write.without_key();
    let group = open_link(&app, &write.body.token).await?;
    let (display_name, email) = validate(&write.body)?;
    group.check_address(&email)?;
    let _turn = JOINS.acquire().await.map_err(Fault::busy)?;
    // The form tests a password, so it shares the limits of signing in.
    let from = ClientNetwork::of(client_ip::of(&extensions));
    let visitor = ClientNetwork::of(info::rate_limit_address(&extensions));
    let attempts = [AuthAttempt::password(visitor, email.as_str()), AuthAttempt::AnyPassword(from)];
    for attempt in attempts {
        rate_limit::attempt(&app, attempt)?;
    }
    let known = accounts_for(&app, email.as_str(), &write.body.password).await?.pop();
    let done = if let Some(person) = known {
        join(&app, &write, &group, person.id).await?
    } else {
        let person = PersonId(fresh());
        let password_hash = app.passwords.hash(write.body.password.clone()).await?;
        let create = JoiningCommand::CreateAccount { person, display_name, email, password_hash };
        write.staged.before(create.into());
        // The confirmation email may be sent before the web app has reported its language.
        if app.has_schema(LANGUAGES).await? {
            let language = crate::language::of_reader(&app, &write.caller, &headers).await?;
            let language = language.code().to_owned();
            write.staged.before(LocaleCommand::ReportBrowser { person, language }.into());
        }
        sync_email_setting(&app).await?;
        rate_limit::new_account(&app, from)?;
        let joined = join(&app, &write, &group, person).await;
        joined.inspect_err(|_| app.limiter.uncount_new_account(from))?
    };
    for attempt in attempts {
        app.limiter.succeeded(attempt);
    }
    sign_in_reply(&app, done, None)
}

/// Joins and signs in, in one batch with what is staged, so that a refusal leaves no account.
async fn join(
    app: &SharedApp,
    write: &WriteRequest<JoinAccountBody>,
    group: &Group,
    person: PersonId,
) -> Result<WriteOutcome, ApiError> {
    let sign_in = open_session_command(app, new_session(app, person), None).await?;
    let join = GroupCommand::Join { group: group.id, person, generation: group.link_generation };
    write.staged.before(join.into());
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
