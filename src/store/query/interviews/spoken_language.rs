//! Reads the spoken language of positions and interviews. `None` means that none was chosen.

use greenroom_domain::id::{InterviewId, PositionId};
use greenroom_domain::schema_version::EVIDENCE;
use rusqlite::{Connection, OptionalExtension};

use crate::query::{Fault, schema_version};

/// The default of a position's interviews.
pub fn of_position(db: &Connection, position: PositionId) -> Result<Option<String>, Fault> {
    read(db, "SELECT spoken_language FROM position WHERE id = ?1", &position.to_string())
}

/// The language that was chosen for this interview itself.
pub fn chosen_for(db: &Connection, interview: InterviewId) -> Result<Option<String>, Fault> {
    read(db, "SELECT spoken_language FROM interview WHERE id = ?1", &interview.to_string())
}

/// An interview's own language, or else its position's.
pub fn of_interview(db: &Connection, interview: InterviewId) -> Result<Option<String>, Fault> {
    let sql = "SELECT coalesce(i.spoken_language, p.spoken_language) FROM interview AS i
               LEFT JOIN appointment AS a ON a.interview = i.id
               LEFT JOIN position AS p ON p.id = a.position WHERE i.id = ?1";
    read(db, sql, &interview.to_string())
}

fn read(db: &Connection, sql: &str, id: &str) -> Result<Option<String>, Fault> {
    if schema_version::current(db)? < EVIDENCE {
        return Ok(None);
    }
    Ok(db.prepare_cached(sql)?.query_row([id], |row| row.get(0)).optional()?.flatten())
}
