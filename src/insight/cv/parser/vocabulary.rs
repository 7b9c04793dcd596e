//! Word lists for the CV parser. They are features for the models, not rules.

use std::collections::HashMap;
use std::ops::Range;
use std::sync::LazyLock;

use crate::cv::job_titles;
use crate::text::lexicon::{WordClass, WordList};
use crate::text::{Document, Punctuation};

/// Words with their category letters. Lower case marks a job, firm, school, degree or place; upper
/// case marks a heading's section.
static WORDS: LazyLock<HashMap<&str, &str>> = LazyLock::new(|| {
    include_str!("../../../../assets/weights/words.tsv")
        .lines()
        .filter_map(|line| line.split_once('\t'))
        .collect()
});

fn letters(word: &str) -> &str {
    WORDS.get(word).copied().unwrap_or_default()
}

/// Bits of [`kinds`].
pub(super) const JOB: u32 = 1;
pub(super) const FIRM: u32 = 2;
pub(super) const SCHOOL: u32 = 4;
pub(super) const PLACE: u32 = 16;

/// A word's categories, as a bit set.
pub(super) fn kinds(word: &str) -> u32 {
    let letters = letters(word);
    let job = u32::from(job_titles::is_occupation(word) || letters.contains('j'));
    let bits =
        "fsdp".chars().zip(1..).map(|(letter, bit)| u32::from(letters.contains(letter)) << bit);
    bits.fold(job, |all, bit| all | bit)
}

/// The section that these words start, if they are a heading: work, studies, volunteering,
/// projects, courses or other.
pub(super) fn heading(document: &Document, line: &Range<usize>) -> Option<char> {
    const WORDS_MAX: usize = 5;
    /// These may follow any one or two words: "Software Engineering Experience".
    const HEADS: WordList = WordList::of("experience experiences projects skills");
    let word = |at: usize| letters(document.fold_at(at));
    let kind = |at: usize| word(at).chars().find(char::is_ascii_uppercase);
    let named = line.len() <= 3
        && HEADS.has(document.fold_at(line.end - 1))
        && !line.clone().any(|at| matches!(document.fold_at(at), "customer" | "user"))
        && document.tokens[line.start].capital
        && document.tokens[line.start..line.end - 1]
            .iter()
            .all(|token| token.after < Punctuation::Comma);
    if line.len() > WORDS_MAX || !named && line.clone().any(|at| kind(at).is_none()) {
        return None;
    }
    // Work is the fallback for mixed headings: "Volunteer work", "projects and experience".
    let work = line.clone().any(|at| kind(at) == Some('W'));
    let others = line.clone().rev().filter(|at| !(work && word(*at).contains('y')));
    let mut others = others.filter_map(kind).filter(|kind| !"BW".contains(*kind));
    others.next().or(work.then_some('W'))
}

pub(super) fn is_personal(document: &Document, at: usize) -> bool {
    document.bits_at(at).any(WordClass::I.or(WordClass::WE)) && document.fold_at(at) != "us"
}
