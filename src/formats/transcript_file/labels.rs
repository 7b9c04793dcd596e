//! Tells a speaker's label, as in `Ada Lovelace: Hello`, from a colon in a sentence.

mod style;

use std::collections::HashMap;

use style::LabelStyle;

use super::markers;

/// The longest label. Display names carry pronouns, departments and companies.
const LABEL_CHARS_MAX: usize = 100;

/// The most words of a label that occurs only once or twice.
const RARE_LABEL_WORDS_MAX: usize = 6;

/// The most colons in and after a label.
const COLONS_MAX: usize = 8;

/// What starts this many lines is a label, whatever it looks like.
const OCCURRENCES_MIN: usize = 3;

/// Lower-case words that occur in sentences but not in names.
const PROSE: &str = "a about am an and are as at be but by for had has have here in is it me my \
    of on one our point question said so that the thing things this to two three was we were what \
    with you das der ein ist war und est une les que una es";

/// Single words that introduce a statement.
const LEAD_INS: &str = "first second third finally note example question answer result reason \
    problem so okay also again";

/// Lower-case words between the capitalised words of a display name.
const CONNECTORS: &str =
    "of at and for the from de del da do dos das di du la le van von der den ten bin al el y";

/// What captions put in brackets besides names.
const SOUNDS: &str = "music applause laughter laughs laughing inaudible crosstalk silence \
    noise blank_audio coughs sighs";

/// The labels of one file.
pub(super) struct SpeakerLabels<'a> {
    counts: HashMap<&'a str, usize>,
    known: &'a [&'a str],
    /// Whether most rows have no label, so that a colon is more likely part of a sentence.
    is_sparse: bool,
    /// How the recurring speakers are written, if there are several.
    usual: Option<LabelStyle>,
}

impl<'a> SpeakerLabels<'a> {
    /// Counts what precedes a colon in these rows.
    pub(super) fn of(rows: impl Iterator<Item = &'a str>, known: &'a [&'a str]) -> Self {
        let mut total = 0;
        let mut turns: Vec<_> = rows.inspect(|_| total += 1).filter_map(at_colon).collect();
        let counts = count(turns.iter().map(|(label, _)| *label));
        turns.retain(|(label, _)| counts[label] > 1);
        let is_sparse = counts.values().sum::<usize>() * 2 < total;
        SpeakerLabels { counts, known, is_sparse, usual: LabelStyle::of(&turns) }
    }

    /// The number of rows that start with this label.
    pub(super) fn occurrences(&self, label: &str) -> usize {
        self.counts.get(label).copied().unwrap_or(0)
    }

    /// A row's label and the text after it, if it starts with one.
    pub(super) fn split<'r>(&self, row: &'r str) -> Option<(&'r str, &'r str)> {
        at_colon(row).filter(|(label, text)| {
            let count = self.occurrences(label);
            let is_likely = if self.is_sparse && count < 2 {
                is_proper_name(label)
                    && (label.contains(' ') || !text.trim_start().starts_with(char::is_lowercase))
            } else {
                is_name(label)
            };
            let is_odd = self.usual.as_ref().is_some_and(|usual| usual.excludes(label, text));
            self.known.contains(label)
                || (count >= OCCURRENCES_MIN || is_likely && !is_odd)
                    && markers::leading(row).is_none()
        })
    }

    /// The same inside a cue, where a line may start anywhere in a sentence.
    pub(super) fn split_inner<'r>(&self, row: &'r str) -> Option<(&'r str, &'r str)> {
        self.split(row).filter(|(label, _)| {
            row.starts_with('-') || self.known.contains(label) || self.counts.contains_key(label)
        })
    }
}

/// Splits at the first colon that is not part of a time, an address or a remark in brackets.
pub(super) fn at_colon(row: &str) -> Option<(&str, &str)> {
    let row = row.trim_start_matches(['-', '>', ' ']);
    let mut colons = row.match_indices([':', '：']).take(COLONS_MAX);
    let (at, colon) = colons.find(|(at, colon)| {
        let ends_word =
            *colon != ":" || row[at + 1..].chars().next().is_none_or(char::is_whitespace);
        let is_enclosed =
            row[..*at].rfind('(') > row[..*at].rfind(')') && row[*at..].contains("):");
        ends_word && !is_enclosed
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
    let is_label = is_short(label) && !is_listed(SOUNDS, &label.trim().to_lowercase());
    is_label.then(|| (label.trim(), text.trim_start_matches(':')))
}

/// Whether a text could be a display name, in any case.
pub(super) fn is_name(label: &str) -> bool {
    let words = || without_remark(label).split_whitespace();
    is_proper_name(label)
        || may_be_name(label)
            && words().count() <= RARE_LABEL_WORDS_MAX
            && !words().any(|word| is_listed(PROSE, &word.to_lowercase()))
}

/// Whether a text is capitalised like a name, as in `Ada de Vries, Head of IT (she/her)`.
pub(super) fn is_proper_name(label: &str) -> bool {
    let words = || without_remark(label).split_whitespace();
    let is_lower =
        |word: &str| word.starts_with(char::is_lowercase) && !word.contains(char::is_uppercase);
    may_be_name(label)
        && words().count() <= 2 * RARE_LABEL_WORDS_MAX
        && !words().next_back().is_some_and(is_lower)
        && words().all(|word| !is_lower(word) || is_listed(CONNECTORS, word))
}

fn may_be_name(label: &str) -> bool {
    // A full stop may follow an initial or `Jr`.
    let last_word = label.rsplit([' ', '.']).nth(1).unwrap_or_default();
    let is_abbreviated = last_word.chars().count() == 1
        && last_word.starts_with(char::is_uppercase)
        || is_listed("Jr Sr Dr Inc Ltd Co", last_word);
    is_short(label)
        && !label.contains(['?', '!', '。', '？', '•', '{', '='])
        && (!label.starts_with('(') || label.contains(')'))
        && (!label.ends_with('.') || is_abbreviated)
        && !is_listed(LEAD_INS, &label.to_lowercase())
}

/// A display name without the pronouns, role or company after it.
pub(super) fn without_remark(label: &str) -> &str {
    label.split(['(', '[', '|']).find(|name| !name.is_empty()).unwrap_or(label)
}

/// Whether a word is in a list that spaces separate.
pub(super) fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Whether a text ends like a sentence.
pub(super) fn ends_sentence(text: &str) -> bool {
    text.trim_end_matches(['"', '”', '\'', ')', ' '])
        .ends_with(['.', '?', '!', '…', '。', '？', '！', '؟', '।'])
}

/// How often each label occurs.
pub(super) fn count<'a>(labels: impl Iterator<Item = &'a str>) -> HashMap<&'a str, usize> {
    let mut counts = HashMap::new();
    for label in labels {
        *counts.entry(label).or_default() += 1;
    }
    counts
}

/// Whether a text is not empty and short enough for a label.
pub(super) fn is_short(label: &str) -> bool {
    label.chars().nth(LABEL_CHARS_MAX).is_none() && label.contains(char::is_alphanumeric)
}
