//! An appointment as the API returns it, with the emails that staff can copy.

use serde_json::{Value, json};

use crate::domain::command::Witnessed;
use crate::domain::id::{InterviewId, PersonId};
use crate::domain::interview::Part;
use crate::domain::may::{Action, InRoom, may};
use crate::domain::refusal::Refusal;
use crate::http::app::Shared;
use crate::http::body::{Done, Write};
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::http::letter::{Occasion, occasion};
use crate::http::site::Site;
use crate::http::visit::Audience;
use crate::http::witness::{Origin, witness};
use crate::store::query::{self, Connection, appointment::StoredDelivery};

pub(super) async fn of(app: &Shared, interview: InterviewId) -> Result<Occasion, Error> {
    let found = app.replica.read(move |db| occasion(db, interview)).await?;
    let detail = "this interview has no date; a live one gets it by PUT of its appointment, a \
                  practice by `scheduled_at` when it is made";
    Ok(found.ok_or_else(|| Refusal::conflict(detail))?)
}

/// Whether a view includes the emails, and with them the guest links.
pub(super) enum Emails {
    Omitted,
    /// Each link shown is audited.
    Shown(Origin),
    /// The first request under the same idempotency key was audited.
    Replayed,
}

impl Emails {
    /// For the response to a write.
    pub(super) fn after<T>(write: &Write<T>, done: &Done) -> Emails {
        if done.is_replayed() { Emails::Replayed } else { Emails::Shown(write.origin()) }
    }
}

/// The appointment.
pub(super) async fn view(
    app: &Shared,
    site: &Site,
    caller: &Caller,
    shown: Emails,
    interview: InterviewId,
) -> Result<Value, Error> {
    let viewer = caller.person()?;
    let occasion = of(app, interview).await?;
    let appointment = occasion.appointed.appointment.clone();
    // Letters hold links that let their reader in: programs get none.
    let leads = caller.in_person().is_ok()
        && may(viewer, Action::Room(InRoom::Arrange, &occasion.room)).is_ok();
    let staff = occasion.room.part(viewer.id) != Some(Part::Candidate);
    let read = move |db: &Connection| {
        let position = match appointment.position.filter(|_| staff) {
            Some(id) => query::position::by_id(db, id)?,
            None => None,
        };
        Ok((position.map(|one| one.position), query::appointment::letters(db, interview)?))
    };
    let (position, sent) = app.replica.read(read).await?;
    let people: Vec<Value> = occasion
        .people
        .iter()
        .map(|(person, part)| {
            json!({"person_id": person.id, "display_name": person.display_name, "part": part})
        })
        .collect();
    let appointment = &occasion.appointed.appointment;
    let round = position.as_ref().and_then(|one| one.round(appointment.round.as_deref()?));
    let mut view = json!({
        "interview_id": interview,
        "title": occasion.room.plan.title,
        "starts_at": appointment.starts_at,
        "ends_at": appointment.ends_at(),
        "minutes": appointment.minutes,
        "time_zone": appointment.time_zone,
        "place": appointment.place,
        "state": occasion.room.state,
        "sequence": occasion.appointed.sequence,
        "position": position.as_ref().map(|one| json!({"id": one.id, "title": one.title})),
        "round": round.map(|round| &round.title),
        "people": people,
    });
    if leads && !matches!(shown, Emails::Omitted) {
        view["letters"] = emails(app, site, (caller, shown), &occasion, &sent).await?.into();
    }
    Ok(view)
}

/// The email to each other member, for staff to copy.
async fn emails(
    app: &Shared,
    site: &Site,
    (caller, shown): (&Caller, Emails),
    occasion: &Occasion,
    sent: &[StoredDelivery],
) -> Result<Vec<Value>, Error> {
    let viewer = caller.person()?;
    let mut emails = Vec::new();
    for (person, _) in occasion.people.iter().filter(|(person, _)| person.id != viewer.id) {
        let audience = Audience::of(viewer);
        let Some(email) = occasion.letter(app, &site.0, person.id, audience) else { continue };
        if let (true, Emails::Shown(origin)) = (email.has_guest_link, &shown) {
            witness(app, caller, origin.clone(), Witnessed::LinkView, person.id.to_string())
                .await?;
        }
        let (mail, why) = sent_state(app.post.sends_mail(), sent, person.id);
        emails.push(json!({
            "person_id": person.id, "display_name": person.display_name, "email": person.email,
            "subject": email.subject, "text": email.text, "mail": mail, "why": why,
            "has_guest_link": email.has_guest_link,
        }));
    }
    Ok(emails)
}

/// The delivery state of the newest email to a person.
fn sent_state(
    sends: bool,
    sent: &[StoredDelivery],
    person: PersonId,
) -> (&'static str, Option<String>) {
    match sent.iter().find(|one| one.person == Some(person)) {
        Some(one) if one.again_at.is_some() => ("waiting", one.error.clone()),
        Some(StoredDelivery { error: Some(why), .. }) => ("failed", Some(why.clone())),
        Some(_) => ("sent", None),
        // The time was set when no letters were sent here, or it has made room for newer ones.
        None if sends => ("none", None),
        None => ("off", None),
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;
    use crate::domain::time::Time;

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
        assert_eq!(sent_state(true, &sent, person(3)), ("waiting", None));
        assert_eq!(sent_state(true, &sent, person(4)), ("none", None));
        assert_eq!(sent_state(false, &sent, person(4)), ("off", None));
    }
}
