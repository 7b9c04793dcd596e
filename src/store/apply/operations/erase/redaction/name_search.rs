//! Searches all texts for a colleague's name outside the log, so that other writes need not wait.
//!
//! One command begins the search, and from then on triggers note the subject of every text that is
//! written. A reader then finds the subjects whose texts have the name. The erasure, which is still
//! one command, reads only the texts about both sets.
//!
//! **Invariant:** a search changes no text, and never the result of the erasure. Without a finished
//! one, for example after a change of the name, the erasure reads every text itself.

use std::collections::BTreeSet;

use greenroom_domain::id::{PersonId, ReceiptId};
use greenroom_domain::schema_version::NAME_SEARCHES;
use greenroom_domain::search::fold;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use super::{Redaction, places, primary_key};
use crate::Fault;
use crate::query::accounts::person;
use crate::query::schema_version;
use crate::tables::About;

/// After this time, the request that began a search has certainly ended.
const ABANDONED_MS: i64 = 5 * 60 * 1_000;

/// Whether erasing this person would read every text, and a search can spare it that.
pub fn is_needed(db: &Connection, id: PersonId) -> Result<bool, Fault> {
    Ok(is_known(db)?
        && person::by_id(db, id)?.is_some()
        && Redaction::new(db, id)?.identity.is_staff)
}

/// The ids of the subjects whose texts may name a person, and of the people with a similar name.
/// It reads every text, so call it on a reader, after the command that begins the search.
pub fn subjects(db: &Connection, id: PersonId) -> Result<Vec<String>, Fault> {
    let Some(account) = person::by_id(db, id)? else { return Ok(Vec::new()) };
    let mut redaction = Redaction::new(db, id)?;
    // The person may be a coach again by the time of the erasure.
    redaction.identity.is_staff = true;
    let names = redaction.names(Some(account));

    let mut subjects = BTreeSet::new();
    for name in &names {
        redaction.identity.name.clone_from(name);
        for place in places().iter().filter(|place| !matches!(place.about, About::Chat)) {
            let found = redaction.search(place, &primary_key(db, place.table)?)?;
            subjects.extend(found.into_iter().map(|text| text.subject));
        }
    }

    let names: Vec<String> = names.iter().map(|name| fold(name)).collect();
    let mut statement = db.prepare_cached("SELECT id, display_name FROM person")?;
    let mut rows = statement.query([])?;
    while let Some(row) = rows.next()? {
        let other = fold(&row.get::<_, String>("display_name")?);
        if names.iter().any(|name| other.contains(name.as_str())) {
            subjects.insert(row.get::<_, String>("id")?);
        }
    }
    Ok(subjects.into_iter().collect())
}

pub(in crate::apply) fn begin(
    db: &Connection,
    at: Time,
    id: PersonId,
    receipt: ReceiptId,
) -> Result<(), Fault> {
    let sql = "INSERT OR IGNORE INTO name_search (receipt, person, at) VALUES (?1, ?2, ?3)";
    db.prepare_cached(sql)?.execute(params![receipt.to_string(), id, at.0])?;
    Ok(())
}

/// Does nothing if the search is gone.
pub(in crate::apply) fn end(
    db: &Connection,
    receipt: ReceiptId,
    subjects: &[String],
) -> Result<(), Fault> {
    let receipt = receipt.to_string();
    db.prepare_cached(
        "INSERT OR IGNORE INTO name_search_subject
         SELECT s.receipt, j.value FROM name_search AS s, json_each(?2) AS j WHERE s.receipt = ?1",
    )?
    .execute(params![receipt, serde_json::to_string(subjects)?])?;
    db.prepare_cached("UPDATE name_search SET done = 1 WHERE receipt = ?1")?.execute([receipt])?;
    Ok(())
}

/// Deletes the searches of requests that failed.
pub(in crate::apply) fn delete_abandoned(db: &Connection, now: Time) -> Result<(), Fault> {
    if crate::tables::has(db, "name_search")? {
        let sql = "DELETE FROM name_search WHERE at < ?1";
        db.prepare_cached(sql)?.execute([now.0 - ABANDONED_MS])?;
    }
    Ok(())
}

