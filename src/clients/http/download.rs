//! Streams a file from a URL that an operator or admin named. Model hubs redirect to their storage
//! hosts, so a download follows redirects. It sends no credentials.
//!
//! **Invariant:** a redirect never leads from `https` to `http`.

use std::path::Path;
use std::time::Duration;

use bytes::Bytes;
use greenroom_domain::limit;
use http::{HeaderValue, Request, StatusCode, Uri, header};
use reqwest::Url;

use super::{HttpResponse, TrustRoots, proxy};

/// A hub needs one or two; more than this is a loop.
const REDIRECTS_MAX: usize = 5;

/// Covers the name lookup, the TCP connection and the TLS handshake with a distant host.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);

/// From the start of each request to its response's headers.
const HEADERS_TIMEOUT: Duration = Duration::from_secs(40);

/// Between two chunks. The whole transfer has no time limit, because files are large.
const IDLE_TIMEOUT: Duration = Duration::from_secs(limit::BACKUP_STALL_SECONDS);

/// A download in progress. Dropping it cancels the transfer.
pub struct Download {
    response: HttpResponse,
    length: Option<u64>,
    received: u64,
    bytes_max: u64,
    progress: Box<dyn FnMut(u64, Option<u64>) + Send>,
}

/// Why a download failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "the messages describe the variants")]
pub enum DownloadError {
    #[error("the URL is invalid: {0}")]
    InvalidUrl(&'static str),
    #[error("{host} cannot be reached: {why}")]
    Unreachable { host: String, why: String },
    #[error("{host} redirects to an invalid URL: {why}")]
    InvalidRedirect { host: String, why: &'static str },
    #[error("{host} redirects from https to http")]
    InsecureRedirect { host: String },
    #[error("there are more than {REDIRECTS_MAX} redirects")]
    TooManyRedirects,
    #[error("the server responded with status {0}")]
    Status(u16),
    #[error("the file is larger than {0} bytes")]
    TooLarge(u64),
    #[error("the download was interrupted: {0}")]
    Interrupted(String),
}

impl Download {
    /// Requests the file and waits for its headers. `ca_file` replaces the machine's certificate
    /// authorities. `progress` gets the bytes received and the declared length after each chunk.
    pub async fn open(
        url: &str,
        ca_file: Option<&Path>,
        bytes_max: u64,
        progress: impl FnMut(u64, Option<u64>) + Send + 'static,
    ) -> Result<Download, DownloadError> {
        let response = follow(url, ca_file).await?;
        let length = response.content_length();
        if length.is_some_and(|length| length > bytes_max) {
            return Err(DownloadError::TooLarge(bytes_max));
        }
        Ok(Download { response, length, received: 0, bytes_max, progress: Box::new(progress) })
    }

    /// The file's length, if the server declared it.
    pub fn length(&self) -> Option<u64> {
        self.length
    }

    /// Whether the server sent a web page, which usually means that the URL is wrong.
    pub fn is_html(&self) -> bool {
        let media_type = self.response.headers().get(header::CONTENT_TYPE);
        media_type
            .is_some_and(|value| value.as_bytes().to_ascii_lowercase().starts_with(b"text/html"))
    }

    /// The next chunk, or `None` once the whole file has arrived.
    pub async fn chunk(&mut self) -> Result<Option<Bytes>, DownloadError> {
        let chunk = self.response.chunk(IDLE_TIMEOUT).await;
        let chunk = chunk.map_err(|error| DownloadError::Interrupted(error.to_string()))?;
        if let Some(chunk) = &chunk {
            self.received += chunk.len() as u64;
            if self.received > self.bytes_max {
                return Err(DownloadError::TooLarge(self.bytes_max));
            }
            (self.progress)(self.received, self.length);
        }
        Ok(chunk)
    }
}

/// Follows redirects to a response with status 200.
async fn follow(url: &str, ca_file: Option<&Path>) -> Result<HttpResponse, DownloadError> {
    // `Url` alone would repair text such as `https:/host`, and so guess the host.
    let parsed = url.parse::<Uri>().ok().and_then(|_| Url::parse(url).ok());
    let mut url = check(parsed).map_err(DownloadError::InvalidUrl)?;
    for _ in 0..=REDIRECTS_MAX {
        let response = get(&url, ca_file).await;
        let response =
            response.map_err(|why| DownloadError::Unreachable { host: host(&url), why })?;
        match response.status() {
            StatusCode::OK => return Ok(response),
            status if status.is_redirection() => {
                url = redirect(&url, response.headers().get(header::LOCATION))?;
            }
            status => return Err(DownloadError::Status(status.as_u16())),
        }
    }
    Err(DownloadError::TooManyRedirects)
}

async fn get(url: &Url, ca_file: Option<&Path>) -> Result<HttpResponse, String> {
    let trust = match ca_file.filter(|_| url.scheme() == "https") {
        Some(path) => TrustRoots::bundle(path)
            .map_err(|why| format!("cannot read certificates from {}: {why}", path.display()))?,
        None => TrustRoots::MACHINE,
    };
    let request = Request::get(url.as_str()).body(Bytes::new());
    let request = request.map_err(|error| error.to_string())?;
    match tokio::time::timeout(HEADERS_TIMEOUT, proxy::send(&request, &trust, CONNECT_TIMEOUT))
        .await
    {
        Ok(response) => response.map_err(|error| error.to_string()),
        Err(_) => Err("it does not answer".to_owned()),
    }
}

fn check(url: Option<Url>) -> Result<Url, &'static str> {
    let url = url.ok_or("it is not a URL")?;
    if !matches!(url.scheme(), "https" | "http") {
        return Err("it begins with neither https:// nor http://");
    }
    if !url.username().is_empty() || url.password().is_some() {
        return Err("it contains a user name or password");
    }
    Ok(url)
}

/// The target of a redirect, if it may be followed.
fn redirect(from: &Url, location: Option<&HeaderValue>) -> Result<Url, DownloadError> {
    let location = location.and_then(|value| value.to_str().ok()).filter(|text| !text.is_empty());
    let to = check(location.and_then(|location| from.join(location).ok()));
    let to = to.map_err(|why| DownloadError::InvalidRedirect { host: host(from), why })?;
    if from.scheme() == "https" && to.scheme() != "https" {
        return Err(DownloadError::InsecureRedirect { host: host(from) });
    }
    Ok(to)
}

fn host(url: &Url) -> String {
    url.host_str().unwrap_or_default().trim_matches(['[', ']']).to_owned()
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    use tokio::net::TcpListener;

    use super::*;

    /// A server that answers every request with the same bytes.
    async fn serve(response: &'static str) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/file", listener.local_addr().unwrap());
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let mut lines = BufReader::new(&mut stream).lines();
                while lines.next_line().await.unwrap().is_some_and(|line| !line.is_empty()) {}
                stream.write_all(response.as_bytes()).await.unwrap();
            }
        });
        url
    }

    /// Downloads at most five bytes, and returns the last progress report.
    async fn download(response: &'static str) -> Result<(u64, Option<u64>), DownloadError> {
        let (report, reports) = std::sync::mpsc::channel();
        let progress = move |received, length| report.send((received, length)).unwrap();
        let mut download = Download::open(&serve(response).await, None, 5, progress).await?;
        while download.chunk().await?.is_some() {}
        Ok(reports.try_iter().last().unwrap())
    }

    #[tokio::test]
    async fn a_download_is_complete_and_within_its_limits_or_fails() {
        let whole = download("HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nabcde").await;
        assert_eq!(whole, Ok((5, Some(5))));
        let declared = download("HTTP/1.1 200 OK\r\ncontent-length: 6\r\n\r\n").await;
        assert_eq!(declared, Err(DownloadError::TooLarge(5)));
        let undeclared = download("HTTP/1.1 200 OK\r\n\r\nabcdef").await;
        assert_eq!(undeclared, Err(DownloadError::TooLarge(5)));
        let short = download("HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nabc").await;
        assert!(matches!(short, Err(DownloadError::Interrupted(_))), "{short:?}");
        let looping = download("HTTP/1.1 302 Found\r\nlocation: /file\r\n\r\n").await;
        assert_eq!(looping, Err(DownloadError::TooManyRedirects));
    }

    #[test]
    fn a_redirect_never_leaves_https() {
        let from = Url::parse("https://hub.example/a/model.bin").unwrap();
        let to = |location| redirect(&from, Some(&HeaderValue::from_static(location)));
        for (location, expected) in [
            ("https://cdn.example/x?sig=1", "https://cdn.example/x?sig=1"),
            ("/b/model.bin", "https://hub.example/b/model.bin"),
            ("//cdn.example/x", "https://cdn.example/x"),
            ("x.bin", "https://hub.example/a/x.bin"),
            ("../x", "https://hub.example/x"),
        ] {
            assert_eq!(to(location).unwrap().as_str(), expected);
        }
        for wrong in ["http://cdn.example/x", "ftp://cdn.example/x", "", "https://u@a/x"] {
            assert!(to(wrong).is_err(), "{wrong}");
        }
        assert!(redirect(&from, None).is_err());
        let plain = Url::parse("http://127.0.0.1:8000/x").unwrap();
        assert!(redirect(&plain, Some(&HeaderValue::from_static("http://127.0.0.1:1/y"))).is_ok());
    }
}
