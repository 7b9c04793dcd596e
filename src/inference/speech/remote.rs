//! Client for a remote transcription server with OpenAI's `/v1/audio/transcriptions` API.
//!
//! Word timestamps are never invented if the server returns none. Some servers reject requests for
//! timestamps (Hugging Face's `transformers serve`, OpenAI's newer models), so the request is
//! retried without them.
//!
//! **Invariant:** audio is sent only to the configured URL.

mod response;

use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use greenroom_config::settings::SpeechSettings;
use greenroom_domain::error_excerpt;
use uuid::Uuid;

use super::{Passage, RATE, Transcription, TranscriptionOptions, audio};

/// Sends a request and enforces its limits. It is injected, because this module makes no network
/// calls itself.
pub type SendTranscription = Arc<
    dyn Fn(TranscriptionRequest) -> BoxFuture<'static, Result<TranscriptionResponse, String>>
        + Send
        + Sync,
>;

/// A POST request. It has no `Debug`, because it may contain a key.
pub struct TranscriptionRequest {
    /// The full URL.
    pub url: String,
    /// The `Authorization` header, if any.
    pub authorization: Option<String>,
    /// The media type of the body.
    pub kind: String,
    /// A multipart form with the audio.
    pub body: Bytes,
    /// Timeout for the whole response.
    pub patience: Duration,
    /// Maximum size of the response.
    pub answer_bytes_max: usize,
}

/// The server's response.
pub struct TranscriptionResponse {
    /// The HTTP status.
    pub status: u16,
    /// The transcription, or the start of an error message.
    pub body: Bytes,
}

/// Why remote transcription failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RemoteSpeechError {
    /// The server is overloaded.
    #[error("the server at `speech.url` is busy; try again in a few seconds")]
    Busy,
    /// The server is unreachable, or returned an error or an invalid response.
    #[error("the server at `speech.url` returned no text: {0}")]
    Broken(String),
}

/// A client for the configured server.
#[derive(Clone)]
pub struct RemoteTranscriber {
    url: String,
    key: Option<String>,
    model: String,
    ask: SendTranscription,
    /// Consecutive rejections of requests for timestamps.
    refusals: Arc<AtomicU32>,
    language: Option<String>,
    /// Why the latest passage was not transcribed.
    last_error: Arc<Mutex<Option<String>>>,
}

/// After this many rejections in a row, timestamps are no longer requested. One may be transient.
const REFUSALS_MAX: u32 = 3;

/// A passage lasts at most 28 s. A server that needs twice as long cannot keep up with a speaker.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A later preview would be stale.
const PREVIEW_TIMEOUT: Duration = Duration::from_secs(5);

/// The response for 30 seconds, with timestamps and probabilities, is about 50 KiB.
const RESPONSE_BYTES_MAX: usize = 1 << 20;

impl RemoteTranscriber {
    /// Returns `None` if no server is configured.
    pub fn new(settings: &SpeechSettings, ask: SendTranscription) -> Option<RemoteTranscriber> {
        let url = settings.url.clone()?;
        let model = settings.outside_model.clone().unwrap_or_default();
        Some(RemoteTranscriber {
            url,
            key: settings.key.clone(),
            model,
            ask,
            refusals: Arc::default(),
            language: settings.language.clone(),
            last_error: Arc::default(),
        })
    }

    /// The model name sent with each request.
    pub fn model(&self) -> &str {
        &self.model
    }

