//! Public handlers with which a person applies: first for an emailed link, then with the files.
//!
//! **Invariant:** until the link is used, no account is looked up, and nothing is stored but an
//! email that is delayed.

use std::time::{Duration, Instant};

use axum::Json;
use axum::extract::{Query, State};
use axum::http::{Extensions, HeaderMap};
use axum::response::IntoResponse;
use greenroom_auth::cluster_secrets::application_link::ApplicationLink;
use greenroom_auth::cluster_secrets::hash_token;
use greenroom_auth::rate_limiter::ClientNetwork;
use greenroom_auth::rate_limiter::applications::{ApplicationLimit, mailbox, with_plain_domain};
use greenroom_cluster::fresh;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::appointment::format::phone_number;
use greenroom_domain::hiring::intake::{
    ANSWER_CHARS_MAX, ApplicationAnswer, ApplicationQuestion, CandidateWithCv, IntakeCommand,
    LINK_MS, SOURCE_CHARS_MAX, applications_closed, used_link,
};
use greenroom_domain::hiring::standard_text::StandardText;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_validation::{self, Email, in_one_line};
use greenroom_http::connection::client_ip;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::{Created, Reply};
use greenroom_http::write::{ApplicationForm, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::notify::sealed_queue::Sending;
use greenroom_store::Fault;
use greenroom_store::query::accounts::applicant_record::for_form;
use greenroom_store::query::hiring::intake::{ApplicantState, used_links};
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::budgets::{charge_place, charge_upload, send_link};
use super::notice::{self, NoticeQuery};
use super::openings;
use super::page::limited;
use crate::hiring::application_files;
use crate::operations::mail::time_zone::ZoneQuery;

const DEFAULT_SOURCE: &str = StandardText::ApplicationPage.stored();

/// How long a repeated request for a link sends no second email. It covers a page's retries.
const REPEAT_WINDOW: Duration = Duration::from_secs(120);

/// Who wants to apply.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ApplicationStartBody {
    position_id: PositionId,
    name: String,
    email: String,
    /// Where they found the page. Defaults to "Application page".
    source: Option<String>,
}

/// The link is on its way.
#[derive(Serialize, ToSchema)]
pub(crate) struct ApplicationStartResponse {
    /// For how many seconds it works.
    expires_in: i64,
    /// Present and true if the email is waiting for the mail server.
    #[serde(skip_serializing_if = "Option::is_none")]
    delayed: Option<bool>,
}

/// The token of an emailed link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ApplicationLinkBody {
    pub(super) token: String,
}

/// What the applicant entered.
#[derive(Serialize, ToSchema)]
pub(crate) struct ApplicationLinkResponse {
    position_id: PositionId,
    name: String,
    email: String,
    /// Whether their application is stored, so that this link changes nothing.
    has_applied: bool,
}

/// A stored application.
#[derive(Serialize, ToSchema)]
pub(crate) struct ApplicationConfirmResponse {
    /// False if the application already has another CV, which was kept.
    cv_stored: bool,
    /// The names of the files that the application does not have, because it had already been sent
    /// or had no room for them.
    files_not_stored: Vec<String>,
}

