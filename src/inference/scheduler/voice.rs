//! Schedules the interviewer's voice. It has its own slots, half as many as live speech and at the
//! same CPU priority, so neither queues behind the other. Content checks give way to both.
//!
//! **Invariant:** a requester holds one slot, for one sentence at a time.

use std::io::Cursor;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use greenroom_domain::limit::{PoolLimits, pools};
use greenroom_runtime::pool::{Pool, Requester};
use hound::{SampleFormat, WavSpec, WavWriter};

use super::spoken_cache::{Sound, SpokenCache};
use super::workers::SpeechWorkers;
use super::{MODEL_IDLE_TIMEOUT, slots};
use crate::models::LoadGuard;
use crate::models::voice::{self as installation, InstalledVoice};
use crate::voice::{self, Voice};

/// Handle to the scheduler. Clones share one queue.
#[derive(Clone)]
pub struct VoiceScheduler {
    folder: Arc<Path>,
    places: Pool,
    workers: SpeechWorkers<VoiceCache>,
}

/// Why a text was not spoken.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SynthesisError {
    /// No voice is installed.
    #[error(
        "no voice is installed; an administrator can add one with `greenroom model install voice`"
    )]
    Missing,
    /// The text takes too long to say.
    #[error("it takes too long to say; send a few sentences at a time")]
    TooLong,
    /// The requester's queue is full.
    #[error("too many texts are waiting to be read aloud; send one at a time")]
    Busy,
    /// The voice failed.
    #[error("the voice is currently unavailable: {0}")]
    Broken(String),
}

/// What the workers keep in memory while any of them is alive.
#[derive(Default)]
struct VoiceCache {
    loaded: Mutex<Option<(InstalledVoice, Arc<Voice>)>>,
    spoken: Mutex<SpokenCache>,
}

/// Each has at most about 15 s of sound. A text's length says little, because numbers grow.
const SENTENCES_MAX: usize = 12;

/// A page sends one text at a time, and a person may have a few tabs.
const WAITING_MAX: usize = 4;

impl VoiceScheduler {
    /// Uses the voice in this folder ([`installation::folder`]).
    pub fn new(folder: &Path) -> VoiceScheduler {
        let units = slots().div_ceil(2);
        VoiceScheduler {
            folder: folder.into(),
            places: Pool::new(PoolLimits { units, waiting: WAITING_MAX, ..pools::SPEECH }),
            workers: SpeechWorkers::new(MODEL_IDLE_TIMEOUT, Arc::default()),
        }
    }

    /// Fails unless a usable voice is installed. Not cached, so a new one is seen at once.
    pub fn check(&self) -> Result<(), SynthesisError> {
        let installed = installed(&self.folder)?;
        let paused = LoadGuard::voice(&self.folder, &installed).pause_reason();
        paused.map_or(Ok(()), |why| Err(SynthesisError::Broken(why)))
    }

    /// A WAV file of the text, or `None` if nothing in it can be pronounced. Dropping the future
    /// cancels the sentences that have not begun.
    pub async fn speak(
        &self,
        requester: Requester,
        text: &str,
    ) -> Result<Option<Vec<u8>>, SynthesisError> {
        let sentences = voice::sentences(text).map_err(|_| SynthesisError::TooLong)?;
        if sentences.len() > SENTENCES_MAX {
            return Err(SynthesisError::TooLong);
        }

        let mut sounds = Vec::with_capacity(sentences.len());
        for sentence in sentences {
            sounds.push(self.sound_of(requester, sentence).await?);
        }
        let Some(first) = sounds.first() else { return Ok(None) };
        wav(first.rate, &sounds).map(Some).map_err(broken)
    }

    async fn sound_of(
        &self,
        requester: Requester,
        sentence: String,
    ) -> Result<Arc<Sound>, SynthesisError> {
        if let Some(cache) = self.workers.cache()
            && let Some(sound) = lock(&cache.spoken).get(requester.who, &sentence, Instant::now())
        {
            return Ok(sound);
        }

        let place = self.places.acquire_for(requester).await.map_err(|_| SynthesisError::Busy)?;
        let folder = self.folder.clone();
        let spoken = self.workers.run(place, move |cache, _| {
            let voice = cache.voice(&folder)?;
            let samples = voice.speak(&sentence).map_err(broken)?;
            let sound = Arc::new(Sound { samples, rate: voice.sample_rate() });
            lock(&cache.spoken).insert(requester.who, sentence, sound.clone(), Instant::now());
            Ok(sound)
        });
        spoken.await.map_err(|_| broken("its thread did not start, or stopped unexpectedly"))?
    }
}

impl VoiceCache {
    /// The installed voice, which is loaded if necessary.
    fn voice(&self, folder: &Path) -> Result<Arc<Voice>, SynthesisError> {
        // Held while loading, so that a voice is loaded only once.
        let mut loaded = lock(&self.loaded);
        let installed = installed(folder)?;
        if let Some((_, voice)) = loaded.as_ref().filter(|(kept, _)| *kept == installed) {
            return Ok(voice.clone());
        }

        *loaded = None;
        *lock(&self.spoken) = SpokenCache::default();
        let load = || Voice::load(&installed.path(folder));
        let voice = Arc::new(LoadGuard::voice(folder, &installed).run(load).map_err(broken)?);
        tracing::info!(model = installed.name, "loaded a voice");
        *loaded = Some((installed, voice.clone()));
        Ok(voice)
    }
}

fn installed(folder: &Path) -> Result<InstalledVoice, SynthesisError> {
    installation::current(folder).map_err(broken)?.ok_or(SynthesisError::Missing)
}

fn wav(sample_rate: u32, sounds: &[Arc<Sound>]) -> Result<Vec<u8>, hound::Error> {
    let format =
        WavSpec { channels: 1, sample_rate, bits_per_sample: 16, sample_format: SampleFormat::Int };
    let mut file = Cursor::new(Vec::new());
    let mut writer = WavWriter::new(&mut file, format)?;
    for sample in sounds.iter().flat_map(|sound| &sound.samples) {
        writer.write_sample(*sample)?;
    }
    writer.finalize()?;
    Ok(file.into_inner())
}

fn broken(why: impl std::fmt::Display) -> SynthesisError {
    SynthesisError::Broken(why.to_string())
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // No code panics under these locks with a change half made.
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
