//! Leaves the repeated and prolonged sounds of a stammer out of a transcript, because they would
//! show a disability to everyone who rates the speaker.
//!
//! **Invariant:** the time of a sound goes to its word, so it is neither a pause nor a gap.

mod whole_words;

use super::marks::Recognition;
use super::terms::is_ordinary;

/// A longer false start is a word of its own.
const SOUND_LETTERS_MAX: usize = 4;

/// No spelling has the same letter this often in a row, or once less at the start of a word.
const PROLONGED_FROM: usize = 4;

/// A sound that is said this often is a stammer even in capitals, or without its word.
const CLEAR_REPEATS: usize = 3;

/// Terms that look like one false start.
const TERMS: [&str; 7] = ["t test", "t table", "d day", "b boy", "c corp", "c class", "s shape"];

/// Letters that stand for a number, as in "n nodes".
const VARIABLES: [&str; 3] = ["k", "n", "x"];

/// Syllables that a list of words can have only because of a hyphen after them.
const PREFIXES: [&str; 5] = ["co", "de", "pre", "re", "un"];

/// Languages in which a single consonant can be a word.
const SLAVIC: [&str; 5] = ["cs", "hr", "pl", "sk", "sl"];

/// Removes the sounds from the text and from the words.
pub(super) fn remove(heard: Recognition) -> Recognition {
    let language = heard.transcription.language.clone().unwrap_or_default();
    heard.rewrite(|words| fluent(words.iter().copied(), &language))
}

/// Each word as it was meant, or `None` if it is only a sound.
fn fluent<'a>(words: impl Iterator<Item = &'a str>, language: &str) -> Vec<Option<String>> {
    let mut words = Vec::from_iter(words.map(without_inner_sounds));
    let mut kept = Vec::with_capacity(words.len());
    while kept.len() < words.len() {
        let at = kept.len();
        let before = words[..at].last().map_or(".", String::as_str);
        let sounds = leading_sounds(before, &words[at..], language);
        let count = sounds.max(whole_words::leading(before, &words[at..], language));
        if count == 0 {
            kept.push(Some(words[at].clone()));
            continue;
        }

        if ends_sentence(before) && at + count < words.len() {
            words[at + count] = in_case_of(&words[at], &words[at + count]);
        }
        kept.resize(at + count, None);
    }
    kept
}

/// How many of the first words are attempts at the word after them.
fn leading_sounds(before: &str, words: &[String], language: &str) -> usize {
    let first = sound(&words[0]);
    let is_attempt =
        |word: &&String| is_sound(word, language) && initial(&sound(word)) == initial(&first);
    let mut run = &words[..words.iter().take_while(is_attempt).count()];
    // A short name is no ordinary word either: "S s Sam".
    if let [earlier @ .., last] = run
        && !earlier.is_empty()
        && has_vowel(&sound(last))
        && earlier.iter().all(|attempt| begins(attempt, last))
        && !words.get(run.len()).is_some_and(|next| begins(last, next))
    {
        run = earlier;
    }

    let next = words.get(run.len()).map_or("", String::as_str);
    let leads_to_next = run.iter().all(|attempt| begins(attempt, next));
    let is_capitals = !run.iter().any(|word| word.contains(char::is_lowercase));
    let is_held = |least| run.iter().any(|word| is_prolonged(word, least));
    let is_stammer = match run {
        _ if is_held(PROLONGED_FROM) || leads_to_next && is_held(PROLONGED_FROM - 1) => true,
        _ if is_spelled(before) || is_spelled(next) => false,
        [only] if only.ends_with(['-', '…']) || only.ends_with("...") => leads_to_next,
        [only] => {
            let is_symbol = only.contains(char::is_uppercase)
                || VARIABLES.contains(&first.as_str())
                || before.contains(char::is_numeric);
            language == "en" && !is_symbol && is_false_start(only, next)
        }
        _ if leads_to_next => !is_capitals || run.len() >= CLEAR_REPEATS,
        _ => run.len() >= CLEAR_REPEATS && !is_capitals && !has_vowel(&first) && next != "dot",
    };
    if is_stammer { run.len() } else { 0 }
}