    /// The server's URL.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Why the latest passage was not transcribed, with the server's text.
    pub fn last_error(&self) -> Option<String> {
        self.last_error.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Has a second of silence transcribed. Any text is a success.
    pub async fn test(&self) -> Result<(), String> {
        let samples = vec![0.0; RATE as usize];
        let passage = Passage { samples, from_s: 0.0, voiced: vec![(0.0, 1.0)] };
        let options =
            TranscriptionOptions { language: self.language.clone(), ..Default::default() };
        let result = self.read(passage, options).await;
        result.map(drop).map_err(|error| self.last_error().unwrap_or_else(|| error.to_string()))
    }

    /// Transcribes a passage.
    pub async fn read(
        &self,
        passage: Passage,
        options: TranscriptionOptions,
    ) -> Result<Transcription, RemoteSpeechError> {
        // Many servers hallucinate text for silence.
        if passage.voiced.is_empty() {
            return Ok(Transcription::default());
        }
        // Encoding half a million samples would block the async runtime for too long.
        let encoded = tokio::task::spawn_blocking(move || {
            let wav = audio::to_wav(&passage.samples);
            (wav, passage)
        });
        let (wav, passage) =
            encoded.await.map_err(|error| RemoteSpeechError::Broken(error.to_string()))?;
        let is_preview = options.quick;
        let (is_busy, result) = match self.negotiate(&wav, &options).await {
            Ok(reply) if reply.status == 200 => {
                (false, response::parse_transcription(&reply.body, &passage, options))
            }
            Ok(reply) => {
                let private = [self.key.as_deref().unwrap_or_default(), &options.before];
                (is_busy(&reply), Err(refused(&reply, &private)))
            }
            Err(why) => (false, Err(why)),
        };
        // A late preview is normal, and there are several a second.
        if !is_preview {
            let mut last_error = self.last_error.lock().unwrap_or_else(PoisonError::into_inner);
            *last_error = result.as_ref().err().cloned();
            if let Some(why) = last_error.as_deref().filter(|_| is_busy) {
                tracing::warn!(why, "the server at `speech.url` is busy");
            }
        }
        let transcription = result.map_err(|why| {
            if is_busy { RemoteSpeechError::Busy } else { RemoteSpeechError::Broken(why) }
        })?;
        let is_invented = super::noise_guard::is_stock_phrase(&transcription.text)
            && tokio::task::spawn_blocking(move || super::noise_guard::lacks_voice(&passage))
                .await
                .map_err(|error| RemoteSpeechError::Broken(error.to_string()))?;
        Ok(if is_invented { Transcription::default() } else { transcription })
    }

    /// Sends the audio, and again without the optional fields that the server refuses.
    async fn negotiate(
        &self,
        wav: &[u8],
        options: &TranscriptionOptions,
    ) -> Result<TranscriptionResponse, String> {
        let is_refusal = |reply: &TranscriptionResponse| matches!(reply.status, 400 | 422);
        let timed = !options.quick && self.refusals.load(Ordering::Relaxed) < REFUSALS_MAX;
        let mut reply = self.send(wav, options, timed).await?;
        if timed && is_refusal(&reply) {
            reply = self.send(wav, options, false).await?;
            if reply.status == 200
                && self.refusals.fetch_add(1, Ordering::Relaxed) + 1 == REFUSALS_MAX
            {
                tracing::info!("the server at `speech.url` does not support word timestamps");
            }
        } else if timed && reply.status == 200 {
            self.refusals.store(0, Ordering::Relaxed);
        }
        if is_refusal(&reply) && !options.before.is_empty() {
            let without_prompt = TranscriptionOptions { before: String::new(), ..options.clone() };
            reply = self.send(wav, &without_prompt, false).await?;
        }
        Ok(reply)
    }

    async fn send(
        &self,
        wav: &[u8],
        options: &TranscriptionOptions,
        timed: bool,
    ) -> Result<TranscriptionResponse, String> {
        let (kind, body) = form(&fields(&self.model, options, timed), wav);
        let request = TranscriptionRequest {
            url: self.url.clone(),
            authorization: self.key.as_ref().map(|key| format!("Bearer {key}")),
            kind,
            body,
            patience: if options.quick { PREVIEW_TIMEOUT } else { TIMEOUT },
            answer_bytes_max: RESPONSE_BYTES_MAX,
        };
        (self.ask)(request).await
    }
}

/// Whether waiting helps. OpenAI also sends 429 for an account without credit.
fn is_busy(reply: &TranscriptionResponse) -> bool {
    matches!(reply.status, 429 | 503)
        && !String::from_utf8_lossy(&reply.body).contains("insufficient_quota")
}

fn refused(reply: &TranscriptionResponse, private: &[&str]) -> String {
    let next = match reply.status {
        429 | 503 => "check its load, rate limits and credit",
        401 | 403 => "check the key in `speech.key_file`",
        404 => "check `speech.url`, and that the server has the model `speech.outside_model`",
        _ => "check its log, and that it has the model `speech.outside_model`",
    };
    let excerpt = error_excerpt::of_body(&reply.body, private);
    let excerpt = if excerpt.is_empty() { excerpt } else { format!(" ({excerpt})") };
    format!("it responded with status {}{excerpt}; {next}", reply.status)
}

fn fields<'a>(
    model: &'a str,
    options: &'a TranscriptionOptions,
    timed: bool,
) -> Vec<(&'static str, &'a str)> {
    let mut fields = vec![("model", model)];
    if let Some(language) = &options.language {
        fields.push(("language", language));
    }
    if !options.before.is_empty() {
        fields.push(("prompt", &options.before));
    }
    if timed {
        fields.extend([("response_format", "verbose_json"), ("timestamp_granularities[]", "word")])
    } else {
        fields.push(("response_format", "json"))
    }
    fields
}

