//! Generates load on rooms and measures the results.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use futures_util::stream::{SplitSink, SplitStream};
use futures_util::{SinkExt, StreamExt, stream};
use serde_json::{Value, json};
use tokio::sync::Notify;
use tokio::task::JoinSet;
use tokio_tungstenite::tungstenite::Message;

use crate::target::{Room, Shape, Socket, Target};

/// Throughput and latency.
#[derive(Clone, Copy, Debug)]
pub struct Measurement {
    pub per_second: f64,
    pub p50_ms: f64,
    pub p99_ms: f64,
}

/// The memory and CPU use of idle connections.
#[derive(Clone, Copy, Debug)]
pub struct Idle {
    pub kib_each: f64,
    pub core_percent: f64,
}

/// The number of speakers per room.
const SPEAKERS: usize = 4;

/// The frames in flight per speaker when no rate is set.
const IN_FLIGHT: u64 = 4;

/// The text length that makes a frame about 200 bytes.
const PADDING: usize = 90;

/// Connections that are opened at once.
const CONCURRENT_CONNECTS: usize = 64;

/// How many of a speaker's frames have reached the room's last socket.
#[derive(Default)]
struct Echo {
    received: AtomicU64,
    more: Notify,
}

struct Received {
    frames: u64,
    took_us: Vec<u32>,
}

/// The sockets of rooms, room by room.
async fn fill(target: &Target, shape: Shape) -> Vec<Vec<Socket>> {
    let mut filled = Vec::new();
    for room in target.rooms(shape).await {
        let joins = (0..shape.sockets).map(|n| target.join(&room, n, None));
        filled.push(stream::iter(joins).buffered(CONCURRENT_CONNECTS).collect().await);
    }
    filled
}

/// When a measurement starts, when its warm-up ends, and when it stops.
#[derive(Clone, Copy)]
struct Window {
    began: Instant,
    counts: Instant,
    ends: Instant,
}

/// Sends frames from the speakers of every room to its other sockets, at full speed or at a
/// delivery rate.
pub async fn deliver(
    target: &Target,
    shape: Shape,
    durable: bool,
    rate: Option<usize>,
    time: Duration,
) -> Measurement {
    let filled = fill(target, shape).await;
    let began = Instant::now();
    let window = Window { began, counts: began + time / 4, ends: began + time / 4 + time };
    let echoed = durable && matches!(target, Target::Ours(_));
    let pause = rate.map(|rate| {
        let receivers = shape.sockets - usize::from(!echoed);
        let frames = rate as f64 / (receivers * SPEAKERS * shape.rooms) as f64;
        Duration::from_secs_f64(1.0 / frames)
    });
    let (mut listening, mut speaking) = (JoinSet::new(), JoinSet::new());
    for sockets in filled {
        let echoes: Arc<Vec<Echo>> = Arc::new((0..SPEAKERS).map(|_| Echo::default()).collect());
        let last = sockets.len() - 1;
        for (n, socket) in sockets.into_iter().enumerate() {
            let (sink, stream) = socket.split();
            let echo = (n == last).then(|| echoes.clone());
            listening.spawn(listen(stream, window, echo));
            let speaker = Speaker { n, sink, durable, window, echoes: echoes.clone() };
            if n < SPEAKERS {
                speaking.spawn(speaker.speak(pause))
            } else {
                speaking.spawn(speaker.stay())
            };
        }
    }
    let (mut frames, mut took) = (0, Vec::new());
    while let Some(received) = listening.join_next().await {
        let received = received.unwrap();
        frames += received.frames;
        took.extend(received.took_us);
    }
    while speaking.join_next().await.is_some() {}
    took.sort_unstable();
    let at = |share: f64| {
        if took.is_empty() {
            f64::NAN
        } else {
            f64::from(took[((took.len() - 1) as f64 * share) as usize]) / 1_000.0
        }
    };
    Measurement {
        per_second: frames as f64 / time.as_secs_f64(),
        p50_ms: at(0.5),
        p99_ms: at(0.99),
    }
}

/// The sending half of one socket.
struct Speaker {
    n: usize,
    sink: SplitSink<Socket, Message>,
    durable: bool,
    window: Window,
    echoes: Arc<Vec<Echo>>,
}

impl Speaker {
    /// Sends at a fixed pace, or as soon as earlier frames have reached the last socket.
    async fn speak(mut self, pause: Option<Duration>) {
        let Window { began, ends, .. } = self.window;
        let mut beat = pause.map(|pause| {
            let first = began + pause.mul_f64((self.n + 1) as f64 / SPEAKERS as f64);
            tokio::time::interval_at(first.into(), pause)
        });
        let mut number = 0;
        loop {
            let turn = async {
                match &mut beat {
                    Some(beat) => drop(beat.tick().await),
                    None => self.echoes[self.n].wait_until_received(number).await,
                }
            };
            if tokio::time::timeout_at(ends.into(), turn).await.is_err() {
                return;
            }
            number += 1;
            let frame = self.frame(number);
            if self.sink.send(Message::text(frame.to_string())).await.is_err() {
                return;
            }
        }
    }

    /// Only keeps the socket open.
    async fn stay(self) {
        tokio::time::sleep_until(self.window.ends.into()).await;
    }

