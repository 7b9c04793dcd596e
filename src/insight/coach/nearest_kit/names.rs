//! Finds the names of a keyword list among the words of a title or an ad.

use serde::Deserialize;

use crate::coach::kit_library::words_of;

/// Names, each as its words.
#[derive(Default, Deserialize)]
#[serde(from = "String")]
pub(super) struct Names(pub(super) Vec<Vec<String>>);

impl From<String> for Names {
    fn from(text: String) -> Names {
        Names(text.split(',').map(words_of).filter(|name| !name.is_empty()).collect())
    }
}

impl Names {
    /// Where each name last starts and ends among some words.
    pub(super) fn places(&self, words: &[String]) -> impl Iterator<Item = (usize, usize)> {
        self.0.iter().filter_map(move |name| {
            let mut starts = (0..words.len()).rev();
            starts.find_map(|start| Some((start, start + spelling(name, &words[start..])?)))
        })
    }

    pub(super) fn is_in(&self, words: &[String]) -> bool {
        self.places(words).next().is_some()
    }
}

/// How many of the first words spell a name, in the singular or the plural. Ads write a compound
/// as one word or as two: "boiler maker", "helpdesk".
fn spelling(name: &[String], words: &[String]) -> Option<usize> {
    let is_form = |word: &str, own: &str| matches!(word.strip_prefix(own), Some("" | "s"));
    let Some(own) = name.first() else { return Some(0) };
    let word = words.first()?;

    let (in_name, in_words) = if is_form(word, own) {
        (1, 1)
    } else if let Some(end) = own.strip_prefix(word.as_str()) {
        is_form(words.get(1)?, end).then_some((1, 2))?
    } else {
        is_form(word.strip_prefix(own.as_str())?, name.get(1)?).then_some((2, 1))?
    };
    Some(in_words + spelling(&name[in_name..], &words[in_words..])?)
}
