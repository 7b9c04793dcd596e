//! A data directory after the migrations, setup and the first backup. A node starts from a copy in a
//! fraction of the time.

use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use serde_json::Value;
use tokio::sync::Mutex;

use super::Org;
use crate::deadline::until;
use crate::node::run;

/// Every copy uses the admin's first access token, which lasts 15 minutes.
const AGE_MAX: Duration = Duration::from_mins(3);

struct Prepared {
    /// The directory as a tar archive. A static folder would never be removed.
    archive: Vec<u8>,
    login: Value,
    made_at: Instant,
}

/// Fills an empty data directory, and returns the admin's sign-in response.
pub(super) async fn copy_to(data_dir: &Path) -> Value {
    static CURRENT: Mutex<Option<Prepared>> = Mutex::const_new(None);
    let mut current = CURRENT.lock().await;
    let prepared = match current.take() {
        Some(prepared) if prepared.made_at.elapsed() < AGE_MAX => prepared,
        _ => prepare().await,
    };

    tar(data_dir, &["--extract"], &prepared.archive);
    current.insert(prepared).login.clone()
}

async fn prepare() -> Prepared {
    let Org { mut node, admin } = Org::fresh().await;
    let data_dir = node.data_dir();
    until("the first backup", async || {
        let mut files = std::fs::read_dir(data_dir.join("backups")).ok()?.flatten();
        files.find(|file| file.path().extension().is_some_and(|extension| extension == "backup"))
    })
    .await;
    assert_eq!(node.terminate(), 0);

    // Otherwise every copy would ask for the same cluster port.
    let file = data_dir.join("node.json");
    let mut identity: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    identity["port"] = Value::Null;
    std::fs::write(file, identity.to_string()).unwrap();

    let archive = tar(&data_dir, &["--create", "."], b"");
    Prepared { archive, login: admin.login, made_at: Instant::now() }
}

fn tar(folder: &Path, args: &[&str], input: &[u8]) -> Vec<u8> {
    let output =
        run(Command::new("tar").current_dir(folder).args(["--file", "-"]).args(args), input);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}
