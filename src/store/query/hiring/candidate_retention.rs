//! Which candidate profiles are due for deletion, and which a legal hold protects.

use greenroom_domain::hiring::candidate_profile::UNUSED_PROFILE_DAYS;
use greenroom_domain::id::{CommentId, PersonId, PositionId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::{hired_records, position_access};
use crate::query::Fault;
use crate::query::operations::privacy::listed;

const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

/// Profiles or CVs deleted by one command; each may have a file of several megabytes.
const EXPIRED_MAX: i64 = 50;

/// The condition that a hold covers candidate `c.person` or one of their interviews.
const IS_HELD: &str = "EXISTS (SELECT 1 FROM hold WHERE ended_at IS NULL AND (person = c.person
    OR interview IN (SELECT interview FROM member WHERE person = c.person)))";

/// The condition that a hold covers the author of comment `k`.
const AUTHOR_IS_HELD: &str = "k.by IN (SELECT person FROM hold WHERE ended_at IS NULL)";

/// The condition that `c.person` has no application and is the candidate of no live interview.
const IS_UNUSED: &str = "NOT EXISTS (SELECT 1 FROM applicant WHERE person = c.person)
    AND NOT EXISTS (SELECT 1 FROM member AS m JOIN interview AS i ON i.id = m.interview
        WHERE m.person = c.person AND m.part = 'candidate' AND i.kind = 'live')";

/// The condition that no application or interview needs the row `c` of a position or an interview.
const IS_ORPHAN: &str = "c.scope <> ''
    AND NOT EXISTS (SELECT 1 FROM applicant WHERE person = c.person AND position = c.scope)
    AND NOT EXISTS (SELECT 1 FROM member AS m LEFT JOIN appointment AS a USING (interview)
        WHERE m.person = c.person AND m.part = 'candidate'
        AND c.scope IN (m.interview, a.position))";

/// The condition that the file `c` was uploaded until `?1`, and no interview is ahead.
const IS_OLD: &str = "at <= ?1 AND NOT EXISTS (
    SELECT 1 FROM member AS m JOIN interview AS i ON i.id = m.interview
    WHERE m.person = c.person AND m.part = 'candidate' AND i.kind = 'live'
    AND i.state IN ('scheduled', 'lobby', 'live'))";

/// The same for a rule of so many days, which spares the files in a hired person's record.
fn is_expired(db: &Connection, days: u32) -> Result<String, Fault> {
    let now = format!("?1 + {}", i64::from(days) * DAY_MS);
    Ok(format!("{IS_OLD} AND NOT {}", hired_records::keeps_file(db, &now)?))
}

/// The rows `c` in which staff text names the person `?1`. In a colleague's text only the address
/// or full name of a member of staff counts, and not if the candidate has the same name.
pub(crate) fn mentions(table: &str, column: &str) -> String {
    format!(
        "FROM person AS p CROSS JOIN {table} AS c WHERE p.id = ?1 AND c.person <> ?1
         AND (p.role <> 'candidate' OR p.demoted_at IS NOT NULL)
         AND (instr(c.{column}, p.email) OR (instr(c.{column}, p.display_name)
             AND (c.by = ?1 OR (instr(p.display_name, ' ')
                 AND p.display_name <> (SELECT display_name FROM person WHERE id = c.person)))))"
    )
}

/// The candidates whose data is due for deletion.
#[derive(Clone, Debug, Default)]
pub struct ProfilesDue {
    /// Their CV is older than the rule for CVs allows, and no interview is ahead.
    pub cvs: Vec<PersonId>,
    /// They are no longer candidates, so their whole profile goes.
    pub unused: Vec<PersonId>,
}

impl ProfilesDue {
    /// Whether nothing is due.
    pub fn is_empty(&self) -> bool {
        self.cvs.is_empty() && self.unused.is_empty()
    }
}

