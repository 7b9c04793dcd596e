//! Removes what a microphone picked up from another speaker, through a loudspeaker or across a
//! table.
//!
//! A phrase is removed only if another person's microphone was louder at that time and delivered
//! the same words. People who talk at once, or repeat each other, keep their words.
//!
//! **Invariant:** removed words never count as evidence against another microphone, so one copy of
//! each phrase remains.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use greenroom_domain::id::{ConnectionId, InterviewId, PersonId};
use greenroom_inference::speech::{TranscribedWord, Transcription};
use tokio::time::{Instant, sleep};

use super::audio_stream::{StreamInfo, StreamRange};

/// The resolution of the recorded levels.
const LEVEL_MS: u64 = 50;

/// How long levels and words are kept: longer than audio can wait for transcription.
const MEMORY_MS: u64 = 180_000;

/// Streams remembered per room. A client opens a new one for each question.
const STREAMS_MAX: usize = 64;

/// How far apart two copies of a word may be: a call's delay plus the error of word timestamps.
const SAME_TIME_MS: u64 = 1_500;

/// A pause this long ends a phrase.
const PHRASE_PAUSE_S: f64 = 0.3;

/// The percentage of a phrase's words that must match. The quieter copy has more errors.
const SAME_WORDS_PERCENT: usize = 60;

/// The same for a faint copy, of which the model may get only every other word right.
const SAME_WORDS_PERCENT_IF_FAINT: usize = 50;

/// The power ratio from which a copy is faint: 6 dB.
const FAINT: f64 = 4.0;

/// The power ratio from which another microphone counts as louder. It is below 1, so that one of
/// two equal copies is removed.
const LOUDER_MIN: f64 = 0.9;

/// How long to wait for another microphone's audio of the same moment.
const AUDIO_WAIT: Duration = Duration::from_secs(1);

/// How long to wait for a louder microphone's text. Its passage may go on for 28 seconds.
const TEXT_WAIT: Duration = Duration::from_secs(35);

const POLL: Duration = Duration::from_millis(50);

/// The rooms in which a connection has sent audio.
static ROOMS: Mutex<BTreeMap<InterviewId, Weak<RoomMicrophones>>> = Mutex::new(BTreeMap::new());

/// The recent audio streams of one room.
#[derive(Default)]
pub(super) struct RoomMicrophones(Mutex<Vec<Microphone>>);

/// One stream's recent levels and words. Its times are milliseconds in the stream.
struct Microphone {
    stream: Arc<StreamInfo>,
    person: PersonId,
    connection: ConnectionId,
    /// For each [`LEVEL_MS`]: its start, the sum of the squared samples and their number.
    levels: VecDeque<(u64, f64, usize)>,
    /// Each word's start and its comparable form.
    words: VecDeque<(u64, String)>,
    /// No more words will come for the audio before this.
    transcribed_ms: u64,
}

/// A start and an end by the server's clock, in milliseconds.
type ClockSpan = (i64, i64);

impl RoomMicrophones {
    /// The microphones of an interview, which are dropped with its last speaker's connection.
    pub(super) fn of(interview: InterviewId) -> Arc<RoomMicrophones> {
        let mut rooms = ROOMS.lock().unwrap_or_else(PoisonError::into_inner);
        rooms.retain(|_, room| room.strong_count() > 0);
        let room = rooms.get(&interview).and_then(Weak::upgrade).unwrap_or_default();
        rooms.insert(interview, Arc::downgrade(&room));
        room
    }

    /// Registers a new stream.
    pub(super) fn open(&self, stream: Arc<StreamInfo>, person: PersonId, connection: ConnectionId) {
        let mut all = self.lock();
        if all.len() >= STREAMS_MAX
            && let Some(oldest) =
                all.iter().position(|microphone| microphone.transcribed_ms == u64::MAX)
        {
            all.remove(oldest);
        }
        let (levels, words) = (VecDeque::new(), VecDeque::new());
        all.push(Microphone { stream, person, connection, levels, words, transcribed_ms: 0 });
    }

