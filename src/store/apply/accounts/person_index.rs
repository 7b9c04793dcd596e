//! Adds the search keys of new and changed people. Triggers remove old keys.

use greenroom_domain::schema_version::PERSON_INDEX;
use greenroom_domain::search::keys;
use rusqlite::{Connection, params};

use crate::Fault;
use crate::query::accounts::person_index::BLOCK_ENTRIES;
use crate::query::schema_version;

/// The people whom one command indexes, with about fifty keys each.
const PEOPLE_PER_COMMAND: i64 = 25;

/// Indexes the next entries whose keys are missing.
pub(in crate::apply) fn refresh(db: &Connection) -> Result<(), Fault> {
    if schema_version::current(db)? < PERSON_INDEX {
        return Ok(());
    }

    let pending: Vec<(i64, String, String)> = db
        .prepare_cached(
            "SELECT e.id, p.display_name || ' ' || p.email || ' ' || coalesce(p.sign_in_email, ''),
                 (SELECT coalesce(group_concat(phone, char(10)), '') FROM candidate_profile
                  WHERE person = p.id)
             FROM person_entry AS e CROSS JOIN person AS p ON p.id = e.person
             WHERE e.keys IS NULL ORDER BY e.id LIMIT ?1",
        )?
        .query_map([PEOPLE_PER_COMMAND], |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?)))?
        .collect::<Result<_, _>>()?;

    for (entry, text, phones) in pending {
        let keys = serde_json::to_string(&keys::of_record(&text, &phones))?;
        db.prepare_cached("UPDATE person_entry SET keys = ?2 WHERE id = ?1")?
            .execute(params![entry, keys])?;
        db.prepare_cached(
            "INSERT INTO person_key SELECT value, ?1, ?2 FROM json_each(?3) WHERE true
             ON CONFLICT DO UPDATE SET bits = bits | excluded.bits",
        )?
        .execute(params![
            entry / BLOCK_ENTRIES,
            1_i64 << (entry % BLOCK_ENTRIES),
            keys
        ])?;
    }
    Ok(())
}