/// Builds a multipart form with a file (RFC 7578). Returns its media type and body.
fn form(fields: &[(&str, &str)], wav: &[u8]) -> (String, Bytes) {
    // The boundary is unpredictable, so the content cannot end the file early.
    let boundary = Uuid::now_v7().simple().to_string();
    let mut body = Vec::with_capacity(wav.len() + 2_048);
    for (name, value) in fields {
        let head = format!("--{boundary}\r\nContent-Disposition: form-data; name=\"{name}\"");
        body.extend_from_slice(format!("{head}\r\n\r\n{value}\r\n").as_bytes());
    }
    let head = format!(
        "--{boundary}\r\nContent-Disposition: form-data; name=\"file\"; filename=\"speech.wav\"\
         \r\nContent-Type: audio/wav\r\n\r\n"
    );
    body.extend_from_slice(head.as_bytes());
    body.extend_from_slice(wav);
    body.extend_from_slice(format!("\r\n--{boundary}--\r\n").as_bytes());
    (format!("multipart/form-data; boundary={boundary}"), body.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn passage() -> Passage {
        let voiced = vec![(0.2, 1.0), (2.0, 3.0)];
        Passage { samples: vec![0.0; 48_000], from_s: 10.0, voiced }
    }

    #[tokio::test]
    async fn request_is_retried_without_timestamps_if_the_server_rejects_them() {
        let (sender, mut asked) = tokio::sync::mpsc::unbounded_channel();
        let ask = move |request: TranscriptionRequest| -> BoxFuture<'static, Result<_, String>> {
            let timed = String::from_utf8_lossy(&request.body).contains("timestamp_granularities");
            sender.send(timed).unwrap();
            let (status, body) = if timed { (422, "") } else { (200, r#"{"text": "Hello."}"#) };
            Box::pin(async move { Ok(TranscriptionResponse { status, body: body.into() }) })
        };
        let url = Some("https://voice.example.org/v1/audio/transcriptions".to_owned());
        let remote = RemoteTranscriber::new(
            &SpeechSettings { url, ..SpeechSettings::default() },
            Arc::new(ask),
        )
        .unwrap();
        for _ in 0..4 {
            let transcription =
                remote.read(passage(), TranscriptionOptions::default()).await.unwrap();
            assert_eq!((transcription.text.as_str(), transcription.words.len()), ("Hello.", 0));
        }
        let asked: Vec<bool> = std::iter::from_fn(|| asked.try_recv().ok()).collect();
        assert_eq!(asked, [true, false, true, false, true, false, false]);
    }

    #[test]
    fn multipart_form_contains_the_fields_and_file_unchanged() {
        let quick = TranscriptionOptions { quick: true, ..TranscriptionOptions::default() };
        let (kind, body) = form(&fields("whisper-1", &quick, false), b"RIFF\r\n--\r\n");
        let boundary = kind.strip_prefix("multipart/form-data; boundary=").unwrap();
        let body = String::from_utf8(body.to_vec()).unwrap();
        let parts: Vec<&str> = body.split(&format!("--{boundary}")).collect();
        assert_eq!(
            parts,
            [
                "",
                "\r\nContent-Disposition: form-data; name=\"model\"\r\n\r\nwhisper-1\r\n",
                "\r\nContent-Disposition: form-data; name=\"response_format\"\r\n\r\njson\r\n",
                "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"speech.wav\"\r\n\
                 Content-Type: audio/wav\r\n\r\nRIFF\r\n--\r\n\r\n",
                "--\r\n",
            ]
        );
    }

    #[test]
    fn error_response_names_the_setting_to_check() {
        let reply = |status| TranscriptionResponse { status, body: Bytes::new() };
        assert!(is_busy(&reply(503)));
        for (status, word) in [(401, "key_file"), (404, "outside_model"), (500, "status 500")] {
            assert!(refused(&reply(status), &[]).contains(word), "{status}");
        }
    }
}
