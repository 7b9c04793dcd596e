//! The feedback on a whole practice: each answer, the totals, and what to work on next.

mod last_attempt;
mod points;

use greenroom_domain::id::{AnswerId, InterviewId, QuestionId, StoryId};
use greenroom_domain::interviews::analysis::{Analysis, Conflict};
use greenroom_domain::interviews::content_check::{CheckMethod, Content};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::practice::PracticeStyle;
use greenroom_domain::practice::coaching::RubricSource;
use greenroom_domain::time::Time;
use greenroom_insight::reports::report::QuestionText;
pub use last_attempt::{AttemptComparison, LastAttempt};
pub use points::{ReviewedPoint, ReviewedPointStatus, example_of, point_labels};
use serde::Serialize;
use utoipa::ToSchema;

use crate::judgement::{Judgement, judge};
use crate::recall::{Recall, RepeatedStory};
use crate::{AnswerContext, Band, Feedback, NextKind, notes, steps, wording};

/// More things to work on would not be remembered.
const WORK_ON_MAX: usize = 2;

/// A practice with the feedback on its answers.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct PracticeReview {
    /// The practice.
    pub interview_id: InterviewId,
    /// Its title.
    pub title: String,
    /// Null if it was created without one.
    #[schema(required)]
    pub style: Option<PracticeStyle>,
    /// Its state.
    pub state: InterviewState,
    /// The kit that its questions came from.
    #[schema(required)]
    pub kit_id: Option<String>,
    /// The job ad that it is for, which may have been deleted since.
    #[schema(required)]
    pub job_ad_id: Option<String>,
    /// When it began.
    #[schema(required)]
    pub started_at: Option<Time>,
    /// When it ended.
    #[schema(required)]
    pub finished_at: Option<Time>,
    /// The latest attempt at each question, in order.
    pub answers: Vec<ReviewedAnswer>,
    /// The questions without an answer.
    pub unanswered: Vec<QuestionText>,
    /// What the answers add up to.
    #[serde(flatten)]
    pub summary: ReviewSummary,
    /// The totals of the last finished practice with the same kit and title.
    #[schema(required)]
    pub previous: Option<PointTotals>,
    /// Whether it has unchecked answers that a model would check on request.
    pub can_check: bool,
    /// The words to show beside a band: what it is about.
    pub band_scope: &'static str,
    /// The open questions that have no key points, and for which the owner can choose some.
    pub questions_without_points: Vec<QuestionId>,
    /// The reported inconsistencies, with the dismissed ones. Empty behind a share link.
    pub conflicts: Vec<ReviewedConflict>,
    /// When its first answer was given.
    #[schema(required)]
    pub answered_at: Option<Time>,
    /// Whether the owner has stories, and can tell one for an open question.
    pub can_tell: bool,
    /// Whether a telling would replace a coach's key points, so that the owner must ask for it.
    pub tells_on_request: bool,
    /// The stories that are to be told for questions without an answer. Only for the owner.
    pub tellings: Vec<OpenTelling>,
    /// After a mock interview: the stories that answered several questions. Only for the owner.
    pub repeated_stories: Vec<RepeatedStory>,
    /// Whose practice it is. Only for a share link that includes the name.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub owner_name: Option<String>,
}

/// A story that is about to be told.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct OpenTelling {
    /// The question.
    pub question_id: QuestionId,
    /// The story.
    pub story_id: StoryId,
    /// Its title.
    pub title: String,
    /// Whether it is told without cue words.
    pub from_memory: bool,
    /// The cue words of each fact. Empty if it is told from memory.
    pub cues: Vec<String>,
}

/// What the answers of a practice add up to.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ReviewSummary {
    /// Null if no answer's content was checked, and the person ticked no point.
    #[schema(required)]
    pub totals: Option<PointTotals>,
    /// The most urgent next steps; at most two.
    pub work_on: Vec<WorkItem>,
    /// The answer most worth another try.
    #[schema(required)]
    pub weakest: Option<AnswerId>,
    /// How many answers a model is still checking.
    pub pending: usize,
}

/// The key points of the answers that were checked, or in which the person ticked one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct PointTotals {
    /// How many were confirmed or claimed.
    pub confirmed: usize,
    /// How many of those are the person's own claim.
    pub claimed: usize,
    /// Of how many others the model is unsure.
    pub unsure: usize,
    /// How many there are.
    pub points: usize,
}

