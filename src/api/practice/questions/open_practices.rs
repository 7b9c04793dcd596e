//! The coached practices that a person can continue, on any device.

use greenroom_domain::id::{InterviewId, PersonId, QuestionKey};
use greenroom_domain::interviews::interview::Question;
use greenroom_domain::practice::PracticeStyle;
use greenroom_room::attempts::QuestionAttempts;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::wording::key_of;
use greenroom_store::query::groups::assignment;
use greenroom_store::{Fault, query};
use serde::Serialize;
use utoipa::ToSchema;

use super::scope::Scope;

/// The latest practices that are looked at. An older one is continued from the history.
const PRACTICES_MAX: usize = 20;

/// A coached practice that has questions left.
#[derive(Serialize, ToSchema)]
pub(crate) struct OpenPractice {
    id: InterviewId,
    /// The questions that it has yet to ask, the open one first.
    left_ids: Vec<QuestionKey>,
    /// The questions that you skipped in it, or have answered today.
    passed_ids: Vec<QuestionKey>,
}

/// Those for the scope's job, or for no job if it has none. Newest first.
pub(super) async fn read(
    app: &SharedApp,
    person: PersonId,
    scope: &Scope,
) -> Result<Vec<OpenPractice>, Fault> {
    let job = scope.job.as_ref().map(|job| job.id);
    let read = move |db: &query::Connection| {
        let mut found = Vec::new();
        for (id, _) in query::practice::of_person(db, person, None, PRACTICES_MAX)? {
            if query::practice::job_ad::practice(db, id)?.map(|it| it.job_ad) == job {
                found.extend(planned(db, person, id)?.map(|questions| (id, questions)));
            }
        }
        Ok(found)
    };
    let found = app.replica.read(read).await?;

    let all = found.iter().map(|(id, questions)| OpenPractice::of(*id, questions, scope));
    Ok(all.filter(|practice| !practice.left_ids.is_empty()).collect())
}

/// A practice's questions without retries and follow-ups. `None` if it is over, a mock interview
/// or for an assignment.
fn planned(
    db: &query::Connection,
    person: PersonId,
    id: InterviewId,
) -> Result<Option<Vec<Question>>, Fault> {
    let is_mock = query::practice::style(db, id)? == Some(PracticeStyle::Mock);
    if is_mock || assignment::of_practice(db, person, id)?.is_some() {
        return Ok(None);
    }
    let room = query::interviews::room::load(db, id)?;
    let Some(room) = room.filter(|room| !room.state.is_over()) else { return Ok(None) };

    let relations = QuestionAttempts::load(db, id)?;
    let is_planned =
        |one: &Question| relations.original(one.id) == one.id && !relations.is_follow_up(one.id);
    Ok(Some(room.questions.into_iter().filter(is_planned).collect()))
}

impl OpenPractice {
    fn of(id: InterviewId, questions: &[Question], scope: &Scope) -> OpenPractice {
        let (mut left_ids, mut passed_ids) = (Vec::new(), Vec::new());
        for question in questions {
            let key = key_of(&question.text);
            let last_at = scope.library.current(key).and_then(|entry| entry.summary.last_at);
            if question.answer_id.is_none() && question.skipped_seq.is_none() {
                left_ids.push(key);
            } else if question.answer_id.is_none() || last_at >= Some(scope.midnight) {
                passed_ids.push(key);
            }
        }
        OpenPractice { id, left_ids, passed_ids }
    }
}
