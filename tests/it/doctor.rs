//! `greenroom doctor` with and without a running node, with wrong settings, with fixable problems,
//! and as a support bundle.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Output};
use std::time::{SystemTime, UNIX_EPOCH};

use serde_json::{Value, json};
use zip::ZipArchive;

use crate::api::text;
use crate::fixtures;
use crate::node::{greenroom, run};
use crate::org::{Org, shared};

/// Each check's result. The exit code must reflect whether any failed.
#[track_caller]
fn checks(command: &mut Command) -> BTreeMap<String, Value> {
    let output = run(command.arg("--json"), b"");
    let document: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|error| panic!("{error}: {}", err(&output)));
    let all = document["checks"].as_array().unwrap();
    let failed = all.iter().any(|check| check["status"] == "fail");
    assert_eq!(output.status.code(), Some(failed.into()), "{}", err(&output));
    all.iter().map(|check| (text(&check["id"]), check.clone())).collect()
}

#[track_caller]
fn assert_status(checks: &BTreeMap<String, Value>, ids: &[&str], status: &str) {
    for id in ids {
        assert_eq!(checks[*id]["status"], status, "{}", checks[*id]);
    }
}

fn err(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

fn mode(path: &Path) -> u32 {
    path.metadata().unwrap().permissions().mode() & 0o777
}

#[tokio::test]
async fn every_check_has_a_result_beside_a_running_node() {
    let org = Org::fresh().await;
    org.wait_for_backup().await;
    let url = format!("http://{}", org.node.address());
    let checks = checks(org.node.command().env("GREENROOM_PUBLIC_URL", url).arg("doctor"));
    assert!(checks.len() >= 30, "{}", checks.len());
    for check in checks.values() {
        for field in ["title", "what", "why"] {
            assert!(!text(&check[field]).is_empty(), "{check}");
        }
        let bad = check["status"] == "fail" || check["status"] == "warn";
        assert_eq!(bad, check["fix"].is_string(), "{check}");
    }
    assert_status(&checks, &["101", "102", "201", "202", "203", "401", "402", "403", "406"], "ok");
    assert_status(&checks, &["502", "503", "507", "508", "509", "601", "703", "705"], "ok");
    // Passwords would be sent unencrypted, which is never right for a public name.
    assert_status(&checks, &["501"], "fail");
    assert_status(&checks, &["602", "607"], "skipped");
}

#[test]
fn without_a_node_the_offline_checks_run_and_create_nothing() {
    let dir = tempfile::tempdir().unwrap();
    let mut command = greenroom();
    command.current_dir(dir.path()).env("GREENROOM_LISTEN", "127.0.0.1:0");
    let checks = checks(command.args(["--data-dir", "data", "doctor"]));
    assert_status(&checks, &["101", "102", "201"], "ok");
    assert_status(&checks, &["202", "401", "402", "503", "601", "703"], "skipped");
    assert_eq!(std::fs::read_dir(dir.path()).unwrap().count(), 0);
}

#[test]
fn unreadable_settings_are_reported_as_the_first_thing_to_fix() {
    let dir = tempfile::tempdir().unwrap();
    std::fs::write(dir.path().join("greenroom.toml"), "lisen = \"x\"").unwrap();
    let doctor = || {
        let mut command = greenroom();
        command.current_dir(dir.path()).arg("doctor");
        command
    };
    let checks = checks(&mut doctor());
    assert_status(&checks, &["101"], "fail");
    assert!(text(&checks["101"]["what"]).contains("did you mean `listen`"), "{}", checks["101"]);
    assert!(checks.values().skip(1).all(|check| check["status"] == "skipped"));
    let output = run(&mut doctor(), b"");
    let page = String::from_utf8(output.stdout).unwrap();
    assert!(page.starts_with("FAIL 101 ") && page.contains("fix: "), "{page}");
    assert_eq!(run(doctor().args(["--url", "http://127.0.0.1:1"]), b"").status.code(), Some(2));
}

#[test]
fn fix_repairs_only_permissions_and_folders_and_reports_each() {
    let dir = tempfile::tempdir().unwrap();
    let (data, token, backups) =
        (dir.path().join("data"), dir.path().join("token"), dir.path().join("backups"));
    std::fs::create_dir(&data).unwrap();
    std::fs::write(&token, "a token for metrics\n").unwrap();
    std::fs::set_permissions(&data, PermissionsExt::from_mode(0o755)).unwrap();
    std::fs::set_permissions(&token, PermissionsExt::from_mode(0o644)).unwrap();
    let doctor = || {
        let mut command = greenroom();
        command.current_dir(dir.path()).arg("--data-dir").arg(&data).arg("doctor");
        command.env("GREENROOM_METRICS_TOKEN_FILE", &token).env("GREENROOM_BACKUP_DIR", &backups);
        command
    };
    assert_status(&checks(&mut doctor()), &["104", "202"], "fail");
    assert_eq!((mode(&data), mode(&token)), (0o755, 0o644), "looking changes nothing");
    let output = run(doctor().arg("--fix"), b"");
    let stderr = err(&output);
    assert_eq!(stderr.lines().filter(|line| line.starts_with("done: ")).count(), 3, "{stderr}");
    assert_eq!((mode(&data), mode(&token), mode(&backups)), (0o700, 0o640, 0o700));
    assert_status(&checks(&mut doctor()), &["104", "202", "701"], "ok");
}

#[tokio::test]
async fn connection_info_reports_the_client_address_and_proxy() {
    let org = shared().await;
    let report = org.admin.api.get("/api/v1/admin/doctor").await.ok(200);
    let path = format!("/api/v1/way/{}", text(&report["way"]));
    let api = org.node.api();
    let connection = api.get(&path).await.ok(200);
    assert_eq!((&connection["client"], &connection["proxy"]), (&json!("127.0.0.1"), &Value::Null));
    let connection = api.with("x-forwarded-for", "203.0.113.9").get(&path).await.ok(200);
    let proxy = json!({"at": "127.0.0.1", "trusted": false, "client": "203.0.113.9"});
    assert_eq!((&connection["client"], &connection["proxy"]), (&json!("127.0.0.1"), &proxy));
    org.node.api().get("/api/v1/way/nothing").await.refused(404, "not_found");
}

#[tokio::test]
async fn support_bundle_contains_no_personal_data_or_secrets() {
    let org = Org::fresh().await;
    let somebody = json!({"email": "xanthippe.quill@example.org", "role": "candidate",
        "display_name": "Xanthippe Quill"});
    org.admin.api.post("/api/v1/people", somebody).await.ok(201);
    let candidate = org.person("candidate").await;
    fixtures::reported(&candidate.api).await;
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis();
    let note = "Greenroom 1 stopped.\nWhat:   byte 3 is inside 'é' of `Zénobie led the team`\n\
        Where:  src/room.rs:1:2\nThread: main\n\n0: frame\n";
    let note_name = format!("crash-{now}.txt");
    std::fs::write(org.node.data_dir().join(&note_name), note).unwrap();
    let password = org.node.data_dir().with_file_name("mail-password");
    std::fs::write(&password, "correct-horse-battery\n").unwrap();
    let file = org.node.data_dir().with_file_name("support.zip");
    let mut command = org.node.command();
    command
        .env("GREENROOM_PRIVACY_CONSENT_TEXT", "Barnaby keeps what you say")
        .env("GREENROOM_MAIL_HOST", "127.0.0.1")
        .env("GREENROOM_MAIL_PORT", "9")
        .env("GREENROOM_MAIL_FROM", "ignatius@example.org")
        .env("GREENROOM_MAIL_USERNAME", "ignatius-postmaster")
        .env("GREENROOM_MAIL_PASSWORD_FILE", &password)
        .args(["doctor", "--support"])
        .arg(&file);
    let output = run(&mut command, b"");
    assert!(err(&output).contains("Review it before you send it"), "{}", err(&output));
    assert_eq!(mode(&file), 0o600);
    let mut archive = ZipArchive::new(File::open(&file).unwrap()).unwrap();
    let mut all = BTreeMap::new();
    for n in 0..archive.len() {
        let (mut entry, mut content) = (archive.by_index(n).unwrap(), String::new());
        entry.read_to_string(&mut content).unwrap();
        all.insert(entry.name().unwrap().into_owned(), content);
    }
    let login = text(&org.admin.login["access_token"]);
    for secret in [
        "anthippe",
        "Quill",
        "Zénobie",
        "Barnaby",
        "gnatius",
        "correct-horse",
        "@example.org",
        "Lighthouse",
        "returns desk",
        login.as_str(),
        candidate.id.as_str(),
    ] {
        for (name, content) in &all {
            assert!(!content.contains(secret), "{secret} is in {name}: {content}");
        }
    }
    for (name, expected) in [
        ("checks.json", "\"405\""),
        ("settings.json", "info,openraft=error"),
        ("versions.json", env!("CARGO_PKG_VERSION")),
        ("overview.json", "leader"),
        ("metrics.txt", "greenroom_journal_fsync_seconds"),
        (note_name.as_str(), "src/room.rs:1:2"),
    ] {
        assert!(all[name].contains(expected), "{name}: {}", all[name]);
    }
    let again = run(&mut command, b"");
    assert_eq!(again.status.code(), Some(1), "a file that is there is kept");
}
