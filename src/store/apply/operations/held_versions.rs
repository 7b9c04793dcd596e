//! Keeps the texts that a command replaces under a legal hold. Notes and drafts are saved as their
//! author types, so refusing the change would stop an interview.
//!
//! **Invariant:** a version is kept as long as a hold covers it, and no longer.

mod records;

use greenroom_domain::command::Envelope;
use greenroom_domain::interviews::pad::difference;
use greenroom_domain::operations::privacy::{HELD_VERSIONS_MAX, held};
use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::{Connection, OptionalExtension, params};

use self::records::Record;
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::{Fault, audit, query};

/// Applies a command, and keeps the held texts that it changes.
pub(in crate::apply) fn preserving(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    apply: fn(&Connection, &mut RoomCache, &Envelope) -> ApplyResult<Applied>,
) -> ApplyResult<Applied> {
    let mut apply = || apply(db, rooms, envelope);
    let Some(record) = Record::changed_by(db, envelope)? else { return apply() };
    if query::schema_version::current(db)? < PLAN_CHANGES {
        return apply();
    }
    let Some(since) =
        query::operations::legal_hold::newest_on(db, &record.person, &record.interview)?
    else {
        return apply();
    };
    let before = record.fields(db)?;
    let applied = apply()?;
    let after = record.fields(db)?;
    let mut is_first_change = false;
    for (field, old) in before.iter().filter(|(_, old)| !old.is_empty()) {
        let new = after.get(field).map_or("", String::as_str);
        let Some((from, to, _)) = difference(old, new) else { continue };
        let (number, replaced_at) = last_version(db, &record, field)?.unwrap_or((0, i64::MIN));
        let is_first = replaced_at < since.0;
        // Typing on loses nothing, once the text from the start of the hold is kept.
        if from == to && !is_first {
            continue;
        }
        if number >= HELD_VERSIONS_MAX {
            rooms.clear();
            return Err(held("text", "rewritten again").into());
        }
        let Record { person, interview, .. } = &record;
        db.prepare_cached("INSERT INTO held_version VALUES (?1, ?2, ?3, ?4, ?5, ?6)")?
            .execute(params![person, interview, field, number + 1, envelope.at.0, old])?;
        is_first_change |= is_first;
    }
    if is_first_change {
        let subject = if record.interview.is_empty() { &record.person } else { &record.interview };
        audit::record(db, envelope, "hold.preserve", subject)?;
    }
    Ok(applied)
}

/// Deletes the versions that no hold covers any more.
pub(super) fn release(db: &Connection) -> Result<(), Fault> {
    if query::schema_version::current(db)? < PLAN_CHANGES {
        return Ok(());
    }
    let records: Vec<(String, String)> = db
        .prepare_cached("SELECT DISTINCT person, interview FROM held_version")?
        .query_map([], |row| Ok((row.get(0)?, row.get(1)?)))?
        .collect::<Result<_, _>>()?;
    for (person, interview) in records {
        if query::operations::legal_hold::newest_on(db, &person, &interview)?.is_none() {
            db.prepare_cached("DELETE FROM held_version WHERE person = ?1 AND interview = ?2")?
                .execute([person, interview])?;
        }
    }
    Ok(())
}

/// The number of a field's last version, and when that was replaced.
fn last_version(db: &Connection, record: &Record, field: &str) -> ApplyResult<Option<(u32, i64)>> {
    let mut statement = db.prepare_cached(
        "SELECT number, replaced_at FROM held_version
         WHERE person = ?1 AND interview = ?2 AND field = ?3 ORDER BY number DESC LIMIT 1",
    )?;
    let key = params![record.person, record.interview, field];
    Ok(statement.query_row(key, |row| Ok((row.get(0)?, row.get(1)?))).optional()?)
}
