//! Speech input over a room's WebSocket. Passes audio from the socket to a transcription task.
//!
//! After the first `listen`, all of the connection's frames go through the same queue as its audio,
//! so that an answer can wait for the speech before it.
//!
//! **Invariant:** audio is acknowledged only when its transcript is durable. Until then the client
//! must keep its copy, because the server drops buffered audio when the connection ends.

mod audio_stream;
mod crosstalk;
mod task;
mod transcript;

use std::sync::Arc;
use std::time::{Duration, Instant};

use audio_stream::AudioStream;
use bytes::Bytes;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::schema_version::{SPEECH, too_low};
use greenroom_inference::scheduler::{TranscriberState, TranscriptionError};
use greenroom_inference::speech::audio::RATE_MIN;
use greenroom_room::protocol::{self, ClientFrame, ListenRequest};
use greenroom_room::speech_channel::{SpeakingPermit, SpeechHandle};
use greenroom_runtime::pool::{Requester, RequesterId};
use greenroom_runtime::telemetry::metrics::GaugeGuard;
use greenroom_store::query;
use greenroom_store::query::event::Utterance;
use task::{SpeechLoop, SpeechMessage};
use tokio::sync::{Semaphore, mpsc};
use tokio::task::JoinHandle;

use crate::app::SharedApp;
use crate::transcription;
use crate::transcription::speaker_terms;

/// The speech input state of one connection.
pub struct SocketSpeech {
    app: SharedApp,
    voice: SpeechHandle,
    inflow: AudioInflow,
    task: Option<TranscriptTask>,
    /// Counts this connection as an active speaker in the metrics.
    speaks: Option<GaugeGuard>,
}

/// Tracks a connection's incoming audio, whether or not it is transcribed.
struct AudioInflow {
    /// The audio stream that the client has opened and not yet ended.
    open: Option<OpenStream>,
    /// The rate limit, shared by all of the connection's streams.
    pace: AudioPacer,
}

/// An audio stream as the client declared it.
struct OpenStream {
    id: String,
    sample_rate: u32,
}

/// The handle of the transcription task, which ends with its connection.
struct TranscriptTask {
    told: mpsc::Sender<SpeechMessage>,
    /// The budget for buffered audio, with one permit per millisecond.
    room: Arc<Semaphore>,
    handle: JoinHandle<()>,
}

/// Limits how much faster than real time audio may arrive.
struct AudioPacer {
    /// When all audio so far would have arrived at the maximum speed.
    due: Instant,
}

/// The speaker's transcript that is already stored.
struct StoredSpeech {
    /// The passages of this stream.
    heard: Vec<Utterance>,
    /// The earlier text for the current question.
    before: String,
    /// The prompt for the speech model.
    terms: String,
}

/// The capacity of the task's queue. The task drains it at once, unless the connection blocks it.
const FRAMES_WAITING_MAX: usize = 64;

impl SocketSpeech {
    /// The state of a connection that has not sent audio yet.
    pub fn new(app: &SharedApp, voice: SpeechHandle) -> SocketSpeech {
        let inflow = AudioInflow { open: None, pace: AudioPacer { due: Instant::now() } };
        SocketSpeech { app: app.clone(), voice, inflow, task: None, speaks: None }
    }

    /// Whether audio frames are allowed. They are after any `listen`, even a refused one, because
    /// the client sends some audio before it sees the refusal.
    pub fn is_open(&self) -> bool {
        self.inflow.open.is_some()
    }

    /// Queues audio. Waits while too much is buffered, which stops reads from the socket, so
    /// nothing is lost.
    pub async fn hear(&mut self, sound: Bytes) {
        let Some((ms, early)) = self.inflow.take(sound.len(), Instant::now()) else { return };
        if !early.is_zero() {
            tokio::time::sleep(early).await;
        }
        let Some(task) = &self.task else { return };
        // The task returns the permits once the audio is transcribed or found silent.
        if let Ok(room) = task.room.acquire_many(ms).await {
            room.forget();
        }
        let _ = task.told.send(SpeechMessage::Sound(sound, ms)).await;
    }

