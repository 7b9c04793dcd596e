//! The transcription task of one connection. It processes the connection's audio and frames in
//! order.
//!
//! Each passage is transcribed and stored before the next one starts, so the log has them in spoken
//! order. Interim transcription runs only while no other work is queued.

mod housekeeping;

use std::collections::VecDeque;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use greenroom_domain::analysis::TimedWord;
use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_room::protocol::{self, ClientFrame, ClientRequest, HeardFrame};
use greenroom_room::send_queue::FrameTopic;
use greenroom_room::speech_channel::{InterimText, SpeechHandle};
use greenroom_store::query::event::Utterance;
use housekeeping::{SpeakerStatus, SpeechAdvice};
use tokio::sync::{Semaphore, mpsc, oneshot};
use tokio::time::{Instant, MissedTickBehavior, interval};

use super::audio_stream::{AudioStream, StreamPassage, StreamRange};
use super::crosstalk::RoomMicrophones;
use super::transcript::{self, PassageContext, PassageError, SavedPassage, Speaker};
use crate::app::SharedApp;

/// The task's input messages, in order.
pub(super) enum SpeechMessage {
    /// A new audio stream starts, which ends the previous one.
    Begin {
        stretch: Box<AudioStream>,
        /// Receives the reason when the room withdraws the permission to speak.
        ends: oneshot::Receiver<Refusal>,
        /// The earlier text for this question.
        before: String,
        /// The prompt for the speech model.
        terms: String,
    },
    /// Audio, and the milliseconds of buffer budget that it took.
    Sound(Bytes, u32),
    /// The stream has ended.
    End,
    /// Any other frame of the connection.
    Frame(ClientFrame),
}

/// A unit of work. Jobs run in order, one at a time.
enum SpeechJob {
    /// Transcribes a passage that was completed at this instant.
    Read(StreamPassage, Instant),
    /// Sends the client a passage that was already durable.
    Repeat(StreamRange, Utterance),
    /// Tells the client that a stream is fully transcribed.
    Over(StreamRange),
    /// Sends the room a command that waited for the speech before it.
    Send(String, ClientFrame, Instant),
}

/// The transcription in progress.
struct ActivePassage {
    place: StreamRange,
    since: Instant,
    is_final: bool,
    work: Pin<Box<dyn Future<Output = PassageResult> + Send>>,
}

enum PassageResult {
    Looked(Option<String>),
    Written(Result<SavedPassage, PassageError>),
}

pub(super) struct SpeechLoop {
    app: SharedApp,
    voice: SpeechHandle,
    speaker: Speaker,
    told: mpsc::Receiver<SpeechMessage>,
    /// The budget for buffered audio. This task returns the permits.
    room: Arc<Semaphore>,
    taken_ms: u64,
    freed_ms: u64,
    stretch: Option<AudioStream>,
    ends: Option<oneshot::Receiver<Refusal>>,
    /// Bounded, because the task takes no input while this queue is full.
    jobs: VecDeque<SpeechJob>,
    reading: Option<ActivePassage>,
    /// The current question and the text so far for it.
    said: (Option<QuestionId>, String),
    /// The problem with the last passage, if any.
    trouble: Option<SpeechAdvice>,
    shown: SpeakerStatus,
    terms: String,
    microphones: Arc<RoomMicrophones>,
}

impl SpeechLoop {
    pub(super) fn new(
        app: SharedApp,
        voice: SpeechHandle,
        (interview, person): (InterviewId, PersonId),
        told: mpsc::Receiver<SpeechMessage>,
        room: Arc<Semaphore>,
    ) -> SpeechLoop {
        let speaker = Speaker { interview, person, connection: voice.connection() };
        SpeechLoop {
            app,
            voice,
            speaker,
            told,
            room,
            taken_ms: 0,
            freed_ms: 0,
            stretch: None,
            ends: None,
            jobs: VecDeque::new(),
            reading: None,
            said: (None, String::new()),
            trouble: None,
            shown: SpeakerStatus::default(),
            terms: String::new(),
            microphones: RoomMicrophones::of(interview),
        }
    }

