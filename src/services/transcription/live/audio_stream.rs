//! One audio stream: splits it into passages and tracks how much of it has been passed on.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use greenroom_domain::id::QuestionId;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use greenroom_inference::speech::Passage;
use greenroom_inference::speech::audio::AudioError;
use greenroom_inference::speech::vad::{
    AudioProblem, PassageLength, SpeakerLevel, SpeechSegmenter,
};
use greenroom_room::protocol::ListenRequest;
use greenroom_store::query::interviews::event::Utterance;

use super::preview::PreviewWindow;
use super::stream_clock::StreamClock;

/// The identity of an audio stream, shared by its passages.
pub(super) struct StreamInfo {
    /// The id that the client chose.
    pub(super) id: String,
    pub(super) question_id: Option<QuestionId>,
    /// When it began, by the server's clock.
    started_at_ms: AtomicI64,
}

/// A time range in an audio stream, in milliseconds.
#[derive(Clone)]
pub(super) struct StreamRange {
    pub(super) info: Arc<StreamInfo>,
    pub(super) from_ms: u64,
    pub(super) to_ms: u64,
}

/// A passage and its range in the stream.
pub(super) struct StreamPassage {
    pub(super) range: StreamRange,
    pub(super) passage: Passage,
}

/// An open audio stream.
pub(super) struct AudioStream {
    pub(super) info: Arc<StreamInfo>,
    clock: StreamClock,
    sample_rate: u32,
    has_new_microphone: bool,
    length: PassageLength,
    segmenter: SpeechSegmenter,
    /// Durable passages that the client has not received yet, in order.
    stored: VecDeque<(StreamRange, Utterance)>,
    /// The number of samples to skip, because their transcript is already durable.
    resent_samples: usize,
    /// All audio before this position has been passed on.
    done_ms: u64,
    /// The stream position at the last interim transcription.
    last_interim_ms: u64,
    pub(super) previews: PreviewWindow,
    has_passages: bool,
}

/// What an ended stream passes on to the next one of its connection.
pub(super) struct KnownSpeaker {
    level: SpeakerLevel,
    question_id: Option<QuestionId>,
    /// Someone spoke, and all of it was taken for background talk.
    was_unheard: bool,
}

/// Less speech than this is not an attempt to answer.
const UNHEARD_SECONDS_MIN: f64 = 2.0;

impl StreamInfo {
    /// When the stream began by the server's clock; `i64::MAX` before its first audio.
    pub(super) fn started_ms(&self) -> i64 {
        self.started_at_ms.load(Ordering::Relaxed)
    }
}

impl StreamRange {
    /// When this range started, by the server's clock.
    pub(super) fn at(&self) -> Time {
        Time(self.info.started_ms()).plus_ms(self.from_ms as i64)
    }

    pub(super) fn duration_ms(&self) -> u64 {
        self.to_ms - self.from_ms
    }
}

impl AudioStream {
    /// Opens a stream that resumes after its durable passages.
    pub(super) fn new(
        request: &ListenRequest,
        durable: Vec<Utterance>,
        length: PassageLength,
    ) -> Result<AudioStream, AudioError> {
        let info = Arc::new(StreamInfo {
            id: request.id.clone(),
            question_id: request.question_id,
            started_at_ms: AtomicI64::new(i64::MAX),
        });
        let from_ms = request.from_s.0 as u64;
        let range = |utterance: Utterance| {
            let (from_ms, to_ms) =
                utterance.spoken.as_ref().map(|span| (span.from_ms, span.to_ms))?;
            Some((StreamRange { info: info.clone(), from_ms, to_ms }, utterance))
        };
        let mut stored: VecDeque<_> = durable.into_iter().filter_map(range).collect();
        stored.retain(|(range, _)| range.to_ms > from_ms);
        let begin_ms = stored.back().map_or(from_ms, |(range, _)| range.to_ms);
        let segmenter = SpeechSegmenter::new(request.sample_rate, begin_ms as f64 / 1_000.0)?;
        let resent_samples = (begin_ms - from_ms) * u64::from(request.sample_rate) / 1_000;
        Ok(AudioStream {
            info,
            clock: StreamClock::new(),
            sample_rate: request.sample_rate,
            has_new_microphone: request.new_microphone,
            length,
            segmenter: segmenter.with_length(length),
            stored,
            resent_samples: usize::try_from(resent_samples).unwrap_or(usize::MAX),
            done_ms: begin_ms,
            last_interim_ms: begin_ms,
            previews: PreviewWindow::default(),
            has_passages: false,
        })
    }