    /// Handles a frame, or returns it if it should go straight to the room.
    pub async fn take(&mut self, frame: ClientFrame) -> Option<ClientFrame> {
        match frame {
            ClientFrame::Listen(wanted) => self.listen(wanted).await,
            ClientFrame::Hush { id } => self.hush(&id).await,
            frame if self.task.is_none() => return Some(frame),
            frame => self.tell(SpeechMessage::Frame(frame)).await,
        }
        None
    }

    async fn listen(&mut self, wanted: ListenRequest) {
        if self.inflow.open.take().is_some() {
            self.tell(SpeechMessage::End).await;
        }
        let id = wanted.id.clone();
        let sample_rate = wanted.sample_rate.max(RATE_MIN);
        self.inflow.open = Some(OpenStream { id: id.clone(), sample_rate });
        self.speaks = None;
        match self.begin(wanted).await {
            Ok(()) => self.speaks = Some(GaugeGuard::among(&self.app.metrics.speakers)),
            Err(refusal) => self.refuse(&id, &refusal).await,
        }
    }

    async fn hush(&mut self, id: &str) {
        if self.inflow.open.take_if(|open| open.id == id).is_some() {
            self.speaks = None;
            self.tell(SpeechMessage::End).await;
        } else {
            let refusal = Refusal::conflict("there is no open audio stream with this id");
            self.refuse(id, &refusal).await;
        }
    }

    /// Starts a stream, resuming after its last durable passage.
    async fn begin(&mut self, wanted: ListenRequest) -> Result<(), Refusal> {
        match self.app.speech.state() {
            TranscriberState::Ready { .. } => {}
            TranscriberState::Missing => {
                return Err(transcription::refusal(TranscriptionError::Missing));
            }
            TranscriberState::Broken(why) => {
                return Err(transcription::refusal(TranscriptionError::Broken(why)));
            }
        }
        // `None` means that the room has closed the connection.
        let Some(floor) = self.voice.begin(wanted.question_id).await else { return Ok(()) };
        let floor = floor?;
        let Some(kept) = self.kept(&floor, &wanted).await? else { return Ok(()) };
        let stretch = AudioStream::new(&wanted, kept.heard)
            .map_err(|bad| Refusal::new(RefusalCode::InputInvalid, bad.to_string()))?;
        self.voice.reply(protocol::ack(&wanted.id, None, None)).await;
        let SpeakingPermit { interview, person, ends, .. } = floor;
        let (app, voice) = (&self.app, &self.voice);
        self.task.get_or_insert_with(|| {
            let (told, tells) = mpsc::channel(FRAMES_WAITING_MAX);
            let room = Arc::new(Semaphore::new(limit::SOUND_WAITING_MS as usize));
            let hearer = SpeechLoop::new(
                app.clone(),
                voice.clone(),
                (interview, person),
                tells,
                room.clone(),
            );
            let asker = Requester::of(RequesterId::Person(person));
            TranscriptTask { told, room, handle: tokio::spawn(asker.during(hearer.run())) }
        });
        let (stretch, before, terms) = (Box::new(stretch), kept.before, kept.terms);
        self.tell(SpeechMessage::Begin { stretch, ends, before, terms }).await;
        Ok(())
    }

    /// Loads the speaker's stored transcript. `None` means that the client must reconnect.
    async fn kept(
        &self,
        floor: &SpeakingPermit,
        wanted: &ListenRequest,
    ) -> Result<Option<StoredSpeech>, Refusal> {
        let (interview, person, since) = (floor.interview, floor.person, floor.asked_seq);
        let (listen, question) = (wanted.id.clone(), wanted.question_id);
        let read = move |db: &query::Connection| {
            let heard = query::event::heard(db, interview, person, &listen)?;
            let before = match question.zip(since) {
                Some((on, since)) => query::event::said(db, interview, person, on, since)?.text,
                None => String::new(),
            };
            let terms = speaker_terms::of(db, interview, person)?;
            Ok((query::schema_version::current(db)?, StoredSpeech { heard, before, terms }))
        };
        match self.app.replica.read(read).await {
            Ok((level, _)) if level < SPEECH => Err(Refusal::conflict(too_low(SPEECH, level))),
            Ok((_, kept)) => Ok(Some(kept)),
            Err(fault) => {
                tracing::error!(%fault, %interview, "cannot read a speaker's stored transcript");
                self.voice.part();
                Ok(None)
            }
        }
    }

