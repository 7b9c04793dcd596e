//! Opens a model's files for the installer, from a folder or a URL. Everything here blocks.
//!
//! **Invariant:** weights whose size is known are refused before they are read if they exceed the
//! limit or the free disk space.

use std::cell::{Cell, RefCell};
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

use bytes::Bytes;
use greenroom_clients::http::{Download, DownloadError};
use greenroom_config::models::{
    Companion, ModelOrigin, ModelPart, PinnedModel, VOICE_WEIGHTS, WEIGHTS, read_json,
};
use greenroom_inference::models::{
    ChunkReader, MODEL_BYTES_MAX, ModelInstallError, ModelInstaller, PartialDownload, SHARD_INDEX,
    ShardIndex, has_space,
};
use sha2::{Digest, Sha256};
use tokio::runtime::Handle;

use super::installed_files::InstalledFiles;
use crate::app::App;

/// How one installation gets its files.
pub struct FetchOptions<'a> {
    /// The model's folder in the data directory, which also holds partial downloads.
    pub folder: PathBuf,
    /// CA certificates to trust instead of the system's.
    pub ca_file: Option<&'a Path>,
    /// The size limit of each download.
    pub bytes_max: u64,
    /// The node whose shutdown cancels the download.
    pub node: Option<&'a App>,
    /// Receives the progress.
    pub on_progress: &'a dyn Fn(FetchProgress<'_>),
    /// Called before a failed request is repeated.
    pub on_retry: fn(&DownloadError),
}

/// A step of a download.
pub enum FetchProgress<'a> {
    /// The server has responded.
    Started {
        /// The file.
        url: &'a str,
        /// Its size, if the server declared it.
        bytes: Option<u64>,
        /// How much of it is already on disk.
        kept: u64,
    },
    /// This many more bytes have arrived, or were found in the installed model.
    Received(u64),
}

/// Why a file could not be provided.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs, reason = "the messages describe the variants")]
pub enum FetchError {
    #[error("{error}")]
    Download { url: String, error: DownloadError },
    #[error("cannot read {path}: {error}")]
    Unreadable { path: String, error: io::Error },
    #[error("{0} is a web page, not a model")]
    WebPage(String),
    #[error("the weights have {0} bytes, which exceeds the limit")]
    TooLarge(u64),
    #[error(
        "the disk of {folder} cannot spare {} MB for the model; free some space, or install a \
         smaller model",
        bytes.div_ceil(1_000_000)
    )]
    NoRoom { folder: PathBuf, bytes: u64 },
    #[error("{SHARD_INDEX} cannot be used: {0}")]
    Shards(io::Error),
    #[error(transparent)]
    Install(#[from] ModelInstallError),
}

/// Provides the files of one installation.
pub struct ModelFetcher<'a> {
    options: FetchOptions<'a>,
    /// The installer sees only an `io::Error`, which does not say what to do next.
    failure: RefCell<Option<FetchError>>,
    /// The partial downloads that were opened.
    partials: RefCell<Vec<PathBuf>>,
    /// The space for the weights that are still to be opened. Partial downloads must leave it free.
    reserved_bytes: Cell<u64>,
    installed: RefCell<InstalledFiles>,
}

/// A remote file: first the bytes that are on disk, then the rest.
struct RemoteFile {
    url: String,
    download: Download,
    partial: Option<PartialDownload>,
    position: u64,
    hash: Sha256,
}

