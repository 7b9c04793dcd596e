//! Outlines, quotes and spoken languages under holds, erasure, retention, export and a downgrade.

use serde_json::{Value, json};

use super::{count, hold_interview, legal_hold};
use crate::api::items;
use crate::content::tiny;
use crate::deadline::{until, until_idle};
use crate::fixtures::{self, path};
use crate::hiring::leaks::unpacked;
use crate::hiring::mail::age;
use crate::hiring::spoken::{ANSWER, correct_outline, import_transcript, quote};
use crate::hiring::{COMPETENCIES, card, kit, panel, publish, submit};
use crate::node::run;
use crate::org::{Org, Person};
use crate::privacy::files_with;

/// A finished interview with a matched outline, a correction and two quotes.
struct Rated {
    live: Value,
    /// Spoke, and submitted a scorecard with a quote.
    lead: Person,
    /// Has a quote in a draft.
    second: Person,
    /// Corrected the outline without being a member.
    manager: Person,
    candidate: Person,
    /// The event of the candidate's answer.
    seq: u64,
}

impl Rated {
    async fn new(org: &Org) -> Rated {
        let (lead, second) = (org.person("interviewer").await, org.person("interviewer").await);
        let (manager, candidate) = (org.person("manager").await, org.person("candidate").await);
        let kit = publish(&lead.api, kit(&COMPETENCIES)).await;
        let live = panel(&kit, &[&lead, &second], &candidate).await;
        let language = json!({"spoken_language": "en"});
        lead.api.put(&path(&live, "/spoken-language"), language).await.ok(200);
        hold_interview(&lead, &live).await;
        let seq = import_transcript(&lead, &live, &candidate).await;
        let rated = Rated { live, lead, second, manager, candidate, seq };
        until_idle("the matching", async || (rated.rows(org)[0] == 1).then_some(())).await;
        correct_outline(&rated.manager, &rated.live, seq).await.ok(200);
        for author in [&rated.lead, &rated.second] {
            quote(author, &rated.live, seq).await.ok(200);
        }
        submit(&rated.lead, &rated.live, card(&COMPETENCIES, 3)).await;
        assert_eq!(rated.rows(org), [1, 1, 2]);
        rated
    }

    /// The numbers of its matchings, corrections and quotes.
    fn rows(&self, org: &Org) -> [i64; 3] {
        let id = fixtures::id(&self.live);
        ["outline", "outline_correction", "scorecard_quote"].map(|table| {
            count(&org.node, &format!("SELECT count(*) FROM {table} WHERE interview = '{id}'"))
        })
    }

    async fn read(&self, reader: &Person, rest: &str) -> Value {
        reader.api.get(&path(&self.live, rest)).await.ok(200)
    }
}

/// Only the encoder's matching is stored.
async fn with_encoder() -> Org {
    let (org, dir) = (Org::start().await, tempfile::tempdir().unwrap());
    let folder = tiny::write(&dir.path().join("model"), &tiny::marker());
    tiny::write(&dir.path().join("model/encoder"), &tiny::encoder());
    let output = run(org.node.command().args(["model", "install", "content", &folder]), b"");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    org
}

fn account(person: &Person) -> String {
    format!("/api/v1/people/{}", person.id)
}

#[tokio::test]
async fn erased_staff_leave_corrections_and_submitted_quotes_and_a_candidate_leaves_nothing() {
    let org = with_encoder().await;
    let rated = Rated::new(&org).await;
    for staff in [&rated.manager, &rated.second, &rated.lead] {
        org.admin.api.delete(&account(staff)).await.ok(204);
    }
    assert_eq!(rated.rows(&org), [0, 1, 1]);
    assert_eq!(count(&org.node, "SELECT count(by) FROM outline_correction"), 0);
    assert_eq!(items(&rated.read(&org.admin, "/scorecards").await)[0]["quotes"][0]["text"], ANSWER);
    assert_eq!(rated.read(&org.admin, "/outline").await["sections"][0]["source"], "corrected");

    let on_disk = || files_with(&org.node.data_dir(), &[ANSWER.to_owned()]);
    org.admin.api.delete(&account(&rated.candidate)).await.ok(204);
    assert_eq!(rated.rows(&org), [0; 3]);
    until("no file to have the words", async || on_disk().is_empty().then_some(())).await;
}

#[tokio::test]
async fn a_removed_import_takes_its_matching_and_quoted_words_with_it() {
    let org = with_encoder().await;
    let rated = Rated::new(&org).await;
    let import = items(&rated.read(&rated.lead, "/transcript/imports").await).remove(0);
    let import = path(&rated.live, &format!("/transcript/imports/{}", import["id"]));
    rated.second.api.delete(&import).await.refused(409, "conflict.state");
    rated.lead.api.delete(&import).await.ok(204);
    assert_eq!(rated.rows(&org), [0, 1, 2]);
    assert_eq!(rated.read(&rated.lead, "/outline").await["sections"], json!([]));
    let export = unpacked(&rated.lead.api.get("/api/v1/me/export").await);
    assert!(export.values().all(|file| !file.contains(ANSWER)));
}

#[tokio::test]
async fn a_hold_keeps_outlines_and_quotes_from_erasure_and_retention() {
    let mut org = with_encoder().await;
    let (held, expired) = (Rated::new(&org).await, Rated::new(&org).await);
    legal_hold(&org, &held.candidate.id).await;
    for person in [&held.candidate, &held.lead, &held.second, &held.manager] {
        org.admin.api.delete(&account(person)).await.refused(409, "conflict.state");
    }
    age(&mut org, "UPDATE interview SET finished_at = finished_at - 20 * 86400000");
    let rules = json!({"rules": [{"kind": "live", "days": 10}]});
    org.admin.api.put("/api/v1/admin/retention", rules).await.ok(200);
    until("retention", async || (expired.rows(&org) == [0; 3]).then_some(())).await;
    assert_eq!(held.rows(&org), [1, 1, 2]);
}

#[tokio::test]
async fn quotes_and_corrections_are_exported_to_their_authors_only() {
    let org = with_encoder().await;
    let rated = Rated::new(&org).await;
    let interview = format!("interviews/{}/interview.json", fixtures::id(&rated.live));
    for (person, quotes, corrections) in
        [(&rated.second, 1, 0), (&rated.manager, 0, 1), (&rated.candidate, 0, 0)]
    {
        let export = unpacked(&person.api.get("/api/v1/me/export").await);
        let seqs = |file: &str, pointer: &str| -> Vec<Value> {
            let rows: Vec<Value> = serde_json::from_str(&export[file]).unwrap();
            rows.iter().map(|row| row.pointer(pointer).unwrap().clone()).collect()
        };
        assert_eq!(seqs("quotes.json", "/parts/0/seq"), vec![rated.seq; quotes]);
        let corrected = seqs("outline-corrections.json", "/body/last_seq");
        assert_eq!(corrected, vec![rated.seq; corrections]);
        if person.id == rated.candidate.id {
            assert!(export[&interview].contains(r#""spoken_language": "en""#));
        }
    }
}
