//! Who receives which media, and when it ends.

use serde_json::{Value, json};
use str0m::net::Protocol::{Tcp, Udp};

use super::client::{CAMERAS, Offer, SCREEN, State};
use super::interview::Interview;
use super::{assert_silent, receives, wait_for_bye, wait_for_state};
use crate::cluster::Cluster;
use crate::org::shared;

fn parts(roster: &Value) -> Vec<&str> {
    let participants = roster["participants"].as_array().unwrap();
    participants.iter().map(|one| one["part"].as_str().unwrap()).collect()
}

#[tokio::test]
async fn members_receive_each_other_over_udp_and_tcp_until_they_lose_access() {
    let interview = Interview::with(shared().await, &["candidate", "observer"]).await;
    let [owner, candidate, observer] = &interview.members[..] else { unreachable!() };
    let first = interview.join(&owner.api, 10, Udp).await;
    let second = interview.join(&candidate.api, 11, Tcp).await;
    let third = interview.join(&observer.api, 12, Udp).await;
    for (viewer, client) in [&first, &second, &third].into_iter().enumerate() {
        for seat in (0..3).filter(|seat| *seat != viewer) {
            let sources = [(10 + seat as u8, true)];
            let started = |state: &State| state.slots[CAMERAS + seat].sources == sources;
            wait_for_state(client, "video that starts with a keyframe", started).await;
            receives(client, seat, 10 + seat as u8).await;
        }
        let state = client.state();
        assert_eq!(state.slots[viewer].packets + state.slots[CAMERAS + viewer].packets, 0);
        assert_eq!(parts(&state.roster), ["interviewer", "candidate", "observer"]);
    }
    let call = candidate.api.get(&interview.path("/call")).await.ok(200);
    assert_eq!((parts(&call).len(), &call["available"]), (3, &json!(true)));

    second.state().speaks = true;
    wait_for_state(&first, "the speaker", |state| state.roster["speaker"] == 1).await;
    // The client keeps sending, so it is the server that mutes.
    second.send([false, false, false]);
    wait_for_state(&first, "a mute", |state| {
        state.roster["participants"][1]["microphone"] == false
    })
    .await;
    assert_silent(&first, 1, (2, 12)).await;
    assert_silent(&first, CAMERAS + 1, (2, 12)).await;

    // One screen at a time: the second waits for the first to stop.
    for (client, camera) in [(&first, true), (&second, false)] {
        client.state().video_rates[1] = 10;
        client.send([true, camera, true]);
        wait_for_state(&third, "a screen", |state| state.slots[SCREEN].sources == [(10, true)])
            .await;
    }
    receives(&third, 1, 11).await;
    assert_eq!(third.state().roster["presenter"], 0);
    first.send([true, true, false]);
    wait_for_state(&third, "the next screen", |s| {
        s.slots[SCREEN].sources == [(10, true), (11, true)]
    })
    .await;

    owner.api.delete(&interview.path(&format!("/members/{}", observer.id))).await.ok(204);
    wait_for_bye(&third, "revoked").await;
    assert_silent(&first, 2, (1, 11)).await;
    interview.offer(&observer.api, &Offer::new().sdp, json!({})).await.refused(404, "not_found");

    // Another device takes over the seat, and the first cannot take it back by reconnecting.
    let moved = interview.join(&candidate.api, 21, Udp).await;
    wait_for_bye(&second, "replaced").await;
    receives(&first, 1, 21).await;
    let resume = json!({"device": "11", "resume": true});
    interview.offer(&candidate.api, &Offer::new().sdp, resume).await.refused(409, "conflict.state");

    candidate.api.post("/api/v1/auth/logout", json!({})).await;
    wait_for_bye(&moved, "revoked").await;
    owner.api.post(&interview.path("/cancel"), json!({})).await.ok(200);
    wait_for_bye(&first, "finished").await;
    interview.offer(&owner.api, &Offer::new().sdp, json!({})).await.refused(409, "room.closed");
}

#[tokio::test]
async fn a_congested_viewer_gets_a_lower_bitrate_then_loses_video_and_keeps_audio() {
    let interview = Interview::with(shared().await, &["candidate"]).await;
    let first = interview.join(&interview.members[0].api, 10, Udp).await;
    let second = interview.join(&interview.members[1].api, 11, Udp).await;
    receives(&second, CAMERAS, 10).await;
    second.state().drops_every = 4;
    wait_for_state(&first, "the lowest bitrate, with video still on", |state| {
        let roster = &state.roster;
        roster["camera_bitrate"] == 80_000 && roster["participants"][1]["quality"] != "poor"
    })
    .await;
    wait_for_state(&first, "poor quality", |s| s.roster["participants"][1]["quality"] == "poor")
        .await;
    let paused = |state: &State| state.roster["participants"][0]["camera_forwarded"] == false;
    wait_for_state(&second, "paused video", paused).await;
    assert_silent(&second, CAMERAS, (0, 10)).await;
    receives(&first, CAMERAS + 1, 11).await;
}

#[tokio::test]
async fn a_call_is_served_by_the_leader_and_moves_with_it() {
    let cluster = Cluster::start(2).await;
    let interview = Interview::with(&cluster.org, &["candidate"]).await;
    // The members use different nodes, so one of them always asks a follower.
    let apis = [0, 1].map(|n| cluster.at(n, &interview.members[n].api));
    for tag in [10, 20] {
        let first = interview.join(&apis[0], tag, Udp).await;
        let second = interview.join(&apis[1], tag + 1, Udp).await;
        receives(&first, 1, tag + 1).await;
        cluster.org.admin.api.post("/api/v1/admin/cluster/stepdown", json!({})).await.ok(200);
        wait_for_bye(&first, "moved").await;
        wait_for_bye(&second, "moved").await;
    }
}
