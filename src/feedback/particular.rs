//! Tells the words that belong to a trade, a workplace or a person from those that fit any job.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crate::words::{self, Phrases};

/// The vocabulary of an answer that fits any job. It is model-written. A word that is not listed
/// counts as particular, so a gap in the list withholds nothing.
static ANY_JOB: LazyLock<Phrases> =
    LazyLock::new(|| Phrases::of_words(include_str!("../../assets/coaching/any-job-words.txt")));

/// Words are compared by this many letters, so that "invoices" matches "invoicing".
const STEM_CHARS: usize = 5;

/// The particular words of a text, in their order.
pub(crate) fn words(text: &str) -> Vec<String> {
    let all = words::of(text);
    let common: BTreeSet<usize> = ANY_JOB.find(&all).into_iter().map(|(at, _)| at).collect();
    let is_word = |text: &String| text.len() > 1 && text.contains(char::is_alphabetic);

    let others = all.into_iter().enumerate().filter(|(at, _)| !common.contains(at));
    others.map(|(_, word)| word.text).filter(is_word).collect()
}

/// The same as distinct stems.
pub(crate) fn stems(text: &str) -> BTreeSet<String> {
    let stem = |word: &String| word.trim_end_matches('s').chars().take(STEM_CHARS).collect();
    words(text).iter().map(stem).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_words_of_a_trade_are_particular() {
        let any_job = "I’m a hard worker and a people person, and I'm looking for a new \
            opportunity where I can grow.";
        assert_eq!(words(any_job), [""; 0]);
        assert_eq!(words("I am keen to learn your payroll in Excel."), ["payroll", "excel"]);
        assert_eq!(stems("Invoicing 40 clients"), stems("the client's invoices"));
    }
}
