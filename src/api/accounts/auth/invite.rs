//! Handlers for invitation, password reset and guest links. An invitation or reset link sets the
//! account's password. A guest link gives access to one interview only.
//!
//! **Invariant:** a link that staff other than admins can copy never sets a password.

use axum::Json;
use axum::extract::State;
use axum::http::Extensions;
use greenroom_auth::cluster_secrets::copied_link::CopiedLink;
use greenroom_auth::cluster_secrets::{LinkClaims, TokenPurpose};
use greenroom_auth::password::check_strength;
use greenroom_domain::accounts::person::{BY_INTERVIEW, Person};
use greenroom_domain::command::{
    AccountCommand, ApplicationCommand, Command, CommandOutcome, SessionCommand,
};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::booking::standing::LinkEndReason;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use greenroom_domain::{limit, text_validation};
use greenroom_http::auth::guest_session;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::{App, SharedApp};
use greenroom_services::guest_links::{self, LinkAudience};
use greenroom_store::query::accounts::applicant_record::for_guest_link;
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::auth::cookies::set_session_cookies;
use crate::accounts::auth::session::{self, Proof};
use crate::accounts::auth::sign_in::{SignInResponse, tokens};
use crate::accounts::second_account;

/// The token of a link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InviteBody {
    token: String,
}

/// An invitation token, with the new account's password and name.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AcceptBody {
    token: String,
    /// Not needed for a guest link.
    #[serde(default)]
    password: Option<String>,
    #[serde(default)]
    display_name: Option<String>,
    /// The second factor of the account that `combines_account` refers to, if it has one.
    #[serde(default)]
    code: Option<String>,
}

const PASSWORD_NOT_SET: &str = "the password was not saved, because staff can copy this link; \
    for an account, use the link in the invitation email or ask an admin for an invitation";

/// The account that a valid link belongs to, and what the link allows.
struct LinkGrant {
    person: Person,
    /// The invitation counter. A later invitation invalidates this one.
    generation: u32,
    /// For a guest link, its interview and the title.
    guest_interview: Option<(InterviewId, String)>,
    /// Whether the holder may set the account's name.
    joins: bool,
    /// Whether the holder may set a password.
    sets_password: bool,
}

/// Who an invitation link is for, and what it allows.
#[derive(Serialize, ToSchema)]
pub(crate) struct InviteResponse {
    email: Email,
    display_name: String,
    #[schema(required)]
    organisation: Option<String>,
    #[schema(required)]
    expires_at: Option<Time>,
    /// Set for a guest link, which opens only this interview.
    #[schema(required)]
    interview: Option<InvitedInterview>,
    /// Whether the link replaces the password of an account that is in use.
    is_reset: bool,
    /// Whether accepting takes in the account with which this address has joined a group. If
    /// that holds private work, `password` must be its password.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    combines_account: bool,
    /// Set if a provider or directory can be linked with this token, in place of a password.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    offers_sign_on: Option<bool>,
    /// Whether the person may set their name.
    joins: bool,
    /// Whether the person may set a password.
    sets_password: bool,
}

/// The interview that a guest link opens.
#[derive(Serialize, ToSchema)]
pub(crate) struct InvitedInterview {
    id: InterviewId,
    title: String,
    /// Set if it was cancelled. The link still opens it for a while.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    cancellation: Option<InterviewCancellation>,
}

/// Whom to ask about a cancelled interview.
#[derive(Serialize, ToSchema)]
pub(crate) struct InterviewCancellation {
    #[schema(required)]
    contact_name: Option<String>,
    #[schema(required)]
    contact_email: Option<Email>,
}

impl InvitedInterview {
    fn load(db: &query::Connection, (id, title): (InterviewId, String)) -> Result<Self, Fault> {
        let room = query::interviews::room::load(db, id)?;
        let Some(room) = room.filter(|room| room.state == InterviewState::Cancelled) else {
            return Ok(Self { id, title, cancellation: None });
        };
        let position = query::hiring::position_access::position_of(db, id)?;
        let lead = position.is_none().then_some(room.plan.owner);
        let contact = query::hiring::email_access::contact(db, lead, position)?;
        let (contact_name, contact_email) = contact.map(|to| (to.display_name, to.email)).unzip();
        let cancellation = Some(InterviewCancellation { contact_name, contact_email });
        Ok(Self { id, title, cancellation })
    }
}

