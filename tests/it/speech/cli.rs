//! Installing and listing speech models, and transcribing recordings with the CLI and over HTTP.

use std::io::{Read, Write};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use greenroom_inference::speech::audio::to_wav;
use hyper::Method;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::synthetic::{SAYS, german, model};
use super::voice;
use crate::api::{Api, Reply, text};
use crate::node::{greenroom, run};
use crate::org::Org;

const PATH: &str = "/api/v1/speech";

/// One second of synthetic speech in each compressed format.
const COMPRESSED: [&str; 6] =
    ["voice.mp3", "voice.m4a", "voice.mp4", "voice.flac", "voice.ogg", "voice.opus"];

pub(super) fn sample(name: &str) -> PathBuf {
    Path::new(env!("CARGO_WORKSPACE_DIR")).join("tests/speech/recordings").join(name)
}

/// An unused data directory, with files beside it.
struct Sandbox {
    dir: tempfile::TempDir,
}

impl Sandbox {
    fn new() -> Sandbox {
        Sandbox { dir: tempfile::tempdir().unwrap() }
    }

    fn file(&self, name: &str, bytes: &[u8]) -> PathBuf {
        let path = self.dir.path().join(name);
        std::fs::write(&path, bytes).unwrap();
        path
    }

    fn speech(&self, args: &[&str]) -> Command {
        let mut command = greenroom();
        command.current_dir(self.dir.path()).args(["--data-dir", "data", "speech"]).args(args);
        command
    }

    fn status(&self) -> Value {
        let output = assert_exit(&mut self.speech(&["status", "--json"]), 0);
        serde_json::from_slice(&output.stdout).unwrap()
    }
}

fn err(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).unwrap()
}

/// Runs a command and asserts its exit code.
#[track_caller]
fn assert_exit(command: &mut Command, code: i32) -> Output {
    let output = run(command, b"");
    assert_eq!(output.status.code(), Some(code), "{}", err(&output));
    output
}

fn checksum(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}

/// A WAV file with this many seconds of speech.
fn recording(seconds: f64) -> Vec<u8> {
    let mut samples: Vec<f32> = voice(seconds).iter().map(|s| f32::from(*s) / 32_768.0).collect();
    samples.resize(samples.len() + 16_000, 0.0);
    to_wav(&samples)
}

#[test]
fn model_can_be_installed_before_the_first_start_and_is_listed() {
    let sandbox = Sandbox::new();
    let none = assert_exit(&mut sandbox.speech(&["status"]), 0);
    assert!(String::from_utf8_lossy(&none.stdout).contains("greenroom model install speech"));
    assert_eq!(sandbox.status()["available"], false);
    let wav = sandbox.file("a.wav", &recording(1.0));
    let unread = assert_exit(&mut sandbox.speech(&["read", wav.to_str().unwrap()]), 3);
    assert!(err(&unread).contains("greenroom model install speech"), "{}", err(&unread));

    let (good, page) = (model(), b"<!doctype html><title>A model</title>");
    let good_file = sandbox.file("ggml-made-up.bin", &good);
    let file = good_file.to_str().unwrap();
    let page = sandbox.file("page.bin", page);
    let other = checksum(b"another file");
    for (args, code, why) in [
        (&["install", "none.bin"][..], 1, "none.bin"),
        (&["install", page.to_str().unwrap()], 1, "ggml-"),
        (&["install", file, "--sha256", &other], 1, &other),
        (&["install", file, "--sha256", "12ab"], 2, "12ab"),
        (&["install"], 2, "FILE|URL"),
    ] {
        let output = assert_exit(&mut sandbox.speech(args), code);
        assert!(err(&output).contains(why), "{args:?}: {}", err(&output));
        assert_eq!(sandbox.status()["installed"], Value::Null, "{args:?}");
    }

    let installed =
        assert_exit(&mut sandbox.speech(&["install", file, "--sha256", &checksum(&good)]), 0);
    assert!(String::from_utf8_lossy(&installed.stdout).contains(&checksum(&good)));
    let status = sandbox.status();
    assert_eq!((&status["available"], &status["detail"]), (&json!(true), &json!("")));
    assert_eq!(status["installed"]["sha256"], checksum(&good));
    assert_eq!(status["installed"]["from"], file);
    assert_eq!(status["installed"]["name"], status["reader"]);
}

