//! Property tests of the parsers that we wrote. `tests/it/imports` has whole files.

use std::io::{Cursor, Write};

use proptest::prelude::*;

use super::flow::{Area, Flow, Metrics};
use super::{docx, odt, rtf};

fn pieces(all: &'static str) -> impl Strategy<Value = String> {
    let piece = prop::sample::select(all.split('|').collect::<Vec<_>>());
    prop::collection::vec(piece, 0..30).prop_map(|pieces| pieces.concat())
}

fn archive(name: &str, content: &str) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let stored = zip::CompressionMethod::Stored;
    let options = zip::write::SimpleFileOptions::default().compression_method(stored);
    zip.start_file(name, options).unwrap();
    zip.write_all(content.as_bytes()).unwrap();
    zip.finish().unwrap().into_inner()
}

fn odt_text(body: &str) -> Result<String, String> {
    let file = archive("content.xml", &format!("<office:text>{body}</office:text>"));
    odt::read(&file).map(|read| read.0).map_err(|why| why.detail)
}

#[test]
fn a_soft_hyphen_stays_only_after_a_digit() {
    let text = "Ware\u{ad}house supervisor at Dockside Freight, with teams of 3\u{ad}5 people";
    let wanted = "Warehouse supervisor at Dockside Freight, with teams of 3-5 people";
    assert_eq!(super::normalised(text).unwrap(), wanted);
}

#[test]
fn a_heading_on_a_floating_bar_comes_before_the_text_that_it_pushes_down() {
    let document = r#"<w:document><w:body>
        <w:p><w:r><w:t>Planning</w:t></w:r><w:r><w:drawing><wp:anchor>
            <wp:positionV relativeFrom="paragraph"><wp:posOffset>317500</wp:posOffset></wp:positionV>
            <wp:extent cx="5400000" cy="254000"/><wp:wrapTopAndBottom/>
            <wps:wsp><wps:txbx><w:txbxContent>
                <w:p><w:r><w:t>Experience</w:t></w:r></w:p>
            </w:txbxContent></wps:txbx></wps:wsp>
        </wp:anchor></w:drawing></w:r></w:p>
        <w:p><w:r><w:t>Site manager</w:t></w:r></w:p>
    </w:body></w:document>"#;

    let (text, _) = docx::read(&archive("word/document.xml", document)).unwrap();
    assert_eq!(text.trim(), "Planning\nExperience\nSite manager");
}

#[test]
fn rtf_has_an_encoding_per_font_and_text_outside_the_body() {
    for (source, wanted) in [
        (r"{\fonttbl{\f1\fcharset238 A;}{\f2\fcharset128 B;}}\f1\'a3{\f2\'93\'fa}\'b9", "Ł日ą"),
        (r"\ansicpg1251 \'c0{\uc2\u1041\'3f\'3f}\u-10179?\u-8704?", "АБ😀"),
        (r"body{\footnote note}{\header head}", "head body note"),
        (r"{\shp{\*\shpinst{\sp{\sn a}{\sv 1}}{\shptxt box\par}}{\shprslt box}}", "box"),
        (r"a{\pict\bin2 }}}b\{\\", r"ab{\"),
    ] {
        let text = rtf::read(format!("{{\\rtf1 {source}}}").as_bytes()).unwrap().text;
        assert_eq!(text.split_whitespace().collect::<Vec<_>>().join(" "), wanted);
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn each_text_box_and_paragraph_is_read_once_wherever_it_is(
        places in prop::collection::vec(prop::array::uniform4(-300.0..900.0_f32), 1..40),
    ) {
        let mut body = Flow::new(Area::BODY);
        let mut words = Vec::new();
        for (n, [x, y, width, height]) in places.into_iter().enumerate() {
            let mut content = Flow::in_box(width);
            content.text = format!("{}\nbox{n}\n", 1980 + n);
            words.extend(content.text.lines().map(String::from).chain([format!("line{n}")]));
            body.add_box(Area { x, y, width, height }, content);
            body.text += &format!("line{n}\n");
            body.end_paragraph(Metrics::PLAIN);
        }

        let mut read: Vec<String> = body.finish().split_whitespace().map(String::from).collect();
        read.sort();
        words.sort();
        prop_assert_eq!(read, words);
    }

    #[test]
    fn text_survives_rtf_and_odt(text in "[^\\s\\p{C}]{1,30}") {
        let escaped: String = text.encode_utf16().map(|u| format!("\\u{}?", u as i16)).collect();
        let read = rtf::read(format!("{{\\rtf1{{\\b {escaped}}}}}").as_bytes()).unwrap();
        prop_assert_eq!(read.text.trim(), &text);
        let escaped: String = text.chars().map(|c| format!("&#{};", u32::from(c))).collect();
        let read = odt_text(&format!("<text:p>{escaped}</text:p>")).unwrap();
        prop_assert_eq!(read.trim(), &text);
    }

    #[test]
    fn any_rtf_is_parsed_or_rejected_and_pictures_are_skipped(
        source in pieces(r"{|}|\|\*|\'|\'e9|\u|\u-1|\uc9|\bin|\bin3|\cell|\row|\par|\f1|\v|a| |é"),
    ) {
        match rtf::read(format!("{{\\rtf1{{\\pict 0f0f}}{source}}}").as_bytes()) {
            Ok(read) => prop_assert!(!read.text.contains("0f0f")),
            Err(why) => prop_assert!(why.detail.contains("is incomplete")),
        }
    }

    #[test]
    fn any_odt_is_parsed_or_rejected_and_comments_are_skipped(source in pieces(
        "<text:p>a</text:p>|<table:table-cell/>|<table:table-row/>|<text:note/>|<draw:frame/>|\
         <text:s text:c=\"99999999999\"/>|<office:annotation><text:p>no</text:p>\
         </office:annotation>|&x;|</text:p>",
    )) {
        match odt_text(&source) {
            Ok(text) => prop_assert!(!text.contains("no") && text.len() < 3_000),
            Err(why) => prop_assert!(why.contains("not well-formed")),
        }
    }
}
