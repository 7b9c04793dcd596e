//! Finds the starter code of a kit, which is stored beside it.

use greenroom_domain::interviews::kit::Kit;
use greenroom_domain::interviews::kit::code::{KitCode, QuestionCode};
use greenroom_store::{Fault, query};

/// The code of this version of a kit. The organisation's kit hides a built-in one with its id.
pub(crate) fn of(db: &query::Connection, kit: &Kit) -> Result<KitCode, Fault> {
    Ok(query::interviews::kit::code(db, &kit.id, kit.version)?.unwrap_or_else(|| built_in(kit)))
}

/// The code of a built-in kit's questions.
pub(crate) fn built_in(kit: &Kit) -> KitCode {
    let all = greenroom_formats::kits::built_in_code().get(kit.id.as_str());
    kit.questions
        .iter()
        .filter_map(|one| Some((one.id.clone(), all?.get(&one.id)?.clone())))
        .collect()
}

/// Whether a kit has only programming problems.
pub(crate) fn is_all_code(kit: &Kit, code: &KitCode) -> bool {
    kit.questions.iter().all(|question| code.contains_key(&question.id))
}

/// The text of each question that has code, with that code.
pub(crate) fn by_text(kit: &Kit, mut code: KitCode) -> Vec<(String, QuestionCode)> {
    kit.questions.iter().filter_map(|one| Some((one.text.clone(), code.remove(&one.id)?))).collect()
}
