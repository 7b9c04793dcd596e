//! Dumps and hashes a state. States at the same log position have the same digest, on every node
//! and after every restart.
//!
//! **Invariant:** every table is included, so node-local data must not be in the state.

use std::fmt::Write;

use rusqlite::Connection;
use rusqlite::types::ValueRef;
use sha2::{Digest, Sha256};

use super::Fault;
use super::schema::hexadecimal;

/// What a walk over the state meets.
enum Item<'a> {
    Table(&'a str),
    Value(ValueRef<'a>),
    EndOfRow,
}

/// SHA-256 over every row of every table, as hexadecimal digits.
pub fn digest(db: &Connection) -> Result<String, Fault> {
    digest_without(db, "")
}

/// The same without Raft's markers, whose encoding may differ between releases. Nodes of different
/// releases compare it, so its encoding must never change.
pub fn digest_of_data(db: &Connection) -> Result<String, Fault> {
    digest_without(db, "raft")
}

/// The same rows as text, one per line, for diffing.
pub fn dump(db: &Connection) -> Result<String, Fault> {
    let mut text = String::new();
    visit(db, "", &mut |item| match item {
        Item::Table(name) => text.extend([name, "\n"]),
        Item::Value(value) => show(&mut text, value),
        Item::EndOfRow => text.push('\n'),
    })?;
    Ok(text)
}

fn digest_without(db: &Connection, table: &str) -> Result<String, Fault> {
    let mut hash = Sha256::new();
    let mut add = |tag: u8, bytes: &[u8]| {
        hash.update([tag]);
        hash.update((bytes.len() as u32).to_be_bytes());
        hash.update(bytes);
    };
    visit(db, table, &mut |item| match item {
        Item::Table(name) => add(b'T', name.as_bytes()),
        Item::Value(ValueRef::Null) => add(b'n', &[]),
        Item::Value(ValueRef::Integer(n)) => add(b'i', &n.to_be_bytes()),
        Item::Value(ValueRef::Real(n)) => add(b'r', &n.to_be_bytes()),
        Item::Value(ValueRef::Text(text)) => add(b't', text),
        Item::Value(ValueRef::Blob(bytes)) => add(b'b', bytes),
        Item::EndOfRow => {}
    })?;
    Ok(hexadecimal(&hash.finalize()))
}

/// Visits tables by name, and rows by primary key.
fn visit(db: &Connection, except: &str, emit: &mut dyn FnMut(Item<'_>)) -> Result<(), Fault> {
    let tables = texts(db, "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name")?;
    // An operator's ANALYZE adds tables of SQLite's own.
    for table in tables.iter().filter(|name| *name != except && !name.starts_with("sqlite_")) {
        let key = format!("SELECT name FROM pragma_table_info('{table}') WHERE pk > 0 ORDER BY pk");
        let key = texts(db, &key)?.join(", ");
        if key.is_empty() {
            return Err(Fault::plain(format!("the table {table} has no primary key to order by")));
        }
        emit(Item::Table(table));
        let mut rows = db.prepare(&format!("SELECT * FROM {table} ORDER BY {key}"))?;
        let columns = rows.column_count();
        let mut rows = rows.query([])?;
        while let Some(row) = rows.next()? {
            for column in 0..columns {
                emit(Item::Value(row.get_ref(column)?));
            }
            emit(Item::EndOfRow);
        }
    }
    Ok(())
}

/// Formats a value unambiguously.
fn show(line: &mut String, value: ValueRef<'_>) {
    let _ = match value {
        ValueRef::Null => write!(line, " -"),
        ValueRef::Integer(n) => write!(line, " {n}"),
        ValueRef::Real(n) => write!(line, " {n:?}"),
        ValueRef::Text(text) => write!(line, " {:?}", String::from_utf8_lossy(text)),
        ValueRef::Blob(bytes) => write!(line, " {bytes:?}"),
    };
}

fn texts(db: &Connection, sql: &str) -> Result<Vec<String>, Fault> {
    let mut statement = db.prepare(sql)?;
    let rows = statement.query_map([], |row| row.get(0))?;
    Ok(rows.collect::<Result<_, _>>()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn checksum(sql: &str) -> String {
        let db = Connection::open_in_memory().unwrap();
        db.execute_batch("CREATE TABLE t (a INTEGER PRIMARY KEY, b ANY) STRICT").unwrap();
        db.execute_batch(sql).unwrap();
        digest(&db).unwrap()
    }

    #[test]
    fn checksum_depends_on_rows_but_not_on_insertion_order() {
        let one = checksum("INSERT INTO t VALUES (1, 'x'), (2, NULL)");
        assert_eq!(one, checksum("INSERT INTO t VALUES (2, NULL); INSERT INTO t VALUES (1, 'x')"));
        for other in ["(1, 'x')", "(1, 'x'), (2, '-')", "(1, x'78'), (2, NULL)", "(1, 1), (2, 1.0)"]
        {
            assert_ne!(one, checksum(&format!("INSERT INTO t VALUES {other}")), "{other}");
        }
    }
}
