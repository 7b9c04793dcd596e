//! What admins, recruiters and IT do. An admin who is asked about two people answers truthfully.

use hyper::Method;
use serde_json::{Value, json};

use super::model::{Application, Form, NAMES, Presence, Typo, Who, cv};
use super::story::{Story, person_path};
use crate::api::{Reply, text};
use crate::hiring::{at, intake};
use crate::org::fresh_email;
use crate::privacy::typed_addresses::erase_class_row;

impl Story<'_> {
    /// Saves an account, and accepts the offer to take its address from a leaver.
    async fn save(&mut self, method: Method, path: &str, mut body: Value) -> Reply {
        let reply = self.admin.call(method.clone(), path).json(&body).send().await;
        if !reply.text().contains("email_of_disabled_account") {
            return reply;
        }

        self.say("The admin takes the address from the disabled account");
        body["take_address"] = json!(true);
        self.admin.call(method, path).json(&body).send().await
    }

    /// Whether a leaver's account, which no admin has disabled, stops a change to this address.
    fn is_blocked(&mut self, reply: &Reply, address: &str) -> bool {
        let mut people = self.model.people.iter();
        let is_blocked = reply.status == 409
            && people.any(|one| one.presence == Presence::LeftUnnoticed && one.address == address);
        if is_blocked {
            self.say("That is refused, because an enabled account has the address");
        }
        is_blocked
    }

    pub(super) async fn invite(&mut self, who: Who, reader: Who) {
        self.say(&format!("An admin invites {} at {}'s address", NAMES[who], NAMES[reader]));
        let address = self.model.people[reader].address.clone();
        let name = &self.model.people[who].name;
        let body = json!({"email": address, "display_name": name, "role": "interviewer"});
        let reply = self.save(Method::POST, "/api/v1/people", body).await;
        if reply.status == 409 && who == reader && self.invite_candidate(who).await {
            return;
        }
        if reply.status == 409 {
            self.say("That is refused, because an account or a candidate has the address");
            return;
        }

        let id = text(&reply.ok(201)["id"]);
        self.model.owners.entry(id.clone()).or_insert(who);
        if who != reader {
            self.model.typos.push(Typo { form: Form::Invitation, id, address, meant: who, reader });
        }
    }

    /// Invites this person through their application, if that is what has their address.
    async fn invite_candidate(&mut self, who: Who) -> bool {
        let person = &self.model.people[who];
        let Some(application) = &person.application else { return false };
        let rows = self.accounts_at(&person.address).await;
        if rows.len() != 1 || rows[0]["id"] != application.record {
            return false;
        }

        let path = person_path(&application.record, "/invite");
        let invited = self.admin.post(&path, json!({})).await.ok(200);
        self.say("A candidate has the address, so the admin invites that candidate");
        self.model.owners.entry(text(&invited["id"])).or_insert(who);
        true
    }

    pub(super) async fn add_candidate(&mut self, who: Who, reader: Who) {
        self.say(&format!("A recruiter adds {}'s CV with {}'s address", NAMES[who], NAMES[reader]));
        let address = self.model.people[reader].address.clone();
        let options = json!({"name": self.model.people[who].name, "email": address}).to_string();
        let path = at(&self.site.position, "/cvs");
        let form = intake::form(self.admin, &path, &[("options", options.as_str())], &cv(who));
        let id = text(&form.send().await.ok(201)["person_id"]);

        self.model.people[who].application =
            Some(Application { record: id.clone(), is_by_form: false });
        if who != reader {
            self.model.typos.push(Typo { form: Form::Candidate, id, address, meant: who, reader });
        }
    }

    /// Gives an account or a candidate this person's name and address. The page asks who has used
    /// an account that it lists with a way to sign in.
    async fn set_address(&mut self, id: &str, who: Who, is_same_person: bool) -> Reply {
        let person = &self.model.people[who];
        let mut body = json!({"email": person.address, "display_name": person.name});
        let path = person_path(id, "");
        if !self.admin.get(&path).await.ok(200)["sign_in_methods"].is_null() {
            body["same_person"] = json!(is_same_person);
        }
        self.save(Method::PATCH, &path, body).await
    }

    pub(super) async fn correct(&mut self, who: Who) {
        let typo = self.model.correctable(who).unwrap().clone();
        let what = match typo.form {
            Form::Invitation => "invitation",
            Form::JoinPage => "account",
            Form::Candidate => "application",
        };
        self.say(&format!("An admin corrects the address of {}'s {what}", NAMES[who]));

        let address = self.model.people[who].address.clone();
        let reply = self.set_address(&typo.id, who, typo.form != Form::Invitation).await;
        if self.is_blocked(&reply, &address) {
            return;
        }
        reply.ok(200);
        self.model.typos.retain(|other| other.id != typo.id);

        // Whoever chose the account's password can try it with the new address.
        let chooser = if typo.form == Form::JoinPage { who } else { typo.reader };
        let logins = &mut self.model.people[chooser].logins;
        if !logins.is_empty() {
            logins.insert(address);
        }
    }

    /// Follows the dialog's advice: disconnect, enter the owner's address, and send a new link.
    pub(super) async fn disconnect(&mut self, who: Who) {
        let typo = self.model.correctable(who).unwrap().clone();
        let reader = NAMES[typo.reader];
        self.say(&format!("An admin disconnects {reader}, and invites {} again", NAMES[who]));

        let account = self.admin.get(&person_path(&typo.id, "")).await.ok(200);
        let method = &account["sign_in_methods"][0]["method"];
        let body = json!({"issuer": method["issuer"], "subject": method["subject"]});
        self.admin.post(&person_path(&typo.id, "/disconnect"), body).await.ok(204);
        self.model.typos.retain(|other| other.id != typo.id);

        self.set_address(&typo.id, who, true).await.ok(200);
        self.admin.post(&person_path(&typo.id, "/invite"), json!({})).await.ok(200);
    }

    pub(super) async fn erase_student(&mut self) {
        self.say("A listed student, and strangers with his name or address, join and are erased");
        let mark: String = fresh_email("row").chars().filter(char::is_ascii_alphanumeric).collect();
        erase_class_row(&self.site.org, &mark).await;
    }

    pub(super) async fn send_link(&mut self, who: Who) {
        self.say(&format!("An admin emails {} a reset link", NAMES[who]));
        let path = person_path(&self.model.account(who).unwrap().id, "/invite");
        self.admin.post(&path, json!({})).await.ok(200);

        if !self.receives_email(who).await && self.model.is_proven(who) {
            self.fault(format!("the link does not reach {}", NAMES[who]));
        }
    }

    pub(super) async fn offer(&mut self, who: Who) {
        self.say(&format!("A recruiter emails {} an offer", NAMES[who]));
        let record = self.model.people[who].application.as_ref().unwrap().record.clone();
        let words = format!("Dear {}, please join us.", NAMES[who]);
        let body = json!({"emails": [{"person_id": record, "subject": "Offer", "text": words}]});
        let reply = self.admin.post(&at(&self.site.position, "/decision-emails"), body).await;

        let is_mistyped = self.model.typos.iter().any(|typo| typo.id == record);
        if !self.receives_email(who).await && self.model.has_mailbox(who) && !is_mistyped {
            let status = reply.status;
            self.fault(format!("the offer does not reach {} (status {status})", NAMES[who]));
        }
    }

    async fn receives_email(&mut self, who: Who) -> bool {
        let before = self.model.people[who].emails_received;
        self.deliver_mail().await;
        self.model.people[who].emails_received > before
    }

    /// Answers whether a new account and the one that has its address are one person's.
    pub(super) async fn answer(&mut self, who: Who) {
        let question = self.model.question(who).unwrap().clone();
        let (newcomer, holder) = (&question["newcomer"]["id"], &question["holder"]["id"]);
        let other = self.model.owner(&question["holder"]).expect("the account is known");

        if other == who {
            self.say(&format!("An admin answers that both accounts are {}'s", NAMES[who]));
            let body = json!({"from": newcomer, "to": holder, "method": question["method"]});
            self.admin.post("/api/v1/admin/duplicates/move", body).await.ok(204);
            // The dialog says that only the way to sign in moves.
            self.model.people[who].practices.retain(|(_, account)| newcomer != account);
            return;
        }

        self.say(&format!("An admin answers that {} is not {}", NAMES[who], NAMES[other]));
        let mut body = json!({"accounts": [newcomer, holder]});
        let presence = &mut self.model.people[other].presence;
        if *presence == Presence::LeftUnnoticed {
            *presence = Presence::Left;
            body["leaver"] = holder.clone();
        }
        self.admin.post("/api/v1/admin/duplicates/separate", body).await.ok(204);
    }

    /// The provider reports the change at the next sign-in. Without it, an admin has to enter it.
    pub(super) async fn rename(&mut self, who: Who) {
        let id = self.model.account(who).unwrap().id.clone();
        self.model.rename(who);
        let person = &self.model.people[who];
        let (name, signs_on) = (person.name.clone(), person.signs_on);
        self.does(who, &format!("is now {name}, with {}", person.address));

        if signs_on {
            self.sign_on(who).await;
        } else {
            self.say("An admin enters both");
            self.set_address(&id, who, true).await.ok(200);
        }
        if self.admin.get(&person_path(&id, "")).await.ok(200)["display_name"] != name {
            self.fault(format!("People does not show {}'s new name", NAMES[who]));
        }
    }

    pub(super) fn replace_entry(&mut self, who: Who) {
        self.say(&format!("IT deletes {}'s entry and creates it again", NAMES[who]));
        let person = &mut self.model.people[who];
        person.subject.push('+');
        person.signs_on = false;
    }

    pub(super) async fn leave(&mut self, who: Who, presence: Presence) {
        if presence == Presence::Left {
            self.does(who, "leaves, and an admin disables the account");
            let path = person_path(&self.model.account(who).unwrap().id, "");
            self.admin.patch(&path, json!({"disabled": true})).await.ok(200);
        } else {
            self.does(who, "leaves, and nobody tells an admin");
        }

        let person = &mut self.model.people[who];
        person.presence = presence;
        person.signs_on = false;
        person.former_address = Some(person.address.clone());
    }

    pub(super) fn reuse(&mut self, who: Who) {
        let address = self.model.people[who].former_address.take().unwrap();
        let successor = self.model.add_person(address.clone());
        self.does(successor, &format!("arrives, and gets {address}, which was {}'s", NAMES[who]));
    }
}
