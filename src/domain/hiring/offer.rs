//! An offer: its letter, the date to answer by, and how it ends.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::command_policy::Policy;
use crate::error_key::ErrorKey;
use crate::file::NewFile;
use crate::id::{FileId, OfferLetterId, PersonId, PositionId};
use crate::refusal::Refusal;
use crate::schema_version::OFFERS;
use crate::time::{Day, Time};

/// The event of the emails that tell staff about an offer. Its reference is an [`OfferNews`].
pub const OFFER_EVENT: &str = "offer.news";

/// The letters of one application: several rounds of negotiation, and corrections.
pub const LETTERS_MAX: usize = 20;

/// The files of one letter: the letter, a contract and a few policies.
pub const ATTACHMENTS_MAX: usize = 5;

/// Their bytes together. Encoded, they stay below the 20 MB that most mail services accept.
pub const ATTACHMENT_BYTES_MAX: u64 = 10 << 20;

/// How far the date to answer by may be from today. More is a mistyped year.
const ANSWER_DAYS_MAX: i64 = 180;

/// Where an offer stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OfferState {
    /// It has no answer yet.
    Open,
    /// The candidate accepted it.
    Accepted,
    /// The candidate declined it.
    Declined,
    /// The candidate withdrew, or was rejected after all.
    Ended,
}

impl OfferState {
    /// Its name in the state.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Accepted => "accepted",
            Self::Declined => "declined",
            Self::Ended => "ended",
        }
    }
}

/// What an email tells staff about an offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfferNews {
    /// It was decided, and needs its letter.
    ToSend,
    /// The candidate accepted.
    Accepted,
    /// The candidate declined.
    Declined,
    /// The candidate withdrew before answering.
    Withdrawn,
    /// The recorded answer was undone.
    Reopened,
    /// The hiring team changed its decision before the answer.
    Retracted,
}

impl OfferNews {
    /// Its name in the email log.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ToSend => "to_send",
            Self::Accepted => "accepted",
            Self::Declined => "declined",
            Self::Withdrawn => "withdrawn",
            Self::Reopened => "reopened",
            Self::Retracted => "retracted",
        }
    }

    /// The news with this name.
    pub fn parse(name: &str) -> Option<OfferNews> {
        let all = [
            Self::ToSend,
            Self::Accepted,
            Self::Declined,
            Self::Withdrawn,
            Self::Reopened,
            Self::Retracted,
        ];
        all.into_iter().find(|news| news.as_str() == name)
    }

    /// The state in which it is true.
    pub const fn state(self) -> OfferState {
        match self {
            Self::ToSend | Self::Reopened => OfferState::Open,
            Self::Accepted => OfferState::Accepted,
            Self::Declined => OfferState::Declined,
            Self::Withdrawn | Self::Retracted => OfferState::Ended,
        }
    }
}

/// The email that carries a letter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LetterEmail {
    /// The subject line.
    pub subject: String,
    /// The plain-text body.
    pub text: String,
}

/// A letter to store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewLetter {
    /// Its id, which is also its email's.
    pub id: OfferLetterId,
    /// `None` if it was sent outside Greenroom.
    pub email: Option<LetterEmail>,
    /// The last day for the candidate's answer.
    pub answer_by: Day,
    /// The files of the replaced letter that it has too.
    pub kept: Vec<FileId>,
    /// Its uploads.
    pub files: Vec<NewFile>,
}

/// A command on an open offer. The answer is the candidate's status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum OfferCommand {
    /// Stores a letter, and queues its email.
    Send {
        /// The position.
        position: PositionId,
        /// The candidate.
        person: PersonId,
        /// The current letter, as the author saw it.
        replaces: Option<OfferLetterId>,
        /// The new one.
        letter: Box<NewLetter>,
    },
    /// Changes the date to answer by, without an email.
    SetAnswerBy {
        /// The position.
        position: PositionId,
        /// The candidate.
        person: PersonId,
        /// The current letter, as the author saw it.
        letter: OfferLetterId,
        /// The new date.
        answer_by: Day,
    },
}

impl OfferCommand {
    /// As with other emails, an API token cannot write to candidates.
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Send { .. } | Self::SetAnswerBy { .. } => Policy::since(OFFERS).interactive(),
        }
    }
}

/// Refuses files of these sizes if they are too many or too large for one email.
pub fn check_attachments(sizes: impl IntoIterator<Item = u64>) -> Result<(), Refusal> {
    let (count, bytes) = sizes.into_iter().fold((0, 0), |(n, sum), size| (n + 1, sum + size));
    if count <= ATTACHMENTS_MAX && bytes <= ATTACHMENT_BYTES_MAX {
        return Ok(());
    }

    let (files, max) = (ATTACHMENTS_MAX, (ATTACHMENT_BYTES_MAX >> 20) as usize);
    let detail = format!("a letter can have {files} files of {max} MB together; attach less");
    Err(Refusal::field("file", detail).with_key(ErrorKey::AttachmentLimit { files, max }))
}

/// Validates the date to answer by. One that the candidate has yet to read cannot be in the past,
/// but may be yesterday in UTC.
pub fn check_answer_by(answer_by: Day, now: Time, is_emailed: bool) -> Result<(), Refusal> {
    let earliest = if is_emailed { -1 } else { -ANSWER_DAYS_MAX };
    if (earliest..=ANSWER_DAYS_MAX).contains(&(answer_by.0 - now.day().0)) {
        return Ok(());
    }

    let max = ANSWER_DAYS_MAX as usize;
    let detail = format!("must be a day within the next {max} days");
    Err(Refusal::field("answer_by", detail).with_key(ErrorKey::AnswerDate { max }))
}
