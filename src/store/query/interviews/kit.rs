//! Kits of the organisation.

use greenroom_domain::accounts::person::Role;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::kit::{Kit, essential};
use greenroom_domain::permission::{AccessRequest, Permission, may};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Params, Row, params};

use crate::query::{Fault, time};

/// The newest version of every kit.
pub fn list(db: &Connection) -> Result<Vec<Kit>, Fault> {
    let sql = "SELECT body, code, essential FROM kit AS k
               WHERE version = (SELECT max(version) FROM kit WHERE id = k.id) ORDER BY id";
    kits(db, sql, [])
}

/// The newest version of one kit.
pub fn newest(db: &Connection, id: &str) -> Result<Option<Kit>, Fault> {
    let sql = "SELECT body, code, essential FROM kit WHERE id = ?1 ORDER BY version DESC LIMIT 1";
    Ok(kits(db, sql, [id])?.pop())
}

/// One version of one kit.
pub fn version(db: &Connection, id: &str, version: u32) -> Result<Option<Kit>, Fault> {
    let sql = "SELECT body, code, essential FROM kit WHERE id = ?1 AND version = ?2";
    Ok(kits(db, sql, params![id, version])?.pop())
}

fn kits(db: &Connection, sql: &str, values: impl Params) -> Result<Vec<Kit>, Fault> {
    let mut statement = db.prepare_cached(sql)?;
    let mut kits = Vec::new();
    for row in statement.query_map(values, |row| row.try_into())? {
        let (body, code, essential): (String, Option<String>, Option<String>) = row?;
        let mut kit: Kit = serde_json::from_str(&body)?;
        kit.set_code(serde_json::from_str(code.as_deref().unwrap_or("{}"))?);
        kit.set_essential(serde_json::from_str(essential.as_deref().unwrap_or("{}"))?);
        kits.push(kit);
    }
    Ok(kits)
}

/// Which of the `points` of a practice's question are essential. `None` unless the question is from
/// a kit of the organisation. Versions published after the practice ended do not count.
pub fn essential_points(
    db: &Connection,
    practice: InterviewId,
    question: &str,
    points: &[String],
) -> Result<Option<Vec<usize>>, Fault> {
    let sql = "SELECT k.body, k.code, k.essential
               FROM interview AS i JOIN kit AS k ON k.id = i.kit_id
               WHERE i.id = ?1 AND (i.finished_at IS NULL OR k.at < i.finished_at)
               ORDER BY k.version DESC LIMIT 1";
    let Some(kit) = kits(db, sql, [practice])?.pop() else { return Ok(None) };

    let asked = kit.questions.iter().find(|one| one.text.trim() == question.trim());
    Ok(asked.map(|one| essential::indices(points, &one.essential)))
}

/// The newest version's number.
pub fn newest_version(db: &Connection, id: &str) -> Result<Option<u32>, Fault> {
    let version = db
        .prepare_cached("SELECT max(version) FROM kit WHERE id = ?1")?
        .query_row([id], |row| row.get(0))?;
    Ok(version)
}

/// How many kits there are.
pub fn count(db: &Connection) -> Result<usize, Fault> {
    let count: i64 = db.query_row("SELECT count(DISTINCT id) FROM kit", [], |row| row.get(0))?;
    Ok(count as usize)
}

/// How many kits a person created.
pub fn created_by(db: &Connection, person: PersonId) -> Result<usize, Fault> {
    let count: i64 = db
        .prepare_cached("SELECT count(*) FROM kit WHERE version = 1 AND by = ?1")?
        .query_row([person], |row| row.get(0))?;
    Ok(count as usize)
}

/// The author of a kit's first version.
pub fn creator(db: &Connection, kit: &str) -> Result<Option<PersonId>, Fault> {
    let creator = db
        .prepare_cached("SELECT by FROM kit WHERE id = ?1 ORDER BY version LIMIT 1")?
        .query_row([kit], |row| row.get("by"))
        .optional()?;
    Ok(creator)
}

