//! The operations on an installed model of any kind. All of them block.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use greenroom_config::models::{
    Companion, Installation, ModelKind, ModelOrigin, ModelPart, ModelParts, OpenFile, Stamp,
    VOICE_WEIGHTS, WEIGHTS,
};

use super::content::{self, InstalledContentModel};
use super::error::{InstallError, ModelInstallError};
use super::load_guard::LoadGuard;
use super::lock::read_stamp;
use super::speech::{self, InstalledSpeechModel};
use super::staging::StagingFolder;
use super::voice;

/// The models in one data directory.
#[derive(Clone)]
pub struct ModelInstaller {
    data_dir: PathBuf,
}

impl ModelInstaller {
    /// Does not touch the disk.
    pub fn new(data_dir: &Path) -> ModelInstaller {
        ModelInstaller { data_dir: data_dir.to_owned() }
    }

    /// The installed model with its file or folder, or why it cannot be used.
    pub fn current(&self, kind: ModelKind) -> Result<Option<(Installation, PathBuf)>, String> {
        let folder = self.folder(kind);
        Ok(match kind {
            ModelKind::Content => content::current(&folder)
                .map_err(|why| why.to_string())?
                .map(|model| describe_content(model, &folder)),
            ModelKind::Speech => speech::current(&folder)
                .map_err(|why| why.to_string())?
                .map(|model| describe_speech(model, &folder)),
            ModelKind::Voice => voice::current(&folder)?.map(|model| model.describe(&folder)),
        })
    }

    /// Why a model that [`Self::current`] returns does not load, as far as that is known.
    pub fn load_problem(&self, kind: ModelKind) -> Option<String> {
        let folder = self.folder(kind);
        match kind {
            ModelKind::Content => {
                let model = content::current(&folder).ok()??;
                let missing = model.missing_file(&folder);
                missing
                    .map(|path| format!("{} is missing", path.display()))
                    .or_else(|| LoadGuard::content(&folder, &model).problem())
                    .or_else(|| LoadGuard::encoder(&folder, &model).problem())
                    .or_else(|| LoadGuard::outlines(&folder, &model).problem())
            }
            ModelKind::Speech => {
                LoadGuard::speech(&folder, &speech::current(&folder).ok()??).problem()
            }
            ModelKind::Voice => {
                LoadGuard::voice(&folder, &voice::current(&folder).ok()??).problem()
            }
        }
    }

    /// The stamp of the installed model, even if that is damaged.
    pub fn stamp(&self, kind: ModelKind) -> Option<Stamp> {
        read_stamp(&self.folder(kind))
    }

    /// Opens a file of the installed model, if that still has this stamp.
    pub fn open(&self, kind: ModelKind, stamp: &Stamp, file: &str) -> io::Result<File> {
        match self.current(kind).map_err(io::Error::other)? {
            Some((model, path)) if model.stamp == *stamp => match kind {
                ModelKind::Speech => File::open(path),
                ModelKind::Content
                    if content::FILES.contains(&file) || model.checksums.contains_key(file) =>
                {
                    File::open(path.join(file))
                }
                ModelKind::Voice if voice::FILES.contains(&file) => File::open(path.join(file)),
                ModelKind::Content | ModelKind::Voice => {
                    Err(io::Error::other("a model has no such file"))
                }
            },
            _ => Err(io::Error::other("the model was replaced or removed")),
        }
    }

