//! Account management handlers, for admins and the operator. Managers can only correct candidates.

use axum::Json;
use axum::extract::{Query, State};
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_auth::password::check_strength;
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Role;
use greenroom_domain::command::{AccountCommand, Command, CommandOutcome, NewPerson};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::PersonId;
use greenroom_domain::limit;
use greenroom_domain::operations::mail::MailCommand;
use greenroom_domain::refusal::{FieldError, Refusal};
use greenroom_domain::search::SearchQuery;
use greenroom_domain::text_validation::{self, Email};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::base_url::BaseUrl;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::{Page, Paging, page};
use greenroom_http::router::reply::{Created, Reply};
use greenroom_http::write::{WriteOutcome, WriteRequest};
use greenroom_services::app::{App, SharedApp};
use greenroom_store::query;
use greenroom_store::query::accounts::applicant_record::{self, hidden_from};
use serde::Deserialize;
use utoipa::ToSchema;

use super::response::{PersonResponse, describe, view};
use super::{addresses, corrections};

/// A new account. Without a password, an invitation link is created.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PersonBody {
    email: String,
    display_name: String,
    /// admin, manager, interviewer, candidate, observer or service
    role: String,
    #[serde(default)]
    password: Option<String>,
    /// `false` does not email the invitation. One from an API token is never emailed.
    #[serde(default)]
    send_email: Option<bool>,
    /// `true` takes `email` from a disabled account, which keeps it only as history.
    #[serde(default)]
    take_address: Option<bool>,
}

/// Options for an invitation or reset link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AccountLinkBody {
    /// `false` does not email the link.
    #[serde(default)]
    send_email: Option<bool>,
}

/// Changes to an account. Omitted fields are unchanged. A manager can change only the name and
/// email address on an applicant's record, which never changes an account.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ChangeBody {
    #[serde(default)]
    display_name: Option<String>,
    /// The new email address for signing in.
    #[serde(default)]
    email: Option<String>,
    /// Whether the old address was this person's too. `false` puts out whoever had it, with their
    /// private work, and invites the account again. That is the default if an identity that lacks the
    /// new address got in through a link. Otherwise it is required if a password opens private work.
    #[serde(default)]
    same_person: Option<bool>,
    /// `true` takes `email` from a disabled account, which keeps it only as history.
    #[serde(default)]
    take_address: Option<bool>,
    #[serde(default)]
    role: Option<String>,
    #[serde(default)]
    disabled: Option<bool>,
}

/// A page of accounts, optionally of those whose name or email address matches.
#[derive(Deserialize)]
pub(crate) struct PeopleQuery {
    limit: Option<usize>,
    cursor: Option<String>,
    #[serde(default)]
    q: String,
    staff: Option<bool>,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<PeopleQuery>,
) -> Result<Json<Page<PersonResponse>>, ApiError> {
    let (paging, words) =
        (Paging::of(params.limit, params.cursor), SearchQuery::new("q", &params.q)?);
    let (limit, after) = (paging.limit()?, paging.cursor::<PersonId>()?);
    let (staff, viewer) = (params.staff, caller.person_id());
    let read = move |db: &query::Connection, limit: usize| {
        if staff.is_none() && words.is_empty() {
            query::accounts::person::list(db, after, limit)
        } else {
            query::accounts::person_search::page(db, staff, &words, after, limit)
        }
    };
    let shared = app.clone();
    let with_errors = move |db: &query::Connection| {
        let mut people = Vec::new();
        let hidden = hidden_from(db, viewer)?;
        let rows = read(db, limit + hidden.len())?.into_iter();
        for person in rows.filter(|row| !hidden.contains(&row.id)).take(limit) {
            let mut response = describe(db, &shared, &person, &hidden)?;
            response.email_error = query::accounts::account_emails::link_error(db, person.id)?;
            people.push(response);
        }
        Ok(people)
    };
    Ok(Json(page(app.replica.read(with_errors).await?, limit, |item| item.id.to_string())))
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<PersonId>,
) -> Result<Json<PersonResponse>, ApiError> {
    let person = app.replica.read(move |db| query::accounts::person::by_id(db, id)).await?;
    let person = person.ok_or_else(|| Refusal::not_found("person"))?;
    let (shared, viewer) = (app.clone(), caller.person_id());
    let read =
        app.replica.read(move |db| describe(db, &shared, &person, &hidden_from(db, viewer)?));
    Ok(Json(read.await?))
}

