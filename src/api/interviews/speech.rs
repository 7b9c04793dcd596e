//! Speech-to-text handlers: the status, and transcription of a whole recording. In a room, audio
//! goes over the socket.

use std::time::Instant;

use axum::Json;
use axum::extract::State;
use greenroom_cluster::Unavailable;
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_formats::documents::uploads::{self, wav};
use greenroom_http::error::ApiError;
use greenroom_http::write::{Upload, WriteRequest};
use greenroom_inference::scheduler::{TranscriberState as Reader, TranscriptionError};
use greenroom_inference::speech::audio;
use greenroom_inference::speech::decoder_process::{DecoderError, DecoderProcess};
use greenroom_inference::speech::{Passage, RATE, Transcription, TranscriptionOptions};
use greenroom_runtime::pool::Requester;
use greenroom_services::app::{App, SharedApp};
use greenroom_services::transcription::{broken, check_available, refusal};
use greenroom_store::Fault;
use serde::Serialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

/// Whether speech-to-text is available.
#[derive(Serialize, ToSchema)]
pub(crate) struct SpeechStatusResponse {
    available: bool,
    /// The model or service that transcribes.
    #[schema(required)]
    reader: Option<String>,
    multilingual: bool,
    /// What is missing. Empty if it is available.
    detail: String,
    /// True if `POST /voice` can read a text aloud, and otherwise absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    voice: bool,
}

/// The transcript of a recording. Times are seconds from its start.
#[derive(Serialize, ToSchema)]
pub(crate) struct TranscriptionResponse {
    text: String,
    #[schema(required)]
    language: Option<String>,
    #[schema(value_type = Vec<TimedWord>)]
    words: Vec<(String, f64, f64)>,
    segments: Vec<TranscriptionSegment>,
    /// Speech that could not be transcribed.
    gaps: Vec<TranscriptionGap>,
    /// The length of the recording.
    audio_s: f64,
    /// How long the transcription took.
    took_s: f64,
}

/// A stretch of speech between pauses.
#[derive(Serialize, ToSchema)]
pub(crate) struct TranscriptionSegment {
    from_s: f64,
    to_s: f64,
    text: String,
}

/// A stretch of speech without text.
#[derive(Serialize, ToSchema)]
pub(crate) struct TranscriptionGap {
    from_s: f64,
    to_s: f64,
}

/// The least that a compressed recording counts in its pool, which so bounds the child processes.
const DECODER_BYTES: usize = 4 << 20;

pub(crate) async fn show(
    State(app): State<SharedApp>,
) -> Result<Json<SpeechStatusResponse>, ApiError> {
    let public_state = match app.speech.state() {
        // Hide the original reason, because it names a file on the server.
        Reader::Broken(_) => Reader::Broken(broken().detail),
        state => state,
    };
    let voice = app.voice.check().is_ok();
    Ok(Json(SpeechStatusResponse { voice, ..status(&public_state) }))
}

pub(crate) async fn read(
    State(app): State<SharedApp>,
    write: WriteRequest<Upload<{ limit::RECORDING_BYTES_MAX }>>,
) -> Result<Json<TranscriptionResponse>, ApiError> {
    write.caller.person()?;
    // A partitioned node would not know about newly disabled accounts.
    if !app.replica.is_in_touch() {
        return Err(Unavailable::CutOff.into());
    }
    // Check this before validating the recording: without a model, no recording would work.
    check_available(&app)?;
    let (started_at, requester, bytes) =
        (Instant::now(), Requester::current(), write.body.bytes.clone());
    if audio::is_compressed(&bytes) {
        let counted = bytes.len().max(DECODER_BYTES);
        let _permit = app.recordings.take(requester, counted).map_err(|_| too_many())?;
        let (parts, audio_s) = read_compressed(&app, requester, &bytes).await?;
        return Ok(Json(transcription(&parts, audio_s, started_at.elapsed().as_secs_f64())));
    }
    let _permit = app.recordings.take(requester, bytes.len()).map_err(|_| too_many())?;
    let samples = wav::samples(&uploads::run(&wav::WavFile, &bytes).await??);
    let audio_s = samples.len() as f64 / f64::from(RATE);
    let parts = app
        .speech
        .for_awaited_recordings()
        .read_all(requester, samples, TranscriptionOptions::default())
        .await
        .map_err(refusal)?;
    Ok(Json(transcription(&parts, audio_s, started_at.elapsed().as_secs_f64())))
}

