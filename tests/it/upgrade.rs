//! Data from earlier releases is opened whole, backed up and migrated, even with crashes along the
//! way. `tests/golden/data/README.md` describes the data directories.

pub(crate) mod old_cluster;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::LazyLock;
use std::time::Instant;

use greenroom_domain::schema_version::{GROUPS, PREVIOUS, RUBRICS};
use greenroom_store::backup::{self, directory::BackupDir};
use greenroom_store::schema::NEWEST;
use jiff::Timestamp;
use rusqlite::Connection;
use serde_json::{Value, json};

use crate::api::{Api, items, text};
use crate::deadline::{TIMEOUT, until};
use crate::disk_faults::SmallDisk;
use crate::fixtures;
use crate::job_ads::column;
use crate::node::{Node, run};
use crate::operations::stored_files;
use crate::org::Org;

/// People of the golden directories with their passwords.
pub(crate) const ADMIN: (&str, &str) = ("ngozi.adeyemi@example.org", "Ul8NY2PZgywG4Tmp");
pub(crate) const CANDIDATE: (&str, &str) = ("mateus.carvalho@example.org", "_xJ02IVDXgz-oTYm");
const INTERVIEWER: (&str, &str) = ("linh.pham@example.org", "InuUX09M8wJeiwBe");

/// Files that do not belong to a golden directory: recreated at each start, or left over.
const NOT_DATA: [&str; 7] =
    ["run.json", "backups", "lock", "greenroom.sock", "setup-token", "backup-work", "*-shm"];

/// No node of a golden directory started before this.
static FIRST_START: LazyLock<Timestamp> = LazyLock::new(Timestamp::now);

fn is_stored_time(at: &Value) -> bool {
    at.as_str().is_some_and(|at| at.parse::<Timestamp>().unwrap() < *FIRST_START)
}

fn golden(version: u32) -> PathBuf {
    let folder = Path::new(env!("CARGO_WORKSPACE_DIR")).join("tests/golden/data");
    folder.join(format!("level-{version}.tar.gz"))
}

fn tar(args: &[&str], archive: &Path, folder: &Path) {
    let mut tar = Command::new("tar");
    tar.args(args).arg("-f").arg(archive).arg("-C").arg(folder).arg(".");
    assert!(tar.status().unwrap().success(), "tar {args:?} {}", archive.display());
}

/// A stopped node on the data of a schema version.
pub(crate) fn node_of(version: u32) -> Node {
    LazyLock::force(&FIRST_START);
    Node::on(|data| tar(&["-xz"], &golden(version), data))
}

pub(crate) async fn sign_in(node: &Node, (email, password): (&str, &str)) -> Api {
    let body = json!({"email": email, "password": password});
    let login = node.api().post("/api/v1/auth/login", body).await.ok(200);
    node.api().bearer(&text(&login["access_token"]))
}

/// Everything that a person can read of their interviews, by path.
async fn read_interviews(api: &Api) -> BTreeMap<String, Value> {
    let mut all = BTreeMap::new();
    for path in ["/api/v1/me/context", "/api/v1/me/profile", "/api/v1/me/progress", "/api/v1/kits"]
    {
        all.insert(path.to_owned(), api.get(path).await.ok(200));
    }
    let cv = api.get("/api/v1/me/cv").await;
    if cv.status == 200 {
        all.insert("/api/v1/me/cv".to_owned(), json!(cv.text()));
    }
    let list = items(&api.get("/api/v1/interviews?limit=200").await.ok(200));
    for interview in &list {
        let shown = api.get(&fixtures::path(interview, "")).await.ok(200);
        let mut events = fixtures::events(api, interview).await;
        events.retain(|event| is_stored_time(&event["at"]));
        assert!(!events.is_empty(), "{interview}");
        all.insert(fixtures::path(interview, "/events"), Value::Array(events));

        // Each node ends an abandoned practice at its own time, which also changes the progress.
        if !is_stored_time(&interview["finished_at"]) {
            all.remove("/api/v1/me/progress");
            continue;
        }
        all.insert(fixtures::path(interview, ""), shown);
        if interview["state"] == "finished" {
            let path = fixtures::path(interview, "/report");
            let report = api.get(&path).await.ok(200);
            for answer in report["answers"].as_array().unwrap() {
                if answer["analysis"]["status"] == "scored" {
                    fixtures::check_analysis(&answer["analysis"]);
                }
            }
            all.insert(path, report);
            for format in ["json", "csv", "md", "html"] {
                let path = fixtures::path(interview, &format!("/export?format={format}"));
                let file = api.get(&path).await;
                assert_eq!(file.status, 200, "{path}");
                assert!(!file.body.is_empty(), "{path}");
            }
        }
    }
    all
}

