//! Reads the number formats and hidden rows of an XLS file (Excel 97 to 2003, \[MS-XLS\]).

use std::collections::HashMap;
use std::io::{Cursor, Read};
use std::rc::Rc;

use super::appearance::{Appearance, NumberStyle};
use super::numbers::CellFormat;

const FORMULA: u16 = 0x0006;
const END: u16 = 0x000a;
const SHEET: u16 = 0x0085;
const SHORT_NUMBERS: u16 = 0x00bd;
const STYLE: u16 = 0x00e0;
const NUMBER: u16 = 0x0203;
const ROW: u16 = 0x0208;
const SHORT_NUMBER: u16 = 0x027e;
const FORMAT: u16 = 0x041e;

/// The version in the first record, since Excel 97.
const BIFF8: usize = 0x0600;

/// The flag of a hidden row.
const ZERO_HEIGHT: usize = 0x20;

/// The appearance of each sheet; `None` for an older or damaged file.
pub(super) fn scan(bytes: &[u8], is_1904: bool) -> Option<Vec<Appearance>> {
    let mut file = cfb::CompoundFile::open(Cursor::new(bytes)).ok()?;
    let mut stream = Vec::new();
    file.open_stream("Workbook").ok()?.take(bytes.len() as u64).read_to_end(&mut stream).ok()?;
    word(&stream, 4).filter(|version| *version == BIFF8)?;
    let mut codes = HashMap::new();
    let mut format_ids = Vec::new();
    let mut starts = Vec::new();
    for (kind, data) in records(&stream) {
        match kind {
            FORMAT => codes.extend(word(data, 0).zip(format_code(data))),
            STYLE => format_ids.push(word(data, 2)?),
            SHEET => starts.push(word(data, 0)? | (word(data, 2)? << 16)),
            _ => {}
        }
    }
    let format = |id: &usize| {
        let built_in = ssfmt::format_code_from_id(*id as u32);
        let code = codes.get(id).map(String::as_str).or(built_in)?;
        CellFormat::new(*id as u32, code, is_1904).map(Rc::new)
    };
    let styles: Vec<_> = format_ids.iter().map(format).collect();
    starts.iter().map(|start| sheet(stream.get(*start..)?, &styles)).collect()
}

fn sheet(stream: &[u8], styles: &[Option<Rc<CellFormat>>]) -> Option<Appearance> {
    let mut sheet = Appearance::default();
    for (kind, data) in records(stream) {
        let cells = match kind {
            NUMBER | SHORT_NUMBER | FORMULA => 1,
            SHORT_NUMBERS => (data.len() / 6).saturating_sub(1),
            _ => 0,
        };
        for n in 0..cells {
            if let Some(Some(format)) = styles.get(word(data, 4 + 6 * n)?) {
                let position = (word(data, 0)?, word(data, 2)? + n);
                sheet.numbers.insert(position, NumberStyle::Format(format.clone()));
            }
        }
        if kind == ROW && word(data, 12)? & ZERO_HEIGHT != 0 {
            let row = word(data, 0)?;
            sheet.hidden_rows.push(row..row + 1);
        }
    }
    sheet.hidden_rows.sort_by_key(|rows| rows.start);
    Some(sheet)
}

/// The kind and the data of each record, up to the end of the first substream.
fn records(mut stream: &[u8]) -> impl Iterator<Item = (u16, &[u8])> {
    std::iter::from_fn(move || {
        let kind = word(stream, 0)? as u16;
        let (record, rest) = stream.split_at_checked(4 + word(stream, 2)?)?;
        stream = rest;
        (kind != END).then_some((kind, &record[4..]))
    })
}

fn word(data: &[u8], offset: usize) -> Option<usize> {
    Some(u16::from_le_bytes(*data.get(offset..)?.first_chunk()?).into())
}

/// The text of a format record, which is in Latin-1 or UTF-16.
fn format_code(data: &[u8]) -> Option<String> {
    let length = word(data, 2)?;
    let (flags, text) = data.get(4..)?.split_first()?;
    Some(if flags & 1 == 0 {
        text.get(..length)?.iter().copied().map(char::from).collect()
    } else {
        encoding_rs::UTF_16LE.decode_without_bom_handling(text.get(..2 * length)?).0.into_owned()
    })
}
