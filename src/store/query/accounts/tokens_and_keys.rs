//! Queries for API tokens and signing keys.

use greenroom_domain::id::{PersonId, SessionId};
use greenroom_domain::schema_version::SUCCESSORS;
use greenroom_domain::time::{Day, Time};
use rusqlite::{Connection, OptionalExtension, params};

use crate::query::operations::cluster;
use crate::query::{Fault, schema_version, time};

/// An API token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiToken {
    /// Its session.
    pub session: SessionId,
    /// Its name.
    pub name: String,
    /// Whether it is read-only.
    pub read_only: bool,
    /// The creation time.
    pub created_at: Time,
    /// The expiry time.
    pub expires_at: Time,
    /// The last recorded day of use.
    pub last_used_on: Option<Day>,
}

/// The current, previous and next signing keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredKeys {
    /// The current key (PKCS #8, base64).
    pub signing_key: String,
    /// When it started signing.
    pub made_at: Time,
    /// Previous public keys (base64), and when their tokens stop being accepted.
    pub former: Vec<(String, Time)>,
    /// The key that signs next.
    pub next: Option<PreparedKey>,
}

/// A published key that does not sign yet. Its private key is not read here.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreparedKey {
    /// The public key (base64).
    pub public_key: String,
    /// When it was published.
    pub made_at: Time,
}

/// The API token of a session, if it is one.
pub fn token(db: &Connection, session: SessionId) -> Result<Option<ApiToken>, Fault> {
    let version = schema_version::current(db)?;

    let found = db
        .prepare_cached(
            "SELECT t.*, s.created_at, s.expires_at FROM api_token AS t
             JOIN session AS s ON s.id = t.session WHERE t.session = ?1",
        )?
        .query_row([session], |row| of_row(row, version))
        .optional()?;
    Ok(found)
}

/// A person's valid API tokens, newest first. Their number is limited on creation.
pub fn tokens(db: &Connection, person: PersonId, now: Time) -> Result<Vec<ApiToken>, Fault> {
    let version = schema_version::current(db)?;

    let found = db
        .prepare_cached(
            "SELECT t.*, s.created_at, s.expires_at FROM api_token AS t
             JOIN session AS s ON s.id = t.session
             WHERE t.person = ?1 AND s.expires_at > ?2 AND s.revoked_at IS NULL
             ORDER BY s.created_at DESC, t.session DESC",
        )?
        .query_map(params![person, now.0], |row| of_row(row, version))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

fn of_row(row: &rusqlite::Row<'_>, version: u32) -> Result<ApiToken, rusqlite::Error> {
    let last_used_on = if version < SUCCESSORS {
        None
    } else {
        row.get::<_, Option<i64>>("last_used_on")?.map(Day)
    };
    Ok(ApiToken {
        session: row.get("session")?,
        name: row.get("name")?,
        read_only: row.get("read_only")?,
        created_at: time(row, "created_at")?,
        expires_at: time(row, "expires_at")?,
        last_used_on,
    })
}

/// The keys, once the cluster was founded.
pub fn keys(db: &Connection) -> Result<Option<StoredKeys>, Fault> {
    let Some(identity) = cluster::identity(db)? else { return Ok(None) };
    let signing_key = identity.signing_key;
    let founded = cluster::founded_at(db)?.unwrap_or(Time(0));
    let made: Option<i64> = db
        .prepare_cached("SELECT made_at FROM signing_key_age")?
        .query_row([], |row| row.get(0))
        .optional()?;
    let former = db
        .prepare_cached("SELECT public_key, until FROM former_key ORDER BY until DESC")?
        .query_map([], |row| Ok((row.get(0)?, time(row, "until")?)))?
        .collect::<Result<_, _>>()?;
    let next = next(db)?;
    Ok(Some(StoredKeys { signing_key, made_at: made.map_or(founded, Time), former, next }))
}

fn next(db: &Connection) -> Result<Option<PreparedKey>, Fault> {
    let found = db
        .prepare_cached("SELECT public_key, made_at FROM next_key")?
        .query_row([], |row| {
            Ok(PreparedKey { public_key: row.get("public_key")?, made_at: time(row, "made_at")? })
        })
        .optional()?;
    Ok(found)
}
