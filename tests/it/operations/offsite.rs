//! Encrypted copies of backups in a folder and in a real S3 server, and restores from them.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::atomic::Ordering;

use serde_json::{Value, json};

use super::seaweedfs::{ACCESS_KEY, BUCKET, SECRET_KEY, SeaweedFs};
use super::{
    CV, cli, cli_ok, emails_with, mail_server, sign_in, start_restored, task, upload_cv, warning,
};
use crate::api::{Api, items, text};
use crate::deadline::{until, until_idle};
use crate::durability::Rng;
use crate::http::cv::upload;
use crate::node::Node;
use crate::org::{ADMIN, Org};
use crate::privacy::files_with;

pub(super) const OFFSITE: &str = "/api/v1/admin/offsite";

/// Saves a new recovery key in a file, and returns the key pair.
pub(super) async fn new_key(admin: &Api, file: &Path) -> Value {
    let key = admin.post(&format!("{OFFSITE}/key"), json!({})).await.ok(200);
    fs::write(file, format!("{}\n", text(&key["identity"]))).unwrap();
    key
}

/// Waits for the end of the running copy, and returns the status.
pub(super) async fn finished(admin: &Api) -> Value {
    until_idle("the copy", async || {
        Some(admin.get(OFFSITE).await.ok(200)).filter(|status| status["copying"] == false)
    })
    .await
}

pub(super) async fn copy_now(admin: &Api) -> Value {
    admin.post(&format!("{OFFSITE}/copy"), json!({})).await.ok(200);
    finished(admin).await
}

#[tokio::test]
async fn a_copy_in_a_folder_restores_without_the_people_erased_since_and_only_with_its_key() {
    let (org, dir) = (Org::fresh().await, tempfile::tempdir().unwrap());
    let (admin, erased) = (&org.admin.api, org.person("candidate").await);
    let bytes = upload_cv(admin, "Zwyxkept").await;
    upload_cv(&erased.api, "Zwyxerased").await;
    let [folder, key, wrong] = ["copies", "key", "wrong"].map(|name| dir.path().join(name));
    let pair = new_key(admin, &key).await;
    new_key(admin, &wrong).await;
    let body = |key: &Value| json!({"kind": "folder", "path": folder, "recipients": [key]});
    assert!(admin.put(OFFSITE, body(&pair["recipient"])).await.text().contains("mount its disk"));
    fs::create_dir(&folder).unwrap();
    assert!(admin.put(OFFSITE, body(&pair["identity"])).await.text().contains("is a private key"));
    admin.put(OFFSITE, body(&pair["recipient"])).await.ok(200);
    let name = text(&finished(admin).await["newest"]["name"]);
    assert_eq!(files_with(&org.node.data_dir(), &[text(&pair["identity"])]), [""; 0]);
    assert_eq!(files_with(&folder, &["Zwyxkept".to_owned(), "SQLite".to_owned()]), [""; 0]);

    admin.delete(&format!("/api/v1/people/{}", erased.id)).await.ok(204);
    let receipts = items(&admin.get("/api/v1/admin/erasures").await.ok(200));
    assert!(text(&receipts[0]["offsite_copies_until"]) > text(&receipts[0]["erased_at"]));
    let is_list = |entry: fs::DirEntry| text(&json!(entry.path())).ends_with(".json.gz.age");
    until("the erasures", async || folder.read_dir().ok()?.flatten().any(is_list).then_some(()))
        .await;
    let cut = dir.path().join("cut");
    let whole = fs::read(folder.join(&name)).unwrap();
    fs::write(&cut, &whole[..whole.len() - 9]).unwrap();
    let mut node = Node::on(|_| {});
    let [folder, key, wrong, cut] = [&folder, &key, &wrong, &cut].map(|it| it.to_str().unwrap());
    for (args, reason) in [
        (&[folder][..], "it is encrypted"),
        (&[folder, "--identity", wrong], "encrypted to another key"),
        (&[cut, "--identity", key], "incomplete or damaged"),
    ] {
        let (code, output) = cli(node.command(), &[&["backup", "restore"], args].concat()).await;
        assert!(code == 1 && output.contains(reason), "{output}");
        assert_eq!(node.data_dir().read_dir().unwrap().count(), 0);
    }
    cli_ok(node.command(), &["backup", "restore", folder, "--identity", key, "--drill"]).await;
    assert_eq!(files_with(&node.data_dir(), &["Zwyxerased".to_owned()]), [""; 0]);
    assert_eq!(start_restored(&mut node).await.get(CV).await.body, bytes);
}

