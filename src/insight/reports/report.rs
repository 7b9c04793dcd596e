//! Builds an interview's report from its stored answers.
//!
//! Nothing is scored again. Numbers are means over the stored analyses, and findings point into the
//! stored answers, so everything can be traced.
//!
//! **Invariant:** `baseline + sum(points) == score`, in thousandths. Each mean is rounded down, and
//! the remainder of a few thousandths goes to the largest driver.

mod findings;
mod hide_live_scores;
mod means;
mod share_link_view;
mod summary;
mod timeline;

use std::collections::BTreeMap;

pub use findings::Finding;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{
    Analysis, CalibrationId, Conflict, Driver, Evidence, Quote, ScoreStatus, Signal,
};
pub use hide_live_scores::OF_DELIVERY;
use means::{mean, mean_drivers};
use serde::{Deserialize, Serialize};
pub use share_link_view::hidden_point;
use utoipa::ToSchema;

use super::competency_coverage::{CoverageRow, CoverageTarget};
pub use super::stored_answer::AnsweredItem;
use crate::engine::Engine;

/// The stored data of one interview.
#[derive(Clone, Debug, Default)]
pub struct ReportInput {
    /// The interview's id.
    pub interview_id: String,
    /// `practice` or `live`.
    pub kind: String,
    /// The role that was interviewed for.
    pub role: Option<String>,
    /// The mode whose weights applied.
    pub mode: Option<String>,
    /// When it ended.
    pub finished_at: Option<String>,
    /// The answers, in the order given.
    pub answers: Vec<AnsweredItem>,
    /// Questions that were asked and not answered.
    pub questions_unanswered: Vec<QuestionText>,
}

/// A question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct QuestionText {
    /// Its id.
    pub question_id: String,
    /// Its text.
    pub text: String,
}

/// An answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AnswerText {
    /// Its id.
    pub answer_id: String,
    /// Its text.
    pub text: String,
}

/// A question with its answer and analysis.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReportAnswer {
    /// The question.
    pub question: QuestionText,
    /// The answer.
    pub answer: AnswerText,
    /// Its stored analysis.
    pub analysis: Analysis,
}

/// A point on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TimelineEntry {
    /// The event's sequence number; null for `code` and `unanswered`.
    #[schema(required)]
    pub seq: Option<u64>,
    /// The time; null for `code` and `unanswered`.
    #[schema(required)]
    pub at: Option<String>,
    /// `answer`, `spoken`, `code` (answered in the code pad) or `unanswered`.
    pub kind: String,
    /// The question's id.
    pub question_id: String,
    /// The answer's id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub answer_id: Option<String>,
    /// The answer's score.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub score: Option<Milli>,
    /// The answer's length in words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub words: Option<Milli>,
    /// The question, shortened.
    pub label: String,
    /// Further metrics by name; only imported practices have any.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub figures: BTreeMap<String, Milli>,
}

/// A conflict with the answers that its quotes come from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReportConflict {
    /// The later answer.
    pub answer_id: String,
    /// The earlier answer; null for the CV.
    #[schema(required)]
    pub earlier_answer_id: Option<String>,
    /// The two quotes, the rule and the severity.
    #[serde(flatten)]
    pub conflict: Conflict,
}

/// Delivery metrics, as means over the answers that have them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = SpeechDelivery)]
pub struct DeliveryStats {
    /// Pace.
    #[schema(required)]
    pub words_per_minute: Option<Milli>,
    /// Share of silence, 0 to 1.
    #[schema(required)]
    pub pause_share: Option<Milli>,
    /// Fillers per 100 words.
    #[schema(required)]
    pub filler_rate: Option<Milli>,
    /// Words per answer.
    #[schema(required)]
    pub length_words: Option<Milli>,
}

