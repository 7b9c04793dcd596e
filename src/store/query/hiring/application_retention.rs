//! When applications are deleted. The sweep and every page that states a date read it here.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::hiring::application_retention::{Period, deletion_date};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::schema_version::{APPLICATIONS, DELETION_DATES, OPERATIONS};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row, params};
use serde::Serialize;
use utoipa::ToSchema;

use super::candidate_retention;
use super::position_access::hidden_positions;
use crate::query::operations::legal_hold;
use crate::query::{Fault, optional_time, schema_version};

/// What a default period would do to the applications of the positions without their own.
#[derive(Clone, Debug, Default, Serialize, ToSchema)]
pub struct RetentionPreview {
    /// Deleted at once.
    pub due: usize,
    /// Deleted on a later date.
    pub later: usize,
    /// Past their date, but kept by a legal hold.
    pub held: usize,
    /// Without a date, because their position is open.
    pub open: usize,
    /// The positions of those that are deleted at once.
    pub positions: Vec<DuePosition>,
    /// Whether positions that the caller applied for are left out. They are not exempt.
    pub partial: bool,
}

/// A position whose applications a period would delete at once.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct DuePosition {
    /// The position.
    pub id: PositionId,
    /// Its title.
    pub title: String,
    /// How many, including those of removed candidates.
    pub applications: usize,
}

/// Whether the schema version has a default period, and stores what applicants were told.
pub(crate) fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= DELETION_DATES)
}

/// The period of the positions that have none of their own.
pub fn default_days(db: &Connection) -> Result<Option<u32>, Fault> {
    Ok(choice(db)?.filter(|days| *days > 0))
}

/// Whether the organisation has chosen a default period, or chosen to have none.
pub fn is_chosen(db: &Connection) -> Result<bool, Fault> {
    Ok(choice(db)?.is_some())
}

/// The choice to have no period is stored as zero days.
fn choice(db: &Connection) -> Result<Option<u32>, Fault> {
    if !known(db)? {
        return Ok(None);
    }

    let sql = "SELECT days FROM retention WHERE kind = 'application'";
    Ok(db.prepare_cached(sql)?.query_row([], |row| row.get(0)).optional()?)
}

/// A position's period: its own, or else the organisation's.
pub fn period(db: &Connection, position: PositionId) -> Result<Period, Fault> {
    let sql = "SELECT coalesce(body ->> 'retention_days', ?2) AS days, closed_at
               FROM position WHERE id = ?1";
    let values = params![position, default_days(db)?];
    Ok(db.prepare_cached(sql)?.query_row(values, read_period).optional()?.unwrap_or_default())
}

