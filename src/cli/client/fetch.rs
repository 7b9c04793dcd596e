//! Downloads a file from a URL that the operator gave. It follows redirects, as model hubs require.

use std::path::Path;

use bytes::Bytes;
use greenroom_clients::http::{Download, DownloadError};

use super::CliError;

/// A download in progress.
pub(crate) struct RemoteFile {
    /// The length, if the server reports it.
    pub(crate) bytes: Option<u64>,
    /// Whether the response is an HTML page.
    pub(crate) is_page: bool,
    url: String,
    download: Download,
}

/// Starts a download. `trusted` is a CA file to use instead of the system trust store.
pub(crate) async fn open(url: &str, trusted: Option<&Path>) -> Result<RemoteFile, CliError> {
    // The installers limit the size of each kind of file, and report progress themselves.
    let download = Download::open(url, trusted, u64::MAX, |_, _| ()).await;
    let download = download.map_err(|error| explain(url, error))?;
    let (bytes, is_page) = (download.length(), download.is_html());
    Ok(RemoteFile { bytes, is_page, url: url.to_owned(), download })
}

impl RemoteFile {
    /// The next chunk; `None` at the end.
    pub(crate) async fn piece(&mut self) -> Result<Option<Bytes>, CliError> {
        self.download.chunk().await.map_err(|error| explain(&self.url, error))
    }
}

/// Adds the exit code and the next step to a failed download.
fn explain(url: &str, error: DownloadError) -> CliError {
    match error {
        DownloadError::InvalidUrl(why) => {
            CliError::usage(format!("{url} is no address of a file")).why(why)
        }
        DownloadError::Unreachable { host, why } => {
            CliError::unavailable(format!("{host} cannot be reached")).why(why).next(
                "try again, or download the file on another machine, copy it here and pass its \
                 path instead of the URL",
            )
        }
        DownloadError::InvalidRedirect { host, why } => {
            CliError::refused(format!("{host} redirects to an invalid URL")).why(why)
        }
        DownloadError::InsecureRedirect { host } => {
            let what = format!("{host} redirects to a URL without https");
            CliError::refused(what).why("the file could be tampered with in transit")
        }
        DownloadError::TooManyRedirects => {
            CliError::refused(format!("{url} redirects too many times"))
        }
        DownloadError::Status(status) => refusal(url, status),
        DownloadError::TooLarge(_) => CliError::refused(error.to_string()),
        DownloadError::Interrupted(why) => incomplete_download(&why),
    }
}

/// The error for a status other than 200.
fn refusal(url: &str, status: u16) -> CliError {
    let why = format!("the server answered with status {status}");
    let error = match status {
        404 | 410 => CliError::refused(format!("there is no file at {url}"))
            .next("check that the URL is complete and spelled correctly"),
        401 | 403 => CliError::refused(format!("{url} requires authorisation")).next(
            "download the file in a browser where you are signed in, and install it from disk",
        ),
        429 | 500.. => CliError::unavailable(format!("{url} is temporarily unavailable"))
            .next("try again later"),
        _ => CliError::refused(format!("there is no file at {url}")),
    };
    error.why(why)
}

fn incomplete_download(why: &str) -> CliError {
    CliError::unavailable("the download is incomplete").why(why).next("try again")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exit::ExitKind;

    #[tokio::test]
    async fn invalid_download_url_is_a_usage_error() {
        for wrong in ["model.bin", "ftp://127.0.0.1/x", "https://u:p@127.0.0.1/x", "https://"] {
            let error = open(wrong, None).await.err().unwrap();
            assert_eq!(error.exit(), ExitKind::Usage, "{wrong}");
        }
    }
}