/// The report on one interview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Report {
    /// The interview's id.
    pub interview_id: String,
    /// `practice` or `live`.
    pub kind: String,
    /// The role that was interviewed for.
    #[schema(required)]
    pub role: Option<String>,
    /// The mode whose weights applied.
    #[schema(required)]
    pub mode: Option<String>,
    /// When it ended.
    #[schema(required)]
    pub finished_at: Option<String>,
    /// The calibration of the last answer; null without answers.
    #[schema(required)]
    pub calibration: Option<CalibrationId>,
    /// A warning if the answers were scored under different calibrations.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub calibration_note: Option<String>,
    /// A short summary in plain words; empty in reports from older engines.
    #[serde(default)]
    pub in_words: String,
    /// Mean of the scored answers; null if there are none.
    #[schema(required)]
    pub score: Option<Milli>,
    /// Mean of their baselines; null if there are none.
    #[schema(required)]
    pub baseline: Option<Milli>,
    /// Mean points of each signal over the scored answers.
    pub drivers: Vec<Driver>,
    /// Mean value of each signal over all answers that have one, and `consistency`.
    #[schema(value_type = BTreeMap<String, Option<f64>>)]
    pub summary: BTreeMap<String, Option<Milli>>,
    /// Strengths, strongest first.
    pub strengths: Vec<Finding>,
    /// Weaknesses, most urgent first.
    pub risks: Vec<Finding>,
    /// Questions and answers in order.
    pub answers: Vec<ReportAnswer>,
    /// The interview in chronological order, with unanswered questions last.
    pub timeline: Vec<TimelineEntry>,
    /// Contradictions.
    pub conflicts: Vec<ReportConflict>,
    /// Coverage of the kit's competencies and the job's requirements.
    #[serde(default)]
    pub coverage: Vec<CoverageRow>,
    /// Delivery metrics.
    pub delivery: DeliveryStats,
    /// The limitations of these numbers, for users.
    pub limits: String,
}

const LIMITS: &str = "These numbers describe only the words of the answers. They do not measure \
     character, honesty, ability or success in a job, and they miss anything that was meant but \
     not said. Automated analysis makes mistakes, so read the quotes before you trust a number. \
     Only English is supported. Pace, pauses and fillers depend on language, habit and \
     equipment. A person decides, never this report.";

/// Points that each conflict deducts from a consistency of 100.
const CONFLICT_COST: i64 = 20;

/// Appended to the limitations if the interview was too long to compare in full.
const UNCOMPARED: &str = " This interview is too long to compare in full: conflicts may be \
     missing or already resolved, and a requirement may be met without being marked.";

impl Engine {
    /// Builds the report, with coverage of `wanted` and the current state of each conflict.
    pub fn report(&self, input: &ReportInput, wanted: &[CoverageTarget]) -> Report {
        let engine = self.call();
        let mut report = build(input);

        // Coverage would call everything missing that was said in another language.
        let hints = input.answers.iter().flat_map(|answer| &answer.analysis.hints);
        let unread = hints.filter(|hint| hint.code == "content.not_english").count();
        if unread == 0 || unread * 2 < input.answers.len() {
            report.coverage = engine.coverage(wanted, &input.answers);
        }

        let texts: Vec<&str> = input.answers.iter().map(|answer| answer.text.as_str()).collect();
        let ids = input.answers.iter().enumerate().map(|(at, answer)| (&answer.answer_id, at + 1));
        let after: BTreeMap<&String, usize> = ids.collect();
        let mut later = engine.later(&texts);
        for conflict in &mut report.conflicts {
            let from = after.get(&conflict.answer_id).copied().unwrap_or(0);
            conflict.conflict.state = later.state(&conflict.conflict, from);
        }
        if !later.is_whole() || engine.lexicon().effort().is_over() {
            report.limits += UNCOMPARED;
        }
        report
    }
}

/// Builds the report without coverage or updated conflict states.
pub fn build(input: &ReportInput) -> Report {
    let analyses = || input.answers.iter().map(|answer| &answer.analysis);
    let scored: Vec<&Analysis> =
        analyses().filter(|a| a.status == ScoreStatus::Scored && a.score.is_some()).collect();
    let score = mean(scored.iter().filter_map(|analysis| analysis.score));
    let baseline = mean(scored.iter().map(|analysis| analysis.baseline));
    let drivers = mean_drivers(&scored, score, baseline);
    let calibration = input.answers.last().map(|answer| answer.analysis.calibration.clone());
    let mixed = calibration.as_ref().is_some_and(|last| analyses().any(|a| a.calibration != *last));
    let risks = findings::risks(&input.answers, &drivers);
    let fact = |name: &str| mean(analyses().filter_map(|a| a.signals.get(name)?.value));
    Report {
        interview_id: input.interview_id.clone(),
        kind: input.kind.clone(),
        role: input.role.clone(),
        mode: input.mode.clone(),
        finished_at: input.finished_at.clone(),
        calibration,
        calibration_note: mixed.then(|| {
            "The answers were scored under different calibrations; the one named here is that of \
             the last answer. Compare their scores with care."
                .to_owned()
        }),
        in_words: summary::of(&input.answers, score, baseline),
        score,
        baseline,
        strengths: findings::strengths(&input.answers, &drivers, &risks),
        risks,
        drivers,
        summary: summary(&input.answers),
        answers: input.answers.iter().map(report_answer).collect(),
        timeline: timeline::timeline(input),
        conflicts: conflicts(&input.answers),
        coverage: Vec::new(),
        delivery: DeliveryStats {
            words_per_minute: fact("words_per_minute"),
            pause_share: fact("pause_share"),
            filler_rate: fact("filler_rate"),
            length_words: fact("length_words"),
        },
        limits: LIMITS.to_owned(),
    }
}

