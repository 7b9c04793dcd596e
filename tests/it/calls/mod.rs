//! Audio and video calls, with WebRTC clients in place of browsers.

pub(crate) mod client;
mod interview;

mod forwarding;
mod limits;
mod networks;
mod port;
mod recovery;

use client::{Client, State};

use crate::deadline::until;

/// Waits until a client's state meets a condition.
async fn wait_for_state(client: &Client, what: &str, holds: impl Fn(&State) -> bool) {
    until(what, async || holds(&client.state()).then_some(())).await;
}

/// Waits until a slot has delivered ten more packets, the last from the sender with this tag.
async fn receives(client: &Client, slot: usize, tag: u8) {
    let before = client.state().slots[slot].packets;
    wait_for_state(client, &format!("packets from {tag} in slot {slot}"), |state| {
        let received = &state.slots[slot];
        received.packets >= before + 10 && received.sources.last().unwrap().0 == tag
    })
    .await;
}

/// Checks that a slot delivers nothing while another one, with its sender's tag, keeps going.
async fn assert_silent(client: &Client, slot: usize, (other, tag): (usize, u8)) {
    receives(client, other, tag).await;
    let before = client.state().slots[slot].packets;
    receives(client, other, tag).await;
    assert_eq!(client.state().slots[slot].packets, before, "slot {slot}");
}

/// Waits until the server ends a client's connection for this reason.
async fn wait_for_bye(client: &Client, reason: &str) {
    wait_for_state(client, reason, |state| state.bye.as_deref() == Some(reason)).await;
}
