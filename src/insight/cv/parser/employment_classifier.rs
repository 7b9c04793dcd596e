//! Classifies statements about employment: that the speaker worked somewhere at a time, joined,
//! left, or stayed for so long.
//!
//! A name near a year usually means that, but may also be about a customer, a visit or a friend.
//! The classifier is trained on model-written, model-labelled sentences.

use std::ops::Range;

use super::features::EmitFeature;
use super::tagger::{CvModel, LabelScores};
use crate::text::lexicon::WordClass;
use crate::text::{Document, Punctuation};

/// What a sentence claims about an employer and a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TenureClaim {
    /// No claim of employment at that time.
    Not,
    /// The speaker worked there then.
    There,
    /// The speaker joined then.
    Began,
    /// The speaker left then.
    Left,
    /// A duration that is not the length of the employment.
    Some,
    /// The length of the employment.
    Stayed,
}

/// The training label of each [`TenureClaim`], in the order of the weights.
pub(super) const TENURE_LABELS: [(&str, TenureClaim); 6] = [
    ("not", TenureClaim::Not),
    ("there", TenureClaim::There),
    ("began", TenureClaim::Began),
    ("left", TenureClaim::Left),
    ("some", TenureClaim::Some),
    ("stayed", TenureClaim::Stayed),
];

/// An employer's name and a time in a text, as tokens.
#[derive(Clone, Debug)]
pub(crate) struct EmployerMention {
    pub(crate) name: Range<usize>,
    pub(crate) time: Range<usize>,
    /// Whether the time is a duration rather than a date.
    pub(crate) length: bool,
}

/// Function words.
const SMALL: WordClass = WordClass::FUNCTION
    .or(WordClass::I)
    .or(WordClass::WE)
    .or(WordClass::THEY)
    .or(WordClass::PRONOUN)
    .or(WordClass::PREPOSITION)
    .or(WordClass::BE)
    .or(WordClass::NOT);

/// Maximum distance between a name and a related time, in sentences and in words.
const SENTENCE_DISTANCE_MAX: usize = 2;
const WORD_DISTANCE_MAX: usize = 60;

/// Words of context on each side.
const AROUND: usize = 30;

impl EmployerMention {
    /// The mention's sentences, plus one on each side. `None` if name and time are too far apart.
    fn sentences(&self, document: &Document) -> Option<Range<usize>> {
        let of = |at: usize| document.sentences.partition_point(|sentence| sentence.end <= at);
        let (name, time) = (of(self.name.start), of(self.time.start));
        let (first, last) = (name.min(time), name.max(time));
        let all = first.saturating_sub(1)..(last + 2).min(document.sentences.len());
        let near = self.name.start.abs_diff(self.time.start) <= WORD_DISTANCE_MAX;
        (near && last - first <= SENTENCE_DISTANCE_MAX).then_some(all)
    }

