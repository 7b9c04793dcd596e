//! Builds large organisations quickly: a few interviews go through the API, and their rows are
//! then copied under new ids while the node is stopped.

use std::time::{SystemTime, UNIX_EPOCH};

use greenroom_domain::time::Time;
use rusqlite::types::Value as Cell;
use rusqlite::{Connection, params_from_iter};
use serde_json::{Value, json};

use crate::api::text;
use crate::deadline::{until, until_idle};
use crate::org::{Org, Person, fresh_email};

/// Interviews of one [`department`].
pub(crate) const DEPARTMENT_INTERVIEWS: usize = 10;

/// The tables that a copy covers.
const TABLES: &str = "person position applicant interview member question event answer report \
    appointment scorecard decision demographics feedback share delivery erasure audit";

const ID_CHARS: usize = 36;

/// A position with two rounds, its manager and its interviewer.
pub(crate) struct Team {
    pub(crate) manager: Person,
    pub(crate) interviewer: Person,
    pub(crate) position: String,
}

/// An organisation on its own node, without rate limits and with these environment variables.
pub(crate) async fn organisation(variables: &[&str]) -> Org {
    let words = ["env", "RATE_LIMIT_ENABLED=false"].iter().chain(variables);
    let wrapper: Vec<String> = words.map(|word| (*word).to_owned()).collect();
    Org::start_in(&wrapper).await
}

/// The time this many hours from now.
pub(crate) fn in_hours(hours: i64) -> String {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis() as i64;
    Time(now).plus_ms(hours * 60 * 60 * 1_000).to_string()
}

/// A team whose [`DEPARTMENT_INTERVIEWS`] candidates are all interviewed, rated and decided on.
pub(crate) async fn department(org: &Org) -> Team {
    let team = Team::new(org).await;
    for _ in 0..DEPARTMENT_INTERVIEWS {
        let interview = team.finished(&team.candidate().await, "first").await;
        team.rate(&interview).await;
        team.decide(&interview, "advance").await;
    }
    team
}

/// An organisation with this many interviews, in departments of equal size.
pub(crate) async fn of_size(interviews: usize) -> Org {
    let mut org = organisation(&[]).await;
    department(&org).await;
    multiply(&mut org, interviews / DEPARTMENT_INTERVIEWS - 1, &[]).await;
    org
}

/// Adds `copies` copies of everything in the organisation. The admin and the `shared` ids are not
/// copied, so the copies belong to them too. The node has a new address afterwards.
pub(crate) async fn multiply(org: &mut Org, copies: usize, shared: &[&str]) {
    until("the report of every finished interview", async || {
        let stats = org.admin.api.get("/api/v1/admin/stats").await.ok(200);
        let count = |name: &str| stats["interviews"][name].as_u64().unwrap_or(0);
        (stats["reports"] == count("live.finished") + count("practice.finished")).then_some(())
    })
    .await;
    let admin = org.admin.id.clone();
    let shared = [shared, &[admin.as_str()]].concat();
    edit(org, |db| copy_all(db, copies, &shared));
    // The next write derives the rows of all copies, which can outlast its timeout.
    org.admin.api.put("/api/v1/admin/purpose", json!({"purpose": "both"})).await;
    let db = Connection::open(org.node.data_dir().join("state.db")).unwrap();
    let stale =
        "SELECT 1 FROM pipeline_stale UNION ALL SELECT 1 FROM person_entry WHERE keys IS NULL";
    let is_stale = || db.prepare(stale).unwrap().exists([]).unwrap();
    until_idle("the derived rows", async || (!is_stale()).then_some(())).await;
}

