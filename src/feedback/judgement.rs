//! The one judgement of an answer: its key points and its faults together give the band and the
//! next step.
//!
//! | Band | Key points | How it is told |
//! |---|---|---|
//! | Strong | all are made | no fault |
//! | Good | most, with every essential one | no serious fault; specific if a point is missing |
//! | Developing | fewer | or copied, unfair, empty or without an occasion |
//! | Rethink | a warning, or the answer to another question | |

use greenroom_domain::analysis::Analysis;
use greenroom_domain::content_check::{Content, PointStatus, RubricPoint};

use crate::Band;
use crate::advice::{self, HINT, RELEVANCE, WARNING};
use crate::clauses::Span;
use crate::context::AnswerContext;
use crate::delivery::Delivery;
use crate::faults::Fault::{
    self, Blame, Criticism, Empty, Example, General, Long, NoEnding, NoOccasion, OwnPart,
    Paraphrase, Recital,
};
use crate::faults::{Finding, Telling, Topic};
use crate::feedback::{Dismissed, Feedback, NextKind, NextStep};
use crate::gap;
use crate::steps::{self, is_checked, is_confirmed};
use crate::thresholds::{GOOD_PERCENT, GOOD_PERCENT_IF_VIVID, RESTORED_POINT};

/// About two sentences. A later admission is an aside, and not the reply to the question.
const OPENING_CHARS: u32 = 200;

/// The feedback, with what it rests on.
pub(crate) struct Judgement {
    pub(crate) feedback: Feedback,
    /// The check's result, after the warnings that stand.
    pub(crate) content: Content,
    /// The confirmed points whose words any applicant could say.
    pub(crate) too_general: Vec<usize>,
}

/// What is known of an answer, less what its owner dismissed.
struct Judge<'a> {
    analysis: &'a Analysis,
    context: &'a AnswerContext,
    content: Content,
    faults: Vec<Finding>,
    /// Whether it opens with an admitted gap.
    admits_gap: bool,
    is_vivid: bool,
}

/// The feedback on an analysed answer. The person's claims count for the band and the next step of
/// a checked answer. They earn no praise, and outweigh no warning that stands.
pub fn decide(analysis: &Analysis, context: &AnswerContext) -> Feedback {
    judge(analysis, context).feedback
}

pub(crate) fn judge(analysis: &Analysis, context: &AnswerContext) -> Judgement {
    let judge = Judge::of(analysis, context);
    let next = judge.next_step();
    let band = match next.kind {
        NextKind::Language => None,
        _ if !is_checked(&judge.content) => None,
        NextKind::RedFlag | NextKind::Check | NextKind::Relevance => Some(Band::Rethink),
        _ => Some(judge.band()),
    };
    let is_heard = band != Some(Band::Rethink) && next.kind != NextKind::Language;
    let faults = if is_heard { &judge.faults[..] } else { &[] };
    let too_general = if is_heard { judge.too_general() } else { Vec::new() };
    let can_praise =
        band > Some(Band::Rethink) && judge.fault(&[Example, Recital, Paraphrase]).is_none();
    let named =
        faults.iter().find(|it| it.fault.is_serious() || Some(it.fault.topic()) == next.about);
    let dismissed = advice::DISMISSIBLE.into_iter().filter(|it| judge.is_dismissed(*it));
    let dismissed: Vec<Dismissed> = dismissed.collect();
    let has_claims = !context.claims.is_empty() && !next.kind.is_warning();
    let feedback = Feedback {
        band,
        summary: named.filter(|_| band.is_some()).map(|it| advice::summary(it.fault)),
        praise: steps::praise(&judge.content, context, &too_general).filter(|_| can_praise),
        next,
        delivery: Delivery::of(analysis),
        deal_breakers: steps::deal_breakers(&judge.content, context)
            .filter(|_| band >= Some(Band::Good)),
        faults: faults.iter().map(|finding| finding.fault.topic()).collect(),
        by_coach: false,
        self_assessed: has_claims || !dismissed.is_empty(),
        dismissed,
    };
    Judgement { feedback, content: judge.content, too_general }
}

