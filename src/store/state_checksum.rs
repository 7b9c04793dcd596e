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

/// SHA-256 over every row of every table, as hexadecimal digits.
pub fn digest(db: &Connection) -> Result<String, Fault> {
    let mut hash = Sha256::new();
    visit(db, &mut |line| hash.update(line))?;
    Ok(hexadecimal(&hash.finalize()))
}

/// The same rows as text, one per line, for diffing.
pub fn dump(db: &Connection) -> Result<String, Fault> {
    let mut text = String::new();
    visit(db, &mut |line| text.push_str(line))?;
    Ok(text)
}

/// Visits tables by name, and rows by primary key.
fn visit(db: &Connection, emit: &mut dyn FnMut(&str)) -> Result<(), Fault> {
    for table in texts(db, "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name")? {
        let key = format!("SELECT name FROM pragma_table_info('{table}') WHERE pk > 0 ORDER BY pk");
        let key = texts(db, &key)?.join(", ");
        if key.is_empty() {
            return Err(Fault::plain(format!("the table {table} has no primary key to order by")));
        }
        emit(&format!("{table}\n"));
        let mut rows = db.prepare(&format!("SELECT * FROM {table} ORDER BY {key}"))?;
        let columns = rows.column_count();
        let mut rows = rows.query([])?;
        while let Some(row) = rows.next()? {
            let mut line = String::new();
            for column in 0..columns {
                show(&mut line, row.get_ref(column)?);
            }
            line.push('\n');
            emit(&line);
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
