//! Entity tags in headers (RFC 9110), and `If-Match` on positions, appointments and candidates.

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use greenroom_domain::revision::{RevisionCommand, TaggedRecord};
use greenroom_domain::schema_version::BOOKING;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::Serialize;

/// Makes a write depend on the request's `If-Match`, if it has one. Call it before staging any
/// other command.
pub(crate) async fn require<T>(
    app: &SharedApp,
    write: &WriteRequest<T>,
    headers: &HeaderMap,
    record: TaggedRecord,
) -> Result<(), ApiError> {
    let Some(if_match) = tags(headers, header::IF_MATCH) else { return Ok(()) };
    let read = move |db: &query::Connection| {
        let refusal = query::revision::check(db, record, &if_match)?;
        Ok((refusal, query::schema_version::current(db)?, if_match))
    };
    let (refusal, version, if_match) = app.replica.read(read).await?;
    refusal.map_or(Ok(()), Err)?;
    // Earlier schema versions have only the check above, which a simultaneous write can pass too.
    if version >= BOOKING {
        write.staged.before(RevisionCommand::Require { record, if_match }.into());
    }
    Ok(())
}

/// The tags of a header. A proxy that compresses responses marks a tag as weak or appends `-gzip`.
pub(crate) fn tags(headers: &HeaderMap, name: HeaderName) -> Option<Vec<String>> {
    let lists = headers.get_all(&name).iter().map(|list| list.to_str().unwrap_or_default());
    let tag = |text: &str| {
        let text = text.trim().trim_start_matches("W/").trim_matches('"');
        text.split('-').next().unwrap_or_default().to_owned()
    };
    headers.contains_key(&name).then(|| lists.flat_map(|list| list.split(',')).map(tag).collect())
}

/// Adds the `ETag` header.
pub(crate) fn tagged<T: Serialize, const STATUS: u16>(
    mut reply: Reply<T, STATUS>,
    tag: Option<String>,
) -> Reply<T, STATUS> {
    if let Some(value) = tag.and_then(|tag| HeaderValue::try_from(format!("\"{tag}\"")).ok()) {
        reply.headers_mut().insert(header::ETAG, value);
    }
    reply
}
