//! Narrows a search for people to those whose names, addresses or phone numbers can match.

use std::collections::BTreeMap;

use greenroom_domain::schema_version::PERSON_INDEX;
use greenroom_domain::search::SearchQuery;
use rusqlite::Connection;

use crate::query::{Fault, schema_version};

/// The entries in one row of `person_key`, which has a bit for each.
pub(crate) const BLOCK_ENTRIES: i64 = 64;

/// A set of entries: the bits of each block.
type Entries = BTreeMap<i64, i64>;

/// The people who can match a query. The caller still compares each, and decides who is visible.
pub(in crate::query) struct Shortlist {
    /// Their entries as a JSON array. `None` stands for everybody.
    pub(in crate::query) entries: Option<String>,
}

impl Shortlist {
    /// It includes everyone who has yet to be indexed.
    pub(in crate::query) fn of(db: &Connection, query: &SearchQuery) -> Result<Shortlist, Fault> {
        let words = query.word_keys();
        if words.is_empty() || schema_version::current(db)? < PERSON_INDEX {
            return Ok(Shortlist { entries: None });
        }

        let mut found = in_all(words.iter().map(|spellings| with_any(db, spellings)))?;
        for key in query.phone_keys() {
            add(&mut found, with_key(db, &key)?);
        }

        let mut entries = db
            .prepare_cached("SELECT id FROM person_entry WHERE keys IS NULL")?
            .query_map([], |row| row.get(0))?
            .collect::<Result<Vec<i64>, _>>()?;
        for (block, bits) in found {
            let set = (0..BLOCK_ENTRIES).filter(|bit| (bits >> *bit) & 1 == 1);
            entries.extend(set.map(|bit| block * BLOCK_ENTRIES + bit));
        }
        Ok(Shortlist { entries: Some(serde_json::to_string(&entries)?) })
    }

    /// A condition on a row of `person`. Bind `entries` to the parameter with this number.
    pub(in crate::query) fn condition(&self, parameter: usize) -> String {
        if self.entries.is_none() {
            return format!("?{parameter} IS NULL");
        }
        format!(
            "id IN (SELECT e.person FROM json_each(?{parameter}) AS j
                    CROSS JOIN person_entry AS e ON e.id = j.value)"
        )
    }
}

/// Whether somebody has yet to be indexed.
pub fn has_backlog(db: &Connection) -> Result<bool, Fault> {
    Ok(db.prepare_cached("SELECT 1 FROM person_entry WHERE keys IS NULL")?.exists([])?)
}

/// The entries that have all keys of some spelling.
fn with_any(db: &Connection, spellings: &[Vec<String>]) -> Result<Entries, Fault> {
    let mut found = Entries::new();
    for keys in spellings {
        add(&mut found, in_all(keys.iter().map(|key| with_key(db, key)))?);
    }
    Ok(found)
}

/// The entries that have a key with this start.
fn with_key(db: &Connection, start: &str) -> Result<Entries, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT block, bits FROM person_key
         WHERE key BETWEEN ?1 AND ?1 || char(1114111, 1114111)",
    )?;
    let mut rows = statement.query([start])?;
    let mut found = Entries::new();
    while let Some(row) = rows.next()? {
        let (block, bits): (i64, i64) = (row.get(0)?, row.get(1)?);
        *found.entry(block).or_default() |= bits;
    }
    Ok(found)
}

/// The intersection. It reads no further set once it is empty.
fn in_all(mut sets: impl Iterator<Item = Result<Entries, Fault>>) -> Result<Entries, Fault> {
    let mut found = sets.next().transpose()?.unwrap_or_default();
    while !found.is_empty()
        && let Some(next) = sets.next().transpose()?
    {
        found.retain(|block, bits| {
            *bits &= next.get(block).copied().unwrap_or(0);
            *bits != 0
        });
    }
    Ok(found)
}

fn add(found: &mut Entries, more: Entries) {
    for (block, bits) in more {
        *found.entry(block).or_default() |= bits;
    }
}
