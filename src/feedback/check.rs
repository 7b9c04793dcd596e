//! Checks a practice answer with the content models.
//!
//! The reader tests each key point against the whole answer, because people show a point through
//! events and seldom in one sentence. `warnings` then looks for wrong facts and red flags, `quotes`
//! for the words behind each verdict, and `relevance` for an answer to another question. `job_fit`
//! keeps a point about the job to words that fit it, and `figures` a measurable one to a figure.
//! `personal` and `sentences` find what the person could leave out.

mod figures;
mod job_fit;
mod personal;
mod quotes;
mod recall;
mod relevance;
mod sentences;
mod series;
mod stages;
mod warnings;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::content_check::{Content, PointStatus, RubricPoint};
use greenroom_domain::interviews::content_detail::{AnswerSpan, ContentDetail, PointDetail};
use greenroom_inference::entailment::{Inference, ModelError};
use greenroom_insight::coach::interviewer::{Exchange, Response};
use greenroom_insight::{AnswerInput, ContentTask, Engine, EntailmentVerdict};
use serde::{Deserialize, Serialize};
pub use stages::{CheckStage, PausedCheck, check_stage};
use utoipa::ToSchema;

use self::job_fit::JobFit;
use self::series::{Series, is_close};
use crate::clauses::{self, Span};
use crate::job::JobBrief;
use crate::judgement::{drop_quotes, withhold_credit};
use crate::models::ContentModels;
use crate::notes::JobLink;
use crate::thresholds::{LIKELY, SHORT_WORDS_MAX, Verdicts, WITHHELD};
use crate::{gap, notes, words};

/// A key point gets a full pass if its estimate is this near to the bar for a tick,
const TICK_MARGIN: Milli = Milli(1_250);

/// or this near to another threshold. The large model's estimates err by 0.4 on average.
const MARGIN: Milli = Milli(750);

/// The result of a check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checked {
    /// Pass it to [`greenroom_insight::Calibration::rescore`].
    pub content: Content,
    /// What else was found.
    pub detail: ContentDetail,
}

/// Whether an answer makes a key point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = KeyPointVerdict)]
pub enum Verdict {
    /// It does.
    Confirmed,
    /// It may.
    Unsure,
    /// The model found no sign of it.
    NotHeard,
}

/// Where a text makes a key point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PointPlace {
    /// The words.
    pub span: AnswerSpan,
    /// Ranks the places of one point in several texts. It says nothing about the speaker.
    pub log_odds: Milli,
}

/// What surrounds an answer.
#[derive(Clone, Copy, Debug, Default)]
pub struct AnswerSetting<'a> {
    /// The answer that it adds to, if it is the reply to a follow-up.
    pub first_answer: Option<&'a str>,
    /// The job that it is given for.
    pub job: Option<&'a JobBrief>,
}

/// One answer on its way through the models.
struct Checker<'a> {
    models: &'a ContentModels,
    input: &'a AnswerInput,
    task: ContentTask,
    /// The reader's tests of key points or facts.
    series: Series<'a>,
    sentences: Vec<Span>,
    /// What can be quoted: the sentences, with long ones cut.
    passages: Vec<Span>,
    /// The clauses in which the person says that they lack some experience.
    admissions: Vec<Span>,
    /// The answer that this one adds to, if it is the reply to a follow-up.
    first_answer: Option<&'a str>,
    /// Whether the text is a whole answer, which tends to make the points in their order.
    is_whole: bool,
    /// Whether it opens with something like "I don't know". It may still go on to a wrong fact.
    is_non_answer: bool,
    has_job: bool,
    /// `None` unless a key point or the question is about the job, and in a live interview.
    job_fit: Option<JobFit>,
}

/// Checks an answer, and reports each point's verdict to `progress` before quotes and warnings are
/// known. `None` if there is nothing to check: no rubric, no words, or not English.
pub fn check(
    models: &ContentModels,
    engine: &Engine,
    input: &AnswerInput,
    job: Option<&JobBrief>,
    progress: &dyn Fn(usize, Verdict),
) -> Result<Option<Checked>, ModelError> {
    let setting = AnswerSetting { first_answer: None, job };
    Checker::for_practice(models, engine, input, setting)?
        .map(|checker| checker.run(progress))
        .transpose()
}

