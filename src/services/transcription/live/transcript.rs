//! Transcribes a passage and stores its text through the log.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use greenroom_cluster::Unavailable;
use greenroom_domain::command::{Command, CommandOutcome, ENVELOPE_VERSION, Envelope};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{ConnectionId, InterviewId, PersonId};
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::event::AudioSpan;
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::{limit, text_validation};
use greenroom_inference::scheduler::{EarlyTranscription, TranscriptionError};
use greenroom_inference::speech::marks::Recognition;
use greenroom_inference::speech::{Passage, TranscribedWord, Transcription, TranscriptionOptions};
use greenroom_room::protocol;
use greenroom_runtime::pool::{Requester, RequesterId};

use super::audio_stream::{StreamPassage, StreamRange};
use super::crosstalk::RoomMicrophones;
use crate::app::SharedApp;
use crate::transcription;
use crate::transcription::language::SpokenLanguage;

/// The speaker, with their interview and connection.
#[derive(Clone, Copy)]
pub(super) struct Speaker {
    pub(super) interview: InterviewId,
    pub(super) person: PersonId,
    pub(super) connection: ConnectionId,
}

/// What helps to transcribe a passage and to attribute it.
pub(super) struct PassageContext {
    /// The end of the speaker's previous text.
    pub(super) before: String,
    /// The prompt for the speech model.
    pub(super) terms: String,
    /// Whether doubtful words are marked. A practice has no reader but its speaker.
    pub(super) marks_doubts: bool,
    pub(super) microphones: Arc<RoomMicrophones>,
    pub(super) language: SpokenLanguage,
    /// Set when an attempt fails, so that the room is told while the retries go on.
    pub(super) failing: Arc<AtomicBool>,
}

/// The durable transcript of a passage.
#[derive(Default)]
pub(super) struct SavedPassage {
    /// Empty if there was no speech.
    pub(super) text: String,
    pub(super) words: Option<Vec<TimedWord>>,
    /// There was speech, but it could not be understood.
    pub(super) unclear: bool,
    /// The language of the speech, if it was left out for not being the interview's.
    pub(super) foreign: Option<String>,
    /// The seconds of speech, without pauses.
    pub(super) voiced_s: f64,
}

/// Why a passage was not stored.
pub(super) enum PassageError {
    /// Transcription or storage was refused.
    Refused(Refusal),
    /// The outcome is unknown, so the client must reconnect and resend.
    Unknown,
}

/// Exponential backoff over consecutive failures.
#[derive(Default)]
struct SpeechBackoff {
    since: Option<Instant>,
    pause: Duration,
}

/// How long to retry while the transcriber or the log is unavailable.
const RETRY_TIMEOUT: Duration = Duration::from_secs(limit::SPEECH_RETRY_SECONDS);

/// A shorter limit for the local model, which rarely recovers by itself.
const LOCAL_RETRY_TIMEOUT: Duration = Duration::from_secs(3);

/// Makes an interim transcript. Returns `None` if the transcriber has more urgent work.
pub(super) async fn transcribe_interim(
    app: &SharedApp,
    speaker: Speaker,
    passage: Passage,
    before: String,
    language: String,
) -> Option<Transcription> {
    let options = TranscriptionOptions { language: Some(language), quick: true, before };
    app.speech.read(speaker.requester(), passage, options).await.ok()
}

