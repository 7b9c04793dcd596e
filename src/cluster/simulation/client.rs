//! Simulated clients. They retry writes with an idempotency key on any node, make linearizable
//! reads on any node, and record a history of both.

use std::sync::Arc;
use std::time::Duration;

use greenroom_domain::command::{
    AccountCommand, Command, CommandOutcome, ENVELOPE_VERSION, Envelope, IdempotencyKey,
};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::time::Time;
use greenroom_store::{Fault, query};
use openraft::ReadPolicy;
use openraft::errors::{ClientWriteError, RaftError};
use uuid::Uuid;

use super::linearizability::{RegisterOp, RoomRead, SayOp, TimedOp};
use super::node::SimProcess;
use super::world::{SimWorld, lock};
use super::{InjectedBug, REGISTERS, SimRaft};
use crate::raft_types::Proposal;

/// The only room.
pub(super) const ROOM: InterviewId = InterviewId(Uuid::from_u128(0x7000_8000_0000_0000_0001));

/// Each register is one person's display name. Person 0 is the admin.
pub(super) fn person(n: usize) -> PersonId {
    PersonId(Uuid::from_u128(0x7000_8000_0000_0000_0100 + n as u128))
}

/// A write with its idempotency key.
pub(super) struct SimWrite {
    pub(super) once: Option<IdempotencyKey>,
    pub(super) command: Command,
    /// The maximum number of attempts.
    pub(super) tries: u64,
}

/// Performs random operations until told to stop.
pub(super) async fn run_client(
    world: Arc<SimWorld>,
    client: usize,
    keep_running: impl Fn() -> bool + Send,
) {
    let mut op = 0;
    while keep_running() {
        op += 1;
        world.sleep(world.rng.millis(1, 400)).await;
        match world.rng.between(0, 9) {
            0..=2 => write_register(&world, (client as u64 + 1) * 100_000 + op).await,
            3..=4 => read_register(&world).await,
            5..=7 => say(&world, format!("{client}.{op}")).await,
            _ => read_room(&world).await,
        }
    }
}

async fn write_register(world: &Arc<SimWorld>, value: u64) {
    let register = world.rng.between(0, REGISTERS as u64 - 1) as usize;
    let n = {
        let mut history = lock(&world.history);
        let began = history.tick();
        let operations = history.registers.entry(register).or_default();
        operations.push(TimedOp { began, ended: None, op: RegisterOp::Write(value) });
        operations.len() - 1
    };
    let idempotency_key = IdempotencyKey {
        scope: format!("person:{}", person(0)),
        key: format!("write {value}"),
        fingerprint: "PATCH".to_owned(),
    };
    let command = AccountCommand::Update {
        person: person(register + 1),
        display_name: Some(value.to_string()),
        email: None,
        role: None,
        disabled: None,
    }
    .into();
    let tries = world.rng.between(1, 12);
    match write(world, SimWrite { once: Some(idempotency_key), command, tries }).await {
        Some(CommandOutcome::Person { .. }) => {
            let mut history = lock(&world.history);
            let ended = history.tick();
            history.registers.entry(register).or_default()[n].ended = Some(ended);
        }
        Some(other) => world.violated(format!("writing {value} led to {other:?}")),
        None => {}
    }
}

async fn read_register(world: &Arc<SimWorld>) {
    let register = world.rng.between(0, REGISTERS as u64 - 1) as usize;
    let began = lock(&world.history).tick();
    let name = move |db: &query::Connection| {
        Ok(query::accounts::person::by_id(db, person(register + 1))?
            .map(|person| person.display_name))
    };
    let Some(name) = read(world, name).await else { return };
    let value = name.as_deref().unwrap_or_default().parse().unwrap_or(0);
    let mut history = lock(&world.history);
    let ended = Some(history.tick());
    let operations = history.registers.entry(register).or_default();
    operations.push(TimedOp { began, ended, op: RegisterOp::Read(value) });
}

async fn say(world: &Arc<SimWorld>, text: String) {
    let n = {
        let mut history = lock(&world.history);
        let began = history.tick();
        history.say_ops.push(SayOp { began, ended: None, text: text.clone(), seq: None });
        history.say_ops.len() - 1
    };
    let idempotency_key = IdempotencyKey {
        scope: format!("room:{ROOM}:{}", person(0)),
        key: text.clone(),
        fingerprint: String::new(),
    };
    let act = Box::new(RoomCommand::Say { question_id: None, text, words: None, spoken: None });
    let command = Command::Room { interview: ROOM, act };
    let tries = world.rng.between(1, 12);
    match write(world, SimWrite { once: Some(idempotency_key), command, tries }).await {
        Some(CommandOutcome::Acted { seq, .. }) => {
            let mut history = lock(&world.history);
            let ended = Some(history.tick());
            // The room's first event is its start, not a `say`.
            (history.say_ops[n].ended, history.say_ops[n].seq) = (ended, seq.map(|seq| seq - 1));
        }
        Some(other) => world.violated(format!("saying led to {other:?}")),
        None => {}
    }
}

