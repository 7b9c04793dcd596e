//! Applies the commands on application pages and the applications that they receive.

mod candidates;
mod careers_page;
mod notification;
pub(super) mod uploads;
mod used_links;
mod withdrawal;

use greenroom_domain::command::{Command, CommandOutcome, CvCommand, Envelope};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::intake::{ApplicationPage, IntakeCommand};
use greenroom_domain::id::PositionId;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::search_index;
use crate::apply::accounts::address::ties;
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::{Fault, audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &IntakeCommand,
) -> ApplyResult<Applied> {
    let mut outcome = CommandOutcome::Done;
    match step {
        IntakeCommand::SetPage { position, page, base_revision } => {
            set_page(db, envelope, *position, page, *base_revision)?;
        }
        IntakeCommand::BeginUpload { file, email, bytes, page } => {
            if let Some(position) = page {
                uploads::charge(db, envelope.at, *position, *bytes)?;
            }
            uploads::begin(db, envelope.at, *file, email)?;
        }
        IntakeCommand::StorePart { file, number, content } => {
            uploads::store_part(db, *file, *number, content)?;
        }
        IntakeCommand::Apply {
            candidate,
            answers,
            link_issued_at,
            other_positions,
            retention_days,
            documents,
        } => {
            used_links::spend(db, envelope.at, candidate, *link_issued_at)?;
            candidates::apply(
                db,
                envelope,
                (candidate, documents),
                (answers, *other_positions),
                *link_issued_at,
            )?;
            super::application_retention::promise(db, envelope.at, candidate, *retention_days)?;
            uploads::end(db, candidate.file.id)?;
            documents.iter().try_for_each(|one| uploads::end(db, one.file.id))?;
        }
        IntakeCommand::Withdraw { position, person, note } => {
            // The savepoint rolls back the rows, but a cached room may reflect earlier steps.
            return withdrawal::apply(db, rooms, envelope, (*position, *person), note)
                .inspect_err(|_| rooms.clear());
        }
        IntakeCommand::Claim { person, account } => ties::claim(db, *person, *account)?,
        IntakeCommand::ImportCv { candidate } => {
            outcome = candidates::import(db, envelope, candidate)?;
            uploads::end(db, candidate.file.id)?;
        }
        IntakeCommand::SetListing { position, listing } => {
            careers_page::set_listing(db, *position, listing)?;
        }
        IntakeCommand::SetLogo { logo } => careers_page::set_logo(db, envelope, logo.as_ref())?,
        IntakeCommand::RenameOrganisation { name } => careers_page::rename(db, envelope, name)?,
        IntakeCommand::SetLegalDetails { details, may_replace, application_days } => {
            careers_page::set_legal_details(db, envelope, details, *may_replace)?;
            if let Some(days) = application_days {
                careers_page::set_first_period(db, envelope, *days)?;
            }
        }
        // `follow` does the work.
        IntakeCommand::ContinueIndexing {} => {}
    }
    Ok(Applied { outcome: Some(outcome), events: None })
}

/// Updates the search indexes and deletes abandoned uploads and expired links, after a command.
pub(in crate::apply) fn follow(db: &Connection, envelope: &Envelope) -> Result<(), Fault> {
    // These frequent commands change no application.
    let is_unrelated = matches!(
        envelope.command,
        Command::Room { .. } | Command::Pad(_) | Command::Cv(CvCommand::SetContext { .. })
    );
    if is_unrelated || !query::hiring::intake::known(db)? {
        return Ok(());
    }
    uploads::delete_abandoned(db, envelope.at)?;
    used_links::delete_expired(db, envelope.at)?;
    crate::name_search::delete_abandoned(db, envelope.at)?;
    crate::apply::accounts::person_index::refresh(db)?;
    search_index::refresh(db)
}

fn set_page(
    db: &Connection,
    envelope: &Envelope,
    position: PositionId,
    page: &ApplicationPage,
    base_revision: Option<u32>,
) -> ApplyResult<()> {
    let before = query::hiring::intake::page(db, position)?;
    if base_revision.is_some_and(|base| base != before.revision) {
        let detail = "the application page has changed since you loaded it; load it again";
        let key = ErrorKey::Stale;
        return Err(Refusal::conflict(detail).about("base_revision").with_key(key).into());
    }
    let is_closed =
        query::hiring::position::by_id(db, position)?.is_none_or(|p| p.closed_at.is_some());
    if page.enabled && is_closed {
        return Err(Refusal::conflict("this position is closed; reopen it first").into());
    }
    let published_at = page.enabled.then(|| before.published_at.unwrap_or(envelope.at).0);
    db.prepare_cached(
        "INSERT INTO application_page (position, revision, published_at, body)
         VALUES (?1, 1, ?2, ?3)
         ON CONFLICT DO UPDATE SET revision = revision + 1, published_at = ?2, body = ?3",
    )?
    .execute(params![position, published_at, serde_json::to_string(page)?])?;
    if page.enabled != before.page.enabled {
        let action = if page.enabled { "position.publish" } else { "position.unpublish" };
        audit::record(db, envelope, action, position)?;
    }
    Ok(())
}