pub(crate) async fn create(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    write: WriteRequest<PersonBody>,
) -> Result<Created<PersonResponse>, ApiError> {
    let mut new = validate_person(&write.body)?;
    let emailed = write.body.password.is_none()
        && approve_link(&app, &write, new.id, write.body.send_email).await?;
    let command = async || {
        let successor = (new.id, new.email.clone());
        addresses::stage_release(&app, &write, successor, write.body.take_address).await?;

        match &write.body.password {
            // A service account authenticates only with API tokens.
            None if new.role == Role::Service => {}
            Some(_) if new.role == Role::Service => {
                let detail = "a service account has no password; create an API token for it";
                return Err(Refusal::field("password", detail).into());
            }
            Some(password) => {
                new.password_hash = Some(app.passwords.hash(password.clone()).await?);
            }
            None => new.invite_expires_at = Some(invite_expiry(&app)),
        }
        Ok(AccountCommand::Create { person: Box::new(new) }.into())
    };
    let done = write.run(&app, command).await?;
    person_reply(&app, (&write.caller, &base_url), done, emailed)
}

pub(crate) async fn change(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    Id(id): Id<PersonId>,
    write: WriteRequest<ChangeBody>,
) -> Result<Reply<PersonResponse>, ApiError> {
    let person = changed_row(&app, &write, id).await?;
    let change = change_command(person, &write.body)?;
    let email = write.body.email.as_deref().map(|email| Email::new("email", email)).transpose()?;

    let mut is_invited = redirects_invitation(&app, &write, person).await?;
    if let Some(email) = email.clone() {
        let (same_person, expiry) = (write.body.same_person, invite_expiry(&app));
        let staged =
            addresses::stage_reassignment(&app, &write, (person, email), same_person, expiry);
        is_invited |= staged.await?;
    }
    let emailed = is_invited && approve_link(&app, &write, person, None).await?;

    let command = async || {
        if let Some(email) = email {
            addresses::stage_release(&app, &write, (person, email), write.body.take_address)
                .await?;
        }
        if let Some(check) = corrections::authorize(&app, &write.caller, &change).await? {
            write.staged.before(check);
        }
        Ok(change)
    };
    let done = write.run(&app, command).await?;
    person_reply(&app, (&write.caller, &base_url), done, emailed)
}

/// The row that a change is for. A manager means an account's record. A new role for a record is
/// meant for its account, unless the record gets another address with it.
async fn changed_row(
    app: &App,
    write: &WriteRequest<ChangeBody>,
    id: PersonId,
) -> Result<PersonId, ApiError> {
    let is_manager = write.caller.person().is_ok_and(|caller| caller.role != Role::Admin);
    let role = write.body.role.as_deref().and_then(Role::parse);
    let email = write.body.email.as_deref().and_then(|email| Email::new("email", email).ok());

    let read = move |db: &query::Connection| {
        if is_manager {
            return applicant_record::of_account(db, id);
        }
        let is_promotion = query::accounts::person::by_id(db, id)?.is_some_and(|row| {
            role.is_some_and(|role| role != row.role) && email.is_none_or(|new| new == row.email)
        });
        if is_promotion { query::accounts::address::accounts_of(db, id) } else { Ok(Vec::new()) }
    };
    Ok(app.replica.read(read).await?.first().copied().unwrap_or(id))
}

/// Whether an admin corrects the address of a pending invitation, which is then sent again.
async fn redirects_invitation(
    app: &App,
    write: &WriteRequest<ChangeBody>,
    id: PersonId,
) -> Result<bool, ApiError> {
    let is_admin = write.caller.person().is_ok_and(|caller| caller.role == Role::Admin);
    let Some(email) = write.body.email.as_deref().filter(|_| is_admin) else { return Ok(false) };
    let email = Email::new("email", email)?;
    let now = app.replica.now();
    let person = app.replica.read(move |db| query::accounts::person::by_id(db, id)).await?;
    Ok(person
        .is_some_and(|person| !person.joined && person.is_invited(now) && person.email != email))
}

/// Lets the link of this write be emailed, and returns whether that happens now. An API token could
/// have it sent to its holder, and so gain access that outlives the token.
async fn approve_link<T>(
    app: &App,
    write: &WriteRequest<T>,
    person: PersonId,
    send_email: Option<bool>,
) -> Result<bool, ApiError> {
    if write.caller.in_person().is_err() {
        return Ok(false);
    }
    let send = send_email.unwrap_or(true) && app.sends_mail();
    if send {
        greenroom_services::notify::reminders::sync_email_setting(app).await?;
    }
    write.staged.after([MailCommand::ApproveInvitation { person, send }.into()]);
    Ok(send)
}

