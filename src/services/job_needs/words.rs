//! The words by which a need and a line of a CV are compared.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// Words that begin with this many equal letters count as one: "schedules" and "scheduling".
const STEM_CHARS: usize = 6;

/// Function words, and those that any ad or CV has.
const EMPTY: &str = "a ability able about all also an and any appropriate are as at be been being \
    both by can daily demonstrated duties e effective effectively ensure ensures ensuring equivalent \
    etc excellent experience experienced field for from g good has have high i in include includes \
    including into is it its knowledge least level may minimum more must my necessary need needed \
    needs new of on one or other others our per perform performs plus preferred prior proficiency \
    proficient proven provide provided provides providing related relevant required responsible s \
    skill skills strong such that the their them they this through to understanding up use used \
    using various we well when where which while who will with within work worked working year \
    years you your";

/// Ways to name a qualification, each after the word that stands for them all.
const QUALIFICATIONS: [(&str, &str); 3] = [
    (
        "degree",
        "bachelor bachelors ba bs bsc bba bsn beng masters mba msc msn meng phd doctorate \
         undergraduate",
    ),
    ("diploma", "ged gcse gcses"),
    ("licence", "license licensed licensure certificate certification certified"),
];

/// The stems of the words that say what a text is about.
pub(crate) fn stems(text: &str) -> BTreeSet<String> {
    static SKIPPED: LazyLock<BTreeSet<&str>> = LazyLock::new(|| EMPTY.split(' ').collect());
    static NAMES: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
        let mut names = BTreeMap::new();
        for (name, words) in QUALIFICATIONS {
            names.extend(words.split(' ').map(|word| (word, name)));
        }
        names
    });

    // Without its full stops, "B.Sc." is one word.
    let lower = text.to_lowercase().replace('.', "");
    let words = lower.split(|c: char| !c.is_alphabetic());
    let words = words.filter(|word| !word.is_empty() && !SKIPPED.contains(*word));
    words.map(|word| stem(NAMES.get(word).copied().unwrap_or(word))).collect()
}

/// The qualifications among some stems.
pub(super) fn qualifications(stems: &BTreeSet<String>) -> Vec<&'static str> {
    let names = QUALIFICATIONS.iter().map(|(name, _)| *name);
    names.filter(|name| stems.contains(&stem(name))).collect()
}

fn stem(word: &str) -> String {
    /// A shorter rest is part of too many other words.
    const BYTES_MIN: usize = 3;

    let endings = ["ies", "ing", "ed", "es", "s", "e", "y"];
    let mut rests = endings.iter().filter_map(|ending| word.strip_suffix(ending));
    let rest = rests.find(|rest| rest.len() >= BYTES_MIN && !word.ends_with("ss"));
    rest.unwrap_or(word).chars().take(STEM_CHARS).collect()
}
