//! Reads a text aloud with the installed voice. Neither the text nor the sound is stored or logged.

use axum::extract::State;
use axum::http::header::CONTENT_TYPE;
use axum::response::{IntoResponse, Response};
use greenroom_cluster::Unavailable;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_validation;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_inference::scheduler::SynthesisError;
use greenroom_runtime::pool::Requester;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use serde::Deserialize;
use utoipa::ToSchema;

/// What to say.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SpokenText {
    /// At most 600 bytes. Send a longer text sentence by sentence.
    text: String,
}

/// About 40 s of sound.
const TEXT_BYTES_MAX: usize = 600;

pub(crate) async fn speak(
    State(app): State<SharedApp>,
    write: WriteRequest<SpokenText>,
) -> Result<Response, ApiError> {
    write.caller.person()?;
    // A partitioned node would not know about newly disabled accounts.
    if !app.replica.is_in_touch() {
        return Err(Unavailable::CutOff.into());
    }
    let text = text_validation::prose("text", &write.body.text, TEXT_BYTES_MAX)?;
    app.voice.check().map_err(refusal)?;

    let (engine, sample) = (app.engine.clone(), text.clone());
    let detected =
        tokio::task::spawn_blocking(move || greenroom_insight::is_foreign(&engine, &sample));
    if detected.await.map_err(|error| Fault::new("cannot detect the language", error))? {
        return Ok(NoContent::default().into_response());
    }

    Ok(match app.voice.speak(Requester::current(), &text).await.map_err(refusal)? {
        Some(file) => ([(CONTENT_TYPE, "audio/wav")], file).into_response(),
        None => NoContent::default().into_response(),
    })
}

/// Hides why a voice is broken, because the reason names a file on the server.
fn refusal(error: SynthesisError) -> Refusal {
    match &error {
        SynthesisError::Missing => Refusal::new(RefusalCode::SpeechUnavailable, error.to_string()),
        SynthesisError::TooLong => Refusal::field("text", error.to_string()),
        SynthesisError::Busy => Refusal::new(RefusalCode::RateLimited, error.to_string()),
        SynthesisError::Broken(why) => {
            tracing::warn!(why, "a text was not read aloud");
            let detail = "the voice is unavailable at the moment; an admin can find the reason \
                 under System status and in the log";
            Refusal::new(RefusalCode::SpeechUnavailable, detail)
        }
    }
}
