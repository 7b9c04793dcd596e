//! Sets up transcription with the local model or the configured server.

use greenroom_clients::transcription;
use greenroom_config::identity_providers::is_safe_url;
use greenroom_config::settings::{Settings, SpeechSettings};
use greenroom_inference::models::speech;
use greenroom_inference::scheduler::{TranscriberState, TranscriptionScheduler};

use super::llm::key;
use crate::exit::CliError;

/// The speech settings, with the API key loaded.
pub(crate) fn from(settings: &Settings) -> Result<SpeechSettings, CliError> {
    let speech = settings.speech.clone();
    match &speech.url {
        None if speech.key_file.is_some() => {
            return Err(CliError::usage("speech.key_file is set and speech.url is not")
                .next("set speech.url, or remove speech.key_file"));
        }
        Some(url) if !is_safe_url(url) => {
            tracing::warn!(url, "speech.url is not an https address: audio is sent unencrypted");
        }
        _ => {}
    }
    Ok(SpeechSettings { key: key("speech.key_file", speech.key_file.as_deref())?, ..speech })
}

/// Builds the transcription scheduler, and logs problems that users would otherwise run into.
pub(super) fn scheduler(settings: &Settings, speech: &SpeechSettings) -> TranscriptionScheduler {
    let scheduler = TranscriptionScheduler::new(&speech::folder(&settings.data_dir), speech);
    let scheduler = scheduler.with_http_client(transcription::http_sender());
    match scheduler.state() {
        TranscriberState::Ready { reader, multilingual: false }
            if speech.language.as_deref() != Some("en") =>
        {
            tracing::warn!(
                reader,
                "speech.language is not English, but this model supports only English; install \
                 one without `.en` in its name"
            );
        }
        TranscriberState::Ready { reader, .. } => {
            tracing::info!(reader, "transcription is available")
        }
        TranscriberState::Missing => {
            tracing::info!("people can type but not speak: no speech model is installed")
        }
        TranscriberState::Broken(why) => tracing::warn!(why, "transcription is unavailable"),
    }
    scheduler
}