/// When a person's application is deleted.
pub fn date(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Option<Time>, Fault> {
    let sql = "SELECT * FROM retention_promise WHERE position = ?1 AND person = ?2";
    let told =
        db.prepare_cached(sql)?.query_row(params![position, person], read_period).optional()?;

    Ok(deletion_date(period(db, position)?, told.unwrap_or_default()))
}

/// Everyone whose application a position stores, also after a removal, and what they were told.
pub fn told(db: &Connection, position: PositionId) -> Result<BTreeMap<PersonId, Period>, Fault> {
    let sql = format!("SELECT DISTINCT person FROM {} WHERE position = ?1", candidates_table(db)?);
    let mut all: BTreeMap<PersonId, Period> = db
        .prepare_cached(&sql)?
        .query_map([position], |row| Ok((row.get(0)?, Period::default())))?
        .collect::<Result<_, _>>()?;

    all.extend(promises(db, position)?);
    Ok(all)
}

/// The applicants who were told a period.
pub(crate) fn promises(
    db: &Connection,
    position: PositionId,
) -> Result<Vec<(PersonId, Period)>, Fault> {
    let sql = "SELECT * FROM retention_promise
               WHERE position = ?1 AND days IS NOT NULL ORDER BY person";
    let found = db
        .prepare_cached(sql)?
        .query_map([position], |row| Ok((row.get("person")?, read_period(row)?)))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// The applicants who were told a period, and whose date has come.
pub(crate) fn due_people(
    db: &Connection,
    position: PositionId,
    now: Time,
) -> Result<Vec<PersonId>, Fault> {
    let period = period(db, position)?;
    let mut due = promises(db, position)?;
    due.retain(|(_, told)| deletion_date(period, *told).is_some_and(|date| date <= now));
    Ok(due.into_iter().map(|(person, _)| person).collect())
}

/// Whether the date has come for all of a position's applications.
pub(crate) fn is_over(db: &Connection, position: PositionId, now: Time) -> Result<bool, Fault> {
    Ok(period(db, position)?.end().is_some_and(|date| date <= now))
}

/// The positions that have an application whose date has come, and no legal hold.
pub fn due(db: &Connection, now: Time) -> Result<Vec<PositionId>, Fault> {
    // Older nodes keep the interviews of withdrawn candidates, and all nodes must decide alike.
    let with_withdrawn = schema_version::current(db)? >= OPERATIONS;
    let candidates = candidates_table(db)?;
    let reopened = "SELECT position FROM retention_promise WHERE closed_at IS NOT NULL";
    let counting: Vec<PositionId> = db
        .prepare_cached(&format!(
            "SELECT id FROM position AS p WHERE (closed_at IS NOT NULL OR id IN ({reopened}))
             AND (EXISTS (SELECT 1 FROM {candidates} WHERE position = p.id)
                  OR (?1 AND EXISTS (SELECT 1 FROM appointment WHERE position = p.id)))
             ORDER BY id"
        ))?
        .query_map([with_withdrawn], |row| row.get(0))?
        .collect::<Result<_, _>>()?;

    let holds = Holds::read(db)?;
    let mut due = Vec::new();
    for position in counting {
        let has_due = is_over(db, position, now)? || !due_people(db, position, now)?.is_empty();
        if has_due && !holds.cover(db, position)? {
            due.push(position);
        }
    }
    Ok(due)
}

/// What a default period of so many days would delete, of what the viewer may see. The operator,
/// who has no account, sees everything.
pub fn preview(
    db: &Connection,
    viewer: Option<PersonId>,
    days: u32,
    now: Time,
) -> Result<RetentionPreview, Fault> {
    let mut preview = RetentionPreview::default();
    let hidden = viewer.map(|id| hidden_positions(db, id)).transpose()?.unwrap_or_default();
    preview.partial = !hidden.is_empty();

    let holds = Holds::read(db)?;
    let mut statement = db.prepare_cached(
        "SELECT id, body ->> 'title' AS title, ?1 AS days, closed_at FROM position
         WHERE body ->> 'retention_days' IS NULL ORDER BY closed_at, id",
    )?;
    let mut rows = statement.query([days])?;
    while let Some(row) = rows.next()? {
        let id: PositionId = row.get("id")?;
        if hidden.contains(&id) {
            continue;
        }

        let period = read_period(row)?;
        let mut applications = 0;
        for told in told(db, id)?.into_values() {
            match deletion_date(period, told) {
                Some(date) if date <= now => applications += 1,
                Some(_) => preview.later += 1,
                None => preview.open += 1,
            }
        }

        if applications > 0 && holds.cover(db, id)? {
            preview.held += applications;
        } else if applications > 0 {
            preview.due += applications;
            preview.positions.push(DuePosition { id, title: row.get("title")?, applications });
        }
    }
    Ok(preview)
}

/// Whether an admin has yet to choose a default period that stored applications need: their
/// position is closed, or the organisation took applications before publishing asked for a period.
/// With a viewer, only the positions that they may see count.
pub fn needs_choice(db: &Connection, viewer: Option<PersonId>) -> Result<bool, Fault> {
    if !known(db)? || is_chosen(db)? {
        return Ok(false);
    }

    let hidden = viewer.map(|id| hidden_positions(db, id)).transpose()?.unwrap_or_default();
    let sql = "SELECT 1 FROM position AS p
        WHERE (closed_at IS NOT NULL OR 'application_unasked' IN (SELECT kind FROM retention))
        AND body ->> 'retention_days' IS NULL
        AND EXISTS (SELECT 1 FROM application_event WHERE position = p.id)
        AND p.id NOT IN (SELECT value FROM json_each(?1))";
    Ok(db.prepare_cached(sql)?.exists([serde_json::to_string(&hidden)?])?)
}

/// The positions in whose interviews a held person ever took part.
struct Holds(BTreeSet<PositionId>);

impl Holds {
    fn read(db: &Connection) -> Result<Holds, Fault> {
        Ok(Holds(legal_hold::positions(db, &legal_hold::interviews(db)?)?))
    }

    /// A hold keeps the whole position, because a claim compares one candidate with the others.
    fn cover(&self, db: &Connection, position: PositionId) -> Result<bool, Fault> {
        let sql = "SELECT 1 FROM hold AS h WHERE h.ended_at IS NULL AND (
            h.person IN (SELECT person FROM applicant WHERE position = ?1)
            OR h.person IN (SELECT m.person FROM member AS m JOIN appointment AS a
                            ON a.interview = m.interview WHERE a.position = ?1)
            OR h.interview IN (SELECT interview FROM appointment WHERE position = ?1))";

        Ok(self.0.contains(&position)
            || db.prepare_cached(sql)?.exists([position])?
            || candidate_retention::blocks_expiry(db, position)?)
    }
}

fn candidates_table(db: &Connection) -> Result<&'static str, Fault> {
    let has_history = schema_version::current(db)? >= APPLICATIONS;
    Ok(if has_history { "application_event" } else { "applicant" })
}

fn read_period(row: &Row<'_>) -> rusqlite::Result<Period> {
    Ok(Period { days: row.get("days")?, closed_at: optional_time(row, "closed_at")? })
}
