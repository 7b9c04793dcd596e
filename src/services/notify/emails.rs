//! Renders a queued email from the current state and sends it, unless it is out of date.
//!
//! **Invariant:** a placeholder address never appears in a header.

mod accounts;

pub use accounts::is_link_valid;
use greenroom_clients::notifications::{DeliveryError, OutgoingEmail};
use greenroom_cluster::fresh;
use greenroom_domain::application::PositionRole;
use greenroom_domain::appointment::invitation::EmailKind;
use greenroom_domain::id::PersonId;
use greenroom_domain::interview::{InterviewState, MemberRole};
use greenroom_domain::mail::{EmailTemplate, TemplateValues};
use greenroom_domain::person::{Person, Role};
use greenroom_store::Fault;
use greenroom_store::query::appointment::{StoredDelivery, decision_email, invitation};
use greenroom_store::query::{self, Connection};

use super::templates::{
    InvitationData, Purpose, has_address, invitation_data_for, notices, reachable,
};
use crate::app::{App, SharedApp};
use crate::email_content::{EmailContent, EmailContext, base_url, organisation, titles};
use crate::guest_links::LinkAudience;

/// An email that is ready to send.
pub struct PreparedEmail {
    organisation: String,
    to: Person,
    reply_to: Option<Person>,
    content: EmailContent,
    /// Empty if it has no calendar file.
    calendar: String,
}

/// An email, or the reason why it will not be sent.
type Rendered = Result<PreparedEmail, &'static str>;

/// Sends one delivery's email.
pub(super) async fn send(
    app: &SharedApp,
    to: PersonId,
    delivery: &StoredDelivery,
) -> Result<Result<(), DeliveryError>, Fault> {
    let (shared, queued) = (app.clone(), delivery.clone());
    let read = move |db: &Connection| {
        let mut rendered = render(db, &shared, to, &queued)?;
        if let Ok(email) = &mut rendered
            && query::ended_links::is_replacement(db, to, queued.at)?
        {
            email.content.body += NEW_LINK;
        }
        Ok(rendered)
    };
    Ok(match app.replica.read(read).await? {
        Ok(email) => email.send(app, delivery.id).await,
        Err(why) => Err(DeliveryError::permanent(why)),
    })
}

fn render(
    db: &Connection,
    app: &App,
    to: PersonId,
    delivery: &StoredDelivery,
) -> Result<Rendered, Fault> {
    let Some(to) = query::person::by_id(db, to)? else { return Ok(Err("this person was erased")) };
    if to.disabled {
        return Ok(Err("this account is disabled"));
    }
    if !has_address(&to) {
        return Ok(Err("this account has no email address; an admin can add one"));
    }
    // A former member of a restricted position's panel is still told what was cancelled.
    let position = query::position_access::position_of(db, delivery.interview)?;
    let is_hidden = query::position_access::role(db, to.id, position)? == PositionRole::Applicant
        && query::position_access::hides_interview(db, delivery.interview, to.id)?;
    let Some(kind) = EmailKind::parse(&delivery.event) else {
        return if is_hidden { Ok(Err(CONFLICT)) } else { other(db, app, to, delivery) };
    };
    match kind {
        EmailKind::Decision => decision(db, to, delivery),
        EmailKind::Cancellation => cancellation(db, app, to, delivery, is_hidden),
        _ if is_hidden => Ok(Err(CONFLICT)),
        EmailKind::ScorecardReminder => scorecard_reminder(db, app, to, delivery),
        EmailKind::InterviewReminder => upcoming(db, app, to, delivery, Purpose::Reminder),
        EmailKind::Invitation | EmailKind::Update => {
            let history = calendar_emails(db, to.id, delivery)?;
            if is_replaced(&history, delivery) {
                return Ok(Err(REPLACED));
            }
            let purpose = if was_invited(&history) { Purpose::Update } else { Purpose::Invitation };
            upcoming(db, app, to, delivery, purpose)
        }
    }
}

