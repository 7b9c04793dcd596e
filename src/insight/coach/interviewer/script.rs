//! The interviewer's questions and phrases, which `assets/questions/follow-ups.toml` explains.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use greenroom_domain::interviews::analysis::QuestionType;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Script {
    pub(super) more: Vec<String>,
    pub(super) phrases: BTreeMap<String, String>,
    pub(super) subjects: Vec<Subject>,
    pub(super) topics: Vec<Topic>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Subject {
    pub(super) asked: String,
    pub(super) told: String,
    #[serde(default)]
    pub(super) is_personal: bool,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Topic {
    pub(super) asks: Vec<QuestionType>,
    pub(super) question: Option<String>,
    pub(super) needs: Option<String>,
    pub(super) nearest: Vec<String>,
    pub(super) is_last: bool,
    pub(super) what_if: bool,
    pub(super) probes: Vec<Probe>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Probe {
    pub(super) text: String,
    pub(super) needs: Option<String>,
    #[serde(default)]
    pub(super) unless: String,
    #[serde(default)]
    pub(super) point: String,
    #[serde(default)]
    pub(super) is_safe: bool,
}

pub(super) const FILE: &str = include_str!("../../../../assets/questions/follow-ups.toml");

pub(super) static SCRIPT: LazyLock<Script> =
    LazyLock::new(|| toml::from_str(FILE).expect("invariant: a test reads the file"));

/// Replaced in this order.
const CONTRACTIONS: [(&str, &str); 14] = [
    ("’", "'"),
    (" dont ", " do not "),
    (" cant ", " can not "),
    (" havent ", " have not "),
    ("can't", "can not"),
    ("cannot", "can not"),
    ("won't", "will not"),
    ("n't", " not"),
    ("'ve ", " have "),
    ("'m ", " am "),
    ("'d ", " would "),
    ("'ll ", " will "),
    ("'re ", " are "),
    ("'s ", " is "),
];

/// Words that are read, to bound the work: about ten minutes of speech.
const WORDS_MAX: usize = 1_500;

/// The words of a text in lower case, without contractions, fillers or repetitions.
pub(super) fn words(text: &str) -> Vec<String> {
    let lower = format!(" {} ", text.to_lowercase());
    let plain = CONTRACTIONS.iter().fold(lower, |text, (short, long)| text.replace(short, long));

    let all = plain.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let mut words: Vec<String> = all.take(WORDS_MAX).map(str::to_owned).collect();
    words.retain(|word| !has(std::slice::from_ref(word), "@fillers"));
    words.dedup();
    words
}

/// Whether the words contain any phrase of a list.
pub(super) fn has(words: &[String], phrases: &str) -> bool {
    phrases.split(',').map(str::trim).any(|phrase| {
        if let Some(name) = phrase.strip_prefix('@') {
            return SCRIPT.phrases.get(name).is_some_and(|list| has(words, list));
        }

        let patterns: Vec<&str> = phrase.split(' ').collect();
        let mut windows = words.windows(patterns.len());
        windows.any(|run| run.iter().zip(&patterns).all(|(word, pattern)| matches(word, pattern)))
    })
}

fn matches(word: &str, pattern: &str) -> bool {
    match pattern.split_once('*') {
        Some((start, end)) => word.starts_with(start) && word.ends_with(end),
        None => word == pattern,
    }
}