    fn frame(&self, number: u64) -> Value {
        let (n, filling) = (self.n, "w".repeat(PADDING));
        let words = format!("@{n}.{number}.{}.{filling}", self.window.began.elapsed().as_micros());
        if self.durable {
            json!({"type": "say", "id": format!("{n}.{number}"), "text": words})
        } else {
            json!({"type": "partial", "text": words})
        }
    }
}

impl Echo {
    async fn wait_until_received(&self, number: u64) {
        while number >= self.received.load(Ordering::Relaxed) + IN_FLIGHT {
            self.more.notified().await;
        }
    }
}

async fn listen(
    mut stream: SplitStream<Socket>,
    window: Window,
    echoes: Option<Arc<Vec<Echo>>>,
) -> Received {
    let Window { began, counts, ends } = window;
    let mut received = Received { frames: 0, took_us: Vec::new() };
    while let Ok(Some(Ok(message))) = tokio::time::timeout_at(ends.into(), stream.next()).await {
        let Some((speaker, number, at)) = message.to_text().ok().and_then(read) else { continue };
        if let Some(echo) = echoes.as_ref().and_then(|echoes| echoes.get(speaker)) {
            echo.received.store(number, Ordering::Relaxed);
            echo.more.notify_one();
        }
        if Instant::now() >= counts {
            received.frames += 1;
            if received.frames.is_multiple_of(8) {
                let took = began.elapsed().as_micros() as u64 - at;
                received.took_us.push(took as u32);
            }
        }
    }
    received
}

/// Parses a frame's speaker, sequence number and send time.
fn read(frame: &str) -> Option<(usize, u64, u64)> {
    let mut parts = frame.split_once('@')?.1.splitn(4, '.');
    let mut number = || parts.next()?.parse::<u64>().ok();
    Some((number()? as usize, number()?, number()?))
}

/// Measures connecting, from the ticket to the welcome.
pub async fn connect(target: &Target, shape: Shape) -> Measurement {
    let rooms = target.rooms(shape).await;
    let began = Instant::now();
    let sockets = join_all(target, &rooms, shape, |_| None).await;
    let per_second = sockets.len() as f64 / began.elapsed().as_secs_f64();
    Measurement { per_second, p50_ms: f64::NAN, p99_ms: f64::NAN }
}

async fn join_all(
    target: &Target,
    rooms: &[Room],
    shape: Shape,
    after: impl Fn(&Room) -> Option<u64>,
) -> Vec<Socket> {
    let all = rooms.iter().flat_map(|room| (0..shape.sockets).map(move |n| (room, n)));
    let joins = all.map(|(room, n)| target.join(room, n, after(room)));
    stream::iter(joins).buffer_unordered(CONCURRENT_CONNECTS).collect().await
}

/// Measures how long all clients take to reconnect and catch up.
pub async fn resume(target: &Target, shape: Shape, missed: usize) -> Duration {
    let rooms = target.rooms(shape).await;
    let mut head = 0;
    for room in &rooms {
        let mut speaker = target.join(room, 0, Some(0)).await;
        for n in 0..missed {
            let say = json!({"type": "say", "id": format!("{n}"), "text": "w".repeat(PADDING)});
            speaker.send(Message::text(say.to_string())).await.unwrap();
        }
        let last = format!(r#""id":"{}""#, missed - 1);
        loop {
            let message = speaker.next().await.unwrap().unwrap();
            let text = message.to_text().unwrap();
            if text.contains(r#""type":"ack""#) && text.contains(&last) {
                let seq = text.split(r#""seq":"#).nth(1).unwrap();
                head = seq.split(|c: char| !c.is_ascii_digit()).next().unwrap().parse().unwrap();
                break;
            }
        }
    }
    let after = head - missed as u64;
    let began = Instant::now();
    let all = rooms.iter().flat_map(|room| (0..shape.sockets).map(move |n| (room, n)));
    let joins = all.map(|(room, n)| async move {
        let mut socket = target.join(room, n, Some(after)).await;
        let last = format!(r#""seq":{head},"#);
        loop {
            let message = socket.next().await.unwrap().unwrap();
            let text = message.to_text().unwrap();
            if text.contains(r#""type":"event""#) && text.contains(&last) {
                return socket;
            }
        }
    });
    let back: Vec<Socket> =
        stream::iter(joins).buffer_unordered(CONCURRENT_CONNECTS).collect().await;
    let took = began.elapsed();
    assert_eq!(back.len(), shape.rooms * shape.sockets);
    took
}

/// Measures the memory and CPU use of connections that only answer pings.
pub async fn idle(target: &Target, shape: Shape, time: Duration) -> Idle {
    let rooms = target.rooms(shape).await;
    let before = target.resident_kib();
    let sockets = join_all(target, &rooms, shape, |_| None).await;
    let count = sockets.len() as f64;
    let mut reading = JoinSet::new();
    for mut socket in sockets {
        reading.spawn(async move { while let Some(Ok(_)) = socket.next().await {} });
    }
    // Wait for the cost of connecting to subside.
    tokio::time::sleep(time).await;
    let ticks = target.ticks();
    tokio::time::sleep(time).await;
    let used = target.ticks() - ticks;
    let kib_each = (target.resident_kib() - before) / count;
    Idle { kib_each, core_percent: used / time.as_secs_f64() }
}