/// The session that an accepted invitation opened.
#[derive(Serialize, ToSchema)]
pub(crate) struct AcceptInviteResponse {
    #[serde(flatten)]
    session: SignInResponse,
    password_set: bool,
    /// Why a password that was sent was not saved.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    notice: Option<&'static str>,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    // This handler writes nothing, but parses its body as strictly as a write does.
    request: WriteRequest<InviteBody>,
) -> Result<Json<InviteResponse>, ApiError> {
    let LinkGrant { person, guest_interview, joins, sets_password, .. } =
        resolve_link(&app, &request.body.token).await?;
    let identity = app.replica.read(query::operations::cluster::identity).await?;
    let expires_at = match &guest_interview {
        // The link in an interview's email can outlast the invitation.
        None => person.invite_expires_at.filter(|end| *end > app.replica.now()),
        Some((interview, _)) => {
            Some(guest_session::valid_until(&app, person.id, *interview).await?)
        }
    };
    let interview = match guest_interview {
        Some(found) => Some(app.replica.read(move |db| InvitedInterview::load(db, found)).await?),
        None => None,
    };
    let has_provider = !app.oidc_providers.is_empty() || app.ldap.is_some();
    let combines_account =
        interview.is_none() && second_account::of_invited(&app, &person).await?.is_some();
    Ok(Json(InviteResponse {
        combines_account,
        offers_sign_on: (has_provider && interview.is_none()).then_some(true),
        is_reset: person.joined && interview.is_none(),
        email: person.shown_email().clone(),
        display_name: person.display_name.clone(),
        organisation: identity.and_then(|identity| identity.organisation),
        expires_at,
        interview,
        joins,
        sets_password,
    }))
}

pub(crate) async fn accept(
    State(app): State<SharedApp>,
    extensions: Extensions,
    write: WriteRequest<AcceptBody>,
) -> Result<Reply<AcceptInviteResponse>, ApiError> {
    // A used link still identifies its account, so a retry with the same password signs in again.
    let (write, guest_interview) = match parse_token(&app, &write.body.token) {
        Some(((person, _, guest_interview), _)) => {
            (write.of(&app, PersonId(person))?, guest_interview)
        }
        None => (write.without_key(), None),
    };
    let done = write.run(&app, async || accept_command(&app, &extensions, &write).await).await?;
    let CommandOutcome::SignedIn { person, session } = &done.outcome else {
        return Err(invalid_link().into());
    };
    // A guest link sets no password, so a client that sent one gets a notice.
    let has_password = write.body.password.is_some();
    let mut response = done.reply(Json(AcceptInviteResponse {
        session: tokens(&app, (person, session), guest_interview),
        password_set: has_password && person.joined,
        notice: (has_password && !person.joined).then_some(PASSWORD_NOT_SET),
    }));
    set_session_cookies(&app, response.headers_mut(), session, guest_interview);
    Ok(response)
}

/// Decodes a link token into its claims and the audience that could see it.
fn parse_token(app: &App, token: &str) -> Option<(LinkClaims, LinkAudience)> {
    if let Some(copy) = CopiedLink::open(&app.secrets, token) {
        let claims = (copy.person.0, copy.generation, Some(copy.interview));
        return Some((claims, LinkAudience::CopiedBy(copy.copied_by)));
    }

    let open = |purpose, audience| Some((app.secrets.open_link_into(purpose, token)?, audience));
    open(TokenPurpose::Invite, LinkAudience::Staff)
        .or_else(|| open(TokenPurpose::PrivateInvite, LinkAudience::Private))
        .or_else(|| {
            // Its interview limits how long it works, and not the session.
            let ((id, generation, _), audience) =
                open(TokenPurpose::MemberInvite, LinkAudience::Private)?;
            Some(((id, generation, None), audience))
        })
}

