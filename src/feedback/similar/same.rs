//! Decides whether a typed question means a built-in one. It needs no model.
//!
//! **Invariant:** a word that no wording of the question has prevents the match, unless it is listed
//! as ignored or optional. So "weakness" never finds "strength", and "not" never finds anything.
//!
//! **Invariant:** another person has the same role in both, so "a colleague helped you" never finds
//! "you helped a colleague".

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use greenroom_domain::interviews::kit::KitQuestion;
use serde::Deserialize;

use super::QUESTIONS;
use crate::words::{self, Phrases, Word};

/// A built-in question's first sentence with fewer terms says too little to stand for it.
const OPENING_TERMS_MIN: usize = 3;

/// A shorter stem is part of too many other words.
const STEM_BYTES_MIN: usize = 3;

/// Words between a preposition and its person.
const DETERMINERS: [&str; 6] = ["a", "an", "the", "your", "our", "another"];

/// What a text asks about: the names of its synonyms, and the stems of its other words.
type Terms = BTreeSet<(String, Role)>;

/// The part that a person has in a question. Any other term is `Plain`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    /// "You helped a colleague".
    Plain,
    /// "A colleague helped you", or "you were helped by a colleague".
    Actor,
    /// "You got help from a colleague".
    Source,
}

/// A synonym's name or a word's stem, with the index of its first word.
struct Term {
    name: String,
    at: usize,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WordingsFile {
    ignored: String,
    optional: String,
    people: BTreeSet<String>,
    synonyms: BTreeMap<String, String>,
    wordings: BTreeMap<String, Vec<String>>,
}

/// A built-in question that can be offered.
struct Known {
    question: &'static KitQuestion,
    wordings: Vec<Terms>,
    /// The terms that a typed question may have.
    allowed: Terms,
}

static FILE: LazyLock<WordingsFile> = LazyLock::new(|| {
    let file = toml::from_str(include_str!("../../../assets/questions/wordings.toml"));
    file.expect("invariant: the built-in wordings are valid")
});

static IGNORED: LazyLock<BTreeSet<&str>> =
    LazyLock::new(|| FILE.ignored.split_whitespace().collect());

static SYNONYMS: LazyLock<Vec<(&str, Phrases)>> = LazyLock::new(|| {
    FILE.synonyms.iter().map(|(name, list)| (name.as_str(), Phrases::of(list))).collect()
});

static OPTIONAL: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    in_order(&words::of(&FILE.optional)).into_iter().map(|term| term.name).collect()
});

static KNOWN: LazyLock<Vec<Known>> = LazyLock::new(|| {
    let optional: Terms = OPTIONAL.iter().map(|name| (name.clone(), Role::Plain)).collect();
    let known = |question: &'static KitQuestion| {
        let listed = FILE.wordings.get(&question.id).into_iter().flatten();
        let mut wordings: Vec<Terms> = listed.map(|text| terms(text)).collect();
        let opening = sentences(&question.text).next().map(terms);
        wordings.extend(opening.filter(|it| it.len() >= OPENING_TERMS_MIN));
        wordings.push(terms(&question.text));

        let allowed = wordings.iter().flatten().chain(&optional).cloned().collect();
        Known { question, wordings, allowed }
    };

    let all = QUESTIONS.iter().map(|(question, _)| question);
    all.filter(|question| !question.looks_for.is_empty() && question.code.is_empty())
        .map(known)
        .collect()
});

/// The built-in question that a typed one means, if there is one.
pub fn same_question(text: &str) -> Option<&'static KitQuestion> {
    if let Some(whole) = find(text) {
        return Some(whole);
    }

    // Later sentences ask for details, unless one of them is another question.
    let mut sentences = sentences(text);
    let first = find(sentences.next()?)?;
    sentences.filter_map(find).all(|other| other.text == first.text).then_some(first)
}

/// The question with the longest wording that the text contains.
fn find(text: &str) -> Option<&'static KitQuestion> {
    let typed = terms(text);
    let possible = KNOWN.iter().filter(|known| typed.is_subset(&known.allowed));
    let matches = possible.flat_map(|known| {
        let contained = known.wordings.iter().filter(|it| !it.is_empty() && it.is_subset(&typed));
        contained.map(|wording| (known.question, wording.len()))
    });
    matches.min_by_key(|(_, length)| Reverse(*length)).map(|(question, _)| question)
}

fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.split(['.', '?', '!']).filter(|sentence| sentence.contains(char::is_alphabetic))
}

fn terms(text: &str) -> Terms {
    let words = words::of(text);
    let terms = in_order(&words);

    let with_role = |(n, term): (usize, &Term)| {
        let role = role_of(term, terms.get(n + 1), &words);
        (term.name.clone(), role)
    };
    terms.iter().enumerate().map(with_role).collect()
}

