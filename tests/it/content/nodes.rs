//! Installing a model from the admin's page, and its copies on the other nodes.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::PathBuf;

use serde_json::{Value, json};

use super::install::companions::{self, ENCODER_WEIGHTS, assert_complete, with_encoder};
use super::install::{Hub, whisper};
use super::tiny::{self, Files};
use crate::api::{Api, items, text};
use crate::cluster::Cluster;
use crate::deadline::until;
use crate::node::{Node, run};
use crate::org::Org;

const MODELS: &str = "/api/v1/admin/models";
pub(super) const CONTENT: usize = 0;
const SPEECH: usize = 1;

async fn with_hub(url: &str) -> Org {
    let wrapper = ["env".to_owned(), format!("HF_ENDPOINT={url}")];
    Org::on(Node::start_in(&wrapper, "127.0.0.1:0")).await
}

/// Waits until what the nodes report about one kind of model passes a check.
pub(super) async fn reported(
    admin: &Api,
    kind: usize,
    check: impl Fn(&[Value]) -> bool,
) -> Vec<Value> {
    until("the models' state", async || {
        let reply = admin.get(MODELS).await;
        let list = (reply.status == 200).then(|| reply.json())?;
        list["items"][kind]["nodes"].as_array().cloned().filter(|nodes| check(nodes))
    })
    .await
}

pub(super) fn states(nodes: &[Value]) -> Vec<String> {
    nodes.iter().map(|node| text(&node["state"])).collect()
}

/// Installs a model from a folder with this name, and returns the path of the installed model.
pub(super) fn install(node: &Node, kind: &str, name: &str, files: &Files) -> PathBuf {
    let dir = tempfile::tempdir().unwrap();
    let source = companions::write(&dir.path().join(name), files);
    let done = run(node.command().args(["model", "install", kind, &source]), b"");
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    path_of(node, kind)
}

fn path_of(node: &Node, kind: &str) -> PathBuf {
    let listed = run(node.command().args(["model", "list", "--json"]), b"");
    let listed = items(&serde_json::from_slice(&listed.stdout).unwrap());
    text(&listed.iter().find(|item| item["kind"] == kind).unwrap()["path"]).into()
}

#[tokio::test]
async fn setup_does_not_offer_a_model_that_is_installed() {
    let node = Node::start();
    install(&node, "content", "marker", &tiny::marker());
    let offered = node.api().get("/api/v1/setup").await.ok(200);
    assert_eq!(offered["models"].as_array().unwrap().len(), 2);
    assert_eq!(offered["models"][0]["kind"], "speech");
    let parakeet = &offered["models"][0]["choices"][0];
    assert_eq!(parakeet["size"], "parakeet");
    assert_eq!(parakeet["recommended"], parakeet["fits"]);
}

#[tokio::test]
async fn whisper_is_recommended_for_a_language_that_parakeet_does_not_know() {
    let wrapper = ["env", "GREENROOM_SPEECH_LANGUAGE=ja"].map(str::to_owned);
    let node = Node::start_in(&wrapper, "127.0.0.1:0");
    let offered = node.api().get("/api/v1/setup").await.ok(200);
    assert_eq!(offered["models"][SPEECH]["name"], "openai/whisper-base");
    let org = Org::on(node).await;
    let listed = org.admin.api.get(MODELS).await.ok(200);
    assert_eq!(listed["items"][SPEECH]["recommended"]["name"], "openai/whisper-base");
}

#[tokio::test]
async fn the_button_requests_only_the_pinned_files_and_refuses_others() {
    let hub = Hub::serve(tiny::marker());
    let org = with_hub(&hub.url).await;
    let (admin, button) = (&org.admin.api, format!("{MODELS}/content/install"));
    let content = items(&admin.get(MODELS).await.ok(200)).remove(CONTENT);
    assert!(text(&content["recommended"]["licence"]).contains("non-commercial"));
    assert_eq!(content["nodes"][0]["state"], "absent");
    assert_eq!(admin.post(&button, json!({"url": hub.url})).await.status, 400);
    assert_eq!(admin.post(&format!("{MODELS}/other/install"), json!({})).await.status, 404);
    assert!(hub.requests.lock().unwrap().is_empty());

    admin.post(&button, json!({})).await.ok(202);
    let failed = reported(admin, CONTENT, |nodes| nodes[0]["error"].is_string()).await;
    assert!(text(&failed[0]["error"]).contains("pinned checksums"), "{failed:?}");
    assert_eq!(states(&failed), ["absent"]);
    let [name, revision] = ["name", "revision"].map(|field| text(&content["recommended"][field]));
    assert_eq!(hub.requests.lock().unwrap()[0], format!("/{name}/resolve/{revision}/config.json"));
    let audited = items(&admin.get("/api/v1/admin/audit?action=model.install").await.ok(200));
    assert_eq!((audited.len(), &audited[0]["subject"]), (1, &json!(name)));

    install(&org.node, "content", "by-hand", &tiny::marker());
    let installed = reported(admin, CONTENT, |_| true).await.remove(0);
    assert_eq!((&installed["state"], &installed["error"]), (&json!("installed"), &Value::Null));
    assert_eq!(installed["model"]["recommended"], false);
}

