//! The handler for chat messages. They are events, and are read like all others.

use axum::Json;
use axum::extract::{Path, State};
use greenroom_domain::command::CommandOutcome;
use greenroom_domain::room::RoomCommand;
use greenroom_domain::{limit, text_validation};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Created;
use greenroom_http::write::{WriteOutcome, WriteRequest};
use greenroom_services::app::SharedApp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::room_commands::{command, unexpected_outcome};
use crate::interview_context::interview_id;

/// A chat message.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MessageBody {
    /// At most 8,192 bytes.
    text: String,
}

/// The event that a write added.
#[derive(Serialize, ToSchema)]
pub(crate) struct NewEventResponse {
    /// Its sequence number.
    seq: u64,
}

pub(crate) async fn send(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<MessageBody>,
) -> Result<Created<NewEventResponse>, ApiError> {
    let interview = interview_id(&id)?;
    let text = text_validation::prose("text", &write.body.text, limit::CHAT_MESSAGE_BYTES_MAX)?;
    new_event(&write.run(&app, async || Ok(command(interview, RoomCommand::Chat { text }))).await?)
}

/// The response to a room command that adds one event.
pub(crate) fn new_event(done: &WriteOutcome) -> Result<Created<NewEventResponse>, ApiError> {
    let CommandOutcome::Acted { seq: Some(seq), .. } = done.outcome else {
        return Err(unexpected_outcome());
    };
    Ok(done.reply(Json(NewEventResponse { seq })))
}
