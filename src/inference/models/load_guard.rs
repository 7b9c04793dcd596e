//! Keeps a model that failed, or that killed the node, from being loaded again at once.
//!
//! A failure is kept in memory. A crash leaves no time for that, so each attempt is counted in a
//! file before it begins, and the file is deleted when it ends.
//!
//! **Invariant:** a change to the model's files or to the node's memory ends every pause.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::fs::{self, OpenOptions};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use greenroom_config::models::memory_limit_bytes;

use super::content::InstalledContentModel;
use super::speech::InstalledSpeechModel;
use super::voice::InstalledVoice;
use crate::embedding;

/// The pause after a failure. It doubles, because each attempt may read a gigabyte.
const FAILURE_PAUSE: Duration = Duration::from_secs(10);
const FAILURE_PAUSE_MAX: Duration = Duration::from_secs(10 * 60);

/// Crashes in a row before the model is blamed. One or two can have any cause.
const CRASHES_MAX: u32 = 3;

/// How long the node then runs before the next attempt. It doubles with each further crash.
const CRASH_PAUSE: Duration = Duration::from_secs(60 * 60);

/// A model's files are in its folder, or in a companion's folder there.
const FOLDER_DEPTH_MAX: u32 = 2;

/// The latest attempt with each model, by the path of its counter. A success has no entry.
static ATTEMPTS: Mutex<BTreeMap<PathBuf, Attempt>> = Mutex::new(BTreeMap::new());

static FIRST_PAUSED_AT: LazyLock<Instant> = LazyLock::new(Instant::now);

/// Guards one installed model. Only one thread at a time may call [`LoadGuard::run`] for it.
pub struct LoadGuard {
    /// The model's file or folder.
    model: PathBuf,
    /// In the data directory, because a model's folder may be read-only or shared.
    counter: PathBuf,
}

#[derive(Default)]
struct Attempt {
    is_running: bool,
    failure: Option<Failure>,
}

#[derive(Clone)]
struct Failure {
    why: String,
    fingerprint: u64,
    at: Instant,
    pause: Duration,
}

impl LoadGuard {
    /// For the content model in this folder, with its companions.
    pub fn content(folder: &Path, model: &InstalledContentModel) -> LoadGuard {
        LoadGuard { model: model.path(folder), counter: folder.with_extension("attempts") }
    }

    /// For its sentence encoder alone.
    pub fn encoder(folder: &Path, model: &InstalledContentModel) -> LoadGuard {
        let model = model.path(folder).join(embedding::FOLDER);
        LoadGuard { model, counter: folder.with_extension("encoder.attempts") }
    }

    /// For that encoder while it reads transcripts in the background, beside people's requests.
    pub fn outlines(folder: &Path, model: &InstalledContentModel) -> LoadGuard {
        let counter = folder.with_extension("outlines.attempts");
        LoadGuard { counter, ..LoadGuard::encoder(folder, model) }
    }

    /// For the speech model in this folder.
    pub fn speech(folder: &Path, model: &InstalledSpeechModel) -> LoadGuard {
        LoadGuard { model: model.path(folder), counter: folder.with_extension("attempts") }
    }

    /// For the voice in this folder.
    pub fn voice(folder: &Path, model: &InstalledVoice) -> LoadGuard {
        LoadGuard { model: model.path(folder), counter: folder.with_extension("attempts") }
    }

    /// Loads or uses the model, unless it is paused. An error of `work` pauses it.
    pub fn run<T, E: Display>(&self, work: impl FnOnce() -> Result<T, E>) -> Result<T, String> {
        if let Some(why) = self.pause_reason() {
            return Err(why);
        }
        let fingerprint = self.fingerprint();
        let pause = self.failure().map_or(FAILURE_PAUSE, |earlier| earlier.pause * 2);
        let pause = pause.min(FAILURE_PAUSE_MAX);

        attempts().entry(self.counter.clone()).or_default().is_running = true;
        if let Err(error) = self.count(fingerprint) {
            tracing::debug!(%error, "a crash of this model would not be counted");
        }
        let result = work().map_err(|error| error.to_string());
        let _ = fs::remove_file(&self.counter);

        let mut attempts = attempts();
        attempts.remove(&self.counter);
        if let Err(why) = &result {
            let failure = Failure { why: why.clone(), fingerprint, at: Instant::now(), pause };
            attempts.entry(self.counter.clone()).or_default().failure = Some(failure);
        }
        result
    }

    /// Why the last attempt with these files failed, if it did.
    pub fn problem(&self) -> Option<String> {
        self.failure().map(|failure| failure.why)
    }

    /// The same, until the next attempt is due.
    pub fn pause_reason(&self) -> Option<String> {
        let failure = self.failure()?;
        (failure.at.elapsed() < failure.pause).then_some(failure.why)
    }

    /// Call it when the node stops on request, which must not count as a crash.
    pub fn forget_running() {
        for (counter, _) in attempts().iter().filter(|(_, attempt)| attempt.is_running) {
            let _ = fs::remove_file(counter);
        }
    }

    fn failure(&self) -> Option<Failure> {
        // Held throughout, so that an attempt that begins meanwhile is not taken for a crash.
        let attempts = attempts();
        if let Some(attempt) = attempts.get(&self.counter) {
            return attempt.failure.clone().filter(|it| it.fingerprint == self.fingerprint());
        }

        let crashes = self.crashes()?;
        let further = crashes.checked_sub(CRASHES_MAX)?;
        let why = format!(
            "the node was killed {crashes} times in a row while it loaded or ran this model, \
             probably for lack of memory; add memory or install a smaller model, or delete {} to \
             try again now",
            self.counter.display()
        );
        let pause = CRASH_PAUSE.saturating_mul(2u32.saturating_pow(further));
        Some(Failure { why, fingerprint: self.fingerprint(), at: *FIRST_PAUSED_AT, pause })
    }

    fn crashes(&self) -> Option<u32> {
        let stored = fs::read(&self.counter).ok()?;
        let (crashes, fingerprint): (u32, u64) = serde_json::from_slice(&stored).ok()?;
        (fingerprint == self.fingerprint()).then_some(crashes)
    }

    /// It needs no fsync: the page cache outlives a killed process.
    fn count(&self, fingerprint: u64) -> io::Result<()> {
        let count = self.crashes().unwrap_or(0).saturating_add(1);
        let mut options = OpenOptions::new();
        options.create(true).truncate(true).write(true).mode(0o600);
        options.open(&self.counter)?.write_all(&serde_json::to_vec(&(count, fingerprint))?)
    }

    fn fingerprint(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        memory_limit_bytes().hash(&mut hasher);
        hash_metadata(&self.model, FOLDER_DEPTH_MAX, &mut hasher);
        hasher.finish()
    }
}

fn hash_metadata(path: &Path, depth: u32, hasher: &mut DefaultHasher) {
    let Ok(file) = fs::metadata(path) else { return };
    (path, file.len(), file.modified().ok(), file.mode(), file.uid()).hash(hasher);

    if file.is_dir() && depth > 0 {
        let entries = fs::read_dir(path).into_iter().flatten().flatten();
        let mut paths = Vec::from_iter(entries.map(|entry| entry.path()));
        paths.sort();
        paths.iter().for_each(|path| hash_metadata(path, depth - 1, hasher));
    }
}

fn attempts() -> MutexGuard<'static, BTreeMap<PathBuf, Attempt>> {
    ATTEMPTS.lock().unwrap_or_else(PoisonError::into_inner)
}