/// Everything that the people of a golden directory can read.
async fn everything(node: &Node) -> Value {
    let admin = sign_in(node, ADMIN).await;
    let people = admin.get("/api/v1/people").await.ok(200);
    let calibrations = admin.get("/api/v1/calibrations").await.ok(200);
    let mut all = vec![people];
    for person in [CANDIDATE, INTERVIEWER] {
        all.push(Value::from_iter(read_interviews(&sign_in(node, person).await).await));
    }
    all.push(admin.get("/api/v1/admin/retention").await.ok(200));
    for path in ["/api/v1/admin/limits", "/api/v1/me/tokens", "/api/v1/positions"] {
        all.push(admin.get(path).await.ok(200));
    }
    // Only the names, because a join link has the port of the node.
    all.push(json!(column(&admin.get("/api/v1/groups").await.ok(200)["items"], "name")));
    let reports = all[1].as_object().unwrap().keys().filter(|path| path.ends_with("/report"));
    assert!(reports.count() >= 1, "the directory is worth the test: {all:?}");
    all.push(calibrations);
    Value::Array(all)
}

fn upgrade(node: &Node, args: &[&str]) -> (i32, Value, String) {
    let output = run(node.command().arg("upgrade").args(args), b"");
    let value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    let words = String::from_utf8_lossy(&output.stderr).into_owned();
    (output.status.code().unwrap(), value, words)
}

/// Reads a copy of a database, so that the original is unchanged.
fn inspect_copy<T>(node: &Node, name: &str, read: impl FnOnce(&Connection) -> T) -> T {
    let aside = tempfile::tempdir().unwrap();
    for file in [name.to_owned(), format!("{name}-wal")] {
        let from = node.data_dir().join(&file);
        if from.exists() {
            std::fs::copy(from, aside.path().join(file)).unwrap();
        }
    }
    read(&Connection::open(aside.path().join(name)).unwrap())
}

fn stored_version(db: &Connection) -> u32 {
    db.query_row("SELECT count(*) FROM migration", [], |row| row.get(0)).unwrap()
}

/// `BLESS_DATA=1` writes the newest directory by upgrading and using an earlier version's data.
fn bless(version: u32) {
    // The full history of a later directory would be too large for the repository.
    let mut node = node_of(8);
    node.restart();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let candidate = sign_in(&node, CANDIDATE).await;
        let admin = sign_in(&node, ADMIN).await;
        let rule = json!({"class": "upload", "tier": "admin", "requests": 777,
            "window_seconds": 60});
        admin.put("/api/v1/admin/limits", json!({"policies": [rule]})).await.ok(200);
        let rules = json!({"rules": [{"kind": "live", "days": 9_001}]});
        admin.put("/api/v1/admin/retention", rules).await.ok(200);
        let token = json!({"name": "Nightly 4711", "read_only": true});
        let token = admin.post("/api/v1/me/tokens", token).await.ok(201);
        let api_client = node.api().bearer(&text(&token["token"]));
        api_client.get("/api/v1/me").await.ok(200);
        until("the use of the token is noted", async || {
            let tokens = admin.get("/api/v1/me/tokens").await.ok(200).to_string();
            tokens.contains("\"last_used_on\":\"20").then_some(())
        })
        .await;
        admin.post("/api/v1/admin/keys/rotate", json!({})).await.ok(200);
        let career = json!({"stages": [{"role": "Baker", "employer": "Crumb & Crust"}]});
        candidate.put("/api/v1/me/profile", career).await.ok(200);
        let kit = json!({"id": "evening-shift", "title": "Evenings", "role": "Baker",
            "practice": true,
            "competencies": [{"id": "dough", "name": "Dough", "about": "Knows dough.",
                "anchors": ["1", "2", "3", "4", "5"]}],
            "questions": [{"id": "q1", "text": "How do you knead?", "competency": "dough",
                "asks": "habit", "red_flags": ["I skip the rest 4713."]}]});
        admin.post("/api/v1/kits", kit).await.ok(201);
        // Its CV leaves the database.
        let is_moved = async || (!stored_files(&node).is_empty()).then_some(());
        until("a file beside the database", is_moved).await;
        let position = json!({"title": "Night porter 4712"});
        admin.post("/api/v1/positions", position).await.ok(201);
        admin.post("/api/v1/groups", json!({"name": "Evening class 4714"})).await.ok(201);
    });
    node.kill();
    let mut args = ["-c", "-Igzip -9", "--owner=0", "--group=0"].map(str::to_owned).to_vec();
    args.extend(NOT_DATA.map(|name| format!("--exclude={name}")));
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    tar(&args, &golden(version), &node.data_dir());
}