impl<'a> ModelFetcher<'a> {
    /// Runs an installation. A failure comes with its cause, if that was in fetching. Partial
    /// downloads are kept only if another attempt can complete them.
    pub fn run<T, E>(
        options: FetchOptions<'a>,
        install: impl FnOnce(&ModelFetcher<'a>) -> Result<T, E>,
    ) -> Result<T, (E, Option<FetchError>)> {
        let fetcher = ModelFetcher {
            options,
            failure: RefCell::default(),
            partials: RefCell::default(),
            reserved_bytes: Cell::new(0),
            installed: RefCell::default(),
        };
        let result = install(&fetcher);
        let failure = fetcher.failure.take();
        if !matches!(&failure, Some(FetchError::Download { error, .. }) if error.is_temporary()) {
            let opened = fetcher.partials.take();
            let select = |path: &Path| result.is_ok() || opened.iter().any(|own| own == path);
            PartialDownload::remove(&fetcher.options.folder, select);
        }
        result.map_err(|error| (error, failure))
    }

    /// Refuses a pinned model unless all of it fits on the disk. Those of its files that are
    /// already installed will not be downloaded.
    pub fn prepare(&self, installer: &ModelInstaller, model: &PinnedModel) -> io::Result<()> {
        self.installed.replace(InstalledFiles::of(installer));
        let bytes = model.bytes();
        self.reserved_bytes.set(bytes);
        let folder = self.options.folder.clone();
        if has_space(&folder, bytes) {
            return Ok(());
        }
        self.record(Err(FetchError::NoRoom { folder, bytes }))
    }

    /// Finds the companions in the subfolders of a content model's folder or URL.
    pub fn companions(&self, main: &ModelOrigin) -> io::Result<Vec<ModelPart>> {
        let mut found = Vec::new();
        for companion in Companion::ALL {
            let from = format!("{}/{}", main.from, companion.folder());
            if self.record(self.has_model(&from))? {
                let origin = ModelOrigin { from, ..ModelOrigin::default() };
                found.push(ModelPart { companion: Some(*companion), origin });
            }
        }
        Ok(found)
    }

    /// Opens one of a publisher's files. Sharded weights are returned as one file.
    pub fn open(&self, origin: &ModelOrigin, name: &str) -> io::Result<Box<dyn Read + '_>> {
        let installed = origin.sha256_of(name).and_then(|sum| self.installed.borrow().open(sum));
        if let Some((file, bytes)) = installed {
            self.reserved_bytes.set(self.reserved_bytes.get().saturating_sub(bytes));
            (self.options.on_progress)(FetchProgress::Received(bytes));
            return Ok(Box::new(file));
        }
        let location = format!("{}/{name}", origin.from);
        if name == VOICE_WEIGHTS {
            return self.open_file(&location, origin.sha256_of(name));
        }
        if name != WEIGHTS {
            return self.record(self.json(&location));
        }
        self.record(match self.weights(&location, origin.sha256_of(name)) {
            Err(missing) if missing.is_missing() => {
                match self.json(&format!("{}/{SHARD_INDEX}", origin.from)) {
                    Ok(index) => self.shards(origin.from.clone(), index),
                    Err(error) if error.is_missing() => Err(missing),
                    Err(error) => Err(error),
                }
            }
            opened => opened,
        })
    }