/// Something to work on.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct WorkItem {
    /// What it is about.
    pub kind: NextKind,
    /// The advice.
    pub text: String,
    /// The question that it refers to, and any words that it quotes.
    pub detail: String,
    /// The answer.
    pub answer_id: AnswerId,
}

/// An answer with its feedback.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ReviewedAnswer {
    /// Its id.
    pub answer_id: AnswerId,
    /// The question's id.
    pub question_id: QuestionId,
    /// The question.
    pub question: String,
    /// The answer.
    pub text: String,
    /// When it was given.
    #[schema(required)]
    pub at: Option<Time>,
    /// Whether a model is still checking it, or the reply to its follow-up.
    pub pending: bool,
    /// Whether the pending check waits for a fault on the server to be fixed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub delayed: bool,
    /// While it is pending among other answers: how long that will last.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub wait: Option<CheckWait>,
    /// How its content was checked.
    pub method: CheckMethod,
    /// The band, the praise and the next step.
    pub feedback: Feedback,
    /// The question's key points.
    pub points: Vec<ReviewedPoint>,
    /// How many of them were confirmed or claimed.
    pub confirmed: usize,
    /// An example answer.
    #[schema(required)]
    pub example: Option<String>,
    /// The question's common mistakes.
    pub mistakes: Vec<String>,
    /// The follow-up question, if one was asked.
    #[schema(required)]
    pub follow_up: Option<ReviewedFollowUp>,
    /// The number and its drivers. Null behind a share link.
    #[schema(required)]
    pub analysis: Option<Analysis>,
    /// Whether its code failed the last run of the example tests before the answer.
    pub tests_fail: bool,
    /// Null unless it is a retry, and behind a share link.
    #[schema(required)]
    pub last_attempt: Option<LastAttempt>,
    /// Whether `feedback.next.question` can be asked in this practice.
    pub can_ask_harder: bool,
    /// Whether to offer the owner a choice of key points, because no kit or coach gives any.
    pub can_choose_points: bool,
    /// Null unless its key points were chosen.
    #[schema(required)]
    pub points_source: Option<RubricSource>,
    /// If it tells a story, whose facts are then its key points. Only for the owner.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub recall: Option<Recall>,
}

/// An answer's place in the queue for content checks. The times follow from recent checks.
#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
pub struct CheckWait {
    /// How many answers get their feedback first.
    pub ahead: usize,
    /// Seconds until each point has its `verdict`. Null once it has, if the verdicts come with the
    /// feedback, and until such a check has been timed.
    #[schema(required)]
    pub verdicts_s: Option<u64>,
    /// Seconds until the check ends. Null until a whole check has been timed.
    #[schema(required)]
    pub feedback_s: Option<u64>,
}

/// A follow-up question and its reply, which counts towards the answer that it follows.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ReviewedFollowUp {
    /// The question's id.
    pub question_id: QuestionId,
    /// The question.
    pub question: String,
    /// The reply's id.
    #[schema(required)]
    pub answer_id: Option<AnswerId>,
    /// The reply.
    #[schema(required)]
    pub text: Option<String>,
}

/// An inconsistency that was reported for an answer.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ReviewedConflict {
    /// Identifies it within the answer.
    pub id: String,
    /// The answer with the later statement.
    pub answer_id: AnswerId,
    /// Whether the owner dismissed it. Reports and exports then leave it out.
    pub dismissed: bool,
    /// The two statements.
    #[serde(flatten)]
    pub conflict: Conflict,
}

/// A stored answer, to be reviewed.
pub struct AnswerToReview {
    /// Its id.
    pub answer_id: AnswerId,
    /// The question's id.
    pub question_id: QuestionId,
    /// The question.
    pub question: String,
    /// The answer.
    pub text: String,
    /// Its newest analysis, with the credit for its follow-up.
    pub analysis: Analysis,
    /// The question's rubric; empty if the reader may not see it.
    pub rubric: KitQuestion,
    /// What else its feedback depends on.
    pub context: AnswerContext,
    /// Its follow-up.
    pub follow_up: Option<ReviewedFollowUp>,
    /// Whether a model is still checking it.
    pub pending: bool,
}

