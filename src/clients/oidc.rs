//! OIDC provider configuration, discovery and the self-test.

pub mod back_channel;

use std::sync::Arc;
use std::time::{Duration, Instant};

use greenroom_config::identity_providers::{GOOGLE, OidcSettings, is_safe_url};
use greenroom_domain::error_excerpt;
use greenroom_domain::limit::http as limit;
use serde_json::Value;
use tokio::sync::Mutex;

use super::http::{self as clients_http, OutboundRequest};
use super::jwks::{JwksCache, JwksSource};

/// An OIDC provider with its client secret and cached metadata.
pub struct OidcClient {
    /// The provider's settings.
    pub provider: OidcSettings,
    /// The client secret.
    pub secret: Option<String>,
    cached: Mutex<Option<(Instant, Arc<OidcMetadata>)>>,
}

/// The endpoints and keys from a provider's discovery document.
pub struct OidcMetadata {
    /// The authorization endpoint.
    pub authorization: String,
    pub(crate) token: String,
    /// The UserInfo endpoint.
    pub userinfo: Option<String>,
    /// The provider's signing keys.
    pub jwks: JwksCache,
    /// The scopes that it lists, if any.
    scopes: Vec<String>,
    /// The ways in which it lets a client authenticate, if it lists any.
    auth_methods: Vec<String>,
}

impl OidcClient {
    /// Loads the client secret. The provider is not contacted until the first sign-in.
    pub fn open(provider: OidcSettings) -> Result<OidcClient, String> {
        let secret = provider.client_secret_file.as_ref().map(|path| {
            let text = std::fs::read_to_string(path);
            let text = text.map_err(|error| format!("{}: {error}", path.display()))?;
            match text.lines().next().map(str::trim) {
                Some(secret) if !secret.is_empty() => Ok(secret.to_owned()),
                _ => Err(format!("{}: its first line is empty", path.display())),
            }
        });
        Ok(OidcClient { provider, secret: secret.transpose()?, cached: Mutex::default() })
    }

    /// Returns the provider's metadata, fetching it again when the cache expires.
    pub async fn describe(&self) -> Result<Arc<OidcMetadata>, String> {
        let mut cached = self.cached.lock().await;
        let max_age = Duration::from_secs(limit::ISSUER_KEYS_SECONDS);
        if let Some((at, known)) = cached.as_ref()
            && at.elapsed() < max_age
        {
            return Ok(known.clone());
        }
        let found = Arc::new(discover(&self.provider).await?);
        *cached = Some((Instant::now(), found.clone()));
        Ok(found)
    }
}

/// Fetches a provider's discovery document and keys, bypassing the cache, and compares them with
/// its settings. Both the result and the error are a sentence for an admin.
pub(crate) async fn check(provider: &OidcSettings) -> Result<String, String> {
    let metadata = discover(provider).await?;
    metadata.jwks.reload().await.map_err(|why| {
        format!("its signing keys cannot be used: {why}; check the provider's key and `algorithms`")
    })?;
    // Scopes that name an API (`api://…`, `urn:…`) are never listed.
    let is_unknown = |scope: &&str| {
        !scope.contains([':', '/']) && !metadata.scopes.iter().any(|listed| listed == scope)
    };
    let unknown: Vec<&str> =
        provider.scopes.iter().map(String::as_str).filter(is_unknown).collect();
    if !metadata.scopes.is_empty() && !unknown.is_empty() {
        return Err(format!(
            "it does not list these scopes as supported: {}; remove them from `scopes` or add them \
             at the provider, which lists: {}",
            unknown.join(", "),
            error_excerpt::of_text(&metadata.scopes.join(", "), &[])
        ));
    }
    let open = if provider.issuer == GOOGLE && provider.allowed_domains.is_empty() {
        "; set `allowed_domains`, or any Google account can sign in"
    } else {
        ""
    };
    Ok(format!(
        "the issuer, signing keys and scopes are valid; only a sign-in tests the secret{open}"
    ))
}

/// Fetches and validates the discovery document.
async fn discover(provider: &OidcSettings) -> Result<OidcMetadata, String> {
    let issuer = &provider.issuer;
    let url = format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'));
    let response = clients_http::ask(OutboundRequest::read(&url)).await?;
    let document: Value = serde_json::from_slice(&response).unwrap_or_default();
    match document["issuer"].as_str() {
        Some(named) if named == issuer => {}
        // Entra ID's `common` and `organizations` endpoints.
        Some(named) if named.contains("{tenantid}") => {
            return Err(format!("`issuer` is {issuer}, but it must contain your tenant id"));
        }
        Some(named) => {
            return Err(format!(
                "`issuer` is {issuer}, but the provider names a different issuer: {}; they must \
                 match exactly, including a final slash",
                error_excerpt::of_text(named, &[])
            ));
        }
        None => return Err(format!("{url} is not a discovery document; check `issuer`")),
    }
    let address = |name: &str| match document[name].as_str() {
        Some(address) if is_safe_url(address) => Ok(address.to_owned()),
        _ => Err(format!("{url}: `{name}` is not an https address")),
    };
    let list = |name: &str| serde_json::from_value(document[name].clone()).unwrap_or_default();
    let keys = JwksSource::Url(address("jwks_uri")?);
    Ok(OidcMetadata {
        authorization: address("authorization_endpoint")?,
        token: address("token_endpoint")?,
        userinfo: address("userinfo_endpoint").ok(),
        jwks: JwksCache::new(keys, provider.algorithms.clone()),
        scopes: list("scopes_supported"),
        auth_methods: list("token_endpoint_auth_methods_supported"),
    })
}

#[cfg(test)]
mod tests {
    use axum::routing::get;
    use axum::{Json, Router};
    use serde_json::json;

    use super::*;

    #[tokio::test]
    async fn check_reports_wrong_scopes_issuer_or_keys() {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let issuer = format!("http://{}/", listener.local_addr().unwrap());
        let discovery = json!({"issuer": issuer, "jwks_uri": format!("{issuer}keys"),
            "authorization_endpoint": issuer, "token_endpoint": issuer,
            "scopes_supported": ["openid", "email", "profile"]});
        let keys = json!({"keys": [{"kty": "RSA", "n": "AQAB", "e": "AQAB"}]});
        let provider = Router::new()
            .route("/.well-known/openid-configuration", get(Json(discovery)))
            .route("/keys", get(Json(keys)));
        tokio::spawn(axum::serve(listener, provider).into_future());
        for (name, value, is_ok, words) in [
            ("scopes", json!(["openid", "api://rooms/read"]), true, "valid"),
            ("scopes", json!(["openid", "groups"]), false, "as supported: groups;"),
            ("issuer", json!(issuer.trim_end_matches('/')), false, "final slash"),
            ("issuer", json!(format!("{issuer}realm")), false, "status 404"),
            ("algorithms", json!(["ES256"]), false, "signing keys cannot be used"),
        ] {
            let mut settings = json!({"name": "A", "issuer": issuer, "client_id": "rooms"});
            settings[name] = value;
            let found = check(&serde_json::from_value(settings).unwrap()).await;
            assert!(found.is_ok() == is_ok && format!("{found:?}").contains(words), "{found:?}");
        }
    }
}
