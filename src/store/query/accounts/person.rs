//! Queries for accounts, sessions and candidate contexts.

use std::collections::HashMap;

use greenroom_domain::accounts::person::{
    BY_INTERVIEW, CandidateContext, Person, Role, Session, SignInEmail,
};
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::practice::career::Career;
use greenroom_domain::schema_version::{APPLICANT_RECORDS, DELETION_DATES, GROUPS, LOCKS};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row, params};

use crate::query::{Fault, optional_time, schema_version, time, word};

/// The condition that a row of `person` is not what remains of a combined account.
pub(in crate::query) const IS_LISTED: &str = "NOT (disabled AND email = id || '@combined.invalid')";

/// Ids up to this one are reserved for placeholders: the rows that erased people's records refer
/// to. They are not accounts.
pub const LAST_PLACEHOLDER: &str = "00000000-0000-0000-0000-ffffffffffff";

/// The condition that a row of `person` is an account and not a placeholder.
pub(in crate::query) const IS_ACCOUNT: &str =
    "NOT (id <= '00000000-0000-0000-0000-ffffffffffff' AND email LIKE '%@erased.invalid')";

/// The account with this id.
pub fn by_id(db: &Connection, id: PersonId) -> Result<Option<Person>, Fault> {
    let found = db
        .prepare_cached(&format!("SELECT * FROM person WHERE id = ?1 AND {IS_ACCOUNT}"))?
        .query_row([id], person)
        .optional()?;
    Ok(found)
}

/// [`Person::own_name`] of the accounts among these people, without loading each account.
pub(in crate::query) fn own_names(
    db: &Connection,
    people: impl Iterator<Item = PersonId>,
) -> Result<HashMap<PersonId, String>, Fault> {
    let has_nicknames = schema_version::current(db)? >= DELETION_DATES;
    let name = if has_nicknames { "coalesce(nickname, display_name)" } else { "display_name" };
    let mut statement =
        db.prepare_cached(&format!("SELECT {name} FROM person WHERE id = ?1 AND {IS_ACCOUNT}"))?;

    let mut names = HashMap::with_capacity(people.size_hint().0);
    for id in people {
        if let Some(name) = statement.query_row([id], |row| row.get(0)).optional()? {
            names.insert(id, name);
        }
    }
    Ok(names)
}

/// The account with this email address, or else a guest with it, and its password hash.
pub fn by_email(db: &Connection, email: &str) -> Result<Option<(Person, Option<String>)>, Fault> {
    Ok(all_by_email(db, email)?.into_iter().next())
}

/// The rows with this email address: at most one account, and then guests, oldest first.
pub fn all_by_email(db: &Connection, email: &str) -> Result<Vec<(Person, Option<String>)>, Fault> {
    let mut found: Vec<(Person, Option<String>)> = db
        .prepare_cached("SELECT * FROM person WHERE email = ?1")?
        .query_map([email], |row| Ok((person(row)?, row.get("password_hash")?)))?
        .collect::<Result<_, _>>()?;
    found.sort_by_key(|(row, _)| (row.is_guest(), row.id));
    Ok(found)
}

/// What an `INSERT` into `person` appends to its columns and to its values, where `?1` is the id.
/// From schema version 33, the column that made addresses unique repeats the id.
pub(crate) fn legacy_key(db: &Connection) -> Result<(&'static str, &'static str), Fault> {
    let has_key = schema_version::current(db)? >= APPLICANT_RECORDS;
    Ok(if has_key { (", legacy_key", ", ?1") } else { ("", "") })
}

