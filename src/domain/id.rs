//! Ids: UUIDv7 text in the API and the database, and one type per entity so that they cannot mix.
//!
//! **Invariant:** the proposer generates ids and puts them in the command; this module creates
//! none.

use std::fmt;
use std::str::FromStr;

use rusqlite::types::{Assign, FromSql, FromSqlError, FromSqlResult, ToSql, ValueRef};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

/// The text is not an id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ParseIdError;

impl fmt::Display for ParseIdError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("not an id: expected a UUID such as 019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1b")
    }
}

impl std::error::Error for ParseIdError {}

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident;)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[derive(ToSchema)]
        #[serde(transparent)]
        #[schema(as = Id, value_type = String, format = "uuid", description = "A UUID.")]
        pub struct $name(pub Uuid);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.hyphenated().fmt(f)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.hyphenated().fmt(f)
            }
        }

        impl ToSql for $name {
            fn to_sql(&self, assign: Assign) -> rusqlite::Result<()> {
                str::to_sql(self.0.hyphenated().encode_lower(&mut Uuid::encode_buffer()), assign)
            }
        }

        impl FromSql for $name {
            fn column_result(value: ValueRef<'_>) -> FromSqlResult<Self> {
                value.as_str()?.parse().map_err(FromSqlError::other)
            }
        }

        impl FromStr for $name {
            type Err = ParseIdError;
            fn from_str(text: &str) -> Result<$name, ParseIdError> {
                // Only the hyphenated form: two spellings of one id would be two cache keys and two
                // links.
                if text.len() != 36 {
                    return Err(ParseIdError);
                }
                Uuid::try_parse(text).map($name).map_err(|_| ParseIdError)
            }
        }
    )*};
}

ids! {
    /// A job position.
    PositionId;
    /// A transcript passage that a candidate disputes.
    ContestId;
    /// An account.
    PersonId;
    /// A session; revoking it ends its tokens and sockets.
    SessionId;
    /// An interview and its room.
    InterviewId;
    /// A question of an interview.
    QuestionId;
    /// A question in a person's list. It is derived from the text.
    QuestionKey;
    /// An answer to a question.
    AnswerId;
    /// An interviewer's note.
    NoteId;
    /// A quote in a scorecard.
    QuoteId;
    /// A share link.
    ShareId;
    /// Feedback on a report.
    FeedbackId;
    /// An uploaded file.
    FileId;
    /// A job ad that a person practises for.
    JobAdId;
    /// A story that a person has prepared.
    StoryId;
    /// A group with coaches and members.
    GroupId;
    /// An assignment of a group.
    AssignmentId;
    /// A coach's comment on a hand-in.
    CoachCommentId;
    /// A row of a group's class list.
    ClassListRowId;
    /// An emailed invitation to a group.
    InvitationId;
    /// A link with which a candidate books a time.
    BookingLinkId;
    /// A colleague's comment on a candidate.
    CommentId;
    /// One letter of an offer.
    OfferLetterId;
    /// A long list of candidates that is being imported.
    ListImportId;
    /// A person's calendar feed.
    CalendarId;
    /// An email or a webhook call.
    DeliveryId;
    /// A legal hold.
    HoldId;
    /// The receipt of an erasure.
    ReceiptId;
    /// A record of the predecessor.
    LegacyRecordId;
    /// A token with which a node joins the cluster.
    JoinTokenId;
    /// One open socket.
    ConnectionId;
    /// A cluster, assigned when it is founded.
    ClusterId;
}

impl OfferLetterId {
    /// The email that carries this letter.
    pub fn email(self) -> DeliveryId {
        DeliveryId(self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_hyphenated_form_is_an_id() {
        let text = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1b";
        assert_eq!(text.parse::<PersonId>().unwrap().to_string(), text);
        for invalid in
            ["", "019a0b1c2d3e7f408a5b6c7d8e9f0a1b", "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1", "x"]
        {
            assert_eq!(invalid.parse::<PersonId>(), Err(ParseIdError));
        }
    }
}
