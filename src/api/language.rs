//! The language in which the caller reads, and the `language` field of requests.

use axum::http::{HeaderMap, header};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::language::Language;
use greenroom_domain::refusal::FieldError;
use greenroom_domain::text_validation::wrong;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::{Deserialize, Deserializer};

/// The caller's choice, or else their browser's language.
pub(crate) async fn of_reader(
    app: &SharedApp,
    caller: &Caller,
    headers: &HeaderMap,
) -> Result<Language, ApiError> {
    Ok(preferences(app, caller, headers).await?.first().copied().unwrap_or_default())
}

/// The languages that the caller reads, best first.
pub(crate) async fn preferences(
    app: &SharedApp,
    caller: &Caller,
    headers: &HeaderMap,
) -> Result<Vec<Language>, ApiError> {
    let chosen = match caller.person_id() {
        Some(person) => app.replica.read(move |db| query::language::chosen_by(db, person)).await?,
        None => None,
    };
    Ok(chosen.into_iter().chain(accepted(headers)).collect())
}

fn accepted(headers: &HeaderMap) -> Vec<Language> {
    let value = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
    Language::accepted(value.unwrap_or_default())
}

/// Validates a code from a request.
pub(crate) fn parse(field: &str, code: &str) -> Result<Language, FieldError> {
    let codes = Language::ALL.map(Language::code);
    Language::from_code(code).ok_or_else(|| {
        wrong(field, format!("must be one of {}", codes.join(", "))).with_key(ErrorKey::NotAChoice)
    })
}

/// Distinguishes a null language, which clears it, from an omitted one.
pub(crate) fn given<'de, D: Deserializer<'de>>(
    code: D,
) -> Result<Option<Option<String>>, D::Error> {
    Option::deserialize(code).map(Some)
}
