//! Tests that erasure covers every table and leaves nothing in the file.

use std::collections::BTreeSet;

use super::*;
use crate::schema;

/// Tables that refer to people or interviews and have their own statements above.
const BY_NAME: [&str; 10] = [
    "member",
    "interview",
    "kit",
    "calibration",
    "calibration_in_force",
    "file",
    "upload",
    "kit_draft",
    "position",
    "decision",
];

/// Erasure must handle every new table that refers to a person. Otherwise the table would keep
/// erased data, or its foreign key would block the erasure.
#[test]
fn erasure_covers_every_table_that_refers_to_people() {
    let mut db = Connection::open_in_memory().unwrap();
    schema::migrate(&mut db, schema::STATE).unwrap();
    let mut known: BTreeSet<&str> = INTERVIEW_TABLES.into_iter().chain(BY_NAME).collect();
    known.extend(PERSON_TABLES.iter().map(|(table, _)| *table));
    known.extend(profiles::TABLES);
    let referring: Vec<(String, String)> = db
        .prepare(
            "SELECT DISTINCT t.name, f.\"table\" FROM sqlite_schema AS t,
             pragma_foreign_key_list(t.name) AS f
             WHERE t.type = 'table' AND f.\"table\" IN ('person', 'interview', 'question')",
        )
        .unwrap()
        .query_map([], |row| Ok((row.get(0)?, row.get(1)?)))
        .unwrap()
        .map(Result::unwrap)
        .collect();
    assert!(referring.len() > 15, "{referring:?}");
    for (table, parent) in &referring {
        assert!(known.contains(table.as_str()), "{table} refers to {parent}");
        if parent == "interview" && table != "member" {
            assert!(INTERVIEW_TABLES.contains(&table.as_str()), "{table} refers to an interview");
        }
    }
}

#[test]
fn scrubbed_state_file_contains_no_erased_data() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("state.db");
    let state = crate::state::StateDb::open(&path).unwrap();
    let db = Connection::open(&path).unwrap();
    let id = |n: u32| format!("019a0b1c-2d3e-7f40-8a5b-{n:012x}");
    for n in 0..200_u32 {
        db.execute(
            "INSERT INTO person (id, email, display_name, role, created_at)
             VALUES (?1, ?1 || '@example.org', 'P', 'candidate', 1)",
            [id(n)],
        )
        .unwrap();
        // Sizes that split and fill pages in many ways.
        let cv = format!("Mark{n}end ").repeat(1 + (n as usize * 37) % 900);
        db.execute("INSERT INTO context VALUES (?1, ?2, '', '', 'general', 1, 1)", [id(n), cv])
            .unwrap();
    }
    for n in (0..200).filter(|n| n % 3 == 0) {
        let counts = person(&db, PersonId(id(n).parse().unwrap()), None).unwrap();
        assert_eq!(counts["context"], 1, "{counts:?}");
    }
    drop(db);
    assert!(state.scrub().unwrap());
    let mut bytes = std::fs::read(&path).unwrap();
    bytes.extend(std::fs::read(path.with_extension("db-wal")).unwrap_or_default());
    for n in 0..200 {
        let mark = format!("Mark{n}end");
        let exists = bytes.windows(mark.len()).any(|window| window == mark.as_bytes());
        assert_eq!(exists, n % 3 != 0, "{mark}");
    }
}
