//! The exports of meeting programs, as the preview of a transcript shows them.

use serde_json::{Value, json};

use crate::api::text;
use crate::fixtures;
use crate::org::shared;
use crate::speech::transcript_import::form;

#[tokio::test]
async fn each_speaker_gets_their_words_and_the_rest_is_listed_as_skipped() {
    let api = shared().await.person("interviewer").await.api;
    let live = api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let path = fixtures::path(&live, "/transcript/preview");
    let preview = |name: &str| {
        let file = format!("{}/tests/import/transcripts/{name}", env!("CARGO_WORKSPACE_DIR"));
        form(&api, &path, &std::fs::read(file).unwrap(), &json!({})).send()
    };
    let pair = |interviewer: &str, candidate: &str| json!({interviewer: 16, candidate: 20});
    let named = || pair("Dana Whitlock", "Imre Sandor");
    let unnamed = |words: usize| json!({"Unknown speaker": words});
    for (name, words, reasons) in [
        ("teams-unnamed-turn.docx", pair("Dana Whitlock", "Unknown speaker"), "preamble notice"),
        ("teams-joined-notices.docx", named(), "preamble notice notice"),
        ("teams-spanish-notice.docx", named(), "preamble notice"),
        ("teams-edited-first-name.docx", named(), "preamble"),
        ("teams-of-in-name.docx", pair("Whitlock, Dana (Head of People)", "Imre Sandor"), ""),
        ("zoom-captions.txt", unnamed(36), ""),
        ("zoom-captions-colon.txt", unnamed(43), ""),
        ("zoom-captions-clock-times.txt", named(), ""),
        ("meet-captions-dash.srt", named(), ""),
        ("webex-speaker-in-cue-id.vtt", named(), ""),
        ("otter-footer.txt", named(), "notice"),
        ("fathom.docx", named(), "preamble summary"),
        ("word-transcribe.docx", pair("Speaker 1", "Speaker 2"), "preamble"),
        ("youtube-rolling-captions.vtt", unnamed(7), "preamble repeated repeated"),
    ] {
        let found: Value = preview(name).await.ok(200);
        assert_eq!(found["words"], words, "{name}");
        let skipped = found["skipped"].as_array().unwrap().iter().map(|part| text(&part["reason"]));
        assert_eq!(skipped.collect::<Vec<_>>().join(" "), reasons, "{name}");
    }
    let refusal = preview("gemini-notes.docx").await.refused(422, "input.unreadable").to_string();
    assert!(refusal.contains("notes or a summary"), "{refusal}");
}
