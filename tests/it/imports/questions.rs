//! The preview of pasted questions, and kits in Word files.

use serde_json::{Value, json};

use super::form;
use super::workbooks::archive;
use crate::org::shared;

const READ: &str = "/api/v1/question-lists/read";

#[tokio::test]
async fn a_candidate_previews_pasted_questions_with_all_that_is_left_out() {
    let api = shared().await.person("candidate").await.api;
    let text = "Care\n1. Why the\nnight shift?\n   - Since when?\nAnswer: Calm.\n2. Pay\n3. Pay";

    let expected = json!({
        "questions": [
            {"line": 2, "text": "Why the night shift?", "heading": "Care", "probes": ["Since when?"]},
            {"line": 6, "text": "Pay", "heading": "Care", "probes": []},
        ],
        "left_out": [{"line": 5, "text": "Answer: Calm."}, {"line": 7, "text": "Pay"}],
    });
    assert_eq!(api.post(READ, json!({"text": text})).await.ok(200), expected);

    let read = api.post(READ, json!({"text": text, "each_line": true})).await.ok(200);
    assert_eq!(read["questions"].as_array().unwrap().len(), 6);

    let refused = api.post(READ, json!({"text": "Why?\n".repeat(30_000)})).await;
    assert_eq!(refused.json()["errors"][0]["field"], "text");
}

fn paragraph(properties: &str, text: &str) -> String {
    format!("<w:p><w:pPr>{properties}</w:pPr><w:r><w:t>{text}</w:t></w:r></w:p>")
}

fn styled(style: &str, text: &str) -> String {
    paragraph(&format!("<w:pStyle w:val='{style}'/>"), text)
}

fn item(list: u8, level: u8, text: &str) -> String {
    paragraph(
        &format!("<w:numPr><w:ilvl w:val='{level}'/><w:numId w:val='{list}'/></w:numPr>"),
        text,
    )
}

/// Rows are lines, with `|` between cells and `/` between paragraphs.
fn table(text: &str) -> String {
    let cell = |cell: &str| {
        let paragraphs: String = cell.split('/').map(|text| paragraph("", text)).collect();
        format!("<w:tc>{paragraphs}</w:tc>")
    };
    let row = |row: &str| format!("<w:tr>{}</w:tr>", row.split('|').map(cell).collect::<String>());
    format!("<w:tbl>{}</w:tbl>", text.lines().map(row).collect::<String>())
}

fn word_file(body: &str) -> Vec<u8> {
    let styles = "<w:styles><w:style w:styleId='Titel'><w:name w:val='Title'/></w:style>\
        <w:style w:styleId='H1'><w:name w:val='heading 1'/></w:style><w:style w:styleId='List'>\
        <w:pPr><w:numPr><w:numId w:val='1'/></w:numPr></w:pPr></w:style></w:styles>";
    let numbering = "<w:numbering><w:abstractNum w:abstractNumId='7'><w:lvl w:ilvl='0'>\
        <w:numFmt w:val='decimal'/></w:lvl></w:abstractNum>\
        <w:num w:numId='1'><w:abstractNumId w:val='7'/></w:num></w:numbering>";
    let title = styled("Titel", "Porter");

    archive(&[
        ("word/document.xml", format!("<w:document><w:body>{title}{body}</w:body></w:document>")),
        ("word/styles.xml", styles.to_owned()),
        ("word/numbering.xml", numbering.to_owned()),
        ("word/footer1.xml", paragraph("", "Confidential")),
    ])
}

#[tokio::test]
async fn a_word_file_is_a_kit_with_automatic_numbers_or_tables() {
    let author = shared().await.person("interviewer").await.api;
    let rows = "No.|Skill|Question|Follow-up\n1|Care|Why us?|Since when?\n2|Safety|Who checks?|";

    for body in [
        vec![
            item(1, 0, "Care"),
            item(1, 1, "Why us?"),
            item(1, 2, "Since when?"),
            item(1, 0, "Safety"),
            item(1, 1, "Who checks?"),
        ],
        vec![
            styled("H1", "Care"),
            styled("List", "Why us?"),
            item(2, 0, "Since when?"),
            styled("H1", "Safety"),
            styled("List", "Who checks?"),
        ],
        vec![table(rows)],
        vec![table("Name|Date\n|"), table(rows)],
        vec![table("Skill|Question\nCare|Why us?/• Since when?\nSafety|Who/checks?")],
        vec![
            styled("H1", "Care"),
            table("Question|Notes\nWhy us?/Probe: Since when?|"),
            styled("H1", "Safety"),
            table("Question|Notes\nWho checks?|"),
        ],
    ] {
        let file = word_file(&body.concat());
        let request = form(&author, "/api/v1/kits/read", ("kit.docx", &file), Value::Null);
        let read = request.send().await.ok(200);

        let parts = |one: &Value| json!([one["competency"], one["text"], one["probes"][0]]);
        let found: Value = read["kit"]["questions"].as_array().unwrap().iter().map(parts).collect();
        let expected = json!([["care", "Why us?", "Since when?"], ["safety", "Who checks?", null]]);
        assert_eq!(found, expected, "{}", read["text"]);
        assert_eq!((&read["kit"]["title"], &read["wrong"]), (&json!("Porter"), &json!([])));
    }
}
