//! Stores the spoken language of a position or an interview.

use greenroom_domain::command::CommandOutcome;
use greenroom_domain::interviews::spoken_language::LanguageCommand;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;

pub(in crate::apply) fn apply(
    db: &Connection,
    step: &LanguageCommand,
) -> ApplyResult<CommandOutcome> {
    let (table, id, language) = match step {
        LanguageCommand::Position { position, language } => ("position", position.0, language),
        LanguageCommand::Interview { interview, language } => ("interview", interview.0, language),
    };
    let sql = format!("UPDATE {table} SET spoken_language = ?2 WHERE id = ?1");
    if db.execute(&sql, params![id.to_string(), language])? == 0 {
        return Err(Refusal::not_found(table).into());
    }
    Ok(CommandOutcome::Done)
}
