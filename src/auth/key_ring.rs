//! The key ring for access tokens: the current signing key, previous keys whose tokens are still
//! valid, and the next key, which is published in advance.
//!
//! **Invariant:** a token is verified only with the key that its `kid` names, and the algorithm is
//! fixed here (EdDSA), never by the token.

use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use greenroom_domain::time::Time;
use jsonwebtoken::{DecodingKey, EncodingKey};
use sha2::{Digest, Sha256};

use super::error::SecretsError;

/// The current, previous and next keys.
pub(super) struct KeyRing {
    pub(super) signing: EncodingKey,
    pub(super) present: VerifyingKey,
    former: Vec<(VerifyingKey, Time)>,
    next: Option<VerifyingKey>,
}

/// The ids (`kid`) of the keys.
pub struct KeyIds {
    /// The current signing key.
    pub present: String,
    /// The next signing key.
    pub next: Option<String>,
    /// Previous keys whose tokens are still accepted.
    pub former: Vec<String>,
}

/// A public key that verifies tokens.
pub(super) struct VerifyingKey {
    pub(super) id: String,
    pub(super) verifying: DecodingKey,
    bytes: Vec<u8>,
}

impl VerifyingKey {
    fn new(bytes: Vec<u8>) -> VerifyingKey {
        let id = hex(&Sha256::digest(&bytes)[..8]);
        VerifyingKey { id, verifying: DecodingKey::from_ed_der(&bytes), bytes }
    }

    /// Parses the stored form.
    fn open(text: &str) -> Result<VerifyingKey, SecretsError> {
        STANDARD.decode(text).map(VerifyingKey::new).map_err(|_| SecretsError::SigningKey)
    }

    /// The key as a JWK (RFC 8037).
    fn jwk(&self) -> serde_json::Value {
        serde_json::json!({
            "kty": "OKP",
            "crv": "Ed25519",
            "x": URL_SAFE_NO_PAD.encode(&self.bytes),
            "kid": self.id,
            "use": "sig",
            "alg": "EdDSA",
        })
    }

    /// The stored form (base64).
    pub(super) fn text(&self) -> String {
        STANDARD.encode(&self.bytes)
    }
}

impl KeyRing {
    /// Loads a signing key (PKCS #8, base64), with the previous and next public keys (base64).
    pub(super) fn open(
        signing_key: &str,
        former: &[(String, Time)],
        next: Option<&str>,
    ) -> Result<KeyRing, SecretsError> {
        let der = STANDARD.decode(signing_key).map_err(|_| SecretsError::SigningKey)?;
        let pair = Ed25519KeyPair::from_pkcs8(&der).map_err(|_| SecretsError::SigningKey)?;
        let former = former.iter().map(|(text, until)| Ok((VerifyingKey::open(text)?, *until)));
        Ok(KeyRing {
            signing: EncodingKey::from_ed_der(&der),
            present: VerifyingKey::new(pair.public_key().as_ref().to_vec()),
            former: former.collect::<Result<_, _>>()?,
            next: next.map(VerifyingKey::open).transpose()?,
        })
    }

    /// The key with this id, if its tokens are accepted now. The next key has signed nothing yet.
    pub(super) fn find(&self, id: &str, now: Time) -> Option<&VerifyingKey> {
        let present = [&self.present].into_iter();
        present.chain(self.unexpired_former_keys(now)).find(|key| key.id == id)
    }

    /// All keys as a JWK set, so that clients know the next key before it signs.
    pub(super) fn jwks(&self, now: Time) -> serde_json::Value {
        let others = self.unexpired_former_keys(now).chain(&self.next);
        let keys: Vec<_> =
            [&self.present].into_iter().chain(others).map(VerifyingKey::jwk).collect();
        serde_json::json!({ "keys": keys })
    }

    /// The keys' ids.
    pub(super) fn names(&self, now: Time) -> KeyIds {
        KeyIds {
            present: self.present.id.clone(),
            next: self.next.as_ref().map(|key| key.id.clone()),
            former: self.unexpired_former_keys(now).map(|key| key.id.clone()).collect(),
        }
    }

    /// The previous keys whose tokens are still accepted.
    fn unexpired_former_keys(&self, now: Time) -> impl Iterator<Item = &VerifyingKey> {
        self.former.iter().filter(move |(_, until)| *until > now).map(|(key, _)| key)
    }
}

/// Generates a signing key (PKCS #8, base64).
pub fn new_signing_key() -> Result<String, SecretsError> {
    let pair = Ed25519KeyPair::generate_pkcs8(&SystemRandom::new());
    Ok(STANDARD.encode(pair.map_err(|_| SecretsError::NoRandomness)?.as_ref()))
}

/// The public key of a signing key (base64).
pub fn public_half(signing_key: &str) -> Result<String, SecretsError> {
    Ok(KeyRing::open(signing_key, &[], None)?.present.text())
}

pub(super) fn hex(bytes: &[u8]) -> String {
    const DIGITS: &[u8; 16] = b"0123456789abcdef";
    let digit = |nibble: u8| char::from(DIGITS[usize::from(nibble)]);
    bytes.iter().flat_map(|byte| [digit(byte >> 4), digit(byte & 15)]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn next_key_is_published_but_verifies_no_token() {
        let [one, two] = [(); 2].map(|()| new_signing_key().unwrap());
        let next = public_half(&two).unwrap();
        let ring = KeyRing::open(&one, &[], Some(&next)).unwrap();
        let now = Time(1);
        let names = ring.names(now);
        let kids: Vec<_> = ring.jwks(now)["keys"].as_array().unwrap().clone();
        let kids: Vec<_> = kids.iter().map(|key| key["kid"].as_str().unwrap()).collect();
        let next_id = names.next.unwrap();
        assert_eq!(kids, [names.present.as_str(), next_id.as_str()]);
        assert!(ring.find(&names.present, now).is_some());
        assert!(ring.find(&next_id, now).is_none());
        let damaged = KeyRing::open(&one, &[], Some("%")).err();
        assert_eq!(damaged, Some(SecretsError::SigningKey));
    }
}