/// What is due now, among some people or all. `cv_days` is the retention period of CVs, if any.
pub fn due(
    db: &Connection,
    now: Time,
    cv_days: Option<u32>,
    among: Option<&[PersonId]>,
) -> Result<ProfilesDue, Fault> {
    let (is_listed, ids) = listed("c.person", 3, among)?;
    let people = |from: &str, days: i64| -> Result<Vec<PersonId>, Fault> {
        let sql = format!(
            "SELECT DISTINCT person FROM {from} AND {is_listed} AND NOT {IS_HELD}
             ORDER BY 1 LIMIT ?2"
        );
        let found = db
            .prepare_cached(&sql)?
            .query_map(params![now.plus_ms(-days * DAY_MS).0, EXPIRED_MAX, ids], |row| {
                row.get("person")
            })?
            .collect::<Result<_, _>>()?;
        Ok(found)
    };
    let unused = format!(
        "candidate_profile AS c WHERE {IS_UNUSED} AND NOT EXISTS (
             SELECT 1 FROM candidate_profile WHERE person = c.person AND updated_at > ?1)
         AND NOT EXISTS (
             SELECT 1 FROM candidate_comment AS k WHERE k.person = c.person AND {AUTHOR_IS_HELD})"
    );
    let columns = if hired_records::known(db)? { "person, at, file" } else { "person, at" };
    let files = format!(
        "(SELECT {columns} FROM candidate_cv UNION ALL SELECT {columns} FROM candidate_document)"
    );
    let with_old_files =
        |days: u32| people(&format!("{files} AS c WHERE {}", is_expired(db, days)?), days.into());
    Ok(ProfilesDue {
        cvs: cv_days.map(with_old_files).transpose()?.unwrap_or_default(),
        unused: people(&unused, UNUSED_PROFILE_DAYS)?,
    })
}

/// When the rule for CVs reaches the first file of an application.
pub(crate) fn first_file_date(
    db: &Connection,
    application: (PositionId, PersonId),
    days: u32,
) -> Result<Option<Time>, Fault> {
    let sql = "SELECT min(at) FROM (SELECT at FROM candidate_cv WHERE person = ?2 AND scope = ?1
               UNION ALL SELECT at FROM candidate_document WHERE person = ?2 AND scope = ?1)";
    let at: Option<i64> = db.prepare_cached(sql)?.query_row(application, |row| row.get(0))?;
    Ok(at.map(|at| Time(at).plus_ms(i64::from(days) * DAY_MS)))
}

