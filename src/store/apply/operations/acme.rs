//! Stores the state of the ACME certificate.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::operations::acme::{AcmeCommand, AcmeState};
use rusqlite::Connection;

use crate::apply::ApplyResult;
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    command: &AcmeCommand,
) -> ApplyResult<CommandOutcome> {
    let mut state = query::operations::acme::state(db)?.unwrap_or_default();
    state.apply(command, envelope.at);
    store(db, &state)?;
    if let AcmeCommand::StoreCertificate { certificate, .. } = command {
        audit::record(db, envelope, "cluster.certificate", &certificate.domain)?;
    }
    Ok(CommandOutcome::Done)
}

/// Makes the leader order with new keys, because the old ones are in a backup.
pub(super) fn after_restore(db: &Connection) -> ApplyResult<()> {
    match query::operations::acme::state(db)? {
        Some(state) if state != AcmeState::default() => store(db, &state.restored()),
        _ => Ok(()),
    }
}

fn store(db: &Connection, state: &AcmeState) -> ApplyResult<()> {
    let body = serde_json::to_string(state)?;
    db.execute("INSERT OR REPLACE INTO acme_certificate VALUES (1, ?1)", [body])?;
    Ok(())
}
