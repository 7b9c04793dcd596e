//! Queries for booking links, and for what each of them allows now.

pub mod slots;

use std::collections::BTreeSet;

use greenroom_domain::application::PositionRole;
use greenroom_domain::appointment::Appointment;
use greenroom_domain::booking::{BookingOffer, BookingState, MOVE_CUTOFF_MS, MOVES_MAX, period_of};
use greenroom_domain::candidate_requests::Adjustments;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interview::MemberRole;
use greenroom_domain::pipeline::CandidateStatus;
use greenroom_domain::position::Round;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::room::Room;
use greenroom_domain::schema_version::BOOKING;
use greenroom_domain::time::Time;
use rusqlite::{Connection, Params, params};
use uuid::Uuid;

use super::{Fault, id, optional_id, optional_time, time};
use crate::query;

/// The links of person `?1`, for the export of their personal data.
pub(super) const PERSONAL_LINKS: &str =
    "SELECT p.body ->> 'title' AS position, l.round, l.sent_at, l.expires_at, l.booked_at, l.moves,
         l.no_time_at, l.no_time_note, l.withdrawn_at
     FROM booking_link AS l JOIN position AS p ON p.id = l.position
     WHERE l.person = ?1 ORDER BY l.sent_at";

/// The sendings, to any candidate, that are searched for a link's senders: far more than an
/// organisation makes while one link is in use.
const SENDINGS_MAX: usize = 100_000;

/// How far the time in a link's id may be ahead of the time of its first audit entry.
const CLOCK_MARGIN_MS: i64 = 60_000;

/// A candidate's link for one round.
#[derive(Clone, Debug)]
pub struct BookingLink {
    /// Its id.
    pub id: Uuid,
    /// Only a token with this number works.
    pub generation: u32,
    /// The candidate.
    pub person: PersonId,
    /// The position.
    pub position: PositionId,
    /// The id of the round.
    pub round: String,
    /// Who sent it.
    pub by: Option<PersonId>,
    /// When it was sent last.
    pub sent_at: Time,
    /// The times on offer.
    pub offer: BookingOffer,
    /// The interview that it booked or can move.
    pub interview: Option<InterviewId>,
    /// Whether a time was set since it was sent.
    pub is_used: bool,
    /// The candidate's note, while their request for other times is open.
    pub times_request: Option<String>,
    /// Whether it has ended for good. A rejection or a closed position only suspends it.
    pub has_ended: bool,
    moves: u32,
    has_withdrawn: bool,
}

/// A link that is open or booked, with what its slots depend on.
#[derive(Clone, Debug)]
pub struct ActiveLink {
    /// The link.
    pub link: BookingLink,
    /// Its round.
    pub round: Round,
    /// The booked interview.
    pub booked: Option<(Room, Appointment)>,
    /// What the candidate requested for this application.
    pub adjustments: Adjustments,
}

/// The link with this id.
pub fn by_id(db: &Connection, link: Uuid) -> Result<Option<BookingLink>, Fault> {
    Ok(select(db, "id = ?1", [link.to_string()])?.pop())
}

/// A candidate's link for a round.
pub fn of_round(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    round: &str,
) -> Result<Option<BookingLink>, Fault> {
    let key = params![person.to_string(), position.to_string(), round];
    Ok(select(db, "person = ?1 AND position = ?2 AND round = ?3", key)?.pop())
}

/// The link with which an interview was booked.
pub fn of_interview(db: &Connection, interview: InterviewId) -> Result<Option<BookingLink>, Fault> {
    Ok(select(db, "interview = ?1", [interview.to_string()])?.pop())
}

fn select(db: &Connection, filter: &str, key: impl Params) -> Result<Vec<BookingLink>, Fault> {
    let mut links = Vec::new();
    if query::schema_version::current(db)? < BOOKING {
        return Ok(links);
    }
    let mut statement = db.prepare_cached(&format!("SELECT * FROM booking_link WHERE {filter}"))?;
    let mut rows = statement.query(key)?;
    while let Some(row) = rows.next()? {
        let note: Option<String> = row.get("no_time_note")?;
        links.push(BookingLink {
            id: id(row, "id")?,
            generation: row.get("generation")?,
            person: id(row, "person")?,
            position: id(row, "position")?,
            round: row.get("round")?,
            by: optional_id(row, "by")?,
            sent_at: time(row, "sent_at")?,
            offer: serde_json::from_str(&row.get::<_, String>("offer")?)?,
            interview: optional_id(row, "interview")?,
            is_used: optional_time(row, "booked_at")?.is_some(),
            times_request: optional_time(row, "no_time_at")?.and(note),
            has_ended: optional_time(row, "ended_at")?.is_some(),
            moves: row.get("moves")?,
            has_withdrawn: optional_time(row, "withdrawn_at")?.is_some(),
        });
    }
    Ok(links)
}

