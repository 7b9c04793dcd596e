//! A model-based test of the room rules: `decide` and an independent model must agree on any
//! sequence of actions.

mod limits;

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::interview::{InterviewKind, InterviewPlan, MemberRole, Question};
use greenroom_domain::interviews::room::{Room, RoomCommand, fold};
use greenroom_domain::interviews::room_rules::decide;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::time::Time;
use proptest::prelude::*;

/// Random choices of actor, action, target and one more parameter.
type Draw = (u8, u8, u8, u8);

/// The number of people. The first owns the room, and the last never starts as a member.
const PEOPLE: u8 = 6;

/// The number of question ids. A few are planned, and some are never asked.
const QUESTIONS: u8 = 8;

/// The moves, with common ones weighted above those that end the interview.
const MOVES: [&str; 29] = [
    "start", "start", "start", "ask", "ask", "ask", "ask", "say", "say", "say", "answer", "answer",
    "answer", "answer", "answer", "note", "note", "add", "add", "add", "remove", "finish",
    "cancel", "report", "skip", "skip", "skip", "lapse", "correct",
];

/// The state of a room in the reference model.
#[derive(Clone, Debug)]
struct Model {
    practice: bool,
    auto_ask: bool,
    state: &'static str,
    members: BTreeMap<u8, MemberRole>,
    planned: Vec<u8>,
    asked: BTreeSet<u8>,
    answered: BTreeSet<u8>,
    skipped: BTreeSet<u8>,
    reported: bool,
    seq: u64,
}

/// A move in the model's terms.
#[derive(Clone, Copy, Debug)]
struct Move {
    by: Option<u8>,
    verb: &'static str,
    question: Option<u8>,
    person: u8,
    part: MemberRole,
}

impl Model {
    fn over(&self) -> bool {
        matches!(self.state, "finished" | "cancelled")
    }

    fn known(&self, question: u8) -> bool {
        self.planned.contains(&question) || self.asked.contains(&question)
    }

    /// Section 3: "`ask`, `say`, `answer` before start are `conflict.state`, after the end
    /// `room.closed`".
    fn while_live(&self) -> Result<(), RefusalCode> {
        match self.state {
            "live" => Ok(()),
            _ if self.over() => Err(RefusalCode::RoomClosed),
            _ => Err(RefusalCode::ConflictState),
        }
    }

    /// Section 8.8: nothing can be done with an interview that is over.
    fn while_open(&self) -> Result<(), RefusalCode> {
        if self.over() { Err(RefusalCode::RoomClosed) } else { Ok(()) }
    }

    /// Which role may do which action. Non-members get `not_found`.
    fn allowed(&self, action: &Move) -> Result<(), RefusalCode> {
        let Some(by) = action.by else {
            let own = matches!(action.verb, "report" | "lapse");
            return if own { Ok(()) } else { Err(RefusalCode::AccessDenied) };
        };
        let part = *self.members.get(&by).ok_or(RefusalCode::NotFound)?;
        let owner = by == 0;
        let allowed = match action.verb {
            "ask" | "skip" => part == MemberRole::Interviewer || (owner && self.practice),
            "say" | "correct" => part != MemberRole::Observer,
            "answer" => part == MemberRole::Candidate,
            "note" => part == MemberRole::Interviewer,
            "report" | "lapse" => false,
            _ => owner,
        };
        if allowed { Ok(()) } else { Err(RefusalCode::AccessDenied) }
    }

    /// Interviewers may ask a planned question out of order.
    fn may_take(&self, question: u8) -> bool {
        !self.practice && !self.asked.contains(&question)
    }

