//! Detects contradictions between an answer and the speaker's CV or earlier answers.
//!
//! Typed facts (numbers, career entries, denials) are compared by rules with tolerances, and other
//! sentences by their words. A finding asks the speaker to reconcile two quotes and never alleges a
//! lie. If the speaker corrects a statement, the correction counts.
//!
//! **Invariant:** a statement is compared only with those on the same subject, so the work is
//! roughly linear in the length of the texts.
//!
//! **Invariant:** caching never changes a result.

mod changed_figures;
mod clauses;
mod degrees;
mod denials;
mod employer_index;
mod employment_dates;
mod employment_statements;
mod follow_ups;
mod negated_sentences;
mod resolution;
mod retold_figures;
pub(super) mod scope;
mod team_size;
mod tenure;
mod titles;
mod topic_words;
mod workplace_counts;

use std::sync::Arc;

use changed_figures::MetricChanges;
use degrees::Degrees;
use denials::Denials;
use employer_index::CvEmployers;
use employment_dates::EmploymentDates;
use greenroom_domain::interviews::analysis::{Conflict, ConflictState, Quote, Severity};
use greenroom_domain::limit;
use negated_sentences::SentencePolarity;
pub(super) use resolution::ConflictResolver;
pub use retold_figures::{FigureChange, RetoldFact};
use team_size::NumberClaims;
use titles::JobTitles;
use workplace_counts::WorkplaceCounts;

use super::cv::parser;
use super::scoring::signals::AnswerDocument;
use super::text::cache::TextCache;
use super::text::lexicon::Lexicon;
use super::text::{Document, cut};
use super::{AnswerInput, Calibration};

/// An older text that the answer is compared with.
struct SourceText<'a> {
    name: &'static str,
    index: Option<u32>,
    text: &'a str,
}

/// The comparable facts extracted from one text.
#[derive(Debug)]
pub(super) struct Statements {
    sentences: SentencePolarity,
    denials: Denials,
    posts: EmploymentDates,
    numbers: NumberClaims,
    cv: bool,
    counts: WorkplaceCounts,
    changes: MetricChanges,
    titles: JobTitles,
    degrees: Degrees,
    /// Whether the whole text was processed, not just its beginning.
    whole: bool,
    /// The steps that extraction took. A cache hit is charged the same, so that results do not
    /// depend on the cache.
    steps: usize,
}

/// Two contradicting spans, as code point ranges.
#[derive(Debug)]
struct Clash {
    before: (u32, u32),
    now: (u32, u32),
    rule: &'static str,
}

impl Statements {
    /// A text's statements, from the cache or freshly extracted.
    fn cached(cache: &TextCache, lexicon: &Lexicon, text: &str, cv: bool) -> Arc<Statements> {
        let mut is_hit = true;
        let extract = || {
            is_hit = false;
            Statements::read(lexicon, text, cv)
        };
        let kind = if cv { "cv" } else { "answer" };
        let statements = cache.read(&[kind, text], lexicon.effort().stop(), extract);

        if is_hit {
            lexicon.effort().take(statements.steps);
        }
        statements
    }

    fn read(lexicon: &Lexicon, text: &str, cv: bool) -> Statements {
        let before = lexicon.effort().steps();
        let document = Document::read(lexicon, text);
        let mut read = Statements::of(&document, cv, &[]);
        read.steps = (lexicon.effort().steps() - before) as usize;
        read
    }