/// Creates a new invitation link, or a password reset link if the person has already joined.
pub(crate) async fn invite(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    Id(id): Id<PersonId>,
    write: WriteRequest<AccountLinkBody>,
) -> Result<Reply<PersonResponse>, ApiError> {
    // An invitation for the record would give a second account to a person who has one.
    let accounts =
        app.replica.read(move |db| query::accounts::address::accounts_of(db, id)).await?;
    let person = accounts.first().copied().unwrap_or(id);

    let expires_at = invite_expiry(&app);
    let emailed = approve_link(&app, &write, person, write.body.send_email).await?;
    crate::accounts::auth::sign_in_policy::allow_recovery(&write, person);
    let done = write
        .run(&app, async || Ok(AccountCommand::RenewInvite { person, expires_at }.into()))
        .await?;
    person_reply(&app, (&write.caller, &base_url), done, emailed)
}

/// Responds with the account, and with its invitation link if the caller may see it.
fn person_reply<const STATUS: u16>(
    app: &App,
    (caller, BaseUrl(base_url)): (&Caller, &BaseUrl),
    done: WriteOutcome,
    emailed: bool,
) -> Result<Reply<PersonResponse, STATUS>, ApiError> {
    let CommandOutcome::Person { person } = &done.outcome else {
        return Err(Refusal::not_found("person").into());
    };
    let mut body = view(person);
    // The link gives control of the account, so API tokens do not get it. It is derived and never
    // stored.
    // Neither does a manager who corrects a name.
    let is_manager = caller.person().is_ok_and(|caller| caller.role != Role::Admin);
    let is_shown = !is_manager && person.is_invited(app.replica.now());
    let link = person.invite_expires_at.filter(|_| is_shown);
    if let Some(end) = link.filter(|_| caller.in_person().is_ok()) {
        let token = app.secrets.link(TokenPurpose::Invite, person.id.0, person.invite_generation);
        body.invite_url = Some(format!("{base_url}/invite#{token}"));
        body.invite_expires_at = Some(end);
        body.emailed = (emailed && query::operations::mail::is_reachable(person)).then_some(true);
    }
    Ok(done.reply(Json(body)))
}

fn validate_person(body: &PersonBody) -> Result<NewPerson, Refusal> {
    let email = Email::new("email", &body.email);
    let name = text_validation::name("display_name", &body.display_name);
    let role = role(&body.role);
    let mut wrong: Vec<FieldError> = Vec::new();
    wrong.extend(email.as_ref().err().cloned());
    wrong.extend(name.as_ref().err().cloned());
    wrong.extend(role.as_ref().err().cloned());
    if let Some(password) = &body.password {
        wrong.extend(check_strength(password, &body.email, &[&body.display_name]).err());
    }
    match (email, name, role, wrong.is_empty()) {
        (Ok(email), Ok(display_name), Ok(role), true) => Ok(NewPerson {
            id: PersonId(fresh()),
            email,
            display_name,
            role,
            password_hash: None,
            invite_expires_at: None,
        }),
        _ => Err(Refusal::fields(wrong)),
    }
}

fn change_command(person: PersonId, body: &ChangeBody) -> Result<Command, Refusal> {
    let display_name = text_validation::optional_name("display_name", body.display_name.as_deref());
    let email = body.email.as_deref().map(|email| Email::new("email", email)).transpose();
    let role = body.role.as_deref().map(role).transpose();
    let disabled = body.disabled;
    match (display_name, email, role) {
        (Ok(display_name), Ok(email), Ok(role)) => {
            Ok(AccountCommand::Update { person, display_name, email, role, disabled }.into())
        }
        (name, email, role) => {
            let wrong = [name.err(), email.err(), role.err()];
            Err(Refusal::fields(wrong.into_iter().flatten().collect()))
        }
    }
}

fn role(text: &str) -> Result<Role, FieldError> {
    let roles = "must be admin, manager, interviewer, candidate, observer or service";
    Role::parse(text)
        .ok_or_else(|| text_validation::wrong("role", roles).with_key(ErrorKey::NotAChoice))
}

fn invite_expiry(app: &App) -> greenroom_domain::time::Time {
    app.replica.now().plus_ms(limit::INVITE_SECONDS * 1_000)
}
