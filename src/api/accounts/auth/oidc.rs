//! OpenID Connect sign-in: the authorization code flow (OpenID Connect Core) with PKCE (RFC 7636).
//!
//! Nothing is stored before the callback: state, nonce and verifier are derived from the provider
//! and an id in a cookie, so any node can handle it. A successful callback is recorded with its
//! session, so a state works once.
//!
//! **Invariant:** a failed callback never opens a session. The user sees that sign-in failed, and
//! the reason is logged and shown to admins.

use axum::Json;
use axum::extract::{Path, Query, Request, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_auth::external_token::claim_rules::{
    GroupsGap, check_domain, claimed_role, trusted_email,
};
use greenroom_auth::external_token::{ExpectedClaims, ExternalClaims, VerifyError};
use greenroom_clients::oidc::back_channel::{CodeGrant, Tokens, form, user_info};
use greenroom_clients::oidc::{OidcClient, OidcMetadata};
use greenroom_cluster::fresh;
use greenroom_config::identity_providers::{ClaimRules, OidcSettings};
use greenroom_domain::command::IdempotencyKey;
use greenroom_domain::error_excerpt;
use greenroom_domain::limit::{BODY_OF_STRANGER_BYTES_MAX, http as limit};
use greenroom_domain::refusal::Refusal;
use greenroom_http::auth::credentials::cookie;
use greenroom_http::auth::external_identity::ClaimedIdentity;
use greenroom_http::error::ApiError;
use greenroom_http::extract::base_url::BaseUrl;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_http::write::{read_key, user_agent};
use greenroom_services::app::{App, SharedApp};
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sha2::{Digest, Sha256};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::accounts::auth::cookies::add_cookie_with;
use crate::accounts::auth::sign_on::{SignOn, SignOnRequest, sign_on};

/// The query parameters of the provider's redirect.
#[derive(Deserialize)]
pub(crate) struct CallbackQuery {
    code: Option<String>,
    state: Option<String>,
    iss: Option<String>,
    error: Option<String>,
    error_description: Option<String>,
}

/// One sign-in attempt, from the redirect to the provider until the callback.
struct OidcFlow {
    /// The id stored in the cookie.
    id: Uuid,
    /// The same id bound to one provider, so that another provider's callback cannot use it.
    bound: Uuid,
    /// The expiry time, in minutes since 1970.
    expires_minute: u32,
}

const COOKIE: &str = "greenroom_oidc";
const COOKIE_PATH: &str = "/api/v1/auth/oidc";

/// The scope of the idempotency records that mark a state as used. They outlast the state.
const USED_SCOPE: &str = "oidc";

/// An OpenID Connect provider that people can sign in with.
#[derive(Serialize, ToSchema)]
pub(crate) struct OidcProviderResponse {
    name: String,
    /// The path that starts the sign-in.
    start: String,
}

impl OidcFlow {
    fn new(provider: &OidcSettings, id: Uuid, expires_minute: u32) -> OidcFlow {
        let digest = Sha256::digest(format!("{id}\0{}\0{}", provider.slug(), provider.issuer));
        let bound = Uuid::from_bytes(std::array::from_fn(|n| digest[n]));
        OidcFlow { id, bound, expires_minute }
    }

    /// Restores the flow from the browser's cookie, if it matches `state` and has not expired.
    fn of(
        app: &App,
        provider: &OidcSettings,
        headers: &HeaderMap,
        state: &str,
    ) -> Option<OidcFlow> {
        let (id, expires_minute) =
            app.secrets.open_link(TokenPurpose::OidcCookie, cookie(headers, COOKIE)?)?;
        let flow = OidcFlow::new(provider, id, expires_minute);
        let sent = app.secrets.open_link(TokenPurpose::OidcState, state)?;
        (sent == (flow.bound, expires_minute) && current_minute(app) < expires_minute)
            .then_some(flow)
    }

    fn derive(&self, app: &App, purpose: TokenPurpose) -> String {
        let id = if purpose == TokenPurpose::OidcCookie { self.id } else { self.bound };
        app.secrets.link(purpose, id, self.expires_minute)
    }

    async fn is_used(&self, app: &App) -> Result<bool, ApiError> {
        let (key, now) = (self.id.to_string(), app.replica.now());
        let found = app.replica.read(move |db| query::idempotency::find(db, USED_SCOPE, &key, now));
        Ok(found.await?.is_some())
    }

    /// The record that marks the state as used. The fingerprint differs for each callback, so the
    /// second of two simultaneous ones is refused and not replayed.
    fn used_mark(&self) -> IdempotencyKey {
        IdempotencyKey {
            scope: USED_SCOPE.to_owned(),
            key: self.id.to_string(),
            fingerprint: fresh().to_string(),
        }
    }
}

/// Lists the providers for the sign-in page.
pub(crate) async fn list(
    State(app): State<SharedApp>,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<OidcProviderResponse>>, ApiError> {
    let items = app.oidc_providers.iter().map(|client| {
        let start = format!("{COOKIE_PATH}/{}/start", client.provider.slug());
        OidcProviderResponse { name: client.provider.name.clone(), start }
    });
    Ok(Json(paging.paginate(items.collect())?))
}

/// Redirects the browser to the provider.
pub(crate) async fn start(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    Path(name): Path<String>,
) -> Result<Response, ApiError> {
    let client = find(&app, &name)?;
    let metadata = match client.describe().await {
        Ok(metadata) => metadata,
        Err(why) => return Ok(record_failure(&app, client, "unreachable", &why)),
    };
    let flow = OidcFlow::new(&client.provider, fresh(), current_minute(&app) + limit::OIDC_MINUTES);
    let verifier = flow.derive(&app, TokenPurpose::OidcVerifier);
    let challenge = URL_SAFE_NO_PAD.encode(Sha256::digest(verifier.as_bytes()));
    let mut query = form(&[
        ("response_type", "code"),
        ("client_id", &client.provider.client_id),
        ("redirect_uri", &redirect_uri(&base_url, client)),
        ("scope", &client.provider.scopes.join(" ")),
        ("state", &flow.derive(&app, TokenPurpose::OidcState)),
        ("nonce", &flow.derive(&app, TokenPurpose::OidcNonce)),
        ("code_challenge", &challenge),
        ("code_challenge_method", "S256"),
    ]);
    if needs_form_post(&client.provider) {
        query.push_str("&response_mode=form_post");
    }
    let separator = if metadata.authorization.contains('?') { '&' } else { '?' };
    let mut response = see_other(&format!("{}{separator}{query}", metadata.authorization));
    let flow_cookie = flow.derive(&app, TokenPurpose::OidcCookie);
    set_flow_cookie(&mut response, &flow_cookie, limit::OIDC_MINUTES * 60);
    Ok(response)
}

/// Whether the provider is AD FS, which sends custom claims only with `response_mode=form_post`.
fn needs_form_post(provider: &OidcSettings) -> bool {
    provider.issuer.trim_end_matches('/').ends_with("/adfs")
        || provider.scopes.iter().any(|scope| scope == "allatclaims")
}

/// Passes a `form_post` response on to [`callback`]. Browsers withhold the flow's cookie from a
/// cross-site POST, but send it with the GET that follows. This route itself changes nothing.
pub(crate) async fn form_post(
    State(app): State<SharedApp>,
    Path(name): Path<String>,
    request: Request,
) -> Result<Response, ApiError> {
    // Every POST validates its idempotency key, even if it does not use it.
    read_key(request.headers())?;

    let slug = find(&app, &name)?.provider.slug();
    let body = axum::body::to_bytes(request.into_body(), BODY_OF_STRANGER_BYTES_MAX).await;
    let uri = body.ok().and_then(|body| Uri::try_from([&b"/?"[..], &body[..]].concat()).ok());
    let params = uri.and_then(|uri| Query::<CallbackQuery>::try_from_uri(&uri).ok());
    let Some(Query(params)) = params else {
        return Ok(failed("stale", "the posted form cannot be read"));
    };

    // Only these fields, so that a posted token never ends up in a URL.
    let fields = [
        ("code", &params.code),
        ("state", &params.state),
        ("iss", &params.iss),
        ("error", &params.error),
        ("error_description", &params.error_description),
    ];
    let given = fields.into_iter().filter_map(|(name, value)| Some((name, value.as_deref()?)));
    let query = form(&given.collect::<Vec<_>>());
    Ok(see_other(&format!("{COOKIE_PATH}/{slug}/callback?{query}")))
}

/// Handles the provider's redirect and opens a session.
pub(crate) async fn callback(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    Path(name): Path<String>,
    Query(params): Query<CallbackQuery>,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let client = find(&app, &name)?;
    let state = params.state.as_deref().unwrap_or_default();
    let Some(flow) = OidcFlow::of(&app, &client.provider, &headers, state) else {
        return Ok(failed("stale", "the state is not from this browser, or for another provider"));
    };
    if flow.is_used(&app).await? {
        return Ok(failed("stale", "the state was already used"));
    }
    if let Some(error) = &params.error {
        // Anyone can put text into this URL, so it is quoted and its source is named.
        let description = params.error_description.iter().map(|text| format!(": {text}"));
        let text = error.clone() + &description.collect::<String>();
        let text = error_excerpt::of_text(&text, &[client.secret.as_deref().unwrap_or_default()]);
        let why = format!("the browser came back with the error {text:?}");
        return Ok(record_failure(&app, client, "denied", &why));
    }
    let metadata = match client.describe().await {
        Ok(metadata) => metadata,
        Err(why) => return Ok(record_failure(&app, client, "unreachable", &why)),
    };
    let (claims, is_complete) =
        match verified_claims(&app, &base_url, client, &metadata, &flow, &params).await {
            Ok(found) => found,
            Err(why) => return Ok(record_failure(&app, client, "failed", &why)),
        };
    let rules = client.provider.rules();
    if let Err(why) = check_domain(&claims, &rules) {
        return Ok(record_failure(&app, client, "domain", &error_excerpt::of_text(&why, &[])));
    }
    // A claim that UserInfo failed to deliver does not show that the user has left their groups.
    let demote_without_claim = rules.demote_without_claim && is_complete;
    let rules = ClaimRules { demote_without_claim, ..rules };
    let identity = match ClaimedIdentity::read(&claims, &rules, app.replica.now()) {
        Ok(identity) => identity,
        Err(_) => return Ok(record_failure(&app, client, "failed", "the `sub` claim is invalid")),
    };

    let agent = user_agent(headers.get(header::USER_AGENT));
    let request = SignOnRequest { identity, is_directory: false, agent };
    let outcome = match sign_on(&app, request, None, Some(flow.used_mark())).await {
        Ok(outcome) => outcome,
        Err(ApiError::Refused(refusal)) => return Ok(failed("refused", &refusal.detail)),
        Err(error) => return Err(error),
    };
    app.sign_in_problems.set_failure(&client.provider.name, None);

    let mut response = see_other(match outcome {
        SignOn::Session(..) => "/",
        SignOn::NeedsProof(_) => "/link",
    });
    outcome.set_cookies(&app, response.headers_mut());
    set_flow_cookie(&mut response, "", 0);
    Ok(response)
}

/// Exchanges the authorization code for verified claims. Also returns whether they are complete.
async fn verified_claims(
    app: &App,
    base_url: &BaseUrl,
    client: &OidcClient,
    metadata: &OidcMetadata,
    flow: &OidcFlow,
    params: &CallbackQuery,
) -> Result<(ExternalClaims, bool), String> {
    let provider = &client.provider;
    if params.iss.as_ref().is_some_and(|issuer| *issuer != provider.issuer) {
        return Err("the response is from another issuer".to_owned());
    }
    let code = params.code.as_deref().ok_or("the provider sent no code")?;
    let verifier = flow.derive(app, TokenPurpose::OidcVerifier);
    let redirect = redirect_uri(base_url, client);
    let grant = CodeGrant { code, verifier: &verifier, redirect_uri: &redirect };
    let tokens = client.redeem(metadata, &grant).await?;
    let expected = ExpectedClaims { issuer: &provider.issuer, audience: &provider.client_id };
    let checked = metadata.jwks.verify(&tokens.id_token, &expected, app.replica.now()).await;
    let claims = checked.map_err(|why| match why {
        VerifyError::UnknownKey => {
            "no known key signed the id_token; check the provider's signing key and `algorithms`"
        }
        VerifyError::Refused(_) => {
            "the id_token has the wrong signature, issuer, audience or time; check `client_id` \
             and this machine's clock"
        }
    })?;
    check_binding(&claims, &provider.client_id, &flow.derive(app, TokenPurpose::OidcNonce))?;
    merge_user_info(metadata, &tokens, claims, provider).await
}

/// Checks that the ID token was issued for this client and this flow's nonce.
fn check_binding(claims: &ExternalClaims, client_id: &str, nonce: &str) -> Result<(), String> {
    if claims.get("nonce").and_then(Value::as_str) != Some(nonce) {
        return Err("the id_token has the wrong nonce".to_owned());
    }
    let several = claims.get("aud").and_then(Value::as_array).is_some_and(|aud| aud.len() > 1);
    match claims.get("azp") {
        None if several => Err("the id_token has several audiences but no azp claim".to_owned()),
        Some(party) if party != client_id => Err("the id_token is for another client".to_owned()),
        _ => Ok(()),
    }
}

/// Adds missing claims from the UserInfo endpoint. Many providers return groups, names and email
/// addresses only there. The ID token alone identifies the user, so a failure is not fatal.
async fn merge_user_info(
    metadata: &OidcMetadata,
    tokens: &Tokens,
    mut claims: ExternalClaims,
    provider: &OidcSettings,
) -> Result<(ExternalClaims, bool), String> {
    let rules = ClaimRules { demote_without_claim: false, ..provider.rules() };
    let lacks = |name: &str| !claims.contains_key(name);
    let lacks_claims = claimed_role(&claims, &rules).gap == Some(GroupsGap::Missing)
        || lacks("email")
        || lacks("name");
    // Okta sends the address in the ID token, and its verification only at UserInfo.
    let needs_user_info = lacks_claims
        || trusted_email(&claims, &rules).is_none()
        || rules.domain_claim.is_some_and(lacks);
    let (true, Some(url), Some(token)) =
        (needs_user_info, &metadata.userinfo, &tokens.access_token)
    else {
        return Ok((claims, true));
    };
    let mut user_claims = match user_info(url, token).await {
        Ok(user_claims) => user_claims,
        Err(error) => {
            tracing::warn!(why = error.why, "OIDC UserInfo failed, so only the ID token is used");
            return Ok((claims, error.refused));
        }
    };
    if user_claims.get("sub") != claims.get("sub") {
        let why = format!("{url} returned a different subject");
        // Its claims must not be used (OpenID Connect Core, 5.3.2). A full ID token needs none.
        return if lacks_claims { Err(why) } else { Ok((claims, true)) };
    }
    // A verification holds only for the address that it came with.
    let address = |claims: &ExternalClaims| Some(claims.get("email")?.as_str()?.to_lowercase());
    if address(&claims) != address(&user_claims) {
        let unused = if claims.contains_key("email") { &mut user_claims } else { &mut claims };
        unused.retain(|name, _| name != "email_verified" && name != "xms_edov");
    }
    for (name, value) in user_claims {
        // Claims of the signed ID token take precedence.
        claims.entry(name).or_insert(value);
    }
    Ok((claims, true))
}

fn find<'a>(app: &'a App, name: &str) -> Result<&'a OidcClient, Refusal> {
    let found = app.oidc_providers.iter().find(|client| client.provider.slug() == name);
    found.ok_or_else(|| Refusal::not_found("sign-in provider"))
}

