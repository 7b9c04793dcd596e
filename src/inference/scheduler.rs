//! Transcription scheduler. Queues passages for the local model or for a configured remote server.
//!
//! A preview of unfinished speech runs only on a free slot, and is cancelled as soon as another
//! requester waits for that slot.
//!
//! Recordings have their own slots and a lower [`CpuPriority`], so live speech never waits for one.
//! The interviewer's voice has its own slots too ([`VoiceScheduler`]).
//!
//! **Invariant:** each requester holds one slot of a kind at a time, so a long backlog delays only
//! its owner.

mod early;
mod model_cache;
mod priority;
mod spoken_cache;
mod voice;
mod workers;

use std::collections::HashMap;
use std::num::NonZero;
use std::path::Path;
use std::pin::pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::available_parallelism;
use std::time::Duration;

pub use early::EarlyTranscription;
use futures_util::FutureExt;
use greenroom_config::settings::SpeechSettings;
use greenroom_domain::limit::{self, PoolLimits, pools};
use greenroom_insight::StopSignal;
use greenroom_runtime::pool::{Pool, PoolPermit, Requester};
use model_cache::ModelCache;
pub use priority::CpuPriority;
use tokio::sync::Notify;
pub use voice::{SynthesisError, VoiceScheduler};
use workers::SpeechWorkers;

use crate::models::{LoadGuard, speech};
use crate::speech::marks::Recognition;
use crate::speech::remote::{RemoteSpeechError, RemoteTranscriber, SendTranscription};
use crate::speech::{ANY_LANGUAGE, Passage, RATE, Transcription, TranscriptionOptions, vad};

/// Handle to the scheduler. Clones share one queue.
#[derive(Clone)]
pub struct TranscriptionScheduler {
    folder: Arc<Path>,
    settings: Arc<SpeechSettings>,
    remote: Option<RemoteTranscriber>,
    places: Pool,
    recording_places: Pool,
    awaited_places: Pool,
    priority: CpuPriority,
    workers: SpeechWorkers<ModelCache>,
    /// Cancels running previews when a finished passage is waiting.
    waits: Arc<Notify>,
    backlog: BacklogMap,
    /// The part of the backlog that is live speech.
    live_backlog: BacklogMap,
    figures: Arc<SpeechMetrics>,
}

/// Whether this node can transcribe.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TranscriberState {
    /// Transcription is available.
    Ready {
        /// The name of the model.
        reader: String,
        /// Whether the model supports languages other than English.
        multilingual: bool,
    },
    /// No model is installed.
    Missing,
    /// The installed model is unusable, for this reason.
    Broken(String),
}

/// Why a passage was not transcribed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TranscriptionError {
    /// No model is installed.
    #[error(
        "no speech model is installed; an administrator can add one with `greenroom speech install`"
    )]
    Missing,
    /// No slot is available.
    #[error("the transcription queue is full; try again in a few seconds")]
    Busy,
    /// The model or the remote server failed.
    #[error("transcription is currently unavailable: {0}")]
    Broken(String),
}

/// Transcription counters since the node started.
#[derive(Debug, Default)]
pub struct SpeechMetrics {
    /// Transcribed passages, not counting previews.
    pub passages: AtomicU64,
    /// Their total duration.
    pub sound_ms: AtomicU64,
    /// CPU time of all local transcription, including previews and model loading.
    pub processor_us: AtomicU64,
    /// Previews that were refused, or cancelled for a waiting passage.
    pub refused: AtomicU64,
}

/// Untranscribed samples per requester. Requesters without any have no entry.
type BacklogMap = Arc<Mutex<HashMap<Requester, usize>>>;

/// Counts samples in the backlog until it is dropped.
struct BacklogGuard {
    all: BacklogMap,
    requester: Requester,
    samples: usize,
    /// Whether the requester has no other pending passage.
    alone: bool,
}

