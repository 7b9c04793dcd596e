//! The Today page: everything that needs the caller, and their next interviews.

pub(crate) mod alerts;
mod hires;
mod identities;
pub(crate) mod interviews;
pub(crate) mod password_requests;
mod screening;
mod waiting;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::Paging;
use greenroom_services::app::SharedApp;
use greenroom_services::app::system_tasks::SystemTask;
use greenroom_store::query::Connection;
use greenroom_store::query::hiring::tasks::positions;
use greenroom_store::query::hiring::{application_retention, closing};
use greenroom_store::query::operations::pause;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::groups::last_coach::{self, GroupToHandOver};

/// Items of each kind unless the request asks for more: about one screen.
const ITEMS: usize = 20;

/// The length of the lists.
#[derive(Deserialize)]
pub(crate) struct TodayQuery {
    limit: Option<usize>,
}

/// What needs the caller.
#[derive(Serialize, ToSchema)]
pub(crate) struct TodayResponse {
    /// Urgent tasks, newest first.
    alerts: Vec<alerts::AlertResponse>,
    /// Scorecards, decisions, disputes and panels to complete, oldest first.
    tasks: Vec<interviews::InterviewTask>,
    /// Candidates who wait, by position and stage.
    waiting: Vec<waiting::WaitingGroup>,
    /// The offers without an answer in the positions that the caller owns. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    offers: Vec<super::offers::view::OfferTask>,
    /// Hired people whose records wait for an export or a confirmation. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    hires: Vec<hires::HireTask>,
    /// Closed positions that still have active candidates. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    closings: Vec<waiting::ClosingTask>,
    /// Positions whose rejected candidates have not all been told. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    not_told: Vec<screening::NotToldTask>,
    /// Comments that ask the caller, oldest first. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    mentions: Vec<screening::MentionTask>,
    /// Unread replies to the caller's questions, oldest first. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    replies: Vec<screening::ReplyTask>,
    /// The caller's next interviews, soonest first.
    upcoming: Vec<interviews::TodayInterview>,
    /// Whether a larger `limit` may return more.
    more: bool,
    /// For admins, why the ACME certificate could not be ordered.
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate: Option<CertificateTask>,
    /// For admins, the problems of the installation. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    system: Vec<SystemTask>,
    /// For admins, the people who cannot sign in, oldest first. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    password_requests: Vec<password_requests::PasswordRequest>,
    /// For admins, the identities that have another account's address. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    address_questions: Vec<identities::AddressQuestionTask>,
    /// For admins, the accounts that two people may share. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    shared_accounts: Vec<identities::SharedAccountTask>,
    /// For admins, the active groups that have no coach, oldest first. Absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    groups_without_coach: Vec<GroupToHandOver>,
    /// For admins, the number of enabled accounts whose directory entry was not found. Absent if 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    missing_entries: Option<usize>,
    /// For admins, true while stored applications need a default retention period. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    choose_retention: bool,
    /// For admins, while `/admin/retention/review` waits: the applications that are deleted at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    review_retention: Option<usize>,
    /// For staff, while emails are paused after a restore: when its backup was made. Else absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    restored_from: Option<Time>,
}

/// A failed certificate order.
#[derive(Serialize, ToSchema)]
pub(crate) struct CertificateTask {
    what: String,
    fix: String,
}

/// Cuts a list to the limit, and returns whether it was longer.
fn shorten<T>(list: &mut Vec<T>, limit: usize) -> bool {
    let is_longer = list.len() > limit;
    list.truncate(limit);
    is_longer
}

pub(crate) async fn today(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<TodayQuery>,
) -> Result<Json<TodayResponse>, ApiError> {
    let viewer = caller.person()?.clone();
    let now = app.replica.now();
    let limit = Paging::of(params.limit.or(Some(ITEMS)), None).limit()?;
    let certificate = certificate_task(&app, viewer.role).await?;
    let system = system_tasks(&app, &viewer).await?;

    let shared = app.clone();
    let read = move |db: &Connection| {
        let own = positions::of(db, &viewer)?;
        // One more than fits shows whether there are more.
        let mut alerts = alerts::list(db, &viewer, &own, limit + 1)?;
        let mut waiting = waiting::list(db, viewer.id, &own, now, limit + 1)?;
        let mut upcoming = interviews::upcoming(db, viewer.id, now, limit + 1)?;
        let (tasks, more_tasks) = interviews::tasks(db, &viewer, &own, now, limit)?;
        let closed = closing::unfinished(db, viewer.id, now)?;
        let mut not_told = screening::not_told(db, viewer.id, &own, &closed)?;
        let mut mentions = screening::mentions(db, viewer.id, limit + 1)?;
        let mut replies = screening::replies(db, viewer.id, limit + 1)?;
        let mut closings = waiting::closings(closed);
        let mut password_requests = password_requests::list(db, &viewer, now, limit + 1)?;
        let mut address_questions = identities::address_questions(db, &shared, &viewer, limit + 1)?;
        let mut shared_accounts = identities::shared_accounts(db, &shared, &viewer, limit + 1)?;
        let mut groups_without_coach = last_coach::tasks(db, &viewer, limit + 1)?;
        let mut offers = super::offers::view::tasks(db, &viewer, limit + 1)?;
        let mut hires = hires::list(db, &viewer, now, limit + 1)?;

        let overflows = [
            shorten(&mut alerts, limit),
            shorten(&mut waiting, limit),
            shorten(&mut upcoming, limit),
            shorten(&mut closings, limit),
            shorten(&mut not_told, limit),
            shorten(&mut mentions, limit),
            shorten(&mut replies, limit),
            shorten(&mut password_requests, limit),
            shorten(&mut address_questions, limit),
            shorten(&mut shared_accounts, limit),
            shorten(&mut groups_without_coach, limit),
            shorten(&mut offers, limit),
            shorten(&mut hires, limit),
        ];
        let more = more_tasks || overflows.contains(&true);

        let restore = pause::after_restore(db)?.filter(|_| viewer.role != Role::Candidate);
        Ok(TodayResponse {
            alerts,
            tasks,
            waiting,
            offers,
            hires,
            closings,
            not_told,
            mentions,
            replies,
            upcoming,
            more,
            certificate,
            system,
            password_requests,
            address_questions,
            shared_accounts,
            groups_without_coach,
            missing_entries: identities::missing_entries(&shared, &viewer),
            choose_retention: viewer.role == Role::Admin
                && application_retention::needs_choice(db, Some(viewer.id), now)?,
            review_retention: crate::operations::retention_review::task(db, &viewer, now)?,
            restored_from: restore.map(|restore| restore.backup_at),
        })
    };
    Ok(Json(app.replica.read(read).await?))
}

async fn system_tasks(app: &SharedApp, viewer: &Person) -> Result<Vec<SystemTask>, ApiError> {
    if viewer.role != Role::Admin {
        return Ok(Vec::new());
    }

    let mut tasks = app.system_tasks.all();
    tasks.extend(crate::operations::services::mail_delay::task(app, viewer.id).await?);
    Ok(tasks)
}

async fn certificate_task(
    app: &SharedApp,
    role: Role,
) -> Result<Option<CertificateTask>, ApiError> {
    let problem = match app.acme.as_ref() {
        Some(acme) if role == Role::Admin => acme.status().await?.problem,
        _ => None,
    };
    Ok(problem.map(|found| CertificateTask { what: found.what, fix: found.fix }))
}
