//! Writes a spoken English year in digits: "twenty fifteen" becomes "2015".
//!
//! **Invariant:** words that may be a price, a time, a range or part of a longer number stay words.

use super::marks::Recognition;

/// Each at the index of its value. "Oh" is the zero of "twenty oh eight".
const SMALL: &str = "oh one two three four five six seven eight nine ten eleven twelve thirteen \
    fourteen fifteen sixteen seventeen eighteen nineteen";

/// From twenty.
const TENS: &str = "twenty thirty forty fifty sixty seventy eighty ninety";

const OTHER_NUMBERS: &str = "zero double hundred thousand million billion point";

/// A year often follows one of these.
const BEFORE_YEAR: &str = "in since until till from by of during before after between through \
    year early mid late spring summer autumn fall winter january february march april may june \
    july august september october november december";

/// A price, a time or a label follows one of these.
const BEFORE_OTHER: &str = "at cost costs costing price priced pay pays paid charge charges \
    charged only just number room flight extension code score scored won lost";

/// After a number, these make it an amount or an idiom.
const UNITS: &str = "percent per pound pounds dollar dollars euro euros quid bucks pence cents k \
    grand second seconds minute minutes hour hours day days week weeks month months year years \
    people staff times each am pm a.m p.m o'clock mile miles metre metres meter meters foot feet \
    inch kilo kilos ton tons tonne tonnes page pages vision hindsight split";

/// After "a" or "an", these make it a price: "nineteen ninety-nine a month".
const PERIODS: &str = "hour day night week month year head piece";

/// These end like a plural and are none.
const NOT_PLURAL: &str = "was is as has his this its it's onwards afterwards";

/// "Nineteen, twenty" and "twenty, twenty-five" are also estimates, often written without a comma.
const LIKE_RANGE: [u32; 3] = [1920, 2025, 2030];

/// A later one is more likely another number.
const YEAR_MAX: u32 = 2039;

/// The longest year is "two thousand and twenty one".
const YEAR_WORDS_MAX: usize = 5;

/// Writes the years of the text and of the words in digits. A year has the time of all its words.
pub(super) fn in_digits(heard: Recognition) -> Recognition {
    if heard.transcription.language.as_deref().is_some_and(|code| code != "en") {
        return heard;
    }
    heard.rewrite(|words| {
        let mut written = Vec::with_capacity(words.len());
        while written.len() < words.len() {
            let at = written.len();
            let (count, text) = year_at(words, at).unwrap_or((1, words[at].to_owned()));
            written.resize(at + count - 1, None);
            written.push(Some(text));
        }
        written
    })
}

/// The year that begins at a word: how many words it has, and its digits with their punctuation.
fn year_at(words: &[&str], at: usize) -> Option<(usize, String)> {
    let (before, rest) = words.split_at(at);
    let lengths = 1..=YEAR_WORDS_MAX.min(rest.len());
    let (count, year) = lengths.rev().find_map(|count| Some((count, value(&rest[..count])?)))?;
    let (said, after) = rest.split_at(count);
    let (first, last) = (said.first()?, said.last()?);
    let opening = &first[..first.find(char::is_alphabetic)?];
    let closing = &last[last.trim_end_matches(|c: char| !c.is_alphabetic()).len()..];

    // Punctuation parts a year from its neighbours.
    let previous = before.last().filter(|word| word.ends_with(char::is_alphanumeric));
    let previous = previous.map(|word| plain(word)).unwrap_or_default();
    let following = |n: usize| after.get(n).filter(|_| closing.is_empty()).map(|word| plain(word));
    let (next, second) = (following(0).unwrap_or_default(), following(1).unwrap_or_default());

    let is_amount = opening.contains(['$', '£', '€'])
        || closing.contains('%')
        || is_in(UNITS, next.split('-').next()?)
        || is_in("a an", &next) && is_in(PERIODS, &second)
        || next == "of" && plain(last) == "one";
    let is_doubtful = is_in(BEFORE_OTHER, &previous)
        || LIKE_RANGE.contains(&year)
        || plain(first) == "two"
        || next.ends_with('s') && !is_in(NOT_PLURAL, &next);
    let is_year = !is_amount
        && !is_number(&previous)
        && !is_number(&next)
        && (is_in(BEFORE_YEAR, &previous) || !is_doubtful);
    is_year.then(|| (count, format!("{opening}{year}{closing}")))
}

