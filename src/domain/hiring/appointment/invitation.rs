//! What a member was last told about an interview, and the email that a change calls for.

use serde::Deserialize;

use crate::interviews::interview::MemberRole;
use crate::time::Time;

/// The kinds of email. Each is stored as the `event` of its delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EmailKind {
    /// The first invitation to an address.
    #[serde(rename = "appointment")]
    Invitation,
    /// A change to an invitation.
    #[serde(rename = "moved")]
    Update,
    /// The interview was cancelled, or the recipient was removed from it.
    #[serde(rename = "cancelled")]
    Cancellation,
    /// The reminder of an upcoming interview.
    InterviewReminder,
    /// The reminder of an overdue scorecard.
    ScorecardReminder,
    /// An email that staff wrote to a candidate.
    Decision,
}

impl EmailKind {
    /// The delivery's `event`.
    pub const fn as_str(self) -> &'static str {
        match self {
            EmailKind::Invitation => "appointment",
            EmailKind::Update => "moved",
            EmailKind::Cancellation => "cancelled",
            EmailKind::InterviewReminder => "interview.reminder",
            EmailKind::ScorecardReminder => "scorecard.reminder",
            EmailKind::Decision => "decision.email",
        }
    }

    /// The kind of a delivery's `event`, if it is an email's.
    pub fn parse(event: &str) -> Option<EmailKind> {
        use EmailKind::{
            Cancellation, Decision, InterviewReminder, Invitation, ScorecardReminder, Update,
        };
        [Invitation, Update, Cancellation, InterviewReminder, ScorecardReminder, Decision]
            .into_iter()
            .find(|kind| kind.as_str() == event)
    }
}

/// The facts whose change is worth an email to one member. The rest of the panel is not among them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvitationDetails {
    /// The member's email address.
    pub email: String,
    /// Their role in the interview.
    pub part: MemberRole,
    /// The start time.
    pub starts_at: Time,
    /// The duration.
    pub minutes: u32,
    /// The IANA name of the time zone.
    pub time_zone: String,
    /// The room, address or meeting link.
    pub place: Option<String>,
}

/// What a member was last told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invitation {
    /// The facts.
    pub details: InvitationDetails,
    /// An invitation, an update or a cancellation.
    pub kind: EmailKind,
    /// iCalendar's `SEQUENCE`. It rises with each email to this member (RFC 5546, 2.1.4).
    pub sequence: u32,
    /// When they were told.
    pub changed_at: Time,
}

impl Invitation {
    /// What a current member must be told now; `None` if they know it already. `revision` is the
    /// appointment's own sequence number, which calendar files of non-members carry.
    pub fn next(
        last: Option<&Invitation>,
        details: InvitationDetails,
        revision: u32,
        now: Time,
    ) -> Option<Invitation> {
        let kind = match last.filter(|last| !last.is_cancelled()) {
            Some(last) if last.details == details => return None,
            Some(last) if last.details.email == details.email => EmailKind::Update,
            _ => EmailKind::Invitation,
        };
        let sequence = last.map_or(revision, |last| revision.max(last.sequence + 1));
        Some(Invitation { details, kind, sequence, changed_at: now })
    }

    /// The cancellation of this invitation; `None` if it is one.
    pub fn cancellation(&self, now: Time) -> Option<Invitation> {
        (!self.is_cancelled()).then(|| Invitation {
            details: self.details.clone(),
            kind: EmailKind::Cancellation,
            sequence: self.sequence + 1,
            changed_at: now,
        })
    }

    /// Whether the member was told that the interview is off for them.
    pub fn is_cancelled(&self) -> bool {
        self.kind == EmailKind::Cancellation
    }

    /// Whether an email is still of use. One can join late, but a cancellation after the start, as
    /// for a no-show, would only confuse.
    pub fn is_timely(&self, now: Time) -> bool {
        let grace = if self.is_cancelled() { 0 } else { i64::from(self.details.minutes) * 60_000 };
        now < self.details.starts_at.plus_ms(grace)
    }
}
