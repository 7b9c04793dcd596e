//! The speech model in a data directory: which one is installed, and installing another.
//!
//! **Invariant:** the manifest names a model that was fully loaded once. During an installation,
//! readers see either the old or the new model, and both are complete.

mod from_publisher;

use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

pub use from_publisher::install_published;
use greenroom_config::models::Stamp;
use greenroom_domain::time::Time;
use serde::{Deserialize, Serialize};

use super::disk::{MANIFEST, parse_sha256, receive, sync_folder, verify, write_manifest};
use super::error::ModelInstallError;
use super::lock::Lock;
use crate::speech::model::SpeechModel;
use crate::speech::{parakeet, whisper};

/// The installed model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstalledSpeechModel {
    /// Its name, derived from its size: `tiny.en`, `base`, `parakeet-tdt-0.6b-v3`.
    pub name: String,
    /// Whether it supports languages other than English.
    pub multilingual: bool,
    /// The SHA-256 of its file, in lower case.
    pub sha256: String,
    /// The size of its file.
    pub bytes: u64,
    /// The file or URL that it came from.
    pub from: String,
    /// When it was installed.
    pub at: Time,
}

/// Why the installed model cannot be identified or used.
#[derive(Debug, thiserror::Error)]
pub enum InstalledModelError {
    /// The manifest exists but cannot be read.
    #[error("{path} cannot be read by the user that Greenroom runs as: {error}")]
    Unreadable {
        /// The manifest.
        path: PathBuf,
        /// The operating system's error.
        error: io::Error,
    },
    /// The manifest is invalid.
    #[error(
        "{path} is not a valid speech model manifest ({error}); reinstall the model with \
         `greenroom speech install`"
    )]
    Unclear {
        /// The manifest.
        path: PathBuf,
        /// The parse error.
        error: serde_json::Error,
    },
    /// The model file is missing or truncated.
    #[error(
        "the speech model {0} is missing or incomplete; reinstall it with `greenroom speech \
         install`"
    )]
    Lost(PathBuf),
}

/// A temporary file that is removed unless it was renamed.
struct TempModelFile(PathBuf);

/// A model that was received and is not in use yet.
struct StagedModel {
    file: TempModelFile,
    bytes: u64,
    sha256: String,
    /// Last, so that the file is removed before the next installation begins.
    lock: Lock,
}

/// The extension of model files.
const KIND: &str = "bin";

/// The speech model's folder in a data directory.
pub const FOLDER: &str = "speech";

/// Where a data directory keeps its speech model.
pub fn folder(data_dir: &Path) -> PathBuf {
    data_dir.join(FOLDER)
}

/// Installs a model and makes it the one in use. Without an expected checksum, only the file's
/// completeness is verified, not its origin.
pub fn install(
    folder: &Path,
    source: impl Read,
    expected_sha256: Option<&str>,
    from: &str,
) -> Result<InstalledSpeechModel, ModelInstallError> {
    let expected = expected_sha256.map(parse_sha256).transpose()?;
    let staged = stage(folder, source, None)?;
    verify(expected.as_deref(), &staged.sha256)?;
    install_checked(folder, staged, from)
}

/// Installs a copy of another node's model file.
pub(super) fn install_copy(
    folder: &Path,
    source: impl Read,
    original: &Stamp,
    from: &str,
) -> Result<InstalledSpeechModel, ModelInstallError> {
    let staged = stage(folder, source, Some(original))?;
    verify(Some(&original.sha256), &staged.sha256)?;
    install_checked(folder, staged, from)
}

/// Writes a model to a temporary file. Any other kind of file is refused after its first bytes.
fn stage(
    folder: &Path,
    mut source: impl Read,
    copy_of: Option<&Stamp>,
) -> Result<StagedModel, ModelInstallError> {
    let lock = Lock::take(folder, copy_of)?;
    let mut head = Vec::new();
    let read = (&mut source).take(whisper::HEAD_BYTES).read_to_end(&mut head);
    read.map_err(ModelInstallError::BrokeOff)?;
    if !parakeet::is_converted(&head) {
        whisper::inspect_header(&head)?;
    }
    let file = TempModelFile(folder.join("unfinished"));
    let (bytes, sha256) = receive(head.as_slice().chain(source), &file.0, folder)?;
    Ok(StagedModel { file, bytes, sha256, lock })
}

/// Loads a staged model whose checksum was verified, and makes it the one in use.
fn install_checked(
    folder: &Path,
    staged: StagedModel,
    from: &str,
) -> Result<InstalledSpeechModel, ModelInstallError> {
    let StagedModel { file: fresh, bytes, sha256, lock } = &staged;
    let about = SpeechModel::check(&fresh.0)?;
    let installed = InstalledSpeechModel {
        name: about.name,
        multilingual: about.multilingual,
        sha256: sha256.clone(),
        bytes: *bytes,
        from: from.to_owned(),
        at: lock.installed_at(),
    };
    let put = std::fs::rename(&fresh.0, installed.path(folder))
        .and_then(|()| sync_folder(folder))
        .and_then(|()| write_manifest(folder, &installed));
    put.map_err(|error| ModelInstallError::Disk { path: folder.to_owned(), error })?;
    remove_others(folder, &installed);
    Ok(installed)
}

/// The model in use, if there is one.
pub fn current(folder: &Path) -> Result<Option<InstalledSpeechModel>, InstalledModelError> {
    let Some(installed) = read_manifest(folder)? else { return Ok(None) };
    if installed.is_whole(folder) {
        return Ok(Some(installed));
    }
    // An installation may have replaced the model since the manifest was read.
    match read_manifest(folder)? {
        Some(next) if next != installed && next.is_whole(folder) => Ok(Some(next)),
        _ => Err(InstalledModelError::Lost(installed.path(folder))),
    }
}

impl InstalledSpeechModel {
    /// The path of the model file.
    pub fn path(&self, folder: &Path) -> PathBuf {
        folder.join(format!("{:.16}.{KIND}", self.sha256))
    }

    fn is_whole(&self, folder: &Path) -> bool {
        std::fs::metadata(self.path(folder)).is_ok_and(|file| file.len() == self.bytes)
    }
}

impl Drop for TempModelFile {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}

/// Reads the manifest.
fn read_manifest(folder: &Path) -> Result<Option<InstalledSpeechModel>, InstalledModelError> {
    let path = folder.join(MANIFEST);
    let text = match std::fs::read_to_string(&path) {
        Ok(text) => text,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(InstalledModelError::Unreadable { path, error }),
    };
    serde_json::from_str(&text)
        .map(Some)
        .map_err(|error| InstalledModelError::Unclear { path, error })
}

/// Removes earlier models, including any left by a killed installation. Running transcriptions
/// already have theirs in memory.
fn remove_others(folder: &Path, installed: &InstalledSpeechModel) {
    let kept = installed.path(folder);
    for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.extension().is_some_and(|kind| kind == KIND)
            && path != kept
            && let Err(error) = std::fs::remove_file(&path)
        {
            tracing::warn!(path = %path.display(), %error, "an old speech model was not removed");
        }
    }
}

#[cfg(test)]
pub(crate) mod tests;