    /// The kinds of the events that the move produces, or its refusal code.
    fn expect(&self, action: &Move) -> Result<Vec<&'static str>, RefusalCode> {
        self.allowed(action)?;
        let need = |holds: bool, code: RefusalCode| if holds { Ok(()) } else { Err(code) };
        let conflict = RefusalCode::ConflictState;
        let question = action.question.unwrap_or_default();
        let mut kinds = Vec::new();
        match action.verb {
            "start" => {
                self.while_open()?;
                need(self.state != "live", conflict)?;
                kinds.push("interview.started");
                kinds.extend(self.next().map(|_| "question.asked"));
            }
            "finish" => {
                self.while_open()?;
                need(self.state == "live", conflict)?;
                kinds.push("interview.finished");
            }
            "cancel" => {
                self.while_open()?;
                kinds.push("interview.cancelled");
            }
            "lapse" => {
                self.while_open()?;
                need(action.part != MemberRole::Observer, conflict)?;
                let live = self.state == "live";
                kinds.push(if live { "interview.finished" } else { "interview.cancelled" });
            }
            "ask" => {
                self.while_live()?;
                need(!self.known(question) || self.may_take(question), conflict)?;
                kinds.push("question.asked");
            }
            "say" | "answer" | "skip" => kinds.extend(self.reply(action)?),
            "correct" => self.while_live().map(|()| kinds.push("transcript.corrected"))?,
            // Notes are not events, and can still be written after the end.
            "note" => need(action.question.is_none_or(|q| self.known(q)), RefusalCode::NotFound)?,
            "add" => {
                need(!self.practice, conflict)?;
                self.while_open()?;
                need(self.members.get(&action.person) != Some(&action.part), conflict)?;
                kinds.push("member.added");
            }
            // Allowed after the end too, to revoke access to the report.
            "remove" => {
                need(self.members.contains_key(&action.person), RefusalCode::NotFound)?;
                need(action.person != 0, conflict)?;
                kinds.push("member.removed");
            }
            _ => {
                need(self.state == "finished" && !self.reported, conflict)?;
                kinds.push("report.ready");
            }
        }
        Ok(kinds)
    }

    /// The same for moves that respond to or skip a question.
    fn reply(&self, action: &Move) -> Result<Vec<&'static str>, RefusalCode> {
        let need = |holds: bool, code: RefusalCode| if holds { Ok(()) } else { Err(code) };
        let question = action.question.unwrap_or_default();
        self.while_live()?;
        if let Some(question) = action.question {
            need(self.known(question), RefusalCode::NotFound)?;
            need(self.asked.contains(&question), RefusalCode::ConflictState)?;
        }
        if action.verb == "say" {
            return Ok(vec!["transcript.final"]);
        }
        let mut closed = self.answered.iter().chain(&self.skipped);
        need(!closed.any(|other| *other == question), RefusalCode::ConflictState)?;
        let kind = if action.verb == "skip" { "question.skipped" } else { "answer.analysed" };
        Ok([kind].into_iter().chain(self.next().map(|_| "question.asked")).collect())
    }

    /// The planned question that the room asks automatically.
    fn next(&self) -> Option<u8> {
        let mut open = self.planned.iter().filter(|question| !self.asked.contains(question));
        open.next().copied().filter(|_| self.auto_ask)
    }

    /// Applies an accepted move.
    fn take(&mut self, action: &Move, events: usize) {
        self.seq += events as u64;
        let next = self.next();
        match action.verb {
            "start" => self.state = "live",
            "finish" => self.state = "finished",
            "cancel" => self.state = "cancelled",
            "ask" => self.asked.extend(action.question),
            "answer" => self.answered.extend(action.question),
            "skip" => self.skipped.extend(action.question),
            "lapse" if self.state == "live" => self.state = "finished",
            "lapse" => self.state = "cancelled",
            "add" => drop(self.members.insert(action.person, action.part)),
            "remove" => drop(self.members.remove(&action.person)),
            "report" => self.reported = true,
            _ => {}
        }
        if matches!(action.verb, "start" | "answer" | "skip") {
            self.asked.extend(next);
        }
    }
}

/// An id that ends in this number.
fn id<T: std::str::FromStr<Err: std::fmt::Debug>>(n: u64) -> T {
    format!("019a0b1c-2d3e-7f40-8a5b-{n:012x}").parse().unwrap()
}

