//! Records that retention has deleted applications ahead of their position, for its statistics.
//!
//! Those are mostly rejections, and go one at a time. If the fairness report lost only them, its
//! rates would rise, and each change would reveal one candidate's answers. The funnel keeps their
//! counts, or its shares would rise too.
//!
//! **Invariant:** candidates leave that report in the order of their first decisions, whatever the
//! outcome, and at least `limit::GROUP_MIN` with answers leave together if there are as many.

use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::schema_version::EXPIRED_FUNNEL;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::Fault;
use crate::query::hiring::application_retention::stores_ends;
use crate::query::hiring::{fairness, funnel};
use crate::query::schema_version;

/// Call it before these people's applications are deleted.
pub(in crate::apply) fn record(
    db: &Connection,
    position: PositionId,
    people: &[PersonId],
) -> Result<(), Fault> {
    if !stores_ends(db)? {
        return Ok(());
    }

    let until = fairness::last_to_leave(db, position, people)?;
    record_until(db, position, people, until)
}

/// The same, and everyone who was first decided on until this time leaves the fairness report.
pub(in crate::apply) fn record_until(
    db: &Connection,
    position: PositionId,
    people: &[PersonId],
    until: Option<Time>,
) -> Result<(), Fault> {
    keep_in_funnel(db, position, people)?;
    db.prepare_cached(
        "INSERT INTO early_deletion (position, decided_until) VALUES (?1, ?2)
         ON CONFLICT DO UPDATE SET decided_until = coalesce(?2, decided_until)",
    )?
    .execute(params![position, until.map(|at| at.0)])?;
    Ok(())
}

/// A funnel that already lacks applications stays marked as incomplete, so it gets no counts.
fn keep_in_funnel(db: &Connection, position: PositionId, people: &[PersonId]) -> Result<(), Fault> {
    if schema_version::current(db)? < EXPIRED_FUNNEL || funnel::omits_deleted(db, position)? {
        return Ok(());
    }

    let mut keep = db.prepare_cached(
        "INSERT INTO funnel_expired
         SELECT position, source, step, month, reached, timed, seconds FROM funnel_entry
         WHERE person = ?1 AND position = ?2 AND viewer = ''
         ON CONFLICT DO UPDATE SET reached = reached + excluded.reached,
             timed = timed + excluded.timed, seconds = seconds + excluded.seconds",
    )?;
    for person in people {
        keep.execute(params![person, position])?;
    }

    // A removed candidate is in no funnel, so this row shows that the position's counts were kept.
    db.prepare_cached("INSERT OR IGNORE INTO funnel_expired VALUES (?1, '', '', '', 0, 0, 0)")?
        .execute([position])?;
    Ok(())
}

/// Deletes the kept counts, when the position's last applications go.
pub(in crate::apply) fn forget(db: &Connection, position: PositionId) -> Result<(), Fault> {
    if schema_version::current(db)? >= EXPIRED_FUNNEL {
        db.prepare_cached("DELETE FROM funnel_expired WHERE position = ?1")?.execute([position])?;
    }
    Ok(())
}
