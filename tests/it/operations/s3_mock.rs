//! An S3 service in memory that truncates, throttles, corrupts and lies on request.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

use axum::body::{Body, Bytes};
use axum::extract::{DefaultBodyLimit, Query, State};
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use md5::{Digest, Md5};

pub(super) const BUCKET: &str = "backups";

/// What the service does wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    /// Completing a copy returns 200 with only the XML preamble, and stores nothing.
    CompletesWithPreamble,
    /// It stores the copy, but its response is cut off.
    LosesCompletion,
    /// It reports success and stores nothing.
    ForgetsCopy,
    /// It reports success and stores half.
    StoresHalf,
    /// A bit of a part changes on its way.
    CorruptsPart,
    /// A bit of a download changes.
    CorruptsDownload,
    /// A download of a copy breaks off halfway.
    CutsDownload,
    ThrottlesList,
    ThrottlesCompletion,
    ThrottlesErasures,
    /// A list of one erasure gets a new name just before it is read.
    ReplacesErasures,
    /// Parts need a checksum, as with Object Lock.
    Locked,
    RefusesDelete,
    /// A deletion only sets a marker.
    Versioned,
    /// A lifecycle rule deletes hidden versions.
    ExpiresVersions,
    /// Its clock is two hours ahead.
    SkewedClock,
    WrongRegion,
}

#[derive(Default)]
pub(super) struct Bucket {
    pub(super) objects: BTreeMap<String, Vec<u8>>,
    /// The attribute that follows the name of a document's root.
    pub(super) namespace: &'static str,
    /// Each fault, and how many more times it happens.
    faults: Vec<(Fault, usize)>,
    uploads: BTreeMap<String, BTreeMap<u32, Vec<u8>>>,
    /// The ranges that downloads asked for.
    pub(super) ranges: Vec<usize>,
}

pub(super) struct S3Mock {
    pub(super) endpoint: String,
    bucket: Arc<Mutex<Bucket>>,
}

type Parameters = BTreeMap<String, String>;

impl S3Mock {
    pub(super) async fn start() -> S3Mock {
        let namespace = " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"";
        let bucket = Arc::new(Mutex::new(Bucket { namespace, ..Bucket::default() }));
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let endpoint = format!("http://{}", listener.local_addr().unwrap());
        let routes = axum::Router::new().fallback(respond).layer(DefaultBodyLimit::disable());
        tokio::spawn(axum::serve(listener, routes.with_state(bucket.clone())).into_future());
        S3Mock { endpoint, bucket }
    }

    pub(super) fn bucket(&self) -> MutexGuard<'_, Bucket> {
        self.bucket.lock().unwrap()
    }

    /// Makes these faults happen, each this many times, in place of any earlier ones.
    pub(super) fn fail(&self, faults: &[Fault], times: usize) {
        self.bucket().faults = faults.iter().map(|fault| (*fault, times)).collect();
    }

    /// The names of the copies, oldest first.
    pub(super) fn copies(&self) -> Vec<String> {
        self.bucket().objects.keys().filter(|name| is_copy(name)).cloned().collect()
    }
}

fn is_copy(name: &str) -> bool {
    name.ends_with(".backup.gz.age")
}

async fn respond(
    State(bucket): State<Arc<Mutex<Bucket>>>,
    Query(query): Query<Parameters>,
    (method, uri, headers): (Method, Uri, HeaderMap),
    body: Bytes,
) -> Response {
    let mut bucket = bucket.lock().unwrap();
    let key = uri.path().trim_start_matches(&format!("/{BUCKET}")).trim_start_matches('/');
    if bucket.has(Fault::SkewedClock) {
        let later = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(2);
        let date = later.strftime("%a, %d %b %Y %H:%M:%S GMT").to_string();
        return ([("date", date)], error(403, "AccessDenied", "Request has expired"))
            .into_response();
    }
    if bucket.has(Fault::WrongRegion) {
        let moved = error(301, "PermanentRedirect", "Use the specified endpoint.");
        return ([("x-amz-bucket-region", "eu-west-1")], moved).into_response();
    }
    match (method.as_str(), query.contains_key("uploadId")) {
        ("GET", _) if key.is_empty() => bucket.describe(&query),
        ("GET", _) => bucket.download(key, &headers),
        ("POST", false) => {
            bucket.uploads.insert(key.to_owned(), BTreeMap::new());
            bucket.document("InitiateMultipartUploadResult", "<UploadId>one</UploadId>")
        }
        ("PUT", true) => bucket.store_part(key, &query, &headers, body.to_vec()),
        ("POST", true) => bucket.complete(key),
        ("DELETE", false) if bucket.has(Fault::RefusesDelete) => error(403, "AccessDenied", ""),
        ("DELETE", false) => {
            bucket.objects.remove(key);
            let marker = bucket.has(Fault::Versioned).to_string();
            (StatusCode::NO_CONTENT, [("x-amz-delete-marker", marker)]).into_response()
        }
        _ => StatusCode::NO_CONTENT.into_response(),
    }
}

