//! The one parser for lists of questions, whether they are typed, pasted or uploaded.
//!
//! It reads lines and not CommonMark, because lists pasted from a word processor are not Markdown.
//!
//! **Invariant:** every word is in the title, a heading, a question, a probe or
//! [`QuestionList::left_out`]. Only markers and formatting are dropped.

mod clutter;
mod formatting;
pub(super) mod import;
mod line;
mod markers;
mod outline;
mod rows;
mod shape;
mod wording;
mod wrapping;

use std::collections::HashSet;

use greenroom_domain::text_validation::with_plain_line_breaks;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::tree::with_line_feeds;

/// What was found in a list of questions.
#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct QuestionList {
    /// The questions, in order.
    pub questions: Vec<ListedQuestion>,
    /// All other text, such as a title, answers, page numbers and repeated questions.
    pub left_out: Vec<ListText>,
}

/// A question of a list.
#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct ListedQuestion {
    /// The line on which it starts, from 1.
    pub line: usize,
    /// Without its number and formatting.
    pub text: String,
    /// The heading above it. Empty if there is none.
    pub heading: String,
    /// Its follow-up questions.
    pub probes: Vec<String>,
}

/// A part of a list that is not a question.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct ListText {
    /// The line on which it starts, from 1.
    pub line: usize,
    /// Its words.
    pub text: String,
}

/// Reads a list with any numbering, headings, wrapped lines and tables.
pub fn read(text: &str) -> QuestionList {
    let (title, mut list) = outline::read(&lines(text));
    list.left_out.extend(title);
    without_repeats(list)
}

/// Reads every line as a question, for a list that [`read`] gets wrong.
pub fn read_each_line(text: &str) -> QuestionList {
    let mut list = QuestionList::default();
    for (line, text) in (1..).zip(normalised(text).lines().map(str::trim)) {
        let text = without_marker(text).replace('\t', " ");
        if text.contains(char::is_alphanumeric) {
            list.questions.push(ListedQuestion { line, text, ..ListedQuestion::default() });
        }
    }
    without_repeats(list)
}

pub(super) fn without_marker(line: &str) -> &str {
    markers::split(line).map_or(line, |(_, rest)| rest)
}

pub(super) fn without_hashes(line: &str) -> &str {
    formatting::heading(line).1
}

/// The paragraphs and list items of a text.
fn lines(text: &str) -> Vec<line::Line> {
    let mut lines = line::parse(rows::read(&normalised(text)));
    clutter::mark(&mut lines);
    wrapping::join(&lines)
}

fn normalised(text: &str) -> String {
    // French has a space before a question mark, where a line may be wrapped.
    with_plain_line_breaks(&with_line_feeds(text))
        .replace('\u{a0}', " ")
        .replace("\n?\n", " ?\n")
        .replace(['\u{ad}', '\u{200b}', '\u{200e}', '\u{200f}', '\u{feff}'], "")
}

fn without_repeats(mut list: QuestionList) -> QuestionList {
    let mut seen = HashSet::new();
    let mut headings = HashSet::new();
    for question in std::mem::take(&mut list.questions) {
        let is_new_heading = headings.insert(question.heading.clone());
        if seen.insert(question.text.clone()) {
            list.questions.push(question);
            continue;
        }

        let ListedQuestion { line, text, heading, probes } = question;
        let heading = Some(heading).filter(|heading| is_new_heading && !heading.is_empty());
        let texts = heading.into_iter().chain([text]).chain(probes);
        list.left_out.extend(texts.map(|text| ListText { line, text }));
    }

    list.left_out.sort_by_key(|part| part.line);
    list
}

#[cfg(test)]
mod tests;
