//! The answers of a practice, with everything that their feedback depends on.
//!
//! **Invariant:** only this module builds the [`AnswerContext`] of a stored answer, so the room,
//! follow-up questions, reports, the history and exports agree.

use std::collections::BTreeMap;

use greenroom_domain::id::AnswerId;
use greenroom_domain::interviews::band::Band;
use greenroom_domain::interviews::code_run::RunStatus;
use greenroom_domain::interviews::content_check::Content;
use greenroom_domain::interviews::content_detail::PointDetail;
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::interviews::room::{Room, follow_up_id};
use greenroom_domain::practice::job_ad::JobQuestion;
use greenroom_domain::time::Time;
use greenroom_feedback::recall::Recall;
use greenroom_feedback::review::{AnswerToReview, ReviewedAnswer, ReviewedFollowUp};
use greenroom_feedback::{AnswerContext, JobBrief, is_built_in};
use greenroom_formats::kits::essential_points;
use greenroom_room::attempts::{QuestionAttempts, replies_to};
use greenroom_room::calibrations::Calibrations;
use greenroom_room::rubrics::Rubrics;
use greenroom_services::app::SharedApp;
use greenroom_services::content::{checker_since, llm, queue_time};
use greenroom_services::content_state::QueueProgress;
use greenroom_services::job_brief;
use greenroom_store::query::interviews::content_check::UncheckedAnswers;
use greenroom_store::query::interviews::interview::StoredAnswer;
use greenroom_store::query::practice::coaching::Dismissals;
use greenroom_store::{Fault, query};

/// What reading answers needs from outside the database.
pub(crate) struct AnswerReader {
    calibrations: Calibrations,
    rubrics: Rubrics,
    queue_time: Time,
    checker_since: Option<Time>,
    progress: QueueProgress,
    is_stalled: bool,
}

/// The answers of one practice.
pub(crate) struct PracticeAnswers<'a> {
    pub(crate) room: Room,
    pub(crate) attempts: QuestionAttempts,
    /// Every attempt and reply, in order. Each attempt has the credit for its latest reply.
    pub(crate) all: Vec<StoredAnswer>,
    pub(crate) unchecked: UncheckedAnswers,
    pub(crate) dismissals: Dismissals,
    coach_bands: BTreeMap<AnswerId, Band>,
    owner_view: Option<OwnerView>,
    db: &'a query::Connection,
    reader: &'a AnswerReader,
}

/// What only a practice's owner sees in its feedback.
struct OwnerView {
    job: Option<JobBrief>,
    questions: Vec<JobQuestion>,
}

impl OwnerView {
    fn need_of(&self, question: &str) -> Option<String> {
        let asked = self.questions.iter().find(|one| one.question.text == question)?;
        asked.reason.is_in_ad().then(|| asked.quote.clone())
    }
}

impl AnswerReader {
    pub(crate) fn of(app: &SharedApp) -> AnswerReader {
        AnswerReader {
            calibrations: app.analyser.calibrations.clone(),
            rubrics: app.analyser.rubrics.clone(),
            queue_time: queue_time(app),
            checker_since: checker_since(app),
            progress: app.content.progress(),
            is_stalled: app.content.is_stalled() && llm(app).is_none(),
        }
    }

    pub(crate) fn read<'a>(
        &'a self,
        db: &'a query::Connection,
        room: Room,
    ) -> Result<PracticeAnswers<'a>, Fault> {
        let interview = room.plan.id;
        // First, so that a check that ends between the two reads is still reported as pending.
        let unchecked = match self.checker_since {
            Some(since) => {
                query::interviews::content_check::unchecked(db, interview, self.queue_time, since)?
            }
            None => UncheckedAnswers::default(),
        };
        let attempts = QuestionAttempts::load(db, interview)?;
        let mut all = query::interviews::interview::answers(db, interview)?;
        attempts.credit_follow_ups(&mut all, self.calibrations.in_force(db)?.calibration());
        let dismissals = Dismissals::load(db, [interview])?;
        let coach_bands = query::groups::comment::bands(db, interview)?;
        Ok(PracticeAnswers {
            room,
            attempts,
            all,
            unchecked,
            dismissals,
            coach_bands,
            owner_view: None,
            db,
            reader: self,
        })
    }
}