/// The accounts for which this address was typed on a join page, oldest first, with their password
/// hashes. Anyone can type any address, so this must not decide whom something belongs to.
pub fn by_sign_in_email(
    db: &Connection,
    email: &str,
) -> Result<Vec<(Person, Option<String>)>, Fault> {
    if schema_version::current(db)? < GROUPS {
        return Ok(Vec::new());
    }
    let found = db
        .prepare_cached("SELECT * FROM person WHERE sign_in_email = ?1 ORDER BY id")?
        .query_map([email], |row| Ok((person(row)?, row.get("password_hash")?)))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// The SQL for the address by which an admin finds an account.
pub(in crate::query) const ADDRESS: &str = "coalesce(sign_in_email, email)";

/// Accounts in order of creation, after an id.
pub fn list(
    db: &Connection,
    after: Option<PersonId>,
    items_max: usize,
) -> Result<Vec<Person>, Fault> {
    let after = after.map(|id| id.to_string()).unwrap_or_default();
    let sql = format!(
        "SELECT * FROM person WHERE id > ?1 AND {IS_ACCOUNT} AND {IS_LISTED} ORDER BY id LIMIT ?2"
    );
    let people = db
        .prepare_cached(&sql)?
        .query_map(params![after, items_max as i64], person)?
        .collect::<Result<_, _>>()?;
    Ok(people)
}

/// The people who can interview, by name.
pub fn staff(db: &Connection) -> Result<Vec<Person>, Fault> {
    let people = db
        .prepare_cached(
            "SELECT * FROM person WHERE role IN ('interviewer', 'manager', 'admin') AND NOT disabled
             ORDER BY display_name COLLATE NOCASE, id",
        )?
        .query_map([], person)?
        .collect::<Result<_, _>>()?;
    Ok(people)
}

/// Whether a person is a guest with no remaining interview or application.
pub fn only_visited(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let found = db
        .prepare_cached(
            "SELECT EXISTS (SELECT 1 FROM person AS p WHERE p.id = ?1 AND p.password_hash IS NULL
                 AND p.invite_expires_at = ?2 AND p.role IN ('candidate', 'observer')
                 AND NOT EXISTS (SELECT 1 FROM member WHERE person = p.id)
                 AND NOT EXISTS (SELECT 1 FROM applicant WHERE person = p.id))",
        )?
        .query_row(params![person, BY_INTERVIEW.0], |row| row.get(0))?;
    Ok(found)
}

/// How many accounts there are.
pub fn count(db: &Connection) -> Result<usize, Fault> {
    // Without a condition SQLite counts by pages instead of reading each row.
    let count = format!(
        "SELECT (SELECT count(*) FROM person)
              - (SELECT count(*) FROM person WHERE id <= ?1 AND NOT ({IS_ACCOUNT}))"
    );
    let count: i64 = db.query_row(&count, [LAST_PLACEHOLDER], |row| row.get(0))?;
    Ok(count as usize)
}

/// Whether this is the last active admin. Invited admins do not count, as they may never join.
pub fn is_last_admin(db: &Connection, person: &Person) -> Result<bool, Fault> {
    if super::identity::known(db)? {
        return is_last_able_admin(db, person);
    }

    // Older nodes count invited admins too, and all nodes must decide alike.
    let only_joined = schema_version::current(db)? >= LOCKS;
    if person.role != Role::Admin || person.disabled || (only_joined && !person.joined) {
        return Ok(false);
    }
    let others: i64 = db
        .prepare_cached(
            "SELECT count(*) FROM person WHERE role = 'admin' AND NOT disabled AND id <> ?1
             AND (password_hash IS NOT NULL OR invite_expires_at IS NULL OR NOT ?2)",
        )?
        .query_row(params![person.id, only_joined], |row| row.get(0))?;
    Ok(others == 0)
}

/// From schema version 33, another admin counts only with a password or an identity that has not left.
fn is_last_able_admin(db: &Connection, person: &Person) -> Result<bool, Fault> {
    let is_admin = person.role == Role::Admin && !person.disabled;
    if !is_admin || !super::account_emails::is_in_use(db, person)? {
        return Ok(false);
    }

    let mut others = db.prepare_cached(
        "SELECT 1 FROM person AS p WHERE role = 'admin' AND NOT disabled AND id <> ?1
         AND (password_hash IS NOT NULL OR EXISTS (
             SELECT 1 FROM outside_identity WHERE person = p.id AND status IS NULL))",
    )?;
    Ok(!others.exists([person.id])?)
}

/// A person's role in a live interview, and when it ended.
pub fn visit(
    db: &Connection,
    person: PersonId,
    interview: InterviewId,
) -> Result<Option<(MemberRole, Option<Time>)>, Fault> {
    let found = db
        .prepare_cached(
            "SELECT m.part, i.finished_at FROM member AS m JOIN interview AS i ON i.id = m.interview
             WHERE m.interview = ?1 AND m.person = ?2 AND i.kind = 'live'",
        )?
        .query_row(params![interview, person], |row| {
            Ok((word(row, "part")?, optional_time(row, "finished_at")?))
        })
        .optional()?;
    Ok(found)
}

