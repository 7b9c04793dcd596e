//! Stores the parts of a long list of candidates, and deletes each as it is added.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::hiring::list_import::{ListImportCommand, PART_ROWS};
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query::hiring::list_import::{self, StoredPart};
use crate::query::hiring::quota_checks;
use crate::query::hiring::typed_address::{self, Typist};
use crate::{Fault, tables};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &ListImportCommand,
) -> ApplyResult<CommandOutcome> {
    match step {
        ListImportCommand::Queue { position, list, rows, added, created } => {
            let author = envelope.by.ok_or_else(|| Refusal::denied("only a person can do this"))?;
            if let Some(refusal) = quota_checks::of_organisation(db, *created as usize)? {
                return Err(refusal.into());
            }
            if let Some(refusal) = quota_checks::of_list(db, *position, *added as usize)? {
                return Err(refusal.into());
            }

            for (number, part) in (0_u32..).zip(rows.chunks(PART_ROWS)) {
                db.prepare_cached("INSERT INTO list_import_part VALUES (?1, ?2, ?3, ?4, ?5)")?
                    .execute(params![
                        position,
                        list,
                        number,
                        author,
                        serde_json::to_string(part)?
                    ])?;
            }
            let added = u64::from(*added);
            Ok(CommandOutcome::Entered { added, known: (rows.len() as u64).saturating_sub(added) })
        }
        ListImportCommand::Take { part } => {
            let sql =
                "DELETE FROM list_import_part WHERE position = ?1 AND list = ?2 AND number = ?3";
            if db.prepare_cached(sql)?.execute(params![part.position, part.list, part.number])? == 0
            {
                return Err(Refusal::conflict("this part of the list was already added").into());
            }
            Ok(CommandOutcome::Done)
        }
    }
}

/// Removes the waiting rows of a person who is about to be erased, which would add them again.
pub(in crate::apply) fn forget(db: &Connection, person: PersonId) -> Result<(), Fault> {
    if !tables::has(db, "list_import_part")? {
        return Ok(());
    }

    for StoredPart { key, by, rows } in list_import::parts_with_address_of(db, person)? {
        let typist = Typist { person: Some(by), position: Some(key.position) };
        let mut kept = Vec::new();
        for row in rows {
            let record = typed_address::record(db, typist, &row.email, &row.name)?;
            if record.is_none_or(|record| record.id != person) {
                kept.push(row);
            }
        }

        let sql = "UPDATE list_import_part SET body = ?4
                   WHERE position = ?1 AND list = ?2 AND number = ?3";
        let body = serde_json::to_string(&kept)?;
        db.prepare_cached(sql)?.execute(params![key.position, key.list, key.number, body])?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use greenroom_domain::command::{AccountCommand, ClusterCommand, Command};
    use greenroom_domain::command::{PositionCommand, PrivacyCommand};
    use greenroom_domain::hiring::list_import::CandidateRow;
    use greenroom_domain::hiring::position::Position;
    use greenroom_domain::id::{ListImportId, PositionId, ReceiptId};
    use greenroom_domain::text_validation::Email;
    use greenroom_domain::time::Time;
    use uuid::Uuid;

    use super::*;
    use crate::query;
    use crate::schema::NEWEST;
    use crate::state::{StateDb, StateEntry, StatePayload};

    const MANAGER: PersonId = PersonId(Uuid::from_u128(1 << 64));
    const POSITION: PositionId = PositionId(Uuid::from_u128(2));

    /// Whether the command took effect.
    fn run(state: &StateDb, command: impl Into<Command>) -> bool {
        let envelope = Envelope { by: Some(MANAGER), ..Envelope::own(Time(0), command.into()) };
        let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
        let outcome = state.apply_entries(&[entry]).unwrap().remove(0).outcome;
        !matches!(outcome, Some(CommandOutcome::Refused { .. }))
    }

    fn row(n: u128, name: &str) -> CandidateRow {
        let email = Email::new("email", &format!("{}@example.org", name.to_lowercase())).unwrap();
        let new_id = PersonId(Uuid::from_u128(n << 64));
        CandidateRow { new_id, name: name.to_owned(), email, details: None }
    }

    fn add(state: &StateDb, rows: Vec<CandidateRow>) {
        let batch = state.read(|db| list_import::commands(db, MANAGER, POSITION, rows)).unwrap();
        assert!(run(state, Command::Batch(Box::new(batch))));
    }

    /// A position with the candidate Noor, and a waiting list of Noor and Kim.
    fn importing() -> (tempfile::TempDir, StateDb) {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        assert!(run(&state, ClusterCommand::Upgrade { to: NEWEST }));
        let person = Box::new(greenroom_domain::command::NewPerson {
            id: MANAGER,
            email: row(1, "Mona").email,
            display_name: "Mona".to_owned(),
            role: greenroom_domain::accounts::person::Role::Manager,
            password_hash: None,
            invite_expires_at: None,
        });
        assert!(run(&state, AccountCommand::Create { person }));
        let position = Position {
            id: POSITION,
            title: "Porter".to_owned(),
            rounds: Vec::new(),
            deciders: Vec::new(),
            retention_days: None,
            asks_demographics: false,
        };
        assert!(run(&state, PositionCommand::Save { position, kit: None }));
        add(&state, vec![row(3, "Noor")]);

        let list = ListImportId(Uuid::from_u128(9));
        let rows = vec![row(4, "Noor"), row(5, "Kim")];
        let queue =
            ListImportCommand::Queue { position: POSITION, list, rows, added: 1, created: 1 };
        assert!(run(&state, queue));
        (dir, state)
    }

    fn finish(state: &StateDb) {
        let part = state.read(list_import::next_part).unwrap().unwrap();
        assert!(run(state, ListImportCommand::Take { part: part.key }));
        add(state, part.rows);
    }

    #[test]
    fn a_position_cannot_be_closed_until_its_list_is_added() {
        let (_dir, state) = importing();
        assert!(!run(&state, PositionCommand::Close { position: POSITION }));
        finish(&state);
        assert!(run(&state, PositionCommand::Close { position: POSITION }));
    }

    #[test]
    fn a_person_who_is_erased_during_an_import_is_not_added_again() {
        let (_dir, state) = importing();
        let receipt = ReceiptId(Uuid::from_u128(8));
        assert!(run(&state, PrivacyCommand::Erase { person: row(3, "Noor").new_id, receipt }));
        finish(&state);

        let left = state.read(|db| query::hiring::position::applicants(db, POSITION)).unwrap();
        let left: Vec<PersonId> = left.iter().map(|one| one.person).collect();
        assert_eq!(left, [row(5, "Kim").new_id]);
    }
}
