//! The owner of an address and a stranger who types it act in an order that `TEST_SEED` chooses.
//! A proven address stays one person, and a typed one gains nothing and takes nothing.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::api::{Api, Reply, items, text};
use crate::deadline::until;
use crate::durability::Rng;
use crate::fixtures;
use crate::hiring::identity::{CV, ME, NICKNAME, SENT_NAME, Site, export};
use crate::http::account_security::code;
use crate::http::issuers::{Key, env_wrapper};
use crate::http::oidc::Provider;
use crate::org::{Org, PASSWORD, Person, fresh_email, token_of};

/// Addresses are added until each step has taken effect. A network may send 20 CVs in an hour.
const ADDRESSES_MIN: usize = 6;
const ADDRESSES_MAX: usize = 20;

const STRANGERS_NAME: &str = "Mallory";
const STRANGERS_PASSWORD: &str = "a phrase that only the other one knows";

/// What the owner stores in their account.
const PRIVATE: &str = "Quxolatl";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Join,
    Apply,
    Invite,
    Confirm,
    Reset,
    SignOn,
    Erase,
    StrangerJoins,
    StrangerErases,
    StrangerBlocks,
    Mistype,
    AdminInvites,
}

const STEPS: [Step; 12] = [
    Step::Join,
    Step::Apply,
    Step::Invite,
    Step::Confirm,
    Step::Reset,
    Step::SignOn,
    Step::Erase,
    Step::StrangerJoins,
    Step::StrangerErases,
    Step::StrangerBlocks,
    Step::Mistype,
    Step::AdminInvites,
];

/// The owner's account.
struct Account {
    id: String,
    api: Api,
    is_proven: bool,
    has_password: bool,
    /// Whether it uses the provider, and so gets no reset link.
    is_linked: bool,
    /// The paths of practices that began in another account.
    practices: Vec<String>,
}

/// What is expected to exist for one address.
struct Address<'a> {
    site: &'a Site,
    provider: &'a (Provider, Key),
    email: String,
    owner: Option<Account>,
    has_applied: bool,
    stranger: Option<Person>,
    /// The ids of the accounts with which the stranger has used up the limit.
    blockers: Vec<String>,
}

