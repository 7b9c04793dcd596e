//! Emails to candidates after a decision. Staff write and confirm each one: no decision sends an
//! email by itself, and API tokens cannot send one.

use std::collections::BTreeSet;

use axum::Json;
use axum::extract::{Path, Query, State};
use greenroom_cluster::fresh;
use greenroom_domain::command::{DecisionEmail, ScheduleCommand};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::language::Language;
use greenroom_domain::mail::first_name;
use greenroom_domain::person::Person;
use greenroom_domain::pipeline::CandidateStatus;
use greenroom_domain::refusal::{FieldError, Refusal};
use greenroom_domain::scorecard::HiringDecision;
use greenroom_domain::text_validation::{self, Email, in_one_line, wrong};
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Created;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::email_content::organisation;
use greenroom_services::notify::templates::has_address;
use greenroom_store::Fault;
use greenroom_store::query::appointment::decision_email;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::appointment_view::{EmailStatus, status_of};
use super::decisions::decided;
use super::positions::{existing, position_id};

/// Candidates in one request, so that the longest texts fit into one body.
const CANDIDATES_MAX: usize = 50;
/// A subject with a long name and a long job title.
const SUBJECT_BYTES_MAX: usize = 500;
/// About four pages.
const TEXT_BYTES_MAX: usize = 10_000;
/// Each placeholder repeats a name, so many would multiply the size of a command.
const FIRST_NAMES_MAX: usize = 20;

/// Selects candidates.
#[derive(Deserialize)]
pub(crate) struct RecipientQuery {
    /// Ids, separated by commas.
    people: Option<String>,
}

/// Emails to candidates of a position. All of them are queued, or none.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DecisionEmailsBody {
    emails: Vec<DecisionEmailBody>,
}

/// An email to a candidate. It is sent as written, except that `{first_name}` is filled in.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DecisionEmailBody {
    person_id: PersonId,
    subject: String,
    text: String,
}

/// What is needed to write to candidates, and what they were sent.
#[derive(Serialize, ToSchema)]
pub(crate) struct DecisionRecipientsResponse {
    /// Whether a mail server is configured.
    sends_mail: bool,
    organisation: String,
    /// The position's title.
    title: String,
    /// The position's language, or else English.
    language: Language,
    items: Vec<DecisionRecipient>,
}

/// A candidate who can be written to.
#[derive(Serialize, ToSchema)]
pub(crate) struct DecisionRecipient {
    person_id: PersonId,
    display_name: String,
    /// The value of `{first_name}`.
    first_name: String,
    /// Null if the account has only a placeholder address.
    #[schema(required)]
    email: Option<Email>,
    /// The latest decision that the caller may see.
    #[schema(required)]
    outcome: Option<HiringDecision>,
    /// The time of that decision.
    #[schema(required)]
    decided_at: Option<Time>,
    /// Whether they are rejected, and have been emailed since or marked as told.
    told: bool,
    /// The emails so far, newest first. Those that could reveal a hidden decision are left out.
    sent: Vec<SentDecisionEmail>,
}

/// An email that staff wrote to a candidate.
#[derive(Serialize, ToSchema)]
pub(crate) struct SentDecisionEmail {
    at: Time,
    subject: String,
    text: String,
    mail: EmailStatus,
    /// The error of the last delivery attempt.
    #[schema(required)]
    why: Option<String>,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
    Query(params): Query<RecipientQuery>,
) -> Result<Json<DecisionRecipientsResponse>, ApiError> {
    let viewer = caller.person()?;
    let position = existing(&app, viewer, position_id(&id)?).await?.position;
    let people = params.people.unwrap_or_default();
    let people = people.split(',').filter(|id| !id.is_empty()).map(str::parse);
    let people: Result<Vec<PersonId>, _> = people.collect();
    let people = people.map_err(|_| wrong("people", "must be ids, separated by commas"))?;
    check_count("people", people.len())?;
    Ok(Json(view(&app, viewer, (position.id, position.title), people).await?))
}

pub(crate) async fn send(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<DecisionEmailsBody>,
) -> Result<Created<DecisionRecipientsResponse>, ApiError> {
    let viewer = write.caller.person()?;
    let position = existing(&app, viewer, position_id(&id)?).await?.position;
    let emails = validate_emails(&write.body.emails)?;
    let people: Vec<PersonId> = emails.iter().map(|email| email.person).collect();
    let queue = async || {
        if !app.post.sends_mail() {
            let detail = "no mail server is configured; send the text from your own email app, or \
                 ask an admin to set up email on the Integrations page or with mail.host";
            return Err(Refusal::conflict(detail).into());
        }
        let emails = app.replica.read(move |db| with_first_names(db, emails)).await?;
        Ok(ScheduleCommand::EmailCandidates { position: position.id, emails }.into())
    };
    let done = write.run(&app, queue).await?;
    Ok(done.reply(Json(view(&app, viewer, (position.id, position.title), people).await?)))
}

