//! The hiring actions, each with a random author and subject.

use serde_json::{Value, json};

use self::Action::*;
use super::World;
use crate::api::{Api, Reply, items, text};
use crate::deadline::until;
use crate::hiring::access::{decide, set_status};
use crate::hiring::{at, card, in_days, intake};
use crate::org::{PASSWORD, Person, fresh_email, token_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Action {
    Add,
    Apply,
    EditRounds,
    SetOwner,
    Close,
    CloseAndTell,
    Reopen,
    SetStatus,
    Reject,
    Tell,
    MarkTold,
    Reinstate,
    Move,
    Skip,
    Schedule,
    SendLink,
    Write,
    Comment,
    ChangeAddress,
    Remove,
    Erase,
    Hold,
    Release,
    Book,
    Rebook,
    AskForTimes,
    Adjust,
    Withdraw,
    Reschedule,
    Cancel,
    Decline,
    Swap,
    ReplaceGuestLink,
    Interview,
    Rate,
    Decide,
    Disable,
    Enable,
    HandOver,
}

/// How often each action is to succeed in one sequence.
pub(super) const DECK: [(Action, usize); 39] = [
    (Add, 3),
    (Apply, 1),
    (EditRounds, 2),
    (SetOwner, 1),
    (Close, 1),
    (CloseAndTell, 1),
    (Reopen, 2),
    (SetStatus, 3),
    (Reject, 2),
    (Tell, 1),
    (MarkTold, 1),
    (Reinstate, 4),
    (Move, 2),
    (Skip, 1),
    (Schedule, 5),
    (SendLink, 7),
    (Write, 1),
    (Comment, 1),
    (ChangeAddress, 1),
    (Remove, 1),
    (Erase, 1),
    (Hold, 2),
    (Release, 1),
    (Book, 3),
    (Rebook, 1),
    (AskForTimes, 1),
    (Adjust, 1),
    (Withdraw, 1),
    (Reschedule, 2),
    (Cancel, 1),
    (Decline, 1),
    (Swap, 2),
    (ReplaceGuestLink, 1),
    (Interview, 2),
    (Rate, 2),
    (Decide, 2),
    (Disable, 2),
    (Enable, 1),
    (HandOver, 1),
];

impl World {
    /// Returns the response's status, or `None` if the action has no subject.
    pub(super) async fn perform(&mut self, action: Action) -> Option<u16> {
        let api = self.pick(&self.managers())?.api.clone();
        let reply = match action {
            Apply if self.is_closed() => return None,
            Apply => {
                intake::apply((&self.org, &self.smtp), &self.position, &fresh_email("new")).await;
                return Some(201);
            }
            Add | EditRounds | SetOwner | Close | CloseAndTell | Reopen => {
                self.on_position(&api, action).await
            }
            SetStatus | Reject | Reinstate | Move | Skip | Schedule | SendLink => {
                self.on_application(&api, action).await
            }
            Write | Tell | MarkTold => self.tell(&api, action).await,
            Erase => Some(self.erase(&self.any_candidate()?).await),
            Comment | ChangeAddress | Remove | Hold | Release => {
                self.on_records(&api, action).await
            }
            Book | Rebook | AskForTimes | Adjust | Withdraw => self.on_link(action).await,
            Reschedule | Cancel | Decline | Swap | ReplaceGuestLink | Interview | Rate | Decide => {
                self.on_interview(&api, action).await
            }
            Disable | Enable | HandOver => self.on_staff(action).await,
        }?;
        if reply.status >= 300 {
            let problem = reply.text();
            println!("{}", reply.json()["detail"]);
            assert!(reply.status < 500 && !problem.contains("the stored data"), "{problem}");
        } else if action == SendLink {
            self.copies.push(token_of(&reply.json()["url"]));
        }
        Some(reply.status)
    }

    fn any(&self, sql: &str) -> Option<String> {
        self.pick(&self.column(sql))
    }

    fn any_candidate(&self) -> Option<String> {
        self.any("SELECT person FROM applicant ORDER BY person")
    }

    fn any_time(&self) -> String {
        format!("{}T{:02}:00:00Z", &in_days(3 + self.below(9) as i64)[..10], self.below(24))
    }

    fn any_panel(&self) -> Vec<String> {
        let people = (0..=self.below(2)).filter_map(|_| self.pick(&self.active()[1..]));
        let mut ids: Vec<String> = people.map(|person| person.id.clone()).collect();
        ids.dedup();
        ids
    }

    async fn on_position(&self, api: &Api, action: Action) -> Option<Reply> {
        let path = |rest| at(&self.position, rest);
        Some(match action {
            Add => {
                let list = json!({"candidates": [{"email": fresh_email("added")}]});
                api.post(&path("/candidates"), list).await
            }
            EditRounds => {
                let mut ids = vec!["first", "second", "third", "fourth"];
                ids.remove(self.below(4));
                ids.rotate_left(self.below(3));
                let round = |id| {
                    let panel = self.any_panel();
                    json!({"id": id, "title": id, "minutes": 45, "interviewers": panel})
                };
                let rounds: Value = ids.into_iter().map(round).collect();
                api.put(&path(""), json!({"title": "Night baker", "rounds": rounds})).await
            }
            SetOwner => {
                api.put(&path("/owner"), json!({"owner": self.pick(&self.managers())?.id})).await
            }
            Close => api.post(&path("/close"), json!({})).await,
            CloseAndTell => {
                let preview = api.get(&path("/closing")).await.ok(200);
                let rejected = preview["not_told"].as_array()?;
                let chosen = [self.pick(&items(&preview))?].into_iter().chain(self.pick(rejected));
                let people: Vec<String> = chosen.map(|one| text(&one["person_id"])).collect();
                let message = json!({"subject": "Closed", "text": "The position is filled."});
                let body = json!({"people": people, "message": message});
                self.record_told(people, api.post(&path("/closing"), body).await)
            }
            _ => api.post(&path("/reopen"), json!({})).await,
        })
    }

    async fn on_application(&self, api: &Api, action: Action) -> Option<Reply> {
        let path = |rest| at(&self.position, rest);
        let person = self.any_candidate()?;
        let round = self.any("SELECT value ->> 'id' FROM position, json_each(body, '$.rounds')")?;
        let target = json!({"people": [person], "round": round});
        Some(match action {
            SetStatus => {
                let all = ["rejected", "withdrawn", "no_show", "new", "hired", "offer_declined"];
                set_status(api, &self.position, &person, self.pick(&all)).await
            }
            Reject => set_status(api, &self.position, &person, Some("rejected")).await,
            Reinstate => {
                let person = self.any("SELECT person FROM applicant_status ORDER BY at")?;
                set_status(api, &self.position, &person, None).await
            }
            Move => api.post(&path("/pipeline/move"), target).await,
            Skip => api.post(&path("/pipeline/skip"), target).await,
            Schedule => {
                let body = json!({"candidate": person, "round": round, "time_zone": "Asia/Tokyo",
                    "starts_at": self.any_time(), "interviewers": self.any_panel()});
                api.post(&path("/interviews"), body).await
            }
            _ => {
                let times: Vec<String> = (0..8).map(|_| self.any_time()).collect();
                let body = json!({"candidate": person, "round": round, "times": times,
                    "interviewers": self.any_panel(), "pool": self.below(2) == 0});
                api.post(&path("/booking-links"), body).await
            }
        })
    }

    async fn tell(&self, api: &Api, action: Action) -> Option<Reply> {
        let path = |rest| at(&self.position, rest);
        let person = if action == Write {
            self.any_candidate()?
        } else {
            let waiting = api.get(&path("/pipeline/ids?not_told=true")).await.ok(200);
            text(&self.pick(waiting["people"].as_array()?)?)
        };
        let reply = if action == MarkTold {
            api.put(&path("/pipeline/marks"), json!({"people": [person], "told": true})).await
        } else {
            let email = json!({"person_id": person, "subject": "News", "text": "Hello"});
            api.post(&path("/decision-emails"), json!({"emails": [email]})).await
        };
        Some(self.record_told(vec![person], reply))
    }

    fn record_told(&self, people: Vec<String>, reply: Reply) -> Reply {
        if reply.status < 300 {
            self.told.borrow_mut().extend(people);
        }
        reply
    }

    async fn on_records(&self, api: &Api, action: Action) -> Option<Reply> {
        let person = self.any_candidate()?;
        let (admin, account) = (&self.org.admin.api, format!("/api/v1/people/{person}"));
        Some(match action {
            Comment => {
                let path = format!("/api/v1/candidates/{person}/comments");
                api.post(&path, json!({"text": "Called them"})).await
            }
            ChangeAddress => admin.patch(&account, json!({"email": fresh_email("right")})).await,
            Remove => api.delete(&at(&self.position, &format!("/candidates/{person}"))).await,
            Hold => {
                let body = json!({"person_id": person, "reason": "A claim"});
                admin.post("/api/v1/admin/holds", body).await
            }
            _ => {
                let hold = self.any("SELECT id FROM hold WHERE ended_at IS NULL ORDER BY id")?;
                admin.delete(&format!("/api/v1/admin/holds/{hold}")).await
            }
        })
    }

    async fn on_link(&self, action: Action) -> Option<Reply> {
        let mut token = self.pick(&self.copies[self.copies.len().saturating_sub(4)..])?;
        let api = self.org.node.api();
        let page = api.post("/api/v1/booking/slots", json!({"token": token})).await.json();
        let slot = self.pick(page["slots"].as_array().map_or(&[][..], Vec::as_slice));
        let (rest, mut body) = match action {
            Book => ("", json!({"starts_at": slot?})),
            Rebook => ("/reschedule", json!({"starts_at": slot?})),
            AskForTimes => ("/no-time", json!({"note": "Evenings"})),
            Adjust => ("/adjustments", json!({"adjustments": {"more_time": 50}})),
            _ => {
                token = self.own_token(&token).await.filter(|_| page["details"].is_object())?;
                ("/withdraw", json!({}))
            }
        };
        body["token"] = token.into();
        Some(api.post(&format!("/api/v1/booking{rest}"), body).await)
    }

    /// The emailed token of the link with this copy. Both start with the link's id.
    async fn own_token(&self, copy: &str) -> Option<String> {
        let find = || self.emailed("/book#").into_iter().find(|own| own[..26] == copy[..26]);
        let due = "SELECT id FROM delivery WHERE again_at IS NOT NULL AND event = 'booking.link'";
        let has_arrived = async || (find().is_some() || self.column(due).is_empty()).then_some(());
        until("the link's email", has_arrived).await;
        find()
    }

    async fn on_interview(&self, api: &Api, action: Action) -> Option<Reply> {
        let state = if matches!(action, Rate | Decide) { "finished" } else { "scheduled" };
        let id =
            self.any(&format!("SELECT id FROM interview WHERE state = '{state}' ORDER BY id"))?;
        let path = |rest: &str| format!("/api/v1/interviews/{id}{rest}");
        let member = |part| {
            let filter = format!("interview = '{id}' AND part = '{part}'");
            self.any(&format!("SELECT person FROM member WHERE {filter} ORDER BY person"))
        };
        let interviewer = member("interviewer")?;
        let own = self.active().into_iter().find(|one| one.id == interviewer).map(|one| &one.api);
        Some(match action {
            Reschedule => {
                let panel = (self.below(2) == 0).then(|| self.any_panel());
                let body = json!({"starts_at": self.any_time(), "minutes": 45,
                    "time_zone": "Asia/Tokyo", "interviewers": panel});
                api.put(&path("/appointment"), body).await
            }
            Cancel => api.post(&path("/cancel"), json!({})).await,
            Decline => own?.put(&path("/attendance"), json!({"declined": true})).await,
            Swap => {
                let body = json!({"leaves": interviewer, "joins": self.any_panel().pop()?});
                api.post(&path("/substitutes"), body).await
            }
            ReplaceGuestLink => {
                api.post(&path(&format!("/members/{}/link", member("candidate")?)), json!({})).await
            }
            Interview => {
                own?.post(&path("/start"), json!({})).await;
                own?.post(&path("/finish"), json!({})).await
            }
            Rate => {
                own?.put(&path("/scorecards/me"), card(&[], 3)).await;
                own?.post(&path("/scorecards/me/submit"), json!({})).await
            }
            _ => {
                let outcome = self.pick(&["advance", "hold", "offer", "decline"])?;
                decide(api, &json!({"id": id}), outcome).await
            }
        })
    }

    async fn on_staff(&mut self, action: Action) -> Option<Reply> {
        let id = match action {
            Enable => self.any("SELECT id FROM person WHERE disabled AND role <> 'observer'")?,
            _ => self.any_panel().pop()?,
        };
        let (admin, account) = (&self.org.admin.api, format!("/api/v1/people/{id}"));
        if action == HandOver {
            let body = json!({"manager": self.pick(&self.managers())?.id,
                "interviewer": self.any_panel().pop(), "close_scorecards": self.below(2) == 0});
            return Some(admin.post(&format!("{account}/handover"), body).await);
        }
        let reply = admin.patch(&account, json!({"disabled": action == Disable})).await;
        if action == Enable {
            let person = self.staff.iter_mut().find(|person| person.id == id)?;
            let api = self.org.node.api();
            let body = json!({"email": person.email, "password": PASSWORD});
            *person = Person::of(&api, api.post("/api/v1/auth/login", body).await.ok(200));
        }
        Some(reply)
    }
}