/// Transcribes a passage and stores its text.
pub(super) async fn write(
    app: &SharedApp,
    speaker: Speaker,
    segment: StreamPassage,
    context: PassageContext,
    early: Option<EarlyTranscription>,
) -> Result<SavedPassage, PassageError> {
    let StreamPassage { range, passage } = segment;
    if !context.language.is_supported {
        return Ok(SavedPassage::default());
    }
    let heard =
        read(app, speaker, &passage, &context, early).await.map_err(PassageError::Refused)?;
    let mut transcription = if context.marks_doubts { heard.marked() } else { heard.transcription };
    let is_empty = transcription.text.is_empty();
    let foreign = context.language.other_in(&transcription).filter(|_| is_empty);
    let voiced_s = passage.voiced.iter().map(|(from, to)| to - from).sum();
    // The local model tells unclear speech from noise. A server just returns no text, and its word
    // timestamps may be too rough to show skipped speech.
    let has_gaps =
        if app.speech.is_remote() { is_empty } else { !is_empty || transcription.unclear };
    let mut gaps = if has_gaps { transcription.gaps(&passage) } else { Vec::new() };
    // Unintelligible sound while another person speaks is their voice from afar.
    gaps.retain(|gap| !context.microphones.is_drowned_out(&range, *gap));
    let unclear = is_empty && !gaps.is_empty();
    context.microphones.remove_crosstalk(&range, passage.speech_span(), &mut transcription).await;
    gaps.into_iter().for_each(|gap| transcription.mark_gap(gap));
    let words = timed_words(&transcription.words);
    let Some(text) = valid_text(transcription.text) else {
        let text = String::new();
        return Ok(SavedPassage { text, words: None, unclear, foreign, voiced_s });
    };
    propose(app, speaker, &range, &text, words.as_deref(), &context.failing).await?;
    Ok(SavedPassage { text, words, unclear, foreign, voiced_s })
}

impl Speaker {
    pub(super) fn requester(self) -> Requester {
        Requester::of(RequesterId::Person(self.person))
    }
}

impl SpeechBackoff {
    /// Records a failure and returns the delay before the next attempt, or `None` after `patience`.
    fn next_delay(&mut self, now: Instant, timeout: Duration) -> Option<Duration> {
        let since = *self.since.get_or_insert(now);
        let (first, longest) = (limit::SPEECH_RETRY_MS, limit::SPEECH_RETRY_MS_MAX);
        let [first, longest] = [first, longest].map(Duration::from_millis);
        self.pause = (self.pause * 2).clamp(first, longest);
        (now + self.pause <= since + timeout).then_some(self.pause)
    }
}

/// Transcribes a passage. Queueing has no timeout, but retries after a failure do.
async fn read(
    app: &SharedApp,
    speaker: Speaker,
    passage: &Passage,
    context: &PassageContext,
    early: Option<EarlyTranscription>,
) -> Result<Recognition, Refusal> {
    let PassageContext { before, terms, language, failing, .. } = context;
    let language = Some(language.code.clone());
    let options = TranscriptionOptions { language, quick: false, before: before.clone() };
    if let Some(early) = early
        && let Some(recognition) = early.finish(passage, &options).await
    {
        return Ok(recognition);
    }

    let mut backoff = SpeechBackoff::default();
    loop {
        let read =
            app.speech.recognise(speaker.requester(), passage.clone(), options.clone(), terms);
        let unread = match read.await {
            Ok(transcription) => return Ok(transcription),
            Err(unread) => unread,
        };
        failing.fetch_or(unread != TranscriptionError::Busy, Ordering::Relaxed);
        let timeout = match unread {
            TranscriptionError::Missing => Duration::ZERO,
            TranscriptionError::Broken(_) if !app.speech.is_remote() => LOCAL_RETRY_TIMEOUT,
            TranscriptionError::Busy | TranscriptionError::Broken(_) => RETRY_TIMEOUT,
        };
        let is_first = backoff.since.is_none();
        let Some(pause) = backoff.next_delay(Instant::now(), timeout) else {
            return Err(transcription::refusal(unread));
        };
        match &unread {
            // Warn at the first failure, so that the log explains the speaker's wait.
            TranscriptionError::Broken(why) if is_first => {
                tracing::warn!(why, "transcription failed; retrying")
            }
            _ => tracing::debug!(%unread, ?pause, "a passage was not transcribed"),
        }
        tokio::time::sleep(pause).await;
    }
}