#[tokio::test]
async fn an_admin_chooses_the_size_and_the_installed_model_stays_in_use() {
    let hub = TcpListener::bind("127.0.0.1:0").unwrap();
    let org = with_hub(&format!("http://{}", hub.local_addr().unwrap())).await;
    let (admin, button) = (&org.admin.api, format!("{MODELS}/content/install"));
    install(&org.node, "content", "earlier", &tiny::marker());
    assert_eq!(admin.post(&button, json!({"size": "huge"})).await.status, 400);
    let started = admin.post(&button, json!({"size": "small"})).await.ok(202);
    let (small, node) = (&started["choices"][1], &started["nodes"][0]);
    assert_eq!(node["progress"]["total_bytes"], small["bytes"]);
    assert_eq!(node["model"]["name"], "earlier");
    let (stream, _) = hub.accept().unwrap();
    let request = BufReader::new(&stream).lines().next().unwrap().unwrap();
    assert!(request.contains(&text(&small["parts"][0]["name"])), "{request}");
    assert_eq!(admin.post(&button, json!({"size": "large"})).await.status, 409);
    admin.post(&button, json!({})).await.ok(202);
}

#[tokio::test]
async fn companions_are_verified_and_copied_with_their_model() {
    let org = Org::fresh().await;
    let weights = install(&org.node, "content", "both", &with_encoder()).join(ENCODER_WEIGHTS);
    let intact = std::fs::read(&weights).unwrap();
    let mut damaged = intact.clone();
    *damaged.last_mut().unwrap() ^= 1;
    std::fs::write(&weights, damaged).unwrap();
    let cluster = Cluster::of(org, 3).await;
    let admin = &cluster.org.admin.api;
    let failed = reported(admin, CONTENT, |nodes| nodes[1]["error"].is_string()).await;
    assert!(text(&failed[1]["error"]).contains("damaged") && failed[1]["model"].is_null());
    std::fs::write(&weights, intact).unwrap();
    reported(admin, CONTENT, |nodes| states(nodes) == ["installed"; 3]).await;
    assert_complete(&path_of(cluster.node(2), "content"));
}

#[tokio::test]
async fn a_download_shows_its_progress_and_is_not_started_twice() {
    let hub = TcpListener::bind("127.0.0.1:0").unwrap();
    let org = with_hub(&format!("http://{}", hub.local_addr().unwrap())).await;
    let (admin, button) = (&org.admin.api, format!("{MODELS}/speech/install"));
    admin.post(&button, json!({"size": "base"})).await.ok(202);
    let (mut stream, _) = hub.accept().unwrap();
    stream.peek(&mut [0]).unwrap();
    stream.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\n{    ").unwrap();
    reported(admin, SPEECH, |nodes| nodes[0]["progress"]["done_bytes"] == 5).await;
    let again = admin.post(&button, json!({})).await.ok(202)["nodes"][0].clone();
    assert_eq!(
        (&again["state"], &again["progress"]["done_bytes"]),
        (&json!("downloading"), &json!(5))
    );

    drop(stream);
    // Four retries bring no new data.
    for stream in hub.incoming().take(4) {
        let mut stream = stream.unwrap();
        let lines = BufReader::new(&stream).lines().map_while(Result::ok);
        let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        assert!(head.iter().any(|line| line == "range: bytes=5-"), "{head:?}");
        stream.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\n{").unwrap();
    }
    let failed = reported(admin, SPEECH, |nodes| nodes[0]["error"].is_string()).await;
    assert!(text(&failed[0]["error"]).contains("was interrupted"), "{failed:?}");

    admin.post(&button, json!({"size": "base"})).await.ok(202);
    let (mut stream, _) = hub.accept().unwrap();
    stream.peek(&mut [0]).unwrap();
    stream.write_all(b"HTTP/1.1 404 Not Found\r\ncontent-length: 0\r\n\r\n").unwrap();
    let failed = reported(admin, SPEECH, |nodes| nodes[0]["error"].is_string()).await;
    assert!(text(&failed[0]["error"]).contains("model install speech FOLDER"), "{failed:?}");
}

#[tokio::test]
async fn every_node_gets_the_newest_model_and_a_deleted_one_stays_deleted() {
    let org = Org::fresh().await;
    let weights = install(&org.node, "content", "first", &tiny::marker()).join("model.safetensors");
    let intact = std::fs::read(&weights).unwrap();
    let mut damaged = intact.clone();
    *damaged.last_mut().unwrap() ^= 1;
    std::fs::write(&weights, damaged).unwrap();

    // Nodes that join later copy the model, but not a damaged one.
    let mut cluster = Cluster::of(org, 3).await;
    let admin = cluster.org.admin.api.clone();
    let failed = reported(&admin, CONTENT, |nodes| nodes[1]["error"].is_string()).await;
    assert!(text(&failed[1]["error"]).contains("damaged") && failed[1]["model"].is_null());
    std::fs::write(&weights, &intact).unwrap();
    reported(&admin, CONTENT, |nodes| states(nodes) == ["installed"; 3]).await;
    let copy = path_of(cluster.node(2), "content").join("model.safetensors");
    assert_eq!(std::fs::read(copy).unwrap(), intact);

    // A node that comes back gets the speech model. It looks at the content model first.
    cluster.kill(2);
    std::fs::remove_dir_all(cluster.node(2).data_dir().join("content")).unwrap();
    install(cluster.node(1), "speech", "whisper", &whisper());
    assert_eq!(reported(&admin, SPEECH, |_| true).await[2]["state"], "unreachable");
    cluster.restart(2);
    let speech = reported(&admin, SPEECH, |nodes| states(nodes) == ["installed"; 3]).await;
    assert!(speech.iter().all(|node| node["model"] == speech[1]["model"]), "{speech:?}");
    let content = reported(&admin, CONTENT, |_| true).await;
    assert_eq!(states(&content), ["installed", "installed", "removed"]);

    // Of two installations the later one wins everywhere.
    install(cluster.node(0), "content", "second", &tiny::random(true));
    install(cluster.node(1), "content", "third", &tiny::marker());
    let has_third = |node: &Value| node["model"]["name"] == "third" && node["state"] == "installed";
    reported(&admin, CONTENT, |nodes| nodes.iter().all(has_third)).await;
}
