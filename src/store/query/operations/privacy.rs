//! Queries for consent, retention, legal holds and erasure receipts.

use std::collections::BTreeSet;

use greenroom_domain::id::{InterviewId, JobAdId, LegacyRecordId, PersonId, PositionId, ReceiptId};
use greenroom_domain::limit;
use greenroom_domain::operations::privacy::{
    DeletionCounts, ExpiredData, RetentionKind, RetentionRule,
};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};
use serde::Serialize;
use uuid::Uuid;

pub use super::legal_hold::{LegalHold, holds};
pub use crate::query::accounts::person::NOBODY;
use crate::query::groups::erased_row;
use crate::query::hiring::candidate_retention::{self, ProfilesDue};
use crate::query::hiring::hired_records;
use crate::query::{Fault, time};

const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

/// One answer to a consent request.
#[derive(Clone, Debug)]
pub struct ConsentRecord {
    /// The person.
    pub person: PersonId,
    /// Whether they agreed.
    pub given: bool,
    /// The sentence that was shown.
    pub text: String,
    /// Its SHA-256.
    pub sha256: String,
    /// Its time.
    pub at: Time,
}

/// The receipt of an erasure.
#[derive(Clone, Debug)]
pub struct ErasureReceipt {
    /// Its sequence number.
    pub seq: u64,
    /// Its id.
    pub receipt: ReceiptId,
    /// The erased person; `None` for a retention sweep.
    pub person: Option<PersonId>,
    /// Its time.
    pub at: Time,
    /// The number of deleted records, by kind.
    pub counts: DeletionCounts,
}

/// The data that is due for deletion under the retention rules.
#[derive(Clone, Debug, Default)]
pub struct RetentionDue {
    /// Interviews that have been over for long enough.
    pub interviews: Vec<InterviewId>,
    /// People whose CV and job description have not changed for long enough.
    pub contexts: Vec<PersonId>,
    /// Positions that have an application whose deletion date has come.
    pub positions: Vec<PositionId>,
    /// Unconverted legacy records.
    pub imported: Vec<LegacyRecordId>,
    /// Job ads that have not changed for long enough.
    pub job_ads: Vec<JobAdId>,
    /// Candidates' profiles and CVs.
    pub profiles: ProfilesDue,
}