/// The scopes of a candidate's CVs that are due for deletion; `None` until CVs have scopes.
pub(crate) fn old_cv_scopes(
    db: &Connection,
    person: PersonId,
    (now, days): (Time, u32),
) -> Result<Vec<Option<String>>, Fault> {
    let scope = if position_access::known(db)? { "scope" } else { "NULL" };
    let is_expired = is_expired(db, days)?;
    let found = db
        .prepare_cached(&format!(
            "SELECT {scope} FROM candidate_cv AS c WHERE {is_expired} AND person = ?2 ORDER BY 1"
        ))?
        .query_map(params![now.0 - i64::from(days) * DAY_MS, person], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// A candidate's further files that are due for deletion.
pub(crate) fn old_documents(
    db: &Connection,
    person: PersonId,
    (now, days): (Time, u32),
) -> Result<Vec<greenroom_domain::id::FileId>, Fault> {
    let is_expired = is_expired(db, days)?;
    let sql = format!(
        "SELECT file FROM candidate_document AS c WHERE {is_expired} AND person = ?2 ORDER BY 1"
    );
    let found = db
        .prepare_cached(&sql)?
        .query_map(params![now.0 - i64::from(days) * DAY_MS, person], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// The details and CVs that are due because their application or interview is gone.
pub fn orphans(
    db: &Connection,
    now: Time,
    among: Option<&[PersonId]>,
) -> Result<Vec<(PersonId, String)>, Fault> {
    if !position_access::known(db)? {
        return Ok(Vec::new());
    }
    let (is_listed, ids) = listed("c.person", 3, among)?;
    let sql = format!(
        "SELECT person, scope FROM candidate_profile AS c
         WHERE updated_at <= ?1 AND {is_listed} AND {IS_ORPHAN} AND NOT {IS_HELD}
         ORDER BY 1, 2 LIMIT ?2"
    );
    let found = db
        .prepare_cached(&sql)?
        .query_map(params![now.0 - UNUSED_PROFILE_DAYS * DAY_MS, EXPIRED_MAX, ids], |row| {
            Ok((row.get("person")?, row.get("scope")?))
        })?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// Whether a person has a profile that no application, interview or hold needs.
pub fn is_unused(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let sql = format!(
        "SELECT EXISTS (SELECT 1 FROM candidate_profile AS c
             WHERE person = ?1 AND {IS_UNUSED} AND NOT {IS_HELD})"
    );
    exists(db, &sql, &person.to_string())
}

/// Whether erasing a person would delete a comment on a held candidate, or one by a held author, or
/// would change a text about a held candidate.
pub fn blocks_erasure(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    for (table, column) in crate::tables::staff_texts() {
        let sql = format!("SELECT EXISTS (SELECT 1 {} AND {IS_HELD})", mentions(table, column));
        if position_access::known(db)? && exists(db, &sql, &person.to_string())? {
            return Ok(true);
        }
    }
    let sql = format!(
        "SELECT EXISTS (SELECT 1 FROM candidate_comment AS c WHERE c.by = ?1 AND {IS_HELD})
             OR EXISTS (SELECT 1 FROM candidate_comment AS k
                        WHERE k.person = ?1 AND {AUTHOR_IS_HELD})"
    );
    exists(db, &sql, &person.to_string())
}

/// Whether deleting a position's candidates would delete such a comment, or history that is about
/// or by a held person.
pub fn blocks_expiry(db: &Connection, position: PositionId) -> Result<bool, Fault> {
    let sql = "WITH author (person) AS (SELECT person FROM hold WHERE ended_at IS NULL),
        held (person) AS (SELECT person FROM author UNION
            SELECT m.person FROM hold AS h CROSS JOIN member AS m
            WHERE h.ended_at IS NULL AND m.interview = h.interview)
        SELECT EXISTS (SELECT 1 FROM held AS h CROSS JOIN application_event AS e
                WHERE e.person = h.person AND e.position = ?1)
            OR EXISTS (SELECT 1 FROM author AS h CROSS JOIN application_event AS e
                WHERE e.by = h.person AND e.position = ?1 AND e.reason <> '')
            OR EXISTS (SELECT 1 FROM held AS h CROSS JOIN candidate_comment AS c
                WHERE c.person = h.person AND +c.position = ?1)
            OR EXISTS (SELECT 1 FROM author AS h CROSS JOIN candidate_comment AS c
                WHERE c.by = h.person AND (+c.position = ?1
                    OR EXISTS (SELECT 1 FROM applicant WHERE position = ?1 AND person = c.person)))";
    exists(db, sql, &position.to_string())
}

/// Whether a hold covers this comment's candidate or author.
pub fn is_comment_held(db: &Connection, comment: CommentId) -> Result<bool, Fault> {
    let sql = format!(
        "SELECT EXISTS (SELECT 1 FROM candidate_comment AS c WHERE id = ?1 AND {IS_HELD})
             OR EXISTS (SELECT 1 FROM candidate_comment AS k WHERE id = ?1 AND {AUTHOR_IS_HELD})"
    );
    exists(db, &sql, &comment.to_string())
}

fn exists(db: &Connection, sql: &str, id: &str) -> Result<bool, Fault> {
    Ok(db.prepare_cached(sql)?.query_row([id], |row| row.get(0))?)
}
