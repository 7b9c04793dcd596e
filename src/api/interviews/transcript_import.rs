//! Imports the transcript of an interview that was held in Teams, Zoom or Meet.

pub(super) mod overlap;
pub(crate) mod removal;
pub(crate) mod speakers;

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::State;
use greenroom_domain::command::{ImportedLine, InterviewCommand, TranscriptImport};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::refusal::{Refusal, RefusalCode, json_problem};
use greenroom_formats::documents::uploads;
use greenroom_formats::documents::uploads::transcript::{EXPORT_AGAIN, TranscriptFile};
use greenroom_formats::transcript_file::{
    SkipReason, Transcript, TranscriptLine, UNKNOWN_SPEAKER, one_line,
};
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::Created;
use greenroom_http::write::{TranscriptForm, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::transcription::import_source;
use serde::Serialize;
use sha2::{Digest, Sha256};
use utoipa::ToSchema;

use crate::hiring::candidate_ids;
use crate::interviews::interview_context::room_for;

/// The most speaker labels of a file. More mean that it is not the transcript of an interview.
const SPEAKERS_MAX: usize = 100;

/// The length of a speaker's sample.
const SAMPLE_CHARS: usize = 160;

/// The result of an import.
#[derive(Serialize, ToSchema)]
pub(crate) struct TranscriptImportResponse {
    /// The number of `transcript.final` events that were added.
    lines: usize,
}

/// What a transcript file contains.
#[derive(Serialize, ToSchema)]
pub(crate) struct TranscriptPreviewResponse {
    /// In the order in which they first speak.
    speakers: Vec<TranscriptSpeaker>,
    /// The number of words under each label.
    words: BTreeMap<String, usize>,
    /// The label of the turns that name no speaker, if there are any.
    #[schema(required)]
    unknown_speaker: Option<String>,
    /// All text that is not imported, in the file's order.
    skipped: Vec<SkippedTranscriptText>,
}

/// A part of a transcript file that is not speech.
#[derive(Serialize, ToSchema)]
pub(crate) struct SkippedTranscriptText {
    text: String,
    reason: SkipReason,
    words: usize,
}

/// A speaker's label in a transcript file.
#[derive(Serialize, ToSchema)]
pub(crate) struct TranscriptSpeaker {
    label: String,
    lines: usize,
    /// The start of their longest line.
    sample: String,
}

/// The person for each label. `None` leaves that speaker's lines out.
type SpeakerMap = BTreeMap<String, Option<PersonId>>;

pub(crate) async fn preview(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<TranscriptForm>,
) -> Result<Json<TranscriptPreviewResponse>, ApiError> {
    room_for(&app, interview, write.caller.person()?, RoomPermission::Note).await?;
    let Transcript { lines, skipped } = parse(&write.body.file, Vec::new()).await?;
    let speakers = speakers_of(&lines)?;
    let mut words: BTreeMap<String, usize> = BTreeMap::new();
    for line in lines {
        *words.entry(line.speaker).or_default() += word_count(&line.text);
    }
    let unknown_speaker = words.contains_key(UNKNOWN_SPEAKER).then(|| UNKNOWN_SPEAKER.to_owned());
    let skipped = skipped.into_iter().map(|part| SkippedTranscriptText {
        words: word_count(&part.text),
        text: part.text,
        reason: part.reason,
    });
    let skipped = skipped.collect();
    Ok(Json(TranscriptPreviewResponse { speakers, words, unknown_speaker, skipped }))
}

fn word_count(text: &str) -> usize {
    text.split_whitespace().count()
}

pub(crate) async fn import(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<TranscriptForm>,
) -> Result<Created<TranscriptImportResponse>, ApiError> {
    room_for(&app, interview, write.caller.person()?, RoomPermission::Note).await?;
    let mut people = speaker_map(&write.body.speakers)?;
    for person in people.values_mut().flatten() {
        *person = candidate_ids::member(&app, interview, *person).await?;
    }
    let transcript = parse(&write.body.file, people.keys().cloned().collect()).await?;
    let lines = attributed(&transcript.lines, &people)?;
    let response = TranscriptImportResponse { lines: lines.len() };
    let source = import_source(&Sha256::digest(&write.body.file));
    let import = TranscriptImport { interview, source, lines };
    let command = async || {
        overlap::check(&app, &import).await?;
        Ok(InterviewCommand::ImportTranscript(import).into())
    };
    let done = write.run(&app, command).await?;
    app.outlines.request(interview);
    Ok(done.reply(Json(response)))
}

fn speaker_map(json: &[u8]) -> Result<SpeakerMap, Refusal> {
    let json: &[u8] = if json.trim_ascii().is_empty() { b"{}" } else { json };
    let given: SpeakerMap = serde_json::from_slice(json).map_err(|error| {
        let problem = json_problem(&error);
        let detail = format!("must be a JSON object from speaker label to person id ({problem})");
        Refusal::field("speakers", detail)
    })?;
    if given.len() > SPEAKERS_MAX {
        return Err(Refusal::field("speakers", format!("must have at most {SPEAKERS_MAX} labels")));
    }
    Ok(given.into_iter().map(|(label, person)| (one_line(&label), person)).collect())
}

/// Parses a file of any supported type.
async fn parse(file: &[u8], speakers: Vec<String>) -> Result<Transcript, ApiError> {
    Ok(uploads::run_json(&TranscriptFile { speakers }, file).await??)
}

fn speakers_of(lines: &[TranscriptLine]) -> Result<Vec<TranscriptSpeaker>, Refusal> {
    let mut speakers: Vec<TranscriptSpeaker> = Vec::new();
    for line in lines {
        let sample: String = line.text.chars().take(SAMPLE_CHARS).collect();
        if let Some(speaker) = speakers.iter_mut().find(|speaker| speaker.label == line.speaker) {
            speaker.lines += 1;
            if sample.len() > speaker.sample.len() {
                speaker.sample = sample;
            }
        } else if speakers.len() < SPEAKERS_MAX {
            speakers.push(TranscriptSpeaker { label: line.speaker.clone(), lines: 1, sample });
        } else {
            let detail = format!("this file has more than {SPEAKERS_MAX} speakers; {EXPORT_AGAIN}");
            let key = ErrorKey::TooManySpeakers { max: SPEAKERS_MAX };
            return Err(Refusal::new(RefusalCode::InputUnreadable, detail).with_key(key));
        }
    }
    Ok(speakers)
}

/// Gives each line its person. Refuses unmapped labels, and names all of them.
fn attributed(lines: &[TranscriptLine], people: &SpeakerMap) -> Result<Vec<ImportedLine>, Refusal> {
    let labels = speakers_of(lines)?.into_iter().map(|speaker| speaker.label);
    let unmapped = labels.filter(|label| !people.contains_key(label));
    let unmapped: Vec<String> = unmapped.map(|label| format!("“{label}”")).collect();
    if !unmapped.is_empty() {
        let detail = format!(
            "has no person for {}; map each label to a member's id, or to null to leave it out",
            unmapped.join(", ")
        );
        return Err(Refusal::field("speakers", detail).with_key(ErrorKey::Stale));
    }
    let mut imported = Vec::with_capacity(lines.len());
    for line in lines {
        let Some(by) = people.get(&line.speaker).copied().flatten() else { continue };
        let (from_ms, to_ms) = (line.from_ms, line.to_ms);
        let mut rest = line.text.as_str();
        // A monologue may be longer than one event.
        while !rest.is_empty() {
            let fits = rest.floor_char_boundary(limit::ANSWER_BYTES_MAX);
            let space = rest[..fits].rfind(' ').filter(|_| fits < rest.len());
            let (text, after) = rest.split_at(space.unwrap_or(fits));
            imported.push(ImportedLine { by, text: text.to_owned(), from_ms, to_ms });
            rest = after.trim_start();
        }
    }
    if imported.is_empty() {
        let detail = "must map at least one label to a person";
        return Err(Refusal::field("speakers", detail).with_key(ErrorKey::SpeakerRequired));
    }
    Ok(imported)
}
