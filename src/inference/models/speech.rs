//! The speech model in a data directory: which one is installed, and installing another.
//!
//! **Invariant:** the manifest names a model that was fully loaded once. During an installation,
//! readers see either the old or the new model, and both are complete.

mod from_publisher;

use std::fs::{DirBuilder, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Read, Write};
use std::os::unix::fs::{DirBuilderExt, MetadataExt, OpenOptionsExt, chown};
use std::path::{Path, PathBuf};

pub use from_publisher::install_published;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use rustix::process::geteuid;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

pub use super::download_reader::ChunkReader;
pub(crate) use super::lock::Lock;
pub use super::lock::Stamp;
use crate::speech::whisper::{self, ModelFileError, WhisperInfo, WhisperModel};

/// The installed model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstalledSpeechModel {
    /// Its name, derived from its size: `tiny.en`, `base`.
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

/// Why a model was not installed. The previous model stays in use.
#[derive(Debug, thiserror::Error)]
pub enum ModelInstallError {
    /// The given checksum is malformed.
    #[error("`{0}` is not a SHA-256, which has 64 hexadecimal digits; copy the whole checksum")]
    BadSum(String),
    /// The checksum does not match.
    #[error(
        "the file has the SHA-256 {found} where {expected} was expected, so it is the wrong file \
         or was corrupted; download it again, or check the published checksum"
    )]
    OtherSum {
        /// The expected checksum.
        expected: String,
        /// The file's checksum.
        found: String,
    },
    /// The file is not a valid, complete model.
    #[error(transparent)]
    Unreadable(#[from] ModelFileError),
    /// The file exceeds the size limit.
    #[error(
        "the file exceeds {} GiB, which is larger than any model; check that it is the right file",
        MODEL_BYTES_MAX >> 30
    )]
    TooLarge,
    /// Reading the source failed.
    #[error("the transfer was interrupted: {0}; try again")]
    BrokeOff(io::Error),
    /// Too little disk space would remain for a running node.
    #[error(
        "the disk of {0} would have less than {spared} MiB left; free some space, or install a \
         smaller model",
        spared = SPARED_BYTES >> 20
    )]
    NoRoom(PathBuf),
    /// Another installation is in progress.
    #[error("another model is being installed; try again when that has finished")]
    Busy,
    /// Writing to the disk failed.
    #[error("{path} cannot be written: {error}")]
    Disk {
        /// The file or folder.
        path: PathBuf,
        /// The operating system's error.
        error: io::Error,
    },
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
    about: WhisperInfo,
    bytes: u64,
    sha256: String,
    /// Last, so that the file is removed before the next installation begins.
    lock: Lock,
}

/// Whisper's largest model is 3.1 GB.
const MODEL_BYTES_MAX: u64 = 4 << 30;

/// Bytes written between syncs. More would delay the next fsync of the journal, which is on the
/// same disk.
const UNWRITTEN_BYTES: usize = 2 << 20;

/// Disk space to leave free. At half of this a node refuses writes.
const SPARED_BYTES: u64 = 2 * limit::DISK_FREE_BYTES_MIN;

/// The manifest, which names the installed model.
pub const NOTE: &str = "model.json";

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
    let expected = expected_sha256.map(sum).transpose()?;
    let staged = stage(folder, source, None)?;
    if let Some(expected) = expected
        && expected != staged.sha256
    {
        return Err(ModelInstallError::OtherSum { expected, found: staged.sha256 });
    }
    install_checked(folder, staged, from)
}

/// Installs a copy of another node's model file.
pub fn install_copy(
    folder: &Path,
    source: impl Read,
    original: &Stamp,
    from: &str,
) -> Result<InstalledSpeechModel, ModelInstallError> {
    let staged = stage(folder, source, Some(original))?;
    if original.sha256 != staged.sha256 {
        let expected = original.sha256.clone();
        return Err(ModelInstallError::OtherSum { expected, found: staged.sha256 });
    }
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
    let about = whisper::look_at_head(&head)?;
    let file = TempModelFile(folder.join("unfinished"));
    let (bytes, sha256) = receive(head.as_slice().chain(source), &file.0, folder)?;
    Ok(StagedModel { file, about, bytes, sha256, lock })
}

/// Loads a staged model whose checksum was verified, and makes it the one in use.
fn install_checked(
    folder: &Path,
    staged: StagedModel,
    from: &str,
) -> Result<InstalledSpeechModel, ModelInstallError> {
    let StagedModel { file: fresh, about, bytes, sha256, lock } = &staged;
    drop(WhisperModel::open(&fresh.0)?);
    let installed = InstalledSpeechModel {
        name: about.name.clone(),
        multilingual: about.multilingual,
        sha256: sha256.clone(),
        bytes: *bytes,
        from: from.to_owned(),
        at: lock.installed_at(),
    };
    let put = std::fs::rename(&fresh.0, installed.path(folder))
        .and_then(|()| sync_names(folder))
        .and_then(|()| note(folder, &installed));
    put.map_err(|error| ModelInstallError::Disk { path: folder.to_owned(), error })?;
    remove_others(folder, &installed);
    Ok(installed)
}