/// Corrects "s-s-smooth", "sssmooth" and "I-I-I".
fn without_inner_sounds(word: &str) -> String {
    let whole = bare(word);
    let parts = Vec::from_iter(whole.split('-'));
    let is_meant = |at: &usize| match &parts[..*at] {
        _ if parts.iter().all(|part| part.eq_ignore_ascii_case(parts[0])) => {
            whole_words::is_opener(parts[0]) && !is_spelled(parts[*at])
        }
        [only] => is_false_start(only, parts[*at]),
        attempts => attempts.iter().all(|attempt| begins(attempt, parts[*at])),
    };
    let mut meant = parts[(1..parts.len()).rfind(is_meant).unwrap_or(0)..].join("-");

    let is_word = meant.chars().all(|c| c.is_alphabetic() || c == '\'');
    if is_word && meant.chars().skip(1).all(|c| !c.is_uppercase()) && has_vowel(&meant) {
        let letters = Vec::from_iter(meant.chars());
        let runs = Vec::from_iter(letters.chunk_by(char::eq_ignore_ascii_case));
        let shortened = |length: usize| -> String {
            let parts = runs.iter().enumerate().map(|(n, run)| {
                let is_held = run.len() + usize::from(n == 0) >= PROLONGED_FROM;
                if is_held && runs.len() > 1 { &run[..length] } else { *run }
            });
            parts.flatten().collect()
        };
        let is_double = is_ordinary(&shortened(2)) && !is_ordinary(&shortened(1));
        meant = shortened(1 + usize::from(is_double));
    }
    word.replacen(whole, &in_case_of(whole, &meant), 1)
}

/// Whether some letters can be a sound, as opposed to a word, a number or an abbreviation.
fn is_sound(word: &str, language: &str) -> bool {
    let sound = sound(word);
    let length = sound.chars().count();
    if !(1..=SOUND_LETTERS_MAX).contains(&length)
        || !sound.chars().all(char::is_alphabetic)
        || bare(word).chars().skip(1).any(char::is_uppercase)
    {
        return false;
    }

    match language {
        _ if word.ends_with('-') || is_prolonged(word, PROLONGED_FROM - 1) => true,
        _ if ends_sentence(word) => false,
        _ if !has_vowel(&sound) => !(SLAVIC.contains(&language) && "k s v w z".contains(&sound)),
        "en" if length == 1 => !"ai".contains(&sound),
        "en" if PREFIXES.contains(&sound.as_str()) => true,
        "en" => !is_ordinary(&bare(word).to_lowercase()),
        _ => false,
    }
}

/// Whether one attempt is enough to tell. With a vowel it may be a prefix, as in "re-read".
fn is_false_start(attempt: &str, word: &str) -> bool {
    let both = format!("{} {word}", bare(attempt)).to_lowercase();
    let is_term = TERMS.iter().any(|term| both.starts_with(term))
        || attempt.chars().skip(1).chain(word.chars()).any(char::is_uppercase)
            && attempt.starts_with(char::is_uppercase);
    begins(attempt, word) && !has_vowel(&sound(attempt)) && !is_term
}

/// Whether a word starts with a sound, and goes on.
fn begins(attempt: &str, word: &str) -> bool {
    let attempt = sound(attempt);
    let word = sound(word);
    attempt.starts_with(char::is_alphabetic)
        && word.chars().nth(attempt.chars().count()).is_some_and(char::is_alphabetic)
        && initial(&attempt) == initial(&word)
        && attempt.chars().zip(word.chars()).skip(1).all(|(a, b)| a == b)
}

/// The first letter, with one spelling for the sound of "k".
fn initial(sound: &str) -> Option<char> {
    sound.chars().next().map(|letter| if "cq".contains(letter) { 'k' } else { letter })
}

/// A word in lower case, with each run of a letter as one: "Sss" and "s-s" are "s".
fn sound(word: &str) -> String {
    let mut letters = Vec::from_iter(bare(word).to_lowercase().chars().filter(|c| *c != '-'));
    letters.dedup();
    letters.into_iter().collect()
}

fn is_prolonged(word: &str, letters_min: usize) -> bool {
    let letters = bare(word).chars().filter(|c| c.is_lowercase() || c.is_uppercase()).count();
    letters >= sound(word).chars().count() + letters_min - 1
}

