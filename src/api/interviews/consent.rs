//! Handlers for a candidate's consent to storing and analysing their speech in a live interview.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::{Path, State};
use greenroom_auth::cluster_secrets::hash_token;
use greenroom_domain::command::PrivacyCommand;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::ACCESS;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::interview_context::{interview_id, room_for, room_of};

/// A candidate's response to the consent statement.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConsentBody {
    given: bool,
    /// The SHA-256 of the statement that was shown, from the `GET` response.
    sha256: String,
}

/// The consent statement and the candidates' responses to it.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConsentResponse {
    /// Whether the caller is asked for consent.
    asked: bool,
    text: String,
    /// The SHA-256 of `text`, to be sent back with a response.
    sha256: String,
    /// Each candidate's latest response.
    now: Vec<ConsentStatus>,
    /// All responses.
    answers: Vec<ConsentRecord>,
}

/// Whether a candidate currently consents.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConsentStatus {
    person_id: PersonId,
    given: bool,
    /// Present and true if another guest session changed the response.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reversed_on_another_device: Option<bool>,
}

/// One response, with the statement that was shown.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConsentRecord {
    person_id: PersonId,
    given: bool,
    at: Time,
    text: String,
    sha256: String,
}

/// Returns the consent text and the responses: everyone's for interviewers, or else the caller's.
pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<ConsentResponse>, ApiError> {
    let (interview, person) = (interview_id(&id)?, caller.person()?);
    let room = room_of(&app, interview, person).await?;
    let may = |action| may(person, AccessRequest::Room(action, &room)).is_ok();
    let (sees_all, asked) = (may(RoomPermission::SeeConsents), may(RoomPermission::Consent));
    let only = if sees_all { None } else { Some(person.id) };
    Ok(Json(consent_view(&app, asked, interview, only).await?))
}

/// Records the caller's consent or refusal.
pub(crate) async fn answer(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<ConsentBody>,
) -> Result<Reply<ConsentResponse>, ApiError> {
    let (interview, person) = (interview_id(&id)?, write.caller.person()?.id);
    room_for(&app, interview, person, RoomPermission::Consent).await?;
    let text = app.consent_text.clone();
    let (given, sha256) = (write.body.given, hash_token(&text));
    if write.body.sha256 != sha256 {
        let detail = "this SHA-256 does not match the current consent text; fetch it again and \
             respond to that";
        return Err(Refusal::conflict(detail).into());
    }
    let command = match write.caller.guest_session() {
        Some(session) if app.has_schema(ACCESS).await? => {
            let step =
                PrivacyCommand::GuestConsent { interview, person, given, text, sha256, session };
            step.into()
        }
        _ => PrivacyCommand::Consent { interview, person, given, text, sha256 }.into(),
    };
    let done = write.run(&app, async || Ok(command)).await?;
    Ok(done.reply(Json(consent_view(&app, true, interview, Some(person)).await?)))
}

/// The consent text with the responses of all candidates, or of `only`.
async fn consent_view(
    app: &SharedApp,
    asked: bool,
    interview: InterviewId,
    only: Option<PersonId>,
) -> Result<ConsentResponse, ApiError> {
    let read = move |db: &query::Connection| {
        let answers = query::privacy::consents(db, interview, only)?;
        let latest: BTreeMap<PersonId, bool> =
            answers.iter().map(|answer| (answer.person, answer.given)).collect();
        let mut now = Vec::new();
        for (person, given) in latest {
            let reversed = query::guest_session::consent_reversed(db, interview, person)?;
            now.push(ConsentStatus {
                person_id: person,
                given,
                reversed_on_another_device: reversed.then_some(true),
            });
        }
        Ok((answers, now))
    };
    let (answers, now) = app.replica.read(read).await?;
    let answers = answers
        .into_iter()
        .map(|answer| ConsentRecord {
            person_id: answer.person,
            given: answer.given,
            at: answer.at,
            text: answer.text,
            sha256: answer.sha256,
        })
        .collect();
    let (text, sha256) = (app.consent_text.clone(), hash_token(&app.consent_text));
    Ok(ConsentResponse { asked, text, sha256, now, answers })
}