    /// `asked` are the names in the question that the text answers.
    fn of(document: &Document, cv: bool, asked: &[u32]) -> Statements {
        let pieces = clauses::read(document, cv);
        let stints = cv.then(|| parser::read(document));
        let career = stints.as_deref().map(|stints| CvEmployers::of(document, stints));
        Statements {
            sentences: SentencePolarity::read(document),
            denials: Denials::read(document, &pieces),
            posts: match &stints {
                Some(stints) => EmploymentDates::of_cv(document, stints),
                None => EmploymentDates::of_speech(document, asked),
            },
            numbers: NumberClaims::read(document, career.as_ref()),
            changes: MetricChanges::read(document),
            titles: match &stints {
                Some(stints) => JobTitles::of_cv(document, stints),
                None => JobTitles::of_speech(document),
            },
            degrees: if cv { Degrees::of_cv(document) } else { Degrees::of_speech(document) },
            counts: match &career {
                Some(career) => WorkplaceCounts::of_cv(document, career),
                None => WorkplaceCounts::of_speech(document, asked),
            },
            cv,
            whole: document.sentences.len() <= limit::SENTENCES_COMPARED_MAX
                && !(cv && document.tokens.len() > limit::CAREER_WORDS_MAX),
            steps: 0,
        }
    }

    /// Contradictions with an older text, at most one per pair of overlapping spans.
    fn clashes(&self, before: &Statements, most: usize, calibration: &Calibration) -> Vec<Clash> {
        let mut found: Vec<Clash> = Vec::new();
        let all = self.sentences.compare(&before.sentences).into_iter();
        let all = all.chain(self.denials.compare(&before.denials));
        let all = all.chain(self.posts.compare(&before.posts));
        let all = all.chain(self.numbers.compare(&before.numbers));
        let all = all.chain(self.changes.compare(&before.changes));
        let all = all.chain(self.degrees.compare(&before.degrees));
        // Only a CV lists all jobs. An earlier answer covers just one job or period.
        let whole = before.cv.then_some((&before.titles, &before.counts));
        let whole = whole.into_iter().flat_map(|(titles, counts)| {
            self.titles.compare(titles).into_iter().chain(self.counts.compare(counts))
        });
        // The results of calibrations before `core-11` must not change.
        let tenures = calibration.weighs_content().then(|| self.posts.tenures(&before.posts));
        for clash in all.chain(whole).chain(tenures.into_iter().flatten()) {
            let meet = |a: (u32, u32), b: (u32, u32)| a.0 < b.1 && b.0 < a.1;
            let known =
                |other: &Clash| meet(other.before, clash.before) && meet(other.now, clash.now);
            if found.len() < most && !found.iter().any(known) {
                found.push(clash);
            }
        }
        found
    }
}

/// The older texts of an answer in the order in which they are compared: the CV first.
fn sources(input: &AnswerInput) -> impl Iterator<Item = SourceText<'_>> {
    let cv = input.cv.iter().map(|text| SourceText { name: "cv", index: None, text });
    let earlier = input.earlier.iter().flatten().zip(0u32..).map(|(text, index)| SourceText {
        name: "earlier",
        index: Some(index),
        text,
    });
    cv.chain(earlier)
}

/// Finds an answer's contradictions, and returns whether everything was compared.
pub(super) fn find(
    lexicon: &Lexicon,
    cache: &TextCache,
    calibration: &Calibration,
    reading: &AnswerDocument,
    input: &AnswerInput,
) -> (Vec<Conflict>, bool) {
    if sources(input).next().is_none() || reading.document.tokens.is_empty() {
        return (Vec::new(), true);
    }
    let question = input.question.as_deref().map(|text| Document::read(lexicon, text));
    let asked = question.as_ref().map(topic_words::all_names).unwrap_or_default();
    let mut now = Statements::of(&reading.document, false, &asked);
    if let Some(question) = &question {
        now.denials.answer(question, &reading.document);
        // "Had you used it before you came to X?"
        let limits = |at: usize| matches!(question.fold_at(at), "before" | "until" | "when");
        if (0..question.tokens.len()).any(limits) {
            now.denials = Denials::default();
        }
    }
    let read = sources(input).map(|source| {
        (Statements::cached(cache, lexicon, source.text, source.index.is_none()), source)
    });
    compare(lexicon, calibration, read, &input.answer, &now)
}

