//! Writes what a room command stores besides events: an answer, a note, a report or an audit entry.

use greenroom_domain::command::Envelope;
use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::event::Event;
use greenroom_domain::interviews::room::RoomCommand;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::apply::hiring::application_history;
use crate::apply::interviews::content_checks;
use crate::apply::practice::saved_questions;
use crate::audit;

pub(super) fn write(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    command: &RoomCommand,
    first: Option<&Event>,
) -> ApplyResult<()> {
    let (interview_id, by) = (interview.to_string(), envelope.by);
    match command {
        RoomCommand::Answer { answer_id, analysis, .. } => {
            write_answer(db, envelope, interview, command, first)?;
            content_checks::enqueue(db, (interview, *answer_id), analysis.as_deref(), envelope.at)?;
        }
        RoomCommand::Note { note_id, text, question_id } => {
            db.prepare_cached(
                "INSERT INTO note (id, interview, by, at, text, question_id)
                 VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
            )?
            .execute(params![
                note_id,
                interview_id,
                by,
                envelope.at.0,
                text,
                question_id
            ])?;
        }
        RoomCommand::ReportReady { report, score } => {
            db.prepare_cached(
                "INSERT INTO report (interview, at, score, body) VALUES (?1, ?2, ?3, ?4)",
            )?
            .execute(params![
                interview_id,
                envelope.at.0,
                score.map(|s| s.0),
                report
            ])?;
        }
        RoomCommand::AddMember { person, .. } | RoomCommand::RemoveMember { person } => {
            application_history::mark_unassigned(db, envelope, interview, *person)?;
            audit::record(db, envelope, "interview.members", &interview_id)?;
        }
        RoomCommand::Lapse { .. } => {
            audit::record(db, envelope, "interview.lapsed", &interview_id)?
        }
        RoomCommand::Start {}
        | RoomCommand::UndoStart {}
        | RoomCommand::MarkHeld { .. }
        | RoomCommand::Chat { .. }
        | RoomCommand::RecordRun { .. }
        | RoomCommand::Finish {}
        | RoomCommand::Cancel {}
        | RoomCommand::Ask { .. }
        | RoomCommand::Next { .. }
        | RoomCommand::Skip { .. }
        | RoomCommand::Say { .. }
        | RoomCommand::Correct { .. } => {}
    }
    Ok(())
}

fn write_answer(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    command: &RoomCommand,
    first: Option<&Event>,
) -> ApplyResult<()> {
    let RoomCommand::Answer { answer_id, question_id, text, words, duration_s, analysis } = command
    else {
        return Ok(());
    };
    let words = words.as_ref().map(serde_json::to_string).transpose()?;
    let analysis = analysis.as_ref().map(serde_json::to_string).transpose()?;
    db.prepare_cached(
        "INSERT INTO answer (id, interview, question_id, person, seq, at, text, words,
         duration_ms, analysis) VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)",
    )?
    .execute(params![
        answer_id,
        interview,
        question_id,
        envelope.by,
        first.map(|event| event.seq as i64),
        envelope.at.0,
        text,
        words,
        duration_s.map(|seconds| seconds.0),
        analysis
    ])?;
    saved_questions::renew(db, envelope, *question_id)
}
