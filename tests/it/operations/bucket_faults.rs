//! With a bucket that fails or lies, no good off-site copy is lost and no restore guesses.

use std::process::Command;

use serde_json::{Value, json};
use tempfile::TempDir;

use super::offsite::{OFFSITE, copy_now, finished, new_key};
use super::s3_mock::{BUCKET, Fault, S3Mock};
use super::{CV, cli, no_warning, revert, snapshot, start_restored, task, upload_cv, warning};
use crate::api::{Reply, items, text};
use crate::deadline::until;
use crate::node::Node;
use crate::org::Org;
use crate::privacy::files_with;

const ALWAYS: usize = usize::MAX;

struct Site {
    org: Org,
    s3: S3Mock,
    recipient: Value,
    dir: TempDir,
}

impl Site {
    async fn start() -> Site {
        let (org, s3, dir) =
            (Org::fresh().await, S3Mock::start().await, tempfile::tempdir().unwrap());
        let recipient = new_key(&org.admin.api, &dir.path().join("key")).await["recipient"].take();
        Site { org, s3, recipient, dir }
    }

    async fn with_a_copy() -> Site {
        let site = Site::start().await;
        site.set_up().await.ok(200);
        assert_eq!(finished(&site.org.admin.api).await["problem"], Value::Null);
        site
    }

    async fn set_up(&self) -> Reply {
        let body = json!({"kind": "s3", "endpoint": self.s3.endpoint, "bucket": BUCKET,
            "access_key": "id", "secret_key": "secret", "recipients": [self.recipient]});
        self.org.admin.api.put(OFFSITE, body).await
    }

    /// Replaces the copies by five that are years old.
    fn age_copies(&self) -> Vec<String> {
        let copies = self.s3.copies();
        let mut bucket = self.s3.bucket();
        let bytes = bucket.objects[&copies[0]].clone();
        bucket.objects.retain(|name, _| !copies.contains(name));
        let rest = &copies[0]["greenroom-2001".len()..];
        let old: Vec<_> = (1..=5).map(|year| format!("greenroom-200{year}{rest}")).collect();
        bucket.objects.extend(old.iter().map(|name| (name.clone(), bytes.clone())));
        old
    }

    /// Runs `greenroom backup` on the bucket, or on one copy in it.
    async fn backup(&self, mut command: Command, verb: &str, copy: &str) -> (i32, String) {
        command.env("AWS_ACCESS_KEY_ID", "id").env("AWS_SECRET_ACCESS_KEY", "secret");
        let (place, key) = (format!("s3://{BUCKET}/{copy}"), self.dir.path().join("key"));
        let access = ["--s3-endpoint", &self.s3.endpoint, "--identity", key.to_str().unwrap()];
        cli(command, &[&["backup", verb, &place][..], &access].concat()).await
    }

    async fn restore(&self, copy: &str) -> Node {
        let node = Node::on(|_| {});
        let (code, output) = self.backup(node.command(), "restore", copy).await;
        assert_eq!(code, 0, "{output}");
        node
    }

    /// Erases a person, and waits for a new list in the bucket.
    async fn erase(&self, id: &str) {
        let before = self.s3.bucket().objects.clone();
        self.org.admin.api.delete(&format!("/api/v1/people/{id}")).await.ok(204);
        let is_new = |it: (&String, &Vec<u8>)| {
            it.0.starts_with("erasures-") && before.get(it.0) != Some(it.1)
        };
        until("the list", async || self.s3.bucket().objects.iter().any(is_new).then_some(())).await;
    }
}

#[tokio::test]
async fn nothing_expires_unless_the_new_copy_is_stored_whole() {
    let site = Site::with_a_copy().await;
    let (admin, old) = (&site.org.admin.api, site.age_copies());
    for (fault, reason) in [
        (Fault::CompletesWithPreamble, "not a whole CompleteMultipartUploadResult"),
        (Fault::ForgetsCopy, "does not list it"),
        (Fault::StoresHalf, "has stored"),
    ] {
        site.s3.fail(&[fault], ALWAYS);
        let status = copy_now(admin).await;
        assert!(status["problem"]["what"].to_string().contains(reason), "{fault:?}: {status}");
        assert_eq!(site.s3.copies(), old, "{fault:?}");
    }

    site.s3.fail(&[], 0);
    let newest = text(&copy_now(admin).await["newest"]["name"]);
    let copies = site.s3.copies();
    // By now the node may also have retried the copy that failed last.
    let retried = copies.iter().find(|name| !old.contains(name) && **name != newest);
    let expected = match retried {
        Some(retried) => [&old[4], retried, &newest],
        None => [&old[3], &old[4], &newest],
    };
    assert_eq!(Vec::from_iter(&copies), expected, "three always stay");
}

#[tokio::test]
async fn a_passing_fault_costs_neither_an_upload_nor_a_restore() {
    let site = Site::with_a_copy().await;
    let (admin, erased) = (&site.org.admin.api, site.org.person("candidate").await);
    let bytes = upload_cv(admin, "Kept").await;
    upload_cv(&erased.api, "Zwyxerased").await;
    for fault in [Fault::ThrottlesCompletion, Fault::LosesCompletion, Fault::CorruptsPart] {
        site.s3.fail(&[fault], 1);
        assert_eq!(copy_now(admin).await["problem"], Value::Null, "{fault:?}");
    }
    site.erase(&erased.id).await;
    let latest = site.s3.copies().pop().unwrap();
    site.org.node.freeze();

    site.s3.fail(&[Fault::ThrottlesList, Fault::CutsDownload, Fault::ThrottlesErasures], 2);
    let mut node = site.restore(&latest).await;
    assert_eq!(site.s3.bucket().ranges.len(), 2, "the download was resumed");
    assert_eq!(files_with(&node.data_dir(), &["Zwyxerased".to_owned()]), [""; 0]);
    assert_eq!(start_restored(&mut node).await.get(CV).await.body, bytes);
}

