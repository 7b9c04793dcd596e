//! Counts what each member uses of a room's budgets.

use greenroom_domain::budget::room::RoomBudget;
use greenroom_domain::budget::{Exhausted, Usage};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::{Connection, OptionalExtension, params};

use crate::{Fault, query};

/// What a command needs of one budget.
pub(super) struct Charge {
    pub(super) of: RoomBudget,
    /// What the room has used before.
    pub(super) used: u64,
    pub(super) amount: u64,
}

/// Records all charges, or returns the refusal and records none. A command without a savepoint
/// calls this as its last check.
pub(super) fn charge(
    db: &Connection,
    interview: InterviewId,
    by: Option<PersonId>,
    charges: &[Charge],
) -> Result<Option<Refusal>, Fault> {
    let mut counted = charges.iter().filter(|one| one.of.is_contended(one.used + one.amount));
    if counted.clone().next().is_none() {
        return Ok(None);
    }
    // Older nodes have no reserve, and all nodes must decide alike.
    if query::schema_version::current(db)? < PLAN_CHANGES {
        let full = counted.find(|one| !one.of.budget().has_spare(one.used, one.amount));
        return Ok(full.map(|one| one.of.refusal(Exhausted::Total)));
    }
    let counted = counted.filter(|one| one.amount > 0);
    let by = by.map(|id| id.to_string()).unwrap_or_default();
    for Charge { of, used, amount } in counted.clone() {
        let own: Option<i64> = db
            .prepare_cached(
                "SELECT used FROM room_usage WHERE interview = ?1 AND person = ?2 AND budget = ?3",
            )?
            .query_row(params![interview, by, of.as_str()], |row| row.get(0))
            .optional()?;
        let usage = Usage { total: *used, own: own.unwrap_or(0) as u64 };
        if let Err(why) = of.budget().admit(usage, *amount) {
            return Ok(Some(of.refusal(why)));
        }
    }
    for Charge { of, amount, .. } in counted {
        db.prepare_cached(
            "INSERT INTO room_usage VALUES (?1, ?2, ?3, ?4)
             ON CONFLICT DO UPDATE SET used = used + ?4",
        )?
        .execute(params![interview, by, of.as_str(), *amount as i64])?;
    }
    Ok(None)
}
