//! Reads an assignment's roster. It is in the order of surnames.
//!
//! **Invariant:** leaving takes hand-ins back, so each that waits is by a member.

use std::collections::{HashMap, HashSet};

use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::groups::class_list::ListedName;
use greenroom_domain::id::{AssignmentId, GroupId, PersonId};
use rusqlite::Connection;
use serde::Deserialize;

use super::{class_list, has_terms, rows};
use crate::Fault;
use crate::query::accounts::person;

/// Which members to list.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RosterView {
    /// Everyone.
    #[default]
    All,
    /// Those with an answer that no coach has reviewed.
    ToReview,
    /// Those with a hand-in, reviewed or not.
    HandedIn,
    /// The others, unless they are excused.
    NotHandedIn,
}

/// A member's place in the order of names. It stays valid if they leave.
pub type Place = (String, PersonId);

/// The members after a place.
pub fn page(
    db: &Connection,
    assignment: &Assignment,
    view: RosterView,
    after: Option<Place>,
    items_max: usize,
) -> Result<Vec<Place>, Fault> {
    let mut shown = members(db, assignment.group_id)?;
    match view {
        RosterView::All => {}
        RosterView::ToReview => {
            let hand_ins = hand_ins(db, assignment.id)?;
            shown.retain(|id| hand_ins.get(id) == Some(&true));
        }
        RosterView::HandedIn => {
            let hand_ins = hand_ins(db, assignment.id)?;
            shown.retain(|id| hand_ins.contains_key(id));
        }
        RosterView::NotHandedIn => {
            let (hand_ins, excuses) = (hand_ins(db, assignment.id)?, excuses(db, assignment.id)?);
            shown.retain(|id| !hand_ins.contains_key(id) && !excuses.contains(id));
        }
    }

    let list = class_list::select(db, "group_id = ?1", [assignment.group_id])?.into_iter();
    let mut listed: HashMap<_, _> = list.map(|row| (row.person, row.details.name)).collect();
    let mut places = Vec::new();
    for (id, own_name) in person::own_names(db, shown.into_iter())? {
        let name = listed.remove(&Some(id)).unwrap_or_else(|| ListedName::guess(&own_name));
        places.push((name.sort_key(), id));
    }

    places.retain(|place| after.as_ref().is_none_or(|after| place > after));
    places.sort();
    places.truncate(items_max);
    Ok(places)
}

/// How many members have handed in.
pub fn handed_in(db: &Connection, assignment: &Assignment) -> Result<u32, Fault> {
    let hand_ins = hand_ins(db, assignment.id)?;
    let members = members(db, assignment.group_id)?;
    Ok(members.iter().filter(|id| hand_ins.contains_key(id)).count() as u32)
}

/// How many of the others are excused.
pub fn excused(db: &Connection, assignment: &Assignment) -> Result<u32, Fault> {
    let excuses = excuses(db, assignment.id)?;
    if excuses.is_empty() {
        return Ok(0);
    }

    let hand_ins = hand_ins(db, assignment.id)?;
    let members = members(db, assignment.group_id)?;
    Ok(members.iter().filter(|id| excuses.contains(id) && !hand_ins.contains_key(id)).count()
        as u32)
}

/// How many hand-ins wait for a coach.
pub fn to_review(db: &Connection, assignment: AssignmentId) -> Result<u32, Fault> {
    let sql = if has_terms(db)? {
        "SELECT count(*) FROM hand_in_receipt WHERE assignment = ?1 AND waiting > 0"
    } else {
        "SELECT count(DISTINCT person) FROM hand_in
         WHERE assignment = ?1 AND withdrawn_at IS NULL AND reviewed_at IS NULL"
    };
    Ok(rows(db, sql, [assignment], |row| row.get(0))?.pop().unwrap_or(0))
}

/// The same in all assignments of a group.
pub fn to_review_in_group(db: &Connection, group: GroupId) -> Result<u32, Fault> {
    let all = rows(db, "SELECT id FROM assignment WHERE group_id = ?1", [group], |row| row.get(0))?;
    all.into_iter().map(|assignment| to_review(db, assignment)).sum()
}

fn members(db: &Connection, group: GroupId) -> Result<Vec<PersonId>, Fault> {
    let sql = "SELECT person FROM group_member WHERE group_id = ?1 AND is_coach = 0";
    rows(db, sql, [group], |row| row.get(0))
}

fn excuses(db: &Connection, assignment: AssignmentId) -> Result<HashSet<PersonId>, Fault> {
    let sql = "SELECT person FROM assignment_excuse WHERE assignment = ?1";
    Ok(rows(db, sql, [assignment], |row| row.get(0))?.into_iter().collect())
}

/// Who has handed in, and whether that waits for a coach. A member who owes a redo is absent until
/// they hand in some of it.
fn hand_ins(db: &Connection, assignment: AssignmentId) -> Result<HashMap<PersonId, bool>, Fault> {
    let sql = if has_terms(db)? {
        "SELECT person, waiting > 0 FROM hand_in_receipt
         WHERE assignment = ?1 AND (gone IS NULL OR gone = 'deleted')
         AND (waiting > 0 OR person NOT IN (
             SELECT person FROM hand_in_outcome WHERE assignment = ?1 AND owed))"
    } else {
        "SELECT person, max(reviewed_at IS NULL) FROM hand_in
         WHERE assignment = ?1 AND withdrawn_at IS NULL GROUP BY person"
    };
    let found: Vec<(PersonId, bool)> = rows(db, sql, [assignment], |row| row.try_into())?;
    Ok(found.into_iter().collect())
}