/// Stops the node, changes its state in one transaction, and starts it again.
pub(crate) fn edit(org: &mut Org, change: impl FnOnce(&Connection)) {
    assert_eq!(org.node.terminate(), 0);
    let db = Connection::open(org.node.data_dir().join("state.db")).unwrap();
    db.execute_batch("PRAGMA synchronous = off; BEGIN; PRAGMA defer_foreign_keys = on").unwrap();
    change(&db);
    db.execute_batch("COMMIT").unwrap();
    drop(db);
    org.node.restart();
    org.admin.api = org.admin.api.at(org.node.address());
}

/// Adds accounts with this role while the node is stopped, and returns their ids.
pub(crate) fn add_accounts(db: &Connection, role: &str, count: usize) -> Vec<String> {
    let sql = "INSERT INTO person (id, legacy_key, email, display_name, role, created_at)
               VALUES (?1, ?1, ?1 || '@example.org', 'Sam', ?2, 0)";
    let mut insert = db.prepare(sql).unwrap();
    let add = |_| {
        let id = uuid::Uuid::now_v7().to_string();
        insert.execute([&id, role]).unwrap();
        id
    };
    let ids = (0..count).map(add).collect();
    // Nobody searches for them, and the index would keep the node busy.
    db.execute("DELETE FROM person_entry WHERE keys IS NULL", []).unwrap();
    ids
}

/// Adds new accounts to a position while the node is stopped. They only count towards its limit.
pub(crate) fn add_applicants(db: &Connection, position: &str, count: usize) {
    for person in add_accounts(db, "candidate", count) {
        let sql = "INSERT INTO applicant (position, person, at) VALUES (?1, ?2, 0)";
        db.execute(sql, [position, person.as_str()]).unwrap();
    }
    // Deriving all their stages in the first command can time out.
    db.execute("DELETE FROM pipeline_stale", []).unwrap();
}

/// Adds copies of all rows under new ids, except for the `shared` ids.
pub(super) fn copy_all(db: &Connection, copies: usize, shared: &[&str]) {
    TABLES.split(' ').for_each(|table| copy_rows(db, table, copies, shared));
}

fn copy_rows(db: &Connection, table: &str, copies: usize, shared: &[&str]) {
    let only = match table {
        "audit" => "WHERE seq > (SELECT seq FROM audit WHERE action = 'setup')",
        "person" => "WHERE email <> 'nobody@erased.invalid'",
        _ => "",
    };
    let mut select = db.prepare(&format!("SELECT * FROM {table} {only}")).unwrap();
    let columns: Vec<String> = select.column_names().map(str::to_owned).collect();
    let read = |row: &rusqlite::Row<'_>| (0..columns.len()).map(|n| row.get(n)).collect();
    let rows: Vec<Vec<Cell>> = select.query_map([], read).unwrap().map(Result::unwrap).collect();
    let marks = vec!["?"; columns.len()].join(", ");
    let mut insert = db.prepare(&format!("INSERT INTO {table} VALUES ({marks})")).unwrap();
    for row in rows {
        let ids: Vec<Vec<usize>> = row.iter().map(|cell| ids_in(cell, shared)).collect();
        if ids.iter().all(Vec::is_empty) {
            continue;
        }
        for copy in 1..=copies {
            let cells = row.iter().zip(&ids).zip(&columns);
            let cells = cells.map(|((cell, ids), column)| match (cell, column.as_str()) {
                (_, "seq") if ["audit", "erasure"].contains(&table) => Cell::Null,
                (Cell::Text(unique), "email" | "token_hash") => format!("{copy}.{unique}").into(),
                (Cell::Text(text), _) => with_new_ids(text, ids, copy).into(),
                _ => cell.clone(),
            });
            insert.execute(params_from_iter(cells)).unwrap();
        }
    }
}

/// The offsets of the ids in a cell, except for the shared ones.
fn ids_in(cell: &Cell, shared: &[&str]) -> Vec<usize> {
    let Cell::Text(text) = cell else { return Vec::new() };
    let is_id = |id: &str| uuid::Uuid::try_parse(id).is_ok() && !shared.contains(&id);
    let starts = text.match_indices('-').filter_map(|(at, _)| at.checked_sub(8));
    starts.filter(|at| text.get(*at..at + ID_CHARS).is_some_and(is_id)).collect()
}

