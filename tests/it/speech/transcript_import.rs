//! Importing the transcript of an interview that was held elsewhere.

use std::io::{Cursor, Write};

use hyper::Method;
use serde_json::{Value, json};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::api::{Api, Call, text};
use crate::fixtures;
use crate::org::shared;
use crate::socket::Socket;

const TEAMS: &str = "WEBVTT\r\n\r\na/2-0\r\n00:00:06.000 --> 00:00:09.500\r\n\
    <v Ren&#233;e Roy>I led\r\nthe night shift.</v>\r\n\r\na/1-0\r\n\
    00:00:01.000 --> 00:00:04.000\r\n<v Okafor, Sam>What did you do?</v>\r\n\r\na/3-0\r\n\
    00:00:10.000 --> 00:00:11.000\r\n<v Room 4>Sorry, wrong call.</v>\r\n";

/// A request with a transcript file and its speakers.
pub(crate) fn form(api: &Api, path: &str, file: &[u8], speakers: &Value) -> Call {
    let part = "--line\r\nContent-Disposition: form-data; name=";
    let head =
        format!("{part}\"speakers\"\r\n\r\n{speakers}\r\n{part}\"file\"; filename=\"a\"\r\n\r\n");
    let body = [head.as_bytes(), file, b"\r\n--line--\r\n"].concat();
    api.call(Method::POST, path).text("multipart/form-data; boundary=line", body)
}

/// A document in the layout of Teams, with one turn.
fn document() -> Vec<u8> {
    let xml = "<w:document xmlns:w=\"w\"><w:body><w:p><w:r><w:t>Interview: Baker</w:t></w:r></w:p>\
        <w:p><w:r><w:br/><w:t xml:space=\"preserve\">Renée Roy   </w:t></w:r><w:r><w:t>1:02</w:t>\
        <w:br/><w:t>We baked</w:t><w:br/><w:t>at four.</w:t></w:r></w:p></w:body></w:document>";
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    archive.start_file("word/document.xml", SimpleFileOptions::default()).unwrap();
    archive.write_all(xml.as_bytes()).unwrap();
    archive.finish().unwrap().into_inner()
}

#[tokio::test]
async fn a_transcript_is_imported_once_under_its_speakers_and_with_consent() {
    let org = shared().await;
    let (owner, candidate) = (org.person("interviewer").await, org.person("candidate").await);
    let stranger = org.person("interviewer").await;
    let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let member = json!({"person_id": candidate.id, "part": "candidate"});
    owner.api.post(&fixtures::path(&live, "/members"), member).await.ok(201);
    let (path, file) = (fixtures::path(&live, "/transcript"), TEAMS.as_bytes());
    let send = |file: &[u8], speakers: &Value| form(&owner.api, &path, file, speakers).send();
    let all = json!({"Okafor, Sam": owner.id, "Renée Roy": candidate.id, "Room 4": null});

    let preview = form(&owner.api, &format!("{path}/preview"), file, &json!({})).send().await;
    let first = json!({"label": "Okafor, Sam", "lines": 1, "sample": "What did you do?"});
    assert_eq!(preview.ok(200)["speakers"][0], first);
    let unmapped = send(file, &json!({"Okafor, Sam": owner.id})).await;
    let detail = text(&unmapped.refused(400, "input.invalid")["detail"]);
    assert!(detail.contains("“Renée Roy”, “Room 4”") && !detail.contains("Sam"), "{detail}");
    let outsider = json!({"Okafor, Sam": stranger.id, "Renée Roy": null, "Room 4": null});
    assert_eq!(send(file, &outsider).await.wrong_fields("input.invalid"), ["speakers"]);
    send(b"A letter without speakers", &all).await.refused(422, "input.unreadable");
    send(b"ID3\x04\0\0\0\0\x01\xff\xfb", &all).await.refused(415, "input.unsupported_type");
    form(&candidate.api, &path, file, &all).send().await.refused(403, "access.denied");
    form(&stranger.api, &path, file, &all).send().await.refused(404, "not_found");

    let consent = fixtures::path(&live, "/consent");
    let asked = candidate.api.get(&consent).await.ok(200);
    let answer = |given: bool| json!({"given": given, "sha256": asked["sha256"]});
    candidate.api.post(&consent, answer(false)).await.ok(200);
    send(file, &all).await.refused(403, "access.denied");
    candidate.api.post(&consent, answer(true)).await.ok(200);

    // Before the start, and an open room sees it.
    let mut socket = Socket::join(&owner.api, &live, None).await;
    assert_eq!(send(file, &all).await.ok(201), json!({"lines": 2}));
    assert_eq!(socket.wait_event("transcript.final").await["data"]["spoken"]["to_ms"], 4_000);
    send(file, &all).await.refused(409, "conflict.state");
    // After the end, as a document and as SRT in Windows-1252.
    for step in ["/start", "/finish"] {
        owner.api.post(&fixtures::path(&live, step), json!({})).await.ok(200);
    }
    send(&document(), &all).await.ok(201);
    send(b"1\r\n00:02:00,000 --> 00:02:01,000\r\nRen\xe9e Roy: Merci.\r\n", &all).await.ok(201);

    let events = fixtures::events(&owner.api, &live).await;
    let lines = events.iter().filter(|event| event["kind"] == "transcript.final");
    let lines: Vec<Value> = lines.map(|line| json!([line["by"], line["data"]["text"]])).collect();
    let expected = json!([
        [owner.id, "What did you do?"],
        [candidate.id, "I led the night shift."],
        [candidate.id, "We baked at four."],
        [candidate.id, "Merci."],
    ]);
    assert_eq!(json!(lines), expected);
}

#[tokio::test]
async fn another_export_of_an_imported_meeting_is_refused_and_a_further_part_is_not() {
    let owner = shared().await.person("interviewer").await;
    let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let (path, people) = (fixtures::path(&live, "/transcript"), json!({"Sam": owner.id}));
    let send = |file: &str| form(&owner.api, &path, file.as_bytes(), &people);
    let talk =
        |from: usize| Vec::from_iter((from..from + 60).map(|n| format!("loaf{n}"))).join(" ");
    let captions = |from| format!("WEBVTT\n\n00:01.000 --> 00:30.000\n<v Sam>{}</v>\n", talk(from));

    for is_repeated in [false, true] {
        let reply = send(&captions(0)).key("first").send().await;
        assert_eq!((reply.status, reply.is_replayed()), (201, is_repeated));
    }
    let subtitles = format!("1\n00:00:02,000 --> 00:00:31,000\nSam: Hello. {}\n", talk(3));
    let refusal = send(&subtitles).send().await.refused(409, "conflict.state");
    assert!(text(&refusal["detail"]).contains("already imported"), "{refusal}");
    send(&captions(50)).send().await.ok(201);

    let imports = owner.api.get(&format!("{path}/imports")).await.ok(200);
    owner.api.delete(&format!("{path}/imports/{}", imports["items"][0]["id"])).await.ok(204);
    send(&subtitles).send().await.ok(201);
}
