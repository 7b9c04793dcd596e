//! Finds time at an employer that an answer mentions in passing: "during my 12 years at X".

use std::ops::Range;

use super::super::text::Document;
use super::super::text::lexicon::WordList;
use super::employment_statements::is_aside;
use super::topic_words::is_loose;

/// The speaker was at the employer with these names for at least so many months.
#[derive(Debug)]
pub(super) struct Tenure {
    pub(super) names: Vec<u32>,
    pub(super) months: i64,
    pub(super) span: (u32, u32),
}

/// Words that may stand before a length of time without changing whose it is.
const ROUGHLY: WordList = WordList::of("about almost around more nearly over roughly than");

/// Words of a sentence before a length of time that opens it.
const OPENING_WORDS_MAX: usize = 5;

/// Words from "I" to the employer in "I led the payments team at X".
const CLAUSE_WORDS_MAX: usize = 10;

/// Pairs the employers in a text with the lengths of time, in months, that are the speaker's own.
pub(super) fn find(
    document: &Document,
    employers: &[(Range<usize>, Vec<u32>)],
    lengths: impl Iterator<Item = (Range<usize>, i64)>,
) -> Vec<Tenure> {
    let mut found = Vec::new();
    for (time, months) in lengths {
        let sentence = document.sentence_at(time.start);
        for (name, names) in employers.iter().filter(|(name, _)| sentence.contains(&name.start)) {
            let is_own = opens_sentence(document, &sentence, name, &time)
                || follows_own_work(document, &sentence, name, &time);
            if is_own && !is_loose(document, time.clone()) && !is_aside(document, sentence.clone())
            {
                let span = document.span(sentence.clone());
                found.push(Tenure { names: names.clone(), months, span });
            }
        }
    }
    found
}

/// "During my 12 years at X", "Over 12 years at X we", "12 years at X taught me".
fn opens_sentence(
    document: &Document,
    sentence: &Range<usize>,
    name: &Range<usize>,
    time: &Range<usize>,
) -> bool {
    const OPENING: WordList = WordList::of("across after during in last my past the throughout");
    let opening = || (sentence.start..time.start).map(|at| document.fold_at(at));
    let is_joined = time.end + 1 == name.start && document.fold_at(time.end) == "at";
    is_joined
        && time.start - sentence.start <= OPENING_WORDS_MAX
        && opening().all(|word| OPENING.has(word) || ROUGHLY.has(word))
        && (opening().any(|word| word == "my")
            || matches!(document.fold_at(name.end), "i" | "i've" | "we")
            || opening().next().is_none() && document.fold_at(name.end + 1) == "me")
}

/// "I led the payments team at X for 12 years".
fn follows_own_work(
    document: &Document,
    sentence: &Range<usize>,
    name: &Range<usize>,
    time: &Range<usize>,
) -> bool {
    const LASTING: WordList =
        WordList::of("coached directed headed led maintained managed owned ran supervised taught");
    const OTHER_CLAUSE: WordList = WordList::of("been had that was were which who");
    let word = |at: usize| document.fold_at(at);
    let is_joined = name.start > sentence.start
        && word(name.start - 1) == "at"
        && word(name.end) == "for"
        && name.end < time.start
        && (name.end + 1..time.start).all(|at| ROUGHLY.has(word(at)));
    let first = sentence.start.max(name.start.saturating_sub(CLAUSE_WORDS_MAX));
    let is_object = |at: usize| !OTHER_CLAUSE.has(word(at)) && !word(at).ends_with("ed");
    is_joined
        && (first..name.start).rfind(|at| word(*at) == "i").is_some_and(|subject| {
            LASTING.has(word(subject + 1)) && (subject + 2..name.start).all(is_object)
        })
}

#[cfg(test)]
mod tests {
    use crate::calibration::built_in;
    use crate::{AnswerInput, Engine};

    #[test]
    fn incidental_tenure_conflicts_with_a_shorter_job_only_in_newest_calibration() {
        let newest = Engine::built_in();
        let released = newest.under(built_in::find("core-10").unwrap());
        let cv = "Backend engineer, Northwind, 2020-2023";
        for (answer, conflicts) in [
            ("During my twelve years at Northwind, I led the migration of our billing.", true),
            ("12 years at Northwind taught me to check backups first.", true),
            ("I led the payments team at Northwind for 12 years.", true),
            ("Over 12 years at Northwind we had many outages, and I handled most.", true),
            ("During my three years at Northwind, I led the migration of our billing.", false),
            ("I led the payments team at Northwind for 6 months.", false),
            ("During his 12 years at Northwind, my manager saw many outages.", false),
            ("I maintained a system used at Northwind for 12 years.", false),
        ] {
            let (answer, cv) = (answer.to_owned(), Some(cv.to_owned()));
            let input = AnswerInput { answer, cv, ..AnswerInput::default() };
            let rules = |engine: &Engine| -> Vec<String> {
                engine.analyse(&input).conflicts.into_iter().map(|one| one.rule).collect()
            };
            let expected = Vec::from_iter(conflicts.then_some("date.length"));
            assert_eq!(rules(&newest), expected, "{}", input.answer);
            assert!(rules(&released).is_empty(), "{}", input.answer);
        }
        // The released classifier wrongly flags this one. The rule here must add nothing to it.
        let answer = "I managed an engineer who had been at Northwind for 12 years.".to_owned();
        let input = AnswerInput { answer, cv: Some(cv.to_owned()), ..AnswerInput::default() };
        assert_eq!(newest.analyse(&input).conflicts, released.analyse(&input).conflicts);
    }
}
