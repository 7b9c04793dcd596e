//! Whether a rejected candidate has been told.

use greenroom_domain::hiring::screening::Notices;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use super::known;
use crate::Fault;
use crate::query::hiring::position_access::owner;
use crate::query::{self, optional_time};

/// The attempts to tell a candidate.
pub(crate) fn notices(
    db: &Connection,
    (position, person): (PositionId, PersonId),
) -> Result<Notices, Fault> {
    let tells = if query::hiring::rejection_emails::known(db)? {
        "d.kind IS NOT 'other' AND d.cancelled_at IS NULL"
    } else {
        "1"
    };

    let mut statement = db.prepare_cached(&format!(
        "WITH email AS (
             SELECT d.at, coalesce(l.state IN ('failed', 'skipped'), 0) AS failed
             FROM decision_email AS d INDEXED BY decision_email_of_person
             LEFT JOIN email_log AS l USING (id) WHERE d.position = ?1 AND d.person = ?2
             AND {tells})
         SELECT told_at, iif(told_by IS NULL, NULL, told_at) AS marked_at,
             (SELECT max(at) FROM email WHERE NOT failed) AS emailed_at,
             (SELECT max(at) FROM email WHERE failed) AS failed_at
         FROM applicant WHERE position = ?1 AND person = ?2",
    ))?;
    Ok(statement.query_row(params![position, person], |row| {
        Ok(Notices {
            emailed_at: optional_time(row, "emailed_at")?,
            failed_at: optional_time(row, "failed_at")?,
            marked_at: optional_time(row, "marked_at")?,
            assumed_at: optional_time(row, "told_at")?,
        })
    })?)
}

/// Who marked a candidate as told, and when. Show it only beside a rejection.
pub fn mark(
    db: &Connection,
    (position, person): (PositionId, PersonId),
) -> Result<Option<(PersonId, Time)>, Fault> {
    if !known(db)? {
        return Ok(None);
    }
    let mut statement = db.prepare_cached(
        "SELECT told_by, told_at FROM applicant
         WHERE position = ?1 AND person = ?2 AND told_by IS NOT NULL",
    )?;
    let key = params![position, person];
    Ok(statement.query_row(key, |row| Ok((row.get(0)?, Time(row.get(1)?)))).optional()?)
}

/// The position of each candidate whom the viewer rejected and must tell, because missing scorecards
/// hide the rejection from the person who is responsible.
pub fn left_to_author(db: &Connection, viewer: PersonId) -> Result<Vec<PositionId>, Fault> {
    let mut found = Vec::new();
    if !known(db)? {
        return Ok(found);
    }
    let mut statement = db.prepare_cached(
        "SELECT DISTINCT position, person FROM pipeline_entry INDEXED BY pipeline_entry_blind
         WHERE (viewer <> '' OR hidden_from IS NOT NULL) AND not_told ORDER BY 1, 2",
    )?;
    let mut rows = statement.query([])?;
    while let Some(row) = rows.next()? {
        let position = row.get(0)?;
        let Some(application) = query::hiring::pipeline::application(db, position, row.get(1)?)?
        else {
            continue;
        };
        let rounds = query::hiring::position::rounds(db, position)?;
        let author_for = |person| {
            let placement = application.placement_for(person, &rounds);
            let rejection = application.rejection(person, &placement);
            rejection.filter(|_| application.is_not_told(person, &placement)).map(|(by, _)| by)
        };
        if author_for(viewer) == Some(Some(viewer))
            && owner::active_manager(db, position, viewer)?.is_some()
            && owner::responsible(db, position)?.is_none_or(|one| author_for(one.id).is_none())
        {
            found.push(position);
        }
    }
    Ok(found)
}
