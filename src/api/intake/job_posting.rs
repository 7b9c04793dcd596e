//! Adds a position's title and schema.org `JobPosting` data to the HTML of its application page,
//! because link previews and most crawlers run no scripts.

use axum::body::{Body, to_bytes};
use axum::extract::State;
use axum::http::{HeaderMap, Uri};
use axum::response::Response;
use greenroom_domain::id::PositionId;
use greenroom_domain::limit;
use greenroom_domain::text_validation::in_one_line;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::intake::Opening;
use greenroom_store::query::{self, Connection};
use serde_json::json;

use crate::assets;

/// What a link preview shows of the description.
const SUMMARY_CHARS: usize = 200;

/// The fallback handler. Any other path is served as [`assets::serve`] does.
pub(crate) async fn serve(
    State(app): State<SharedApp>,
    uri: Uri,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let id: Option<PositionId> = uri.path().strip_prefix("/apply/").and_then(|id| id.parse().ok());
    let opening = match id {
        Some(id) => app.replica.read(move |db: &Connection| query::intake::opening(db, id)).await?,
        None => None,
    };
    if opening.is_none() && !(app.is_drill && assets::is_page(&uri)) {
        return Ok(assets::serve(uri, headers).await);
    }
    // Without `Accept-Encoding`, the page is not compressed.
    let (parts, body) = assets::serve(uri, HeaderMap::new()).await.into_parts();
    let page = to_bytes(body, limit::BODY_BYTES_MAX).await;
    let page = page.map_err(|error| Fault::new("cannot read the web app's page", error))?;
    let mut page = String::from_utf8_lossy(&page).into_owned();
    if let Some(opening) = opening {
        page = page.replacen("<title>Greenroom</title>", &head(&opening), 1);
    }
    if app.is_drill {
        assets::add_drill_banner(&mut page);
    }
    Ok(Response::from_parts(parts, Body::from(page)))
}

fn head(opening: &Opening) -> String {
    let description =
        if opening.description.is_empty() { &opening.title } else { &opening.description };
    let mut posting = json!({
        "@context": "https://schema.org", "@type": "JobPosting",
        "title": opening.title, "datePosted": opening.published_at,
        "description": escape(description).replace('\n', "<br>"),
        "hiringOrganization": {"@type": "Organization", "name": opening.organisation},
    });
    if !opening.page.location.is_empty() {
        posting["jobLocation"] = json!({"@type": "Place", "address": opening.page.location});
    }
    // No text can then end the script element.
    let posting = posting.to_string().replace('<', "\\u003c");
    let title = escape(&format!("{} · {}", opening.title, opening.organisation));
    let summary = escape(&in_one_line(description).chars().take(SUMMARY_CHARS).collect::<String>());
    format!(
        "<title>{title}</title><meta property=\"og:title\" content=\"{title}\" />\
         <meta property=\"og:description\" content=\"{summary}\" />\
         <script type=\"application/ld+json\">{posting}</script>"
    )
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
