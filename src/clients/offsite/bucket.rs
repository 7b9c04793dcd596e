//! An S3 bucket as the destination of copies. Every upload is a multipart upload, so memory does
//! not grow with the backup, and a broken connection costs one part.

use std::io::{self, Write};
use std::time::Duration;

use bytes::Bytes;
use greenroom_domain::error_excerpt;
use greenroom_domain::offsite::BucketSettings;
use http::{Method, Request, Response, StatusCode, header};
use rusty_s3::actions::{CreateMultipartUpload, ListObjectsV2};
use rusty_s3::{Bucket, Credentials, S3Action, UrlStyle};
use tokio::sync::mpsc;

use super::transfer::{Content, NAMES_MAX, OffsiteError};
use crate::http::{HttpResponse, TrustRoots, send};

pub(super) struct BucketStore {
    bucket: Bucket,
    credentials: Credentials,
    prefix: String,
    trust: TrustRoots,
}

/// Cuts a stream into parts of equal size, which some services require.
struct PartWriter {
    part: Vec<u8>,
    part_bytes: usize,
    parts: mpsc::Sender<Bytes>,
}

/// The smallest part. S3 requires 5 MiB.
const PART_BYTES_MIN: u64 = 8 << 20;

/// The parts that an upload aims for at most. S3 allows 10,000.
const PARTS_MAX: u64 = 9_000;

/// How long a signature is valid. It also absorbs a difference between the clocks.
const SIGNATURE_TIME: Duration = Duration::from_secs(60 * 60);

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// The time for a request, plus a second for each [`BYTES_PER_SECOND_MIN`] of its body.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
const BYTES_PER_SECOND_MIN: usize = 32 << 10;

/// The pauses before a part is sent again.
const RETRIES: [Duration; 2] = [Duration::from_secs(1), Duration::from_secs(4)];

/// A page of 1,000 names is under a megabyte.
const RESPONSE_BYTES_MAX: usize = 8 << 20;

const CHECK_ENDPOINT: &str = "Check the endpoint, and that this server may connect to it.";

impl BucketStore {
    pub(super) fn open(settings: &BucketSettings) -> Result<BucketStore, OffsiteError> {
        let invalid = |why: String| {
            let fix = "Enter the service's URL, such as https://s3.eu-west-1.amazonaws.com.";
            OffsiteError::new(format!("the endpoint or the bucket's name is invalid: {why}"), fix)
        };
        let endpoint = format!("{}/", settings.endpoint.trim_end_matches('/'));
        let endpoint = reqwest::Url::parse(&endpoint).map_err(|e| invalid(e.to_string()))?;
        let style = if settings.path_style { UrlStyle::Path } else { UrlStyle::VirtualHost };
        let bucket = Bucket::new(endpoint, style, settings.bucket.clone(), settings.region.clone());
        let trust = settings.ca_certificate.as_deref().map(TrustRoots::pem).transpose();
        let trust = trust.map_err(|why| {
            OffsiteError::new(format!("the CA certificate is invalid: {why}"), "Paste it as PEM.")
        })?;
        Ok(BucketStore {
            bucket: bucket.map_err(|e| invalid(e.to_string()))?,
            credentials: Credentials::new(&settings.access_key, &settings.secret_key.0),
            prefix: settings.prefix.clone(),
            trust: trust.unwrap_or(TrustRoots::MACHINE),
        })
    }

    pub(super) async fn put(
        &self,
        name: &str,
        expected_bytes: u64,
        content: Content,
    ) -> Result<u64, OffsiteError> {
        let (key, by) = (self.key(name), Some(&self.credentials));
        let url = self.bucket.create_multipart_upload(by, &key).sign(SIGNATURE_TIME);
        let created = self.call(Method::POST, url, Bytes::new()).await?;
        let created = CreateMultipartUpload::parse_response(&text(&created)).map_err(not_s3)?;
        let part_bytes = (expected_bytes / PARTS_MAX).max(PART_BYTES_MIN) as usize;
        let sent = self.send_parts((&key, created.upload_id()), part_bytes, content).await;
        if sent.is_err() {
            let abort = self.bucket.abort_multipart_upload(by, &key, created.upload_id());
            let aborted = self.call(Method::DELETE, abort.sign(SIGNATURE_TIME), Bytes::new()).await;
            if let Err(error) = aborted {
                tracing::warn!(%error, "cannot abort an upload, so its parts stay in the bucket");
            }
        }
        sent
    }

