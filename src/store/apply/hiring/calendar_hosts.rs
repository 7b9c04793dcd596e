//! Stores the calendar hosts that admins allow.

use greenroom_domain::command::Envelope;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::availability::CALENDAR_HOSTS_MAX;
use greenroom_domain::refusal::Refusal;
use rusqlite::Connection;

use crate::apply::ApplyResult;
use crate::{audit, query};

pub(super) fn change(
    db: &Connection,
    envelope: &Envelope,
    allow: &[String],
    remove: &[String],
) -> ApplyResult<()> {
    for host in remove {
        if db.execute("DELETE FROM calendar_host WHERE host = ?1", [host])? > 0 {
            audit::record(db, envelope, "calendar.remove_host", host)?;
        }
    }
    for host in allow {
        if db.execute("INSERT OR IGNORE INTO calendar_host VALUES (?1)", [host])? > 0 {
            audit::record(db, envelope, "calendar.allow_host", host)?;
        }
    }
    if query::hiring::calendar_hosts::all(db)?.len() > CALENDAR_HOSTS_MAX {
        let detail = format!("at most {CALENDAR_HOSTS_MAX} hosts can be allowed; remove some");
        let key = ErrorKey::TooMany { max: CALENDAR_HOSTS_MAX };
        return Err(Refusal::field("allow", detail).with_key(key).into());
    }
    Ok(())
}
