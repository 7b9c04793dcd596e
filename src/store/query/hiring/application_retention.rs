//! When applications are deleted. The sweep and every page that states a date read it here.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::hiring::application_retention::{DAY_MS, Period, Terms, deletion_date};
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::schema_version::{
    APPLICATION_ENDS, APPLICATIONS, DELETION_DATES, OPERATIONS,
};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row, params};
use serde::Serialize;
use utoipa::ToSchema;

use super::position_access::hidden_positions;
use super::{candidate_retention, hired_records};
use crate::query::operations::legal_hold;
use crate::query::operations::privacy::listed;
use crate::query::{Fault, optional_time, schema_version};

/// What a change of the retention rules would do to the applications that it affects.
#[derive(Clone, Debug, Default, Serialize, ToSchema)]
pub struct RetentionPreview {
    /// Deleted at once.
    pub due: usize,
    /// Deleted on a later date.
    pub later: usize,
    /// Past their date, but kept by a legal hold.
    pub held: usize,
    /// Without a date, because their days do not count yet.
    pub open: usize,
    /// Of hired people, kept until they are exported or their deletion is confirmed.
    pub hired: usize,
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

/// Whether the schema version stores when applications ended.
pub(crate) fn stores_ends(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= APPLICATION_ENDS)
}

/// Whether the days also count from an application's end, and not only from a closing.
pub fn counts_from_end(db: &Connection) -> Result<bool, Fault> {
    Ok(stores_ends(db)? && !awaits_review(db)?)
}

