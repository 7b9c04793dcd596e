//! A mock LLM server.

use std::sync::{Arc, Mutex};

use rustls::ServerConfig;
use rustls::pki_types::PrivateKeyDer;
use serde_json::{Value, json};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

/// What the model does with a request.
#[derive(Clone, Debug)]
pub(super) enum Behaviour {
    /// Responds with this status, these extra header lines and this body.
    Say(u16, &'static str, String),
    /// Accepts the request and never responds.
    Wait,
    /// Sends an endless body until the client disconnects.
    Flood,
}

/// The last requests: head and body of each.
type Requests = Arc<Mutex<Vec<(String, String)>>>;

pub(super) struct Model {
    pub(super) url: String,
    behaviour: Arc<Mutex<Behaviour>>,
    requests: Requests,
    task: Mutex<Option<tokio::task::JoinHandle<()>>>,
}

impl Model {
    pub(super) async fn start() -> Model {
        Model::listen(None).await
    }

    /// Starts with TLS and a certificate for this name, which is returned as PEM.
    pub(super) async fn start_tls(name: &str) -> (Model, String) {
        let certified = rcgen::generate_simple_self_signed(vec![name.to_owned()]).unwrap();
        let key = PrivateKeyDer::try_from(certified.signing_key.serialize_der()).unwrap();
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let config = ServerConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth()
            .with_single_cert(vec![certified.cert.der().clone()], key)
            .unwrap();
        let model = Model::listen(Some(TlsAcceptor::from(Arc::new(config)))).await;
        (model, certified.cert.pem())
    }

    async fn listen(tls: Option<TlsAcceptor>) -> Model {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let scheme = if tls.is_some() { "https" } else { "http" };
        let url = format!("{scheme}://{}/v1", listener.local_addr().unwrap());
        let behaviour = Arc::new(Mutex::new(Behaviour::Wait));
        let requests = Requests::default();
        let (shared_behaviour, recorded) = (behaviour.clone(), requests.clone());
        let task = tokio::spawn(async move {
            loop {
                let (stream, _) = listener.accept().await.unwrap();
                let behaviour = shared_behaviour.lock().unwrap().clone();
                tokio::spawn(accept(stream, tls.clone(), behaviour, recorded.clone()));
            }
        });
        Model { url, behaviour, requests, task: Mutex::new(Some(task)) }
    }

    /// Closes the port.
    pub(super) async fn stop(&self) {
        let task = self.task.lock().unwrap().take().expect("it runs");
        task.abort();
        let _ = task.await;
    }

    pub(super) fn set_behaviour(&self, behaviour: Behaviour) {
        *self.behaviour.lock().unwrap() = behaviour;
    }

    /// Responds with this content in the chat completions format.
    pub(super) fn respond_with(&self, content: &str) {
        let body = json!({
            "id": "chatcmpl-1", "object": "chat.completion", "created": 1_795_000_000,
            "model": "tiny", "choices": [{"index": 0, "finish_reason": "stop",
                "message": {"role": "assistant", "content": content}}],
            "usage": {"prompt_tokens": 9, "completion_tokens": 12, "total_tokens": 21},
        });
        self.set_behaviour(Behaviour::Say(200, "", body.to_string()));
    }

    /// The number of requests received.
    pub(super) fn request_count(&self) -> usize {
        self.requests.lock().unwrap().len()
    }

    /// The last request.
    pub(super) fn last(&self) -> (String, Value) {
        let (head, body) = self.requests.lock().unwrap().last().expect("it was asked").clone();
        (head, serde_json::from_str(&body).unwrap())
    }

    /// The properties of the last request's schema in the order sent. The schema must be strict.
    pub(super) fn schema_properties(&self) -> String {
        assert_strict(&self.last().1["response_format"]["json_schema"]["schema"]);
        let body = self.requests.lock().unwrap().last().unwrap().1.clone();
        let schema = body.split_once(r#""properties":"#).unwrap().1;
        let keys =
            schema.match_indices(r#"":{"#).filter_map(|(at, _)| schema[..at].rsplit('"').next());
        keys.filter(|key| !["items", "properties"].contains(key)).collect::<Vec<_>>().join(" ")
    }
}

/// The rules of OpenAI's strict mode.
fn assert_strict(schema: &Value) {
    match schema["type"].as_str().expect("every value has a type") {
        "array" => assert_strict(&schema["items"]),
        "object" => {
            assert_eq!(schema["additionalProperties"], false);
            for (name, property) in schema["properties"].as_object().unwrap() {
                assert!(schema["required"].as_array().unwrap().contains(&json!(name)), "{name}");
                assert_strict(property);
            }
        }
        _ => assert_ne!(schema["enum"], json!([])),
    }
}

async fn accept(
    stream: TcpStream,
    tls: Option<TlsAcceptor>,
    behaviour: Behaviour,
    requests: Requests,
) {
    match tls {
        None => serve(stream, behaviour, requests).await,
        Some(tls) => {
            // A client that does not trust the certificate disconnects here.
            if let Ok(stream) = tls.accept(stream).await {
                serve(stream, behaviour, requests).await;
            }
        }
    }
}

async fn serve<S>(mut stream: S, behaviour: Behaviour, requests: Requests)
where
    S: AsyncRead + AsyncWrite + Unpin,
{
    let mut bytes = Vec::new();
    let (head, body) = loop {
        if stream.read_buf(&mut bytes).await.unwrap_or(0) == 0 {
            return;
        }
        let so_far = String::from_utf8_lossy(&bytes).into_owned();
        let Some((head, body)) = so_far.split_once("\r\n\r\n") else { continue };
        let length = head.to_lowercase().lines().find_map(|line| {
            line.strip_prefix("content-length: ").map(|n| n.parse::<usize>().unwrap())
        });
        if body.len() >= length.unwrap_or(0) {
            break (head.to_owned(), body.to_owned());
        }
    };
    requests.lock().unwrap().push((head, body));
    match behaviour {
        Behaviour::Say(status, headers, body) => {
            let length = body.len();
            let head = format!("HTTP/1.1 {status} Word\r\n{headers}content-length: {length}\r\n");
            let _ = stream.write_all(format!("{head}\r\n{body}").as_bytes()).await;
            let _ = stream.flush().await;
        }
        Behaviour::Wait => while stream.read_buf(&mut bytes).await.unwrap_or(0) > 0 {},
        Behaviour::Flood => {
            let mut chunk = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n".to_vec();
            while stream.write_all(&chunk).await.is_ok() {
                chunk = format!("1000\r\n{}\r\n", "a".repeat(0x1000)).into_bytes();
            }
        }
    }
}
