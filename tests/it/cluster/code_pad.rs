//! A failover loses no acknowledged edit of the code pad.

use super::Cluster;
use crate::deadline::until;
use crate::fixtures::path;
use crate::rooms::code_pad::{Panel, edit};
use crate::socket::Socket;

#[tokio::test]
async fn edits_survive_the_leader_and_a_resend_after_the_failover_applies_once() {
    let mut cluster = Cluster::start(3).await;
    let panel = Panel::new(&cluster.org).await;
    let (leader, follower) = (cluster.leader().await, cluster.followers().await[0]);
    let api = cluster.at(follower, &panel.candidate.api);
    let letter = |n: usize| edit(&format!("{n}"), n as u64, (n, n, &"abcdef"[n..=n]));
    let mut socket = Socket::join(&api, &panel.live, None).await;
    for n in 0..3 {
        socket.act(letter(n)).await;
    }
    // Whether this one was applied is unknown.
    socket.send(letter(3)).await;
    cluster.kill(leader);
    cluster.leader().await;

    let mut socket = until("the room", async || Socket::try_join(&api, &panel.live, 0).await).await;
    for n in 2..6 {
        assert_eq!(socket.act(letter(n)).await["version"], n + 1);
    }
    assert_eq!(api.get(&path(&panel.live, "/pad")).await.ok(200)["text"], "abcdef");
}