#[tokio::test]
async fn a_copy_whose_backup_fails_stays_failed_until_one_is_made() {
    let (org, dir) = (Org::fresh().await, tempfile::tempdir().unwrap());
    let (admin, folder) = (&org.admin.api, dir.path().join("copies"));
    let key = new_key(admin, &dir.path().join("key")).await;
    org.wait_for_backup().await;
    fs::create_dir(&folder).unwrap();
    let body = json!({"kind": "folder", "path": folder, "recipients": [key["recipient"]]});
    admin.put(OFFSITE, body).await.ok(200);
    finished(admin).await;

    // A file in this folder's place fails each backup.
    let work = org.node.data_dir().join("backup-work");
    fs::remove_dir_all(&work).unwrap();
    fs::write(&work, "").unwrap();
    copy_now(admin).await;
    task(admin, "offsite.failed").await;
    assert!(admin.get(OFFSITE).await.ok(200)["problem"].is_object());

    fs::remove_file(&work).unwrap();
    fs::create_dir(&work).unwrap();
    assert!(copy_now(admin).await["problem"].is_null());
}

#[tokio::test]
async fn only_own_copies_expire_and_a_failure_raises_one_task_and_one_email() {
    let (org, dir) = (Org::fresh().await, tempfile::tempdir().unwrap());
    let (admin, folder) = (&org.admin.api, dir.path().join("copies"));
    let (smtp, key) = (mail_server(admin).await, new_key(admin, &dir.path().join("key")).await);
    fs::create_dir(&folder).unwrap();
    let body = json!({"kind": "folder", "path": folder, "recipients": [key["recipient"]]});
    admin.put(OFFSITE, body).await.ok(200);
    let first = text(&finished(admin).await["newest"]["name"]);
    let expired = format!("greenroom-2001{}", &first["greenroom-2001".len()..]);
    let foreign = format!("{}-00000000.backup.gz.age", expired.rsplit_once('-').unwrap().0);
    for name in [&expired, &foreign] {
        fs::write(folder.join(name), "old").unwrap();
    }
    copy_now(admin).await;
    assert!(folder.join(&expired).exists(), "the newest three stay");
    let second = copy_now(admin).await["newest"].take();
    let exists =
        [&first, &text(&second["name"]), &foreign, &expired].map(|it| folder.join(it).exists());
    assert_eq!(exists, [true, true, true, false]);

    fs::rename(&folder, dir.path().join("unmounted")).unwrap();
    assert_eq!(copy_now(admin).await["newest"], second);
    assert!(text(&task(admin, "offsite.failed").await["fix"]).contains("mount its disk"));
    emails_with(&smtp, ADMIN, "The off-site copy failed").await;
    assert!(copy_now(admin).await["problem"].is_object());
    fs::rename(dir.path().join("unmounted"), &folder).unwrap();
    assert_eq!(copy_now(admin).await["problem"], Value::Null);
    let today = async || admin.get("/api/v1/me/today").await.ok(200)["system"].is_null();
    until("the task to go", async || today().await.then_some(())).await;
    assert_eq!(smtp.emails_to(ADMIN).len(), 1);

    // The mount point of a share that is not mounted is an empty folder on the data disk.
    warning(admin, "offsite.same_disk").await;
    fs::rename(&folder, dir.path().join("share")).unwrap();
    fs::create_dir(&folder).unwrap();
    copy_now(admin).await;
    assert!(text(&task(admin, "offsite.unmounted").await["what"]).contains("same disk"));
}

