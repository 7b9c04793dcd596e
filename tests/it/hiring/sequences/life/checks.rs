//! What must hold after each step of an application.

use greenroom_domain::hiring::pipeline::PipelineStage;
use serde_json::{Value, json};

use super::{Life, Step};
use crate::api::{Api, text};
use crate::deadline::until;
use crate::hiring::access::count;
use crate::hiring::candidate_page::page;
use crate::hiring::invitation;
use crate::org::Person;
use crate::socket::Socket;

/// The stages in which staff have settled the rounds, or have yet to begin them.
const SETTLED: [&str; 7] =
    ["new", "on_hold", "offer", "hired", "offer_declined", "rejected", "withdrawn"];

fn order(row: &Value) -> usize {
    serde_json::from_value::<PipelineStage>(row["stage"].clone()).unwrap().order()
}

impl Life<'_> {
    pub(super) async fn check(&mut self, step: Step, before: &Value) {
        self.check_stage(step, before).await;
        self.check_links().await;
        self.check_emails();
        self.check_rooms().await;
    }

    /// Only staff move a candidate back. A new application does so only with a task for them.
    async fn check_stage(&self, step: Step, before: &Value) {
        let (was, is) = (text(&before["stage"]), self.stage());
        match step {
            Step::Repeat | Step::Wait => {
                let place = |row: &Value| json!([row["stage"], row["round"], row["interviews"]]);
                assert_eq!(place(&self.row), place(before), "nobody did anything new");
            }
            Step::Book => {
                let is_back = order(&self.row) < order(before);
                assert!(!is_back, "a link took the candidate from {was} back to {is}");
            }
            Step::ApplyAgain if is != was => {
                assert!(matches!(was.as_str(), "rejected" | "withdrawn" | "offer_declined"));
                let today = self.staff().get("/api/v1/me/today?limit=100").await.ok(200);
                let mut tasks = today["alerts"].as_array().into_iter().flatten();
                let is_seen =
                    tasks.any(|one| one["kind"] == "reapplied" && one["person_id"] == *self.person);
                assert!(is_seen, "applying again undid the stage {was}, and nobody has a task");

                let profile = self.staff().get(&page(&self.person, "")).await.ok(200);
                let is_kept = was != "rejected" || profile["earlier_cvs"][0].is_object();
                assert!(is_kept, "the CV that was rejected is gone");
            }
            _ => {}
        }
    }

    /// No link can book once the rounds are settled, or a later round has taken place.
    async fn check_links(&self) {
        let visitor = self.site.org.node.api();
        for (token, round) in &self.booking_links {
            let page = visitor.post("/api/v1/booking/slots", json!({"token": token})).await.json();
            if page["state"] != "open" {
                continue;
            }
            let stage = self.stage();
            assert!(!SETTLED.contains(&stage.as_str()), "an unused link works at {stage}: {page}");
            let is_later = |(other, at): &(usize, usize)| other > round && *at > self.sent[*round];
            assert!(!self.held.values().any(is_later), "a link outlives a later round: {page}");
        }
    }

    fn unsent_rejections(&self) -> i64 {
        let sql = format!(
            "SELECT count(*) FROM decision_email AS e JOIN delivery AS d USING (id)
             WHERE e.person = '{}' AND d.again_at IS NOT NULL",
            self.person
        );
        count(&self.site.org.node, &sql)
    }

    fn check_emails(&self) {
        let stage = self.stage();
        assert!(stage == "rejected" || self.unsent_rejections() == 0, "a rejection waits: {stage}");
    }

    /// A new link opens the sent application, unless the applicant knows that it has ended. The
    /// outbox is read last, because an email can go out at any moment.
    pub(super) async fn check_form(&self, token: &str) {
        let visitor = self.site.org.node.api();
        let link = visitor.post("/api/v1/applications/link", json!({"token": token})).await.ok(200);
        let knows = match self.stage().as_str() {
            "rejected" => self.row["not_told"] == false && self.unsent_rejections() == 0,
            stage => matches!(stage, "withdrawn" | "offer_declined"),
        };
        assert!(knows || link["has_applied"] == true, "the empty form gives the stage away");
    }

    /// Signs in with staff's copy of the guest link, which works until the email has gone out.
    async fn guest(&self, interview: &str) -> Api {
        let visitor = self.site.org.node.api();
        let accept = async |token: String| {
            visitor.post("/api/v1/auth/accept", json!({"token": token})).await
        };
        let path = format!("/api/v1/interviews/{interview}/appointment");
        let appointment = self.staff().get(&path).await.ok(200);
        let mut reply = accept(invitation(&appointment, &self.email)).await;

        if reply.json()["key"] == "link_is_copy" {
            let emailed = async || {
                let emails = self.site.smtp.emails_to(&self.email);
                let own = emails.iter().filter(|one| one.contains(&format!("UID:{interview}")));
                let (_, rest) = own.rev().find_map(|one| one.split_once("/invite#"))?;
                rest.split_whitespace().next().map(str::to_owned)
            };
            reply = accept(until("the invitation", emailed).await).await;
        }
        Person::of(&visitor, reply.ok(200)).api
    }

    /// Both sides get into the room of every scheduled interview.
    async fn check_rooms(&mut self) {
        // A worker is about to cancel those of a rejected candidate.
        if self.stage() == "rejected" {
            return;
        }

        for one in self.interviews("scheduled") {
            let id = text(&one["interview_id"]);
            if !self.entered.insert(id.clone()) {
                continue;
            }
            for member in [self.staff(), self.guest(&id).await] {
                Socket::join(&member, &json!({"id": id}), None).await;
                let room = member.get(&format!("/api/v1/interviews/{id}")).await.ok(200);
                assert!(matches!(text(&room["state"]).as_str(), "scheduled" | "lobby"), "{room}");
            }
        }
    }
}