    async fn send_parts(
        &self,
        (key, upload): (&str, &str),
        part_bytes: usize,
        content: Content,
    ) -> Result<u64, OffsiteError> {
        let (parts, mut receiver) = mpsc::channel(1);
        let producer = tokio::task::spawn_blocking(move || {
            let mut writer = PartWriter { part: Vec::new(), part_bytes, parts };
            content(&mut writer).and_then(|()| writer.send())
        });
        let (by, mut tags, mut bytes) = (Some(&self.credentials), Vec::new(), 0);
        while let Some(part) = receiver.recv().await {
            bytes += part.len() as u64;
            let url = self.bucket.upload_part(by, key, tags.len() as u16 + 1, upload);
            tags.push(self.send_part(url.sign(SIGNATURE_TIME), part).await?);
        }
        producer.await.map_err(OffsiteError::of_content)?.map_err(OffsiteError::of_content)?;
        let tags = tags.iter().map(String::as_str);
        let complete = self.bucket.complete_multipart_upload(by, key, upload, tags);
        let (url, body) = (complete.sign(SIGNATURE_TIME), complete.body());
        let response = self.call(Method::POST, url, body.into()).await?;
        // This call can fail after its status line has been sent.
        if element(&text(&response), "Code").is_some() {
            return Err(self.refusal(&response));
        }
        Ok(bytes)
    }

    /// Returns the part's ETag.
    async fn send_part(&self, url: reqwest::Url, part: Bytes) -> Result<String, OffsiteError> {
        let mut pauses = RETRIES.iter();
        let response = loop {
            match (self.call(Method::PUT, url.clone(), part.clone()).await, pauses.next()) {
                (Err(_), Some(pause)) => tokio::time::sleep(*pause).await,
                (result, _) => break result,
            }
        };
        let response = response.map_err(|error| OffsiteError {
            what: format!("the upload was interrupted: {}", error.what),
            ..error
        })?;
        let tag = response.headers().get(header::ETAG).and_then(|tag| tag.to_str().ok());
        tag.map(str::to_owned).ok_or_else(|| not_s3("a part has no ETag"))
    }

    pub(super) async fn get(
        &self,
        name: &str,
        to: &mut (dyn Write + Send),
    ) -> Result<(), OffsiteError> {
        let key = self.key(name);
        let url = self.bucket.get_object(Some(&self.credentials), &key).sign(SIGNATURE_TIME);
        let mut response = self.start(Method::GET, url, Bytes::new()).await?;
        let cut = |e| OffsiteError::new(format!("the download broke off: {e}"), "Try again.");
        while let Some(chunk) = response.chunk(REQUEST_TIMEOUT).await.map_err(cut)? {
            to.write_all(&chunk).map_err(|error| {
                let what = format!("the download cannot be saved: {error}");
                OffsiteError::new(what, "Free up space on this machine.")
            })?;
        }
        Ok(())
    }

    pub(super) async fn list(&self) -> Result<Vec<String>, OffsiteError> {
        let (mut names, mut token) = (Vec::new(), None::<String>);
        // A service may return short pages.
        for _ in 0..NAMES_MAX / 100 {
            let mut list = self.bucket.list_objects_v2(Some(&self.credentials));
            list.with_prefix(self.prefix.as_str());
            list.with_delimiter("/");
            if let Some(token) = token {
                list.with_continuation_token(token);
            }
            let page = self.call(Method::GET, list.sign(SIGNATURE_TIME), Bytes::new()).await?;
            let page = ListObjectsV2::parse_response(&text(&page)).map_err(not_s3)?;
            let keys = page.contents.iter().filter_map(|object| object.key.rsplit('/').next());
            names.extend(keys.map(str::to_owned));
            token = page.next_continuation_token.filter(|token| !token.is_empty());
            if token.is_none() {
                return Ok(names);
            }
            if names.len() > NAMES_MAX {
                break;
            }
        }
        Err(OffsiteError::too_many_names())
    }

    pub(super) async fn delete(&self, name: &str) -> Result<(), OffsiteError> {
        let key = self.key(name);
        let url = self.bucket.delete_object(Some(&self.credentials), &key).sign(SIGNATURE_TIME);
        self.call(Method::DELETE, url, Bytes::new()).await.map(drop)
    }