async fn read_room(world: &Arc<SimWorld>) {
    let began = lock(&world.history).tick();
    let Some(texts) = read(world, texts).await else { return };
    let mut history = lock(&world.history);
    let ended = history.tick();
    history.room_reads.push(RoomRead { began, ended, texts });
}

/// The texts said in the room, in order.
pub(super) fn texts(db: &query::Connection) -> Result<Vec<String>, Fault> {
    let events = query::interviews::event::after(db, ROOM, 1, 10_000)?;
    let text = |data: &str| -> Option<String> {
        let data: serde_json::Value = serde_json::from_str(data).ok()?;
        Some(data.get("text")?.as_str()?.to_owned())
    };
    Ok(events.iter().map(|event| text(&event.data).unwrap_or_default()).collect())
}

/// Retries a write until its outcome is known or the attempts run out.
pub(super) async fn write(world: &Arc<SimWorld>, request: SimWrite) -> Option<CommandOutcome> {
    let mut next = None;
    for _ in 0..request.tries {
        let known = next.take().or_else(|| world.leader().map(|(id, _)| id));
        let id = match known {
            Some(id) if !world.rng.permille(100) => id,
            _ => world.rng.pick(&world.running_ids())?,
        };
        world.sleep(world.rng.micros(20, 3_000)).await;
        let Some(running) = world.running(id) else {
            world.sleep(world.rng.millis(50, 300)).await;
            continue;
        };
        let at = Time(running.now(world.wall_ms(id)));
        let idempotency_key =
            request.once.clone().filter(|_| world.injected_bug != InjectedBug::ForgetsKeys);
        let command = request.command.clone();
        let by = Some(person(0));
        let envelope = Envelope {
            v: ENVELOPE_VERSION,
            at,
            by,
            request_id: None,
            from: None,
            once: idempotency_key,
            command,
        };
        let time = world.rng.millis(200, 3_000);
        let proposal = Proposal::new(envelope);
        let writing = |raft: SimRaft| async move { crate::timing::write(&raft, proposal).await };
        match running.ask(time, writing).await {
            // The response may be lost.
            Some(Ok(_)) if !world.is_calm() && world.rng.permille(60) => {
                world.count("answers lost");
            }
            Some(Ok(written)) => {
                world.sleep(world.rng.micros(20, 3_000)).await;
                world.count("writes acknowledged");
                return match written.data.0? {
                    CommandOutcome::Replayed { first } => {
                        world.count("writes recognised");
                        Some(*first)
                    }
                    outcome => Some(outcome),
                };
            }
            Some(Err(RaftError::APIError(ClientWriteError::ForwardToLeader(to)))) => {
                next = to.leader_id;
                world.sleep(world.rng.millis(5, 200)).await;
            }
            Some(Err(_)) | None => world.count("outcomes unknown"),
        }
    }
    None
}

/// Performs a linearizable read on a random node.
async fn read<T: Send + 'static>(
    world: &Arc<SimWorld>,
    run_query: impl FnOnce(&query::Connection) -> Result<T, Fault> + Send + 'static,
) -> Option<T> {
    world.sleep(world.rng.micros(20, 3_000)).await;
    let id = world.rng.pick(&world.running_ids())?;
    let reader = world.running(id)?;
    let by_lease = world.rng.permille(250);
    let time = world.rng.millis(200, 2_000);
    if world.injected_bug != InjectedBug::ReadsWhatIsThere {
        let policy = if by_lease { ReadPolicy::LeaseRead } else { ReadPolicy::ReadIndex };
        linearize(world, &reader, policy, time).await?;
    }
    let found = reader.state.read(run_query);
    world.sleep(world.rng.micros(20, 3_000)).await;
    match found {
        Ok(found) => {
            world.count("reads");
            Some(found)
        }
        Err(fault) => {
            world.violated(format!("node {id} cannot be read: {fault}"));
            None
        }
    }
}

/// Gets the read index from the leader and waits until this node has applied it.
async fn linearize(
    world: &Arc<SimWorld>,
    reader: &SimProcess,
    policy: ReadPolicy,
    time: Duration,
) -> Option<()> {
    let leader = world.running(reader.leader()?)?;
    world.sleep(world.rng.micros(20, 3_000)).await;
    let call = |raft: SimRaft| async move { raft.get_read_linearizer(policy).await.ok() };
    let linearizer = leader.ask(time, call).await??;
    world.sleep(world.rng.micros(20, 3_000)).await;
    let waiting = |raft: SimRaft| async move { linearizer.await_ready(&raft).await.is_ok() };
    reader.ask(time, waiting).await?.then_some(())
}

/// How long the cluster may take to converge after the faults end.
pub(super) const RECOVERY_TIMEOUT: Duration = Duration::from_secs(90);
