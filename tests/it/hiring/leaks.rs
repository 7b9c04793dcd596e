//! No route leaks hidden scorecard data. Puts marker words in one interviewer's scorecard, then
//! reads every route as every role, before and after the scorecards become visible.
//!
//! **Invariant:** visible markers must be found too, so that a scan that sees nothing fails.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;

use hyper::Method;
use serde_json::{Value, json};

use super::{COMPETENCIES, add_member, card, kit, panel, position, publish, schedule, submit};
use crate::api::{Api, KeepAlive, Reply, text};
use crate::deadline::until;
use crate::fixtures;
use crate::http::routes::{NOWHERE, Route, routes};
use crate::org::{Org, Person};
use crate::socket::Socket;

/// In the kit, which all interviewers may read.
const KIT: &[&str] = &["vimkit"];

/// In the interviewers' notes, which they share from the start.
const NOTE: &[&str] = &["vimnote"];

/// On the first submitted scorecard, the only one with a rating of 5.
const CARD: &[&str] = &["\"rating\":5", "vimevidence", "vimsummary", "vimamendment"];

/// In that scorecard's private note.
const PRIVATE: &[&str] = &["vimprivate"];

/// On the second interviewer's scorecard, which is submitted later.
const SECOND: &[&str] = &["vimsecond"];

/// In the decision, which was made before all scorecards were in.
const DECISION: &[&str] = &["vimdecision", "vimanyway"];

const ALL: [&[&str]; 6] = [KIT, NOTE, CARD, PRIVATE, SECOND, DECISION];

/// The backup holds the whole state, including drafts and private notes. It is for the operator,
/// who has the files anyway.
const WHOLE_STATE: &str = "/api/v1/admin/backup";

/// Routes that return more with these query strings.
const EXTRA_QUERIES: &[(&str, &str)] = &[
    ("/{person}/record", "?format=csv"),
    ("/{person}/record", "?format=html"),
    ("/interviews/{id}/export", "?format=csv"),
    ("/interviews/{id}/export", "?format=html"),
    ("/kits/{id}/changes", "?from=1&to=1"),
    ("/api/v1/fairness", "?format=csv"),
    ("/api/v1/admin/audit", "?limit=1000"),
];

/// Existing ids to use as path parameters.
pub(super) struct PathIds {
    pub(super) interview: String,
    pub(super) position: String,
    pub(super) kit: String,
    /// The candidate.
    pub(super) person: String,
    /// A calendar feed token.
    pub(super) calendar: String,
}

impl PathIds {
    /// Every GET response that this client gets, with its route.
    pub(super) async fn read_all(&self, all: &[Route], api: &Api) -> Vec<(String, String)> {
        let mut read = Vec::new();
        let mut connection = KeepAlive::default();
        let reads = |route: &&Route| route.method == Method::GET && route.path != WHOLE_STATE;
        for route in all.iter().filter(reads) {
            let path = self.filled(route);
            let more = EXTRA_QUERIES.iter().filter(|(end, _)| route.path.ends_with(*end));
            for query in [""].into_iter().chain(more.map(|(_, query)| *query)) {
                let call = api.call(Method::GET, &format!("{path}{query}"));
                let reply = call.send_on(&mut connection).await;
                let body = response_text(&reply);
                assert!(reply.status != 429 && reply.status != 500, "{}: {body}", route.path);
                read.push((format!("{}{query}", route.path), body));
            }
        }
        assert!(read.len() > 60, "the document has all routes: {}", read.len());
        read
    }

    fn filled(&self, route: &Route) -> String {
        let id = match route.path.split('/').nth(3) {
            Some("interviews" | "rooms") => &self.interview,
            Some("positions") => &self.position,
            Some("kits") => &self.kit,
            _ => &self.person,
        };
        route.filled_with(|name| match name {
            "{id}" => id,
            "{person}" => &self.person,
            "{token}" => &self.calendar,
            _ => NOWHERE,
        })
    }
}

/// A response's text, including the files in an archive, with JSON in compact form.
fn response_text(reply: &Reply) -> String {
    let mut content = reply.text();
    if reply.header("content-type") == "application/zip" {
        content = unpacked(reply).into_values().collect();
    }
    content.retain(|c| !matches!(c, ' ' | '\\'));
    content
}

/// The files of an archive by their names.
pub(crate) fn unpacked(reply: &Reply) -> BTreeMap<String, String> {
    let mut archive = zip::ZipArchive::new(std::io::Cursor::new(reply.body.to_vec())).unwrap();
    let mut files = BTreeMap::new();
    for n in 0..archive.len() {
        let mut file = archive.by_index(n).unwrap();
        let name = file.name().unwrap().into_owned();
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).unwrap();
        files.insert(name, String::from_utf8_lossy(&bytes).into_owned());
    }
    files
}