/// Finds the words for each key point in an answer or a part of one, without a score or warnings.
/// Calls `pause` between runs of the model. Empty if there is nothing to check.
pub fn locate_points(
    models: &ContentModels,
    engine: &Engine,
    input: &AnswerInput,
    is_whole: bool,
    pause: &dyn Fn(),
) -> Result<Vec<Option<PointPlace>>, ModelError> {
    let Some(checker) = Checker::new(models, engine, input, None) else { return Ok(Vec::new()) };
    let checker = Checker { is_whole, ..checker };
    // Each part of a long answer is another chance for a passage to fit by accident.
    let needed = if is_whole { models.thresholds.quote } else { models.thresholds.clause };
    let mut found = Vec::new();
    for at in 0..checker.task.without_model().points.len() {
        pause();
        let statement = checker.statement(at);
        found.push(checker.read_again(statement, checker.series.test_in_full(statement)?)?);
    }
    pause();
    let place = |(best, found): (Option<(Milli, Span)>, &Inference)| {
        let (odds, (from, to)) = best.filter(|(odds, _)| *odds >= needed)?;
        let whole = found.verdict.entailed;
        // The bar for short answers withholds praise. A highlight only shows where to read.
        (whole >= models.thresholds.long.confirmed || odds >= models.thresholds.beyond_doubt)
            .then_some(PointPlace { span: AnswerSpan { from, to }, log_odds: whole + odds })
    };
    Ok(checker.best_passages(&found, &|_| true)?.into_iter().zip(&found).map(place).collect())
}

impl<'a> Checker<'a> {
    fn new(
        models: &'a ContentModels,
        engine: &Engine,
        input: &'a AnswerInput,
        first_answer: Option<&'a str>,
    ) -> Option<Checker<'a>> {
        let task = engine.content_task(input)?;
        let sentences = clauses::rejoined(task.sentences());
        let passages = clauses::passages(&input.answer, &sentences);
        let (admissions, is_whole) = (gap::admissions(&words::of(&input.answer)), true);

        let question = input.question.as_deref().unwrap_or_default();
        let response = Exchange::new(question, &input.answer, &engine.analyse(input)).response();