/// Whether an interview or a position refers to a kit.
pub fn is_used(db: &Connection, kit: &str) -> Result<bool, Fault> {
    let used = db
        .prepare_cached(
            "SELECT EXISTS (SELECT 1 FROM interview WHERE kit_id = ?1 AND kit_id <> '')
                 OR EXISTS (SELECT 1 FROM pinned_kit WHERE sha256 IN (SELECT kit FROM position)
                            AND json_extract(body, '$.id') = ?1)",
        )?
        .query_row([kit], |row| row.get(0))?;
    if used {
        return Ok(used);
    }
    let by_round = "SELECT EXISTS (SELECT 1 FROM pinned_kit
                    WHERE sha256 IN (SELECT kit FROM round_kit) AND body ->> 'id' = ?1)";
    Ok(db.query_row(by_round, [kit], |row| row.get(0))?)
}

/// The total size of the kits that a person last edited, excluding one kit.
pub fn bytes_by(db: &Connection, person: PersonId, except: &str) -> Result<usize, Fault> {
    let bytes: i64 = db
        .prepare_cached(
            "SELECT coalesce(sum(length(CAST(body || coalesce(code, '') AS BLOB))), 0) FROM kit AS k
             WHERE by = ?1 AND id <> ?2
             AND version = (SELECT max(version) FROM kit WHERE id = k.id)",
        )?
        .query_row(params![person, except], |row| row.get(0))?;
    Ok(bytes as usize)
}

/// Whether a role may see an organisation's kit. Those who manage kits always can; others only if
/// it is a practice kit that no upcoming or running live interview uses.
pub fn is_seen_by(db: &Connection, kit: &Kit, role: Role) -> Result<bool, Fault> {
    let interviews = may(role, AccessRequest::In(Permission::ManageKits)).is_ok();
    if interviews || !kit.practice {
        return Ok(interviews);
    }
    let ahead: bool = db
        .prepare_cached(
            "SELECT EXISTS (SELECT 1 FROM interview WHERE kind = 'live' AND kit_id = ?1
             AND state IN ('scheduled', 'lobby', 'live'))",
        )?
        .query_row([&kit.id], |row| row.get(0))?;
    Ok(!ahead)
}

/// A kit draft.
#[derive(Clone, Debug)]
pub struct StoredDraft {
    /// The future kit's id.
    pub id: String,
    /// The draft as entered.
    pub kit: serde_json::Value,
    /// The last editor's name.
    pub by: String,
    /// The time of the last edit.
    pub at: Time,
}

/// All drafts by id, each with only the start of its title.
pub fn drafts(db: &Connection) -> Result<Vec<StoredDraft>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT d.id, d.at, p.display_name,
             json_object('title', substr(json_extract(d.body, '$.title'), 1, 200)) AS body
         FROM kit_draft AS d JOIN person AS p ON p.id = d.by ORDER BY d.id",
    )?;
    let mut rows = statement.query([])?;
    let mut found = Vec::new();
    while let Some(row) = rows.next()? {
        found.push(stored_draft(row)?);
    }
    Ok(found)
}

/// One complete draft.
pub fn draft(db: &Connection, id: &str) -> Result<Option<StoredDraft>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT d.id, d.at, p.display_name, d.body
         FROM kit_draft AS d JOIN person AS p ON p.id = d.by WHERE d.id = ?1",
    )?;
    let mut rows = statement.query([id])?;
    rows.next()?.map(stored_draft).transpose()
}

fn stored_draft(row: &Row<'_>) -> Result<StoredDraft, Fault> {
    Ok(StoredDraft {
        id: row.get("id")?,
        kit: serde_json::from_str(&row.get::<_, String>("body")?)?,
        by: row.get("display_name")?,
        at: time(row, "at")?,
    })
}

/// The versions of a kit, newest first, each with its time and author.
pub fn versions(db: &Connection, id: &str) -> Result<Vec<(u32, Time, Option<String>)>, Fault> {
    let found = db
        .prepare_cached(
            "SELECT k.version, k.at, p.display_name FROM kit AS k
             LEFT JOIN person AS p ON p.id = k.by
             WHERE k.id = ?1 ORDER BY k.version DESC",
        )?
        .query_map([id], |row| Ok((row.get(0)?, time(row, "at")?, row.get(2)?)))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}