#[test]
fn every_schema_version_has_a_golden_directory() {
    if std::env::var_os("BLESS_DATA").is_some() {
        bless(NEWEST);
    }
    for n in 1..=NEWEST {
        assert!(golden(n).exists(), "level {n} has no directory; see its README");
        let bytes = golden(n).metadata().unwrap().len();
        // Each schema version adds about 20 KB, so a stray CV or log shows up here.
        assert!(bytes < 384 << 10, "{n}: {bytes} bytes are too many for the repository");
        let node = node_of(n);
        assert_eq!(inspect_copy(&node, "state.db", stored_version), n);
        assert!(node.data_dir().join("state.db-wal").exists(), "it was not closed in order");
    }
}

/// On two threads, because this long test starts last and would leave a core idle.
#[test]
fn data_of_every_schema_version_is_served_and_upgraded() {
    std::thread::scope(|scope| {
        for first in [1, 2] {
            scope.spawn(move || (first..=NEWEST).step_by(2).for_each(serve_and_upgrade));
        }
    });
}

#[tokio::main(flavor = "current_thread")]
async fn serve_and_upgrade(n: u32) {
    let mut node = node_of(n);
    node.restart();
    let first = everything(&node).await;

    let served = first.to_string();
    assert_eq!(served.contains("# Baker"), n >= 3, "{n}: CVs came with level 3");
    let skipped = served.contains("question.skipped");
    assert_eq!(skipped, n >= 4, "{n}: skipped questions came with level 4");
    let own = served.contains("house-1");
    assert_eq!(own, n >= 5, "{n}: own calibrations came with level 5");
    let limits = served.contains("\"requests\":777");
    assert_eq!(limits, n >= 6, "{n}: rate policies came with level 6");
    let rules = served.contains("\"days\":9001");
    assert_eq!(rules, n >= 7, "{n}: retention came with level 7");
    let tokens = served.contains("Nightly 4711");
    assert_eq!(tokens, n >= 8, "{n}: tokens of programs came with level 8");
    let used = served.contains("\"last_used_on\":\"20");
    assert_eq!(used, n >= 9, "{n}: the last use of a token came with level 9");
    let kits = served.contains("evening-shift");
    assert_eq!(kits, n >= 10, "{n}: kits to practise with came with level 10");
    let career = served.contains("Crumb & Crust");
    assert_eq!(career, n >= 11, "{n}: careers came with level 11");
    let positions = served.contains("Night porter 4712");
    assert_eq!(positions, n >= 12, "{n}: positions came with level 12");
    let mut listed = first[1]["/api/v1/kits"]["items"].as_array().unwrap().iter();
    let kinds =
        listed.any(|it| it["id"] == "evening-shift" && it["questions"][0]["asks"] == "habit");
    assert_eq!(kinds, n >= 14, "{n}: what questions ask for came with level 14");
    let rubrics = served.contains("I skip the rest 4713.");
    assert_eq!(rubrics, n >= RUBRICS, "{n}: rubrics came with schema version {RUBRICS}");
    let groups = served.contains("Evening class 4714");
    assert_eq!(groups, n >= GROUPS, "{n}: groups came with schema version {GROUPS}");

    let (code, status, words) = upgrade(&node, &["status", "--json"]);
    assert_eq!((code, &status["level"]), (0, &json!(NEWEST)), "{n}: {words}");
    assert_eq!(status["waits"], false);
    assert_eq!(status["nodes"][0]["level"], NEWEST);
    assert_eq!(upgrade(&node, &["check"]).0, 0);
    let backups = BackupDir::new(node.data_dir().join("backups"), PathBuf::new());
    let oldest = backups.list().unwrap().pop().map(|it| backup::manifest(&it.path).unwrap());
    let is_of_before = oldest.is_some_and(|manifest| manifest.schema.len() == n as usize);
    assert!(is_of_before || n == NEWEST, "{n}: a backup precedes the upgrade");

    node.kill();
    node.restart();
    assert_eq!(everything(&node).await, first, "{n}: the same after a crash");

    // The upgraded data also accepts writes.
    let candidate = sign_in(&node, CANDIDATE).await;
    let practice = fixtures::reported(&candidate).await;
    let share = candidate.post(&fixtures::path(&practice, "/shares"), json!({})).await.ok(201);
    let token = text(&share["url"]).rsplit_once('#').unwrap().1.to_owned();
    node.api().get(&format!("/api/v1/shared/{token}")).await.ok(200);
}