        Some(Checker {
            models,
            input,
            task,
            series: Series::new(&*models.reader, input.answer.clone(), passages.clone()),
            sentences,
            passages,
            admissions,
            first_answer,
            is_whole,
            is_non_answer: response == Response::NonAnswer,
            has_job: false,
            job_fit: None,
        })
    }

    fn for_practice(
        models: &'a ContentModels,
        engine: &Engine,
        input: &'a AnswerInput,
        AnswerSetting { first_answer, job }: AnswerSetting<'a>,
    ) -> Result<Option<Checker<'a>>, ModelError> {
        let Some(mut checker) = Checker::new(models, engine, input, first_answer) else {
            return Ok(None);
        };

        // Word overlap cannot tell what a story is about.
        let question = input.question.as_deref().filter(|_| models.encoder.is_some());
        let need = job.zip(question).and_then(|(job, question)| job.need_in(question));
        if need.is_some() || notes::has_job_point(checker.task.without_model()) {
            let fit = JobFit::of(models, job, need, &input.answer, &checker.passages)?;
            (checker.has_job, checker.job_fit) = (job.is_some(), Some(fit));
        }
        Ok(Some(checker))
    }

    /// The passages that can confirm a point about the job; `None` for any other point.
    fn job_passages(&self, at: usize) -> Option<&[Span]> {
        let link = notes::job_link(self.task.without_model(), at)?;
        // The question of a follow-up has made the turn to the job.
        let link = if self.first_answer.is_some() { JobLink::Answer } else { link };
        Some(self.job_fit.as_ref()?.passages_for(link))
    }

    fn is_withheld(&self, at: usize) -> bool {
        self.job_passages(at).is_some_and(<[Span]>::is_empty)
    }

    fn run(&self, progress: &dyn Fn(usize, Verdict)) -> Result<Checked, ModelError> {
        self.conclude(&self.read_points(Vec::new(), progress)?)
    }

    /// Reports every key point. `found` has the first ones, if they were read ahead.
    fn read_points(
        &self,
        mut found: Vec<Inference>,
        progress: &dyn Fn(usize, Verdict),
    ) -> Result<Vec<Inference>, ModelError> {
        for at in 0..self.task.without_model().points.len() {
            if at == found.len() {
                found.push(self.read_point(at)?);
            }
            progress(at, self.verdict_before_quotes(&found[at]));
        }
        Ok(found)
    }

    /// Adds the warnings, the quotes and the relevance to the reader's results.
    fn conclude(&self, found: &[Inference]) -> Result<Checked, ModelError> {
        let content = self.score_and_warn(found)?;
        let detail = |one: &Inference| PointDetail { log_odds: one.verdict.entailed, maybe: None };
        let detail =
            ContentDetail { points: found.iter().map(detail).collect(), ..Default::default() };
        let mut checked = Checked { content, detail };
        checked.detail.remarks = self.personal_remarks()?;
        self.read_sentences(&mut checked.detail)?;
        checked.detail.job = self.job_fit.as_ref().map(|fit| {
            let withheld = (0..found.len()).filter(|at| self.is_withheld(*at));
            fit.detail(self.has_job, withheld.map(|at| at as u32).collect())
        });
        if !withhold_credit(&mut checked.content) {
            self.mark_points(&mut checked, found)?;
            // The content goes into reports and shares, where no finding may stand as a quote.
            drop_quotes(&mut checked.content, &finding_spans(&checked.detail));
            checked.detail.off_topic = self.is_off_topic(&checked)?;
        }
        // In an answer to another question, what resembles a key point does so by chance.
        if checked.detail.off_topic == Some(true) {
            checked.detail.points.iter_mut().for_each(|point| point.maybe = None);
        }
        Ok(checked)
    }

    fn read_point(&self, at: usize) -> Result<Inference, ModelError> {
        if self.is_withheld(at) {
            return Ok(withheld());
        }

        if self.needs_figure(at) {
            return self.read_for_figure(at);
        }

        let first = self.read(self.statement(at))?;
        let is_clear = self.verdict_before_quotes(&first) == Verdict::Confirmed;
        let Some(statement) = self.second_statement(at).filter(|_| !is_clear) else {
            return Ok(first);
        };

        let second = self.read(statement)?;
        let is_clear = self.verdict_before_quotes(&second) == Verdict::Confirmed;
        Ok(if is_clear { second } else { first })
    }

    fn second_statement(&self, at: usize) -> Option<&str> {
        let notes = notes::of_point(self.task.without_model(), at)?;
        notes.second_statement.as_deref().filter(|_| !self.models.thresholds.is_literal)
    }

    /// A key point as the reader gets it.
    fn statement(&self, at: usize) -> &str {
        let content = self.task.without_model();
        let notes = notes::of_point(content, at).filter(|_| !self.models.thresholds.is_literal);
        notes.and_then(|notes| notes.statement.as_ref()).unwrap_or(&content.points[at].text)
    }

    fn read(&self, statement: &str) -> Result<Inference, ModelError> {
        // The small model's estimates are too rough for verdicts.
        if self.models.thresholds.is_literal {
            return self.read_again(statement, self.series.test_in_full(statement)?);
        }

        // A check that resumes at a later point must estimate from the same pass.
        let mut points = 0..self.task.without_model().points.len();
        let first = points.find(|at| !self.is_withheld(*at) && !self.needs_figure(*at));
        self.series.start_with(self.statement(first.unwrap_or_default()))?;

        let Verdicts { confirmed, unsure, .. } = *self.limits();
        let found = self.series.test(statement, |estimate| {
            is_close(estimate.entailed, confirmed, TICK_MARGIN)
                || is_close(estimate.entailed, unsure, MARGIN)
                || is_close(estimate.entailed, LIKELY.max(confirmed), MARGIN)
        })?;
        self.read_again(statement, found)
    }

    /// Gives a point that the answer does not confirm its other chances.
    fn read_again(&self, statement: &str, mut found: Inference) -> Result<Inference, ModelError> {
        let infer = |text: &str, sentences: &[Span]| -> Result<Inference, ModelError> {
            Ok(self.models.reader.infer(text, sentences, &[statement])?.pop().unwrap_or_default())
        };
        // The model lets "I have never done this" outweigh the nearest experience that follows.
        if !self.admissions.is_empty() && self.verdict(&found) != Verdict::Confirmed {
            let rest = infer(&gap::without(&self.input.answer, &self.admissions), &self.passages)?;
            found.verdict.entailed = found.verdict.entailed.max(rest.verdict.entailed);
        }
        // "I rang her the next day" makes its point only as the end of the story.
        if let Some(first) = self.first_answer
            && self.verdict(&found) != Verdict::Confirmed
        {
            let both = infer(&format!("{first} {}", self.input.answer), &[(0, u32::MAX)])?;
            found.verdict.entailed = found.verdict.entailed.max(both.verdict.entailed);
        }
        Ok(found)
    }

    fn whole_sentence(&self, passage: Span) -> Span {
        clauses::whole_sentence(&self.input.answer, &self.sentences, passage)
    }

    fn words(&self) -> usize {
        self.input.answer.split_whitespace().count()
    }

    fn limits(&self) -> &Verdicts {
        let thresholds = self.models.thresholds;
        let is_short = self.words() <= SHORT_WORDS_MAX && self.first_answer.is_none();
        if is_short { &thresholds.short } else { &thresholds.long }
    }

    /// One line is enough for the one point of a follow-up, however poor its form.
    fn can_confirm(&self) -> bool {
        !self.limits().needs_form
            || self.task.can_confirm()
            || self.task.without_model().points.len() == 1
    }

    fn verdict(&self, found: &Inference) -> Verdict {
        // A short answer has a poor form, and can be right. Only a model that mostly matches words
        // is held back by that, because the judgement notices an empty answer.
        let can_confirm = self.can_confirm() || !self.models.thresholds.is_literal;
        // Without a quote, the statement was too long to be checked.
        match self.limits().of(found.verdict.quote.map_or(-Milli::MOST, |_| found.verdict.entailed))
        {
            Verdict::Confirmed if !can_confirm => Verdict::Unsure,
            verdict => verdict,
        }
    }

    /// A point that is less likely than not is ticked only with a quote.
    fn verdict_before_quotes(&self, found: &Inference) -> Verdict {
        match self.verdict(found) {
            Verdict::Confirmed if found.verdict.entailed < LIKELY => Verdict::Unsure,
            verdict => verdict,
        }
    }

    /// Gives each point its status, with its quote or the words that may make it.
    fn mark_points(&self, checked: &mut Checked, found: &[Inference]) -> Result<(), ModelError> {
        // Below the lowest bar for a tick, a passage only shows where the point may be.
        let may_be_quoted = |at: usize| {
            found[at].verdict.entailed >= self.models.thresholds.long.confirmed
                || checked.content.points[at].status == PointStatus::Covered
        };
        let best = self.best_passages(found, &may_be_quoted)?;

        for (at, best) in best.into_iter().enumerate() {
            let best = best.map(|(odds, passage)| (odds, self.whole_sentence(passage)));
            let reaching = |needed| best.filter(|(odds, _)| *odds >= needed).map(|(_, span)| span);
            let (point, verdict) = (&mut checked.content.points[at], self.verdict(&found[at]));
            let (quote, detail) =
                (reaching(self.models.thresholds.quote), &mut checked.detail.points[at]);

            let is_heard =
                verdict == Verdict::Confirmed && (quote.is_some() || detail.log_odds >= LIKELY);
            let is_in_passage =
                self.has_second_try(at) && reaching(self.limits().confirmed).is_some();
            if is_in_passage {
                detail.log_odds = detail.log_odds.max(LIKELY);
            }

            if is_heard || is_in_passage || point.status == PointStatus::Covered {
                *point = RubricPoint::new(&point.text, PointStatus::Covered, quote);
            } else if verdict != Verdict::NotHeard {
                let likeliest = best.map(|(_, span)| span).or(found[at].verdict.quote);
                detail.maybe = likeliest.map(|(from, to)| AnswerSpan { from, to });
            }
        }
        self.narrow_shared_quotes(&mut checked.content)
    }
}

fn finding_spans(detail: &ContentDetail) -> Vec<Span> {
    let blame = detail.blame.iter().flat_map(|blame| &blame.passages);
    let remarks = detail.remarks.iter().map(|remark| &remark.span);
    remarks.chain(blame).map(|span| (span.from, span.to)).collect()
}

/// The result for a point that the reader is not asked about.
fn withheld() -> Inference {
    let verdict = EntailmentVerdict { entailed: WITHHELD, contradicted: WITHHELD, quote: None };
    Inference { verdict, attended: Vec::new() }
}

#[cfg(test)]
mod tests;
