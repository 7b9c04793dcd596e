//! One audio stream: splits it into passages and tracks how much of it has been passed on.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use greenroom_domain::id::QuestionId;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use greenroom_inference::speech::Passage;
use greenroom_inference::speech::audio::AudioError;
use greenroom_inference::speech::vad::{AudioProblem, SpeechSegmenter};
use greenroom_room::protocol::ListenRequest;
use greenroom_store::query::event::Utterance;

/// The identity of an audio stream, shared by its passages.
pub(super) struct StreamInfo {
    /// The id that the client chose.
    pub(super) id: String,
    pub(super) question_id: Option<QuestionId>,
    /// When it began, by the server's clock.
    began: AtomicI64,
}

/// A time range in an audio stream, in milliseconds.
#[derive(Clone)]
pub(super) struct StreamRange {
    pub(super) talk: Arc<StreamInfo>,
    pub(super) from_ms: u64,
    pub(super) to_ms: u64,
}

/// A passage and its range in the stream.
pub(super) struct StreamPassage {
    pub(super) place: StreamRange,
    pub(super) passage: Passage,
}

/// An open audio stream.
pub(super) struct AudioStream {
    pub(super) talk: Arc<StreamInfo>,
    sample_rate: u32,
    ear: SpeechSegmenter,
    /// Durable passages that the client has not received yet, in order.
    known: VecDeque<(StreamRange, Utterance)>,
    /// The number of samples to skip, because their transcript is already durable.
    again: usize,
    /// All audio before this position has been passed on.
    done_ms: u64,
    /// The stream position at the last interim transcription.
    looked_ms: u64,
}

impl StreamInfo {
    /// When the stream began by the server's clock; `i64::MAX` before its first audio.
    pub(super) fn began_ms(&self) -> i64 {
        self.began.load(Ordering::Relaxed)
    }

    /// Refines the stream's start time. Audio never arrives before it is spoken, so each frame
    /// gives an upper bound. After a reconnect the first frames arrive late.
    fn note(&self, heard_ms: u64, now: Time) {
        self.began.fetch_min(now.0 - heard_ms as i64, Ordering::Relaxed);
    }
}

impl StreamRange {
    /// When this range started, by the server's clock.
    pub(super) fn at(&self) -> Time {
        Time(self.talk.began_ms()).plus_ms(self.from_ms as i64)
    }

    pub(super) fn lasts_ms(&self) -> u64 {
        self.to_ms - self.from_ms
    }
}

impl AudioStream {
    /// Opens a stream that resumes after its durable passages.
    pub(super) fn new(
        wanted: &ListenRequest,
        durable: Vec<Utterance>,
    ) -> Result<AudioStream, AudioError> {
        let talk = Arc::new(StreamInfo {
            id: wanted.id.clone(),
            question_id: wanted.question_id,
            began: AtomicI64::new(i64::MAX),
        });
        let from_ms = wanted.from_s.0 as u64;
        let place = |said: Utterance| {
            let (from_ms, to_ms) = said.spoken.as_ref().map(|one| (one.from_ms, one.to_ms))?;
            Some((StreamRange { talk: talk.clone(), from_ms, to_ms }, said))
        };
        let mut known: VecDeque<_> = durable.into_iter().filter_map(place).collect();
        known.retain(|(place, _)| place.to_ms > from_ms);
        let begin_ms = known.back().map_or(from_ms, |(place, _)| place.to_ms);
        let ear = SpeechSegmenter::new(wanted.sample_rate, begin_ms as f64 / 1_000.0)?;
        let again = (begin_ms - from_ms) * u64::from(wanted.sample_rate) / 1_000;
        Ok(AudioStream {
            talk,
            sample_rate: wanted.sample_rate,
            ear,
            known,
            again: usize::try_from(again).unwrap_or(usize::MAX),
            done_ms: begin_ms,
            looked_ms: begin_ms,
        })
    }

    /// Adds 16-bit samples that arrived at `now`.
    pub(super) fn hear(&mut self, sound: &[u8], now: Time) {
        let samples = sound.chunks_exact(2).map(|two| i16::from_le_bytes([two[0], two[1]]));
        let samples: Vec<i16> = samples.collect();
        let again = self.again.min(samples.len());
        self.again -= again;
        if again < samples.len() {
            self.ear.hear(&samples[again..]);
            self.talk.note(self.heard_ms(), now);
        }
    }

    /// The next already durable passage, once the client has resent its audio. It is not reported
    /// earlier, because the client tracks acknowledgements against what it has sent.
    pub(super) fn repeated(&mut self) -> Option<(StreamRange, Utterance)> {
        let left_ms = (self.again as u64 * 1_000).div_ceil(self.sample_rate.into());
        let came_ms = self.done_ms.saturating_sub(left_ms);
        self.known.front().filter(|(place, _)| place.to_ms <= came_ms)?;
        self.known.pop_front()
    }

    /// The next complete passage.
    pub(super) fn finished(&mut self) -> Option<StreamPassage> {
        let passage = self.ear.finished()?;
        let piece = self.piece(passage);
        self.done_ms = piece.place.to_ms;
        Some(piece)
    }

    /// The unfinished passage, if enough audio has arrived since the last interim transcription.
    pub(super) fn unfinished(&mut self) -> Option<StreamPassage> {
        let heard_ms = self.heard_ms();
        if heard_ms < self.looked_ms + limit::SOUND_LOOK_MS {
            return None;
        }
        self.looked_ms = heard_ms;
        self.ear.unfinished().map(|passage| self.piece(passage))
    }

