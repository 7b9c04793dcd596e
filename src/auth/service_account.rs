//! Signs the JWT that a Google service account exchanges for an access token (RFC 7523).

use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{RSA_PKCS1_SHA256, RsaKeyPair};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use serde::Deserialize;
use serde_json::json;

/// The lifetime of an assertion. Google accepts an hour at most.
const ASSERTION_SECONDS: u64 = 600;

/// A service account with its private key.
pub struct ServiceAccount {
    email: String,
    key: RsaKeyPair,
    /// The token endpoint that the key file names.
    pub token_url: String,
}

/// The fields that are read from a JSON key file.
#[derive(Deserialize)]
struct KeyFile {
    client_email: String,
    private_key: String,
    token_uri: String,
}

impl ServiceAccount {
    /// Parses a JSON key file. The error repeats nothing from it.
    pub fn parse(text: &str) -> Result<ServiceAccount, &'static str> {
        let file: KeyFile = serde_json::from_str(text)
            .map_err(|_| "expected a JSON key with client_email, private_key and token_uri")?;
        let lines = file.private_key.lines().filter(|line| !line.starts_with("-----"));
        let der = STANDARD.decode(lines.collect::<String>()).unwrap_or_default();
        let key = RsaKeyPair::from_pkcs8(&der)
            .map_err(|_| "its private_key is not an RSA key in PKCS #8 format")?;
        Ok(ServiceAccount { email: file.client_email, key, token_url: file.token_uri })
    }

    /// The assertion for acting as `user`, issued at this Unix time.
    pub fn assertion(&self, user: &str, scope: &str, now: u64) -> Result<String, String> {
        let header = json!({"alg": "RS256", "typ": "JWT"});
        let claims = json!({
            "iss": self.email, "sub": user, "scope": scope, "aud": self.token_url,
            "iat": now, "exp": now + ASSERTION_SECONDS,
        });
        let signed =
            [header, claims].map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
        let mut signature = vec![0; self.key.public_modulus_len()];
        self.key
            .sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), signed.as_bytes(), &mut signature)
            .map_err(|_| "the service account's key cannot sign".to_owned())?;
        Ok(format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature)))
    }
}
