//! Imports the recording of an interview that was held elsewhere: upload it in parts, wait for its
//! transcript, and say who spoke each line.
//!
//! **Invariant:** the audio is only in a file without a name, which is closed after transcription.

mod upload;

use std::sync::Arc;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::command::{
    CommandOutcome, Envelope, ImportedLine, InterviewCommand, TranscriptFileCommand,
    TranscriptImport,
};
use greenroom_domain::error_key::{ErrorKey, Reason};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::speakers::{SpeakerAttribution, SpeakerCommand};
use greenroom_domain::limit;
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_inference::speech::GAP_TEXT;
use greenroom_services::app::SharedApp;
use greenroom_services::app::recording_imports::{ImportKey, ImportPhase, RecordingImport};
use greenroom_services::transcription::recording_import;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
pub(crate) use upload::{add_part, start};
use utoipa::ToSchema;

use crate::interviews::interview_context::room_for;

const INTERRUPTED: &str = "the import of your recording was not finished, because the server \
    restarted or the recording expired; upload it again";

/// The progress of a recording's import.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct RecordingResponse {
    state: RecordingState,
    /// The share of the upload or of the transcription that is done, from 0 to 1.
    progress: f64,
    /// With the state `transcribing`: it waits, because the speech model cannot be loaded.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    delayed: bool,
    /// The transcript, once the state is `ready`.
    lines: Vec<RecordingLine>,
    /// The number of speakers that was assumed for `lines`.
    speakers: usize,
    speakers_max: usize,
    /// People share a track, so the speakers of `lines` are guessed by voice and often wrong.
    shared_track: bool,
    /// The indices of the `lines` with speech that could not be transcribed.
    untranscribed: Vec<usize>,
    /// With the state `none`: an import was lost before it was finished, and must be repeated.
    interrupted: bool,
    /// Why it failed or was lost, and what to do.
    #[schema(required)]
    detail: Option<String>,
    /// The key of `detail`, if it says more than `code`.
    reason: Option<Reason>,
    /// The error code, if it failed.
    code: Option<&'static str>,
}

/// The step that a recording's import is at.
#[derive(Default, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum RecordingState {
    /// Nothing was uploaded, or it was imported, discarded or has expired.
    #[default]
    None,
    Uploading,
    Transcribing,
    Ready,
    Failed,
}

/// One sentence of a recording.
#[derive(Serialize, ToSchema)]
pub(crate) struct RecordingLine {
    /// A guess from the sound of the voice, numbered from 0.
    speaker: usize,
    text: String,
    from_ms: u64,
    to_ms: u64,
}

#[derive(Deserialize)]
pub(crate) struct RecordingQuery {
    speakers: Option<usize>,
}

/// Who spoke the lines of a recording.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ImportRecordingBody {
    /// A member's id for each line, or null to leave the line out.
    people: Vec<Option<PersonId>>,
    /// For a shared track, how certain each line's person is. An `unknown` line names no one.
    #[serde(default)]
    attributions: Vec<SpeakerAttribution>,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(interview): Id<InterviewId>,
    Query(query): Query<RecordingQuery>,
) -> Result<Json<RecordingResponse>, ApiError> {
    let key = key_of(&app, &caller, interview).await?;
    let speakers_max = limit::RECORDING_SPEAKERS_MAX;
    if query.speakers.is_some_and(|speakers| !(1..=speakers_max).contains(&speakers)) {
        let detail = format!("must be from 1 to {speakers_max}");
        let key = ErrorKey::OutOfRange { min: 1, max: speakers_max };
        return Err(Refusal::field("speakers", detail).with_key(key).into());
    }
    if let Some(import) = app.recording_imports.get(key) {
        if recording_import::check(&app, key, &import.speakers).await?.is_ok() {
            return Ok(Json(response(&import, query.speakers)));
        }
        app.recording_imports.remove(key, &import);
    }
    let interrupted = must_repeat(&app, key).await?;
    let detail = interrupted.then(|| INTERRUPTED.to_owned());
    Ok(Json(RecordingResponse { speakers_max, interrupted, detail, ..Default::default() }))
}