/// Takes the confirmed points from an answer with a warning, and returns whether it has one. A
/// reckless plan can entail a point that none of its sentences makes.
pub fn withhold_credit(content: &mut Content) -> bool {
    if !has_warning(content) {
        return false;
    }
    for point in content.points.iter_mut().filter(|point| is_confirmed(point)) {
        *point = RubricPoint::new(&point.text, PointStatus::Unknown, None);
    }
    true
}

fn has_warning(content: &Content) -> bool {
    let mut statuses = content.points.iter().map(|point| point.status);
    !content.red_flags.is_empty() || statuses.any(|status| status == PointStatus::Contradicted)
}

/// Drops the warnings about some words. If none is left, the points that were withheld count again.
fn drop_warnings(content: &mut Content, context: &AnswerContext, about: impl Fn(Span) -> bool) {
    let had_warning = has_warning(content);
    content.red_flags.retain(|flag| !about((flag.from, flag.to)));
    for point in content.points.iter_mut().filter(|it| it.status == PointStatus::Contradicted) {
        if about(point.from.zip(point.to).unwrap_or_default()) {
            *point = RubricPoint::new(&point.text, PointStatus::Unknown, None);
        }
    }
    if had_warning && !has_warning(content) {
        for (at, point) in content.points.iter_mut().enumerate() {
            if !is_confirmed(point) && context.log_odds(at) >= Some(RESTORED_POINT) {
                *point = RubricPoint::new(&point.text, PointStatus::Covered, None);
            }
        }
    }
}

