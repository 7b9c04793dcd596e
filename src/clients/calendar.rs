//! Downloads a calendar feed from an address that a user entered.
//!
//! **Invariant:** every request, also after a redirect, goes to an allowed host.
//!
//! **Invariant:** the address is a secret, so errors and logs contain only its host.

use std::io::Read;
use std::net::IpAddr;
use std::time::Duration;

use bytes::Bytes;
use flate2::Compression;
use flate2::bufread::GzEncoder;
use greenroom_config::calendar::CalendarHost;
use greenroom_domain::hiring::availability::{
    CalendarProblem, FEED_BYTES_MAX, FEED_SECONDS_MAX, FEED_TEXT_BYTES_MAX, GZIP_MAGIC,
};
use http::{Request, StatusCode, header};
use reqwest::Url;

use crate::http::{HttpError, HttpResponse, TrustRoots, send};

/// Providers' addresses have up to 300 characters.
const URL_BYTES_MAX: usize = 2_048;

/// Providers redirect once or twice, to the server that holds the account.
const REDIRECTS_MAX: usize = 5;

/// Microsoft 365 redirects to an error page unless the client names a browser that it supports.
const USER_AGENT: &str = concat!(
    "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/139.0.0.0 ",
    "Safari/537.36 greenroom/",
    env!("CARGO_PKG_VERSION")
);

/// How much of an uncompressed feed is held before it is compressed.
const BATCH_BYTES: usize = 1 << 20;

const TIMEOUT: Duration = Duration::from_secs(FEED_SECONDS_MAX);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// Normalises an address and checks that it may be requested. Nothing is contacted.
pub fn allowed_url(address: &str, hosts: &[CalendarHost]) -> Result<Url, CalendarProblem> {
    let url = parse(address).ok_or(CalendarProblem::InvalidAddress)?;
    let host = url.host_str().unwrap_or_default();
    let is_allowed = hosts.iter().any(|entry| entry.allows(host, url.port()));
    is_allowed.then_some(url).ok_or(CalendarProblem::HostNotAllowed)
}

/// The part of an address that may be shown.
pub fn host_of(address: &str) -> Option<String> {
    parse(address)?.host_str().map(str::to_owned)
}

fn parse(address: &str) -> Option<Url> {
    let (scheme, rest) = address.trim().split_once("://")?;
    let is_webcal = ["webcal", "webcals"].iter().any(|name| scheme.eq_ignore_ascii_case(name));
    let url = Url::parse(&format!("{}://{rest}", if is_webcal { "https" } else { scheme })).ok()?;
    let host = url.host_str()?.trim_matches(['[', ']']);
    let is_loopback = host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
    let is_private = url.scheme() == "https" || (url.scheme() == "http" && is_loopback);
    let has_credentials = !url.username().is_empty() || url.password().is_some();
    (is_private && !has_credentials && address.len() <= URL_BYTES_MAX).then_some(url)
}

/// Downloads a feed, and returns it as gzip. Only the parser process decompresses it.
pub async fn download(address: &str, hosts: &[CalendarHost]) -> Result<Bytes, CalendarProblem> {
    let feed = tokio::time::timeout(TIMEOUT, follow(allowed_url(address, hosts)?, hosts));
    feed.await.unwrap_or(Err(CalendarProblem::Unreachable))
}

async fn follow(mut url: Url, hosts: &[CalendarHost]) -> Result<Bytes, CalendarProblem> {
    for _ in 0..=REDIRECTS_MAX {
        let request = Request::get(url.as_str())
            .header(header::ACCEPT, "text/calendar, */*;q=0.5")
            .header(header::ACCEPT_ENCODING, "gzip")
            .header(header::USER_AGENT, USER_AGENT)
            .body(Bytes::new())
            .map_err(|_| CalendarProblem::InvalidAddress)?;
        let response = send(&request, &TrustRoots::MACHINE, CONNECT_TIMEOUT).await;
        let response = response.map_err(|error| problem(&url, &error))?;
        let status = response.status();
        if status == StatusCode::OK {
            return compressed_body(response).await.map_err(|error| problem(&url, &error));
        }
        if !status.is_redirection() {
            tracing::warn!(host = url.host_str(), %status, "cannot download a calendar");
            if status.is_server_error() || status == StatusCode::TOO_MANY_REQUESTS {
                return Err(CalendarProblem::Unreachable);
            }
            return Err(CalendarProblem::Refused);
        }
        let location = response.headers().get(header::LOCATION);
        let next = location.and_then(|value| url.join(value.to_str().ok()?).ok());
        let next = next.ok_or(CalendarProblem::Redirected)?;
        url = allowed_url(next.as_str(), hosts).map_err(|_| {
            tracing::warn!(
                host = next.host_str(),
                "a calendar redirects to a host that is not allowed"
            );
            CalendarProblem::Redirected
        })?;
    }
    Err(CalendarProblem::Redirected)
}

/// The first bytes show whether a body is gzip already, because some servers do not declare it.
async fn compressed_body(mut response: HttpResponse) -> Result<Bytes, HttpError> {
    let mut feed = Vec::new();
    let mut is_gzip = None;
    let mut received = 0;
    loop {
        let mut batch = Vec::new();
        while batch.len() < BATCH_BYTES
            && let Some(chunk) = response.chunk(TIMEOUT).await?
        {
            batch.extend_from_slice(&chunk);
        }
        let is_last = batch.len() < BATCH_BYTES;
        received += batch.len();
        if received > FEED_TEXT_BYTES_MAX {
            return Err(HttpError::TooLarge(FEED_TEXT_BYTES_MAX));
        }
        if !*is_gzip.get_or_insert(batch.starts_with(&GZIP_MAGIC)) {
            batch = gzip_member(batch).await.map_err(|why| HttpError::Transfer(why.to_string()))?;
        }
        if feed.len() + batch.len() > FEED_BYTES_MAX {
            return Err(HttpError::TooLarge(FEED_BYTES_MAX));
        }
        feed.append(&mut batch);
        if is_last {
            return Ok(feed.into());
        }
    }
}

async fn gzip_member(text: Vec<u8>) -> std::io::Result<Vec<u8>> {
    let compress = move || {
        let mut member = Vec::new();
        let read = GzEncoder::new(text.as_slice(), Compression::new(2)).read_to_end(&mut member);
        read.map(|_| member)
    };
    tokio::task::spawn_blocking(compress).await?
}

fn problem(url: &Url, error: &HttpError) -> CalendarProblem {
    tracing::warn!(host = url.host_str(), %error, "cannot download a calendar");
    match error {
        HttpError::TooLarge(_) => CalendarProblem::TooLarge,
        HttpError::Connect(_) | HttpError::Transfer(_) => CalendarProblem::Unreachable,
    }
}