/// Starts the node and kills it as soon as this file exists, or its socket, which means that
/// startup has finished.
fn kill_when_exists(node: &Node, name: &str) {
    let mut serve = node.command();
    serve.args(["serve", "--listen", "127.0.0.1:0"]);
    let mut child = serve.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
    let since = Instant::now();
    let there = |name: &str| node.data_dir().join(name).exists();
    while !there(name) && !there("greenroom.sock") {
        assert!(since.elapsed() < TIMEOUT, "{name} never came");
        std::thread::yield_now();
    }
    child.kill().unwrap();
    child.wait().unwrap();
}

#[tokio::test]
async fn crash_during_an_upgrade_loses_no_data() {
    let mut whole = node_of(1);
    whole.restart();
    let expected = everything(&whole).await;
    for name in ["lock", "backups", "backup-work", "greenroom.sock"] {
        let mut node = node_of(1);
        kill_when_exists(&node, name);
        let met = inspect_copy(&node, "state.db", stored_version);
        println!("killed when {name} was there: level {met}");
        assert!(met == 1 || met == NEWEST, "{name}: half of a level: {met}");
        node.restart();
        assert_eq!(everything(&node).await, expected, "{name}");
        assert_eq!(inspect_copy(&node, "state.db", stored_version), NEWEST, "{name}");
    }
}

/// Equality, except that a replay may store the default of a field that the old release lacked.
fn assert_includes(found: &Value, expected: &Value, path: &str) {
    match (found, expected) {
        (Value::Object(_), Value::Object(fields)) => {
            for (name, field) in fields {
                assert_includes(&found[name], field, &format!("{path}.{name}"));
            }
        }
        (Value::Array(found), Value::Array(expected)) if found.len() == expected.len() => {
            for (n, (found, expected)) in found.iter().zip(expected).enumerate() {
                assert_includes(found, expected, &format!("{path}[{n}]"));
            }
        }
        _ => assert_eq!(found, expected, "{path}"),
    }
}

#[tokio::test]
async fn a_journal_without_its_state_is_replayed_and_migrated() {
    // The first version, and those of the releases.
    for version in [1, 9, 14, 16, 21, 28, 32, 33, NEWEST] {
        let mut whole = node_of(version);
        let mut replayed = node_of(version);
        for file in ["state.db", "state.db-wal"] {
            std::fs::remove_file(replayed.data_dir().join(file)).unwrap();
        }

        whole.restart();
        replayed.restart();
        assert_includes(
            &everything(&replayed).await,
            &everything(&whole).await,
            &version.to_string(),
        );
    }
}

/// Starts a node whose backup must fail, and returns its message.
fn refused_start(node: &mut Node, version: u32) -> String {
    let (code, words) = node.try_restart().unwrap_err();
    assert_eq!(code, 1, "systemd does not restart it: {words}");
    assert!(words.contains(&format!("stays at schema version {version}")), "{words}");
    assert!(words.contains("backup.dir"), "{words}");
    assert_eq!(inspect_copy(node, "state.db", stored_version), version);
    words
}

#[tokio::test]
async fn a_failed_backup_stops_the_start_and_changes_nothing() {
    let mut node = node_of(28);
    let folder = node.data_dir().join("backups");
    std::fs::write(&folder, "not a folder").unwrap();
    refused_start(&mut node, 28);

    std::fs::remove_file(folder).unwrap();
    node.restart();
    let mut untouched = node_of(28);
    untouched.restart();
    assert_eq!(everything(&node).await, everything(&untouched).await);
}

#[test]
fn a_backup_that_does_not_fit_names_the_space_that_it_needs() {
    let folder = tempfile::tempdir().unwrap();
    let Some(disk) = SmallDisk::mount(folder.path(), 1) else {
        eprintln!("skipped: this user may not mount a small file system");
        return;
    };
    let mut wrapper = disk.wrapper();
    wrapper.extend(["env".to_owned(), format!("GREENROOM_BACKUP_DIR={}", folder.path().display())]);
    let mut node = node_of(32);
    node.set_wrapper(&wrapper.iter().map(String::as_str).collect::<Vec<_>>());

    let words = refused_start(&mut node, 32);
    assert!(words.contains("too little space") && words.contains("must be free"), "{words}");
    assert_eq!(std::fs::read_dir(disk.inside()).unwrap().count(), 0);
}