fn awaits_review(db: &Connection) -> Result<bool, Fault> {
    Ok(db.prepare_cached("SELECT 1 FROM retention_review")?.exists([])?)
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

/// When an application's period ends. A hire or a legal hold can keep it beyond that.
pub fn period_end(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Option<Time>, Fault> {
    Ok(deletion_date(period(db, position)?, terms(db, position, person)?.without_hire()))
}

/// What a candidate's own pages may say about the deletion of their application.
#[derive(Clone, Copy, Debug, Default)]
pub struct StatedDate {
    /// The date on which it is deleted at the latest.
    pub latest: Option<Time>,
    /// The days for which it is kept after it ends, if they count from then.
    pub days_after_end: Option<u32>,
    /// Whether it has no date because it is in a hire's record that was not released.
    pub awaits_release: bool,
}

/// The date for an interview, which its own rule reaches at `by_rule`. It leaves out an end that
/// the candidate has not heard of, because its date would reveal it.
pub fn stated_date(
    db: &Connection,
    position: PositionId,
    person: PersonId,
    by_rule: Option<Time>,
) -> Result<StatedDate, Fault> {
    let (period, mut terms) = (period(db, position)?, terms(db, position, person)?);
    if terms.ended_at.is_some() {
        let rounds = super::position::rounds(db, position)?;
        let is_told = super::pipeline::application(db, position, person)?
            .is_some_and(|found| !found.awaits_notice(&found.placement(&rounds)));
        if !is_told || terms.email_due_at.is_some() {
            terms = terms.without_end();
        }
    }

    let days_after_end = terms.days(period);
    let latest = by_rule.into_iter().chain(deletion_date(period, terms.without_hire())).min();
    let stated = StatedDate { latest, days_after_end, awaits_release: false };
    let Some(hire) = terms.hire else { return Ok(stated) };
    if hire.released_at.is_none() && (latest.is_some() || days_after_end.is_some()) {
        return Ok(StatedDate { awaits_release: true, ..StatedDate::default() });
    }
    Ok(StatedDate { latest: latest.and_then(|date| hire.postpone(date)), ..stated })
}

fn terms(db: &Connection, position: PositionId, person: PersonId) -> Result<Terms, Fault> {
    let sql = "SELECT * FROM retention_promise WHERE position = ?1 AND person = ?2";
    let told =
        db.prepare_cached(sql)?.query_row(params![position, person], read_period).optional()?;

    let ended = if counts_from_end(db)? { ends(db, position, Some(person))?.pop() } else { None };
    let terms = ended.map(|(_, terms)| terms).unwrap_or_default();
    let hire = hired_records::of(db, (position, person))?;
    Ok(Terms { told: told.unwrap_or_default(), hire, ..terms })
}

/// Everyone whose application a position stores, also after a removal, with their terms.
pub fn all_terms(
    db: &Connection,
    position: PositionId,
) -> Result<BTreeMap<PersonId, Terms>, Fault> {
    let sql = format!("SELECT DISTINCT person FROM {} WHERE position = ?1", candidates_table(db)?);
    let mut all: BTreeMap<PersonId, Terms> = db
        .prepare_cached(&sql)?
        .query_map([position], |row| Ok((row.get(0)?, Terms::default())))?
        .collect::<Result<_, _>>()?;

    all.extend(own_terms(db, position)?);
    Ok(all)
}

/// The candidates whose date can differ from their position's.
fn own_terms(db: &Connection, position: PositionId) -> Result<BTreeMap<PersonId, Terms>, Fault> {
    let mut all = BTreeMap::new();
    for (person, told) in promises(db, position)? {
        all.insert(person, Terms { told, ..Terms::default() });
    }
    if counts_from_end(db)? {
        all.extend(ends(db, position, None)?);
    }
    for (person, hire) in hired_records::in_position(db, position)? {
        all.entry(person).or_default().hire = Some(hire);
    }
    Ok(all)
}

/// The applications that have ended, of one person or all, whether or not their days count yet.
/// A removal cancels no interview, so it counts from the last one that stays in the calendar.
fn ends(
    db: &Connection,
    position: PositionId,
    only: Option<PersonId>,
) -> Result<Vec<(PersonId, Terms)>, Fault> {
    let whose = if only.is_some() { "e.person = ?2" } else { "?2 IS NULL" };
    let sql = format!(
        "SELECT e.person AS person, p.days AS days, p.closed_at AS closed_at,
             (SELECT max(d.again_at) FROM decision_email AS m CROSS JOIN delivery AS d
              WHERE m.person = e.person AND +m.position = ?1 AND d.id = m.id) AS email_due_at,
             iif(EXISTS (SELECT 1 FROM applicant WHERE position = ?1 AND person = e.person), e.at,
                 (SELECT max(e.at, coalesce(max(a.starts_at), 0)) FROM interview_candidate AS c
                  CROSS JOIN appointment AS a CROSS JOIN interview AS i
                  WHERE c.person = e.person AND a.interview = c.interview AND +a.position = ?1
                  AND i.id = c.interview AND i.state <> 'cancelled')) AS at
         FROM application_end AS e LEFT JOIN retention_promise AS p USING (position, person)
         WHERE e.position = ?1 AND {whose} ORDER BY e.person"
    );
    let read = |row: &Row<'_>| {
        let (ended_at, email_due_at) =
            (optional_time(row, "at")?, optional_time(row, "email_due_at")?);
        let terms = Terms { told: read_period(row)?, ended_at, email_due_at, hire: None };
        Ok((row.get("person")?, terms))
    };
    let found = db
        .prepare_cached(&sql)?
        .query_map(params![position, only], read)?
        .collect::<Result<_, _>>()?;
    Ok(found)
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

/// The candidates whose date has come.
pub(crate) fn due_people(
    db: &Connection,
    position: PositionId,
    now: Time,
) -> Result<Vec<PersonId>, Fault> {
    let period = period(db, position)?;
    let is_over = is_over(db, position, now)?;
    let mut due = if is_over { all_terms(db, position)? } else { own_terms(db, position)? };
    due.retain(|_, terms| terms.is_due(period, now));
    Ok(due.into_keys().collect())
}

/// Whether a position stores this person's application, and its date has come.
pub(crate) fn is_due(
    db: &Connection,
    position: PositionId,
    person: PersonId,
    now: Time,
) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM application_event WHERE position = ?1 AND person = ?2";
    Ok(db.prepare_cached(sql)?.exists(params![position, person])?
        && terms(db, position, person)?.is_due(period(db, position)?, now))
}

/// Whether a hire's record keeps a position from being emptied when its period is over.
pub(crate) fn keeps_hire(db: &Connection, position: PositionId, now: Time) -> Result<bool, Fault> {
    let mut hires = hired_records::in_position(db, position)?.into_values();
    Ok(hires.any(|hire| hire.postpone(now) != Some(now)))
}

/// A position's interviews that belong to none of its applications, at most so many.
pub(crate) fn stray_interviews(
    db: &Connection,
    position: PositionId,
    items_max: usize,
) -> Result<Vec<InterviewId>, Fault> {
    let sql = "SELECT interview FROM appointment AS a WHERE position = ?1 AND NOT EXISTS (
                   SELECT 1 FROM interview_candidate AS c CROSS JOIN application_event AS e
                   WHERE c.interview = a.interview AND e.person = c.person AND e.position = ?1)
               ORDER BY interview LIMIT ?2";
    let found = db
        .prepare_cached(sql)?
        .query_map(params![position, items_max as i64], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// The positions that retention has deleted applications from ahead of the others.
pub fn with_early_deletions(db: &Connection) -> Result<BTreeSet<PositionId>, Fault> {
    let mut statement = db.prepare_cached("SELECT position FROM early_deletion")?;
    let found = statement.query_map([], |row| row.get(0))?.collect::<Result<_, _>>()?;
    Ok(found)
}

/// Whether the period since a position's closing is over.
pub(crate) fn is_over(db: &Connection, position: PositionId, now: Time) -> Result<bool, Fault> {
    Ok(period(db, position)?.end().is_some_and(|date| date <= now))
}

/// The positions that have an application whose date has come, and no legal hold, among some or all.
pub fn due(
    db: &Connection,
    now: Time,
    among: Option<&[PositionId]>,
) -> Result<Vec<PositionId>, Fault> {
    due_with(db, now, among, |terms| terms)
}

/// The same once the emails that wait for their candidates have left.
pub fn due_after_emails(db: &Connection, now: Time) -> Result<Vec<PositionId>, Fault> {
    due_with(db, now, None, |terms| Terms { email_due_at: None, ..terms })
}

fn due_with(
    db: &Connection,
    now: Time,
    among: Option<&[PositionId]>,
    adjust: fn(Terms) -> Terms,
) -> Result<Vec<PositionId>, Fault> {
    // Older nodes keep the interviews of withdrawn candidates, and all nodes must decide alike.
    let with_withdrawn = schema_version::current(db)? >= OPERATIONS;
    let candidates = candidates_table(db)?;
    let reopened = "SELECT position FROM retention_promise WHERE closed_at IS NOT NULL";
    let ended = "?2 AND EXISTS (SELECT 1 FROM application_end WHERE position = p.id)";
    let (is_listed, ids) = listed("id", 3, among)?;
    let counting: Vec<PositionId> = db
        .prepare_cached(&format!(
            "SELECT id FROM position AS p
             WHERE {is_listed} AND (closed_at IS NOT NULL OR id IN ({reopened}) OR ({ended}))
             AND (EXISTS (SELECT 1 FROM {candidates} WHERE position = p.id)
                  OR (?1 AND EXISTS (SELECT 1 FROM appointment WHERE position = p.id)))
             ORDER BY id"
        ))?
        .query_map(params![with_withdrawn, counts_from_end(db)?, ids], |row| row.get(0))?
        .collect::<Result<_, _>>()?;

    let holds = Holds::read(db)?;
    let mut due = Vec::new();
    for position in counting {
        let period = period(db, position)?;
        let has_due = if is_over(db, position, now)? {
            !keeps_hire(db, position, now)?
                || !due_people(db, position, now)?.is_empty()
                || !stray_interviews(db, position, 1)?.is_empty()
        } else {
            own_terms(db, position)?.into_values().any(|one| adjust(one).is_due(period, now))
        };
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
    tally(db, viewer, now, "body ->> 'retention_days' IS NULL", |position| {
        let period = Period { days: Some(days), ..period(db, position)? };
        Ok((period, all_terms(db, position)?.into_values().collect()))
    })
}

/// While an admin has yet to confirm that the days count from an application's end, the
/// applications whose date that brings forward.
pub fn review(
    db: &Connection,
    viewer: Option<PersonId>,
    now: Time,
) -> Result<Option<RetentionPreview>, Fault> {
    if !awaits_review(db)? {
        return Ok(None);
    }

    let affected = |position| {
        let period = period(db, position)?;
        let earlier = |(_, terms): (PersonId, Terms)| {
            let date = deletion_date(period, terms);
            (date != deletion_date(period, terms.without_end())).then_some(terms)
        };
        Ok((period, ends(db, position, None)?.into_iter().filter_map(earlier).collect()))
    };
    tally(db, viewer, now, "id IN (SELECT position FROM application_end)", affected).map(Some)
}

/// Counts the dates of the applications to the positions that meet an SQL condition.
fn tally(
    db: &Connection,
    viewer: Option<PersonId>,
    now: Time,
    condition: &str,
    affected: impl Fn(PositionId) -> Result<(Period, Vec<Terms>), Fault>,
) -> Result<RetentionPreview, Fault> {
    let mut preview = RetentionPreview::default();
    let hidden = viewer.map(|id| hidden_positions(db, id)).transpose()?.unwrap_or_default();
    preview.partial = !hidden.is_empty();

    let holds = Holds::read(db)?;
    let mut statement = db.prepare_cached(&format!(
        "SELECT id, body ->> 'title' AS title FROM position WHERE {condition} ORDER BY closed_at, id"
    ))?;
    let mut rows = statement.query([])?;
    while let Some(row) = rows.next()? {
        let id: PositionId = row.get("id")?;
        if hidden.contains(&id) {
            continue;
        }

        let mut applications = 0;
        let (period, all) = affected(id)?;
        for terms in all {
            match deletion_date(period, terms) {
                Some(date) if date <= now => applications += 1,
                Some(_) => preview.later += 1,
                None if terms.awaits_release(period) => preview.hired += 1,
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
/// position is closed, one ended so long ago that a period could delete it at once, or the
/// organisation took applications before publishing asked for a period. With a viewer, only the
/// positions that they may see count.
pub fn needs_choice(db: &Connection, viewer: Option<PersonId>, now: Time) -> Result<bool, Fault> {
    if !known(db)? || is_chosen(db)? {
        return Ok(false);
    }

    let hidden = viewer.map(|id| hidden_positions(db, id)).transpose()?.unwrap_or_default();
    let sql = "SELECT 1 FROM position AS p
        WHERE (closed_at IS NOT NULL OR 'application_unasked' IN (SELECT kind FROM retention)
            OR EXISTS (SELECT 1 FROM application_end WHERE position = p.id AND at + ?2 <= ?3))
        AND body ->> 'retention_days' IS NULL
        AND EXISTS (SELECT 1 FROM application_event WHERE position = p.id)
        AND p.id NOT IN (SELECT value FROM json_each(?1))";
    Ok(db.prepare_cached(sql)?.exists(params![serde_json::to_string(&hidden)?, DAY_MS, now.0])?)
}

/// Whether a legal hold keeps a position's applications. It starts from the holds, so that it
/// does not read the position.
pub(crate) fn is_held(db: &Connection, position: PositionId) -> Result<bool, Fault> {
    Ok(db.prepare_cached("SELECT 1 FROM hold WHERE ended_at IS NULL")?.exists([])?
        && Holds::read(db)?.cover(db, position)?)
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
            EXISTS (SELECT 1 FROM applicant WHERE position = ?1 AND person = h.person)
            OR EXISTS (SELECT 1 FROM member AS m CROSS JOIN appointment AS a
                       WHERE m.person = h.person AND a.interview = m.interview AND +a.position = ?1)
            OR EXISTS (SELECT 1 FROM appointment WHERE interview = h.interview AND +position = ?1))";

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
