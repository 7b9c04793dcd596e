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

/// Extractor for whether the caller used a loopback address, as through an SSH tunnel, or none.
#[derive(Clone, Copy, Debug)]
pub struct ViaLoopback(pub bool);

impl FromRequestParts<SharedApp> for ViaLoopback {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &SharedApp) -> Result<ViaLoopback, ApiError> {
        let used = used_url(&parts.headers, &parts.extensions);
        Ok(ViaLoopback(used.is_none_or(|url| is_loopback(host_of(&url)))))
    }
}

/// `public_url`, or else the URL that the caller used. Loopback is used only if the node has no
/// other address.
fn resolve(app: &App, headers: &HeaderMap, extensions: &Extensions) -> String {
    if let Some(public) = &app.public_url {
        return public.clone();
    }
    let own = &app.own_url;
    let useful = |base_url: &String| !is_loopback(host_of(base_url)) || is_loopback(host_of(own));
    used_url(headers, extensions).filter(useful).unwrap_or_else(|| own.clone())
}

fn used_url(headers: &HeaderMap, extensions: &Extensions) -> Option<String> {
    page_origin(headers).or_else(|| extensions.get::<ConnectionInfo>()?.site.clone())
}

/// The `Origin` of a request from our own web app. Cookie requests have passed the CSRF check
/// (`caller`), so the header can be trusted.
pub fn page_origin(headers: &HeaderMap) -> Option<String> {
    if bearer(headers).is_some() || cookie(headers, SESSION_COOKIE).is_none() {
        return None;
    }
    origin(text(headers, &header::ORIGIN)?).ok()
}