/// A PDF of 5 MB that cannot be compressed, so that two need a second part.
fn large_cv() -> Vec<u8> {
    let (mut cv, mut rng) = (include_bytes!("../../documents/one-column.pdf").to_vec(), Rng::new());
    let trailer = cv[cv.len() - 64..].to_vec();
    cv.resize_with(5_000_000, || rng.below(256) as u8);
    cv.extend(trailer);
    cv
}

#[tokio::test]
async fn a_copy_in_a_bucket_survives_a_cut_upload_opens_with_age_and_restores() {
    let Some(s3) = SeaweedFs::start().await else { return };
    let (org, dir) = (Org::fresh().await, tempfile::tempdir().unwrap());
    let (admin, key) = (&org.admin.api, dir.path().join("key"));
    let recipients = [new_key(admin, &key).await["recipient"].take()];
    let body = |bucket: &str, secret: &str| {
        json!({"kind": "s3", "endpoint": s3.endpoint, "bucket": bucket, "prefix": "/acme gmbh/hr",
            "access_key": ACCESS_KEY, "secret_key": secret, "recipients": recipients})
    };
    for (bucket, secret, advice) in
        [(BUCKET, "wrong", "check the secret access key"), ("other", SECRET_KEY, "allow them to")]
    {
        let refusal = admin.put(OFFSITE, body(bucket, secret)).await;
        assert!(refusal.status == 400 && refusal.text().contains(advice), "{}", refusal.text());
    }
    assert!(
        !admin
            .put(OFFSITE, body(BUCKET, SECRET_KEY))
            .await
            .ok(200)
            .to_string()
            .contains(SECRET_KEY)
    );
    let first = finished(admin).await["newest"].take();
    let (owner, cv) = (org.person("candidate").await, large_cv());
    for api in [admin, &owner.api] {
        upload(api, "cv.pdf", "application/pdf", &cv).send().await.ok(200);
    }

    s3.cut_after.store(1 << 20, Ordering::Relaxed);
    let cut = copy_now(admin).await;
    assert!(text(&cut["problem"]["what"]).contains("upload was interrupted"), "{cut}");
    assert_eq!(cut["newest"], first);
    s3.cut_after.store(u64::MAX, Ordering::Relaxed);
    let name = text(&copy_now(admin).await["newest"]["name"]);
    drop(org);

    let mut node = Node::on(|_| {});
    let mut command = node.command();
    command.env("AWS_ACCESS_KEY_ID", ACCESS_KEY).env("AWS_SECRET_ACCESS_KEY", SECRET_KEY);
    let (place, key) = (format!("s3://{BUCKET}/acme gmbh/hr"), key.to_str().unwrap());
    cli_ok(
        command,
        &["backup", "restore", &place, "--s3-endpoint", &s3.endpoint, "--identity", key],
    )
    .await;
    node.restart();
    assert!(sign_in(&node, &owner.email).await.get(CV).await.body == cv);

    if Command::new("age").arg("--version").output().is_err() {
        return eprintln!("skipped: age is not installed");
    }
    let copy = s3.filer.get(&format!("/buckets/{BUCKET}/acme%20gmbh/hr/{name}")).await.body;
    assert!(copy.len() > 8 << 20, "{} bytes need one part", copy.len());
    fs::write(dir.path().join("copy"), copy).unwrap();
    let mut shell = Command::new("sh");
    shell.current_dir(dir.path());
    cli_ok(shell, &["-c", "age --decrypt --identity key copy | gunzip > plain"]).await;
    cli_ok(node.command(), &["backup", "verify", dir.path().join("plain").to_str().unwrap()]).await;
}
