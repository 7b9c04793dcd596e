//! The content model in a data directory: which one is installed, and installing another.
//!
//! **Invariant:** the manifest names a model that was loaded once. A failed installation changes
//! nothing.
//!
//! **Invariant:** an unsupported model is refused before its weights are read.

use std::collections::BTreeMap;
use std::fs::DirBuilder;
use std::io::{self, ErrorKind, Read};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};

use greenroom_config::models::{ModelOrigin, Stamp, read_json};
use greenroom_domain::time::Time;
use serde::{Deserialize, Serialize};

use super::disk::{self, MANIFEST};
use super::error::{InstallError, ModelInstallError};
use super::lock::Lock;
use crate::entailment::config::{self, DebertaConfig};
use crate::entailment::tokenizer::{self, Tokenizer};
use crate::entailment::{EntailmentModel, ModelError, weights};
use crate::tensor::safetensors::SafetensorsHeader;

/// The installed model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstalledContentModel {
    /// Its name on Hugging Face, or the name of the folder that it came from.
    pub name: String,
    /// The SHA-256 of `model.safetensors`.
    pub sha256: String,
    /// The size of `model.safetensors`.
    pub bytes: u64,
    /// The folder or URL that it came from.
    pub from: String,
    /// When it was installed.
    pub at: Time,
    /// The SHA-256 of its JSON files, by name, so that a copy can be verified.
    #[serde(default)]
    pub(super) checksums: BTreeMap<String, String>,
    /// The name of its folder.
    folder: String,
}

/// A folder that is removed unless it was renamed.
struct StagingFolder(PathBuf);

/// The content model's folder in a data directory.
pub const FOLDER: &str = "content";

/// The files of a content model.
pub(super) const FILES: [&str; 3] = [config::FILE, tokenizer::FILE, weights::FILE];

/// Where a data directory keeps its content model.
pub fn folder(data_dir: &Path) -> PathBuf {
    data_dir.join(FOLDER)
}

/// Installs a model and removes the previous one. `open` returns one of the publisher's files by
/// name.
pub fn install<R: Read>(
    folder: &Path,
    origin: &ModelOrigin,
    open: impl FnMut(&'static str) -> io::Result<R>,
) -> Result<InstalledContentModel, InstallError> {
    install_as(folder, origin, None, open)
}

/// The same, or with `copy_of` a copy of another node's installation.
pub(super) fn install_as<R: Read>(
    folder: &Path,
    origin: &ModelOrigin,
    copy_of: Option<&Stamp>,
    mut open: impl FnMut(&'static str) -> io::Result<R>,
) -> Result<InstalledContentModel, InstallError> {
    let config = open(config::FILE).and_then(read_json).map_err(ModelInstallError::BrokeOff)?;
    let parsed = DebertaConfig::parse(&config)?;
    let tokens = open(tokenizer::FILE).and_then(read_json).map_err(ModelInstallError::BrokeOff)?;
    Tokenizer::parse(&tokens, parsed.vocab_size)?;
    let mut rest = open(weights::FILE).map_err(ModelInstallError::BrokeOff)?;
    let head = check_header(&mut rest, &parsed)?;

    let lock = Lock::take(folder, copy_of)?;
    let failed = |error| ModelInstallError::Disk { path: folder.to_owned(), error };
    let staging = StagingFolder::create(folder).map_err(failed)?;
    let store = |name: &str, source: &mut dyn Read| {
        let (bytes, found) = disk::receive(source, &staging.0.join(name), folder)?;
        disk::verify(origin.sha256_of(name), &found).map(|()| (bytes, found))
    };
    let mut checksums = BTreeMap::new();
    for (name, bytes) in [(config::FILE, &config), (tokenizer::FILE, &tokens)] {
        checksums.insert(name.to_owned(), store(name, &mut &bytes[..])?.1);
    }
    let (bytes, sha256) = store(weights::FILE, &mut head.as_slice().chain(rest))?;
    drop(EntailmentModel::open(&staging.0)?);

    // A new name each time, so that installing again repairs a damaged copy.
    let at = lock.installed_at();
    let (name, from) = (origin.name.clone(), origin.from.clone());
    let own = format!("{sha256:.16}-{}", at.0);
    let installed = InstalledContentModel { name, sha256, bytes, from, at, checksums, folder: own };
    // A copy keeps its name, and an attempt that was killed may have left that folder behind.
    let _ = std::fs::remove_dir_all(installed.path(folder));
    let committed = disk::sync_folder(&staging.0)
        .and_then(|()| std::fs::rename(&staging.0, installed.path(folder)))
        .and_then(|()| disk::sync_folder(folder))
        .and_then(|()| disk::write_manifest(folder, &installed));
    committed.map_err(failed)?;
    remove_others(folder, &installed);
    Ok(installed)
}

/// The installed model, if there is one.
pub fn current(folder: &Path) -> Result<Option<InstalledContentModel>, ModelError> {
    let path = folder.join(MANIFEST);
    let manifest = match std::fs::read(&path) {
        Ok(manifest) => manifest,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(crate::entailment::missing(&path, &error)),
    };
    let installed: InstalledContentModel = serde_json::from_slice(&manifest)
        .map_err(|error| ModelError::Damaged { file: MANIFEST, why: error.to_string() })?;
    let path = installed.path(folder).join(weights::FILE);
    let bytes =
        std::fs::metadata(&path).map_err(|error| crate::entailment::missing(&path, &error))?.len();
    if bytes != installed.bytes {
        let why = format!("it has {bytes} bytes, expected {}", installed.bytes);
        return Err(ModelError::Damaged { file: weights::FILE, why });
    }
    Ok(Some(installed))
}

impl InstalledContentModel {
    /// The folder for [`EntailmentModel::open`].
    pub fn path(&self, folder: &Path) -> PathBuf {
        folder.join(&self.folder)
    }
}

impl StagingFolder {
    fn create(folder: &Path) -> io::Result<StagingFolder> {
        let path = folder.join("staging");
        // An installation that was killed leaves one behind.
        let _ = std::fs::remove_dir_all(&path);
        DirBuilder::new().mode(0o700).create(&path)?;
        disk::chown_to_parent(&path, folder)?;
        Ok(StagingFolder(path))
    }
}

impl Drop for StagingFolder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

/// Checks the index at the start of the weights and returns its bytes.
fn check_header(source: &mut impl Read, config: &DebertaConfig) -> Result<Vec<u8>, ModelError> {
    let damaged = |why| ModelError::Damaged { file: weights::FILE, why };
    let head = SafetensorsHeader::read_bytes(source).map_err(damaged)?;
    let header = SafetensorsHeader::parse(&head).map_err(damaged)?;
    let required = header
        .require(weights::EMBEDDINGS, &[config.vocab_size, config.hidden_size])
        .and_then(|()| header.require("classifier.weight", &[config.labels(), config.hidden_size]));
    required.map_err(ModelError::Unsupported)?;
    Ok(head)
}

/// Removes earlier models. A process that has one loaded keeps its open file.
fn remove_others(folder: &Path, installed: &InstalledContentModel) {
    for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.join(weights::FILE).exists()
            && path != installed.path(folder)
            && let Err(error) = std::fs::remove_dir_all(&path)
        {
            tracing::warn!(path = %path.display(), %error, "an old content model was not removed");
        }
    }
}
