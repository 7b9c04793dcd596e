//! Reads an assignment's roster. A page walks the index of names.
//!
//! **Invariant:** leaving takes hand-ins back, so each that waits is by a member.

use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::id::{AssignmentId, GroupId, PersonId};
use rusqlite::{Connection, params};
use serde::Deserialize;

use super::{has_terms, rows};
use crate::Fault;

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
    /// The others.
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
    let waits = waits(db)?;
    let filter = match view {
        RosterView::All => String::new(),
        RosterView::ToReview => format!("AND {waits}"),
        RosterView::HandedIn => format!("AND {waits} IS NOT NULL"),
        RosterView::NotHandedIn => format!("AND {waits} IS NULL"),
    };
    let sql = format!(
        "SELECT sort_name, person FROM group_member AS m WHERE group_id = ?2 AND is_coach = 0
         AND (sort_name, person) > (coalesce(?3, ''), coalesce(?4, '')) {filter}
         ORDER BY sort_name, person LIMIT ?5"
    );
    let (name, person) = after.unzip();
    let values = params![assignment.id, assignment.group_id, name, person, items_max as i64];
    rows(db, &sql, values, |row| row.try_into())
}

/// How many members have handed in.
pub fn handed_in(db: &Connection, assignment: &Assignment) -> Result<u32, Fault> {
    let waits = waits(db)?;
    let sql = format!(
        "SELECT count({waits}) FROM group_member AS m WHERE group_id = ?2 AND is_coach = 0"
    );
    let values = params![assignment.id, assignment.group_id];
    Ok(rows(db, &sql, values, |row| row.get(0))?.pop().unwrap_or(0))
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

/// SQL for whether the hand-in of member `m` for assignment `?1` waits. It is NULL without one.
fn waits(db: &Connection) -> Result<&'static str, Fault> {
    Ok(if has_terms(db)? {
        "(SELECT waiting > 0 FROM hand_in_receipt
          WHERE assignment = ?1 AND person = m.person AND (gone IS NULL OR gone = 'deleted'))"
    } else {
        "(SELECT max(reviewed_at IS NULL) FROM hand_in
          WHERE assignment = ?1 AND withdrawn_at IS NULL AND person = m.person)"
    })
}
