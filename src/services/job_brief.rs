//! Reads what the coach knows of the job that a practice is for.

use greenroom_domain::interviews::room::Room;
use greenroom_feedback::JobBrief;
use greenroom_insight::Engine;
use greenroom_store::{Fault, query};

/// `None` unless the practice was created for a saved job.
pub fn of_practice(
    db: &query::Connection,
    engine: &Engine,
    room: &Room,
) -> Result<Option<JobBrief>, Fault> {
    let Some(ad) = query::practice::job_ad::ad_text(db, room.plan.id)? else { return Ok(None) };
    let title = room.plan.role.clone().unwrap_or_default();
    Ok(Some(JobBrief::of_ad(engine, title, &ad)))
}
