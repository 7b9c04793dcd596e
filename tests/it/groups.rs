//! Groups, assignments, hand-ins and comments. `privacy/hand_ins` has erasure, holds and exports.

mod access;
mod assignments;
mod audit;
mod class_list;
mod comments;
mod emails;
mod excuses;
mod export;
mod forgot_password;
mod hand_ins;
mod invitations;
mod joining;
mod last_coach;
mod limits;
mod lists;
mod membership;
mod opening;
mod outcomes;
mod practice_reminders;
mod private_work;
mod record;
mod retries;
mod roster;
mod same_questions;
mod second_accounts;
mod term_copies;
mod upgrade;

use serde_json::{Value, json};

use crate::api::{Api, Reply, items, text};
use crate::fixtures::{self, ANSWER, QUESTIONS, id, path};
use crate::org::{Org, Person, token_of};

const GROUPS: &str = "/api/v1/groups";
const PRACTICES: &str = "/api/v1/me/practices";
const OWN_ASSIGNMENTS: &str = "/api/v1/me/assignments";

/// A group with one coach, and an assignment of two questions.
pub(crate) struct Class {
    pub(crate) coach: Person,
    pub(crate) group: Value,
    pub(crate) assignment: Value,
}

impl Class {
    /// Its coach has no hiring rights.
    pub(crate) async fn new(org: &Org) -> Class {
        Class::of(coach(org, "candidate").await).await
    }

    async fn of(coach: Person) -> Class {
        let group = coach.api.post(GROUPS, json!({"name": "Spring"})).await.ok(201);
        let mut class = Class { coach, group, assignment: Value::Null };
        let body = json!({"title": "Week 1", "questions": QUESTIONS[..2],
            "due_at": "2099-01-08T17:00:00Z"});
        class.assignment = class.assign(body).await.ok(201);
        class
    }

    pub(crate) fn group_path(&self, rest: &str) -> String {
        format!("{GROUPS}/{}{rest}", id(&self.group))
    }

    pub(crate) fn assignment_path(&self, rest: &str) -> String {
        format!("/api/v1/assignments/{}{rest}", id(&self.assignment))
    }

    async fn assign(&self, body: Value) -> Reply {
        self.coach.api.post(&self.group_path("/assignments"), body).await
    }

    async fn change(&self, body: Value) -> Reply {
        self.coach.api.patch(&self.group_path(""), body).await
    }

    async fn set_coaches(&self, coaches: &[&Person]) -> Reply {
        let ids: Vec<&String> = coaches.iter().map(|coach| &coach.id).collect();
        self.coach.api.put(&self.group_path("/coaches"), json!({"person_ids": ids})).await
    }

    pub(crate) async fn join(&self, person: &Person) -> Reply {
        let body = json!({"token": token_of(&self.group["join_url"])});
        person.api.post("/api/v1/groups/join", body).await
    }

    pub(crate) async fn member(&self, org: &Org) -> Person {
        let person = org.person("candidate").await;
        self.join(&person).await.ok(200);
        person
    }

    async fn plan(&self, member: &Person) -> Reply {
        member.api.post(PRACTICES, json!({"assignment_id": self.assignment["id"]})).await
    }

    /// A running practice whose first question has this answer.
    async fn practise(&self, member: &Person, words: &str) -> Value {
        answer_first(&member.api, &self.plan(member).await.ok(201), words).await
    }

    /// The same, handed in.
    pub(crate) async fn handed_in(&self, member: &Person, words: &str) -> Value {
        let practice = self.practise(member, words).await;
        hand_in(member, &practice).await.ok(200);
        practice
    }

    async fn open(&self, practice: &Value) -> Reply {
        self.coach.api.get(&path(practice, "/hand-in")).await
    }

    pub(crate) async fn draft(&self, practice: &Value, body: Value) -> Reply {
        self.coach.api.post(&path(practice, "/hand-in/comments"), body).await
    }

