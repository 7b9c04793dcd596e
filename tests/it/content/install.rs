//! `greenroom model install` and `greenroom model list`, from a folder and from a local hub.

pub(super) mod companions;

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::sync::{Arc, Mutex};

use greenroom_config::models::SPEECH;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::tiny::{self, Files};
use super::{score, statuses};
use crate::api::text;
use crate::node::{greenroom, run};

/// Serves the same files under every repository name, and records the requested paths.
pub(super) struct Hub {
    pub(super) url: String,
    pub(super) requests: Arc<Mutex<Vec<String>>>,
}

impl Hub {
    pub(super) fn serve(files: Files) -> Hub {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let hub = Hub { url, requests: Arc::default() };
        let requests = hub.requests.clone();
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
                let path = head[0].split(' ').nth(1).unwrap().to_owned();
                let file = files.iter().find(|(name, _)| path.ends_with(name));
                requests.lock().unwrap().push(path);
                let (status, body) = file.map_or((404, &[][..]), |(_, bytes)| (200, bytes));
                let head = format!("HTTP/1.1 {status} -\r\ncontent-length: {}\r\n\r\n", body.len());
                // A client that refuses the file closes the connection early.
                let _ = stream.write_all(&[head.as_bytes(), body].concat());
            }
        });
        hub
    }

    /// Runs `greenroom model` against this hub; returns stdout, and stderr on one line.
    #[track_caller]
    pub(super) fn model(&self, data_dir: &Path, args: &[&str], code: i32) -> (String, String) {
        let mut command = greenroom();
        command.env("HF_ENDPOINT", &self.url).arg("--data-dir").arg(data_dir.join("data"));
        let output = run(command.arg("model").args(args), b"");
        let error = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(code), "{args:?}: {error}");
        let error = error.split_whitespace().collect::<Vec<_>>().join(" ");
        (String::from_utf8(output.stdout).unwrap(), error)
    }

    pub(super) fn list(&self, data_dir: &Path) -> Value {
        serde_json::from_str(&self.model(data_dir, &["list", "--json"], 0).0).unwrap()
    }
}

pub(super) fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}

#[test]
fn a_content_model_is_installed_listed_used_and_replaced() {
    let (dir, files) = (tempfile::tempdir().unwrap(), tiny::marker());
    let (hub, checksum) = (Hub::serve(files.clone()), sha256(&files[2].1));
    assert_eq!(hub.list(dir.path()), json!({"items": []}));
    let folder = tiny::write(&dir.path().join("random"), &tiny::random(true));
    hub.model(dir.path(), &["install", "content", &folder], 0);
    let first = hub.list(dir.path())["items"][0].clone();
    assert_eq!((&first["kind"], &first["name"]), (&json!("content"), &json!("random")));

    let args = ["install", "content", "acme/tiny@v1", "--sha256", &checksum];
    let (_, progress) = hub.model(dir.path(), &args, 0);
    assert!(progress.contains("licence") && progress.contains(" of "), "{progress}");
    assert_eq!(hub.requests.lock().unwrap()[0], "/acme/tiny/resolve/v1/config.json");
    let second = hub.list(dir.path())["items"][0].clone();
    assert_eq!((&second["name"], &second["sha256"]), (&json!("acme/tiny"), &json!(checksum)));
    assert!(!Path::new(&text(&first["path"])).exists(), "the previous model is removed");
    let line = json!({"id": 1, "answer": "It is a zebra.", "reference": "The horse has stripes."});
    let results = score(&["--content-model", &text(&second["path"])], &[line], 0);
    assert_eq!(statuses(&results[0]), ["covered"]);

    std::fs::write(Path::new(&text(&second["path"])).join("model.safetensors"), "cut").unwrap();
    assert!(hub.model(dir.path(), &["list"], 1).1.contains("model install content"));
    hub.model(dir.path(), &args, 0);
    assert_eq!(hub.list(dir.path())["items"][0]["sha256"], checksum);
}

