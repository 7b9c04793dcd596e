//! Handlers that show and export reports and record feedback on them.

mod spoken;

use axum::Json;
use axum::extract::{Query, State};
use axum::http::{HeaderValue, header};
use axum::response::IntoResponse;
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::{CommandOutcome, ScoringCommand};
use greenroom_domain::id::{FeedbackId, InterviewId};
use greenroom_domain::interviews::interview::{InterviewKind, InterviewState};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::permission::{CardPermission, RoomPermission};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::{limit, text_validation};
use greenroom_export::ReportFormat;
use greenroom_export::conversation::{append_code, full_report};
use greenroom_export::outline::ExportedOutline;
use greenroom_http::auth::caller::Caller;
use greenroom_http::download::attachment;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::{Created, Reply};
use greenroom_http::write::WriteRequest;
use greenroom_insight::StopSignal;
use greenroom_insight::reports::report::Report;
use greenroom_services::app::SharedApp;
use greenroom_services::outline;
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::interviews::interview_context::scorecards::card_access;
use crate::interviews::interview_context::{room_for, room_of, speech};
use crate::practice::review::{self, Reader};

/// The export format.
#[derive(Deserialize)]
pub(crate) struct ExportQuery {
    format: Option<String>,
}

/// An exported report. That of a live interview also has the notes, transcript, chat and code.
#[derive(Serialize, ToSchema)]
pub(crate) struct ReportExport {
    #[serde(flatten)]
    report: Report,
    #[schema(nullable = false)]
    notes: Option<Vec<query::interviews::conversation::ConversationNote>>,
    #[schema(nullable = false)]
    transcript: Option<Vec<query::interviews::conversation::ConversationLine>>,
    #[schema(nullable = false)]
    outline: Option<ExportedOutline>,
    #[serde(flatten)]
    written: query::interviews::chat_and_code::ChatAndCode,
}

/// Feedback on whether a report is accurate.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct FeedbackBody {
    accurate: bool,
    #[serde(default)]
    note: Option<String>,
}

/// Feedback on a report that was stored.
#[derive(Serialize, ToSchema)]
pub(crate) struct FeedbackReceiptResponse {
    #[schema(required)]
    id: Option<FeedbackId>,
    accurate: bool,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(interview): Id<InterviewId>,
) -> Result<Reply<Report>, ApiError> {
    let room = room_for(&app, interview, caller.person()?, RoomPermission::ReadReport).await?;
    Ok(as_stored(open(&app, caller.person()?, &room).await?.0))
}

/// Loads the report for a permitted reader. A live interview's report becomes visible with the
/// scorecards and has no scores, because people make that judgement. It comes with its outline.
async fn open(
    app: &SharedApp,
    person: &Person,
    room: &Room,
) -> Result<(String, ExportedOutline), ApiError> {
    let interview = room.plan.id;
    if room.plan.kind == InterviewKind::Practice {
        return Ok((stored(app, interview, room).await?, ExportedOutline::default()));
    }
    let access = card_access(app, interview, person, CardPermission::Read).await?;
    let mut report: Report =
        serde_json::from_str(&stored(app, interview, room).await?).map_err(Fault::from)?;
    let no_delivery = app
        .replica
        .read(move |db| query::hiring::guest_request::no_delivery(db, interview))
        .await?;
    report.leave_judgement(!no_delivery);
    let shared_app = app.clone();
    let read = move |db: &query::Connection| {
        let outline = outline::read(&shared_app, db, &access.room)?;
        spoken::add(&mut report, &speech::answers(&access.room, &outline), access.competencies());
        let in_code = query::interviews::pad_authors::answered_questions(db, &access.room)?;
        let coded: Vec<_> = in_code.iter().filter_map(|id| access.room.question(*id)).collect();
        spoken::add_coded(&mut report, &coded, access.competencies());
        Ok((serde_json::to_string(&report)?, speech::exported(&access.room, &outline)))
    };
    Ok(app.replica.read(read).await?)
}

/// Responds with the stored JSON unchanged. Reports are long, so it is not parsed.
pub(crate) fn as_stored(body: String) -> Reply<Report> {
    let json = HeaderValue::from_static("application/json");
    Reply::unchecked(([(header::CONTENT_TYPE, json)], body).into_response(), false)
}

pub(crate) async fn download(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(interview): Id<InterviewId>,
    Query(params): Query<ExportQuery>,
) -> Result<Reply<ReportExport>, ApiError> {
    let format = params.format.as_deref().unwrap_or("json");
    let format = ReportFormat::from_name(format)?;
    let room = room_for(&app, interview, caller.person()?, RoomPermission::ReadReport).await?;
    let (body, outline) = open(&app, caller.person()?, &room).await?;
    let person = caller.person()?.id;
    // `open` has checked that the scorecards, and so the notes, are readable.
    let conversation = match room.plan.kind {
        InterviewKind::Practice => None,
        InterviewKind::Live => Some(
            app.replica.read(move |db| query::interviews::conversation::of(db, interview)).await?,
        ),
    };
    let review = match room.plan.kind {
        InterviewKind::Practice => Some(review::load(&app, interview, Reader::Member).await?),
        InterviewKind::Live => None,
    };
    let written =
        app.replica.read(move |db| query::interviews::chat_and_code::of(db, interview)).await?;
    let render = move |_: &StopSignal| {
        let report: Report = serde_json::from_str(&body)?;
        match (&conversation, &review) {
            (Some(conversation), _) => {
                full_report(&report, conversation, &outline, &written, format)
            }
            (_, Some(review)) => {
                let file = greenroom_export::render_practice(&report, Some(review), format);
                Ok(append_code(file, &written, format))
            }
            _ => Ok(greenroom_export::render(&report, format)),
        }
    };
    let file: Result<String, Fault> = app.analyser.pool.compute(Some(person), render).await?;
    let name = format!("greenroom-{interview}.{}", format.extension());
    Ok(Reply::unchecked(attachment(&name, format.content_type(), file?), false))
}

pub(crate) async fn feedback(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<FeedbackBody>,
) -> Result<Created<FeedbackReceiptResponse>, ApiError> {
    let person = write.caller.person()?.id;
    let room = room_of(&app, interview, person).await?;
    if !room.report_ready {
        return Err(Refusal::conflict("there is no report to give feedback on yet").into());
    }
    let note = match write.body.note.as_deref().map(str::trim) {
        None | Some("") => None,
        Some(note) => Some(text_validation::prose("note", note, limit::FEEDBACK_BYTES_MAX)?),
    };
    let (feedback, accurate) = (FeedbackId(fresh()), write.body.accurate);
    let command =
        async || Ok(ScoringCommand::RateReport { feedback, interview, accurate, note }.into());
    let done = write.run(&app, command).await?;
    let id = match &done.outcome {
        CommandOutcome::Thanked { feedback } => Some(*feedback),
        _ => None,
    };
    Ok(done.reply(Json(FeedbackReceiptResponse { id, accurate })))
}

/// The stored report as JSON text, or a conflict if it does not exist yet.
pub(crate) async fn stored(
    app: &SharedApp,
    interview: InterviewId,
    room: &Room,
) -> Result<String, ApiError> {
    let body = app.replica.read(move |db| query::interviews::report::body(db, interview)).await?;
    body.ok_or_else(|| {
        Refusal::conflict(match room.state {
            InterviewState::Finished => {
                "the report is being generated; it will be ready in a few seconds"
            }
            InterviewState::Cancelled => "a cancelled interview has no report",
            _ => "the report is generated when the interview is finished",
        })
        .into()
    })
}