    /// Treats background talk as silence. The speaker is measured again on a new microphone, and
    /// if they were not heard and try the same question again, because they may have moved.
    pub(super) fn ignore_background(&mut self, known: Option<KnownSpeaker>) {
        let question_id = self.info.question_id;
        let known = known.filter(|_| !self.has_new_microphone);
        let known = known.filter(|known| !known.was_unheard || known.question_id != question_id);
        self.segmenter.ignore_background(known.map(|known| known.level).unwrap_or_default());
    }

    /// What this stream found out about its speaker, if it ignores background talk.
    pub(super) fn known_speaker(&self) -> Option<KnownSpeaker> {
        Some(KnownSpeaker {
            level: self.segmenter.speaker_level()?.clone(),
            question_id: self.info.question_id,
            was_unheard: !self.has_passages && self.segmenter.background_s() >= UNHEARD_SECONDS_MIN,
        })
    }

    /// Adds 16-bit samples that arrived at `now`.
    pub(super) fn hear(&mut self, audio: &[u8], now: Time) {
        let samples = audio.as_chunks().0.iter().copied().map(i16::from_le_bytes);
        let samples: Vec<i16> = samples.collect();
        let resent_samples = self.resent_samples.min(samples.len());
        self.resent_samples -= resent_samples;
        if resent_samples < samples.len() {
            self.segmenter.hear(&samples[resent_samples..]);
            let started_ms = self.clock.observe(self.received_ms(), now);
            self.info.started_at_ms.store(started_ms, Ordering::Relaxed);
        }
    }

    /// The next already durable passage, once the client has resent its audio. It is not reported
    /// earlier, because the client tracks acknowledgements against what it has sent.
    pub(super) fn repeated(&mut self) -> Option<(StreamRange, Utterance)> {
        let left_ms = (self.resent_samples as u64 * 1_000).div_ceil(self.sample_rate.into());
        let received_up_to_ms = self.done_ms.saturating_sub(left_ms);
        self.stored.front().filter(|(range, _)| range.to_ms <= received_up_to_ms)?;
        self.stored.pop_front()
    }

    /// The next complete passage.
    pub(super) fn finished(&mut self) -> Option<StreamPassage> {
        let passage = self.segmenter.finished()?;
        let segment = self.stream_passage(passage);
        self.done_ms = segment.range.to_ms;
        self.has_passages = true;
        Some(segment)
    }

    /// The unfinished passage, if enough audio has arrived since the last interim transcription.
    pub(super) fn unfinished(&mut self) -> Option<StreamPassage> {
        let received_ms = self.received_ms();
        if received_ms < self.last_interim_ms + limit::SOUND_LOOK_MS
            || !self.previews.is_due(received_ms)
        {
            return None;
        }
        self.last_interim_ms = received_ms;
        self.open_passage()
    }

    /// When the speaker paused, if the unfinished passage is in a pause.
    pub(super) fn paused_at_s(&self) -> Option<f64> {
        self.segmenter.paused_at_s()
    }

    /// A copy of the unfinished passage.
    pub(super) fn open_passage(&self) -> Option<StreamPassage> {
        self.segmenter.unfinished().map(|passage| self.stream_passage(passage))
    }

    /// Ends the current passage now and keeps the stream open.
    pub(super) fn cut(&mut self) -> Vec<StreamPassage> {
        let heard_s = self.segmenter.received_s();
        let segments = self.end();
        // This only fails after a day of audio, when the stream accepts no more anyway.
        if let Ok(mut segmenter) = SpeechSegmenter::new(self.sample_rate, heard_s) {
            if let Some(level) = self.segmenter.speaker_level() {
                segmenter.ignore_background(level.clone());
            }
            self.segmenter = segmenter.with_length(self.length);
        }
        segments
    }

    /// Takes the durable passages whose audio will not be resent.
    pub(super) fn left(&mut self) -> VecDeque<(StreamRange, Utterance)> {
        std::mem::take(&mut self.stored)
    }

    /// Ends the stream and returns its remaining passages.
    pub(super) fn end(&mut self) -> Vec<StreamPassage> {
        self.segmenter.end();
        std::iter::from_fn(|| self.finished()).collect()
    }

