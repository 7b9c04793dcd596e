//! A candidate's answers and marks in an export.

use greenroom_domain::hiring::position::Position;
use greenroom_domain::id::PersonId;
use greenroom_domain::language::Language;
use greenroom_export::{message, messages};
use greenroom_store::Fault;
use greenroom_store::query::hiring::pipeline::Application;
use greenroom_store::query::hiring::screening::kept;
use greenroom_store::query::{self, Connection};

/// The title and the value of each cell.
pub(super) fn fields(
    db: &Connection,
    language: Language,
    position: &Position,
    viewer: PersonId,
    application: &Application,
) -> Result<Vec<(String, String)>, Fault> {
    let form = query::hiring::intake::newest_form(db, position.id, application.person)?;
    let answers = form.into_iter().flat_map(|form| form.answers);
    let mut fields: Vec<_> = answers
        .map(|given| (given.question, messages::yes_or_no(language, &given.answer)))
        .collect();
    if kept::is_kept(db, (position.id, application.person), viewer)? {
        fields.push((message!(language, "export-kept"), message!(language, "format-yes")));
    }
    Ok(fields)
}
