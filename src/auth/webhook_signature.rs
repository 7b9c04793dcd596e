//! Signs webhook requests as the Standard Webhooks specification defines, so that a receiver can
//! verify their origin, integrity and freshness.

use aws_lc_rs::hmac;
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use greenroom_domain::limit;

/// Signs for one webhook.
pub struct WebhookSigner(hmac::Key);

/// The prefix of a base64-encoded secret.
const BASE64_PREFIX: &str = "whsec_";

impl WebhookSigner {
    /// Parses the shared secret: `whsec_` and base64, or any text.
    pub fn open(secret: &str) -> Result<WebhookSigner, String> {
        let bytes = match secret.strip_prefix(BASE64_PREFIX) {
            // The official libraries accept a secret without padding.
            Some(text) => STANDARD_NO_PAD
                .decode(text.trim_end_matches('='))
                .map_err(|_| format!("the secret is not valid base64 after {BASE64_PREFIX}"))?,
            None => secret.as_bytes().to_vec(),
        };
        let (length, min) = (bytes.len(), limit::WEBHOOK_SECRET_BYTES_MIN);
        if length < min {
            return Err(format!("the secret has {length} bytes, but at least {min} are needed"));
        }
        Ok(WebhookSigner(hmac::Key::new(hmac::HMAC_SHA256, &bytes)))
    }

    /// The `webhook-signature` header for a message id, Unix time and body.
    pub fn sign(&self, id: &str, timestamp: i64, body: &str) -> String {
        let proof = hmac::sign(&self.0, format!("{id}.{timestamp}.{body}").as_bytes());
        format!("v1,{}", STANDARD.encode(proof))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected signatures were computed with another program.
    #[test]
    fn signature_matches_known_vectors() {
        let (id, body) = ("019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1b", r#"{"event":"decision.made"}"#);
        for (secret, signature) in [
            (
                "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=",
                "v1,lry2Fz5ZGZMvYIZDlBFjRsFCVzv86XLSOKiz0Mk8OMQ=",
            ),
            ("a secret of thirty-two letters..", "v1,nL/afTDZ8QOdbykZmX8iLpnNyVY2jfUFJ14unYsdmDM="),
        ] {
            let signer = WebhookSigner::open(secret).unwrap();
            assert_eq!(signer.sign(id, 1_795_000_000, body), signature);
            assert_ne!(signer.sign(id, 1_795_000_001, body), signature);
        }
    }

    #[test]
    fn short_or_malformed_secret_is_rejected() {
        for (secret, why) in [
            ("", "0 bytes"),
            ("sesame", "6 bytes"),
            ("whsec_c2VzYW1l", "6 bytes"),
            ("whsec_no base64 at all, but long enough", "base64"),
        ] {
            let refused = WebhookSigner::open(secret).err().unwrap();
            assert!(refused.contains(why), "{secret}: {refused}");
            assert!(secret.is_empty() || !refused.contains(secret), "{refused}");
        }
    }
}