/// Whether the caller began an import that they have not ended, and may still import.
async fn must_repeat(app: &SharedApp, key: ImportKey) -> Result<bool, ApiError> {
    Ok(is_unfinished(app, key).await? && recording_import::check(app, key, &[]).await?.is_ok())
}

async fn is_unfinished(app: &SharedApp, (interview, person): ImportKey) -> Result<bool, ApiError> {
    let read = move |db: &query::Connection| {
        query::interviews::transcript_import::is_unfinished(db, interview, person)
    };
    Ok(app.replica.read(read).await?)
}

pub(crate) async fn discard(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(interview): Id<InterviewId>,
) -> Result<NoContent, ApiError> {
    let key @ (_, person) = key_of(&app, &caller, interview).await?;
    let import = app.recording_imports.get(key);
    if let Some(import) = &import {
        app.recording_imports.remove(key, import);
    } else if !must_repeat(&app, key).await? {
        return Err(no_recording().into());
    }
    if is_unfinished(&app, key).await? {
        let command = TranscriptFileCommand::DiscardRecording { interview }.into();
        let envelope = Envelope { by: Some(person), ..Envelope::own(app.replica.now(), command) };
        if let CommandOutcome::Refused { refusal } = app.replica.propose_command(envelope).await? {
            return Err(refusal.into());
        }
    }
    Ok(NoContent::default())
}

pub(crate) async fn import(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<ImportRecordingBody>,
) -> Result<NoContent, ApiError> {
    let mut used = None;
    let command = async || {
        let (key, import) = find(&app, &write.caller, interview).await?;
        let (transcript, attributions) = transcript_of(key, &import, &write.body)?;
        super::transcript_import::overlap::check(&app, &transcript).await?;
        used = Some((key, import));

        if attributions.is_empty() {
            return Ok(InterviewCommand::ImportTranscript(transcript).into());
        }
        Ok(SpeakerCommand::Import { import: transcript, attributions }.into())
    };
    let done = write.run(&app, command).await?;
    if let Some((key, import)) = used {
        app.outlines.request(key.0);
        app.recording_imports.remove(key, &import);
    }
    Ok(done.no_content())
}

/// The lines under the chosen people, and how certain each speaker is.
fn transcript_of(
    (interview, importer): ImportKey,
    import: &RecordingImport,
    ImportRecordingBody { people, attributions: given }: &ImportRecordingBody,
) -> Result<(TranscriptImport, Vec<SpeakerAttribution>), Refusal> {
    let ImportPhase::Ready(draft) = import.phase.borrow().clone() else {
        return Err(Refusal::conflict(
            "this recording has no transcript yet; wait until it is ready",
        ));
    };
    let is_empty =
        people.iter().all(Option::is_none) && !given.contains(&SpeakerAttribution::Unknown);
    if people.len() != draft.sentences.len() || is_empty {
        let count = draft.sentences.len();
        let detail = format!("must have an entry for each of the {count} lines, and one person");
        return Err(Refusal::field("people", detail).with_key(ErrorKey::Stale));
    }
    if !given.is_empty() && given.len() != people.len() {
        let detail = "must have an entry for each line, or none";
        return Err(Refusal::field("attributions", detail).with_key(ErrorKey::Stale));
    }

    let mut lines: Vec<ImportedLine> = Vec::new();
    let mut attributions = Vec::new();
    for (n, (sentence, by)) in draft.sentences.iter().zip(people).enumerate() {
        let attribution = given.get(n).copied();
        let is_unknown = attribution == Some(SpeakerAttribution::Unknown);
        let Some(by) = is_unknown.then_some(importer).or(*by) else { continue };
        // An uncertain speaker may change at the pause, and only a whole line can be named.
        let is_certain = attribution.is_none_or(|it| it == SpeakerAttribution::Named);
        let is_alike = is_certain && attributions.last().copied() == attribution;
        let (from_ms, to_ms) = (milliseconds(sentence.from_s), milliseconds(sentence.to_s));
        match lines.last_mut() {
            // The speaker only paused in the middle of a sentence.
            Some(last) if last.by == by && is_alike && continues(last, &sentence.text, from_ms) => {
                greenroom_domain::word_spacing::append(&mut last.text, &sentence.text);
                last.to_ms = to_ms;
            }
            _ => {
                lines.push(ImportedLine { by, text: sentence.text.clone(), from_ms, to_ms });
                attributions.extend(attribution);
            }
        }
    }
    Ok((TranscriptImport { interview, source: draft.source.clone(), lines }, attributions))
}

