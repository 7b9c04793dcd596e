//! Marks a saved question that was made from the CV, because it can outlast the practice that says
//! so. Share links hide marked questions.

use greenroom_domain::command::Command;
use greenroom_domain::id::{PersonId, QuestionKey};
use greenroom_domain::practice::questions::QuestionChange;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::library::Library;
use greenroom_store::Fault;

use super::rubric::job_origin;

/// The command that marks those of `saved` that were made from the CV, if there are any.
pub(crate) async fn command(
    app: &SharedApp,
    person: PersonId,
    library: &Library,
    saved: &[(QuestionKey, String)],
) -> Result<Option<Command>, Fault> {
    let mut questions = Vec::new();
    for (id, _) in saved {
        if let Some(entry) = library.current(*id)
            && let Some(origin) = job_origin(app, library, entry, None).await?
            && !origin.question.reason.is_in_ad()
        {
            questions.push(*id);
        }
    }
    Ok((!questions.is_empty()).then(|| QuestionChange::MarkFromCv { questions }.by(person)))
}
