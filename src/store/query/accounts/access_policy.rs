//! Queries for rate limit policies and external identities.

use greenroom_domain::accounts::person::Role;
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::rate_policy::RateRule;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};
use sha2::{Digest, Sha256};

use crate::query::{Fault, time, word};
use crate::schema::hexadecimal;

/// An identity from an external issuer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExternalIdentity {
    /// The linked account.
    pub person: PersonId,
    /// The role that the issuer last claimed.
    pub role: Role,
    /// The time of that claim.
    pub said_at: Time,
}

/// The policies that an admin has set.
pub fn rules(db: &Connection) -> Result<Vec<RateRule>, Fault> {
    let rules = db
        .prepare_cached(
            "SELECT class, tier, requests, window_seconds FROM rate_limit ORDER BY class, tier",
        )?
        .query_map([], |row| {
            Ok(RateRule {
                class: word(row, "class")?,
                tier: word(row, "tier")?,
                requests: row.get("requests")?,
                window_seconds: row.get("window_seconds")?,
            })
        })?
        .collect::<Result<_, _>>()?;
    Ok(rules)
}

/// Looks up an external identity.
pub fn identity(
    db: &Connection,
    issuer: &str,
    subject: &str,
) -> Result<Option<ExternalIdentity>, Fault> {
    let found = db
        .prepare_cached(
            "SELECT person, role, said_at FROM outside_identity
             WHERE issuer = ?1 AND subject = ?2",
        )?
        .query_row(params![issuer, subject], |row| {
            Ok(ExternalIdentity {
                person: row.get("person")?,
                role: word(row, "role")?,
                said_at: time(row, "said_at")?,
            })
        })
        .optional()?;
    Ok(found)
}

/// Whether a token was issued before its identity's account was removed.
pub fn is_outdated(
    db: &Connection,
    issuer: &str,
    subject: &str,
    issued_at: Time,
) -> Result<bool, Fault> {
    let removed_at: Option<i64> = db
        .prepare_cached("SELECT removed_at FROM removed_identity WHERE sha256 = ?1")?
        .query_row([trace(issuer, subject)], |row| row.get(0))
        .optional()?;
    // Token times are whole seconds, so one from the same second counts as earlier.
    Ok(removed_at.is_some_and(|at| issued_at.0 <= at))
}

/// The hash that is kept of a removed identity.
pub fn trace(issuer: &str, subject: &str) -> String {
    hexadecimal(&Sha256::digest([issuer.as_bytes(), &[0], subject.as_bytes()].concat()))
}