#[test]
fn recording_is_transcribed_without_a_node() {
    let sandbox = Sandbox::new();
    let model = sandbox.file("ggml-made-up.bin", &model());
    let read = |file: &Path| {
        let mut command = sandbox.speech(&["read", file.to_str().unwrap(), "--model"]);
        command.arg(&model);
        command
    };
    let output = assert_exit(&mut read(&sandbox.file("a.wav", &recording(2.0))), 0);
    let transcript: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(transcript["text"], SAYS);
    assert_eq!(transcript["audio_s"], 3.0);
    assert_eq!(transcript["segments"][0]["text"], SAYS);
    let words = transcript["words"].as_array().unwrap();
    assert_eq!(words.len(), SAYS.split_whitespace().count());
    for word in words {
        let (from, to) = (word[1].as_f64().unwrap(), word[2].as_f64().unwrap());
        assert!(0.0 <= from && from <= to && to <= 3.0, "{transcript}");
    }
    for name in COMPRESSED {
        let output = assert_exit(&mut read(&sample(name)), 0);
        let transcript: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(
            (&transcript["text"], &transcript["gaps"]),
            (&json!(SAYS), &json!([])),
            "{name}"
        );
        assert!(
            (1.0..1.3).contains(&transcript["audio_s"].as_f64().unwrap()),
            "{name}: {transcript}"
        );
    }
    assert!(err(&assert_exit(&mut read(&sample("ac3.mkv")), 1)).contains("AC-3"));
    // Silence produces no text.
    let silence = sandbox.file("silence.wav", &to_wav(&[0.0; 48_000]));
    let output = assert_exit(&mut read(&silence), 0);
    let transcript: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!((&transcript["text"], &transcript["segments"]), (&json!(""), &json!([])));
    let output = assert_exit(&mut read(&sandbox.file("a.mp3", b"ID3\x04 no sound")), 1);
    assert!(err(&output).contains("a.mp3") && err(&output).contains("WAV"), "{}", err(&output));
}

#[test]
fn unexpected_language_is_reported_and_not_transcribed() {
    let sandbox = Sandbox::new();
    let model = sandbox.file("ggml-made-up.bin", &german());
    let wav = sandbox.file("a.wav", &recording(3.0));
    for (due, text) in [("en", ""), ("de", SAYS), ("auto", SAYS)] {
        let mut command = sandbox.speech(&["read", wav.to_str().unwrap(), "--model"]);
        let output = assert_exit(command.arg(&model).env("GREENROOM_SPEECH_LANGUAGE", due), 0);
        let transcript: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(
            (&transcript["language"], &transcript["text"]),
            (&json!("de"), &json!(text)),
            "{due}"
        );
        let gap = transcript["gaps"].get(0).map(|gap| gap["to_s"].as_f64().unwrap().round());
        assert_eq!(gap, text.is_empty().then_some(3.0), "{due}: {transcript}");
    }
}

/// A mock model hub that serves a page, a redirect to the file, and a truncated file.
fn hub(model: Vec<u8>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let (mut stream, mut head) = (stream.unwrap(), Vec::new());
            while !head.ends_with(b"\r\n\r\n") {
                let mut byte = [0];
                stream.read_exact(&mut byte).unwrap();
                head.push(byte[0]);
            }
            let head = String::from_utf8(head).unwrap();
            let (status, line, body) = match head.split(' ').nth(1).unwrap() {
                "/resolve/ggml-made-up.bin" => ("302 Found", "location: /files/1?sig=2", &b""[..]),
                "/files/1?sig=2" => ("200 OK", "content-type: binary/octet-stream", &model[..]),
                "/circle" => ("302 Found", "location: /circle", &b""[..]),
                "/blob/ggml-made-up.bin" => ("200 OK", "content-type: text/html", &b"<html>"[..]),
                "/short" => ("200 OK", "x-short: 1", &model[..model.len() / 2]),
                _ => ("404 Not Found", "x: y", &b""[..]),
            };
            let length = if line == "x-short: 1" { model.len() } else { body.len() };
            let head = format!("HTTP/1.1 {status}\r\n{line}\r\ncontent-length: {length}\r\n\r\n");
            // The client may disconnect early.
            let _ = stream.write_all(head.as_bytes()).and_then(|()| stream.write_all(body));
        }
    });
    url
}

#[test]
fn model_download_follows_redirects() {
    let (sandbox, bytes) = (Sandbox::new(), model());
    let url = hub(bytes.clone());
    for (path, code, why) in [
        ("/blob/ggml-made-up.bin", 1, "resolve"),
        ("/nothing", 1, "404"),
        ("/circle", 1, "redirects too many times"),
        ("/short", 3, "the download is incomplete"),
    ] {
        let output = assert_exit(&mut sandbox.speech(&["install", &format!("{url}{path}")]), code);
        assert!(err(&output).contains(why), "{path}: {}", err(&output));
        assert_eq!(sandbox.status()["available"], false, "{path}");
    }
    let address = format!("{url}/resolve/ggml-made-up.bin");
    let output =
        assert_exit(&mut sandbox.speech(&["install", &address, "--sha256", &checksum(&bytes)]), 0);
    assert!(err(&output).contains("fetching"), "{}", err(&output));
    assert_eq!(sandbox.status()["installed"]["from"], address);
    assert_exit(&mut sandbox.speech(&["install", "http://127.0.0.1:1/x.bin"]), 3);
    assert_exit(&mut sandbox.speech(&["install", "ftp://127.0.0.1/x.bin"]), 2);
}

