//! One interview on the candidate page, with the scorecards and decisions that the viewer may see.

use std::collections::BTreeSet;

use greenroom_domain::accounts::person::Person;
use greenroom_domain::hiring::attendance::AttendanceKind;
use greenroom_domain::hiring::scorecard::CardState;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::{InterviewState, MemberRole};
use greenroom_domain::interviews::kit::Competency;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::permission::CardPermission;
use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::query::hiring::scorecard::StoredCard;
use greenroom_store::query::{self, Connection};

use super::responses::{
    CandidateEvent, CandidateEventKind, ProfileDecision, ProfileInterview, ProfileRating,
    ProfileScorecard, ProfileScorecardContent,
};
use crate::hiring::decisions::decided;
use crate::interviews::interview_context::link_copies;
use crate::interviews::interview_context::scorecards::{self, CardAccess, kit_of, names};

/// An interview, and its share of the rest of the page.
pub(super) struct InterviewEntry {
    pub(super) interview: ProfileInterview,
    /// Its timeline, oldest first, from the same visible data.
    pub(super) events: Vec<CandidateEvent>,
}

/// Reads an interview; `None` if the viewer may not see who has rated it.
pub(super) fn read(
    db: &Connection,
    viewer: &Person,
    id: InterviewId,
) -> Result<Option<InterviewEntry>, Fault> {
    let Some(room) = query::interviews::room::load(db, id)? else { return Ok(None) };
    let (progress, kit) = (query::hiring::scorecard::standing(db, id)?, kit_of(db, &room)?);
    let viewer = &query::hiring::position_access::acting_in(db, id, viewer.clone())?;
    let access = CardAccess { room, progress, kit, viewer: viewer.clone() };
    if access.may(CardPermission::SeeStates).is_err() {
        return Ok(None);
    }
    let (room, open) = (&access.room, access.may(CardPermission::Read).is_ok());
    let cards = query::hiring::scorecard::all(db, id)?;
    let decisions = decided(db, viewer, room, &access.progress)?;
    let panel = room.members.iter().filter(|(_, part)| **part == MemberRole::Interviewer);
    let raters: BTreeSet<PersonId> =
        panel.map(|(person, _)| *person).chain(cards.iter().map(|card| card.person)).collect();
    let names = names(db, raters.iter().copied().chain(decisions.iter().map(|item| item.by)))?;
    let name = |person| names.get(&person).cloned().unwrap_or_default();
    let (title, position) = titles(db, room)?;
    let format = Some(query::hiring::appointment::format::of(db, id)?);
    let event = |at, kind, by| CandidateEvent {
        format,
        ..CandidateEvent::new(at, kind, by, Some(title.clone()))
    };
    let mut events: Vec<_> = stages(room).map(|(at, kind)| event(at, kind, None)).collect();
    events.extend(super::moves::events(db, id, &title)?);
    events.extend(attendance_events(db, id, event)?);
    events.extend(link_copy_events(db, room, event)?);
    let absent = query::hiring::attendance::absent(db, id)?;
    let declined = query::hiring::staffing::vacancies::declined(db, room)?;
    let mut scorecards = Vec::new();
    for person in raters {
        let card = cards.iter().find(|card| card.person == person);
        let readable = card.filter(|card| open && card.state == CardState::Submitted);
        if let Some(at) = readable.and_then(|card| card.submitted_at) {
            events.push(event(at, CandidateEventKind::ScorecardSubmitted, Some(name(person))));
        }
        scorecards.push(ProfileScorecard {
            person_id: person,
            display_name: name(person),
            state: scorecards::card(db, card)?.state,
            absent: absent.contains(&person),
            cannot_attend: declined.contains(&person),
            content: readable.map(|card| content(db, card, access.competencies())).transpose()?,
        });
    }
    let decision_kind = CandidateEventKind::DecisionMade;
    events.extend(decisions.iter().map(|item| event(item.at, decision_kind, Some(name(item.by)))));
    let decisions = decisions.into_iter().map(|item| ProfileDecision {
        outcome: item.outcome,
        reason: item.reason,
        display_name: name(item.by),
        at: item.at,
    });
    let interview = ProfileInterview {
        interview_id: id,
        title,
        position,
        position_id: query::hiring::position_access::position_of(db, id)?,
        state: room.state,
        starts_at: room.started_at.or(room.plan.scheduled_at),
        open,
        scorecards,
        decisions: decisions.collect(),
    };
    Ok(Some(InterviewEntry { interview, events }))
}

