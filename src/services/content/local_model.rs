//! Runs the installed content model for the server.

use std::sync::{Arc, PoisonError};
use std::time::{Duration, Instant};

use greenroom_config::models::{ModelKind, Stamp};
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_feedback::{ContentModels, nearest_questions};
use greenroom_inference::entailment::ModelError;
use greenroom_inference::models::content::{self, InstalledContentModel};
use greenroom_inference::models::{LoadGuard, ModelInstaller};
use greenroom_inference::scheduler::CpuPriority;
use greenroom_runtime::pool::{Requester, RequesterId};
use greenroom_store::Fault;

use crate::app::{App, SharedApp};
use crate::content_state::LoadedModels;

/// The models take up to a gigabyte, and are unloaded after this long without use.
pub(crate) const UNLOAD_AFTER: Duration = Duration::from_secs(10 * 60);

/// How long a request waits for the models: well below the timeout of a whole request.
const REQUEST_WAIT: Duration = Duration::from_secs(15);

/// The longest pause for transcription between two key points. It is enough for a spoken phrase,
/// and people who keep talking cannot stop the checks.
const SPEECH_PAUSE_MAX: Duration = Duration::from_secs(3);

/// How often that pause looks at the transcription queue.
const SPEECH_POLL: Duration = Duration::from_millis(25);

/// The model that this node has, unless it is damaged. `greenroom model list` reports the damage.
pub fn installed(app: &App) -> Option<InstalledContentModel> {
    content::current(&content::folder(app.directory.root())).ok().flatten()
}

/// Names the installation, even if it is damaged: answers wait for such a model.
pub fn stamp(app: &App) -> Option<Stamp> {
    ModelInstaller::new(app.directory.root()).stamp(ModelKind::Content)
}

/// Whether this node's model can take work.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum ModelHealth {
    /// Nothing has failed, or no model is installed.
    #[default]
    Healthy,
    Broken,
    /// It is broken, and the next attempt is due.
    RetryDue,
}

pub(super) fn health(app: &App) -> ModelHealth {
    let folder = content::folder(app.directory.root());
    let guard = match content::current(&folder) {
        Ok(Some(model)) => LoadGuard::content(&folder, &model),
        Ok(None) => return ModelHealth::Healthy,
        Err(_) => return ModelHealth::Broken,
    };
    match guard.problem() {
        None => ModelHealth::Healthy,
        Some(_) if guard.pause_reason().is_some() => ModelHealth::Broken,
        Some(_) => ModelHealth::RetryDue,
    }
}

/// The built-in questions that are nearest to a typed one. They are found by word overlap if the
/// models are missing or busy.
pub async fn similar_questions(
    app: &SharedApp,
    person: PersonId,
    question: String,
) -> Result<Vec<KitQuestion>, Fault> {
    let (requester, text) = (Requester::of(RequesterId::Person(person)), question.clone());
    let by_meaning = run(app, requester, move |models| nearest_questions(Some(models), &text));
    match tokio::time::timeout(REQUEST_WAIT, by_meaning).await {
        Ok(Ok(Some(found))) => return Ok(found),
        Ok(Err(error)) => tracing::warn!(error, "similar questions are found by word overlap"),
        Ok(Ok(None)) | Err(_) => {}
    }
    let by_words =
        app.analyser.pool.compute(Some(person), move |_| nearest_questions(None, &question));
    by_words.await?.map_err(|error| Fault::plain(error.to_string()))
}

/// Runs `work` in the requester's turn; `None` if no model is installed. The models are loaded on
/// first use, and again after others were installed. No turn has the lowest priority, because a
/// person may be waiting for the next one.
pub(crate) async fn run<T: Send + 'static>(
    app: &SharedApp,
    requester: Requester,
    work: impl FnOnce(&ContentModels) -> Result<T, ModelError> + Send + 'static,
) -> Result<Option<T>, String> {
    let turn = app.content.turns.acquire_for(requester).await.map_err(|full| full.to_string())?;
    let folder = content::folder(app.directory.root());
    let installed = content::current(&folder).map_err(|error| error.to_string())?;
    let Some(installed) = installed else { return Ok(None) };
    let guard = LoadGuard::content(&folder, &installed);

    let app = app.clone();
    let attempt = move || -> Result<Result<T, ModelError>, ModelError> {
        let mut loaded = app.content.loaded.lock().unwrap_or_else(PoisonError::into_inner);
        let current = loaded.take().filter(|loaded| loaded.installed == installed);
        let models = match current {
            Some(current) => current.models,
            None => {
                let path = installed.path(&folder);
                let models = ContentModels::open_with(&path, |folder| app.content.encoder(folder))?;
                tracing::info!("loaded the content model");
                Arc::new(models)
            }
        };

        let result = work(&models);
        if result.is_err() {
            // One text that fails must not pause the model for everyone.
            models.self_test()?;
        }
        *loaded = Some(LoadedModels { installed, models, used_at: Instant::now() });
        Ok(result)
    };

    let guarded = move || {
        let _turn = turn;
        guard.run(attempt)
    };
    CpuPriority::Awaited.spawn(guarded).await??.map(Some).map_err(|error| error.to_string())
}

/// The installed models for work without a turn; `None` unless they are loaded and free.
pub(super) fn in_memory(app: &App) -> Option<Arc<ContentModels>> {
    let installed = installed(app)?;
    let mut loaded = app.content.loaded.try_lock().ok()?;
    let loaded = loaded.as_mut().filter(|loaded| loaded.installed == installed)?;
    loaded.used_at = Instant::now();
    Some(loaded.models.clone())
}

/// Frees the memory of models that have not been used lately.
pub(super) fn unload_if_idle(app: &App) {
    if let Ok(mut loaded) = app.content.loaded.try_lock() {
        loaded.take_if(|loaded| loaded.used_at.elapsed() > UNLOAD_AFTER);
    }
}

/// Blocks while live speech waits to be transcribed here. Priority alone is not enough: a check on
/// the other cores still takes cache and memory bandwidth.
pub(crate) fn yield_to_speech(app: &App) {
    let deadline = Instant::now() + SPEECH_PAUSE_MAX;
    while !app.speech.is_remote() && app.speech.has_live_speech() && Instant::now() < deadline {
        std::thread::sleep(SPEECH_POLL);
    }
}
