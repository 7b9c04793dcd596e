//! Adds the search keys of new and changed people. Triggers remove old keys.

use std::collections::BTreeMap;

use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::PERSON_INDEX;
use greenroom_domain::search::keys;
use rusqlite::{Connection, params};
use serde_json::json;

use crate::Fault;
use crate::query::accounts::person_index::BLOCK_ENTRIES;
use crate::query::schema_version;

/// The people whom one command indexes, with about a hundred keys each.
const PEOPLE_PER_COMMAND: i64 = 25;

/// Indexes the next entries whose keys are missing.
pub(in crate::apply) fn refresh(db: &Connection) -> Result<(), Fault> {
    if schema_version::current(db)? < PERSON_INDEX {
        return Ok(());
    }

    let mut pending = db.prepare_cached(
        "SELECT e.id, e.person, p.display_name,
             p.display_name || ' ' || p.email || ' ' || coalesce(p.sign_in_email, ''),
             (SELECT coalesce(group_concat(phone, char(10)), '') FROM candidate_profile
              WHERE person = p.id)
         FROM person_entry AS e CROSS JOIN person AS p ON p.id = e.person
         WHERE e.keys IS NULL ORDER BY e.id LIMIT +?1",
    )?;
    let people: Vec<(i64, PersonId, String, String, String)> =
        pending.query_map([PEOPLE_PER_COMMAND], |row| row.try_into())?.collect::<Result<_, _>>()?;

    // Neighbours share most of their keys, so each row is written once.
    let mut bits_by_row = BTreeMap::<(String, i64), i64>::new();
    for (entry, person, name, text, phones) in people {
        let parts = keys::of_record(&text, &phones);
        let starts = keys::starts_of_name(&name);
        let name = keys::order_of_name(&name);
        let stored = json!({"name": name, "parts": parts, "starts": starts}).to_string();
        db.prepare_cached("UPDATE person_entry SET keys = ?2 WHERE id = ?1")?
            .execute(params![entry, stored])?;
        db.prepare_cached(
            "INSERT INTO person_name SELECT value, ?1, ?2, ?3 FROM json_each(?4, '$.starts')",
        )?
        .execute(params![name, person, entry, stored])?;

        for key in parts {
            let bits = bits_by_row.entry((key, entry / BLOCK_ENTRIES)).or_default();
            *bits |= 1_i64 << (entry % BLOCK_ENTRIES);
        }
    }

    for ((key, block), bits) in bits_by_row {
        db.prepare_cached(
            "INSERT INTO person_key VALUES (?1, ?2, ?3)
             ON CONFLICT DO UPDATE SET bits = bits | excluded.bits",
        )?
        .execute(params![key, block, bits])?;
    }
    Ok(())
}
