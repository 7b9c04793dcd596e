//! Housekeeping for the transcription task: speaker status, timeouts, buffer accounting and
//! aborting a stream.

use std::sync::Arc;
use std::time::Duration;

use greenroom_domain::id::QuestionId;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_inference::scheduler::TranscriberState as Reader;
use greenroom_room::protocol;
use greenroom_room::send_queue::FrameTopic;

use super::{AudioStream, SpeechJob, SpeechLoop, StreamRange};

/// A transcription problem: a stable code, and advice for the speaker.
pub(super) type SpeechAdvice = (&'static str, &'static str);

/// The status that was last sent to the speaker.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct SpeakerStatus {
    behind_s: u64,
    trouble: Option<SpeechAdvice>,
}

/// Transcription always takes a moment, so shorter delays are not reported.
const BEHIND_SECONDS_MIN: u64 = 3;

const UNCLEAR: SpeechAdvice = (
    "unclear",
    "Your speech could not be understood. Say it again, more slowly and closer to the microphone, \
     or type it.",
);

/// An English-only model has low confidence in both foreign and unclear speech, and cannot tell
/// them apart.
const UNCLEAR_IN_ENGLISH: SpeechAdvice = (
    "unclear",
    "Your speech could not be understood. This speech model supports English only: say it again \
     in English, more slowly and closer to the microphone, or type it.",
);

const FOREIGN: SpeechAdvice = (
    "language",
    "You seem to be speaking a language that is not transcribed here. Type what you want to say, \
     or ask your administrator to enable your language.",
);

/// The advice for the last passage. `unclear_to` is the transcriber, if the passage was unclear.
pub(super) fn sign(unclear_to: Option<&Reader>, foreign: bool) -> Option<SpeechAdvice> {
    match unclear_to {
        _ if foreign => Some(FOREIGN),
        Some(Reader::Ready { multilingual: false, .. }) => Some(UNCLEAR_IN_ENGLISH),
        Some(_) => Some(UNCLEAR),
        None => None,
    }
}

impl SpeechLoop {
    /// Refuses commands that have waited too long, and sends the speaker's status if it changed.
    pub(super) async fn look_around(&mut self) {
        let patience = Duration::from_secs(limit::ANSWER_WAITS_SECONDS);
        let late = |job: &SpeechJob| {
            matches!(job, SpeechJob::Send(.., since)
            if since.elapsed() >= patience)
        };
        if self.jobs.iter().any(late) {
            let detail = "transcribing your earlier speech is taking longer than usual; try again \
                 in a moment, or type your answer";
            self.give_back(&Refusal::new(RefusalCode::RateLimited, detail)).await;
        }
        let waits = self.jobs.iter().find_map(|job| match job {
            SpeechJob::Read(_, since) => Some(*since),
            _ => None,
        });
        let reads = self.reading.iter().find(|reading| reading.is_final);
        let since = reads.map(|reading| reading.since).or(waits);
        let behind_s = since.map_or(0, |since| since.elapsed().as_secs());
        let heard = self.stretch.as_ref().and_then(AudioStream::trouble);
        let now = SpeakerStatus {
            behind_s: if behind_s < BEHIND_SECONDS_MIN { 0 } else { behind_s },
            trouble: heard.map(|trouble| (trouble.code(), trouble.advice())).or(self.trouble),
        };
        let speaks = self.stretch.as_ref().map(|stretch| &stretch.talk);
        let talk = speaks.or(self.reading.as_ref().map(|reading| &reading.place.talk));
        if let Some(id) = talk.map(|talk| talk.id.clone()) {
            self.show(&id, now);
        }
    }

    /// Reports that a stream is fully transcribed. The status goes first, because an unclear last
    /// passage may be all that the speaker said.
    pub(super) async fn over(&mut self, place: &StreamRange) {
        let id = &place.talk.id;
        self.show(id, SpeakerStatus { behind_s: 0, trouble: self.trouble });
        self.voice.reply(protocol::hushed(id, place.to_ms)).await;
    }

    fn show(&mut self, id: &str, now: SpeakerStatus) {
        if now != self.shown {
            let frame = protocol::hearing(id, now.behind_s, now.trouble);
            self.voice.whisper(FrameTopic::Hearing, frame);
            self.shown = now;
        }
    }

