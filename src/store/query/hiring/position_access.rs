//! Decides who has access to a position and to its interviews. Pages, search, exports, statistics,
//! warnings, emails, tasks, tickets and sockets all follow [`role`].

pub mod owner;

use std::collections::BTreeSet;

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::hiring::application::{PositionAccess, PositionRole};
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::schema_version::APPLICATIONS;
use rusqlite::{Connection, OptionalExtension, params};

use super::applicant_conflicts;
use crate::query::accounts::person;
use crate::query::{Fault, schema_version};

/// The condition that person `?1` is named as a decision maker of position `p`.
const IS_DECIDER: &str = "?1 IN (SELECT value FROM json_each(p.body, '$.deciders'))";

/// Whether the schema version ties candidates' data to applications.
pub(crate) fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= APPLICATIONS)
}

/// A person's relation to a position. What belongs to no position is open to all managers.
pub fn role(
    db: &Connection,
    viewer: PersonId,
    position: Option<PositionId>,
) -> Result<PositionRole, Fault> {
    let is_shut_out = match position {
        Some(position) if applicant_conflicts::applies_for(db, viewer, position)? => {
            return Ok(PositionRole::Applicant);
        }
        Some(position) => is_excluded(db, viewer, position)?,
        None => false,
    };
    Ok(match person::by_id(db, viewer)?.map(|account| account.role) {
        Some(Role::Admin) => PositionRole::HiringTeam,
        Some(Role::Manager) if !is_shut_out => PositionRole::HiringTeam,
        _ => PositionRole::Outsider,
    })
}

/// Whether a person manages a position.
pub fn manages(
    db: &Connection,
    viewer: PersonId,
    position: Option<PositionId>,
) -> Result<bool, Fault> {
    Ok(role(db, viewer, position)? == PositionRole::HiringTeam)
}

/// Whether a position is restricted to a team that does not include this person.
fn is_excluded(db: &Connection, viewer: PersonId, position: PositionId) -> Result<bool, Fault> {
    let sql = format!(
        "SELECT 1 FROM position_access AS a CROSS JOIN position AS p
         WHERE a.position = ?2 AND a.restricted AND p.id = ?2 AND p.owner <> ?1
         AND NOT (a.deciders_only AND {IS_DECIDER})
         AND NOT EXISTS (SELECT 1 FROM position_team WHERE position = ?2 AND person = ?1)"
    );
    Ok(db.prepare_cached(&sql)?.exists(params![viewer, position])?)
}

/// Whether a member of the hiring team may decide on the position's candidates.
pub fn may_decide(
    db: &Connection,
    viewer: PersonId,
    position: Option<PositionId>,
) -> Result<bool, Fault> {
    let Some(position) = position else { return Ok(true) };
    let sql = format!(
        "SELECT 1 FROM position_access AS a CROSS JOIN position AS p
         WHERE a.position = ?2 AND a.deciders_only AND p.id = ?2 AND NOT {IS_DECIDER}"
    );
    Ok(!db.prepare_cached(&sql)?.exists(params![viewer, position])?
        || owner::decides_instead(db, position, viewer)?)
}

/// A position's access settings.
pub fn settings(db: &Connection, position: PositionId) -> Result<PositionAccess, Fault> {
    let key = [position.to_string()];
    let (restricted, deciders_only) = db
        .prepare_cached(
            "SELECT restricted, deciders_only FROM position_access WHERE position = ?1",
        )?
        .query_row(key.clone(), |row| Ok((row.get(0)?, row.get(1)?)))
        .optional()?
        .unwrap_or_default();
    let team = db
        .prepare_cached("SELECT person FROM position_team WHERE position = ?1 ORDER BY person")?
        .query_map(key, |row| row.get("person"))?
        .collect::<Result<_, _>>()?;
    Ok(PositionAccess { restricted, team, deciders_only })
}

