//! CVs as ODT, RTF, and text that is not UTF-8.

use super::workbooks::open_document;
use crate::api::text;
use crate::http::cv::upload;
use crate::org::shared;

const HIDING: &str = "<style:style style:name=\"H\"><style:text-properties text:display=\"none\"/>\
    </style:style>";

const ODT: &str = "<text:tracked-changes><text:p>deleted</text:p></text:tracked-changes>
    <text:h>Søren <text:span text:style-name=\"H\">hidden </text:span>Brûlé</text:h>
    <table:table><table:table-row>
      <table:table-cell><text:p>2019–2022</text:p></table:table-cell>
      <table:table-cell><text:p>Porter,<text:s/>Bed &amp; Board<office:annotation><text:p>comment\
      </text:p></office:annotation></text:p></table:table-cell>
    </table:table-row></table:table>
    <text:list><text:list-item><text:p>Ran the desk</text:p></text:list-item></text:list>";

const RTF: &str = r"{\rtf1\ansi\ansicpg1252{\fonttbl{\f0 Arial;}{\f1\fcharset2 Symbol;}}
{\*\generator Writer}{\info{\title old}}\f0 S\'f8ren {\v hidden }Br\u251?l\u233\'e9\par
\trowd\intbl 2019\endash 2022\cell Porter, {\field{\*\fldinst HYPERLINK x}{\fldrslt Bed & Board}}
{\deleted gone}\cell\row\pard{\f1\'b7} Ran the desk{\pict 0a0b}\par}";

#[tokio::test]
async fn every_format_gives_the_visible_text_and_downloads_unchanged() {
    let person = shared().await.person("candidate").await.api;
    let expected = "Søren Brûlé\n2019–2022\tPorter, Bed & Board\n• Ran the desk";
    let western =
        b"S\xf8ren Br\xfbl\xe9\r\n2019\x962022\tPorter, Bed & Board\r\n\x95 Ran the desk".to_vec();
    let wide = format!("\u{feff}{expected}").encode_utf16().flat_map(u16::to_be_bytes).collect();
    for (name, bytes, media_type) in [
        ("cv.odt", open_document("text", HIDING, ODT), "application/vnd.oasis.opendocument.text"),
        ("cv.doc", RTF.as_bytes().to_vec(), "application/rtf"),
        ("cv.txt", western, "text/plain"),
        ("cv.md", wide, "text/markdown"),
    ] {
        upload(&person, name, "", &bytes).send().await.ok(200);
        assert_eq!(person.get("/api/v1/me/context").await.ok(200)["cv_text"], expected, "{name}");
        let file = person.get("/api/v1/me/cv").await;
        assert_eq!((file.header("content-type"), &file.body[..]), (media_type, &bytes[..]));
    }
    for (bytes, cause) in [
        (open_document("spreadsheet", "", ODT), "not a text document"),
        (RTF.as_bytes()[..200].to_vec(), "is incomplete"),
        (format!("{{\\rtf1{}", "{".repeat(1_000)).into_bytes(), "nested too deeply"),
    ] {
        let reply = upload(&person, "cv", "", &bytes).send().await;
        let detail = text(&reply.refused(422, "input.unreadable")["detail"]);
        assert!(detail.contains(cause), "{cause}: {detail}");
    }
}
