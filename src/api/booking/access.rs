//! What the holder of a booking token may do.
//!
//! **Invariant:** a token that staff could copy is never the candidate's own if the candidate can
//! be emailed, or once one of its senders has lost access to the position.

use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_services::app::App;
use greenroom_services::booking::open_token;
use greenroom_services::guest_links::LinkAudience;
use greenroom_services::notify::templates::has_address;
use greenroom_store::Fault;
use greenroom_store::query::booking::{ActiveLink, BookingLink};
use greenroom_store::query::{self, Connection};

/// The rights of a token. Every token can book, reschedule and ask for other times.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LinkAccess {
    /// Everything: the token was emailed, or passing it on is the only way to reach the candidate.
    Candidate,
    /// A copy that only the hiring team has seen. It can make a first request for adjustments,
    /// because extra time changes which times fit.
    TeamCopy,
    /// A copy that a former member of the hiring team has seen.
    ExposedCopy,
}

impl LinkAccess {
    pub(super) fn may_adjust(self, active: &ActiveLink) -> bool {
        match self {
            Self::Candidate => true,
            Self::TeamCopy => active.adjustments.is_empty(),
            Self::ExposedCopy => false,
        }
    }

    fn of_copy(db: &Connection, link: &BookingLink, sends_mail: bool) -> Result<Self, Fault> {
        if !link.senders_have_access(db)? {
            return Ok(Self::ExposedCopy);
        }
        let candidate = query::person::by_id(db, link.person)?;
        let gets_email = sends_mail && candidate.as_ref().is_some_and(has_address);
        Ok(if gets_email { Self::TeamCopy } else { Self::Candidate })
    }
}

/// The link of a token, and the token's rights.
pub(super) async fn open(app: &App, token: &str) -> Result<(BookingLink, LinkAccess), ApiError> {
    let absent = || Refusal::not_found("booking link");
    let (id, generation, audience) = open_token(app, token).ok_or_else(absent)?;
    let sends_mail = app.post.sends_mail();
    let read = move |db: &Connection| {
        let link = query::booking::by_id(db, id)?.filter(|link| link.generation == generation);
        let Some(link) = link else { return Ok(None) };
        let access = match audience {
            LinkAudience::Private => LinkAccess::Candidate,
            LinkAudience::Staff => LinkAccess::of_copy(db, &link, sends_mail)?,
        };
        Ok(Some((link, access)))
    };
    Ok(app.replica.read(read).await?.ok_or_else(absent)?)
}

/// The refusal for a request that only the candidate may make.
pub(super) fn needs_own_link() -> Refusal {
    Refusal::denied(
        "staff can copy this link, so it is only for choosing a time; use the link in your most \
         recent email, or contact the hiring team",
    )
}
