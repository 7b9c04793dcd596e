//! The text of HTML and of web archives (MHT), which CV builders and job boards save as Word files.

use html2text::render::TrivialDecorator;
use mail_parser::{MessageParser, PartKind};

use crate::tables::encoding;

/// The start of a page in which its `charset` is looked for. Word lists its namespaces first.
const HEAD_BYTES: usize = 4_096;

/// The width of a line: more than a paragraph of a CV has, so that none is wrapped.
const COLUMNS: usize = 4_000;

/// What a browser hides or sets apart, and the library does not.
const STYLE: &str = r#"
    title, template, xml, img, svg { display: none; }
    section::after, header::after, footer::after, article::after { content: " "; }"#;

/// The library lays out no boxes. In a page that sets them side by side, each ends a word. Other
/// pages, such as Word's, change elements in the middle of one.
const BOX_STYLE: &str = r#"span::after, a::after, time::after { content: " "; }"#;
const BOX_LAYOUTS: [&str; 4] = ["flex", "grid", "inline-block", "inline-flex"];

/// The text, if the file is HTML or a web archive.
pub(super) fn read(bytes: &[u8]) -> Option<String> {
    let detected = encoding::decode(bytes).ok()?;
    if detected.text.trim_start().starts_with('<') {
        let charset = declared_charset(&detected.text).filter(|_| detected.is_guessed);
        let declared = charset.and_then(|name| encoding::decode_as(bytes, &name).ok());
        return text_of(&declared.unwrap_or(detected).text);
    }

    let message = MessageParser::default().parse(bytes.trim_ascii_start())?;
    let page = message.parts().find(|part| matches!(part.kind(), PartKind::Html))?;
    text_of(&page.text()?)
}

/// The legacy encoding that a page names. One that claims Unicode here was saved again since.
fn declared_charset(html: &str) -> Option<String> {
    let head = html[..html.floor_char_boundary(HEAD_BYTES)].to_ascii_lowercase();
    let value = head.split_once("charset=")?.1.trim_start_matches(['"', '\'', ' ']);
    let name = value.split(['"', '\'', ' ', ';', '/', '>']).next()?;
    (!name.starts_with("utf") && name != "unicode").then(|| name.to_owned())
}

/// One line for each paragraph, list item and table cell.
fn text_of(html: &str) -> Option<String> {
    let is_box_layout =
        |value: &str| BOX_LAYOUTS.iter().any(|it| value.trim_start().starts_with(it));
    let has_boxes = html.split("display:").skip(1).any(is_box_layout);
    let style = format!("{STYLE}\n{}", if has_boxes { BOX_STYLE } else { "" });

    let reader = html2text::config::with_decorator(TrivialDecorator::new())
        .use_doc_css()
        .raw_mode(true)
        .allow_width_overflow()
        .unicode_strikeout(false);
    let text =
        reader.add_agent_css(&style).ok()?.string_from_read(html.as_bytes(), COLUMNS).ok()?;

    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    Some(lines.map(without_superscript_marks).collect::<Vec<_>>().join("\n"))
}

/// The library writes "1st" as `1^{st}`.
fn without_superscript_marks(line: &str) -> String {
    let mut parts = line.split("^{");
    let start = parts.next().unwrap_or_default().to_owned();
    parts.fold(start, |line, part| line + &part.replacen('}', "", 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(html: &str) -> String {
        read(html.as_bytes()).unwrap()
    }

    #[test]
    fn boxes_side_by_side_are_separate_words() {
        let tags = "<div><span>Forklift</span><span>Payroll</span></div>";
        let page = format!("<style>span {{ display: inline-block }}</style>{tags}");
        assert_eq!(text(&page), "Forklift Payroll");
    }

    #[test]
    fn a_change_of_format_splits_no_word() {
        let page = "<p><span lang=EN>Super</span><span>visor</span>, 1<sup>st</sup> shift</p>";
        assert_eq!(text(page), "Supervisor, 1st shift");
    }

    #[test]
    fn hidden_text_is_left_out() {
        let page = "<title>CV</title><style>.x { display: none }</style><p>Clerk</p>\
            <p class=x>Pilot</p><p style='display:none'>Surgeon</p><img src=a alt=Photo>\
            <template>Judge</template><script>Chef</script>";
        assert_eq!(text(page), "Clerk");
    }

    #[test]
    fn the_declared_encoding_is_used() {
        let page = b"<meta charset=\"windows-1250\"><p>Ivan Kova\xe8</p>";
        assert_eq!(read(page).unwrap(), "Ivan Kovač");

        let archive = "MIME-Version: 1.0\nContent-Transfer-Encoding: quoted-printable\n\
            Content-Type: text/html; charset=\"gb2312\"\n\n<p>=B2=D6=BF=E2</p>";
        assert_eq!(text(archive), "仓库");
    }
}
