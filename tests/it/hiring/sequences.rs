//! Seeded random sequences of every hiring action, with five invariants checked after each step.
//!
//! `HIRING_SEEDS=10..60` runs other seeds. A failure prints its seed and its steps.

mod actions;
mod invariants;
mod life;
mod notices;
mod rejections;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use rusqlite::{Connection, OpenFlags};
use serde_json::{Value, json};

use self::actions::{Action, DECK};
use self::notices::Appointments;
use super::access::{named, with_mail};
use super::{at, intake, position};
use crate::api::Reply;
use crate::deadline::until_idle;
use crate::durability::Rng;
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::{Org, Person};

/// One position, with its staff and everything that was sent.
struct World {
    org: Org,
    smtp: SmtpServer,
    db: Connection,
    rng: RefCell<Rng>,
    /// Two managers, then three interviewers.
    staff: Vec<Person>,
    position: Value,
    /// The tokens of the booking links that staff were shown.
    copies: Vec<String>,
    /// The records of each person under a legal hold.
    held: BTreeMap<String, BTreeSet<String>>,
    /// The people whom staff emailed or marked as told.
    told: RefCell<BTreeSet<String>>,
}

impl World {
    async fn new(seed: u64) -> World {
        let (org, smtp) = with_mail().await;
        let mut staff = Vec::new();
        for (n, name) in ["Mona", "Max", "Ivan", "Ines", "Ida"].into_iter().enumerate() {
            staff.push(named(&org, name, if n < 2 { "manager" } else { "interviewer" }).await);
        }
        let position = position(&staff[0], None, &[&staff[1], &staff[2]]).await;
        intake::publish(&org, &position, true).await;
        let row = |name| json!({"email": format!("{name}@example.org")});
        // The mail server refuses addresses that start with "gone".
        let list = json!({"candidates": (["cleo", "carl", "cara", "gone"].map(row))});
        staff[0].api.post(&at(&position, "/candidates"), list).await.ok(200);
        let db = open_state(&org);
        let rng = RefCell::new(Rng::seeded(seed));
        let (copies, held, told) = Default::default();
        World { org, smtp, db, rng, staff, position, copies, held, told }
    }

    /// The cleanup after an erasure replaces the state's file, so it is opened again afterwards.
    async fn erase(&mut self, person: &str) -> Reply {
        self.db = Connection::open_in_memory().unwrap();
        let cleanups = || self.org.node.stderr().matches("has been removed from all files").count();
        let before = cleanups();
        let reply = self.org.admin.api.delete(&format!("/api/v1/people/{person}")).await;
        let is_done = async || (reply.status >= 300 || cleanups() > before).then_some(());
        until_idle("the cleanup", is_done).await;
        self.db = open_state(&self.org);
        reply
    }

    fn below(&self, end: usize) -> usize {
        self.rng.borrow_mut().below(end as u64) as usize
    }

    fn pick<T: Clone>(&self, items: &[T]) -> Option<T> {
        items.get(self.below(items.len().max(1))).cloned()
    }

    /// The first column of a query on the node's state.
    fn column(&self, sql: &str) -> Vec<String> {
        let mut statement = self.db.prepare_cached(sql).unwrap();
        statement.query_map([], |row| row.get(0)).unwrap().map(Result::unwrap).collect()
    }

    /// The enabled staff, with the admin first.
    fn active(&self) -> Vec<&Person> {
        let enabled = self.column("SELECT id FROM person WHERE NOT disabled");
        let all = [&self.org.admin].into_iter().chain(&self.staff);
        all.filter(|person| enabled.contains(&person.id)).collect()
    }

    fn managers(&self) -> Vec<&Person> {
        let ids = self.column("SELECT id FROM person WHERE role IN ('admin', 'manager')");
        self.active().into_iter().filter(|person| ids.contains(&person.id)).collect()
    }

    fn is_closed(&self) -> bool {
        !self.column("SELECT id FROM position WHERE closed_at IS NOT NULL").is_empty()
    }
}

fn open_state(org: &Org) -> Connection {
    let path = org.node.data_dir().join("state.db");
    Connection::open_with_flags(path, OpenFlags::SQLITE_OPEN_READ_ONLY).unwrap()
}

/// Plays the deck in random order. An action that is refused, or has no subject yet, goes back in.
/// Returns the actions that succeeded.
async fn play(seed: u64) -> BTreeSet<Action> {
    let mut world = World::new(seed).await;
    let mut deck: Vec<_> = DECK.iter().flat_map(|&(action, count)| vec![action; count]).collect();
    let mut succeeded = BTreeSet::new();
    let mut before = Appointments::of(&world);
    for step in 0..3 * deck.len() {
        let Some(mut action) = world.pick(&deck) else { break };
        if world.is_closed() && world.below(3) == 0 {
            action = Action::Reopen;
        }
        let Some(status) = world.perform(action).await else { continue };
        println!("seed {seed}, step {step}: {action:?} {status}");
        if status < 300 {
            succeeded.insert(action);
            if let Some(card) = deck.iter().position(|card| *card == action) {
                deck.swap_remove(card);
            }
            invariants::candidates_have_an_owned_next_step(&world).await;
            rejections::are_told_or_one_task(&world).await;
            invariants::links_work_or_explain(&world).await;
        }
        let after = Appointments::of(&world);
        after.assert_queued_once(&before, action);
        before = after;
        invariants::held_records_remain(&mut world);
    }
    notices::assert_told_or_reported(&world).await;
    rejections::are_told_or_one_task(&world).await;
    invariants::links_work_or_explain(&world).await;
    succeeded
}

#[tokio::test]
async fn every_sequence_of_hiring_actions_keeps_the_invariants() {
    let chosen = std::env::var("HIRING_SEEDS").ok();
    let (from, until) = chosen.as_deref().unwrap_or("1..9").split_once("..").expect("FROM..UNTIL");
    let seeds: Vec<u64> = (from.parse().unwrap()..until.parse().unwrap()).collect();
    let mut succeeded = BTreeSet::new();
    for pair in seeds.chunks(2) {
        let games = futures_util::future::join_all(pair.iter().copied().map(play));
        succeeded.extend(games.await.into_iter().flatten());
        // Background jobs can change a seed's path, so it plays until all actions were seen.
        if chosen.is_none() && succeeded.len() == DECK.len() {
            break;
        }
    }
    let missed: Vec<_> = DECK.iter().filter(|(action, _)| !succeeded.contains(action)).collect();
    assert!(chosen.is_some() || missed.is_empty(), "never succeeded: {missed:?}");
}
