//! One visitor cannot use up a position's uploads or places, or the links of another's mailbox.

use greenroom_domain::hiring::intake::DAILY_BYTES_MAX;
use greenroom_domain::limit::CANDIDATES_MAX;
use serde_json::{Value, json};

use super::{form, set_page};
use crate::api::{Api, Reply, text};
use crate::hiring::{mail, position};
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::Org;
use crate::scale::seed::{add_applicants, edit};

/// A published position, on a node behind a proxy.
async fn published(smtp: &SmtpServer) -> (Org, Value) {
    let settings = [
        "env",
        "GREENROOM_TRUSTED_PROXIES=127.0.0.0/8",
        "GREENROOM_MAIL_HOST=127.0.0.1",
        &format!("GREENROOM_MAIL_PORT={}", smtp.port),
        "GREENROOM_MAIL_SECURITY=none",
        "GREENROOM_MAIL_FROM=jobs@example.org",
    ];
    let org = Org::start_in(&settings.map(str::to_owned)).await;
    let open = position(&org.admin, None, &[]).await;
    set_page(&org.admin.api, &open, json!({"enabled": true})).await.ok(200);
    (org, open)
}

fn visitor(org: &Org, network: u8) -> Api {
    org.node.api().with("x-forwarded-for", &format!("203.0.113.{network}"))
}

async fn request_link(visitor: &Api, position: &Value, email: &str) {
    let body = json!({"position_id": position["id"], "name": "Cleo", "email": email});
    visitor.post("/api/v1/applications", body).await.ok(202);
}

async fn apply_as(visitor: &Api, smtp: &SmtpServer, position: &Value, email: &str) -> Reply {
    request_link(visitor, position, email).await;
    let token = mail::token(&smtp.emails_to(email)[0]);
    let fields = [("token", token.as_str())];
    form(visitor, "/api/v1/applications/confirm", &fields, "Baker").send().await
}

#[tokio::test]
async fn one_network_leaves_half_of_a_position_to_other_applicants() {
    let smtp = SmtpServer::open().await;
    let (mut org, open) = published(&smtp).await;
    edit(&mut org, |db| add_applicants(db, &text(&open["id"]), CANDIDATES_MAX / 2 - 12));

    let sender = visitor(&org, 1);
    for n in 0..12 {
        apply_as(&sender, &smtp, &open, &format!("p{n}@example.org")).await.ok(201);
    }
    let reply = apply_as(&sender, &smtp, &open, "last@example.org").await;
    let refusal = reply.refused(429, "rate.limited");
    assert!(refusal.to_string().contains("another network"), "{refusal}");
    apply_as(&visitor(&org, 2), &smtp, &open, "cleo@example.org").await.ok(201);
}

#[tokio::test]
async fn each_network_and_address_has_a_share_of_links_and_uploads() {
    let smtp = SmtpServer::open().await;
    let (mut org, open) = published(&smtp).await;
    edit(&mut org, |db| {
        let sql = "UPDATE application_page SET day = unixepoch() / 86400, day_bytes = ?1";
        db.execute(sql, [DAILY_BYTES_MAX as i64 / 2]).unwrap();
    });
    let request = async |from: u8, email: &str| {
        request_link(&visitor(&org, from), &open, email).await;
    };
    for n in 0..6 {
        request(1, &format!("cleo+{n}@example.org")).await;
        request(1, &format!("gone+{n}@example.org")).await;
    }
    assert_eq!(smtp.emails_to("cleo+").len(), 5);
    for (plain, wide) in "example.".chars().zip("ｅｘａｍｐｌｅ。".chars()) {
        request(1, &format!("wide@{}", "example.org".replacen(plain, &wide.to_string(), 1))).await;
    }
    assert_eq!(["wide@", "wide@example.org"].map(|to| smtp.emails_to(to).len()), [5, 5]);
    assert!(smtp.received().concat().contains("<gone+5@"), "refused emails do not count");

    let apply =
        async |from: u8, email: &str| apply_as(&visitor(&org, from), &smtp, &open, email).await;
    for n in 0..40 {
        apply(2, &format!("p{n}@example.org")).await.ok(201);
    }
    let refusal = apply(2, "last@example.org").await.refused(429, "rate.limited");
    assert!(refusal.to_string().contains("another network"), "{refusal}");
    apply(3, "cleo@example.org").await.ok(201);
}
