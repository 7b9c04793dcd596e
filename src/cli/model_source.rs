//! Locates and reads a model's published files on Hugging Face, at a URL or in a folder.

use std::cell::RefCell;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use greenroom_config::models::{HUB, ModelOrigin, RecommendedModel, WEIGHTS, hub};
use greenroom_inference::models::{ChunkReader, ModelInstallError, parse_sha256};
use tokio::runtime::Handle;

use crate::client::fetch;
use crate::exit::CliError;
use crate::output;

/// A parsed SOURCE argument.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct ModelSource {
    origin: ModelOrigin,
    /// Size and licence, as far as they are known before the download.
    about: Option<String>,
}

/// Opens one of a model's files by name.
pub(super) type OpenModelFile<'a> = &'a mut dyn FnMut(&'static str) -> io::Result<Box<dyn Read>>;

/// Reports download progress periodically.
struct DownloadProgress {
    bytes: Option<u64>,
    done: u64,
    reported: u64,
}

/// The last error of a transfer. It names the URL and the next step, which an `io::Error` cannot.
pub(super) type TransferFailure = Rc<RefCell<Option<CliError>>>;

/// The reporting interval when the file's length is unknown.
const STEP_BYTES: u64 = 50_000_000;

impl ModelSource {
    /// `None` for a single file or URL that is not one of a publisher's files.
    pub(super) fn parse(
        text: &str,
        recommended: &RecommendedModel,
        sha256: Option<&str>,
    ) -> Result<Option<ModelSource>, CliError> {
        let Some(mut source) = ModelSource::locate(text, recommended, &hub()) else {
            return Ok(None);
        };
        let expected = sha256.map(parse_sha256).transpose().map_err(refusal)?;
        source.origin.checksums.extend(expected.map(|sum| (WEIGHTS, sum)));
        Ok(Some(source))
    }

    fn locate(text: &str, recommended: &RecommendedModel, hub: &str) -> Option<ModelSource> {
        let in_folder = |name: &str, from: &str| {
            let (name, from) = (name.to_owned(), from.to_owned());
            Some(ModelSource {
                origin: ModelOrigin { name, from, ..ModelOrigin::default() },
                about: None,
            })
        };
        let is_part = |file: &str| recommended.files.iter().any(|(name, _)| *name == file);
        if let Ok(path) = Path::new(text).canonicalize() {
            let folder = match path.is_dir() {
                true => path,
                // Files in the Hugging Face cache are symbolic links, so do not resolve them.
                false if is_part(Path::new(text).file_name()?.to_str()?) => {
                    std::path::absolute(text).ok()?.parent()?.to_owned()
                }
                false => return None,
            };
            let name = folder.file_name().unwrap_or_default().to_string_lossy();
            return in_folder(&name, folder.to_str()?);
        }
        let page = text.strip_prefix(HUB).and_then(|rest| rest.strip_prefix('/')).unwrap_or(text);
        let (name, revision) = page.split_once('@').map_or((page, None), |(a, b)| (a, Some(b)));
        let name = name.trim_end_matches('/');
        if name == recommended.name && revision.is_none() {
            let (size, licence) = (output::size(recommended.bytes), recommended.licence);
            let about = Some(format!("{name}: {size}, licence: {licence}"));
            return Some(ModelSource { origin: recommended.origin(hub), about });
        }
        if is_hub_name(name) {
            let about = Some(format!("{name}: see {HUB}/{name} for its licence"));
            let origin = ModelOrigin::on_hub(hub, name, revision.unwrap_or("main"));
            return Some(ModelSource { origin, about });
        }
        let url = text.split('?').next().filter(|url| url.contains("://"))?;
        let (folder, _) =
            url.rsplit_once('/').filter(|(_, file)| file.is_empty() || is_part(file))?;
        let repository = folder.split("/resolve/").next()?;
        in_folder(repository.rsplit('/').next()?, folder)
    }

    /// Runs an installation on a blocking thread, with progress on stderr.
    pub(super) async fn install<T: Send + 'static>(
        self,
        trusted: Option<PathBuf>,
        install: impl FnOnce(&ModelOrigin, OpenModelFile) -> Result<T, CliError> + Send + 'static,
    ) -> Result<T, CliError> {
        if let Some(about) = &self.about {
            output::note(about);
        }
        let work = move || {
            let failure = TransferFailure::default();
            let mut open = |file| {
                let opened = self.open(file, trusted.as_deref(), &failure);
                opened.map_err(|error| fail(&failure, error))
            };
            install(&self.origin, &mut open).map_err(|error| failure.take().unwrap_or(error))
        };
        let done = tokio::task::spawn_blocking(work).await;
        done.map_err(|error| CliError::fault("the model was not installed").why(error.to_string()))?
    }

    fn open(
        &self,
        name: &str,
        trusted: Option<&Path>,
        failure: &TransferFailure,
    ) -> Result<Box<dyn Read>, CliError> {
        let location = format!("{}/{name}", self.origin.from);
        if !location.contains("://") {
            let file = File::open(&location).map_err(|error| {
                CliError::refused(format!("cannot read {location}"))
                    .why(error.to_string())
                    .next("pass a folder with config.json, tokenizer.json and model.safetensors")
            })?;
            return Ok(Box::new(file));
        }
        let file = Handle::current().block_on(fetch::open(&location, trusted))?;
        Ok(Box::new(download(file, &location, name == WEIGHTS, failure.clone())))
    }
}