pub(crate) async fn start(
    State(app): State<SharedApp>,
    extensions: Extensions,
    headers: HeaderMap,
    write: WriteRequest<ApplicationStartBody>,
) -> Result<Reply<ApplicationStartResponse, 202>, ApiError> {
    let body = &write.body;
    let opening = openings::find(&app, body.position_id).await?;
    if opening.has_closed(app.replica.now()) {
        return Err(applications_closed().into());
    }

    let source = in_one_line(body.source.as_deref().unwrap_or_default());
    let link = ApplicationLink {
        position: opening.id,
        issued_at: app.replica.now(),
        name: text_validation::name("name", &body.name)?,
        email: with_plain_domain(Email::new("email", &body.email)?),
        source: limited("source", &source, SOURCE_CHARS_MAX)?,
    };
    if !app.sends_mail() {
        let detail = "applications need email, which is not set up; contact the organisation";
        return Err(Refusal::conflict(detail).into());
    }
    let from = ClientNetwork::of(client_ip::of(&extensions));
    let scope = format!("link:{}:{}", link.position, hash_token(link.email.as_str()));
    let write = write.under(&app, scope)?;
    let send = async || {
        count(&app, ApplicationLimit::Network(from))?;
        let reader = crate::language::of_reader(&app, &write.caller, &headers).await?;
        let sending = send_link(&app, from, opening, &link, reader).await?;
        if sending == Sending::QueueFull {
            return Err(ApiError::MailQueueFull);
        }
        let delayed = (sending == Sending::Delayed).then_some(true);
        let body = ApplicationStartResponse { expires_in: LINK_MS / 1_000, delayed };
        Ok(serde_json::to_value(body).map_err(Fault::from)?)
    };
    let (body, replayed) = write.run_cached(&app, REPEAT_WINDOW, send).await?;
    Ok(Reply::unchecked(Json(body).into_response(), replayed))
}

pub(crate) async fn read_link(
    State(app): State<SharedApp>,
    write: WriteRequest<ApplicationLinkBody>,
) -> Result<Json<ApplicationLinkResponse>, ApiError> {
    let link = open_link(&app, &write.body.token)?;
    openings::find(&app, link.position).await?;
    Ok(Json(ApplicationLinkResponse {
        has_applied: has_applied(&app, link.clone()).await?,
        position_id: link.position,
        email: link.email.as_str().to_owned(),
        name: link.name,
    }))
}

pub(crate) async fn confirm(
    State(app): State<SharedApp>,
    extensions: Extensions,
    Query(zone): Query<ZoneQuery>,
    Query(shown): Query<NoticeQuery>,
    write: WriteRequest<ApplicationForm>,
) -> Result<Created<ApplicationConfirmResponse>, ApiError> {
    let link = open_link(&app, &write.body.token)?;
    let scope = format!("application:{}", hash_token(write.body.token.trim()));
    let write = write.under(&app, scope)?;
    let from = ClientNetwork::of(client_ip::of(&extensions));
    let command = async || {
        let step = prepare(&app, &write, from, link.clone(), shown).await?;
        write.staged.after(zone.for_applicant(&step));
        Ok(step.into())
    };
    let done = write.run(&app, command).await?;

    let position = link.position;
    let find = move |db: &Connection| for_form(db, position, (&link.email, &link.name));
    let (_, stored) = application_files::outcome(&app, position, find).await?;
    let files = &write.body.files;
    let missing = files.iter().filter(|file| !stored.contains(&file.sha256));
    Ok(done.reply(Json(ApplicationConfirmResponse {
        cv_stored: stored.first() == files.first().map(|file| &file.sha256),
        files_not_stored: missing.map(|file| file.name.clone()).collect(),
    })))
}

/// Checks the form and stores its files. Returns the command that completes it.
async fn prepare(
    app: &SharedApp,
    write: &WriteRequest<ApplicationForm>,
    from: ClientNetwork,
    link: ApplicationLink,
    shown: NoticeQuery,
) -> Result<IntakeCommand, ApiError> {
    let opening = openings::find(app, link.position).await?;
    let answers = checked_answers(&opening.page.questions, &write.body.answers)?;
    let phone = phone_number(&write.body.phone)?;
    if let Some(sha256) = shown.notice {
        let has_agreed = write.body.other_positions;
        let backup_days = super::retention_notice::backup_days(app).await?;
        let email = link.email.clone();
        write.staged.after([notice::record(&opening, backup_days, &sha256, email, has_agreed)?]);
    }
    count(app, ApplicationLimit::Uploads(mailbox(&link.email)))?;

    let files = &write.body.files;
    let mut documents =
        application_files::parse_all(application_files::Sender::Candidate, files).await?;
    if has_applied(app, link.clone()).await? {
        // The command will change nothing, so the files need not be stored.
        documents.truncate(1);
        documents[0].text.clear();
    } else {
        charge_place(app, from, &link).await?;
        charge_upload(app, from, &link, files).await?;
        for (document, upload) in documents.iter().zip(files) {
            let email = link.email.clone();
            application_files::store(app, write, (&document.file, upload), email, Some(opening.id))
                .await?;
        }
    }

    let (file, text) = application_files::stage_coverage(write, documents.remove(0));
    let candidate = Box::new(CandidateWithCv {
        position: link.position,
        new_id: PersonId(fresh()),
        email: link.email,
        name: link.name,
        phone,
        source: if link.source.is_empty() { DEFAULT_SOURCE.to_owned() } else { link.source },
        file,
        text,
    });
    Ok(IntakeCommand::Apply {
        candidate,
        answers,
        link_issued_at: link.issued_at,
        other_positions: write.body.other_positions,
        retention_days: opening.retention_days,
        documents,
    })
}

