//! Downloads a speech model that is a single file into the data directory.

use std::path::Path;

use greenroom_inference::models::speech::{self, InstalledSpeechModel};

use crate::client::fetch;
use crate::exit::CliError;
use crate::model_source::{TransferFailure, download, refusal};

pub(super) async fn install(
    url: &str,
    trusted: Option<&Path>,
    folder: &Path,
    sha256: Option<&str>,
) -> Result<InstalledSpeechModel, CliError> {
    let file = fetch::open(url, trusted).await?;
    if file.is_page {
        return Err(CliError::refused(format!("{url} is a web page, not a speech model")).next(
            "use the URL of the download button; on Hugging Face, replace `blob` with `resolve`",
        ));
    }
    let (folder, sha256, url) = (folder.to_owned(), sha256.map(str::to_owned), url.to_owned());
    let work = move || {
        let failure = TransferFailure::default();
        let source = download(file, &url, true, failure.clone());
        let installed = speech::install(&folder, source, sha256.as_deref(), &url);
        // The download's error is more specific.
        installed.map_err(|error| failure.take().unwrap_or_else(|| refusal(error)))
    };
    let done = tokio::task::spawn_blocking(work).await;
    done.map_err(|error| CliError::fault("the model was not installed").why(error.to_string()))?
}
