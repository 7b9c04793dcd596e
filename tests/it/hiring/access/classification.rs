//! Every table and column is classified for legal holds, erasure, retention and the personal
//! export, in `tests/golden/personal-data.txt`.

use std::collections::BTreeMap;

use rusqlite::Connection;
use serde_json::json;

use super::{count, decide, hold_interview, interview, rate, set_status, upload_cv, with_mail};
use crate::fixtures;
use crate::hiring::candidate_page::{comment, enter, page};
use crate::hiring::leaks::unpacked;
use crate::hiring::{appoint, at, position};
use crate::org::{Org, shared};

const FILE: &str = include_str!("../../../golden/personal-data.txt");

/// The words that the file's header explains, for holds, erasure and retention.
const CLASSES: [&[&str]; 3] = [
    &["kept", "none"],
    &["deleted", "anonymised", "id-stays", "none"],
    &["interview", "position", "cv", "account", "expires", "forever"],
];

/// A table's columns, and its four classes.
fn classified() -> BTreeMap<&'static str, (&'static str, [&'static str; 4])> {
    let row = |line: &'static str| match line.split('|').map(str::trim).collect::<Vec<_>>()[..] {
        [table, hold, erasure, retention, export, columns] => {
            (table, (columns, [hold, erasure, retention, export]))
        }
        _ => panic!("not a table, four classes and columns: {line}"),
    };
    FILE.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(row).collect()
}

fn tables(org: &Org) -> BTreeMap<String, String> {
    let sql = "SELECT t.name, group_concat(c.name, ' ' ORDER BY c.cid)
        FROM sqlite_schema AS t, pragma_table_info(t.name) AS c WHERE t.type = 'table' GROUP BY 1";
    let db = Connection::open(org.node.data_dir().join("state.db")).unwrap();
    let mut statement = db.prepare(sql).unwrap();
    statement.query_map([], |row| Ok((row.get(0)?, row.get(1)?))).unwrap().flatten().collect()
}

#[tokio::test]
async fn every_table_and_column_is_classified() {
    let org = shared().await;
    let person = org.person("candidate").await;
    fixtures::reported(&person.api).await;
    let export = unpacked(&person.api.get("/api/v1/me/export").await);
    let mut classified = classified();
    for (table, columns) in tables(org) {
        let Some((known, classes)) = classified.remove(table.as_str()) else {
            panic!("classify {table} in tests/golden/personal-data.txt");
        };
        assert_eq!(known, columns, "check the classes of {table}, and then list its columns");
        for (class, allowed) in classes.iter().zip(CLASSES) {
            assert!(allowed.contains(class), "{table}: {class} is none of {allowed:?}");
        }
        let is_exported = export.keys().any(|name| name.rsplit('/').next() == Some(classes[3]));
        let has_reason = ["staff", "secret", "derived", "none"].contains(&classes[3]);
        assert!(is_exported || has_reason, "{table}: the export has no {}", classes[3]);
    }
    assert!(classified.is_empty(), "these tables are gone: {:?}", classified.keys());
}

#[tokio::test]
async fn an_erased_id_stays_only_where_the_classification_says_so() {
    let (org, _office) = with_mail().await;
    let (manager, stays) = (org.person("manager").await, org.person("candidate").await);
    let leaves = org.person("candidate").await;
    let opening = position(&org.admin, None, &[&manager]).await;
    let team = json!({"title": "T", "rounds": opening["rounds"], "restricted": true});
    manager.api.put(&at(&opening, ""), team).await.ok(200);
    for candidate in [&stays, &leaves] {
        let id = enter(&manager, &opening, "", &candidate.email).await;
        upload_cv(&manager.api, &id, "Words").await.ok(200);
        manager.api.patch(&page(&id, ""), json!({"phone": "555"})).await.ok(200);
        comment(&manager, &id, "Fine").await;
        let live = interview(&appoint(&manager, &opening, &id).await);
        hold_interview(&manager, &live).await;
        rate(&manager, &live).await;
        decide(&manager.api, &live, "decline").await.ok(200);
        set_status(&manager.api, &opening, &id, Some("rejected")).await.ok(200);
        let emails = json!({"emails": [{"person_id": id, "subject": "Sorry", "text": "No."}]});
        manager.api.post(&at(&opening, "/decision-emails"), emails).await.ok(201);
    }
    for erased in [&leaves.id, &manager.id] {
        org.admin.api.delete(&format!("/api/v1/people/{erased}")).await.ok(204);
        for (table, (columns, [_, erasure, ..])) in classified() {
            let row =
                columns.split(' ').map(|c| format!("quote({c})")).collect::<Vec<_>>().join("||");
            let sql = format!("SELECT count(*) FROM {table} WHERE instr({row}, '{erased}')");
            assert!(erasure == "id-stays" || count(&org.node, &sql) == 0, "{table}");
        }
    }
}