/// Proposes the same command as for typed text.
async fn propose(
    app: &SharedApp,
    speaker: Speaker,
    range: &StreamRange,
    text: &str,
    words: Option<&[TimedWord]>,
    failing: &AtomicBool,
) -> Result<(), PassageError> {
    let spoken = AudioSpan {
        listen: range.info.id.clone(),
        from_ms: range.from_ms,
        to_ms: range.to_ms,
        at: range.at(),
    };
    let act = RoomCommand::Say {
        question_id: range.info.question_id,
        text: text.to_owned(),
        words: words.map(<[TimedWord]>::to_vec),
        spoken: Some(spoken),
    };
    let command = Command::Room { interview: speaker.interview, act: Box::new(act) };
    let mut backoff = SpeechBackoff::default();
    loop {
        let envelope = Envelope {
            v: ENVELOPE_VERSION,
            at: app.replica.now(),
            by: Some(speaker.person),
            request_id: Some(speaker.connection.to_string()),
            from: None,
            // The passage's range in the stream already detects duplicates.
            once: None,
            command: command.clone(),
        };
        match app.replica.propose_command(envelope).await {
            Ok(CommandOutcome::Refused { refusal })
                if refusal.code == RefusalCode::IdempotencyMismatch =>
            {
                return Err(PassageError::Unknown);
            }
            Ok(CommandOutcome::Refused { refusal }) => return Err(PassageError::Refused(refusal)),
            Ok(_) => return Ok(()),
            // Nothing was proposed.
            Err(later @ (Unavailable::Busy | Unavailable::Full)) => {
                failing.fetch_or(matches!(later, Unavailable::Full), Ordering::Relaxed);
                let Some(pause) = backoff.next_delay(Instant::now(), RETRY_TIMEOUT) else {
                    let refusal = Refusal::new(RefusalCode::RateLimited, later.to_string());
                    return Err(PassageError::Refused(refusal));
                };
                tokio::time::sleep(pause).await;
            }
            Err(unknown) => {
                let interview = speaker.interview;
                tracing::warn!(%unknown, %interview, "a transcript write was not confirmed");
                return Err(PassageError::Unknown);
            }
        }
    }
}

/// Validates text for the log, because a remote transcriber can return anything.
pub(super) fn valid_text(text: String) -> Option<String> {
    text_validation::prose("text", text.trim(), limit::ANSWER_BYTES_MAX).ok()
}

/// The word timings, if there are any and they are valid.
fn timed_words(words: &[TranscribedWord]) -> Option<Vec<TimedWord>> {
    let milli = |seconds: f64| Milli((seconds * 1_000.0).round() as i64);
    let word =
        |word: &TranscribedWord| TimedWord(word.text.clone(), milli(word.from_s), milli(word.to_s));
    let words: Vec<TimedWord> = words.iter().map(word).collect();
    protocol::check_words(Some(words)).ok().flatten().filter(|words| !words.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn word(text: &str, from_s: f64, to_s: f64) -> TranscribedWord {
        TranscribedWord { text: text.to_owned(), from_s, to_s }
    }

    #[test]
    fn transcription_retries_back_off_until_the_timeout() {
        let started_at = Instant::now();
        let (mut backoff, mut now, mut pauses) = (SpeechBackoff::default(), started_at, Vec::new());
        while let Some(pause) = backoff.next_delay(now, RETRY_TIMEOUT) {
            pauses.push(pause.as_millis());
            now += pause;
        }
        assert_eq!(pauses[..6], [500, 1_000, 2_000, 4_000, 8_000, 8_000]);
        let waited = now - started_at;
        assert!(waited > RETRY_TIMEOUT / 2 && waited <= RETRY_TIMEOUT, "{waited:?}");
        assert_eq!(SpeechBackoff::default().next_delay(started_at, Duration::ZERO), None);
    }

    #[test]
    fn invalid_word_timestamps_are_dropped() {
        let expected = [TimedWord("So.".to_owned(), Milli(1_250), Milli(1_500))];
        assert_eq!(
            timed_words(&[word("So.", 1.25, 1.500_04)]).as_deref(),
            Some(expected.as_slice())
        );
        for words in [vec![], vec![word("a", 2.0, 1.0)], vec![word("a", -1.0, 1.0)]] {
            assert_eq!(timed_words(&words), None, "{words:?}");
        }
    }

    #[test]
    fn transcribed_text_is_validated_like_typed_text() {
        assert_eq!(valid_text(" I measured. ".to_owned()).as_deref(), Some("I measured."));
        assert_eq!(valid_text(" \n".to_owned()), None);
        assert_eq!(valid_text("a\0b".to_owned()), None);
        assert_eq!(valid_text("x".repeat(limit::ANSWER_BYTES_MAX + 1)), None);
    }
}
