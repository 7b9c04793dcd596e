//! Nodes agree on their shared settings, and emails are queued while they do not.

use std::fs;

use serde_json::json;

use super::{all_sent, cli, cli_ok, emails_with, no_warning, warning};
use crate::api::{Api, text};
use crate::cluster::Cluster;
use crate::deadline::until;
use crate::http::delivery::smtp_server::SmtpServer;
use crate::node::Node;
use crate::org::Org;

const DIFFERENCE: &str = "cluster.settings";
const SECRET: &str = "a-secret-that-signs-webhooks";

/// Writes a node's own settings file, with this mail server and a webhook.
fn configure(node: &Node, smtp: &SmtpServer) {
    let secret = node.data_dir().with_file_name("secret");
    fs::write(&secret, SECRET).unwrap();
    let settings = format!(
        "mail.host = \"127.0.0.1\"\nmail.port = {0}\nmail.security = \"none\"\n\
         mail.from = \"rooms@example.org\"\n[[webhook]]\nname = \"ATS\"\n\
         url = \"http://127.0.0.1:{0}/in\"\nsecret_file = {secret:?}\n",
        smtp.port
    );
    fs::write(node.data_dir().with_file_name("greenroom.toml"), settings).unwrap();
}

async fn configured_org(smtp: &SmtpServer) -> Org {
    let mut node = Node::on(|_| {});
    configure(&node, smtp);
    node.restart();
    Org::on(node).await
}

async fn invite(admin: &Api, email: &str) {
    let person = json!({"email": email, "display_name": "Cy", "role": "interviewer"});
    admin.post("/api/v1/people", person).await.ok(201);
}

async fn lead_from(cluster: &Cluster, n: usize) {
    let to = (n + 1).to_string();
    until("the new leader", async || {
        cli(cluster.node(n).command(), &["cluster", "stepdown", "--to", &to]).await;
        (cluster.leader().await == n).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_joined_node_sends_email_and_a_changed_secret_is_named_but_not_shown() {
    let smtp = SmtpServer::open().await;
    let mut cluster = Cluster::of(configured_org(&smtp).await, 3).await;
    let admin = cluster.at(1, &cluster.org.admin.api);
    lead_from(&cluster, 1).await;
    no_warning(&admin, DIFFERENCE).await;

    cluster.kill(0);
    invite(&admin, "cy@example.org").await;
    emails_with(&smtp, "cy@example.org", "/invite#").await;

    fs::write(cluster.node(0).data_dir().with_file_name("secret"), SECRET.to_uppercase()).unwrap();
    cluster.restart(0);
    let fix = text(&warning(&admin, DIFFERENCE).await["fix"]);
    assert!(fix.starts_with("webhook: one value on node 1, another on nodes 2 and 3."), "{fix}");
    let (_, report) = cli(cluster.node(2).command(), &["doctor", "--json"]).await;
    assert!(report.contains("webhook: one value") && !report.contains(SECRET), "{report}");
}

#[tokio::test]
async fn a_leader_without_a_mail_server_queues_and_lets_the_node_with_one_send() {
    let smtp = SmtpServer::open().await;
    let mut cluster = Cluster::start(3).await;
    let admin = cluster.at(1, &cluster.org.admin.api);
    lead_from(&cluster, 1).await;
    cluster.kill(0);
    configure(cluster.node(0), &smtp);
    cluster.restart(0);
    let fix = text(&warning(&admin, DIFFERENCE).await["fix"]);
    assert!(fix.contains("mail.host") && fix.contains("not set on nodes 2 and 3"), "{fix}");
    until("email to be on", async || {
        let features = admin.get("/api/v1/admin/features").await.ok(200);
        (features["email"] == true).then_some(())
    })
    .await;

    cluster.kill(0);
    invite(&admin, "cy@example.org").await;
    warning(&admin, "cluster.settings_mail").await;

    cluster.restart(0);
    assert_eq!(emails_with(&smtp, "cy@example.org", "/invite#").await, 1);
}

#[tokio::test]
async fn an_erasure_cancels_the_interview_although_the_leader_has_no_mail_server() {
    let smtp = SmtpServer::open().await;
    let mut cluster = Cluster::start(3).await;
    let (admin, lead) = (cluster.at(1, &cluster.org.admin.api), cluster.org.admin.id.clone());
    cluster.kill(0);
    configure(cluster.node(0), &smtp);
    cluster.restart(0);
    lead_from(&cluster, 0).await;

    let round = json!({"id": "first", "title": "First", "minutes": 60, "interviewers": [lead]});
    let plan = json!({"title": "Cook", "rounds": [round]});
    let position = admin.post("/api/v1/positions", plan).await.ok(201);
    let path = |rest: &str| format!("/api/v1/positions/{}/{rest}", text(&position["id"]));
    let list = json!({"candidates": [{"email": "cy@example.org", "name": "Cy"}]});
    admin.post(&path("candidates"), list).await.ok(200);
    let cy = text(&admin.get(&path("pipeline")).await.ok(200)["items"][0]["person_id"]);
    let slot = json!({"candidate": cy, "round": "first", "lead": lead, "minutes": 60,
        "starts_at": "2035-06-15T10:00:00Z", "time_zone": "UTC"});
    admin.post(&path("interviews"), slot).await.ok(201);
    emails_with(&smtp, "cy@example.org", "METHOD:REQUEST").await;
    all_sent(cluster.node(0)).await;

    lead_from(&cluster, 1).await;
    warning(&admin, DIFFERENCE).await;
    admin.delete(&format!("/api/v1/people/{cy}")).await.ok(204);

    assert_eq!(emails_with(&smtp, "cy@example.org", "METHOD:CANCEL").await, 1);
}

#[tokio::test]
async fn join_keeps_a_machines_own_settings_and_names_those_that_differ() {
    let smtp = SmtpServer::open().await;
    let org = configured_org(&smtp).await;
    let token = org.admin.api.post("/api/v1/admin/cluster/tokens", json!({})).await.ok(201);
    let node = Node::on(|_| {});
    let own = "mail.host = \"smtp.example.org\"\nmail.from = \"rooms@example.org\"";
    fs::write(node.data_dir().with_file_name("greenroom.toml"), own).unwrap();

    let (url, token) = (text(&token["url"]), text(&token["token"]));
    let output = cli_ok(node.command(), &["cluster", "join", &url, "--token", &token]).await;
    assert!(output.contains("settings.toml: webhook."), "{output}");
    assert!(output.contains("cluster's: mail.host, mail.port, mail.security."), "{output}");

    let shown = cli_ok(node.command(), &["config", "show"]).await;
    assert!(shown.contains("smtp.example.org") && shown.contains("ATS"), "{shown}");
}
