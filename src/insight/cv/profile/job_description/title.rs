//! Finds the job title of an ad. A list item is never the title.

use std::ops::Range;

use super::super::lines::{Line, Lines};
use super::sections::{self, Heading, Section};
use crate::cv::job_titles::is_occupation;
use crate::text::Punctuation;
use crate::text::lexicon::{WordClass, WordList};

/// Maximum words in a title. Longer lines are sentences.
const NAME_WORDS_MAX: usize = 8;

/// Lines at the top of an ad that are searched.
const OPENING_LINES: usize = 15;

/// The tokens of the title: labelled, on a line of its own, or after "we are looking for".
pub(super) fn find(lines: &Lines<'_>) -> Option<Range<usize>> {
    let opening = || lines.all.iter().take(OPENING_LINES).filter(|line| !line.is_bullet);
    let opens_list = |line: &Line| {
        let heading = sections::heading(lines, line);
        matches!(heading, Some(Heading::Opens(Section::Duties | Section::Requirements(_), _)))
    };
    let mut before_lists = opening().take_while(|line| !opens_list(line));
    opening()
        .find_map(|line| labelled(lines, line))
        .or_else(|| before_lists.find_map(|line| standalone(lines, line)))
        .or_else(|| opening().find_map(|line| sought(lines, line)))
}

/// "Job title: Pastry chef".
fn labelled(lines: &Lines<'_>, line: &Line) -> Option<Range<usize>> {
    const LABEL: WordList = WordList::of("job position role title vacancy");
    let mut tokens = line.tokens.clone();
    let last = tokens.by_ref().take(2).find(|at| lines.signs_after(*at).contains(&':'))?;
    let is_label = (line.tokens.start..=last).all(|at| LABEL.has(lines.document.fold_at(at)));
    let title = first_part(lines, tokens);
    (is_label && title.len() <= NAME_WORDS_MAX && names_job(lines, &title)).then_some(title)
}

/// "Pastry chef", "Pastry chef - Leeds".
fn standalone(lines: &Lines<'_>, line: &Line) -> Option<Range<usize>> {
    let title = first_part(lines, line.tokens.clone());
    let is_sentence = lines.words(&title).has("we|we're|our|you|your|is|are|must|will|experience");
    let is_title = line.is_first
        && (1..=NAME_WORDS_MAX).contains(&title.len())
        && !is_sentence
        && sections::heading(lines, line).is_none()
        && names_job(lines, &title);
    is_title.then_some(title)
}

/// "We are looking for an experienced pastry chef to join us".
fn sought(lines: &Lines<'_>, line: &Line) -> Option<Range<usize>> {
    const PRAISE: WordList = WordList::of(
        "additional dedicated driven dynamic energetic engaging enthusiastic experienced friendly \
         full highly motivated new oriented part passionate qualified reliable skilled talented \
         time",
    );
    const ENDS: WordClass = WordClass::PREPOSITION.or(WordClass::DETERMINER).or(WordClass::PRONOUN);
    let document = lines.document;
    let word = |at: usize| document.fold_at(at);
    let seeks = |at: &usize| {
        matches!(word(*at), "seeking" | "seeks" | "hiring" | "recruiting")
            || word(*at) == "for" && word(at.saturating_sub(1)) == "looking"
    };
    let mut start = line.tokens.clone().find(seeks)? + 1;
    start += usize::from(matches!(word(start), "a" | "an"));
    let continues =
        |at: &usize| !document.bits_at(*at).any(ENDS) && !matches!(word(*at), "to" | "who");
    let phrase = (start..line.tokens.end).take(NAME_WORDS_MAX + 2).take_while(continues);
    let last = phrase.filter(|at| names_job(lines, &(*at..at + 1))).last()?;
    let is_praise =
        |at: &usize| PRAISE.has(word(*at)) || document.tokens[*at].after == Punctuation::Comma;
    Some((start..last).rfind(is_praise).map_or(start, |at| at + 1)..last + 1)
}

/// The tokens before a dash, a bar, a bracket or a sum of money.
fn first_part(lines: &Lines<'_>, tokens: Range<usize>) -> Range<usize> {
    let is_cut = |at: &usize| {
        let gap = lines.gap(*at);
        gap.len() > 1 && gap.iter().any(|c| "-–—|($€£".contains(*c))
    };
    tokens.start..tokens.clone().skip(1).find(is_cut).unwrap_or(tokens.end)
}

fn names_job(lines: &Lines<'_>, tokens: &Range<usize>) -> bool {
    const ENDINGS: [&str; 5] = ["ist", "cian", "arian", "person", "admin"];
    let has_ending = |word: &str| {
        ENDINGS.iter().any(|ending| word.ends_with(ending))
            && !matches!(word, "person" | "assist" | "list" | "exist")
    };
    lines.words(tokens).each().any(|word| is_occupation(word) || has_ending(word))
}
