//! Tells each reader how to attend: by a link, by phone or in person.

use greenroom_domain::appointment::format::InterviewFormat;
use greenroom_domain::id::PersonId;
use greenroom_domain::interview::MemberRole;
use greenroom_domain::person::Person;

use super::{InvitationData, JoinLink};
use crate::email_content::format_name;

impl InvitationData {
    /// The lead, if this is a phone interview.
    pub fn caller(&self) -> Option<&Person> {
        let lead = self.people.iter().find(|(person, _)| person.id == self.room.plan.owner);
        lead.map(|(person, _)| person).filter(|_| self.format == InterviewFormat::Phone)
    }

    /// Who calls which number.
    fn call(&self, reader: PersonId, part: MemberRole) -> Option<String> {
        let caller = self.caller()?;
        let (name, candidate) = (&caller.display_name, self.names(MemberRole::Candidate, None));
        let on = self.phones.get(&reader).map(|phone| format!(" on {phone}")).unwrap_or_default();
        Some(match part {
            MemberRole::Candidate => format!("{name} will call you{on}."),
            _ if caller.id == reader => format!("Please call {candidate}{on}."),
            _ => format!("{name} will call {candidate}{on}."),
        })
    }

    /// The label and text of an email's detail on the format. The text is empty for video.
    pub(super) fn format_detail(&self, reader: PersonId, part: MemberRole) -> (&str, String) {
        let Some(call) = self.call(reader, part) else {
            return ("Format", format_name(self.format).to_owned());
        };
        let missing = match part {
            _ if self.phones.contains_key(&reader) => "",
            MemberRole::Candidate => " Please reply with your phone number.",
            _ if self.room.plan.owner == reader => " Ask the hiring team for the number.",
            _ => "",
        };
        ("By phone", call + missing)
    }

    /// The label of an email's button. Staff have their questions and notes there in any format.
    pub(super) fn button_label(&self, part: MemberRole) -> &'static str {
        if part == MemberRole::Candidate && self.format != InterviewFormat::Video {
            "View the details"
        } else {
            "Open the interview"
        }
    }

    pub(super) fn event_description(
        &self,
        reader: Option<(&Person, MemberRole)>,
        link: &JoinLink,
    ) -> String {
        let words = match (self.format, link.is_personal) {
            (InterviewFormat::Video, true) => {
                "Join with your personal link. You do not need an account. Please do not share it:"
            }
            (InterviewFormat::Video, false) => "Join the interview here:",
            (_, true) => "View the details with your personal link. Please do not share it:",
            (_, false) => "View the details here:",
        };
        let reader = reader.filter(|_| !self.room.state.is_over());
        match reader.and_then(|(person, part)| self.call(person.id, part)) {
            Some(call) => format!("{call}\n\n{words}\n{}", link.url),
            None => format!("{words}\n{}", link.url),
        }
    }

    pub(super) fn event_location<'a>(&'a self, link: &'a JoinLink) -> &'a str {
        match (&self.stored.appointment.place, self.format) {
            (Some(place), _) => place.as_str(),
            (None, InterviewFormat::Video) => link.url.as_str(),
            (None, format) => format_name(format),
        }
    }
}
