//! The files that the state neither names nor has deleted. They come back when a state names them,
//! and go with an erasure, with retention, or after 30 days.

use std::fs::File;
use std::time::{Duration, UNIX_EPOCH};

use greenroom_domain::id::{FileId, PersonId};
use greenroom_domain::operations::SET_ASIDE_DAYS;
use greenroom_domain::operations::privacy::RetentionKind;
use greenroom_domain::schema_version::{HIRING, TRUST};
use greenroom_domain::time::Time;
use rusqlite::Connection;

use crate::file_store::{FileStore, Label};
use crate::query::operations::privacy;
use crate::query::{schema_version, stored_files};
use crate::state::StateDb;
use crate::{Fault, chunked_write};

const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

/// Sets a file aside. Its modification time says since when.
pub(super) fn add(state: &StateDb, file: FileId, now: Time) -> Result<(), Fault> {
    let files = state.files();
    if let Some(owner) = files.label(file, Label::Owner)
        && state.read(|db| has_application(db, owner))?
    {
        files.set_label(file, Label::Applicant, owner);
    }
    set_date(&files, file, now)?;
    files.move_to(&files.set_aside(), file)
}

fn set_date(files: &FileStore, file: FileId, now: Time) -> Result<(), Fault> {
    let since = UNIX_EPOCH + Duration::from_millis(now.0.unsigned_abs());
    let dated = File::open(files.path(file)).and_then(|open| open.set_modified(since));
    dated.map_err(|e| files.fault("set aside a file in", e))
}

/// Brings back or deletes what is explained by now, and returns the number of files that stay.
/// Without a time, none expires.
pub(super) fn review(state: &StateDb, now: Option<Time>) -> Result<u64, Fault> {
    let (files, aside) = (state.files(), state.files().set_aside());
    let (mut staying, mut returned, mut deleted) = (0, 0, 0);
    for entry in aside.entries()? {
        let (file, path) = entry?;
        let named = state.read(|db| {
            if stored_files::is_named(db, file)? { stored_files::by_id(db, file) } else { Ok(None) }
        })?;
        if let Some(named) = named {
            if files.verify(&named) {
                chunked_write::remove(&path)?;
            } else {
                aside.move_to(&files, file)?;
                returned += 1;
            }
        } else if state.read(|db| is_over(db, &files, file, now))? {
            chunked_write::remove(&path)?;
            deleted += 1;
        } else {
            staying += 1;
        }
    }
    if returned + deleted > 0 {
        tracing::info!(returned, deleted, "files that were set aside are back or were deleted");
    }
    Ok(staying)
}

/// Whether a command, an erasure, a retention rule or its age ends a file.
fn is_over(
    db: &Connection,
    files: &FileStore,
    file: FileId,
    now: Option<Time>,
) -> Result<bool, Fault> {
    let aside = files.set_aside();
    let modified = aside.path(file).metadata().and_then(|found| found.modified());
    let modified = modified.map_err(|e| aside.fault("examine a file in", e))?;
    let since = Time(modified.duration_since(UNIX_EPOCH).map_or(0, |age| age.as_millis() as i64));
    // A clock that was ahead set it aside.
    if let Some(now) = now.filter(|now| now.plus_ms(DAY_MS) < since) {
        set_date(&aside, file, now)?;
    }

    let is_older = |at: Time, days: i64| now.is_some_and(|now| at.plus_ms(days * DAY_MS) <= now);
    if schema_version::current(db)? < TRUST {
        return Ok(is_older(since, SET_ASIDE_DAYS));
    }
    let owner = files.label(file, Label::Owner);
    if stored_files::was_deleted(db, file)? || is_erased(db, owner)? {
        return Ok(true);
    }
    if owner.map_or(Ok(false), |owner| privacy::is_held(db, owner))? {
        return Ok(false);
    }
    if let Some(applicant) = files.label(file, Label::Applicant)
        && !has_application(db, applicant)?
        && db.prepare_cached("SELECT 1 FROM erasure WHERE at >= ?1")?.exists([since.0])?
    {
        return Ok(true);
    }
    let uploaded = file.0.get_timestamp().map_or(since, |at| Time(at.to_unix().0 as i64 * 1_000));
    let rule = privacy::retention(db)?.into_iter().find(|rule| rule.kind == RetentionKind::Cv);
    let is_needed = owner.map_or(Ok(false), |owner| has_application(db, owner))?;
    let is_expired = !is_needed && rule.is_some_and(|rule| is_older(uploaded, rule.days.into()));
    Ok(is_expired || is_older(since, SET_ASIDE_DAYS))
}

/// Whether the owner was erased. A file without a known owner is kept until it expires.
fn is_erased(db: &Connection, owner: Option<PersonId>) -> Result<bool, Fault> {
    Ok(db.prepare_cached("SELECT 1 FROM erasure WHERE person = ?1")?.exists([owner])?)
}

fn has_application(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM applicant WHERE person = ?1";
    Ok(schema_version::current(db)? >= HIRING && db.prepare_cached(sql)?.exists([person])?)
}
