//! Applies room commands: `domain::room` decides, and this module writes the rows.

use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_domain::event::{Event, EventKind};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interview::{InterviewKind, MemberRole};
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::room::{self, Room, RoomCommand};
use greenroom_domain::room_rules::{self, events_of};
use greenroom_domain::schema_version::RECRUITING;
use rusqlite::{Connection, params};

use super::super::query;
use super::{Applied, room_history};
use super::{ApplyResult, RoomCache, application_history, content_checks, interviews, scorecards};
use crate::audit;

/// Applies a room command. All checks run before any write, because it may have no savepoint.
pub(super) fn room_command(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    interview: InterviewId,
    command: &RoomCommand,
) -> ApplyResult<Applied> {
    let room = rooms.take(db, interview)?.ok_or_else(|| Refusal::not_found("interview"))?;
    if let RoomCommand::AddMember { person, .. } = command
        && query::person::by_id(db, *person)?.is_none()
    {
        rooms.put(room);
        return Err(Refusal::not_found("person").into());
    }
    if let Some(refusal) = declined(db, &room, envelope, command)? {
        rooms.put(room);
        return Err(refusal.into());
    }
    let by = effective_actor(db, &room, envelope, command)?;
    let with_lead = super::departures::with_erased_lead(db, &room, by)?;
    let kinds = match events_of(with_lead.as_ref().unwrap_or(&room), by, command) {
        Ok(kinds) => kinds,
        Err(refusal) => {
            rooms.put(room);
            return Err(refusal.into());
        }
    };
    let full = query::quota_checks::of_panel(db, &room, command)?;
    let mut refusal = full.or(room_history::refusal(db, &room, by, command)?);
    if refusal.is_none() {
        refusal = room_history::charge(db, &room, envelope.by, command, kinds.len())?;
    }
    if let Some(refusal) = refusal {
        rooms.put(room);
        return Err(refusal.into());
    }
    match command {
        RoomCommand::AddMember { person, part: MemberRole::Interviewer } => {
            scorecards::joined(db, &room, *person, envelope.at)?;
        }
        RoomCommand::AddMember { person, .. } | RoomCommand::RemoveMember { person } => {
            scorecards::left(db, &room, *person, envelope.at)?;
        }
        _ => {}
    }
    if let Some((application, kind)) = application_history::of_member_change(db, &room, command)? {
        application_history::record(db, envelope, application, kind, "")?;
    }
    let (room, events) = write(db, room, envelope, command, kinds)?;
    write_side_effects(db, envelope, interview, command, events.first())?;
    super::alerts::follow_room(db, &room, &events)?;
    super::tasks::messages::follow(db, &room, &events)?;
    rooms.put(room);
    let outcome = outcome(command, events.first());
    Ok(Applied { outcome: Some(outcome), events: Some((interview, events)) })
}

/// The person whose permissions apply. Managers and admins can cancel a live interview and change
/// its members as its owner, who is an interviewer and may have left.
fn effective_actor(
    db: &Connection,
    room: &Room,
    envelope: &Envelope,
    command: &RoomCommand,
) -> ApplyResult<Option<PersonId>> {
    // A panel change has checked its caller, who may hand over the lead halfway through it.
    // A booking is authorised by its link.
    if matches!(envelope.command, Command::Schedule(_) | Command::Booking(_)) {
        return Ok(Some(room.plan.owner));
    }
    let shared = envelope.by.map(|by| room_rules::acting_as(room, by, command));
    if shared != envelope.by && query::schema_version::current(db)? >= RECRUITING {
        return Ok(shared);
    }
    let plans = matches!(
        command,
        RoomCommand::Cancel {}
            | RoomCommand::MarkHeld { .. }
            | RoomCommand::AddMember { .. }
            | RoomCommand::RemoveMember { .. }
    );
    let Some(by) = envelope.by.filter(|_| plans) else {
        return Ok(envelope.by);
    };
    if room.is_owner(by) || !query::scorecard::known(db)? {
        return Ok(envelope.by);
    }
    let acting = |account| query::position_access::acting_in(db, room.plan.id, account);
    let person = query::person::by_id(db, by)?.map(acting).transpose()?;
    let arranges =
        |person| may(&person, AccessRequest::Room(RoomPermission::Arrange, room)).is_ok();
    Ok(Some(if person.is_some_and(arranges) { room.plan.owner } else { by }))
}

/// Refuses to store the transcript or answers of a person who declined consent.
fn declined(
    db: &Connection,
    room: &Room,
    envelope: &Envelope,
    command: &RoomCommand,
) -> ApplyResult<Option<Refusal>> {
    let stores_speech = matches!(
        command,
        RoomCommand::Say { .. } | RoomCommand::Correct { .. } | RoomCommand::Answer { .. }
    );
    let Some(by) = envelope.by.filter(|_| stores_speech && room.plan.kind == InterviewKind::Live)
    else {
        return Ok(None);
    };
    let declined = query::privacy::declined(db, room.plan.id)?.contains(&by);
    Ok(declined.then(room_rules::declined))
}

