//! Renders the email that asks a candidate to choose a time.

use greenroom_domain::hiring::appointment::format::{InterviewFormat, RoundFormat};
use greenroom_domain::hiring::appointment::is_link;
use greenroom_domain::operations::mail::EmailTemplate;
use greenroom_export::message;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};

use crate::app::App;
use crate::booking;
use crate::email_content::{EmailContext, Rendered, base_url, format_name};
use crate::guest_links::LinkAudience;

pub(super) fn render(db: &Connection, app: &App, email: &EmailContext) -> Result<Rendered, Fault> {
    let link = email.queued.reference.parse().ok().map(|id| query::hiring::booking::active(db, id));
    let Some(Ok(active)) = link.transpose()? else {
        return Ok(Err("the booking link ended before the email could be sent"));
    };
    if active.link.is_used {
        return Ok(Err("the candidate has already chosen a time"));
    }
    let url =
        format!("{}/{}", base_url(app), booking::path(app, &active.link, LinkAudience::Private));
    let language = email.language;
    let action = if active.booked.is_some() {
        message!(language, "email-booking-choose-again")
    } else {
        message!(language, "email-booking-choose")
    };
    let link = &active.link;
    let note = query::hiring::email_notes::of_link(db, link.person, link.id, link.sent_at)?;
    let RoundFormat { format, address } = active.format(db)?;
    let place = active.offer().place.or(address);
    let name = format_name(language, format, place.as_deref());
    let place = place.filter(|place| format == InterviewFormat::OnSite && !is_link(place));
    Ok(Ok(email
        .template(db, EmailTemplate::BookingLink)?
        .with_staff_note(note.as_deref(), &email.values)
        .detail(
            message!(language, "email-duration"),
            message!(language, "email-minutes", minutes = active.minutes()),
        )
        .detail(message!(language, "email-format"), name)
        .detail(message!(language, "email-where"), place.unwrap_or_default())
        .button(action, url)
        .note(message!(language, "email-booking-note"))))
}
