//! What staff, the applicant and the clock can do to an application.

use greenroom_domain::time::Time;
use hyper::Method;
use serde_json::{Value, json};

use self::Step::*;
use super::{Life, NO_LIMITS, ROUNDS, Request};
use crate::api::{Api, Reply, text};
use crate::hiring::{card, in_days, intake};
use crate::operations::shifted_clock::{CONFIRM, date};
use crate::org::{PASSWORD, Person, token_of};

const HOUR_MS: i64 = 60 * 60 * 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    SendLink,
    Schedule,
    Interview,
    UndoInterview,
    Decide,
    Reject,
    RecordAnswer,
    Reinstate,
    WriteRejection,
    MarkTold,
    Move,
    Skip,
    Book,
    ApplyAgain,
    Withdraw,
    Repeat,
    Wait,
}

/// How likely each step is, among those that have a subject.
pub(super) const WEIGHTS: [(Step, usize); 17] = [
    (SendLink, 5),
    (Schedule, 6),
    (Interview, 24),
    (UndoInterview, 4),
    (Decide, 8),
    (Reject, 1),
    (RecordAnswer, 6),
    (Reinstate, 8),
    (WriteRejection, 10),
    (MarkTold, 4),
    (Move, 1),
    (Skip, 1),
    (Book, 3),
    (ApplyAgain, 3),
    (Withdraw, 1),
    (Repeat, 2),
    (Wait, 1),
];