/// Reads a download from a blocking thread, with progress on stderr if `is_large`.
pub(super) fn download(
    mut file: fetch::RemoteFile,
    url: &str,
    is_large: bool,
    failure: TransferFailure,
) -> impl Read + use<> {
    let size = file.bytes.map_or_else(|| "of unknown size".to_owned(), output::size);
    output::note(&format!("fetching {url} ({size})"));
    let mut progress = is_large.then(|| DownloadProgress::new(file.bytes));
    ChunkReader::new(move || {
        let chunk = Handle::current().block_on(file.piece());
        let Some(chunk) = chunk.map_err(|error| fail(&failure, error))? else {
            return Ok(None);
        };
        if let Some(line) = progress.as_mut().and_then(|p| p.add(chunk.len() as u64)) {
            output::note(&line);
        }
        Ok(Some(chunk))
    })
}

impl DownloadProgress {
    fn new(bytes: Option<u64>) -> DownloadProgress {
        DownloadProgress { bytes, done: 0, reported: 0 }
    }

    fn add(&mut self, bytes: u64) -> Option<String> {
        self.done += bytes;
        let step = self.bytes.map_or(STEP_BYTES, |all| all.div_ceil(10).max(1));
        if self.done / step == self.reported {
            return None;
        }
        self.reported = self.done / step;
        Some(match self.bytes {
            Some(all) => format!("  {} of {}", output::size(self.done), output::size(all)),
            None => format!("  {}", output::size(self.done)),
        })
    }
}

/// The error and exit code for a failed installation.
pub(super) fn refusal(why: ModelInstallError) -> CliError {
    let what = "the model was not installed, and nothing else has changed";
    let error = match why {
        ModelInstallError::BadSum(_) => CliError::usage(what),
        ModelInstallError::BrokeOff(_) | ModelInstallError::Busy => CliError::unavailable(what),
        _ => CliError::refused(what),
    };
    error.why(why.to_string())
}

fn fail(failure: &TransferFailure, error: CliError) -> io::Error {
    let plain = io::Error::other(error.to_string());
    failure.replace(Some(error));
    plain
}

/// Whether the text has the form `OWNER/NAME`. Mistyped paths such as `./x/y` or
/// `models/ggml-base.bin` do not, so they cause no request.
fn is_hub_name(text: &str) -> bool {
    let is_part = |part: &str| {
        part.starts_with(|c: char| c.is_ascii_alphanumeric())
            && part.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
    };
    let is_file = [".bin", ".json", ".safetensors"].iter().any(|end| text.ends_with(end));
    !is_file && text.split_once('/').is_some_and(|(owner, name)| is_part(owner) && is_part(name))
}

#[cfg(test)]
mod tests {
    use greenroom_config::models::SPEECH;

    use super::*;

    #[test]
    fn progress_prints_one_line_per_tenth() {
        let mut progress = DownloadProgress { bytes: Some(100_000_000), done: 0, reported: 0 };
        let lines: Vec<String> = (0..100).filter_map(|_| progress.add(1_000_000)).collect();
        assert_eq!((lines.len(), lines[0].as_str()), (10, "  10 MB of 100 MB"));
        let mut unknown = DownloadProgress { bytes: None, done: 0, reported: 0 };
        assert_eq!(unknown.add(1), None);
        assert_eq!(unknown.add(STEP_BYTES).as_deref(), Some("  51 MB"));
    }

    #[test]
    fn names_pages_and_urls_lead_to_the_folder_with_the_files() {
        let pinned = format!("http://hub/openai/whisper-base/resolve/{}", SPEECH.revision);
        for (text, expected, checksums) in [
            ("openai/whisper-base", Some(pinned.as_str()), 3),
            ("https://huggingface.co/openai/whisper-base", Some(&pinned), 3),
            ("openai/whisper-base@v2", Some("http://hub/openai/whisper-base/resolve/v2"), 0),
            ("a/b", Some("http://hub/a/b/resolve/main"), 0),
            ("https://x.example/m/model.safetensors?download=true", Some("https://x.example/m"), 0),
            ("https://x.example/m/", Some("https://x.example/m"), 0),
            ("https://x.example/ggml-base.bin", None, 0),
            ("models/ggml-base.bin", None, 0),
            ("./no/such", None, 0),
            ("Cargo.toml", None, 0),
        ] {
            let origin =
                ModelSource::locate(text, &SPEECH, "http://hub").map(|source| source.origin);
            assert_eq!(origin.as_ref().map(|origin| origin.from.as_str()), expected, "{text}");
            assert_eq!(origin.map_or(0, |origin| origin.checksums.len()), checksums, "{text}");
        }
    }
}
