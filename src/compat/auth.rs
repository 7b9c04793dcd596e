//! The released paths of `greenroom::auth`.

pub use self::{
    access_token as token, cluster_join as join, cluster_secrets as secret, error as fault,
    external_token as outside, failed_sign_in_audit as failures, key_ring as ring,
    rate_limiter as rate, socket_ticket as ticket, webhook_signature as webhook,
};
pub mod access_token {
    pub use greenroom_auth::access_token::{AUDIENCE, Claims};
}
pub mod cluster_join {
    pub use greenroom_auth::cluster_join::{
        JoinSide, JoinSide as Side, is_proven, prove, token_id,
    };
}
pub mod cluster_secrets {
    pub use greenroom_auth::cluster_secrets::{
        LinkClaims, LinkClaims as Named, Secrets, SecretsError as Fault, SecretsError,
        TokenPurpose as Purpose, TokenPurpose, hash_token, random_token,
    };
}
pub mod error {
    pub use greenroom_auth::error::{SecretsError as Fault, SecretsError};
}
pub mod external_token {
    pub use crate::compat::refusals::{external_user as stranger, read_unverified};
    pub use greenroom_auth::compat::{VerifyError as Failure, VerifyError};
    pub use greenroom_auth::external_token::{
        ExpectedClaims as Expected, ExpectedClaims, ExternalClaims as Claims, ExternalClaims,
        ExternalUser, ExternalUser as Stranger, IssuerKeys, IssuerKeys as Keys, peek, role,
    };
}
pub mod failed_sign_in_audit {
    pub use greenroom_auth::failed_sign_in_audit::{FailedSignIns, FailedSignIns as Failures};
}
pub mod key_ring {
    pub use greenroom_auth::key_ring::{KeyIds, KeyIds as KeyNames, new_signing_key, public_half};
}
pub mod password {
    pub use crate::compat::refusals::check_strength;
    pub use greenroom_auth::password::{DIGEST_SALT_BYTES, PasswordError, Passwords};
}
pub mod rate_limiter {
    pub use greenroom_auth::rate_limiter::{
        AuthAttempt as Attempt, AuthAttempt, ClientNetwork, ClientNetwork as Network, Limiter,
        PolicyOrigin as Origin, PolicyOrigin, RateStatus, RateStatus as Standing, RequesterId,
        RequesterId as Who,
    };
}
pub mod socket_ticket {
    pub use greenroom_auth::socket_ticket::{
        TicketHolder as Holder, TicketHolder, TicketStore as TicketBook, TicketStore,
    };
}
pub mod totp {
    pub use greenroom_auth::totp::{
        NoRandomness as NoChance, NoRandomness, RECOVERY_CODES, plain, recovery_codes, secret,
        step_by, step_of, uri,
    };
}
pub mod webhook_signature {
    pub use greenroom_auth::webhook_signature::{WebhookSigner as Signer, WebhookSigner};
}