#[test]
fn a_refused_installation_changes_nothing() {
    let dir = tempfile::tempdir().unwrap();
    let hub = Hub::serve(tiny::marker());
    hub.model(dir.path(), &["install", "content", "acme/tiny"], 0);
    let (before, other) = (hub.list(dir.path()), sha256(b"other"));
    for (args, code, cause) in [
        // The recommended model's checksums are pinned, and this hub serves other files.
        (&["install", "content"][..], 1, "SHA-256"),
        (&["install", "content", "acme/tiny", "--sha256", &other], 1, &other),
        (&["install", "content", "acme/tiny", "--sha256", "12ab"], 2, "12ab"),
        (&["install", "content", "./none"], 1, "not a content model"),
        (&["install", "content", dir.path().to_str().unwrap()], 1, "config.json"),
    ] {
        assert!(hub.model(dir.path(), args, code).1.contains(cause), "{args:?}");
        assert_eq!(hub.list(dir.path()), before, "{args:?}");
    }
    let parakeet = "/nvidia/parakeet-tdt-0.6b-v3/resolve/541d1f99";
    let base = "/openai/whisper-base/resolve/e37978b9";
    for (args, path, licence) in [
        (&["install", "speech", "nvidia/parakeet-tdt-0.6b-v3"][..], parakeet, "CC BY 4.0"),
        (&["install", "speech", "base"], base, "Apache-2.0"),
        (&["install", "speech", "--sha256", SPEECH.files[2].1], base, "Apache-2.0"),
    ] {
        let (_, error) = hub.model(dir.path(), args, 1);
        assert!(error.contains("SHA-256") && error.contains(licence), "{error}");
        assert!(hub.requests.lock().unwrap().last().unwrap().starts_with(path), "{args:?}");
        assert_eq!(hub.list(dir.path()), before, "{args:?}");
    }
    let without_weights = Hub::serve(tiny::marker()[..2].to_vec());
    let (_, error) = without_weights.model(dir.path(), &["install", "content", "acme/tiny"], 1);
    assert!(error.contains("there is no file at"), "{error}");
}

#[test]
fn another_kind_of_model_is_refused_before_its_weights_are_requested() {
    let (dir, mut files) = (tempfile::tempdir().unwrap(), tiny::marker());
    files[0].1 = br#"{"model_type": "bert"}"#.to_vec();
    let hub = Hub::serve(files);
    for (kind, cause) in [("content", "not supported"), ("speech", "Whisper")] {
        assert!(hub.model(dir.path(), &["install", kind, "acme/bert"], 1).1.contains(cause));
    }
    assert_eq!(*hub.requests.lock().unwrap(), ["/acme/bert/resolve/main/config.json"; 2]);
}

#[test]
fn a_whisper_model_is_installed_from_its_publishers_files_or_a_ggml_file() {
    let (dir, files) = (tempfile::tempdir().unwrap(), whisper());
    let (hub, checksum) = (Hub::serve(files.clone()), sha256(&files[2].1));
    let other = sha256(b"other");
    hub.model(dir.path(), &["install", "speech", "acme/whisper", "--sha256", &other], 1);
    assert_eq!(hub.list(dir.path()), json!({"items": []}));
    hub.model(dir.path(), &["install", "speech", "acme/whisper", "--sha256", &checksum], 0);
    let converted = hub.list(dir.path())["items"][0].clone();
    assert_eq!((&converted["kind"], &converted["name"]), (&json!("speech"), &json!("unnamed.en")));

    let elsewhere = tempfile::tempdir().unwrap();
    hub.model(elsewhere.path(), &["install", "speech", &text(&converted["path"])], 0);
    assert_eq!(hub.list(elsewhere.path())["items"][0]["sha256"], converted["sha256"]);
}

/// A Whisper model of width 2 with one layer in each half, under the publisher's tensor names.
pub(super) fn whisper() -> Files {
    let config = json!({"vocab_size": 51_864, "d_model": 2, "num_mel_bins": 80,
        "max_source_positions": 1500, "max_target_positions": 448, "encoder_layers": 1,
        "decoder_layers": 1, "encoder_attention_heads": 1, "decoder_attention_heads": 1});
    let vocab: serde_json::Map<String, Value> =
        (0..50_256).map(|id| (format!("Ġw{id}"), json!(id))).collect();
    let mut layers = vec![("encoder.conv1".to_owned(), vec![2, 80, 3])];
    layers.push(("encoder.conv2".to_owned(), vec![2, 2, 3]));
    for (half, attentions) in [("encoder", &["self"][..]), ("decoder", &["self", "encoder"])] {
        let name = |part: &str| format!("{half}.layers.0.{part}");
        layers.extend([(name("fc1"), vec![8, 2]), (name("fc2"), vec![2, 8])]);
        layers
            .extend([name("final_layer_norm"), format!("{half}.layer_norm")].map(|n| (n, vec![2])));
        for kind in attentions {
            layers.push((name(&format!("{kind}_attn_layer_norm")), vec![2]));
            let parts = ["q", "k", "v", "out"].map(|part| format!("{kind}_attn.{part}_proj"));
            layers.extend(parts.map(|part| (name(&part), vec![2, 2])));
        }
    }
    let mut shapes = vec![
        ("model.encoder.embed_positions.weight".to_owned(), vec![1500, 2]),
        ("model.decoder.embed_positions.weight".to_owned(), vec![448, 2]),
        ("model.decoder.embed_tokens.weight".to_owned(), vec![51_864, 2]),
    ];
    for (name, shape) in layers {
        shapes.push((format!("model.{name}.bias"), vec![shape[0]]));
        shapes.push((format!("model.{name}.weight"), shape));
    }
    vec![
        ("config.json", config.to_string().into_bytes()),
        ("tokenizer.json", json!({"model": {"vocab": vocab}}).to_string().into_bytes()),
        ("model.safetensors", tiny::safetensors(shapes, false, |_, _| 0.5)),
    ]
}