/// The positions that a person applies for, and the restricted ones that they do not manage.
pub fn hidden_positions(db: &Connection, viewer: PersonId) -> Result<BTreeSet<PositionId>, Fault> {
    let mut hidden = applicant_conflicts::hidden_positions(db, viewer)?;

    let mut restricted =
        db.prepare_cached("SELECT position FROM position_access WHERE restricted")?;
    for position in restricted.query_map([], |row| row.get("position"))? {
        let position = position?;
        if !manages(db, viewer, Some(position))? {
            hidden.insert(position);
        }
    }
    Ok(hidden)
}

/// The position of an interview.
pub fn position_of(db: &Connection, interview: InterviewId) -> Result<Option<PositionId>, Fault> {
    let mut statement =
        db.prepare_cached("SELECT position FROM appointment WHERE interview = ?1")?;
    let found = statement.query_row([interview], |row| row.get("position"));
    Ok(found.optional()?.flatten())
}

/// Whether an interview's position hides it from a person: it must not show that it exists.
pub fn hides_interview(
    db: &Connection,
    interview: InterviewId,
    viewer: PersonId,
) -> Result<bool, Fault> {
    let Some(position) = position_of(db, interview)? else { return Ok(false) };
    let part = person::visit(db, viewer, interview)?.map(|(part, _)| part);
    Ok(match role(db, viewer, Some(position))? {
        PositionRole::Applicant => part != Some(MemberRole::Candidate),
        PositionRole::Outsider => part.is_none() && is_excluded(db, viewer, position)?,
        PositionRole::HiringTeam => false,
    })
}

/// The interviews that are hidden from a person although they are a member.
pub fn hidden_memberships(
    db: &Connection,
    viewer: PersonId,
) -> Result<BTreeSet<InterviewId>, Fault> {
    let mut hidden = BTreeSet::new();
    for position in applicant_conflicts::hidden_positions(db, viewer)? {
        let mut joined = db.prepare_cached(
            "SELECT m.interview FROM member AS m CROSS JOIN appointment AS a
             WHERE m.person = ?1 AND a.interview = m.interview AND a.position = ?2",
        )?;
        let key = params![viewer, position];
        for interview in joined.query_map(key, |row| row.get("interview"))? {
            let interview = interview?;
            hidden.extend(hides_interview(db, interview, viewer)?.then_some(interview));
        }
    }
    Ok(hidden)
}

/// Whether a person is only an interviewer in this interview although they are a manager.
pub fn is_demoted(
    db: &Connection,
    interview: InterviewId,
    (person, account_role): (PersonId, Role),
) -> Result<bool, Fault> {
    Ok(account_role == Role::Manager
        && role(db, person, position_of(db, interview)?)? == PositionRole::Outsider)
}

/// The account with the role that it has in this interview.
pub fn acting_in(
    db: &Connection,
    interview: InterviewId,
    mut account: Person,
) -> Result<Person, Fault> {
    if is_demoted(db, interview, (account.id, account.role))? {
        account.role = Role::Interviewer;
    }
    Ok(account)
}

/// Whether a person outside the hiring team added this member to a position's interview, and the
/// team has not named them in a round either.
pub fn is_unassigned(
    db: &Connection,
    interview: InterviewId,
    member: PersonId,
) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM member AS m WHERE interview = ?1 AND person = ?2 AND unassigned
         AND NOT (part = 'interviewer' AND EXISTS (
             SELECT 1 FROM appointment AS a CROSS JOIN position AS p
             WHERE a.interview = ?1 AND p.id = a.position AND instr(p.body -> 'rounds', ?2) > 0))";
    Ok(known(db)? && db.prepare_cached(sql)?.exists(params![interview, member])?)
}

/// The members of an interview from whom it is hidden, because they apply for its position.
pub fn barred_members(db: &Connection, interview: InterviewId) -> Result<Vec<PersonId>, Fault> {
    let mut barred = Vec::new();
    let mut members = db.prepare_cached("SELECT person FROM member WHERE interview = ?1")?;
    for member in members.query_map([interview], |row| row.get("person"))? {
        let member = member?;
        if hides_interview(db, interview, member)? {
            barred.push(member);
        }
    }
    Ok(barred)
}
