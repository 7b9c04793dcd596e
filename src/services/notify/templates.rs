//! Renders the invitation, update and cancellation emails for an interview, and its calendar file.
//! Staff can also copy the text and send it themselves.
//!
//! **Invariant:** each email and calendar file is made for one recipient. It contains no other
//! person's link, and no other email address except the organiser's.

pub(crate) mod notices;

use std::collections::BTreeMap;

use greenroom_domain::appointment::invitation::{EmailKind, Invitation};
use greenroom_domain::command::Delivery;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interview::{InterviewKind, InterviewState, MemberRole};
use greenroom_domain::person::Person;
use greenroom_domain::room::Room;
use greenroom_domain::text_validation::in_one_line;
use greenroom_domain::time::Time;
use greenroom_export::icalendar::{self, CalendarInvite};
use greenroom_store::Fault;
use greenroom_store::query::appointment::StoredAppointment;
use greenroom_store::query::{self, Connection};
use uuid::{Builder, Uuid};

use crate::app::App;
use crate::guest_links::{self, LinkAudience};

/// A rendered email for one recipient.
#[derive(Debug)]
pub struct RenderedEmail {
    /// The subject line.
    pub subject: String,
    /// The plain-text body.
    pub text: String,
    /// Whether it contains a link that opens the interview without a password.
    pub has_guest_link: bool,
}

/// Why a member is written to. An email about a cancelled interview is always a cancellation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    Invitation,
    Update,
    Reminder,
}

/// The data from which an interview's emails and calendar file are rendered.
pub struct InvitationData {
    /// The interview.
    pub room: Room,
    /// Its schedule.
    pub stored: StoredAppointment,
    /// Its members and their parts.
    pub people: Vec<(Person, MemberRole)>,
    /// The name of the inviting organisation.
    pub(crate) organisation: String,
    /// The current generation of each member's guest link.
    link_generations: BTreeMap<PersonId, u32>,
    /// What each member was last told. Empty at older schema versions.
    sent_invitations: BTreeMap<PersonId, Invitation>,
}

/// The link with which a recipient joins the interview.
struct JoinLink {
    url: String,
    /// Whether it is a guest link, which works without signing in.
    is_personal: bool,
}

/// Loads the data for an interview; `None` if it is not scheduled.
pub fn invitation_data_for(
    db: &Connection,
    interview: InterviewId,
) -> Result<Option<InvitationData>, Fault> {
    let Some(room) = query::room::load(db, interview)? else { return Ok(None) };
    let Some(appointed) = query::appointment::of(db, interview)? else { return Ok(None) };
    let (mut people, mut link_generations) = (Vec::new(), BTreeMap::new());
    for (id, part) in &room.members {
        link_generations.insert(*id, query::guest_session::link_generation(db, interview, *id)?);
        people.extend(query::person::by_id(db, *id)?.map(|person| (person, *part)));
    }
    let (organisation, sent) =
        (organisation(db)?, query::appointment::invitation::of(db, interview)?);
    Ok(Some(InvitationData {
        room,
        stored: appointed,
        people,
        organisation,
        link_generations,
        sent_invitations: sent,
    }))
}

/// The name of the organisation, which is the sender of every email.
pub fn organisation(db: &Connection) -> Result<String, Fault> {
    Ok(query::cluster::identity(db)?.and_then(|item| item.organisation).unwrap_or_default())
}

/// Whether a person has a real email address. An account from single sign-on or an import may have
/// a placeholder in the reserved domain `invalid` (RFC 2606).
pub fn has_address(person: &Person) -> bool {
    let domain = person.email.as_str().trim_end_matches('.').rsplit(['.', '@']).next();
    domain != Some("invalid")
}

/// The cancellation emails for all members of an upcoming interview, at schema versions whose state
/// machine does not queue them. Their ids are derived from the interview and person, so a repeated
/// request sends no duplicates.
pub async fn cancellation_deliveries(
    app: &App,
    interview: InterviewId,
) -> Result<Vec<Delivery>, Fault> {
    if !app.post.sends_mail()
        || app.replica.read(query::appointment::invitation::is_tracked).await?
    {
        return Ok(Vec::new());
    }
    let found = app.replica.read(move |db| invitation_data_for(db, interview)).await?;
    let now = app.replica.now();
    // A cancelled practice needs no email, because its only member cancelled it.
    let is_upcoming =
        |item: &InvitationData| item.room.plan.kind == InterviewKind::Live && !item.is_past(now);
    let Some(invitation) = found.filter(|item| item.is_cancelled() && is_upcoming(item)) else {
        return Ok(Vec::new());
    };
    let to = |(person, _): &(Person, MemberRole)| Delivery {
        id: cancellation_id(interview, person.id),
        interview,
        event: "cancelled".to_owned(),
        person: Some(person.id),
        hook: None,
    };
    Ok(invitation.people.iter().map(to).collect())
}

