//! Erasure: deletes a person's data, or whole interviews, as `tables` declares.
//!
//! Rows about the person are deleted. In rows that others still need, the text is replaced by
//! [`ERASED_TEXT`]. Rows that hold only an id stay: the audit log, who asked a question, who wrote
//! a kit. Submitted scorecards and decisions stay too (`anonymise`).
//!
//! **Invariant:** it works on every schema version, because it also scrubs older backups
//! (`backup::directory`).

pub(crate) mod anonymise;
pub(super) mod code;
pub(in crate::apply) mod hiring;
mod names;
pub(in crate::apply) mod profiles;
pub(crate) mod redaction;
#[cfg(test)]
mod tests;

use greenroom_domain::id::PersonId;
use greenroom_domain::operations::privacy::{DeletionCounts, ERASED_TEXT};
use greenroom_domain::schema_version::{ACCESS, DELETION_DATES};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::groups::class_list;
use crate::query::operations::privacy::NOBODY;
use crate::query::uploaded_file::APPLICATION_CV;
use crate::tables::{self, Erasure, Owner, has};
use crate::{Fault, query};

/// The interviews that the person `?1` was ever in. Their words are searched by interview, because
/// an index on the speaker would slow every transcript write.
///
/// An index has a condition on `owner`. Without the `+`, SQLite would therefore compile the
/// statement again for each value.
const JOINED: &str = "SELECT id FROM interview WHERE owner = +?1
    UNION SELECT interview FROM member WHERE person = ?1
    UNION SELECT interview FROM event WHERE kind = 'member.added'
          AND json_extract(data, '$.person_id') = ?1";

/// Deletes a person and all their data; does nothing if they do not exist. Without `at`, as in a
/// backup, the removal time of an external identity is that of its latest token.
pub(crate) fn person(
    db: &Connection,
    person: PersonId,
    at: Option<Time>,
) -> Result<DeletionCounts, Fault> {
    let mut counts = DeletionCounts::new();
    let id = person.to_string();
    let exists: i64 =
        db.query_row("SELECT count(*) FROM person WHERE id = ?1", [&id], |row| row.get(0))?;
    if exists == 0 {
        // The ids that are erased from backups include those of class list rows.
        if at.is_none() {
            class_list::erasure::erase_row(db, &id, &mut counts)?;
        }
        return Ok(counts);
    }
    // On a node, `privacy` does this, because retention must leave a new list alone.
    if at.is_none() {
        crate::apply::hiring::list_imports::forget(db, person)?;
    }
    for interview in own_interviews(db, &id)? {
        interview_rows(db, &interview, &mut counts)?;
    }

    // Older nodes remove fewer names, and all nodes must agree. A backup has no peers.
    let version = query::schema_version::current(db)?;
    if at.is_none() || version >= DELETION_DATES {
        redaction::remove_name(db, person, at.is_none())?;
    }

    redact_speech(db, &id, &mut counts)?;
    if has(db, "pad")? {
        redact_runs(db, &id, &mut counts)?;
        add_count(&mut counts, "pad_edit", code::mask_all(db, person, at.is_none())?);
    }
    files(db, &id, &mut counts)?;
    profiles::whole(db, person, &mut counts)?;
    profiles::unfinished_uploads(db, &id, at.is_none())?;
    record_removed_identities(db, &id, at)?;
    unowned_imports(db, &id, &mut counts)?;
    class_list::erasure::erase(db, person, at, &mut counts)?;
    // Older nodes delete these records, and all nodes must agree. A backup has no peers.
    if has(db, "scorecard")? && (at.is_none() || version >= ACCESS) {
        anonymise::keep_records(db, &id)?;
    }
    if version < DELETION_DATES
        && has(db, "decision_email")?
        && (at.is_none() || has(db, "application_event")?)
    {
        anonymise::redact_mentions(db, person)?;
    }
    for table in tables::in_deletion_order() {
        for column in table.person_columns() {
            delete(db, table.name, column, &id, &mut counts)?;
        }
    }
    delete(db, "member", "person", &id, &mut counts)?;
    reassign_owned_rows(db, &id)?;
    hiring::of_person(db, &id)?;
    delete_idempotency_records(db, &format!("person:{id}"), &id)?;
    delete(db, "person", "id", &id, &mut counts)?;
    Ok(counts)
}

/// Deletes one interview with all its rows.
pub(crate) fn interview_rows(
    db: &Connection,
    interview: &str,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    let delete_rows = || delete_owned(db, Owner::Interview, "interview", interview, counts);
    crate::apply::groups::receipts::deleting(db, interview, delete_rows)?;
    hiring::of_interview(db, interview)?;
    delete(db, "member", "interview", interview, &mut DeletionCounts::new())?;
    // The idempotency records of all frames in this room.
    let (from, to) = (format!("room:{interview}:"), format!("room:{interview};"));
    db.prepare_cached("DELETE FROM once WHERE scope >= ?1 AND scope < ?2")?.execute([from, to])?;
    delete(db, "interview", "id", interview, counts)
}