/// Whether a person has data outside this interview: another interview, an answer, a context,
/// another application or a legacy import.
pub fn is_elsewhere(
    db: &Connection,
    person: PersonId,
    interview: InterviewId,
) -> Result<bool, Fault> {
    // Scheduling this interview for a position added them to that position.
    let other_position = "position IS NOT (SELECT position FROM appointment WHERE interview = ?2)";
    for (table, where_else) in [
        ("member", "interview <> ?2"),
        ("answer", "interview <> ?2"),
        ("context", "?2 = ?2"),
        ("applicant", other_position),
        ("application_event", other_position),
        ("imported_person", "?2 = ?2"),
    ] {
        let exists: bool = db
            .prepare_cached(&format!(
                "SELECT EXISTS (SELECT 1 FROM {table} WHERE person = ?1 AND {where_else})"
            ))?
            .query_row(params![person, interview], |row| row.get(0))?;
        if exists {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The session with this id.
pub fn session(db: &Connection, session: SessionId) -> Result<Option<Session>, Fault> {
    let found = db
        .prepare_cached("SELECT * FROM session WHERE id = ?1")?
        .query_row([session], of_row)
        .optional()?;
    Ok(found)
}

/// A person's valid sessions, newest first.
pub fn sessions(
    db: &Connection,
    person: PersonId,
    now: Time,
    items_max: usize,
) -> Result<Vec<Session>, Fault> {
    let sessions = db
        .prepare_cached(
            "SELECT * FROM session WHERE person = ?1 AND expires_at > ?2 AND revoked_at IS NULL
             ORDER BY created_at DESC, id DESC LIMIT ?3",
        )?
        .query_map(params![person, now.0, items_max as i64], of_row)?
        .collect::<Result<_, _>>()?;
    Ok(sessions)
}

fn of_row(row: &Row<'_>) -> Result<Session, rusqlite::Error> {
    Ok(Session {
        id: row.get("id")?,
        person: row.get("person")?,
        generation: row.get("generation")?,
        created_at: time(row, "created_at")?,
        expires_at: time(row, "expires_at")?,
        revoked_at: optional_time(row, "revoked_at")?,
    })
}

/// A candidate's context.
pub fn context(db: &Connection, person: PersonId) -> Result<Option<CandidateContext>, Fault> {
    let found = db
        .prepare_cached("SELECT * FROM context WHERE person = ?1")?
        .query_row([person], |row| {
            Ok(CandidateContext {
                cv_text: row.get("cv_text")?,
                job_description: row.get("job_description")?,
                target_role: row.get("target_role")?,
                mode: row.get("mode")?,
                assist_intensity: row.get("assist_intensity")?,
            })
        })
        .optional()?;
    Ok(found)
}

/// A person's self-reported career, for their current CV.
pub fn career(db: &Connection, person: PersonId) -> Result<Option<Career>, Fault> {
    let body: Option<String> = db
        .prepare_cached("SELECT body FROM career WHERE person = ?1")?
        .query_row([person], |row| row.get(0))
        .optional()?;
    Ok(body.map(|body| serde_json::from_str(&body)).transpose()?)
}

pub(super) fn person(row: &Row<'_>) -> Result<Person, rusqlite::Error> {
    Ok(Person {
        id: row.get("id")?,
        email: word(row, "email")?,
        display_name: row.get("display_name")?,
        role: word(row, "role")?,
        disabled: row.get("disabled")?,
        // An account from an external issuer has neither a password nor an invite link.
        joined: row.get::<_, Option<String>>("password_hash")?.is_some()
            || row.get::<_, Option<i64>>("invite_expires_at")?.is_none(),
        created_at: time(row, "created_at")?,
        invite_expires_at: optional_time(row, "invite_expires_at")?,
        invite_generation: row.get("invite_generation")?,
        sign_in_email: sign_in_email(row)?,
        nickname: match row.get("nickname") {
            Err(rusqlite::Error::InvalidColumnName(_)) => None,
            found => found?,
        },
    })
}

fn sign_in_email(row: &Row<'_>) -> Result<Option<Box<SignInEmail>>, rusqlite::Error> {
    match row.get::<_, Option<String>>("sign_in_email") {
        // Earlier schema versions have no such column.
        Ok(None) | Err(rusqlite::Error::InvalidColumnName(_)) => Ok(None),
        Err(error) => Err(error),
        Ok(Some(_)) => Ok(Some(Box::new(SignInEmail {
            address: word(row, "sign_in_email")?,
            is_confirmed: row.get::<_, Option<bool>>("sign_in_email_confirmed")? == Some(true),
        }))),
    }
}

/// The id of the placeholder for erased people, in foreign keys that cannot be null.
pub const NOBODY: &str = "00000000-0000-0000-0000-000000000000";
