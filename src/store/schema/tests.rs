//! Tests of migrations and their rollbacks.

use super::*;

fn memory() -> Connection {
    Connection::open_in_memory().unwrap()
}

/// Every statement of a database's schema, in order.
fn text(db: &Connection) -> Vec<String> {
    let sql = "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY type, name";
    let mut statement = db.prepare(sql).unwrap();
    statement.query_map([], |row| row.get(0)).unwrap().map(Result::unwrap).collect()
}

const BROKEN: &[Migration] = &[
    Migration { name: "1", sql: "CREATE TABLE a (x)", down: Some("DROP TABLE a"), about: "" },
    Migration { name: "2", sql: "CREATE TABLE b (x); nonsense", down: None, about: "" },
];

#[test]
fn migrating_twice_changes_nothing() {
    for migrations in [JOURNAL, STATE] {
        let mut db = memory();
        migrate(&mut db, migrations).unwrap();
        let once = text(&db);
        migrate(&mut db, migrations).unwrap();
        assert_eq!(text(&db), once);
    }
}

#[test]
fn failed_migration_is_rolled_back() {
    let mut db = memory();
    migrate(&mut db, &BROKEN[..1]).unwrap();
    let before = text(&db);
    migrate(&mut db, BROKEN).unwrap_err();
    assert_eq!(text(&db), before);
    assert_eq!(current_version(&db).unwrap(), 1);
}

#[test]
fn new_state_starts_at_the_first_version_and_opening_never_upgrades_it() {
    let mut db = memory();
    open_state(&mut db).unwrap();
    assert_eq!(current_version(&db).unwrap(), FIRST);
    raise_state(&db, FIRST, NEWEST).unwrap();
    open_state(&mut db).unwrap();
    assert_eq!(current_version(&db).unwrap(), NEWEST);
}

/// Every rollback restores exactly the previous schema.
#[test]
fn each_down_migration_restores_the_previous_schema() {
    let steps = steps_above(0);
    assert!(steps.iter().map(|step| step.level).eq(1..=NEWEST));
    for step in steps.iter().filter(|step| step.can_undo) {
        let mut db = memory();
        open_state(&mut db).unwrap();
        raise_state(&db, FIRST, step.level - 1).unwrap();
        let before = text(&db);
        raise_state(&db, step.level - 1, step.level).unwrap();
        assert_ne!(text(&db), before);
        lower_state(&db, step.level, step.level - 1).unwrap();
        assert_eq!(text(&db), before, "{step:?}");
        assert_eq!(current_version(&db).unwrap(), step.level - 1);
    }
    let db = memory();
    opened(&db, BROKEN).unwrap();
    raise(&db, BROKEN, 0, 1).unwrap();
    lower(&db, BROKEN, 1, 0).unwrap();
    assert!(lower(&db, BROKEN, 2, 0).unwrap_err().to_string().contains("cannot be rolled back"));
}

#[test]
fn downgrade_losses_are_counted() {
    let mut db = memory();
    open_state(&mut db).unwrap();
    assert_eq!(losses(&db, FIRST).unwrap(), []);
    db.execute_batch(
        "CREATE TABLE later (x); INSERT INTO later VALUES (1), (NULL);
         ALTER TABLE raft ADD COLUMN extra TEXT;
         INSERT INTO raft (name, payload, extra) VALUES ('a', x'', NULL), ('b', x'', 'c');",
    )
    .unwrap();
    let loss = |what: &str, rows| DowngradeLoss { what: what.to_owned(), rows };
    assert_eq!(losses(&db, FIRST).unwrap(), [loss("later", 2), loss("raft.extra", 1)]);
}

