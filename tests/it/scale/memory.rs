//! Password hashing releases its memory.

use futures_util::future::join_all;
use serde_json::json;

use super::seed::organisation;
use crate::org::{ADMIN, PASSWORD};

/// The working memory of one hash.
const HASH_KIB: u64 = 19 * 1_024;

#[tokio::test]
async fn thirty_sign_ins_leave_less_than_the_memory_of_one_hash_behind() {
    let org = organisation(&[]).await;
    org.wait_for_backup().await;
    let (api, before) = (org.node.api(), org.node.resident_kib());
    for _ in 0..6 {
        let body = json!({"email": ADMIN, "password": PASSWORD});
        for reply in join_all((0..5).map(|_| api.post("/api/v1/auth/login", body.clone()))).await {
            reply.ok(200);
        }
    }
    let after = org.node.resident_kib();
    println!("resident: {before} KiB before, {after} KiB after");
    assert!(after < before + HASH_KIB, "{before} KiB before, {after} KiB after");
}
