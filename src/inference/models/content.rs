//! The content model in a data directory: which one is installed, and installing another.
//!
//! **Invariant:** the manifest names a complete installation, whose models are pinned or were
//! loaded once. A failed installation changes nothing.
//!
//! **Invariant:** an unsupported main model is refused before any weights are read.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

use greenroom_config::models::{
    ModelKind, ModelOrigin, ModelPart, ModelParts, PinnedModel, Stamp, read_json,
};
use greenroom_domain::time::Time;
use serde::{Deserialize, Serialize};

use super::disk::MANIFEST;
use super::error::{InstallError, ModelInstallError};
use super::lock::Lock;
use super::staging::StagingFolder;
use crate::entailment::config::{self, DebertaConfig};
use crate::entailment::tokenizer::{self, Tokenizer};
use crate::entailment::{ModelError, weights};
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
    /// The SHA-256 of its other files, by path, so that a copy can be verified.
    #[serde(default)]
    pub(super) checksums: BTreeMap<String, String>,
    /// The size of each companion's weights, by path.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) companion_bytes: BTreeMap<String, u64>,
    /// The name of its folder.
    folder: String,
}

/// The content model's folder in a data directory.
pub const FOLDER: &str = "content";

/// The files of a content model, and of each companion.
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
    mut open: impl FnMut(&'static str) -> io::Result<R>,
) -> Result<InstalledContentModel, InstallError> {
    install_parts(folder, &ModelParts::single(origin.clone()), None, |_, file| open(file))
}

/// The same with companions, or with `copy_of` a copy of another node's installation.
pub(super) fn install_parts<R: Read>(
    folder: &Path,
    parts: &ModelParts,
    copy_of: Option<&Stamp>,
    mut open: impl FnMut(&ModelPart, &'static str) -> io::Result<R>,
) -> Result<InstalledContentModel, InstallError> {
    use ModelInstallError::BrokeOff;
    let ModelParts { main, companions } = parts;
    let config = open(main, config::FILE).and_then(read_json).map_err(BrokeOff)?;
    let parsed = DebertaConfig::parse(&config)?;
    let tokens = open(main, tokenizer::FILE).and_then(read_json).map_err(BrokeOff)?;
    Tokenizer::parse(&tokens, parsed.vocab_size)?;
    // The small files come first, so that a source without a companion fails at once.
    let mut small_files = vec![(main, config::FILE, config), (main, tokenizer::FILE, tokens)];
    for part in companions {
        for file in [config::FILE, tokenizer::FILE] {
            small_files.push((part, file, open(part, file).and_then(read_json).map_err(BrokeOff)?));
        }
    }
    let mut rest = open(main, weights::FILE).map_err(BrokeOff)?;
    let head = check_header(&mut rest, &parsed)?;

    let lock = Lock::take(folder, copy_of)?;
    let failed = |error| ModelInstallError::Disk { path: folder.to_owned(), error };
    let mut staging = StagingFolder::create(folder).map_err(failed)?;
    for (part, file, bytes) in small_files {
        staging.store(part, file, bytes.as_slice())?;
    }
    // `rest` stays open: its lock keeps a second download from discarding the received bytes.
    let bytes = staging.store(main, weights::FILE, head.as_slice().chain(&mut rest))?;
    let mut companion_bytes = BTreeMap::new();
    for part in companions {
        let source = open(part, weights::FILE).map_err(BrokeOff)?;
        let bytes = staging.store(part, weights::FILE, source)?;
        companion_bytes.insert(part.path(weights::FILE), bytes);
    }
    let pinned = pinned_with(&staging.checksums);
    // Pinned files are known to load, and a node may lack the memory for a second model.
    if pinned.is_none() {
        parts.iter().try_for_each(|part| staging.load(part))?;
    }

    let at = lock.installed_at();
    let mut checksums = staging.checksums.clone();
    let sha256 = checksums.remove(weights::FILE).expect("invariant: the weights were stored");
    let installed = InstalledContentModel {
        name: pinned.map_or(main.origin.name.as_str(), |pinned| pinned.main.name).to_owned(),
        // A new name each time, so that installing again repairs a damaged copy.
        folder: format!("{sha256:.16}-{}", at.0),
        sha256,
        bytes,
        from: main.origin.from.clone(),
        at,
        checksums,
        companion_bytes,
    };
    staging.commit(folder, &installed.folder, &installed, weights::FILE).map_err(failed)?;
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
    let companions = installed.companion_bytes.iter().map(|(file, bytes)| (file.as_str(), *bytes));
    for (file, expected) in [(weights::FILE, installed.bytes)].into_iter().chain(companions) {
        let path = installed.path(folder).join(file);
        let bytes = std::fs::metadata(&path)
            .map_err(|error| crate::entailment::missing(&path, &error))?
            .len();
        if bytes != expected {
            let subject = if file == weights::FILE { "it" } else { file };
            let why = format!("{subject} has {bytes} bytes, expected {expected}");
            return Err(ModelError::Damaged { file: weights::FILE, why });
        }
    }
    Ok(Some(installed))
}

impl InstalledContentModel {
    /// The folder with its files and companions.
    pub fn path(&self, folder: &Path) -> PathBuf {
        folder.join(&self.folder)
    }

    pub(super) fn missing_file(&self, folder: &Path) -> Option<PathBuf> {
        let own = FILES.map(|file| self.path(folder).join(file));
        let others = self.checksums.keys().map(|file| self.path(folder).join(file));
        own.into_iter().chain(others).find(|path| !path.exists())
    }
}

/// The pinned model that consists of exactly these files.
fn pinned_with(checksums: &BTreeMap<String, String>) -> Option<&'static PinnedModel> {
    PinnedModel::all(ModelKind::Content).iter().find(|pinned| {
        let parts = pinned.parts("");
        let files = parts.iter().flat_map(|part| {
            part.origin.checksums.iter().map(|(file, sum)| (part.path(file), sum.clone()))
        });
        files.collect::<BTreeMap<_, _>>() == *checksums
    })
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
