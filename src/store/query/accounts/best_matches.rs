//! Finds the people who match a search best, without reading the other matches.
//!
//! Each rank has a list in `person_name` that holds all of its matches in their final order, among
//! other people. The lists are read from the best rank on, until the caller has enough.

use std::collections::BTreeSet;

use greenroom_domain::id::PersonId;
use greenroom_domain::search::{MatchRank, SearchQuery};
use rusqlite::{Connection, params};

use super::person_index::{self, Shortlist};
use crate::query::Fault;

/// The rows of a list that are read at once: a usual search needs no more.
const PAGE_ROWS: usize = 12;

/// The rows that are counted to tell which word of a query is the rarest.
const COUNTED_MAX: i64 = 256;

/// A person's rank, `keys::order_of_name` and id. Better matches sort first.
pub(in crate::query) type Match = (MatchRank, String, PersonId);

/// Whether and how well a person matches.
type Compare<'a> = &'a dyn Fn(PersonId) -> Result<Option<Match>, Fault>;

/// The result for a match, or `None` to leave it out.
type Pick<'a, T> = &'a dyn Fn(PersonId) -> Result<Option<T>, Fault>;

/// A search in progress.
pub(in crate::query) struct BestMatches<'a, T> {
    compare: Compare<'a>,
    pick: Pick<'a, T>,
    items_max: usize,
    compared: BTreeSet<PersonId>,
    /// Matches before which a better one may still turn up.
    waiting: BTreeSet<Match>,
    found: Vec<T>,
}

impl<'a, T> BestMatches<'a, T> {
    /// A search for at most `items_max` results.
    pub(in crate::query) fn new(compare: Compare<'a>, pick: Pick<'a, T>, items_max: usize) -> Self {
        BestMatches {
            compare,
            pick,
            items_max,
            compared: BTreeSet::new(),
            waiting: BTreeSet::new(),
            found: Vec::new(),
        }
    }

    /// The results among these people.
    pub(in crate::query) fn among(mut self, people: &[PersonId]) -> Result<Vec<T>, Fault> {
        self.add(people)?;
        self.take_up_to(None)?;
        Ok(self.found)
    }

    /// The results among everybody.
    pub(in crate::query) fn among_all(
        mut self,
        db: &Connection,
        query: &SearchQuery,
    ) -> Result<Vec<T>, Fault> {
        if !person_index::exists(db)? {
            let everybody: Vec<PersonId> = db
                .prepare_cached("SELECT id FROM person")?
                .query_map([], |row| row.get(0))?
                .collect::<Result<_, _>>()?;
            return self.among(&everybody);
        }

        self.add(&person_index::unlisted(db, query)?)?;
        let mut shortlist = None;
        for rank in [MatchRank::Word, MatchRank::Prefix, MatchRank::Anywhere] {
            // The list under a single word's start needs no narrowing.
            let words = query.name_starts(rank);
            if shortlist.is_none() && (words.len() > 1 || rank == MatchRank::Anywhere) {
                shortlist = Some(Shortlist::of(db, query)?);
            }
            if let Some(Shortlist::Few(people)) = &shortlist {
                return self.among(people);
            }

            let mask = shortlist.as_ref().and_then(Shortlist::mask);
            self.read_list(db, rank, &narrowest(db, words)?, mask)?;
            if self.is_full() {
                return Ok(self.found);
            }
        }
        self.among(&[])
    }

    /// Reads the people under any of these starts, until there are enough results.
    fn read_list(
        &mut self,
        db: &Connection,
        rank: MatchRank,
        starts: &[String],
        mask: Option<&[u8]>,
    ) -> Result<(), Fault> {
        let mut after = (String::new(), String::new());
        loop {
            let page = page(db, starts, mask, &after)?;
            let is_last = page.len() < PAGE_ROWS;
            for (name, person) in page.into_iter().take(PAGE_ROWS) {
                after = (name.clone(), person.to_string());
                self.add(&[person])?;
                self.take_up_to(Some(&(rank, name, person)))?;
                if self.is_full() {
                    return Ok(());
                }
            }
            if is_last {
                return Ok(());
            }
        }
    }

    fn add(&mut self, people: &[PersonId]) -> Result<(), Fault> {
        for &person in people {
            if self.compared.insert(person) {
                self.waiting.extend((self.compare)(person)?);
            }
        }
        Ok(())
    }

    /// Takes the waiting matches that are at least as good as `last`, or else all.
    fn take_up_to(&mut self, last: Option<&Match>) -> Result<(), Fault> {
        while !self.is_full()
            && self.waiting.first().is_some_and(|best| last.is_none_or(|last| best <= last))
            && let Some((_, _, person)) = self.waiting.pop_first()
        {
            self.found.extend((self.pick)(person)?);
        }
        Ok(())
    }

    fn is_full(&self) -> bool {
        self.found.len() >= self.items_max
    }
}

/// The starts of the word with the shortest list. A single letter comes first, because the
/// shortlist narrows its list by the other words, but no other list by it.
fn narrowest(db: &Connection, mut words: Vec<Vec<String>>) -> Result<Vec<String>, Fault> {
    if words.len() < 2 {
        return Ok(words.pop().unwrap_or_default());
    }

    let mut statement = db.prepare_cached(
        "SELECT count(*) FROM (SELECT 1 FROM person_name
             WHERE start IN (SELECT value FROM json_each(?1)) LIMIT +?2)",
    )?;
    let mut counted = Vec::new();
    for starts in words {
        let list = serde_json::to_string(&starts)?;
        let count: i64 = statement.query_row(params![list, COUNTED_MAX], |row| row.get(0))?;
        let is_longer = starts.iter().any(|start| start.trim_end().len() > 1);
        counted.push((is_longer, count, starts));
    }
    Ok(counted.into_iter().min().map(|(_, _, starts)| starts).unwrap_or_default())
}

/// The next rows under each start. The first [`PAGE_ROWS`] of them have no gap.
fn page(
    db: &Connection,
    starts: &[String],
    mask: Option<&[u8]>,
    (name, person): &(String, String),
) -> Result<BTreeSet<(String, PersonId)>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT name, person FROM person_name WHERE start = ?1 AND (name, person) > (?2, ?3)
         AND (?4 IS NULL OR substr(?4, entry + 1, 1) = x'01') ORDER BY name, person",
    )?;
    let mut found = BTreeSet::new();
    for start in starts {
        let rows = statement.query_map(params![start, name, person, mask], |row| {
            Ok((row.get::<_, String>(0)?, row.get::<_, PersonId>(1)?))
        })?;
        for row in rows.take(PAGE_ROWS) {
            found.insert(row?);
        }
    }
    Ok(found)
}
