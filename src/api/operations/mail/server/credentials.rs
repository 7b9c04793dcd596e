//! Validates the mail server's password or OAuth client, and keeps the secrets that a request omits.

use greenroom_clients::calendar::host_of;
use greenroom_config::calendar::CalendarHost;
use greenroom_config::identity_providers::is_safe_url;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::operations::mail::{MailLogin, MailOAuthLogin, MailSettings};
use greenroom_domain::refusal::FieldError;
use greenroom_domain::text_validation::wrong;
use serde::{Deserialize, Deserializer};
use utoipa::ToSchema;

use super::MailServerBody;

/// A user name or password. Some providers use a long API key for both.
const CREDENTIAL_BYTES_MAX: usize = 1_024;

/// A field of an OAuth client. Refresh tokens are the longest, at a few kilobytes.
const OAUTH_BYTES_MAX: usize = 8_192;

/// An OAuth 2.0 client. Omitted secrets are kept while the server, endpoint and client id are.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MailOAuthBody {
    /// The token endpoint: an https address, or one on this machine.
    token_url: String,
    client_id: String,
    #[serde(default)]
    client_secret: Option<String>,
    /// Without one, the client credentials grant is used, with the scope of Microsoft 365.
    #[serde(default)]
    refresh_token: Option<String>,
}

/// Distinguishes null from an omitted field.
pub(super) fn given<'de, D: Deserializer<'de>>(
    oauth: D,
) -> Result<Option<Option<MailOAuthBody>>, D::Error> {
    Option::deserialize(oauth).map(Some)
}

/// Sets the login or the OAuth client of `next`.
pub(super) fn resolve(
    body: &MailServerBody,
    stored: Option<MailSettings>,
    next: &mut MailSettings,
) -> Result<(), FieldError> {
    let username = line("username", body.username.as_deref(), CREDENTIAL_BYTES_MAX)?;
    let password = line("password", body.password.as_deref(), CREDENTIAL_BYTES_MAX)?;

    let had_oauth = stored.as_ref().is_some_and(|stored| stored.oauth.is_some());
    let kept = stored.filter(|stored| stored.is_same_server(next));
    let (kept_login, kept_oauth) = kept.map(|kept| (kept.login, kept.oauth)).unwrap_or_default();

    match (&body.oauth, password) {
        (Some(Some(_)), Some(_)) => {
            return Err(wrong("password", "must be omitted with OAuth").with_key(ErrorKey::Invalid));
        }
        (Some(Some(oauth)), None) => {
            next.oauth = Some(Box::new(oauth_login(oauth, username, kept_oauth.as_deref())?));
        }
        (None, None) if had_oauth => {
            let kept = kept_oauth.ok_or_else(secret_required)?;
            next.oauth = Some(Box::new(MailOAuthLogin { username, ..*kept }));
        }
        (_, password) => next.login = password_login(username, password, kept_login)?,
    }
    Ok(())
}

fn password_login(
    username: Option<String>,
    password: Option<String>,
    kept: Option<MailLogin>,
) -> Result<Option<MailLogin>, FieldError> {
    match (username, password) {
        (None, None) => Ok(None),
        (None, Some(_)) => {
            Err(wrong("username", "is required with a password")
                .with_key(ErrorKey::UsernameRequired))
        }
        (Some(username), None) => {
            kept.filter(|kept| kept.username == username).map(Some).ok_or_else(|| {
                let detail = "is required for a new host, port, security, certificate or user name";
                wrong("password", detail).with_key(ErrorKey::PasswordRequiredAgain)
            })
        }
        (Some(username), Some(password)) => Ok(Some(MailLogin { username, password })),
    }
}

fn oauth_login(
    body: &MailOAuthBody,
    username: Option<String>,
    kept: Option<&MailOAuthLogin>,
) -> Result<MailOAuthLogin, FieldError> {
    let token_url = body.token_url.trim().to_owned();
    if !is_allowed_endpoint(&token_url) {
        let detail = "must be an https address that is not link-local, or one on this machine";
        return Err(wrong("oauth.token_url", detail).with_key(ErrorKey::Invalid));
    }
    let client_id = line("oauth.client_id", Some(&body.client_id), OAUTH_BYTES_MAX)?
        .ok_or_else(|| wrong("oauth.client_id", "is required").with_key(ErrorKey::Required))?;

    let kept = kept.filter(|kept| kept.token_url == token_url && kept.client_id == client_id);
    let client_secret =
        line("oauth.client_secret", body.client_secret.as_deref(), OAUTH_BYTES_MAX)?
            .or_else(|| kept.map(|kept| kept.client_secret.clone()))
            .ok_or_else(secret_required)?;
    let refresh_token =
        line("oauth.refresh_token", body.refresh_token.as_deref(), OAUTH_BYTES_MAX)?
            .or_else(|| kept?.refresh_token.clone());

    Ok(MailOAuthLogin { username, token_url, client_id, client_secret, refresh_token })
}

/// An admin may name the same hosts as for calendars. Only the operator can name any other.
pub(crate) fn is_allowed_endpoint(url: &str) -> bool {
    is_safe_url(url) && host_of(url).is_some_and(|host| CalendarHost::parse_narrow(&host).is_ok())
}

fn secret_required() -> FieldError {
    let detail = "is required for a new host, port, security, certificate, endpoint or client id";
    wrong("oauth.client_secret", detail).with_key(ErrorKey::Required)
}

/// A trimmed line; `None` if it is empty.
pub(crate) fn line(
    field: &str,
    value: Option<&str>,
    max: usize,
) -> Result<Option<String>, FieldError> {
    let value = value.unwrap_or_default().trim();
    if value.len() > max || value.contains(char::is_control) {
        let detail = format!("must be one line of at most {max} bytes");
        return Err(wrong(field, detail).with_key(ErrorKey::OneLine { max }));
    }
    Ok((!value.is_empty()).then(|| value.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endpoint_is_not_link_local_in_any_notation() {
        for host in ["169.254.0.7", "0xa9fe0007", "[::ffff:169.254.0.7]", "[fe80::7]", "0.0.0.0"] {
            assert!(!is_allowed_endpoint(&format!("https://{host}/token")), "{host}");
        }
        for url in ["https://id.example.org/token", "https://10.0.0.7/", "http://[::1]:8080/"] {
            assert!(is_allowed_endpoint(url), "{url}");
        }
    }
}
