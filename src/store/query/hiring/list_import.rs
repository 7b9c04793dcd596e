//! Finds the records of a list's rows, and the commands that add them to a position.

use std::collections::BTreeSet;

use greenroom_domain::accounts::person::{BY_INTERVIEW, Role};
use greenroom_domain::command::{
    AccountCommand, ApplicationCommand, Batch, Command, NewPerson, PositionCommand, ProfileCommand,
};
use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::hiring::candidate_profile::ImportedProfile;
use greenroom_domain::hiring::list_import::{CandidateRow, PartKey};
use greenroom_domain::hiring::name_match::placeholder;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::limit;
use greenroom_domain::schema_version::LIST_IMPORTS;
use rusqlite::{Connection, Row};

use super::typed_address::{self, Typist};
use crate::query::accounts::{applicant_name, applicant_record};
use crate::query::{Fault, schema_version};

/// A part of a list that has yet to be added.
#[derive(Clone, Debug)]
pub struct StoredPart {
    /// Its key.
    pub key: PartKey,
    /// Who imported the list, or the placeholder account after their erasure.
    pub by: PersonId,
    /// Its rows.
    pub rows: Vec<CandidateRow>,
}

/// What adding some rows would change.
#[derive(Clone, Copy, Debug, Default)]
pub struct RowCounts {
    /// Those who are not yet candidates for the position.
    pub added: u32,
    /// Those who have no record yet.
    pub created: u32,
}

/// The next part of any list.
pub fn next_part(db: &Connection) -> Result<Option<StoredPart>, Fault> {
    let sql = "SELECT * FROM list_import_part ORDER BY position, list, number LIMIT 1";
    let mut statement = db.prepare_cached(sql)?;
    let mut found = statement.query([])?;
    found.next()?.map(stored_part).transpose()
}

/// The parts that may list a person.
pub(crate) fn parts_with_address_of(
    db: &Connection,
    person: PersonId,
) -> Result<Vec<StoredPart>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT l.* FROM person AS p CROSS JOIN list_import_part AS l
         WHERE p.id = ?1 AND instr(l.body, json_quote(p.email))",
    )?;
    statement.query_and_then([person], stored_part)?.collect()
}

/// Whether a list has yet to be added to a position.
pub(crate) fn is_running(db: &Connection, position: PositionId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM list_import_part WHERE position = ?1";
    Ok(schema_version::current(db)? >= LIST_IMPORTS
        && db.prepare_cached(sql)?.exists([position])?)
}

/// The rows that have yet to be added to a position.
pub fn waiting_rows(db: &Connection, position: PositionId) -> Result<usize, Fault> {
    let sql = "SELECT coalesce(sum(json_array_length(body)), 0) FROM list_import_part
               WHERE position = ?1";
    let rows: u32 = db.prepare_cached(sql)?.query_row([position], |row| row.get(0))?;
    Ok(rows as usize)
}

fn stored_part(row: &Row<'_>) -> Result<StoredPart, Fault> {
    let key = PartKey {
        position: row.get("position")?,
        list: row.get("list")?,
        number: row.get("number")?,
    };
    let rows = serde_json::from_str(&row.get::<_, String>("body")?)?;
    Ok(StoredPart { key, by: row.get("person")?, rows })
}

/// Counts the rows that are new.
pub fn counts(
    db: &Connection,
    by: PersonId,
    position: PositionId,
    rows: &[CandidateRow],
) -> Result<RowCounts, Fault> {
    let typist = Typist { person: Some(by), position: Some(position) };
    let mut counts = RowCounts::default();
    let mut seen = BTreeSet::new();
    for row in rows {
        let known = typed_address::record(db, typist, &row.email, &row.name)?;
        let person = known.as_ref().map_or(row.new_id, |record| record.id);
        let is_new = seen.insert(person) && !super::position::has_applicant(db, position, person)?;
        counts.added += u32::from(is_new);
        counts.created += u32::from(known.is_none());
    }
    Ok(counts)
}

/// The commands that create the missing records, add everyone, and store their details.
pub fn commands(
    db: &Connection,
    by: PersonId,
    position: PositionId,
    rows: Vec<CandidateRow>,
) -> Result<Batch, Fault> {
    let typist = Typist { person: Some(by), position: Some(position) };
    let mut before: Vec<Command> = Vec::new();
    let mut people = Vec::new();
    let mut profiles = Vec::new();
    for CandidateRow { new_id, name, email, details } in rows {
        let known = typed_address::record(db, typist, &email, &name)?;
        let person = known.as_ref().map_or(new_id, |record| record.id);
        people.push(person);
        profiles.extend(details.map(|details| ImportedProfile { person, ..details }));

        if let Some(record) = known {
            if applicant_name::follows_staff(db, &record)? {
                before.push(ProfileCommand::Introduce { person, name: shortened(name) }.into());
            }
            continue;
        }
        let is_unnamed = name == placeholder(&email);
        let name = if is_unnamed { applicant_record::default_name(db, &email)? } else { name };
        let new = NewPerson {
            id: person,
            email,
            display_name: shortened(name),
            role: Role::Candidate,
            password_hash: None,
            invite_expires_at: Some(BY_INTERVIEW),
        };
        before.push(AccountCommand::Create { person: Box::new(new) }.into());
    }

    let mut after: Vec<Command> = Vec::new();
    if !profiles.is_empty() {
        let scopes = vec![ProfileScope::Position(position)];
        let change = ProfileCommand::Import { profiles };
        after.push(ApplicationCommand::Scoped { scopes, change }.into());
    }
    Ok(Batch { before, main: PositionCommand::AddCandidates { position, people }.into(), after })
}

/// A name that is derived from an email address can be longer than a typed one may be.
fn shortened(mut name: String) -> String {
    name.truncate(name.floor_char_boundary(limit::NAME_BYTES_MAX));
    name
}
