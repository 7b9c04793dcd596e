//! Validates a room command and returns its events. Permissions are checked first, then state.

use super::room::{Room, RoomCommand};
use crate::budget::Exhausted;
use crate::budget::room::RoomBudget;
use crate::id::{AnswerId, PersonId, QuestionId};
use crate::interviews::analysis::Analysis;
use crate::interviews::event::EventKind;
use crate::interviews::interview::{
    InterviewKind, InterviewState, MemberRole, Question, QuestionReason, QuestionState,
};
use crate::limit;
use crate::permission::{AccessRequest, RoomPermission, may};
use crate::refusal::{Refusal, RefusalCode};

/// The refusal for a person who declined consent and tries to add to the transcript.
pub fn declined() -> Refusal {
    Refusal::denied(
        "you declined to have your answers stored, so only the interviewers' notes, chat messages \
         and code are kept; give your consent first if you have changed your mind",
    )
}

/// [`events_of`], for a room that has no reserve of events.
pub fn decide(
    room: &Room,
    by: Option<PersonId>,
    room_command: &RoomCommand,
) -> Result<Vec<EventKind>, Refusal> {
    let events = events_of(room, by, room_command)?;
    let fits = RoomBudget::Events.budget().has_spare(room.last_seq, events.len() as u64);
    if fits || is_free(room_command) {
        return Ok(events);
    }
    Err(RoomBudget::Events.refusal(Exhausted::Total))
}

/// The events that a command produces, or its refusal. `by` is `None` for the server itself. The
/// store checks that they fit into the caller's share.
///
/// A note produces no event.
pub fn events_of(
    room: &Room,
    by: Option<PersonId>,
    room_command: &RoomCommand,
) -> Result<Vec<EventKind>, Refusal> {
    check_permission(room, by, room_command)?;
    check_state(room, room_command)?;
    let events = match room_command {
        RoomCommand::Start {} => started(room),
        RoomCommand::Finish {} => vec![EventKind::Finished {}],
        RoomCommand::Cancel {} => vec![EventKind::Cancelled {}],
        RoomCommand::Ask { question_id, text } => {
            let (question_id, text) = (*question_id, text.clone());
            vec![EventKind::Asked { question_id, text, auto: false, because: None }]
        }
        RoomCommand::Next { question_id, text, because } => {
            let planned = room.question(*question_id).map(|question| &question.text);
            vec![EventKind::Asked {
                question_id: *question_id,
                text: planned.unwrap_or(text).clone(),
                auto: false,
                because: Some(because.clone()),
            }]
        }
        RoomCommand::Skip { question_id } => {
            let mut events = vec![EventKind::Skipped { question_id: *question_id }];
            events.extend(next_question(room));
            events
        }
        RoomCommand::Say { question_id, text, words, spoken } => {
            let (text, words, spoken) = (text.clone(), words.clone(), spoken.clone());
            vec![EventKind::Said {
                question_id: *question_id,
                text,
                words,
                spoken,
                attribution: None,
            }]
        }
        RoomCommand::Correct { seq, text } => {
            vec![EventKind::Corrected { of: *seq, text: text.clone() }]
        }
        RoomCommand::Answer { answer_id, question_id, text, analysis, .. } => {
            answered(room, *answer_id, *question_id, text, analysis.as_deref())
        }
        RoomCommand::Note { .. } => Vec::new(),
        RoomCommand::AddMember { person, part } => {
            vec![EventKind::MemberAdded { person_id: *person, part: *part }]
        }
        RoomCommand::RemoveMember { person } => {
            vec![EventKind::MemberRemoved { person_id: *person }]
        }
        RoomCommand::Lapse { .. } => vec![match room.state {
            InterviewState::Live => EventKind::Finished {},
            _ => EventKind::Cancelled {},
        }],
        RoomCommand::ReportReady { .. } => vec![EventKind::ReportReady {}],
        RoomCommand::UndoStart {} => vec![EventKind::Reset {}],
        // Each scorecard may mark it, and the second must not fail.
        RoomCommand::MarkHeld { .. } if room.state == InterviewState::Finished => Vec::new(),
        RoomCommand::MarkHeld { .. } => vec![EventKind::Started {}, EventKind::Finished {}],
        RoomCommand::Chat { text } => vec![EventKind::Chat { text: text.clone() }],
        RoomCommand::RecordRun { run } => vec![EventKind::CodeRan(run.clone())],
    };
    Ok(events)
}