    fn key(&self, name: &str) -> String {
        format!("{}{name}", self.prefix)
    }

    async fn call(
        &self,
        method: Method,
        url: reqwest::Url,
        body: Bytes,
    ) -> Result<Response<Bytes>, OffsiteError> {
        collect(self.start(method, url, body).await?).await
    }

    /// Sends a request, and returns a successful response before its body is read.
    async fn start(
        &self,
        method: Method,
        url: reqwest::Url,
        body: Bytes,
    ) -> Result<HttpResponse, OffsiteError> {
        let time =
            REQUEST_TIMEOUT + Duration::from_secs((body.len() / BYTES_PER_SECOND_MIN) as u64);
        let mut request = Request::builder().method(&method).uri(url.as_str());
        if method == Method::POST {
            request = request.header(header::CONTENT_LENGTH, body.len());
        }
        let request = request.body(body).map_err(unreachable)?;
        let sent = tokio::time::timeout(time, send(&request, &self.trust, CONNECT_TIMEOUT)).await;
        let response = sent.map_err(unreachable)?.map_err(unreachable)?;
        if response.status().is_success() {
            return Ok(response);
        }
        Err(self.refusal(&collect(response).await?))
    }

    fn refusal(&self, response: &Response<Bytes>) -> OffsiteError {
        let (body, status) = (text(response), response.status());
        let code = element(&body, "Code").unwrap_or_default();
        let fix = match (code, status) {
            ("NoSuchBucket", _) => "Create the bucket, or correct its name.",
            ("NoSuchKey", _) => "Check the name of the copy.",
            ("InvalidAccessKeyId", _) => "Check the access key ID.",
            ("SignatureDoesNotMatch", _) => "Check the secret access key and the region.",
            ("RequestTimeTooSkewed", _) => "Synchronise this server's clock with NTP.",
            ("AuthorizationQueryParametersError", _) | (_, StatusCode::MOVED_PERMANENTLY) => {
                "Check the region and the endpoint of the bucket."
            }
            (_, StatusCode::FORBIDDEN | StatusCode::UNAUTHORIZED) => {
                "Check the keys, and allow them to list, read, write and delete in the bucket."
            }
            _ if status.is_server_error() => "Check the storage service and its free space.",
            _ => CHECK_ENDPOINT,
        };
        let detail = format!("{status} {code} {}", element(&body, "Message").unwrap_or_default());
        let detail = error_excerpt::of_text(&detail, &[self.credentials.secret()]);
        let what = format!("the bucket {} refused the request ({detail})", self.bucket.name());
        OffsiteError::new(what, fix)
    }
}

impl PartWriter {
    fn send(&mut self) -> io::Result<()> {
        let part = std::mem::take(&mut self.part).into();
        self.parts.blocking_send(part).map_err(|_| io::ErrorKind::BrokenPipe.into())
    }
}

impl Write for PartWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // A full part waits for more bytes, so that the last part is never empty.
        if self.part.len() == self.part_bytes && !bytes.is_empty() {
            self.send()?;
            self.part.reserve_exact(self.part_bytes);
        }
        let taken = bytes.len().min(self.part_bytes - self.part.len());
        self.part.extend_from_slice(&bytes[..taken]);
        Ok(taken)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

async fn collect(response: HttpResponse) -> Result<Response<Bytes>, OffsiteError> {
    let read = tokio::time::timeout(10 * REQUEST_TIMEOUT, response.collect(RESPONSE_BYTES_MAX));
    read.await.map_err(unreachable)?.map_err(unreachable)
}

fn text(response: &Response<Bytes>) -> String {
    String::from_utf8_lossy(response.body()).into_owned()
}

/// The text of an element of an error document, which is only shown.
fn element<'a>(xml: &'a str, name: &str) -> Option<&'a str> {
    Some(xml.split_once(&format!("<{name}>"))?.1.split_once('<')?.0)
}

fn unreachable(error: impl std::fmt::Display) -> OffsiteError {
    OffsiteError::new(format!("the storage service cannot be reached: {error}"), CHECK_ENDPOINT)
}

fn not_s3(error: impl std::fmt::Display) -> OffsiteError {
    let why = error_excerpt::of_text(&error.to_string(), &[]);
    let fix = "Enter the URL of the S3 API, not that of the service's web console.";
    OffsiteError::new(format!("the endpoint does not respond like S3 ({why})"), fix)
}