/// The answers in the order of the questions. Each names its question, so that a page which was
/// edited meanwhile cannot file it under another.
fn checked_answers(
    questions: &[ApplicationQuestion],
    json: &str,
) -> Result<Vec<ApplicationAnswer>, ApiError> {
    let format = "must be a JSON array of objects with `question` and `answer`";
    let mut given: Vec<ApplicationAnswer> =
        serde_json::from_str(if json.is_empty() { "[]" } else { json })
            .map_err(|_| Refusal::field("answers", format))?;
    let mut answers = Vec::new();
    for question in questions {
        let index = given.iter().position(|one| one.question == question.text);
        let text = index.map(|index| given.remove(index).answer).unwrap_or_default();
        let answer = limited("answers", &text, ANSWER_CHARS_MAX)?;
        if !answer.is_empty() {
            let refusal = |takes| {
                let detail = format!("“{}” takes {takes}", question.text);
                Refusal::field("answers", detail).with_key(question.refusal_key())
            };
            let answer = question.accept(&answer).map_err(refusal)?;
            answers.push(ApplicationAnswer { question: question.text.clone(), answer });
        } else if question.required {
            let detail = format!("“{}” must be answered", question.text);
            let key = ErrorKey::AnswerRequired { question: question.text.clone() };
            return Err(Refusal::field("answers", detail).with_key(key).into());
        }
    }
    if given.is_empty() {
        Ok(answers)
    } else {
        let detail = "the questions have changed; load them again";
        Err(Refusal::field("answers", detail).with_key(ErrorKey::QuestionsChanged).into())
    }
}

fn open_link(app: &SharedApp, token: &str) -> Result<ApplicationLink, Refusal> {
    let detail = "this link is incomplete or has expired; request another on the application page";
    ApplicationLink::open(&app.secrets, token.trim())
        // A link from a clock that was far ahead would outlast the record of its use.
        .filter(|link| (app.replica.now().0 - link.issued_at.0).abs() < LINK_MS)
        .ok_or_else(|| {
            Refusal::new(RefusalCode::NotFound, detail)
                .about("token")
                .with_key(ErrorKey::ApplicationLinkExpired)
        })
}

/// Refuses a used link whose application is no longer stored under its address.
async fn has_applied(app: &SharedApp, link: ApplicationLink) -> Result<bool, ApiError> {
    let read = move |db: &Connection| {
        let sender = (&link.email, link.name.as_str());
        if used_links::is_spent(db, link.position, sender, link.issued_at)? {
            return Ok(None);
        }
        query::hiring::intake::applicant_state(db, link.position, sender, link.issued_at).map(Some)
    };
    Ok(app.replica.read(read).await?.ok_or_else(used_link)? == ApplicantState::Applied)
}

pub(super) fn count(app: &SharedApp, limit: ApplicationLimit) -> Result<(), ApiError> {
    match app.limiter.count_application(limit, Instant::now()) {
        Some(status) if !status.within => {
            let seconds = status.wait.as_secs() + 1;
            let detail = format!("too many applications at once; try again in {seconds} seconds");
            Err(ApiError::Limited { detail, retry_after: status.wait })
        }
        _ => Ok(()),
    }
}