/// How long an idle model stays in memory. Pauses in an interview last a few minutes; after it, the
/// model's hundreds of megabytes should be freed.
const MODEL_IDLE_TIMEOUT: Duration = Duration::from_secs(10 * 60);

impl TranscriptionScheduler {
    /// Uses the model in this folder ([`speech::folder`]), on all cores but the reserved ones.
    pub fn new(folder: &Path, settings: &SpeechSettings) -> TranscriptionScheduler {
        let units = slots();
        let figures = Arc::<SpeechMetrics>::default();
        TranscriptionScheduler {
            folder: folder.into(),
            settings: Arc::new(settings.clone()),
            remote: None,
            places: Pool::new(PoolLimits { units, ..pools::SPEECH }),
            recording_places: Pool::new(PoolLimits { units, ..pools::SPEECH }),
            awaited_places: Pool::new(PoolLimits { units: units.div_ceil(2), ..pools::SPEECH }),
            priority: CpuPriority::Live,
            workers: SpeechWorkers::new(MODEL_IDLE_TIMEOUT, figures.clone()),
            waits: Arc::default(),
            backlog: BacklogMap::default(),
            live_backlog: BacklogMap::default(),
            figures,
        }
    }

    /// Adds an HTTP client, so that the remote server is used if one is configured. Without a
    /// client the local model is always used.
    pub fn with_http_client(self, ask: SendTranscription) -> TranscriptionScheduler {
        match RemoteTranscriber::new(&self.settings, ask) {
            Some(remote) => {
                let places = Pool::new(pools::SPEECH_OUTSIDE);
                let recording_places = Pool::new(pools::SPEECH_OUTSIDE);
                let awaited_places = recording_places.clone();
                let remote = Some(remote);
                TranscriptionScheduler { remote, places, recording_places, awaited_places, ..self }
            }
            None => self,
        }
    }

    /// A handle for recordings, whose passages give way to live speech and to its previews.
    pub fn for_recordings(&self) -> TranscriptionScheduler {
        TranscriptionScheduler {
            places: self.recording_places.clone(),
            priority: CpuPriority::Background,
            waits: Arc::default(),
            ..self.clone()
        }
    }

    /// The same for a recording whose sender waits for the text. It does not queue behind imports.
    pub fn for_awaited_recordings(&self) -> TranscriptionScheduler {
        TranscriptionScheduler {
            places: self.awaited_places.clone(),
            priority: CpuPriority::Awaited,
            ..self.for_recordings()
        }
    }

    /// Whether transcription is available. Not cached, so a new model is seen at once.
    pub fn state(&self) -> TranscriberState {
        if let Some(remote) = &self.remote {
            return TranscriberState::Ready {
                reader: remote.model().to_owned(),
                multilingual: true,
            };
        }
        match speech::current(&self.folder) {
            Ok(Some(model)) => {
                if let Some(why) = LoadGuard::speech(&self.folder, &model).pause_reason() {
                    return TranscriberState::Broken(why);
                }
                TranscriberState::Ready { reader: model.name, multilingual: model.multilingual }
            }
            Ok(None) => TranscriberState::Missing,
            Err(error) => TranscriberState::Broken(error.to_string()),
        }
    }

    /// Whether a remote server transcribes.
    pub fn is_remote(&self) -> bool {
        self.remote.is_some()
    }

    /// The length of passages that suits the transcriber.
    pub fn passage_length(&self) -> vad::PassageLength {
        if self.is_remote() { vad::PassageLength::Short } else { vad::PassageLength::Long }
    }

    /// The client for the remote server, if one is configured.
    pub fn remote(&self) -> Option<&RemoteTranscriber> {
        self.remote.as_ref()
    }

    /// The configured language, if any.
    pub fn language(&self) -> Option<&str> {
        self.settings.language.as_deref()
    }

    /// The transcription counters.
    pub fn figures(&self) -> &Arc<SpeechMetrics> {
        &self.figures
    }