/// The person whose rights apply to a command: every interviewer may start and finish a live
/// interview as its owner could. This is not part of [`decide`], because the state machine allows
/// it only from schema version 16, so that old logs and older nodes reach the same state.
pub fn acting_as(room: &Room, by: PersonId, room_command: &RoomCommand) -> PersonId {
    use RoomCommand::{Finish, MarkHeld, Start, UndoStart};
    let is_shared = matches!(room_command, Start {} | Finish {} | UndoStart {} | MarkHeld { .. });
    let on_panel = room.part(by) == Some(MemberRole::Interviewer);
    if is_shared && on_panel && room.part(room.plan.owner).is_some() { room.plan.owner } else { by }
}

/// Commands that end a room or remove a member are accepted even when it is full. Only a few can
/// follow, and without them the room would stay open forever.
pub fn is_free(room_command: &RoomCommand) -> bool {
    matches!(
        room_command,
        RoomCommand::Finish {}
            | RoomCommand::MarkHeld { .. }
            | RoomCommand::Cancel {}
            | RoomCommand::Lapse { .. }
            | RoomCommand::RemoveMember { .. }
            | RoomCommand::ReportReady { .. }
    )
}

/// Checks the caller's permission, regardless of state.
fn check_permission(
    room: &Room,
    by: Option<PersonId>,
    room_command: &RoomCommand,
) -> Result<(), Refusal> {
    let action = match room_command {
        RoomCommand::Start {} | RoomCommand::Finish {} | RoomCommand::Cancel {} => {
            RoomPermission::Lead
        }
        RoomCommand::AddMember { .. } | RoomCommand::RemoveMember { .. } => RoomPermission::Staff,
        RoomCommand::UndoStart {} | RoomCommand::MarkHeld { .. } => RoomPermission::Lead,
        RoomCommand::Chat { .. } | RoomCommand::RecordRun { .. } => RoomPermission::Say,
        RoomCommand::Next { .. } => RoomPermission::Next,
        RoomCommand::Ask { .. } | RoomCommand::Skip { .. } => RoomPermission::Ask,
        RoomCommand::Say { .. } | RoomCommand::Correct { .. } => RoomPermission::Say,
        RoomCommand::Answer { .. } => RoomPermission::Answer,
        RoomCommand::Note { .. } => RoomPermission::Note,
        RoomCommand::Lapse { .. } | RoomCommand::ReportReady { .. } => {
            return match by {
                None => Ok(()),
                Some(_) => Err(Refusal::denied("only the server can do this")),
            };
        }
    };
    if by.is_none() {
        return Err(Refusal::denied("only a person can do this"));
    }
    may(by, AccessRequest::Room(action, room))?;
    if room.plan.kind == InterviewKind::Practice
        && matches!(room_command, RoomCommand::AddMember { .. })
    {
        return Err(Refusal::conflict(
            "a practice belongs to one person; share its report by a link instead",
        ));
    }
    Ok(())
}