/// Renders an email that is not about an appointment, by the prefix of its event.
fn other(
    db: &Connection,
    app: &App,
    to: Person,
    delivery: &StoredDelivery,
) -> Result<Rendered, Fault> {
    let Some(logged) = query::mail::by_id(db, delivery.id)? else {
        return Ok(Err("the subject of this email was deleted"));
    };
    let queued = logged.email.clone();
    let reply_to = reachable(db, queued.by)?.filter(|person| person.id != to.id);
    let candidate = queued.candidate.map(|id| query::person::by_id(db, id)).transpose()?.flatten();
    let values = TemplateValues {
        name: to.display_name.clone(),
        sender: reply_to.as_ref().map(|person| person.display_name.clone()).unwrap_or_default(),
        candidate: candidate.map(|person| person.display_name).unwrap_or_default(),
        ..titles(db, queued.position, queued.round.as_deref())?
    };
    let context = EmailContext { queued, to, values };
    let rendered = match delivery.event.split('.').next().unwrap_or_default() {
        "account" | "password" => accounts::render(db, app, &logged, &context)?,
        "application" => Ok(receipt(db, app, &context)?),
        "booking" => super::booking_link::render(db, app, &context)?,
        "task" => crate::tasks::email::render(db, app, &context)?,
        _ => Err("this version of Greenroom does not know this kind of email"),
    };
    Ok(match rendered {
        Ok(content) => Ok(plain(db, context.to, reply_to, content)?),
        Err(why) => Err(why),
    })
}

fn receipt(db: &Connection, app: &App, email: &EmailContext) -> Result<EmailContent, Fault> {
    let receipt =
        EmailContent::from_template(db, EmailTemplate::ApplicationReceipt, &email.values)?;
    Ok(match email.queued.position {
        Some(id) => receipt.button("View the position", format!("{}/apply/{id}", base_url(app))),
        None => receipt,
    })
}

const NEW_LINK: &str = "\n\nFor technical reasons, the link in our earlier email has stopped \
    working. Please use the one in this email.";
const CONFLICT: &str = "this person has a conflict of interest in the position";
const REPLACED: &str = "replaced by a newer email";
const TOO_LATE: &str = "the interview time passed before the email could be sent";

/// The invitations, updates and cancellations to a person about this interview, newest first.
fn calendar_emails(
    db: &Connection,
    to: PersonId,
    delivery: &StoredDelivery,
) -> Result<Vec<StoredDelivery>, Fault> {
    let mut all = query::appointment::letters(db, delivery.interview)?;
    all.retain(|earlier| earlier.person == Some(to));
    Ok(all)
}

/// Emails are rendered from the current state, so only the newest is worth sending.
fn is_replaced(history: &[StoredDelivery], delivery: &StoredDelivery) -> bool {
    history.first().is_some_and(|newest| newest.id != delivery.id)
}

/// Whether an earlier version of the invitation reached the mail server for the current address.
fn was_invited(history: &[StoredDelivery]) -> bool {
    for delivery in history {
        let kind = EmailKind::parse(&delivery.event);
        if delivery.again_at.is_none() && delivery.error.is_none() {
            return kind != Some(EmailKind::Cancellation);
        }
        if kind != Some(EmailKind::Update) {
            break;
        }
    }
    false
}

fn upcoming(
    db: &Connection,
    app: &App,
    to: Person,
    delivery: &StoredDelivery,
    purpose: Purpose,
) -> Result<Rendered, Fault> {
    let Some(data) = invitation_data_for(db, delivery.interview)? else {
        return Ok(Err("this interview is not scheduled"));
    };
    if data.room.state.is_over() {
        return Ok(Err("the interview ended or was cancelled before the email could be sent"));
    }
    let now = app.replica.now();
    let has_begun =
        data.room.state == InterviewState::Live || data.stored.appointment.starts_at <= now;
    if data.is_past(now) || (purpose == Purpose::Reminder && has_begun) {
        return Ok(Err(TOO_LATE));
    }
    to_member(db, app, &data, to, purpose)
}

