//! Takes one application through seeded random steps by staff and the applicant, with undos,
//! repeats, old links and a moving clock. Nothing that a later step ended may outlive it.
//!
//! `LIFE_SEEDS=10..60` gives the long test other seeds. A failure prints its seed and its steps.

mod checks;
mod steps;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use hyper::Method;
use serde_json::{Value, json};

use self::steps::{Step, WEIGHTS};
use crate::api::{Api, Reply, text};
use crate::durability::Rng;
use crate::hiring::{at, intake, mail};
use crate::http::delivery::smtp_server::SmtpServer;
use crate::operations::shifted_clock::ShiftedClock;
use crate::org::Org;

const ROUNDS: [&str; 3] = ["phone", "second", "final"];
const NO_LIMITS: &str = "RATE_LIMIT_ENABLED=false";
const STEPS: usize = 30;

/// A node whose admin hires alone, and whose clock can move.
struct Site {
    org: Org,
    smtp: SmtpServer,
    clock: ShiftedClock,
    /// How far the clock is ahead.
    days: i64,
    /// The appointments and offered times so far. Each gets an hour of its own.
    hours: i64,
    position: Value,
}

/// A write, as a page would send it again.
#[derive(Clone)]
struct Request {
    api: Api,
    method: Method,
    path: String,
    body: Value,
    key: String,
}

/// One application, and what the test has seen happen to it.
struct Life<'a> {
    site: &'a mut Site,
    rng: Rng,
    email: String,
    person: String,
    /// The number of the current step.
    now: usize,
    /// The candidate's row in the pipeline after the last step.
    row: Value,
    /// Every link with which they could apply.
    form_links: Vec<String>,
    /// Every booking link, with the index of its round.
    booking_links: BTreeMap<String, usize>,
    /// For each round, the step that last sent its link.
    sent: [usize; ROUNDS.len()],
    /// The interviews that took place since the last move, with their round and step.
    held: BTreeMap<String, (usize, usize)>,
    /// The scheduled interviews that were entered since they last changed.
    entered: BTreeSet<String>,
    /// The last step's write.
    last: Option<Request>,
}

impl Site {
    async fn new() -> Site {
        let org = Org::start_in(&["env", NO_LIMITS].map(str::to_owned)).await;
        let smtp = mail::turn_on(&org).await;
        let round =
            |id| json!({"id": id, "title": id, "minutes": 45, "interviewers": [org.admin.id]});
        let plan = json!({"title": "Night baker", "rounds": (ROUNDS.map(round))});
        let position = org.admin.api.post("/api/v1/positions", plan).await.ok(201);
        intake::publish(&org, &position, true).await;
        Site { org, smtp, clock: ShiftedClock::build(), days: 0, hours: 0, position }
    }
}

impl Request {
    async fn send(&self) -> Reply {
        self.api.call(self.method.clone(), &self.path).key(&self.key).json(&self.body).send().await
    }
}

impl<'a> Life<'a> {
    async fn begin(site: &'a mut Site, seed: u64) -> Life<'a> {
        let email = format!("cleo{seed}@example.net");
        intake::apply((&site.org, &site.smtp), &site.position, &email).await;
        let search = at(&site.position, &format!("/pipeline?q={email}"));
        let row = site.org.admin.api.get(&search).await.ok(200)["items"][0].take();
        let first = site.smtp.emails_to(&email).remove(0);
        Life {
            rng: Rng::seeded(seed),
            person: text(&row["person_id"]),
            form_links: vec![mail::token(&first)],
            site,
            email,
            now: 0,
            row,
            booking_links: BTreeMap::new(),
            sent: [0; ROUNDS.len()],
            held: BTreeMap::new(),
            entered: BTreeSet::new(),
            last: None,
        }
    }

    fn below(&mut self, end: usize) -> usize {
        self.rng.below(end as u64) as usize
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.below(items.len().max(1))).cloned()
    }

    fn staff(&self) -> Api {
        self.site.org.admin.api.clone()
    }

    fn path(&self, rest: &str) -> String {
        at(&self.site.position, rest)
    }

    fn stage(&self) -> String {
        text(&self.row["stage"])
    }

    async fn read_row(&self) -> Value {
        self.staff().get(&self.path(&format!("/candidates/{}", self.person))).await.ok(200)
    }

    /// The candidate's interviews in this state.
    fn interviews(&self, state: &str) -> Vec<Value> {
        let all = self.row["interviews"].as_array().unwrap().iter();
        all.filter(|one| one["state"] == state).cloned().collect()
    }
}

/// Returns the steps that succeeded.
async fn play(site: &mut Site, seed: u64) -> BTreeSet<Step> {
    let mut life = Life::begin(site, seed).await;
    let mut deck: Vec<_> = WEIGHTS.iter().flat_map(|&(step, count)| vec![step; count]).collect();
    let mut succeeded = BTreeSet::new();
    // A step that has no subject yet costs no request.
    for _ in 0..10 * STEPS {
        // Every life begins with a link, which all later steps then meet.
        let step = if life.now == 0 { Step::SendLink } else { life.pick(&deck).unwrap() };
        let Some(is_done) = life.take(step).await else { continue };
        let row = life.read_row().await;
        let before = std::mem::replace(&mut life.row, row);
        println!("seed {seed}, step {}: {step:?} {is_done}, now {}", life.now, life.stage());

        life.check(step, &before).await;
        succeeded.extend(is_done.then_some(step));
        // Moving the clock restarts the node, which is slow.
        deck.retain(|one| step != Step::Wait || *one != Step::Wait);
        life.now += 1;
        if life.now == STEPS {
            break;
        }
    }
    succeeded
}

async fn play_all(seeds: Range<u64>) -> BTreeSet<Step> {
    let mut site = Site::new().await;
    let mut succeeded = BTreeSet::new();
    for seed in seeds {
        succeeded.extend(play(&mut site, seed).await);
    }
    succeeded
}

#[tokio::test]
async fn no_earlier_step_outlives_a_later_one_in_two_lives() {
    let succeeded = play_all(1..3).await;
    assert!(succeeded.contains(&Step::Decide), "{succeeded:?}");
}

#[tokio::test]
async fn no_earlier_step_outlives_a_later_one_in_many_lives() {
    let chosen = std::env::var("LIFE_SEEDS").ok();
    let (from, until) = chosen.as_deref().unwrap_or("3..28").split_once("..").expect("FROM..UNTIL");
    let succeeded = play_all(from.parse().unwrap()..until.parse().unwrap()).await;
    let missed: Vec<_> = WEIGHTS.iter().filter(|(step, _)| !succeeded.contains(step)).collect();
    assert!(chosen.is_some() || missed.is_empty(), "never succeeded: {missed:?}");
}
