//! Training and evaluation of the CV parser on labelled CVs.

mod employment_classifier;
mod entry_model;
mod label_alignment;
mod perceptron;
mod synthetic_cvs;

use std::ops::Range;

pub use employment_classifier::learn as learn_stays;
use greenroom_domain::practice::career::CareerStageKind;
pub use synthetic_cvs::made;

use super::CareerEntry;
use super::layout::CvPage;
use crate::text::Document;
use crate::text::dates::{PeriodEnd, YearMonth};
use crate::text::lexicon::Lexicon;

/// An entry as labelled in a training file.
#[derive(Clone, Debug, Default)]
struct EntryLabel {
    kind: CareerStageKind,
    role: Option<String>,
    employer: Option<String>,
    begun: Option<String>,
    /// `now` if it is ongoing.
    ended: Option<String>,
}

/// A CV with its labelled entries.
#[derive(Clone, Debug)]
pub struct LabelledCv {
    /// The name of its layout.
    pub name: String,
    entries: Vec<EntryLabel>,
    text: String,
}

/// Parses a file of labelled CVs in the format of `tests/training/cvs/README.md`.
///
/// # Errors
///
/// Names the CV and the invalid label line.
pub fn parse(file: &str) -> Result<Vec<LabelledCv>, String> {
    let mut found: Vec<LabelledCv> = Vec::new();
    for line in file.split_inclusive('\n') {
        if let Some(name) = line.strip_prefix("### ") {
            let name = name.trim().to_owned();
            found.push(LabelledCv { name, entries: Vec::new(), text: String::new() });
        } else if let Some(cv) = found.last_mut() {
            match line.strip_prefix("= ") {
                Some(label) => {
                    let wrong = || format!("{}: invalid label line: {}", cv.name, line.trim_end());
                    cv.entries.push(EntryLabel::parse(label.trim_end()).ok_or_else(wrong)?);
                }
                None => cv.text.push_str(line),
            }
        }
    }
    Ok(found)
}

impl EntryLabel {
    fn parse(line: &str) -> Option<EntryLabel> {
        let mut cells = line.split(" | ").map(|cell| (cell != "null").then(|| cell.to_owned()));
        let (role, employer) = (cells.next()?, cells.next()?);
        let (begun, ended) = (cells.next()?, cells.next()?);
        let kind = match cells.next().flatten().as_deref() {
            None => CareerStageKind::Work,
            Some("study") => CareerStageKind::Study,
            Some(_) => return None,
        };
        Some(EntryLabel { kind, role, employer, begun, ended })
    }

    /// Formats the label the way [`line`] formats a parsed entry.
    fn line(&self, lexicon: &Lexicon) -> String {
        let words = |words: &Option<String>| {
            let document = Document::read(lexicon, words.as_deref().unwrap_or_default());
            folded(&document, words.as_ref().map(|_| 0..document.tokens.len()))
        };
        let begun = self.begun.as_deref().unwrap_or("null");
        // An entry with a start and no end is ongoing.
        let ended = match &self.ended {
            None if self.begun.is_some() => "now",
            ended => ended.as_deref().unwrap_or("null"),
        };
        let (role, employer) = (words(&self.role), words(&self.employer));
        format!("{:?} | {role} | {employer} | {begun} | {ended}", self.kind)
    }
}

fn folded(document: &Document, words: Option<Range<usize>>) -> String {
    let Some(words) = words else { return "null".to_owned() };
    let words: Vec<&str> = words.map(|at| document.fold_at(at)).collect();
    words.join(" ")
}

fn line(document: &Document, found: &CareerEntry) -> String {
    let begun = found.begun.map_or("null".to_owned(), YearMonth::written);
    let ended = match found.ended {
        Some(PeriodEnd::At(date)) => date.written(),
        None if found.begun.is_none() => "null".to_owned(),
        _ => "now".to_owned(),
    };
    let role = folded(document, found.role.clone());
    let employer = folded(document, found.employer.clone());
    format!("{:?} | {role} | {employer} | {begun} | {ended}", found.kind)
}

/// Trains the weights. The same CVs in the same order give the same bytes.
pub fn learn(cvs: &[LabelledCv]) -> String {
    let lexicon = Lexicon::new();
    let read = |cv: &LabelledCv| Document::read(&lexicon, &cv.text);
    let documents: Vec<Document> = cvs.iter().map(read).collect();
    let pages: Vec<CvPage<'_>> = documents.iter().map(CvPage::read).collect();
    let stages = |(page, cv): (&CvPage<'_>, &LabelledCv)| {
        label_alignment::stages(page, &lexicon, &cv.entries)
    };
    let stages: Vec<_> = pages.iter().zip(cvs).map(stages).collect();
    let truths =
        pages.iter().zip(&stages).map(|(page, stages)| label_alignment::pieces(page, stages));
    let (words, predicted) = perceptron::learn(&pages, &truths.collect::<Vec<_>>());
    words + &perceptron::format_weights(2, &entry_model::learn(&pages, &predicted, &stages))
}

/// The parser's results on labelled CVs.
#[derive(Clone, Debug, Default)]
pub struct CvEvaluation {
    /// Labelled entries.
    pub told: usize,
    /// Entries parsed with the correct title, employer and dates.
    pub right: usize,
    /// All parsed entries.
    pub read: usize,
    /// Missed and spurious entries.
    pub wrong: Vec<String>,
}

/// Evaluates the built-in weights on labelled CVs.
pub fn judge(cvs: &[LabelledCv]) -> CvEvaluation {
    let lexicon = Lexicon::new();
    let mut judged = CvEvaluation::default();
    for cv in cvs {
        let document = Document::read(&lexicon, &cv.text);
        let found = super::read(&document);
        let mut read: Vec<String> = found.iter().map(|found| line(&document, found)).collect();
        judged.told += cv.entries.len();
        judged.read += read.len();
        for label in &cv.entries {
            let label = label.line(&lexicon);
            match read.iter().position(|read| *read == label) {
                Some(at) => {
                    read.remove(at);
                    judged.right += 1;
                }
                None => judged.wrong.push(format!("{}\ttold\t{label}", cv.name)),
            }
        }
        let more = read.iter().map(|read| format!("{}\tread\t{read}", cv.name));
        judged.wrong.extend(more);
    }
    judged
}
