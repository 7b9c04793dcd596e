//! Records the public address and its changes.

use greenroom_domain::command::Envelope;
use greenroom_domain::operations::AddressSource;
use greenroom_domain::schema_version::PUBLIC_ADDRESS;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::audit;
use crate::query::operations::public_address;
use crate::query::schema_version;

pub(super) fn set(
    db: &Connection,
    envelope: &Envelope,
    url: Option<&str>,
    source: AddressSource,
) -> ApplyResult<()> {
    let is_change = store(db, envelope.at, url, source)?;
    if is_change || envelope.by.is_some() {
        audit::record(db, envelope, "cluster.address_set", url.unwrap_or_default())?;
    }
    Ok(())
}

/// Takes the address at which an admin saved the mail server, unless one was set on purpose.
pub(super) fn infer(db: &Connection, at: Time, url: &str) -> ApplyResult<()> {
    if schema_version::current(db)? >= PUBLIC_ADDRESS && !public_address::of(db)?.is_explicit() {
        store(db, at, Some(url), AddressSource::Request)?;
    }
    Ok(())
}

/// Forgets the address, but keeps it among the previous ones.
pub(super) fn forget(db: &Connection, at: Time) -> ApplyResult<()> {
    if schema_version::current(db)? >= PUBLIC_ADDRESS {
        store(db, at, None, AddressSource::Request)?;
    }
    Ok(())
}

/// Returns whether the address replaces another.
fn store(db: &Connection, at: Time, url: Option<&str>, source: AddressSource) -> ApplyResult<bool> {
    let before = public_address::of(db)?;
    let is_same = before.url.as_deref() == url;
    // The first `public_url` after an upgrade may have overridden the mail server's for years.
    let was_in_use = source != AddressSource::Setting || public_address::is_recorded(db)?;
    let replaced = before.url.clone().filter(|_| !is_same && was_in_use);
    let is_change = replaced.is_some();

    // A restore forgets the address. If the same one is then set, nothing has changed.
    let mut previous = before.recent(at).to_vec();
    previous.extend(replaced);
    previous.retain(|old| Some(old.as_str()) != url);

    let previous = (!previous.is_empty()).then(|| previous.join(" "));
    let changed_at = if is_change || previous.is_none() { at } else { before.changed_at };
    db.execute(
        "INSERT OR REPLACE INTO public_address VALUES (1, ?1, ?2, ?3, ?4)",
        params![url, source.name(), previous, changed_at.0],
    )?;
    Ok(is_change)
}

pub(super) fn dismiss_change(db: &Connection) -> ApplyResult<()> {
    db.execute("UPDATE public_address SET previous = NULL", [])?;
    Ok(())
}