    /// Emits the features of the mention's context.
    pub(super) fn emit_features(&self, document: &Document, emit: EmitFeature<'_>) {
        let Some(sentences) = self.sentences(document) else { return };
        let all = &document.sentences[sentences];
        // Name and time each count as one word.
        let inner = |range: &Range<usize>, at: usize| range.contains(&at) && at > range.start;
        let (first, last) =
            (self.name.start.min(self.time.start), self.name.end.max(self.time.end));
        let first = all[0].start.max(first.saturating_sub(AROUND));
        let last = all[all.len() - 1].end.min(last + AROUND);
        let tokens: Vec<usize> =
            (first..last).filter(|at| !inner(&self.name, *at) && !inner(&self.time, *at)).collect();
        let word = |at: usize| match at {
            at if at == self.name.start => "[X]",
            at if at == self.time.start => "[T]",
            at => document.fold_at(at),
        };
        let words: Vec<&str> = tokens.iter().map(|at| word(*at)).collect();
        let place = |range: &Range<usize>| tokens.partition_point(|at| *at < range.start);
        let (name, time) = (place(&self.name), place(&self.time));
        let (first, last) = (name.min(time), name.max(time));
        let ends = |at: &usize| document.tokens[*at].after >= Punctuation::Stop;
        let together = u8::from(!tokens[first..last].iter().any(ends));
        let kind = if self.length { 'l' } else { 'd' };
        let order = if name < time { '<' } else { '>' };
        emit(format_args!("{kind} order {order} {together}"));
        emit(format_args!("{kind} apart {}", ((last - first) / 3).min(6)));
        // Keep function words and generalise the rest: "i was a x at [X]".
        let kind_of = |at: usize| match words[at] {
            word if at == name || at == time => word,
            word if document.bits_at(tokens[at]).any(SMALL) => word,
            word if word.ends_with("ed") => "-ed",
            word if word.ends_with("ing") => "-ing",
            _ => "x",
        };
        let kinds: Vec<&str> = (0..words.len()).map(kind_of).collect();
        for (at, word) in words.iter().enumerate() {
            let side = if at < first {
                '<'
            } else if at < last {
                '='
            } else {
                '>'
            };
            emit(format_args!("{kind} {word}"));
            emit(format_args!("{kind} {side} {word}"));
            if let Some(next) = words.get(at + 1) {
                emit(format_args!("{kind} {word} {next}"));
            }
            for row in (3..6).filter_map(|count| kinds.get(at..at + count)) {
                emit(format_args!("{kind} row {}", row.join(" ")));
            }
        }
        for (what, at) in [("name", name), ("time", time)] {
            let start = tokens[..at].iter().rposition(ends).map_or(0, |end| end + 1);
            let end = tokens[at..].iter().position(ends).map_or(words.len(), |end| at + end + 1);
            emit_context_features(&words, at, start..end, &format!("{kind} {what}"), emit);
        }
    }
}

/// Emits features for the neighbours and the sentence of a name or a time.
fn emit_context_features(
    words: &[&str],
    at: usize,
    sentence: Range<usize>,
    what: &str,
    emit: EmitFeature<'_>,
) {
    let before = |far: usize| at.checked_sub(far).map_or("^", |at| words[at]);
    let word_after = |far: usize| words.get(at + far).copied().unwrap_or("^");
    for far in 1..4 {
        emit(format_args!("{what} -{far} {}", before(far)));
        emit(format_args!("{what} +{far} {}", word_after(far)));
    }
    emit(format_args!("{what} after {} {}", before(2), before(1)));
    emit(format_args!("{what} before {} {}", word_after(1), word_after(2)));
    let own = &words[sentence];
    let has = |list: &[&str]| u8::from(own.iter().any(|word| list.contains(word)));
    let (i, we) = (has(&["i", "my", "me", "i'd", "i've"]), has(&["we", "our", "us"]));
    let they = has(&["they", "their", "he", "she", "his", "her"]);
    emit(format_args!("{what} beside {i}{we}{they}"));
    own.iter().for_each(|word| emit(format_args!("{what} with {word}")));
}

/// The score margin for employment at that date, or for the duration being the whole employment.
pub(super) fn employed(sums: &LabelScores, length: bool) -> i32 {
    if length { sums[5] - sums[4] } else { sums[1].max(sums[2]).max(sums[3]) - sums[0] }
}

/// The best of being employed, joining and leaving, with its margin.
pub(super) fn kind(sums: &LabelScores) -> (usize, i32) {
    let best = (1..4).rev().max_by_key(|at| sums[*at]).unwrap_or(1);
    let next = (1..4).filter(|at| *at != best).map(|at| sums[at]).max().unwrap_or(0);
    (best, sums[best] - next)
}

impl CvModel {
    /// Classifies a mention, applying the confidence thresholds.
    pub(super) fn classify_tenure(
        &self,
        document: &Document,
        mention: &EmployerMention,
    ) -> TenureClaim {
        let sums = self.sum(|emit| mention.emit_features(document, emit));
        let thresholds = self.of(format_args!("sure"));
        let employed = employed(&sums, mention.length);
        match (mention.length, kind(&sums)) {
            (true, _) if employed >= thresholds[5] => TenureClaim::Stayed,
            (true, _) => TenureClaim::Some,
            (false, _) if employed < thresholds[0] => TenureClaim::Not,
            // An uncertain joining or leaving still implies being employed.
            (false, (at, by)) if by >= thresholds[at] => TENURE_LABELS[at].1,
            _ => TenureClaim::There,
        }
    }
}
