//! Texts crafted to be expensive delay only their sender.

use futures_util::future::join_all;
use serde_json::{Value, json};

use crate::fixtures;
use crate::org::shared;

/// Repeats a sentence up to this many bytes.
fn filled(sentence: &str, bytes: usize) -> String {
    sentence.repeat(bytes / sentence.len())
}

#[tokio::test]
async fn expensive_texts_of_one_user_do_not_delay_other_users() {
    let org = shared().await;
    let (eve, cat) = (org.person("candidate").await, org.person("candidate").await);
    let cv = filled("I built the billing service and cut costs by 30 percent. ", 190_000);
    eve.api.put("/api/v1/me/context", json!({"cv_text": cv})).await.ok(200);
    let mut practices: Vec<Value> = Vec::new();
    for _ in 0..5 {
        practices.push(fixtures::started(&eve.api).await);
    }
    let denied = filled("I never opened the big red gate. ", 32_000);
    fixtures::answer(&eve.api, &practices[0], 0, &denied).await;
    let opened = filled("I opened the big red gate. ", 32_000);
    let answers = practices[1..].iter().map(|one| fixtures::answer(&eve.api, one, 0, &opened));
    let ledgers = (0..4).map(|_| eve.api.get("/api/v1/me/ledger"));
    let costly = async {
        let (answers, ledgers) = tokio::join!(join_all(answers), join_all(ledgers));
        for answer in answers {
            let conflicts = answer["analysis"]["conflicts"].as_array().unwrap();
            assert_eq!(conflicts[0]["rule"], "negation");
        }
        ledgers.iter().for_each(|ledger| assert!(ledger.ok(200)["complete"].is_boolean()));
    };
    let mut costly = std::pin::pin!(costly);
    // Each request has its own timeout, which fails the test.
    loop {
        tokio::select! {
            () = &mut costly => break,
            me = cat.api.get("/api/v1/me") => drop(me.ok(200)),
        }
    }
}
