//! Receives and verifies the files of a content model or a voice, in a folder beside the installed one.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use greenroom_config::models::{Companion, ModelPart};
use serde::Serialize;

use super::disk;
use super::error::ModelInstallError;
use crate::embedding::SentenceEncoder;
use crate::entailment::{EntailmentModel, ModelError};

/// A folder that is removed unless it was renamed. Its user holds the installation lock.
pub(super) struct StagingFolder {
    path: PathBuf,
    /// The SHA-256 of each stored file, by its path in the folder.
    pub(super) checksums: BTreeMap<String, String>,
}

const NAME: &str = "staging";

impl StagingFolder {
    pub(super) fn create(folder: &Path) -> io::Result<StagingFolder> {
        let path = folder.join(NAME);
        // An installation that was killed leaves one behind.
        let _ = std::fs::remove_dir_all(&path);
        disk::create_folder(&path)?;
        Ok(StagingFolder { path, checksums: BTreeMap::new() })
    }

    /// Frees the space of an installation that was killed, unless another one is running.
    pub(super) fn remove_abandoned(folder: &Path) {
        if folder.join(NAME).exists()
            && let Ok(_lock) = disk::lock_file(folder)
        {
            let _ = std::fs::remove_dir_all(folder.join(NAME));
        }
    }

    /// Stores and verifies one file, and returns its size.
    pub(super) fn store(
        &mut self,
        part: &ModelPart,
        file: &str,
        source: impl Read,
    ) -> Result<u64, ModelInstallError> {
        let folder = self.folder_of(part);
        let failed = |error| ModelInstallError::Disk { path: folder.clone(), error };
        disk::create_folder(&folder).map_err(failed)?;
        let (bytes, found) = disk::receive(source, &folder.join(file), &folder)?;
        disk::verify(part.origin.sha256_of(file), &found)?;
        disk::sync_folder(&folder).map_err(failed)?;
        self.checksums.insert(part.path(file), found);
        Ok(bytes)
    }

    /// The folder with the stored files.
    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Loads one part of a content model to check that it is usable.
    pub(super) fn load(&self, part: &ModelPart) -> Result<(), ModelError> {
        let loaded = match part.companion {
            Some(Companion::Encoder) => SentenceEncoder::open(&self.folder_of(part)).map(drop),
            None | Some(Companion::Contradiction) => {
                EntailmentModel::open(&self.folder_of(part)).map(drop)
            }
        };
        // Every part has files of the same names.
        loaded.map_err(|error| match error {
            ModelError::Damaged { file, why } if part.companion.is_some() => {
                ModelError::Damaged { file, why: format!("{why} (in {})", part.path("")) }
            }
            error => error,
        })
    }

    /// Gives the folder its final name in `folder`, writes the manifest that names it, and removes
    /// the earlier models, which are the other folders with a file named `weights`.
    pub(super) fn commit(
        self,
        folder: &Path,
        name: &str,
        manifest: &impl Serialize,
        weights: &str,
    ) -> io::Result<()> {
        let kept = folder.join(name);
        // A copy keeps its name, and an attempt that was killed may have left that folder behind.
        let _ = std::fs::remove_dir_all(&kept);
        disk::sync_folder(&self.path)?;
        std::fs::rename(&self.path, &kept)?;
        disk::sync_folder(folder)?;
        disk::write_manifest(folder, manifest)?;

        // A process that has an earlier model loaded keeps its open file.
        for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
            let path = entry.path();
            if path.join(weights).exists()
                && path != kept
                && let Err(error) = std::fs::remove_dir_all(&path)
            {
                tracing::warn!(path = %path.display(), %error, "an old model was not removed");
            }
        }
        Ok(())
    }

    fn folder_of(&self, part: &ModelPart) -> PathBuf {
        self.path.join(part.path(""))
    }
}

impl Drop for StagingFolder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.path);
    }
}