/// Deletes a person's practice CV, as text and as a file, and their job description.
pub(crate) fn context(
    db: &Connection,
    person: PersonId,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    let id = person.to_string();
    files(db, &id, counts)?;
    delete(db, "career", "person", &id, counts)?;
    delete(db, "context", "person", &id, counts)
}

/// Interviews about this person alone: their practices, and live ones with no other candidate.
fn own_interviews(db: &Connection, person: &str) -> Result<Vec<String>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT id FROM interview WHERE owner = +?1 AND kind = 'practice'
         UNION SELECT m.interview FROM member AS m WHERE m.person = ?1 AND m.part = 'candidate'
           AND NOT EXISTS (SELECT 1 FROM member AS o WHERE o.interview = m.interview
                           AND o.person <> m.person AND o.part = 'candidate')",
    )?;
    let found = statement.query_map([person], |row| row.get(0))?;
    Ok(found.collect::<Result<_, _>>()?)
}

/// Erases the output of a person's runs in interviews that are kept.
fn redact_runs(db: &Connection, person: &str, counts: &mut DeletionCounts) -> Result<(), Fault> {
    let runs = format!(
        "UPDATE event SET data = json_set(data, '$.output', ?2)
         WHERE by = ?1 AND kind = 'code.ran' AND interview IN ({JOINED})"
    );
    add_count(counts, "event", db.prepare_cached(&runs)?.execute([person, ERASED_TEXT])?);
    Ok(())
}

/// Erases a person's transcript, chat and answers in interviews that are kept because they concern
/// others too. The reports and outlines are then rebuilt from what is left.
fn redact_speech(db: &Connection, person: &str, counts: &mut DeletionCounts) -> Result<(), Fault> {
    // A line whose speaker is uncertain may be theirs, and a candidate's dispute may repeat it.
    let uncertain = query::interviews::uncertain_lines::OF_PERSON;
    let disputes = format!("SELECT 1 FROM contest WHERE interview IN ({JOINED})");
    if has(db, "contest")? && db.prepare_cached(&disputes)?.exists([person])? {
        let passages = format!(
            "UPDATE contest SET passage = ?2 WHERE (interview, seq) IN ({uncertain}
             UNION SELECT interview, seq FROM event WHERE interview IN ({JOINED})
                   AND by = ?1 AND data ->> '$.attribution' IS NOT NULL)"
        );
        db.prepare_cached(&passages)?.execute([person, ERASED_TEXT])?;
    }

    let words = format!(
        "UPDATE event SET data = json_remove(json_set(data, '$.text', ?2), '$.words', '$.spoken')
         WHERE kind IN ('transcript.final', 'transcript.corrected', 'chat.message')
           AND (by = ?1 OR (interview, coalesce(data ->> '$.of', seq)) IN ({uncertain}))
           AND interview IN ({JOINED})"
    );
    add_count(counts, "event", db.prepare_cached(&words)?.execute([person, ERASED_TEXT])?);
    let answered = "UPDATE event
         SET data = json_set(data, '$.text', ?2, '$.analysis', json('null'))
         WHERE kind = 'answer.analysed' AND (interview, seq) IN
               (SELECT interview, seq FROM answer WHERE person = ?1)";
    add_count(counts, "event", db.prepare_cached(answered)?.execute([person, ERASED_TEXT])?);
    db.prepare_cached(
        "DELETE FROM report WHERE interview IN (SELECT interview FROM answer WHERE person = ?1)",
    )?
    .execute([person])?;
    if has(db, "outline")? {
        let outlines = format!("DELETE FROM outline WHERE interview IN ({JOINED})");
        db.prepare_cached(&outlines)?.execute([person])?;
    }
    if has(db, "content_check")? {
        let checks =
            "DELETE FROM content_check WHERE answer IN (SELECT id FROM answer WHERE person = ?1)";
        db.prepare_cached(checks)?.execute([person])?;
    }
    // Keep the fact that there was an answer, but not its author.
    let answers = "UPDATE answer SET person = ?3, text = ?2, words = NULL, duration_ms = NULL,
                   analysis = NULL WHERE person = ?1";
    ensure_placeholder_person(db)?;
    add_count(
        counts,
        "answer",
        db.prepare_cached(answers)?.execute([person, ERASED_TEXT, NOBODY])?,
    );
    Ok(())
}

/// Deletes unowned imported records whose only hint points to this person.
fn unowned_imports(
    db: &Connection,
    person: &str,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    if !has(db, "imported_person")? {
        return Ok(());
    }
    let unowned = "DELETE FROM imported WHERE person IS NULL
                   AND hint IN (SELECT subject FROM imported_person WHERE person = ?1)";
    add_count(counts, "imported", db.prepare_cached(unowned)?.execute([person])?);
    Ok(())
}

