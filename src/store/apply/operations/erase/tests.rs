//! Tests that erasure leaves nothing in the file.

use super::*;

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
