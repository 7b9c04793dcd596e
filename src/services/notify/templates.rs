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
    pub appointed: StoredAppointment,
    /// Its members and their parts.
    pub people: Vec<(Person, MemberRole)>,
    /// The name of the inviting organisation.
    pub(crate) organisation: String,
    /// The current generation of each member's guest link.
    link_generations: BTreeMap<PersonId, u32>,
    /// What each member was last told. Empty at older schema versions.
    told: BTreeMap<PersonId, Invitation>,
}

/// The link with which a recipient joins the interview.
struct JoinLink {
    url: String,
    /// Whether it is a guest link, which works without signing in.
    is_key: bool,
}

/// Loads the data for an interview; `None` if it is not scheduled.
pub fn occasion(db: &Connection, interview: InterviewId) -> Result<Option<InvitationData>, Fault> {
    let Some(room) = query::room::load(db, interview)? else { return Ok(None) };
    let Some(appointed) = query::appointment::of(db, interview)? else { return Ok(None) };
    let (mut people, mut link_generations) = (Vec::new(), BTreeMap::new());
    for (id, part) in &room.members {
        link_generations.insert(*id, query::guest_session::link_generation(db, interview, *id)?);
        people.extend(query::person::by_id(db, *id)?.map(|person| (person, *part)));
    }
    let (organisation, told) =
        (organisation(db)?, query::appointment::invitation::of(db, interview)?);
    Ok(Some(InvitationData { room, appointed, people, organisation, link_generations, told }))
}

