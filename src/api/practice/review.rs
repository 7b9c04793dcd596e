//! The feedback on a practice, for its room, its report and its exports.

use axum::Json;
use axum::extract::{Path, State};
use greenroom_domain::id::{AnswerId, InterviewId, QuestionId};
use greenroom_domain::interview::{InterviewKind, Question};
use greenroom_domain::kit::KitQuestion;
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::room::{Room, follow_up_id};
use greenroom_domain::time::Time;
use greenroom_feedback::review::{
    AnswerToReview, PracticeReview, ReviewSummary, ReviewedAnswer, ReviewedFollowUp,
};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_insight::reports::report::QuestionText;
use greenroom_room::attempts::QuestionAttempts;
use greenroom_room::calibrations::Calibrations;
use greenroom_room::rubrics::Rubrics;
use greenroom_services::app::SharedApp;
use greenroom_services::content::checker_since;
use greenroom_store::query::content_check::UncheckedAnswers;
use greenroom_store::query::interview::StoredAnswer;
use greenroom_store::{Fault, query};

use crate::interview_context::{interview_id, room_for};

/// Who reads a review.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reader {
    /// A member of the practice.
    Member,
    /// Anyone with a share link. They see nothing of the owner's kit, ad, CV or other practices.
    Link,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<PracticeReview>, ApiError> {
    let interview = interview_id(&id)?;
    room_for(&app, interview, caller.person()?, RoomPermission::See).await?;
    Ok(Json(load(&app, interview, Reader::Member).await?))
}

/// The review of a practice. The caller checks access.
pub(crate) async fn load(
    app: &SharedApp,
    interview: InterviewId,
    reader: Reader,
) -> Result<PracticeReview, ApiError> {
    let reviewer = Reviewer::of(app);
    let read = move |db: &query::Connection| {
        let Some(mut review) = reviewer.read(db, interview, reader)? else { return Ok(None) };
        if reader == Reader::Link {
            hide_private(&mut review, query::room::load(db, interview)?);
        } else if let Some(previous) = query::practice::previous(db, interview)? {
            let previous = reviewer.read(db, previous, Reader::Link)?;
            review.previous = previous.and_then(|previous| previous.summary.totals);
        }
        Ok(Some(review))
    };
    let detail = "only a practice has feedback; a live interview has scorecards";
    Ok(app.replica.read(read).await?.ok_or_else(|| Refusal::conflict(detail))?)
}

/// One answer of a practice, by the id in a path. The caller checks access.
pub(super) async fn load_answer(
    app: &SharedApp,
    interview: InterviewId,
    answer: &str,
) -> Result<ReviewedAnswer, ApiError> {
    let answers = load(app, interview, Reader::Member).await?.answers;
    let found = answers.into_iter().find(|one| answer.parse().ok() == Some(one.answer_id));
    Ok(found.ok_or_else(|| Refusal::not_found("answer"))?)
}

/// Reads reviews from the database.
pub(super) struct Reviewer {
    calibrations: Calibrations,
    rubrics: Rubrics,
    now: Time,
    checker_since: Option<Time>,
}

impl Reviewer {
    pub(super) fn of(app: &SharedApp) -> Reviewer {
        Reviewer {
            calibrations: app.analyst.calibrations.clone(),
            rubrics: app.analyst.rubrics.clone(),
            now: app.replica.now(),
            checker_since: checker_since(app),
        }
    }

    /// A review without `previous`, and for [`Reader::Link`] without the rubrics' examples. `None`
    /// if the interview is no practice.
    pub(super) fn read(
        &self,
        db: &query::Connection,
        interview: InterviewId,
        reader: Reader,
    ) -> Result<Option<PracticeReview>, Fault> {
        let room = query::room::load(db, interview)?;
        let Some(room) = room.filter(|room| room.plan.kind == InterviewKind::Practice) else {
            return Ok(None);
        };
        // First, so that a check that ends between the two reads is still reported as pending.
        let unchecked = match self.checker_since {
            Some(since) => query::content_check::unchecked(db, interview, self.now, since)?,
            None => UncheckedAnswers::default(),
        };
        let attempts = QuestionAttempts::load(db, interview)?;
        let answers = self.answers(db, &room, &attempts, &unchecked.pending, reader)?;
        let is_unanswered = |question: &&Question| {
            let is_own = !attempts.is_extra(question.id) && !attempts.is_follow_up(question.id);
            is_own && question.answer_id.is_none()
        };
        let unanswered = room.questions.iter().filter(is_unanswered).map(|question| QuestionText {
            question_id: question.id.to_string(),
            text: question.text.clone(),
        });
        Ok(Some(PracticeReview {
            interview_id: interview,
            title: room.plan.title.clone(),
            style: query::practice::style(db, interview)?,
            state: room.state,
            kit_id: room.plan.kit_id.clone(),
            job_ad_id: query::job_ad::practice(db, interview)?.map(|job| job.job_ad.to_string()),
            started_at: room.started_at,
            finished_at: room.finished_at,
            unanswered: unanswered.collect(),
            summary: ReviewSummary::of(&answers),
            answers,
            previous: None,
            can_check: unchecked.has_others,
        }))
    }

    fn answers(
        &self,
        db: &query::Connection,
        room: &Room,
        attempts: &QuestionAttempts,
        pending: &[AnswerId],
        reader: Reader,
    ) -> Result<Vec<ReviewedAnswer>, Fault> {
        let mut stored = attempts.latest(query::interview::answers(db, room.plan.id)?);
        attempts.credit_follow_ups(&mut stored, self.calibrations.in_force(db)?.calibration());
        let mut answers = Vec::new();
        for answer in stored.iter().filter(|answer| !attempts.is_follow_up(answer.question_id)) {
            let Some(analysis) = answer.analysis.clone() else { continue };
            let follow_up = follow_up(room, attempts, &stored, answer.question_id);
            let reply = follow_up.as_ref().and_then(|follow_up| follow_up.answer_id);
            answers.push(ReviewedAnswer::from(AnswerToReview {
                answer_id: answer.id,
                question_id: answer.question_id,
                question: answer.question.clone(),
                text: answer.text.clone(),
                analysis,
                rubric: match reader {
                    Reader::Member => self.rubrics.find(db, room, answer.question_id)?,
                    Reader::Link => KitQuestion::default(),
                },
                claims: query::practice::claims(db, room.plan.id, answer.id)?,
                follow_up,
                pending: pending.iter().any(|id| *id == answer.id || Some(*id) == reply),
            }));
        }
        Ok(answers)
    }
}

/// Removes what a shared report does not show.
fn hide_private(review: &mut PracticeReview, room: Option<Room>) {
    for answer in &mut review.answers {
        answer.analysis = None;
        // The shared report has only the follow-ups that were answered.
        answer.follow_up.take_if(|follow_up| follow_up.answer_id.is_none());
    }
    review.title = room.and_then(|room| room.plan.role).unwrap_or_else(|| "Practice".to_owned());
    (review.kit_id, review.job_ad_id, review.can_check) = (None, None, false);
}

/// The follow-up to a question, with the latest reply.
fn follow_up(
    room: &Room,
    attempts: &QuestionAttempts,
    answers: &[StoredAnswer],
    question: QuestionId,
) -> Option<ReviewedFollowUp> {
    let asked = room.question(follow_up_id(question))?;
    let reply = answers.iter().find(|reply| attempts.original(reply.question_id) == asked.id);
    Some(ReviewedFollowUp {
        question_id: asked.id,
        question: asked.text.clone(),
        answer_id: reply.map(|reply| reply.id),
        text: reply.map(|reply| reply.text.clone()),
    })
}