fn words_in(content: &str) -> BTreeSet<&'static str> {
    ALL.concat().into_iter().filter(|word| content.contains(word)).collect()
}

/// Everyone involved in one interview. The admin owns it and is also an interviewer.
struct Cast {
    org: Org,
    /// Submits the first scorecard.
    ann: Person,
    ben: Person,
    /// The decider, who is not a member.
    manager: Person,
    guest: Person,
    watcher: Person,
    /// An interviewer who is not a member.
    other: Person,
    live: Value,
    ids: PathIds,
    all: Vec<Route>,
}

impl Cast {
    async fn set_up() -> Cast {
        let org = Org::start().await;
        let (ann, ben) = (org.person("interviewer").await, org.person("interviewer").await);
        let (manager, guest) = (org.person("manager").await, org.person("candidate").await);
        let (watcher, other) = (org.person("observer").await, org.person("interviewer").await);
        let mut whole = kit(&COMPETENCIES);
        whole["title"] = json!("vimkit");
        whole["competencies"][0]["anchors"][4] = json!("vimkit");
        whole["questions"][0]["text"] = json!("vimkit?");
        let kit = publish(&ann.api, whole).await;
        let admin = &org.admin;
        let opening = position(admin, Some(&kit), &[admin, &ann, &ben]).await;
        let live = schedule(admin, &opening, &guest).await;
        assert_eq!(live["owner"], admin.id.as_str());
        add_member(admin, &live, &watcher, "observer").await;
        admin.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
        let asked = json!({"text": "What brings you here?"});
        let asked = admin.api.post(&fixtures::path(&live, "/questions"), asked).await.ok(201);
        let answer = json!({"question_id": asked["question_id"], "text": fixtures::ANSWER});
        guest.api.post(&fixtures::path(&live, "/answers"), answer).await.ok(201);
        let calendar = text(&ann.api.post("/api/v1/me/calendar", json!({})).await.ok(201)["url"]);
        let ids = PathIds {
            interview: fixtures::id(&live),
            position: text(&opening["id"]),
            kit,
            person: guest.id.clone(),
            calendar: calendar.rsplit('/').next().unwrap().to_owned(),
        };
        let all = routes(&org.node.api().get("/api/openapi.json").await.ok(200));
        Cast { org, ann, ben, manager, guest, watcher, other, live, ids, all }
    }

    /// Puts every marker on Ann's scorecard and submits it.
    async fn ann_rates(&self) {
        let mut first = card(&COMPETENCIES, 5);
        first["ratings"][0]["evidence"] = json!("vimevidence");
        first["summary"] = json!("vimsummary");
        first["private_note"] = json!("vimprivate");
        submit(&self.ann, &self.live, first).await;
        let later = json!({"reason": "vimamendment", "recommendation": "no"});
        let path = fixtures::path(&self.live, "/scorecards/me/amendments");
        self.ann.api.post(&path, later).await.ok(200);
    }

    /// Joins every member from the first event, each with the markers that they may receive.
    async fn enter(&self) -> Vec<(Vec<&'static str>, Socket)> {
        let mut room = Vec::new();
        let interviewers = [KIT, NOTE].concat();
        for (person, may) in [
            (&self.ann, &interviewers),
            (&self.ben, &interviewers),
            (&self.org.admin, &interviewers),
            (&self.guest, &Vec::new()),
            (&self.watcher, &Vec::new()),
        ] {
            let socket = Socket::join(&person.api, &self.live, Some(0)).await;
            room.push((may.clone(), socket));
        }
        room
    }