    /// Transcribes a passage in the requester's turn. A preview (`quick`) never waits, and fails if
    /// another requester needs its slot. The language defaults to the configured one. Dropping the
    /// future cancels the work.
    pub async fn read(
        &self,
        requester: Requester,
        passage: Passage,
        options: TranscriptionOptions,
    ) -> Result<Transcription, TranscriptionError> {
        self.read_with_terms(requester, passage, options, "").await
    }

    /// Like [`Self::read`], with a prompt from [`crate::speech::terms::prompt`]. A preview ignores
    /// it.
    pub async fn read_with_terms(
        &self,
        requester: Requester,
        passage: Passage,
        options: TranscriptionOptions,
        terms: &str,
    ) -> Result<Transcription, TranscriptionError> {
        Ok(self.recognise(requester, passage, options, terms).await?.transcription)
    }

    /// Like [`Self::read_with_terms`], with the words that a local model doubts.
    pub async fn recognise(
        &self,
        requester: Requester,
        passage: Passage,
        options: TranscriptionOptions,
        terms: &str,
    ) -> Result<Recognition, TranscriptionError> {
        if options.quick {
            let seen = self.preview(requester, passage, options).await;
            if matches!(seen, Err(TranscriptionError::Busy)) {
                self.figures.refused.fetch_add(1, Ordering::Relaxed);
            }
            return seen;
        }

        let samples = passage.samples.len();
        let recognition = self.in_turn(requester, passage, options, terms).await?;
        self.count_passage(samples);
        Ok(recognition)
    }

    /// Transcribes a passage once the requester has a slot.
    async fn in_turn(
        &self,
        requester: Requester,
        passage: Passage,
        options: TranscriptionOptions,
        terms: &str,
    ) -> Result<Recognition, TranscriptionError> {
        let samples = passage.samples.len();
        let backlog = BacklogGuard::new(&self.backlog, requester, samples);
        let is_live = self.priority == CpuPriority::Live;
        let _live = is_live.then(|| BacklogGuard::new(&self.live_backlog, requester, samples));

        let place = self.turn(requester, backlog.alone).await?;
        self.transcribe(place, passage, options, terms).await
    }

    /// Adds a transcribed passage with this many samples to the metrics.
    fn count_passage(&self, samples: usize) {
        let audio_ms = samples as u64 * 1_000 / u64::from(RATE);
        self.figures.passages.fetch_add(1, Ordering::Relaxed);
        self.figures.sound_ms.fetch_add(audio_ms, Ordering::Relaxed);
    }

    /// Transcribes a recording passage by passage, so that other requesters get turns in between.
    /// The passages are returned without their samples.
    pub async fn read_all(
        &self,
        requester: Requester,
        samples: Vec<f32>,
        options: TranscriptionOptions,
    ) -> Result<Vec<(Passage, Transcription)>, TranscriptionError> {
        let place = self.turn(requester, true).await?;
        let length = self.passage_length();
        let priority = self.priority;
        let figures = self.figures.clone();
        let split = move || vad::passages_of_length(&samples, length);
        let passages = self.workers.run(place, move |_, _| priority.run(&figures, split)).await??;

        let mut options = TranscriptionOptions { quick: false, ..options };
        let mut all = Vec::with_capacity(passages.len());
        for passage in passages {
            let times = passage.without_samples();
            let transcription = self.read(requester, passage, options.clone()).await?;
            options.follow(&transcription.text);
            all.push((times, transcription));
        }
        Ok(all)
    }

    /// Seconds of this requester's audio that are queued or being transcribed.
    pub fn backlog_s(&self, requester: Requester) -> f64 {
        let samples = open(&self.backlog).get(&requester).copied().unwrap_or(0);
        samples as f64 / f64::from(RATE)
    }

    /// The number of requesters with a backlog, and its total length in seconds.
    pub fn waiting(&self) -> (usize, f64) {
        let backlog = open(&self.backlog);
        let samples: usize = backlog.values().sum();
        (backlog.len(), samples as f64 / f64::from(RATE))
    }

