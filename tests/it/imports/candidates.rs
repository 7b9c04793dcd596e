//! Lists of candidates as files. `tables::tests` has the many layouts of text.

mod columns;
mod spreadsheets;

use serde_json::{Value, json};

use super::form;
use super::workbooks::{ods, rows, xlsx};
use crate::api::{Api, text};
use crate::org::{Org, fresh_email, shared};

const PREVIEW: &str = "/api/v1/lists/read";

/// The route that adds candidates to a new position.
async fn position(manager: &Api) -> String {
    let created = manager.post("/api/v1/positions", json!({"title": "Porter"})).await.ok(201);
    format!("/api/v1/positions/{}/candidates", text(&created["id"]))
}

async fn names(manager: &Api, path: &str) -> Vec<String> {
    let position = manager.get(path.trim_end_matches("/candidates")).await.ok(200);
    let people = position["people"].as_array().unwrap().iter();
    let mut names: Vec<String> = people.map(|one| text(&one["display_name"])).collect();
    names.sort();
    names
}

#[tokio::test]
async fn a_workbook_is_previewed_corrected_and_imported_once() {
    let org = shared().await;
    let manager = org.person("manager").await.api;
    let path = position(&manager).await;
    let [ines, omar, tove] = ["ines", "omar", "tove"].map(fresh_email);
    let table = format!(
        "Applicants\n|\nID|Vorname|Name|Telefon|Quelle|E-Mail\n7|Inès|Roux|4915112345678|Fair|\
         {ines}\n8|Omar|Said|||{omar}\n9|Kai|Berg"
    );
    let book = xlsx(&[("Notes", rows("Read me")), ("May", rows(&table))]);
    let file = ("export.xlsx", book.as_slice());
    let preview = form(&manager, PREVIEW, file, Value::Null).send().await.ok(200);
    assert_eq!((&preview["sheet"], &preview["header"]["line"]), (&json!("May"), &json!(3)));
    assert_eq!(preview["titles"], json!([{"line": 1, "text": "Applicants"}]));
    let first = &preview["rows"][0];
    let read = json!([first["name"], first["phone"], first["source"], first["other"]]);
    assert_eq!(read, json!(["Inès Roux", "4915112345678", "Fair", [["ID", "7"]]]));
    assert_eq!(names(&manager, &path).await, [""; 0], "a preview stores nothing");

    let columns = json!({"columns": ["ignore", "last_name", "first_name", "phone", "source",
        "email"]});
    let import = async |options| form(&manager, &path, file, options).key("once").send().await;
    let reason = json!({"key": "row_without_address", "args": {}});
    let wrong = json!([{"line": 6, "detail": "the row has no email address", "reason": reason}]);
    let done = import(columns.clone()).await.ok(200);
    assert_eq!(done, json!({"added": 2, "known": 0, "wrong": wrong}));
    assert!(import(columns).await.is_replayed());
    import(Value::Null).await.refused(422, "idempotency.mismatch");

    let sheet = ods(&["Tove Lund", &tove], 1);
    form(&manager, &path, ("list.ods", &sheet), Value::Null).send().await.ok(200);
    assert_eq!(names(&manager, &path).await, ["Roux Inès", "Said Omar", "Tove Lund"]);
    let outsider = org.person("interviewer").await.api;
    form(&outsider, PREVIEW, file, Value::Null).send().await.refused(403, "access.denied");
}

#[tokio::test]
async fn ambiguous_file_is_imported_only_with_an_explicit_option() {
    let manager = shared().await.person("manager").await.api;
    let path = position(&manager).await;
    let [a, b] = ["a", "b"].map(fresh_email);
    let sheet = |name, email| rows(&format!("Name|Email\n{name}|{email}"));
    let book = xlsx(&[("May", sheet("Ana", &a)), ("June", sheet("Ben", &b))]);
    let table = format!("Name,Agency,Reach\nAna,{b},{a}");
    let choices = [
        (book.as_slice(), "sheet", json!("June")),
        (table.as_bytes(), "columns", json!(["name", "other", "email"])),
    ];
    for (bytes, option, answer) in choices {
        let send = async |options| form(&manager, &path, ("list", bytes), options).send().await;
        assert_eq!(send(Value::Null).await.wrong_fields("input.invalid"), [option]);
        assert_eq!(send(json!({option: answer})).await.ok(200)["added"], 1);
    }
    assert_eq!(names(&manager, &path).await, ["Ana", "Ben"]);
}