/// The link with this id if it is active, or the refusal for the candidate.
pub fn active(db: &Connection, link: Uuid) -> Result<Result<ActiveLink, Refusal>, Fault> {
    let found = by_id(db, link)?.map(|link| link.if_active(db)).transpose()?.flatten();
    let detail = "this booking link is no longer active; contact the person who sent it";
    Ok(found.ok_or_else(|| Refusal::conflict(detail)))
}

/// Whether a person can be on a panel of this position.
pub fn can_interview(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<bool, Fault> {
    Ok(query::person::by_id(db, person)?.is_some_and(|account| account.can_interview())
        && query::position_access::role(db, person, Some(position))? != PositionRole::Applicant)
}

/// The candidate's next interview in a round, unless it is shared with another candidate.
pub fn upcoming_interview(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    round: &str,
    now: Time,
) -> Result<Option<InterviewId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT i.id FROM member AS m CROSS JOIN appointment AS a CROSS JOIN interview AS i
         WHERE m.person = ?1 AND m.part = 'candidate' AND a.interview = m.interview
         AND a.position = ?2 AND a.round = ?3 AND a.starts_at > ?4 AND i.id = a.interview
         AND i.state IN ('scheduled', 'lobby')
         AND NOT EXISTS (SELECT 1 FROM interview_candidate WHERE interview = i.id AND person <> ?1)
         ORDER BY a.starts_at, i.id LIMIT 1",
    )?;
    let key = params![person.to_string(), position.to_string(), round, now.0];
    let found = statement.query_map(key, |row| id(row, "id"))?.next().transpose()?;
    Ok(found)
}

