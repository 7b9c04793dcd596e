//! The wording of the emails about an interview. A candidate's comes from a template.

use greenroom_domain::id::PersonId;
use greenroom_domain::interview::{InterviewKind, MemberRole};
use greenroom_domain::mail::{EmailTemplate, TemplateText, TemplateValues, first_name};
use greenroom_domain::person::Person;
use greenroom_export::icalendar;

use super::{InvitationData, JoinLink, Purpose};
use crate::email_content::{EmailContent, default_text};

/// The templates that this module uses.
pub(super) const TEMPLATES: [EmailTemplate; 4] = [
    EmailTemplate::Invitation,
    EmailTemplate::Update,
    EmailTemplate::Reminder,
    EmailTemplate::Cancellation,
];

const PREPARATION: &str = "Open the link beforehand to see what information is kept, or to request \
    extra time or other adjustments. For anything else, reply to this email.";
const DECLINING: &str = "If you cannot attend, decline on the Today page in Greenroom. Declining \
    in your calendar does not tell the hiring team.";
/// Without it, a candidate who moves forward reads the cancellation as a rejection.
const PLAN_CHANGED: &str = "The plan for your interviews has changed, so this one is no longer \
    needed. We will contact you about your next step.";
const PERSONAL_LINK: &str = "You need no account. The link is personal, so please do not share it.";

impl InvitationData {
    pub(super) fn write(
        &self,
        person: &Person,
        part: MemberRole,
        link: &JoinLink,
        purpose: Purpose,
    ) -> EmailContent {
        let values = TemplateValues { name: person.display_name.clone(), ..self.values() };
        let is_candidate = part == MemberRole::Candidate;
        let TemplateText { subject, text } =
            if is_candidate && self.room.plan.kind == InterviewKind::Live {
                self.candidate_text(purpose).fill(&values)
            } else {
                self.staff_text(person, part, purpose)
            };
        let appointment = &self.stored.appointment;
        let content = EmailContent::new(subject, text);
        let content = if appointment.position.is_some() { content.about(&values) } else { content };
        let zone = self.zones.get(&person.id).unwrap_or(&appointment.time_zone);
        let when = icalendar::in_zone(appointment.starts_at, zone);
        let content = content.detail("When", when);
        if self.is_cancelled() {
            let note = self.cancellation_note.as_deref().filter(|_| is_candidate);
            let content = content.with_staff_note(note, &values);
            let explains = is_candidate && self.is_outdated;
            return if explains { content.note(PLAN_CHANGED) } else { content };
        }
        let panel =
            if part == MemberRole::Interviewer { "Other interviewers" } else { "Interviewers" };
        let notes = [
            link.is_personal.then_some(PERSONAL_LINK),
            is_candidate.then_some(PREPARATION),
            (part == MemberRole::Interviewer && self.can_decline).then_some(DECLINING),
        ];
        let (label, format) = self.format_detail(person.id, part);
        content
            .detail("Duration", format!("{} minutes", appointment.minutes))
            .detail(panel, self.names(MemberRole::Interviewer, Some(person.id)))
            .detail(label, format)
            .detail("Where", appointment.place.clone().unwrap_or_default())
            .button(self.button_label(part), &link.url)
            .note(notes.into_iter().flatten().collect::<Vec<_>>().join(" "))
    }

    /// The title for subject lines and calendar events.
    pub(super) fn summary_line(&self, part: MemberRole) -> String {
        let with = match part {
            MemberRole::Candidate => self.organisation.clone(),
            MemberRole::Interviewer | MemberRole::Observer => {
                self.names(MemberRole::Candidate, None)
            }
        };
        let title = self.values().interview();
        if self.room.plan.kind == InterviewKind::Practice {
            return format!("Practice: {title}");
        }
        if with.is_empty() { title } else { format!("Interview with {with}: {title}") }
    }

    fn values(&self) -> TemplateValues {
        TemplateValues {
            organisation: self.organisation.clone(),
            position: self.room.plan.title.clone(),
            round: self.round.clone(),
            sender: self.contact().map(|person| person.display_name.clone()).unwrap_or_default(),
            ..Default::default()
        }
    }

    fn candidate_text(&self, purpose: Purpose) -> TemplateText {
        let template = match purpose {
            _ if self.is_cancelled() => EmailTemplate::Cancellation,
            Purpose::Invitation => EmailTemplate::Invitation,
            Purpose::Update => EmailTemplate::Update,
            Purpose::Reminder => EmailTemplate::Reminder,
        };
        let edited = self.edited.iter().find(|(name, _)| *name == template);
        edited.map_or_else(|| default_text(template), |(_, text)| text.clone())
    }

    fn staff_text(&self, to: &Person, part: MemberRole, purpose: Purpose) -> TemplateText {
        let candidates = self.names(MemberRole::Candidate, None);
        let invitation = match part {
            _ if candidates.is_empty() => "You have been added to an interview.".to_owned(),
            MemberRole::Candidate => "Your practice is scheduled.".to_owned(),
            MemberRole::Interviewer => format!("You are scheduled to interview {candidates}."),
            MemberRole::Observer => {
                format!("You are invited to observe the interview with {candidates}.")
            }
        };
        let (prefix, message) = match purpose {
            _ if self.is_cancelled() => ("Cancelled: ", "This interview has been cancelled."),
            Purpose::Invitation => ("", invitation.as_str()),
            Purpose::Update => (
                "Updated: ",
                "Your interview has been updated. These details replace any earlier invitation.",
            ),
            Purpose::Reminder => ("Reminder: ", "Your interview is coming up."),
        };
        TemplateText {
            subject: format!("{prefix}{}", self.summary_line(part)),
            text: format!("Hello {},\n\n{message}", first_name(&to.display_name)),
        }
    }

    /// The names of the members with this part, except the recipient.
    pub(super) fn names(&self, part: MemberRole, recipient: Option<PersonId>) -> String {
        let matching =
            self.people.iter().filter(|(item, is)| *is == part && Some(item.id) != recipient);
        let names: Vec<&str> = matching.map(|(person, _)| person.display_name.as_str()).collect();
        names.join(", ")
    }
}
