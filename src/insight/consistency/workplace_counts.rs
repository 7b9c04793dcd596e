//! Contradictions in counts at a workplace: staff, beds, lorries, shops.
//!
//! Only "I have" and "there are" statements are compared, and only with the CV's numbers for that
//! employer.

use std::collections::BTreeMap;

use super::super::cv::job_titles::is_occupation;
use super::super::scoring::signals::{Amount, AmountUnit, amounts};
use super::super::text::lexicon::WordList;
use super::super::text::{Document, Punctuation};
use super::Clash;
use super::employer_index::CvEmployers;
use super::topic_words::{is_loose, names};

/// The numbers of a text by the stem of what is counted.
#[derive(Debug, Default)]
pub(super) struct WorkplaceCounts(BTreeMap<u32, Vec<WorkplaceCount>>);

#[derive(Clone, Debug)]
struct WorkplaceCount {
    /// In thousandths.
    value: i64,
    /// The employer's names: from the CV entry, or from the sentence or its question.
    names: Vec<u32>,
    /// Whether it refers to the present.
    now: bool,
    /// The wording marks it as a total.
    all: bool,
    /// It counts people whom the speaker leads.
    led: bool,
    /// It covers one location only: "two shops in Leeds".
    part: bool,
    span: (u32, u32),
}

/// Words allowed between a verb and its number.
pub(super) const ABOUT: WordList = WordList::of(
    "about around some roughly nearly almost over now only just currently today still a",
);

/// Words after the noun that only locate it: "under me", "in my team".
const PLACE: WordList =
    WordList::of("in under reporting working now there at all today altogether");

/// Words that mark a total.
const ALL: WordList = WordList::of("altogether only just total included including all tiny small");

/// Generic words for staff.
const STAFF: WordList = WordList::of("people staff employees colleagues us");

/// The key for people of any kind.
const PEOPLE: u32 = 0;

/// Two counts conflict if the larger exceeds this percentage of the smaller.
const FAR: i64 = 160;

impl WorkplaceCounts {
    pub(super) fn of_cv(document: &Document, career: &CvEmployers) -> WorkplaceCounts {
        let mut found = WorkplaceCounts::default();
        for (amount, noun) in counted(document) {
            let (names, now) = career.employer(amount.range.end);
            let span = document.span(document.sentence_at(amount.range.start));
            let count = WorkplaceCount {
                value: amount.value,
                names: names.to_vec(),
                now,
                all: false,
                led: false,
                part: false,
                span,
            };
            if is_people(document, &amount) {
                found.0.entry(PEOPLE).or_default().push(count.clone());
            }
            found.0.entry(noun).or_default().push(count);
        }
        found
    }

    pub(super) fn of_speech(document: &Document, asked: &[u32]) -> WorkplaceCounts {
        let mut found = WorkplaceCounts::default();
        for (amount, noun) in counted(document) {
            let Some((now, led)) = has(document, &amount) else { continue };
            let words = document.sentence_at(amount.range.start);
            if is_loose(document, amount.range.clone()) {
                continue;
            }
            let own = names(document, words.clone());
            let names = if own.is_empty() { asked.to_vec() } else { own };
            let all = words.clone().any(|at| ALL.has(document.fold_at(at)));
            let span = document.span(words);
            let part = matches!(document.fold_at(amount.range.end), "in" | "at" | "there");
            let count = WorkplaceCount { value: amount.value, names, now, all, led, part, span };
            if STAFF.has(document.fold_at(amount.range.end - 1))
                || led && is_people(document, &amount)
            {
                found.0.entry(PEOPLE).or_default().push(count.clone());
            }
            found.0.entry(noun).or_default().push(count);
        }
        found
    }

    pub(super) fn compare(&self, before: &WorkplaceCounts) -> Vec<Clash> {
        let clash = |(noun, claimed): (&u32, &Vec<WorkplaceCount>)| {
            let [now] = &claimed[..] else { return None };
            let known = before.0.get(noun)?;
            let far = |then: &WorkplaceCount| {
                now.value.max(then.value) * 100 > now.value.min(then.value) * FAR
            };
            let same = |then: &&WorkplaceCount| {
                let named = now.names.iter().any(|name| then.names.contains(name));
                // A team size without an employer's name may refer to any job.
                named || now.now && then.now || now.led && now.names.is_empty()
            };
            let then = known.iter().find(same).filter(|_| known.iter().all(far))?;
            // A smaller number may be a subset.
            let part = *noun == PEOPLE || now.part;
            if part && !now.all && known.iter().any(|then| then.value > now.value) {
                return None;
            }
            Some(Clash { before: then.span, now: now.span, rule: "number.count" })
        };
        self.0.iter().filter_map(clash).collect()
    }
}

/// Amounts of things and of people, with the stem of what is counted.
fn counted(document: &Document) -> impl Iterator<Item = (Amount, u32)> {
    let several = |amount: &Amount| {
        amount.value > 1_000 && matches!(amount.unit, AmountUnit::People(_) | AmountUnit::Count(_))
    };
    amounts(document).into_iter().filter(several).map(|amount| {
        let noun = document.tokens[amount.range.end - 1].stem;
        (amount, noun)
    })
}

/// If the speaker claims to have this amount: whether in the present, and whether as their leader.
fn has(document: &Document, amount: &Amount) -> Option<(bool, bool)> {
    let word = |at: usize| document.fold_at(at);
    let (start, end) = (amount.range.start, amount.range.end);
    let verb = (0..start).rev().find(|at| !ABOUT.has(word(*at)))?;
    let subject = verb.checked_sub(1).map_or("", word);
    let mine = matches!(word(end + 1), "my" | "our" | "me" | "us");
    let led = mine && matches!(word(end), "in" | "on" | "under" | "with")
        || word(end) == "reporting" && word(end + 2) == "me";
    let now = match (subject, word(verb)) {
        ("i" | "we" | "there", "have" | "are")
        | (_, "i've" | "we've")
        | ("i've" | "we've", "got") => true,
        ("i" | "we", "had") | ("there", "were") | (_, "i'd") => false,
        (_, "with") if led => false,
        _ => return None,
    };
    // "Two people in my team who were older than me"
    let continues = |at: &usize| document.tokens[*at - 1].after < Punctuation::Comma;
    let mut following = (end..document.tokens.len()).take(5).take_while(continues);
    if following.any(|at| matches!(word(at), "who" | "whose")) {
        return None;
    }
    let ends = document.tokens[end - 1].after >= Punctuation::Comma || end == document.tokens.len();
    (ends || led || PLACE.has(word(end))).then_some((now, led))
}

fn is_people(document: &Document, amount: &Amount) -> bool {
    let word = document.fold_at(amount.range.end - 1);
    STAFF.has(word) || word.ends_with('s') && is_occupation(word)
}
