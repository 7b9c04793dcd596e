//! Determines the base URL for generated links.
//!
//! **Invariant:** a link for another person never uses a host name that an attacker could choose.

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::http::{Extensions, HeaderMap, header};
use greenroom_config::origin;
use greenroom_services::app::{App, SharedApp};

use crate::auth::caller::SESSION_COOKIE;
use crate::auth::credentials::{bearer, cookie};
use crate::connection::info::{ConnectionInfo, host_of, is_loopback, text};
use crate::error::ApiError;

/// Extractor for the base URL of links.
#[derive(Clone, Debug)]
pub struct BaseUrl(pub String);

impl FromRequestParts<SharedApp> for BaseUrl {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, app: &SharedApp) -> Result<BaseUrl, ApiError> {
        Ok(BaseUrl(resolve(app, &parts.headers, &parts.extensions)))
    }
}

/// `public_url`, or else the URL that the caller used. Loopback is used only if the node has no
/// other address.
fn resolve(app: &App, headers: &HeaderMap, extensions: &Extensions) -> String {
    if let Some(public) = &app.public_url {
        return public.clone();
    }
    let request_site =
        extensions.get::<ConnectionInfo>().and_then(|request_site| request_site.site.clone());
    let own = &app.own_url;
    let useful = |base_url: &String| !is_loopback(host_of(base_url)) || is_loopback(host_of(own));
    page_origin(headers).or(request_site).filter(useful).unwrap_or_else(|| own.clone())
}

/// The `Origin` of a request from our own web app. Cookie requests have passed the CSRF check
/// (`caller`), so the header can be trusted.
pub fn page_origin(headers: &HeaderMap) -> Option<String> {
    if bearer(headers).is_some() || cookie(headers, SESSION_COOKIE).is_none() {
        return None;
    }
    origin(text(headers, &header::ORIGIN)?).ok()
}
