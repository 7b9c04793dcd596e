//! Tests of the undo, on migrations that exist only here.

use super::*;
use crate::schema::tests::{memory, text};
use crate::schema::{Migration, NEWEST, STATE, migrate};
use crate::tables::{self, Export};

const MIGRATIONS: &[Migration] = &[
    Migration { name: "1", sql: "CREATE TABLE note (text TEXT)", about: "" },
    Migration { name: "2", sql: "CREATE TABLE tag (name TEXT, colour TEXT)", about: "" },
    Migration { name: "3", sql: "ALTER TABLE note ADD COLUMN only_for TEXT", about: "" },
];

const ROLLBACKS: &[Rollback] = &[
    Rollback {
        version: 2,
        sql: "DROP TABLE tag",
        losses: "SELECT 'tags', count(*) FROM tag",
        blockers: &[],
    },
    Rollback {
        version: 3,
        sql: "ALTER TABLE note DROP COLUMN only_for",
        losses: "SELECT 'restrictions', count(only_for) FROM note",
        blockers: &[Blocker {
            rows: "SELECT 1 FROM note WHERE only_for IS NOT NULL",
            advice: "everyone could read the restricted notes; delete them first",
        }],
    },
];

fn undo(rollbacks: &'static [Rollback]) -> Undo {
    Undo { to: 1, rollbacks }
}

fn state(migrations: &[Migration], rows: &str) -> Connection {
    let mut db = memory();
    migrate(&mut db, migrations).unwrap();
    db.execute_batch(rows).unwrap();
    db
}

#[test]
fn an_undo_restores_the_previous_schema_and_keeps_its_rows() {
    let undo = undo(ROLLBACKS);
    for version in [2, 3] {
        let db = state(&MIGRATIONS[..version], "INSERT INTO note (text) VALUES ('kept')");
        assert_eq!((undo.target(&db).unwrap(), undo.obstacle(&db).unwrap()), (Some(1), None));

        undo.run(&db).unwrap();
        assert_eq!(text(&db), text(&state(&MIGRATIONS[..1], "")));
        assert!(db.prepare("SELECT 1 FROM note WHERE text = 'kept'").unwrap().exists([]).unwrap());
        assert_eq!(undo.target(&db).unwrap(), None, "it goes back only one release");
    }
}

#[test]
fn losses_are_those_of_the_migrations_that_the_state_has() {
    let db = state(&MIGRATIONS[..2], "INSERT INTO tag VALUES ('a', NULL), (NULL, NULL)");
    let losses = undo(ROLLBACKS).losses(&db).unwrap();
    assert_eq!(losses, [DowngradeLoss { what: "tags".to_owned(), rows: 2 }]);
}

#[test]
fn a_restriction_in_use_blocks_the_undo() {
    let db = state(MIGRATIONS, "INSERT INTO note VALUES ('restricted', 'Ada')");
    let obstacle = undo(ROLLBACKS).obstacle(&db).unwrap();
    assert_eq!(obstacle.as_deref(), Some(ROLLBACKS[1].blockers[0].advice));
}

#[test]
fn a_migration_without_a_rollback_blocks_the_undo() {
    let obstacle = undo(&ROLLBACKS[..1]).obstacle(&state(MIGRATIONS, "")).unwrap();
    assert_eq!(obstacle.as_deref(), Some("schema version 3 cannot be undone"));
}

#[test]
fn this_release_goes_back_to_exactly_the_previous_schema() {
    let versions = RELEASE.rollbacks.iter().map(|rollback| rollback.version);
    assert!(versions.eq((RELEASE.to..=NEWEST).skip(1)), "one rollback for each new migration");

    let db = state(STATE, "");
    assert_eq!(RELEASE.obstacle(&db).unwrap(), None);
    RELEASE.run(&db).unwrap();
    assert_eq!(text(&db), text(&state(&STATE[..PREVIOUS as usize], "")));
}

/// Each table's name with that of each of its columns.
fn columns(db: &Connection) -> Vec<(String, String)> {
    let sql = "SELECT t.name, c.name FROM sqlite_schema AS t, pragma_table_info(t.name) AS c
               WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite_%'";
    let mut statement = db.prepare(sql).unwrap();
    let rows = statement.query_map([], |row| Ok((row.get(0)?, row.get(1)?))).unwrap();
    rows.map(Result::unwrap).collect()
}

#[test]
fn the_losses_of_this_release_name_every_new_table_and_column() {
    let db = state(STATE, "");
    assert!(RELEASE.losses(&db).unwrap().iter().all(|loss| loss.rows == 0));

    let kept = columns(&state(&STATE[..PREVIOUS as usize], ""));
    for (table, column) in columns(&db).iter().filter(|column| !kept.contains(column)) {
        let is_new_table = kept.iter().all(|(known, _)| known != table);
        let name = if is_new_table { table } else { column };
        let is_named = RELEASE.rollbacks.iter().any(|step| step.losses.contains(name.as_str()));
        let is_derived = tables::all().any(|it| it.name == table && it.export == Export::Derived);
        assert!(is_named || is_derived, "no query for losses names {table}.{column}");
    }
}
