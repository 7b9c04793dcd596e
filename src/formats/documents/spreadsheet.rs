//! The rows of an XLSX, ODS or XLS workbook.
//!
//! calamine builds a dense grid, in which two distant cells take gigabytes. XLSX is therefore read
//! cell by cell, and the extent of an ODS file is measured first.

use std::collections::BTreeMap;
use std::io::{Cursor, Read};

use calamine::{Data, Ods, Reader, SheetType, SheetVisible, Xls, XlsError, XlsOptions, Xlsx};
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use super::docx::attribute;
use crate::tables::{CELLS_MAX, COLUMNS_MAX, FILE_BYTES_MAX, Row, Sheet};

/// The signature of Office files before 2007, and of password-protected ones.
pub(super) const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";

/// The unpacked size. 5,000 rows of 100 columns take 25 MiB as XLSX and 60 MiB as ODS.
const UNPACKED_BYTES_MAX: u64 = 64 << 20;

/// The filled rows of all sheets: four times the candidates of a position.
const ROWS_MAX: usize = 20_000;

const DAMAGED: &str = "this spreadsheet is damaged or incomplete; save it again as XLSX or CSV";
const LOCKED: &str = "this spreadsheet is password-protected; save it without a password";
const OTHER: &str = "this is not a spreadsheet; save the table as XLSX, ODS or CSV";

/// The visible sheets that have cells.
pub(super) fn read(bytes: &[u8]) -> Result<Vec<Sheet>, String> {
    let mut workbook = Workbook::default();
    if bytes.starts_with(COMPOUND_FILE) {
        let mut options = XlsOptions::default();
        options.max_cells = CELLS_MAX;
        let is_locked = || contains_utf16(bytes, "EncryptedPackage");
        match Xls::new_with_options(Cursor::new(bytes), options) {
            Ok(file) => workbook.read_ranges(file)?,
            Err(XlsError::CellLimitExceeded { .. }) => return Err(too_many_cells()),
            Err(error) if matches!(error, XlsError::Password) || is_locked() => {
                return Err(LOCKED.to_owned());
            }
            Err(_) if contains_utf16(bytes, "Workbook") => return Err(DAMAGED.to_owned()),
            Err(_) => return Err(OTHER.to_owned()),
        }
    } else if let Some(content) = inspect(bytes)? {
        check_extent(&content)?;
        match Ods::new(Cursor::new(bytes)) {
            Ok(file) => workbook.read_ranges(file)?,
            Err(calamine::OdsError::Password) => return Err(LOCKED.to_owned()),
            Err(calamine::OdsError::InvalidMime(_)) => return Err(OTHER.to_owned()),
            Err(_) => return Err(DAMAGED.to_owned()),
        }
    } else {
        workbook.read_xlsx(bytes)?;
    }
    if workbook.sheets.is_empty() {
        Err("this spreadsheet is empty; check that it is the right file".to_owned())
    } else {
        Ok(workbook.sheets)
    }
}

fn contains_utf16(bytes: &[u8], text: &str) -> bool {
    let wanted: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    bytes.windows(wanted.len()).any(|window| window == wanted)
}

fn too_large(what: &str) -> String {
    format!("this spreadsheet {what}; copy the rows that you need into a new file")
}

fn too_many_cells() -> String {
    too_large(&format!("spans more than {CELLS_MAX} cells"))
}

/// Checks an archive's unpacked size. Returns the content of an OpenDocument file; `None` for XLSX.
fn inspect(bytes: &[u8]) -> Result<Option<Vec<u8>>, String> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| DAMAGED)?;
    let mut total = 0_u64;
    for index in 0..archive.len() {
        total = total.saturating_add(archive.by_index_raw(index).map_err(|_| DAMAGED)?.size());
    }
    if total > UNPACKED_BYTES_MAX {
        let most = UNPACKED_BYTES_MAX >> 20;
        return Err(too_large(&format!("is larger than {most} MiB when it is unpacked")));
    }
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(|_| DAMAGED)?;
        // The declared size cannot be trusted.
        let declared = entry.size();
        let read = std::io::copy(&mut entry.take(declared + 1), &mut std::io::sink());
        read.ok().filter(|length| *length <= declared).ok_or(DAMAGED)?;
    }
    if archive.by_name("word/document.xml").is_ok() || archive.by_name("xl/workbook.bin").is_ok() {
        return Err(OTHER.to_owned());
    }
    let Ok(mut entry) = archive.by_name("content.xml") else { return Ok(None) };
    let mut content = Vec::new();
    entry.read_to_end(&mut content).map_err(|_| DAMAGED)?;
    Ok(Some(content))
}

