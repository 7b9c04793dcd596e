//! Builds XLSX and OpenDocument files.

use std::io::{Cursor, Write};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

pub(super) fn archive(parts: &[(impl AsRef<str>, String)]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in parts {
        zip.start_file(name.as_ref(), SimpleFileOptions::default()).unwrap();
        zip.write_all(content.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// The XML of rows whose cells are separated by `|`. Digits make a number.
pub(super) fn rows(text: &str) -> String {
    let cell = |text: &str| match text.parse::<u64>() {
        Ok(number) => format!("<c><v>{number}</v></c>"),
        Err(_) => format!("<c t=\"inlineStr\"><is><t>{text}</t></is></c>"),
    };
    let row = |line: &str| format!("<row>{}</row>", line.split('|').map(cell).collect::<String>());
    text.lines().map(row).collect()
}

/// A workbook from the names and the row XML of its sheets.
pub(super) fn xlsx(sheets: &[(&str, String)]) -> Vec<u8> {
    formatted_xlsx(sheets, "General")
}

/// The same, where cells with `s="1"` have the number format `code`.
pub(super) fn formatted_xlsx(sheets: &[(&str, String)], code: &str) -> Vec<u8> {
    let kinds = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let link = |id: &str, kind: &str, target: &str| {
        format!("<Relationship Id=\"{id}\" Type=\"{kinds}/{kind}\" Target=\"{target}\"/>")
    };
    let (mut parts, mut list, mut links) = (Vec::new(), String::new(), String::new());
    for (n, (name, rows)) in sheets.iter().enumerate() {
        list += &format!("<sheet name=\"{name}\" r:id=\"r{n}\"/>");
        links += &link(&format!("r{n}"), "worksheet", &format!("worksheets/{n}.xml"));
        let sheet = format!("<worksheet><sheetData>{rows}</sheetData></worksheet>");
        parts.push((format!("xl/worksheets/{n}.xml"), sheet));
    }
    let code = code.replace('"', "&quot;").replace('<', "&lt;");
    let styles = format!(
        "<styleSheet><numFmts><numFmt numFmtId=\"164\" formatCode=\"{code}\"/></numFmts>\
         <cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"164\"/></cellXfs></styleSheet>"
    );
    parts.push(("xl/styles.xml".to_owned(), styles));
    let workbook = format!("<workbook xmlns:r=\"{kinds}\"><sheets>{list}</sheets></workbook>");
    let root = link("r", "officeDocument", "xl/workbook.xml");
    parts.push(("xl/workbook.xml".to_owned(), workbook));
    for (name, links) in [("xl/_rels/workbook.xml.rels", links), ("_rels/.rels", root)] {
        parts.push((name.to_owned(), format!("<Relationships>{links}</Relationships>")));
    }
    archive(&parts)
}

/// An OpenDocument file of the kind `text` or `spreadsheet`.
pub(super) fn open_document(kind: &str, styles: &str, body: &str) -> Vec<u8> {
    let content = format!(
        "<office:document-content>{styles}<office:body><office:{kind}>{body}</office:{kind}>\
         </office:body></office:document-content>"
    );
    archive(&[
        ("mimetype", format!("application/vnd.oasis.opendocument.{kind}")),
        ("content.xml", content),
        ("META-INF/manifest.xml", "<manifest:manifest></manifest:manifest>".to_owned()),
    ])
}

/// An ODS file with one row, which is repeated.
pub(super) fn ods(cells: &[&str], repeats: usize) -> Vec<u8> {
    let cell = |text: &&str| {
        format!(
            "<table:table-cell office:value-type=\"string\"><text:p>{text}</text:p>\
             </table:table-cell>"
        )
    };
    let cells: String = cells.iter().map(cell).collect();
    let row = |repeats: usize, cells: &str| {
        format!(
            "<table:table-row table:number-rows-repeated=\"{repeats}\">{cells}<table:table-cell \
             table:number-columns-repeated=\"16000\"/></table:table-row>"
        )
    };
    // LibreOffice pads a formatted sheet to its full size.
    let rows = row(repeats, &cells) + &row(1_000_000, "");
    open_document("spreadsheet", "", &format!("<table:table table:name=\"A\">{rows}</table:table>"))
}