fn continues(line: &ImportedLine, text: &str, from_ms: u64) -> bool {
    const PAUSE_MS: u64 = 2_000;
    const LINE_BYTES: usize = 600;
    line.text.ends_with(|c: char| c.is_alphanumeric() || c == ',')
        && from_ms <= line.to_ms + PAUSE_MS
        && line.text.len() + text.len() < LINE_BYTES
}

/// Checks that the caller may import into an interview.
async fn key_of(
    app: &SharedApp,
    caller: &Caller,
    interview: InterviewId,
) -> Result<ImportKey, ApiError> {
    let person = caller.person()?;
    room_for(app, interview, person, RoomPermission::Note).await?;
    Ok((interview, person.id))
}

/// The caller's import into an interview.
async fn find(
    app: &SharedApp,
    caller: &Caller,
    interview: InterviewId,
) -> Result<(ImportKey, Arc<RecordingImport>), ApiError> {
    let key = key_of(app, caller, interview).await?;
    Ok((key, app.recording_imports.get(key).ok_or_else(no_recording)?))
}

fn no_recording() -> Refusal {
    let detail = "you have no recording in this interview, or it has expired; upload it again";
    Refusal::new(RefusalCode::NotFound, detail)
}

fn response(import: &RecordingImport, speakers: Option<usize>) -> RecordingResponse {
    let speakers_max = limit::RECORDING_SPEAKERS_MAX;
    let speakers = speakers.unwrap_or(import.speakers.len().clamp(2, speakers_max));
    let mut lines: Vec<RecordingLine> = Vec::new();
    let (mut detail, mut reason, mut code) = (None, None, None);
    let phase = import.phase.borrow().clone();
    let delayed = matches!(phase, ImportPhase::Transcribing { delayed: true, .. });
    let shared_track =
        matches!(&phase, ImportPhase::Ready(draft) if draft.sources < speakers.max(2));
    let (state, progress) = match phase {
        ImportPhase::Uploading { received } => {
            (RecordingState::Uploading, received as f64 / import.bytes as f64)
        }
        ImportPhase::Transcribing { done_s, audio_s, .. } => {
            (RecordingState::Transcribing, (done_s / audio_s.max(1.0)).min(1.0))
        }
        ImportPhase::Failed(refusal) => {
            code = Some(refusal.code.as_str());
            detail = Some(refusal.detail);
            reason = refusal.reason.map(|reason| *reason);
            (RecordingState::Failed, 0.0)
        }
        ImportPhase::Ready(draft) => {
            let sentences = draft.sentences.iter().zip(&draft.groupings[speakers - 1]);
            lines.extend(sentences.map(|(sentence, speaker)| RecordingLine {
                speaker: *speaker,
                text: sentence.text.clone(),
                from_ms: milliseconds(sentence.from_s),
                to_ms: milliseconds(sentence.to_s),
            }));
            (RecordingState::Ready, 1.0)
        }
    };
    let untranscribed = (0..lines.len()).filter(|n| lines[*n].text.contains(GAP_TEXT)).collect();
    RecordingResponse {
        state,
        delayed,
        progress,
        lines,
        speakers,
        speakers_max,
        shared_track,
        untranscribed,
        interrupted: false,
        detail,
        reason,
        code,
    }
}

fn milliseconds(seconds: f64) -> u64 {
    (seconds * 1_000.0).round() as u64
}
