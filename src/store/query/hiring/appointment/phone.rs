//! The number to dial for a phone interview.
//!
//! **Invariant:** it is shown only until the interview is over, and only to its candidate, the
//! hiring team and the interviewers whom the team assigned.

use std::collections::BTreeMap;

use greenroom_domain::hiring::application::{PositionRole, ProfileScope};
use greenroom_domain::hiring::appointment::format::InterviewFormat;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::MemberRole;
use rusqlite::Connection;

use crate::query::hiring::position_access;
use crate::{Fault, query};

/// The number in a candidate's application, whoever may see it.
pub fn of_application(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Option<String>, Fault> {
    let scope = Some(ProfileScope::Position(position));
    Ok(query::hiring::candidate_profile::details_in(db, person, scope)?.phone)
}

/// The country of a position's numbers that have no country code: that of its workplace. Empty if
/// it has none, or takes applicants from other countries.
pub fn country(db: &Connection, position: PositionId) -> Result<String, Fault> {
    let listing = query::hiring::intake::careers_page::listing(db, position)?;
    let mut countries = listing.remote_countries;
    countries.push(listing.country);
    countries.retain(|country| !country.is_empty());
    countries.dedup();
    Ok(countries.pop().filter(|_| countries.is_empty()).unwrap_or_default())
}

/// The same for a phone interview. Empty for any other.
pub fn country_in(db: &Connection, interview: InterviewId) -> Result<String, Fault> {
    if super::format::of(db, interview)? != InterviewFormat::Phone {
        return Ok(String::new());
    }
    position_access::position_of(db, interview)?.map_or(Ok(String::new()), |id| country(db, id))
}

/// The numbers that a viewer may see, by candidate.
pub fn numbers(
    db: &Connection,
    interview: InterviewId,
    viewer: PersonId,
) -> Result<BTreeMap<PersonId, String>, Fault> {
    let mut found = BTreeMap::new();
    if super::format::of(db, interview)? != InterviewFormat::Phone {
        return Ok(found);
    }
    let room = query::interviews::room::load(db, interview)?.filter(|room| !room.state.is_over());
    let Some((room, position)) = room.zip(position_access::position_of(db, interview)?) else {
        return Ok(found);
    };
    let is_unassigned = |person| position_access::is_unassigned(db, interview, person);
    let sees_all = match (position_access::role(db, viewer, Some(position))?, room.part(viewer)) {
        (PositionRole::Applicant, _) | (_, Some(MemberRole::Candidate)) => false,
        (PositionRole::HiringTeam, _) => true,
        (PositionRole::Outsider, part) => {
            part == Some(MemberRole::Interviewer) && !is_unassigned(viewer)?
        }
    };
    for person in query::interviews::interview::candidates(db, interview)? {
        if (sees_all || person == viewer) && !is_unassigned(person)? {
            found.extend(of_application(db, position, person)?.map(|phone| (person, phone)));
        }
    }
    Ok(found)
}

/// The same on one line. An interview rarely has more than one candidate.
pub fn number(
    db: &Connection,
    interview: InterviewId,
    viewer: PersonId,
) -> Result<Option<String>, Fault> {
    Ok(numbers(db, interview, viewer)?.into_values().reduce(|all, next| format!("{all}, {next}")))
}
