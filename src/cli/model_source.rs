//! Locates and reads a model's published files on Hugging Face, at a URL or in a folder.

mod errors;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

pub(super) use errors::refusal;
use greenroom_config::models::{HUB, ModelKind, ModelOrigin, RecommendedModel, WEIGHTS, hub};
use greenroom_inference::models::{ModelInstaller, SHARD_INDEX, parse_sha256};
use greenroom_services::models::fetcher::{FetchOptions, FetchProgress, ModelFetcher};

use crate::exit::CliError;
use crate::output;

/// A parsed SOURCE argument.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct ModelSource {
    origin: ModelOrigin,
    /// Size and licence, as far as they are known before the download.
    about: Option<String>,
}

/// Prints each file's URL once, and the progress of the weights.
#[derive(Default)]
struct ProgressPrinter {
    announced: BTreeSet<String>,
    weights: Option<DownloadProgress>,
}

/// Reports download progress periodically.
struct DownloadProgress {
    bytes: Option<u64>,
    done: u64,
    reported: u64,
}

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
        let is_part = |file: &str| {
            file == SHARD_INDEX || recommended.files.iter().any(|(name, _)| *name == file)
        };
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

    /// Prints the size and licence, and returns where the files are.
    pub(super) fn announce(self) -> ModelOrigin {
        if let Some(about) = &self.about {
            output::note(about);
        }
        self.origin
    }
}

/// Runs an installation on a blocking thread, with progress on stderr.
pub(super) async fn run_install<T: Send + 'static>(
    kind: ModelKind,
    data_dir: &Path,
    ca_file: Option<PathBuf>,
    install: impl FnOnce(&ModelFetcher<'_>) -> Result<T, CliError> + Send + 'static,
) -> Result<T, CliError> {
    let folder = ModelInstaller::new(data_dir).folder(kind);
    let work = move || {
        let printer = RefCell::new(ProgressPrinter::default());
        let options = FetchOptions {
            folder,
            ca_file: ca_file.as_deref(),
            // The fetcher and the installers limit the size of each kind of file.
            bytes_max: u64::MAX,
            node: None,
            on_progress: &|progress| printer.borrow_mut().print(progress),
            on_retry: |error| output::note(&format!("  {error}; retrying")),
        };
        ModelFetcher::run(options, install)
            .map_err(|(error, cause)| cause.map_or(error, |cause| errors::explain(kind, cause)))
    };
    let done = tokio::task::spawn_blocking(work).await;
    done.map_err(|error| CliError::fault("the model was not installed").why(error.to_string()))?
}

impl ProgressPrinter {
    fn print(&mut self, progress: FetchProgress<'_>) {
        match progress {
            FetchProgress::Started { url, bytes, kept } => {
                let mut progress = DownloadProgress { bytes, done: 0, reported: 0 };
                progress.add(kept);
                self.weights = (!url.ends_with(".json")).then_some(progress);
                if self.announced.insert(url.to_owned()) {
                    let size = bytes.map_or_else(|| "of unknown size".to_owned(), output::size);
                    output::note(&format!("fetching {url} ({size})"));
                    if kept > 0 {
                        output::note(&format!("  resuming after {}", output::size(kept)));
                    }
                }
            }
            FetchProgress::Received(bytes) => {
                if let Some(line) = self.weights.as_mut().and_then(|weights| weights.add(bytes)) {
                    output::note(&line);
                }
            }
        }
    }
}

impl DownloadProgress {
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
