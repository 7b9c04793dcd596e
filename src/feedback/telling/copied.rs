//! Finds the words that an answer has from the example, the key points or the ad.

use std::collections::BTreeSet;

use super::Telling;
use crate::clauses::stems;
use crate::notes;
use crate::thresholds::COPIED_SHARE_OF_AD;
use crate::words::{self, Word};

/// Words in a row that two people seldom choose by chance.
const RUN: usize = 4;

/// A shorter right answer may well be the example's words.
const WORDS_MIN: usize = 20;

impl Telling<'_> {
    pub(super) fn copied_from_example(&self) -> Vec<usize> {
        let content = self.analysis.content.as_ref();
        let examples = content.and_then(notes::example).into_iter().chain(&self.context.example);
        let copies = examples.map(|example| copied_from(&self.words, example));
        copies.max_by_key(Vec::len).unwrap_or_default()
    }

    pub(super) fn copied_from_points(&self) -> Vec<usize> {
        copied_from(&self.words, &self.points())
    }

    pub(super) fn copied_from_ad(&self) -> Vec<usize> {
        let job = self.context.job.as_ref();
        job.map(|job| copied_from(&self.words, &job.ad)).unwrap_or_default()
    }

    /// The indices of the words that a key point has too.
    pub(super) fn shared_with_points(&self) -> Vec<usize> {
        let of_points = stems(&self.points());
        let is_shared = |at: &usize| !stems(&self.words[*at].text).is_disjoint(&of_points);
        (0..self.words.len()).filter(is_shared).collect()
    }

    /// Their percentage among the answer's distinct words, and among those of the key points.
    pub(super) fn shares_with_points(&self) -> (usize, usize) {
        let (said, of_points) = (stems(&texts(&self.words).join(" ")), stems(&self.points()));
        let shared = 100 * said.intersection(&of_points).count();
        (shared / said.len().max(1), shared / of_points.len().max(1))
    }

    fn points(&self) -> String {
        let points = self.analysis.content.iter().flat_map(|content| &content.points);
        Vec::from_iter(points.map(|point| point.text.as_str())).join(" ")
    }
}

/// Whether so much of an answer is from the ad that it is a copy.
pub(crate) fn reads_ad_back(answer: &str, ad: &str) -> bool {
    let words = words::of(answer);
    100 * copied_from(&words, ad).len() >= COPIED_SHARE_OF_AD * words.len().max(1)
}

/// The indices of the words in runs from another text; none if they may be chance.
fn copied_from(words: &[Word], source: &str) -> Vec<usize> {
    let source = words::of(source);
    let source = texts(&source);
    let said = texts(words);

    // Only the few runs that consist of the answer's words need an index.
    let vocabulary: BTreeSet<&str> = said.iter().copied().collect();
    let parts = source.split(|word| !vocabulary.contains(*word));
    let known: BTreeSet<&[&str]> = parts.flat_map(|part| part.windows(RUN)).collect();
    let runs = said.windows(RUN).enumerate().filter(|(_, run)| known.contains(run));
    let shared: BTreeSet<usize> = runs.flat_map(|(at, _)| at..at + RUN).collect();

    let is_copy = shared.len() >= WORDS_MIN.min(source.len()).max(2 * RUN);
    if is_copy { Vec::from_iter(shared) } else { Vec::new() }
}

fn texts(words: &[Word]) -> Vec<&str> {
    words.iter().map(|word| word.text.as_str()).collect()
}