/// The text with the number of the copy mixed into the last four digits of each id.
fn with_new_ids(text: &str, ids: &[usize], copy: usize) -> String {
    let mut text = text.to_owned();
    for at in ids {
        let last = at + ID_CHARS - 4..at + ID_CHARS;
        let digits = usize::from_str_radix(&text[last.clone()], 16).unwrap() ^ copy;
        text.replace_range(last, &format!("{digits:04x}"));
    }
    text
}

impl Team {
    pub(crate) async fn new(org: &Org) -> Team {
        let (manager, interviewer) = (org.person("manager").await, org.person("interviewer").await);
        let mut team = Team { manager, interviewer, position: String::new() };
        team.open_position().await;
        team
    }

    /// Switches to a new position with the rounds `first` and `second`.
    pub(crate) async fn open_position(&mut self) {
        let panel = [&self.interviewer.id];
        let round = |id| json!({"id": id, "title": id, "minutes": 45, "interviewers": panel});
        let rounds = [round("first"), round("second")];
        let body = json!({"title": "Baker", "rounds": rounds, "asks_demographics": true});
        self.position = text(&self.manager.api.post("/api/v1/positions", body).await.ok(201)["id"]);
    }

    /// The path of the position, followed by `rest`.
    pub(crate) fn path(&self, rest: &str) -> String {
        format!("/api/v1/positions/{}{rest}", self.position)
    }

    /// The id of a new candidate without an account.
    pub(crate) async fn candidate(&self) -> String {
        self.enter(&fresh_email("applicant")).await
    }

    /// Makes this email address a candidate, and returns the person's id.
    pub(crate) async fn enter(&self, email: &str) -> String {
        let body = json!({"candidates": [{"email": email}]});
        self.manager.api.post(&self.path("/candidates"), body).await.ok(200);
        let position = self.manager.api.get(&self.path("")).await.ok(200);
        let mut people = position["people"].as_array().unwrap().iter();
        text(&people.find(|one| one["email"] == email).unwrap()["person_id"])
    }

    /// The request body that schedules an interview this many hours from now.
    pub(crate) fn appointment(candidate: &str, round: &str, hours: i64) -> Value {
        let starts_at = in_hours(hours);
        json!({"candidate": candidate, "round": round, "starts_at": starts_at,
            "time_zone": "Etc/UTC"})
    }

    /// Schedules an interview, and returns its path.
    pub(crate) async fn schedule(&self, candidate: &str, round: &str, hours: i64) -> String {
        let body = Team::appointment(candidate, round, hours);
        let created = self.manager.api.post(&self.path("/interviews"), body).await.ok(201);
        format!("/api/v1/interviews/{}", text(&created["interview_id"]))
    }

    /// The path of a new interview that has taken place.
    pub(crate) async fn finished(&self, candidate: &str, round: &str) -> String {
        let interview = self.schedule(candidate, round, -48).await;
        for step in ["start", "finish"] {
            self.interviewer.api.post(&format!("{interview}/{step}"), json!({})).await.ok(200);
        }
        interview
    }

    /// Submits the interviewer's scorecard.
    pub(crate) async fn rate(&self, interview: &str) {
        let (api, card) = (&self.interviewer.api, format!("{interview}/scorecards/me"));
        api.put(&card, json!({"recommendation": "yes"})).await.ok(200);
        api.post(&format!("{card}/submit"), json!({})).await.ok(200);
    }

    /// Decides as the manager, with or without scorecards.
    pub(crate) async fn decide(&self, interview: &str, outcome: &str) {
        let body = json!({"outcome": outcome, "reason": "As seen", "anyway": "No time to wait"});
        self.manager.api.post(&format!("{interview}/decision"), body).await.ok(200);
    }
}
