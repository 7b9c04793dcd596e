//! One local server in place of the language model, the transcription server, the OpenID provider,
//! a calendar host, the ACME issuer and the webhook receiver.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{Uri, header};
use serde_json::Value;
use tokio::net::TcpListener;

pub(super) struct Mock {
    pub(super) url: String,
    paths: Arc<Mutex<BTreeMap<String, Exchange>>>,
}

#[derive(Default)]
struct Exchange {
    response: String,
    /// The last JSON body that was sent to this path.
    received: Option<Value>,
}

impl Mock {
    /// It runs until the test's runtime ends.
    pub(super) async fn start() -> Mock {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let paths = Arc::default();
        let router = Router::new().fallback(respond).with_state(Arc::clone(&paths));
        tokio::spawn(async { axum::serve(listener, router).await });
        Mock { url, paths }
    }

    pub(super) fn serve(&self, path: &str, response: &str) {
        self.paths.lock().unwrap().entry(path.to_owned()).or_default().response = response.into();
    }

    /// Takes the last body that arrived at this path.
    pub(super) fn take(&self, path: &str) -> Option<Value> {
        self.paths.lock().unwrap().get_mut(path)?.received.take()
    }
}

async fn respond(
    State(paths): State<Arc<Mutex<BTreeMap<String, Exchange>>>>,
    uri: Uri,
    body: Bytes,
) -> ([(header::HeaderName, &'static str); 1], String) {
    let mut paths = paths.lock().unwrap();
    let exchange = paths.entry(uri.path().to_owned()).or_default();
    exchange.received = serde_json::from_slice(&body).ok();
    ([(header::CONTENT_TYPE, "application/json")], exchange.response.clone())
}