    /// Installs a model from its publisher's files. Returns it with its file or folder.
    pub fn install<R: Read>(
        &self,
        kind: ModelKind,
        parts: &ModelParts,
        mut open: impl FnMut(&ModelOrigin, &'static str) -> io::Result<R>,
    ) -> Result<(Installation, PathBuf), InstallError> {
        let folder = self.folder(kind);
        Ok(match kind {
            ModelKind::Content => {
                let open = |part: &ModelPart, file| open(&part.origin, file);
                describe_content(content::install_parts(&folder, parts, None, open)?, &folder)
            }
            ModelKind::Speech => {
                let origin = &parts.main.origin;
                let open = |file| open(origin, file);
                describe_speech(speech::install_published(&folder, origin, open)?, &folder)
            }
            ModelKind::Voice => {
                let open = |file| open(&parts.main.origin, file);
                voice::install(&folder, &parts.main, None, open)?.describe(&folder)
            }
        })
    }

    /// Installs a copy of another node's model.
    pub fn install_copy(
        &self,
        kind: ModelKind,
        original: &Installation,
        open: OpenFile<'_>,
    ) -> Result<(), InstallError> {
        let Installation { stamp, from, .. } = original;
        let folder = self.folder(kind);
        match kind {
            ModelKind::Content => {
                let open = |part: &ModelPart, file| open(&part.path(file));
                content::install_parts(&folder, &parts_of(original), Some(stamp), open)?;
            }
            ModelKind::Speech => {
                let source = open(WEIGHTS).map_err(ModelInstallError::BrokeOff)?;
                speech::install_copy(&folder, source, stamp, from)?;
            }
            ModelKind::Voice => {
                voice::install(&folder, &voice_of(original), Some(stamp), open)?;
            }
        }
        Ok(())
    }

    /// Frees the space of installations that were killed.
    pub fn remove_abandoned(&self) {
        for kind in [ModelKind::Content, ModelKind::Voice] {
            StagingFolder::remove_abandoned(&self.folder(kind));
        }
    }

    /// The folder for one kind of model.
    pub fn folder(&self, kind: ModelKind) -> PathBuf {
        match kind {
            ModelKind::Content => content::folder(&self.data_dir),
            ModelKind::Speech => speech::folder(&self.data_dir),
            ModelKind::Voice => voice::folder(&self.data_dir),
        }
    }
}

/// The parts of another node's content model, with the checksums that a copy must have.
fn parts_of(original: &Installation) -> ModelParts {
    let part = |companion| {
        let (name, from) = (original.name.clone(), original.from.clone());
        let origin = ModelOrigin { name, from, checksums: Vec::new() };
        let mut part = ModelPart { companion, origin };
        let known = |file| Some((file, original.sha256_of(&part.path(file))?.to_owned()));
        part.origin.checksums = content::FILES.into_iter().filter_map(known).collect();
        part
    };
    let companions = Companion::ALL.iter().map(|companion| part(Some(*companion)));
    let companions = companions.filter(|part| !part.origin.checksums.is_empty()).collect();
    ModelParts { main: part(None), companions }
}

/// Another node's voice, with the checksums that a copy must have.
fn voice_of(original: &Installation) -> ModelPart {
    let known = |file| Some((file, original.checksums.get(file)?.clone()));
    let mut checksums: Vec<_> = voice::FILES.into_iter().filter_map(known).collect();
    checksums.push((VOICE_WEIGHTS, original.stamp.sha256.clone()));

    let (name, from) = (original.name.clone(), original.from.clone());
    ModelPart { companion: None, origin: ModelOrigin { name, from, checksums } }
}

fn describe_content(model: InstalledContentModel, folder: &Path) -> (Installation, PathBuf) {
    let path = model.path(folder);
    let bytes = model.bytes + model.companion_bytes.values().sum::<u64>();
    let InstalledContentModel { name, sha256, from, at, checksums, .. } = model;
    (Installation { name, stamp: Stamp { at, sha256 }, bytes, from, checksums }, path)
}

fn describe_speech(model: InstalledSpeechModel, folder: &Path) -> (Installation, PathBuf) {
    let path = model.path(folder);
    let InstalledSpeechModel { name, sha256, bytes, from, at, .. } = model;
    let checksums = BTreeMap::new();
    (Installation { name, stamp: Stamp { at, sha256 }, bytes, from, checksums }, path)
}