    async fn send(&self, practice: &Value) -> Reply {
        self.coach.api.post(&path(practice, "/hand-in/send"), json!({})).await
    }

    /// Sends a comment on the first answer.
    pub(crate) async fn comment(&self, practice: &Value, words: &str) {
        self.draft(practice, json!({"text": words, "answer_id": answer_id(practice)}))
            .await
            .ok(201);
        self.send(practice).await.ok(204);
    }

    pub(crate) async fn roster(&self, query: &str) -> Value {
        self.coach.api.get(&self.assignment_path(&format!("/roster?{query}"))).await.ok(200)
    }

    pub(crate) async fn table(&self, query: &str) -> Value {
        self.coach.api.get(&self.group_path(&format!("/table?{query}"))).await.ok(200)
    }

    /// Some fields of the table's first cell.
    async fn cell(&self, fields: &[&str]) -> Value {
        pick(&self.table("").await["items"][0]["cells"][0], fields)
    }

    /// A running practice with only these questions, each answered.
    async fn answer(&self, member: &Person, answers: &[(usize, &str)]) -> Value {
        let positions: Vec<usize> = answers.iter().map(|(position, _)| *position).collect();
        let body =
            json!({"assignment_id": self.assignment["id"], "assignment_questions": positions});
        let planned = member.api.post(PRACTICES, body).await.ok(201);

        let started = member.api.post(&path(&planned, "/start"), json!({})).await.ok(200);
        for (n, (_, words)) in answers.iter().enumerate() {
            fixtures::answer(&member.api, &started, n, words).await;
        }
        member.api.get(&path(&planned, "")).await.ok(200)
    }

    /// The same, handed in.
    async fn round(&self, member: &Person, answers: &[(usize, &str)]) -> Value {
        let practice = self.answer(member, answers).await;
        hand_in(member, &practice).await.ok(200);
        practice
    }

    fn own_path(&self, rest: &str) -> String {
        format!("{OWN_ASSIGNMENTS}/{}{rest}", id(&self.assignment))
    }

    /// Some fields of the roster's first row.
    async fn row(&self, fields: &[&str]) -> Value {
        pick(&self.roster("question=0").await["items"][0], fields)
    }
}

/// A new person who may coach.
pub(crate) async fn coach(org: &Org, role: &str) -> Person {
    let person = org.person(role).await;
    org.admin.api.put(&format!("/api/v1/people/{}/coach", person.id), json!({})).await.ok(204);
    person
}

/// A class, its only member, and their hand-in.
pub(crate) async fn with_hand_in(org: &Org) -> (Class, Person, Value) {
    let class = Class::new(org).await;
    let member = class.member(org).await;
    let practice = class.handed_in(&member, ANSWER).await;
    (class, member, practice)
}

/// A practice's assignment and comments, as its owner sees them.
pub(crate) async fn coaching(member: &Person, practice: &Value) -> Value {
    member.api.get(&path(practice, "/coaching")).await.ok(200)
}

pub(crate) fn draft_path(practice: &Value, draft: &Value) -> String {
    path(practice, &format!("/hand-in/comments/{}", id(draft)))
}

async fn answer_first(api: &Api, planned: &Value, words: &str) -> Value {
    let started = api.post(&path(planned, "/start"), json!({})).await.ok(200);
    fixtures::answer(api, &started, 0, words).await;
    api.get(&path(planned, "")).await.ok(200)
}

async fn hand_in(member: &Person, practice: &Value) -> Reply {
    member.api.call(hyper::Method::PUT, &path(practice, "/hand-in")).send().await
}

async fn list(person: &Person, path: &str) -> Vec<Value> {
    items(&person.api.get(path).await.ok(200))
}

fn answer_id(practice: &Value) -> String {
    text(&practice["questions"][0]["answer_id"])
}

fn pick(value: &Value, fields: &[&str]) -> Value {
    fields.iter().map(|field| value[*field].clone()).collect()
}