    /// Whether a passage of live speech is queued or being transcribed. Previews do not count.
    pub fn has_live_speech(&self) -> bool {
        !open(&self.live_backlog).is_empty()
    }

    /// Waits for a slot. Cancels running previews, unless the requester is only waiting behind
    /// their own earlier passage.
    async fn turn(
        &self,
        requester: Requester,
        alone: bool,
    ) -> Result<PoolPermit, TranscriptionError> {
        let mut turn = pin!(self.places.acquire_for(requester));
        let place = match turn.as_mut().now_or_never() {
            Some(place) => place,
            None => {
                if alone {
                    self.waits.notify_waiters();
                }
                turn.await
            }
        };
        place.map_err(|_| TranscriptionError::Busy)
    }

    async fn preview(
        &self,
        requester: Requester,
        passage: Passage,
        options: TranscriptionOptions,
    ) -> Result<Recognition, TranscriptionError> {
        // Subscribe before taking the slot, so that no notification is missed.
        let preempted = self.waits.notified();
        let place = self.places.take(requester, 1).map_err(|_| TranscriptionError::Busy)?;
        tokio::select! {
            transcription = self.transcribe(place, passage, options, "") => transcription,
            () = preempted => Err(TranscriptionError::Busy),
        }
    }

    async fn transcribe(
        &self,
        place: PoolPermit,
        passage: Passage,
        mut options: TranscriptionOptions,
        terms: &str,
    ) -> Result<Recognition, TranscriptionError> {
        let language = options.language.or_else(|| self.settings.language.clone());
        options.language = language.filter(|code| code != ANY_LANGUAGE);
        if let Some(remote) = &self.remote {
            let _place = place;
            if !terms.is_empty() {
                options.before = format!("{terms}. {}", options.before).trim_end().to_owned();
            }
            let transcription = remote.read(passage, options).await?;
            let is_recited = crate::speech::terms::is_recited(&transcription.text, terms);
            return Ok(if is_recited { Recognition::default() } else { transcription.into() });
        }
        let (folder, terms) = (self.folder.clone(), terms.to_owned());
        let priority = self.priority;
        let figures = self.figures.clone();
        let read = move |cache: &ModelCache,
                         stop: &StopSignal|
              -> Result<Recognition, TranscriptionError> {
            // Loading has normal priority, because live speech may be waiting for the same model.
            let model = cache.model(&folder)?;
            priority.run(&figures, || model.recognise(&passage, &options, &terms, stop))
        };
        self.workers.run(place, read).await?
    }
}

impl BacklogGuard {
    fn new(all: &BacklogMap, requester: Requester, samples: usize) -> BacklogGuard {
        let mut waiting = open(all);
        let waits = waiting.entry(requester).or_default();
        let alone = *waits == 0;
        *waits += samples;
        BacklogGuard { all: all.clone(), requester, samples, alone }
    }
}

impl Drop for BacklogGuard {
    fn drop(&mut self) {
        let mut all = open(&self.all);
        if let Some(left) = all.get_mut(&self.requester) {
            *left -= self.samples;
            if *left == 0 {
                all.remove(&self.requester);
            }
        }
    }
}

/// How many passages of live speech are transcribed at once.
fn slots() -> usize {
    let cores = available_parallelism().map_or(1, NonZero::get);
    cores.saturating_sub(limit::CORES_SPARED).max(1)
}

fn open(all: &BacklogMap) -> MutexGuard<'_, HashMap<Requester, usize>> {
    // No code panics under this lock with a change half made.
    all.lock().unwrap_or_else(PoisonError::into_inner)
}

impl From<RemoteSpeechError> for TranscriptionError {
    fn from(failure: RemoteSpeechError) -> TranscriptionError {
        match failure {
            RemoteSpeechError::Busy => TranscriptionError::Busy,
            failure => TranscriptionError::Broken(failure.to_string()),
        }
    }
}

#[cfg(test)]
mod tests;