impl Address<'_> {
    fn allows(&self, step: Step) -> bool {
        let owner = self.owner.as_ref();
        let is_free = self.blockers.is_empty();
        match step {
            Step::Apply | Step::Invite | Step::SignOn | Step::StrangerJoins => true,
            Step::Join => owner.is_none_or(|it| it.has_password),
            Step::Confirm | Step::AdminInvites => is_free && owner.is_none_or(|it| !it.is_proven),
            Step::Mistype => is_free && owner.is_some_and(|it| it.is_proven),
            Step::Reset => owner.map_or(self.stranger.is_some(), |it| !it.is_linked),
            Step::Erase => owner.is_some(),
            Step::StrangerErases | Step::StrangerBlocks => is_free && self.stranger.is_some(),
        }
    }

    async fn take(&mut self, step: Step, rng: &mut Rng) {
        let site = self.site;
        match step {
            Step::Join => self.join().await,
            Step::Apply => {
                site.apply(&self.email).await;
                self.has_applied = true;
            }
            Step::Invite => self.accept_invitation().await,
            Step::Mistype => self.mistype().await,
            Step::AdminInvites => self.accept_admins_invitation(rng.below(2) == 0).await,
            Step::StrangerBlocks => self.block().await,
            Step::Confirm => {
                self.join().await;
                let owner = self.owner.as_mut().unwrap();
                site.confirm(&owner.api, &self.email).await;
                owner.is_proven = true;
            }
            Step::Reset => self.reset().await,
            Step::SignOn => {
                let api = self.sign_on(rng.below(2) == 0).await;
                let owner = self.signed_in(api).await;
                owner.is_proven = true;
                owner.is_linked = true;
            }
            Step::Erase => {
                let owner = self.owner.take().unwrap();
                owner.api.delete(ME).await.ok(200);
                self.has_applied &= !owner.is_proven;
            }
            Step::StrangerJoins => {
                self.stranger =
                    Some(site.join(&self.email, STRANGERS_NAME, STRANGERS_PASSWORD).await);
            }
            Step::StrangerErases => {
                self.stranger.take().unwrap().api.delete(ME).await.ok(200);
            }
        }
    }

    async fn submit(&self, group: &Value, name: &str, password: &str) -> Reply {
        let body = json!({"token": token_of(&group["join_url"]), "email": self.email,
            "display_name": name, "password": password});
        self.site.org.node.api().post("/api/v1/groups/join/account", body).await
    }

    /// An owner who is refused follows the advice in the refusal.
    async fn join(&mut self) {
        let mut reply = self.submit(&self.site.group, NICKNAME, PASSWORD).await;
        if !self.blockers.is_empty() && reply.text().contains("Forgot password") {
            self.reset().await;
            reply = self.submit(&self.site.group, NICKNAME, PASSWORD).await;
        }

        let member = Person::of(&self.site.org.node.api(), reply.ok(200));
        self.signed_in(member.api).await.has_password = true;
    }

    /// The stranger sets a second factor, and types the address as often as the form allows.
    async fn block(&mut self) {
        let api = &self.stranger.as_ref().unwrap().api;
        let begun = api.post("/api/v1/me/totp", json!({"password": STRANGERS_PASSWORD})).await;
        let code = code(&text(&begun.ok(201)["secret"]), 0);
        api.post("/api/v1/me/totp/confirm", json!({"code": code})).await.ok(200);

        for name in ["Trudy", "Oscar", "Sybil"] {
            let password = format!("{STRANGERS_PASSWORD} {}", self.blockers.len());
            let reply = self.submit(&self.site.group, name, &password).await;
            if !reply.text().contains("joined_too_often") {
                self.blockers.push(text(&reply.ok(200)["person"]["id"]));
            }
        }
    }

    /// Joins another group with a wrong password, practises, and confirms that account too.
    async fn mistype(&mut self) {
        let org = &self.site.org;
        let group = org.admin.api.post("/api/v1/groups", json!({"name": "Autumn"})).await.ok(201);
        let reply = self.submit(&group, NICKNAME, &format!("{PASSWORD}x")).await;
        let second = Person::of(&org.node.api(), reply.ok(200));
        let practice = fixtures::path(&fixtures::started(&second.api).await, "");

        if self.owner.as_ref().unwrap().is_linked {
            self.combine_from_first_account(&format!("{PASSWORD}x")).await;
        } else {
            self.site.confirm(&second.api, &self.email).await;
        }
        self.owner.as_mut().unwrap().practices.push(practice);
    }

    /// An account that uses the provider takes in a second one only from its own session.
    async fn combine_from_first_account(&self, password: &str) {
        let api = &self.owner.as_ref().unwrap().api;
        until("the confirmation link", async || {
            for token in self.site.tokens(&self.email, "?confirm#") {
                let body = json!({"token": token, "combine": true, "password": password});
                if api.post("/api/v1/me/email/confirm", body).await.status == 204 {
                    return Some(());
                }
            }
            None
        })
        .await;
    }

    /// The invitation is sent while the owner has only typed the address.
    async fn accept_admins_invitation(&mut self, confirms_first: bool) {
        self.join().await;
        let site = self.site;
        let admin = &site.org.admin.api;
        let invited = if let Some(row) = site.application(&self.email).await {
            let path = format!("/api/v1/people/{}/invite", text(&row["person_id"]));
            admin.post(&path, json!({})).await.ok(200)
        } else {
            let body = json!({"email": self.email, "display_name": NICKNAME, "role": "candidate"});
            admin.post("/api/v1/people", body).await.ok(201)
        };

        let owner = self.owner.as_mut().unwrap();
        owner.practices.push(fixtures::path(&fixtures::started(&owner.api).await, ""));
        if confirms_first {
            site.confirm(&owner.api, &self.email).await;
        }
        let api = site.org.node.api();
        let body = json!({"token": token_of(&invited["invite_url"]), "password": PASSWORD});
        let account = Person::of(&api, api.post("/api/v1/auth/accept", body).await.ok(200));
        if !confirms_first {
            site.confirm(&owner.api, &self.email).await;
        }

        owner.id = account.id;
        owner.api = account.api;
        owner.is_proven = true;
    }

    /// Checks the owner's new session. If it is in the stranger's account, the stranger is out.
    async fn signed_in(&mut self, api: Api) -> &mut Account {
        let id = text(&api.get(ME).await.ok(200)["id"]);
        if let Some(stranger) = self.stranger.take_if(|stranger| stranger.id == id) {
            let visitor = self.site.org.node.api();
            let login = json!({"email": self.email, "password": STRANGERS_PASSWORD});
            assert_eq!(stranger.api.get(ME).await.status, 401);
            assert_eq!(visitor.post("/api/v1/auth/login", login).await.status, 401);
        }

        let account = if let Some(known) = self.owner.take() {
            assert_eq!(id, known.id, "the owner got a second account");
            Account { api, ..known }
        } else {
            api.put("/api/v1/me/context", json!({"cv_text": PRIVATE})).await.ok(200);
            Account {
                id,
                api,
                is_proven: false,
                has_password: false,
                is_linked: false,
                practices: Vec::new(),
            }
        };
        self.owner.insert(account)
    }

    async fn token(&self, link: &str) -> String {
        until(link, async || self.site.tokens(&self.email, link).pop()).await
    }

    /// An owner with a proven address may be a member already, and is invited to another group.
    async fn accept_invitation(&mut self) {
        let admin = &self.site.org.admin.api;
        let proven = self.owner.as_ref().filter(|owner| owner.is_proven);
        let group = match proven {
            Some(_) => admin.post("/api/v1/groups", json!({"name": self.email})).await.ok(201),
            None => self.site.group.clone(),
        };
        let list = format!("/api/v1/groups/{}/invitations", text(&group["id"]));
        admin.post(&list, json!({"text": format!("{NICKNAME} <{}>", self.email)})).await.ok(200);
        let token = self.token("/groups/join#").await;

        if let Some(owner) = proven {
            owner.api.post("/api/v1/groups/join", json!({"token": token})).await.ok(200);
            return;
        }
        let member = self.site.join_with(&token, &self.email, NICKNAME, PASSWORD).await;
        let owner = self.signed_in(member.api).await;
        owner.is_proven = true;
        owner.has_password = true;
    }

    /// An owner without an account opens the link that is sent for the stranger's.
    async fn reset(&mut self) {
        let api = self.site.org.node.api();
        api.post("/api/v1/auth/forgot-password", json!({"email": self.email})).await.ok(202);

        let token = until("the reset link", async || {
            for token in self.site.tokens(&self.email, "/reset-password#").into_iter().rev() {
                let page = api.post("/api/v1/auth/reset-password/check", json!({"token": token}));
                if page.await.status == 200 {
                    return Some(token);
                }
            }
            None
        })
        .await;

        let mut body = json!({"token": token, "password": PASSWORD});
        if self.owner.is_some() || !self.blockers.is_empty() {
            body["new_account_name"] = json!(NICKNAME);
        }
        // The session is the second proof that an unconfirmed account's work needs.
        let browser = self.owner.as_ref().map_or(&api, |owner| &owner.api);
        let login = browser.post("/api/v1/auth/reset-password", body).await.ok(200);
        let owner = self.signed_in(Person::of(&api, login).api).await;
        owner.is_proven = true;
        owner.has_password = true;
    }

    async fn sign_on(&self, prefers_email: bool) -> Api {
        let api = self.site.org.node.api();
        let (provider, key) = self.provider;
        let claims = json!({"sub": self.email, "email": self.email, "email_verified": true,
            "name": NICKNAME});
        let reply = provider.sign_on(key, &api, claims).await;
        let cookies = reply.cookies();
        let browser = api.clone().with("cookie", &cookies.pair);
        if reply.header("location") == "/" {
            assert!(self.owner.is_none(), "an equal address needs proof of the account");
            return browser.with("x-csrf-token", &cookies.csrf);
        }

        let page = browser.post("/api/v1/auth/link/check", json!({})).await.ok(200);
        let proof = if self.owner.is_some() {
            json!({"password": PASSWORD})
        } else if prefers_email && page["can_email"] == true {
            browser.post("/api/v1/auth/link/email", json!({})).await.ok(204);
            json!({"token": self.token("/link#").await})
        } else {
            json!({"new_account": true})
        };
        Person::of(&api, browser.post("/api/v1/auth/link", proof).await.ok(200)).api
    }

    /// The owner has a nickname, so they claim their application. Only a proven address can.
    async fn claim(&self) {
        let stranger = self.stranger.iter().map(|it| (&it.api, false));
        let owner = self.owner.iter().map(|it| (&it.api, it.is_proven));
        for (api, is_proven) in stranger.chain(owner).filter(|_| self.has_applied) {
            let reply = self.site.claim(api, &self.email).await;
            assert_eq!(reply.status, if is_proven { 200 } else { 403 }, "{}", reply.text());
        }
    }

    async fn check(&self) {
        let application = self.site.application(&self.email).await;
        let name = application.as_ref().map(|row| text(&row["display_name"]));
        assert_eq!(name.as_deref(), self.has_applied.then_some(SENT_NAME));
        let mut expected: BTreeSet<_> =
            application.iter().map(|row| text(&row["person_id"])).collect();

        if let Some(owner) = &self.owner {
            let me = owner.api.get(ME).await.ok(200);
            assert_eq!(me["email"], self.email);
            assert_eq!(me["should_confirm_email"].is_null(), owner.is_proven);

            let data = export(&owner.api).await;
            assert!(data.contains(PRIVATE));
            for practice in &owner.practices {
                owner.api.get(practice).await.ok(200);
            }
            assert_eq!(data.contains(CV), owner.is_proven && self.has_applied);
            expected.insert(owner.id.clone());
        }

        if let Some(stranger) = &self.stranger {
            assert_eq!(stranger.api.get(ME).await.ok(200)["should_confirm_email"], true);
            let mut preview = stranger.api.get("/api/v1/me/erasure").await.ok(200);
            // It says which of their own groups list the address.
            preview.as_object_mut().unwrap().retain(|key, _| !key.contains("class_"));
            let nothing = json!({"open_applications": [], "has_other_record": false,
                "has_duplicate": false, "has_typed_address": true, "uncertain_lines": 0});
            assert_eq!(preview, nothing);

            let data = export(&stranger.api).await;
            for word in
                expected.iter().map(String::as_str).chain([PRIVATE, CV, SENT_NAME, NICKNAME])
            {
                assert!(!data.contains(word), "the stranger reads {word}");
            }
            expected.insert(stranger.id.clone());
            expected.extend(self.blockers.iter().cloned());
        }

        let search = format!("/api/v1/people?limit=100&q={}", self.email);
        let people = items(&self.site.org.admin.api.get(&search).await.ok(200));
        let has_address =
            |one: &&Value| one["email"] == self.email || one["sign_in_email"] == self.email;
        let stored = people.iter().filter(has_address).map(|one| text(&one["id"]));
        assert_eq!(stored.collect::<BTreeSet<_>>(), expected);
    }
}

