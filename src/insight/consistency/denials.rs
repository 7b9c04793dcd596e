//! Contradictions between a denial ("I have never used X") and a statement that affirms it.
//!
//! Only unqualified denials about the speaker count: "not in production" or "never alone" is
//! compatible with the other statement. All denied terms must occur in one clause of the other
//! text, and must be more than common words.

use std::collections::BTreeMap;
use std::ops::Range;

use super::super::cv::job_titles;
use super::super::cv::parser;
use super::super::text::lexicon::{WordClass, WordList, stem_hash};
use super::super::text::{Document, Punctuation};
use super::Clash;
use super::clauses::StatedClause;
use super::topic_words::{all_stems, names, stems, weight};

/// What one text denies and affirms.
#[derive(Debug, Default)]
pub(super) struct Denials {
    denied: Vec<StemmedSpan>,
    affirmed: Vec<StemmedSpan>,
    /// For each stem, the affirmed statements that contain it.
    by_word: BTreeMap<u32, Vec<usize>>,
}

/// A stretch of text with the stems of its words, sorted.
#[derive(Debug)]
struct StemmedSpan {
    span: (u32, u32),
    stems: Vec<u32>,
    /// The denial's verb, which need not match: "never driven a bus", "bus licence".
    verb: Option<u32>,
}

/// Words that qualify a denial.
const QUALIFIERS: WordList = WordList::of(
    "again alone anymore bad better big longer much now often always once own perfect properly \
     proper real really such today tonight twice well without until till since during after \
     except only officially professionally production directly there fully whole enough more \
     new further next else out outside every abroad this that these those his her their our your",
);

/// Words that introduce a place or time that limits a denial.
pub(super) const FRONT: WordList = WordList::of("in at on for during with");

/// Phrases that keep a denial absolute.
const ABSOLUTE_PHRASES: [&str; 15] = [
    "at all",
    "so far",
    "yet",
    "before",
    "up to now",
    "until now",
    "in my life",
    "in my whole life",
    "in all my life",
    "in my career",
    "in my hands",
    "in my hand",
    "myself",
    "either",
    "in that job",
];

/// Light words. Denying one of them denies its object.
const LIGHT: WordList = WordList::of(
    "had have got used use seen saw met known knew know touched tried done did do made taken took \
     take given gave held run ran organised organized bothered sat learned learnt written wrote \
     driven drove drive spoken spoke speak understand heard needed owned own programmed coded code \
     operated flown flew been responsible involved worked anything anyone anybody single line \
     experience opened",
);

/// Verbs of ability: "I don't speak German".
const KNOWS: WordList = WordList::of("speak understand drive use own swim code cook have know");

/// Mishaps. A speaker who never had one may still have handled other people's.
const MISHAPS: WordList = WordList::of(
    "accident accidents complaint complaints error errors mistake mistakes incident incidents \
     failure failures fire fires injury injuries problem problems delay delays loss losses \
     damage trouble",
);

/// Words that start a qualifying clause: "a rota that everybody liked".
const CLAUSE_OPENERS: WordList = WordList::of("that which who where when while until unless since");

/// A denial with more terms is about an event, not a thing.
const DENIED_MAX: usize = 3;

/// Maximum statements indexed per stem.
const PLACES_MAX: usize = 20;

/// Groups of synonymous verbs for managing people. Denying one denies the group.
const MANAGEMENT_VERBS: [WordList; 4] = [
    WordList::of(
        "lead led leads leading manage managed managing supervise supervised supervising \
         headed",
    ),
    WordList::of("train trained training teach taught teaching"),
    WordList::of("dismiss dismissed fire fired sack sacked"),
    WordList::of("hire hired hiring recruit recruited recruiting"),
];

const PEOPLE: WordList = WordList::of(
    "people staff team crew men women anyone anybody somebody someone others them him her man \
     woman reports",
);

/// Maximum words between such a verb and its object.
const OBJECT_DISTANCE_MAX: usize = 4;

impl Denials {
    pub(super) fn read(document: &Document, pieces: &[StatedClause]) -> Denials {
        let mut found = Denials::default();
        for (number, piece) in pieces.iter().enumerate() {
            let span = document.span(piece.words.clone());
            // "She said: I have never used it"
            let sentence = document.sentence_at(piece.words.start).start;
            let quoted = (sentence..piece.not.unwrap_or(sentence)).any(|at| {
                matches!(document.fold_at(at), "said" | "says" | "told" | "true")
                    && !document.bits_at(at.saturating_sub(1)).any(WordClass::I)
            });
            match piece.not {
                Some(_) if quoted => {}
                // "No employees, never had one."
                Some(not) if piece.own || not == piece.words.start => {
                    let before = number.checked_sub(1).map(|before| &pieces[before]);
                    found.deny(span, denied(document, piece, not, before));
                }
                None if piece.own => found.affirm(document, piece.words.clone()),
                _ => {}
            }
        }
        found
    }

