//! Tests of room commands within a batch.

use greenroom_domain::accounts::person::Role;
use greenroom_domain::command::{
    AccountCommand, ClusterCommand, Command, InterviewCommand, NewPerson,
};
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::event::AudioSpan;
use greenroom_domain::interviews::interview::{InterviewKind, InterviewPlan, Member};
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
    room_command(RoomCommand::Say { text: "S".to_owned(), question_id: None, words: None, spoken })
}

/// Applies one batch. Returns each command's first `seq`, or 99 for a refusal.
fn apply(state: &StateDb, commands: impl IntoIterator<Item = Command>) -> Vec<Option<u64>> {
    let by = |command| Envelope { by: Some(id(1)), ..Envelope::own(Time(1), command) };
    let envelopes: Vec<Envelope> = commands.into_iter().map(by).collect();
    let entry = |envelope| StateEntry { log_id: vec![1], what: StatePayload::Command(envelope) };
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
        room_command(RoomCommand::Note { note_id: id(3), text: "N".to_owned(), question_id: None })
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