/// Writes the events and updates the room's rows.
fn write(
    db: &Connection,
    mut room: Room,
    envelope: &Envelope,
    command: &RoomCommand,
    kinds: Vec<EventKind>,
) -> ApplyResult<(Room, Vec<Event>)> {
    let mut events = Vec::with_capacity(kinds.len());
    for (n, kind) in kinds.into_iter().enumerate() {
        // Follow-on events, such as the next question, have no actor.
        let by = if n == 0 { envelope.by } else { None };
        let at = match (command, &kind) {
            (RoomCommand::MarkHeld { from, .. }, EventKind::Started {}) => *from,
            (RoomCommand::MarkHeld { to, .. }, _) => *to,
            _ => envelope.at,
        };
        let event = Event { seq: room.last_seq + 1, at, by, what: kind };
        room::fold(&mut room, &event);
        write_event(db, room.plan.id, &event)?;
        write_change(db, &room, &event)?;
        events.push(event);
    }
    write_room(db, &room)?;
    Ok((room, events))
}

fn outcome(command: &RoomCommand, first: Option<&Event>) -> CommandOutcome {
    let (mut question, mut answer, mut note) = (None, None, None);
    match command {
        RoomCommand::Ask { question_id, .. } | RoomCommand::Next { question_id, .. } => {
            question = Some(*question_id);
        }
        RoomCommand::Answer { answer_id, .. } => answer = Some(*answer_id),
        RoomCommand::Note { note_id, .. } => note = Some(*note_id),
        _ => {}
    }
    let seq = first.map(|event| event.seq);
    CommandOutcome::Acted { seq, question_id: question, answer_id: answer, note_id: note }
}

pub(super) fn write_event(
    db: &Connection,
    interview: InterviewId,
    event: &Event,
) -> ApplyResult<()> {
    let (kind, data) = query::event::columns(&event.what)?;
    db.prepare_cached(
        "INSERT INTO event (interview, seq, at, by, kind, data) VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    )?
    .execute(params![
        interview.to_string(),
        event.seq as i64,
        event.at.0,
        event.by.map(|person| person.to_string()),
        kind,
        data
    ])?;
    Ok(())
}

fn write_change(db: &Connection, room: &Room, event: &Event) -> ApplyResult<()> {
    let interview = room.plan.id.to_string();
    match &event.what {
        EventKind::Asked { question_id, .. } => {
            let updated = db
                .prepare_cached("UPDATE question SET asked_seq = ?2 WHERE id = ?1")?
                .execute(params![question_id.to_string(), event.seq as i64])?;
            if updated == 0 {
                let position = room.questions.len() - 1;
                interviews::insert_question(db, &interview, position, &room.questions[position])?;
            }
        }
        EventKind::Skipped { question_id } => {
            db.prepare_cached("UPDATE question SET skipped_seq = ?2 WHERE id = ?1")?
                .execute(params![question_id.to_string(), event.seq as i64])?;
        }
        EventKind::Answered { answer_id, question_id, .. } => {
            db.prepare_cached("UPDATE question SET answer_id = ?2 WHERE id = ?1")?
                .execute(params![question_id.to_string(), answer_id.to_string()])?;
        }
        EventKind::MemberAdded { person_id, part } => {
            db.prepare_cached(
                "INSERT OR REPLACE INTO member (interview, person, part) VALUES (?1, ?2, ?3)",
            )?
            .execute(params![interview, person_id.to_string(), part.as_str()])?;
        }
        EventKind::MemberRemoved { person_id } => {
            db.prepare_cached("DELETE FROM member WHERE interview = ?1 AND person = ?2")?
                .execute(params![interview, person_id.to_string()])?;
        }
        EventKind::Reset {} => {
            let sql =
                "UPDATE question SET asked_seq = NULL, skipped_seq = NULL WHERE interview = ?1";
            db.prepare_cached(sql)?.execute([interview])?;
        }
        EventKind::Started {}
        | EventKind::Chat { .. }
        | EventKind::CodeRan(_)
        | EventKind::Said { .. }
        | EventKind::Corrected { .. }
        | EventKind::ImportRemoved { .. }
        | EventKind::AnswerDeleted { .. }
        | EventKind::Finished {}
        | EventKind::Cancelled {}
        | EventKind::ReportReady {} => {}
    }
    Ok(())
}

pub(super) fn write_room(db: &Connection, room: &Room) -> ApplyResult<()> {
    db.prepare_cached(
        "UPDATE interview SET state = ?2, started_at = ?3, finished_at = ?4, last_seq = ?5
         WHERE id = ?1",
    )?
    .execute(params![
        room.plan.id.to_string(),
        room.state.as_str(),
        room.started_at.map(|at| at.0),
        room.finished_at.map(|at| at.0),
        room.last_seq as i64
    ])?;
    Ok(())
}

/// Writes what a command stores besides events: the answer and analysis, the note or the report.
fn write_side_effects(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    command: &RoomCommand,
    first: Option<&Event>,
) -> ApplyResult<()> {
    let (interview_id, by) = (interview.to_string(), envelope.by.map(|person| person.to_string()));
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
                note_id.to_string(),
                interview_id,
                by,
                envelope.at.0,
                text,
                question_id.map(|id| id.to_string())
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
        answer_id.to_string(),
        interview.to_string(),
        question_id.to_string(),
        envelope.by.map(|person| person.to_string()),
        first.map(|event| event.seq as i64),
        envelope.at.0,
        text,
        words,
        duration_s.map(|seconds| seconds.0),
        analysis
    ])?;
    super::saved_questions::renew(db, envelope, *question_id)
}

