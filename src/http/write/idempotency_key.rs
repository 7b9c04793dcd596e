//! Idempotency keys and the request fingerprints that detect a reused key.

use axum::http::HeaderMap;
use greenroom_auth::password::DIGEST_SALT_BYTES;
use greenroom_domain::command::IdempotencyKey;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_validation;
use greenroom_services::app::SharedApp;
use greenroom_services::app::idempotency::KeyName;
use sha2::{Digest, Sha256};

use crate::error::ApiError;

/// An idempotency key scoped to its owner.
#[derive(Clone)]
pub(super) struct ScopedKey {
    name: KeyName,
    material: FingerprintInput,
}

/// The input of a request's fingerprint.
#[derive(Clone)]
pub(super) struct FingerprintInput {
    /// SHA-256 over method, path and body.
    plain: String,
    /// The body's passwords. Fingerprints are stored, and a fast hash of a password can be
    /// brute-forced, so they are hashed separately.
    secret: Option<String>,
}

impl FingerprintInput {
    /// From a raw body.
    pub(super) fn of(target: &str, body: &[u8]) -> FingerprintInput {
        let (body, secret) = split_secrets(body);
        FingerprintInput { plain: sha256([target.as_bytes(), b"\0", &body]), secret }
    }

    /// From the parts of a multipart form, because clients pick a new boundary for each retry.
    pub(super) fn of_parts(target: &str, parts: [&[u8]; 3]) -> FingerprintInput {
        let [name, media_type, bytes] = parts;
        let plain = sha256([target.as_bytes(), b"\0", name, b"\0", media_type, b"\0", bytes]);
        FingerprintInput { plain, secret: None }
    }
}

impl ScopedKey {
    pub(super) fn new(scope: String, key: &str, material: FingerprintInput) -> ScopedKey {
        ScopedKey { name: (scope, key.to_owned()), material }
    }

    pub(super) fn name(&self) -> &KeyName {
        &self.name
    }

    /// A SHA-256 digest of the scope and key.
    pub(super) fn digest(&self) -> String {
        sha256([self.name.0.as_bytes(), b"\0", self.name.1.as_bytes()])
    }

    /// The idempotency record for the command's envelope.
    pub(super) async fn once(&self, app: &SharedApp) -> Result<IdempotencyKey, ApiError> {
        let (scope, key) = self.name.clone();
        Ok(IdempotencyKey { scope, key, fingerprint: self.fingerprint(app).await? })
    }

    /// The request's fingerprint. It includes passwords by their slow hash, so a replay needs the
    /// same passwords.
    pub(super) async fn fingerprint(&self, app: &SharedApp) -> Result<String, ApiError> {
        let Some(secret) = &self.material.secret else { return Ok(self.material.plain.clone()) };
        let key_hash = Sha256::digest(self.digest());
        let mut salt = [0; DIGEST_SALT_BYTES];
        salt.copy_from_slice(&key_hash[..DIGEST_SALT_BYTES]);
        let secret = app.passwords.digest(secret.clone(), salt).await?;
        Ok(sha256([self.material.plain.as_bytes(), &secret]))
    }
}

/// Reads and validates the `Idempotency-Key` header.
pub fn read_key(headers: &HeaderMap) -> Result<Option<String>, ApiError> {
    let mut values = headers.get_all("idempotency-key").iter();
    let Some(value) = values.next() else { return Ok(None) };
    if values.next().is_some() {
        let detail = "was sent twice; send one key per request";
        return Err(Refusal::field("Idempotency-Key", detail).into());
    }
    let value = value.to_str().unwrap_or_default();
    let key = text_validation::key("Idempotency-Key", value, limit::IDEMPOTENCY_KEY_CHARS_MAX)?;
    Ok(Some(key))
}

pub(super) fn mismatch() -> Refusal {
    Refusal::new(
        RefusalCode::IdempotencyMismatch,
        "this Idempotency-Key was used for another request; use a new key for a new request",
    )
}

/// Splits a body into everything but its password fields, and those fields.
fn split_secrets(body: &[u8]) -> (Vec<u8>, Option<String>) {
    let is_secret = |name: &str| name.ends_with("password");
    match serde_json::from_slice::<serde_json::Value>(body) {
        Ok(serde_json::Value::Object(mut fields)) if fields.keys().any(|name| is_secret(name)) => {
            let mut secret = fields.clone();
            secret.retain(|name, _| is_secret(name));
            fields.retain(|name, _| !is_secret(name));
            let [rest, secret] = [fields, secret].map(serde_json::Value::Object);
            (rest.to_string().into_bytes(), Some(secret.to_string()))
        }
        _ => (body.to_vec(), None),
    }
}

fn sha256<const N: usize>(parts: [&[u8]; N]) -> String {
    let mut hash = Sha256::new();
    for part in parts {
        hash.update(part);
    }
    hash.finalize().iter().map(|byte| format!("{byte:02x}")).collect()
}
