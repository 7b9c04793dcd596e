//! Certificates by ACME. Every node here uses an issuer that its test has started.

mod orders;
mod pebble;
mod resuming;
mod settings;

use std::path::Path;

use greenroom_clients::http::{Body, HttpClient};
use greenroom_domain::operations::acme::AcmeState;
use greenroom_store::data_dir::socket_path;
use serde_json::Value;

use super::tls::ask;
use crate::deadline::until;
use crate::node::{Node, run};

const NAME: &str = "rooms.example.test";

/// Writes the node's settings file. `acme` holds further lines of its `[tls.acme]` table.
fn configure(node: &Node, directory: &str, acme: &str) {
    let text = format!(
        "listen = '127.0.0.1:0'\n[tls]\nlocal_authority = true\nredirect_listen = '127.0.0.1:0'\n\
         [tls.acme]\ndirectory = '{directory}'\n{acme}\n"
    );
    std::fs::write(node.data_dir().with_file_name("greenroom.toml"), text).unwrap();
}

/// Starts or restarts the node with these settings.
fn start(node: &mut Node, directory: &str, acme: &str) {
    node.kill();
    configure(node, directory, acme);
    node.restart();
}

/// Sends a GET request over the operator's socket.
async fn operator_get(node: &Node, path: &str) -> String {
    let client = HttpClient::unix(&socket_path(&node.data_dir()), None);
    let request = hyper::Request::get(format!("http://localhost{path}")).body(Body::default());
    let response = client.send(request.unwrap()).await.unwrap();
    String::from_utf8(response.collect(1 << 20).await.unwrap().body().to_vec()).unwrap()
}

async fn overview(node: &Node) -> Value {
    serde_json::from_str(&operator_get(node, "/api/v1/admin/overview").await).unwrap()
}

/// Waits for a failed order, and returns its warning and the status of orders.
async fn failure(node: &Node) -> (Value, Value) {
    until("a failed order", async || {
        let overview = overview(node).await;
        let mut warnings = overview["warnings"].as_array()?.iter();
        let warning = warnings.find(|warning| warning["id"] == "certificate.acme")?;
        Some((warning.clone(), overview["certificate"]["acme"].clone()))
    })
    .await
}

/// Requests a page over HTTPS, trusting only `root`.
async fn visit(node: &Node, root: &Path, host: &str, path: &str) -> Option<String> {
    let request = format!("GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n");
    ask(node.address(), root, host, &request).await.ok()
}

fn database(node: &Node) -> rusqlite::Connection {
    rusqlite::Connection::open(node.data_dir().join("state.db")).unwrap()
}

/// The stored state, for the keys that no route returns.
fn stored(node: &Node) -> AcmeState {
    greenroom_store::query::operations::acme::state(&database(node)).unwrap().unwrap()
}

/// Runs a command that has to succeed, and returns its stdout and stderr.
fn cli(node: &Node, args: &[&str]) -> [String; 2] {
    let output = run(node.command().args(args), b"");
    let texts = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(output.status.success(), "{texts:?}");
    texts
}

/// Checks 505 and 511. `doctor` gets the node's address, so that it looks up no name.
fn doctor(node: &Node) -> [Value; 2] {
    let mut command = node.command();
    command.env("GREENROOM_PUBLIC_URL", format!("https://{}", node.address()));
    let output = run(command.args(["doctor", "--json"]), b"");
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let checks = report["checks"].as_array().unwrap();
    ["505", "511"].map(|id| checks.iter().find(|check| check["id"] == id).unwrap().clone())
}

#[track_caller]
fn assert_has(found: impl ToString, part: &str) {
    let found = found.to_string();
    assert!(found.contains(part), "no {part:?} in {found}");
}
