//! Sets up and tests the LLM from the browser.
//!
//! **Invariant:** no response contains the API key, and a stored one is sent only to the address for
//! which it was entered.

use axum::Json;
use axum::extract::State;
use greenroom_auth::cluster_secrets::sealed_api_key;
use greenroom_clients::llm::LlmClient;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::limit;
use greenroom_domain::operations::OperationsCommand;
use greenroom_domain::operations::llm_server::LlmSettings;
use greenroom_domain::refusal::{FieldError, Refusal};
use greenroom_domain::text_validation::wrong;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::{NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::{App, SharedApp};
use greenroom_services::llm;
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::mail::server::{is_allowed_endpoint, line};
use super::services::self_test::ServiceTestResponse;

/// An API key. Some gateways take a signed token of a few kilobytes.
const KEY_BYTES_MAX: usize = 4_096;

/// A server with OpenAI's chat completions API. It receives every practice answer, with its
/// question and key points.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LlmServerBody {
    /// The base URL: an https address, or one on this machine.
    url: String,
    model: String,
    /// Omit it to keep the stored one; it is required again if the URL changes. An empty text
    /// removes it.
    #[serde(default)]
    api_key: Option<String>,
    /// Whether it also receives what the person's job asks for, their notes on that, and their CV.
    send_job: bool,
}

/// How the LLM is set up.
#[derive(Serialize, ToSchema)]
pub(crate) struct LlmSetupResponse {
    /// Whether the settings file or the environment names an LLM, which then wins.
    set_by_operator: bool,
    /// Whether the LLM in use receives every practice answer, and not only those asked about.
    sends_answers: bool,
    /// Whether it receives the job and the CV with them.
    sends_job: bool,
    #[schema(required)]
    stored: Option<StoredLlmServer>,
}

/// The LLM that was set up in the browser, without its key.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoredLlmServer {
    url: String,
    model: String,
    send_job: bool,
    has_key: bool,
    /// Whether a restore has made the key unreadable. The LLM is off until it is entered again.
    needs_key: bool,
}

pub(crate) async fn show(State(app): State<SharedApp>) -> Result<Json<LlmSetupResponse>, ApiError> {
    Ok(Json(view(&app).await?))
}

pub(crate) async fn save(
    State(app): State<SharedApp>,
    write: WriteRequest<LlmServerBody>,
) -> Result<Reply<LlmSetupResponse>, ApiError> {
    let command = async || {
        let (settings, _) = resolve(&app, &write.body).await?;
        Ok(OperationsCommand::SetLlm { settings: Some(settings) }.into())
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(Json(view(&app).await?)))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let command = async || Ok(OperationsCommand::SetLlm { settings: None }.into());
    let done = write.run(&app, command).await?;
    llm::reload(&app).await?;
    Ok(done.no_content())
}

/// Coaches a built-in answer with settings that are not saved.
pub(crate) async fn test(
    State(app): State<SharedApp>,
    write: WriteRequest<LlmServerBody>,
) -> Result<Json<ServiceTestResponse>, ApiError> {
    let (_, client) = resolve(&app, &write.body).await?;
    Ok(Json(ServiceTestResponse::of_coaching(&app, &client).await))
}

async fn view(app: &App) -> Result<LlmSetupResponse, ApiError> {
    let stored = llm::reload(app).await?.map(|settings| StoredLlmServer {
        has_key: settings.sealed_key.is_some(),
        needs_key: llm::open(app, &settings).is_none(),
        url: settings.url,
        model: settings.model,
        send_job: settings.send_job,
    });

    let in_use = llm::current(app);
    Ok(LlmSetupResponse {
        set_by_operator: app.configured_llm.is_some(),
        sends_answers: in_use.as_ref().is_some_and(|llm| llm.reads || llm.rephrases),
        sends_job: in_use.is_some_and(|llm| llm.reads_job),
        stored,
    })
}

/// The settings that a request asks for, and a client for them.
async fn resolve(app: &App, body: &LlmServerBody) -> Result<(LlmSettings, LlmClient), ApiError> {
    if app.configured_llm.is_some() {
        let detail = "chat.url is set in the settings file or the environment; change it there, \
             or remove the chat settings and restart";
        return Err(Refusal::conflict(detail).into());
    }

    let url = validate_url(&body.url)?;
    let model = line("model", Some(&body.model), limit::CHAT_MODEL_BYTES_MAX)?
        .ok_or_else(|| wrong("model", "is required").with_key(ErrorKey::Required))?;

    let stored = app.replica.read(query::operations::llm_server::settings).await?;
    let had_key = stored.as_ref().is_some_and(|stored| stored.sealed_key.is_some());
    let same = stored.filter(|stored| stored.url == url);
    let since = same.as_ref().map_or_else(|| app.replica.now(), |same| same.since);
    let sealed_key = match &body.api_key {
        Some(key) => seal(app, key)?,
        None if had_key => same.ok_or_else(key_required)?.sealed_key,
        None => None,
    };

    let settings = LlmSettings { url, model, sealed_key, send_job: body.send_job, since };
    let client = llm::open(app, &settings).ok_or_else(key_required)?;
    Ok((settings, client))
}

/// Answers and CVs never cross a network unencrypted on an admin's word. The operator can allow it.
fn validate_url(text: &str) -> Result<String, FieldError> {
    if text.contains('?') {
        let detail = "must have no query; for Azure, use https://NAME.openai.azure.com/openai/v1 \
            with the deployment's name as the model";
        return Err(wrong("url", detail).with_key(ErrorKey::LlmAddressHasQuery));
    }
    let url = greenroom_config::definitions::llm_base_url(text).ok();
    let url = url.map(|url| url.trim_end_matches("/chat/completions").to_owned());
    url.filter(|url| is_allowed_endpoint(url)).ok_or_else(|| {
        let detail = "must be an https address that is not link-local, or one on this machine, \
            such as http://127.0.0.1:11434/v1; set any other as chat.url in the settings file";
        wrong("url", detail).with_key(ErrorKey::NotAnLlmAddress)
    })
}

fn seal(app: &App, key: &str) -> Result<Option<String>, ApiError> {
    let Some(key) = line("api_key", Some(key), KEY_BYTES_MAX)? else { return Ok(None) };
    if !key.chars().all(|letter| letter.is_ascii_graphic()) {
        let detail = "must be only the key, without spaces";
        return Err(wrong("api_key", detail).with_key(ErrorKey::Invalid).into());
    }

    let sealed = sealed_api_key::seal(&app.secrets, &key);
    Ok(Some(sealed.ok_or_else(|| Fault::plain("cannot encrypt the API key"))?))
}

fn key_required() -> FieldError {
    let detail = "is required again for a new address, and after a restore; send an empty text \
        if the server needs none";
    wrong("api_key", detail).with_key(ErrorKey::Required)
}