    /// Aborts the stream. Drops untranscribed audio and refuses the waiting commands with `why`.
    pub(super) async fn stop(&mut self, why: &Refusal) {
        let stretch = self.stretch.take().map(|stretch| stretch.talk);
        let reading = self.reading.take().map(|reading| reading.place.talk);
        let talks = stretch.into_iter().chain(reading).map(|talk| talk.id.clone());
        let jobs = self.jobs.drain(..).map(|job| match job {
            SpeechJob::Read(piece, _) => piece.place.talk.id.clone(),
            SpeechJob::Repeat(place, _) | SpeechJob::Over(place) => place.talk.id.clone(),
            SpeechJob::Send(id, ..) => id,
        });
        let mut ids: Vec<String> = talks.chain(jobs).collect();
        ids.sort_unstable();
        ids.dedup();
        for id in ids {
            self.refuse(&id, why).await;
        }
    }

    pub(super) async fn refuse(&mut self, id: &str, why: &Refusal) {
        self.app.metrics.refusal(why.code);
        self.voice.reply(protocol::refused(Some(id), why)).await;
    }

    /// Returns the permits of audio that is no longer buffered.
    pub(super) fn free(&mut self) {
        let jobs = self.jobs.iter().map(|job| match job {
            SpeechJob::Read(piece, _) => piece.place.lasts_ms(),
            _ => 0,
        });
        let reading = self.reading.iter().filter(|reading| reading.is_final);
        let stretch = self.stretch.as_ref().map_or(0, AudioStream::waiting_ms);
        let kept = jobs.chain(reading.map(|reading| reading.place.lasts_ms())).sum::<u64>();
        let free = self.taken_ms.saturating_sub(kept + stretch);
        if free > self.freed_ms {
            self.room.add_permits((free - self.freed_ms) as usize);
            self.freed_ms = free;
        }
    }

    /// Tells the room's other speakers which of this connection's audio may still yield words.
    pub(super) fn settle(&self) {
        self.microphones.settle(self.speaker.connection, |stream| {
            let queued = self.jobs.iter().filter_map(|job| match job {
                SpeechJob::Read(piece, _) => Some(&piece.place),
                _ => None,
            });
            let places = self.reading.iter().map(|reading| &reading.place).chain(queued);
            let places = places.filter(|place| Arc::ptr_eq(&place.talk, stream));
            let open = self.stretch.iter().filter(|open| Arc::ptr_eq(&open.talk, stream));
            let open = open.map(|open| open.heard_ms() - open.waiting_ms());
            places.map(|place| place.from_ms).chain(open).min()
        });
    }

    /// Appends to the current text, which is the transcriber's context and the base of interim
    /// text.
    pub(super) fn remember(&mut self, on: Option<QuestionId>, text: &str) {
        let (question, said) = &mut self.said;
        if *question != on || said.len() + text.len() > limit::ANSWER_BYTES_MAX {
            // The question has changed, or the text is too long, as in a panel without questions.
            said.clear();
            *question = on;
        }
        if !said.is_empty() && !text.is_empty() {
            said.push(' ');
        }
        said.push_str(text);
    }

    /// The end of the current text, which keeps the transcriber's names and punctuation consistent.
    pub(super) fn tail(&self) -> String {
        let said = &self.said.1;
        let skipped = said.chars().count().saturating_sub(limit::SPOKEN_BEFORE_CHARS);
        said.chars().skip(skipped).collect()
    }

    /// Refuses all waiting commands. Letting one through could end the interview before its answer.
    async fn give_back(&mut self, why: &Refusal) {
        let mut ids = Vec::new();
        self.jobs.retain(|job| match job {
            SpeechJob::Send(id, ..) => {
                ids.push(id.clone());
                false
            }
            _ => true,
        });
        for id in ids {
            self.refuse(&id, why).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_is_not_understood_hears_which_language_is_read() {
        let says = |multilingual| {
            let reader = Reader::Ready { reader: "tiny".to_owned(), multilingual };
            sign(Some(&reader), false).unwrap()
        };
        assert_eq!((says(true).0, says(false).0), ("unclear", "unclear"));
        assert!(says(false).1.contains("English only") && !says(true).1.contains("English"));
        assert_eq!(sign(None, false), None);
    }
}
