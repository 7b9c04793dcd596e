//! Loads a room from its rows.

use std::collections::BTreeMap;

use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::interviews::interview::{InterviewKind, InterviewPlan, MemberRole, Question};
use greenroom_domain::interviews::room::{self, Room};
use rusqlite::{Connection, OptionalExtension, Row};

use super::event;
use crate::query::{Fault, optional_time, time, word};

/// The room with this id, as after its last event.
pub fn load(db: &Connection, interview: InterviewId) -> Result<Option<Room>, Fault> {
    let found = db
        .prepare_cached(
            "SELECT *, EXISTS (SELECT 1 FROM report WHERE interview = interview.id) AS reported
             FROM interview WHERE id = ?1",
        )?
        .query_row([interview], room)
        .optional()?;
    let Some(mut room) = found else {
        return Ok(None);
    };
    room.members = db
        .prepare_cached("SELECT person, part FROM member WHERE interview = ?1")?
        .query_map([interview], |row| Ok((row.get("person")?, word::<MemberRole>(row, "part")?)))?
        .collect::<Result<BTreeMap<_, _>, _>>()?;
    let mut statement = db.prepare_cached(
        // `SELECT *`, because `skipped_seq` needs schema version 4 and `asks` version 14.
        "SELECT * FROM question
         WHERE interview = ?1 ORDER BY position",
    )?;
    for row in statement
        .query_map([interview], |row| Ok((question(row)?, row.get::<_, String>("focus")?)))?
    {
        let (mut question, focus) = row?;
        question.focus = serde_json::from_str(&focus)?;
        room.questions.push(question);
    }
    Ok(Some(room))
}

/// The room as it was after the command whose first event is `seq`, or at creation for 0.
pub fn after_act(db: &Connection, interview: InterviewId, seq: u64) -> Result<Option<Room>, Fault> {
    let Some(now) = load(db, interview)? else { return Ok(None) };
    let events = event::up_to(db, interview, seq)?;
    let last = events.last().map_or(0, |event| event.seq);
    if last == now.last_seq {
        return Ok(Some(now));
    }
    let Room { plan, questions, .. } = now;
    // A room starts with only its owner; every other member was added by an event.
    let part = if plan.kind == InterviewKind::Practice {
        MemberRole::Candidate
    } else {
        MemberRole::Interviewer
    };
    let mut members = BTreeMap::from([(plan.owner, part)]);
    members.extend(crate::query::hiring::appointment::founders(db, interview)?);
    let questions = questions
        .into_iter()
        .filter(|question| {
            was_planned(question, &plan) || question.asked_seq.is_some_and(|asked| asked <= last)
        })
        .map(|question| Question {
            asked_seq: None,
            answer_id: None,
            skipped_seq: None,
            ..question
        })
        .collect();
    let mut room = Room::new(plan, members, questions);
    for event in &events {
        room::fold(&mut room, event);
    }
    Ok(Some(room))
}

/// Whether a question existed from the start. Ids sort by creation time, and those of planned
/// questions are generated just before the interview's. A follow-up's id is not UUIDv7.
pub fn was_planned(question: &Question, plan: &InterviewPlan) -> bool {
    question.id.0.get_version_num() == 7 && question.id.0 < plan.id.0
}

fn room(row: &Row<'_>) -> Result<Room, rusqlite::Error> {
    let plan = InterviewPlan {
        id: row.get("id")?,
        owner: row.get("owner")?,
        kind: word(row, "kind")?,
        title: row.get("title")?,
        role: row.get("role")?,
        mode: row.get("mode")?,
        kit_id: row.get("kit_id")?,
        auto_ask: row.get("auto_ask")?,
        created_at: time(row, "created_at")?,
        scheduled_at: optional_time(row, "scheduled_at")?,
    };
    let mut room = Room::new(plan, BTreeMap::new(), Vec::new());
    room.state = word(row, "state")?;
    room.last_seq = row.get::<_, i64>("last_seq")? as u64;
    room.started_at = optional_time(row, "started_at")?;
    room.finished_at = optional_time(row, "finished_at")?;
    room.report_ready = row.get("reported")?;
    Ok(room)
}

fn question(row: &Row<'_>) -> Result<Question, rusqlite::Error> {
    Ok(Question {
        id: row.get("id")?,
        text: row.get("text")?,
        competency: row.get("competency")?,
        focus: Vec::new(),
        asked_seq: row.get::<_, Option<i64>>("asked_seq")?.map(|seq| seq as u64),
        answer_id: row.get("answer_id")?,
        skipped_seq: match row.get::<_, Option<i64>>("skipped_seq") {
            Err(rusqlite::Error::InvalidColumnName(_)) => None,
            seq => seq?.map(|seq| seq as u64),
        },
        asks: asks(row)?,
    })
}

/// The question type in a row with all of a question's columns.
pub(super) fn asks(row: &Row<'_>) -> Result<Option<QuestionType>, rusqlite::Error> {
    match row.get::<_, Option<String>>("asks") {
        Err(rusqlite::Error::InvalidColumnName(_)) | Ok(None) => Ok(None),
        _ => word(row, "asks").map(Some),
    }
}
