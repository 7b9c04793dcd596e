//! Locates and reads a model's published files on Hugging Face, at a URL or in a folder.

mod errors;
mod progress;

use std::cell::RefCell;
use std::io;
use std::path::{Path, PathBuf};

pub(super) use errors::refusal;
use greenroom_config::models::{HUB, ModelKind, ModelOrigin, ModelParts, PinnedModel, hub};
use greenroom_inference::models::{ModelInstaller, SHARD_INDEX, parse_sha256};
use greenroom_services::models::fetcher::{FetchOptions, ModelFetcher};
use progress::ProgressPrinter;

use crate::exit::CliError;
use crate::output;

/// A parsed SOURCE argument.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct ModelSource {
    parts: ModelParts,
    kind: SourceKind,
}

#[derive(Debug, PartialEq, Eq)]
enum SourceKind {
    Pinned(&'static PinnedModel),
    /// Any other model on the hub.
    Hub,
    /// A folder, on this machine or at a URL.
    Folder,
}

impl ModelSource {
    /// `None` for a single file or URL that is not one of a publisher's files.
    pub(super) fn parse(
        text: &str,
        kind: ModelKind,
        sha256: Option<&str>,
    ) -> Result<Option<ModelSource>, CliError> {
        let Some(mut source) = ModelSource::locate(text, kind, &hub()) else {
            return Ok(None);
        };
        let expected = sha256.map(parse_sha256).transpose().map_err(refusal)?;
        source.parts.main.origin.checksums.extend(expected.map(|sum| (kind.weights(), sum)));
        Ok(Some(source))
    }

    fn locate(text: &str, kind: ModelKind, hub: &str) -> Option<ModelSource> {
        let in_folder = |name: &str, from: &str| {
            let (name, from) = (name.to_owned(), from.to_owned());
            let parts = ModelParts::single(ModelOrigin { name, from, ..ModelOrigin::default() });
            Some(ModelSource { parts, kind: SourceKind::Folder })
        };
        let is_part = |file: &str| {
            file == SHARD_INDEX || kind.recommended().files.iter().any(|(name, _)| *name == file)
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
        let is_named = |model: &&PinnedModel| name == model.main.name || text == model.size;
        if let Some(model) = PinnedModel::all(kind).iter().find(is_named)
            && revision.is_none()
        {
            return Some(ModelSource { parts: model.parts(hub), kind: SourceKind::Pinned(model) });
        }
        // Voices share one repository, so its name does not identify any but the pinned one.
        if is_hub_name(name) && kind != ModelKind::Voice {
            let origin = ModelOrigin::on_hub(hub, name, revision.unwrap_or("main"));
            return Some(ModelSource { parts: ModelParts::single(origin), kind: SourceKind::Hub });
        }
        let url = text.split('?').next().filter(|url| url.contains("://"))?;
        let (folder, _) =
            url.rsplit_once('/').filter(|(_, file)| file.is_empty() || is_part(file))?;
        let repository = folder.split("/resolve/").next()?;
        in_folder(repository.rsplit('/').next()?, folder)
    }

    /// Prints the sizes and licences, as far as they are known before the download.
    pub(super) fn announce(&self) {
        match self.kind {
            SourceKind::Pinned(pinned) => {
                for model in pinned.models() {
                    let size = output::size(model.bytes);
                    output::note(&format!("{}: {size}, licence: {}", model.name, model.licence));
                }
            }
            SourceKind::Hub => {
                let name = &self.origin().name;
                output::note(&format!("{name}: see {HUB}/{name} for its licence"));
            }
            SourceKind::Folder => {}
        }
    }

    /// Where the main model's files are.
    pub(super) fn origin(&self) -> &ModelOrigin {
        &self.parts.main.origin
    }

    pub(super) fn pinned(&self) -> Option<&'static PinnedModel> {
        match self.kind {
            SourceKind::Pinned(pinned) => Some(pinned),
            SourceKind::Hub | SourceKind::Folder => None,
        }
    }

    /// The parts to install. A pinned model is refused unless all of it fits on the disk.
    pub(super) fn into_parts(
        mut self,
        kind: ModelKind,
        installer: &ModelInstaller,
        fetcher: &ModelFetcher<'_>,
    ) -> io::Result<ModelParts> {
        match self.kind {
            SourceKind::Pinned(pinned) => fetcher.prepare(installer, pinned)?,
            SourceKind::Folder if kind == ModelKind::Content => {
                self.parts.companions = fetcher.companions(self.origin())?;
            }
            SourceKind::Hub | SourceKind::Folder => {}
        }
        Ok(self.parts)
    }
}

/// Runs an installation on a blocking thread, with progress on stderr.
pub(super) async fn run_install<T: Send + 'static>(
    kind: ModelKind,
    data_dir: &Path,
    ca_file: Option<PathBuf>,
    total_bytes: Option<u64>,
    install: impl FnOnce(&ModelFetcher<'_>) -> Result<T, CliError> + Send + 'static,
) -> Result<T, CliError> {
    let folder = ModelInstaller::new(data_dir).folder(kind);
    let work = move || {
        let printer = RefCell::new(ProgressPrinter::new(total_bytes));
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
    use greenroom_config::models::{PARAKEET, SPEECH};

    use super::*;

    #[test]
    fn names_pages_and_urls_lead_to_the_folder_with_the_files() {
        let pinned = format!("http://hub/openai/whisper-base/resolve/{}", SPEECH.revision);
        let parakeet = PARAKEET.origin("http://hub").from;
        for (text, expected, checksums) in [
            ("openai/whisper-base", Some(pinned.as_str()), 3),
            ("https://huggingface.co/openai/whisper-base", Some(&pinned), 3),
            ("openai/whisper-base@v2", Some("http://hub/openai/whisper-base/resolve/v2"), 0),
            ("base", Some(&pinned), 3),
            ("parakeet", Some(&parakeet), 3),
            ("nvidia/parakeet-tdt-0.6b-v3", Some(&parakeet), 3),
            ("a/b", Some("http://hub/a/b/resolve/main"), 0),
            ("https://x.example/m/model.safetensors?download=true", Some("https://x.example/m"), 0),
            ("https://x.example/m/", Some("https://x.example/m"), 0),
            ("https://x.example/ggml-base.bin", None, 0),
            ("models/ggml-base.bin", None, 0),
            ("./no/such", None, 0),
            ("Cargo.toml", None, 0),
        ] {
            let origin = ModelSource::locate(text, ModelKind::Speech, "http://hub")
                .map(|source| source.parts.main.origin);
            assert_eq!(origin.as_ref().map(|origin| origin.from.as_str()), expected, "{text}");
            assert_eq!(origin.map_or(0, |origin| origin.checksums.len()), checksums, "{text}");
        }
    }
}
