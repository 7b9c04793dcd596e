//! Stores and activates the organisation's calibrations.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::{audit, query};

pub(in crate::apply) fn put(
    db: &Connection,
    envelope: &Envelope,
    version: &str,
    sha256: &str,
    toml: &str,
    golden: &str,
) -> ApplyResult<CommandOutcome> {
    if query::interviews::calibration::find(db, version)?.is_some() {
        let detail = format!(
            "calibration {version} already exists and cannot be changed; use a new \
                 version name"
        );
        return Err(Refusal::conflict(detail).into());
    }
    if query::interviews::calibration::count(db)? >= limit::CALIBRATIONS_MAX {
        let detail =
            format!("the limit of {} calibrations has been reached", limit::CALIBRATIONS_MAX);
        return Err(Refusal::conflict(detail).into());
    }
    db.prepare_cached(
        "INSERT INTO calibration (version, sha256, toml, golden, by, at)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    )?
    .execute(params![version, sha256, toml, golden, envelope.by, envelope.at.0])?;
    audit::record(db, envelope, "calibration.add", version)?;
    Ok(CommandOutcome::Done)
}

/// The proposer has already checked that a version that is not stored is built in.
pub(in crate::apply) fn activate(
    db: &Connection,
    envelope: &Envelope,
    version: &str,
) -> ApplyResult<CommandOutcome> {
    let before = query::interviews::calibration::in_force(db)?;
    if before.is_some_and(|before| before == version) {
        return Ok(CommandOutcome::Done);
    }
    db.prepare_cached("INSERT INTO calibration_in_force (version, by, at) VALUES (?1, ?2, ?3)")?
        .execute(params![version, envelope.by, envelope.at.0])?;
    audit::record(db, envelope, "calibration.activate", version)?;
    Ok(CommandOutcome::Done)
}
