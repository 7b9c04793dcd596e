//! Builds the LLM client from the settings.

use std::path::Path;

use greenroom_clients::llm::{LlmClient, LlmEndpoint};
use greenroom_config::settings::Settings;

use crate::exit::CliError;

/// The LLM client; `None` without `chat.url`.
pub(crate) fn from(settings: &Settings) -> Result<Option<LlmClient>, CliError> {
    let Some(url) = settings.chat_url.clone() else {
        // Refuse to start, because the operator expects the feature to work.
        let on = [
            ("chat.rephrase", settings.chat_rephrase),
            ("chat.read", settings.chat_read),
            ("chat.send_job", settings.chat_send_job),
        ];
        if let Some((name, _)) = on.iter().find(|(_, on)| *on) {
            return Err(CliError::usage(format!("{name} is on and chat.url is not set"))
                .next(format!("set chat.url, or turn {name} off")));
        }
        return Ok(None);
    };
    let Some(model) = settings.chat_model.clone() else {
        return Err(CliError::usage("chat.url is set and chat.model is not")
            .next("set chat.model to the model that the endpoint should use"));
    };
    if settings.chat_ca_file.is_some() && !url.starts_with("https://") {
        return Err(CliError::usage("chat.ca_file is set and chat.url is not an https address")
            .next("use an https:// URL, or remove chat.ca_file"));
    }
    let endpoint = LlmEndpoint {
        url,
        model,
        key: key("chat.api_key_file", settings.chat_api_key_file.as_deref())?,
        ca_file: settings.chat_ca_file.clone(),
        seconds: settings.chat_timeout_seconds,
        bytes_max: settings.chat_max_bytes as usize,
        rephrases: settings.chat_rephrase,
        reads: settings.chat_read,
    };

    let mut client = LlmClient::open(endpoint).map_err(CliError::usage)?;
    client.reads_job = settings.chat_send_job;
    Ok(Some(client))
}

/// Reads an API key from the first line of the setting's file, if it is set.
pub(super) fn key(setting: &str, path: Option<&Path>) -> Result<Option<String>, CliError> {
    let Some(path) = path else { return Ok(None) };
    let text = std::fs::read_to_string(path).map_err(|error| {
        CliError::usage(format!("cannot read {setting} {}", path.display())).why(error.to_string())
    })?;
    let key = text.lines().next().unwrap_or_default().trim();
    if key.is_empty() || !key.chars().all(|c| c.is_ascii_graphic()) {
        let what = format!("the first line of {} is not a valid key", path.display());
        return Err(CliError::usage(what).next("put only the key on that line"));
    }
    Ok(Some(key.to_owned()))
}
