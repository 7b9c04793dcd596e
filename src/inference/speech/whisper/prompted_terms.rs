//! Copies the spelling of names from a prompted transcript into an unprompted one.
//!
//! A prompt makes a model skip sentences and write names that were not said. So a prompted term is
//! only used where the unprompted text has something that sounds like it.

use std::ops::Range;

use super::word_timestamps::AlignedWord;

/// The most words that a name is mistaken for, as in "rabbit M Q".
const WORDS_MAX: usize = 4;

/// How far the times of one word differ between two transcripts.
const TIME_TOLERANCE_S: f64 = 0.3;

/// The least similarity of a term to the words that it replaces.
const SIMILARITY_MIN: f32 = 0.55;

/// The same if they are all ordinary words, as in "key clock".
const PHRASE_SIMILARITY_MIN: f32 = 0.75;

/// Letters that sound alike.
const ALIKE: [&str; 8] = ["aeiouy", "ckqgx", "cszx", "dt", "bp", "fvwp", "mn", "gj"];

/// The terms of a prompt.
pub(super) struct PromptedTerms<'a> {
    /// Terms separated by commas.
    pub(super) prompt: &'a str,
    /// Whether a word in lower case is common in the language.
    pub(super) is_common: &'a dyn Fn(&str) -> bool,
}

impl PromptedTerms<'_> {
    /// Whether a prompted transcript could change any of these words.
    pub(super) fn may_apply(&self, words: &[AlignedWord]) -> bool {
        let is_ordinary = self.ordinary(words);
        self.prompt.split(", ").any(|term| {
            let is_exact = |word: &AlignedWord| bare(&word.text) == term;
            matches(term, words, &is_ordinary).any(|(span, _)| !words[span].iter().any(is_exact))
        })
    }

    /// Replaces the words for which `prompted` has a term that sounds alike.
    pub(super) fn apply(&self, words: &mut Vec<AlignedWord>, prompted: &[AlignedWord]) {
        for name in prompted {
            let is_written = |term: &&str| term.to_lowercase() == bare(&name.text).to_lowercase();
            let Some(term) = self.prompt.split(", ").find(is_written) else { continue };
            let is_near = |word: &AlignedWord| {
                word.from_s < name.to_s + TIME_TOLERANCE_S
                    && name.from_s < word.to_s + TIME_TOLERANCE_S
            };
            let best = matches(term, words, &self.ordinary(words))
                .filter(|(span, _)| words[span.clone()].iter().all(is_near))
                .max_by(|a, b| a.1.total_cmp(&b.1).then(b.0.len().cmp(&a.0.len())));
            let Some((span, _)) = best else { continue };
            let (first, last) = (&words[span.start], &words[span.end - 1]);
            let before = first.text.split(is_spelling).next().unwrap_or_default();
            let after = last.text.rsplit(is_spelling).next().unwrap_or_default();
            let text = format!("{before}{}{after}", bare(&name.text));
            let word = AlignedWord { text, from_s: first.from_s, to_s: last.to_s, ..*name };
            words.splice(span, [word]);
        }
    }

    /// For each word, whether it is common and not capitalised as a name.
    fn ordinary(&self, words: &[AlignedWord]) -> Vec<bool> {
        let is_ordinary = |(at, word): (usize, &AlignedWord)| {
            let stem = bare(&word.text).split('\'').next().unwrap_or_default();
            let is_first = at == 0 || words[at - 1].text.ends_with(['.', '?', '!']);
            (is_first || stem == "I" || !stem.starts_with(char::is_uppercase))
                && (self.is_common)(&stem.to_lowercase())
        };
        words.iter().enumerate().map(is_ordinary).collect()
    }
}

/// The runs of words that a term may replace, each with its similarity.
fn matches(
    term: &str,
    words: &[AlignedWord],
    is_ordinary: &[bool],
) -> impl Iterator<Item = (Range<usize>, f32)> {
    let term: Vec<char> = letters(term).collect();
    let spans = (0..words.len()).flat_map(|at| (1..=WORDS_MAX).map(move |count| at..at + count));
    spans.filter_map(move |span| {
        let heard: Vec<char> =
            words.get(span.clone())?.iter().flat_map(|word| letters(&word.text)).collect();
        let least = match &is_ordinary[span.clone()] {
            [true] => 1.0,
            several if !several.contains(&false) => PHRASE_SIMILARITY_MIN,
            _ => SIMILARITY_MIN,
        };
        let found = similarity(&term, &heard);
        (found >= least).then_some((span, found))
    })
}

fn is_spelling(c: char) -> bool {
    c.is_alphanumeric() || "+#".contains(c)
}

/// A word without the punctuation around it.
fn bare(word: &str) -> &str {
    word.trim_matches(|c| !is_spelling(c))
}

fn letters(word: &str) -> impl Iterator<Item = char> {
    word.chars().filter(|c| is_spelling(*c)).flat_map(char::to_lowercase)
}

/// From 0 to 1, by an edit distance in which letters that sound alike cost half.
fn similarity(a: &[char], b: &[char]) -> f32 {
    let mut row: Vec<usize> = (0..=b.len()).map(|at| 2 * at).collect();
    for x in a {
        let mut diagonal = row[0];
        row[0] += 2;
        for (at, y) in b.iter().enumerate() {
            let is_alike = ALIKE.iter().any(|group| group.contains(*x) && group.contains(*y));
            let replaced = diagonal + if x == y { 0 } else { 2 - usize::from(is_alike) };
            diagonal = row[at + 1];
            row[at + 1] = replaced.min(diagonal + 2).min(row[at] + 2);
        }
    }
    1.0 - row[b.len()] as f32 / (2 * a.len().max(b.len()).max(1)) as f32
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Spreads the words over four seconds.
    fn words(text: &str) -> Vec<AlignedWord> {
        let time = |at: usize| 4.0 * at as f64 / text.split(' ').count() as f64;
        let word = |(at, word)| AlignedWord {
            text: format!(" {word}"),
            from_s: time(at),
            to_s: time(at + 1),
            probability: 1.0,
        };
        text.split(' ').enumerate().map(word).collect()
    }

    #[test]
    fn a_prompt_changes_only_the_spelling_of_names() {
        let is_common = |word: &str| word.len() <= 5;
        let terms = PromptedTerms { prompt: "Voss, Keycloak, Grafana", is_common: &is_common };
        for (plain, prompted, expected) in [
            ("We use Graffona.", "He used Grafana,", "We use Grafana."),
            ("We use key clock.", "We use Keycloak.", "We use Keycloak."),
            ("My boss left.", "My Voss left.", "My boss left."),
            ("Was it so?", "Voss it so?", "Was it so?"),
            ("Ask Miriam.", "Ask Grafana.", "Ask Miriam."),
            ("It ran. It was fast.", "It ran.", "It ran. It was fast."),
            ("Ross met a man", "Ross met a Voss", "Ross met a man"),
        ] {
            let mut found = words(plain);
            assert!(plain == expected || terms.may_apply(&found), "{plain}");
            terms.apply(&mut found, &words(prompted));
            let text: String = found.into_iter().map(|word| word.text).collect();
            assert_eq!(text.trim(), expected);
        }
        assert!(!terms.may_apply(&words("We use Grafana.")));
    }
}
