//! Reads an assignment's roster. A page walks the index of names, and the counts read one index.
//!
//! **Invariant:** leaving takes hand-ins back, so each that remains is by a member.

use greenroom_domain::group::assignment::Assignment;
use greenroom_domain::id::{AssignmentId, PersonId};
use rusqlite::{Connection, params};
use serde::Deserialize;

use super::rows;
use crate::Fault;

/// Which members to list.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RosterView {
    /// Everyone.
    #[default]
    All,
    /// Those whose latest hand-in has no review.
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
    let waits = "(SELECT reviewed_at IS NULL FROM hand_in
                  WHERE assignment = ?1 AND withdrawn_at IS NULL AND person = m.person
                  ORDER BY seq DESC LIMIT 1)";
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

/// How many members have handed in, and how many of their latest hand-ins are reviewed.
pub fn counts(db: &Connection, assignment: AssignmentId) -> Result<(u32, u32), Fault> {
    // SQLite takes `reviewed_at` from the row with the maximum.
    let sql = "SELECT count(*), count(reviewed_at) FROM (SELECT max(seq), reviewed_at FROM hand_in
               WHERE assignment = ?1 AND withdrawn_at IS NULL GROUP BY person)";
    Ok(rows(db, sql, [assignment], |row| row.try_into())?.pop().unwrap_or_default())
}
