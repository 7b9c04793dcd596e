//! The commands that an API token must not send, on the routes that it may use.
//!
//! A token adds and edits. It does not replace an applicant's CV, or have applications deleted
//! sooner.

use greenroom_domain::accounts::person::{Role, Session};
use greenroom_domain::command::{
    AccountCommand, ApplicationCommand, Command, PositionCommand, ProfileCommand,
    TranscriptFileCommand,
};
use greenroom_domain::hiring::position::Position;
use greenroom_domain::id::PersonId;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::Fault;
use super::accounts::person;
use super::hiring::{application_retention, candidate_profile, position};
use super::interviews::transcript_import;

/// Whether a command needs a signed-in person: by its policy, or because of what is stored.
pub fn forbids(db: &Connection, token: &Session, command: &Command) -> Result<bool, Fault> {
    for part in command.parts() {
        if part.policy().is_interactive
            || destroys(db, token.person, part)?
            || grants_access(db, token, part)?
        {
            return Ok(true);
        }
    }
    Ok(false)
}

fn destroys(db: &Connection, by: PersonId, command: &Command) -> Result<bool, Fault> {
    Ok(match command {
        Command::Profile(ProfileCommand::SetCv { person, .. }) => {
            candidate_profile::cv(db, *person)?.is_some()
        }
        Command::Application(ApplicationCommand::Scoped {
            scopes,
            change: ProfileCommand::SetCv { person, .. },
        }) => {
            let cvs = scopes.iter().map(|it| candidate_profile::cv_in(db, *person, Some(*it)));
            cvs.collect::<Result<Vec<_>, _>>()?.iter().any(Option::is_some)
        }
        Command::Position(PositionCommand::Save { position, .. }) => {
            shortens_retention(db, position)?
        }
        // A token can undo its own account's imports.
        Command::TranscriptFile(TranscriptFileCommand::Remove { interview, first_seq }) => {
            let imports = transcript_import::all(db, *interview)?;
            imports.iter().any(|import| import.first_seq == *first_seq && import.by != Some(by))
        }
        _ => false,
    })
}

fn shortens_retention(db: &Connection, new: &Position) -> Result<bool, Fault> {
    let Some(old) = position::by_id(db, new.id)? else { return Ok(false) };
    let default = application_retention::default_days(db)?;
    let has_candidates = "SELECT 1 FROM applicant WHERE position = ?1";
    Ok(match (old.position.retention_days.or(default), new.retention_days.or(default)) {
        (Some(old_days), Some(new_days)) => new_days < old_days,
        (None, Some(_)) => db.prepare_cached(has_candidates)?.exists([new.id])?,
        (_, None) => false,
    })
}

fn grants_access(db: &Connection, token: &Session, command: &Command) -> Result<bool, Fault> {
    Ok(match command {
        Command::Application(ApplicationCommand::SetAccess { position, .. }) => {
            position::by_id(db, *position)?.is_some()
        }
        // Its holder could have made that account with the token's own join link.
        Command::Account(AccountCommand::Update { person, role: Some(role), .. }) => {
            *role != Role::Candidate && has_signed_up_since(db, *person, token.created_at)?
        }
        _ => false,
    })
}

/// Whether this is a candidate who created their own account at this time or later.
fn has_signed_up_since(db: &Connection, id: PersonId, since: Time) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM audit
               WHERE action = 'person.add' AND by IS NULL AND instr(subject, ?1) = 1";
    let account = person::by_id(db, id)?;
    Ok(account.is_some_and(|it| it.role == Role::Candidate && it.created_at >= since)
        && db.prepare_cached(sql)?.exists(params![id])?)
}
