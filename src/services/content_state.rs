//! What the content worker shares with request handlers, in the leader's memory.

pub(crate) mod drafts;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Instant;

use greenroom_domain::id::AnswerId;
use greenroom_domain::limit::pools;
use greenroom_domain::time::Time;
use greenroom_feedback::review::CheckWait;
use greenroom_feedback::{ContentModels, Verdict};
use greenroom_inference::embedding::SentenceEncoder;
use greenroom_inference::entailment::ModelError;
use greenroom_inference::models::content::InstalledContentModel;
use greenroom_runtime::pool::Pool;
use serde::{Deserialize, Serialize};

use self::drafts::Drafts;
use crate::llm::StoredLlm;

/// The progress of each answer in the queue.
pub type QueueProgress = BTreeMap<AnswerId, CheckProgress>;

/// What is known of a pending check.
#[derive(Clone, Debug, Default)]
pub struct CheckProgress {
    /// The verdicts so far, by the index of the key point.
    pub verdicts: BTreeMap<usize, Verdict>,
    /// The revision of those key points, if they were chosen after the answer.
    pub revision: Option<u32>,
    /// `None` if no other answer is queued.
    pub wait: Option<CheckWait>,
    /// Whether its check has failed several times.
    pub keeps_failing: bool,
}

/// The time from a failure of this node's model until the answers that waited have been checked.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Outage {
    pub(crate) began_at: Time,
    /// Since when answers could be checked, as of then.
    pub(crate) checker_since: Time,
}

/// The models in memory, and the progress of the pending checks.
pub struct ContentState {
    /// Turns at the models.
    pub(crate) turns: Pool,
    /// Locked for a whole turn, so that they are loaded only once.
    pub(crate) loaded: Mutex<Option<LoadedModels>>,
    /// The encoder with its folder, for as long as the content models or outlines use it.
    encoder: Mutex<(PathBuf, Weak<SentenceEncoder>)>,
    pub(crate) stored_llm: StoredLlm,
    pub(crate) drafts: Drafts,
    is_expected: AtomicBool,
    is_stalled: AtomicBool,
    outage: Mutex<Option<Outage>>,
    progress: Mutex<QueueProgress>,
}

pub(crate) struct LoadedModels {
    pub(crate) installed: InstalledContentModel,
    pub(crate) models: Arc<ContentModels>,
    pub(crate) used_at: Instant,
}

impl Default for ContentState {
    fn default() -> ContentState {
        ContentState {
            turns: Pool::new(pools::CONTENT_MODEL),
            loaded: Mutex::default(),
            encoder: Mutex::default(),
            stored_llm: StoredLlm::default(),
            drafts: Drafts::default(),
            is_expected: AtomicBool::default(),
            is_stalled: AtomicBool::default(),
            outage: Mutex::default(),
            progress: Mutex::default(),
        }
    }
}

impl ContentState {
    /// Has the worker load the models, because a practice is under way.
    pub fn expect_answer(&self) {
        self.is_expected.store(true, Ordering::Relaxed);
    }

    /// Whether a model is installed, and no node can load it.
    pub fn is_stalled(&self) -> bool {
        self.is_stalled.load(Ordering::Relaxed)
    }

    /// Whether the models are in use, or answers are queued for them.
    pub(crate) fn is_busy(&self) -> bool {
        self.turns.taken() > 0 || self.lock_progress().values().any(|check| check.wait.is_some())
    }

    pub(crate) fn set_stalled(&self, is_stalled: bool) {
        self.is_stalled.store(is_stalled, Ordering::Relaxed);
    }

    pub(crate) fn outage(&self) -> Option<Outage> {
        *self.outage.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn set_outage(&self, outage: Option<Outage>) {
        *self.outage.lock().unwrap_or_else(PoisonError::into_inner) = outage;
    }

    /// A copy of the pending checks' progress.
    pub fn progress(&self) -> QueueProgress {
        self.lock_progress().clone()
    }

    /// The encoder in this folder. Blocks to load it, unless it is in memory.
    pub(crate) fn encoder(&self, folder: &Path) -> Result<Arc<SentenceEncoder>, ModelError> {
        let mut shared = self.encoder.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(encoder) = shared.1.upgrade().filter(|_| shared.0 == folder) {
            return Ok(encoder);
        }
        let encoder = Arc::new(SentenceEncoder::open(folder)?);
        tracing::info!("loaded the sentence encoder");
        *shared = (folder.to_owned(), Arc::downgrade(&encoder));
        Ok(encoder)
    }

    pub(crate) fn take_expected(&self) -> bool {
        self.is_expected.swap(false, Ordering::Relaxed)
    }

    /// Publishes a verdict. Those for another revision are dropped.
    pub(crate) fn add_verdict(
        &self,
        answer: AnswerId,
        revision: Option<u32>,
        point: usize,
        verdict: Verdict,
    ) {
        let mut all = self.lock_progress();
        let progress = all.entry(answer).or_default();
        if progress.revision != revision {
            (progress.revision, progress.verdicts) = (revision, BTreeMap::new());
        }
        progress.verdicts.insert(point, verdict);
    }

    /// Publishes the waits of the queued answers, and forgets all other answers.
    pub(crate) fn set_waits(
        &self,
        waits: BTreeMap<AnswerId, Option<CheckWait>>,
        keeps_failing: impl Fn(AnswerId) -> bool,
    ) {
        let mut all = self.lock_progress();
        all.retain(|answer, _| waits.contains_key(answer));
        for (answer, wait) in waits {
            let progress = all.entry(answer).or_default();
            progress.wait = wait;
            progress.keeps_failing = keeps_failing(answer);
        }
    }

    fn lock_progress(&self) -> MutexGuard<'_, QueueProgress> {
        self.progress.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
