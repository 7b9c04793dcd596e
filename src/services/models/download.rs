//! Downloads a recommended model in the background, and explains failures to an admin.

use std::cell::RefCell;
use std::io;

use greenroom_clients::http::{Download, DownloadError};
use greenroom_cluster::Transfer;
use greenroom_config::models::{ModelKind, hub};
use greenroom_inference::models::{ChunkReader, InstallError, ModelInstallError, ModelInstaller};
use tokio::runtime::Handle;

use crate::app::{App, SharedApp};

/// Runs the steps of a download from the installer's thread.
struct Downloader<'a> {
    app: &'a App,
    /// The installer sees only an `io::Error`, which does not say what to do next.
    failure: RefCell<Option<DownloadError>>,
}

/// Starts the download. Its progress and any failure are recorded in the transfer.
pub fn start(app: SharedApp, kind: ModelKind, transfer: Transfer) {
    tokio::task::spawn_blocking(move || {
        let model = kind.recommended().name;
        match install(&app, kind, &transfer) {
            Ok(()) => tracing::info!(model, "a model was installed"),
            Err(why) => {
                tracing::warn!(model, why, "a model was not installed");
                transfer.fail(why);
            }
        }
    });
}

fn install(app: &App, kind: ModelKind, transfer: &Transfer) -> Result<(), String> {
    let recommended = kind.recommended();
    let origin = recommended.origin(&hub());
    let downloader = &Downloader { app, failure: RefCell::default() };
    let installed = ModelInstaller::new(app.directory.root()).install(kind, &origin, |file| {
        let url = format!("{}/{file}", origin.from);
        let mut download =
            downloader.wait(Download::open(&url, None, recommended.bytes, |_, _| ()))?;
        Ok(ChunkReader::new(move || {
            let chunk = downloader.wait(download.chunk())?;
            transfer.advance(chunk.as_ref().map_or(0, |chunk| chunk.len() as u64));
            Ok(chunk)
        }))
    });
    installed.map(drop).map_err(|error| explain(kind, downloader.failure.take(), &error))
}

impl Downloader<'_> {
    fn wait<T>(&self, step: impl Future<Output = Result<T, DownloadError>>) -> io::Result<T> {
        let done = Handle::current().block_on(async {
            tokio::select! {
                biased;
                () = self.app.stopping() => {
                    Err(DownloadError::Interrupted("the node is stopping".to_owned()))
                }
                done = step => done,
            }
        });
        done.map_err(|error| {
            self.failure.replace(Some(error.clone()));
            io::Error::other(error)
        })
    }
}

/// The cause of a failed installation, with the next step.
fn explain(kind: ModelKind, download: Option<DownloadError>, error: &InstallError) -> String {
    use ModelInstallError::{Busy, Disk, NoRoom};
    let kind = kind.as_str();
    let by_hand = format!(
        "download the model on another machine and run `greenroom model install {kind} FOLDER` on \
         one node"
    );
    match (download, error) {
        (Some(why @ (DownloadError::Interrupted(_) | DownloadError::Status(429 | 500..))), _) => {
            format!("{why}; try again")
        }
        (Some(why @ DownloadError::Unreachable { .. }), _) => {
            format!("{why}; check the server's internet access and try again, or {by_hand}")
        }
        (Some(why), _) => format!("{why}; check HF_ENDPOINT if a mirror is set, or {by_hand}"),
        (None, InstallError::Transfer(Busy | Disk { .. } | NoRoom(_))) => error.to_string(),
        // The pinned files are a valid model, so any other error means that they were not served.
        (None, _) => {
            tracing::warn!(%error, "the downloaded files are not the recommended model");
            format!(
                "the downloaded files do not match the pinned checksums and were discarded; try \
                 again, check HF_ENDPOINT if a mirror is set, or {by_hand}"
            )
        }
    }
}
