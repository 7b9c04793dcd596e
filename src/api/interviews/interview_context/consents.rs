//! The stored responses to the consent text, as the API returns them.

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::language::Language;
use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};
use serde::Serialize;
use utoipa::ToSchema;

/// One response, with the statement that was shown.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConsentRecord {
    pub(crate) person_id: PersonId,
    pub(crate) given: bool,
    at: Time,
    text: String,
    sha256: String,
    /// The language of `text`, if it is known.
    #[schema(required)]
    language: Option<Language>,
}

/// The responses of all candidates, or of `only`, in order.
pub(crate) fn records(
    db: &Connection,
    interview: InterviewId,
    only: Option<PersonId>,
) -> Result<Vec<ConsentRecord>, Fault> {
    let mut languages = query::language::of_consents(db, interview, only)?.into_iter();
    let record = |answer: query::operations::privacy::ConsentRecord| ConsentRecord {
        person_id: answer.person,
        given: answer.given,
        at: answer.at,
        text: answer.text,
        sha256: answer.sha256,
        language: languages.next().flatten(),
    };
    Ok(query::operations::privacy::consents(db, interview, only)?.into_iter().map(record).collect())
}
