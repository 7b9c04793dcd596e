//! Tests that the declarations fit the schema.

use super::*;
use crate::apply::erase;
use crate::query::personal_data;
use crate::schema::{self, FIRST, NEWEST};

/// Otherwise a foreign key would block an erasure, or a cascade would hide rows from its receipt.
#[test]
fn erasure_handles_every_reference_before_its_target() {
    let mut db = Connection::open_in_memory().unwrap();
    schema::migrate(&mut db, schema::STATE).unwrap();
    let mut keys = db.prepare("SELECT [from], [table] FROM pragma_foreign_key_list(?1)").unwrap();
    let order = in_deletion_order();
    for (n, table @ Table { name, owners, erasure, .. }) in order.iter().enumerate() {
        for key in keys.query_map([name], |row| <(String, String)>::try_from(row)).unwrap() {
            let (column, target) = key.unwrap();
            let is_replaced = erasure.iter().any(|erasure| match erasure {
                Erasure::Clear(it) | Erasure::Reassign(it) => *it == column,
                other => *other == Erasure::Anonymised,
            });
            let is_deleted = table.person_columns().any(|it| it == column)
                || (column == "person" && owners.contains(&Owner::Profile));
            let is_handled = match target.as_str() {
                _ if owners.iter().any(|it| matches!(it, Owner::Via(it) if *it == target)) => true,
                "person" => is_deleted || is_replaced,
                "interview" => owners.contains(&Owner::Interview),
                _ => order[..n].iter().all(|earlier| earlier.name != target),
            };
            assert!(is_handled, "{name}.{column} refers to {target}");
        }
    }
}

#[test]
fn declarations_work_at_every_schema_version() {
    let mut db = Connection::open_in_memory().unwrap();
    schema::open_state(&mut db).unwrap();
    let id = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a01";
    let (person, interview) = (id.parse().unwrap(), id.parse().unwrap());
    let add = "INSERT INTO person (id, email, display_name, role, created_at)
               VALUES (?1, 'p@example.org', 'P', 'candidate', 1)";
    for version in FIRST..=NEWEST {
        db.execute(add, [id]).unwrap();
        assert_eq!(personal_data::account(&db, person).unwrap()[0].1.len(), 1, "{version}");
        personal_data::interview(&db, interview, person).unwrap();
        let mut counts = erase::person(&db, person, None).unwrap();
        erase::interview_rows(&db, id, &mut counts).unwrap();
        assert_eq!(counts["person"], 1, "{version}");
        schema::raise_state(&db, version, NEWEST.min(version + 1)).unwrap();
    }
}
