//! The URLs of booking links.

use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::booking::{self, BookingLink};

use crate::app::App;

/// The path of a link's page, with its token.
pub fn path(app: &App, link: &BookingLink) -> String {
    format!("book#{}", app.secrets.link(TokenPurpose::Booking, link.id, link.generation))
}

/// The path at which a member can reschedule an interview, if they booked it themselves.
pub fn path_for_interview(
    db: &Connection,
    app: &App,
    interview: InterviewId,
    person: PersonId,
) -> Result<Option<String>, Fault> {
    let link = booking::of_interview(db, interview)?;
    Ok(link.filter(|link| link.person == person && !link.has_ended).map(|link| path(app, &link)))
}
