//! Conditional requests on kits and drafts (RFC 9110): `ETag`, `If-Match` and `If-None-Match`.

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use greenroom_domain::command::{Command, KitPrecondition, RecruitingCommand};
use greenroom_domain::schema_version::RECRUITING;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::Serialize;

/// What a request changes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Target {
    Kit,
    Draft,
}

/// Makes a write depend on the request's conditional headers, if it has any.
pub(super) async fn require<T>(
    app: &SharedApp,
    write: &WriteRequest<T>,
    headers: &HeaderMap,
    (target, id): (Target, &str),
) -> Result<(), ApiError> {
    let if_match = tags(headers, header::IF_MATCH);
    let if_none_match = tags(headers, header::IF_NONE_MATCH);
    if if_match.is_none() && if_none_match.is_none() {
        return Ok(());
    }
    let is_draft = target == Target::Draft;
    let condition =
        KitPrecondition { id: id.to_owned(), of_draft: is_draft, if_match, if_none_match };
    let read = move |db: &query::Connection| {
        let refusal = query::kit_tag::check(db, &condition)?;
        Ok((refusal, query::schema_version::current(db)?, condition))
    };
    let (refusal, version, condition) = app.replica.read(read).await?;
    refusal.map_or(Ok(()), Err)?;
    // Earlier schema versions have only the check above, which a simultaneous write can pass too.
    if version >= RECRUITING {
        write.staged.before(Command::Recruit(Box::new(RecruitingCommand::Kit(condition))));
    }
    Ok(())
}

/// The tags of a header. A proxy that compresses responses marks a tag as weak or appends `-gzip`.
fn tags(headers: &HeaderMap, name: HeaderName) -> Option<Vec<String>> {
    let lists = headers.get_all(&name).iter().map(|list| list.to_str().unwrap_or_default());
    let tag = |text: &str| {
        let text = text.trim().trim_start_matches("W/").trim_matches('"');
        text.split('-').next().unwrap_or_default().to_owned()
    };
    headers.contains_key(&name).then(|| lists.flat_map(|list| list.split(',')).map(tag).collect())
}

/// Adds the `ETag` header.
pub(super) fn tagged<T: Serialize, const STATUS: u16>(
    mut reply: Reply<T, STATUS>,
    tag: Option<String>,
) -> Reply<T, STATUS> {
    if let Some(value) = tag.and_then(|tag| HeaderValue::try_from(format!("\"{tag}\"")).ok()) {
        reply.headers_mut().insert(header::ETAG, value);
    }
    reply
}