fn part(n: u8) -> MemberRole {
    [MemberRole::Candidate, MemberRole::Interviewer, MemberRole::Observer][usize::from(n % 3)]
}

/// Builds a room and its model in one of the possible configurations.
fn build_room(shape: u8, planned: u8) -> (Room, Model) {
    let practice = shape & 1 == 0;
    let (auto_ask, scheduled) = (shape & 2 == 0, shape & 4 == 0);
    let own = if practice { MemberRole::Candidate } else { part(shape >> 3) };
    let mut members = BTreeMap::from([(0, own)]);
    if !practice {
        members.extend([
            (1, MemberRole::Candidate),
            (2, MemberRole::Interviewer),
            (3, MemberRole::Observer),
        ]);
    }
    let planned: Vec<u8> = (0..planned).collect();
    let plan = InterviewPlan {
        id: id(900),
        owner: id(0),
        kind: if practice { InterviewKind::Practice } else { InterviewKind::Live },
        title: "A room".to_owned(),
        role: None,
        mode: None,
        kit_id: None,
        auto_ask,
        created_at: Time(0),
        scheduled_at: scheduled.then_some(Time(1)),
    };
    let people = members.iter().map(|(n, part)| (id(u64::from(*n)), *part)).collect();
    let questions = planned.iter().map(|n| Question {
        id: id(u64::from(*n)),
        text: "Why?".to_owned(),
        competency: None,
        focus: Vec::new(),
        asked_seq: None,
        answer_id: None,
        skipped_seq: None,
        asks: None,
    });
    let model = Model {
        practice,
        auto_ask,
        state: if scheduled { "scheduled" } else { "lobby" },
        members,
        planned: planned.clone(),
        asked: BTreeSet::new(),
        answered: BTreeSet::new(),
        skipped: BTreeSet::new(),
        reported: false,
        seq: 0,
    };
    (Room::new(plan, people, questions.collect()), model)
}

fn attempt((who, what, on, other): Draw) -> Move {
    let verb = MOVES[usize::from(what) % MOVES.len()];
    // The owner makes half of the moves, so that interviews progress. Most reports come from the
    // server.
    let itself = if matches!(verb, "report" | "lapse") { who % 4 != 0 } else { who % 32 == 31 };
    let person = if who % 2 == 0 { 0 } else { (who / 2) % PEOPLE };
    let question = (verb != "say" && verb != "note" || other % 2 == 0).then_some(on % QUESTIONS);
    Move { by: (!itself).then_some(person), verb, question, person: on % PEOPLE, part: part(other) }
}

fn room_command(action: &Move, n: u64, seen: u64) -> RoomCommand {
    let text = "Words.".to_owned();
    let question_id = action.question.map(|n| id(u64::from(n)));
    let asked = id(u64::from(action.question.unwrap_or_default()));
    let (person, part) = (id(u64::from(action.person)), action.part);
    let (words, duration_s, analysis) = (None, None, None);
    match action.verb {
        "start" => RoomCommand::Start {},
        "finish" => RoomCommand::Finish {},
        "cancel" => RoomCommand::Cancel {},
        "ask" => RoomCommand::Ask { question_id: asked, text },
        "say" => RoomCommand::Say { question_id, text, words, spoken: None },
        "correct" => RoomCommand::Correct { seq: seen, text },
        "answer" => {
            let answer_id = id(1_000 + n);
            RoomCommand::Answer { answer_id, question_id: asked, text, words, duration_s, analysis }
        }
        "skip" => RoomCommand::Skip { question_id: asked },
        // The observer value selects a stale `seen`.
        "lapse" if action.part == MemberRole::Observer => RoomCommand::Lapse { seen: u64::MAX },
        "lapse" => RoomCommand::Lapse { seen },
        "note" => RoomCommand::Note { note_id: id(2_000 + n), text, question_id },
        "add" => RoomCommand::AddMember { person, part },
        "remove" => RoomCommand::RemoveMember { person },
        _ => RoomCommand::ReportReady { report: "{}".to_owned(), score: None },
    }
}