impl BookingLink {
    /// Whether everyone who was shown this link is still on the position's hiring team.
    pub fn senders_have_access(&self, db: &Connection) -> Result<bool, Fault> {
        let Some(senders) = self.senders(db)? else { return Ok(false) };
        for sender in senders {
            let is_enabled = query::person::by_id(db, sender)?.is_some_and(|one| !one.disabled);
            if !is_enabled || !query::position_access::manages(db, sender, Some(self.position))? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Who sent a link for this application since this one was created; `None` if that is unknown.
    /// Sending again keeps the token and replaces `by`, so only the audit log has them all.
    fn senders(&self, db: &Connection) -> Result<Option<BTreeSet<PersonId>>, Fault> {
        let Some(last) = self.by else { return Ok(None) };
        let created_ms = self.id.get_timestamp().map_or(0, |at| at.to_unix().0 as i64 * 1_000);
        // The request's origin follows the subject in its column.
        let mut statement = db.prepare_cached(
            "SELECT at, by, instr(subject, ?1) = 1 AS matches FROM audit
             WHERE action = 'booking.send' ORDER BY seq DESC",
        )?;
        let mut rows = statement.query([format!("{} in {}", self.person, self.position)])?;
        let mut senders = BTreeSet::from([last]);
        for _ in 0..SENDINGS_MAX {
            let Some(row) = rows.next()? else { return Ok(Some(senders)) };
            if time(row, "at")?.0 < created_ms - CLOCK_MARGIN_MS {
                return Ok(Some(senders));
            }
            if row.get("matches")? {
                senders.insert(id(row, "by")?);
            }
        }
        Ok(None)
    }

    /// The state to show if the link is not active.
    pub fn final_state(&self, db: &Connection) -> Result<BookingState, Fault> {
        let status = query::applicant_status::of(db, self.position, self.person)?;
        let is_out = status.is_some_and(|stored| stored.status == CandidateStatus::Withdrawn);
        Ok(if self.has_withdrawn && is_out { BookingState::Withdrawn } else { BookingState::Ended })
    }

    /// Loads the rest, unless the link has ended or is suspended.
    pub fn if_active(&self, db: &Connection) -> Result<Option<ActiveLink>, Fault> {
        if self.has_ended || self.is_suspended(db)? {
            return Ok(None);
        }
        let mut rounds = query::position::rounds(db, self.position)?.into_iter();
        let Some(round) = rounds.find(|round| round.id == self.round) else { return Ok(None) };
        let mut booked = None;
        if let Some(interview) = self.interview {
            let room = query::room::load(db, interview)?.filter(|room| {
                !room.state.is_over() && room.part(self.person) == Some(MemberRole::Candidate)
            });
            booked = room.zip(query::appointment::of(db, interview)?.map(|one| one.appointment));
            if booked.is_none() {
                return Ok(None);
            }
        }
        let request = query::tasks::adjustments::of_application(db, self.position, self.person)?;
        let adjustments = request.map(|request| request.adjustments).unwrap_or_default();
        Ok(Some(ActiveLink { link: self.clone(), round, booked, adjustments }))
    }

    /// These reasons are not stored with the link, so that undoing one restores it.
    fn is_suspended(&self, db: &Connection) -> Result<bool, Fault> {
        let mut statement = db.prepare_cached(
            "SELECT 1 WHERE (SELECT closed_at FROM position WHERE id = ?2) IS NOT NULL
             OR (SELECT disabled FROM person WHERE id = ?1)
             OR EXISTS (SELECT 1 FROM applicant_status WHERE person = ?1 AND position = ?2)
             OR 'decline' = (
                 SELECT d.outcome FROM member AS m CROSS JOIN appointment AS a
                 CROSS JOIN decision AS d
                 WHERE m.person = ?1 AND m.part = 'candidate' AND a.interview = m.interview
                 AND a.position = ?2 AND d.interview = m.interview AND d.at >= ?3
                 ORDER BY d.at DESC, d.number DESC, d.interview LIMIT 1)",
        )?;
        let key = params![self.person.to_string(), self.position.to_string(), self.sent_at.0];
        Ok(statement.exists(key)?)
    }
}

impl ActiveLink {
    /// The length of the interview, with any extra time.
    pub fn minutes(&self) -> u32 {
        match &self.booked {
            Some((_, appointment)) => appointment.minutes,
            None => self.adjustments.extend(self.round.minutes),
        }
    }

    /// The offer, with the place and the panel that staff may have changed since the booking.
    pub fn offer(&self) -> BookingOffer {
        let mut offer = self.link.offer.clone();
        let Some((room, appointment)) = &self.booked else { return offer };
        if self.link.is_used || offer.place.is_none() {
            offer.place.clone_from(&appointment.place);
        }
        let panel = panel_of(room);
        let is_from_pool = matches!(panel.as_slice(), [one] if offer.interviewers.contains(one));
        if self.link.is_used && !(offer.pool && is_from_pool) {
            offer.interviewers = panel;
            offer.pool = false;
        }
        offer
    }

    /// Whether extra time makes the booked interview overlap another one of its panel.
    pub fn overruns(&self, db: &Connection) -> Result<bool, Fault> {
        let extended = self.booked.as_ref().filter(|_| self.adjustments.more_time > 0);
        let Some((room, appointment)) = extended else { return Ok(false) };
        let period = period_of(appointment.starts_at, appointment.minutes);
        for person in panel_of(room) {
            let others = query::availability::interviews(db, person, period)?;
            if others.iter().any(|other| other.id != room.plan.id && !other.is_over) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Refuses a second booking.
    pub fn check_unbooked(&self) -> Result<(), Refusal> {
        let detail = "this link has already booked an interview; reschedule that one";
        if self.booked.is_none() { Ok(()) } else { Err(Refusal::conflict(detail)) }
    }

    /// The interview, if the candidate may still move it.
    pub fn movable(&self, now: Time) -> Result<&Room, Refusal> {
        let Some((room, appointment)) = &self.booked else {
            return Err(Refusal::conflict("nothing is booked yet; book a time"));
        };
        let is_late = self.link.is_used && appointment.starts_at < now.plus_ms(MOVE_CUTOFF_MS);
        let candidates = room.members.values().filter(|part| **part == MemberRole::Candidate);
        let is_fixed = room.started_at.is_some() || candidates.count() > 1;
        if is_late || is_fixed || self.link.moves >= MOVES_MAX {
            let detail = "this interview can no longer be moved here; ask for another time";
            return Err(Refusal::conflict(detail));
        }
        Ok(room)
    }
}

/// The interviewers of a room.
pub fn panel_of(room: &Room) -> Vec<PersonId> {
    let panel = room.members.iter().filter(|(_, part)| **part == MemberRole::Interviewer);
    panel.map(|(person, _)| *person).collect()
}

/// Whether a person is an active candidate of the position, as far as the viewer may know.
pub fn is_in_pipeline(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    viewer: PersonId,
) -> Result<bool, Fault> {
    let rounds = query::position::rounds(db, position)?;
    let application = query::pipeline::application(db, position, person)?;
    Ok(application.is_some_and(|one| !one.placement_for(viewer, &rounds).stage.is_archived())
        && query::person::by_id(db, person)?.is_some_and(|account| !account.disabled))
}
