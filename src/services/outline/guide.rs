//! The guide of an interview: the questions from its kit, or those given at its creation.

use greenroom_domain::id::QuestionId;
use greenroom_domain::interviews::interview::Question;
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::interviews::room::Room;
use greenroom_outline::GuideQuestion;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};

use crate::app::App;

/// A question of the guide.
#[derive(Clone, Debug)]
pub struct PlannedQuestion {
    /// Its id in the interview.
    pub id: QuestionId,
    /// Its text.
    pub text: String,
    /// The competency that it assesses.
    pub competency: Option<String>,
    /// Its key points and follow-ups, from the kit or the built-in question with the same text.
    pub rubric: KitQuestion,
    pub(super) is_answered: bool,
    /// Whether the reader may know of it.
    pub(super) is_visible: bool,
}

pub(super) fn load(app: &App, db: &Connection, room: &Room) -> Result<Vec<PlannedQuestion>, Fault> {
    let kit = query::hiring::scorecard::kit(db, room.plan.id)?;
    let in_code = query::interviews::pad_authors::answered_questions(db, room)?;
    let planned = |question: &Question| {
        let mut in_kit = kit.iter().flat_map(|kit| &kit.questions);
        let rubric = in_kit.find(|other| other.text.trim() == question.text.trim()).cloned();
        let rubric = rubric.or_else(|| app.analyser.rubrics.built_in(&question.text));
        PlannedQuestion {
            id: question.id,
            text: question.text.clone(),
            competency: question.competency.clone(),
            rubric: rubric.unwrap_or_default(),
            is_answered: question.answer_id.is_some() || in_code.contains(&question.id),
            is_visible: true,
        }
    };
    let questions =
        room.questions.iter().filter(|it| query::interviews::room::was_planned(it, &room.plan));
    Ok(questions.map(planned).collect())
}

impl PlannedQuestion {
    pub(super) fn for_matcher(&self) -> GuideQuestion {
        GuideQuestion {
            text: self.text.clone(),
            key_points: self.rubric.looks_for.clone(),
            follow_ups: self.follow_ups().cloned().collect(),
            example: self.rubric.example.clone().or_else(|| self.rubric.reference.clone()),
        }
    }

    /// Whether a text is this question, or one of its follow-ups.
    pub(super) fn includes(&self, text: &str) -> bool {
        self.follow_ups().chain([&self.text]).any(|own| own.trim() == text.trim())
    }

    fn follow_ups(&self) -> impl Iterator<Item = &String> {
        self.rubric.follow_ups.iter().chain(&self.rubric.probes)
    }
}
