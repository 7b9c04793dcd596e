//! Narrows a search for people to those whose names, addresses or phone numbers can match.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::PERSON_INDEX;
use greenroom_domain::search::SearchQuery;
use rusqlite::Connection;

use crate::query::{Fault, schema_version};

/// The entries in one row of `person_key`, which has a bit for each.
pub(crate) const BLOCK_ENTRIES: i64 = 64;

/// A set of entries: the bits of each block.
type Entries = BTreeMap<i64, i64>;

/// So many people are compared sooner than they are picked out of a list of all.
pub(in crate::query) const FEW_MAX: usize = 128;

/// The people who can match a query. The caller still compares each, and decides who is visible.
pub(super) enum Shortlist {
    /// The index cannot narrow this query.
    Everybody,
    /// Their ids.
    Few(Vec<PersonId>),
    /// A byte for each entry, which is 1 for theirs.
    Many(Vec<u8>),
}

impl Shortlist {
    /// It includes everyone who has yet to be indexed.
    pub(super) fn of(db: &Connection, query: &SearchQuery) -> Result<Shortlist, Fault> {
        let words = query.word_keys();
        if words.is_empty() || !exists(db)? {
            return Ok(Shortlist::Everybody);
        }

        let mut found = in_all(words.iter().map(|spellings| with_any(db, spellings)))?;
        add(&mut found, outside_lists(db, query)?);
        if found.values().map(|bits| bits.count_ones() as usize).sum::<usize>() <= FEW_MAX {
            return Ok(Shortlist::Few(people(db, &found)?));
        }

        let mut mask = Vec::new();
        for (block, bits) in found {
            mask.resize((block * BLOCK_ENTRIES) as usize, 0);
            for byte in bits.to_le_bytes() {
                mask.extend_from_slice(&FLAGS[usize::from(byte)]);
            }
        }
        Ok(Shortlist::Many(mask))
    }

    /// The bytes for `substr(mask, entry + 1, 1) = x'01'`.
    pub(super) fn mask(&self) -> Option<&[u8]> {
        match self {
            Shortlist::Many(mask) => Some(mask.as_slice()),
            Shortlist::Everybody | Shortlist::Few(_) => None,
        }
    }
}

/// The eight bytes of a mask for each value of eight bits.
static FLAGS: LazyLock<Vec<[u8; 8]>> = LazyLock::new(|| {
    (0..=u8::MAX).map(|byte| std::array::from_fn(|bit| (byte >> bit) & 1)).collect()
});

/// Whether the schema version has the index.
pub(super) fn exists(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= PERSON_INDEX)
}

/// Whether any person has yet to be indexed.
pub fn has_backlog(db: &Connection) -> Result<bool, Fault> {
    Ok(db.prepare_cached("SELECT 1 FROM person_entry WHERE keys IS NULL")?.exists([])?)
}

/// The people who can match although the keys of the words do not list them: those who have yet to
/// be indexed, and those whose phone number the query may be.
pub(super) fn unlisted(db: &Connection, query: &SearchQuery) -> Result<Vec<PersonId>, Fault> {
    people(db, &outside_lists(db, query)?)
}

fn outside_lists(db: &Connection, query: &SearchQuery) -> Result<Entries, Fault> {
    let mut found = Entries::new();
    for key in query.phone_keys() {
        add(&mut found, with_key(db, &key)?);
    }

    let mut pending = db.prepare_cached("SELECT id FROM person_entry WHERE keys IS NULL")?;
    for entry in pending.query_map([], |row| row.get::<_, i64>(0))? {
        let entry = entry?;
        *found.entry(entry / BLOCK_ENTRIES).or_default() |= 1_i64 << (entry % BLOCK_ENTRIES);
    }
    Ok(found)
}

fn people(db: &Connection, entries: &Entries) -> Result<Vec<PersonId>, Fault> {
    let mut statement = db.prepare_cached("SELECT person FROM person_entry WHERE id = ?1")?;
    let mut found = Vec::new();
    for (&block, &bits) in entries {
        for bit in (0..BLOCK_ENTRIES).filter(|bit| (bits >> *bit) & 1 == 1) {
            let entry = block * BLOCK_ENTRIES + bit;
            found.push(statement.query_row([entry], |row| row.get::<_, PersonId>(0))?);
        }
    }
    Ok(found)
}

/// The entries that have all keys of some spelling.
fn with_any(db: &Connection, spellings: &[Vec<String>]) -> Result<Entries, Fault> {
    let mut found = Entries::new();
    for keys in spellings {
        add(&mut found, in_all(keys.iter().map(|key| with_key(db, key)))?);
    }
    Ok(found)
}

/// The entries that have this key.
fn with_key(db: &Connection, key: &str) -> Result<Entries, Fault> {
    let found = db
        .prepare_cached("SELECT block, bits FROM person_key WHERE key = ?1")?
        .query_map([key], |row| Ok((row.get::<_, i64>(0)?, row.get::<_, i64>(1)?)))?
        .collect::<Result<_, _>>()?;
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
