//! Turns the `spoken_language` field of a request into the command that stores it.

use greenroom_domain::command::Command;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PositionId};
use greenroom_domain::interviews::spoken_language::LanguageCommand;
use greenroom_domain::refusal::FieldError;
use greenroom_domain::text_validation::wrong;
use greenroom_http::error::ApiError;
use greenroom_inference::speech::ANY_LANGUAGE;
use greenroom_services::app::SharedApp;
use greenroom_services::transcription::language::is_code;
use greenroom_store::query;

/// The code in lower case. An empty text stands for the default.
pub(crate) fn parse(text: Option<&str>) -> Result<Option<String>, FieldError> {
    match text.unwrap_or_default().trim().to_ascii_lowercase() {
        code if code.is_empty() => Ok(None),
        code if code == ANY_LANGUAGE || is_code(&code) => Ok(Some(code)),
        _ => Err(wrong("spoken_language", "must be an ISO 639 code such as en or de, or auto")
            .with_key(ErrorKey::NotAChoice)),
    }
}

/// The command for a new interview, unless it uses the default.
pub(crate) fn for_new_interview(
    interview: InterviewId,
    requested: Option<&str>,
) -> Result<Option<Command>, FieldError> {
    let language = parse(requested)?;
    Ok(language.is_some().then(|| LanguageCommand::Interview { interview, language }.into()))
}

/// The command for a position, unless its language stays as it is.
pub(crate) async fn for_position(
    app: &SharedApp,
    position: PositionId,
    requested: Option<&str>,
) -> Result<Option<Command>, ApiError> {
    if requested.is_none() {
        return Ok(None);
    }
    let language = parse(requested)?;
    let read =
        move |db: &query::Connection| query::interviews::spoken_language::of_position(db, position);
    let is_new = app.replica.read(read).await? != language;
    Ok(is_new.then(|| LanguageCommand::Position { position, language }.into()))
}
