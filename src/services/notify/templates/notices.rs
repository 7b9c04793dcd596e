//! Short emails that do not describe an interview's current state.

use greenroom_domain::appointment::invitation::Invitation;
use greenroom_domain::id::InterviewId;
use greenroom_domain::mail::first_name;
use greenroom_domain::person::Person;
use greenroom_domain::text_validation::in_one_line;
use greenroom_export::icalendar::{self, CalendarInvite};
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::mail::zones;

use crate::email_content::EmailContent;

/// The cancellation, with its calendar file, for a person who was removed from an interview that
/// goes ahead, or whose interview was erased. It names no other person, and not the interview.
pub(crate) fn cancellation_notice(
    db: &Connection,
    interview: InterviewId,
    (to, invitation): (&Person, &Invitation),
    (organisation, sender): (&str, &str),
    still_scheduled: bool,
) -> Result<(EmailContent, String), Fault> {
    let details = &invitation.details;
    let zone = zones::of(db, to.id, details.part)?;
    let when = icalendar::in_zone(details.starts_at, zone.as_ref().unwrap_or(&details.time_zone));
    let message = if still_scheduled {
        format!("You are no longer taking part in the interview on {when}.")
    } else {
        format!("The interview on {when} has been cancelled.")
    };
    let event = CalendarInvite {
        uid: &icalendar::uid(interview),
        sequence: invitation.sequence,
        stamp: invitation.changed_at,
        starts: details.starts_at,
        minutes: details.minutes,
        zone: &details.time_zone,
        title: "Interview",
        description: &message,
        location: None,
        organiser: Some((organisation.to_owned(), sender.to_owned())),
        attendees: vec![(to.display_name.clone(), to.email.as_str().to_owned())],
        cancelled: true,
    };
    let file =
        if still_scheduled { icalendar::uninvite(&event) } else { icalendar::invite(&event) };
    let subject = format!("Cancelled: Interview on {when}");
    let body = format!("Hello {},\n\n{message}", first_name(&to.display_name));
    Ok((EmailContent::new(subject, body), file))
}

/// The reminder of an overdue scorecard.
pub(crate) fn overdue_scorecard(to: &Person, interview: &str, url: &str) -> EmailContent {
    let interview = in_one_line(interview);
    let body = format!(
        "Hello {},\n\nYour scorecard for “{interview}” is outstanding. Please complete it while \
         the interview is fresh in your mind.",
        first_name(&to.display_name)
    );
    EmailContent::new(format!("Reminder: Your scorecard for {interview}"), body)
        .button("Complete your scorecard", url)
}
