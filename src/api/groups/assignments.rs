//! Sets, lists and changes the assignments of a group.

use axum::Json;
use axum::extract::{Path, Query, State};
use greenroom_cluster::fresh;
use greenroom_domain::group::assignment::{Assignment, AssignmentCommand, NOTE_BYTES_MAX};
use greenroom_domain::id::AssignmentId;
use greenroom_domain::permission::GroupPermission;
use greenroom_domain::person::Person;
use greenroom_domain::practice::PracticeStyle;
use greenroom_domain::text_validation;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_http::router::reply::{Created, NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::notify::reminders::sync_email_setting;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection, group as groups};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::roster::RosterCounts;
use super::{assignment_for, created, group_for, path_id, questions};
use crate::interview_context::moment;

/// A new assignment with 1 to 20 questions.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewAssignment {
    title: String,
    /// A text from your library or from `ad` brings its key points. Others get general ones.
    #[serde(default)]
    pub(super) questions: Vec<String>,
    /// Ids from `GET /api/v1/me/questions`. They are asked after `questions`.
    #[serde(default)]
    pub(super) question_ids: Vec<String>,
    /// A job ad, which is not stored. Without any questions, five are chosen for it.
    #[serde(default)]
    pub(super) ad: Option<String>,
    /// Defaults to `coached`.
    #[serde(default)]
    style: Option<PracticeStyle>,
    /// At most 4,000 bytes.
    #[serde(default)]
    note: String,
    #[serde(default)]
    #[schema(format = DateTime)]
    due_at: Option<String>,
}

/// All that can change in an assignment. A note or a due date that is left out is removed.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AssignmentChange {
    title: String,
    #[serde(default)]
    note: String,
    #[serde(default)]
    #[schema(format = DateTime)]
    due_at: Option<String>,
}

/// An assignment, as a coach sees it.
#[derive(Serialize, ToSchema)]
pub(crate) struct AssignmentResponse {
    #[serde(flatten)]
    assignment: Assignment,
    counts: RosterCounts,
    /// Null if a reminder can be sent now.
    #[schema(required)]
    next_reminder_at: Option<Time>,
    /// Whether reminders and reviews are emailed, besides showing on the Practise page.
    sends_email: bool,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<AssignmentResponse>>, ApiError> {
    let (group, now) = (path_id("group", &id)?, app.replica.now());
    group_for(&app, caller.person()?, group, GroupPermission::Coach).await?;
    let read = move |db: &Connection| {
        let all = groups::assignment::of_group(db, group)?.into_iter();
        all.map(|assignment| response(db, assignment, now)).collect()
    };
    Ok(Json(paging.paginate(app.replica.read(read).await?)?))
}

pub(crate) async fn create(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<NewAssignment>,
) -> Result<Created<AssignmentResponse>, ApiError> {
    let (coach, group_id, body) = (write.caller.person()?, path_id("group", &id)?, &write.body);
    group_for(&app, coach, group_id, GroupPermission::Coach).await?;
    let command = async || {
        let (questions, rubrics) = questions::pin(&app, coach, body).await?.into_iter().unzip();
        let assignment = Box::new(Assignment {
            id: AssignmentId(fresh()),
            group_id,
            title: text_validation::name("title", &body.title)?,
            note: text_validation::optional_prose("note", body.note.trim(), NOTE_BYTES_MAX)?,
            style: body.style.unwrap_or(PracticeStyle::Coached),
            questions,
            due_at: moment("due_at", body.due_at.as_deref())?,
            reminded_at: None,
        });
        Ok(AssignmentCommand::Create { assignment, rubrics }.into())
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(view(&app, coach, AssignmentId(created(&done.outcome)?)).await?))
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<AssignmentResponse>, ApiError> {
    view(&app, caller.person()?, path_id("assignment", &id)?).await
}

pub(crate) async fn change(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<AssignmentChange>,
) -> Result<Reply<AssignmentResponse>, ApiError> {
    let (assignment, body) = (path_id("assignment", &id)?, &write.body);
    let change = AssignmentCommand::Change {
        assignment,
        title: text_validation::name("title", &body.title)?,
        note: text_validation::optional_prose("note", body.note.trim(), NOTE_BYTES_MAX)?,
        due_at: moment("due_at", body.due_at.as_deref())?,
    };
    let done = write.run(&app, async || Ok(change.into())).await?;
    Ok(done.reply(view(&app, write.caller.person()?, assignment).await?))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let delete = AssignmentCommand::Delete { assignment: path_id("assignment", &id)? };
    Ok(write.run(&app, async || Ok(delete.into())).await?.no_content())
}

pub(crate) async fn remind(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<AssignmentResponse>, ApiError> {
    let assignment = path_id("assignment", &id)?;
    sync_email_setting(&app).await?;
    let done =
        write.run(&app, async || Ok(AssignmentCommand::Remind { assignment }.into())).await?;
    Ok(done.reply(view(&app, write.caller.person()?, assignment).await?))
}

async fn view(
    app: &SharedApp,
    coach: &Person,
    id: AssignmentId,
) -> Result<Json<AssignmentResponse>, ApiError> {
    let assignment = assignment_for(app, coach, id, GroupPermission::Coach).await?;
    let now = app.replica.now();
    Ok(Json(app.replica.read(move |db| response(db, assignment, now)).await?))
}

fn response(
    db: &Connection,
    assignment: Assignment,
    now: Time,
) -> Result<AssignmentResponse, Fault> {
    Ok(AssignmentResponse {
        counts: RosterCounts::of(db, &assignment)?,
        next_reminder_at: assignment.next_reminder(now),
        sends_email: query::appointment::invitation::email_enabled(db)? == Some(true),
        assignment,
    })
}