/// Transcribes a recording while it is decoded. Returns its passages and its length.
async fn read_compressed(
    app: &App,
    requester: Requester,
    file: &[u8],
) -> Result<(Vec<(Passage, Transcription)>, f64), ApiError> {
    let decode_error = |error| match error {
        DecoderError::Refused(refusal) => ApiError::from(refusal),
        DecoderError::Process(error) => Fault::new("cannot run the audio decoder", error).into(),
    };
    let decoder = DecoderProcess::from_bytes(file).await.map_err(decode_error)?;
    let mut decoder = decoder.with_length(app.speech.passage_length());
    let (mut parts, mut options) = (Vec::new(), TranscriptionOptions::default());
    let scheduler = app.speech.for_awaited_recordings();
    while let Some(passage) = decoder.read_passage().await.map_err(decode_error)? {
        let times = passage.without_samples();
        let result = scheduler.read(requester, passage, options.clone()).await.map_err(refusal)?;
        options.follow(&result.text);
        parts.push((times, result));
    }
    Ok((parts, decoder.seconds()))
}

/// The transcriber's status as JSON.
pub fn about(state: &Reader) -> Value {
    json!(status(state))
}

fn status(state: &Reader) -> SpeechStatusResponse {
    let (reader, multilingual, detail) = match state {
        Reader::Ready { reader, multilingual } => (Some(reader), *multilingual, String::new()),
        Reader::Missing => (None, false, TranscriptionError::Missing.to_string()),
        Reader::Broken(why) => (None, false, why.clone()),
    };
    SpeechStatusResponse {
        available: reader.is_some(),
        reader: reader.cloned(),
        multilingual,
        detail,
        voice: false,
    }
}

/// A recording's transcript as JSON, shared by the API and the CLI.
pub fn transcript(parts: &[(Passage, Transcription)], audio_s: f64, took_s: f64) -> Value {
    json!(transcription(parts, audio_s, took_s))
}

fn transcription(
    parts: &[(Passage, Transcription)],
    audio_s: f64,
    took_s: f64,
) -> TranscriptionResponse {
    let spoken = || parts.iter().filter(|(_, result)| !result.text.is_empty());
    let segments = spoken()
        .map(|(passage, result)| {
            let [from_s, to_s] = <[f64; 2]>::from(passage.speech_span()).map(rounded);
            TranscriptionSegment { from_s, to_s, text: result.text.clone() }
        })
        .collect();
    let gaps = parts.iter().flat_map(|(passage, result)| result.gaps(passage));
    let gaps = gaps.map(|(from, to)| TranscriptionGap { from_s: rounded(from), to_s: rounded(to) });
    let words = spoken().flat_map(|(_, result)| &result.words);
    let words =
        words.map(|word| (word.text.clone(), rounded(word.from_s), rounded(word.to_s))).collect();
    let texts: Vec<&str> = spoken().map(|(_, result)| result.text.as_str()).collect();
    // Report the language of the longest passage. If nothing was transcribed because the language
    // was wrong, this still names it.
    let known = parts.iter().filter(|(_, result)| result.language.is_some());
    let longest = known.max_by_key(|(_, result)| result.text.len());
    let language = longest.and_then(|(_, result)| result.language.clone());
    TranscriptionResponse {
        text: texts.join(" "),
        language,
        words,
        segments,
        gaps: gaps.collect(),
        audio_s: rounded(audio_s),
        took_s: rounded(took_s),
    }
}

/// Rounds to milliseconds. Word timings are no more precise than that.
fn rounded(seconds: f64) -> f64 {
    (seconds * 1_000.0).round() / 1_000.0
}

fn too_many() -> Refusal {
    let detail = "too many long recordings are being transcribed; try again when one has finished";
    Refusal::new(RefusalCode::RateLimited, detail)
}

#[cfg(test)]
mod tests {
    use greenroom_inference::speech::TranscribedWord;

    use super::*;

    fn part(from_s: f64, text: &str, language: &str) -> (Passage, Transcription) {
        let word = TranscribedWord {
            text: text.to_owned(),
            from_s: from_s + 0.25,
            to_s: from_s + 1.000_4,
        };
        let voiced = vec![(0.25, 1.0), (3.0, 3.5)];
        let result = Transcription {
            text: text.to_owned(),
            words: if text.is_empty() { Vec::new() } else { vec![word] },
            language: Some(language.to_owned()),
            unclear: text.is_empty(),
        };
        (Passage { samples: Vec::new(), from_s, voiced }, result)
    }

    #[test]
    fn transcript_has_text_timestamps_and_gaps() {
        let parts =
            [part(0.0, "Hm.", "de"), part(5.0, "", "en"), part(10.0, "Good morning.", "en")];
        assert_eq!(
            transcript(&parts, 14.0, 0.5),
            json!({
                "text": "Hm. Good morning.", "language": "en",
                "words": [["Hm.", 0.25, 1.0], ["Good morning.", 10.25, 11.0]],
                "segments": [
                    {"from_s": 0.25, "to_s": 3.5, "text": "Hm."},
                    {"from_s": 10.25, "to_s": 13.5, "text": "Good morning."},
                ],
                "gaps": [{"from_s": 5.25, "to_s": 8.5}],
                "audio_s": 14.0, "took_s": 0.5,
            })
        );
        let nothing = transcript(&[], 1.0, 0.0);
        assert_eq!((&nothing["text"], &nothing["language"]), (&json!(""), &Value::Null));
    }
}
