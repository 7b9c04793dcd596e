//! Live speech: the closing pause, background talk and CPU priority.

use serde_json::Value;

use super::language::Talk;
use super::room::{hush, listen, next_transcript, org_with_model, sentence, speak, with};
use super::synthetic::{SAYS, model};
use super::voice;
use crate::fixtures;
use crate::org::Org;
use crate::socket::Socket;

fn pause(seconds: f64) -> Vec<i16> {
    vec![0; (seconds * 16_000.0) as usize]
}

/// Speech that is this many decibels quieter than [`voice`].
fn softer(seconds: f64, decibels: f64) -> Vec<i16> {
    let gain = 10_f64.powf(-decibels / 20.0);
    voice(seconds).into_iter().map(|sample| (f64::from(sample) * gain) as i16).collect()
}

async fn practice(org: &Org) -> Socket {
    let person = org.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    Socket::join(&person.api, &practice, None).await
}

/// Sends one stream. Returns the start and end of each stored passage, in whole seconds.
async fn stored(socket: &mut Socket, id: &str, sound: &[Vec<i16>]) -> Vec<[u32; 2]> {
    socket.act(listen(id, None)).await;
    finish(socket, id, sound).await
}

/// The same for a stream that is already open.
async fn finish(socket: &mut Socket, id: &str, sound: &[Vec<i16>]) -> Vec<[u32; 2]> {
    speak(socket, &sound.concat()).await;
    socket.send_all([hush(id)]).await;

    let is_result = |frame: &Value| {
        let has_text = frame["final"] == true && frame["text"] != "";
        frame["id"] == id && (has_text || frame["type"] == "hushed")
    };
    let mut passages = Vec::new();
    loop {
        let frame = socket.find(format!("the end of {id}"), is_result).await;
        if frame["type"] == "hushed" {
            return passages;
        }
        // A passage has a margin of less than a second at each end, and may begin a frame late.
        let from_s = (frame["from_s"].as_f64().unwrap() - 0.05).ceil();
        passages.push([from_s as u32, frame["to_s"].as_f64().unwrap() as u32]);
    }
}

#[tokio::test]
async fn background_talk_does_not_join_a_practice_answer() {
    let mut socket = practice(org_with_model().await).await;
    let talk = || softer(3.0, 25.0);
    assert_eq!(stored(&mut socket, "a", &[talk(), voice(5.0), talk()]).await, [[3, 8]]);
    assert!(stored(&mut socket, "b", &[talk()]).await.is_empty());

    // It was the speaker after all, who turns the microphone off and on.
    assert_eq!(stored(&mut socket, "c", &[talk(), pause(1.0)]).await, [[0, 3]]);
}

#[tokio::test]
async fn a_quieter_microphone_is_heard_from_its_first_word() {
    let mut socket = practice(org_with_model().await).await;
    assert_eq!(stored(&mut socket, "a", &[voice(5.0), pause(1.0)]).await, [[0, 5]]);

    let mut request = listen("b", None);
    request["new_microphone"] = true.into();
    socket.act(request).await;
    assert_eq!(finish(&mut socket, "b", &[softer(3.0, 25.0), pause(1.0)]).await, [[0, 3]]);
}

#[tokio::test]
async fn a_quiet_speaker_loses_nothing_after_a_laugh_or_when_trailing_off() {
    let mut socket = practice(org_with_model().await).await;
    let sound = [softer(3.0, 25.0), voice(1.0), softer(3.0, 25.0), softer(3.0, 37.0), pause(1.0)];
    assert_eq!(stored(&mut socket, "a", &sound).await, [[0, 10]]);
}

#[tokio::test]
async fn a_live_interview_keeps_a_faint_second_voice() {
    let org = org_with_model().await;
    let mut talk = Talk::start(org, None).await;
    let sound = [voice(5.0), softer(3.0, 30.0), pause(1.0)];
    assert_eq!(stored(&mut talk.guest, "a", &sound).await, [[0, 8]]);
}

#[tokio::test]
async fn a_passage_is_transcribed_in_its_closing_pause_and_not_again() {
    let org = with(model()).await;
    let metric = async |name: &str| {
        let page = org.admin.api.get("/metrics").await.text();
        let prefix = format!("greenroom_speech_{name}_total ");
        page.lines().find_map(|line| line.strip_prefix(&prefix)).unwrap().to_owned()
    };
    let mut socket = practice(&org).await;
    socket.act(listen("v", None)).await;

    // This is too short for a preview, and the pause is too short to end the passage.
    speak(&mut socket, &[voice(0.4), pause(0.58)].concat()).await;
    let early = socket.wait_id("heard", "v").await;
    assert!(early["text"] == SAYS && early["final"] == false, "{early}");
    let spent = metric("processor_seconds").await;
    assert_eq!(metric("passages").await, "0");

    speak(&mut socket, &pause(2.0)).await;
    assert_eq!(next_transcript(&mut socket, "v").await["to_s"], early["to_s"]);
    assert_eq!(metric("processor_seconds").await, spent);
    assert_eq!(metric("passages").await, "1");
}

#[tokio::test]
async fn live_speech_runs_at_the_priority_of_the_node() {
    let org = org_with_model().await;
    stored(&mut practice(org).await, "v", &[sentence()]).await;

    let nice = |stat: &str| stat.rsplit(") ").next().unwrap().split(' ').nth(16).map(str::to_owned);
    let process = format!("/proc/{}", org.node.pid());
    let node = std::fs::read_to_string(format!("{process}/stat")).unwrap();
    let worker = std::fs::read_dir(format!("{process}/task"))
        .unwrap()
        .filter_map(|thread| std::fs::read_to_string(thread.ok()?.path().join("stat")).ok())
        .find(|stat| stat.contains("(speech)"));
    assert_eq!(nice(&worker.unwrap()), nice(&node));
}
