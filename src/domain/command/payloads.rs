//! Payload types of envelopes and commands.

use serde::{Deserialize, Serialize};

use super::Command;
use crate::analysis::Analysis;
use crate::career::Career;
use crate::fixed_point::Milli;
use crate::id::{AnswerId, ClusterId, InterviewId, PersonId};
pub use crate::person::NewPerson;
use crate::refusal::{Refusal, RefusalCode};
use crate::text_validation::Email;
use crate::time::Time;

/// Commands of one request that are applied together or not at all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    /// What the main command depends on, such as new accounts.
    pub before: Vec<Command>,
    /// The command whose outcome is the outcome of the batch.
    pub main: Command,
    /// What completes it, such as the members of a new interview.
    pub after: Vec<Command>,
}

impl Command {
    /// The commands of a batch in the order in which they are applied; otherwise this one alone.
    pub fn parts(&self) -> impl Iterator<Item = &Command> {
        let (before, main, after) = match self {
            Command::Batch(batch) => (&batch.before[..], &batch.main, &batch.after[..]),
            single => (&[][..], single, &[][..]),
        };
        before.iter().chain([main]).chain(after)
    }
}

/// The key under which a request's first result is stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IdempotencyKey {
    /// The key's owner, so that keys of different people never collide.
    pub scope: String,
    /// The `Idempotency-Key`, or a frame's `id` with its room.
    pub key: String,
    /// SHA-256 of method, route and body; empty for frames, where the key alone identifies the
    /// request.
    pub fingerprint: String,
}

/// A presented second factor. Each can be used once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SecondFactor {
    /// The time step of a valid TOTP code.
    Step(u64),
    /// SHA-256 of a recovery code.
    Recovery(String),
}

/// New keys for a restored or recovered state, and the one key that is kept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotatedKeys {
    /// The key that signs access tokens (PKCS #8, base64).
    pub signing_key: String,
    /// The key that links and cookies are derived from (base64).
    pub link_key: String,
    /// The key of the CA that browsers trust, which is not rotated (SEC 1, base64).
    pub site_key: String,
    /// The cluster named in that CA's certificate.
    pub site: ClusterId,
}

/// Rewinds the cluster's time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockRewind {
    /// The correct current time.
    pub to: Time,
}

/// Replaces the key that signs access tokens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRotation {
    /// The new key (PKCS #8, base64).
    pub signing_key: String,
    /// The previous public key (base64), which identifies it.
    pub former: String,
    /// When the previous key's tokens stop being accepted.
    pub until: Time,
}

/// A step in the scheduled rotation of the signing key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeyStep {
    /// Stores and publishes the next key, which does not sign yet.
    Prepare {
        /// The key (PKCS #8, base64).
        signing_key: String,
        /// Its public key (base64), which identifies it.
        public_key: String,
    },
    /// Starts signing with the prepared key.
    Turn {
        /// Its public key, so that a key discarded in the meantime is not revived.
        public_key: String,
        /// The previous public key (base64).
        former: String,
        /// When the previous key's tokens stop being accepted.
        until: Time,
    },
}

/// An action that changes no data but is written to the audit log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AuditedAction {
    /// A backup was downloaded; it contains every key.
    BackupDownload,
    /// A person's data was exported.
    DataExport,
    /// A sign-in failed, or the number of failures doubled.
    SignInFailed,
    /// A member of staff was shown a guest's link to an interview.
    LinkView,
    /// An admin started the download of a model.
    ModelInstall,
}

impl AuditedAction {
    /// The action as the audit log names it.
    pub const fn as_str(self) -> &'static str {
        match self {
            AuditedAction::BackupDownload => "backup.download",
            AuditedAction::DataExport => "data.export",
            AuditedAction::SignInFailed => "session.fail",
            AuditedAction::LinkView => "link.view",
            AuditedAction::ModelInstall => "model.install",
        }
    }
}

/// A person as identified by an external issuer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExternalSubject {
    /// The issuer.
    pub issuer: String,
    /// The issuer's `sub` claim.
    pub subject: String,
    /// When the token was issued.
    pub said_at: Time,
    /// A unique fallback email address, used if the issuer's belongs to another account.
    pub own_address: Email,
}

impl ExternalSubject {
    /// The refusal for a token issued before its account was removed.
    pub fn outdated() -> Refusal {
        let detail = "this token was issued before its account was removed here; sign in with the \
                      issuer again for a new one";
        Refusal::new(RefusalCode::AuthInvalid, detail)
    }
}

/// A career history entered by its owner. It is kept as long as the CV that it describes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CareerUpdate {
    /// The owner.
    pub person: PersonId,
    /// The history.
    pub career: Career,
}

/// A step of the background content check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ContentCheck {
    /// The check of one answer is done.
    Done {
        /// The answer.
        answer: AnswerId,
        /// Its analysis with the new content and score.
        analysis: Box<Analysis>,
    },
    /// Replaces a report that was written before all of its checks were done.
    Report {
        /// The interview.
        interview: InterviewId,
        /// The new report, as JSON.
        report: String,
        /// Its score.
        score: Option<Milli>,
    },
}