    /// The range of a long silence since the last passage. Each range is returned once.
    pub(super) fn silence(&mut self) -> Option<StreamRange> {
        let (info, from_ms, to_ms) =
            (self.info.clone(), self.done_ms, ms(self.segmenter.settled_s()));
        if to_ms < from_ms + limit::SILENCE_ACKNOWLEDGED_MS {
            return None;
        }
        self.done_ms = to_ms;
        Some(StreamRange { info, from_ms, to_ms })
    }

    /// The duration of all audio received.
    pub(super) fn received_ms(&self) -> u64 {
        ms(self.segmenter.received_s())
    }

    /// The duration of the buffered audio.
    pub(super) fn waiting_ms(&self) -> u64 {
        self.received_ms().saturating_sub(ms(self.segmenter.settled_s()))
    }

    /// The problem with the audio signal, if any.
    pub(super) fn problem(&self) -> Option<AudioProblem> {
        self.segmenter.problem()
    }

    /// Computes a passage's range so that rounding never makes two passages overlap.
    fn stream_passage(&self, passage: Passage) -> StreamPassage {
        let from_ms = ms(passage.from_s).max(self.done_ms);
        let to_ms = ms(passage.from_s + passage.seconds()).max(from_ms + 1);
        StreamPassage { range: StreamRange { info: self.info.clone(), from_ms, to_ms }, passage }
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
    fn new_stream(from_ms: i64, durable: &[(u64, u64)]) -> AudioStream {
        let request = ListenRequest {
            id: "a".to_owned(),
            question_id: None,
            sample_rate: RATE,
            from_s: Milli(from_ms),
            new_microphone: false,
        };
        let utterance = |&(from_ms, to_ms)| {
            let spoken = json!({"listen": "a", "from_ms": from_ms, "to_ms": to_ms, "at": Time(0)});
            serde_json::from_value(json!({"text": "So.", "spoken": spoken})).unwrap()
        };
        AudioStream::new(&request, durable.iter().map(utterance).collect(), PassageLength::Long)
            .unwrap()
    }

    fn silence(ms: u32) -> Vec<u8> {
        vec![0; 2 * (RATE / 1_000 * ms) as usize]
    }

    #[test]
    fn resent_audio_is_skipped_up_to_the_end_of_the_stored_transcript() {
        let mut stream = new_stream(2_000, &[(500, 2_000), (2_000, 4_000), (4_200, 5_000)]);
        let now = Time(100_000);
        let repeated = |stream: &mut AudioStream| stream.repeated().map(|(at, _)| at.to_ms);
        stream.hear(&silence(1_900), now);
        assert_eq!((stream.received_ms(), repeated(&mut stream)), (5_000, None));
        stream.hear(&silence(600), now);
        assert_eq!((repeated(&mut stream), repeated(&mut stream)), (Some(4_000), None));
        assert_eq!(stream.resent_samples, RATE as usize / 2);
        stream.hear(&silence(1_500), now);
        assert_eq!((stream.received_ms(), stream.resent_samples), (6_000, 0));
        assert_eq!((repeated(&mut stream), repeated(&mut stream)), (Some(5_000), None));
        // Audio that was acknowledged is not resent.
        assert_eq!(self::new_stream(9_000, &[(2_000, 5_000)]).received_ms(), 9_000);
    }

    #[test]
    fn stream_start_time_comes_from_the_least_delayed_frame() {
        let mut stream = new_stream(10_000, &[]);
        // Spoken from 1,000,000 on, and resent after a lost connection.
        stream.hear(&silence(1_000), Time(1_020_000));
        stream.hear(&silence(5_000), Time(1_020_100));
        stream.hear(&silence(4_500), Time(1_020_600));
        stream.hear(&silence(500), Time(1_021_300));
        let range = StreamRange { info: stream.info.clone(), from_ms: 12_000, to_ms: 13_000 };
        assert_eq!((range.at(), range.duration_ms()), (Time(1_012_100), 1_000));
    }

    #[test]
    fn silence_is_acknowledged_in_long_ranges() {
        let mut stream = new_stream(0, &[]);
        stream.hear(&silence(3_000), Time(3_000));
        assert!(stream.silence().is_none() && stream.finished().is_none());
        stream.hear(&silence(4_000), Time(7_000));
        let range = stream.silence().unwrap();
        assert!(range.from_ms == 0 && range.to_ms > 5_000, "{}", range.to_ms);
        assert!(stream.silence().is_none(), "once");
        assert!(stream.waiting_ms() < 1_000 && stream.end().is_empty());
    }
}
