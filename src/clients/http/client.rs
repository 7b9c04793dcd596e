//! The outbound HTTP/1.1 client of the server and the command line, on reqwest.
//!
//! **Invariant:** a request is sent once, on its own connection, to the host in its URL or the
//! proxy that the caller chose. Redirects, retries and reqwest's own proxy lookup are turned off.

use std::error::Error;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use bytes::Bytes;
use greenroom_config::outbound_proxy::ProxyUrl;
use http::{HeaderMap, Request, Response, StatusCode};
pub use reqwest::Body;
use rustls::{ClientConfig, RootCertStore};

use super::root_certificates::{TrustRoots, tls_config};

/// How to connect. The caller limits the time for the whole request.
pub struct HttpClient {
    trust: TrustRoots,
    socket: Option<PathBuf>,
    proxy: Option<ProxyUrl>,
    connect_timeout: Option<Duration>,
}

/// A response whose body has not been read yet. Dropping it closes the connection.
pub struct HttpResponse(reqwest::Response);

/// Why a request failed. The text never contains the URL, which may hold a secret.
#[derive(Debug, thiserror::Error)]
pub enum HttpError {
    /// Nothing was sent. A failed TLS handshake has the kind `InvalidData`.
    #[error("{0}")]
    Connect(io::Error),
    /// The request may have reached the server.
    #[error("{0}")]
    Transfer(String),
    /// The body exceeds the caller's limit.
    #[error("the response is larger than {0} bytes")]
    TooLarge(usize),
}

impl HttpClient {
    /// Connects directly over TCP, with TLS for `https` URLs. Requests to external services go
    /// through [`super::send`], which applies the outbound proxy.
    pub fn tcp(trust: TrustRoots, connect_timeout: Option<Duration>) -> HttpClient {
        HttpClient { trust, socket: None, proxy: None, connect_timeout }
    }

    /// Connects to a Unix socket, whatever host the URL names.
    pub fn unix(socket: &Path, connect_timeout: Option<Duration>) -> HttpClient {
        let socket = Some(socket.to_owned());
        HttpClient { socket, ..HttpClient::tcp(TrustRoots::MACHINE, connect_timeout) }
    }

    /// Connects through this proxy, if any.
    pub(super) fn through(self, proxy: Option<ProxyUrl>) -> HttpClient {
        HttpClient { proxy, ..self }
    }

    /// Sends a request with an absolute URL and waits for the response's headers.
    pub async fn send(&self, request: Request<Body>) -> Result<HttpResponse, HttpError> {
        let request = reqwest::Request::try_from(request)?;
        // Plain HTTP must work on a machine without any certificate authority.
        let secure_proxy = self.proxy.as_ref().is_some_and(|at| at.origin.starts_with("https:"));
        let tls = if secure_proxy || request.url().scheme() == "https" {
            self.trust.config().map(|config| ClientConfig::clone(&config))
        } else {
            tls_config(RootCertStore::empty())
        };
        let mut builder = reqwest::Client::builder()
            .tls_backend_preconfigured(
                tls.map_err(|why| HttpError::Connect(io::Error::other(why)))?,
            )
            .no_proxy()
            .redirect(reqwest::redirect::Policy::none())
            .retry(reqwest::retry::never())
            .pool_max_idle_per_host(0)
            // The default of 30 seconds would cut off an upload to a busy server.
            .tcp_user_timeout(None)
            .user_agent(concat!("greenroom/", env!("CARGO_PKG_VERSION")));
        if let Some(timeout) = self.connect_timeout {
            builder = builder.connect_timeout(timeout);
        }
        if let Some(ProxyUrl { origin, credentials }) = &self.proxy {
            let proxy = reqwest::Proxy::all(origin)?;
            builder = builder.proxy(match credentials {
                Some((name, password)) => proxy.basic_auth(name, password),
                None => proxy,
            });
        }
        if let Some(socket) = &self.socket {
            builder = builder.unix_socket(socket.as_path());
        }
        Ok(HttpResponse(builder.build()?.execute(request).await?))
    }
}

impl HttpResponse {
    /// The status code.
    pub fn status(&self) -> StatusCode {
        self.0.status()
    }

    pub(crate) fn headers(&self) -> &HeaderMap {
        self.0.headers()
    }

    /// The length of the unread body, if the server declared one.
    pub(super) fn content_length(&self) -> Option<u64> {
        self.0.content_length()
    }

    /// The next chunk of the body, or `None` at its end.
    pub async fn chunk(&mut self, idle: Duration) -> Result<Option<Bytes>, HttpError> {
        match tokio::time::timeout(idle, self.0.chunk()).await {
            Ok(chunk) => Ok(chunk?),
            Err(_) => Err(HttpError::Transfer("the download stalled".to_owned())),
        }
    }

    /// Reads the whole body into memory.
    pub async fn collect(mut self, bytes_max: usize) -> Result<Response<Bytes>, HttpError> {
        let mut body = Vec::new();
        while let Some(chunk) = self.0.chunk().await? {
            if chunk.len() > bytes_max - body.len() {
                return Err(HttpError::TooLarge(bytes_max));
            }
            body.extend_from_slice(&chunk);
        }
        let mut response = Response::new(Bytes::from(body));
        *response.status_mut() = self.0.status();
        *response.headers_mut() = std::mem::take(self.0.headers_mut());
        Ok(response)
    }
}

impl From<reqwest::Error> for HttpError {
    /// Keeps the root cause, because the outer errors only say that sending failed.
    fn from(error: reqwest::Error) -> HttpError {
        let error = error.without_url();
        let mut kind = io::ErrorKind::Other;
        let mut cause: &(dyn Error + 'static) = &error;
        loop {
            // `source` skips the error that an `io::Error` wraps.
            let inner = match cause.downcast_ref::<io::Error>() {
                Some(io) => {
                    kind = io.kind();
                    io.get_ref().map(|inner| inner as &(dyn Error + 'static))
                }
                None => cause.source(),
            };
            let Some(inner) = inner else { break };
            cause = inner;
        }
        match error.is_connect() {
            true if error.is_timeout() => HttpError::Connect(io::ErrorKind::TimedOut.into()),
            true => HttpError::Connect(io::Error::new(kind, cause.to_string())),
            false => HttpError::Transfer(cause.to_string()),
        }
    }
}