/// Folds the decided events as the store does, and returns them.
fn apply_events(room: &mut Room, by: Option<PersonId>, new_events: Vec<EventKind>) -> Vec<Event> {
    let first = room.last_seq + 1;
    let events = (first..).zip(new_events);
    let events: Vec<Event> =
        events.map(|(seq, what)| Event { seq, at: Time(seq as i64), by, what }).collect();
    events.iter().for_each(|event| fold(room, event));
    events
}

/// A refusal for the wrong state must name the move and the state.
fn check_refusal_message(refusal: &Refusal, action: &Move, model: &Model) {
    assert!(!refusal.detail.trim().is_empty(), "{action:?}");
    let by_state = match action.verb {
        "start" | "finish" | "cancel" => refusal.code != RefusalCode::AccessDenied,
        "lapse" => refusal.code == RefusalCode::RoomClosed,
        "report" => refusal.code == RefusalCode::ConflictState && model.state != "finished",
        "ask" | "say" | "correct" | "answer" | "skip" => {
            model.state != "live" && refusal.code != RefusalCode::AccessDenied
        }
        "add" => refusal.code == RefusalCode::RoomClosed,
        _ => false,
    };
    if by_state && refusal.code != RefusalCode::NotFound {
        let words = &refusal.detail;
        assert!(words.contains(action.verb), "the move of {action:?}: {words}");
        assert!(words.contains(model.state), "the state {}: {words}", model.state);
    }
}

/// Checks the room against the model for all draws, and returns the outcomes for statistics.
fn follow(shape: u8, planned: u8, draws: &[Draw]) -> Vec<String> {
    let (mut room, mut model) = build_room(shape, planned);
    let fresh = room.clone();
    let (mut events, mut outcomes) = (Vec::new(), Vec::new());
    for (n, draw) in (0..).zip(draws) {
        let action = attempt(*draw);
        let by = action.by.map(|n| id(u64::from(n)));
        let expected = model.expect(&action);
        let decided = decide(&room, by, &room_command(&action, n, room.last_seq));
        let kinds = decided.as_ref().map(|h| h.iter().map(EventKind::kind).collect());
        assert_eq!(kinds.map_err(|refusal| refusal.code), expected, "{action:?} in {model:?}");
        match decided {
            Ok(new_events) => {
                outcomes.push(format!("{} {} done", model.state, action.verb));
                model.take(&action, new_events.len());
                events.extend(apply_events(&mut room, by, new_events));
            }
            Err(refusal) => {
                let code = refusal.code.as_str();
                outcomes.push(format!("{} {} {code}", model.state, action.verb));
                check_refusal_message(&refusal, &action, &model);
            }
        }
        assert_same(&room, &model);
    }
    check_history(&fresh, &room, &events);
    outcomes
}

fn assert_same(room: &Room, model: &Model) {
    assert_eq!(room.state.as_str(), model.state);
    assert_eq!(room.last_seq, model.seq);
    assert_eq!(room.report_ready, model.reported);
    let members = model.members.iter().map(|(n, part)| (id(u64::from(*n)), *part));
    assert_eq!(room.members, members.collect());
    let known = |n: &u8| room.question(id(u64::from(*n)));
    for n in 0..QUESTIONS {
        assert_eq!(known(&n).is_some(), model.known(n), "question {n}");
        let asked = known(&n).is_some_and(|q| q.asked_seq.is_some());
        assert_eq!(asked, model.asked.contains(&n), "question {n}");
        let answered = known(&n).is_some_and(|q| q.answer_id.is_some());
        assert_eq!(answered, model.answered.contains(&n), "question {n}");
        let skipped = known(&n).is_some_and(|q| q.skipped_seq.is_some());
        assert_eq!(skipped, model.skipped.contains(&n), "question {n}");
    }
}