fn report_answer(item: &AnsweredItem) -> ReportAnswer {
    let question =
        QuestionText { question_id: item.question_id.clone(), text: item.question.clone() };
    let answer = AnswerText { answer_id: item.answer_id.clone(), text: item.text.clone() };
    ReportAnswer { question, answer, analysis: item.analysis.clone() }
}

fn summary(answers: &[AnsweredItem]) -> BTreeMap<String, Option<Milli>> {
    let mut names: BTreeMap<String, Option<Milli>> = BTreeMap::new();
    let signals = |name: &str| {
        mean(answers.iter().filter_map(|answer| answer.analysis.signals.get(name)?.value))
    };
    for name in greenroom_domain::interviews::analysis::SIGNAL_NAMES {
        names.insert(name.to_owned(), signals(name));
    }
    for name in answers.iter().flat_map(|answer| answer.analysis.signals.keys()) {
        if !names.contains_key(name) {
            names.insert(name.clone(), signals(name));
        }
    }
    let count: usize = answers.iter().map(|answer| answer.analysis.conflicts.len()).sum();
    names.insert("consistency".to_owned(), consistency(answers.len(), count));
    names
}

fn consistency(answers: usize, conflicts: usize) -> Option<Milli> {
    let cost = CONFLICT_COST * conflicts.min(100) as i64;
    // A single answer has no consistency value unless it has a conflict, such as with the CV.
    (answers > 1 || conflicts > 0).then(|| Milli::whole((100 - cost).max(0)))
}

fn conflicts(answers: &[AnsweredItem]) -> Vec<ReportConflict> {
    let mut found = Vec::new();
    let texts: Vec<CharIndex<'_>> = answers.iter().map(|item| CharIndex::of(&item.text)).collect();
    for item in answers {
        for conflict in &item.analysis.conflicts {
            found.push(ReportConflict {
                answer_id: item.answer_id.clone(),
                earlier_answer_id: answer_of(&texts, &conflict.a)
                    .map(|at| answers[at].answer_id.clone()),
                conflict: conflict.clone(),
            });
        }
    }
    found
}

/// Finds the answer that an earlier quote came from. The text is checked as well as the index,
/// since a caller may have passed only some of the earlier answers.
fn answer_of(texts: &[CharIndex<'_>], quote: &Quote) -> Option<usize> {
    let index = quote.index? as usize;
    let holds = |at: &usize| texts[*at].has(quote);
    let named = Some(index).filter(|at| *at < texts.len() && holds(at));
    named.or_else(|| (0..texts.len()).find(holds))
}

/// A text with an index for fast access by code point.
struct CharIndex<'a> {
    text: &'a str,
    /// The byte offset of every `APART`-th code point.
    marks: Vec<usize>,
}

impl<'a> CharIndex<'a> {
    const APART: usize = 64;

    fn of(text: &'a str) -> CharIndex<'a> {
        let marks = text.char_indices().step_by(CharIndex::APART).map(|(byte, _)| byte).collect();
        CharIndex { text, marks }
    }

    /// Whether the quote's text is at the quote's position.
    fn has(&self, quote: &Quote) -> bool {
        let from = quote.from as usize;
        let near = self.marks.get(from / CharIndex::APART).map(|byte| &self.text[*byte..]);
        let mut rest = near.unwrap_or_default().char_indices().map(|(byte, _)| byte);
        let start = near.zip(rest.nth(from % CharIndex::APART));
        start.is_some_and(|(near, byte)| near[byte..].starts_with(&quote.text))
    }
}

#[cfg(test)]
mod tests;
