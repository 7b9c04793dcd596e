//! The replicated state of the certificate that the leader orders by ACME (RFC 8555).
//!
//! **Invariant:** an attempt is recorded before the issuer is contacted, so restarts and failovers
//! cannot use up the issuer's rate limits.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::schema_version::{CERTIFICATES, FILE_STORE};
use crate::time::Time;

const MINUTE_MS: i64 = 60_000;

/// The wait after a first attempt that a crash or a failover interrupted.
const INTERRUPTED_MS: i64 = 5_000;

/// The wait after the first failure. Doubling it stays within five failed validations an hour,
/// which is what Let's Encrypt allows.
const BACKOFF_MS_MIN: i64 = 2 * MINUTE_MS;

/// The longest wait between attempts, so that a fix takes effect on the same day.
const BACKOFF_MS_MAX: i64 = 6 * 60 * MINUTE_MS;

/// The longest wait that an issuer can ask for. Let's Encrypt counts certificates by the week.
pub const RETRY_AFTER_MS_MAX: i64 = 7 * 24 * 60 * MINUTE_MS;

/// Text that contains a private key.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyText(pub String);

/// What the leader's settings ask for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcmeRequest {
    /// The name to certify.
    pub domain: String,
    /// The issuer's directory URL.
    pub directory: String,
    /// A hash of the other ACME settings, so that correcting one ends the back-off.
    pub options: String,
}

/// An issued certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcmeCertificate {
    /// The certified name.
    pub domain: String,
    /// The issuer's directory URL.
    pub directory: String,
    /// The certificate and its intermediates (PEM).
    pub chain: String,
    /// Its private key (PEM).
    pub key: KeyText,
    /// The start of its validity.
    pub not_before: Time,
    /// The end of its validity.
    pub not_after: Time,
}

/// An HTTP-01 challenge. Both parts are public.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcmeChallenge {
    /// The last segment of the path that the issuer requests.
    pub token: String,
    /// The response that it expects.
    pub response: String,
}

/// An order that was validated. The issuer counts its certificate even if it is never fetched.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PendingOrder {
    /// The order's URL.
    pub url: String,
    /// The private key (PEM) for which the certificate is requested.
    pub key: KeyText,
    /// When it was validated.
    pub at: Time,
}

/// Why an attempt failed, grouped by what the operator has to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FailureCause {
    /// The leader cannot connect to the issuer.
    Unreachable,
    /// The issuer cannot resolve the name.
    Dns,
    /// The issuer cannot connect to port 80.
    Connection,
    /// Another server responded to the challenge.
    WrongServer,
    /// The issuer's policy or a CAA record forbids the name.
    Name,
    /// The issuer refused to create an account, or no longer accepts it.
    Account,
    /// The issuer's rate limit was reached.
    RateLimited,
    /// Anything else.
    Other,
}

/// A failed attempt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcmeFailure {
    /// The kind of failure.
    pub cause: FailureCause,
    /// An excerpt of the error.
    pub detail: String,
}

/// A step in ordering or renewing the certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum AcmeCommand {
    /// Starts an attempt.
    Begin {
        /// What is ordered.
        request: AcmeRequest,
        /// When to try again if no result is recorded.
        retry_at: Time,
    },
    /// Stores a new account at the issuer.
    StoreAccount {
        /// Its URL and key.
        credentials: KeyText,
    },
    /// Publishes a challenge on every node.
    PublishChallenge(AcmeChallenge),
    /// Ends an attempt with a certificate.
    StoreCertificate {
        /// The certificate.
        certificate: AcmeCertificate,
        /// The earliest time for another order.
        retry_at: Time,
    },
    /// Ends an attempt with a failure.
    Fail {
        /// What went wrong.
        failure: AcmeFailure,
        /// When to try again.
        retry_at: Time,
    },
    /// Stores the renewal time that the issuer suggests (RFC 9773).
    ScheduleRenewal {
        /// The time.
        renew_at: Time,
    },
    /// Ends the wait after a failure.
    Retry,
    /// Stores an order before it is finalised, so that any later attempt can resume it.
    StoreOrder(PendingOrder),
    /// Pauses an attempt while the issuer is processing the order.
    Postpone {
        /// When to ask again.
        retry_at: Time,
    },
}

impl AcmeCommand {
    /// All are vital, because signing in needs a valid certificate.
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Begin { .. }
            | Self::StoreAccount { .. }
            | Self::PublishChallenge(_)
            | Self::StoreCertificate { .. }
            | Self::Fail { .. }
            | Self::ScheduleRenewal { .. }
            | Self::Retry => Policy::since(CERTIFICATES).vital(),
            Self::StoreOrder(_) | Self::Postpone { .. } => Policy::since(FILE_STORE).vital(),
        }
    }
}

/// The account, the certificate and the progress of orders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcmeState {
    /// What the last attempt ordered.
    pub request: AcmeRequest,
    /// The account at that issuer.
    pub account: Option<KeyText>,
    /// The challenge of the running attempt.
    pub challenge: Option<AcmeChallenge>,
    /// The order to resume. Absent in JSON, so that older releases store the same text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order: Option<PendingOrder>,
    /// The newest certificate.
    pub certificate: Option<AcmeCertificate>,
    /// The renewal time that its issuer suggests.
    pub suggested_renewal: Option<Time>,
    /// Whether the certificate came from a backup, and so has to be replaced.
    pub is_restored: bool,
    /// The attempts since the last certificate, including a running one.
    pub attempts: u32,
    /// Whether the last attempt has no result yet.
    pub is_ordering: bool,
    /// The last failure since the last certificate.
    pub failure: Option<AcmeFailure>,
    /// The earliest time for the next attempt.
    pub retry_at: Time,
}

