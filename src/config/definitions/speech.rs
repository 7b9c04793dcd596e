//! Transcription settings. By default the node transcribes locally, in English.

use super::super::value::{self, SettingValue};
use super::llm::{base, model_name};
use super::{Setting, SettingType};

/// The path suffix of a remote transcription URL.
const TRANSCRIPTIONS: &str = "/audio/transcriptions";

/// The value that selects automatic language detection.
const ANY_LANGUAGE: &str = "auto";

pub(super) const URL: Setting = Setting {
    key: "speech.url",
    env: "GREENROOM_SPEECH_URL",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "http://127.0.0.1:8000/v1/audio/transcriptions",
    brief: "Remote transcription server to use instead of the local model",
    long: "Off unless set: the model installed with `greenroom model install speech` runs on this \
         node's CPU. When set, all audio is sent to this server, which must be compatible with \
         OpenAI's `/v1/audio/transcriptions`; `/audio/transcriptions` is appended if missing. A \
         third-party server therefore receives people's voices. `http://` is unencrypted: use it \
         only on this machine or in your own network. In a cluster the leader handles the audio, \
         so set it on every node.",
    set: |settings, value| {
        let base = base(value.text()?)?;
        let is_whole = base.ends_with(TRANSCRIPTIONS);
        settings.speech.url = Some(if is_whole { base } else { base + TRANSCRIPTIONS });
        Ok(())
    },
    get: |settings| settings.speech.url.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const KEY_FILE: Setting = Setting {
    key: "speech.key_file",
    env: "GREENROOM_SPEECH_KEY_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/speech-key",
    brief: "File with the API key for `speech.url`",
    long: "Its first line is sent as a bearer token. Without it, no token is sent. It is read at \
         startup.",
    set: |settings, value| value::path(value).map(|path| settings.speech.key_file = Some(path)),
    get: |settings| {
        let path = settings.speech.key_file.as_ref();
        path.map(|path| SettingValue::Text(path.display().to_string()))
    },
    flagged: |_| None,
};

pub(super) const REMOTE_MODEL: Setting = Setting {
    key: "speech.outside_model",
    env: "GREENROOM_SPEECH_OUTSIDE_MODEL",
    flag: None,
    takes: SettingType::Text,
    default: Some("whisper-1"),
    example: "",
    brief: "Name of the model to request from `speech.url`",
    long: "It has no effect without `speech.url`. Servers with a single model accept any name.",
    set: |settings, value| {
        settings.speech.outside_model = Some(model_name(value.text()?)?);
        Ok(())
    },
    get: |settings| settings.speech.outside_model.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const LANGUAGE: Setting = Setting {
    key: "speech.language",
    env: "GREENROOM_SPEECH_LANGUAGE",
    flag: None,
    takes: SettingType::Text,
    default: Some("en"),
    example: "",
    brief: "Spoken language, or `auto`",
    long: "An ISO 639 code such as `en` or `de`. Parakeet is the recommended model only if this is \
         one of its 25 languages, and it transcribes all of them whatever is set. Whisper marks \
         speech that is clearly in another language as `[inaudible]`, and the speaker is told. \
         With `auto` it detects the language of each passage, which is slower and sometimes \
         wrong on short ones. Languages other than English need a multilingual model; `greenroom \
         speech status` shows whether yours is one.",
    set: |settings, value| {
        settings.speech.language = language(value.text()?)?;
        Ok(())
    },
    get: |settings| {
        let language = settings.speech.language.as_deref();
        Some(SettingValue::Text(language.unwrap_or(ANY_LANGUAGE).to_owned()))
    },
    flagged: |_| None,
};

/// Parses a language code; `None` for automatic detection.
fn language(text: &str) -> Result<Option<String>, String> {
    let code = text.to_ascii_lowercase();
    match code.len() {
        _ if code == ANY_LANGUAGE => Ok(None),
        2 | 3 if code.bytes().all(|b| b.is_ascii_lowercase()) => Ok(Some(code)),
        _ => Err(format!(
            "`{text}` is not a language code: expected two or three letters such as en or de, or \
             {ANY_LANGUAGE}"
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::super::super::settings::Settings;
    use super::*;

    fn set(setting: &Setting, text: &str) -> Result<Settings, String> {
        let mut settings = Settings::blank();
        (setting.set)(&mut settings, &SettingValue::Text(text.to_owned())).map(|()| settings)
    }

    #[test]
    fn transcription_url_may_be_a_base_url_or_the_full_endpoint() {
        let whole = "https://voice.example.org/v1/audio/transcriptions";
        for text in [whole, "https://voice.example.org/v1", "https://Voice.example.org/v1/"] {
            assert_eq!(set(&URL, text).unwrap().speech.url.as_deref(), Some(whole), "{text}");
        }
        for invalid in ["voice:80", "ftp://voice/v1", "https://u@voice/v1", "https://voice/v1?k=1"]
        {
            assert!(set(&URL, invalid).is_err(), "{invalid}");
        }
    }

    #[test]
    fn language_is_a_code_or_auto() {
        for (text, wanted) in [("en", Some("en")), ("DE", Some("de")), ("yue", Some("yue"))] {
            assert_eq!(set(&LANGUAGE, text).unwrap().speech.language.as_deref(), wanted);
        }
        assert_eq!(set(&LANGUAGE, "auto").unwrap().speech.language, None);
        for invalid in ["english", "e", "e1", "en-GB"] {
            let why = set(&LANGUAGE, invalid).unwrap_err();
            assert!(why.contains(invalid) && why.contains("auto"), "{why}");
        }
    }
}
