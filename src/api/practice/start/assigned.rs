//! Plans a practice for an assignment.

use greenroom_domain::coaching::CoachingCommand;
use greenroom_domain::command::Command;
use greenroom_domain::group::assignment::{Assignment, AssignmentCommand};
use greenroom_domain::id::InterviewId;
use greenroom_domain::interview::{InterviewPlan, Question};
use greenroom_domain::permission::GroupPermission::Practise;
use greenroom_domain::person::Person;
use greenroom_domain::questions::QuestionChange;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::wording::key_of;
use greenroom_store::query::{Connection, group as groups};

use super::{NewPractice, plan, question};
use crate::practice::questions::refresh;

pub(super) async fn planned(
    app: &SharedApp,
    write: &WriteRequest<NewPractice>,
    Assignment { id, title, questions: texts, .. }: Assignment,
) -> Result<(InterviewPlan, Vec<Question>), ApiError> {
    let person = write.caller.person()?;
    let plan = plan(app, person.id, title, None);
    let (interview, library) = (plan.id, refresh::library(app, person).await?);
    let last = texts.iter().filter_map(|text| library.current(key_of(text))?.attempts().last());
    let answers = last.map(|attempt| attempt.answer).collect();
    write.staged.after([
        AssignmentCommand::Start { assignment: id, interview }.into(),
        QuestionChange::LinkAttempts { interview, answers }.by(person.id),
    ]);
    let rubrics = app.replica.read(move |db| groups::assignment::rubrics(db, id)).await?;
    let mut questions = Vec::new();
    for (text, rubric) in texts.into_iter().zip(rubrics) {
        let built_in = app.analyst.rubrics.built_in(&text);
        let asked = Question { text, ..question(&rubric.question) };
        if built_in.is_none_or(|it| it.rubric() != rubric.question.rubric()) {
            let (question, rubric) = (asked.id, Box::new(rubric));
            let choose =
                CoachingCommand::ChooseRubric { interview, question, rubric, answer: None };
            write.staged.after([choose.into()]);
        }
        questions.push(asked);
    }
    Ok((plan, questions))
}

/// Once something is handed in, the retry of one answer can be handed in as the next round.
pub(super) async fn link_retry(
    app: &SharedApp,
    person: &Person,
    from: InterviewId,
    interview: InterviewId,
) -> Result<Option<Command>, ApiError> {
    let person = person.clone();
    let read = move |db: &Connection| {
        let Some(assignment) = groups::assignment::of_practice(db, person.id, from)? else {
            return Ok(None);
        };
        let found = groups::assignment::permitted(db, &person, assignment, Practise)?;
        let is_next_round = found.is_ok_and(|(group, _)| group.archived_at.is_none())
            && !groups::hand_in::progress(db, assignment, person.id)?.rounds.is_empty();
        Ok(is_next_round.then(|| AssignmentCommand::Start { assignment, interview }.into()))
    };
    Ok(app.replica.read(read).await?)
}