/// The model in use, if there is one.
pub fn current(folder: &Path) -> Result<Option<InstalledSpeechModel>, InstalledModelError> {
    let Some(installed) = noted(folder)? else { return Ok(None) };
    if installed.is_whole(folder) {
        return Ok(Some(installed));
    }
    // An installation may have replaced the model since the manifest was read.
    match noted(folder)? {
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

/// Validates a SHA-256 and converts it to lower case.
pub fn sum(text: &str) -> Result<String, ModelInstallError> {
    let sum = text.trim().to_ascii_lowercase();
    match sum.len() == 64 && sum.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        true => Ok(sum),
        false => Err(ModelInstallError::BadSum(text.to_owned())),
    }
}

/// Creates the folder and takes the installation lock, which lasts while the returned file is open.
pub fn enter(folder: &Path) -> Result<File, ModelInstallError> {
    let failed = |error| ModelInstallError::Disk { path: folder.to_owned(), error };
    DirBuilder::new().recursive(true).mode(0o700).create(folder).map_err(failed)?;
    hand_over(folder, &folder.join("..")).map_err(failed)?;
    let lock = create(&folder.join("lock"), folder).map_err(failed)?;
    match lock.try_lock() {
        Ok(()) => Ok(lock),
        Err(TryLockError::WouldBlock) => Err(ModelInstallError::Busy),
        Err(TryLockError::Error(error)) => Err(failed(error)),
    }
}

/// Creates a file that only the node's user can read.
fn create(path: &Path, folder: &Path) -> io::Result<File> {
    let mut how = OpenOptions::new();
    let file = how.create(true).truncate(true).write(true).mode(0o600).open(path)?;
    hand_over(path, folder)?;
    Ok(file)
}

/// When run as root, gives `path` to the owner of the enclosing folder, which is the node's user.
pub(crate) fn hand_over(path: &Path, around: &Path) -> io::Result<()> {
    if !geteuid().is_root() {
        return Ok(());
    }
    let owner = std::fs::metadata(around)?;
    chown(path, Some(owner.uid()), Some(owner.gid()))
}

/// Copies the source to a file. Returns its size and SHA-256.
pub(crate) fn receive(
    mut source: impl Read,
    to: &Path,
    folder: &Path,
) -> Result<(u64, String), ModelInstallError> {
    let failed = |error| ModelInstallError::Disk { path: to.to_owned(), error };
    let mut file = create(to, folder).map_err(failed)?;
    let mut piece = vec![0; UNWRITTEN_BYTES];
    let (mut hash, mut bytes, mut unwritten) = (Sha256::new(), 0, 0);
    loop {
        let length = match source.read(&mut piece) {
            Ok(0) => break,
            Ok(length) => length,
            Err(error) if error.kind() == ErrorKind::Interrupted => continue,
            Err(error) => return Err(ModelInstallError::BrokeOff(error)),
        };
        bytes += length as u64;
        if bytes > MODEL_BYTES_MAX {
            return Err(ModelInstallError::TooLarge);
        }
        hash.update(&piece[..length]);
        file.write_all(&piece[..length]).map_err(failed)?;
        unwritten += length;
        if unwritten >= UNWRITTEN_BYTES {
            file.sync_data().map_err(failed)?;
            unwritten = 0;
            if free_bytes(folder) < SPARED_BYTES {
                return Err(ModelInstallError::NoRoom(folder.to_owned()));
            }
        }
    }
    file.sync_all().map_err(failed)?;
    let sum = hash.finalize().iter().map(|byte| format!("{byte:02x}")).collect();
    Ok((bytes, sum))
}

/// Free disk space. If unknown, it counts as unlimited until a write fails.
fn free_bytes(folder: &Path) -> u64 {
    let disk = rustix::fs::statvfs(folder);
    disk.map_or(u64::MAX, |disk| disk.f_bavail.saturating_mul(disk.f_frsize))
}

/// Reads the manifest.
fn noted(folder: &Path) -> Result<Option<InstalledSpeechModel>, InstalledModelError> {
    let path = folder.join(NOTE);
    let text = match std::fs::read_to_string(&path) {
        Ok(text) => text,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(InstalledModelError::Unreadable { path, error }),
    };
    serde_json::from_str(&text)
        .map(Some)
        .map_err(|error| InstalledModelError::Unclear { path, error })
}

/// Replaces the manifest atomically.
pub(crate) fn note(folder: &Path, installed: &impl Serialize) -> io::Result<()> {
    let fresh = folder.join(NOTE).with_extension("new");
    let text = serde_json::to_string_pretty(installed)?;
    let mut file = create(&fresh, folder)?;
    writeln!(file, "{text}")?;
    file.sync_all()?;
    std::fs::rename(&fresh, folder.join(NOTE))?;
    sync_names(folder)
}

/// Syncs a folder, which makes the names of its files durable.
pub(crate) fn sync_names(folder: &Path) -> io::Result<()> {
    File::open(folder)?.sync_all()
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
pub(super) mod tests;