/// The year that exactly these words spell.
fn value(words: &[&str]) -> Option<u32> {
    let joined = plain(&words.join(" "));
    let parts = Vec::from_iter(joined.split([' ', '-']));
    let year = match parts[..] {
        _ if !words.iter().all(|word| word.contains(char::is_alphabetic)) => return None,
        ["two", "thousand", "and", ref rest @ ..] | ["two", "thousand", ref rest @ ..] => {
            2000 + below_hundred(rest)?
        }
        ["twenty", "oh", digit] => 2000 + small(digit).filter(|n| (1..10).contains(n))?,
        ["twenty", ref rest @ ..] => 2000 + below_hundred(rest).filter(|n| *n >= 10)?,
        ["nineteen", ref rest @ ..] => 1900 + below_hundred(rest).filter(|n| *n >= 10)?,
        _ => return None,
    };
    (year <= YEAR_MAX).then_some(year)
}

fn below_hundred(parts: &[&str]) -> Option<u32> {
    match parts {
        [only] => small(only).filter(|n| *n > 0).or_else(|| tens(only)),
        [first, digit] => Some(tens(first)? + small(digit).filter(|n| (1..10).contains(n))?),
        _ => None,
    }
}

fn small(word: &str) -> Option<u32> {
    SMALL.split(' ').zip(0..).find_map(|(name, n)| (name == word).then_some(n))
}

fn tens(word: &str) -> Option<u32> {
    TENS.split(' ').zip(2..).find_map(|(name, n)| (name == word).then_some(10 * n))
}

fn is_number(word: &str) -> bool {
    let head = word.split('-').next().unwrap_or_default();
    head.starts_with(char::is_numeric)
        || [SMALL, TENS, OTHER_NUMBERS].iter().any(|list| is_in(list, head))
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|one| one == word)
}

/// In lower case, without the punctuation at either end.
fn plain(word: &str) -> String {
    word.trim_matches(|c: char| !c.is_alphanumeric()).to_lowercase()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::speech::{TranscribedWord, Transcription};

    /// Each word takes a second.
    fn heard(text: &str) -> Transcription {
        let words = Vec::from_iter(text.split(' ').zip(0..).map(|(text, n)| TranscribedWord {
            text: text.to_owned(),
            from_s: f64::from(n),
            to_s: f64::from(n + 1),
        }));
        Transcription { text: text.to_owned(), words, language: None, unclear: false }
    }

    #[test]
    fn years_are_written_in_digits() {
        for (text, expected) in [
            ("I graduated in twenty fifteen.", "I graduated in 2015."),
            ("From twenty twenty to twenty twenty-three I led it", "From 2020 to 2023 I led it"),
            ("Twenty twenty one was hard (twenty oh eight too)", "2021 was hard (2008 too)"),
            ("In nineteen ninety eight sales rose", "In 1998 sales rose"),
            ("since two thousand and nine, or twenty ten", "since 2009, or 2010"),
            ("In twenty twenty, five people left", "In 2020, five people left"),
            ("until March twenty twenty five", "until March 2025"),
        ] {
            assert_eq!(Recognition::from(heard(text)).transcription.text, expected);
        }

        let words = Recognition::from(heard("in twenty twenty one I left")).transcription.words;
        assert_eq!((words[1].from_s, words[1].to_s, words[2].from_s), (1.0, 4.0, 4.0));
    }

    #[test]
    fn other_numbers_stay() {
        for text in [
            "I made twenty fifteen-minute calls in twenty thirty minutes to twenty five people",
            "We had twenty thirty customers, maybe twenty twenty five. I was nineteen, twenty",
            "It costs nineteen ninety-nine, down from nineteen fifty a month",
            "The train left at twenty fifteen. Call oh two twenty eighteen forty",
            "We sold two thousand and ten of them in two thousand five hundred shops",
            "With twenty twenty hindsight, twenty twelve hour shifts were too many",
        ] {
            assert_eq!(Recognition::from(heard(text)).transcription, heard(text));
        }
    }

    proptest! {
        #[test]
        fn the_words_keep_their_time_and_spell_the_text(
            text in "((in|twenty|nineteen|two|thousand|and|oh|one|ten|é|İ|7)?[-,”“]? ){0,12}x",
        ) {
            let Transcription { text: found, words, .. } =
                in_digits(Recognition { transcription: heard(&text), doubtful: vec![] })
                    .transcription;
            prop_assert!(found.split(' ').eq(words.iter().map(|word| &word.text)));
            let seconds: f64 = words.iter().map(|word| word.to_s - word.from_s).sum();
            prop_assert_eq!(seconds as usize, text.split(' ').count());
        }
    }
}