/// Deletes a person's own files and unfinished upload. The CV for applications is not among them.
pub(in crate::apply) fn files(
    db: &Connection,
    person: &str,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    if !has(db, "file")? {
        return Ok(());
    }
    db.prepare_cached(
        "DELETE FROM file_part WHERE file IN (SELECT id FROM file WHERE owner = ?1 AND purpose <> ?2
         UNION SELECT file FROM upload WHERE owner = ?1)",
    )?
    .execute([person, APPLICATION_CV])?;
    delete(db, "upload", "owner", person, &mut DeletionCounts::new())?;
    let files = "DELETE FROM file WHERE owner = ?1 AND purpose <> ?2";
    add_count(counts, "file", db.prepare_cached(files)?.execute([person, APPLICATION_CV])?);
    Ok(())
}

/// Reassigns what the organisation keeps to another owner, or to the placeholder.
fn reassign_owned_rows(db: &Connection, person: &str) -> Result<(), Fault> {
    ensure_placeholder_person(db)?;
    let successor = "SELECT m.person FROM member AS m WHERE m.interview = interview.id
                AND m.part = 'interviewer' ORDER BY m.person LIMIT 1";
    let sql = format!("UPDATE interview SET owner = coalesce(({successor}), ?2) WHERE owner = +?1");
    db.prepare_cached(&sql)?.execute([person, NOBODY])?;
    for table in tables::all() {
        for erasure in table.erasure {
            let (column, successor) = match erasure {
                Erasure::Reassign(column) => (column, Some(NOBODY)),
                Erasure::Clear(column) => (column, None),
                _ => continue,
            };
            if has(db, table.name)? {
                let sql = format!("UPDATE {} SET {column} = ?2 WHERE {column} = ?1", table.name);
                db.prepare_cached(&sql)?.execute(params![person, successor])?;
            }
        }
    }
    if has(db, "decision")? {
        // Only below `ACCESS` are any left: the outcome stays, without its reason.
        let decided = "UPDATE decision SET by = ?2, reason = ?3,
                       anyway = CASE WHEN anyway IS NOT NULL THEN ?3 END WHERE by = ?1";
        db.prepare_cached(decided)?.execute([person, NOBODY, ERASED_TEXT])?;
    }
    Ok(())
}

/// Creates the placeholder row for foreign keys that cannot be null. It is not an account: it
/// cannot sign in, and no list shows it.
pub(in crate::apply) fn ensure_placeholder_person(db: &Connection) -> Result<(), Fault> {
    let (key, same_id) = query::accounts::person::legacy_key(db)?;
    db.prepare_cached(&format!(
        "INSERT OR IGNORE INTO person (id, email, display_name, role, disabled, created_at{key})
         VALUES (?1, 'nobody@erased.invalid', 'Erased person', 'observer', 1, 0{same_id})"
    ))?
    .execute([NOBODY])?;
    Ok(())
}

/// Records the removal, so that external tokens issued before it cannot recreate the account.
fn record_removed_identities(db: &Connection, person: &str, at: Option<Time>) -> Result<(), Fault> {
    if !has(db, "removed_identity")? {
        return Ok(());
    }
    let mut statement = db.prepare_cached(
        "SELECT issuer, subject, coalesce(?2, said_at) FROM outside_identity WHERE person = ?1",
    )?;
    let found = statement.query_map(params![person, at.map(|at| at.0)], |row| {
        let (issuer, subject): (String, String) = (row.get(0)?, row.get(1)?);
        Ok((query::accounts::access_policy::trace(&issuer, &subject), row.get::<_, i64>(2)?))
    })?;
    for identity in found.collect::<Result<Vec<_>, _>>()? {
        db.prepare_cached(
            "INSERT INTO removed_identity (sha256, removed_at) VALUES (?1, ?2)
             ON CONFLICT (sha256) DO UPDATE SET removed_at = max(removed_at, excluded.removed_at)",
        )?
        .execute(identity)?;
    }
    Ok(())
}

/// Deletes the idempotency records of this person's requests, and of other requests that created or
/// changed the account, because they hold its name and email address.
fn delete_idempotency_records(db: &Connection, scope: &str, person: &str) -> Result<(), Fault> {
    db.prepare_cached("DELETE FROM once WHERE scope = ?1")?.execute([scope])?;
    db.prepare_cached("DELETE FROM once WHERE expires_at IS NOT NULL AND instr(outcome, ?1) > 0")?
        .execute([person])?;
    Ok(())
}

/// Deletes from every table that declares this owner.
fn delete_owned(
    db: &Connection,
    owner: Owner,
    column: &str,
    id: &str,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    let mut owned = tables::in_deletion_order().into_iter().filter(|it| it.owners.contains(&owner));
    owned.try_for_each(|table| delete(db, table.name, column, id, counts))
}

fn delete(
    db: &Connection,
    table: &str,
    column: &str,
    id: &str,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    if has(db, table)? {
        super::outbox::lifecycle::before_deleting(db, table, (&format!("{column} = ?1"), id))?;
        let sql = format!("DELETE FROM {table} WHERE {column} = ?1");
        add_count(counts, table, db.prepare_cached(&sql)?.execute(params![id])?);
    }
    Ok(())
}

fn add_count(counts: &mut DeletionCounts, what: &str, rows: usize) {
    if rows > 0 {
        *counts.entry(what.to_owned()).or_default() += rows as u64;
    }
}
