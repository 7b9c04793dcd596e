//! Second factors.

use greenroom_domain::id::PersonId;
use rusqlite::{Connection, OptionalExtension};

use crate::query::Fault;

/// A person's TOTP enrolment.
#[derive(Clone, Debug)]
pub struct StoredTotp {
    /// The secret (base32).
    pub secret: String,
    /// Whether a valid code has confirmed it.
    pub confirmed: bool,
    /// The latest time step whose code was used.
    pub last_step: u64,
    /// SHA-256 of the recovery codes that are left.
    pub recovery: Vec<String>,
}

/// A person's second factor, confirmed or not.
pub fn of(db: &Connection, person: PersonId) -> Result<Option<StoredTotp>, Fault> {
    let found = db
        .prepare_cached(
            "SELECT secret, confirmed_at, last_step, recovery FROM totp WHERE person = ?1",
        )?
        .query_row([person], |row| {
            let confirmed: Option<i64> = row.get(1)?;
            let recovery: String = row.get(3)?;
            let (secret, step) = (row.get(0)?, row.get::<_, i64>(2)?);
            Ok((secret, confirmed.is_some(), step as u64, recovery))
        })
        .optional()?;
    let Some((secret, confirmed, last_step, recovery)) = found else { return Ok(None) };
    Ok(Some(StoredTotp {
        secret,
        confirmed,
        last_step,
        recovery: serde_json::from_str(&recovery)?,
    }))
}
