//! This node's content and speech models: what is installed, and what is being transferred.
//!
//! **Invariant:** the newest installation that this node has had is recorded outside the models'
//! folders, so that deleting a folder does not cause the model to be copied here again.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use greenroom_config::models::{ModelKind, ModelOrigin, WEIGHTS};
use greenroom_inference::models::content::{self, InstallError};
use greenroom_inference::models::speech::{self, ModelInstallError, Stamp};
use greenroom_store::data_dir::DataDir;
use serde::{Deserialize, Serialize};

/// The models in this node's data directory; clones share everything.
#[derive(Clone)]
pub struct ModelStore {
    directory: Arc<DataDir>,
    activity: Arc<Mutex<BTreeMap<ModelKind, Activity>>>,
    /// The contents of [`HISTORY`].
    history: Arc<Mutex<BTreeMap<ModelKind, Stamp>>>,
}

/// The state of one kind of model on one node, as nodes report it to each other.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ModelReport {
    pub installed: Option<Installation>,
    /// Why the installed model cannot be used.
    pub damage: Option<String>,
    /// The newest installation that the node has or had.
    pub newest: Option<Stamp>,
    pub transfer: Option<Progress>,
    /// Why the last transfer failed.
    pub failure: Option<String>,
}

/// An installed model, with all that another node needs to copy it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Installation {
    pub name: String,
    pub stamp: Stamp,
    /// The size of its weights.
    pub bytes: u64,
    /// The folder or URL that an operator installed it from.
    pub from: String,
    /// The SHA-256 of each file, by name.
    checksums: BTreeMap<String, String>,
}

/// How far a transfer is.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Progress {
    /// The node that the model comes from; `None` for a download from the hub.
    pub from_node: Option<u64>,
    /// Received so far.
    pub done_bytes: u64,
    /// The size of the weights.
    pub total_bytes: u64,
}

/// A running download or copy. A node has at most one for each kind of model.
pub struct Transfer {
    store: ModelStore,
    kind: ModelKind,
}