    /// Records the level of the 16-bit audio for a range.
    pub(super) fn hear(&self, range: &StreamRange, audio: &[u8]) {
        let mut all = self.lock();
        let Some(own) = all.iter_mut().find(|microphone| microphone.is(range)) else { return };
        let (samples, _) = audio.as_chunks::<2>();
        let parts = range.duration_ms().div_ceil(LEVEL_MS).max(1) as usize;
        for (n, part) in samples.chunks(samples.len().div_ceil(parts).max(1)).enumerate() {
            let at = (range.from_ms / LEVEL_MS + n as u64) * LEVEL_MS;
            let energy: f64 =
                part.iter().map(|sample| f64::from(i16::from_le_bytes(*sample)).powi(2)).sum();
            match own.levels.back_mut().filter(|last| last.0 >= at) {
                Some(last) => (last.1, last.2) = (last.1 + energy, last.2 + part.len()),
                None => own.levels.push_back((at, energy, part.len())),
            }
        }
        let oldest = range.to_ms.saturating_sub(MEMORY_MS);
        own.levels.drain(..own.levels.partition_point(|level| level.0 < oldest));
        own.words.drain(..own.words.partition_point(|word| word.0 < oldest));
    }

    /// Updates a connection's streams. `pending_ms` gives the start of a stream's first audio that
    /// may still yield words, or `None` if the stream has ended.
    pub(super) fn settle(
        &self,
        connection: ConnectionId,
        pending_ms: impl Fn(&Arc<StreamInfo>) -> Option<u64>,
    ) {
        for own in self.lock().iter_mut().filter(|microphone| microphone.connection == connection) {
            let pending = pending_ms(&own.stream).unwrap_or(u64::MAX);
            own.transcribed_ms = own.transcribed_ms.max(pending);
        }
    }

    /// Whether another person's microphone was louder during these seconds of a stream.
    pub(super) fn is_drowned_out(&self, range: &StreamRange, seconds: (f64, f64)) -> bool {
        let all = self.lock();
        let own = all.iter().find(|microphone| microphone.is(range));
        own.is_some_and(|own| !own.louder(&all, own.on_clock(seconds)).is_empty())
    }

    /// Removes the phrases that another person spoke. `speech` is the passage's span in seconds.
    pub(super) async fn remove_crosstalk(
        &self,
        range: &StreamRange,
        speech: (f64, f64),
        transcription: &mut Transcription,
    ) {
        let words = timed_words(transcription, speech);
        let ends_phrase = |word: &TranscribedWord, next: &TranscribedWord| {
            word.text.ends_with(['.', '?', '!']) || next.from_s - word.to_s >= PHRASE_PAUSE_S
        };
        let phrases: Vec<&[TranscribedWord]> = words.chunk_by(|a, b| !ends_phrase(a, b)).collect();
        if let Some(own) = self.lock().iter_mut().find(|microphone| microphone.is(range)) {
            own.words.extend(words.iter().map(|word| (ms(word.from_s), comparable(&word.text))));
            own.transcribed_ms = own.transcribed_ms.max(range.to_ms);
        }
        let since = Instant::now();
        while self.must_wait(range, &phrases, since.elapsed()) {
            sleep(POLL).await;
        }
        let kept = self.own_phrases(range, &phrases).concat();
        if kept.len() < words.len() {
            transcription.text =
                kept.iter().map(|word| word.text.as_str()).collect::<Vec<_>>().join(" ");
            transcription.words = if transcription.words.is_empty() { Vec::new() } else { kept };
        }
    }

    /// Whether another microphone has yet to deliver what the decision needs.
    fn must_wait(
        &self,
        range: &StreamRange,
        phrases: &[&[TranscribedWord]],
        waited: Duration,
    ) -> bool {
        let all = self.lock();
        let Some(own) = all.iter().find(|microphone| microphone.is(range)) else { return false };
        phrases.iter().map(|phrase| own.on_clock(span_of(phrase))).any(|span| {
            let is_open = |microphone: &&Microphone| {
                microphone.person != own.person && microphone.transcribed_ms < u64::MAX
            };
            let is_late = |microphone: &Microphone| {
                microphone.levels.back().is_none_or(|at| microphone.clock(at.0) < span.1)
            };
            // The louder copy may end a little earlier.
            let is_pending = |microphone: &&Microphone| {
                microphone.clock(microphone.transcribed_ms) < span.0.midpoint(span.1)
            };
            waited < AUDIO_WAIT && all.iter().filter(is_open).any(is_late)
                || waited < TEXT_WAIT && own.louder(&all, span).iter().any(is_pending)
        })
    }

