//! A live interview whose members join its call.

use std::net::SocketAddr;

use serde_json::{Value, json};
use str0m::net::Protocol;

use super::client::{Client, Offer, State};
use crate::api::{Api, Reply, text};
use crate::deadline::until;
use crate::org::{Org, Person};

/// A live interview and its members. The first is its owner.
pub(crate) struct Interview {
    pub(crate) live: Value,
    pub(crate) members: Vec<Person>,
}

impl Interview {
    /// Creates one with an owner and a further member for each part.
    pub(crate) async fn with(org: &Org, parts: &[&str]) -> Interview {
        let owner = org.person("interviewer").await;
        let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
        let mut interview = Interview { live, members: vec![owner] };
        for part in parts {
            let person = org.person(part).await;
            let body = json!({"person_id": person.id, "part": part});
            interview.members[0].api.post(&interview.path("/members"), body).await.ok(201);
            interview.members.push(person);
        }
        interview
    }

    pub(crate) fn path(&self, rest: &str) -> String {
        format!("/api/v1/interviews/{}{rest}", text(&self.live["id"]))
    }

    /// Sends an offer with microphone and camera on, and any further fields.
    pub(crate) async fn offer(&self, api: &Api, sdp: &str, more: Value) -> Reply {
        let mut body = json!({"offer": sdp, "microphone": true, "camera": true});
        body.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
        api.put(&self.path("/call/me"), body).await
    }

    /// Joins with a small video, and waits for the first roster.
    pub(crate) async fn join(&self, api: &Api, tag: u8, protocol: Protocol) -> Client {
        self.join_at(api, tag, protocol, None).await
    }

    /// The same through one of the announced addresses, by default the first.
    pub(crate) async fn join_at(
        &self,
        api: &Api,
        tag: u8,
        protocol: Protocol,
        server: Option<SocketAddr>,
    ) -> Client {
        let offer = Offer::new();
        let joined = self.offer(api, &offer.sdp, json!({"device": tag.to_string()})).await.ok(200);
        let state = State { tag, video_rates: [10, 0], ..State::default() };
        let server = server.unwrap_or_else(|| address(&joined));
        let candidate = format!(" {} {} typ ", server.ip(), server.port());
        let answer = text(&joined["answer"]);
        let is_kept = |line: &&str| !line.starts_with("a=candidate") || line.contains(&candidate);
        let answer: String = answer.split_inclusive('\n').filter(is_kept).collect();
        let client = offer.connect(&answer, (protocol, server), state).await;
        until("a roster", async || client.state().roster.is_object().then_some(())).await;
        client
    }
}

/// The first address that a join announced.
pub(crate) fn address(joined: &Value) -> SocketAddr {
    text(&joined["addresses"][0]).parse().unwrap()
}