/// The title of the round or else of the interview, and the title of its position.
fn titles(db: &Connection, room: &Room) -> Result<(String, Option<String>), Fault> {
    let appointment =
        query::hiring::appointment::of(db, room.plan.id)?.map(|item| item.appointment);
    let (position, round) = appointment.map_or((None, None), |item| (item.position, item.round));
    let position = position.map(|id| query::hiring::position::by_id(db, id)).transpose()?.flatten();
    let position = position.map(|stored| stored.position);
    let round = position.as_ref().and_then(|position| position.round(round.as_deref()?));
    let title = round.map_or(&room.plan.title, |round| &round.title).clone();
    Ok((title, position.map(|position| position.title)))
}

fn attendance_events(
    db: &Connection,
    id: InterviewId,
    event: impl Fn(Time, CandidateEventKind, Option<String>) -> CandidateEvent,
) -> Result<Vec<CandidateEvent>, Fault> {
    let history = query::hiring::attendance::history(db, id)?;
    let names = names(db, history.iter().flat_map(|entry| [entry.by, entry.person]).flatten())?;
    let name = |person: Option<PersonId>| names.get(&person?).cloned();

    let events = history.iter().filter_map(|entry| {
        let kind = match entry.kind {
            AttendanceKind::Missed => CandidateEventKind::InterviewMissed,
            AttendanceKind::MissedUndone => CandidateEventKind::InterviewMissedUndone,
            AttendanceKind::HeldUndone => CandidateEventKind::InterviewHeldUndone,
            AttendanceKind::Absent => CandidateEventKind::InterviewerAbsent,
            AttendanceKind::AbsentUndone => CandidateEventKind::InterviewerAbsentUndone,
            // The move has an entry of its own.
            AttendanceKind::AbsentLapsed => return None,
        };
        let interviewer = name(entry.person);
        Some(CandidateEvent { interviewer, ..event(entry.at, kind, name(entry.by)) })
    });
    Ok(events.collect())
}

fn link_copy_events(
    db: &Connection,
    room: &Room,
    event: impl Fn(Time, CandidateEventKind, Option<String>) -> CandidateEvent,
) -> Result<Vec<CandidateEvent>, Fault> {
    let mut events = Vec::new();
    for (guest, _) in room.members.iter().filter(|(_, part)| **part == MemberRole::Candidate) {
        for used in link_copies::uses(db, room.plan.id, *guest)? {
            events.push(event(used.at, CandidateEventKind::LinkCopyUsed, used.copied_by));
        }
    }
    Ok(events)
}

fn stages(room: &Room) -> impl Iterator<Item = (Time, CandidateEventKind)> {
    let end = match room.state {
        InterviewState::Cancelled => CandidateEventKind::InterviewCancelled,
        _ => CandidateEventKind::InterviewFinished,
    };
    let stages = [
        (Some(room.plan.created_at), CandidateEventKind::InterviewScheduled),
        (room.started_at, CandidateEventKind::InterviewStarted),
        (room.finished_at, end),
    ];
    stages.into_iter().filter_map(|(at, kind)| Some((at?, kind)))
}

fn content(
    db: &Connection,
    stored: &StoredCard,
    competencies: &[Competency],
) -> Result<ProfileScorecardContent, Fault> {
    let newest_first = || stored.amendments.iter().rev();
    let rating = |competency: &Competency| {
        let mut all = newest_first().flat_map(|item| &item.ratings).chain(&stored.card.ratings);
        let rating = all.find(|item| item.competency == competency.id).and_then(|item| item.rating);
        let level = rating.and_then(|rating| usize::from(rating).checked_sub(1));
        let anchor = level.and_then(|level| competency.anchors.get(level)).cloned();
        ProfileRating { competency: competency.name.clone(), rating, anchor }
    };
    let summary = newest_first().find_map(|item| item.summary.as_ref());
    let recommendation = newest_first().find_map(|item| item.recommendation);
    Ok(ProfileScorecardContent {
        recommendation: recommendation.or(stored.card.recommendation),
        summary: summary.unwrap_or(&stored.card.summary).clone(),
        ratings: competencies.iter().map(rating).collect(),
        amended: !stored.amendments.is_empty(),
        amended_after_decision: query::hiring::scorecard_wait::is_amended_late(db, stored)?,
        after_decision: query::hiring::scorecard_wait::is_late(db, stored)?,
    })
}
