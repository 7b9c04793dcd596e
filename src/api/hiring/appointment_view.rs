//! An appointment as the API returns it, with the emails that staff can copy.

use greenroom_domain::command::AuditedAction;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interview::{InterviewState, MemberRole};
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use greenroom_http::audit::{AuditOrigin, witness};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::base_url::BaseUrl;
use greenroom_http::write::{WriteOutcome, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::guest_links::LinkAudience;
use greenroom_services::notify::templates::{InvitationData, occasion};
use greenroom_store::query::appointment::StoredDelivery;
use greenroom_store::query::{self, Connection};
use serde::Serialize;
use utoipa::ToSchema;

use super::double_booking::{self, DoubleBooking, Slot};

/// When and where an interview takes place, and who attends.
#[derive(Serialize, ToSchema)]
pub(crate) struct AppointmentResponse {
    interview_id: InterviewId,
    title: String,
    starts_at: Time,
    ends_at: Time,
    minutes: u32,
    /// An IANA name, such as Europe/Berlin.
    time_zone: String,
    /// A room, an address or the link to an external meeting.
    #[schema(required)]
    place: Option<String>,
    state: InterviewState,
    /// The revision number, as in iCalendar.
    sequence: u32,
    /// Null for the candidate.
    #[schema(required)]
    position: Option<PositionReference>,
    #[schema(required)]
    round: Option<String>,
    people: Vec<Attendee>,
    /// The lead interviewer, who owns the interview and receives replies.
    lead: PersonId,
    /// Double bookings, if there are any. Only for staff who may reschedule.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    warnings: Option<Vec<DoubleBooking>>,
    /// The invitation emails. Only for staff who may reschedule.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    letters: Option<Vec<InvitationEmail>>,
}

/// A position's id and title.
#[derive(Serialize, ToSchema)]
pub(crate) struct PositionReference {
    pub(crate) id: PositionId,
    pub(crate) title: String,
}

/// A participant in an interview.
#[derive(Serialize, ToSchema)]
pub(crate) struct Attendee {
    person_id: PersonId,
    display_name: String,
    part: MemberRole,
    /// Whether their account is disabled. Only for staff who may reschedule.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    disabled: Option<bool>,
}

/// The invitation email for one participant.
#[derive(Serialize, ToSchema)]
pub(crate) struct InvitationEmail {
    person_id: PersonId,
    display_name: String,
    email: Email,
    subject: String,
    text: String,
    mail: EmailStatus,
    /// The error of the last delivery attempt.
    #[schema(required)]
    why: Option<String>,
    has_guest_link: bool,
}

/// The delivery status of an email. `off`: no mail server is configured. `none`: no email to this
/// person is on record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum EmailStatus {
    Off,
    None,
    Waiting,
    Sent,
    Failed,
}

pub(super) async fn of(
    app: &SharedApp,
    interview: InterviewId,
) -> Result<InvitationData, ApiError> {
    let found = app.replica.read(move |db| occasion(db, interview)).await?;
    let detail = "this interview has no date; PUT the appointment of a live interview, or set \
         `scheduled_at` when creating a practice";
    Ok(found.ok_or_else(|| Refusal::conflict(detail))?)
}

/// Whether a view includes the emails, and with them the guest links.
pub(super) enum EmailDisplay {
    Omitted,
    /// Each link shown is audited.
    Shown(AuditOrigin),
    /// The first request under the same idempotency key was audited.
    Replayed,
}

impl EmailDisplay {
    /// For the response to a write.
    pub(super) fn after<T>(write: &WriteRequest<T>, done: &WriteOutcome) -> EmailDisplay {
        if done.is_replayed() {
            EmailDisplay::Replayed
        } else {
            EmailDisplay::Shown(write.origin())
        }
    }
}

