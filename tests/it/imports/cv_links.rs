//! The email addresses that a CV has only as links.

use serde_json::{Value, json};

use super::form;
use super::workbooks::{archive, open_document};
use crate::api::text;
use crate::org::shared;

const WORDS: &str = "Mira Tolland, office manager. Write to me";
const LINK: &str = "mailto:mira@example.org?subject=Hello";

fn pdf() -> Vec<u8> {
    let content = format!("BT /F 12 Tf 50 700 Td ({WORDS}) Tj ET");
    let length = content.len();
    let file = format!(
        "%PDF-1.4\n1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj\n\
         2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj\n\
         3 0 obj <</Type/Page/Parent 2 0 R/Contents 4 0 R\
         /Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>\
         /Annots[<</Subtype/Link/Rect[0 0 9 9]/A<</S/URI/URI({LINK})>>>>]>> endobj\n\
         4 0 obj <</Length {length}>> stream\n{content}\nendstream endobj\n\
         trailer <</Root 1 0 R>>\n%%EOF"
    );
    file.into_bytes()
}

#[tokio::test]
async fn the_preview_lists_mail_links_and_no_other_targets() {
    let manager = shared().await.person("manager").await.api;
    let rounds = json!([{"id": "first", "title": "Call", "minutes": 30, "interviewers": []}]);
    let position = json!({"title": "Porter", "rounds": rounds});
    let id = text(&manager.post("/api/v1/positions", position).await.ok(201)["id"]);
    let path = format!("/api/v1/positions/{id}/cvs/preview");
    let body = format!("<w:body><w:p><w:r><w:t>{WORDS}</w:t></w:r></w:p></w:body>");
    let links = ["https://example.org", LINK].map(|to| format!("<Relationship Target=\"{to}\"/>"));
    let docx = archive(&[
        ("word/document.xml", format!("<w:document>{body}</w:document>")),
        ("word/_rels/header1.xml.rels", links.concat()),
    ]);
    let odt = format!("<text:p><text:a xlink:href=\"{LINK}\">{WORDS}</text:a></text:p>");
    let odt = open_document("text", "", &odt);
    for (name, file) in [("cv.pdf", pdf()), ("cv.docx", docx), ("cv.odt", odt)] {
        let preview = form(&manager, &path, (name, &file), Value::Null).send().await.ok(200);
        assert_eq!(preview["mail_links"], json!(["mailto:mira@example.org"]), "{name}");
    }
}
