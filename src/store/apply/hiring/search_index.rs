//! Adds the terms of new and changed applications to the search index. Triggers remove old terms.

use std::collections::BTreeSet;

use greenroom_domain::accounts::person::Person;
use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::limit::CV_BYTES_MAX;
use greenroom_domain::schema_version::PLAN_CHANGES;
use greenroom_domain::text_coverage::TextCoverage;
use rusqlite::{Connection, params};

use crate::Fault;
use crate::apply::ApplyResult;
use crate::query::hiring::intake::terms::{
    self, BLOCK_ENTRIES, Field, SEGMENT_ENTRIES, TERMS_PER_COMMAND,
};
use crate::query::hiring::intake::{self, infix, search};
use crate::query::hiring::{documents, screening};
use crate::query::schema_version;

/// The text that counts as one term of a command's work, so that the longest CV uses all of it.
const BYTES_PER_TERM: usize = CV_BYTES_MAX / TERMS_PER_COMMAND;

const ADD_TERMS: &str =
    "INSERT INTO search_term SELECT ?1, value, ?2, ?3 FROM json_each(?4) WHERE true
     ON CONFLICT DO UPDATE SET bits = bits | excluded.bits";

const REMOVE_TERMS: [&str; 2] = [
    "DELETE FROM search_term WHERE segment = ?1 AND block = ?2 AND bits = ?3
     AND term IN (SELECT value FROM json_each(?4))",
    "UPDATE search_term SET bits = bits & ~?3 WHERE segment = ?1 AND block = ?2
     AND term IN (SELECT value FROM json_each(?4))",
];

/// An indexed application, while its candidate's name or email address changes.
struct Entry {
    id: i64,
    position: String,
    old_name_terms: Vec<String>,
    terms: BTreeSet<String>,
}

/// Runs `update`, which stores this person's name and address, and replaces only their terms. The
/// trigger on `person` would have all the person's CVs indexed again, even if nothing changed.
///
/// **Invariant:** the rows equal those that the trigger and [`refresh`] give, as on older nodes.
/// Work that those would spread over several commands is therefore left to them.
pub(in crate::apply) fn keeping_cv_terms(
    db: &Connection,
    person: &Person,
    update: impl FnOnce() -> rusqlite::Result<usize>,
) -> ApplyResult<()> {
    let name = format!("{} {}", person.display_name, person.email.as_str());
    let name_terms = field_terms(Field::Name, &name);
    let person = person.id.to_string();
    let entries = renamed_entries(db, &person, &name_terms)?.unwrap_or_default();
    // Updating an entry fires the trigger that removes all its terms. Replacing it does not.
    for entry in &entries {
        db.prepare_cached("DELETE FROM search_entry WHERE id = ?1")?.execute([entry.id])?;
    }
    update()?;
    for Entry { id, position, old_name_terms, terms } in entries {
        db.prepare_cached("INSERT INTO search_entry VALUES (?1, ?2, ?3, ?4)")?.execute(params![
            id,
            person,
            position,
            serde_json::to_string(&terms)?
        ])?;
        for sql in REMOVE_TERMS {
            change_terms(db, sql, id, &serde_json::to_string(&old_name_terms)?)?;
        }
        change_terms(db, ADD_TERMS, id, &serde_json::to_string(&name_terms)?)?;
    }
    Ok(())
}

/// Indexes the entries whose terms a trigger has cleared.
pub(super) fn refresh(db: &Connection) -> Result<(), Fault> {
    let mut indexed = 0;
    while indexed < TERMS_PER_COMMAND
        && let Some(entry) = search::next_unindexed(db)?
    {
        let (terms, cv_bytes) = terms_of(db, entry)?;
        // Older nodes count only distinct terms, of which a long text may have few.
        let counts_text = schema_version::current(db)? >= PLAN_CHANGES;
        indexed += terms.len().max(if counts_text { cv_bytes / BYTES_PER_TERM } else { 0 });
        if documents::known(db)? {
            indexed += add_infixes(db, entry / SEGMENT_ENTRIES, &terms)?;
        }

        let terms = serde_json::to_string(&terms)?;
        db.prepare_cached("UPDATE search_entry SET terms = ?2 WHERE id = ?1")?
            .execute(params![entry, terms])?;
        change_terms(db, ADD_TERMS, entry, &terms)?;
    }
    Ok(())
}

/// Lists the terms that are new to a segment in `search_infix`, and returns the number of rows.
fn add_infixes(db: &Connection, segment: i64, terms: &BTreeSet<String>) -> Result<usize, Fault> {
    let mut known =
        db.prepare_cached("SELECT 1 FROM search_term WHERE segment = ?1 AND term = ?2")?;
    let mut insert = db.prepare_cached("INSERT OR IGNORE INTO search_infix VALUES (?1, ?2, ?3)")?;

    let mut rows = 0;
    for term in terms {
        let mut grams = infix::grams(term).peekable();
        if grams.peek().is_some() && !known.exists(params![segment, term])? {
            for gram in grams {
                rows += insert.execute(params![segment, gram, term])?;
            }
        }
    }
    Ok(rows)
}

