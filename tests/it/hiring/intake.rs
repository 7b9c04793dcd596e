//! Application pages, candidates from CV files, and the search in CVs.

mod applying;
mod budgets;
mod careers_page;
mod cv_files;
mod document_text;
mod documents;
mod earlier_cvs;
mod legal;
mod markdown;
mod next_position;
mod renaming;
mod search;

use hyper::Method;
use serde_json::{Value, json};

use super::at;
use crate::api::{Api, Call, Reply, items, text};
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::Org;

/// A multipart request with these fields and a text file.
pub(super) fn form(api: &Api, path: &str, fields: &[(&str, &str)], cv: &str) -> Call {
    file_form(api, path, fields, ("cv.txt", cv.as_bytes()))
}

fn file_form(api: &Api, path: &str, fields: &[(&str, &str)], file: (&str, &[u8])) -> Call {
    files_form(api, path, fields, &[file])
}

pub(super) fn files_form(
    api: &Api,
    path: &str,
    fields: &[(&str, &str)],
    files: &[(&str, &[u8])],
) -> Call {
    let part = "--edge\r\nContent-Disposition: form-data; name=";
    let mut body = String::new();
    for (name, value) in fields {
        body += &format!("{part}\"{name}\"\r\n\r\n{value}\r\n");
    }

    let mut body = body.into_bytes();
    for (name, bytes) in files {
        let head = format!("{part}\"file\"; filename=\"{name}\"\r\n\r\n");
        body.extend([head.as_bytes(), bytes, b"\r\n"].concat());
    }
    body.extend(b"--edge--\r\n");
    api.call(Method::POST, path).text("multipart/form-data; boundary=edge", body)
}

fn import(api: &Api, position: &Value, (name, email): (&str, &str), cv: &str) -> Call {
    let options = json!({"name": name, "email": email}).to_string();
    form(api, &at(position, "/cvs"), &[("options", &options)], cv)
}

pub(super) async fn set_page(api: &Api, position: &Value, page: Value) -> Reply {
    api.put(&at(position, "/application-page"), page).await
}

/// Turns a page with one question on or off.
pub(crate) async fn publish(org: &Org, position: &Value, enabled: bool) {
    let page = json!({"enabled": enabled, "questions": [{"text": "Why?", "required": true}]});
    set_page(&org.admin.api, position, page).await.ok(200);
}

/// Requests an application link, and returns its token.
pub(super) async fn link(
    (org, smtp): (&Org, &SmtpServer),
    position: &Value,
    email: &str,
) -> String {
    let body = json!({"position_id": position["id"], "name": "Cleo", "email": email});
    org.node.api().post("/api/v1/applications", body).await.ok(202);
    let emails = smtp.emails_to(email);
    super::mail::token(emails.iter().rfind(|one| one.contains("/apply/")).unwrap())
}

/// Applies on the page of `publish`, with an answer and a CV.
pub(crate) async fn apply((org, smtp): (&Org, &SmtpServer), position: &Value, email: &str) {
    let token = link((org, smtp), position, email).await;
    let fields = [("token", &*token), ("answers", r#"[{"question": "Why?", "answer": "Bread"}]"#)];
    form(&org.node.api(), "/api/v1/applications/confirm", &fields, "Baker").send().await.ok(201);
}

/// The results of a search, read two at a time, each as its name and its marked snippet.
async fn found(api: &Api, words: &str) -> Vec<String> {
    let words: String = words.bytes().map(|byte| format!("%{byte:02X}")).collect();
    let mut rows = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = api.get(&format!("/api/v1/candidates?limit=2&q={words}{cursor}")).await.ok(200);
        for item in items(&page) {
            let mut row = text(&item["display_name"]) + " ";
            for part in item["snippet"].as_array().unwrap() {
                let piece = text(&part["text"]);
                row += &if part["matches"] == true { format!("[{piece}]") } else { piece };
            }
            rows.push(row.trim().to_owned());
        }
        let Some(next) = page["next"].as_str() else { return rows };
        cursor = format!("&cursor={next}");
    }
}
