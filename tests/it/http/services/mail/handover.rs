//! A planned stop or handover repeats no email.

use serde_json::json;

use super::MAIL;
use super::queue::{Employer, settings_of};
use super::refusals::count;
use crate::cluster::Cluster;
use crate::deadline::until;
use crate::node::Node;
use crate::org::Org;

async fn waits_for_deliveries(node: &Node) {
    let waits = async || node.stderr().contains("waiting for deliveries in flight").then_some(());
    until("the node to wait", waits).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stop_records_the_email_in_flight_and_starts_no_other() {
    let mut employer = Employer::of(Org::fresh().await).await;
    let held = employer.server.acknowledgement.clone().lock_owned().await;
    employer.email_candidates(2).await;
    employer.recipients(1).await;

    employer.org.node.ask_to_stop();
    waits_for_deliveries(&employer.org.node).await;
    drop(held);
    assert_eq!(employer.org.node.wait(), 0);
    assert_eq!(employer.server.state().emails.len(), 1);

    employer.org.crash();
    count(&employer, "sent", 2).await;
    assert_eq!(employer.server.state().emails.len(), 2);
}

#[tokio::test]
async fn stepdown_records_the_stored_link_in_flight() {
    let employer = Employer::of(Org::fresh().await).await;
    employer.server.state().body_refusal = Some("554 Access denied");
    assert_eq!(employer.apply("ann@example.net").await["delayed"], true);
    let (server, cluster) = (employer.server, Cluster::of(employer.org, 2).await);

    let held = server.acknowledgement.lock().await;
    server.state().body_refusal = None;
    cluster.org.admin.api.put(MAIL, settings_of(&server)).await.ok(200);
    until("the link", async || (server.state().emails.len() == 1).then_some(())).await;

    let leader = cluster.node(cluster.leader().await);
    let stepdown = cluster.org.admin.api.post("/api/v1/admin/cluster/stepdown", json!({}));
    let acknowledge = async {
        waits_for_deliveries(leader).await;
        drop(held);
    };
    tokio::join!(stepdown, acknowledge).0.ok(200);

    let successor = cluster.node(cluster.leader().await).data_dir();
    let db = rusqlite::Connection::open(successor.join("state.db")).unwrap();
    let stored = || greenroom_store::query::operations::mail::sealed::oldest(&db, 1).unwrap();
    until("no stored link", async || stored().is_empty().then_some(())).await;
    assert_eq!(server.state().emails.len(), 1);
}