/// The id of a person's cancellation email. It is a UUIDv8, so it cannot collide with the other
/// ids, which are UUIDv7.
fn cancellation_id(interview: InterviewId, person: PersonId) -> Uuid {
    let both = interview.0.as_u128() ^ person.0.as_u128();
    Builder::from_custom_bytes(both.to_be_bytes()).into_uuid()
}

impl InvitationData {
    /// Whether the interview was cancelled.
    pub(crate) fn is_cancelled(&self) -> bool {
        self.room.state == InterviewState::Cancelled
    }

    /// Whether the scheduled time is over, so that an email would only confuse.
    pub(crate) fn is_past(&self, now: Time) -> bool {
        self.stored.appointment.ends_at() <= now
    }

    /// The interviewer who receives replies: the lead, or another if the lead cannot.
    pub(crate) fn host(&self) -> Option<&Person> {
        let leads = |person: &Person| self.room.is_owner(person.id);
        let hosts = self
            .people
            .iter()
            .filter(|(item, part)| *part == MemberRole::Interviewer || leads(item));
        let reachable =
            hosts.map(|(item, _)| item).filter(|item| !item.disabled && has_address(item));
        reachable.min_by_key(|item| !leads(item))
    }

    /// Renders what one member was last told, for staff to copy.
    pub fn latest_email(
        &self,
        app: &App,
        base_url: &str,
        to: PersonId,
        audience: LinkAudience,
    ) -> Option<RenderedEmail> {
        self.email(app, base_url, (to, audience), self.last_purpose(to))
    }

    fn last_purpose(&self, to: PersonId) -> Purpose {
        let sent = self.sent_invitations.get(&to).map(|sent| sent.kind == EmailKind::Update);
        if sent.unwrap_or(self.stored.sequence > 0) { Purpose::Update } else { Purpose::Invitation }
    }

    /// Renders an email for one member.
    pub(crate) fn email(
        &self,
        app: &App,
        base_url: &str,
        (to, audience): (PersonId, LinkAudience),
        purpose: Purpose,
    ) -> Option<RenderedEmail> {
        let (person, part) = self.people.iter().find(|(person, _)| person.id == to)?;
        let link = self.join_link(app, base_url, Some((person, *part)), audience);
        Some(self.write(person, *part, &link, purpose))
    }

    /// Renders the calendar file for one person, who need not be a member.
    pub fn calendar(&self, app: &App, base_url: &str, viewer: PersonId) -> String {
        let member = self.people.iter().find(|(person, _)| person.id == viewer);
        let member = member.map(|(person, part)| (person, *part));
        // Never the private link: calendars are shared, and replies quote the event.
        self.file(
            member,
            &self.join_link(app, base_url, member, LinkAudience::Staff),
            app.post.sender(),
        )
    }

    fn join_link(
        &self,
        app: &App,
        base_url: &str,
        member: Option<(&Person, MemberRole)>,
        audience: LinkAudience,
    ) -> JoinLink {
        let interview = self.room.plan.id;
        let link = member.and_then(|member| {
            let generation = *self.link_generations.get(&member.0.id)?;
            guest_links::link(app, (interview, generation), member, audience)
        });
        match link {
            Some(link) => JoinLink { url: format!("{base_url}/{link}"), is_personal: true },
            None => JoinLink { url: format!("{base_url}/rooms/{interview}"), is_personal: false },
        }
    }

    fn write(
        &self,
        person: &Person,
        part: MemberRole,
        link: &JoinLink,
        purpose: Purpose,
    ) -> RenderedEmail {
        let summary = self.summary_line(part);
        let subject = match (self.is_cancelled(), purpose) {
            (true, _) => format!("Cancelled: {summary}"),
            (false, Purpose::Invitation) => summary,
            (false, Purpose::Update) => format!("Updated: {summary}"),
            (false, Purpose::Reminder) => format!("Reminder: {summary}"),
        };
        let mut lines = vec![format!("Hello {},", person.display_name), String::new()];
        if self.is_cancelled() {
            lines.push(format!("The interview on {} has been cancelled.", self.when()));
        } else {
            lines.push(self.opening_line(part, purpose));
            lines.push(String::new());
            lines.extend(self.detail_lines(person.id, part));
            lines.push(String::new());
            lines.extend(link.words());
        }
        if part == MemberRole::Candidate {
            lines.push(String::new());
            lines.push(self.closing_line().to_owned());
        }
        let has_guest_link = link.is_personal && !self.is_cancelled();
        RenderedEmail { subject, text: lines.join("\n") + "\n", has_guest_link }
    }