    async fn refuse(&self, id: &str, refusal: &Refusal) {
        self.app.metrics.refusal(refusal.code);
        self.voice.reply(protocol::refused(Some(id), refusal)).await;
    }

    async fn tell(&self, told: SpeechMessage) {
        if let Some(task) = &self.task {
            // The task only ends early when the connection is being closed.
            let _ = task.told.send(told).await;
        }
    }
}

impl AudioInflow {
    /// Accounts for `bytes` of audio, if a stream is open. Returns its duration in milliseconds and
    /// how early it arrived.
    fn take(&mut self, bytes: usize, now: Instant) -> Option<(u32, Duration)> {
        let ms = self.open.as_ref()?.milliseconds(bytes);
        Some((ms, self.pace.take(ms, now)))
    }
}

impl OpenStream {
    /// The duration of `bytes` of audio, rounded up.
    fn milliseconds(&self, bytes: usize) -> u32 {
        let samples = bytes.min(limit::SOUND_BYTES_MAX) as u32 / 2;
        (samples * 1_000).div_ceil(self.sample_rate)
    }
}

impl AudioPacer {
    /// Accounts for `ms` of audio and returns how early it arrived.
    fn take(&mut self, ms: u32, now: Instant) -> Duration {
        let counted = Duration::from_millis(ms.max(limit::SOUND_FRAME_MS).into());
        self.due = self.due.max(now) + counted / limit::SOUND_SPEED_MAX;
        let burst = Duration::from_millis(limit::SOUND_BURST_MS) / limit::SOUND_SPEED_MAX;
        self.due.saturating_duration_since(now + burst)
    }
}

impl Drop for TranscriptTask {
    fn drop(&mut self) {
        self.handle.abort();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sound_may_catch_up_and_is_then_held_to_its_speed() {
        let start = Instant::now();
        let mut pace = AudioPacer { due: start };
        // Two minutes at once, after a lost connection.
        for _ in 0..120 {
            assert_eq!(pace.take(1_000, start), Duration::ZERO);
        }
        assert_eq!(pace.take(1_000, start), Duration::from_millis(250));
        // Real-time speech is never delayed.
        let mut now = start + Duration::from_secs(1);
        for _ in 0..500 {
            assert_eq!(pace.take(20, now), Duration::ZERO);
            now += Duration::from_millis(20);
        }
        let mut pace = AudioPacer { due: start };
        let crumbs = (0..100_000).find(|_| !pace.take(1, start).is_zero());
        assert_eq!(crumbs, Some(24_000), "a crumb counts as five milliseconds");
    }

    #[test]
    fn whoever_begins_anew_may_not_send_faster() {
        let now = Instant::now();
        let mut inflow = AudioInflow { open: None, pace: AudioPacer { due: now } };
        assert_eq!(inflow.take(32_000, now), None);
        let mut begin = |n: u32| {
            inflow.open = Some(OpenStream { id: n.to_string(), sample_rate: 16_000 });
            inflow.take(32_000, now)
        };
        let early = |ms| Some((1_000, Duration::from_millis(ms)));
        assert!((0..120).all(|n| begin(n) == early(0)));
        assert_eq!((begin(120), begin(121)), (early(250), early(500)));
    }

    #[test]
    fn a_frame_lasts_as_long_as_its_samples() {
        let open = |sample_rate| OpenStream { id: "a".to_owned(), sample_rate };
        for (rate, bytes, ms) in
            [(16_000, 640, 20), (48_000, 1_920, 20), (44_100, 882, 10), (16_000, 2, 1)]
        {
            assert_eq!(open(rate).milliseconds(bytes), ms, "{bytes} at {rate}");
        }
        let longest = open(RATE_MIN).milliseconds(limit::SOUND_BYTES_MAX);
        assert!(longest < limit::SOUND_WAITING_MS, "there is room for each frame: {longest}");
    }
}
