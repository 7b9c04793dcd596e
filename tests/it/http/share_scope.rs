//! A share link shows one practice, and links end with the account or token that created them.

use serde_json::{Value, json};

use super::api_tokens::token;
use crate::api::{Api, Reply, items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::org::{Org, shared};

/// A finished practice with these answers.
async fn practise(api: &Api, answers: &[&str]) -> Value {
    let practice = fixtures::practice(api, &fixtures::QUESTIONS[..answers.len()]).await;
    api.post(&fixtures::path(&practice, "/start"), json!({})).await.ok(200);
    for (n, answer) in answers.iter().enumerate() {
        fixtures::answer(api, &practice, n, answer).await;
    }
    api.post(&fixtures::path(&practice, "/finish"), json!({})).await.ok(200);
    let report = fixtures::path(&practice, "/report");
    until("the report", async || (api.get(&report).await.status == 200).then_some(())).await;
    practice
}

async fn share(api: &Api, practice: &Value) -> Value {
    api.post(&fixtures::path(practice, "/shares"), json!({"expires_in": 86_400})).await.ok(201)
}

async fn open(org: &Org, share: &Value) -> Reply {
    org.node.api().get(&format!("/api/v1/shared/{}", text(&share["token"]))).await
}

#[tokio::test]
async fn a_shared_report_quotes_neither_the_cv_nor_the_job_ad_nor_other_practices() {
    let org = shared().await;
    let owner = org.person("candidate").await.api;
    let context = json!({
        "cv_text": "Led a team of five nurses at Quxol Clinic.",
        "job_description": "Requirements:\n- You must have experience with Zynward rostering",
    });
    owner.put("/api/v1/me/context", context).await.ok(200);
    practise(&owner, &["I led a team of forty nurses while I was Vimill myself."]).await;
    let twelve = "I led a team of twelve nurses and we cut the waiting time by 20 percent.";
    let practice = practise(&owner, &[twelve]).await;
    let own = owner.get(&fixtures::path(&practice, "/report")).await;
    let shown = open(org, &share(&owner, &practice).await).await;
    for private in ["Quxol", "Zynward", "Vimill", "reconcile"] {
        assert!(own.text().contains(private), "{private} is in the owner's report");
        assert!(!shown.text().contains(private), "{private}: {}", shown.text());
    }
    assert_eq!(shown.ok(200)["score"], own.ok(200)["score"]);

    // A conflict between two answers of the shared practice is part of it.
    let owner = org.person("candidate").await.api;
    let practice = practise(&owner, &[twelve, "I led a team of forty nurses."]).await;
    let own = owner.get(&fixtures::path(&practice, "/report")).await.ok(200);
    assert_eq!(own["conflicts"].as_array().unwrap().len(), 1);
    assert_eq!(open(org, &share(&owner, &practice).await).await.ok(200), own);
}

#[tokio::test]
async fn links_end_with_the_token_or_the_account_that_created_them() {
    let org = shared().await;
    let owner = org.person("candidate").await;
    let practice = practise(&owner.api, &[fixtures::ANSWER]).await;
    let (api_client, created) =
        token(&owner.api, "/api/v1/me/tokens", json!({"expires_in": 600})).await;
    let (by_person, by_token) =
        (share(&owner.api, &practice).await, share(&api_client, &practice).await);
    assert_eq!(by_token["expires_at"], created["expires_at"], "it expires with the token");
    let own_feed = owner.api.post("/api/v1/me/calendar", json!({})).await.ok(201);
    let token_feed = api_client.get("/api/v1/me/calendar").await.ok(200);
    let statuses = async || {
        let mut statuses =
            vec![open(org, &by_person).await.status, open(org, &by_token).await.status];
        for feed in [&own_feed, &token_feed] {
            let url = text(&feed["url"]);
            statuses.push(org.node.api().get(&url[url.find("/api/").unwrap()..]).await.status);
        }
        statuses
    };
    assert_eq!(statuses().await, [200; 4]);

    owner.api.delete(&format!("/api/v1/me/tokens/{}", text(&created["id"]))).await.ok(204);
    assert_eq!(statuses().await, [200, 404, 200, 404]);
    let listed = items(&owner.api.get(&fixtures::path(&practice, "/shares")).await.ok(200));
    assert_eq!(listed.iter().filter(|one| one["revoked_at"].is_string()).count(), 1);
    for disabled in [true, false] {
        let path = format!("/api/v1/people/{}", owner.id);
        org.admin.api.patch(&path, json!({"disabled": disabled})).await.ok(200);
        assert_eq!(statuses().await, [404; 4], "enabling the account revives nothing");
    }
}

#[tokio::test]
async fn every_csv_export_has_a_byte_order_mark_and_no_formula_under_any_separator() {
    let org = shared().await;
    let owner = org.person("manager").await.api;
    let hostile = "I cut costs by 30 percent;=1+1;\"@SUM(1)\";\t=2+2\n-3+3|+4 and more.";
    let practice = practise(&owner, &[hostile]).await;
    let mut kit = owner.get("/api/v1/kits/any-job").await.ok(200);
    (kit["id"], kit["questions"][0]["text"]) = (json!("formulas"), json!(hostile));
    owner.post("/api/v1/kits", kit).await.ok(201);
    let (report, kit) = (fixtures::path(&practice, "/export"), "/api/v1/kits/formulas/file");
    for path in [&report, kit, "/api/v1/fairness"] {
        let file = owner.get(&format!("{path}?format=csv")).await.text();
        assert!(file.starts_with('\u{FEFF}'), "{path}");
        let mut cells = file.split([';', '\t', '|', '\n']).map(|cell| cell.trim_start_matches('"'));
        assert_eq!(cells.find(|cell| cell.starts_with(['=', '+', '-', '@'])), None, "{path}");
    }
    let file = owner.get(&format!("{kit}?format=csv")).await.text();
    let read = owner.post("/api/v1/kits/read", json!({"format": "csv", "text": file})).await;
    assert_eq!(read.ok(200)["kit"]["questions"][0]["text"], hostile, "importing restores the text");
}