#[tokio::test]
async fn an_address_stays_its_owners_in_any_order_of_steps() {
    let key = Key::rs256("one");
    let provider = (Provider::start(&key).await, key);
    let site = Site::of(Org::start_in(&env_wrapper(&[provider.0.setting()])).await).await;
    let mut rng = Rng::new();
    let mut taken = BTreeSet::new();

    for n in 0..ADDRESSES_MAX {
        if n >= ADDRESSES_MIN && taken.len() == STEPS.len() {
            break;
        }
        let mut address = Address {
            site: &site,
            provider: &provider,
            email: fresh_email("owner"),
            owner: None,
            has_applied: false,
            stranger: None,
            blockers: Vec::new(),
        };

        let mut left = STEPS.to_vec();
        loop {
            let mut possible: Vec<_> =
                left.iter().copied().filter(|it| address.allows(*it)).collect();
            // Some steps are rarely possible, so one that no address has taken goes first.
            if n > 0 && possible.iter().any(|it| !taken.contains(it)) {
                possible.retain(|it| !taken.contains(it));
            }
            if possible.is_empty() {
                break;
            }

            let step = possible[rng.below(possible.len() as u64) as usize];
            println!("address {n}: {step:?}");
            address.take(step, &mut rng).await;
            address.claim().await;
            address.check().await;
            left.retain(|it| *it != step);
            taken.insert(step);
        }
    }
    assert_eq!(taken, BTreeSet::from(STEPS), "each step takes effect");
}