    /// Ends the current passage now and keeps the stream open.
    pub(super) fn cut(&mut self) -> Vec<StreamPassage> {
        let heard_s = self.ear.heard_s();
        let pieces = self.end();
        // This only fails after a day of audio, when the stream accepts no more anyway.
        if let Ok(ear) = SpeechSegmenter::new(self.sample_rate, heard_s) {
            self.ear = ear;
        }
        pieces
    }

    /// Takes the durable passages whose audio will not be resent.
    pub(super) fn left(&mut self) -> VecDeque<(StreamRange, Utterance)> {
        std::mem::take(&mut self.known)
    }

    /// Ends the stream and returns its remaining passages.
    pub(super) fn end(&mut self) -> Vec<StreamPassage> {
        self.ear.end();
        std::iter::from_fn(|| self.finished()).collect()
    }

    /// The range of a long silence since the last passage. Each range is returned once.
    pub(super) fn silence(&mut self) -> Option<StreamRange> {
        let (talk, from_ms, to_ms) = (self.talk.clone(), self.done_ms, ms(self.ear.settled_s()));
        if to_ms < from_ms + limit::SILENCE_ACKNOWLEDGED_MS {
            return None;
        }
        self.done_ms = to_ms;
        Some(StreamRange { talk, from_ms, to_ms })
    }

    /// The duration of all audio received.
    pub(super) fn heard_ms(&self) -> u64 {
        ms(self.ear.heard_s())
    }

    /// The duration of the buffered audio.
    pub(super) fn waiting_ms(&self) -> u64 {
        self.heard_ms().saturating_sub(ms(self.ear.settled_s()))
    }

    /// The problem with the audio signal, if any.
    pub(super) fn trouble(&self) -> Option<AudioProblem> {
        self.ear.trouble()
    }

    /// Computes a passage's range so that rounding never makes two passages overlap.
    fn piece(&self, passage: Passage) -> StreamPassage {
        let from_ms = ms(passage.from_s).max(self.done_ms);
        let to_ms = ms(passage.from_s + passage.seconds()).max(from_ms + 1);
        StreamPassage { place: StreamRange { talk: self.talk.clone(), from_ms, to_ms }, passage }
    }
}

fn ms(seconds: f64) -> u64 {
    (seconds * 1_000.0).round() as u64
}

#[cfg(test)]
mod tests {
    use greenroom_domain::fixed_point::Milli;
    use serde_json::json;

    use super::*;

    const RATE: u32 = 16_000;

    /// A stream that resumes at `from_ms`, with these durable passages.
    fn stretch(from_ms: i64, durable: &[(u64, u64)]) -> AudioStream {
        let wanted = ListenRequest {
            id: "a".to_owned(),
            question_id: None,
            sample_rate: RATE,
            from_s: Milli(from_ms),
        };
        let said = |&(from_ms, to_ms)| {
            let spoken = json!({"listen": "a", "from_ms": from_ms, "to_ms": to_ms, "at": Time(0)});
            serde_json::from_value(json!({"text": "So.", "spoken": spoken})).unwrap()
        };
        AudioStream::new(&wanted, durable.iter().map(said).collect()).unwrap()
    }

    fn silence(ms: u32) -> Vec<u8> {
        vec![0; 2 * (RATE / 1_000 * ms) as usize]
    }

    #[test]
    fn sound_that_comes_again_is_heard_from_the_end_of_its_words() {
        let mut stretch = stretch(2_000, &[(500, 2_000), (2_000, 4_000), (4_200, 5_000)]);
        let now = Time(100_000);
        let repeated = |stretch: &mut AudioStream| stretch.repeated().map(|(at, _)| at.to_ms);
        stretch.hear(&silence(1_900), now);
        assert_eq!((stretch.heard_ms(), repeated(&mut stretch)), (5_000, None));
        stretch.hear(&silence(600), now);
        assert_eq!((repeated(&mut stretch), repeated(&mut stretch)), (Some(4_000), None));
        assert_eq!(stretch.again, RATE as usize / 2);
        stretch.hear(&silence(1_500), now);
        assert_eq!((stretch.heard_ms(), stretch.again), (6_000, 0));
        assert_eq!((repeated(&mut stretch), repeated(&mut stretch)), (Some(5_000), None));
        // Audio that was acknowledged is not resent.
        assert_eq!(self::stretch(9_000, &[(2_000, 5_000)]).heard_ms(), 9_000);
    }

    #[test]
    fn a_moment_is_told_by_the_sound_that_came_with_the_least_delay() {
        let mut stretch = stretch(10_000, &[]);
        // Spoken from 1,000,000 on, and resent after a lost connection.
        stretch.hear(&silence(1_000), Time(1_020_000));
        stretch.hear(&silence(5_000), Time(1_020_100));
        stretch.hear(&silence(4_500), Time(1_020_600));
        stretch.hear(&silence(500), Time(1_021_300));
        let place = StreamRange { talk: stretch.talk.clone(), from_ms: 12_000, to_ms: 13_000 };
        assert_eq!((place.at(), place.lasts_ms()), (Time(1_012_100), 1_000));
    }

    #[test]
    fn silence_is_acknowledged_in_long_pieces() {
        let mut stretch = stretch(0, &[]);
        stretch.hear(&silence(3_000), Time(3_000));
        assert!(stretch.silence().is_none() && stretch.finished().is_none());
        stretch.hear(&silence(4_000), Time(7_000));
        let place = stretch.silence().unwrap();
        assert!(place.from_ms == 0 && place.to_ms > 5_000, "{}", place.to_ms);
        assert!(stretch.silence().is_none(), "once");
        assert!(stretch.waiting_ms() < 1_000 && stretch.end().is_empty());
    }
}