/// A person's entries with new name terms, if one [`refresh`] would index these and no others.
fn renamed_entries(
    db: &Connection,
    person: &str,
    name_terms: &BTreeSet<String>,
) -> Result<Option<Vec<Entry>>, Fault> {
    if !intake::known(db)? || !search::is_complete(db)? {
        return Ok(None);
    }
    let mut statement = db.prepare_cached(
        "SELECT id, position, terms FROM search_entry WHERE person = ?1 ORDER BY id",
    )?;
    let mut rows = statement.query([person])?;
    let name_prefix = Field::Name.term("");
    let mut entries = Vec::new();
    let mut indexed = 0;
    while let Some(row) = rows.next()? {
        if indexed >= TERMS_PER_COMMAND {
            return Ok(None);
        }
        let stored: Vec<String> = serde_json::from_str(&row.get::<_, String>(2)?)?;
        let (old_name_terms, kept): (Vec<_>, Vec<_>) =
            stored.into_iter().partition(|term| term.starts_with(&name_prefix));
        let terms: BTreeSet<_> = kept.into_iter().chain(name_terms.iter().cloned()).collect();
        indexed += terms.len();
        entries.push(Entry { id: row.get(0)?, position: row.get(1)?, old_name_terms, terms });
    }
    Ok(Some(entries))
}

/// Runs a statement on an entry's bit, for a JSON array of terms.
fn change_terms(db: &Connection, sql: &str, entry: i64, terms: &str) -> Result<(), Fault> {
    let bit = 1_i64 << (entry % BLOCK_ENTRIES);
    let key = params![entry / SEGMENT_ENTRIES, entry / BLOCK_ENTRIES, bit, terms];
    db.prepare_cached(sql)?.execute(key)?;
    Ok(())
}

fn field_terms(field: Field, text: &str) -> BTreeSet<String> {
    // Inserting drops each repeated word at once; collecting would sort them all first.
    let mut distinct = BTreeSet::new();
    distinct.extend(terms::indexed_words(text).iter().map(|word| field.term(word)));
    distinct
}

/// An entry's terms, and the size of its text.
fn terms_of(db: &Connection, entry: i64) -> Result<(BTreeSet<String>, usize), Fault> {
    let (position, name, mut cv): (String, String, String) = db
        .prepare_cached(
            "SELECT e.position, coalesce(p.display_name || ' ' || p.email, ''), coalesce(c.text, '')
             FROM search_entry AS e LEFT JOIN person AS p ON p.id = e.person
             LEFT JOIN candidate_cv AS c ON c.person = e.person AND c.scope = e.position
             WHERE e.id = ?1",
        )?
        .query_row([entry], |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?)))?;
    let mut all = BTreeSet::from([Field::Position.term(&position)]);

    // Older nodes index only the CV's plain words, and all nodes must store the same rows.
    let has_documents = documents::known(db)?;
    if has_documents {
        let (text, is_whole) = documents_of(db, entry)?;
        cv = text;
        all.extend((!is_whole).then(|| terms::UNSEARCHABLE.to_owned()));
    }
    if screening::known(db)? {
        cv += &answers_of(db, entry)?;
    }
    if has_documents {
        all.extend(terms::rejoined_lines(&cv).flat_map(|line| terms::words(&line)));
        all.extend(terms::has_dot_net(&cv).then(|| terms::DOT_NET.to_owned()));
    }

    let cv_bytes = cv.len();
    for (field, text) in [(Field::Name, name), (Field::Cv, cv)] {
        all.extend(field_terms(field, &text));
    }
    Ok((all, cv_bytes))
}

/// The text of an entry's documents, and whether it has all their words. Together they get the
/// room of one CV, which bounds a command's work.
fn documents_of(db: &Connection, entry: i64) -> Result<(String, bool), Fault> {
    let (person, position) = db
        .prepare_cached("SELECT person, position FROM search_entry WHERE id = ?1")?
        .query_row([entry], |row| Ok((row.get(0)?, row.get(1)?)))?;
    let all = documents::all_in(db, person, ProfileScope::Position(position))?;

    let mut text = all.iter().map(|one| one.text.as_str()).collect::<Vec<_>>().join("\n\n");
    let has_gaps = all.iter().any(|one| {
        one.text.is_empty() || one.coverage.as_ref().is_some_and(TextCoverage::is_partial)
    });
    let is_whole = !has_gaps && text.len() <= CV_BYTES_MAX;
    text.truncate(text.floor_char_boundary(CV_BYTES_MAX));
    Ok((text, is_whole))
}

/// The answers on an entry's newest form, each on a new line.
fn answers_of(db: &Connection, entry: i64) -> Result<String, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT coalesce(group_concat(char(10) || (value ->> 'answer'), ''), '') FROM json_each((
             SELECT body FROM search_entry CROSS JOIN application_form USING (person, position)
             WHERE search_entry.id = ?1 ORDER BY number DESC LIMIT 1))",
    )?;
    Ok(statement.query_row([entry], |row| row.get(0))?)
}