    /// The phrases that are the speaker's own. The others are forgotten.
    fn own_phrases<'a>(
        &self,
        range: &StreamRange,
        phrases: &[&'a [TranscribedWord]],
    ) -> Vec<&'a [TranscribedWord]> {
        let mut all = self.lock();
        let Some(at) = all.iter().position(|microphone| microphone.is(range)) else {
            return phrases.to_vec();
        };
        let own = &all[at];
        let (foreign, kept): (Vec<&[TranscribedWord]>, _) = phrases.iter().partition(|phrase| {
            let louder = own.louder(&all, own.on_clock(span_of(phrase)));
            louder.iter().any(|other| other.has_said(phrase, own))
        });
        for word in foreign.concat() {
            let removed = (ms(word.from_s), comparable(&word.text));
            all[at].words.retain(|known| *known != removed);
        }
        kept
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Microphone>> {
        // No code panics under this lock with a change half made.
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Microphone {
    fn is(&self, range: &StreamRange) -> bool {
        Arc::ptr_eq(&self.stream, &range.info)
    }

    /// A position in the stream by the server's clock.
    fn clock(&self, ms: u64) -> i64 {
        self.stream.started_ms().saturating_add_unsigned(ms)
    }

    fn on_clock(&self, (from_s, to_s): (f64, f64)) -> ClockSpan {
        (self.clock(ms(from_s)), self.clock(ms(to_s)))
    }

    /// The mean power during a span.
    fn power(&self, (from, to): ClockSpan) -> f64 {
        let first = self.levels.partition_point(|level| self.clock(level.0 + LEVEL_MS) <= from);
        let levels = self.levels.range(first..).take_while(|level| self.clock(level.0) <= to);
        let (energy, count) =
            levels.fold((0.0, 0), |sum, level| (sum.0 + level.1, sum.1 + level.2));
        energy / count.max(1) as f64
    }

    /// Other people's microphones that were louder during a span.
    fn louder<'a>(&self, all: &'a [Microphone], span: ClockSpan) -> Vec<&'a Microphone> {
        let min_power = self.power(span) * LOUDER_MIN;
        all.iter()
            .filter(|microphone| {
                microphone.person != self.person && microphone.power(span) > min_power
            })
            .collect()
    }

    /// Whether this microphone delivered a phrase of the `other` one at the same time.
    fn has_said(&self, phrase: &[TranscribedWord], other: &Microphone) -> bool {
        let is_shared = |word: &&TranscribedWord| {
            let (at, text) = (other.clock(ms(word.from_s)), comparable(&word.text));
            let is_near = |own: u64| self.clock(own).abs_diff(at) <= SAME_TIME_MS;
            self.words.iter().any(|(own, known_word)| is_near(*own) && *known_word == text)
        };
        let span = other.on_clock(span_of(phrase));
        let is_faint = self.power(span) >= FAINT * other.power(span);
        let percent = if is_faint { SAME_WORDS_PERCENT_IF_FAINT } else { SAME_WORDS_PERCENT };
        phrase.iter().filter(is_shared).count() * 100 >= phrase.len() * percent
    }
}

/// The words with their punctuation and times. Without timestamps they are spread evenly.
fn timed_words(transcription: &Transcription, (from_s, to_s): (f64, f64)) -> Vec<TranscribedWord> {
    let texts: Vec<&str> = transcription.text.split_whitespace().collect();
    if !transcription.words.is_empty() && transcription.words.len() != texts.len() {
        return transcription.words.clone();
    }
    let at = |n: usize| from_s + (to_s - from_s) * n as f64 / texts.len() as f64;
    let word = |(n, text): (usize, &&str)| {
        let times = transcription.words.get(n).map(|word| (word.from_s, word.to_s));
        let (from_s, to_s) = times.unwrap_or_else(|| (at(n), at(n + 1)));
        TranscribedWord { text: (*text).to_owned(), from_s, to_s }
    };
    texts.iter().enumerate().map(word).collect()
}

fn span_of(phrase: &[TranscribedWord]) -> (f64, f64) {
    (phrase.first().map_or(0.0, |word| word.from_s), phrase.last().map_or(0.0, |word| word.to_s))
}

fn comparable(word: &str) -> String {
    word.to_lowercase().chars().filter(|c| c.is_alphanumeric()).collect()
}

fn ms(seconds: f64) -> u64 {
    (seconds * 1_000.0).round() as u64
}