    /// Opens a model that is a single file. The caller verifies `sha256`.
    pub fn open_file(&self, from: &str, sha256: Option<&str>) -> io::Result<Box<dyn Read + '_>> {
        self.record(self.weights(from, sha256))
    }

    fn has_model(&self, from: &str) -> Result<bool, FetchError> {
        if !from.contains("://") {
            return Ok(Path::new(from).is_dir());
        }
        // Servers report a missing file with various statuses, or with a web page.
        match self.request(&format!("{from}/config.json"), 0) {
            Err(FetchError::Download { error, .. }) if !error.is_temporary() => Ok(false),
            response => Ok(!response?.is_html()),
        }
    }

    fn json(&self, location: &str) -> Result<Box<dyn Read + '_>, FetchError> {
        if location.contains("://") {
            Ok(self.reader(location, self.request(location, 0)?, None))
        } else {
            Ok(Box::new(open_local(location)?.0))
        }
    }

    fn shards(&self, from: String, index: impl Read) -> Result<Box<dyn Read + '_>, FetchError> {
        let index = read_json(index).and_then(|json| ShardIndex::parse(&json));
        let index = index.map_err(FetchError::Shards)?;
        self.check_size(index.declared_bytes().unwrap_or(0))?;
        let merged = index.merge(move |name| self.open_file(&format!("{from}/{name}"), None));
        let merged = merged.map_err(FetchError::Shards)?;
        self.check_size(merged.file_bytes())?;
        Ok(Box::new(merged))
    }

    fn weights(&self, from: &str, sha256: Option<&str>) -> Result<Box<dyn Read + '_>, FetchError> {
        if !from.contains("://") {
            let (file, bytes) = open_local(from)?;
            self.check_size(bytes)?;
            return Ok(Box::new(file));
        }
        let mut partial = PartialDownload::open(&self.options.folder, from)?;
        self.partials.borrow_mut().push(partial.path().to_owned());
        let (download, is_resumable) = self.resume(from, sha256, &mut partial)?;
        if download.is_html() && !from.ends_with(".safetensors") {
            return Err(FetchError::WebPage(from.to_owned()));
        }
        let bytes = download.length().unwrap_or(0);
        self.check_size(bytes)?;
        let later = self.reserved_bytes.get().saturating_sub(bytes);
        self.reserved_bytes.set(later);
        // On a disk with space for only one copy, the model is installed without keeping its bytes.
        let keeps = partial.bytes() > 0 || has_space(&self.options.folder, 2 * bytes + later);
        Ok(self.reader(from, download, (is_resumable && keeps).then_some(partial)))
    }

    /// Requests the rest of a partial download, or the whole file if that has changed. Also returns
    /// whether a later attempt could detect a change.
    fn resume(
        &self,
        url: &str,
        sha256: Option<&str>,
        partial: &mut PartialDownload,
    ) -> Result<(Download, bool), FetchError> {
        let version = |download: &Download| {
            let validator = download.sha256().or(sha256).or(download.validator())?;
            Some(format!("{validator} {}", download.length()?))
        };
        if partial.bytes() > 0 {
            match self.request(url, partial.bytes()) {
                Ok(rest) if version(&rest).is_some_and(|now| partial.has_version(&now)) => {
                    return Ok((rest, true));
                }
                Ok(_) | Err(FetchError::Download { error: DownloadError::Changed, .. }) => {}
                Err(error) => return Err(error),
            }
        }
        let download = self.request(url, 0)?;
        let version = version(&download);
        partial.reset(version.as_deref().unwrap_or_default())?;
        Ok((download, version.is_some()))
    }

    fn check_size(&self, bytes: u64) -> Result<(), FetchError> {
        if bytes > MODEL_BYTES_MAX {
            return Err(FetchError::TooLarge(bytes));
        }
        if !has_space(&self.options.folder, bytes) {
            return Err(ModelInstallError::NoRoom(self.options.folder.clone()).into());
        }
        Ok(())
    }

    fn request(&self, url: &str, offset: u64) -> Result<Download, FetchError> {
        let FetchOptions { ca_file, bytes_max, on_retry, .. } = self.options;
        self.wait(url, Download::open(url, ca_file, offset, bytes_max, on_retry))
    }

    fn reader(
        &self,
        url: &str,
        download: Download,
        partial: Option<PartialDownload>,
    ) -> Box<dyn Read + '_> {
        let kept = partial.as_ref().map_or(0, PartialDownload::bytes);
        (self.options.on_progress)(FetchProgress::Started { url, bytes: download.length(), kept });
        let mut file =
            RemoteFile { url: url.to_owned(), download, partial, position: 0, hash: Sha256::new() };
        Box::new(ChunkReader::new(move || self.record(self.next_chunk(&mut file))))
    }

    fn next_chunk(&self, file: &mut RemoteFile) -> Result<Option<Bytes>, FetchError> {
        let chunk = match &mut file.partial {
            Some(partial) if file.position < partial.bytes() => partial.read(file.position)?.into(),
            partial => {
                let Some(chunk) = self.wait(&file.url, file.download.chunk())? else {
                    return file.verify().map(|()| None);
                };
                if let Some(partial) = partial {
                    partial.append(&chunk)?;
                }
                (self.options.on_progress)(FetchProgress::Received(chunk.len() as u64));
                chunk
            }
        };
        file.position += chunk.len() as u64;
        file.hash.update(&chunk);
        // A reader that knows the length never asks for the end of the file.
        if Some(file.position) == file.download.length() {
            file.verify()?;
        }
        Ok(Some(chunk))
    }

    fn wait<T>(
        &self,
        url: &str,
        step: impl Future<Output = Result<T, DownloadError>>,
    ) -> Result<T, FetchError> {
        let done = Handle::current().block_on(async {
            let Some(node) = self.options.node else { return step.await };
            tokio::select! {
                biased;
                () = node.stopping() => {
                    Err(DownloadError::Interrupted("the node is stopping".to_owned()))
                }
                done = step => done,
            }
        });
        done.map_err(|error| FetchError::Download { url: url.to_owned(), error })
    }

    /// Keeps the first failure, which caused any later ones.
    fn record<T>(&self, result: Result<T, FetchError>) -> io::Result<T> {
        result.map_err(|error| {
            let plain = io::Error::other(error.to_string());
            self.failure.borrow_mut().get_or_insert(error);
            plain
        })
    }
}

impl RemoteFile {
    /// Compares the whole file with the checksum that the hub published, if it did.
    fn verify(&self) -> Result<(), FetchError> {
        let Some(expected) = self.download.sha256() else { return Ok(()) };
        let digest = self.hash.clone().finalize();
        let found: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
        if found == expected {
            return Ok(());
        }
        Err(ModelInstallError::OtherSum { expected: expected.to_owned(), found }.into())
    }
}

impl FetchError {
    /// Object stores report a missing file with 403.
    fn is_missing(&self) -> bool {
        match self {
            FetchError::Download { error, .. } => {
                matches!(error, DownloadError::NoSuchFile | DownloadError::Status(403 | 404))
            }
            FetchError::Unreadable { error, .. } => error.kind() == ErrorKind::NotFound,
            _ => false,
        }
    }
}

/// A local file with its size.
fn open_local(path: &str) -> Result<(File, u64), FetchError> {
    let unreadable = |error| FetchError::Unreadable { path: path.to_owned(), error };
    let file = File::open(path).map_err(unreadable)?;
    let bytes = file.metadata().map_err(unreadable)?.len();
    Ok((file, bytes))
}
