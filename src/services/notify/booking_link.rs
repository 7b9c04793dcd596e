//! Renders the email that asks a candidate to choose a time.

use greenroom_domain::mail::EmailTemplate;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};

use crate::app::App;
use crate::booking;
use crate::email_content::{EmailContent, EmailContext, Rendered, base_url};
use crate::guest_links::LinkAudience;

pub(super) fn render(db: &Connection, app: &App, email: &EmailContext) -> Result<Rendered, Fault> {
    let link = email.queued.reference.parse().ok().map(|id| query::booking::active(db, id));
    let Some(Ok(active)) = link.transpose()? else {
        return Ok(Err("the booking link ended before the email could be sent"));
    };
    if active.link.is_used {
        return Ok(Err("the candidate has already chosen a time"));
    }
    let url =
        format!("{}/{}", base_url(app), booking::path(app, &active.link, LinkAudience::Private));
    let action = if active.booked.is_some() { "Choose a new time" } else { "Choose a time" };
    Ok(Ok(EmailContent::from_template(db, EmailTemplate::BookingLink, &email.values)?
        .detail("Duration", format!("{} minutes", active.minutes()))
        .button(action, url)
        .note(
            "This link is personal. You can also use it to reschedule or request an adjustment.",
        )))
}
