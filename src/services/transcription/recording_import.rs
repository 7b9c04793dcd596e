//! The task behind one import. Waits for the upload, transcribes it, and keeps the result until it
//! is imported or expires.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError};
use std::time::Duration;

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::PersonId;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_formats::documents::uploads::transcript;
use greenroom_inference::scheduler::TranscriptionError;
use greenroom_inference::speech::decoder_process::{DecoderError, DecoderProcess};
use greenroom_inference::speech::diarization::{self, VoiceAnalyser};
use greenroom_inference::speech::marks::Recognition;
use greenroom_inference::speech::{GAP_TEXT, Passage, TranscriptionOptions, sentences};
use greenroom_runtime::pool::Requester;
use greenroom_store::{Fault, query};
use sha2::Digest;
use tokio::time::{sleep, timeout};

use crate::app::SharedApp;
use crate::app::recording_imports::{
    DraftTranscript, ImportKey, ImportPhase, PartialUpload, RecordingImport,
};
use crate::transcription::language::SpokenLanguage;
use crate::transcription::{self, speaker_terms};

/// How often consent and membership are checked again.
const CHECK_EVERY: Duration = Duration::from_secs(10);

/// With this share of a recording in other languages, the rest is only words such as "okay".
const OTHER_LANGUAGE_SHARE_MAX: f64 = 0.8;

/// Runs an import until it is removed, expires or is no longer allowed.
pub async fn run(
    app: SharedApp,
    key: ImportKey,
    import: Arc<RecordingImport>,
    requester: Requester,
) {
    let work = async {
        let Some(upload) = uploaded(&import).await else { return };
        import.phase.send_replace(match transcribe(&app, key, &import, upload, requester).await {
            Ok(draft) => ImportPhase::Ready(Arc::new(draft)),
            Err(refusal) => ImportPhase::Failed(refusal),
        });
        sleep(Duration::from_secs(limit::RECORDING_DRAFT_SECONDS)).await;
    };
    let forbidden = async {
        loop {
            match check(&app, key, &import.speakers).await {
                Ok(Ok(())) => {}
                Ok(Err(_)) => return,
                Err(fault) => tracing::error!(%fault, "cannot check the consent for a recording"),
            }
            sleep(CHECK_EVERY).await;
        }
    };
    let mut removed = import.removed.subscribe();
    tokio::select! {
        () = work => {}
        () = forbidden => {}
        _ = removed.wait_for(|removed| *removed) => {}
        () = app.stopping() => {}
    }
    app.recording_imports.remove(key, &import);
}

/// Whether these people's speech may be transcribed for an interview.
pub async fn check(
    app: &SharedApp,
    (interview, _): ImportKey,
    speakers: &[PersonId],
) -> Result<Result<(), Refusal>, Fault> {
    let speakers = speakers.to_vec();
    let read = move |db: &query::Connection| {
        let Some(room) = query::interviews::room::load(db, interview)? else {
            return Ok(Err(Refusal::not_found("interview")));
        };
        if speakers.iter().any(|speaker| room.part(*speaker).is_none()) {
            let detail = "a participant was removed after the upload, so it was discarded";
            return Ok(Err(Refusal::new(RefusalCode::NotFound, detail)));
        }
        query::interviews::speech::may_import(db, &room)
    };
    app.replica.read(read).await
}

/// The complete file, or `None` if the upload stalled.
async fn uploaded(import: &RecordingImport) -> Option<PartialUpload> {
    let mut phase = import.phase.subscribe();
    let idle = Duration::from_secs(limit::RECORDING_UPLOAD_IDLE_SECONDS);
    while matches!(*phase.borrow_and_update(), ImportPhase::Uploading { .. }) {
        timeout(idle, phase.changed()).await.ok()?.ok()?;
    }
    import.upload.lock().unwrap_or_else(PoisonError::into_inner).take()
}

