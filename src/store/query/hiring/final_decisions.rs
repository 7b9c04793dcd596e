//! Which decisions end the wait for scorecards.

use greenroom_domain::hiring::application_table::decisions_that_end_the_wait;
use greenroom_domain::hiring::scorecard::HiringDecision;
use greenroom_domain::id::InterviewId;
use greenroom_domain::schema_version::LATER_STEPS;
use rusqlite::Connection;

use crate::query::{Fault, schema_version};

/// The condition on a row `d` of `decision`. Below schema version [`LATER_STEPS`] a hold ended the
/// wait too, and older journals must give the same rows.
pub(crate) fn condition(db: &Connection) -> Result<String, Fault> {
    if schema_version::current(db)? < LATER_STEPS {
        return Ok("1".to_owned());
    }
    let outcomes: Vec<&str> = decisions_that_end_the_wait().map(HiringDecision::as_str).collect();
    Ok(format!("d.outcome IN ('{}')", outcomes.join("', '")))
}

/// Whether an interview has such a decision.
pub(crate) fn exists(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    let sql = format!("SELECT 1 FROM decision AS d WHERE interview = ?1 AND {}", condition(db)?);
    Ok(db.prepare_cached(&sql)?.exists([interview])?)
}
