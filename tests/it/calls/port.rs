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

#[tokio::test]
async fn a_taken_port_disables_only_calls_and_a_public_address_is_announced_first() {
    let taken = UdpSocket::bind("127.0.0.1:0").unwrap();
    let setting = format!("GREENROOM_MEDIA_LISTEN={}", taken.local_addr().unwrap());
    let mut org = Org::on(Node::start_in(&["env".to_owned(), setting], "127.0.0.1:0")).await;
    let (interview, sdp) = (Interview::with(&org, &[]).await, Offer::new().sdp);
    let owner = &interview.members[0].api;
    assert!(org.node.stderr().contains("calls are unavailable"), "{}", org.node.stderr());
    assert_eq!(owner.get(&interview.path("/call")).await.ok(200)["available"], false);
    interview.offer(owner, &sdp, json!({})).await.refused(409, "conflict.state");
    let check = doctor(&org.node);
    assert!(check["status"] == "fail" && text(&check["fix"]).contains("media.listen"), "{check}");

    org.node.kill();
    org.node.set_wrapper(&["env", "GREENROOM_MEDIA_PUBLIC_ADDRESS=203.0.113.7"]);
    org.node.restart();
    let joined = interview.offer(&owner.at(org.node.address()), &sdp, json!({})).await.ok(200);
    let port = address(&joined).port();
    let announced = [format!("203.0.113.7:{port}"), format!("127.0.0.1:{port}")];
    assert_eq!(joined["addresses"], json!(announced));
    assert!(text(&joined["answer"]).contains(&format!("203.0.113.7 {port} typ host tcptype")));
    assert!(text(&doctor(&org.node)["what"]).contains(&format!("port {port}")));

    let mut show = greenroom();
    show.env("GREENROOM_MEDIA_PUBLIC_ADDRESS", "rooms.example.org").args(["config", "show"]);
    let refused = run(&mut show, b"");
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("expected an IP address"));
}
