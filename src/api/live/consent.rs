//! What the candidates of a live interview say to having their words kept and analysed.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::Response;
use serde::Deserialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::auth::secret::hash_token;
use crate::domain::command::{Access, Command};
use crate::domain::id::{InterviewId, PersonId};
use crate::domain::level::ACCESS;
use crate::domain::may::{Action, InRoom, may};
use crate::domain::refusal::Refusal;
use crate::http::app::Shared;
use crate::http::body::Write;
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::store::query;

use crate::api::interview::{interview_id, room_for, room_of};

/// Whether somebody's words may be kept.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConsentBody {
    given: bool,
    /// SHA-256 of the sentence that was read, as `GET` gave it.
    sha256: String,
}

/// The sentence, and what was said to it: by everybody for interviewers, else by the caller.
pub(crate) async fn show(
    State(app): State<Shared>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<Value>, Error> {
    let (interview, person) = (interview_id(&id)?, caller.person()?);
    let room = room_of(&app, interview, person).await?;
    let may = |action| may(person, Action::Room(action, &room)).is_ok();
    let (everybody, asked) = (may(InRoom::SeeConsents), may(InRoom::Consent));
    let only = if everybody { None } else { Some(person.id) };
    Ok(Json(sentence(&app, asked, interview, only).await?))
}

/// Says yes or no to it.
pub(crate) async fn answer(
    State(app): State<Shared>,
    Path(id): Path<String>,
    write: Write<ConsentBody>,
) -> Result<Response, Error> {
    let (interview, person) = (interview_id(&id)?, write.caller.person()?.id);
    room_for(&app, interview, person, InRoom::Consent).await?;
    let text = app.consent_text.clone();
    let (given, sha256) = (write.body.given, hash_token(&text));
    if write.body.sha256 != sha256 {
        let detail = "this is not the SHA-256 of the sentence; read it again and answer that one";
        return Err(Refusal::conflict(detail).into());
    }
    let command = match write.caller.guest_session() {
        Some(session) if app.has_schema(ACCESS).await? => {
            let step = Access::GuestConsent { interview, person, given, text, sha256, session };
            Command::Access(Box::new(step))
        }
        _ => Command::Consent { interview, person, given, text, sha256 },
    };
    let done = write.run(&app, async || Ok(command)).await?;
    Ok(done.response(StatusCode::OK, Json(sentence(&app, true, interview, Some(person)).await?)))
}

/// The sentence with the answers of all candidates, or of one.
async fn sentence(
    app: &Shared,
    asked: bool,
    interview: InterviewId,
    only: Option<PersonId>,
) -> Result<Value, Error> {
    let read = move |db: &query::Connection| {
        let answers = query::privacy::consents(db, interview, only)?;
        let latest: BTreeMap<PersonId, bool> =
            answers.iter().map(|answer| (answer.person, answer.given)).collect();
        let mut now = Vec::new();
        for (person, given) in latest {
            let mut line = json!({"person_id": person, "given": given});
            if query::guest::consent_reversed(db, interview, person)? {
                line["reversed_on_another_device"] = json!(true);
            }
            now.push(line);
        }
        Ok((answers, now))
    };
    let (answers, now) = app.replica.read(read).await?;
    let all: Vec<Value> = answers
        .iter()
        .map(|answer| {
            json!({
                "person_id": answer.person, "given": answer.given, "at": answer.at,
                "text": answer.text, "sha256": answer.sha256,
            })
        })
        .collect();
    Ok(json!({
        "asked": asked,
        "text": app.consent_text,
        "sha256": hash_token(&app.consent_text),
        "now": now,
        "answers": all,
    }))
}