impl AcmeCertificate {
    /// The length of its validity.
    pub fn lifetime_ms(&self) -> i64 {
        self.not_after.0 - self.not_before.0
    }

    /// Whether half of the usual time for renewal has passed.
    pub fn expires_soon(&self, now: Time) -> bool {
        self.not_after.0 - now.0 < self.lifetime_ms() / 6
    }

    /// The wait before it may be replaced, in case the issuer always suggests renewing at once.
    pub fn replacement_delay_ms(&self) -> i64 {
        (self.lifetime_ms() / 100).min(BACKOFF_MS_MAX)
    }
}

impl AcmeState {
    /// Applies a command that was proposed at this time.
    pub fn apply(&mut self, command: &AcmeCommand, at: Time) {
        match command.clone() {
            AcmeCommand::Begin { request, retry_at } => {
                self.adopt(request);
                self.attempts = self.attempts.saturating_add(1);
                self.is_ordering = true;
                self.retry_at = retry_at;
            }
            AcmeCommand::StoreAccount { credentials } => self.account = Some(credentials),
            AcmeCommand::PublishChallenge(challenge) => self.challenge = Some(challenge),
            AcmeCommand::StoreCertificate { certificate, retry_at } => {
                *self = AcmeState {
                    request: self.request.clone(),
                    account: self.account.take(),
                    certificate: Some(certificate),
                    retry_at,
                    ..AcmeState::default()
                };
            }
            AcmeCommand::Fail { failure, retry_at } => {
                self.account.take_if(|_| failure.cause == FailureCause::Account);
                self.order.take_if(|_| failure.cause == FailureCause::Account);
                self.challenge = None;
                self.is_ordering = false;
                self.failure = Some(failure);
                self.retry_at = retry_at;
            }
            AcmeCommand::ScheduleRenewal { renew_at } => self.suggested_renewal = Some(renew_at),
            AcmeCommand::Retry if self.may_retry() => self.retry_at = at,
            AcmeCommand::Retry => {}
            AcmeCommand::StoreOrder(order) => self.order = Some(order),
            AcmeCommand::Postpone { retry_at } => {
                self.attempts = self.attempts.saturating_sub(1).max(1);
                self.challenge = None;
                self.failure = None;
                self.retry_at = retry_at;
            }
        }
    }

    /// Switches to these settings. Failures under other settings no longer count.
    pub fn adopt(&mut self, request: AcmeRequest) {
        if self.request == request {
            return;
        }
        *self = AcmeState {
            account: self.account.take().filter(|_| self.request.directory == request.directory),
            certificate: self.certificate.take(),
            suggested_renewal: self.suggested_renewal,
            is_restored: self.is_restored,
            request,
            ..AcmeState::default()
        };
    }

    /// The state after a restore. Only the certificate stays, until a new one replaces it.
    pub fn restored(self) -> AcmeState {
        AcmeState { certificate: self.certificate, is_restored: true, ..AcmeState::default() }
    }

    /// The certificate for the requested name, from any issuer.
    pub fn matching_certificate(&self) -> Option<&AcmeCertificate> {
        self.certificate.as_ref().filter(|stored| stored.domain == self.request.domain)
    }

    /// The certificate, unless it has to be replaced whatever its age.
    pub fn renewable_certificate(&self) -> Option<&AcmeCertificate> {
        let stored = self.matching_certificate()?;
        (stored.directory == self.request.directory && !self.is_restored).then_some(stored)
    }

    /// When the next order is due: as the issuer suggests, or after two thirds of the lifetime.
    pub fn next_order_at(&self, now: Time) -> Time {
        let renew_at = self.renewable_certificate().map_or(now, |stored| {
            let suggested = self.suggested_renewal.filter(|at| *at < stored.not_after);
            suggested.unwrap_or(stored.not_before.plus_ms(stored.lifetime_ms() / 3 * 2))
        });
        // Only a clock that ran ahead can have set a longer wait.
        let is_plausible = self.retry_at <= now.plus_ms(RETRY_AFTER_MS_MAX);
        if is_plausible { renew_at.max(self.retry_at) } else { renew_at }
    }

    /// The wait after this many attempts without a certificate.
    pub fn backoff_ms(&self, attempts: u32) -> i64 {
        let Some(doublings) = attempts.checked_sub(1) else { return INTERRUPTED_MS };
        // A short-lived certificate still gets eight attempts in its last third.
        let longest = self.matching_certificate().map_or(i64::MAX, |old| old.lifetime_ms() / 24);
        (BACKOFF_MS_MIN << doublings.min(16)).min(longest.clamp(BACKOFF_MS_MIN, BACKOFF_MS_MAX))
    }

    /// Whether an admin may end the wait. They may not while the issuer's rate limit holds.
    pub fn may_retry(&self) -> bool {
        self.failure.as_ref().is_some_and(|failure| failure.cause != FailureCause::RateLimited)
    }
}

impl fmt::Debug for KeyText {
    /// Prints no text, because a log line may include a command.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("KeyText(..)")
    }
}