/// Deletes the searches for a person, and returns the subjects of a finished one as a JSON array.
pub(super) fn take(db: &Connection, id: PersonId) -> Result<Option<String>, Fault> {
    if !is_known(db)? {
        return Ok(None);
    }

    let sql = "SELECT (SELECT json_group_array(subject) FROM name_search_subject
                       WHERE receipt = s.receipt)
               FROM name_search AS s WHERE person = ?1 AND done ORDER BY receipt";
    let subjects = db.prepare_cached(sql)?.query_row([id], |row| row.get(0)).optional()?;
    db.prepare_cached("DELETE FROM name_search WHERE person = ?1")?.execute([id])?;
    Ok(subjects)
}

fn is_known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= NAME_SEARCHES)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema;

    const MONA: &str = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a01";

    fn opened() -> Connection {
        let mut db = Connection::open_in_memory().unwrap();
        schema::migrate(&mut db, schema::STATE).unwrap();
        db
    }

    fn add_person(db: &Connection, id: &str, name: &str, role: &str) {
        let sql = "INSERT INTO person (id, legacy_key, email, display_name, role, created_at)
                   VALUES (?1, ?1, ?1 || '@example.org', ?2, ?3, 0)";
        db.execute(sql, [id, name, role]).unwrap();
    }

    /// Erases the name after a search, during which `meanwhile` runs. Returns the comments.
    fn comments_after(meanwhile: &str) -> Vec<String> {
        let db = opened();
        add_person(&db, MONA, "Mona Marsh", "manager");
        for (id, text) in [("a", "Ask Mona Marsh."), ("b", "Calm."), ("c", "Ask Mona Reed.")] {
            add_person(&db, id, "Noor", "candidate");
            let sql = "INSERT INTO candidate_comment (id, person, by, at, text)
                       VALUES (?1, ?1, ?1, 0, ?2)";
            db.execute(sql, [id, text]).unwrap();
        }
        let mona = MONA.parse().unwrap();
        let receipt = ReceiptId(uuid::Uuid::max());

        begin(&db, Time(0), mona, receipt).unwrap();
        let found = subjects(&db, mona).unwrap();
        assert_eq!(found, [MONA, "a"]);
        db.execute_batch(meanwhile).unwrap();
        end(&db, receipt, &found).unwrap();
        super::super::remove_name(&db, mona, false).unwrap();

        assert!(!db.prepare("SELECT 1 FROM name_search_subject").unwrap().exists([]).unwrap());
        let mut texts = db.prepare("SELECT text FROM candidate_comment ORDER BY id").unwrap();
        texts.query_map([], |row| row.get(0)).unwrap().map(Result::unwrap).collect()
    }

    #[test]
    fn a_text_that_changes_during_the_search_loses_the_name() {
        let edit = "UPDATE candidate_comment SET text = 'Mona Marsh agrees.' WHERE id = 'b'";
        assert_eq!(comments_after(edit), ["Ask [erased].", "[erased] agrees.", "Ask Mona Reed."]);
    }

    #[test]
    fn a_name_that_changes_during_the_search_is_searched_again() {
        let rename = "UPDATE person SET display_name = 'Mona Reed' WHERE role = 'manager'";
        assert_eq!(comments_after(rename), ["Ask Mona Marsh.", "Calm.", "Ask [erased]."]);
    }

    #[test]
    fn a_namesake_who_appears_during_the_search_keeps_their_name() {
        let rename = "UPDATE person SET display_name = 'Mona Marsh', role = 'admin' WHERE id = 'b'";
        assert_eq!(comments_after(rename)[0], "Ask Mona Marsh.");
    }

    #[test]
    fn every_redacted_column_has_its_triggers() {
        let db = opened();
        for place in places().iter().filter(|place| !matches!(place.about, About::Chat)) {
            let trigger = |event: &str| -> String {
                let name = format!("name_search_{}_{event}", place.table);
                let sql = "SELECT sql FROM sqlite_schema WHERE name = ?1";
                db.query_row(sql, [&name], |row| row.get(0)).expect(&name)
            };
            let noted = format!("SELECT receipt, new.{} ", place.subject());
            let changed = trigger("changed");
            assert!(trigger("added").contains(&noted) && changed.contains(&noted), "{changed}");

            let (_, columns) = changed.split_once(" ON ").unwrap().0.split_once(" OF ").unwrap();
            let columns: Vec<&str> = columns.split(", ").chain(["id"]).collect();
            assert!(columns.contains(&place.column), "{changed}");
            assert!(columns.contains(&place.subject()), "{changed}");
        }
    }
}
