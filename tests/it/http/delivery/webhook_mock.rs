//! A mock webhook receiver with a configurable response.

use std::sync::atomic::{AtomicU16, Ordering};
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

pub(in crate::http) struct WebhookReceiver {
    pub(in crate::http) url: String,
    status: Arc<AtomicU16>,
    requests: Requests,
}

/// Head and body of each call.
type Requests = Arc<Mutex<Vec<(String, String)>>>;

impl WebhookReceiver {
    pub(in crate::http) async fn open() -> WebhookReceiver {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/in?from=greenroom", listener.local_addr().unwrap());
        let (status, requests) = (Arc::new(AtomicU16::new(204)), Requests::default());
        let (shared_status, recorded) = (status.clone(), requests.clone());
        tokio::spawn(async move {
            loop {
                let (stream, _) = listener.accept().await.unwrap();
                tokio::spawn(serve(stream, shared_status.clone(), recorded.clone()));
            }
        });
        WebhookReceiver { url, status, requests }
    }

    /// Responds with this status from now on.
    pub(in crate::http) fn respond_with(&self, status: u16) {
        self.status.store(status, Ordering::SeqCst);
    }

    pub(in crate::http) fn received(&self) -> Vec<(String, String)> {
        self.requests.lock().unwrap().clone()
    }
}

async fn serve(mut stream: TcpStream, status: Arc<AtomicU16>, requests: Requests) {
    let mut bytes = Vec::new();
    loop {
        if stream.read_buf(&mut bytes).await.unwrap_or(0) == 0 {
            return;
        }
        let so_far = String::from_utf8_lossy(&bytes).into_owned();
        let Some((head, body)) = so_far.split_once("\r\n\r\n") else { continue };
        let length = head.to_lowercase().lines().find_map(|line| {
            line.strip_prefix("content-length: ").map(|n| n.parse::<usize>().unwrap())
        });
        if body.len() >= length.unwrap_or(0) {
            requests.lock().unwrap().push((head.to_owned(), body.to_owned()));
            break;
        }
    }
    let status = status.load(Ordering::SeqCst);
    let response = format!("HTTP/1.1 {status} Word\r\ncontent-length: 0\r\n\r\n");
    let _ = stream.write_all(response.as_bytes()).await;
}