impl Bucket {
    fn has(&mut self, fault: Fault) -> bool {
        let left = self.faults.iter_mut().find(|it| it.0 == fault && it.1 > 0);
        left.map(|(_, times)| *times -= 1).is_some()
    }

    fn document(&self, root: &str, content: &str) -> Response {
        format!("{PREAMBLE}<{root}{}>{content}</{root}>", self.namespace).into_response()
    }

    /// A listing has two files on a page.
    fn describe(&mut self, query: &Parameters) -> Response {
        if query.contains_key("lifecycle") && self.has(Fault::ExpiresVersions) {
            let rule = "<Rule><Filter/><Status>Enabled</Status><NoncurrentVersionExpiration>\
                <NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration></Rule>";
            return self.document("LifecycleConfiguration", rule);
        }
        if !query.contains_key("list-type") {
            return error(501, "NotImplemented", "");
        }
        if self.has(Fault::ThrottlesList) {
            return error(503, "SlowDown", "Please reduce your request rate.");
        }
        let skipped: usize = query.get("continuation-token").map_or(0, |it| it.parse().unwrap());
        let entry = |(key, bytes): (&String, &Vec<u8>)| {
            format!(
                "<Contents><Key>{key}</Key><LastModified>2026-01-01T00:00:00.000Z</LastModified>\
                 <ETag>x</ETag><Size>{}</Size></Contents>",
                bytes.len()
            )
        };
        let mut page: String = self.objects.iter().skip(skipped).take(2).map(entry).collect();
        if self.objects.len() > skipped + 2 {
            page += &format!("<NextContinuationToken>{}</NextContinuationToken>", skipped + 2);
        }
        self.document("ListBucketResult", &page)
    }

    fn download(&mut self, key: &str, headers: &HeaderMap) -> Response {
        if key.starts_with("erasures-") && self.has(Fault::ReplacesErasures) {
            let list = self.objects.remove(key).unwrap();
            self.objects.insert(key.replace("-1-", "-2-"), list);
        }
        let Some(mut bytes) = self.objects.get(key).cloned() else {
            return error(404, "NoSuchKey", "");
        };
        if key.starts_with("erasures-") && self.has(Fault::ThrottlesErasures) {
            return error(503, "SlowDown", "");
        }
        bytes[0] ^= u8::from(self.has(Fault::CorruptsDownload));
        let range = headers
            .get("range")
            .map(|it| it.to_str().unwrap().trim_matches(|c: char| !c.is_numeric()));
        let from: Option<usize> = range.map(|from| from.parse().unwrap());
        self.ranges.extend(from);
        let mut rest = bytes.split_off(from.unwrap_or(0));
        if is_copy(key) && self.has(Fault::CutsDownload) {
            rest.truncate(rest.len() / 2);
        }
        let status = if from.is_some() { StatusCode::PARTIAL_CONTENT } else { StatusCode::OK };
        (status, Body::from(rest)).into_response()
    }

    fn store_part(
        &mut self,
        key: &str,
        query: &Parameters,
        headers: &HeaderMap,
        mut part: Vec<u8>,
    ) -> Response {
        let middle = part.len() / 2;
        part[middle] ^= u8::from(is_copy(key) && self.has(Fault::CorruptsPart));
        match headers.get("content-md5") {
            Some(sent) if *sent != STANDARD.encode(Md5::digest(&part)) => {
                return error(400, "BadDigest", "");
            }
            None if self.has(Fault::Locked) => {
                return error(400, "InvalidRequest", "Content-MD5 is required");
            }
            _ => {}
        }
        self.uploads.get_mut(key).unwrap().insert(query["partNumber"].parse().unwrap(), part);
        [("etag", "\"not-a-checksum\"")].into_response()
    }

    fn complete(&mut self, key: &str) -> Response {
        let is_copy = is_copy(key);
        if is_copy && self.has(Fault::CompletesWithPreamble) {
            return PREAMBLE.into_response();
        }
        if is_copy && self.has(Fault::ThrottlesCompletion) {
            return error(200, "InternalError", "Please try again.");
        }
        let Some(parts) = self.uploads.remove(key) else { return error(404, "NoSuchUpload", "") };
        let mut bytes: Vec<u8> = parts.into_values().flatten().collect();
        if is_copy && self.has(Fault::StoresHalf) {
            bytes.truncate(bytes.len() / 2);
        }
        if !(is_copy && self.has(Fault::ForgetsCopy)) {
            self.objects.insert(key.to_owned(), bytes);
        }
        if is_copy && self.has(Fault::LosesCompletion) {
            return PREAMBLE.into_response();
        }
        self.document("CompleteMultipartUploadResult", "<ETag>\"x-1\"</ETag>")
    }
}

const PREAMBLE: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n  ";

fn error(status: u16, code: &str, message: &str) -> Response {
    let body = format!("{PREAMBLE}<Error><Code>{code}</Code><Message>{message}</Message></Error>");
    (StatusCode::from_u16(status).unwrap(), body).into_response()
}
