//! The interviewer's voice: installing it, reading a text aloud, and its copies on other nodes.

use std::fs;

use greenroom_config::models::{VOICE_CONFIG, VOICE_WEIGHTS};
use serde_json::{Value, json};

use super::install::{Hub, sha256};
use super::nodes::{install, reported, states};
use super::tiny::{self, Files};
use crate::api::{Api, Reply};
use crate::cluster::Cluster;
use crate::operations::{no_warning, warning};
use crate::org::Org;

const VOICE: usize = 2;
const QUESTION: &str = "Why do you want this job?";

/// A Protocol Buffers field with text or a message of less than 16 KiB.
fn field(number: u8, bytes: impl AsRef<[u8]>) -> Vec<u8> {
    let length = bytes.as_ref().len();
    [&[(number << 3) | 2, length as u8 | 0x80, (length >> 7) as u8], bytes.as_ref()].concat()
}

/// An ONNX network with the inputs of a Piper voice, which says one random sample per phoneme.
fn noise() -> Files {
    let node = |operator: &str, inputs: &[&str], output: &str, more: &[u8]| {
        let inputs = inputs.iter().flat_map(|name| field(1, name)).collect();
        field(1, [inputs, field(2, output), field(4, operator), more.to_vec()].concat())
    };
    let to_float = field(5, [field(1, "to"), vec![3 << 3, 1, 20 << 3, 1, 2]].concat());
    let sizes = [1i64, 1, 1, -1].map(i64::to_le_bytes).concat();
    let graph = [
        node("Cast", &["input"], "float", &to_float),
        node("RandomNormalLike", &["float"], "noise", &[]),
        node("Reshape", &["noise", "shape"], "output", &[]),
        field(5, [vec![1 << 3, 4, 2 << 3, 7], field(8, "shape"), field(9, sizes)].concat()),
        ["input", "input_lengths", "scales"].map(|name| field(11, field(1, name))).concat(),
        field(12, field(1, "output")),
    ];
    let model = [vec![1 << 3, 8], field(7, graph.concat()), field(8, [2 << 3, 15])].concat();
    let config = json!({
        "audio": {"sample_rate": 8_000},
        "inference": {"noise_scale": 1, "length_scale": 1, "noise_w": 1},
        "phoneme_id_map": {"_": [0], "^": [1], "$": [2]},
    });
    vec![(VOICE_CONFIG, config.to_string().into_bytes()), (VOICE_WEIGHTS, model)]
}

async fn say(api: &Api, text: &str) -> Reply {
    api.post("/api/v1/voice", json!({"text": text})).await
}

/// The length of the sound in samples.
fn samples(reply: &Reply) -> u32 {
    assert_eq!((reply.status, reply.header("content-type")), (200, "audio/wav"));
    let file = hound::WavReader::new(reply.body.as_ref()).unwrap();
    assert_eq!((file.spec().channels, file.spec().sample_rate), (1, 8_000));
    file.len()
}

async fn status(api: &Api) -> Value {
    api.get("/api/v1/speech").await.ok(200)["voice"].clone()
}

#[test]
fn a_voice_is_verified_and_moves_to_another_machine_as_a_folder() {
    let (here, there) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let hub = Hub::serve(noise());
    let (_, error) = hub.model(here.path(), &["install", "voice"], 1);
    assert!(error.contains("public domain") && error.contains("SHA-256"), "{error}");
    let requested = hub.requests.lock().unwrap()[0].clone();
    assert!(requested.ends_with(&format!("/ljspeech/medium/{VOICE_CONFIG}")), "{requested}");

    let folder = tiny::write(&here.path().join("noise"), &noise());
    hub.model(here.path(), &["install", "voice", &folder, "--sha256", &sha256(b"other")], 1);
    assert_eq!(hub.list(here.path()), json!({"items": []}));
    hub.model(here.path(), &["install", "voice", &folder, "--sha256", &sha256(&noise()[1].1)], 0);
    let installed = hub.list(here.path())["items"][0].clone();

    fs::write(here.path().join("noise").join(VOICE_WEIGHTS), "not a network").unwrap();
    let (_, error) = hub.model(here.path(), &["install", "voice", &folder], 1);
    assert!(error.contains("damaged"), "{error}");
    assert_eq!(hub.list(here.path())["items"][0], installed);

    hub.model(there.path(), &["install", "voice", installed["path"].as_str().unwrap()], 0);
    assert_eq!(hub.list(there.path())["items"][0]["sha256"], installed["sha256"]);
}

#[tokio::test]
async fn an_installed_voice_reads_english_for_each_person_apart() {
    let org = Org::start().await;
    let (admin, member) = (&org.admin.api, org.person("candidate").await.api);
    say(&member, QUESTION).await.refused(503, "speech.unavailable");
    assert_eq!(status(&member).await, Value::Null);
    no_warning(admin, "model.voice").await;

    let folder = install(&org.node, "voice", "noise", &noise());
    assert_eq!(status(&member).await, true);
    let first = say(&member, QUESTION).await;
    assert!(samples(&say(&member, &format!("Thank you. {QUESTION}")).await) > samples(&first));
    // The network is random, so only the cache can repeat a sound.
    assert_eq!(say(&member, QUESTION).await.body, first.body);
    assert_ne!(say(admin, QUESTION).await.body, first.body);

    for other in ["Warum möchten Sie bei uns arbeiten und nicht woanders?", "你好吗", "🙂"] {
        assert_eq!(say(&member, other).await.status, 204, "{other}");
    }
    for wrong in [" ".to_owned(), "word ".repeat(121), "Why? ".repeat(13)] {
        assert_eq!(say(&member, &wrong).await.wrong_fields("input.invalid"), ["text"]);
    }
    assert_eq!(say(&org.node.api(), QUESTION).await.status, 401);

    fs::remove_file(folder.join(VOICE_WEIGHTS)).unwrap();
    let refusal = say(&member, QUESTION).await.refused(503, "speech.unavailable");
    assert!(!refusal.to_string().contains(VOICE_WEIGHTS), "{refusal}");
    assert_eq!(status(&member).await, Value::Null);
    assert_eq!(warning(admin, "model.voice").await["level"], "warn");
}

#[tokio::test]
async fn another_node_copies_the_voice_and_speaks_with_it() {
    let org = Org::fresh().await;
    install(&org.node, "voice", "noise", &noise());
    let cluster = Cluster::of(org, 2).await;
    let admin = &cluster.org.admin.api;
    reported(admin, VOICE, |nodes| states(nodes) == ["installed"; 2]).await;

    fs::remove_dir_all(cluster.node(0).data_dir().join("voice")).unwrap();
    assert!(samples(&say(&admin.at(cluster.node(1).api().address()), QUESTION).await) > 0);
    assert_eq!(states(&reported(admin, VOICE, |_| true).await), ["removed", "installed"]);
    // An earlier release cannot read this file if it names the voice.
    let released = fs::read_to_string(cluster.node(0).data_dir().join("models.json"));
    assert!(!released.unwrap_or_default().contains("voice"));
}
