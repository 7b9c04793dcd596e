//! Measures what forwarding calls costs a node: `cargo bench --bench calls`.
//!
//! Each participant sends what the web app sends in a call of three: 50 audio packets a second and
//! 500 kbit/s of video. The benchmark prints results and asserts only that the media arrived.

#![allow(clippy::unwrap_used, reason = "a bench that cannot go on panics, as a test does")]
#![allow(dead_code, reason = "the clients belong to the tests, which use all of them")]

#[path = "../it/api.rs"]
mod api;
#[path = "../it/calls/client.rs"]
mod client;
#[path = "../it/deadline.rs"]
mod deadline;
#[path = "../it/fixtures.rs"]
mod fixtures;
#[path = "../it/calls/interview.rs"]
mod interview;
#[path = "../it/node.rs"]
mod node;
#[path = "../it/org.rs"]
mod org;
#[path = "../it/socket.rs"]
mod socket;

use std::fs;
use std::time::{Duration, Instant};

use client::{CAMERAS, Client, Offer, State};
use interview::{Interview, address};
use node::Node;
use org::Org;
use serde_json::json;
use socket::Socket;
use str0m::net::Protocol;
use tokio::runtime::Handle;

/// 500 kbit/s in packets of 1,000 bytes.
const VIDEO_PACKETS_PER_SECOND: usize = 63;

const CALLS: usize = 10;

/// Rounds with and without calls, in turns.
const ROUNDS: usize = 3;

/// Room writes per round and side, at 40 a second.
const WRITES: usize = 200;

/// The time for keyframes to arrive and resend buffers to fill.
const WARM_UP: Duration = Duration::from_secs(3);

const MEASURED: Duration = Duration::from_secs(10);

#[tokio::main(flavor = "current_thread")]
async fn main() {
    // Real browsers run on other machines, so their thread yields to the node and to this one.
    let mut browsers = tokio::runtime::Builder::new_multi_thread();
    browsers.on_thread_start(|| rustix::process::setpriority_process(None, 19).unwrap());
    let browsers = browsers.worker_threads(1).enable_all().build().unwrap();
    let wrapper = ["env", "RATE_LIMIT_ENABLED=false"].map(str::to_owned);
    let org = Org::on(Node::start_in(&wrapper, "127.0.0.1:0")).await;
    let mut interviews = Vec::new();
    for _ in 0..CALLS {
        interviews.push(Interview::with(&org, &["candidate", "interviewer"]).await);
    }
    one_call(&org.node, &interviews[0], browsers.handle()).await;

    let room = Interview::with(&org, &["candidate"]).await;
    room.members[0].api.post(&room.path("/start"), json!({})).await.ok(200);
    let mut writer = Socket::join(&room.members[0].api, &room.live, None).await;
    let (mut without, mut with) = (Vec::new(), Vec::new());
    for round in 0..ROUNDS {
        without.extend(writes(&mut writer, 2 * round).await);
        let mut clients = Vec::new();
        for interview in &interviews {
            clients.extend(call(interview, browsers.handle()).await);
        }
        tokio::time::sleep(WARM_UP).await;
        let delivered = || clients.iter().map(video_packets).sum::<usize>();
        let before = delivered();
        let (began, cpu) = (Instant::now(), cpu_seconds(&org.node, "media"));
        with.extend(writes(&mut writer, 2 * round + 1).await);
        let share = (cpu_seconds(&org.node, "media") - cpu) / began.elapsed().as_secs_f64();
        println!(
            "{CALLS} calls: the media thread uses {:.1} % of a core, {:.0} of {} video packets a \
             second delivered",
            100.0 * share,
            (delivered() - before) as f64 / began.elapsed().as_secs_f64(),
            CALLS * 6 * VIDEO_PACKETS_PER_SECOND
        );
        assert!(clients.iter().all(|client| video_packets(client) > 0));
        drop(clients);
        // The node notices after ten seconds that the participants are gone.
        let last = &interviews[CALLS - 1];
        deadline::until("empty calls", async || {
            tokio::time::sleep(Duration::from_secs(1)).await;
            let call = last.members[0].api.get(&last.path("/call")).await.ok(200);
            (call["participants"] == json!([])).then_some(())
        })
        .await;
    }
    for percent in [50, 99] {
        let (none, ten) = (percentile(&mut without, percent), percentile(&mut with, percent));
        println!(
            "room writes, p{percent}: {none:.2} ms without calls, {ten:.2} ms with {CALLS} (ratio \
             {:.2})",
            ten / none
        );
    }
    browsers.shutdown_background();
}

