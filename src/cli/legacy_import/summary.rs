//! Counts the outcomes of imported rows by reason.

use std::collections::{BTreeMap, HashSet};

use serde_json::{Value, json};

use crate::output;

/// The import's totals.
#[derive(Default)]
pub(super) struct ImportTally {
    pub(super) taken: u64,
    pub(super) skipped: u64,
    pub(super) quarantined: u64,
    owners: HashSet<String>,
    /// The user ids whose address in the table was ignored.
    ignored_addresses: HashSet<String>,
    reasons: BTreeMap<(&'static str, String), ReasonCount>,
}

#[derive(Default)]
struct ReasonCount {
    rows: u64,
    places: Vec<String>,
}

/// The number of example positions reported per reason.
const PLACES_MAX: usize = 5;

/// The limit on distinct reasons. They come from the node, and some contain numbers.
const REASONS_MAX: usize = 100;

/// The length limit of a position or reason, in characters.
const WORDS_MAX: usize = 200;

impl ImportTally {
    /// Counts a skipped row.
    pub(super) fn skip(&mut self, why: &str, place: &str) {
        self.skipped += 1;
        self.note("skipped", why, place);
    }

    /// Counts the outcome that the node reported for a row.
    pub(super) fn add(&mut self, word: &Value, owner: Option<&String>, place: &str) {
        let why = word["reason"].as_str().unwrap_or("the node gave no reason");
        match word["outcome"].as_str() {
            Some("taken") => {
                self.taken += 1;
                if let Some(owner) = owner.filter(|owner| !self.owners.contains(*owner)) {
                    self.owners.insert(owner.clone());
                }
            }
            Some("quarantined") => {
                self.quarantined += 1;
                self.note("quarantined", why, place);
            }
            _ => self.skip(why, place),
        }
    }

    /// Records an ignored address once, although the node reports it with every batch.
    pub(super) fn ignore_address(&mut self, word: &Value) {
        let user_id = word["user_id"].as_str().unwrap_or_default();
        if self.ignored_addresses.insert(user_id.to_owned()) {
            let why = word["reason"].as_str().unwrap_or("the node gave no reason");
            self.note("address ignored", why, user_id);
        }
    }

    /// The number of people with at least one imported row.
    pub(super) fn people(&self) -> usize {
        self.owners.len()
    }

    fn note(&mut self, outcome: &'static str, why: &str, place: &str) {
        let mut key = (outcome, output::shortened(why, WORDS_MAX));
        if self.reasons.len() >= REASONS_MAX && !self.reasons.contains_key(&key) {
            key.1 = "other reasons".to_owned();
        }
        let reason = self.reasons.entry(key).or_default();
        reason.rows += 1;
        if reason.places.len() < PLACES_MAX {
            reason.places.push(output::shortened(place, WORDS_MAX));
        }
    }

    /// The JSON report.
    pub(super) fn view(&self, dry_run: bool) -> Value {
        let reasons = self.reasons.iter().map(|((outcome, why), reason)| {
            json!({"outcome": outcome, "reason": why, "rows": reason.rows, "places": reason.places})
        });
        json!({
            "taken": self.taken, "skipped": self.skipped, "quarantined": self.quarantined,
            "people": self.people(), "addresses_ignored": self.ignored_addresses.len(),
            "dry_run": dry_run, "reasons": reasons.collect::<Vec<_>>(),
        })
    }

    /// The text report.
    pub(super) fn table(&self) -> String {
        let counts = [
            ("taken", self.taken.to_string()),
            ("skipped", self.skipped.to_string()),
            ("quarantined", self.quarantined.to_string()),
        ];
        let mut page = output::facts(&counts);
        if !self.reasons.is_empty() {
            let rows = self.reasons.iter().map(|((outcome, why), reason)| {
                let first = reason.places.first().cloned().unwrap_or_default();
                [(*outcome).to_owned(), reason.rows.to_string(), why.clone(), first]
            });
            page += "\n";
            let rows: Vec<_> = rows.collect();
            page += &output::table(["", "rows", "why", "for instance"], &rows);
        }
        page
    }
}
