//! Determines a conflict's state from later answers: open, explained, or resolved by a retraction.

use greenroom_domain::interviews::analysis::{Conflict, ConflictState};
use greenroom_domain::limit;

use super::super::scoring::signals::amounts;
use super::super::text::Document;
use super::super::text::inverted_index::InvertedIndex;
use super::super::text::lexicon::{Lexicon, PhraseList, WordClass, WordList};

/// Words that retract a statement.
const WITHDRAWN: WordList =
    WordList::of("misspoke misremembered mistaken mistake wrong correct correction outdated");

/// Phrases that introduce a correction.
const CORRECTIONS: PhraseList = PhraseList::of(
    "correction i what actually sorry let to rather no",
    &[
        "correction",
        "i meant",
        "what i meant",
        "actually it was",
        "sorry i mean",
        "let me correct",
        "i misspoke",
        "to be precise",
        "i should say",
        "rather i mean",
        "no wait",
    ],
);

/// Words that explain how both statements can be true.
const REASONS: WordList = WordList::of(
    "because including included counting counted grew shrank became later before \
    after first then both part total together started ended meanwhile contractors freelance",
);

/// Topic words that a later sentence must share with a conflict, if it has that many.
const SHARED_MIN: usize = 2;

/// A person's answers, each parsed once on demand.
#[derive(Debug)]
pub(crate) struct ConflictResolver<'a> {
    lexicon: Lexicon,
    answers: Vec<(&'a str, Option<LaterAnswer>)>,
    whole: bool,
}

/// The parts of an answer that can settle a conflict.
#[derive(Debug)]
struct LaterAnswer {
    sentences: Vec<LaterSentence>,
    by_words: InvertedIndex,
    /// Whether all sentences were processed.
    whole: bool,
}

#[derive(Debug)]
struct LaterSentence {
    /// It retracts something.
    withdraws: bool,
    /// It has a word from `REASONS`.
    reasons: bool,
    /// Sorted.
    numbers: Vec<i64>,
}