pub(crate) fn redirect_uri(BaseUrl(base_url): &BaseUrl, client: &OidcClient) -> String {
    format!("{base_url}{COOKIE_PATH}/{}/callback", client.provider.slug())
}

fn current_minute(app: &App) -> u32 {
    u32::try_from(app.replica.now().0 / 60_000).unwrap_or(u32::MAX / 2)
}

/// Like [`failed`], for a reason that an admin may have to fix.
fn record_failure(app: &App, client: &OidcClient, error: &str, why: &str) -> Response {
    app.sign_in_problems.set_failure(&client.provider.name, Some(why));
    failed(error, why)
}

/// Logs the reason and redirects to the sign-in page, which explains the error code.
fn failed(trouble: &str, why: &str) -> Response {
    tracing::warn!(trouble, why, "OIDC sign-in failed");
    let mut response = see_other(&format!("/signin?trouble={trouble}"));
    set_flow_cookie(&mut response, "", 0);
    response
}

fn see_other(location: &str) -> Response {
    let location = HeaderValue::try_from(location).unwrap_or(HeaderValue::from_static("/signin"));
    (StatusCode::SEE_OTHER, [(header::LOCATION, location)]).into_response()
}

/// Sets the flow's cookie. It is `SameSite=Lax`, because the callback is a cross-site navigation.
fn set_flow_cookie(response: &mut Response, value: &str, seconds: u32) {
    let rest = format!("; Path={COOKIE_PATH}; Max-Age={seconds}; SameSite=Lax; HttpOnly");
    add_cookie_with(response.headers_mut(), COOKIE, value, &rest);
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn id_token_with_wrong_nonce_or_client_is_rejected() {
        let check = |claims: Value| check_binding(claims.as_object().unwrap(), "us", "n");
        assert!(check(json!({"nonce": "n", "aud": "us"})).is_ok());
        assert!(check(json!({"nonce": "n", "aud": ["us", "other"], "azp": "us"})).is_ok());
        for wrong in [
            json!({"aud": "us"}),
            json!({"nonce": "m", "aud": "us"}),
            json!({"nonce": ["n"], "aud": "us"}),
            json!({"nonce": "n", "aud": ["us", "other"]}),
            json!({"nonce": "n", "aud": "us", "azp": "other"}),
        ] {
            assert!(check(wrong.clone()).is_err(), "{wrong}");
        }
    }
}
