//! Runs the sentence encoder for outlines and a job's needs, without the large reader, and caches
//! its vectors.

use std::collections::HashMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Instant;

use greenroom_domain::limit::pools;
use greenroom_inference::embedding::{self, SentenceEncoder};
use greenroom_inference::entailment::ModelError;
use greenroom_inference::models::{LoadGuard, content};
use greenroom_inference::scheduler::CpuPriority;
use greenroom_runtime::pool::{Pool, PoolPermit, Requester};
use sha2::{Digest, Sha256};

use crate::app::{App, SharedApp};
use crate::content::local_model;

/// Cached vectors: 25 MB, enough for dozens of running interviews.
const VECTORS_MAX: usize = 8_192;

/// People's turns at the encoder. Content checks have their own, so neither waits for the other.
#[derive(Clone)]
pub(crate) struct EncoderTurns(Arc<Pool>);

impl Default for EncoderTurns {
    fn default() -> EncoderTurns {
        EncoderTurns(Arc::new(Pool::new(pools::ENCODER)))
    }
}

/// One installed encoder. Dropping it frees the model and the vectors.
pub(crate) struct CachingEncoder {
    pub(super) folder: PathBuf,
    model: Option<Arc<SentenceEncoder>>,
    /// By the SHA-256 of their text, with their last use.
    vectors: HashMap<[u8; 32], (Vec<f32>, Instant)>,
}

/// This node's encoder, with a guard for each of its two uses.
struct InstalledEncoder {
    folder: PathBuf,
    for_people: LoadGuard,
    for_outlines: LoadGuard,
}

/// The folder of this node's encoder, unless it has none that works.
pub(crate) fn folder(app: &App) -> Option<PathBuf> {
    let InstalledEncoder { folder, for_people, for_outlines } = installed(app)?;
    (for_people.pause_reason().is_none() && for_outlines.pause_reason().is_none()).then_some(folder)
}

fn installed(app: &App) -> Option<InstalledEncoder> {
    let models = content::folder(app.directory.root());
    let model = local_model::installed(app)?;
    let folder = model.path(&models).join(embedding::FOLDER);
    folder.exists().then(|| InstalledEncoder {
        folder,
        for_people: LoadGuard::encoder(&models, &model),
        for_outlines: LoadGuard::outlines(&models, &model),
    })
}

impl CachingEncoder {
    pub(crate) fn new(folder: PathBuf) -> CachingEncoder {
        CachingEncoder { folder, model: None, vectors: HashMap::new() }
    }

    pub(super) fn cached(&mut self, text: &str) -> Option<Vec<f32>> {
        let (vector, used_at) = self.vectors.get_mut(&key(text))?;
        *used_at = Instant::now();
        Some(vector.clone())
    }

    /// Reads the texts for a person who is waiting, in their turn.
    pub(crate) async fn encode(
        &mut self,
        app: &SharedApp,
        requester: Requester,
        texts: Vec<String>,
    ) -> Result<Vec<(String, Vec<f32>)>, String> {
        let turn = app.outlines.encoder_turns.0.acquire_for(requester).await;
        self.read(app, Some(turn.map_err(|full| full.to_string())?), texts).await
    }

    /// Reads them at the lowest priority. It takes no turn, because it may starve. Only the outline
    /// worker may call it.
    pub(super) async fn encode_in_background(
        &mut self,
        app: &SharedApp,
        texts: Vec<String>,
    ) -> Result<Vec<(String, Vec<f32>)>, String> {
        self.read(app, None, texts).await
    }

    async fn read(
        &mut self,
        app: &SharedApp,
        turn: Option<PoolPermit>,
        texts: Vec<String>,
    ) -> Result<Vec<(String, Vec<f32>)>, String> {
        let current = installed(app).filter(|current| current.folder == self.folder);
        let InstalledEncoder { folder, for_people, for_outlines } =
            current.ok_or("it was replaced or removed")?;
        let is_background = turn.is_none();
        let guard = if is_background { for_outlines } else { for_people };

        let app = app.clone();
        let work = move || -> Result<_, ModelError> {
            local_model::yield_to_speech(&app);
            let model = app.content.encoder(&folder)?;
            // Not before, because a person may be waiting for the same model to load.
            if is_background {
                CpuPriority::Background.lower_thread();
            }
            let vectors = model.embed(&Vec::from_iter(texts.iter().map(String::as_str)))?;
            Ok((model, Vec::from_iter(texts.into_iter().zip(vectors))))
        };
        let guarded = move || {
            let _turn = turn;
            guard.run(work)
        };

        let (model, read) = CpuPriority::Awaited.spawn(guarded).await??;
        self.model = Some(model);
        read.iter().for_each(|(text, vector)| self.insert(text, vector.clone()));
        Ok(read)
    }

    /// A full cache drops the quarter that was used least recently.
    fn insert(&mut self, text: &str, vector: Vec<f32>) {
        if self.vectors.len() >= VECTORS_MAX {
            let mut uses = Vec::from_iter(self.vectors.values().map(|(_, used_at)| *used_at));
            let oldest = *uses.select_nth_unstable(VECTORS_MAX / 4).1;
            self.vectors.retain(|_, (_, used_at)| *used_at > oldest);
        }
        self.vectors.insert(key(text), (vector, Instant::now()));
    }
}

fn key(text: &str) -> [u8; 32] {
    Sha256::digest(text).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_cache_keeps_the_vectors_that_are_in_use() {
        let mut encoder = CachingEncoder::new(PathBuf::new());
        for n in 0..2 * VECTORS_MAX {
            encoder.insert(&n.to_string(), vec![n as f32]);
            assert_eq!(encoder.cached("0"), Some(vec![0.0]));
            assert!(encoder.vectors.len() <= VECTORS_MAX);
        }
        assert_eq!(encoder.cached("1"), None);
    }
}