impl<'a> ConflictResolver<'a> {
    /// Takes the answers, oldest first.
    pub(crate) fn new(lexicon: &Lexicon, answers: &[&'a str]) -> ConflictResolver<'a> {
        let answers = answers.iter().map(|text| (*text, None)).collect();
        ConflictResolver { lexicon: lexicon.clone(), answers, whole: true }
    }

    /// Whether all checks so far finished within the limits.
    pub(crate) fn is_whole(&self) -> bool {
        self.whole
    }

    /// A conflict's state, given the answers from index `from` on.
    pub(crate) fn state(&mut self, conflict: &Conflict, from: usize) -> ConflictState {
        let mut state = ConflictState::Open;
        if from >= self.answers.len() {
            return state;
        }
        let (a, b) =
            (sides(&self.lexicon, &conflict.a.text), sides(&self.lexicon, &conflict.b.text));
        // The topic is what both sides share, so that one retraction settles only one conflict.
        let mut topic = a.stems.clone();
        topic.retain(|stem| b.stems.binary_search(stem).is_ok());
        if topic.is_empty() {
            return state;
        }
        for (text, parsed) in &mut self.answers[from..] {
            if self.lexicon.effort().is_over() {
                self.whole = false;
                return state;
            }
            let parsed = parsed.get_or_insert_with(|| LaterAnswer::read(&self.lexicon, text));
            self.whole &= parsed.whole;
            let mut shared = vec![0; parsed.sentences.len()];
            for stem in &topic {
                let with = parsed.by_words.with(*stem);
                self.lexicon.effort().take(with.len() + 1);
                with.for_each(|at| shared[at] += 1);
            }
            let about = parsed.sentences.iter().zip(shared);
            for (sentence, _) in about.filter(|(_, n)| *n >= SHARED_MIN.min(topic.len())) {
                if sentence.withdraws {
                    return ConflictState::Resolved;
                }
                let is_mentioned = |value: &i64| sentence.numbers.binary_search(value).is_ok();
                // Both numbers must be repeated. A reason alone does not explain them.
                let explained = if !(a.values.is_empty() || b.values.is_empty()) {
                    a.values.iter().any(is_mentioned) && b.values.iter().any(is_mentioned)
                } else {
                    sentence.reasons
                };
                if explained {
                    state = ConflictState::Explained;
                }
            }
        }
        state
    }
}

impl LaterAnswer {
    fn read(lexicon: &Lexicon, text: &str) -> LaterAnswer {
        let document = Document::read(lexicon, text);
        let amounts = amounts(&document);
        let (mut sentences, mut words) = (Vec::new(), Vec::new());
        let corrected: Vec<usize> = document.find(CORRECTIONS).map(|found| found.start).collect();
        for range in document.sentences.iter().take(limit::SENTENCES_COMPARED_MAX) {
            let tokens = &document.tokens[range.clone()];
            let has = |list: WordList| tokens.iter().any(|token| list.has(document.fold(token)));
            // "The label was wrong" retracts nothing; "I was wrong about the team" does.
            let own = tokens.iter().any(|token| token.bits.any(WordClass::I));
            let content =
                tokens.iter().filter(|t| !t.bits.any(WordClass::FUNCTION.or(WordClass::NUMBER)));
            words.push(content.map(|token| token.stem).collect::<Vec<u32>>());
            let first = amounts.partition_point(|amount| amount.range.start < range.start);
            let own_amounts =
                amounts[first..].iter().take_while(|amount| amount.range.start < range.end);
            let mut numbers: Vec<i64> = own_amounts.map(|amount| amount.value).collect();
            numbers.sort_unstable();
            sentences.push(LaterSentence {
                withdraws: corrected.iter().any(|at| range.contains(at)) || own && has(WITHDRAWN),
                reasons: has(REASONS),
                numbers,
            });
        }
        let whole = document.sentences.len() <= limit::SENTENCES_COMPARED_MAX;
        LaterAnswer {
            sentences,
            by_words: InvertedIndex::of(words.iter().map(Vec::as_slice)),
            whole,
        }
    }
}

/// The stems and numbers of one side of a conflict.
struct ConflictSide {
    /// Sorted, with duplicates.
    stems: Vec<u32>,
    values: Vec<i64>,
}

fn sides(lexicon: &Lexicon, text: &str) -> ConflictSide {
    let document = Document::read(lexicon, text);
    let stop_words = WordClass::FUNCTION.or(WordClass::NUMBER).or(WordClass::FILLER);
    let content =
        document.tokens.iter().filter(|token| !token.bits.any(stop_words) && !token.number);
    let mut stems: Vec<u32> = content.map(|token| token.stem).collect();
    stems.sort_unstable();
    ConflictSide { stems, values: amounts(&document).iter().map(|amount| amount.value).collect() }
}

#[cfg(test)]
mod tests {
    use greenroom_domain::interviews::analysis::ConflictState::{self, Explained, Open, Resolved};

    use crate::Engine;

    fn state(cv: &str, answer: &str, later: &str) -> ConflictState {
        let entries = Engine::built_in().ledger(Some(cv), &[answer, later]).entries;
        let first = entries.into_iter().find(|entry| entry.answer == 0);
        first.unwrap_or_else(|| panic!("no conflict: {cv} / {answer}")).conflict.state
    }

    #[test]
    fn conflict_stays_open_until_addressed() {
        let (cv, answer) = ("Led a team of five nurses.", "I led a team of twelve nurses.");
        for (later, expected) in [
            ("The canteen was closed.", Open),
            ("The nurses of my team liked it because it was quiet.", Open),
            ("One label on the team's nurses board was wrong.", Open),
            ("My team had five nurses first and twelve nurses after the merger.", Explained),
            ("I was wrong about the team, the nurses were not so many.", Resolved),
            ("Sorry, I misspoke: the team of nurses had five people.", Resolved),
        ] {
            assert_eq!(state(cv, answer, later), expected, "{later}");
        }
    }

    #[test]
    fn retracting_one_claim_leaves_the_other_in_its_sentence_open() {
        let cv = "Nurse, St Mary Hospital, 2015 – 2021\nLed a team of five nurses.";
        let answer = "I led a team of twelve nurses and I've been at St Mary since 2010.";
        let later = "I misspoke about the team: it had five nurses.";
        let entries = Engine::built_in().ledger(Some(cv), &[answer, later]).entries;
        let mut states: Vec<(&str, ConflictState)> = entries
            .iter()
            .filter(|entry| entry.answer == 0)
            .map(|entry| (entry.conflict.rule.as_str(), entry.conflict.state))
            .collect();
        states.sort_unstable_by_key(|one| one.0);
        assert_eq!(states, [("date.start", Open), ("number.team_size", Resolved)]);
    }

    #[test]
    fn conflict_without_numbers_needs_both_sides_addressed() {
        let (cv, answer) =
            ("I managed the Leeds warehouse.", "I never managed the Leeds warehouse.");
        let later = "I managed the Leeds warehouse only for a month, because others counted.";
        assert_eq!(state(cv, answer, later), Explained);
        assert_eq!(state(cv, answer, "Leeds is cold because of the wind."), Open);
    }
}
