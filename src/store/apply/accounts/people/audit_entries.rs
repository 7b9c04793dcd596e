//! Writes the audit entries that say what changed in an account.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::Envelope;
use greenroom_domain::schema_version::ACCOUNT_AUDIT;
use rusqlite::Connection;

use crate::apply::ApplyResult;
use crate::apply::accounts::existing;
use crate::{audit, query};

/// Records each kind of difference between `before` and the stored account.
pub(in crate::apply) fn record(
    db: &Connection,
    envelope: &Envelope,
    before: &Person,
) -> ApplyResult<()> {
    let after = existing(db, before.id)?;
    let mut actions = Vec::new();
    if query::schema_version::current(db)? >= ACCOUNT_AUDIT {
        if before.shown_email() != after.shown_email() {
            actions.push("person.address");
        }
        if before.disabled != after.disabled {
            actions.push(if after.disabled { "person.disable" } else { "person.enable" });
        }
    }
    if actions.is_empty() || before.role != after.role || before.display_name != after.display_name
    {
        actions.push("person.change");
    }

    for action in actions {
        audit::record(db, envelope, action, before.id)?;
    }
    Ok(())
}