    /// Reads everything as each person and compares it with what they may see. For the candidate,
    /// the observer and non-members that never changes.
    async fn compare(&self, staff: [Vec<&'static str>; 4]) {
        let [ann, ben, admin, manager] = staff;
        let nobody = self.org.node.api();
        for (who, api, open) in [
            ("ann", &self.ann.api, ann),
            ("ben", &self.ben.api, ben),
            ("admin", &self.org.admin.api, admin),
            ("manager", &self.manager.api, manager),
            ("candidate", &self.guest.api, Vec::new()),
            ("observer", &self.watcher.api, Vec::new()),
            ("other interviewer", &self.other.api, KIT.to_vec()),
            ("nobody", &nobody, Vec::new()),
        ] {
            let mut found: BTreeMap<&str, Vec<String>> = BTreeMap::new();
            for (route, body) in self.ids.read_all(&self.all, api).await {
                for word in words_in(&body) {
                    found.entry(word).or_default().push(route.clone());
                }
            }
            let words: BTreeSet<&str> = found.keys().copied().collect();
            let open: BTreeSet<&str> = open.into_iter().collect();
            assert_eq!(words, open, "{who}: {found:#?}");
        }
    }
}

/// The aggregate statistics that this client gets.
async fn aggregates(api: &Api) -> Vec<Value> {
    let mut all = Vec::new();
    for path in ["reliability", "me/rating", "fairness", "admin/stats"] {
        let reply = api.get(&format!("/api/v1/{path}")).await;
        let mut sums = if reply.status == 200 { reply.json() } else { json!({}) };
        // The database size reveals nothing.
        sums["state_bytes"] = Value::Null;
        all.push(sums);
    }
    all
}

/// Checks everything that these sockets received.
async fn check_sockets(room: Vec<(Vec<&'static str>, Socket)>) {
    for (may, mut socket) in room {
        let frames = socket.settle().await;
        let mut received = json!([socket.welcome, socket.events, frames]).to_string();
        received.retain(|c| !matches!(c, ' ' | '\\'));
        let found = words_in(&received);
        assert!(found.iter().all(|word| may.contains(word)), "{found:?} in {received}");
    }
}

#[tokio::test]
async fn no_route_leaks_hidden_scorecard_data() {
    let cast = Cast::set_up().await;
    let waiting = [&cast.ben.api, &cast.org.admin.api, &cast.manager.api];
    let mut before = Vec::new();
    for api in waiting {
        before.push(aggregates(api).await);
    }
    let mut room = cast.enter().await;
    room[0].1.act(json!({"type": "note", "id": "n", "text": "vimnote"})).await;
    cast.ann_rates().await;
    let draft = json!({"summary": "vimsecond"});
    cast.ben.api.put(&fixtures::path(&cast.live, "/scorecards/me"), draft).await.ok(200);
    for (api, before) in waiting.into_iter().zip(before) {
        assert_eq!(aggregates(api).await, before, "no sum tells of a scorecard that is closed");
    }
    let decision = json!({"outcome": "advance", "reason": "vimdecision", "anyway": "vimanyway"});
    cast.manager.api.post(&fixtures::path(&cast.live, "/decision"), decision).await.ok(200);
    check_sockets(room).await;
    cast.compare([
        [KIT, NOTE, CARD, PRIVATE, DECISION].concat(),
        [KIT, NOTE, SECOND].concat(),
        [KIT, NOTE].concat(),
        // The decision ends the wait for a manager who is not on the panel.
        [KIT, NOTE, CARD, DECISION].concat(),
    ])
    .await;

    let room = cast.enter().await;
    let mut second = card(&COMPETENCIES, 2);
    second["summary"] = json!("vimsecond");
    submit(&cast.ben, &cast.live, second).await;
    submit(&cast.org.admin, &cast.live, card(&COMPETENCIES, 3)).await;
    check_sockets(room).await;
    cast.org.admin.api.post(&fixtures::path(&cast.live, "/finish"), json!({})).await.ok(200);
    until("the report", async || {
        let report = cast.ann.api.get(&fixtures::path(&cast.live, "/report")).await;
        (report.status == 200).then_some(())
    })
    .await;
    let open = [KIT, NOTE, CARD, SECOND, DECISION].concat();
    let own = [open.as_slice(), PRIVATE].concat();
    cast.compare([own, open.clone(), open.clone(), open]).await;
    let agreement = &aggregates(&cast.manager.api).await[0];
    assert_eq!(agreement["n_ratings"], 6, "now it counts: {agreement}");
}

#[tokio::test]
async fn personal_export_contains_only_the_callers_own_scorecard() {
    // Use a separate node: concurrent exports are limited, and other tests use the shared one.
    let org = Org::start().await;
    let (ann, ben) = (org.person("interviewer").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
    let live = panel(&kit, &[&ann, &ben], &guest).await;
    for (person, name) in [(&ann, "ann"), (&ben, "ben")] {
        let mut whole = card(&COMPETENCIES, 4);
        whole["summary"] = json!(format!("vimsummary-{name}"));
        whole["private_note"] = json!(format!("vimprivate-{name}"));
        submit(person, &live, whole).await;
    }
    for (person, own) in [(&ann, "ann"), (&ben, "ben"), (&guest, "")] {
        let reply = person.api.get("/api/v1/me/export").await;
        assert_eq!(reply.status, 200, "{}", reply.text());
        let file: String = unpacked(&reply).into_values().collect();
        for name in ["ann", "ben"] {
            for field in ["summary", "private"] {
                let there = file.contains(&format!("vim{field}-{name}"));
                assert_eq!(there, name == own, "{field} of {name} for {own:?}");
            }
        }
    }
}