    fn affirm(&mut self, document: &Document, words: Range<usize>) {
        let mut stems = all_stems(document, words.clone());
        stems.extend(words.clone().filter_map(|at| management_action(document, at, words.end)));
        stems.sort_unstable();
        stems.dedup();
        for stem in &stems {
            let places = self.by_word.entry(*stem).or_default();
            if places.len() < PLACES_MAX {
                places.push(self.affirmed.len());
            }
        }
        self.affirmed.push(StemmedSpan { span: document.span(words), stems, verb: None });
    }

    /// Treats "no" in reply to "have you ever" as a denial of the question's subject.
    pub(super) fn answer(&mut self, question: &Document, answer: &Document) {
        let you = (1..question.tokens.len())
            .find(|&at| question.fold_at(at - 1) == "have" && question.fold_at(at) == "you");
        let (Some(you), Some(first)) = (you, answer.tokens.get(0)) else {
            return;
        };
        let no = match answer.fold_at(0) {
            "never" | "nope" => true,
            "no" => {
                first.after >= Punctuation::Comma
                    || answer.bits_at(1).any(WordClass::I.or(WordClass::NOT))
            }
            _ => false,
        };
        let all = question.tokens.len();
        let ends = |at: &usize| question.tokens[*at].after >= Punctuation::Comma;
        let end = (you..all).find(ends).map_or(all, |at| at + 1);
        if no {
            let span = answer.span(answer.sentences[0].clone());
            self.deny(span, denied_terms(question, you + 1..end));
        }
    }

    fn deny(&mut self, span: (u32, u32), (verb, mut stems): (Option<u32>, Vec<u32>)) {
        stems.sort_unstable();
        stems.dedup();
        if (1..=DENIED_MAX).contains(&stems.len()) {
            self.denied.push(StemmedSpan { span, stems, verb });
        }
    }

    pub(super) fn compare(&self, before: &Denials) -> Vec<Clash> {
        let clash = |before, now| Clash { before, now, rule: "negation.never" };
        let old =
            before.denied.iter().filter_map(|no| Some(clash(no.span, self.find_affirmation(no)?)));
        let new =
            self.denied.iter().filter_map(|no| Some(clash(before.find_affirmation(no)?, no.span)));
        old.chain(new).collect()
    }

    /// Finds a statement with all denied terms. A speaker who never used Excel macros may know
    /// Excel.
    fn find_affirmation(&self, denied: &StemmedSpan) -> Option<(u32, u32)> {
        let places = |stem: &u32| self.by_word.get(stem);
        let rarest = denied.stems.iter().map(places).min_by_key(|at| at.map_or(0, Vec::len))??;
        let candidates = rarest.iter().map(|at| &self.affirmed[*at]);
        let whole = |candidates: &&StemmedSpan| {
            let has = |stem: &u32| candidates.stems.binary_search(stem).is_ok();
            // Common words match by chance.
            let total_weight: usize = denied.stems.iter().map(|stem| weight(*stem)).sum();
            let verb = denied.verb.is_some_and(|verb| has(&verb));
            denied.stems.iter().all(has) && total_weight + usize::from(verb) > 1
        };
        candidates.into_iter().find(whole).map(|candidates| candidates.span)
    }
}

/// The verb and terms that a clause denies; empty if the denial is qualified.
fn denied(
    document: &Document,
    piece: &StatedClause,
    not: usize,
    before: Option<&StatedClause>,
) -> (Option<u32>, Vec<u32>) {
    let word = |at: usize| document.fold_at(at);
    let (start, last) = (piece.words.start, piece.words.end);
    let back = |far: usize| not.checked_sub(far).filter(|at| *at >= start).map_or("", word);
    let is_i = |far: usize| not >= start + far && document.bits_at(not - far).any(WordClass::I);
    let mine =
        not == start || is_i(1) || matches!(back(1), "have" | "was" | "am" | "do") && is_i(2);
    let whole = match word(not) {
        "never" | "haven't" => true,
        "not" => matches!(back(1), "have" | "i've") || KNOWS.has(word(not + 1)),
        "don't" | "can't" | "cannot" => KNOWS.has(word(not + 1)),
        "no" => matches!(back(1), "have" | "got" | "i've") || not == start,
        _ => false,
    };
    let continues =
        document.tokens[last - 1].after < Punctuation::Comma && CLAUSE_OPENERS.has(word(last));
    // "In the factory I never …"
    let there = FRONT.has(word(start)) || matches!(word(start), "then" | "since");
    if !(mine || word(not) == "no") || !whole || continues || there {
        return (None, Vec::new());
    }
    let (verb, found) = denied_terms(document, not + 1..last);
    if !found.is_empty() || is_limited(document, start..not) {
        return (verb, found);
    }
    // "HPLC I have not used"
    let front = stems(document, start..not);
    // "I've read about Kafka, but I have never used it"
    let names_it = |at: usize| matches!(word(at), "it" | "that" | "them" | "one");
    let named = matches!(word(not), "never" | "haven't" | "not") && (not..last).any(names_it);
    let open = before.filter(|before| named && front.is_empty() && before.words.end == start);
    (verb, open.map_or(front, |before| names(document, before.words.clone())))
}

