//! Transcription scheduler. Queues passages for the local model or for a configured remote server.
//!
//! A preview of unfinished speech runs only on a free slot, and is cancelled as soon as another
//! requester waits for that slot.
//!
//! **Invariant:** each requester holds one slot at a time, so a long backlog delays only its owner.

mod model_cache;
mod workers;

use std::collections::HashMap;
use std::num::NonZero;
use std::path::Path;
use std::pin::pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::available_parallelism;
use std::time::Duration;

use futures_util::FutureExt;
use greenroom_config::settings::SpeechSettings;
use greenroom_domain::limit::{self, PoolLimits, pools};
use greenroom_insight::StopSignal;
use greenroom_runtime::pool::{Pool, PoolPermit, Requester};
use model_cache::ModelCache;
use tokio::sync::Notify;
use workers::SpeechWorkers;

use crate::models::speech;
use crate::speech::remote::{RemoteSpeechError, RemoteTranscriber, SendTranscription};
use crate::speech::{Passage, RATE, Transcription, TranscriptionOptions, vad};

/// Handle to the scheduler. Clones share one queue.
#[derive(Clone)]
pub struct TranscriptionScheduler {
    folder: Arc<Path>,
    settings: Arc<SpeechSettings>,
    outside: Option<RemoteTranscriber>,
    places: Pool,
    crew: SpeechWorkers,
    /// Cancels running previews when a finished passage is waiting.
    waits: Arc<Notify>,
    behind: BacklogMap,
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
    who: Requester,
    samples: usize,
    /// Whether the requester has no other pending passage.
    alone: bool,
}

/// How long an idle model stays in memory. Pauses in an interview last a few minutes; after it, the
/// model's hundreds of megabytes should be freed.
const KEPT: Duration = Duration::from_secs(10 * 60);

impl TranscriptionScheduler {
    /// Uses the model in this folder ([`speech::folder`]), on all cores but the reserved ones.
    pub fn new(folder: &Path, settings: &SpeechSettings) -> TranscriptionScheduler {
        let cores = available_parallelism().map_or(1, NonZero::get);
        let units = cores.saturating_sub(limit::CORES_SPARED).max(1);
        let figures = Arc::<SpeechMetrics>::default();
        TranscriptionScheduler {
            folder: folder.into(),
            settings: Arc::new(settings.clone()),
            outside: None,
            places: Pool::new(PoolLimits { units, ..pools::SPEECH }),
            crew: SpeechWorkers::new(KEPT, figures.clone()),
            waits: Arc::default(),
            behind: BacklogMap::default(),
            figures,
        }
    }

    /// Adds an HTTP client, so that the remote server is used if one is configured. Without a
    /// client the local model is always used.
    pub fn with_way_out(self, ask: SendTranscription) -> TranscriptionScheduler {
        match RemoteTranscriber::new(&self.settings, ask) {
            Some(outside) => {
                let places = Pool::new(pools::SPEECH_OUTSIDE);
                TranscriptionScheduler { outside: Some(outside), places, ..self }
            }
            None => self,
        }
    }

    /// Whether transcription is available. Not cached, so a new model is seen at once.
    pub fn state(&self) -> TranscriberState {
        if let Some(outside) = &self.outside {
            return TranscriberState::Ready {
                reader: outside.model().to_owned(),
                multilingual: true,
            };
        }
        match speech::current(&self.folder) {
            Ok(Some(model)) => {
                TranscriberState::Ready { reader: model.name, multilingual: model.multilingual }
            }
            Ok(None) => TranscriberState::Missing,
            Err(error) => TranscriberState::Broken(error.to_string()),
        }
    }

    /// Whether a remote server transcribes.
    pub fn is_outside(&self) -> bool {
        self.outside.is_some()
    }

    /// The client for the remote server, if one is configured.
    pub fn remote(&self) -> Option<&RemoteTranscriber> {
        self.outside.as_ref()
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
        who: Requester,
        passage: Passage,
        wish: TranscriptionOptions,
    ) -> Result<Transcription, TranscriptionError> {
        self.read_with_terms(who, passage, wish, "").await
    }

