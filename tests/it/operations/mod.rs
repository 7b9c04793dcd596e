//! What happens to an installation over years: damaged files, sick nodes, lost machines, restores.

mod backup_damage;
mod backup_keys;
mod backup_space;
mod bucket_faults;
mod causes;
mod clock_jumps;
mod clock_sequences;
mod files;
mod group_links;
mod offsite;
mod public_address;
mod restore_pause;
mod restores;
mod reverts;
mod s3_mock;
mod seaweedfs;
mod set_aside;
mod shared_settings;
pub(crate) mod shifted_clock;
mod sick_nodes;
mod stored_backups;
mod way_back;

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::api::Api;
use crate::deadline::until;
use crate::http::cv::upload;
use crate::http::delivery::smtp_server::SmtpServer;
use crate::node::{Node, run};
use crate::org::{ADMIN, PASSWORD, Person};

const CV: &str = "/api/v1/me/cv";

/// The uploaded files in a node's data directory.
pub(crate) fn stored_files(node: &Node) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(node.data_dir().join("files")).into_iter().flatten().flatten();
    entries
        .map(|entry| entry.path())
        .filter(|path| path.is_file() && path.extension().is_none())
        .collect()
}

/// Uploads a CV that contains this word, and returns its bytes.
async fn upload_cv(api: &Api, word: &str) -> Vec<u8> {
    let bytes = format!("{word} led the night shift.\n").repeat(400).into_bytes();
    upload(api, "cv.txt", "text/plain", &bytes).send().await.ok(200);
    bytes
}

/// Waits until a node has a file with these bytes, and returns its path.
async fn stored_file(node: &Node, bytes: &[u8]) -> PathBuf {
    let has_bytes = |path: &PathBuf| std::fs::read(path).is_ok_and(|found| found == bytes);
    until("the file", async || stored_files(node).into_iter().find(has_bytes)).await
}

fn flip_a_bit(path: &Path) {
    let mut bytes = std::fs::read(path).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    std::fs::write(path, bytes).unwrap();
}

/// Copies the content of a folder, as a VM snapshot does.
fn copy_folder(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("-a").arg(from.join(".")).arg(to).status().unwrap().success());
}

/// Copies a node's data directory at one instant, as a VM snapshot does.
fn snapshot(node: &Node) -> TempDir {
    let copy = tempfile::tempdir().unwrap();
    node.freeze();
    copy_folder(&node.data_dir(), copy.path());
    node.thaw();
    copy
}

/// Gives a stopped node such a copy.
fn revert(node: &Node, snapshot: &TempDir) {
    std::fs::remove_dir_all(node.data_dir()).unwrap();
    copy_folder(snapshot.path(), &node.data_dir());
}

/// Waits until System status has a warning with this id, and returns it.
pub(crate) async fn warning(admin: &Api, id: &str) -> Value {
    until(id, async || warnings(admin).await?.into_iter().find(|it| it["id"] == id)).await
}

/// Waits until it has none.
pub(crate) async fn no_warning(admin: &Api, id: &str) {
    until(id, async || warnings(admin).await?.iter().all(|it| it["id"] != id).then_some(())).await;
}

async fn warnings(admin: &Api) -> Option<Vec<Value>> {
    let overview = admin.get("/api/v1/admin/overview").await;
    (overview.status == 200).then(|| overview.json())?["warnings"].as_array().cloned()
}

/// Runs a command beside the test's mock servers. Returns its exit code and all its output.
async fn cli(mut command: Command, args: &[&str]) -> (i32, String) {
    command.args(args);
    let running = tokio::task::spawn_blocking(move || run(&mut command, b""));
    let Output { status, stdout, stderr } = running.await.unwrap();
    (status.code().unwrap(), String::from_utf8([stdout, stderr].concat()).unwrap())
}

/// The same for a command that has to succeed.
async fn cli_ok(command: Command, args: &[&str]) -> String {
    let (code, output) = cli(command, args).await;
    assert_eq!(code, 0, "{output}");
    output
}

async fn sign_in(node: &Node, email: &str) -> Api {
    let body = json!({"email": email, "password": PASSWORD});
    Person::of(&node.api(), node.api().post("/api/v1/auth/login", body).await.ok(200)).api
}

/// Starts a mail server, and stores it in the installation.
async fn mail_server(admin: &Api) -> SmtpServer {
    let smtp = SmtpServer::open().await;
    let server = json!({"host": "127.0.0.1", "port": smtp.port, "security": "none",
        "from": "rooms@example.org"});
    admin.put("/api/v1/admin/mail", server).await.ok(200);
    smtp
}

/// Waits until the admin has a task with this id, and returns it.
async fn task(admin: &Api, id: &str) -> Value {
    until(id, async || {
        let today = admin.get("/api/v1/me/today").await;
        let tasks = (today.status == 200).then(|| today.json())?["system"].take();
        tasks.as_array()?.iter().find(|task| task["id"] == id).cloned()
    })
    .await
}

/// Waits until an email with these words has reached an address, and counts them.
async fn emails_with(smtp: &SmtpServer, to: &str, words: &str) -> usize {
    let unfolded = |email: String| email.replace("=\r\n", "").replace("=\n", "");
    until(words, async || {
        let emails = smtp.emails_to(to).into_iter().map(unfolded);
        Some(emails.filter(|email| email.contains(words)).count()).filter(|count| *count > 0)
    })
    .await
}

/// Starts a node on a restored directory, and signs its admin in.
async fn start_restored(node: &mut Node) -> Api {
    node.restart();
    sign_in(node, ADMIN).await
}

/// Waits until a node knows that every email was sent. Until then, another leader would send again.
async fn all_sent(node: &Node) {
    let db = rusqlite::Connection::open(node.data_dir().join("state.db")).unwrap();
    let queued = "SELECT count(*) FROM delivery WHERE again_at IS NOT NULL";
    let is_empty = || db.query_row(queued, [], |row| row.get::<_, i64>(0)).unwrap() == 0;
    until("an empty outbox", async || is_empty().then_some(())).await;
}
