//! Commands on consent, retention, legal holds, erasure and the audit log.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::id::{HoldId, InterviewId, PersonId, PositionId, ReceiptId, SessionId};
use crate::interviews::pad::MaskCode;
use crate::operations::privacy::{ExpiredData, ExpiryBatch, HoldSubject, RetentionRule};
use crate::schema_version::{
    ACCESS, DELETION_DATES, EXPIRY_BATCHES, HIRING, NAME_SEARCHES, PLAN_CHANGES, SUCCESSORS, TRUST,
};

/// A command on consent, retention, legal holds, erasure and the audit log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum PrivacyCommand {
    /// Records whether a person consents to storing what they say in an interview.
    Consent {
        /// The interview.
        interview: InterviewId,
        /// The person.
        person: PersonId,
        /// Whether they agree.
        given: bool,
        /// The exact sentence that was shown.
        text: String,
        /// Its SHA-256, as hexadecimal digits.
        sha256: String,
    },
    /// A guest gives or declines consent.
    GuestConsent {
        /// The interview.
        interview: InterviewId,
        /// The guest.
        person: PersonId,
        /// Whether they agree.
        given: bool,
        /// The sentence that was shown.
        text: String,
        /// Its SHA-256, in hexadecimal.
        sha256: String,
        /// The guest session that answered.
        session: SessionId,
    },
    /// Replaces the retention rules; data of an omitted kind is kept indefinitely.
    SetRetention {
        /// At most one per kind.
        rules: Vec<RetentionRule>,
    },
    /// Sets the retention period of the positions that have none of their own.
    SetApplicationRetention {
        /// Its length; `None` records the choice to have no period.
        days: Option<u32>,
    },
    /// Lets retention count from the end of an application, after an admin has seen what that deletes.
    ConfirmRetention {},
    /// Lets retention delete a hired person's record. It does nothing for any other application.
    ReleaseHire {
        /// The position.
        position: PositionId,
        /// The candidate.
        person: PersonId,
    },
    /// Places a legal hold, which blocks deletion.
    PlaceHold {
        /// The hold's id.
        hold: HoldId,
        /// What is held.
        subject: HoldSubject,
        /// The reason.
        reason: String,
    },
    /// Releases a legal hold.
    ReleaseHold {
        /// The hold's id.
        hold: HoldId,
    },
    /// Permanently erases all of a person's data.
    Erase {
        /// The person.
        person: PersonId,
        /// The receipt's id.
        receipt: ReceiptId,
    },
    /// Does a part of an erasure's work on code pads.
    MaskCode(MaskCode),
    /// Deletes data whose retention period has ended.
    Expire(ExpiredData),
    /// Deletes one application of a large position, if its date has come.
    ExpireBatch(ExpiryBatch),
    /// Starts to note the texts that change while an erasure searches for a name outside the log.
    BeginNameSearch {
        /// The person who is about to be erased.
        person: PersonId,
        /// Identifies the search. It is derived from the erasure's receipt.
        receipt: ReceiptId,
    },
    /// Limits the `Erase` in the same batch to the texts that were found, or have changed since.
    EndNameSearch {
        /// The search.
        receipt: ReceiptId,
        /// The ids of the people, interviews and groups that have the name in a text.
        subjects: Vec<String>,
    },
    /// Writes an audit entry for an action that changes no data, such as a download.
    Audit {
        /// The action.
        #[serde(rename = "what")]
        action: AuditedAction,
        /// The person or object concerned.
        subject: String,
    },
    /// Writes the audit entry that a route declares, in a batch with the route's command.
    AuditRoute {
        /// The action.
        action: String,
        /// The ids concerned.
        subject: String,
    },
}

impl PrivacyCommand {
    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::Consent { .. } | Self::PlaceHold { .. } | Self::ReleaseHold { .. } => {
                Policy::since(TRUST)
            }
            Self::GuestConsent { .. } => Policy::since(ACCESS),
            Self::SetRetention { .. } | Self::Erase { .. } => {
                Policy::since(TRUST).interactive().vital()
            }
            Self::SetApplicationRetention { .. } => {
                Policy::since(DELETION_DATES).interactive().vital()
            }
            Self::ConfirmRetention {} => {
                Policy::since(crate::schema_version::APPLICATION_ENDS).interactive().vital()
            }
            Self::ReleaseHire { .. } => {
                Policy::since(crate::schema_version::HIRED_RECORDS).interactive().vital()
            }
            Self::MaskCode(_) => Policy::since(PLAN_CHANGES).interactive().vital(),
            Self::Expire(expired) if expired.profiles.is_some() => {
                Policy::since(EXPIRY_BATCHES).vital()
            }
            Self::Expire(expired) if expired.positions.is_empty() => Policy::since(TRUST).vital(),
            Self::Expire(_) => Policy::since(HIRING).vital(),
            Self::ExpireBatch(_) => Policy::since(EXPIRY_BATCHES).vital(),
            Self::BeginNameSearch { .. } | Self::EndNameSearch { .. } => {
                Policy::since(NAME_SEARCHES).interactive().vital()
            }
            Self::AuditRoute { .. } => Policy::since(crate::schema_version::IDENTITY).vital(),
            Self::Audit { action, .. } => Policy::since(match action {
                AuditedAction::BackupDownload | AuditedAction::DataExport => TRUST,
                AuditedAction::SignInFailed => SUCCESSORS,
                AuditedAction::LinkView | AuditedAction::ModelInstall => ACCESS,
            })
            .vital(),
        }
    }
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
