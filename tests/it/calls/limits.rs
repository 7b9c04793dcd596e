//! Full calls, invalid offers, packets from strangers and a flooding participant.

use std::time::Instant;

use serde_json::json;
use str0m::net::Protocol::{Tcp, Udp};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpStream, UdpSocket};

use super::client::{CAMERAS, Offer};
use super::interview::{Interview, address};
use super::{receives, wait_for_state};
use crate::api::text;
use crate::deadline::soon;
use crate::fixtures;
use crate::org::{Org, shared};

#[tokio::test]
async fn invalid_offers_are_refused_and_the_last_seat_is_kept_for_the_candidate() {
    let org = shared().await;
    let mut parts = vec!["observer"; 5];
    parts.push("candidate");
    let interview = Interview::with(org, &parts).await;
    let (owner, sdp) = (&interview.members[0].api, Offer::new().sdp);
    for wrong in [
        String::new(),
        "v=0\r\n".repeat(30_000),
        sdp.replace("a=recvonly", "a=sendrecv"),
        sdp.replace("VP8", "H264"),
        // The sections that receive, and one that sends a screen.
        sdp.replace("VP8", "H264").replacen("H264", "VP8", 2),
        sdp.replace("VP8", "H264").replacen("H264", "VP8", 1),
        sdp.replace("opus", "G722").replacen("G722", "opus", 1),
        sdp.replace("a=fingerprint", "a=other"),
        format!("{sdp}m=audio 9 UDP/TLS/RTP/SAVPF 111\r\n"),
        format!("{sdp}a=rid:high send\r\n"),
        format!("{sdp}{}", "a=ssrc:1 cname:x\r\n".repeat(100)),
    ] {
        let refused = interview.offer(owner, &wrong, json!({})).await;
        assert_eq!(refused.wrong_fields("input.invalid"), ["offer"]);
    }
    let practice = Interview { live: fixtures::practice(owner, &["Why?"]).await, members: vec![] };
    practice.offer(owner, &sdp, json!({})).await.refused(409, "conflict.state");
    // A manager can read the interview, but must be added to it to listen.
    let manager = org.person("manager").await.api;
    interview.offer(&manager, &sdp, json!({})).await.refused(403, "access.denied");

    let offer = async |n: usize| interview.offer(&interview.members[n].api, &sdp, json!({})).await;
    for n in 0..5 {
        offer(n).await.ok(200);
    }
    offer(5).await.refused(409, "room.full");
    offer(6).await.ok(200);
    offer(5).await.refused(409, "room.full");
    offer(0).await.ok(200);
    let call = manager.get(&interview.path("/call")).await.ok(200);
    assert_eq!(call["participants"].as_array().unwrap().len(), 6);
}

#[tokio::test]
async fn one_interviewer_and_their_guests_cannot_take_all_seats() {
    let wrapper = ["env", "RATE_LIMIT_ENABLED=false"].map(str::to_owned);
    let org = Org::start_in(&wrapper).await;
    let (greedy, sdp) = (org.person("interviewer").await.api, Offer::new().sdp);
    let mut guests = Vec::new();
    for _ in 0..4 {
        guests.push(org.person("candidate").await);
    }
    let other = Interview::with(&org, &["candidate"]).await;
    let mut interviews = Vec::new();
    for _ in 0..12 {
        let live = greedy.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
        for guest in &guests {
            let member = json!({"person_id": guest.id, "part": "observer"});
            greedy.post(&fixtures::path(&live, "/members"), member).await.ok(201);
        }
        interviews.push(Interview { live, members: vec![] });
    }
    let mut statuses = Vec::new();
    for interview in &interviews {
        for api in guests.iter().map(|guest| &guest.api).chain([&greedy]) {
            statuses.push(interview.offer(api, &sdp, json!({})).await.status);
        }
    }
    assert!(statuses[..40] == [200; 40] && statuses.contains(&409), "{statuses:?}");
    for member in &other.members {
        other.offer(&member.api, &sdp, json!({})).await.ok(200);
    }
}

/// A STUN binding request for this username fragment, with a wrong signature.
fn unsigned_request(username: &str) -> Vec<u8> {
    let mut name = format!("{username}:anyone").into_bytes();
    let mut attributes = vec![0, 6, 0, name.len() as u8];
    name.resize(name.len().next_multiple_of(4), 0);
    attributes.extend(name);
    attributes.extend([0, 0x24, 0, 4, 1, 2, 3, 4, 0, 8, 0, 20]);
    attributes.extend([7; 20]);
    [&[0, 1, 0, attributes.len() as u8, 0x21, 0x12, 0xa4, 0x42][..], &[9; 12], &attributes].concat()
}

#[tokio::test]
async fn strangers_get_no_response_and_a_flood_is_not_passed_on() {
    let interview = Interview::with(shared().await, &["candidate", "observer"]).await;
    let [owner, candidate, observer] = &interview.members[..] else { unreachable!() };
    let viewer = interview.join(&owner.api, 10, Udp).await;
    let _speaker = interview.join(&candidate.api, 11, Udp).await;
    let joined = interview.offer(&observer.api, &Offer::new().sdp, json!({})).await.ok(200);
    let (port, answer) = (address(&joined), text(&joined["answer"]));
    let username = answer.lines().find_map(|line| line.strip_prefix("a=ice-ufrag:")).unwrap();
    let request = unsigned_request(username);

    let stranger = UdpSocket::bind((port.ip(), 0)).await.unwrap();
    for at in 0..request.len() {
        for byte in [0, 22, 128, 255] {
            let mut packet = request.clone();
            packet[at] = byte;
            stranger.send_to(&packet, port).await.unwrap();
        }
        stranger.send_to(&request[..at], port).await.unwrap();
    }
    let framed = [&[0, request.len() as u8], &request[..]].concat();
    for first in [&framed[..], b"GET / HTTP/1.1\r\n\r\n"] {
        let mut tcp = TcpStream::connect(port).await.unwrap();
        tcp.write_all(first).await.unwrap();
        assert_eq!(soon("a close", tcp.read(&mut [0])).await.unwrap_or(0), 0);
    }

    let flooder = interview.join(&observer.api, 12, Tcp).await;
    receives(&viewer, 2, 12).await;
    let (began, before) = (Instant::now(), viewer.state().slots[CAMERAS + 2].packets);
    flooder.state().video_rates[0] = 2_000;
    wait_for_state(&flooder, "a flood", |state| state.camera_packets_sent > 2_000).await;
    receives(&viewer, 1, 11).await;
    // 225 kB a second and a burst of two seconds, in packets of 1 kB.
    let forwarded = viewer.state().slots[CAMERAS + 2].packets - before;
    assert!(forwarded as f64 <= 225.0 * (began.elapsed().as_secs_f64() + 2.0), "{forwarded}");
    drop(flooder);
    receives(&viewer, CAMERAS + 1, 11).await;
    assert!(stranger.try_recv(&mut [0; 100]).is_err(), "a stranger got a response");
}