/// The previous release refuses a kit with an unknown field.
#[test]
fn question_types_are_removed_from_kits_on_downgrade() {
    let mut db = memory();
    open_state(&mut db).unwrap();
    raise_state(&db, FIRST, 14).unwrap();
    db.execute_batch("PRAGMA foreign_keys = OFF").unwrap();
    let kit = r#"{"id":"a","questions":[{"id":"q","asks":"habit"},{"id":"r"}]}"#;
    let rows = ["kit VALUES ('a', 1, ?1, 'p', 0)", "pinned_kit VALUES ('x', ?1)"];
    for row in rows.into_iter().chain(["kit_draft VALUES ('a', ?1, 'p', 0)"]) {
        db.execute(&format!("INSERT INTO {row}"), [kit]).unwrap();
    }
    let body = |table: &str| -> String {
        db.query_row(&format!("SELECT body FROM {table}"), [], |row| row.get(0)).unwrap()
    };
    lower_state(&db, 14, 13).unwrap();
    for table in ["kit", "pinned_kit", "kit_draft"] {
        assert_eq!(body(table), kit.replace(r#","asks":"habit""#, ""), "{table}");
    }
    // Schema version 12 introduced probes and minutes.
    db.execute("UPDATE kit SET body = ?1", [kit.replace("asks\":\"habit\"", "minutes\":7")])
        .unwrap();
    lower_state(&db, 13, 11).unwrap();
    assert_eq!(body("kit"), kit.replace(r#","asks":"habit""#, ""));
}

/// The previous release refuses a kit with these fields.
#[test]
fn rubrics_are_removed_from_kits_when_their_schema_version_is_rolled_back() {
    let version = greenroom_domain::schema_version::RUBRICS;
    let mut db = memory();
    open_state(&mut db).unwrap();
    raise_state(&db, FIRST, version).unwrap();
    db.execute_batch("PRAGMA foreign_keys = OFF").unwrap();
    let rubric = r#","follow_ups":["f"],"example":"e","reference":"r","red_flags":["x"]"#;
    let kit = format!(r#"{{"id":"a","questions":[{{"id":"q"{rubric}}},{{"id":"r"}}]}}"#);
    let rows = ["kit VALUES ('a', 1, ?1, 'p', 0)", "pinned_kit VALUES ('x', ?1)"];
    for row in rows.into_iter().chain(["kit_draft VALUES ('a', ?1, 'p', 0)"]) {
        db.execute(&format!("INSERT INTO {row}"), [&kit]).unwrap();
    }
    let lost = DowngradeLoss { what: "kit.rubrics".to_owned(), rows: 1 };
    assert!(losses(&db, version - 1).unwrap().contains(&lost));
    lower_state(&db, version, version - 1).unwrap();
    for table in ["kit", "pinned_kit", "kit_draft"] {
        let select = format!("SELECT body FROM {table}");
        let body: String = db.query_row(&select, [], |row| row.get(0)).unwrap();
        assert_eq!(body, kit.replace(rubric, ""), "{table}");
    }
}

#[test]
fn journal_is_downgraded_to_match_the_schema_version() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("journal.db");
    migrate(&mut Connection::open(&path).unwrap(), JOURNAL).unwrap();
    crate::journal::lower(&path, 1).unwrap();
    let db = Connection::open(&path).unwrap();
    assert_eq!(verified(&db, JOURNAL).unwrap(), JOURNAL_AT[0]);
    let mut old = memory();
    migrate(&mut old, &JOURNAL[..JOURNAL_AT[0]]).unwrap();
    assert_eq!(text(&db), text(&old));
}

#[test]
fn a_changed_migration_and_newer_data_are_refused() {
    let mut db = memory();
    migrate(&mut db, STATE).unwrap();
    db.execute("UPDATE migration SET sha256 = 'x'", []).unwrap();
    assert!(migrate(&mut db, STATE).unwrap_err().to_string().contains("another build"));

    let mut db = memory();
    migrate(&mut db, STATE).unwrap();
    db.execute("INSERT INTO migration VALUES (99, '0099_later', 'x')", []).unwrap();
    assert!(migrate(&mut db, STATE).unwrap_err().to_string().contains("newer Greenroom"));
}