impl Life<'_> {
    /// Returns whether the step succeeded, or `None` if it has no subject.
    pub(super) async fn take(&mut self, step: Step) -> Option<bool> {
        let reply = match step {
            SendLink | Schedule | Move | Skip => self.on_round(step).await,
            Interview | UndoInterview | Decide => self.on_interview(step).await?,
            Reject | RecordAnswer | Reinstate | WriteRejection | MarkTold => {
                self.on_outcome(step).await?
            }
            Book => self.book().await?,
            ApplyAgain => self.apply_again().await,
            Withdraw => {
                let body = json!({"token": self.pick(&self.form_links.clone())?});
                let path = "/api/v1/applications/own/withdraw".to_owned();
                self.write(self.site.org.node.api(), Method::POST, path, body).await
            }
            Repeat => self.last.clone()?.send().await,
            Wait => {
                self.wait().await;
                return Some(true);
            }
        };
        assert!(reply.status < 500, "{}", reply.text());
        Some(reply.status < 300)
    }

    async fn write(&mut self, api: Api, method: Method, path: String, body: Value) -> Reply {
        let key = format!("{}-{}", self.person, self.now);
        let request = Request { api, method, path, body, key };
        let reply = request.send().await;
        self.last = (reply.status < 300).then_some(request);
        reply
    }

    async fn post(&mut self, path: String, body: Value) -> Reply {
        self.write(self.staff(), Method::POST, path, body).await
    }

    /// An hour that nobody has yet. It stays ahead when the clock moves once.
    fn free_time(&mut self) -> String {
        self.site.hours += 1;
        let day = &in_days(self.site.days + 5)[..10];
        let midnight = Time::parse(&format!("{day}T00:00:00Z")).unwrap();
        midnight.plus_ms(self.site.hours * HOUR_MS).to_string()
    }

    async fn on_round(&mut self, step: Step) -> Reply {
        let (index, person) = (self.below(ROUNDS.len()), self.person.clone());
        let (round, time) = (ROUNDS[index], self.free_time());
        let (rest, body) = match step {
            SendLink => {
                ("/booking-links", json!({"candidate": person, "round": round, "times": [time]}))
            }
            Schedule => {
                let body = json!({"candidate": person, "round": round, "starts_at": time,
                    "time_zone": "Etc/UTC"});
                ("/interviews", body)
            }
            Move => ("/pipeline/move", json!({"people": [person], "round": round})),
            _ => ("/pipeline/skip", json!({"people": [person], "round": round})),
        };
        let reply = self.post(self.path(rest), body).await;
        match step {
            _ if reply.status >= 300 => {}
            SendLink => {
                self.booking_links.insert(token_of(&reply.json()["url"]), index);
                self.sent[index] = self.now;
            }
            Move => self.held.clear(),
            Skip => self.held.retain(|_, (other, _)| *other != index),
            _ => {}
        }
        reply
    }

    async fn on_interview(&mut self, step: Step) -> Option<Reply> {
        let state = if step == Interview { "scheduled" } else { "finished" };
        let chosen = self.pick(&self.interviews(state))?;
        let (id, staff) = (text(&chosen["interview_id"]), self.staff());
        let path = |rest: &str| format!("/api/v1/interviews/{id}{rest}");
        self.entered.remove(&id);
        Some(match step {
            Interview => {
                staff.post(&path("/start"), json!({})).await.ok(200);
                let round = ROUNDS.iter().position(|round| chosen["round"] == *round)?;
                self.held.insert(id.clone(), (round, self.now));
                self.post(path("/finish"), json!({})).await
            }
            UndoInterview => {
                let reply = self.post(path("/reopen"), json!({})).await;
                self.held.retain(|other, _| *other != id || reply.status >= 300);
                reply
            }
            _ => {
                if chosen["decision"].is_null() {
                    staff.put(&path("/scorecards/me"), card(&[], 3)).await.ok(200);
                    staff.post(&path("/scorecards/me/submit"), json!({})).await.ok(200);
                }
                let outcome = self.pick(&["advance", "hold", "offer", "decline"])?;
                let body = json!({"outcome": outcome, "reason": "As seen", "anyway": "No time"});
                self.post(path("/decision"), body).await
            }
        })
    }

    async fn on_outcome(&mut self, step: Step) -> Option<Reply> {
        let person = self.person.clone();
        let (rest, body) = match step {
            WriteRejection | MarkTold if self.row["not_told"] != true => return None,
            Reinstate if self.row["status"].is_null() => return None,
            RecordAnswer if self.stage() != "offer" => return None,
            WriteRejection => {
                let email = json!({"person_id": person, "subject": "Sorry", "text": "Not now."});
                let body = json!({"emails": [email], "is_rejection": true,
                    "send_at": in_days(self.site.days + 1)});
                return Some(self.post(self.path("/decision-emails"), body).await);
            }
            MarkTold => ("/pipeline/marks", json!({"people": [person], "told": true})),
            _ => {
                let status = match step {
                    Reject => Some("rejected"),
                    RecordAnswer => self.pick(&["hired", "offer_declined"]),
                    _ => None,
                };
                ("/pipeline/status", json!({"people": [person], "status": status}))
            }
        };
        Some(self.write(self.staff(), Method::PUT, self.path(rest), body).await)
    }

    /// Uses any link that the applicant ever got.
    async fn book(&mut self) -> Option<Reply> {
        let mut tokens: Vec<_> = self.booking_links.clone().into_iter().collect();
        tokens.sort_by_key(|(_, round)| *round);
        let (token, visitor) = (self.pick(&tokens)?.0, self.site.org.node.api());
        let page = visitor.post("/api/v1/booking/slots", json!({"token": token})).await.json();
        let slot = page["slots"].get(0).cloned().unwrap_or_else(|| self.free_time().into());
        let rest = if page["state"] == "booked" { "/reschedule" } else { "" };
        let body = json!({"token": token, "starts_at": slot});
        Some(self.write(visitor, Method::POST, format!("/api/v1/booking{rest}"), body).await)
    }

    async fn apply_again(&mut self) -> Reply {
        let site = &*self.site;
        let token = intake::link((&site.org, &site.smtp), &site.position, &self.email).await;
        self.check_form(&token).await;
        self.form_links.push(token.clone());
        self.last = None;

        let answers = r#"[{"question": "Why?", "answer": "Rye"}]"#;
        let (visitor, cv) = (self.site.org.node.api(), format!("Baker {}", self.now));
        let fields = [("token", token.as_str()), ("answers", answers)];
        intake::form(&visitor, "/api/v1/applications/confirm", &fields, &cv).send().await
    }

    /// Two days pass, which is longer than any rejection is held.
    async fn wait(&mut self) {
        let site = &mut *self.site;
        site.days += 2;
        site.clock.set_with(&mut site.org.node, site.days, &[NO_LIMITS]);
        site.org.node.restart();

        let visitor = site.org.node.api();
        let login = json!({"email": site.org.admin.email, "password": PASSWORD});
        let login = visitor.post("/api/v1/auth/login", login).await.ok(200);
        site.org.admin = Person::of(&visitor, login);
        // It is refused if the node has no doubt about the date.
        let confirmed = site.org.admin.api.post(CONFIRM, json!({"date": date(site.days)})).await;
        assert!(matches!(confirmed.status, 204 | 409), "{}", confirmed.text());
        self.entered.clear();
        self.last = None;
    }
}
