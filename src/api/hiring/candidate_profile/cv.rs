//! Handlers for the CV of a candidate's applications, on their page and in their interviews.

use axum::Json;
use axum::extract::{Path, State};
use axum::http::header;
use axum::response::{IntoResponse, Response};

use crate::api::interview_context::scorecards::names;
use crate::api::interview_context::{interview_id, room_for, room_of};
use crate::api::practice::cv as files;
use crate::cluster::fresh;
use crate::documents::DocumentKind;
use crate::domain::command::ProfileCommand;
use crate::domain::file::NewFile;
use crate::domain::id::{FileId, InterviewId, PersonId};
use crate::domain::interview::{InterviewKind, MemberRole};
use crate::domain::permission::{AccessRequest, RoomPermission, may};
use crate::domain::person::Person;
use crate::domain::refusal::{Refusal, RefusalCode};
use crate::domain::room::Room;
use crate::domain::schema_version::{self, RECRUITING};
use crate::http::auth::caller::Caller;
use crate::http::error::ApiError;
use crate::http::extract::body::{EmptyBody, Upload, WriteOutcome, WriteRequest};
use crate::http::router::reply::{NoContent, Reply};
use crate::http::state::SharedApp;
use crate::store::Fault;
use crate::store::query::candidate_access::{self, Viewer};
use crate::store::query::candidate_profile::{self, StoredCv};
use crate::store::query::{self, Connection};

use super::responses::{CandidateCv, CandidateResponse, InterviewCv, InterviewCvsResponse};
use super::{Visible, view, visible};

