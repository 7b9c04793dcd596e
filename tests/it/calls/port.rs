//! The media port's settings, and a node that cannot open it.

use std::net::UdpSocket;

use serde_json::{Value, json};

use super::client::Offer;
use super::interview::{Interview, address};
use crate::api::text;
use crate::node::{Node, greenroom, run};
use crate::org::Org;

fn doctor(node: &Node) -> Value {
    let report = run(node.command().args(["doctor", "--json"]), b"");
    let report: Value = serde_json::from_slice(&report.stdout).unwrap();
    report["checks"].as_array().unwrap().iter().find(|check| check["id"] == "510").unwrap().clone()
}

/// The text of System status about calls being off, which must agree with the site's features.
async fn off_warning(org: &Org) -> Option<String> {
    let admin = org.admin.api.at(org.node.address());
    let overview = admin.get("/api/v1/admin/overview").await.ok(200);
    let warnings = overview["warnings"].as_array().unwrap();
    let warning = warnings.iter().find(|warning| warning["id"] == "calls.off");
    assert_eq!(admin.get("/api/v1/admin/features").await.ok(200)["calls"], warning.is_none());
    warning.map(Value::to_string)
}

#[tokio::test]
async fn system_status_reports_a_media_port_that_the_sites_users_cannot_reach() {
    let wrapper = ["env", "GREENROOM_PUBLIC_URL=https://rooms.example.org"].map(str::to_owned);
    let org = Org::start_in(&wrapper).await;
    let warning = off_warning(&org).await.unwrap();
    assert!(warning.contains("only from this machine") && warning.contains("media.listen"));
}

#[tokio::test]
async fn a_taken_port_disables_only_calls_and_a_public_address_is_announced_first() {
    let taken = UdpSocket::bind("127.0.0.1:0").unwrap();
    let setting = format!("GREENROOM_MEDIA_LISTEN={}", taken.local_addr().unwrap());
    let mut org = Org::start_in(&["env".to_owned(), setting]).await;
    let (interview, sdp) = (Interview::with(&org, &[]).await, Offer::new().sdp);
    let owner = &interview.members[0].api;
    assert!(org.node.stderr().contains("calls are unavailable"), "{}", org.node.stderr());
    assert_eq!(owner.get(&interview.path("/call")).await.ok(200)["available"], false);
    interview.offer(owner, &sdp, json!({})).await.refused(409, "conflict.state");
    let check = doctor(&org.node);
    assert!(check["status"] == "fail" && text(&check["fix"]).contains("media.listen"), "{check}");
    assert!(off_warning(&org).await.unwrap().contains("Calls are off"));
    let metrics = org.node.api().get("/metrics").await.text();
    assert!(metrics.contains("greenroom_calls_available 0\n"), "{metrics}");

    org.node.kill();
    org.node.set_wrapper(&["env", "GREENROOM_MEDIA_PUBLIC_ADDRESS=203.0.113.7"]);
    org.node.restart();
    let joined = interview.offer(&owner.at(org.node.address()), &sdp, json!({})).await.ok(200);
    let port = address(&joined).port();
    let announced = [format!("203.0.113.7:{port}"), format!("127.0.0.1:{port}")];
    assert_eq!(joined["addresses"], json!(announced));
    assert!(text(&joined["answer"]).contains(&format!("203.0.113.7 {port} typ host tcptype")));
    assert!(text(&doctor(&org.node)["what"]).contains(&format!("port {port}")));
    assert_eq!(off_warning(&org).await, None);

    let mut show = greenroom();
    show.env("GREENROOM_MEDIA_PUBLIC_ADDRESS", "203.0.113.256").args(["config", "show"]);
    let refused = run(&mut show, b"");
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("expected an IP address"));
}
