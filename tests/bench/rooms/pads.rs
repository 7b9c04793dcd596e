//! Compares the time from an edit to the other members with that of a room note.

use std::time::{Duration, Instant};

use futures_util::future::join_all;
use futures_util::{SinkExt, StreamExt};
use serde_json::json;
use tokio_tungstenite::tungstenite::Message;

use crate::target::{Shape, Socket, Target};

/// Each pad has a typist and two other members.
const PADS: Shape = Shape { rooms: 50, sockets: 3 };

/// The pause between two frames of a room, which is shorter than the web app's.
const PAUSE: Duration = Duration::from_millis(250);

/// The frames of a room in one round.
const FRAMES: u32 = 16;

/// Edits and notes take turns, so that both meet the same disk.
const ROUNDS: u32 = 10;

/// The bytes in a pad at the start: a long solution.
const CODE_BYTES: usize = 4_000;

#[derive(Clone, Copy)]
enum Kind {
    Edit,
    Note,
}

struct Members {
    sockets: Vec<Socket>,
    version: u64,
    sent: u64,
}

impl Members {
    /// Sends one frame and returns when the other members have it.
    async fn deliver(&mut self, kind: Kind, text: &str) -> Duration {
        self.sent += 1;
        let id = self.sent.to_string();
        let (frame, relayed) = match kind {
            Kind::Edit => {
                self.version += 1;
                let (base, changes) = (self.version - 1, [(0, 0, text)]);
                let edit =
                    json!({"type": "edit", "id": id, "base_version": base, "changes": changes});
                (edit, "pad_edit")
            }
            Kind::Note => (json!({"type": "note", "id": id, "text": text}), "note"),
        };
        let (typist, others) = self.sockets.split_first_mut().unwrap();
        let began = Instant::now();
        typist.send(Message::text(frame.to_string())).await.unwrap();
        for socket in others {
            receive(socket, relayed).await;
        }
        let took = began.elapsed();
        receive(typist, "ack").await;
        took
    }

    async fn round(&mut self, kind: Kind, first: Instant) -> Vec<Duration> {
        let mut took = Vec::new();
        for n in 0..FRAMES {
            tokio::time::sleep_until((first + PAUSE * n).into()).await;
            took.push(self.deliver(kind, "total").await);
        }
        took
    }
}

async fn receive(socket: &mut Socket, kind: &str) {
    let wanted = format!(r#""type":"{kind}""#);
    loop {
        let message = socket.next().await.unwrap().unwrap();
        let text = message.to_text().unwrap_or_default();
        assert!(!text.contains(r#""type":"refused""#), "{text}");
        if text.contains(&wanted) {
            return;
        }
    }
}

/// Prints the latency of both, and their ratio.
pub async fn compare(target: &Target) {
    let mut rooms = Vec::new();
    for room in target.rooms(PADS).await {
        let sockets = join_all((0..PADS.sockets).map(|n| target.join(&room, n, None))).await;
        let mut members = Members { sockets, version: 0, sent: 0 };
        members.deliver(Kind::Edit, &"x".repeat(CODE_BYTES)).await;
        rooms.push(members);
    }
    let mut took = [Vec::new(), Vec::new()];
    for _ in 0..ROUNDS {
        for (kind, took) in [Kind::Edit, Kind::Note].into_iter().zip(&mut took) {
            let (began, step) = (Instant::now(), PAUSE / PADS.rooms as u32);
            let rounds =
                rooms.iter_mut().zip(0..).map(|(one, n)| one.round(kind, began + step * n));
            took.extend(join_all(rounds).await.concat());
        }
    }
    let [edit, note] = took.map(|mut took| {
        took.sort_unstable();
        [50, 99].map(|percent| took[took.len() * percent / 100].as_secs_f64() * 1_000.0)
    });
    println!(
        "pads, 50 in use: edit p50 {:.2} p99 {:.2} ms | note {:.2} {:.2} ms | ratio of p99 {:.2}",
        edit[0],
        edit[1],
        note[0],
        note[1],
        edit[1] / note[1]
    );
}