    /// The title for subject lines and calendar events.
    fn summary_line(&self, part: MemberRole) -> String {
        let with = match part {
            MemberRole::Candidate => self.organisation.clone(),
            MemberRole::Interviewer | MemberRole::Observer => {
                self.names(MemberRole::Candidate, None)
            }
        };
        let title = in_one_line(&self.room.plan.title);
        if self.room.plan.kind == InterviewKind::Practice {
            return format!("Practice: {title}");
        }
        if with.is_empty() { title } else { format!("Interview with {with}: {title}") }
    }

    fn when(&self) -> String {
        let appointment = &self.stored.appointment;
        icalendar::in_zone(appointment.starts_at, &appointment.time_zone)
    }

    /// The names of the members with this part, except the recipient.
    fn names(&self, part: MemberRole, recipient: Option<PersonId>) -> String {
        let matching =
            self.people.iter().filter(|(item, is)| *is == part && Some(item.id) != recipient);
        let names: Vec<&str> = matching.map(|(person, _)| person.display_name.as_str()).collect();
        names.join(", ")
    }

    fn opening_line(&self, part: MemberRole, purpose: Purpose) -> String {
        let candidates = self.names(MemberRole::Candidate, None);
        match part {
            _ if purpose == Purpose::Update => {
                "Your interview has been updated. These details replace any earlier invitation."
                    .to_owned()
            }
            _ if purpose == Purpose::Reminder => "Your interview is coming up.".to_owned(),
            MemberRole::Candidate => {
                format!("{} has invited you to an interview.", self.organisation)
            }
            _ if candidates.is_empty() => "You have been added to an interview.".to_owned(),
            MemberRole::Interviewer => format!("You are scheduled to interview {candidates}."),
            MemberRole::Observer => {
                format!("You are invited to observe the interview with {candidates}.")
            }
        }
    }

    fn detail_lines(&self, recipient: PersonId, part: MemberRole) -> Vec<String> {
        let appointment = &self.stored.appointment;
        let mut lines = vec![
            format!("When: {}", self.when()),
            format!("Duration: {} minutes", appointment.minutes),
        ];
        let hosts = self.names(MemberRole::Interviewer, Some(recipient));
        if !hosts.is_empty() {
            let who =
                if part == MemberRole::Interviewer { "Other interviewers" } else { "Interviewers" };
            lines.push(format!("{who}: {hosts}"));
        }
        lines.extend(appointment.place.iter().map(|place| format!("Where: {place}")));
        lines
    }

    /// The closing paragraph for candidates: how to prepare and how to get in touch.
    fn closing_line(&self) -> &'static str {
        if self.is_cancelled() {
            return "If you have any questions, please reply to this email.";
        }
        "Please open the link before the interview. It explains what information is kept, and \
         lets you request extra time or other adjustments. If this time does not work for you, \
         please reply to this email."
    }

    /// With a mail server the organiser is its `sender`. That matches `From`, as mail clients
    /// expect, and makes the lead an attendee: a calendar ignores a request from its own user.
    fn file(
        &self,
        viewer: Option<(&Person, MemberRole)>,
        link: &JoinLink,
        sender: Option<&str>,
    ) -> String {
        let appointment = &self.stored.appointment;
        let named = |item: &Person| (item.display_name.clone(), item.email.as_str().to_owned());
        let sender = sender.map(|address| (self.organisation.clone(), address.to_owned()));
        let attendee = viewer.map(|(person, _)| person).filter(|person| has_address(person));
        let is_cancelled = self.is_cancelled();
        // A cancellation counts as one more revision.
        let sequence = self.stored.sequence + u32::from(is_cancelled);
        let stamp = self.room.finished_at.unwrap_or(self.stored.changed_at);
        let sent = viewer.and_then(|(person, _)| self.sent_invitations.get(&person.id));
        icalendar::invite(&CalendarInvite {
            uid: &icalendar::uid(appointment.interview),
            sequence: sent.map_or(sequence, |sent| sent.sequence),
            stamp: sent.map_or(stamp, |sent| sent.changed_at),
            starts: appointment.starts_at,
            minutes: appointment.minutes,
            zone: &appointment.time_zone,
            title: &self.summary_line(viewer.map_or(MemberRole::Observer, |(_, part)| part)),
            description: &link.words().join("\n"),
            location: appointment.place.as_deref().or(Some(&link.url)),
            organiser: sender.or_else(|| self.host().map(named)),
            attendees: attendee.into_iter().map(named).collect(),
            cancelled: is_cancelled,
        })
    }
}

impl JoinLink {
    fn words(&self) -> [String; 2] {
        let words = if self.is_personal {
            "Join with your personal link. You do not need an account. Please do not share it:"
        } else {
            "Join the interview here:"
        };
        [words.to_owned(), self.url.clone()]
    }
}

#[cfg(test)]
mod tests;
