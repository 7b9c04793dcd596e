//! The answer that a person keeps for a question: an attempt that they chose, or their own edit.
//! It is a view of the question's story.

use axum::extract::State;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{AnswerId, QuestionKey};
use greenroom_domain::practice::questions::{KEPT_BYTES_MAX, KeptAnswer, QuestionChange};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::prose;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::library::Entry;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::attempts::{Attempts, QuestionAttempt};
use super::scope::{job_in, question_by_id};
use super::{cv_marks, refresh};

/// The answer to keep. Without `answer_id` and `text`, the best attempt is shown again.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct KeptAnswerChoice {
    /// One of your attempts at this question.
    #[serde(default)]
    answer_id: Option<AnswerId>,
    /// Your own version, at most 10,000 bytes. It is not graded.
    #[serde(default)]
    text: Option<String>,
    /// The job that you are preparing for. A question about the employer has one answer per job.
    #[serde(default)]
    job_id: Option<String>,
}

/// The answer that you keep. One of the two fields is null.
#[derive(Serialize, ToSchema)]
#[schema(as = KeptAnswer)]
pub(crate) struct KeptAnswerView {
    #[schema(required)]
    attempt: Option<QuestionAttempt>,
    /// Your own version.
    #[schema(required)]
    text: Option<String>,
}

impl KeptAnswerView {
    pub(super) fn of(entry: &Entry, attempts: &Attempts) -> Option<KeptAnswerView> {
        Some(match entry.kept()? {
            KeptAnswer::Edited(text) => KeptAnswerView { attempt: None, text: Some(text.clone()) },
            KeptAnswer::Attempt(_) => {
                KeptAnswerView { attempt: Some(attempts.get(entry.kept_attempt())?), text: None }
            }
            KeptAnswer::Story(_) | KeptAnswer::NoStory => return None,
        })
    }
}

pub(crate) async fn keep(
    State(app): State<SharedApp>,
    Id(id): Id<QuestionKey>,
    write: WriteRequest<KeptAnswerChoice>,
) -> Result<NoContent, ApiError> {
    let person = write.caller.person()?;
    let command = async || {
        let library = refresh::library(&app, person).await?;
        let job = write.body.job_id.as_deref().map(|id| job_in(&library, id)).transpose()?;
        let entry = question_by_id(&library, id)?;
        let job_ad = job.map(|job| job.id).filter(|_| entry.is_about_employer());
        let answer = checked(&write.body, library.for_job(entry, job_ad))?;
        let (question, text) = (entry.id, entry.wording.text.clone());
        let saved = [(question, text.clone())];
        write.staged.after(cv_marks::command(&app, person.id, &library, &saved).await?);
        Ok(QuestionChange::KeepAnswer { question, text, job_ad, answer }.by(person.id))
    };
    Ok(write.run(&app, command).await?.no_content())
}

fn checked(choice: &KeptAnswerChoice, entry: &Entry) -> Result<Option<KeptAnswer>, Refusal> {
    match (choice.answer_id, &choice.text) {
        (Some(_), Some(_)) => Err(Refusal::field("text", "give answer_id or text, not both")),
        (Some(id), None) if entry.attempts().iter().all(|attempt| attempt.answer != id) => {
            let detail = "this is none of your attempts at this question; reload the attempts";
            Err(Refusal::field("answer_id", detail).with_key(ErrorKey::Stale))
        }
        (Some(id), None) => Ok(Some(KeptAnswer::Attempt(id))),
        (None, Some(text)) => Ok(Some(KeptAnswer::Edited(prose("text", text, KEPT_BYTES_MAX)?))),
        (None, None) => Ok(None),
    }
}
