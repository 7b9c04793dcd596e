//! Keeps a CV that is replaced after its screening, an interview or a rating, so that staff can
//! still read what was judged. It stays as a row of `candidate_document` with `replaced_at`.

use greenroom_domain::file::NewFile;
use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::id::PersonId;
use greenroom_domain::limit::EARLIER_CVS_MAX;
use greenroom_domain::schema_version::LATER_STEPS;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::Fault;
use crate::query::hiring::candidate_access;
use crate::query::hiring::documents::{all_in, keeps_earlier};
use crate::query::schema_version;

/// Call this before `new` takes the place of a scope's CV, and delete unused files afterwards.
pub(super) fn keep_if_rated(
    db: &Connection,
    now: Time,
    (person, scope): (PersonId, ProfileScope),
    new: &NewFile,
) -> Result<(), Fault> {
    if !keeps_earlier(db)? {
        return Ok(());
    }
    let Some(cv) = all_in(db, person, scope)?.into_iter().next() else { return Ok(()) };
    let is_reviewed = is_screened_since(db, (person, scope), cv.file.at)?
        || is_rated_between(db, (person, scope), cv.file.at, now)?;
    if cv.file.sha256 == new.sha256 || !is_reviewed {
        return Ok(());
    }

    let key = scope.to_string();
    db.prepare_cached(
        "INSERT INTO candidate_document
             (person, scope, number, file, by, interview, at, coverage, text, replaced_at)
         SELECT person, scope, (SELECT coalesce(max(number), 0) + 1 FROM candidate_document
                 WHERE person = ?1 AND scope = ?2), file, by, interview, at, coverage, text, ?3
         FROM candidate_cv WHERE person = ?1 AND scope = ?2",
    )?
    .execute(params![person, key, now.0])?;
    delete_all_but(db, (person, scope), EARLIER_CVS_MAX)
}

/// Deletes a scope's earlier CVs, except for the newest. The caller deletes the files themselves.
pub(super) fn delete_all_but(
    db: &Connection,
    (person, scope): (PersonId, ProfileScope),
    kept: usize,
) -> Result<(), Fault> {
    if keeps_earlier(db)? {
        db.prepare_cached(
            "DELETE FROM candidate_document WHERE rowid IN (SELECT rowid FROM candidate_document
                 WHERE person = ?1 AND scope = ?2 AND replaced_at IS NOT NULL
                 ORDER BY number DESC LIMIT -1 OFFSET ?3)",
        )?
        .execute(params![person, scope.to_string(), kept as i64])?;
    }
    Ok(())
}

/// Whether staff have rejected the candidate or taken them further.
fn is_screened_since(
    db: &Connection,
    (person, scope): (PersonId, ProfileScope),
    from: Time,
) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM application_event WHERE person = ?1 AND position = ?2 AND at >= ?3
               AND kind IN ('rejected', 'shortlisted', 'moved_to_round', 'skipped_round')";
    Ok(schema_version::current(db)? >= LATER_STEPS
        && db.prepare_cached(sql)?.exists(params![person, scope.to_string(), from.0])?)
}

/// Whether an interview of the scope was under way or due, or a scorecard was saved. A passed
/// appointment counts, because a call is often recorded only later.
fn is_rated_between(
    db: &Connection,
    (person, scope): (PersonId, ProfileScope),
    from: Time,
    to: Time,
) -> Result<bool, Fault> {
    let mut is_rated = db.prepare_cached(
        "SELECT 1 FROM interview WHERE id = ?1 AND (state = 'live' OR state <> 'cancelled'
             AND (finished_at >= ?2 OR scheduled_at BETWEEN ?2 AND ?3))
         UNION ALL SELECT 1 FROM scorecard WHERE interview = ?1 AND saved_at >= ?2",
    )?;
    for one in candidate_access::candidacies(db, person, person)? {
        if one.scope() == scope && is_rated.exists(params![one.interview, from.0, to.0])? {
            return Ok(true);
        }
    }
    Ok(false)
}
