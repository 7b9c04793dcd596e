//! The words of an answer without its fillers and stumbles, and phrases to find among them.

use std::collections::BTreeMap;

use crate::clauses::Span;

const FILLERS: [&str; 9] = ["um", "umm", "uh", "uhm", "er", "erm", "ah", "eh", "hmm"];

const REPORTING_VERBS: [&str; 14] = [
    "said",
    "saying",
    "says",
    "shouted",
    "shouting",
    "yelled",
    "yelling",
    "screamed",
    "screaming",
    "complained",
    "complaining",
    "accused",
    "ranted",
    "ranting",
];

/// One word in lower case, without apostrophes: people type "dont" and "don't" alike.
pub(crate) struct Word {
    pub(crate) text: String,
    pub(crate) span: Span,
    /// Whether punctuation follows it.
    pub(crate) ends_clause: bool,
}

/// Phrases divided by `|`. A final `*` stands for any ending, and `_` for up to two words.
pub(crate) struct Phrases(BTreeMap<u8, Vec<Vec<&'static str>>>);

/// "We'll" and "I'll" must not become "well" and "ill".
const KEPT_APOSTROPHE: [&str; 4] = ["we'll", "i'll", "we're", "we'd"];

/// The words of a text. A word that is said twice in a row counts once.
pub(crate) fn of(text: &str) -> Vec<Word> {
    let chars: Vec<char> = text.chars().map(|c| if c == '’' { '\'' } else { c }).collect();
    let is_inside = |c: &char| c.is_alphanumeric() || *c == '\'';
    let (mut words, mut at) = (Vec::<Word>::new(), 0);
    for run in chars.chunk_by(|a, b| is_inside(a) == is_inside(b)) {
        let span = (at, at + run.len() as u32);
        at = span.1;
        if !is_inside(&run[0]) {
            if let Some(last) = words.last_mut() {
                last.ends_clause |= run.iter().any(|c| ".,;:!?—–\n".contains(*c));
            }
            continue;
        }
        let mut text = run.iter().collect::<String>().to_lowercase();
        if !KEPT_APOSTROPHE.contains(&text.as_str()) {
            text.retain(|c| c != '\'');
        }
        let is_repeat = words.last().is_some_and(|last| last.text == text);
        if !(text.is_empty() || is_repeat || FILLERS.contains(&text.as_str())) {
            words.push(Word { text, span, ends_clause: false });
        }
    }
    words
}

/// Whether a text has "um" or the like.
pub(crate) fn has_fillers(text: &str) -> bool {
    let is_filler = |word: &str| FILLERS.iter().any(|filler| word.eq_ignore_ascii_case(filler));
    // In capitals it is an abbreviation, such as ER.
    text.split(|c: char| !c.is_alphanumeric())
        .any(|word| is_filler(word) && word.contains(char::is_lowercase))
}

/// Whether these words tell what someone other than the speaker said.
pub(crate) fn reports_speech(words: &[Word]) -> bool {
    let is_speaker = |word: &Word| ["i", "we", "ive", "im"].contains(&&*word.text);
    let is_verb = |at: &usize| REPORTING_VERBS.contains(&&*words[*at].text);
    let mut verbs = (1..words.len()).filter(is_verb);
    verbs.any(|at| !words[at.saturating_sub(2)..at].iter().any(is_speaker))
}

/// From the first of some words to the last.
pub(crate) fn span(words: &[Word]) -> Option<Span> {
    Some((words.first()?.span.0, words.last()?.span.1))
}

impl Phrases {
    pub(crate) fn of(list: &'static str) -> Phrases {
        Phrases::from(list.split('|').map(str::trim))
    }

    /// Single words, divided by white space.
    pub(crate) fn of_words(list: &'static str) -> Phrases {
        Phrases::from(list.split_whitespace())
    }

    fn from(phrases: impl Iterator<Item = &'static str>) -> Phrases {
        let mut by_letter: BTreeMap<u8, Vec<_>> = BTreeMap::new();
        for phrase in phrases {
            let letter = phrase.bytes().next().unwrap_or_default();
            by_letter.entry(letter).or_default().push(phrase.split(' ').collect());
        }
        Phrases(by_letter)
    }

    /// The index of the first and past the last word of each match. They do not overlap.
    pub(crate) fn find(&self, words: &[Word]) -> Vec<(usize, usize)> {
        let (mut found, mut at) = (Vec::new(), 0);
        while let Some(word) = words.get(at) {
            let phrases = self.0.get(&word.text.as_bytes()[0]).into_iter().flatten();
            let length = phrases.filter_map(|phrase| matched(phrase, &words[at..])).max();
            found.extend(length.map(|length| (at, at + length)));
            at += length.unwrap_or(1);
        }
        found
    }

    pub(crate) fn count(&self, words: &[Word]) -> usize {
        self.find(words).len()
    }

    pub(crate) fn spans(&self, words: &[Word]) -> Vec<Span> {
        self.find(words).into_iter().filter_map(|(from, to)| span(&words[from..to])).collect()
    }
}

/// How many words at the start are this phrase.
fn matched(phrase: &[&str], words: &[Word]) -> Option<usize> {
    let Some((first, rest)) = phrase.split_first() else { return Some(0) };
    if *first == "_" {
        return (0..=2).find_map(|skipped| Some(skipped + matched(rest, words.get(skipped..)?)?));
    }
    let word = &words.first()?.text;
    let fits = first.strip_suffix('*').map_or(word == first, |start| word.starts_with(start));
    if fits { Some(1 + matched(rest, &words[1..])?) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phrase_is_found_through_fillers_stumbles_and_either_apostrophe() {
        let phrases = Phrases::of("dont _ care*|we'll");
        let text = "Café: I don’t, um, really really care. Well, I dont know.";
        let found = phrases.spans(&of(text));
        let [only] = found[..] else { panic!("{found:?}") };
        assert_eq!(crate::wording::slice(text, only), "don’t, um, really really care");
        assert_eq!(phrases.count(&of("' '' we'll")), 1);
    }
}