/// The name of the organisation, which is the sender of every email.
pub fn organisation(db: &Connection) -> Result<String, Fault> {
    Ok(query::cluster::identity(db)?.and_then(|one| one.organisation).unwrap_or_default())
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
pub async fn called_off(app: &App, interview: InterviewId) -> Result<Vec<Delivery>, Fault> {
    if !app.post.sends_mail()
        || app.replica.read(query::appointment::invitation::is_tracked).await?
    {
        return Ok(Vec::new());
    }
    let found = app.replica.read(move |db| occasion(db, interview)).await?;
    let now = app.replica.now();
    // A cancelled practice needs no email, because its only member cancelled it.
    let met = |one: &InvitationData| one.room.plan.kind == InterviewKind::Live && !one.is_past(now);
    let Some(occasion) = found.filter(|one| one.is_off() && met(one)) else {
        return Ok(Vec::new());
    };
    let to = |(person, _): &(Person, MemberRole)| Delivery {
        id: farewell(interview, person.id),
        interview,
        event: "cancelled".to_owned(),
        person: Some(person.id),
        hook: None,
    };
    Ok(occasion.people.iter().map(to).collect())
}

/// The id of a person's cancellation email. It is a UUIDv8, so it cannot collide with the other
/// ids, which are UUIDv7.
fn farewell(interview: InterviewId, person: PersonId) -> Uuid {
    let both = interview.0.as_u128() ^ person.0.as_u128();
    Builder::from_custom_bytes(both.to_be_bytes()).into_uuid()
}

impl InvitationData {
    /// Whether the interview was cancelled.
    pub(crate) fn is_off(&self) -> bool {
        self.room.state == InterviewState::Cancelled
    }

    /// Whether the scheduled time is over, so that an email would only confuse.
    pub(crate) fn is_past(&self, now: Time) -> bool {
        self.appointed.appointment.ends_at() <= now
    }

    /// The interviewer who receives replies: the lead, or another if the lead cannot.
    pub(crate) fn host(&self) -> Option<&Person> {
        let leads = |person: &Person| self.room.is_owner(person.id);
        let hosts =
            self.people.iter().filter(|(one, part)| *part == MemberRole::Interviewer || leads(one));
        let reachable = hosts.map(|(one, _)| one).filter(|one| !one.disabled && has_address(one));
        reachable.min_by_key(|one| !leads(one))
    }

    /// Renders what one member was last told, for staff to copy.
    pub fn letter(
        &self,
        app: &App,
        site: &str,
        to: PersonId,
        audience: LinkAudience,
    ) -> Option<RenderedEmail> {
        self.email(app, site, (to, audience), self.last_purpose(to))
    }

    fn last_purpose(&self, to: PersonId) -> Purpose {
        let told = self.told.get(&to).map(|told| told.kind == EmailKind::Update);
        match told.unwrap_or(self.appointed.sequence > 0) {
            true => Purpose::Update,
            false => Purpose::Invitation,
        }
    }

    /// Renders an email for one member.
    pub(crate) fn email(
        &self,
        app: &App,
        site: &str,
        (to, audience): (PersonId, LinkAudience),
        purpose: Purpose,
    ) -> Option<RenderedEmail> {
        let (person, part) = self.people.iter().find(|(person, _)| person.id == to)?;
        let door = self.door(app, site, Some((person, *part)), audience);
        Some(self.write(person, *part, &door, purpose))
    }

    /// Renders the calendar file for one person, who need not be a member.
    pub fn calendar(&self, app: &App, site: &str, viewer: PersonId) -> String {
        let member = self.people.iter().find(|(person, _)| person.id == viewer);
        let member = member.map(|(person, part)| (person, *part));
        // Never the private link: calendars are shared, and replies quote the event.
        self.file(member, &self.door(app, site, member, LinkAudience::Staff), app.post.sender())
    }

    fn door(
        &self,
        app: &App,
        site: &str,
        member: Option<(&Person, MemberRole)>,
        audience: LinkAudience,
    ) -> JoinLink {
        let interview = self.room.plan.id;
        let link = member.and_then(|member| {
            let generation = *self.link_generations.get(&member.0.id)?;
            guest_links::link(app, (interview, generation), member, audience)
        });
        match link {
            Some(link) => JoinLink { url: format!("{site}/{link}"), is_key: true },
            None => JoinLink { url: format!("{site}/rooms/{interview}"), is_key: false },
        }
    }

    fn write(
        &self,
        person: &Person,
        part: MemberRole,
        door: &JoinLink,
        purpose: Purpose,
    ) -> RenderedEmail {
        let about = self.about(part);
        let subject = match (self.is_off(), purpose) {
            (true, _) => format!("Cancelled: {about}"),
            (false, Purpose::Invitation) => about,
            (false, Purpose::Update) => format!("Updated: {about}"),
            (false, Purpose::Reminder) => format!("Reminder: {about}"),
        };
        let mut lines = vec![format!("Hello {},", person.display_name), String::new()];
        if self.is_off() {
            lines.push(format!("The interview on {} has been cancelled.", self.when()));
        } else {
            lines.push(self.first_words(part, purpose));
            lines.push(String::new());
            lines.extend(self.facts(person.id, part));
            lines.push(String::new());
            lines.extend(door.words());
        }
        if part == MemberRole::Candidate {
            lines.push(String::new());
            lines.push(self.last_words().to_owned());
        }
        let has_guest_link = door.is_key && !self.is_off();
        RenderedEmail { subject, text: lines.join("\n") + "\n", has_guest_link }
    }

    /// The title for subject lines and calendar events.
    fn about(&self, part: MemberRole) -> String {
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
        let appointment = &self.appointed.appointment;
        icalendar::in_zone(appointment.starts_at, &appointment.time_zone)
    }

    /// The names of the members with this part, except the recipient.
    fn names(&self, part: MemberRole, reader: Option<PersonId>) -> String {
        let those = self.people.iter().filter(|(one, is)| *is == part && Some(one.id) != reader);
        let names: Vec<&str> = those.map(|(person, _)| person.display_name.as_str()).collect();
        names.join(", ")
    }

    fn first_words(&self, part: MemberRole, purpose: Purpose) -> String {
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

    fn facts(&self, reader: PersonId, part: MemberRole) -> Vec<String> {
        let appointment = &self.appointed.appointment;
        let mut lines = vec![
            format!("When: {}", self.when()),
            format!("Duration: {} minutes", appointment.minutes),
        ];
        let hosts = self.names(MemberRole::Interviewer, Some(reader));
        if !hosts.is_empty() {
            let who =
                if part == MemberRole::Interviewer { "Other interviewers" } else { "Interviewers" };
            lines.push(format!("{who}: {hosts}"));
        }
        lines.extend(appointment.place.iter().map(|place| format!("Where: {place}")));
        lines
    }

    /// The closing paragraph for candidates: how to prepare and how to get in touch.
    fn last_words(&self) -> &'static str {
        if self.is_off() {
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
        door: &JoinLink,
        sender: Option<&str>,
    ) -> String {
        let appointment = &self.appointed.appointment;
        let named = |one: &Person| (one.display_name.clone(), one.email.as_str().to_owned());
        let sender = sender.map(|address| (self.organisation.clone(), address.to_owned()));
        let attendee = viewer.map(|(person, _)| person).filter(|person| has_address(person));
        let off = self.is_off();
        // A cancellation counts as one more revision.
        let sequence = self.appointed.sequence + u32::from(off);
        let stamp = self.room.finished_at.unwrap_or(self.appointed.changed_at);
        let told = viewer.and_then(|(person, _)| self.told.get(&person.id));
        icalendar::invite(&CalendarInvite {
            uid: &icalendar::uid(appointment.interview),
            sequence: told.map_or(sequence, |told| told.sequence),
            stamp: told.map_or(stamp, |told| told.changed_at),
            starts: appointment.starts_at,
            minutes: appointment.minutes,
            zone: &appointment.time_zone,
            title: &self.about(viewer.map_or(MemberRole::Observer, |(_, part)| part)),
            description: &door.words().join("\n"),
            location: appointment.place.as_deref().or(Some(&door.url)),
            organiser: sender.or_else(|| self.host().map(named)),
            attendees: attendee.into_iter().map(named).collect(),
            cancelled: off,
        })
    }
}

impl JoinLink {
    fn words(&self) -> [String; 2] {
        let words = match self.is_key {
            true => {
                "Join with your personal link. You do not need an account. Please do not share it:"
            }
            false => "Join the interview here:",
        };
        [words.to_owned(), self.url.clone()]
    }
}

#[cfg(test)]
mod tests;
