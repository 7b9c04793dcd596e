//! Applies edits of the code pad, and stores its drafts and a kit's starter code.

use greenroom_domain::budget::room::RoomBudget;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::pad::{self, Pad, PadCommand, PadDraft, PadEdit};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::{Connection, params};

use super::room_budgets::{self, Charge};
use crate::apply::{ApplyResult, RoomCache};
use crate::query;

/// All checks run before any write, because the command may have no savepoint.
pub(in crate::apply) fn apply(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &PadCommand,
) -> ApplyResult<CommandOutcome> {
    match step {
        PadCommand::Edit { interview, edit } => {
            let room = rooms.take(db, *interview)?;
            let room = room.ok_or_else(|| Refusal::not_found("interview"))?;
            let outcome = apply_edit(db, envelope, &room, edit);
            rooms.put(room);
            outcome
        }
        PadCommand::SetKitCode { kit, code } => {
            db.prepare_cached(
                "UPDATE kit SET code = ?2
                 WHERE id = ?1 AND version = (SELECT max(version) FROM kit WHERE id = ?1)",
            )?
            .execute([kit, &serde_json::to_string(code)?])?;
            Ok(CommandOutcome::Done)
        }
    }
}

/// Stores a draft. The handler has checked its offsets, which takes a replay of the edits.
pub(super) fn keep_draft(
    db: &Connection,
    envelope: &Envelope,
    draft: &PadDraft,
) -> ApplyResult<CommandOutcome> {
    let by = envelope.by.ok_or_else(|| Refusal::denied("only a person can do this"))?;
    let room = query::interviews::room::load(db, draft.interview)?;
    let room = room.ok_or_else(|| Refusal::not_found("interview"))?;
    draft.check(&room, by, envelope.at)?;
    let late = pad::is_over_for(&room, limit::PAD_DRAFT_GRACE_MS, envelope.at);
    add_author(db, draft.interview, by)?;
    let interview = draft.interview;
    let version = draft.base_version as i64;
    let others: i64 = db
        .prepare_cached(
            "SELECT count(*) FROM pad_draft
             WHERE interview = ?1 AND by = ?3 AND (base_version, late) != (?2, ?4)",
        )?
        .query_row(params![interview, version, by, late], |row| row.get(0))?;
    let most = limit::PAD_DRAFTS_MAX;
    if others as usize >= most {
        let detail = format!("a pad keeps {most} drafts per member; copy your code to the chat");
        return Err(Refusal::new(RefusalCode::RoomFull, detail).into());
    }
    let changes = serde_json::to_string(&draft.changes)?;
    db.prepare_cached("INSERT OR REPLACE INTO pad_draft VALUES (?1, ?2, ?3, ?4, ?5, ?6)")?
        .execute(params![interview, version, by, late, envelope.at.0, changes])?;
    Ok(CommandOutcome::Done)
}

fn apply_edit(
    db: &Connection,
    envelope: &Envelope,
    room: &Room,
    edit: &PadEdit,
) -> ApplyResult<CommandOutcome> {
    let interview = room.plan.id;
    let by = envelope.by.ok_or_else(|| Refusal::denied("only a person can do this"))?;
    let (before, history_bytes) = query::interviews::pad::with_history_size(db, interview)?;
    if edit.base_version < before.version && was_applied(db, interview, by, edit)? {
        return Ok(CommandOutcome::Replayed { first: Box::new(CommandOutcome::Done) });
    }
    pad::may_edit(room, Some(by))?;
    let after = before.edited(edit)?;
    let moves_on = after.question_id != before.question_id;
    let question = after.question_id.and_then(|id| room.question(id));
    if moves_on && question.is_none_or(|question| question.asked_seq.is_none()) {
        return Err(Refusal::not_found("question").into());
    }
    let changes = serde_json::to_string(&edit.changes)?;
    let charges = [
        Charge { of: RoomBudget::PadEdits, used: before.version, amount: 1 },
        Charge { of: RoomBudget::PadBytes, used: history_bytes, amount: changes.len() as u64 },
    ];
    if let Some(refusal) = room_budgets::charge(db, interview, Some(by), &charges)? {
        return Err(refusal.into());
    }
    let history_bytes = history_bytes + changes.len() as u64;
    add_author(db, interview, by)?;
    if moves_on && before.version > 0 {
        keep_solution(db, interview, &before)?;
    }
    let version = after.version as i64;
    db.prepare_cached("INSERT INTO pad_edit VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)")?.execute(
        params![
            interview,
            version,
            edit.id,
            by,
            envelope.at.0,
            changes,
            edit.language,
            edit.question_id
        ],
    )?;
    let question = after.question_id;
    db.prepare_cached(
        "INSERT INTO pad VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT DO UPDATE
         SET version = ?2, history_bytes = ?3, language = ?4, question_id = ?5, text = ?6",
    )?
    .execute(params![
        interview,
        version,
        history_bytes as i64,
        after.language,
        question,
        after.text
    ])?;
    Ok(CommandOutcome::Done)
}

/// Records that a pad has code which this person's erasure must mask.
fn add_author(db: &Connection, interview: InterviewId, by: PersonId) -> ApplyResult<()> {
    if query::schema_version::current(db)? >= PLAN_CHANGES {
        db.prepare_cached(
            "INSERT INTO pad_author (person, interview) VALUES (?1, ?2)
             ON CONFLICT DO UPDATE SET masked_edits = NULL WHERE masked_edits IS NOT NULL",
        )?
        .execute(params![by, interview])?;
    }
    Ok(())
}

/// Whether this is a resend. The edit's own row shows that, so it needs no idempotency record.
fn was_applied(
    db: &Connection,
    interview: InterviewId,
    by: PersonId,
    edit: &PadEdit,
) -> ApplyResult<bool> {
    let sql =
        "SELECT 1 FROM pad_edit WHERE interview = ?1 AND version = ?2 AND by = ?3 AND id = ?4";
    let version = edit.base_version as i64 + 1;
    let key = params![interview, version, by, edit.id];
    Ok(db.prepare_cached(sql)?.exists(key)?)
}

fn keep_solution(db: &Connection, interview: InterviewId, pad: &Pad) -> ApplyResult<()> {
    db.prepare_cached("INSERT OR REPLACE INTO pad_solution VALUES (?1, ?2, ?3, ?4, ?5)")?.execute(
        params![
            interview,
            pad.question_id.map(|id| id.to_string()).unwrap_or_default(),
            pad.version as i64,
            pad.language,
            pad.text
        ],
    )?;
    Ok(())
}
