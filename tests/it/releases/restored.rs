//! What the recorded shapes cannot show: the values that released input leads to, and what an
//! admin is told after an upgrade.

use std::path::Path;
use std::process::Command;

use hyper::Method;
use serde_json::{Value, json};

use crate::api::{Api, items, text};
use crate::fixtures;
use crate::node::{Node, greenroom, run};
use crate::org::{Org, PASSWORD, fresh_email, shared, token_of};

fn kit(anchors: [&str; 5]) -> Value {
    json!({
        "title": "Bakers\u{200F}", "role": "\u{202B}Baker\u{202C}",
        "competencies": [{"id": "oven", "name": "Oven\u{200E}", "about": "", "anchors": anchors}],
        "questions": [{"id": "burnt", "text": "What burnt?", "competency": "oven"}],
    })
}

fn warned(kit: &Value) -> Vec<String> {
    kit["warnings"].as_array().into_iter().flatten().map(|one| text(&one["field"])).collect()
}

/// A node on the stored data of a schema version, and its admin.
async fn upgraded(version: u32) -> (Node, Api) {
    let archive =
        format!("{}/tests/golden/data/level-{version}.tar.gz", env!("CARGO_WORKSPACE_DIR"));
    let mut node = Node::on(|data| {
        let unpacked = Command::new("tar").args(["-xzf", &archive, "-C"]).arg(data).status();
        assert!(unpacked.unwrap().success());
    });
    node.restart();
    let admin = json!({"email": "ngozi.adeyemi@example.org", "password": "Ul8NY2PZgywG4Tmp"});
    let login = node.api().post("/api/v1/auth/login", admin).await.ok(200);
    let admin = node.api().bearer(&text(&login["access_token"]));
    (node, admin)
}

/// What the admin's page and `doctor` say about the calibration.
async fn calibration_warning(node: &Node, admin: &Api) -> (Option<Value>, Value) {
    let find =
        |list: &Value, id: &str| list.as_array()?.iter().find(|one| one["id"] == id).cloned();
    let overview = admin.get("/api/v1/admin/overview").await.ok(200);
    let doctor = run(node.command().args(["doctor", "--json"]), b"");
    let doctor: Value = serde_json::from_slice(&doctor.stdout).unwrap();
    (find(&overview["warnings"], "calibration.replaced"), find(&doctor["checks"], "409").unwrap())
}

#[tokio::test]
async fn direction_marks_are_removed_from_names_and_addresses() {
    let org = shared().await;
    let (admin, email) = (&org.admin.api, fresh_email("dana"));
    let marked = format!("\u{202A}{email}\u{202C}");
    let body = json!({
        "email": marked, "display_name": "\u{200F}דנה\u{202E} Levi \u{200E}", "role": "manager",
        "password": PASSWORD,
    });
    let person = admin.post("/api/v1/people", body).await.ok(201);
    assert_eq!((text(&person["display_name"]), text(&person["email"])), ("דנה Levi".into(), email));
    let login = json!({"email": marked, "password": PASSWORD});
    org.node.api().post("/api/v1/auth/login", login).await.ok(200);

    let stored = admin.post("/api/v1/kits", kit(["1", "2", "3", "4", "5"])).await.ok(201);
    let names = [&stored["title"], &stored["role"], &stored["competencies"][0]["name"]];
    assert_eq!(names, ["Bakers", "Baker", "Oven"]);
    assert!(warned(&stored).is_empty(), "{stored}");

    let round = json!({"id": "first", "title": "\u{2067}First", "minutes": 30});
    let body = json!({"title": "Night\u{202E} baker", "rounds": [round]});
    let position = admin.post("/api/v1/positions", body).await.ok(201);
    assert_eq!([&position["title"], &position["rounds"][0]["title"]], ["Night baker", "First"]);
}

