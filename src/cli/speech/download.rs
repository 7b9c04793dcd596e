//! Downloads a speech model into the data directory.

use std::io::{self, Read};
use std::path::Path;

use bytes::{Buf, Bytes};
use greenroom_inference::models::speech::{self, InstalledSpeechModel, ModelInstallError};
use tokio::sync::mpsc;

use crate::client::fetch::{self, RemoteFile};
use crate::exit::CliError;
use crate::model_source::{DownloadProgress, refusal};
use crate::output;

/// Adapts downloaded chunks to `Read` for the installer's thread.
struct ChunkReader {
    coming: mpsc::Receiver<io::Result<Bytes>>,
    piece: Bytes,
}

/// The number of buffered chunks, each about 100 KB.
const WAITING: usize = 16;

pub(super) async fn install(
    url: &str,
    trusted: Option<&Path>,
    folder: &Path,
    sha256: Option<&str>,
) -> Result<InstalledSpeechModel, CliError> {
    let mut file = fetch::open(url, trusted).await?;
    if file.is_page {
        return Err(CliError::refused(format!("{url} is a web page, not a speech model")).next(
            "use the URL of the download button; on Hugging Face, replace `blob` with `resolve`",
        ));
    }
    let size = file.bytes.map_or_else(|| "of unknown size".to_owned(), output::size);
    output::note(&format!("fetching {url} ({size})"));
    let (send, coming) = mpsc::channel(WAITING);
    let pieces = ChunkReader { coming, piece: Bytes::new() };
    let (folder, sum, from) = (folder.to_owned(), sha256.map(str::to_owned), url.to_owned());
    let installing = tokio::task::spawn_blocking(move || {
        speech::install(&folder, pieces, sum.as_deref(), &from)
    });
    let broke = pass_on(&mut file, send).await.err();
    let installed = installing
        .await
        .map_err(|error| CliError::fault("the model was not installed").why(error.to_string()))?;
    match (installed, broke) {
        // The download's error is more specific.
        (Err(ModelInstallError::BrokeOff(_)), Some(broke)) => Err(broke),
        (installed, _) => installed.map_err(refusal),
    }
}

/// Forwards the download to the installer, including errors, so that a truncated file is not taken
/// as complete.
async fn pass_on(
    file: &mut RemoteFile,
    to: mpsc::Sender<io::Result<Bytes>>,
) -> Result<(), CliError> {
    let mut progress = DownloadProgress::new(file.bytes);
    loop {
        match file.piece().await {
            Ok(None) => return Ok(()),
            Ok(Some(piece)) => {
                if let Some(line) = progress.add(piece.len() as u64) {
                    output::note(&line);
                }
                // The installer has stopped and reports its own error.
                if to.send(Ok(piece)).await.is_err() {
                    return Ok(());
                }
            }
            Err(error) => {
                let _ = to.send(Err(io::Error::other("the connection failed"))).await;
                return Err(error);
            }
        }
    }
}

impl Read for ChunkReader {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        while self.piece.is_empty() {
            match self.coming.blocking_recv() {
                Some(piece) => self.piece = piece?,
                None => return Ok(0),
            }
        }
        let length = to.len().min(self.piece.len());
        self.piece.copy_to_slice(&mut to[..length]);
        Ok(length)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pieces_are_read_in_order_and_a_broken_end_is_no_end() {
        let (send, coming) = mpsc::channel(WAITING);
        for piece in ["abc", "", "de"] {
            send.try_send(Ok(Bytes::from(piece))).unwrap();
        }
        send.try_send(Err(io::Error::other("gone"))).unwrap();
        drop(send);
        let mut pieces = ChunkReader { coming, piece: Bytes::new() };
        let mut read = Vec::new();
        assert!(pieces.read_to_end(&mut read).is_err());
        assert_eq!(read, b"abcde");
        assert_eq!(pieces.read(&mut [0; 4]).unwrap(), 0);
    }
}
