//! Errors in generating or loading the cluster's secrets.

/// Why the secrets cannot be generated or loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SecretsError {
    /// The system gave no random bytes.
    #[error("cannot generate a secret: the operating system gave no random bytes")]
    NoRandomness,
    /// The stored signing key is damaged.
    #[error("the cluster's signing key is not a base64 Ed25519 key in PKCS #8; restore a backup")]
    SigningKey,
    /// The key of the CA for browsers could not be derived.
    #[error("the key of the cluster's local certificate authority cannot be derived")]
    AuthorityKey,
    /// The stored link key is damaged.
    #[error("the cluster's link key is not {LINK_KEY_BYTES} bytes in base64; restore a backup")]
    LinkKey,
}

/// The output size of SHA-256, which the HMAC uses.
pub(super) const LINK_KEY_BYTES: usize = 32;