#[tokio::test]
async fn a_kit_with_an_empty_level_or_a_repeated_id_is_stored_with_warnings() {
    let author = shared().await.person("interviewer").await;
    let mut body = kit(["Burns it", "", "Bakes it", " ", "Teaches it"]);
    body["questions"] = json!([body["questions"][0], body["questions"][0]]);
    let stored = author.api.post("/api/v1/kits", body).await.ok(201);
    let levels = ["competencies[0].anchors[1]", "competencies[0].anchors[3]"];
    assert_eq!(warned(&stored), [&levels[..], &["questions[1].id"]].concat());
    assert_eq!(
        [&stored["questions"][0]["id"], &stored["questions"][1]["id"]],
        ["burnt", "burnt-2"]
    );

    let path = format!("/api/v1/kits/{}", text(&stored["id"]));
    let sent_back = author.api.put(&path, stored.clone()).await.ok(200);
    assert_eq!(warned(&sent_back), levels);
    let live = json!({"kind": "live", "kit_id": stored["id"]});
    let live = author.api.post("/api/v1/interviews", live).await.ok(201);
    assert_eq!(live["questions"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn new_member_response_includes_the_link_expiry() {
    let org = shared().await;
    let owner = org.person("interviewer").await;
    let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let body = json!({"email": fresh_email("guest"), "part": "candidate"});
    let members = fixtures::path(&live, "/members");
    let add = || owner.api.call(Method::POST, &members).key("guest").json(&body).send();
    let added = add().await.ok(201);
    assert_eq!(add().await.ok(201), added, "a replay has the same time");
    let time = |value: &Value| text(value).parse::<jiff::Timestamp>().unwrap();
    let days = time(&added["invite_expires_at"]).duration_since(time(&live["created_at"]));
    assert_eq!(days.as_hours() / 24, 7);

    let token = json!({"token": token_of(&added["invite_url"])});
    let link = org.node.api().post("/api/v1/auth/invite", token).await.ok(200);
    assert!(time(&link["expires_at"]) >= time(&added["invite_expires_at"]), "{link}");
}

#[tokio::test]
async fn a_replaced_calibration_is_reported_until_an_admin_activates_one() {
    // Version 4 never activated a calibration; version 9 has its own, for the first engine.
    for (version, before) in [(4, "core-1"), (9, "house-1")] {
        let (node, admin) = upgraded(version).await;
        let (warning, check) = calibration_warning(&node, &admin).await;
        let warning = warning.unwrap_or_else(|| panic!("no warning at version {version}"));
        assert!(text(&warning["what"]).contains(&format!("from {before} to core-2")), "{warning}");
        assert_eq!((&check["status"], &check["what"]), (&json!("warn"), &warning["what"]));
        assert!(text(&check["fix"]).contains("greenroom calibration activate"), "{check}");
        let notices = items(&admin.get("/api/v1/admin/notices").await.ok(200));
        assert!(notices.iter().any(|one| one["code"] == "calibration.replaced"), "{notices:?}");

        let old = format!("/api/v1/calibrations/{before}");
        assert!(admin.get(&old).await.ok(200)["weights"]["structure"].is_number());
        let refused = admin.post(&format!("{old}/activate"), json!({})).await;
        assert!(text(&refused.refused(404, "not_found")["detail"]).contains("earlier engine"));

        admin.post("/api/v1/calibrations/core-2/activate", json!({})).await.ok(200);
        let (warning, check) = calibration_warning(&node, &admin).await;
        assert_eq!((warning, &check["status"]), (None, &json!("ok")));
    }
}

#[tokio::test]
async fn a_new_organisation_has_no_calibration_warning() {
    let org = Org::fresh().await;
    let (warning, check) = calibration_warning(&org.node, &org.admin.api).await;
    assert_eq!((warning, &check["status"]), (None, &json!("ok")));
}

#[test]
fn the_version_names_the_commit() {
    let printed = String::from_utf8(run(greenroom().arg("--version"), b"").stdout).unwrap();
    let start = concat!("greenroom ", env!("CARGO_PKG_VERSION"), " (commit ");
    let commit = printed.strip_prefix(start).and_then(|rest| rest.strip_suffix(")\n"));
    let commit = commit.unwrap_or_else(|| panic!("{printed}"));
    let root = Path::new(env!("CARGO_WORKSPACE_DIR"));
    let head = Command::new("git").args(["rev-parse", "HEAD"]).current_dir(root).output().ok();
    let head = head.filter(|head| head.status.success() && root.join(".git").exists());
    let head = head.map(|head| String::from_utf8(head.stdout).unwrap());
    let expected = option_env!("SOURCE_COMMIT").map(str::to_owned).or(head);
    assert!(
        commit.len() >= 7 && expected.unwrap_or("unknown".into()).starts_with(commit),
        "{printed}"
    );
}