impl PracticeAnswers<'_> {
    /// Lets the feedback quote the ad and the CV. The caller must serve it to the owner alone.
    pub(crate) fn for_owner(self) -> Result<Self, Fault> {
        let engine = self.reader.calibrations.in_force(self.db)?;
        let job = job_brief::of_practice(self.db, &engine, &self.room)?;
        let practice = query::practice::job_ad::practice(self.db, self.room.plan.id)?;
        let questions = practice.map(|practice| practice.questions).unwrap_or_default();
        Ok(PracticeAnswers { owner_view: Some(OwnerView { job, questions }), ..self })
    }

    pub(crate) fn find(&self, id: AnswerId) -> Option<&StoredAnswer> {
        self.all.iter().find(|answer| answer.id == id)
    }

    /// False if an answer has no check, tick, coach's grade or story. That is far cheaper to find
    /// out than its feedback, which then measures nothing that a list shows.
    pub(crate) fn can_have_grade(&self, answer: &StoredAnswer) -> Result<bool, Fault> {
        let interview = self.room.plan.id;
        Ok(content_of(answer).is_some_and(ReviewedAnswer::can_have_band)
            || self.coach_bands.contains_key(&answer.id)
            || !query::practice::claims(self.db, interview, answer.id)?.is_empty()
            || self.attempts.told_story(self.db, interview, answer.question_id)?.is_some())
    }

    /// An answer with its feedback; `None` if it has no analysis.
    pub(crate) fn review(
        &self,
        answer: &StoredAnswer,
        rubric: KitQuestion,
    ) -> Result<Option<ReviewedAnswer>, Fault> {
        let Some(mut analysis) = answer.analysis.clone() else { return Ok(None) };
        analysis.conflicts.retain(|conflict| !self.dismissals.contains(answer.id, conflict));
        let context = self.context(answer)?;
        let story = self.attempts.told_story(self.db, self.room.plan.id, answer.question_id)?;
        let recall = story.zip(content_of(answer));
        let recall = recall.and_then(|(story, it)| Recall::of(story, answer.at, it, &context));
        let reply = self.reply(answer);
        let asked = self.room.question(follow_up_id(answer.question_id));
        let is_pending = |one: &StoredAnswer| self.unchecked.pending.contains(&one.id);
        let mut reviewed = ReviewedAnswer::from(AnswerToReview {
            answer_id: answer.id,
            question_id: answer.question_id,
            question: answer.question.clone(),
            text: answer.text.clone(),
            analysis,
            rubric,
            context,
            follow_up: asked.map(|asked| ReviewedFollowUp {
                question_id: asked.id,
                question: asked.text.clone(),
                answer_id: reply.map(|reply| reply.id),
                text: reply.map(|reply| reply.text.clone()),
            }),
            pending: is_pending(answer) || reply.is_some_and(is_pending),
        });
        reviewed.at = Some(answer.at);
        if let Some(recall) = recall {
            reviewed.add_recall(recall);
        }
        if let Some(asked) = asked {
            reviewed.feedback.next.avoid_question(&asked.text);
        }
        let progress_of =
            |one: &StoredAnswer| self.reader.progress.get(&one.id).filter(|_| is_pending(one));
        let own = progress_of(answer);
        let last = reply.and_then(progress_of).or(own);
        let is_blocked = self.reader.is_stalled || last.is_some_and(|it| it.keeps_failing);
        reviewed.delayed = reviewed.pending && is_blocked;
        reviewed.wait = last.and_then(|progress| progress.wait).filter(|_| !is_blocked);
        if let Some(own) = own
            && own.revision == query::practice::coaching::check_revision(self.db, answer.id)?
        {
            for (at, point) in reviewed.points.iter_mut().enumerate() {
                point.verdict = own.verdicts.get(&at).copied();
            }
        }
        if let Some(band) = self.coach_bands.get(&answer.id) {
            reviewed.feedback.overrule(*band);
        }
        Ok(Some(reviewed))
    }

    pub(crate) fn context(&self, answer: &StoredAnswer) -> Result<AnswerContext, Fault> {
        let (db, interview) = (self.db, self.room.plan.id);
        let points = content_of(answer).into_iter().flat_map(|content| &content.points);
        let points: Vec<String> = points.map(|point| point.text.clone()).collect();
        let essential =
            query::interviews::kit::essential_points(db, interview, &answer.question, &points)?;
        let mut context = AnswerContext {
            answer: answer.text.clone(),
            example: self.example(answer)?,
            dismissed: self.dismissals.of(answer.id),
            detail: query::practice::coaching::detail(db, answer.id)?,
            claims: query::practice::claims(db, interview, answer.id)?,
            denials: query::practice::coaching::denials(db, interview, answer.id)?,
            essential: essential.unwrap_or_else(|| essential_points(&points)),
            tests_fail: self.tests_fail(answer)?,
            unsure_in_reply: None,
            is_owner: self.owner_view.is_some(),
            job: self.owner_view.as_ref().and_then(|view| view.job.clone()),
            asked_need: self.owner_view.as_ref().and_then(|view| view.need_of(&answer.question)),
        };
        if let Some((reply, point, unsure)) = self.unsure_reply(answer)?
            && let Some(own) = context.detail.as_mut().and_then(|one| one.points.get_mut(point))
        {
            *own = unsure;
            // A No to the answer's words says nothing about those of the reply.
            context.denials.retain(|denied| *denied != point);
            if !query::practice::coaching::denials(db, interview, reply)?.is_empty() {
                context.denials.push(point);
            }
            context.unsure_in_reply = Some(point);
        }
        Ok(context)
    }

    /// The example in an organisation's kit. It counts for the band, also for a reader who may not
    /// see it.
    fn example(&self, answer: &StoredAnswer) -> Result<Option<String>, Fault> {
        if content_of(answer).is_none_or(|it| it.points.is_empty() || is_built_in(it)) {
            return Ok(None);
        }
        Ok(self.reader.rubrics.find(self.db, &self.room, answer.question_id)?.example)
    }

    /// The attempts at an answer's question up to this one, newest first.
    pub(crate) fn attempts_until(
        &self,
        answer: &StoredAnswer,
    ) -> impl Iterator<Item = &StoredAnswer> {
        let (first, seq) = (self.attempts.original(answer.question_id), answer.seq);
        let earlier = self.all.iter().rev().filter(move |one| one.seq <= seq);
        earlier.filter(move |one| self.attempts.original(one.question_id) == first)
    }

    /// The latest reply to an answer's follow-up question.
    pub(crate) fn reply(&self, answer: &StoredAnswer) -> Option<&StoredAnswer> {
        let asked =
            Some(follow_up_id(answer.question_id)).filter(|id| *id != answer.question_id)?;
        self.all.iter().rfind(|reply| self.attempts.original(reply.question_id) == asked)
    }

    /// That reply and the index of its key point, if the model is unsure of it.
    fn unsure_reply(
        &self,
        answer: &StoredAnswer,
    ) -> Result<Option<(AnswerId, usize, PointDetail)>, Fault> {
        let found = self.reply(answer).and_then(|reply| {
            let ((_, point), said) = (self.attempts.point(reply.question_id)?, content_of(reply)?);
            let counts = said.red_flags.is_empty() && replies_to(said, content_of(answer)?, point);
            counts.then_some((reply.id, point))
        });
        let Some((reply, point)) = found else { return Ok(None) };
        let detail = query::practice::coaching::detail(self.db, reply)?.unwrap_or_default();
        let unsure = detail.points.first().filter(|only| only.maybe.is_some());
        Ok(unsure.map(|unsure| (reply, point, *unsure)))
    }

    /// A retry without a run of its own keeps the result of the attempt before it.
    fn tests_fail(&self, answer: &StoredAnswer) -> Result<bool, Fault> {
        for attempt in self.attempts_until(answer) {
            let (interview, question) = (self.room.plan.id, attempt.question_id);
            let run =
                query::practice::coaching::last_test_run(self.db, interview, question, answer.seq)?;
            if let Some(run) = run {
                let has_failure = run.tests.is_some_and(|tests| tests.passed < tests.total);
                return Ok(has_failure || run.status != RunStatus::Ok);
            }
        }
        Ok(false)
    }
}

pub(crate) fn content_of(answer: &StoredAnswer) -> Option<&Content> {
    answer.analysis.as_ref()?.content.as_ref()
}