    /// Runs until the connection ends.
    pub(super) async fn run(mut self) {
        let mut ticks = interval(Duration::from_secs(1));
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            self.go_on().await;
            let busy = self.stretch.is_some() || self.reading.is_some();
            tokio::select! {
                biased;
                why = ended(&mut self.ends) => {
                    self.ends = None;
                    self.stop(&why).await;
                }
                done = read(&mut self.reading) => self.take(done).await,
                told = self.told.recv(), if self.jobs.len() < limit::SPEECH_JOBS_MAX => match told {
                    Some(told) => self.hear(told).await,
                    None => return,
                },
                _ = ticks.tick(), if busy => self.look_around().await,
            }
        }
    }

    async fn hear(&mut self, told: SpeechMessage) {
        match told {
            SpeechMessage::Begin { stretch, ends, before, terms } => {
                self.end();
                let Speaker { person, connection, .. } = self.speaker;
                self.microphones.open(stretch.talk.clone(), person, connection);
                self.terms = terms;
                self.said = (stretch.talk.question_id, before);
                // The client resets its status with each new stream.
                (self.trouble, self.shown) = (None, SpeakerStatus::default());
                self.ends = Some(ends);
                self.stretch = Some(*stretch);
            }
            SpeechMessage::Sound(sound, ms) => {
                self.taken_ms += u64::from(ms);
                if let Some(stretch) = &mut self.stretch {
                    let (talk, from_ms) = (stretch.talk.clone(), stretch.heard_ms());
                    stretch.hear(&sound, self.app.replica.now());
                    let range = StreamRange { talk, from_ms, to_ms: stretch.heard_ms() };
                    self.microphones.hear(&range, &sound);
                    let repeated = std::iter::from_fn(|| stretch.repeated());
                    self.jobs.extend(repeated.map(|(place, said)| SpeechJob::Repeat(place, said)));
                    let pieces = std::iter::from_fn(|| stretch.finished());
                    self.jobs.extend(pieces.map(|piece| SpeechJob::Read(piece, Instant::now())));
                }
            }
            SpeechMessage::End => self.end(),
            SpeechMessage::Frame(frame) => self.pass(frame).await,
        }
    }

    /// Ends the current stream and queues its remaining passages.
    fn end(&mut self) {
        if let Some(mut stretch) = self.stretch.take() {
            let left = stretch.left().into_iter();
            self.jobs.extend(left.map(|(place, said)| SpeechJob::Repeat(place, said)));
            self.queue(stretch.end());
            let (talk, to_ms) = (stretch.talk.clone(), stretch.heard_ms());
            self.jobs.push_back(SpeechJob::Over(StreamRange { talk, from_ms: to_ms, to_ms }));
        }
    }

    fn queue(&mut self, pieces: Vec<StreamPassage>) {
        self.jobs.extend(pieces.into_iter().map(|piece| SpeechJob::Read(piece, Instant::now())));
    }

    /// Forwards a frame to the room. An answer without text waits until all earlier speech is
    /// stored, and later commands wait behind it to keep their order.
    async fn pass(&mut self, frame: ClientFrame) {
        let ClientFrame::Act { id, wish } = &frame else { return self.voice.send(frame).await };
        let last = self.jobs.iter().rposition(|job| matches!(job, SpeechJob::Send(..)));
        if last.is_none() {
            if !matches!(wish, ClientRequest::Answer { text: None, .. }) {
                return self.voice.send(frame).await;
            }
            let pieces = self.stretch.as_mut().map(AudioStream::cut).unwrap_or_default();
            self.queue(pieces);
            let reads = self.reading.as_ref().is_some_and(|reading| reading.is_final);
            if self.jobs.is_empty() && !reads {
                return self.voice.send(frame).await;
            }
        }
        let id = id.clone();
        let held = self.jobs.iter().filter(|job| matches!(job, SpeechJob::Send(..))).count();
        if held >= limit::ACTS_BEHIND_SPEECH_MAX {
            let detail = "too many commands are waiting for your speech to be transcribed; try \
                 again in a moment";
            return self.refuse(&id, &Refusal::new(RefusalCode::RateLimited, detail)).await;
        }
        let at = last.map_or(self.jobs.len(), |last| last + 1);
        self.jobs.insert(at, SpeechJob::Send(id, frame, Instant::now()));
    }

    /// Starts the next job, unless a transcription is in progress.
    async fn go_on(&mut self) {
        if !self.jobs.is_empty() {
            // Queued work cancels an interim transcription.
            drop(self.reading.take_if(|reading| !reading.is_final));
        }
        while self.reading.is_none() {
            match self.jobs.pop_front() {
                Some(SpeechJob::Read(piece, since)) => self.write(piece, since),
                Some(SpeechJob::Repeat(place, said)) => {
                    self.say(&place, &said.text, said.words.as_deref(), true).await;
                }
                Some(SpeechJob::Over(place)) => self.over(&place).await,
                Some(SpeechJob::Send(_, frame, _)) => self.voice.send(frame).await,
                None => {
                    self.look().await;
                    break;
                }
            }
        }
        self.free();
        self.settle();
    }

    fn write(&mut self, piece: StreamPassage, since: Instant) {
        let (app, speaker, place) = (self.app.clone(), self.speaker, piece.place.clone());
        let (terms, microphones) = (self.terms.clone(), self.microphones.clone());
        let context = PassageContext { before: self.tail(), terms, microphones };
        let work = async move {
            PassageResult::Written(transcript::write(&app, speaker, piece, context).await)
        };
        self.reading = Some(ActivePassage { place, since, is_final: true, work: Box::pin(work) });
    }

    /// Starts an interim transcription of the unfinished passage, if there is enough new audio.
    async fn look(&mut self) {
        let Some(stretch) = &mut self.stretch else { return };
        if let Some(silence) = stretch.silence() {
            // Acknowledge silence, so that the client can drop it and resends less.
            self.say(&silence, "", None, true).await;
        } else if let Some(StreamPassage { place, passage }) = stretch.unfinished()
            // This is probably another speaker, whose caption would be shown twice.
            && !self.microphones.is_drowned_out(&place, passage.speech_span())
        {
            let (app, speaker, before) = (self.app.clone(), self.speaker, self.tail());
            let work = async move {
                PassageResult::Looked(transcript::look(&app, speaker, passage, before).await)
            };
            let (since, work) = (Instant::now(), Box::pin(work));
            self.reading = Some(ActivePassage { place, since, is_final: false, work });
        }
    }

    async fn take(&mut self, done: PassageResult) {
        let Some(ActivePassage { place, .. }) = self.reading.take() else { return };
        match done {
            PassageResult::Looked(None) => {}
            PassageResult::Looked(Some(text)) => {
                self.say(&place, &text, None, false).await;
                let question_id = place.talk.question_id;
                let whole = match self.said.0 == question_id {
                    true => format!("{} {text}", self.said.1),
                    false => text.clone(),
                };
                self.voice.murmur(InterimText { question_id, text, whole }).await;
            }
            PassageResult::Written(Ok(written)) => {
                let SavedPassage { text, words, unclear, foreign } = written;
                self.say(&place, &text, words.as_deref(), true).await;
                let reader = unclear.then(|| self.app.speech.state());
                self.trouble = housekeeping::sign(reader.as_ref(), foreign);
                self.remember(place.talk.question_id, &text);
            }
            PassageResult::Written(Err(PassageError::Refused(why))) => self.stop(&why).await,
            PassageResult::Written(Err(PassageError::Unknown)) => {
                self.stretch = None;
                self.jobs.clear();
                self.voice.part();
            }
        }
    }

    /// Sends the speaker an interim or final transcript.
    async fn say(
        &mut self,
        place: &StreamRange,
        text: &str,
        words: Option<&[TimedWord]>,
        is_final: bool,
    ) {
        let heard = protocol::heard(&HeardFrame {
            id: &place.talk.id,
            question_id: place.talk.question_id,
            text,
            from_ms: place.from_ms,
            to_ms: place.to_ms,
            is_final,
            words,
        });
        match is_final {
            true => self.voice.reply(heard).await,
            false => self.voice.whisper(FrameTopic::Heard, heard),
        }
    }
}

impl Drop for SpeechLoop {
    fn drop(&mut self) {
        // Wake senders that wait for permits, which will never be returned.
        self.room.close();
        self.microphones.settle(self.speaker.connection, |_| None);
    }
}

async fn read(reading: &mut Option<ActivePassage>) -> PassageResult {
    match reading {
        Some(reading) => reading.work.as_mut().await,
        None => std::future::pending().await,
    }
}

/// Waits until the room withdraws the permission to speak.
async fn ended(ends: &mut Option<oneshot::Receiver<Refusal>>) -> Refusal {
    if let Some(told) = ends
        && let Ok(why) = told.await
    {
        return why;
    }
    // The room dropped the sender: the connection is ending or starting a new stream.
    *ends = None;
    std::future::pending().await
}