async fn accept_command(
    app: &SharedApp,
    extensions: &Extensions,
    write: &WriteRequest<AcceptBody>,
) -> Result<Command, ApiError> {
    let body = &write.body;
    let LinkGrant { person, generation, guest_interview, joins, sets_password } =
        resolve_link(app, &body.token).await?;
    let session = session::start(app, person.id, Proof::Invitation, write.agent()).await?;
    let session = session.stage_embedded(&write.staged);
    if let Some(CopiedLink { person, interview, copied_by, .. }) =
        CopiedLink::open(&app.secrets, &body.token)
    {
        write
            .staged
            .before(ApplicationCommand::UseLinkCopy { interview, person, copied_by }.into());
    }
    let display_name =
        text_validation::optional_name("display_name", body.display_name.as_deref())?;
    if !joins && (body.password.is_some() || display_name.is_some()) {
        let detail = "this link only opens one interview and cannot change the account, which is \
             also used elsewhere; omit the name and password, or ask an admin for an invitation";
        return Err(Refusal::conflict(detail).into());
    }
    let Some(password) = body.password.as_ref().filter(|_| sets_password) else {
        if guest_interview.is_none() {
            let detail = "choose a password";
            return Err(Refusal::field("password", detail).with_key(ErrorKey::Required).into());
        }
        if display_name.as_ref().is_some_and(|name| *name != person.display_name) {
            crate::hiring::rename_limit::count(app, person.id).await?;
            let (person, email, role, disabled) = (person.id, None, None, None);
            let change =
                AccountCommand::Update { person, display_name, email, role, disabled }.into();
            write.staged.before(change);
        }
        if let Some((interview, _)) = guest_interview {
            let label = ApplicationCommand::LabelSession { session: session.id, interview };
            write.staged.after([label.into()]);
        }
        return Ok(SessionCommand::SignIn { session }.into());
    };
    let name = display_name.as_deref().unwrap_or(&person.display_name);
    check_strength(password, person.shown_email().as_str(), &[name])?;
    let password_hash = app.passwords.hash(password.clone()).await?;
    if guest_interview.is_none() {
        second_account::check_proof(app, (&write.caller, extensions), &person, password).await?;
        second_account::stage_combine(app, &write.staged, &person, body.code.as_deref()).await?;
    }

    let now = app.replica.now();
    let has_expired = guest_interview.is_none() && !person.is_invited(now);
    let person = person.id;
    if has_expired {
        let expires_at = now.plus_ms(limit::INVITE_SECONDS * 1_000);
        write.staged.before(AccountCommand::RenewInvite { person, expires_at }.into());
    }
    let generation = generation + u32::from(has_expired);
    Ok(AccountCommand::AcceptInvite { person, generation, display_name, password_hash, session }
        .into())
}

/// Validates a link and returns what it allows.
async fn resolve_link(app: &App, token: &str) -> Result<LinkGrant, ApiError> {
    let (claims, audience) = parse_token(app, token).ok_or_else(invalid_link)?;
    let (id, generation, guest_interview) = (PersonId(claims.0), claims.1, claims.2);
    let read = move |db: &query::Connection| {
        let id = guest_interview.map_or(Ok(id), |interview| for_guest_link(db, interview, id))?;
        query::accounts::person::by_id(db, id)
    };
    let person = app.replica.read(read).await?;
    if let Some(interview) = guest_interview {
        let Some(person) = person else { return ended_guest_link(app, id, interview).await };
        return resolve_guest_link(app, person, (interview, generation), audience).await;
    }
    let person = person.ok_or_else(invalid_link)?;
    let is_valid = person.invite_generation == generation && !person.disabled;
    let is_timely = person.is_invited(app.replica.now()) || is_expected(app, token).await?;
    if !is_valid || !is_timely {
        return Err(invalid_link().into());
    }
    Ok(LinkGrant { person, generation, guest_interview: None, joins: true, sets_password: true })
}

/// Whether this is the link from an interview's email, and its holder is still a member. It works
/// until a week after the interview, when the scorecard is long due.
async fn is_expected(app: &App, token: &str) -> Result<bool, ApiError> {
    let claims = app.secrets.open_link_into(TokenPurpose::MemberInvite, token);
    let Some((id, _, Some(interview))) = claims else { return Ok(false) };
    let read = move |db: &query::Connection| {
        let planned =
            query::hiring::appointment::of(db, interview)?.map(|item| item.appointment.ends_at());
        let membership = query::accounts::person::visit(db, PersonId(id), interview)?;
        Ok(membership.and_then(|(_, ended)| ended.or(planned)))
    };
    let end = app.replica.read(read).await?;
    Ok(end.is_some_and(|end| end.plus_ms(limit::INVITE_SECONDS * 1_000) > app.replica.now()))
}

