//! The audit log: who did what, as a hash chain that reveals any changed or deleted entry.

use greenroom_domain::command::Envelope;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::Fault;
use super::schema::hexadecimal;

/// The fields that an entry's hash covers: seq, at, by, request id, action, subject.
type HashedFields<'a> = (i64, i64, Option<&'a str>, Option<&'a str>, &'a str, &'a str);

/// Separates an entry's subject from the client's network.
pub(crate) const ORIGIN_SEPARATOR: char = '\t';

/// The result of verifying the hash chain.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuditChain {
    /// The number of valid entries, up to any break.
    pub rows: i64,
    /// The hash of the last valid entry.
    pub head: String,
    /// The first entry whose hash does not match.
    pub broken_at: Option<i64>,
}

/// The action of an entry whose content is hidden from the admin who asks.
pub const WITHHELD: &str = "withheld";

/// One audit entry, as shown and exported.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditEntry {
    /// Its sequence number, from 1 without gaps.
    pub seq: i64,
    /// Its time.
    pub at: Time,
    /// The actor; `None` for the server itself.
    pub by: Option<String>,
    /// The client's network.
    pub from: Option<String>,
    /// The request id.
    pub request_id: Option<String>,
    /// The action.
    pub action: String,
    /// The id of the person or object acted on.
    pub subject: String,
    /// SHA-256 of the previous hash and this entry.
    pub hash: String,
}

/// Appends an entry for this command.
pub(crate) fn record(
    db: &Connection,
    envelope: &Envelope,
    action: &str,
    subject: impl std::fmt::Display,
) -> Result<(), Fault> {
    let subject = &subject.to_string();
    let last: Option<(i64, String)> = db
        .prepare_cached("SELECT seq, hash FROM audit ORDER BY seq DESC LIMIT 1")?
        .query_row([], |row| Ok((row.get(0)?, row.get(1)?)))
        .optional()?;
    let (seq, before) = last.map_or((1, String::new()), |(seq, hash)| (seq + 1, hash));
    let by = envelope.by.map(|person| person.to_string());
    // Both go in one column, so that the hash covers them in every schema version.
    let subject = match &envelope.from {
        Some(from) => &*format!("{subject}{ORIGIN_SEPARATOR}{from}"),
        None => subject,
    };
    let row = (seq, envelope.at.0, by.as_deref(), envelope.request_id.as_deref(), action, subject);
    let hash = chain_hash(&before, row)?;
    db.prepare_cached(
        "INSERT INTO audit (seq, at, by, request_id, action, subject, hash)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
    )?
    .execute(params![seq, envelope.at.0, by, envelope.request_id, action, subject, hash])?;
    Ok(())
}

/// Verifies the chain by recomputing every hash.
pub(crate) fn verify_chain(db: &Connection) -> Result<AuditChain, Fault> {
    let mut chain = AuditChain::default();
    let mut cursor = 0;
    loop {
        let page = entries(db, cursor, PAGE)?;
        for entry in &page {
            if !chain.take(entry)? {
                return Ok(chain);
            }
            cursor = entry.seq;
        }
        if page.len() < PAGE {
            return Ok(chain);
        }
    }
}

/// Entries read at a time while verifying.
const PAGE: usize = 1_000;

/// Entries after a sequence number, in order.
pub fn entries(db: &Connection, after: i64, items_max: usize) -> Result<Vec<AuditEntry>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT seq, at, by, request_id, action, subject, hash FROM audit
         WHERE seq > ?1 ORDER BY seq LIMIT ?2",
    )?;
    let rows = statement.query_map(params![after, items_max as i64], entry)?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Entries before a sequence number, newest first, optionally of one action.
pub fn newest(
    db: &Connection,
    before: i64,
    action: Option<&str>,
    items_max: usize,
) -> Result<Vec<AuditEntry>, Fault> {
    // Two statements, because a condition that fits both cases cannot use the index.
    let filter = if action.is_some() { "action = ?2" } else { "?2 IS NULL" };
    let mut statement = db.prepare_cached(&format!(
        "SELECT seq, at, by, request_id, action, subject, hash FROM audit
         WHERE seq < ?1 AND {filter} ORDER BY seq DESC LIMIT ?3"
    ))?;
    let rows = statement.query_map(params![before, action, items_max as i64], entry)?;
    Ok(rows.collect::<Result<_, _>>()?)
}

fn entry(row: &rusqlite::Row<'_>) -> Result<AuditEntry, rusqlite::Error> {
    let subject: String = row.get(5)?;
    let (subject, from) = match subject.split_once(ORIGIN_SEPARATOR) {
        Some((subject, from)) => (subject.to_owned(), Some(from.to_owned())),
        None => (subject, None),
    };
    Ok(AuditEntry {
        seq: row.get(0)?,
        at: Time(row.get(1)?),
        by: row.get(2)?,
        from,
        request_id: row.get(3)?,
        action: row.get(4)?,
        subject,
        hash: row.get(6)?,
    })
}

impl AuditChain {
    /// Verifies the next entry; false if it breaks the chain. A deleted entry shows as a gap and as
    /// a hash mismatch.
    pub fn take(&mut self, entry: &AuditEntry) -> Result<bool, Fault> {
        let subject = match &entry.from {
            Some(from) => &*format!("{}{ORIGIN_SEPARATOR}{from}", entry.subject),
            None => &*entry.subject,
        };
        let by = entry.by.as_deref();
        let request_id = entry.request_id.as_deref();
        let covered = (entry.seq, entry.at.0, by, request_id, &*entry.action, subject);
        if entry.seq != self.rows + 1 || chain_hash(&self.head, covered)? != entry.hash {
            self.broken_at = Some(entry.seq);
            return Ok(false);
        }
        (self.rows, self.head) = (entry.seq, entry.hash.clone());
        Ok(true)
    }
}

fn chain_hash(before: &str, row: HashedFields<'_>) -> Result<String, Fault> {
    let mut hash = Sha256::new();
    hash.update(before.as_bytes());
    hash.update(serde_json::to_vec(&row)?);
    Ok(hexadecimal(&hash.finalize()))
}