/// Prints the CPU and memory that a call of three adds to an idle node.
async fn one_call(node: &Node, interview: &Interview, browsers: &Handle) {
    let share = async || {
        let before = cpu_seconds(node, "");
        tokio::time::sleep(MEASURED).await;
        100.0 * (cpu_seconds(node, "") - before) / MEASURED.as_secs_f64()
    };
    let (idle, memory) = (share().await, anonymous_kib(node));
    let clients = call(interview, browsers).await;
    tokio::time::sleep(WARM_UP).await;
    let before: usize = clients.iter().map(video_packets).sum();
    let busy = share().await;
    let received = clients.iter().map(video_packets).sum::<usize>() - before;
    let megabytes = anonymous_kib(node).saturating_sub(memory) as f64 * 1_024.0 / 1e6;
    println!(
        "one call of three: {busy:.1} % of a core (idle {idle:.1} %), {megabytes:.1} MB more \
         memory, {} of {} video packets a second delivered",
        received / MEASURED.as_secs() as usize,
        6 * VIDEO_PACKETS_PER_SECOND
    );
}

async fn call(interview: &Interview, browsers: &Handle) -> Vec<Client> {
    let mut clients = Vec::new();
    for (tag, member) in (1..).zip(&interview.members) {
        let offer = Offer::new();
        let joined = interview.offer(&member.api, &offer.sdp, json!({})).await.ok(200);
        let (answer, server) = (api::text(&joined["answer"]), (Protocol::Udp, address(&joined)));
        let state = State { tag, video_rates: [VIDEO_PACKETS_PER_SECOND, 0], ..State::default() };
        let connected = browsers.spawn(async move { offer.connect(&answer, server, state).await });
        clients.push(connected.await.unwrap());
    }
    clients
}

fn video_packets(client: &Client) -> usize {
    client.state().slots[CAMERAS..].iter().map(|slot| slot.packets).sum()
}

/// The milliseconds from each `say` to its acknowledgement.
async fn writes(writer: &mut Socket, series: usize) -> Vec<f64> {
    let mut times = Vec::new();
    for n in 0..WRITES {
        tokio::time::sleep(Duration::from_millis(25)).await;
        let began = Instant::now();
        writer.act(json!({"type": "say", "id": format!("{series}-{n}"), "text": "Go on."})).await;
        times.push(began.elapsed().as_secs_f64() * 1_000.0);
    }
    times
}

/// The node and its call process.
fn processes(node: &Node) -> impl Iterator<Item = u32> {
    [node.pid()].into_iter().chain(node.call_process())
}

/// The CPU time of the threads whose names start with `name`.
fn cpu_seconds(node: &Node, name: &str) -> f64 {
    let threads =
        processes(node).flat_map(|pid| fs::read_dir(format!("/proc/{pid}/task")).unwrap());
    let nanoseconds = threads.flatten().filter_map(|thread| {
        let read = |file| fs::read_to_string(thread.path().join(file)).ok();
        read("comm").filter(|comm| comm.starts_with(name))?;
        read("schedstat")?.split(' ').next()?.parse::<f64>().ok()
    });
    nanoseconds.sum::<f64>() / 1e9
}

/// The memory that is not shared with the binary's file.
fn anonymous_kib(node: &Node) -> u64 {
    processes(node).map(|pid| node::status_kib(pid, "RssAnon:")).sum()
}

fn percentile(times: &mut [f64], percent: usize) -> f64 {
    times.sort_by(f64::total_cmp);
    times[(times.len() - 1) * percent / 100]
}
