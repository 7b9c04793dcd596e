//! The entity tags of the records that can be updated. Kits have theirs in `kit_tag`.
//!
//! **Invariant:** a tag is a hash of stored values only, so that all nodes agree on it. The log
//! holds tags, so a change to what they cover needs a new schema version.

mod sources;

use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::revision::{RecordKey, RecordKind, TaggedRecord};
use rusqlite::types::ValueRef;
use rusqlite::{Connection, Row};
use serde_json::{Value, json};

use super::accounts::person;
use super::hiring::staffing::vacancies::has_declined;
use super::hiring::{appointment, candidate_profile, position, position_access};
use super::interviews::kit_tag;
use super::{Fault, schema_version};
use crate::tables::candidate_details;

/// A record's entity tag, without quotes. `None` if a position, appointment or candidate does not
/// exist. Other records have a tag before their first save too.
pub fn tag(db: &Connection, record: &TaggedRecord) -> Result<Option<String>, Fault> {
    let content = match *record {
        TaggedRecord::Position(id) => position_content(db, id)?,
        TaggedRecord::Appointment(id) => appointment_content(db, id)?,
        TaggedRecord::Candidate(id, scope) => candidate_content(db, id, scope)?,
        TaggedRecord::Keyed(ref key) => Some(keyed_content(db, key)?),
    };
    Ok(content.map(|content| kit_tag::of_content(&content.to_string())))
}

/// Why a record may not be saved, if it has none of these tags.
pub fn check(
    db: &Connection,
    record: &TaggedRecord,
    if_match: &[String],
) -> Result<Option<Refusal>, Fault> {
    let is_named = |current: String| if_match.iter().any(|tag| tag == "*" || *tag == current);
    if tag(db, record)?.is_some_and(is_named) {
        return Ok(None);
    }
    let what = match record {
        TaggedRecord::Position(_) => "position",
        TaggedRecord::Appointment(_) => "appointment",
        TaggedRecord::Candidate(..) => "candidate's record",
        TaggedRecord::Keyed(_) => "record",
    };
    let detail = format!(
        "this {what} has changed since you loaded it, so nothing was saved; load it again and \
         reapply your changes"
    );
    Ok(Some(Refusal::new(RefusalCode::PreconditionFailed, detail)))
}

fn keyed_content(db: &Connection, key: &RecordKey) -> Result<Value, Fault> {
    // With a secret in the hash, a tag cannot confirm a guess, for example of a stored password.
    let mut content = vec![json!(rows(db, "SELECT hex(link_key) FROM cluster", key)?)];

    let version = schema_version::current(db)?;
    for (_, since, sql) in sources::SOURCES.iter().filter(|(kind, ..)| *kind == key.kind) {
        if version >= *since {
            content.push(json!(rows(db, sql, key)?));
        }
    }

    if key.kind == RecordKind::Attendance
        && let Some(person) = key.caller
        && let Some(interview) = key.path.first().and_then(|id| id.parse().ok())
    {
        content.push(json!(has_declined(db, interview, person)?));
    }

    Ok(Value::Array(content))
}

/// A query's rows as JSON. They are sorted, so that the query plan does not matter.
fn rows(db: &Connection, sql: &str, key: &RecordKey) -> Result<Vec<String>, Fault> {
    let mut statement = db.prepare_cached(sql)?;
    let caller = key.caller.map(|id| id.to_string());
    let parameters =
        [(":caller", caller.as_ref()), (":id", key.path.first()), (":part", key.path.get(1))];
    for (name, value) in parameters {
        if let Some(index) = statement.parameter_index(name)? {
            statement.raw_bind_parameter(index, value)?;
        }
    }

    let columns = statement.column_count();
    let rows = statement.raw_query().mapped(|row| row_json(row, columns));
    let mut rows = rows.collect::<Result<Vec<_>, _>>()?;
    rows.sort_unstable();
    Ok(rows)
}

fn row_json(row: &Row<'_>, columns: usize) -> rusqlite::Result<String> {
    let mut values = Vec::new();
    for column in 0..columns {
        values.push(match row.get_ref(column)? {
            ValueRef::Null => Value::Null,
            ValueRef::Integer(number) => json!(number),
            ValueRef::Real(number) => json!(number),
            ValueRef::Text(text) => json!(String::from_utf8_lossy(text)),
            ValueRef::Blob(bytes) => json!(bytes),
        });
    }
    Ok(Value::Array(values).to_string())
}

fn position_content(db: &Connection, id: PositionId) -> Result<Option<Value>, Fault> {
    let key = id.to_string();
    let mut plan = texts(db, "SELECT body || coalesce(kit, '') FROM position WHERE id = ?1", &key)?;
    if plan.is_empty() {
        return Ok(None);
    }
    let kits = "SELECT round || kit FROM round_kit WHERE position = ?1 ORDER BY round";
    plan.extend(texts(db, kits, &key)?);
    plan.extend(super::interviews::spoken_language::of_position(db, id)?);
    plan.extend(appointment::format::json(db, id)?);
    plan.extend(super::language::position_code(db, id)?.map(|code| format!("language:{code}")));
    let access = position_access::settings(db, id)?;
    let description = position::description(db, id)?;
    Ok(Some(json!([plan, description, access.restricted, access.team, access.deciders_only])))
}

fn appointment_content(db: &Connection, id: InterviewId) -> Result<Option<Value>, Fault> {
    let Some(stored) = appointment::of(db, id)? else { return Ok(None) };
    let key = id.to_string();
    let panel =
        "SELECT person FROM member WHERE interview = ?1 AND part = 'interviewer' ORDER BY 1";
    let panel = texts(db, panel, &key)?;
    let lead = texts(db, "SELECT owner FROM interview WHERE id = ?1", &key)?;
    let slot = stored.appointment;
    Ok(Some(json!([slot.starts_at.0, slot.minutes, slot.time_zone, slot.place, panel, lead])))
}

fn candidate_content(
    db: &Connection,
    id: PersonId,
    scope: ProfileScope,
) -> Result<Option<Value>, Fault> {
    let Some(account) = person::by_id(db, id)? else { return Ok(None) };
    let details = candidate_profile::details_in(db, id, Some(scope))?;
    let other: Vec<_> = details.other.iter().map(|field| [&field.label, &field.value]).collect();
    let (_, lines) = candidate_details::lines(details.clone(), schema_version::current(db)?);
    Ok(Some(json!([account.display_name, account.email, lines, details.links, other])))
}

fn texts(db: &Connection, sql: &str, key: &str) -> Result<Vec<String>, Fault> {
    let mut statement = db.prepare_cached(sql)?;
    let rows = statement.query_map([key], |row| row.get(0))?;
    Ok(rows.collect::<Result<_, _>>()?)
}
