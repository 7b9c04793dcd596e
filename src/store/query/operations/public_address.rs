//! Reads the public address and its last change.

use greenroom_domain::operations::AddressSource;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension};

use super::mail;
use crate::Fault;

/// How long a change is listed if nobody dismisses it: long enough for an admin's leave.
const CHANGE_LISTED_MS: i64 = 30 * 24 * 60 * 60 * 1_000;

/// The address that links start with.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PublicAddress {
    /// `None` until one is known, and again after a restore.
    pub url: Option<String>,
    /// Where it comes from.
    pub source: AddressSource,
    /// The addresses before it, oldest first, until an admin dismisses the change.
    pub previous: Vec<String>,
    /// The time of the last change.
    pub changed_at: Time,
}

impl PublicAddress {
    /// The previous addresses, unless the last change is too old to be listed.
    pub fn recent(&self, now: Time) -> &[String] {
        if now < self.changed_at.plus_ms(CHANGE_LISTED_MS) { &self.previous } else { &[] }
    }

    /// Whether the operator or an admin set it, so that saving the mail server does not change it.
    pub fn is_explicit(&self) -> bool {
        self.url.is_some() && self.source != AddressSource::Request
    }

    /// Whether it is the setting `public_url`.
    pub fn is_configured(&self) -> bool {
        self.url.is_some() && self.source == AddressSource::Setting
    }
}

/// The stored address. Earlier schema versions kept it with the mail server.
pub fn of(db: &Connection) -> Result<PublicAddress, Fault> {
    if let Some(stored) = row(db)? {
        return Ok(stored);
    }
    let url = mail::server(db)?.map(|server| server.base_url);
    Ok(PublicAddress { url, ..PublicAddress::default() })
}

/// Whether an address was recorded since the upgrade or the last restore.
pub fn is_recorded(db: &Connection) -> Result<bool, Fault> {
    Ok(row(db)?.is_some_and(|stored| stored.url.is_some()))
}

/// The number of calendar feeds that were created before a time.
pub fn calendar_feeds_before(db: &Connection, at: Time) -> Result<u32, Fault> {
    let mut statement = db.prepare_cached("SELECT count(*) FROM calendar_feed WHERE at <= ?1")?;
    Ok(statement.query_row([at.0], |row| row.get(0))?)
}

fn row(db: &Connection) -> Result<Option<PublicAddress>, Fault> {
    let sql = "SELECT url, source, previous, changed_at FROM public_address";
    let address = |row: &rusqlite::Row<'_>| {
        // Spaces separate the addresses, which contain none.
        let previous = row.get::<_, Option<String>>(2)?.unwrap_or_default();
        let previous = previous.split_whitespace().map(str::to_owned).collect();
        let changed_at = Time(row.get(3)?);
        let name: String = row.get(1)?;
        let source = AddressSource::ALL.into_iter().find(|source| source.name() == name);
        Ok(PublicAddress {
            url: row.get(0)?,
            source: source.unwrap_or_default(),
            previous,
            changed_at,
        })
    };
    Ok(db.prepare_cached(sql)?.query_row([], address).optional()?)
}