impl From<AnswerToReview> for ReviewedAnswer {
    fn from(stored: AnswerToReview) -> ReviewedAnswer {
        let Judgement { feedback, content, too_general, .. } =
            judge(&stored.analysis, &stored.context);
        let mut context = stored.context;
        if feedback.next.kind.is_warning() {
            (context.claims, context.detail) = (Vec::new(), None);
        }
        let points = points::of(&content, &context, &too_general);
        let KitQuestion { looks_for, example, reference, red_flags, .. } = stored.rubric;
        let general = || notes::of(&content).filter(|_| !looks_for.is_empty())?.example.clone();
        let saying = |flag: &String| format!("Saying “{}”.", wording::without_stop(flag));
        let mistakes = match notes::of(&content) {
            Some(notes) => notes.mistakes.iter().map(|mistake| mistake.text.clone()).collect(),
            None => red_flags.iter().map(saying).collect(),
        };
        ReviewedAnswer {
            answer_id: stored.answer_id,
            question_id: stored.question_id,
            question: stored.question,
            text: stored.text,
            at: None,
            pending: stored.pending,
            delayed: false,
            wait: None,
            method: content.method,
            feedback,
            confirmed: points.iter().filter(|point| point.is_made()).count(),
            points,
            example: example.or(reference).or_else(general),
            mistakes,
            follow_up: stored.follow_up,
            analysis: Some(stored.analysis),
            tests_fail: context.tests_fail,
            last_attempt: None,
            can_ask_harder: false,
            can_choose_points: false,
            points_source: None,
            recall: None,
        }
    }
}

impl ReviewedAnswer {
    /// False if this check gives no band, whatever else is known of its answer. A dismissed warning
    /// can restore points.
    pub fn can_have_band(content: &Content) -> bool {
        steps::is_checked(content) || steps::has_warning(content)
    }

    /// Whether its key points count: it was checked, or the person has ticked one themselves,
    /// and no coach has overruled that.
    pub fn is_judged(&self) -> bool {
        !self.feedback.by_coach && (self.feedback.band.is_some() || self.claimed() > 0)
    }

    /// How many of its key points are the person's own claim.
    pub fn claimed(&self) -> usize {
        self.points.iter().filter(|point| point.status == ReviewedPointStatus::Claimed).count()
    }
}

impl ReviewSummary {
    /// Adds up the answers of a practice.
    pub fn of(answers: &[ReviewedAnswer]) -> ReviewSummary {
        let mut done: Vec<&ReviewedAnswer> = answers.iter().filter(|one| !one.pending).collect();
        let checked = done.iter().filter(|one| one.is_judged());
        let points = checked.clone().flat_map(|one| &one.points);
        let totals = PointTotals {
            claimed: checked.clone().map(|one| one.claimed()).sum(),
            unsure: points.filter(|point| point.maybe.is_some()).count(),
            confirmed: checked.clone().map(|one| one.confirmed).sum(),
            points: checked.map(|one| one.points.len()).sum(),
        };
        // An answer in another language was not judged, so it is not the weakest.
        done.sort_by_key(|one| {
            let kind = one.feedback.next.kind;
            let share = 100 * one.confirmed / one.points.len().max(1);
            // Nothing is known against an unchecked answer that only waits for its self-check.
            let is_unknown = !one.is_judged() && one.feedback.next.id.is_none();
            let is_good = one.feedback.band >= Some(Band::Good);
            (kind == NextKind::Language, is_good, kind, is_unknown, share)
        });

        let is_same = |a: &ReviewedAnswer, b: &ReviewedAnswer| {
            let (a, b) = (&a.feedback.next, &b.feedback.next);
            a.text == b.text || a.about.is_some() && a.about == b.about
        };
        let is_new = |at: &usize| !done[..*at].iter().any(|earlier| is_same(earlier, done[*at]));
        let distinct = (0..done.len()).filter(is_new).take(WORK_ON_MAX);
        let work_on = distinct.map(|at| work_item(done[at])).collect();

        ReviewSummary {
            totals: Some(totals).filter(|totals| totals.points > 0),
            work_on,
            weakest: done.first().map(|one| one.answer_id),
            pending: answers.len() - done.len(),
        }
    }
}

fn work_item(answer: &ReviewedAnswer) -> WorkItem {
    let next = &answer.feedback.next;
    // Advice on a fault quotes the words itself.
    let quoted = match (next.span().filter(|_| next.about.is_none()), next.quotes.first()) {
        (Some(span), _) => format!(" You said {}.", wording::quote(&answer.text, span)),
        (None, Some(quote)) => format!(" {} “{}”", quote.source.title(), quote.text),
        (None, None) => String::new(),
    };
    let detail = format!("For {}{quoted}", wording::quote(&answer.question, (0, u32::MAX)));
    WorkItem { kind: next.kind, text: next.text.clone(), detail, answer_id: answer.answer_id }
}
