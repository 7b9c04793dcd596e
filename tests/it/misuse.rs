//! Guarantees under misuse that no other test covers. `docs/reference/threats.md` lists them all,
//! each with its test.

use bytes::Bytes;
use futures_util::future::join_all;
use hyper::Method;
use serde_json::json;

use crate::fixtures;
use crate::org::{Org, shared};
use crate::socket::Socket;

const CONTEXT: &str = "/api/v1/me/context";

/// A body size far above the limit, and the number of concurrent requests.
const LARGE_BYTES: usize = 20 << 20;
const AT_ONCE: usize = 16;

/// Storing a huge job description would slow down every other user's writes.
#[tokio::test]
async fn oversized_job_description_is_rejected_without_affecting_others() {
    let org = Org::fresh().await;
    let (sender, other) = (org.person("candidate").await, org.person("candidate").await);
    let context = |job: &str| {
        json!({"cv_text": "", "job_description": job, "target_role": "Baker", "mode": "general",
            "assist_intensity": 2})
    };
    let body = Bytes::from(context(&"x".repeat(LARGE_BYTES)).to_string());
    let before = org.node.peak_kib();
    let send = || sender.api.call(Method::PUT, CONTEXT).text("application/json", body.clone());
    // The node may close the connection before the client has sent the whole body.
    let refused = join_all((0..AT_ONCE).map(|_| send().try_send())).await;
    for reply in refused.iter().flatten() {
        reply.refused(413, "input.too_large");
    }
    let grown = org.node.peak_kib() - before;
    let sent = (AT_ONCE * LARGE_BYTES / 1_024) as u64;
    assert!(grown < sent / 4, "{grown} KiB kept of {sent}");
    let long = sender.api.put(CONTEXT, context(&"x".repeat(200_000))).await;
    assert_eq!(long.wrong_fields("input.invalid"), ["job_description"]);
    other.api.put(CONTEXT, context("Bake bread.")).await.ok(200);
    let stored = sender.api.get(CONTEXT).await.ok(200);
    assert_eq!(stored["job_description"], "", "nothing of it was kept");
}

/// Knowing a room's id must not let a user enter it, or act there as an interviewer.
#[tokio::test]
async fn client_cannot_choose_its_own_member_role() {
    let org = shared().await;
    let (owner, sam) = (org.person("interviewer").await, org.person("candidate").await);
    let stranger = org.person("candidate").await;
    let body = json!({"kind": "live", "questions": ["Why nights?"]});
    let live = owner.api.post("/api/v1/interviews", body).await.ok(201);
    let body = json!({"person_id": sam.id, "part": "candidate"});
    owner.api.post(&fixtures::path(&live, "/members"), body).await.ok(201);
    owner.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);

    let ticket = fixtures::path(&live, "/ticket");
    stranger.api.post(&ticket, json!({})).await.refused(404, "not_found");
    for claim in [json!({"part": "interviewer"}), json!({"participant": "interviewer"})] {
        sam.api.post(&ticket, claim).await.refused(400, "input.unknown_field");
    }
    let question = json!({"text": "Who will pay?"});
    let reply = sam.api.post(&fixtures::path(&live, "/questions"), question).await;
    reply.refused(403, "access.denied");
    let mut socket = Socket::join(&sam.api, &live, Some(0)).await;
    assert_eq!(socket.welcome["you"]["part"], "candidate");
    for frame in [
        json!({"type": "ask", "id": "a", "text": "Who will pay?"}),
        json!({"type": "note", "id": "n", "text": "Hire."}),
        json!({"type": "finish", "id": "f"}),
    ] {
        socket.refused(frame, "access.denied").await;
    }
    let events = fixtures::events(&owner.api, &live).await;
    assert!(events.iter().all(|event| event["by"] != json!(sam.id)), "{events:#?}");
}

/// Proxies log URLs, so a token that worked there would leak.
#[tokio::test]
async fn token_in_the_url_is_ignored() {
    let org = shared().await;
    let person = org.person("candidate").await;
    let token = crate::api::text(&person.login["access_token"]);
    person.api.get("/api/v1/me").await.ok(200);
    for name in ["token", "access_token", "bearer", "jwt"] {
        let reply = org.node.api().get(&format!("/api/v1/me?{name}={token}")).await;
        reply.refused(401, "auth.missing");
    }
}

/// A late answer would make the interview differ from its report.
#[tokio::test]
async fn finished_interview_rejects_answers() {
    let owner = shared().await.person("candidate").await;
    let practice = fixtures::reported(&owner.api).await;
    let before = fixtures::events(&owner.api, &practice).await;
    let late = json!({"question_id": fixtures::question(&practice, 1), "text": fixtures::ANSWER});
    let reply = owner.api.post(&fixtures::path(&practice, "/answers"), late).await;
    reply.refused(409, "room.closed");
    assert_eq!(fixtures::events(&owner.api, &practice).await, before);
}