/// A person acts if the next term follows them without a "you" in between.
fn role_of(term: &Term, next: Option<&Term>, words: &[Word]) -> Role {
    if !FILE.people.contains(&term.name) || words[term.at].text == "us" {
        return Role::Plain;
    }

    let acts = next.is_some_and(|next| {
        let has_you = words[term.at..=next.at].iter().any(|word| word.text.starts_with("you"));
        !has_you && !OPTIONAL.contains(&next.name)
    });
    let mut before = words[..term.at].iter().rev().map(|word| word.text.as_str());
    match before.find(|word| !DETERMINERS.contains(word)) {
        Some("from") => Role::Source,
        Some("by") => Role::Actor,
        _ if acts => Role::Actor,
        _ => Role::Plain,
    }
}

fn in_order(words: &[Word]) -> Vec<Term> {
    let mut synonyms: Vec<(usize, usize, &str)> = Vec::new();
    for (name, phrases) in SYNONYMS.iter() {
        synonyms.extend(phrases.find(words).into_iter().map(|(from, to)| (from, to, *name)));
    }

    let (mut terms, mut at) = (Vec::new(), 0);
    while let Some(word) = words.get(at) {
        let longest = synonyms.iter().filter(|(from, ..)| *from == at).max();
        match longest {
            Some((_, _, name)) => terms.push(Term { name: (*name).to_owned(), at }),
            None if IGNORED.contains(word.text.as_str()) => {}
            None => terms.push(Term { name: stem(&word.text).to_owned(), at }),
        }
        at = longest.map_or(at + 1, |(_, to, _)| *to);
    }
    terms
}

fn stem(word: &str) -> &str {
    let endings = ["ying", "ied", "ing", "ed", "es", "s", "e", "y"];
    let mut stems = endings.iter().filter_map(|ending| word.strip_suffix(ending));
    stems.find(|stem| stem.len() >= STEM_BYTES_MIN).unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id_of(text: &str) -> Option<&str> {
        same_question(text).map(|question| question.id.as_str())
    }

    #[test]
    fn classics_are_found_in_other_words() {
        for (text, id) in [
            ("What is your greatest weakness?", "weakness"),
            ("what’s your biggest strength", "strengths"),
            ("Why do you want to leave your current role?", "why-leaving"),
            ("Why do you want to join Acme?", "why-this-company"),
            ("Provide an example of dealing with an angry customer.", "customer-focus-2"),
            ("Where do you see yourself in 5 years?", "five-years"),
            ("Describe a time you failed. What would you do differently?", "time-you-failed"),
        ] {
            assert_eq!(id_of(text), Some(id), "{text}");
        }
    }

    #[test]
    fn opposites_and_other_subjects_are_not_found() {
        for text in [
            "Why should we not hire you?",
            "Tell me about a time you agreed with your manager.",
            "What are your strengths and weaknesses?",
            "What are your strengths? And your weaknesses?",
            "What is the greatest weakness of our product?",
            "What are our goals?",
            "Tell me about a time you met a deadline.",
            "How would you describe your boss?",
            "What do you know about Python?",
            "Was ist Ihre größte Schwäche?",
            "Why?",
            "",
        ] {
            assert_eq!(id_of(text), None, "{text}");
        }
    }

    #[test]
    fn a_reversed_question_is_not_found() {
        for (known, reversed) in [
            ("Tell us a time you helped a peer.", "Tell us a time a peer helped you."),
            ("Describe a time you helped a colleague.", "Describe a time a colleague helped you."),
            ("A time you helped a co-worker?", "A time you were helped by a co-worker?"),
            ("A time you helped a teammate?", "A time you got help from a teammate?"),
            ("What can you offer us?", "What can we offer you?"),
            ("What do you know about us?", "What do we know about you?"),
            ("Why should we hire you?", "Why should you hire us?"),
            ("What do you expect from a manager?", "What does a manager expect from you?"),
            ("How do you like to be managed?", "How do you like to manage?"),
            ("A time you led a team?", "A time you were led in a team?"),
            ("A time your work was criticised?", "A time you had to give criticism at work?"),
            ("What did you like least about your job?", "What did you like most about your job?"),
            ("What did you dislike about your last job?", "What did you like about your last job?"),
        ] {
            assert!(id_of(known).is_some(), "{known}");
            assert_eq!(id_of(reversed), None, "{reversed}");
        }
    }

    #[test]
    fn every_listed_wording_finds_its_own_question() {
        for (id, wordings) in &FILE.wordings {
            assert_eq!(KNOWN.iter().filter(|it| it.question.id == *id).count(), 1, "{id}");
            for text in wordings {
                assert_eq!(id_of(text), Some(id.as_str()), "{text}");
            }
        }
    }
}