/// Compares a text with older ones, which are parsed lazily.
fn compare<'a>(
    lexicon: &Lexicon,
    calibration: &Calibration,
    sources: impl Iterator<Item = (Arc<Statements>, SourceText<'a>)>,
    answer: &str,
    now: &Statements,
) -> (Vec<Conflict>, bool) {
    let (mut conflicts, mut whole) = (Vec::new(), now.whole);
    for (number, (before, source)) in sources.enumerate() {
        let is_full = conflicts.len() == limit::CONFLICTS_MAX;
        if is_full || number == limit::SOURCES_MAX || lexicon.effort().is_over() {
            whole = false;
            break;
        }
        // A truncated CV is reported on the CV's page, not with each answer.
        whole &= before.whole || source.index.is_none();
        let clashes = now.clashes(&before, limit::CONFLICTS_MAX - conflicts.len(), calibration);
        conflicts.extend(clashes.into_iter().map(|clash| {
            let a = quote(source.name, source.index, source.text, clash.before);
            let b = quote("answer", None, answer, clash.now);
            Conflict {
                probe: Some(follow_ups::probe(clash.rule, &a, &b)),
                a,
                b,
                rule: clash.rule.to_owned(),
                severity: Severity::Material,
                state: ConflictState::Open,
            }
        }));
    }
    (conflicts, whole)
}

/// An entry of a person's ledger: a conflict between the CV or one answer and a later answer.
#[derive(Clone, Debug)]
pub struct LedgerEntry {
    /// The index of the later answer.
    pub answer: usize,
    /// Both quotes; `earlier` with an index into the answers.
    pub conflict: Conflict,
}

/// All contradictions across a CV and answers.
#[derive(Clone, Debug)]
pub struct Ledger {
    /// Oldest first, each with its current state.
    pub entries: Vec<LedgerEntry>,
    /// Whether everything was compared. If not, there may be more.
    pub whole: bool,
}

/// Finds every conflict across a CV and answers, oldest first, with its current state.
pub(super) fn ledger(
    lexicon: &Lexicon,
    cache: &TextCache,
    calibration: &Calibration,
    cv: Option<&str>,
    answers: &[&str],
) -> Ledger {
    let cv = cv.map(|text| (Statements::cached(cache, lexicon, text, true), text));
    let whole = cv.as_ref().is_none_or(|(read, _)| read.whole);
    let mut ledger = Ledger { entries: Vec::new(), whole };
    let read: Vec<Arc<Statements>> =
        answers.iter().map(|text| Statements::cached(cache, lexicon, text, false)).collect();
    for (at, answer) in answers.iter().enumerate() {
        let cv = cv
            .iter()
            .map(|(read, text)| (read.clone(), SourceText { name: "cv", index: None, text }));
        let earlier = read[..at].iter().zip(answers).zip(0u32..).map(|((read, text), index)| {
            (read.clone(), SourceText { name: "earlier", index: Some(index), text })
        });
        let (found, whole) = compare(lexicon, calibration, cv.chain(earlier), answer, &read[at]);
        ledger.whole &= whole;
        ledger
            .entries
            .extend(found.into_iter().map(|conflict| LedgerEntry { answer: at, conflict }));
        if ledger.entries.len() >= limit::LEDGER_ENTRIES_MAX || lexicon.effort().is_over() {
            ledger.whole &= at + 1 == answers.len();
            ledger.entries.truncate(limit::LEDGER_ENTRIES_MAX);
            break;
        }
    }
    ledger.entries.retain(|entry| !scope::differs(lexicon, &entry.conflict));
    let mut later = ConflictResolver::new(lexicon, answers);
    for entry in &mut ledger.entries {
        entry.conflict.state = later.state(&entry.conflict, entry.answer + 1);
    }
    ledger.whole &= later.is_whole();
    ledger
}

fn quote(source: &str, index: Option<u32>, text: &str, span: (u32, u32)) -> Quote {
    Quote { source: source.to_owned(), index, text: cut(text, span), from: span.0, to: span.1 }
}

#[cfg(test)]
mod tests;
