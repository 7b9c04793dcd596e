//! The settings of the optional LLM for practices. Without `chat.url`, an admin can set one up.

use greenroom_domain::limit;

use super::super::value::{self, SettingValue};
use super::{Setting, SettingType};

pub(super) const URL: Setting = Setting {
    key: "chat.url",
    env: "GREENROOM_CHAT_URL",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "http://127.0.0.1:11434/v1",
    brief: "Base URL of a chat-completions endpoint",
    long: "`/chat/completions` is appended. It replaces a model that an admin set up in the \
         browser. When a person asks for a rewrite or asks about their feedback, the model receives \
         the question, its key points and the answer. Through the API it also writes example \
         answers and questions on request, and then receives the CV or lines of a job ad. So a \
         third-party server receives personal data. `http://` is unencrypted: use it only on this \
         machine or in your own network. Redirects are not followed. In a cluster the leader sends \
         the requests, so set it on every node.",
    set: |settings, value| {
        settings.chat_url = Some(base(value.text()?)?);
        Ok(())
    },
    get: |settings| settings.chat_url.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const MODEL: Setting = Setting {
    key: "chat.model",
    env: "GREENROOM_CHAT_MODEL",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "llama3.1:8b",
    brief: "Name of the model to request from `chat.url`",
    long: "Required with `chat.url`. It is shown next to each text that the model wrote.",
    set: |settings, value| {
        settings.chat_model = Some(model_name(value.text()?)?);
        Ok(())
    },
    get: |settings| settings.chat_model.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const API_KEY_FILE: Setting = Setting {
    key: "chat.api_key_file",
    env: "GREENROOM_CHAT_API_KEY_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/chat-key",
    brief: "File with the API key for `chat.url`",
    long: "Its first line is sent as a bearer token. Without it, no token is sent.",
    set: |settings, value| value::path(value).map(|at| settings.chat_api_key_file = Some(at)),
    get: |settings| {
        let path = settings.chat_api_key_file.as_ref();
        path.map(|path| SettingValue::Text(path.display().to_string()))
    },
    flagged: |_| None,
};

pub(super) const CA_FILE: Setting = Setting {
    key: "chat.ca_file",
    env: "GREENROOM_CHAT_CA_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/chat-ca.pem",
    brief: "PEM file with the CA certificates to trust for `chat.url`",
    long: "For `https://` only. It replaces the system trust store, and is read at startup.",
    set: |settings, value| value::path(value).map(|path| settings.chat_ca_file = Some(path)),
    get: |settings| {
        let path = settings.chat_ca_file.as_ref();
        path.map(|path| SettingValue::Text(path.display().to_string()))
    },
    flagged: |_| None,
};

pub(super) const REPHRASE: Setting = Setting {
    key: "chat.rephrase",
    env: "GREENROOM_CHAT_REPHRASE",
    flag: None,
    takes: SettingType::Switch,
    default: Some("false"),
    example: "",
    brief: "Whether the model writes the follow-up questions of coached practices",
    long: "Requires `chat.url`. Questions and answers are then sent to the model automatically, so \
         turn it on only if users have agreed. A follow-up is marked with the model's name and \
         stored with the practice. If the model is slow, unavailable, or invents a number or a \
         name, the prepared question is asked. `chat.read` includes this.",
    set: |settings, value| {
        settings.chat_rephrase = value.switch()?;
        Ok(())
    },
    get: |settings| Some(SettingValue::Switch(settings.chat_rephrase)),
    flagged: |_| None,
};

pub(super) const READ: Setting = Setting {
    key: "chat.read",
    env: "GREENROOM_CHAT_READ",
    flag: None,
    takes: SettingType::Switch,
    default: Some("false"),
    example: "",
    brief: "Whether the model coaches every practice answer",
    long: "Requires `chat.url`. Each question and answer is then sent to the model automatically, \
         and the page says so. The model ticks key points, and writes the praise and the next \
         step. Its quotes are verified, and its words are marked with its name and stored with the \
         answer. It is never used in live interviews.",
    set: |settings, value| {
        settings.chat_read = value.switch()?;
        Ok(())
    },
    get: |settings| Some(SettingValue::Switch(settings.chat_read)),
    flagged: |_| None,
};

pub(super) const SEND_JOB: Setting = Setting {
    key: "chat.send_job",
    env: "GREENROOM_CHAT_SEND_JOB",
    flag: None,
    takes: SettingType::Switch,
    default: Some("false"),
    example: "",
    brief: "Whether the model also receives the person's job and CV",
    long: "Requires `chat.url`. With each answer that it coaches or is asked about, the model then \
         receives the job's title and employer, what the ad asks for, the person's notes on that, \
         and their CV. The page says so. Without it, the model's advice cannot refer to them.",
    set: |settings, value| {
        settings.chat_send_job = value.switch()?;
        Ok(())
    },
    get: |settings| Some(SettingValue::Switch(settings.chat_send_job)),
    flagged: |_| None,
};

pub(super) const TIMEOUT: Setting = Setting {
    key: "chat.timeout",
    env: "GREENROOM_CHAT_TIMEOUT",
    flag: None,
    takes: SettingType::Number(1, limit::CHAT_SECONDS_MAX),
    default: Some("20"),
    example: "",
    brief: "Timeout for the endpoint, in seconds",
    long: "After a timeout the user is told that the model is too slow. Coaching runs in the \
         background, and may take up to four times as long. One request that timed out stays \
         open for up to 5 minutes, so that the server can finish loading the model.",
    set: |settings, value| {
        settings.chat_timeout_seconds = value::number(value, 1, limit::CHAT_SECONDS_MAX)?;
        Ok(())
    },
    get: |settings| Some(SettingValue::Number(settings.chat_timeout_seconds as i64)),
    flagged: |_| None,
};

pub(super) const MAX_BYTES: Setting = Setting {
    key: "chat.max_bytes",
    env: "GREENROOM_CHAT_MAX_BYTES",
    flag: None,
    takes: SettingType::Number(1_024, limit::CHAT_BYTES_MAX),
    default: Some("65536"),
    example: "",
    brief: "Size limit for the endpoint's responses, in bytes",
    long: "A larger response is discarded. An example answer is about 2 KiB.",
    set: |settings, value| {
        settings.chat_max_bytes = value::number(value, 1_024, limit::CHAT_BYTES_MAX)?;
        Ok(())
    },
    get: |settings| Some(SettingValue::Number(settings.chat_max_bytes as i64)),
    flagged: |_| None,
};

/// Validates a model name.
pub(super) fn model_name(text: &str) -> Result<String, String> {
    let name = text.trim();
    if name.is_empty() || name.len() > limit::CHAT_MODEL_BYTES_MAX {
        return Err(format!("must be 1 to {} bytes", limit::CHAT_MODEL_BYTES_MAX));
    }
    Ok(name.to_owned())
}

/// Validates a base URL and removes its trailing slash.
pub fn base(text: &str) -> Result<String, String> {
    let invalid = || "expected a URL such as http://127.0.0.1:11434/v1".to_owned();
    let (scheme, rest) = text.trim().split_once("://").ok_or_else(invalid)?;
    let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
    let origin = value::origin(&format!("{scheme}://{authority}"))?;
    if path.contains('?') {
        let azure = "https://NAME.openai.azure.com/openai/v1";
        return Err(format!("expected a URL without a query; for Azure, use {azure}"));
    }
    let plain = |c: char| c.is_ascii_alphanumeric() || "-._~/".contains(c);
    if !path.chars().all(plain) {
        return Err(invalid());
    }
    Ok(format!("{origin}/{path}").trim_end_matches('/').to_owned())
}

#[cfg(test)]
mod tests {
    use super::base;

    #[test]
    fn base_url_must_be_http_or_https_without_a_query() {
        for (text, is) in [
            ("http://127.0.0.1:11434/v1/", "http://127.0.0.1:11434/v1"),
            ("http://models:8000", "http://models:8000"),
            (" https://Models.example.org/openai/v1", "https://models.example.org/openai/v1"),
            ("https://[::1]:8443/v1", "https://[::1]:8443/v1"),
        ] {
            assert_eq!(base(text), Ok(is.to_owned()));
        }
        for invalid in [
            "",
            "models:80",
            "ftp://a/v1",
            "http://",
            "http://a/v1?k=1",
            "http://a b/",
            "https://u@a",
        ] {
            assert!(base(invalid).is_err(), "{invalid:?}");
        }
    }
}
