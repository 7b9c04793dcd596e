//! Service manager and package integration: sd_notify, socket activation, a new installation's
//! settings, completions, man pages, and which user may run what.

use std::net::TcpListener;
use std::os::fd::OwnedFd;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::Value;
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::api::Api;
use crate::deadline::{TIMEOUT, soon};
use crate::node::{Node, greenroom, run};
use crate::org::Org;

fn out(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

fn err(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Waits for a notification that contains this text.
#[track_caller]
fn wait_for_notification(manager: &UnixDatagram, words: &str) -> String {
    manager.set_read_timeout(Some(TIMEOUT)).unwrap();
    let (mut bytes, mut before) = ([0; 4_096], Vec::new());
    loop {
        let length = manager.recv(&mut bytes);
        let length = length.unwrap_or_else(|error| panic!("no `{words}` ({error}): {before:?}"));
        let message = String::from_utf8(bytes[..length].to_vec()).unwrap();
        if message.contains(words) {
            return message;
        }
        before.push(message);
    }
}

#[test]
fn service_manager_is_notified_of_the_node_status() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("notify");
    let manager = UnixDatagram::bind(&path).unwrap();
    let mut node = Node::on(|_| {});
    let socket = format!("NOTIFY_SOCKET={}", path.display());
    node.set_wrapper(&["env", &socket, "WATCHDOG_USEC=200000"]);
    node.restart();
    let ready = wait_for_notification(&manager, "READY=1");
    let status_line = format!("STATUS=leader; http://{}", node.address());
    assert!(ready.contains(&status_line), "{ready}");
    wait_for_notification(&manager, "WATCHDOG=1");
    node.signal("HUP");
    assert!(wait_for_notification(&manager, "RELOADING=1").contains("MONOTONIC_USEC="));
    wait_for_notification(&manager, "READY=1");
    node.ask_to_stop();
    wait_for_notification(&manager, "STOPPING=1");
    assert_eq!(node.wait(), 0);
}

/// A partitioned node is healthy, and restarting it would not help.
#[tokio::test]
async fn node_without_a_leader_feeds_the_watchdog_and_reports_why_it_waits() {
    let name = format!("greenroom-it-{}", std::process::id());
    let address = SocketAddr::from_abstract_name(&name).unwrap();
    let manager = UnixDatagram::bind_addr(&address).unwrap();
    let mut org = Org::fresh().await;
    let wrapper = ["env", &format!("NOTIFY_SOCKET=@{name}"), "WATCHDOG_USEC=200000"];
    let wrapper = wrapper.map(str::to_owned);
    let mut second = Node::join_in(&org.node, &wrapper, "127.0.0.1:0");
    wait_for_notification(&manager, "following node 1");
    org.node.kill();
    wait_for_notification(&manager, "STATUS=no leader");
    for _ in 0..3 {
        wait_for_notification(&manager, "WATCHDOG=1");
    }
    assert_eq!(second.terminate(), 0);
}

/// A node that gets this socket under this name, as systemd would pass it.
fn with_socket(socket: TcpListener, name: &str, dir: &Path) -> tokio::process::Command {
    let passed = format!("export LISTEN_PID=$$ LISTEN_FDS=1 LISTEN_FDNAMES={name}");
    let script = passed + r#"; exec "$0" "$@" 3<&0 </dev/null"#;
    let mut command = tokio::process::Command::new("sh");
    command.args(["-c", &script]).arg(greenroom().get_program()).current_dir(dir);
    command.args(["serve", "--cluster-listen", "127.0.0.1:0"]).stdin(OwnedFd::from(socket));
    command.stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
    command
}

#[tokio::test]
async fn systemd_socket_overrides_the_configured_port() {
    let dir = tempfile::tempdir().unwrap();
    let socket = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = socket.local_addr().unwrap();
    let mut node = with_socket(socket, "http", dir.path()).spawn().unwrap();
    let mut lines = BufReader::new(node.stdout.take().unwrap()).lines();
    let line = soon("the node's line", lines.next_line()).await.unwrap();
    assert_eq!(line, Some(format!("listening http://{address}")));
    assert_eq!(Api::new(address).get("/livez").await.status, 200);
    node.kill().await.unwrap();

    let socket = TcpListener::bind("127.0.0.1:0").unwrap();
    let output = soon("its refusal", with_socket(socket, "smtp", dir.path()).output()).await;
    let output = output.unwrap();
    assert_eq!(output.status.code(), Some(2), "{}", err(&output));
    assert!(err(&output).contains("FileDescriptorName"), "{}", err(&output));
}

#[test]
fn settings_file_for_a_host_name_is_found_by_all_commands_and_enables_https() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("site.toml");
    let config = |args: &[&str]| {
        let mut command = greenroom();
        command.current_dir(dir.path()).env("GREENROOM_CONFIG", &file).arg("config").args(args);
        run(&mut command, b"")
    };
    let shown = || -> Vec<(String, Value)> {
        let output = config(&["show", "--json"]);
        let json: Value = serde_json::from_str(&out(&output)).unwrap();
        let rows = json["settings"].as_array().unwrap().iter();
        let set = rows.filter(|row| row["origin"].as_str().unwrap().contains("site.toml:"));
        set.map(|row| (row["key"].as_str().unwrap().to_owned(), row["value"].clone())).collect()
    };
    let value = |key: &str| shown().into_iter().find(|(name, _)| name == key).unwrap().1;

    let output = config(&["init", "--name", "https://rooms.example.org/app"]);
    assert_eq!(output.status.code(), Some(2), "{}", err(&output));
    assert!(!file.exists() && err(&output).contains("after https://"), "{}", err(&output));
    let output = config(&["init", "--name", "rooms.example.org", "--data-dir", "/srv/rooms"]);
    assert_eq!(output.status.code(), Some(0), "{}", err(&output));
    assert_eq!(err(&output).lines().count(), 2, "what to do next: {}", err(&output));
    assert_eq!(value("public_url"), "https://rooms.example.org");
    assert_eq!(value("tls.local_authority"), true);
    assert_eq!(value("data_dir"), "/srv/rooms");
    let proxy = ["init", "--force", "--name", "rooms.example.org", "--proxy", "10.0.0.7"];
    assert_eq!(config(&proxy).status.code(), Some(0));
    let keys: Vec<String> = shown().into_iter().map(|(key, _)| key).collect();
    assert_eq!(
        keys,
        ["listen", "public_url", "media.listen", "trusted_proxies"],
        "no more than is needed"
    );
}