/// Opens one of a model's files by name.
pub(crate) type OpenFile<'a> = &'a mut dyn FnMut(&'static str) -> io::Result<Box<dyn Read + 'a>>;

#[derive(Default)]
struct Activity {
    transfer: Option<Progress>,
    /// With the model that was installed at the time: installing another one clears the failure.
    failure: Option<(Option<Stamp>, String)>,
}

/// The file in the data directory with the newest installation of each kind.
const HISTORY: &str = "models.json";

impl ModelStore {
    pub(super) fn new(directory: Arc<DataDir>) -> ModelStore {
        let file = directory.root().join(HISTORY);
        let history = std::fs::read(&file).and_then(|bytes| Ok(serde_json::from_slice(&bytes)?));
        let history = history.unwrap_or_else(|error| {
            if error.kind() != io::ErrorKind::NotFound {
                tracing::warn!(
                    file = %file.display(), %error,
                    "cannot read the list of installed models, so a model that was removed may be \
                     copied here again; the next installation rewrites the file"
                );
            }
            BTreeMap::new()
        });
        let history = Arc::new(Mutex::new(history));
        ModelStore { directory, activity: Arc::default(), history }
    }

    /// Starts a transfer, or returns the one that is running.
    pub fn begin(&self, kind: ModelKind, progress: Progress) -> Result<Transfer, Progress> {
        let mut all = lock(&self.activity);
        let activity = all.entry(kind).or_default();
        if let Some(running) = activity.transfer {
            return Err(running);
        }
        *activity = Activity { transfer: Some(progress), failure: None };
        Ok(Transfer { store: self.clone(), kind })
    }

    /// The state of one kind of model.
    pub(super) async fn report(&self, kind: ModelKind) -> io::Result<ModelReport> {
        let store = self.clone();
        Ok(tokio::task::spawn_blocking(move || store.read_report(kind)).await?)
    }

    /// Opens a file of the installed model, if that still has this stamp. Blocks.
    pub(super) fn open(&self, kind: ModelKind, stamp: &Stamp, file: &str) -> io::Result<File> {
        match self.current(kind).map_err(io::Error::other)? {
            Some((model, path)) if model.stamp == *stamp => match kind {
                ModelKind::Speech => File::open(path),
                ModelKind::Content if content::FILES.contains(&file) => File::open(path.join(file)),
                ModelKind::Content => Err(io::Error::other("a model has no such file")),
            },
            _ => Err(io::Error::other("the model was replaced or removed")),
        }
    }

    fn read_report(&self, kind: ModelKind) -> ModelReport {
        // Before the disk, so that a transfer that ends in between is never reported as neither.
        let (transfer, failure) = lock(&self.activity)
            .get(&kind)
            .map_or((None, None), |activity| (activity.transfer, activity.failure.clone()));
        let (installed, damage) = match self.current(kind) {
            Ok(found) => (found.map(|(model, _)| model), None),
            Err(why) => (None, Some(why)),
        };
        let stamp = Stamp::read(&self.folder(kind));
        let failure = failure.filter(|(then, _)| *then == stamp).map(|(_, why)| why);
        ModelReport { installed, damage, newest: self.record(kind, stamp), transfer, failure }
    }

    /// Adds an installation to the history, and returns the newest one there.
    fn record(&self, kind: ModelKind, stamp: Option<Stamp>) -> Option<Stamp> {
        let mut history = lock(&self.history);
        if let Some(stamp) = stamp.filter(|stamp| Some(stamp) > history.get(&kind)) {
            history.insert(kind, stamp);
            let text = serde_json::to_string(&*history).unwrap_or_default();
            let path = self.directory.root().join(HISTORY);
            if let Err(fault) = self.directory.write_secret(&path, &text) {
                tracing::warn!(%fault, "if this model is deleted, it may be copied here again");
            }
        }
        history.get(&kind).cloned()
    }

    /// The installed model with its file or folder, or why it cannot be used.
    fn current(&self, kind: ModelKind) -> Result<Option<(Installation, PathBuf)>, String> {
        let folder = self.folder(kind);
        Ok(match kind {
            ModelKind::Content => {
                content::current(&folder).map_err(|why| why.to_string())?.map(|model| {
                    let path = model.path(&folder);
                    let content::InstalledContentModel {
                        name,
                        sha256,
                        bytes,
                        from,
                        at,
                        checksums,
                        ..
                    } = model;
                    let stamp = Stamp { at, sha256 };
                    (Installation { name, stamp, bytes, from, checksums }, path)
                })
            }
            ModelKind::Speech => {
                speech::current(&folder).map_err(|why| why.to_string())?.map(|model| {
                    let path = model.path(&folder);
                    let speech::InstalledSpeechModel { name, sha256, bytes, from, at, .. } = model;
                    let (stamp, checksums) = (Stamp { at, sha256 }, BTreeMap::new());
                    (Installation { name, stamp, bytes, from, checksums }, path)
                })
            }
        })
    }

    fn folder(&self, kind: ModelKind) -> PathBuf {
        match kind {
            ModelKind::Content => content::folder(self.directory.root()),
            ModelKind::Speech => speech::folder(self.directory.root()),
        }
    }
}

impl Transfer {
    /// Counts bytes that have arrived.
    pub fn advance(&self, bytes: u64) {
        if let Some(progress) =
            &mut lock(&self.store.activity).entry(self.kind).or_default().transfer
        {
            progress.done_bytes = (progress.done_bytes + bytes).min(progress.total_bytes);
        }
    }

    /// Ends the transfer with an error that the admin's page shows. Blocks.
    pub fn fail(self, why: String) {
        let stamp = Stamp::read(&self.store.folder(self.kind));
        lock(&self.store.activity).entry(self.kind).or_default().failure = Some((stamp, why));
    }

    /// Installs a model from its publisher's files. Blocks.
    pub fn install(&self, origin: &ModelOrigin, open: OpenFile<'_>) -> Result<(), InstallError> {
        let folder = self.store.folder(self.kind);
        match self.kind {
            ModelKind::Content => drop(content::install(&folder, origin, open)?),
            ModelKind::Speech => drop(speech::install_published(&folder, origin, open)?),
        }
        Ok(())
    }

    /// Installs a copy of another node's model. Blocks.
    pub(super) fn install_copy(
        &self,
        original: &Installation,
        open: OpenFile<'_>,
    ) -> Result<(), InstallError> {
        let Installation { name, stamp, from, checksums, .. } = original;
        let folder = self.store.folder(self.kind);
        match self.kind {
            ModelKind::Content => {
                let sum = |file: &&'static str| Some((*file, checksums.get(*file)?.clone()));
                let checksums = content::FILES.iter().filter_map(sum);
                let checksums = checksums.chain([(WEIGHTS, stamp.sha256.clone())]).collect();
                let origin = ModelOrigin { name: name.clone(), from: from.clone(), checksums };
                content::install_as(&folder, &origin, Some(stamp), open)?;
            }
            ModelKind::Speech => {
                let source = open(WEIGHTS).map_err(ModelInstallError::BrokeOff)?;
                speech::install_copy(&folder, source, stamp, from)?;
            }
        }
        Ok(())
    }
}

impl Drop for Transfer {
    fn drop(&mut self) {
        lock(&self.store.activity).entry(self.kind).or_default().transfer = None;
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