impl<'a> Judge<'a> {
    fn of(analysis: &'a Analysis, context: &'a AnswerContext) -> Judge<'a> {
        let telling = Telling::of(&context.answer, analysis);
        let admissions = gap::admissions(&telling.words);
        let mut judge = Judge {
            analysis,
            context,
            content: analysis.content.clone().unwrap_or_default(),
            faults: Vec::new(),
            admits_gap: admissions.iter().any(|(from, _)| *from < OPENING_CHARS),
            is_vivid: telling.is_vivid(),
        };
        let is_disputed = judge.is_dismissed(WARNING);
        drop_warnings(&mut judge.content, context, |words| {
            is_disputed || gap::is_admitted(&admissions, words)
        });
        withhold_credit(&mut judge.content);
        let mut faults = telling.faults(context);
        faults.retain(|finding| !judge.is_dismissed(advice::name(finding.fault.topic())));
        Judge { faults, ..judge }
    }

    fn is_dismissed(&self, advice: Dismissed) -> bool {
        self.context.dismissed.iter().any(|id| id == advice.id)
    }

    /// The band of a checked answer that has no warning.
    fn band(&self) -> Band {
        let Judge { content, context, .. } = self;
        let (count, made, unsure) =
            (content.points.len(), context.made(content), context.unsure(content));
        let is_general = self.faults.iter().any(|finding| finding.fault == General);
        let is_ruled_out = self.lacks_essential()
            || is_general && made + unsure < count
            || context.has_failing_tests(content)
            || self.faults.iter().any(|finding| finding.fault.is_serious());
        // An unsure point counts half. A check that is never unsure misses more, and asks for less.
        let percent = (100 * made + 50 * unsure) / count.max(1);
        let good = if context.points().is_empty() { 50 } else { GOOD_PERCENT };
        let has_most = percent >= good && 2 * made >= count;
        // A real story often goes its own way, and the model is less sure of its points.
        let is_convincing =
            self.is_vivid && made > 0 && unsure > 0 && percent >= GOOD_PERCENT_IF_VIVID;
        if is_ruled_out || !(has_most || is_convincing) {
            Band::Developing
        } else if made == count && self.faults.is_empty() {
            Band::Strong
        } else {
            Band::Good
        }
    }

    fn lacks_essential(&self) -> bool {
        let Judge { content, context, .. } = self;
        let lacks = |at: &usize| *at < content.points.len() && !context.is_made(content, *at);
        context.essential.iter().any(lacks) && !context.is_from_release(content)
    }

    /// Whether a model heard nothing of half the key points. Those then say best what to add.
    fn lacks_half(&self) -> bool {
        let Judge { content, context, .. } = self;
        2 * (context.made(content) + context.unsure(content)) <= content.points.len()
    }

    /// Offers help with the details beside another step, if the answer lacks those too.
    fn with_prompts(&self, step: NextStep) -> NextStep {
        let general = self.fault(&[NoOccasion, Paraphrase, Empty, General]);
        NextStep { prompts: general.map(|general| general.prompts).unwrap_or_default(), ..step }
    }

    /// The first step that applies, from the one that matters most.
    fn next_step(&self) -> NextStep {
        let Judge { analysis, content, context, .. } = self;
        let point = || steps::open_point(content, context);
        let unsure = || steps::unsure_point(content, context);
        self.unless_dismissed(WARNING, steps::warning(analysis, content))
            .or_else(|| self.not_an_answer())
            .or_else(|| steps::failing_tests(content, context))
            .or_else(|| self.fault(&[Example, Recital, Blame]))
            .or_else(|| point().or_else(unsure).filter(|_| self.lacks_essential()))
            .or_else(|| point().filter(|_| self.lacks_half()).map(|step| self.with_prompts(step)))
            .or_else(|| self.fault(&[NoOccasion, Paraphrase, Empty, Criticism, OwnPart, Long]))
            .or_else(point)
            .or_else(|| self.fault(&[NoEnding, General]))
            .or_else(unsure)
            .or_else(|| self.unless_dismissed(HINT, steps::hint(analysis, content)))
            .or_else(|| steps::self_check(content, context))
            .unwrap_or_else(|| steps::stretch(analysis, content))
    }

    /// An admitted gap and a general reply are answers, unless they are about something else.
    fn not_an_answer(&self) -> Option<NextStep> {
        let step = steps::not_an_answer(self.analysis, &self.content, self.context)?;
        let is_off_topic =
            self.context.detail.as_ref().is_some_and(|it| it.off_topic == Some(true));
        let shows = |it: &Finding| matches!(it.fault, NoOccasion | Empty) && !it.spans.is_empty();
        let is_general = self.faults.iter().any(shows);
        match step.kind {
            NextKind::Language => Some(step),
            NextKind::Relevance if is_off_topic => self.unless_dismissed(RELEVANCE, Some(step)),
            _ if self.admits_gap && !self.is_dismissed(advice::name(Topic::Specific)) => {
                Some(advice::nearest_experience())
            }
            NextKind::Relevance if is_general => None,
            NextKind::Relevance => self.unless_dismissed(RELEVANCE, Some(step)),
            _ => self.unless_dismissed(HINT, Some(step)),
        }
    }

    fn fault(&self, among: &[Fault]) -> Option<NextStep> {
        let finding = self.faults.iter().find(|finding| among.contains(&finding.fault))?;
        Some(advice::step(finding, self.analysis.asks))
    }

    fn unless_dismissed(&self, name: Dismissed, step: Option<NextStep>) -> Option<NextStep> {
        Some(NextStep { id: Some(name.id), ..step.filter(|_| !self.is_dismissed(name))? })
    }

    /// The confirmed points of whose quote at least half is underlined as general.
    fn too_general(&self) -> Vec<usize> {
        let general = self.faults.iter().filter(|it| matches!(it.fault, Empty | General));
        let spans: Vec<Span> = general.flat_map(|finding| finding.spans.clone()).collect();
        let is_general = |point: &RubricPoint| {
            let quote = point.from.zip(point.to).filter(|_| point.answer_id.is_none());
            quote.filter(|_| is_confirmed(point)).is_some_and(|(from, to)| {
                let shared =
                    spans.iter().map(|span| span.1.min(to).saturating_sub(span.0.max(from)));
                2 * shared.sum::<u32>() >= to - from
            })
        };
        (0..self.content.points.len()).filter(|at| is_general(&self.content.points[*at])).collect()
    }
}

#[cfg(test)]
mod tests;