async fn resolve_guest_link(
    app: &App,
    person: Person,
    (interview, link_generation): (InterviewId, u32),
    audience: LinkAudience,
) -> Result<LinkGrant, ApiError> {
    let account = person.clone();
    let in_use =
        move |db: &query::Connection| query::accounts::account_emails::is_in_use(db, &account);
    if app.replica.read(in_use).await? && !person.disabled {
        let detail = "you now have an account: sign in with your email address and password to \
             find the interview on your home page";
        return Err(Refusal::new(RefusalCode::NotFound, detail).into());
    }
    let id = person.id;
    let read = move |db: &query::Connection| {
        let is_current = query::interviews::guest_session::link_generation(db, interview, id)?
            == link_generation;
        let membership = query::accounts::person::visit(db, id, interview)?.filter(|_| is_current);
        let title = query::interviews::room::load(db, interview)?.map(|room| room.plan.title);
        Ok((membership, title, query::accounts::person::is_elsewhere(db, id, interview)?))
    };
    let (Some(found), Some(title), has_other_interviews) = app.replica.read(read).await? else {
        return ended_guest_link(app, id, interview).await;
    };
    if !person.may_visit() || !guest_session::is_open(found, app.replica.now()) {
        return ended_guest_link(app, id, interview).await;
    }
    let may_set_password = check_audience(app, audience, interview, id).await?;
    // The link holder may claim the account only if no one but this interview's owner has used it.
    let joins = person.invite_expires_at == Some(BY_INTERVIEW) && !has_other_interviews;
    let generation = person.invite_generation;
    // A password would give a second account to a person who has one.
    let email = person.email.clone();
    let has_account = move |db: &query::Connection| {
        Ok(!query::accounts::address::accounts_of(db, id)?.is_empty()
            || query::accounts::address::account_with(db, email.as_str())?.is_some())
    };
    let has_account = app.replica.read(has_account).await?;
    let sets_password = joins && may_set_password && !has_account;
    Ok(LinkGrant {
        person,
        generation,
        guest_interview: Some((interview, title)),
        joins,
        sets_password,
    })
}

/// Refuses a copy if the guest has their own link. Returns whether the link may set a password.
async fn check_audience(
    app: &App,
    audience: LinkAudience,
    interview: InterviewId,
    guest: PersonId,
) -> Result<bool, ApiError> {
    let LinkAudience::CopiedBy(copier) = audience else {
        return Ok(audience == LinkAudience::Private);
    };
    if guest_links::is_emailed(app, interview, guest).await? {
        let detail = "this is a copy of the link; open the one in the invitation email";
        return Err(Refusal::denied(detail).with_key(ErrorKey::LinkIsCopy).into());
    }

    let copier = app.replica.read(move |db| query::accounts::person::by_id(db, copier)).await?;
    Ok(copier.as_ref().is_some_and(guest_links::may_set_passwords))
}

/// Refuses a genuine guest link, and says what happened and whom to ask.
async fn ended_guest_link(
    app: &App,
    guest: PersonId,
    interview: InterviewId,
) -> Result<LinkGrant, ApiError> {
    let read = move |db: &query::Connection| {
        let room = query::interviews::room::load(db, interview)?;
        let may_visit =
            query::accounts::person::by_id(db, guest)?.is_some_and(|one| one.may_visit());
        let own = room.as_ref().filter(|room| may_visit && room.part(guest).is_some());
        let reason = match own.map(|room| room.state) {
            None => LinkEndReason::Stopped,
            Some(InterviewState::Cancelled) => LinkEndReason::Cancelled,
            Some(InterviewState::Finished) => LinkEndReason::Held,
            Some(_) => LinkEndReason::Replaced,
        };
        let position = query::hiring::position_access::position_of(db, interview)?;
        let lead = room.map(|room| room.plan.owner).filter(|_| position.is_none());
        Ok(reason.not_found(query::hiring::email_access::contact(db, lead, position)?))
    };
    Err(app.replica.read(read).await?.into())
}

fn invalid_link() -> Refusal {
    Refusal::new(
        RefusalCode::NotFound,
        "this link was used, has expired or was replaced by a newer one; ask the sender for a new \
         link",
    )
}
