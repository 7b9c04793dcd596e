//! Fetches and renews the OAuth 2.0 access tokens with which the mail server is accessed.
//!
//! **Invariant:** secrets go only to the configured token endpoint, and tokens stay in memory.

use std::path::Path;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use greenroom_auth::service_account::ServiceAccount;
use greenroom_config::identity_providers::is_safe_url;
use greenroom_config::mail::MailOAuth;
use greenroom_domain::limit::http::{OUTSIDE_ANSWER_BYTES_MAX, OUTSIDE_ANSWER_SECONDS};
use greenroom_domain::operations::mail::MailOAuthLogin;
use serde_json::Value;
use tokio::sync::Mutex;

use super::secret;
use crate::http::{OutboundRequest, RequestLimits, TrustRoots, exchange};
use crate::oidc::back_channel::form;

const MICROSOFT_SCOPE: &str = "https://outlook.office365.com/.default";
const GOOGLE_SCOPE: &str = "https://mail.google.com/";

/// A token is renewed this long before it expires, so that it outlasts the login.
const RENEW_BEFORE: Duration = Duration::from_secs(120);

/// The longest time that a token is reused, and the lifetime of one that states none.
const LIFETIME_SECONDS_MAX: u64 = 3_600;

/// The source of access tokens for one mailbox.
pub(super) struct TokenSource {
    url: String,
    scope: Option<String>,
    grant: Grant,
    state: Mutex<TokenState>,
}

enum Grant {
    /// Client credentials, or the refresh token grant if the state holds a refresh token.
    Client { id: String, secret: String },
    /// A signed assertion that the service account acts as this user.
    ServiceAccount { account: Box<ServiceAccount>, user: String },
}

struct TokenState {
    /// The access token, and when to renew it.
    access: Option<(String, Instant)>,
    /// Microsoft replaces it on each use.
    refresh: Option<String>,
}

impl TokenSource {
    /// Validates the settings and loads the secrets, without contacting the endpoint.
    pub(super) fn open(settings: &MailOAuth, user: &str) -> Result<TokenSource, String> {
        let refresh = settings.refresh_token_file.as_deref().map(secret).transpose()?;
        let client = (&settings.token_url, &settings.client_id, &settings.client_secret_file);
        let (url, grant, scope) = match (client, &settings.service_account_file) {
            ((Some(url), Some(id), Some(file)), None) => {
                let grant = Grant::Client { id: id.clone(), secret: secret(file)? };
                (url.clone(), grant, refresh.is_none().then_some(MICROSOFT_SCOPE))
            }
            ((None, None, None), Some(file)) if refresh.is_none() => {
                let account = Box::new(service_account(file)?);
                let url = account.token_url.clone();
                (url, Grant::ServiceAccount { account, user: user.to_owned() }, Some(GOOGLE_SCOPE))
            }
            _ => {
                return Err("OAuth needs either mail.oauth_token_url, mail.oauth_client_id and \
                    mail.oauth_client_secret_file, or only mail.oauth_service_account_file"
                    .to_owned());
            }
        };
        let scope = settings.scope.clone().or(scope.map(str::to_owned));
        Ok(TokenSource {
            url,
            scope,
            grant,
            state: Mutex::new(TokenState { access: None, refresh }),
        })
    }

    /// The source for a client that an admin entered in the browser.
    pub(super) fn from_stored(login: MailOAuthLogin) -> TokenSource {
        TokenSource {
            url: login.token_url,
            scope: login.refresh_token.is_none().then(|| MICROSOFT_SCOPE.to_owned()),
            grant: Grant::Client { id: login.client_id, secret: login.client_secret },
            state: Mutex::new(TokenState { access: None, refresh: login.refresh_token }),
        }
    }

    /// The cached access token, if it is still valid.
    pub(super) async fn cached(&self) -> Option<String> {
        let access = self.state.lock().await.access.clone();
        access.filter(|(_, renew_at)| Instant::now() < *renew_at).map(|(token, _)| token)
    }

    /// Fetches a new access token.
    pub(super) async fn fetch(&self) -> Result<String, String> {
        let mut state = self.state.lock().await;
        state.access = None;
        let (mut fields, secrets) = self.fields(state.refresh.as_deref())?;
        fields.extend(self.scope.clone().map(|scope| ("scope", scope)));
        let pairs = fields.iter().chain(&secrets).map(|(name, value)| (*name, value.as_str()));
        let request = OutboundRequest::form(&self.url, form(&pairs.collect::<Vec<_>>()));
        let limits = RequestLimits {
            timeout: Duration::from_secs(OUTSIDE_ANSWER_SECONDS),
            bytes_max: OUTSIDE_ANSWER_BYTES_MAX,
        };
        let private: Vec<&str> = secrets.iter().map(|(_, value)| value.as_str()).collect();
        let body = exchange(request, &TrustRoots::MACHINE, limits).await;
        let body = body.map_err(|failure| failure.describe(&private))?;
        let response: Value = serde_json::from_slice(&body).unwrap_or_default();
        let token = response["access_token"].as_str().filter(|token| !token.is_empty());
        let token = token.ok_or("its response has no access_token")?.to_owned();
        // Microsoft's older endpoint sends the number as a string.
        let expires_in = &response["expires_in"];
        let seconds = expires_in.as_u64().or_else(|| expires_in.as_str()?.parse().ok());
        let lifetime = Duration::from_secs(seconds.unwrap_or(u64::MAX).min(LIFETIME_SECONDS_MAX));
        state.access =
            Some((token.clone(), Instant::now() + lifetime.saturating_sub(RENEW_BEFORE)));
        if let (Some(old), Some(new)) = (&mut state.refresh, response["refresh_token"].as_str()) {
            new.clone_into(old);
        }
        Ok(token)
    }

    /// The public and the secret fields of a token request.
    fn fields(&self, refresh: Option<&str>) -> Result<(Fields, Fields), String> {
        match &self.grant {
            Grant::Client { id, secret } => {
                let grant = if refresh.is_some() { "refresh_token" } else { "client_credentials" };
                let mut secrets = vec![("client_secret", secret.clone())];
                secrets.extend(refresh.map(|token| ("refresh_token", token.to_owned())));
                Ok((vec![("grant_type", grant.to_owned()), ("client_id", id.clone())], secrets))
            }
            Grant::ServiceAccount { account, user } => {
                let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
                let scope = self.scope.as_deref().unwrap_or(GOOGLE_SCOPE);
                let assertion = account.assertion(user, scope, now.as_secs())?;
                let grant = "urn:ietf:params:oauth:grant-type:jwt-bearer".to_owned();
                Ok((vec![("grant_type", grant)], vec![("assertion", assertion)]))
            }
        }
    }
}

type Fields = Vec<(&'static str, String)>;

fn service_account(path: &Path) -> Result<ServiceAccount, String> {
    let wrong = |why: &str| format!("{}: {why}", path.display());
    let text = std::fs::read_to_string(path).map_err(|error| wrong(&error.to_string()))?;
    let account = ServiceAccount::parse(&text).map_err(wrong)?;
    if is_safe_url(&account.token_url) {
        Ok(account)
    } else {
        Err(wrong("its token_uri is not an https address"))
    }
}