/// Refuses ODS content whose repeated rows and cells would expand beyond the limits.
fn check_extent(content: &[u8]) -> Result<(), String> {
    let repeats = |element: &BytesStart<'_>, name: &str| -> usize {
        attribute(element, name).and_then(|count| count.parse().ok()).unwrap_or(1)
    };
    let mut reader = quick_xml::Reader::from_reader(content);
    let (mut rows, mut columns, mut height, mut width, mut cells) = (0_usize, 0_usize, 0, 0, 0);
    // Malformed XML is calamine's to report.
    while let Ok(event) = reader.read_event() {
        let element = match event {
            Event::Start(element) | Event::Empty(element) => element,
            Event::Eof => break,
            _ => continue,
        };
        match element.local_name().as_ref() {
            "table" => (cells, rows, height, width) = (cells + height * width, 0, 0, 0),
            "table-row" => {
                rows = rows.saturating_add(repeats(&element, "number-rows-repeated"));
                columns = 0;
            }
            "table-cell" | "covered-table-cell" => {
                columns = columns.saturating_add(repeats(&element, "number-columns-repeated"));
                let has = |name| attribute(&element, name).is_some();
                if has("value-type") || has("value") || has("formula") {
                    (height, width) = (rows, width.max(columns));
                }
            }
            _ => {}
        }
        if height.saturating_mul(width).saturating_add(cells) > CELLS_MAX {
            return Err(too_many_cells());
        }
    }
    Ok(())
}

/// Collects cells within the limits.
#[derive(Default)]
struct Workbook {
    sheets: Vec<Sheet>,
    /// The rows of the sheet that is being read, by index.
    open: BTreeMap<usize, Vec<String>>,
    rows: usize,
    cells: usize,
    bytes: usize,
}

impl Workbook {
    fn read_xlsx(&mut self, bytes: &[u8]) -> Result<(), String> {
        let mut file = Xlsx::new(Cursor::new(bytes)).map_err(|error| match error {
            calamine::XlsxError::FileNotFound(_) => OTHER,
            _ => DAMAGED,
        })?;
        for name in visible(file.sheets_metadata()) {
            let mut cells = match file.worksheet_cells_reader(&name) {
                Err(calamine::XlsxError::NotAWorksheet(_)) => continue,
                cells => cells.map_err(|_| DAMAGED)?,
            };
            while let Some(cell) = cells.next_cell().map_err(|_| DAMAGED)? {
                let (row, column) = cell.get_position();
                self.put(row as usize, column as usize, &cell.get_value().clone().into())?;
            }
            self.close(name);
        }
        Ok(())
    }

    fn read_ranges<'a>(&mut self, mut file: impl Reader<Cursor<&'a [u8]>>) -> Result<(), String> {
        for name in visible(file.sheets_metadata()) {
            let range = file.worksheet_range(&name).map_err(|_| DAMAGED)?;
            let (top, left) = range.start().unwrap_or_default();
            for (row, column, value) in range.used_cells() {
                self.put(top as usize + row, left as usize + column, value)?;
            }
            self.close(name);
        }
        Ok(())
    }

    fn put(&mut self, row: usize, column: usize, value: &Data) -> Result<(), String> {
        let text = text_of(value);
        if text.trim().is_empty() {
            return Ok(());
        }
        if column >= COLUMNS_MAX {
            let row = row + 1;
            return Err(too_large(&format!(
                "has a value beyond column {COLUMNS_MAX} in row {row}"
            )));
        }
        let cells = self.open.entry(row).or_default();
        self.rows += usize::from(cells.is_empty());
        self.cells += (column + 1).saturating_sub(cells.len());
        self.bytes += text.len();
        cells.resize(cells.len().max(column + 1), String::new());
        cells[column] = text;
        if self.rows > ROWS_MAX {
            Err(too_large(&format!("has more than {ROWS_MAX} rows")))
        } else if self.cells > CELLS_MAX {
            Err(too_many_cells())
        } else if self.bytes > FILE_BYTES_MAX {
            Err(too_large(&format!("has more than {} MiB of text", FILE_BYTES_MAX >> 20)))
        } else {
            Ok(())
        }
    }

    fn close(&mut self, name: String) {
        let row = |(index, cells)| Row { number: index + 1, line: index + 1, cells };
        let rows: Vec<Row> = std::mem::take(&mut self.open).into_iter().map(row).collect();
        if !rows.is_empty() {
            self.sheets.push(Sheet { name, rows });
        }
    }
}

fn visible(sheets: &[calamine::Sheet]) -> Vec<String> {
    let is_shown = |sheet: &&calamine::Sheet| {
        sheet.visible == SheetVisible::Visible && sheet.typ == SheetType::WorkSheet
    };
    sheets.iter().filter(is_shown).map(|sheet| sheet.name.clone()).collect()
}

/// A value as text. Dates are in ISO 8601 form, and numbers have no exponent.
fn text_of(value: &Data) -> String {
    match value {
        Data::DateTime(time) if time.is_duration() || time.as_f64() < 1.0 => {
            let seconds = (time.as_f64() * 86_400.0).round() as i64;
            format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
        }
        Data::DateTime(time) => match time.to_ymd_hms_milli() {
            (year, month, day, 0, 0, 0, _) => format!("{year}-{month:02}-{day:02}"),
            (year, month, day, hour, minute, second, _) => {
                format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
            }
        },
        other => other.to_string(),
    }
}
