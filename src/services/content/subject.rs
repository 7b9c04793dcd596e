//! What a check reads: a text, with its question, key points and job.

use greenroom_domain::id::QuestionId;
use greenroom_domain::interviews::room::Room;
use greenroom_feedback::{AnswerSetting, JobBrief};
use greenroom_insight::{AnswerInput, Engine};
use greenroom_room::attempts::QuestionAttempts;
use greenroom_room::rubrics::Rubrics;
use greenroom_store::query::interviews::interview::StoredAnswer;
use greenroom_store::{Fault, query};
use sha2::{Digest, Sha256};

use super::local_model;
use crate::app::App;
use crate::content_state::drafts::Fingerprint;
use crate::job_brief;

/// An answer or a draft, as the models get it.
#[derive(Clone)]
pub(super) struct CheckSubject {
    pub(super) input: AnswerInput,
    /// The engine with the calibration that scores the answer.
    pub(super) engine: Engine,
    /// For the reply to a follow-up question: the answer before it.
    pub(super) follows: Option<String>,
    /// The job that a practice is for.
    pub(super) brief: Option<JobBrief>,
}

/// The text to check, with its question.
pub(super) struct QuestionText {
    pub(super) question_id: QuestionId,
    pub(super) question: String,
    pub(super) text: String,
}

impl CheckSubject {
    /// `answers` are all those of the room.
    pub(super) fn load(
        db: &query::Connection,
        rubrics: &Rubrics,
        room: &Room,
        answers: &[StoredAnswer],
        engine: Engine,
        QuestionText { question_id, question, text }: QuestionText,
    ) -> Result<CheckSubject, Fault> {
        let attempts = QuestionAttempts::load(db, room.plan.id)?;
        let point = attempts.point(question_id);
        let first = point.and_then(|(of, _)| answers.iter().find(|it| it.question_id == of));
        let follows = first.map(|first| first.text.clone());

        let input = AnswerInput {
            question: Some(question),
            asks: room.question(question_id).and_then(|question| room.asks(question)),
            answer: text,
            rubric: rubrics.find(db, room, question_id)?.rubric(),
            is_telling: attempts.told_story(db, room.plan.id, question_id)?.is_some(),
            ..AnswerInput::default()
        };
        let brief = job_brief::of_practice(db, &engine, room)?;
        Ok(CheckSubject { input, engine, follows, brief })
    }

    pub(super) fn setting(&self) -> AnswerSetting<'_> {
        AnswerSetting { first_answer: self.follows.as_deref(), job: self.brief.as_ref() }
    }

    /// False for a text that is empty or not English, or has no key points.
    pub(super) fn has_task(&self) -> bool {
        !greenroom_insight::is_foreign(&self.engine, &self.input.answer)
            && self.engine.content_task(&self.input).is_some()
    }

    /// It is never stored, and never equal between releases, so its input needs no stable format.
    pub(super) fn fingerprint(&self, checker: Option<&str>, revision: Option<u32>) -> Fingerprint {
        let calibration = self.engine.calibration().id();
        let parts = (checker, calibration, &self.input, &self.follows, &self.brief, revision);
        Sha256::digest(format!("{parts:?}").as_bytes()).into()
    }
}

/// Names the release and the model's installation, which a node's copy shares with its source.
pub(super) fn checker_version(app: &App) -> Option<String> {
    let model = local_model::stamp(app)?;
    Some(format!("{} {} {}", env!("CARGO_PKG_VERSION"), model.sha256, model.at.0))
}
