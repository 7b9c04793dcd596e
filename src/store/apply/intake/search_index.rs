//! Adds the terms of new and changed applications to the search index. Triggers remove old terms.

use std::collections::BTreeSet;

use rusqlite::{Connection, params};

use crate::Fault;
use crate::query::intake::search;
use crate::query::intake::terms::{self, BLOCK_ENTRIES, Field, SEGMENT_ENTRIES};

/// What one command indexes: fifty CVs or 2,500 names. The rest of an upgrade's work is left to
/// later commands, because no other write is applied meanwhile.
const TERMS_PER_COMMAND: usize = 20_000;

/// Indexes the entries whose terms a trigger has cleared.
pub(super) fn refresh(db: &Connection) -> Result<(), Fault> {
    let mut indexed = 0;
    while indexed < TERMS_PER_COMMAND
        && let Some(entry) = search::next_unindexed(db)?
    {
        let terms = terms_of(db, entry)?;
        indexed += terms.len();
        let terms = serde_json::to_string(&terms)?;
        db.prepare_cached("UPDATE search_entry SET terms = ?2 WHERE id = ?1")?
            .execute(params![entry, terms])?;
        let bit = 1_i64 << (entry % BLOCK_ENTRIES);
        db.prepare_cached(
            "INSERT INTO search_term SELECT ?1, value, ?2, ?3 FROM json_each(?4) WHERE true
             ON CONFLICT DO UPDATE SET bits = bits | excluded.bits",
        )?
        .execute(params![entry / SEGMENT_ENTRIES, entry / BLOCK_ENTRIES, bit, terms])?;
    }
    Ok(())
}

fn terms_of(db: &Connection, entry: i64) -> Result<BTreeSet<String>, Fault> {
    let (position, name, cv): (String, String, String) = db
        .prepare_cached(
            "SELECT e.position, coalesce(p.display_name || ' ' || p.email, ''), coalesce(c.text, '')
             FROM search_entry AS e LEFT JOIN person AS p ON p.id = e.person
             LEFT JOIN candidate_cv AS c ON c.person = e.person AND c.scope = e.position
             WHERE e.id = ?1",
        )?
        .query_row([entry], |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?)))?;
    let mut all = BTreeSet::from([Field::Position.term(&position)]);
    for (field, text) in [(Field::Name, name), (Field::Cv, cv)] {
        all.extend(terms::indexed_words(&text).iter().map(|word| field.term(word)));
    }
    Ok(all)
}
