//! Adds quotes to a draft scorecard, and removes them.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::hiring::quote::{QUOTES_PER_CARD_MAX, Quote, QuoteCommand};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::scorecards;
use crate::apply::ApplyResult;
use crate::query;

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &QuoteCommand,
) -> ApplyResult<CommandOutcome> {
    let (QuoteCommand::Add { interview, .. } | QuoteCommand::Remove { interview, .. }) = *step;
    let author = scorecards::touch_draft(db, envelope, interview)?;
    match step {
        QuoteCommand::Add { quote, .. } => add(db, interview, author, quote)?,
        QuoteCommand::Remove { quote, .. } => {
            db.prepare_cached(
                "DELETE FROM scorecard_quote WHERE interview = ?1 AND person = ?2 AND id = ?3",
            )?
            .execute(params![interview, author, quote])?;
        }
    }
    Ok(CommandOutcome::Done)
}

fn add(
    db: &Connection,
    interview: InterviewId,
    author: PersonId,
    quote: &Quote,
) -> ApplyResult<()> {
    let stored = query::hiring::quote::of(db, interview, author)?;
    let is_repeated = |other: &Quote| {
        other.id == quote.id || (other.competency == quote.competency && other.parts == quote.parts)
    };
    if stored.iter().any(is_repeated) {
        return Ok(());
    }
    if stored.len() >= QUOTES_PER_CARD_MAX {
        let detail =
            format!("a scorecard has at most {QUOTES_PER_CARD_MAX} quotes; remove one first");
        return Err(Refusal::conflict(detail).into());
    }
    db.prepare_cached(
        "INSERT INTO scorecard_quote (interview, person, id, competency, at, parts)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    )?
    .execute(params![
        interview,
        author,
        quote.id,
        quote.competency,
        quote.at.0,
        serde_json::to_string(&quote.parts)?
    ])?;
    Ok(())
}
