//! Renders the email that asks a candidate to choose a time.

use greenroom_domain::appointment::format::{InterviewFormat, RoundFormat};
use greenroom_domain::appointment::is_link;
use greenroom_domain::mail::EmailTemplate;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};

use crate::app::App;
use crate::booking;
use crate::email_content::{EmailContent, EmailContext, Rendered, base_url, format_name};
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
    let link = &active.link;
    let note = query::mail::notes::of_link(db, link.person, link.id, link.sent_at)?;
    let RoundFormat { format, address } = active.format(db)?;
    let place = active.offer().place.or(address);
    let place = place.filter(|place| format == InterviewFormat::OnSite && !is_link(place));
    Ok(Ok(EmailContent::from_template(db, EmailTemplate::BookingLink, &email.values)?
        .with_staff_note(note.as_deref(), &email.values)
        .detail("Duration", format!("{} minutes", active.minutes()))
        .detail("Format", format_name(format))
        .detail("Where", place.unwrap_or_default())
        .button(action, url)
        .note(
            "This link is personal. You can also use it to reschedule or request an adjustment.",
        )))
}