#[tokio::test]
async fn data_that_an_earlier_releases_undo_pinned_is_migrated() {
    let mut node = node_of(PREVIOUS - 1);
    let pin = node.data_dir().join("level-hold");
    std::fs::write(&pin, "").unwrap();
    node.restart();

    assert_eq!(upgrade(&node, &["status", "--json"]).1["level"], NEWEST);
    assert!(!pin.exists(), "it would hold back the next release");
    sign_in(&node, ADMIN).await;
}

/// Takes a running node back to the previous release's schema, and restarts it.
fn undo(node: &mut Node) {
    let (code, _, words) = upgrade(node, &["undo", "--yes"]);
    assert_eq!(code, 0, "{words}");
    node.kill();
    node.restart();
}

/// The same for an organisation, whose admin stays signed in.
pub(crate) fn undo_in(org: &mut Org) {
    undo(&mut org.node);
    org.admin.api = org.admin.api.at(org.node.address());
}

/// The lines in which `upgrade undo` without `--yes` counts the losses that have this word.
pub(crate) fn losses_of(node: &Node, word: &str) -> Vec<String> {
    let (code, _, words) = upgrade(node, &["undo"]);
    assert_eq!(code, 1, "{words}");
    let lines = words.lines().map(|line| line.trim().trim_start_matches("why:").trim());
    lines.filter(|line| line.contains(word)).map(str::to_owned).collect()
}

/// Checks that an undo is refused with this advice, and changes nothing.
pub(crate) fn assert_undo_refused(node: &Node, advice: &str) {
    let (code, _, words) = upgrade(node, &["undo", "--yes"]);
    let words = Vec::from_iter(words.split_whitespace()).join(" ");
    assert!(code == 1 && words.contains(advice), "{code}: {words}");
    assert_eq!(upgrade(node, &["status", "--json"]).1["level"], NEWEST);
}

#[test]
fn an_undo_never_goes_below_the_previous_release() {
    let mut node = node_of(PREVIOUS - 1);
    node.restart();
    undo(&mut node);
    undo(&mut node);
    let status = upgrade(&node, &["status", "--json"]).1;
    assert_eq!((&status["level"], &status["held"]), (&json!(PREVIOUS), &json!(true)));
}

#[tokio::test]
async fn an_undo_keeps_the_data_and_refuses_new_routes_until_the_upgrade_is_finalized() {
    let mut node = node_of(PREVIOUS);
    node.restart();
    let before = everything(&node).await;
    let candidate = sign_in(&node, CANDIDATE).await.get("/api/v1/me").await.ok(200);
    let new_route = format!("/api/v1/people/{}/access-request", text(&candidate["id"]));

    undo(&mut node);
    assert_eq!(inspect_copy(&node, "state.db", stored_version), PREVIOUS);
    assert_eq!(everything(&node).await, before);
    let admin = sign_in(&node, ADMIN).await;
    let refused = admin.get(&new_route).await;
    assert!(refused.status >= 400 && refused.text().contains("upgrade finalize"));

    let (code, _, words) = upgrade(&node, &["finalize"]);
    assert_eq!(code, 0, "{words}");
    admin.get(&new_route).await.ok(200);
    assert_eq!(everything(&node).await, before);
}

#[tokio::test]
async fn only_an_admin_can_read_and_change_the_schema_version() {
    let org = crate::org::shared().await;
    let status = org.admin.api.get("/api/v1/admin/upgrade").await.ok(200);
    assert_eq!(status["level"], NEWEST, "a new cluster is of the newest level");
    let again = org.admin.api.post("/api/v1/admin/upgrade/finalize", json!({})).await.ok(200);
    assert_eq!(again["level"], NEWEST, "there was nothing to do");
    let other = org.person("manager").await.api;
    other.get("/api/v1/admin/upgrade").await.refused(403, "access.denied");
    for verb in ["finalize", "undo"] {
        let path = format!("/api/v1/admin/upgrade/{verb}");
        other.post(&path, json!({})).await.refused(403, "access.denied");
    }
}

#[tokio::test]
async fn data_from_a_newer_release_is_rejected_with_a_reason() {
    let mut node = node_of(1);
    node.restart();
    assert_eq!(node.terminate(), 0);
    let state = Connection::open(node.data_dir().join("state.db")).unwrap();
    state.execute("INSERT INTO migration VALUES (99, '0099_later', 'x')", []).unwrap();
    drop(state);
    let output = run(node.command().args(["serve", "--listen", "127.0.0.1:0"]), b"");
    assert_eq!(output.status.code(), Some(4));
    let words = String::from_utf8(output.stderr).unwrap();
    assert!(words.contains("newer Greenroom"), "{words}");
}