    /// Like [`Self::read`], with a prompt from [`crate::speech::terms::prompt`]. A preview ignores it.
    pub async fn read_with_terms(
        &self,
        who: Requester,
        passage: Passage,
        wish: TranscriptionOptions,
        terms: &str,
    ) -> Result<Transcription, TranscriptionError> {
        if wish.quick {
            let seen = self.look(who, passage, wish).await;
            if seen == Err(TranscriptionError::Busy) {
                self.figures.refused.fetch_add(1, Ordering::Relaxed);
            }
            return seen;
        }
        let samples = passage.samples.len();
        let behind = BacklogGuard::new(&self.behind, who, samples);
        let place = self.turn(who, behind.alone).await?;
        let heard = self.hear(place, passage, wish, terms).await?;
        let sound_ms = samples as u64 * 1_000 / u64::from(RATE);
        self.figures.passages.fetch_add(1, Ordering::Relaxed);
        self.figures.sound_ms.fetch_add(sound_ms, Ordering::Relaxed);
        Ok(heard)
    }

    /// Transcribes a recording passage by passage, so that other requesters get turns in between.
    /// The passages are returned without their samples.
    pub async fn read_all(
        &self,
        who: Requester,
        samples: Vec<f32>,
        wish: TranscriptionOptions,
    ) -> Result<Vec<(Passage, Transcription)>, TranscriptionError> {
        let place = self.turn(who, true).await?;
        let passages = self.crew.run(place, move |_, _| vad::passages(&samples)).await?;
        let mut wish = TranscriptionOptions { quick: false, ..wish };
        let mut all = Vec::with_capacity(passages.len());
        for passage in passages {
            let times = passage.without_samples();
            let heard = self.read(who, passage, wish.clone()).await?;
            wish.follow(&heard.text);
            all.push((times, heard));
        }
        Ok(all)
    }

    /// Seconds of this requester's audio that are queued or being transcribed.
    pub fn behind_s(&self, who: Requester) -> f64 {
        let samples = open(&self.behind).get(&who).copied().unwrap_or(0);
        samples as f64 / f64::from(RATE)
    }

    /// The number of requesters with a backlog, and its total length in seconds.
    pub fn waiting(&self) -> (usize, f64) {
        let behind = open(&self.behind);
        let samples: usize = behind.values().sum();
        (behind.len(), samples as f64 / f64::from(RATE))
    }

    /// Waits for a slot. Cancels running previews, unless the requester is only waiting behind
    /// their own earlier passage.
    async fn turn(&self, who: Requester, alone: bool) -> Result<PoolPermit, TranscriptionError> {
        let mut turn = pin!(self.places.place_for(who));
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

    async fn look(
        &self,
        who: Requester,
        passage: Passage,
        wish: TranscriptionOptions,
    ) -> Result<Transcription, TranscriptionError> {
        // Subscribe before taking the slot, so that no notification is missed.
        let somebody_waits = self.waits.notified();
        let place = self.places.take(who, 1).map_err(|_| TranscriptionError::Busy)?;
        tokio::select! {
            heard = self.hear(place, passage, wish, "") => heard,
            () = somebody_waits => Err(TranscriptionError::Busy),
        }
    }

    async fn hear(
        &self,
        place: PoolPermit,
        passage: Passage,
        mut wish: TranscriptionOptions,
        terms: &str,
    ) -> Result<Transcription, TranscriptionError> {
        wish.language = wish.language.or_else(|| self.settings.language.clone());
        if let Some(outside) = &self.outside {
            let _place = place;
            if !terms.is_empty() {
                wish.before = format!("{terms}. {}", wish.before).trim_end().to_owned();
            }
            let heard = outside.read(passage, wish).await?;
            let is_recited = crate::speech::terms::is_recited(&heard.text, terms);
            return Ok(if is_recited { Transcription::default() } else { heard });
        }
        let (folder, terms) = (self.folder.clone(), terms.to_owned());
        let read = move |shelf: &ModelCache,
                         stop: &StopSignal|
              -> Result<Transcription, TranscriptionError> {
            Ok(shelf.model(&folder)?.read_with_terms(&passage, &wish, &terms, stop))
        };
        self.crew.run(place, read).await?
    }
}

impl BacklogGuard {
    fn new(all: &BacklogMap, who: Requester, samples: usize) -> BacklogGuard {
        let mut waiting = open(all);
        let waits = waiting.entry(who).or_default();
        let alone = *waits == 0;
        *waits += samples;
        BacklogGuard { all: all.clone(), who, samples, alone }
    }
}

impl Drop for BacklogGuard {
    fn drop(&mut self) {
        let mut all = open(&self.all);
        if let Some(left) = all.get_mut(&self.who) {
            *left -= self.samples;
            if *left == 0 {
                all.remove(&self.who);
            }
        }
    }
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
