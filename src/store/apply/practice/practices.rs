//! Applies the commands on practices, practice CVs and the organisation's purpose.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::privacy::DeletionCounts;
use greenroom_domain::practice::PracticeCommand;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::cv_corrections;
use crate::apply::ApplyResult;
use crate::apply::operations::erase;
use crate::audit;

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &PracticeCommand,
) -> ApplyResult<CommandOutcome> {
    let at = envelope.at.0;
    let changed = match step {
        PracticeCommand::SetPurpose { purpose } => {
            audit::record(db, envelope, "purpose.set", purpose.as_str())?;
            db.execute("UPDATE cluster SET purpose = ?1", [purpose.as_str()])?
        }
        PracticeCommand::SetStyle { interview, style } => db.execute(
            "INSERT OR REPLACE INTO practice_style (interview, style)
             SELECT id, ?2 FROM interview WHERE id = ?1",
            params![interview, style.as_str()],
        )?,
        PracticeCommand::CopyJob { interview, from, practice } => db.execute(
            "INSERT INTO job_practice (interview, job_ad, ad_text, body)
             SELECT ?1, job_ad, ad_text, ?3 FROM job_practice WHERE interview = ?2",
            params![interview, from, serde_json::to_string(practice)?],
        )?,
        PracticeCommand::Claim { interview, answer, point, claimed } => db.execute(
            "INSERT OR REPLACE INTO point_claim (interview, answer, point, claimed, at)
             SELECT interview, id, ?3, ?4, ?5 FROM answer WHERE interview = ?1 AND id = ?2",
            params![interview, answer, point, claimed, at],
        )?,
        PracticeCommand::DeleteCv { person } => return delete_cv(db, *person),
        PracticeCommand::RequestCheck { interview } => {
            db.execute(
                "UPDATE content_check SET at = ?2 WHERE interview = ?1 AND analysis IS NULL",
                params![interview, at],
            )?;
            return Ok(CommandOutcome::Done);
        }
    };
    match changed {
        0 => Err(Refusal::not_found("practice").into()),
        _ => Ok(CommandOutcome::Done),
    }
}

fn delete_cv(db: &Connection, person: PersonId) -> ApplyResult<CommandOutcome> {
    let id = person.to_string();
    let held = "SELECT EXISTS (SELECT 1 FROM hold WHERE ended_at IS NULL AND person = ?1)";
    if db.query_row(held, [&id], |row| row.get(0))? {
        let detail = "your data is under a legal hold, so the CV cannot be deleted; ask an admin";
        return Err(Refusal::conflict(detail).into());
    }
    erase::files(db, &id, &mut DeletionCounts::new())?;
    cv_corrections::clear_if_cv_changed(db, person, "")?;
    db.execute("UPDATE context SET cv_text = '' WHERE person = ?1", [&id])?;
    Ok(CommandOutcome::Done)
}
