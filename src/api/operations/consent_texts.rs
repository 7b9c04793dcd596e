//! Handlers for the organisation's consent text in each language.

use axum::Json;
use axum::extract::{Path, State};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::language::{Language, LocaleCommand};
use greenroom_domain::limit::CONSENT_TEXT_BYTES_MAX;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::prose;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::Page;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::{SharedApp, consent};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The organisation's own text.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConsentTextBody {
    /// Null returns to the default.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required)]
    text: Option<String>,
    /// Refuses the change if the text is another one by now.
    base_text: Option<String>,
}

/// What the readers of one language are asked to agree to.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConsentTextResponse {
    language: Language,
    text: String,
    source: ConsentTextSource,
}

/// Where a text comes from. `setting` stands for `privacy.consent_text`.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ConsentTextSource {
    Custom,
    Setting,
    BuiltIn,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
) -> Result<Json<Page<ConsentTextResponse>>, ApiError> {
    let mut items = Vec::new();
    for language in Language::ALL {
        items.push(view(&app, language).await?);
    }
    Ok(Json(Page::whole(items)))
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    Path(code): Path<String>,
) -> Result<Json<ConsentTextResponse>, ApiError> {
    let language = Language::from_code(&code).ok_or_else(|| Refusal::not_found("language"))?;
    Ok(Json(view(&app, language).await?))
}

pub(crate) async fn replace(
    State(app): State<SharedApp>,
    Path(code): Path<String>,
    write: WriteRequest<ConsentTextBody>,
) -> Result<Reply<ConsentTextResponse>, ApiError> {
    let language = Language::from_code(&code).ok_or_else(|| Refusal::not_found("language"))?;
    let checked = |text: &str| prose("text", text.trim(), CONSENT_TEXT_BYTES_MAX);
    let text = write.body.text.as_deref().map(checked).transpose()?;
    let current = consent::text(&app, language).await?.text;
    let is_stale = write.body.base_text.as_ref().is_some_and(|base| *base != current);
    let command = async || {
        if is_stale {
            let detail = "the consent text has changed since you loaded it; load it again";
            return Err(Refusal::conflict(detail)
                .about("base_text")
                .with_key(ErrorKey::Stale)
                .into());
        }
        Ok(LocaleCommand::SetConsentText { language: code, text }.into())
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(Json(view(&app, language).await?)))
}

async fn view(app: &SharedApp, language: Language) -> Result<ConsentTextResponse, ApiError> {
    let found = consent::text(app, language).await?;
    let source = match found.language {
        None => ConsentTextSource::Setting,
        Some(_) if found.is_custom => ConsentTextSource::Custom,
        Some(_) => ConsentTextSource::BuiltIn,
    };
    Ok(ConsentTextResponse { language, text: found.text, source })
}