#[cfg(test)]
mod tests {
    use greenroom_domain::command::{AccountCommand, ClusterCommand, InterviewCommand, NewPerson};
    use greenroom_domain::event::AudioSpan;
    use greenroom_domain::interview::{InterviewPlan, Member};
    use greenroom_domain::person::Role;
    use greenroom_domain::text_validation::Email;
    use greenroom_domain::time::Time;

    use super::*;
    use crate::state::{StateDb, StateEntry, StatePayload};

    fn id<T: std::str::FromStr>(n: u8) -> T
    where
        T::Err: std::fmt::Debug,
    {
        format!("019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a{n:02x}").parse().unwrap()
    }

    /// A started live interview with one member.
    fn opening() -> [Command; 3] {
        let (person, interview): (PersonId, InterviewId) = (id(1), id(2));
        let add = AccountCommand::Create {
            person: Box::new(NewPerson {
                id: person,
                email: Email::new("email", "a@b.org").unwrap(),
                display_name: "A".to_owned(),
                role: Role::Interviewer,
                password_hash: Some("hash".to_owned()),
                invite_expires_at: None,
            }),
        }
        .into();
        let plan = InterviewPlan {
            id: interview,
            owner: person,
            kind: InterviewKind::Live,
            title: "Round".to_owned(),
            role: None,
            mode: None,
            kit_id: None,
            auto_ask: false,
            created_at: Time(1),
            scheduled_at: None,
        };
        let members = vec![Member { person, part: MemberRole::Interviewer }];
        let create = InterviewCommand::Create {
            plan: Box::new(plan),
            members,
            questions: Vec::new(),
            kit: None,
        }
        .into();
        [add, create, room_command(RoomCommand::Start {})]
    }

    fn room_command(command: RoomCommand) -> Command {
        Command::Room { interview: id(2), act: Box::new(command) }
    }

    fn say(spoken: Option<AudioSpan>) -> Command {
        room_command(RoomCommand::Say {
            text: "S".to_owned(),
            question_id: None,
            words: None,
            spoken,
        })
    }

    /// Applies one batch. Returns each command's first `seq`, or 99 for a refusal.
    fn apply(state: &StateDb, commands: impl IntoIterator<Item = Command>) -> Vec<Option<u64>> {
        let by = |command| Envelope { by: Some(id(1)), ..Envelope::own(Time(1), command) };
        let envelopes: Vec<Envelope> = commands.into_iter().map(by).collect();
        let entry =
            |envelope| StateEntry { log_id: vec![1], what: StatePayload::Command(envelope) };
        let batch: Vec<_> = envelopes.iter().map(entry).collect();
        let done = state.apply_entries(&batch).unwrap().into_iter().filter_map(|done| done.outcome);
        done.map(|outcome| match outcome {
            CommandOutcome::Acted { seq, .. } => seq,
            CommandOutcome::Refused { .. } => Some(99),
            _ => None,
        })
        .collect()
    }

    /// Only the schema detects a duplicate note id.
    #[test]
    fn failed_room_command_is_rolled_back_and_the_rest_of_the_batch_applies() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        let note = || {
            room_command(RoomCommand::Note {
                note_id: id(3),
                text: "N".to_owned(),
                question_id: None,
            })
        };
        let commands = [note(), say(None), note(), say(None)];
        let seqs = apply(&state, opening().into_iter().chain(commands));
        assert_eq!(seqs[2..], [Some(1), None, Some(2), Some(99), Some(3)]);
        let events: i64 = state
            .read(|db| Ok(db.query_row("SELECT count(*) FROM event", [], |row| row.get(0))?))
            .unwrap();
        assert_eq!(events, 3);
    }

    #[test]
    fn overlapping_audio_is_transcribed_once() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        let say_with_audio = |listen: &str, from_ms, to_ms| {
            say(Some(AudioSpan { listen: listen.to_owned(), from_ms, to_ms, at: Time(1) }))
        };
        let early = apply(&state, opening().into_iter().chain([say_with_audio("a", 0, 900)]));
        assert_eq!(early[3], Some(99), "an older release would lose where it was heard");
        let raise = ClusterCommand::Upgrade { to: crate::schema::NEWEST }.into();
        let raise = Envelope::own(Time(1), raise);
        state
            .apply_entries(&[StateEntry { log_id: vec![1], what: StatePayload::Command(&raise) }])
            .unwrap();
        let commands = [
            say_with_audio("a", 0, 900),
            say_with_audio("a", 899, 2_000),
            say_with_audio("b", 0, 900),
            say_with_audio("a", 900, 2_000),
            say_with_audio("a", 0, 900),
        ];
        assert_eq!(apply(&state, commands), [Some(2), Some(99), Some(3), Some(4), Some(99)]);
    }
}
