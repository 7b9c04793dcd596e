//! Stores what the careers page shows: listings, and the organisation's name and logo.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use greenroom_domain::command::Envelope;
use greenroom_domain::id::PositionId;
use greenroom_domain::intake::{JobListing, Logo};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::{audit, query};

pub(super) fn set_listing(
    db: &Connection,
    position: PositionId,
    listing: &JobListing,
) -> ApplyResult<()> {
    query::intake::title(db, position)?.ok_or_else(|| Refusal::not_found("position"))?;
    db.prepare_cached("INSERT OR REPLACE INTO job_listing (position, body) VALUES (?1, ?2)")?
        .execute(params![position, serde_json::to_string(listing)?])?;
    Ok(())
}

pub(super) fn set_logo(
    db: &Connection,
    envelope: &Envelope,
    logo: Option<&Logo>,
) -> ApplyResult<()> {
    db.execute("DELETE FROM organisation_logo", [])?;
    if let Some(Logo { media_type, content }) = logo {
        let content =
            STANDARD.decode(content).map_err(|_| Refusal::field("file", "is not base64"))?;
        db.execute(
            "INSERT INTO organisation_logo (one, media_type, at, content) VALUES (1, ?1, ?2, ?3)",
            params![media_type, envelope.at.0, content],
        )?;
    }
    Ok(audit::record(db, envelope, "organisation.logo", "")?)
}

pub(super) fn rename(db: &Connection, envelope: &Envelope, name: &str) -> ApplyResult<()> {
    db.execute("UPDATE cluster SET organisation = ?1", [name])?;
    Ok(audit::record(db, envelope, "organisation.rename", "")?)
}
