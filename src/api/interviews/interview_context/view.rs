//! Loads an interview as one viewer sees it.

use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::permission::{AccessRequest, Actor, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_room::view::{self, InterviewView};
use greenroom_services::app::SharedApp;
use greenroom_store::{Fault, query};

/// The interview as this viewer sees it. Without access it is `not_found`.
pub(crate) async fn view_for(
    app: &SharedApp,
    interview: InterviewId,
    viewer: impl Into<Actor>,
) -> Result<InterviewView, ApiError> {
    view_with(app, viewer.into(), move |db| query::interviews::room::load(db, interview)).await
}

/// The interview as it was after the command whose first event is `seq`, or at creation (0). A
/// replayed request therefore gets the original response, whatever has happened since.
pub(crate) async fn view_after(
    app: &SharedApp,
    interview: InterviewId,
    viewer: impl Into<Actor>,
    seq: u64,
) -> Result<InterviewView, ApiError> {
    view_with(app, viewer.into(), move |db| query::interviews::room::after_act(db, interview, seq))
        .await
}

async fn view_with(
    app: &SharedApp,
    viewer: Actor,
    load: impl FnOnce(&query::Connection) -> Result<Option<Room>, Fault> + Send + 'static,
) -> Result<InterviewView, ApiError> {
    let read = move |db: &query::Connection| {
        let Some(room) = load(db)? else { return Ok(None) };
        let names = view::names(db, &room)?;
        let started_questions = query::interviews::event::begun(db, &room)?;
        Ok(Some((room, names, started_questions)))
    };
    match app.replica.read(read).await? {
        Some((room, names, started_questions)) => {
            may(viewer, AccessRequest::Room(RoomPermission::See, &room))?;
            Ok(view::interview(&room, &names, &started_questions, viewer))
        }
        None => Err(Refusal::not_found("interview").into()),
    }
}