/// Checks the room's state, regardless of caller.
fn check_state(room: &Room, room_command: &RoomCommand) -> Result<(), Refusal> {
    match room_command {
        RoomCommand::Start {} => match room.state {
            InterviewState::Scheduled | InterviewState::Lobby => Ok(()),
            state => Err(illegal("start", state)),
        },
        RoomCommand::Finish {} => match room.state {
            InterviewState::Live => Ok(()),
            state => Err(illegal("finish", state)),
        },
        RoomCommand::Cancel {} if room.state.is_over() => Err(illegal("cancel", room.state)),
        RoomCommand::Cancel {} => Ok(()),
        RoomCommand::Ask { question_id, .. } => may_be_asked(room, *question_id),
        RoomCommand::Next { question_id, because, .. } => {
            may_come_next(room, *question_id, because)
        }
        RoomCommand::Say { question_id, .. } => {
            live(room, "say anything")?;
            question_id.map_or(Ok(()), |id| asked(room, id).map(|_| ()))
        }
        // The store checks that the passage is the caller's own.
        RoomCommand::Correct { .. } => live(room, "correct anything"),
        RoomCommand::Answer { question_id, .. } => {
            live(room, "answer")?;
            open(asked(room, *question_id)?)
        }
        RoomCommand::Skip { question_id } => {
            live(room, "skip a question")?;
            open(asked(room, *question_id)?)
        }
        RoomCommand::Lapse { .. } if room.state.is_over() => Err(illegal("lapse", room.state)),
        RoomCommand::Lapse { seen } if *seen != room.last_seq => {
            Err(Refusal::conflict("this interview has had new activity in the meantime"))
        }
        RoomCommand::Lapse { .. } => Ok(()),
        RoomCommand::Note { question_id, .. } => question_id.map_or(Ok(()), |id| known(room, id)),
        RoomCommand::AddMember { person, part } => may_be_added(room, *person, *part),
        RoomCommand::RemoveMember { person } => may_be_removed(room, *person),
        RoomCommand::ReportReady { .. } => match (room.state, room.report_ready) {
            (InterviewState::Finished, false) => Ok(()),
            (InterviewState::Finished, true) => Err(Refusal::conflict("the report already exists")),
            (state, _) => Err(Refusal::conflict(format!(
                "cannot report on an interview that is {}",
                state.as_str()
            ))),
        },
        RoomCommand::UndoStart {} | RoomCommand::MarkHeld { .. }
            if room.plan.kind == InterviewKind::Practice =>
        {
            Err(Refusal::conflict("this is for live interviews; finish or cancel the practice"))
        }
        // The store checks that the candidate has not spoken.
        RoomCommand::UndoStart {} if room.state == InterviewState::Live => Ok(()),
        RoomCommand::UndoStart {} => Err(illegal("undo the start of", room.state)),
        RoomCommand::MarkHeld { .. } => match room.state {
            InterviewState::Live | InterviewState::Cancelled => {
                Err(illegal("mark as held", room.state))
            }
            _ => Ok(()),
        },
        RoomCommand::Chat { .. } | RoomCommand::RecordRun { .. } if room.state.is_over() => {
            Err(closed("write in", room.state))
        }
        RoomCommand::Chat { .. } => Ok(()),
        RoomCommand::RecordRun { run } => run.question_id.map_or(Ok(()), |id| known(room, id)),
    }
}

fn known(room: &Room, question: QuestionId) -> Result<(), Refusal> {
    room.question(question).map(|_| ()).ok_or_else(|| Refusal::not_found("question"))
}

fn may_be_asked(room: &Room, question: QuestionId) -> Result<(), Refusal> {
    live(room, "ask a question")?;
    // Nodes below the hiring schema version never receive a planned question's id here.
    let planned =
        |other: &Question| other.asked_seq.is_none() && room.plan.kind == InterviewKind::Live;
    if room.question(question).is_some_and(planned) {
        return Ok(());
    }
    if room.questions.len() >= limit::QUESTIONS_PER_INTERVIEW_MAX {
        let max = limit::QUESTIONS_PER_INTERVIEW_MAX;
        return Err(Refusal::new(
            RefusalCode::RoomFull,
            format!("an interview has at most {max} questions"),
        ));
    }
    match room.question(question) {
        Some(_) => Err(Refusal::conflict("a question with this id was asked already")),
        None => Ok(()),
    }
}

/// A follow-up may be asked while a question is open; any other question must wait.
fn may_come_next(
    room: &Room,
    question: QuestionId,
    because: &QuestionReason,
) -> Result<(), Refusal> {
    match room.question(question) {
        Some(planned) if planned.asked_seq.is_none() => live(room, "ask a question")?,
        _ => may_be_asked(room, question)?,
    }
    let Some(about) = because.about else {
        let waits = |question: &&Question| matches!(question.turn(false), QuestionState::Asked);
        return match room.questions.iter().find(waits) {
            Some(_) => Err(Refusal::conflict("a question is open; answer or skip it first")),
            None => Ok(()),
        };
    };
    match room.question(about) {
        Some(question) if question.answer_id.is_some() => Ok(()),
        Some(_) => Err(Refusal::conflict("only an answer can be followed up")),
        None => Err(Refusal::not_found("question")),
    }
}