/// The events have no gaps, end once, and always fold to the same room.
fn check_history(fresh: &Room, room: &Room, events: &[Event]) {
    assert!((1..).zip(events).all(|(seq, event)| event.seq == seq), "P2: from 1, no gap");
    let kinds: Vec<&str> = events.iter().map(|event| event.what.kind()).collect();
    let ends = ["interview.finished", "interview.cancelled"];
    let end = kinds.iter().position(|kind| ends.contains(kind));
    for kind in &kinds[end.map_or(kinds.len(), |end| end + 1)..] {
        assert!(["report.ready", "member.removed"].contains(kind), "{kind} after the end");
    }
    for once in ["interview.started", "interview.finished", "report.ready"] {
        assert!(kinds.iter().filter(|kind| **kind == once).count() <= 1, "{once} twice");
    }
    let serialised = serde_json::to_string(events).unwrap();
    let serialised: Vec<Event> = serde_json::from_str(&serialised).unwrap();
    for history in [events, &serialised] {
        let mut copy = fresh.clone();
        history.iter().for_each(|event| fold(&mut copy, event));
        assert_eq!(&copy, room);
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 512,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_room_accepts_what_the_model_accepts(
        shape in any::<u8>(),
        planned in 0_u8..4,
        draws in prop::collection::vec(any::<Draw>(), 1..80),
    ) {
        follow(shape, planned, &draws);
    }
}

#[test]
fn generated_rooms_cover_the_relevant_outcomes() {
    let draws: Vec<Draw> = (0_u32..20_000)
        .map(|n| n.wrapping_mul(2_654_435_761).to_be_bytes())
        .map(|[a, b, c, d]| (a ^ d, b, c, d))
        .collect();
    let chunks = (0_u8..=255).cycle().zip(draws.chunks(40));
    let seen: BTreeSet<String> = chunks.flat_map(|(n, draws)| follow(n, n % 4, draws)).collect();
    for row in [
        "scheduled start done",
        "scheduled ask conflict.state",
        "lobby cancel done",
        "lobby finish conflict.state",
        "live start conflict.state",
        "live answer done",
        "live answer not_found",
        "live answer conflict.state",
        "live say access.denied",
        "live add done",
        "live remove done",
        "live finish done",
        "finished say room.closed",
        "finished answer room.closed",
        "finished finish room.closed",
        "finished lapse room.closed",
        "live skip done",
        "live skip conflict.state",
        "live lapse done",
        "live lapse conflict.state",
        "lobby lapse done",
        "lobby skip conflict.state",
        "finished report done",
        "finished report conflict.state",
        "finished add room.closed",
        "cancelled ask room.closed",
        "cancelled report conflict.state",
        "cancelled cancel room.closed",
    ] {
        assert!(seen.contains(row), "never: {row}; only {seen:#?}");
    }
}

#[test]
fn a_room_that_is_full_can_still_end() {
    let (mut room, _) = build_room(1, 0);
    let owner = Some(id(0));
    let decided = decide(&room, owner, &RoomCommand::Start {}).unwrap();
    apply_events(&mut room, owner, decided);
    room.last_seq = limit::EVENTS_PER_INTERVIEW_MAX;
    let candidate = Some(id(1));
    let text = "More.".to_owned();
    let say = RoomCommand::Say { question_id: None, text, words: None, spoken: None };
    let refusal = decide(&room, candidate, &say).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::RoomFull);
    assert!(refusal.detail.contains("finish"), "{refusal}");
    assert!(decide(&room, owner, &RoomCommand::Cancel {}).is_ok(), "it can be called off");
    let remove = RoomCommand::RemoveMember { person: id(3) };
    assert!(decide(&room, owner, &remove).is_ok(), "somebody can be let out");
    let finish = decide(&room, owner, &RoomCommand::Finish {}).expect("the advice can be followed");
    apply_events(&mut room, owner, finish);
    let report = RoomCommand::ReportReady { report: "{}".to_owned(), score: None };
    assert!(decide(&room, None, &report).is_ok(), "and it gets its report");
}
