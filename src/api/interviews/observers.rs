//! Lets a manager or an admin join a live interview that they may read, as an observer.
//!
//! **Invariant:** only members get a socket. An observer is a member, so the event log, the member
//! list and presence all show them.

use axum::Json;
use axum::extract::{Path, State};

use super::crud::seen_after;
use super::room_commands::{command, unexpected_outcome};
use crate::api::interview_context::{interview_id, room_of};
use crate::domain::command::CommandOutcome;
use crate::domain::interview::MemberRole;
use crate::domain::refusal::Refusal;
use crate::domain::room::RoomCommand;
use crate::http::error::ApiError;
use crate::http::extract::body::{EmptyBody, WriteRequest};
use crate::http::router::reply::Reply;
use crate::http::state::SharedApp;
use crate::room::view::InterviewView;

pub(crate) async fn join(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<InterviewView>, ApiError> {
    let (interview, caller) = (interview_id(&id)?, write.caller.person()?);
    let add = async || {
        // Of non-members, only managers and admins get the room, and only of a live interview.
        let room = room_of(&app, interview, caller).await?;
        // Adding a member again would change their role.
        if let Some(part) = room.part(caller.id) {
            let detail = format!("you are already this interview's {}; enter it", part.as_str());
            return Err(Refusal::conflict(detail).into());
        }
        let part = MemberRole::Observer;
        Ok(command(interview, RoomCommand::AddMember { person: caller.id, part }))
    };
    let done = write.run(&app, add).await?;
    let CommandOutcome::Acted { seq: Some(seq), .. } = done.outcome else {
        return Err(unexpected_outcome());
    };
    Ok(done.reply(Json(seen_after(&app, interview, caller, seq).await?)))
}
