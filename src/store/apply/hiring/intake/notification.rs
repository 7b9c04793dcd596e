//! Tells the person who is responsible for a position that people have applied.

use greenroom_domain::hiring::pipeline::PipelineStage;
use greenroom_domain::hiring::screening::APPLICATIONS_EVENT;
use greenroom_domain::id::PositionId;
use greenroom_domain::operations::mail::QueuedEmail;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::apply::operations::outbox;
use crate::query::hiring::position_access::owner;
use crate::query::operations::mail::has_address;

const HOUR_MS: i64 = 60 * 60 * 1_000;

/// Queues at most one email a day while applicants wait, and one an hour if all were screened. The
/// pipeline does not count the newest applicant yet.
pub(super) fn queue(db: &Connection, at: Time, position: PositionId) -> ApplyResult<()> {
    let Some(to) = owner::responsible(db, position)?.filter(has_address) else { return Ok(()) };
    let others_wait = db
        .prepare_cached("SELECT 1 FROM pipeline_count WHERE position = ?1 AND stage = ?2")?
        .exists(params![position, PipelineStage::New as i64])?;
    let since = at.plus_ms(if others_wait { -24 * HOUR_MS } else { -HOUR_MS });
    let sql = "SELECT 1 FROM email_log INDEXED BY email_log_to_person
               WHERE person = ?1 AND position = ?2 AND at > ?3 AND event = ?4";
    if db.prepare_cached(sql)?.exists(params![to.id, position, since.0, APPLICATIONS_EVENT])? {
        return Ok(());
    }
    let email = QueuedEmail::new(APPLICATIONS_EVENT, to.id);
    outbox::emails::queue(db, at, &QueuedEmail { position: Some(position), ..email })
}