fn to_member(
    db: &Connection,
    app: &App,
    data: &InvitationData,
    to: Person,
    purpose: Purpose,
) -> Result<Rendered, Fault> {
    let base_url = base_url(app);
    let email = data.email(app, &base_url, (to.id, LinkAudience::Private), purpose);
    let Some((mut content, has_guest_link)) = email else {
        return Ok(Err("this person is no longer in the interview"));
    };
    // These links are added here, so that the text that staff can copy never has them.
    let interview = data.room.plan.id;
    if !data.is_cancelled() {
        if !to.joined && !has_guest_link {
            content = accounts::for_invited_member(db, app, (interview, &to), content)?;
        }
        if let Some(path) = crate::booking::path_for_interview(db, app, interview, to.id)? {
            content = content.link("Reschedule or withdraw", format!("{base_url}/{path}"));
        }
    }
    // A reply quotes the email, and with it any link to an account that has more rights.
    let is_privileged = !to.joined && matches!(to.role, Role::Admin | Role::Manager);
    let contact = data.contact().filter(|contact| !is_privileged || contact.role == Role::Admin);
    let reply_to = contact.filter(|contact| contact.id != to.id).cloned();
    let calendar = match purpose {
        Purpose::Reminder => String::new(),
        Purpose::Invitation | Purpose::Update => data.calendar(app, &base_url, to.id),
    };
    Ok(Ok(PreparedEmail { calendar, ..plain(db, to, reply_to, content)? }))
}

fn cancellation(
    db: &Connection,
    app: &App,
    to: Person,
    delivery: &StoredDelivery,
    is_hidden: bool,
) -> Result<Rendered, Fault> {
    if is_replaced(&calendar_emails(db, to.id, delivery)?, delivery) {
        return Ok(Err(REPLACED));
    }
    let (now, data) = (app.replica.now(), invitation_data_for(db, delivery.interview)?);
    let is_member = |data: &&InvitationData| data.room.part(to.id).is_some() && !is_hidden;
    if let Some(data) = data.as_ref().filter(|data| data.is_cancelled()).filter(is_member) {
        if data.is_past(now) {
            return Ok(Err(TOO_LATE));
        }
        return to_member(db, app, data, to, Purpose::Update);
    }
    // The person was removed, or the interview erased. Only what they were told is left.
    let sent = invitation::of(db, delivery.interview)?.remove(&to.id);
    let Some(sent) = sent.filter(|sent| sent.is_cancelled() && sent.is_timely(now)) else {
        return Ok(Err(TOO_LATE));
    };
    let organisation = organisation(db)?;
    let still_scheduled = data.as_ref().is_some_and(|data| !data.is_cancelled());
    let sender = app.post.sender_address().unwrap_or_default();
    let organiser = (organisation.as_str(), sender.as_str());
    let (content, calendar) =
        notices::cancellation_notice(delivery.interview, (&to, &sent), organiser, still_scheduled);
    let reply_to = data.as_ref().and_then(InvitationData::contact).cloned();
    Ok(Ok(PreparedEmail { organisation, to, reply_to, content, calendar }))
}

fn scorecard_reminder(
    db: &Connection,
    app: &App,
    to: Person,
    delivery: &StoredDelivery,
) -> Result<Rendered, Fault> {
    let interview = delivery.interview;
    if !query::hiring_todos::owes_card(db, interview, to.id)? {
        return Ok(Err("the scorecard is no longer outstanding"));
    }
    let url = format!("{}/scorecards/{interview}", base_url(app));
    let email = notices::overdue_scorecard(&to, &query::interview::named(db, interview)?, &url);
    let round = invitation_data_for(db, interview)?.map(|data| data.round).unwrap_or_default();
    Ok(Ok(plain(db, to, None, email.detail("Round", round))?))
}