async fn send(api: &Api, file: &[u8]) -> Reply {
    let line = "a-line-that-no-sound-has";
    let head = format!(
        "--{line}\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.wav\"\r\n\
         Content-Type: audio/wav\r\n\r\n"
    );
    let body = [head.as_bytes(), file, format!("\r\n--{line}--\r\n").as_bytes()].concat();
    let form = format!("multipart/form-data; boundary={line}");
    api.call(Method::POST, PATH).text(&form, body).send().await
}

#[tokio::test]
async fn node_transcribes_recordings_as_soon_as_a_model_is_installed() {
    let org = Org::start().await;
    let person = org.person("candidate").await;
    let missing = person.api.get(PATH).await.ok(200);
    assert_eq!((&missing["available"], &missing["reader"]), (&json!(false), &Value::Null));
    assert!(text(&missing["detail"]).contains("greenroom speech install"), "{missing}");
    let wav = recording(2.0);
    send(&person.api, &wav).await.refused(503, "speech.unavailable");

    let file = org.node.data_dir().with_file_name("ggml-made-up.bin");
    std::fs::write(&file, model()).unwrap();
    assert_exit(org.node.command().args(["speech", "install"]).arg(&file), 0);
    let ready = person.api.get(PATH).await.ok(200);
    assert_eq!((&ready["available"], &ready["detail"]), (&json!(true), &json!("")));
    let transcript = send(&person.api, &wav).await.ok(200);
    assert_eq!((&transcript["text"], &transcript["audio_s"]), (&json!(SAYS), &json!(3.0)));
    assert!(transcript["took_s"].as_f64().unwrap() > 0.0);

    for (file, status, code) in [
        (&b"ID3\x04 no sound"[..], 415, "input.unsupported_type"),
        (&wav[..20], 422, "input.unreadable"),
        (&vec![0; (20 << 20) + 1], 413, "input.too_large"),
        // At a low sample rate, eleven minutes fit within the byte limit.
        (&slow(11 * 60), 413, "input.too_large"),
    ] {
        let problem = send(&person.api, file).await.refused(status, code);
        assert!(text(&problem["detail"]).len() > 20, "{problem}");
    }
    person.api.post(PATH, json!({})).await.refused(415, "input.unsupported_type");
    send(&org.node.api(), &wav).await.refused(401, "auth.missing");

    let page = org.admin.api.get("/metrics").await.text();
    let counted = |name: &str| {
        let line = page.lines().find_map(|line| line.strip_prefix(&format!("{name} ")));
        line.unwrap_or_else(|| panic!("{name} is missing")).parse::<f64>().unwrap()
    };
    assert_eq!(counted("greenroom_speech_passages_total"), 1.0);
    assert!(counted("greenroom_speech_sound_seconds_total") > 1.0);
    assert!(counted("greenroom_speech_processor_seconds_total") > 0.0);

    let compressed = |name| std::fs::read(sample(name)).unwrap();
    assert_eq!(send(&person.api, &compressed("voice.mp4")).await.ok(200)["text"], SAYS);
    let tracks = send(&person.api, &compressed("two-tracks.mkv")).await.ok(200);
    // One passage has the question on the first track and the answer on the second.
    let time = |edge: &str| tracks["segments"][0][edge].as_f64().unwrap();
    assert!(tracks["text"] == SAYS && time("from_s") < 0.5 && time("to_s") > 5.0, "{tracks}");
    let ac3 = send(&person.api, &compressed("ac3.mkv")).await;
    assert!(text(&ac3.refused(415, "input.unsupported_type")["detail"]).contains("AC-3"));
}

/// Silence at 8 kHz and 8 bits, the smallest file for its duration.
fn slow(seconds: u32) -> Vec<u8> {
    let bytes = 8_000 * seconds;
    let mut file = b"RIFF".to_vec();
    file.extend((36 + bytes).to_le_bytes());
    file.extend(b"WAVEfmt ");
    for (number, length) in [(16, 4), (1, 2), (1, 2), (8_000, 4), (8_000, 4), (1, 2), (8, 2)] {
        file.extend(&u32::to_le_bytes(number)[..length]);
    }
    file.extend(b"data");
    file.extend(bytes.to_le_bytes());
    file.resize(file.len() + bytes as usize, 128);
    file
}
