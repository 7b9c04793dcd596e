//! Keeps a key point that calls for a figure, such as a measurable result, to words that have one.
//!
//! The model hears a measurable result in any success, and a salary range in any talk of pay.

use std::sync::LazyLock;

use greenroom_inference::entailment::{Inference, ModelError};

use super::{Checker, withheld};
use crate::clauses::Span;
use crate::thresholds::LIKELY;
use crate::wording;
use crate::words::{self, Phrases, Word};

/// The words of a key point that calls for a figure.
static CALLS_FOR_FIGURE: LazyLock<Phrases> = LazyLock::new(|| {
    Phrases::of("measurable|quantifi*|stated number|particular amount|a percentage|put a figure")
});

/// "One" is left out, because it is seldom a figure.
static NUMBERS: LazyLock<Phrases> = LazyLock::new(|| {
    Phrases::of_words(
        "zero two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen \
         sixteen seventeen eighteen nineteen twenty thirty forty fifty sixty seventy eighty ninety \
         hundred* thousand* million* billion* lakh* crore* dozen* percent half halved third \
         quarter twice doubl* tripl*",
    )
});

impl Checker<'_> {
    pub(super) fn needs_figure(&self, at: usize) -> bool {
        CALLS_FOR_FIGURE.count(&words::of(&self.task.without_model().points[at].text)) > 0
    }

    pub(super) fn passages_with_figure(&self) -> Vec<Span> {
        let has_one = |span: &Span| has_figure(&wording::slice(&self.input.answer, *span));
        self.passages.iter().copied().filter(has_one).collect()
    }

    /// The answer must make the point, and it is unsure unless its figures do so by themselves.
    pub(super) fn read_for_figure(&self, at: usize) -> Result<Inference, ModelError> {
        let passages = self.passages_with_figure().into_iter();
        let passages = Vec::from_iter(passages.map(|it| wording::slice(&self.input.answer, it)));
        if passages.is_empty() {
            return Ok(withheld());
        }

        let statement = self.statement(at);
        let mut found = self.read(statement)?;
        let unsure = self.limits().unsure;
        if found.verdict.entailed <= unsure {
            return Ok(found);
        }

        let alone = self.models.reader.infer_pairs(&[(passages.join(" ").as_str(), statement)])?;
        if alone.iter().all(|verdict| verdict.entailed < LIKELY) {
            found.verdict.entailed = unsure;
        }
        Ok(found)
    }
}

/// A number of years tells how long the speaker has worked, and measures no result.
fn has_figure(text: &str) -> bool {
    let words = words::of(text);
    let is_years = |word: &Word| word.text.starts_with("year");
    let is_figure = |at: usize| {
        let is_number = words[at].text.contains(|c: char| c.is_ascii_digit())
            || NUMBERS.count(&words[at..=at]) > 0;
        is_number && !words.get(at + 1).is_some_and(is_years)
    };
    (0..words.len()).any(is_figure)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_figure_is_a_number_in_digits_or_words_but_not_of_years() {
        for (text, expected) in [
            ("Errors fell by 40%.", true),
            ("I am looking for £32k a year.", true),
            ("A year later, nine in ten were staying.", true),
            ("I doubled my client base.", true),
            ("I have six years of experience and a track record of results.", false),
            ("It was one of my greatest successes.", false),
        ] {
            assert_eq!(has_figure(text), expected, "{text}");
        }
    }
}