fn is_spelled(word: &str) -> bool {
    let letter = bare(word);
    letter.len() == 1 && letter.contains(char::is_alphabetic) && !["a", "I"].contains(&letter)
}

/// Letters outside ASCII count as vowels, which keeps their words.
fn has_vowel(letters: &str) -> bool {
    letters.contains(|c: char| !c.is_ascii() || "aeiouyAEIOUY".contains(c))
}

fn ends_sentence(word: &str) -> bool {
    word.ends_with(['.', '?', '!']) && !word.ends_with("...")
}

fn bare(word: &str) -> &str {
    word.trim_matches(|c: char| !c.is_alphanumeric() && !"+#".contains(c))
}

/// A word that starts with a capital if `model` does.
pub(super) fn in_case_of(model: &str, word: &str) -> String {
    let mut letters = word.chars();
    match letters.next().filter(|_| model.starts_with(char::is_uppercase)) {
        Some(first) => first.to_uppercase().chain(letters).collect(),
        None => word.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::speech::{TranscribedWord, Transcription};

    /// Each word takes a second, and the last one is doubtful.
    fn heard(text: &str, language: &str) -> Recognition {
        let words = Vec::from_iter(text.split(' ').zip(0..).map(|(text, n)| TranscribedWord {
            text: text.to_owned(),
            from_s: f64::from(n),
            to_s: f64::from(n + 1),
        }));
        let doubtful = vec![words.len() - 1];
        let language = Some(language.to_owned());
        let transcription =
            Transcription { text: text.to_owned(), words, language, unclear: false };
        remove(Recognition { transcription, doubtful })
    }

    #[test]
    fn sounds_are_left_out_and_their_time_goes_to_a_word() {
        for (language, text, expected) in [
            ("en", "the mmmmmm monthly plan", "the monthly plan"),
            ("en", "a p p p project w went well", "a project went well"),
            ("en", "S, s, st, starting with k k customers", "Starting with customers"),
            ("en", "B-b-but we sssold a t-t-two-year plan", "But we sold a two-year plan"),
            ("en", "I pre pre prepared the ma- manual", "I prepared the manual"),
            ("en", "ask S s Sam for the D D D data", "ask Sam for the data"),
            ("en", "it was f f f uh good, s s s", "it was uh good,"),
            ("en", "I I I went to the, the shop and-and paid paid", "I went to the shop and paid"),
            ("en", "We... we knew that, that, that I-I-I had won", "We knew that I had won"),
            ("de", "Ich ich ich habe die die die Kosten", "Ich habe die Kosten"),
            ("de", "die K k Kosten sch sch schnell", "die Kosten schnell"),
        ] {
            let Transcription { text: found, words, .. } = heard(text, language).transcription;
            assert_eq!(found, expected);
            assert!(found.split(' ').eq(words.iter().map(|word| &word.text)));
            let seconds: f64 = words.iter().map(|word| word.to_s - word.from_s).sum();
            assert_eq!(seconds as usize, text.split(' ').count());
        }
        assert_eq!(heard("we s s sold", "en").doubtful, [1]);
    }

    #[test]
    fn letters_numbers_and_meant_repeats_stay() {
        for (language, text) in [
            ("en", "It is spelled A N N, n e t t then B-O-B, at w w w dot org or www.example.org"),
            ("en", "Call 5 5 5 50000, 1-1-12 or two two twenty about the AAA account in phase III"),
            ("en", "I knew that that had had very very few, no no notes. Notes on pay, pay rose"),
            ("en", "Dial nine nine nine in Pago Pago, fifty fifty, for A A A or A-A-A ratings"),
            ("en", "Plan B because C, C++ and C code re-read n nodes, a t-test and a 5 m margin"),
            ("en", "The CSS styles, PR process, dev development and co-coordinator. Hmm, mmm"),
            ("en", "The tools we have have been what I am good at at work"),
            ("en", "I got an A, a first, and in phase I, I met the WHO who paid"),
            ("de", "für die, die die Kosten tragen"),
            ("de", "die die dienen der Schifffahrt, S-Serie und Ein- und Ausgang"),
            ("pl", "w w Warszawie z zespołem"),
            ("ja", "はい はい はいはい ええええ"),
        ] {
            assert_eq!(heard(text, language).transcription.text, text);
        }
    }
}
