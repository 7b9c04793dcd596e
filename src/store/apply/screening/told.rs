//! Records that a rejected candidate has been told.

use greenroom_domain::id::PersonId;
use greenroom_domain::pipeline::PipelineStage;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::Application;
use crate::apply::pipeline_index;
use crate::query::screening::{known, told};
use crate::{Fault, query};

/// Whether a candidate was told; `None` unless the viewer sees them as rejected.
pub(in crate::apply) fn state(
    db: &Connection,
    (position, person): Application,
    viewer: PersonId,
) -> Result<Option<bool>, Fault> {
    let Some(found) = query::pipeline::application(db, position, person)? else { return Ok(None) };
    let placement = found.placement_for(viewer, &query::position::rounds(db, position)?);
    Ok((placement.stage == PipelineStage::Rejected).then(|| !found.is_not_told(viewer, &placement)))
}

/// Sets or clears a person's mark. An email cannot be taken back.
pub(in crate::apply) fn mark(
    db: &Connection,
    (by, at): (PersonId, Time),
    application: Application,
    is_told: bool,
) -> Result<(), Fault> {
    match state(db, application, by)? {
        Some(false) if is_told => store(db, application, Some(at), Some(by)),
        Some(true) if !is_told && told::mark(db, application)?.is_some() => {
            store(db, application, None, None)
        }
        _ => Ok(()),
    }
}

/// Takes a candidate to be told at this time, unless an email fails.
pub(in crate::apply) fn assume(
    db: &Connection,
    application: Application,
    at: Time,
) -> Result<(), Fault> {
    store(db, application, Some(at), None)
}

/// Has the pipeline follow a change to the emails that staff wrote to this person.
pub(in crate::apply) fn email_changed(db: &Connection, person: PersonId) -> Result<(), Fault> {
    if known(db)? { pipeline_index::mark_person(db, person) } else { Ok(()) }
}

fn store(
    db: &Connection,
    (position, person): Application,
    at: Option<Time>,
    by: Option<PersonId>,
) -> Result<(), Fault> {
    if !known(db)? {
        return Ok(());
    }
    let sql = "UPDATE applicant SET told_at = ?3, told_by = ?4 WHERE position = ?1 AND person = ?2";
    db.prepare_cached(sql)?.execute(params![position, person, at.map(|at| at.0), by])?;
    pipeline_index::mark_person(db, person)
}
