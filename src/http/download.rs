//! Files as responses.

use std::io::Read;
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use futures_util::stream;
use greenroom_domain::limit;
use tokio::sync::mpsc;

/// The chunk size, and the number of chunks buffered for the client.
const CHUNK_BYTES: usize = 256 << 10;
const CHUNKS_QUEUED_MAX: usize = 4;

/// A file that a browser saves. `name` must need no escaping in a header.
pub fn attachment(name: &str, media_type: &str, body: impl IntoResponse) -> Response {
    let disposition = format!("attachment; filename=\"{name}\"");
    let headers = [(header::CONTENT_TYPE, media_type), (header::CONTENT_DISPOSITION, &disposition)];
    (headers, body).into_response()
}

/// Streams a file in chunks. A client that stalls is disconnected, and can detect the truncation
/// from `Content-Length`.
pub fn stream_of(mut reader: impl Read + Send + 'static) -> Body {
    let (sender, receiver) = mpsc::channel::<std::io::Result<Bytes>>(CHUNKS_QUEUED_MAX);
    let handle = tokio::runtime::Handle::current();
    tokio::task::spawn_blocking(move || {
        loop {
            let mut chunk = Vec::with_capacity(CHUNK_BYTES);
            let read = reader.by_ref().take(CHUNK_BYTES as u64).read_to_end(&mut chunk);
            let (last, chunk) = match read {
                Ok(0) => return,
                Ok(_) => (false, Ok(Bytes::from(chunk))),
                Err(error) => {
                    tracing::error!(%error, "cannot read a file during its download");
                    (true, Err(error))
                }
            };
            let timeout = Duration::from_secs(limit::BACKUP_STALL_SECONDS);
            let sent = handle.block_on(sender.send_timeout(chunk, timeout));
            if sent.is_err() || last {
                return;
            }
        }
    });
    let chunks = stream::unfold(receiver, |mut receiver| async move {
        receiver.recv().await.map(|chunk| (chunk, receiver))
    });
    Body::from_stream(chunks)
}