fn decision(db: &Connection, to: Person, delivery: &StoredDelivery) -> Result<Rendered, Fault> {
    let Some(email) = decision_email::by_id(db, delivery.id)? else {
        return Ok(Err("the text of this email was deleted"));
    };
    Ok(Ok(plain(db, to, reachable(db, email.by)?, EmailContent::new(email.subject, email.text))?))
}

/// An email without a calendar file.
fn plain(
    db: &Connection,
    to: Person,
    reply_to: Option<Person>,
    content: EmailContent,
) -> Result<PreparedEmail, Fault> {
    let organisation = organisation(db)?;
    Ok(PreparedEmail { organisation, to, reply_to, content, calendar: String::new() })
}

/// The cancellations for a candidate who is about to be erased. Their address cannot be kept in the
/// outbox, so these emails exist only in memory, for [`send_once`].
pub async fn before_erasure(
    app: &SharedApp,
    person: PersonId,
) -> Result<Vec<PreparedEmail>, Fault> {
    let Some(sender) = app.post.sender_address() else { return Ok(Vec::new()) };
    let now = app.replica.now();
    let read = move |db: &Connection| {
        let to = query::person::by_id(db, person)?.filter(|to| !to.disabled && has_address(to));
        let Some(to) = to else { return Ok(Vec::new()) };
        let organisation = organisation(db)?;
        let mut emails = Vec::new();
        for (stored, _, part) in query::appointment::ahead(db, person, now, query::ALL)? {
            let interview = stored.appointment.interview;
            let sent = invitation::of(db, interview)?.remove(&person);
            let sent = sent.filter(|_| part == MemberRole::Candidate);
            let Some(sent) = sent.and_then(|sent| sent.cancellation(now)) else { continue };
            let organiser = (organisation.as_str(), sender.as_str());
            let (content, calendar) =
                notices::cancellation_notice(interview, (&to, &sent), organiser, false);
            let email = plain(db, to.clone(), None, content)?;
            emails.push(PreparedEmail { calendar, ..email });
        }
        Ok(emails)
    };
    app.replica.read(read).await
}

/// Tries each email once, in the background.
pub fn send_once(app: &SharedApp, emails: Vec<PreparedEmail>) {
    let app = app.clone();
    tokio::spawn(async move {
        for email in emails {
            if let Err(error) = email.send(&app, fresh()).await {
                tracing::warn!(why = error.why, "cannot send a cancellation to an erased person");
            }
        }
    });
}

/// Makes one attempt to send an email to a name and address, and stores nothing.
pub async fn send_now(
    app: &App,
    to: (&str, &str),
    content: EmailContent,
) -> Result<Result<(), DeliveryError>, Fault> {
    let organisation = app.replica.read(organisation).await?;
    let email = OutgoingEmail {
        id: fresh(),
        by: &organisation,
        to,
        reply_to: None,
        subject: &content.subject,
        text: &content.text(),
        html: &content.html(&organisation),
        calendar: "",
    };
    Ok(app.post.send(&email).await)
}

impl PreparedEmail {
    async fn send(&self, app: &App, id: uuid::Uuid) -> Result<(), DeliveryError> {
        fn mailbox(person: &Person) -> (&str, &str) {
            (&person.display_name, person.email.as_str())
        }
        let reply_to = self.reply_to.as_ref().map(mailbox);
        let html = match (reply_to, self.content.clone()) {
            (Some(reply_to), content) => content.or_reply_to(reply_to),
            (None, content) if content.button.is_none() && self.to.joined => {
                content.button("Open Greenroom", base_url(app))
            }
            (None, content) => content,
        };
        let email = OutgoingEmail {
            id,
            by: &self.organisation,
            to: mailbox(&self.to),
            reply_to,
            subject: &self.content.subject,
            text: &self.content.text(),
            html: &html.html(&self.organisation),
            calendar: &self.calendar,
        };
        app.post.send(&email).await
    }
}