fn may_be_added(room: &Room, person: PersonId, part: MemberRole) -> Result<(), Refusal> {
    if room.state.is_over() {
        return Err(closed("add a member to", room.state));
    }
    if room.part(person) == Some(part) {
        return Err(Refusal::conflict("this person already has this role in the interview"));
    }
    if room.members.len() >= limit::MEMBERS_MAX && room.part(person).is_none() {
        let detail = format!("a room has at most {} members", limit::MEMBERS_MAX);
        return Err(Refusal::new(RefusalCode::RoomFull, detail));
    }
    Ok(())
}

fn may_be_removed(room: &Room, person: PersonId) -> Result<(), Refusal> {
    if room.part(person).is_none() {
        return Err(Refusal::not_found("member"));
    }
    if room.is_owner(person) {
        return Err(Refusal::conflict(
            "the owner cannot be removed; choose another `lead` in the appointment first",
        ));
    }
    Ok(())
}

fn started(room: &Room) -> Vec<EventKind> {
    let mut events = vec![EventKind::Started {}];
    events.extend(next_question(room));
    events
}

fn answered(
    room: &Room,
    answer_id: AnswerId,
    question_id: QuestionId,
    text: &str,
    analysis: Option<&Analysis>,
) -> Vec<EventKind> {
    // A live interview shows the analysis to no one: the candidate must not be coached, and
    // interviewers must form their own judgement first.
    let shown = match room.plan.kind {
        InterviewKind::Practice => analysis.map(|a| Box::new(a.clone())),
        InterviewKind::Live => None,
    };
    let text = text.to_owned();
    let mut events = vec![EventKind::Answered { answer_id, question_id, text, analysis: shown }];
    events.extend(next_question(room));
    events
}

fn next_question(room: &Room) -> Option<EventKind> {
    if !room.plan.auto_ask {
        return None;
    }
    let question = room.questions.iter().find(|q| q.asked_seq.is_none())?;
    let (question_id, text) = (question.id, question.text.clone());
    Some(EventKind::Asked { question_id, text, auto: true, because: None })
}

fn asked(room: &Room, id: QuestionId) -> Result<&Question, Refusal> {
    match room.question(id) {
        Some(question) if question.asked_seq.is_some() => Ok(question),
        Some(_) => Err(Refusal::conflict("this question has not been asked yet")),
        None => Err(Refusal::not_found("question")),
    }
}

/// Whether a question still waits for its answer.
fn open(question: &Question) -> Result<(), Refusal> {
    match (question.answer_id, question.skipped_seq) {
        (Some(_), _) => Err(Refusal::conflict("this question is answered; wait for the next one")),
        (_, Some(_)) => Err(Refusal::conflict("this question was skipped; wait for the next one")),
        _ => Ok(()),
    }
}

fn live(room: &Room, verb: &str) -> Result<(), Refusal> {
    match room.state {
        InterviewState::Live => Ok(()),
        state @ (InterviewState::Scheduled | InterviewState::Lobby) => {
            Err(Refusal::conflict(format!(
                "cannot {verb} in an interview that has not begun ({}); its owner starts it",
                state.as_str()
            )))
        }
        state => Err(closed(&format!("{verb} in"), state)),
    }
}

fn illegal(verb: &str, state: InterviewState) -> Refusal {
    if state.is_over() {
        return closed(verb, state);
    }
    Refusal::conflict(format!("cannot {verb} an interview that is {}", state.as_str()))
}

fn closed(verb: &str, state: InterviewState) -> Refusal {
    Refusal::new(
        RefusalCode::RoomClosed,
        format!("cannot {verb} an interview that is {}; it is over", state.as_str()),
    )
}
