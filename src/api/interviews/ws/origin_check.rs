//! Origin checks for room sockets.
//!
//! A socket needs a ticket, which other sites cannot request. Refusing their origins as well keeps
//! a stolen ticket from being used in another person's browser.

use axum::http::{HeaderMap, Uri, header};
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_domain::id::InterviewId;
use greenroom_domain::refusal::Refusal;
use greenroom_http::connection::info::{ConnectionInfo, text};
use greenroom_http::extract::base_url::page_origin;
use greenroom_services::app::App;
use sha2::{Digest, Sha256};
use uuid::Uuid;

/// The path of a room's socket. If a proxy hides the page's host name, the path includes a token
/// which proves that this origin requested a ticket.
pub(crate) fn path(app: &App, headers: &HeaderMap, interview: InterviewId) -> String {
    let path = format!("/api/v1/rooms/{interview}/socket");
    match page_origin(headers) {
        Some(page) if !is_allowed_origin(app, headers, None, &page) => {
            let page_token = app.secrets.link(TokenPurpose::Page, page_id(&page, interview), 0);
            format!("{path}?page={page_token}")
        }
        _ => path,
    }
}

/// Refuses sockets from other sites' pages, even with a valid ticket.
pub(crate) fn check_origin(
    app: &App,
    headers: &HeaderMap,
    connection_info: Option<&ConnectionInfo>,
    uri: &Uri,
    interview: InterviewId,
) -> Result<(), Refusal> {
    let Some(origin) = headers.get(header::ORIGIN) else { return Ok(()) };
    let origin = origin.to_str().unwrap_or_default();
    let page_token = uri.query().and_then(|query| query.strip_prefix("page="));
    let page_token =
        page_token.and_then(|page_token| app.secrets.open_link(TokenPurpose::Page, page_token));
    if is_allowed_origin(app, headers, connection_info, origin)
        || page_token == Some((page_id(origin, interview), 0))
    {
        return Ok(());
    }
    app.notices.refused_origin(origin);
    Err(Refusal::denied(
        "this origin may not open sockets here; an admin should set public_url to it if it is the \
         site's address, or else add it to allowed_origins",
    ))
}

fn is_allowed_origin(
    app: &App,
    headers: &HeaderMap,
    connection_info: Option<&ConnectionInfo>,
    origin: &str,
) -> bool {
    let host = text(headers, &header::HOST).unwrap_or_default();
    ["http", "https"].iter().any(|scheme| format!("{scheme}://{host}") == origin)
        || app.public_url.as_deref() == Some(origin)
        || connection_info
            .is_some_and(|connection_info| connection_info.site.as_deref() == Some(origin))
        || app.allowed_origins.iter().any(|allowed| allowed == origin)
}

/// Hashes a page origin and an interview into one id.
fn page_id(page: &str, interview: InterviewId) -> Uuid {
    let digest: [u8; 32] = Sha256::digest(format!("{interview} {page}").as_bytes()).into();
    let mut id = [0; 16];
    id.copy_from_slice(&digest[..16]);
    Uuid::from_bytes(id)
}