pub(crate) async fn download(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Response, ApiError> {
    let Visible { person, viewer, access } = visible(&app, caller.person()?, &id).await?;
    let read = move |db: &Connection| {
        let Some(cv) = candidate_access::cv(db, &viewer, &access, person)? else { return Ok(None) };
        Ok(Some((query::uploaded_file::content(db, &cv.file)?, cv.file)))
    };
    let (content, file) = app.replica.read(read).await?.ok_or_else(|| Refusal::not_found("CV"))?;
    let headers = [
        (header::CONTENT_DISPOSITION, files::disposition(&file.name, &file.media_type)),
        (header::CONTENT_TYPE, file.media_type),
        (header::CACHE_CONTROL, "private, no-store".to_owned()),
    ];
    Ok((headers, content).into_response())
}

pub(crate) async fn upload(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<Upload>,
) -> Result<Reply<CandidateResponse>, ApiError> {
    let caller = write.caller.person()?;
    let person = visible(&app, caller, &id).await?.person;
    let done = store(&app, &write, person, None).await?;
    Ok(done.reply(view(&app, caller, person).await?))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let person = visible(&app, write.caller.person()?, &id).await?.person;
    let done = write.run(&app, async || Ok(ProfileCommand::DeleteCv { person }.into())).await?;
    Ok(done.no_content())
}

/// Returns the candidates' CVs to the panel, and a candidate's own CV to them.
pub(crate) async fn in_interview(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<InterviewCvsResponse>, ApiError> {
    let caller = caller.person()?;
    let room = room_of(&app, interview_id(&id)?, caller).await?;
    if room.plan.kind == InterviewKind::Practice {
        let detail = "a practice uses your private CV; GET /api/v1/me/cv";
        return Err(Refusal::conflict(detail).into());
    }
    if room.part(caller.id) != Some(MemberRole::Candidate) {
        may(caller, AccessRequest::Room(RoomPermission::SeeKit, &room))?;
    }
    interview_view(&app, caller, room).await
}

/// Stores the CV of the caller, who is a candidate of this interview and may be a guest.
pub(crate) async fn upload_own(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<Upload>,
) -> Result<Reply<InterviewCvsResponse>, ApiError> {
    let caller = write.caller.person()?;
    let room = room_for(&app, interview_id(&id)?, caller, RoomPermission::SpeakForSelf).await?;
    if room.state.is_over() {
        let detail = "this interview is over; send your CV to the person who invited you";
        return Err(Refusal::new(RefusalCode::RoomClosed, detail).into());
    }
    let (person, interview) = (caller.id, room.plan.id);
    // Staff can copy a guest's link, so an interview that cannot show a CV cannot replace it.
    let is_locked = move |db: &Connection| {
        Ok(candidate_profile::cv(db, person)?.is_some() && own(db, person, interview)?.is_none())
    };
    if app.replica.read(is_locked).await? {
        let detail = "your CV cannot be replaced here; send it to the person who invited you";
        return Err(Refusal::denied(detail).into());
    }
    let done = store(&app, &write, person, Some(interview)).await?;
    Ok(done.reply(interview_view(&app, caller, room).await?))
}

async fn interview_view(
    app: &SharedApp,
    caller: &Person,
    room: Room,
) -> Result<Json<InterviewCvsResponse>, ApiError> {
    let caller = caller.clone();
    let read = move |db: &Connection| {
        let viewer = Viewer::of(db, &caller)?;
        let is_candidate = |person| room.part(person) == Some(MemberRole::Candidate);
        let mut people: Vec<PersonId> = room.members.keys().copied().collect();
        people.retain(|id| is_candidate(*id) && (*id == caller.id || !is_candidate(caller.id)));
        let mut items = Vec::new();
        for (person_id, display_name) in names(db, people)? {
            let cv = match candidate_access::of(db, &viewer, person_id)? {
                Some(access) => candidate_access::cv(db, &viewer, &access, person_id)?,
                None if person_id == caller.id => own(db, person_id, room.plan.id)?,
                None => None,
            };
            let cv = cv.map(|cv| CandidateCv::of(person_id, cv));
            items.push(InterviewCv { person_id, display_name, cv });
        }
        Ok(InterviewCvsResponse { items })
    };
    Ok(Json(app.replica.read(read).await?))
}

/// A candidate's CV, if this interview shares it.
fn own(
    db: &Connection,
    person: PersonId,
    interview: InterviewId,
) -> Result<Option<StoredCv>, Fault> {
    let all = candidate_access::candidacies(db, person, person)?;
    let here = all.iter().find(|one| one.interview == interview);
    Ok(candidate_profile::cv(db, person)?.filter(|cv| here.is_some_and(|here| here.shares(cv))))
}

async fn store(
    app: &SharedApp,
    write: &WriteRequest<Upload>,
    person: PersonId,
    interview: Option<InterviewId>,
) -> Result<WriteOutcome, ApiError> {
    // Check first, because older versions would store the chunks and refuse only the last step.
    let version = app.replica.read(query::schema_version::current).await?;
    if version < RECRUITING {
        return Err(Refusal::conflict(schema_version::too_low(RECRUITING, version)).into());
    }
    let uploader = write.caller.person()?.id;
    let command = async || {
        let (media_type, text) = text_of(&write.body).await?;
        let file = NewFile {
            id: FileId(fresh()),
            name: files::name(&write.body.name, media_type),
            media_type: media_type.to_owned(),
            bytes: write.body.bytes.len() as u64,
            sha256: files::sha256(&write.body.bytes),
        };
        files::send_parts(app, write, uploader, file.id).await?;
        Ok(ProfileCommand::SetCv { person, file, text, interview }.into())
    };
    write.run(app, command).await
}

/// The file's media type and text. A PDF without readable text is accepted, because people can
/// still read a scan.
async fn text_of(file: &Upload) -> Result<(&'static str, String), ApiError> {
    match files::read(file).await {
        Ok((media_type, extracted)) => Ok((media_type, extracted.text)),
        Err(ApiError::Refused(refusal))
            if refusal.code == RefusalCode::InputUnreadable
                && DocumentKind::of(&file.bytes) == Some(DocumentKind::Pdf) =>
        {
            Ok((DocumentKind::Pdf.media_type(), String::new()))
        }
        Err(error) => Err(error),
    }
}