/// Clients fill in the templates, but released ones do not know this placeholder.
fn with_first_names(
    db: &Connection,
    mut emails: Vec<DecisionEmail>,
) -> Result<Vec<DecisionEmail>, Fault> {
    for email in &mut emails {
        let Some(person) = query::person::by_id(db, email.person)? else { continue };
        let name = first_name(&person.display_name);
        for text in [&mut email.subject, &mut email.text] {
            *text = text.replacen("{first_name}", &name, FIRST_NAMES_MAX);
        }
    }
    Ok(emails)
}

fn check_count(field: &str, count: usize) -> Result<(), FieldError> {
    let detail = format!("at most {CANDIDATES_MAX} candidates at once; make several requests");
    if count > CANDIDATES_MAX {
        Err(wrong(field, detail).with_key(ErrorKey::CandidateCount { max: CANDIDATES_MAX }))
    } else {
        Ok(())
    }
}

fn validate_emails(emails: &[DecisionEmailBody]) -> Result<Vec<DecisionEmail>, FieldError> {
    check_count("emails", emails.len())?;
    if emails.is_empty() {
        return Err(wrong("emails", "must have at least one email"));
    }
    let mut seen = BTreeSet::new();
    let check = |(n, email): (usize, &DecisionEmailBody)| {
        let field = |name| format!("emails[{n}].{name}");
        if !seen.insert(email.person_id) {
            return Err(wrong(&field("person_id"), "is listed twice").with_key(ErrorKey::Duplicate));
        }
        let subject = in_one_line(&email.subject);
        Ok(DecisionEmail {
            id: fresh(),
            person: email.person_id,
            subject: text_validation::prose(&field("subject"), &subject, SUBJECT_BYTES_MAX)?,
            text: text_validation::prose(&field("text"), &email.text, TEXT_BYTES_MAX)?,
        })
    };
    emails.iter().enumerate().map(check).collect()
}

async fn view(
    app: &SharedApp,
    viewer: &Person,
    (position, title): (PositionId, String),
    people: Vec<PersonId>,
) -> Result<DecisionRecipientsResponse, ApiError> {
    let viewer = viewer.clone();
    let read = move |db: &Connection| {
        let items = people.into_iter().map(|person| recipient(db, &viewer, position, person));
        let language = query::language::of_position(db, position)?.unwrap_or_default();
        Ok((organisation(db)?, language, items.collect::<Result<Option<Vec<_>>, Fault>>()?))
    };
    let (organisation, language, items) = app.replica.read(read).await?;
    let items = items.ok_or_else(|| Refusal::not_found("candidate"))?;
    Ok(DecisionRecipientsResponse {
        sends_mail: app.post.sends_mail(),
        organisation,
        title,
        language,
        items,
    })
}

/// `None` if the person is not a candidate for the position.
fn recipient(
    db: &Connection,
    viewer: &Person,
    position: PositionId,
    id: PersonId,
) -> Result<Option<DecisionRecipient>, Fault> {
    let interviews = query::position::round_interviews_of(db, position, id)?;
    let is_candidate = !interviews.is_empty() || query::position::has_applicant(db, position, id)?;
    let Some(person) = query::person::by_id(db, id)?.filter(|_| is_candidate) else {
        return Ok(None);
    };
    let (mut latest, mut told) = (None, false);
    for item in interviews.iter().filter(|item| item.decision.is_some()) {
        let Some(room) = query::room::load(db, item.interview)? else { continue };
        let progress = query::scorecard::standing(db, item.interview)?;
        let visible = decided(db, viewer, &room, &progress)?;
        let last = visible.last().map(|last| (last.at, last.outcome));
        latest = latest.into_iter().chain(last).max_by_key(|(at, _)| *at);
    }
    if let Some(application) = query::pipeline::application(db, position, id)? {
        let placement =
            application.placement_for(viewer.id, &query::position::rounds(db, position)?);
        told = query::screening::known(db)?
            && application.rejection(viewer.id, &placement).is_some()
            && !application.is_not_told(viewer.id, &placement);
        let status = application.status_for(viewer.id);
        let rejection = status.filter(|stored| stored.status == CandidateStatus::Rejected);
        latest = rejection.map(|stored| (stored.at, HiringDecision::Decline)).or(latest);
    }
    // An email would reveal the decision to a viewer who has yet to rate.
    let blind_since = query::application_history::blind_since(db, (position, id), viewer.id)?;
    let mut emails = decision_email::to_candidate(db, position, id)?;
    emails.retain(|item| {
        item.by == Some(viewer.id) || blind_since.is_none_or(|since| item.at < since)
    });
    let mut sent = Vec::new();
    for email in emails {
        let delivery = query::appointment::delivery_by_id(db, email.id)?;
        let (mail, why) = status_of(true, delivery.as_ref());
        let (at, subject, text) = (email.at, email.subject, email.text);
        sent.push(SentDecisionEmail { at, subject, text, mail, why });
    }
    Ok(Some(DecisionRecipient {
        person_id: id,
        first_name: first_name(&person.display_name),
        email: has_address(&person).then_some(person.email),
        display_name: person.display_name,
        outcome: latest.map(|(_, outcome)| outcome),
        decided_at: latest.map(|(at, _)| at),
        told,
        sent,
    }))
}