#[tokio::test]
async fn an_oversized_or_foreign_file_is_refused_with_its_cause() {
    let manager = shared().await.person("manager").await.api;
    let path = position(&manager).await;
    let corner = "<row r=\"1048576\"><c r=\"XFD1048576\"><v>1</v></c></row>";
    let small = xlsx(&[("A", rows("Name|Email"))]);
    // The archive's directory declares the unpacked size of each entry.
    let entry = small.windows(4).position(|bytes| bytes == b"PK\x01\x02").unwrap();
    let declaring =
        |size: u32| [&small[..entry + 24], &size.to_le_bytes()[..], &small[entry + 28..]].concat();
    for (bytes, cause) in [
        (xlsx(&[("A", rows("Name|Email") + corner)]), "beyond column 1000 in row 1048576"),
        (ods(&["a", "b", "c"], 1_000_000), "more than 2000000 cells"),
        (ods(&["a"], 20_001), "more than 20000 rows"),
        (declaring(1 << 30), "larger than 64 MiB"),
        (declaring(10), "damaged"),
        (small[..small.len() / 2].to_vec(), "damaged"),
        (b"BEGIN:VCARD\nEMAIL:a@example.org".to_vec(), "vCard"),
        (b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".to_vec(), "not a text file"),
    ] {
        let reply = form(&manager, &path, ("list.xlsx", &bytes), Value::Null).send().await;
        let detail = text(&reply.refused(422, "input.unreadable")["detail"]);
        assert!(detail.contains(cause), "{cause}: {detail}");
    }
    let large = json!({"csv": "x".repeat(1 << 20)});
    manager.post(&path, large).await.refused(413, "input.too_large");
}

#[tokio::test]
async fn an_export_of_two_thousand_candidates_is_one_upload() {
    let org = Org::start().await;
    let path = position(&org.admin.api).await;
    let row = |n| format!("{n};Zoë;Berg {n};zoe{n}@example.org;Night porter\r\n");
    let table = format!(
        "\u{feff}ID;First name;Last name;Email;Job\r\n{}",
        String::from_iter((0..2_000).map(row))
    );
    let bytes: Vec<u8> = table.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let done = form(&org.admin.api, &path, ("all.txt", &bytes), Value::Null).send().await.ok(200);
    assert_eq!(json!([done["added"], done["known"], done["wrong"]]), json!([2_000, 0, []]));
    // On a slow machine the request ends before the last rows are added.
    let mut warnings = done["keyed_warnings"].as_array().into_iter().flatten();
    assert!(warnings.all(|warning| warning["key"] == "import_incomplete"), "{done}");
}

#[tokio::test]
async fn a_long_list_is_added_whole_and_once_with_its_details() {
    let manager = shared().await.person("manager").await.api;
    let path = position(&manager).await;
    let lines =
        Vec::from_iter((0..110).map(|n| format!("Kim {n},{},555 0{n:03}\n", fresh_email("kim"))));
    let list =
        |count: usize| json!({"csv": format!("Name,Email,Phone\n{}", lines[..count].concat())});
    manager.post(&path, list(5)).await.ok(200);

    for is_repeated in [false, true] {
        let call = manager.call(hyper::Method::POST, &path).key("long").json(&list(110));
        let reply = call.send().await;
        assert_eq!(reply.is_replayed(), is_repeated);
        assert_eq!(reply.ok(200), json!({"added": 105, "known": 5, "wrong": []}));
    }
    assert_eq!(names(&manager, &path).await.len(), 110);
    let export = manager.get(&path.replace("/candidates", "/export?format=csv")).await.text();
    assert!(export.contains("555 0109"), "{export}");

    let closed = position(&manager).await;
    manager.post(&closed.replace("/candidates", "/close"), json!({})).await.ok(200);
    manager.post(&closed, list(110)).await.refused(409, "conflict.state");
}

/// A list that takes many commands to add.
fn long_list() -> Value {
    let lines = (0..300).map(|n| format!("Kim {n:03},{},Fair\n", fresh_email("kim")));
    json!({"csv": format!("Name,Email,Source\n{}", String::from_iter(lines))})
}

/// Waits for the first candidate of an import, and returns their id.
async fn first_added(api: &Api, path: &str) -> String {
    let position = path.trim_end_matches("/candidates");
    let first = async || {
        let position = api.get(position).await.ok(200);
        position["people"][0]["person_id"].as_str().map(str::to_owned)
    };
    crate::deadline::until("the first candidate", first).await
}

#[tokio::test]
async fn an_import_goes_on_without_a_candidate_who_is_erased_meanwhile() {
    let org = Org::start().await;
    let admin = &org.admin.api;
    let path = position(admin).await;
    let erase = async {
        let person = first_added(admin, &path).await;
        admin.delete(&format!("/api/v1/people/{person}")).await.ok(204);
    };

    let (import, ()) = tokio::join!(admin.post(&path, long_list()), erase);

    assert_eq!(import.ok(200), json!({"added": 300, "known": 0, "wrong": []}));
    assert_eq!(names(admin, &path).await.len(), 299);
}

#[tokio::test]
async fn an_import_goes_on_when_its_importer_is_erased() {
    let org = Org::start().await;
    let admin = &org.admin.api;
    let manager = org.person("manager").await;
    let path = position(&manager.api).await;
    let erase = async {
        first_added(admin, &path).await;
        admin.delete(&format!("/api/v1/people/{}", manager.id)).await.ok(204);
    };

    let (import, ()) = tokio::join!(manager.api.post(&path, long_list()), erase);

    import.ok(200);
    assert_eq!(names(admin, &path).await.len(), 300);
}

#[tokio::test]
async fn rows_that_an_accepted_list_cannot_add_are_reported() {
    let mut org = Org::start().await;
    let path = position(&org.admin.api).await;
    // This stands for a position that fills up after the list was accepted.
    let refuse = "CREATE TRIGGER is_full BEFORE INSERT ON applicant
        WHEN (SELECT count(*) FROM applicant) = 299 BEGIN SELECT raise(ABORT, 'full'); END";
    crate::scale::seed::edit(&mut org, |db| db.execute_batch(refuse).unwrap());

    let done = org.admin.api.post(&path, long_list()).await.ok(200);

    let missing = 300 - names(&org.admin.api, &path).await.len();
    let warning = &done["keyed_warnings"][0];
    assert_eq!(warning["key"], "import_refused");
    assert_eq!(warning["args"], json!({"count": missing}));
}

#[tokio::test]
async fn a_list_that_was_accepted_is_completed_after_a_restart() {
    let mut org = Org::start().await;
    let created = org.admin.api.post("/api/v1/positions", json!({"title": "Porter"})).await.ok(201);
    let (id, admin) = (text(&created["id"]), org.admin.id.clone());
    let new_id = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a02";
    let rows = json!([{"new_id": new_id, "name": "Noor Haddad", "email": "noor@example.org"}]);
    // The first part is for a position that is gone, and must not hold up the second.
    let parts = format!(
        "INSERT INTO list_import_part VALUES
         ('{new_id}', '{new_id}', 0, '{admin}', '{rows}'), ('{id}', '{new_id}', 0, '{admin}', '{rows}')"
    );
    crate::scale::seed::edit(&mut org, |db| db.execute_batch(&parts).unwrap());

    let path = format!("/api/v1/positions/{id}/candidates");
    let is_added = async || (names(&org.admin.api, &path).await == ["Noor Haddad"]).then_some(());
    crate::deadline::until("the rest of the list", is_added).await;
}