async fn transcribe(
    app: &SharedApp,
    (interview, uploader): ImportKey,
    import: &RecordingImport,
    upload: PartialUpload,
    requester: Requester,
) -> Result<DraftTranscript, Refusal> {
    let source = transcription::import_source(&upload.digest.finalize());
    let imported = source.clone();
    let read = move |db: &query::Connection| {
        let terms = speaker_terms::of(db, interview, uploader)?;
        Ok((query::interviews::speech::has_source(db, interview, &imported)?, terms))
    };
    let (is_repeated, terms) = app.replica.read(read).await.map_err(failed)?;
    if is_repeated {
        let refusal = Refusal::conflict("this file was already imported into this interview");
        return Err(refusal.with_key(ErrorKey::RecordingRepeated));
    }
    let language = SpokenLanguage::of(app, interview).await.map_err(failed)?;
    language.check()?;
    let decoder = DecoderProcess::from_file(upload.file).await.map_err(decode_refusal)?;
    let mut decoder = decoder.with_length(app.speech.passage_length());
    let analyser = Arc::<VoiceAnalyser>::default();
    let mut options =
        TranscriptionOptions { language: Some(language.code.clone()), ..Default::default() };
    let (mut all, mut voices, mut bytes) = (Vec::new(), Vec::new(), 0);
    let (mut balances, mut seconds) = (Vec::new(), BTreeMap::new());
    while let Some(passage) = decoder.read_passage().await.map_err(decode_refusal)? {
        let (done_s, audio_s) = (passage.from_s, decoder.length_s());
        let report = |delayed| {
            import.phase.send_replace(ImportPhase::Transcribing { done_s, audio_s, delayed });
        };
        let heard =
            transcribe_with_retry(app, requester, &passage, &options, &terms, report).await?;
        options.follow(&heard.transcription.text);
        let mut transcription = heard.marked();
        let other = language.other_in(&transcription).filter(|_| transcription.text.is_empty());
        *seconds.entry(other).or_default() += passage.seconds();
        // The word timestamps of a server may be too rough to show skipped speech.
        if !app.speech.is_remote() {
            transcription.gaps(&passage).into_iter().for_each(|gap| transcription.mark_gap(gap));
        }
        let levels = decoder.channel_levels();
        let changes = levels.source_changes(&transcription.words);
        let found = sentences::split_at(&passage, &transcription, &changes);
        balances.extend(found.iter().map(|sentence| {
            let balance = levels.balance(sentence.from_s, sentence.to_s);
            if sentence.text == GAP_TEXT { balance.with_least_weight() } else { balance }
        }));
        let spans: Vec<_> = found.iter().map(|item| (item.from_s, item.to_s)).collect();
        let analyser = analyser.clone();
        let analyse = tokio::task::spawn_blocking(move || analyser.statistics(&passage, &spans));
        voices.extend(analyse.await.map_err(failed)?);
        all.extend(found);
        bytes += transcription.text.len();
        transcript::check_length(all.len(), bytes)?;
    }
    check_language(&language, &seconds)?;
    if all.iter().all(|sentence| sentence.text == GAP_TEXT) {
        let detail = "no speech was understood in this recording; check that it has sound, and \
            that the interview's spoken language is right";
        let key = ErrorKey::RecordingWithoutSpeech;
        return Err(Refusal::new(RefusalCode::InputUnreadable, detail).with_key(key));
    }
    let group = move || diarization::groupings(&voices, &balances, limit::RECORDING_SPEAKERS_MAX);
    let (sources, groupings) = tokio::task::spawn_blocking(group).await.map_err(failed)?;
    Ok(DraftTranscript { source, sentences: all, groupings, sources })
}

/// Refuses a recording in another language. `seconds` has the speech that was left out for each
/// language, and the rest under `None`.
fn check_language(
    expected: &SpokenLanguage,
    seconds: &BTreeMap<Option<String>, f64>,
) -> Result<(), Refusal> {
    let others = || seconds.iter().filter_map(|(code, length)| Some((code.as_ref()?, *length)));
    let left_out: f64 = others().map(|(_, length)| length).sum();
    match others().max_by(|a, b| a.1.total_cmp(&b.1)) {
        Some((heard, _)) if left_out > OTHER_LANGUAGE_SHARE_MAX * seconds.values().sum::<f64>() => {
            let detail = format!(
                "this recording seems to be in another language ({heard}) than the interview \
                 ({}); change the spoken language and upload it again",
                expected.code
            );
            let (heard, expected) = (heard.clone(), expected.code.to_string());
            let key = ErrorKey::RecordingLanguage { heard, expected };
            Err(Refusal::new(RefusalCode::InputUnreadable, detail).with_key(key))
        }
        _ => Ok(()),
    }
}

/// Transcribes a passage, with retries, so that a short outage does not lose an hour of work. For
/// a local model that does not load, it waits as long as a draft is kept.
async fn transcribe_with_retry(
    app: &SharedApp,
    requester: Requester,
    passage: &Passage,
    options: &TranscriptionOptions,
    terms: &str,
    report_delayed: impl Fn(bool),
) -> Result<Recognition, Refusal> {
    report_delayed(false);
    let scheduler = app.speech.for_recordings();
    let (mut pause_ms, mut waited_ms) = (limit::SPEECH_RETRY_MS, 0);
    loop {
        let result = scheduler.recognise(requester, passage.clone(), options.clone(), terms).await;
        let is_broken =
            !app.speech.is_remote() && matches!(result, Err(TranscriptionError::Broken(_)));
        let seconds_max =
            if is_broken { limit::RECORDING_DRAFT_SECONDS } else { limit::SPEECH_RETRY_SECONDS };

        match result {
            Err(_) if waited_ms < seconds_max * 1_000 => {
                report_delayed(is_broken);
                sleep(Duration::from_millis(pause_ms)).await;
                waited_ms += pause_ms;
                pause_ms = (2 * pause_ms).min(limit::SPEECH_RETRY_MS_MAX);
            }
            result => return result.map_err(transcription::refusal),
        }
    }
}

fn decode_refusal(error: DecoderError) -> Refusal {
    match error {
        DecoderError::Refused(refusal) => refusal,
        DecoderError::Process(error) => failed(error),
    }
}

fn failed(error: impl std::fmt::Display) -> Refusal {
    tracing::error!(%error, "cannot import a recording");
    let detail = "the server could not process this recording; try again, or ask an admin to check \
        the log";
    Refusal::new(RefusalCode::SpeechUnavailable, detail).with_key(ErrorKey::RecordingFailed)
}
