//! The table that says which built-in question or skill a line of an ad calls for.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use greenroom_domain::interviews::kit::KitQuestion;
use serde::Deserialize;

use super::Sources;
use super::phrases::Phrases;

/// `assets/questions/job-topics.toml`, which explains the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Table {
    not_tools: String,
    pub(super) implied_tools: BTreeMap<String, Phrases>,
    narrow: BTreeMap<String, BTreeMap<String, Phrases>>,
    trades: Vec<Trade>,
}

/// The questions and skills of one kind of work.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Trade {
    name: String,
    kit: String,
    also: String,
    titles: Phrases,
    not_titles: Phrases,
    pub(super) topics: Vec<(String, Phrases)>,
    pub(super) skills: Vec<(String, Phrases)>,
}

pub(super) static TABLE: LazyLock<Table> = LazyLock::new(|| {
    toml::from_str(include_str!("../../../../assets/questions/job-topics.toml"))
        .expect("invariant: a test reads the file")
});

impl Table {
    /// The trades of a job, from its role and the words of its title. The general one is last.
    pub(super) fn trades(&self, role: &str, title: &[&str]) -> Vec<&Trade> {
        let applies = |one: &&Trade| {
            (one.kit.is_empty() || one.kit == role || one.also == role)
                && (one.titles.is_empty() || one.titles.find(title).is_some())
                && one.not_titles.find(title).is_none()
        };

        let mut found: Vec<_> = self.trades.iter().filter(applies).collect();
        found.sort_by_key(|one| one.is_general());
        found
    }

    /// Whether a question of a role suits the job with these words. A role can span several trades.
    pub(super) fn suits(&self, role: &str, question: &str, words: &[&str]) -> bool {
        let needed = self.narrow.get(role).and_then(|questions| questions.get(question));
        needed.is_none_or(|phrases| phrases.find(words).is_some())
    }

    /// Whether one can ask how a person used the tool of this name.
    pub(super) fn can_be_used(&self, tool: &str) -> bool {
        self.not_tools.split('|').all(|name| name != tool)
    }
}

impl Trade {
    /// Whether it applies to every ad.
    pub(super) fn is_general(&self) -> bool {
        self.kit.is_empty() && self.titles.is_empty()
    }

    /// The built-in question that one of its topics names.
    pub(super) fn question(&self, sources: &Sources<'_>, name: &str) -> Option<KitQuestion> {
        let (kit, id) = name.split_once('/').unwrap_or((&self.kit, name));
        let kits = sources.kits.iter().filter(|one| one.id == kit);
        if let Some(found) = kits.flat_map(|kit| &kit.questions).find(|one| one.id == id) {
            return Some(found.clone());
        }
        let one = sources.bank.iter().find(|one| one.id == name)?.clone();
        Some(KitQuestion {
            text: one.text,
            looks_for: one.looks_for,
            follow_ups: one.follow_ups,
            example: one.example,
            reference: one.reference,
            red_flags: one.red_flags,
            ..KitQuestion::default()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{BANK, KITS};
    use super::*;

    #[test]
    fn every_topic_names_questions_that_exist() {
        let sources = Sources { kits: &KITS, bank: &BANK, ..Sources::default() };
        for trade in &TABLE.trades {
            for name in trade.topics.iter().flat_map(|(names, _)| names.split(' ')) {
                assert!(trade.question(&sources, name).is_some(), "{}: {name}", trade.name);
            }
        }
        for (kit, questions) in &TABLE.narrow {
            for name in questions.keys().map(|id| format!("{kit}/{id}")) {
                assert!(Trade::default().question(&sources, &name).is_some(), "{name}");
            }
        }
    }

    #[test]
    fn every_tool_is_one_that_the_engine_knows() {
        let engine = crate::Engine::built_in();
        let implied = TABLE.implied_tools.keys().map(String::as_str);
        for name in TABLE.not_tools.split('|').chain(implied) {
            assert!(engine.skills().is_tool(name), "{name}");
        }
    }
}
