//! Contradictions in before-and-after figures: "from 9 weeks to 5".
//!
//! If a later text repeats one end of a change and gives a different value for the other, it is
//! taken to describe the same change.

use std::ops::Range;

use super::super::scoring::signals::{Amount, AmountUnit, amounts};
use super::super::text::Document;
use super::super::text::lexicon::{WordClass, WordList};
use super::Clash;
use super::topic_words::{is_loose, stems};

#[derive(Debug, Default)]
pub(super) struct MetricChanges {
    /// The before and after values of each change.
    ends: Vec<([i64; 2], Option<AmountUnit>, NumberContext)>,
    /// All numbers, in order.
    all: Vec<(i64, Option<AmountUnit>, NumberContext)>,
}

/// A number's sentence, with its distinctive words.
#[derive(Clone, Debug)]
struct NumberContext {
    sentence: usize,
    span: (u32, u32),
    stems: Vec<u32>,
    /// The number is a plan or only a bound: "under ten".
    open: bool,
}

/// Maximum words between the two ends.
const WORD_DISTANCE_MAX: usize = 8;

/// Maximum sentences between them in the later text.
const SENTENCE_DISTANCE_MAX: usize = 1;

/// Differences up to this percentage are rounding.
const NEAR: i64 = 6;

/// Differences above this percentage are a contradiction.
const FAR: i64 = 20;

impl MetricChanges {
    pub(super) fn read(document: &Document) -> MetricChanges {
        let mut found = MetricChanges::default();
        let measures =
            |amount: &Amount| amount.unit != AmountUnit::Year && !is_hour(document, amount);
        let all: Vec<Amount> = amounts(document).into_iter().filter(measures).collect();
        let context_of = |range: &Range<usize>| {
            const BOUNDS: WordList = WordList::of("under below over above than least most");
            let before = range.start.checked_sub(1).map_or("", |at| document.fold_at(at));
            let sentence = document.sentences.partition_point(|one| one.end <= range.start);
            let words = document.sentences[sentence].clone();
            // "From 4 to 2 in the first year"
            let first = words.clone().any(|at| document.fold_at(at) == "first");
            let open = first || BOUNDS.has(before) || is_loose(document, range.clone());
            let span = document.span(words.clone());
            NumberContext { sentence, span, stems: stems(document, words), open }
        };
        for (at, amount) in all.iter().enumerate() {
            let own = context_of(&amount.range);
            if let Some(first) = at.checked_sub(1).map(|at| &all[at]) {
                let between = first.range.end..amount.range.start;
                let word = |at: usize| document.fold_at(at);
                let before = first.range.start.saturating_sub(2)..first.range.start;
                let from = before.into_iter().any(|at| word(at) == "from");
                let joined =
                    between.clone().any(|at| from && word(at) == "to" || word(at) == "instead");
                let same = unit(first.unit).is_none()
                    || unit(first.unit) == unit(amount.unit)
                    || unit(amount.unit).is_none();
                let one = context_of(&first.range).sentence == own.sentence;
                if joined
                    && same
                    && one
                    && between.len() <= WORD_DISTANCE_MAX
                    && first.value != amount.value
                {
                    let unit = unit(amount.unit).or(unit(first.unit));
                    found.ends.push(([first.value, amount.value], unit, own.clone()));
                }
            }
            found.all.push((amount.value, unit(amount.unit), own));
        }
        found
    }

    pub(super) fn compare(&self, before: &MetricChanges) -> Vec<Clash> {
        let clash = |(ends, unit, then): &([i64; 2], Option<AmountUnit>, NumberContext)| {
            let is = |end: i64| {
                self.all.iter().position(|(value, of, _)| near(*value, end) && fits(*of, *unit))
            };
            // If both ends match, any other number is an intermediate value.
            let (known, end, later) = match ends.map(is) {
                [Some(first), None] => (first, ends[1], true),
                [None, Some(last)] => (last, ends[0], false),
                _ => return None,
            };
            let own = &self.all[known].2;
            let other = |(at, (value, of, context)): &(
                usize,
                &(i64, Option<AmountUnit>, NumberContext),
            )| {
                let far = (value - end).abs() * 100 > end * FAR;
                let is_nearby = context.sentence.abs_diff(own.sentence) <= SENTENCE_DISTANCE_MAX;
                // "From two to five million"
                let scaled =
                    [1_000, 1_000_000].iter().any(|scale| value.saturating_mul(*scale) == end);
                let other = far && !scaled && !context.open;
                other && is_nearby && fits(*of, *unit) && (*at > known) == later && *at != known
            };
            let (_, (_, _, now)) = self.all.iter().enumerate().find(other)?;
            let mentions = |stem: &u32| now.stems.contains(stem) || own.stems.contains(stem);
            then.stems.iter().any(mentions).then_some(Clash {
                before: then.span,
                now: now.span,
                rule: "number.metric",
            })
        };
        before.ends.iter().filter_map(clash).collect()
    }
}

/// Whether a number is a time of day: "they stood there at eight", but not "we were at eight".
fn is_hour(document: &Document, amount: &Amount) -> bool {
    let before = |far: usize| amount.range.start.checked_sub(far);
    let at = before(1).is_some_and(|at| document.fold_at(at) == "at");
    let is = before(2).is_some_and(|at| {
        document.bits_at(at).any(WordClass::BE.or(WordClass::WAS).or(WordClass::WE))
    });
    amount.unit == AmountUnit::Bare && at && !is
}

/// Whether two values are equal after rounding: "from 4.1 to 1.3" is "from four to one".
fn near(a: i64, b: i64) -> bool {
    let difference = (a - b).abs();
    difference < 1_000 || difference * 100 <= a.max(b) * NEAR
}

fn fits(a: Option<AmountUnit>, b: Option<AmountUnit>) -> bool {
    a.is_none() || b.is_none() || a == b
}

fn unit(unit: AmountUnit) -> Option<AmountUnit> {
    Some(unit).filter(|unit| *unit != AmountUnit::Bare)
}