/// Builds the appointment response for the caller.
pub(super) async fn view(
    app: &SharedApp,
    site: &BaseUrl,
    caller: &Caller,
    shown: EmailDisplay,
    interview: InterviewId,
) -> Result<AppointmentResponse, ApiError> {
    let viewer = caller.person()?;
    let occasion = of(app, interview).await?;
    let appointment = occasion.appointed.appointment.clone();
    let arranges =
        may(viewer, AccessRequest::Room(RoomPermission::Arrange, &occasion.room)).is_ok();
    // The emails contain sign-in links, so API tokens do not get them.
    let leads = arranges && caller.in_person().is_ok();
    let slot = (arranges && !occasion.room.state.is_over()).then(|| Slot {
        interview: Some(interview),
        period: (appointment.starts_at, appointment.ends_at()),
        people: occasion.room.members.keys().copied().collect(),
        place: appointment.place.clone(),
    });
    let viewer_id = viewer.id;
    let staff = occasion.room.part(viewer.id) != Some(MemberRole::Candidate);
    let read = move |db: &Connection| {
        let position = match appointment.position.filter(|_| staff) {
            Some(id) => query::position::by_id(db, id)?,
            None => None,
        };
        let warnings = slot.map(|slot| double_booking::find(db, viewer_id, slot)).transpose()?;
        Ok((
            position.map(|one| one.position),
            query::appointment::letters(db, interview)?,
            warnings,
        ))
    };
    let (position, sent, warnings) = app.replica.read(read).await?;
    let people = occasion
        .people
        .iter()
        .map(|(person, part)| Attendee {
            person_id: person.id,
            display_name: person.display_name.clone(),
            part: *part,
            disabled: arranges.then_some(person.disabled),
        })
        .collect();
    let appointment = &occasion.appointed.appointment;
    let round = position.as_ref().and_then(|one| one.round(appointment.round.as_deref()?));
    let letters = match leads && !matches!(shown, EmailDisplay::Omitted) {
        true => Some(emails(app, site, (caller, shown), &occasion, &sent).await?),
        false => None,
    };
    Ok(AppointmentResponse {
        interview_id: interview,
        title: occasion.room.plan.title.clone(),
        starts_at: appointment.starts_at,
        ends_at: appointment.ends_at(),
        minutes: appointment.minutes,
        time_zone: appointment.time_zone.clone(),
        place: appointment.place.clone(),
        state: occasion.room.state,
        sequence: occasion.appointed.sequence,
        round: round.map(|round| round.title.clone()),
        position: position.map(|one| PositionReference { id: one.id, title: one.title }),
        people,
        lead: occasion.room.plan.owner,
        warnings: warnings.filter(|warnings| !warnings.is_empty()),
        letters,
    })
}

/// The email to each other member, for staff to copy.
async fn emails(
    app: &SharedApp,
    site: &BaseUrl,
    (caller, shown): (&Caller, EmailDisplay),
    occasion: &InvitationData,
    sent: &[StoredDelivery],
) -> Result<Vec<InvitationEmail>, ApiError> {
    let viewer = caller.person()?;
    let mut emails = Vec::new();
    for (person, _) in occasion.people.iter().filter(|(person, _)| person.id != viewer.id) {
        let audience = LinkAudience::of(viewer);
        let Some(email) = occasion.letter(app, &site.0, person.id, audience) else { continue };
        if let (true, EmailDisplay::Shown(origin)) = (email.has_guest_link, &shown) {
            witness(app, caller, origin.clone(), AuditedAction::LinkView, person.id.to_string())
                .await?;
        }
        let (mail, why) = sent_state(app.post.sends_mail(), sent, person.id);
        emails.push(InvitationEmail {
            person_id: person.id,
            display_name: person.display_name.clone(),
            email: person.email.clone(),
            subject: email.subject,
            text: email.text,
            mail,
            why,
            has_guest_link: email.has_guest_link,
        });
    }
    Ok(emails)
}

/// The delivery state of the newest email to a person.
fn sent_state(
    sends: bool,
    sent: &[StoredDelivery],
    person: PersonId,
) -> (EmailStatus, Option<String>) {
    status_of(sends, sent.iter().find(|one| one.person == Some(person)))
}

/// The state of a delivery, and its last error.
pub(super) fn status_of(
    sends: bool,
    delivery: Option<&StoredDelivery>,
) -> (EmailStatus, Option<String>) {
    match delivery {
        Some(one) if one.again_at.is_some() => (EmailStatus::Waiting, one.error.clone()),
        Some(StoredDelivery { error: Some(why), .. }) => (EmailStatus::Failed, Some(why.clone())),
        Some(_) => (EmailStatus::Sent, None),
        // Email was off when the appointment was set, or newer deliveries displaced this one.
        None if sends => (EmailStatus::None, None),
        None => (EmailStatus::Off, None),
    }
}

#[cfg(test)]
mod tests {
    use greenroom_domain::time::Time;
    use uuid::Uuid;

    use super::*;

    #[test]
    fn only_a_letter_that_there_is_waits() {
        let person = |n| PersonId(Uuid::from_u128(n));
        let letter = StoredDelivery {
            id: Uuid::from_u128(1),
            interview: InterviewId(Uuid::from_u128(2)),
            event: "appointment".to_owned(),
            person: Some(person(3)),
            hook: None,
            at: Time(0),
            attempts: 0,
            again_at: Some(Time(0)),
            error: None,
        };
        let sent = [letter];
        assert_eq!(sent_state(true, &sent, person(3)), (EmailStatus::Waiting, None));
        assert_eq!(sent_state(true, &sent, person(4)), (EmailStatus::None, None));
        assert_eq!(sent_state(false, &sent, person(4)), (EmailStatus::Off, None));
    }
}
