//! Finds the phrases of `assets/questions/role-fit.toml`, which explains their notation.

use serde::Deserialize;

/// Alternative phrases, each as its words.
#[derive(Default, Deserialize)]
#[serde(from = "String")]
pub(super) struct Phrases(Vec<Vec<String>>);

impl From<String> for Phrases {
    fn from(text: String) -> Phrases {
        let words = |phrase: &str| phrase.split_whitespace().map(str::to_owned).collect();
        Phrases(text.split('|').map(words).collect())
    }
}

impl Phrases {
    /// Whether there are none.
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether one of them is among some words in lower case.
    pub(super) fn is_in(&self, words: &[String]) -> bool {
        (0..words.len()).any(|at| self.0.iter().any(|phrase| begins(phrase, &words[at..])))
    }
}

fn begins(phrase: &[String], words: &[String]) -> bool {
    let is_wanted = |(wanted, word): (&String, &String)| match wanted.strip_suffix('*') {
        Some(start) => word.starts_with(start),
        None => matches!(word.strip_prefix(wanted.as_str()), Some("" | "s")),
    };
    phrase.len() <= words.len() && phrase.iter().zip(words).all(is_wanted)
}