#[test]
fn packages_get_completions_and_a_man_page_for_each_command() {
    for shell in ["bash", "zsh", "fish"] {
        let script = out(&run(greenroom().args(["completions", shell]), b""));
        assert!(script.contains("stepdown"), "{shell}: {script}");
        assert!(!script.contains("read-document"), "{shell}: only the program calls it");
    }
    let page = out(&run(greenroom().arg("man"), b""));
    assert!(page.contains(".TH greenroom 1") && page.contains("Exit codes"), "{page}");
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("man1");
    let output = run(greenroom().arg("man").arg(&folder), b"");
    assert_eq!(output.status.code(), Some(0), "{}", err(&output));
    for page in ["greenroom.1", "greenroom-serve.1", "greenroom-cluster-join.1"] {
        assert!(folder.join(page).exists(), "{page}");
    }
    assert!(!folder.join("greenroom-read-document.1").exists());
}

/// A user who may not run a command is told who may. That includes root, who would lock the owner
/// out.
#[test]
fn another_users_data_and_settings_are_left_to_that_user() {
    let succeeds =
        |command: &mut Command| command.output().is_ok_and(|output| output.status.success());
    let dir = tempfile::tempdir().unwrap();
    let (data, file) = (dir.path().join("data"), dir.path().join("g.toml"));
    std::fs::create_dir(&data).unwrap();
    std::fs::write(&file, "").unwrap();
    let nobody = ["--reuid=65534", "--regid=65534", "--clear-groups"];
    let binary = greenroom().get_program().to_owned();
    let version = || Command::new("setpriv").args(nobody).arg(&binary).arg("--version").output();
    if !version().is_ok_and(|output| output.status.success()) {
        println!("skipped: only root can become somebody else, who must reach the binary");
        return;
    }
    assert!(succeeds(Command::new("chmod").arg("755").arg(dir.path())));
    assert!(succeeds(Command::new("chmod").arg("700").arg(&data)));
    assert!(succeeds(Command::new("chown").arg("1:1").arg(&data)));
    let path_args = ["--data-dir", data.to_str().unwrap(), "--config", file.to_str().unwrap()];
    let serve = ["serve", "--listen", "127.0.0.1:0"];
    let assert_output = |command: &mut Command, code: i32, words: &str| {
        let output = run(command, b"");
        assert_eq!(output.status.code(), Some(code), "{}", err(&output));
        assert!(err(&output).contains(words), "{words}: {}", err(&output));
    };
    assert_output(greenroom().args(path_args).args(serve), 1, "sudo -u daemon ");
    let install = ["speech", "install", file.to_str().unwrap()];
    assert_output(greenroom().args(path_args).args(install), 1, "sudo -u daemon ");
    assert_eq!(std::fs::read_dir(&data).unwrap().count(), 0, "nothing of root's was left there");
    let as_nobody = |args: &[&str]| {
        let mut command = Command::new("setpriv");
        command.args(nobody).arg(&binary).current_dir(dir.path()).args(path_args).args(args);
        command
    };
    assert_output(&mut as_nobody(&serve), 1, "sudo -u daemon ");
    assert_output(&mut as_nobody(&["person", "list"]), 1, "person list");
    assert!(succeeds(Command::new("chmod").arg("640").arg(&file)));
    assert!(succeeds(Command::new("chown").arg("0:1").arg(&file)));
    assert_output(&mut as_nobody(&["person", "list"]), 2, "sudo -u daemon ");
}