/// Whether these words qualify a denial.
fn is_limited(document: &Document, mut words: Range<usize>) -> bool {
    words.any(|at| {
        // "Never a budget of twelve million" denies the number, not the activity.
        let counted = document.tokens[at].number || document.bits_at(at).any(WordClass::NUMBER);
        let twice = document.bits_at(at).any(WordClass::NOT) && document.fold_at(at) != "not";
        counted && document.fold_at(at) != "one" || twice || QUALIFIERS.has(document.fold_at(at))
    })
}

/// The verb and terms that these words deny: "sold cars" from "ever sold cars before".
fn denied_terms(document: &Document, words: Range<usize>) -> (Option<u32>, Vec<u32>) {
    const NOTHING: (Option<u32>, Vec<u32>) = (None, Vec::new());
    let word = |at: usize| document.fold_at(at);
    // "Selenium or any such tool" denies each, so the first is enough.
    let mut end = words.clone().find(|at| word(*at) == "or").unwrap_or(words.end);
    let is_ever = |end: usize| {
        ABSOLUTE_PHRASES.iter().map(|phrase| phrase.split(' ')).find_map(|phrase| {
            let length = phrase.clone().count();
            let from = end.checked_sub(length).filter(|from| *from >= words.start)?;
            phrase.enumerate().all(|(at, one)| word(from + at) == one).then_some(length)
        })
    };
    while let Some(length) = is_ever(end) {
        end -= length;
    }
    let words = words.start..end;
    let first = words.start + usize::from(word(words.start) == "ever");
    // A CV may name a firm that was a customer.
    let names_employer = word(first) == "worked" && matches!(word(first + 1), "for" | "at" | "in");
    let mishap = words.clone().any(|at| MISHAPS.has(word(at)));
    if is_limited(document, words.clone()) || names_employer || mishap {
        return NOTHING;
    }
    // "Never led people" is absolute; "never led a team abroad" is not.
    let people = words
        .clone()
        .rev()
        .find(|at| PEOPLE.has(word(*at)) || !document.bits_at(*at).any(WordClass::FUNCTION));
    if people.is_some_and(|at| PEOPLE.has(word(at)))
        && let Some(action) = words.clone().find_map(|at| management_action(document, at, end))
    {
        return (None, vec![action]);
    }
    let content_words = || words.clone().filter(|at| !LIGHT.has(word(*at)));
    // Denials about places depend on the time, so they are skipped.
    if content_words()
        .all(|at| document.bits_at(at).any(WordClass::FUNCTION) || parser::is_place(word(at)))
    {
        return NOTHING;
    }
    let verb = document.tokens.get(first).filter(|_| LIGHT.has(word(first)));
    (verb.map(|verb| verb.stem), all_stems(document, content_words()))
}

/// A key for the kind of people management described here, if any: "led a ward team", "sacked him".
fn management_action(document: &Document, at: usize, end: usize) -> Option<u32> {
    let word = document.fold_at(at);
    let kind = MANAGEMENT_VERBS.iter().find(|verbs| verbs.has(word))?;
    let people = |at: usize| {
        let word = document.fold_at(at);
        PEOPLE.has(word) || word.ends_with('s') && job_titles::is_occupation(word)
    };
    let near = (at + 1..end).take(OBJECT_DISTANCE_MAX);
    let near = near.take_while(|at| {
        !document.bits_at(*at).any(WordClass::PREPOSITION)
            && document.tokens[*at - 1].after < Punctuation::Comma
    });
    near.into_iter().any(people).then(|| stem_hash(kind.words().next().unwrap_or_default()) ^ 1)
}