#[tokio::test]
async fn a_restore_stops_if_it_cannot_learn_who_was_erased() {
    let site = Site::with_a_copy().await;
    site.erase(&site.org.person("candidate").await.id).await;
    for fault in [Fault::ThrottlesList, Fault::ThrottlesErasures] {
        site.s3.fail(&[fault], ALWAYS);
        let node = Node::on(|_| {});
        let (code, output) = site.backup(node.command(), "restore", &site.s3.copies()[0]).await;
        assert!(code == 3 && output.contains("SlowDown"), "{fault:?}: {output}");
        assert!(!node.data_dir().join("state.db").exists());
    }
}

#[tokio::test]
async fn a_list_of_erasures_that_is_replaced_during_a_restore_is_read_under_its_new_name() {
    let site = Site::with_a_copy().await;
    let erased = site.org.person("candidate").await;
    let copy = text(&copy_now(&site.org.admin.api).await["newest"]["name"]);
    site.erase(&erased.id).await;

    site.s3.fail(&[Fault::ReplacesErasures], 1);
    let mut node = site.restore(&copy).await;
    let admin = start_restored(&mut node).await;
    assert_eq!(admin.get(&format!("/api/v1/people/{}", erased.id)).await.status, 404);
}

#[tokio::test]
async fn a_node_that_is_reverted_between_two_erasures_replaces_no_list() {
    let mut site = Site::start().await;
    let people = [site.org.person("candidate").await, site.org.person("candidate").await];
    upload_cv(&people[0].api, "Zwyxfirst").await;
    upload_cv(&people[1].api, "Zwyxsecond").await;
    site.set_up().await.ok(200);
    let copy = text(&finished(&site.org.admin.api).await["newest"]["name"]);
    let older = snapshot(&site.org.node);
    site.erase(&people[0].id).await;
    site.org.node.kill();
    revert(&site.org.node, &older);
    site.org.admin.api = start_restored(&mut site.org.node).await;
    site.erase(&people[1].id).await;

    let words = ["Zwyxfirst".to_owned(), "Zwyxsecond".to_owned()];
    assert_eq!(files_with(&site.restore(&copy).await.data_dir(), &words), [""; 0]);
}

#[tokio::test]
async fn a_restored_server_keeps_the_newer_copies_and_the_next_restore_asks_which_is_meant() {
    let site = Site::with_a_copy().await;
    let old = site.age_copies();
    site.org.node.freeze();
    let mut restored = site.restore(&old[0]).await;
    let newest = text(&copy_now(&start_restored(&mut restored).await).await["newest"]["name"]);
    assert!(old.iter().all(|name| site.s3.copies().contains(name)), "{:?}", site.s3.copies());

    let node = Node::on(|_| {});
    let (code, output) = site.backup(node.command(), "restore", "").await;
    assert!(code == 1 && output.contains("several installations"), "{output}");
    assert!(output.contains(&old[4]) && output.contains(&newest) && !output.contains(&old[3]));
    let (code, output) = site.backup(node.command(), "list", "").await;
    assert!(code == 0 && old.iter().all(|name| output.contains(name)), "{output}");
}

#[tokio::test]
async fn a_bucket_that_keeps_deleted_copies_has_a_lasting_warning_and_no_promised_end() {
    let mut site = Site::start().await;
    site.s3.fail(&[Fault::RefusesDelete], ALWAYS);
    site.set_up().await.ok(200);
    assert!(text(&task(&site.org.admin.api, "offsite.no_expiry").await["fix"]).contains("Allow"));
    site.erase(&site.org.person("candidate").await.id).await;

    site.s3.fail(&[Fault::Versioned], ALWAYS);
    site.org.crash();
    let admin = &site.org.admin.api;
    assert!(text(&warning(admin, "offsite.no_expiry").await["what"]).contains("keeps versions"));
    let receipt = items(&admin.get("/api/v1/admin/erasures").await.ok(200)).remove(0);
    assert!(
        receipt["offsite_copies_until"].is_null() && receipt["offsite_copies_stay"].is_string()
    );

    site.s3.fail(&[Fault::Versioned, Fault::ExpiresVersions], ALWAYS);
    copy_now(admin).await;
    no_warning(admin, "offsite.no_expiry").await;
}

#[tokio::test]
async fn the_setup_test_accepts_every_dialect_and_names_each_cause() {
    let site = Site::start().await;
    for (fault, cause) in [
        (Fault::SkewedClock, "minutes behind the service's; synchronise"),
        (Fault::WrongRegion, "it is in eu-west-1; set the bucket's region"),
        (Fault::CorruptsDownload, "came back changed"),
    ] {
        site.s3.fail(&[fault], ALWAYS);
        let refusal = site.set_up().await;
        assert!(refusal.status == 400 && refusal.text().contains(cause), "{}", refusal.text());
    }
    site.s3.fail(&[Fault::Locked], ALWAYS);
    for namespace in ["", " xmlns='http://doc.s3.amazonaws.com/2006-03-01'"] {
        site.s3.bucket().namespace = namespace;
        site.set_up().await.ok(200);
        assert_eq!(finished(&site.org.admin.api).await["problem"], Value::Null, "{namespace}");
    }
}