/// The consent answers in an interview, of all members or one, in order.
pub fn consents(
    db: &Connection,
    interview: InterviewId,
    person: Option<PersonId>,
) -> Result<Vec<ConsentRecord>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT * FROM consent WHERE interview = ?1 AND person = coalesce(?2, person)
         ORDER BY person, number",
    )?;
    let rows = statement.query_map(params![interview, person], |row| {
        Ok(ConsentRecord {
            person: row.get("person")?,
            given: row.get("given")?,
            text: row.get("text")?,
            sha256: row.get("sha256")?,
            at: time(row, "at")?,
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// The people whose latest answer in this interview declines consent.
pub fn declined(db: &Connection, interview: InterviewId) -> Result<Vec<PersonId>, Fault> {
    let mut last: Vec<ConsentRecord> = Vec::new();
    for consent in consents(db, interview, None)? {
        match last.last_mut() {
            Some(before) if before.person == consent.person => *before = consent,
            _ => last.push(consent),
        }
    }
    Ok(last.iter().filter(|consent| !consent.given).map(|consent| consent.person).collect())
}

/// The active retention rules.
pub fn retention(db: &Connection) -> Result<Vec<RetentionRule>, Fault> {
    let mut statement = db.prepare_cached("SELECT kind, days FROM retention ORDER BY kind")?;
    let rows = statement.query_map([], |row| Ok((row.get::<_, String>(0)?, row.get(1)?)))?;
    let mut rules = Vec::new();
    for row in rows {
        let (kind, days): (String, u32) = row?;
        let kind = RetentionKind::ALL.into_iter().find(|known| known.as_str() == kind);
        rules.extend(kind.map(|kind| RetentionRule { kind, days }));
    }
    Ok(rules)
}

/// Whether a legal hold covers this person, or an interview of which they are a member.
pub fn is_held(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let held = db.query_row(
        "SELECT EXISTS (SELECT 1 FROM hold WHERE ended_at IS NULL AND (person = ?1
            OR interview IN (SELECT interview FROM member WHERE person = ?1)))",
        [person],
        |row| row.get(0),
    )?;
    Ok(held)
}

/// Live interviews that are not over and would have no interviewer left without this person.
pub fn left_alone(db: &Connection, person: PersonId) -> Result<Vec<InterviewId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT id FROM interview AS i
         WHERE owner = ?1 AND kind = 'live' AND state IN ('scheduled', 'lobby', 'live')
           AND NOT EXISTS (SELECT 1 FROM member WHERE interview = i.id AND person <> ?1
                           AND part = 'interviewer')
         ORDER BY id",
    )?;
    let rows = statement.query_map([person], |row| row.get("id"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// When the rule for live interviews reaches a finished one. A hire postpones that.
pub fn interview_date(db: &Connection, interview: InterviewId) -> Result<Option<Time>, Fault> {
    let Some(date) = interview_date_sql(db, RetentionKind::Live)? else { return Ok(None) };

    let sql = format!("SELECT max({date}) FROM interview WHERE id = ?1 AND finished_at NOT NULL");
    let found: Option<i64> = db.prepare_cached(&sql)?.query_row([interview], |row| row.get(0))?;
    Ok(found.map(Time))
}

/// The expression for an interview's deletion date: by the rule, or by a shorter period that its
/// page stated. `None` if no interview of this kind has a date.
fn interview_date_sql(db: &Connection, kind: RetentionKind) -> Result<Option<String>, Fault> {
    let rule = retention(db)?.into_iter().find(|rule| rule.kind == kind).map(|rule| rule.days);
    let has_promises = kind == RetentionKind::Live
        && crate::query::hiring::application_retention::known(db)?
        && db.prepare_cached("SELECT 1 FROM interview WHERE promised_days > 0")?.exists([])?;

    let days = match (rule, has_promises) {
        (Some(days), true) => format!("coalesce(min(promised_days, {days}), {days})"),
        (Some(days), false) => days.to_string(),
        (None, true) => "promised_days".to_owned(),
        (None, false) => return Ok(None),
    };
    Ok(Some(format!("coalesce(finished_at, created_at) + {days} * {DAY_MS}")))
}

/// The data that is due for deletion, with at most `items_max` of each kind.
pub fn due(db: &Connection, now: Time, items_max: usize) -> Result<RetentionDue, Fault> {
    due_among(db, now, items_max, None)
}

/// The same for what a command lists, so that applying it need not read everything.
pub(crate) fn still_due(
    db: &Connection,
    now: Time,
    expired: &ExpiredData,
) -> Result<RetentionDue, Fault> {
    due_among(db, now, usize::MAX, Some(expired))
}

/// The condition that a column has one of these ids, or any, and the value of its parameter.
pub(in crate::query) fn listed<T: Serialize>(
    column: &str,
    parameter: usize,
    ids: Option<&[T]>,
) -> Result<(String, Option<String>), Fault> {
    let Some(ids) = ids else { return Ok((format!("?{parameter} IS NULL"), None)) };
    let condition = format!("{column} IN (SELECT value FROM json_each(?{parameter}))");
    Ok((condition, Some(serde_json::to_string(ids)?)))
}

fn due_among(
    db: &Connection,
    now: Time,
    items_max: usize,
    among: Option<&ExpiredData>,
) -> Result<RetentionDue, Fault> {
    let rules = retention(db)?;
    let cv_days = rules.iter().find(|rule| rule.kind == RetentionKind::Cv).map(|rule| rule.days);
    let profiles =
        candidate_retention::due(db, now, cv_days, among.and_then(|it| it.profiles.as_deref()))?;
    let positions = among.map(|it| it.positions.as_slice());
    let positions = crate::query::hiring::application_retention::due(db, now, positions)?;
    let mut due = RetentionDue { profiles, positions, ..RetentionDue::default() };
    let held = serde_json::to_string(&super::legal_hold::interviews(db)?)?;
    let max = i64::try_from(items_max).unwrap_or(i64::MAX);
    let is_of_hire = hired_records::keeps_interview(db, "i.id", "?2")?;
    let (is_listed, ids) = listed("id", 5, among.map(|it| it.interviews.as_slice()))?;
    for kind in [RetentionKind::Live, RetentionKind::Practice] {
        let Some(date) = interview_date_sql(db, kind)? else { continue };
        let mut statement = db.prepare_cached(&format!(
            "SELECT id FROM interview AS i
             WHERE kind = ?1 AND state IN ('finished', 'cancelled') AND {date} <= ?2
               AND {is_listed}
               AND NOT EXISTS (SELECT 1 FROM hold WHERE ended_at IS NULL
                   AND (interview = i.id OR person IN
                       (SELECT person FROM member WHERE interview = i.id)))
               AND id NOT IN (SELECT value FROM json_each(?4)) AND NOT {is_of_hire}
             ORDER BY id LIMIT ?3"
        ))?;
        for row in
            statement.query_map(params![kind.as_str(), now.0, max, held, ids], |row| row.get(0))?
        {
            due.interviews.push(row?);
        }
    }

    for rule in rules {
        let before = now.plus_ms(-i64::from(rule.days) * DAY_MS).0;
        match rule.kind {
            RetentionKind::Live => {}
            RetentionKind::Practice => {
                // All legacy records are practice data.
                let max = items_max.min(limit::import::EXPIRED_MAX);
                due.imported = super::legacy_import::due(db, Time(before), max)?;
            }
            RetentionKind::Cv => {
                due.job_ads = crate::query::practice::job_ad::due(db, Time(before))?;
                let people = among.map(|it| it.contexts.as_slice());
                due.contexts = due_contexts(db, before, max, people)?;
            }
        }
    }
    Ok(due)
}

fn due_contexts(
    db: &Connection,
    before: i64,
    max: i64,
    among: Option<&[PersonId]>,
) -> Result<Vec<PersonId>, Fault> {
    let (is_listed, ids) = listed("person", 3, among)?;
    let mut statement = db.prepare_cached(&format!(
        "SELECT person FROM context AS c WHERE updated_at <= ?1 AND {is_listed}
           AND NOT EXISTS (SELECT 1 FROM hold WHERE ended_at IS NULL AND person = c.person)
         ORDER BY person LIMIT ?2"
    ))?;
    let found = statement.query_map(params![before, max, ids], |row| row.get("person"))?;
    Ok(found.collect::<Result<_, _>>()?)
}

/// The newest receipt's sequence number; 0 if nothing was ever erased.
pub fn newest_receipt(db: &Connection) -> Result<u64, Fault> {
    let seq: Option<i64> =
        db.query_row("SELECT max(seq) FROM erasure", [], |row| row.get(0)).optional()?.flatten();
    Ok(seq.unwrap_or(0) as u64)
}

/// What an erasure deleted in the same person's other records. The receipt of each is this one,
/// combined with the record's id.
pub fn erased_with(
    db: &Connection,
    receipt: ReceiptId,
    at: Time,
) -> Result<Vec<DeletionCounts>, Fault> {
    let sql = "SELECT receipt, person, counts FROM erasure WHERE at = ?1 AND person IS NOT NULL";
    let mut statement = db.prepare_cached(sql)?;
    let mut rows = statement.query([at.0])?;

    let mut found = Vec::new();
    while let Some(row) = rows.next()? {
        let (id, person, counts): (String, PersonId, String) = row.try_into()?;
        if id == combined_receipt(receipt, person).to_string() {
            found.push(serde_json::from_str(&counts)?);
        }
    }
    Ok(found)
}

/// The receipt of a record that is erased as part of something else.
pub fn combined_receipt(receipt: ReceiptId, person: PersonId) -> ReceiptId {
    ReceiptId(Uuid::from_u128(receipt.0.as_u128() ^ person.0.as_u128()))
}

/// Receipts before a sequence number, newest first.
pub fn receipts(
    db: &Connection,
    before: Option<u64>,
    items_max: usize,
) -> Result<Vec<ErasureReceipt>, Fault> {
    let before = before.map_or(i64::MAX, |seq| i64::try_from(seq).unwrap_or(i64::MAX));
    let mut statement =
        db.prepare_cached("SELECT * FROM erasure WHERE seq < ?1 ORDER BY seq DESC LIMIT ?2")?;
    let rows = statement.query_map(params![before, items_max as i64], |row| {
        let receipt = ErasureReceipt {
            seq: row.get::<_, i64>("seq")? as u64,
            receipt: crate::query::parse(&row.get::<_, String>("receipt")?)?,
            person: row.get("person")?,
            at: time(row, "at")?,
            counts: DeletionCounts::new(),
        };
        Ok((receipt, row.get::<_, String>("counts")?))
    })?;
    let mut receipts = Vec::new();
    for row in rows {
        let (receipt, counts) = row?;
        receipts.push(ErasureReceipt { counts: serde_json::from_str(&counts)?, ..receipt });
    }
    Ok(receipts)
}

/// The people whose erasure was requested, and so reaches the backups. The receipt of a person who
/// expired is that of the sweep, combined with their id. The ids of erased class list rows follow.
pub fn erased_on_request(db: &Connection) -> Result<Vec<PersonId>, Fault> {
    Ok([requested_after(db, 0)?, erased_row::ids(db)?].concat())
}

/// The people whose erasure was requested after the receipt with this sequence number.
pub(crate) fn requested_after(db: &Connection, seq: u64) -> Result<Vec<PersonId>, Fault> {
    let sql = "SELECT receipt, person FROM erasure WHERE seq > ?1 ORDER BY seq";
    let mut statement = db.prepare_cached(sql)?;
    let mut rows = statement.query([seq.cast_signed()])?;

    let mut sweeps = BTreeSet::new();
    let mut people = Vec::new();
    while let Some(row) = rows.next()? {
        let receipt: ReceiptId = crate::query::parse(&row.get::<_, String>("receipt")?)?;
        if let Some(person) = row.get::<_, Option<PersonId>>("person")? {
            people.push((person, receipt.0.as_u128() ^ person.0.as_u128()));
        } else {
            sweeps.insert(receipt.0.as_u128());
        }
    }

    people.retain(|(_, sweep)| !sweeps.contains(sweep));
    Ok(people.into_iter().map(|(person, _)| person).collect())
}

/// The ids of all erased people, and of their class list rows.
pub fn erased(db: &Connection) -> Result<Vec<PersonId>, Fault> {
    let mut statement =
        db.prepare_cached("SELECT person FROM erasure WHERE person IS NOT NULL ORDER BY seq")?;
    let people = statement.query_map([], |row| row.get("person"))?;
    Ok([people.collect::<Result<_, _>>()?, erased_row::ids(db)?].concat())
}
