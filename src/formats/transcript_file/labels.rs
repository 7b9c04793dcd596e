//! Tells a speaker's label, as in `Ada Lovelace: Hello`, from a colon in a sentence.

use std::collections::HashMap;

/// The longest label. Display names carry pronouns, departments and companies.
const LABEL_CHARS_MAX: usize = 100;

/// The most words of a label that occurs only once or twice.
const RARE_LABEL_WORDS_MAX: usize = 6;

/// What starts this many lines is a label, whatever it looks like.
const OCCURRENCES_MIN: usize = 3;

/// Lower-case words that occur in sentences but not in names.
const PROSE: &str = "a about am an and are as at be but by for had has have here in is it me my \
    of on one our point question said so that the thing things this to two three was we were what \
    with you das der ein ist war und est une les que una es";

/// Single words that introduce a statement.
const LEAD_INS: &str = "first second third finally note example question answer result reason \
    problem so okay also again";

/// The labels of one file.
pub(super) struct SpeakerLabels<'a> {
    counts: HashMap<&'a str, usize>,
    known: &'a [&'a str],
}

impl<'a> SpeakerLabels<'a> {
    /// Counts what precedes a colon in these rows.
    pub(super) fn of(rows: impl Iterator<Item = &'a str>, known: &'a [&'a str]) -> Self {
        let mut counts = HashMap::new();
        for (label, _) in rows.filter_map(at_colon) {
            *counts.entry(label).or_default() += 1;
        }
        SpeakerLabels { counts, known }
    }

    /// A row's label and the text after it, if it starts with one.
    pub(super) fn split<'r>(&self, row: &'r str) -> Option<(&'r str, &'r str)> {
        at_colon(row).filter(|(label, _)| {
            let count = self.counts.get(label).copied().unwrap_or(0);
            self.known.contains(label) || count >= OCCURRENCES_MIN || is_name(label)
        })
    }

    /// The same inside a cue, where a line may start anywhere in a sentence.
    pub(super) fn split_inner<'r>(&self, row: &'r str) -> Option<(&'r str, &'r str)> {
        self.split(row).filter(|(label, _)| {
            row.starts_with('-') || self.known.contains(label) || self.counts.contains_key(label)
        })
    }
}

/// Splits at the first colon that is not part of a time or an address.
fn at_colon(row: &str) -> Option<(&str, &str)> {
    let row = row.trim_start_matches(['-', '>', ' ']);
    let mut colons = row.match_indices([':', '：']);
    let (at, colon) = colons.find(|(at, colon)| {
        *colon != ":" || row[at + 1..].chars().next().is_none_or(char::is_whitespace)
    })?;
    let label = row[..at].trim();
    is_short(label).then(|| (label, &row[at + colon.len()..]))
}

/// Splits `(Ada) Hello` or `[Ada] Hello`.
pub(super) fn in_brackets(row: &str) -> Option<(&str, &str)> {
    let (label, text) = match row.strip_prefix('(') {
        // A name may itself end in brackets.
        Some(rest) => rest.strip_suffix(')').map(|all| (all, "")).or(rest.split_once(')'))?,
        None => row.strip_prefix('[')?.split_once(']')?,
    };
    is_short(label).then(|| (label.trim(), text.trim_start_matches(':')))
}

/// Whether a text could be a display name.
pub(super) fn is_name(label: &str) -> bool {
    let has = |list: &str, word: &str| list.split(' ').any(|listed| listed == word);
    is_short(label)
        && !label.contains(['?', '!'])
        && label.split_whitespace().count() <= RARE_LABEL_WORDS_MAX
        && !label.split_whitespace().any(|word| has(PROSE, word))
        && !has(LEAD_INS, &label.to_lowercase())
}

/// Whether a text is not empty and short enough for a label.
pub(super) fn is_short(label: &str) -> bool {
    label.chars().nth(LABEL_CHARS_MAX).is_none() && label.contains(char::is_alphanumeric)
}
