//! The voice in a data directory: which one is installed, and installing another.
//!
//! **Invariant:** the manifest names a complete voice that is pinned or has spoken once. A failed
//! installation changes nothing.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

use greenroom_config::models::{
    Installation, ModelPart, Stamp, VOICE, VOICE_CONFIG, VOICE_WEIGHTS, read_json,
};
use greenroom_domain::time::Time;
use serde::{Deserialize, Serialize};

use super::disk::MANIFEST;
use super::error::{InstallError, ModelInstallError};
use super::lock::Lock;
use super::staging::StagingFolder;
use crate::entailment::ModelError;
use crate::voice::Voice;

/// The installed voice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstalledVoice {
    /// Its publisher's name for it, or the name of the folder that it came from.
    pub name: String,
    /// The SHA-256 of its weights.
    pub sha256: String,
    /// The size of its weights.
    bytes: u64,
    /// The folder or URL that it came from.
    from: String,
    /// When it was installed.
    at: Time,
    /// The SHA-256 of its other files, so that a copy can be verified.
    checksums: BTreeMap<String, String>,
    /// The name of its folder.
    folder: String,
}

/// The voice's folder in a data directory.
pub const FOLDER: &str = "voice";

/// The files of a voice.
pub(super) const FILES: [&str; 2] = [VOICE_CONFIG, VOICE_WEIGHTS];

/// What a voice that is not pinned must be able to say.
const TRIAL: &str = "Hello.";

/// Where a data directory keeps its voice.
pub fn folder(data_dir: &Path) -> PathBuf {
    data_dir.join(FOLDER)
}

/// Installs a voice and removes the previous one. With `copy_of`, it is another node's.
pub(super) fn install<R: Read>(
    folder: &Path,
    part: &ModelPart,
    copy_of: Option<&Stamp>,
    mut open: impl FnMut(&'static str) -> io::Result<R>,
) -> Result<InstalledVoice, InstallError> {
    let config = open(VOICE_CONFIG).and_then(read_json).map_err(ModelInstallError::BrokeOff)?;
    // It stays open: its lock keeps a second download from discarding the received bytes.
    let mut weights = open(VOICE_WEIGHTS).map_err(ModelInstallError::BrokeOff)?;

    let lock = Lock::take(folder, copy_of)?;
    let failed = |error| ModelInstallError::Disk { path: folder.to_owned(), error };
    let mut staging = StagingFolder::create(folder).map_err(failed)?;
    staging.store(part, VOICE_CONFIG, config.as_slice())?;
    let bytes = staging.store(part, VOICE_WEIGHTS, &mut weights)?;

    let mut checksums = staging.checksums.clone();
    let is_pinned =
        VOICE.files.iter().all(|(file, sum)| checksums.get(*file).is_some_and(|it| it == sum));
    if !is_pinned {
        let spoken = Voice::load(staging.path()).and_then(|voice| voice.speak(TRIAL));
        spoken.map_err(|why| ModelError::Damaged { file: "the voice", why: why.to_string() })?;
    }

    let at = lock.installed_at();
    let sha256 = checksums.remove(VOICE_WEIGHTS).expect("invariant: the weights were stored");
    let name = if is_pinned { VOICE_WEIGHTS.trim_end_matches(".onnx") } else { &part.origin.name };
    let installed = InstalledVoice {
        name: name.to_owned(),
        // A new name each time, so that installing again repairs a damaged copy.
        folder: format!("{sha256:.16}-{}", at.0),
        sha256,
        bytes,
        from: part.origin.from.clone(),
        at,
        checksums,
    };
    staging.commit(folder, &installed.folder, &installed, VOICE_WEIGHTS).map_err(failed)?;
    Ok(installed)
}

/// The installed voice, if there is one, or why it cannot be used.
pub fn current(folder: &Path) -> Result<Option<InstalledVoice>, String> {
    let unreadable =
        |path: &Path, error: io::Error| format!("{} cannot be read: {error}", path.display());
    let path = folder.join(MANIFEST);
    let manifest = match std::fs::read(&path) {
        Ok(manifest) => manifest,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(unreadable(&path, error)),
    };
    let installed: InstalledVoice =
        serde_json::from_slice(&manifest).map_err(|error| unreadable(&path, error.into()))?;

    for file in FILES {
        let path = installed.path(folder).join(file);
        let bytes = std::fs::metadata(&path).map_err(|error| unreadable(&path, error))?.len();
        if file == VOICE_WEIGHTS && bytes != installed.bytes {
            let expected = installed.bytes;
            return Err(format!("{} has {bytes} bytes, expected {expected}", path.display()));
        }
    }
    Ok(Some(installed))
}

impl InstalledVoice {
    /// The folder with its files.
    pub fn path(&self, folder: &Path) -> PathBuf {
        folder.join(&self.folder)
    }

    /// What every kind of model has, and the folder with its files.
    pub(super) fn describe(self, folder: &Path) -> (Installation, PathBuf) {
        let path = self.path(folder);
        let InstalledVoice { name, sha256, bytes, from, at, checksums, .. } = self;
        (Installation { name, stamp: Stamp { at, sha256 }, bytes, from, checksums }, path)
    }
}
