//! The rows of an XLSX, ODS or XLS workbook.
//!
//! calamine builds a dense grid, in which two distant cells take gigabytes. XLSX is therefore read
//! cell by cell, and the extent of an ODS file is measured first.

mod appearance;
mod numbers;
mod ods;
mod xls;
mod xlsx;

use std::collections::{BTreeMap, HashMap};
use std::io::{Cursor, Read};

use appearance::Appearance;
use calamine::{Data, Ods, Reader, SheetType, SheetVisible, Xls, XlsError, XlsOptions, Xlsx};
use greenroom_domain::error_key::{ErrorKey, Explanation};
use numbers::CellFormat;
use zip::ZipArchive;

use crate::tables::{CELLS_MAX, COLUMNS_MAX, FILE_BYTES_MAX, Row, Sheet};

/// The signature of Office files before 2007, and of password-protected ones.
pub(super) const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";

/// The unpacked size. 5,000 rows of 100 columns take 25 MiB as XLSX and 60 MiB as ODS.
const UNPACKED_BYTES_MAX: u64 = 64 << 20;

/// The filled rows of all sheets: four times the candidates of a position.
const ROWS_MAX: usize = 20_000;

/// The visible sheets that have cells, with numbers as they are stored.
pub(super) fn read(bytes: &[u8]) -> Result<Vec<Sheet>, Explanation> {
    read_into(Workbook::default(), bytes).map(|workbook| workbook.sheets)
}

/// A workbook as its user sees it, with numbers as they are displayed.
pub(super) fn read_displayed(bytes: &[u8]) -> Result<Workbook, Explanation> {
    read_into(Workbook { is_displayed: true, ..Workbook::default() }, bytes)
}

fn read_into(mut workbook: Workbook, bytes: &[u8]) -> Result<Workbook, Explanation> {
    if bytes.starts_with(COMPOUND_FILE) {
        let mut options = XlsOptions::default();
        options.max_cells = CELLS_MAX;
        let is_locked = || contains_utf16(bytes, "EncryptedPackage");
        match Xls::new_with_options(Cursor::new(bytes), options) {
            Ok(file) => {
                let is_1904 = file.has_1904_epoch();
                workbook.read_ranges(file, || xls::scan(bytes, is_1904))?;
            }
            Err(XlsError::CellLimitExceeded { .. }) => return Err(too_many_cells()),
            Err(error) if matches!(error, XlsError::Password) || is_locked() => {
                return Err(locked());
            }
            Err(_) if contains_utf16(bytes, "Workbook") => return Err(damaged()),
            Err(_) => return Err(other_format()),
        }
    } else if let Some(content) = inspect(bytes)? {
        let appearances = ods::scan(&content)?;
        drop(content);
        match Ods::new(Cursor::new(bytes)) {
            Ok(file) => workbook.read_ranges(file, || Some(appearances))?,
            Err(calamine::OdsError::Password) => return Err(locked()),
            Err(calamine::OdsError::InvalidMime(_)) => return Err(other_format()),
            Err(_) => return Err(damaged()),
        }
    } else {
        workbook.read_xlsx(bytes)?;
    }
    if workbook.sheets.is_empty() {
        let detail = "this spreadsheet is empty; check that it is the right file";
        Err(ErrorKey::FileEmpty.explain(detail))
    } else {
        Ok(workbook)
    }
}

fn contains_utf16(bytes: &[u8], text: &str) -> bool {
    let wanted: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    bytes.windows(wanted.len()).any(|window| window == wanted)
}

fn too_large(what: &str) -> Explanation {
    let detail = format!("this spreadsheet {what}; copy the rows that you need into a new file");
    ErrorKey::TableTooLarge.explain(detail)
}

fn damaged() -> Explanation {
    let detail = "this spreadsheet is damaged or incomplete; save it again as XLSX or CSV";
    ErrorKey::FileDamaged.explain(detail)
}

fn locked() -> Explanation {
    let detail = "this spreadsheet is password-protected; save it without a password";
    ErrorKey::FileProtected.explain(detail)
}

fn other_format() -> Explanation {
    let detail = "this is not a spreadsheet; save the table as XLSX, ODS or CSV";
    ErrorKey::NotATable.explain(detail)
}

fn too_many_cells() -> Explanation {
    too_large(&format!("spans more than {CELLS_MAX} cells"))
}

/// Checks an archive's unpacked size. Returns the content of an OpenDocument file; `None` for XLSX.
fn inspect(bytes: &[u8]) -> Result<Option<Vec<u8>>, Explanation> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| damaged())?;
    let mut total = 0_u64;
    for index in 0..archive.len() {
        total = total.saturating_add(archive.by_index_raw(index).map_err(|_| damaged())?.size());
    }
    if total > UNPACKED_BYTES_MAX {
        let most = UNPACKED_BYTES_MAX >> 20;
        return Err(too_large(&format!("is larger than {most} MiB when it is unpacked")));
    }
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(|_| damaged())?;
        // The declared size cannot be trusted.
        let declared = entry.size();
        let read = std::io::copy(&mut entry.take(declared + 1), &mut std::io::sink());
        read.ok().filter(|length| *length <= declared).ok_or_else(damaged)?;
    }
    if archive.by_name("word/document.xml").is_ok() || archive.by_name("xl/workbook.bin").is_ok() {
        return Err(other_format());
    }
    let Ok(mut entry) = archive.by_name("content.xml") else { return Ok(None) };
    let mut content = Vec::new();
    entry.read_to_end(&mut content).map_err(|_| damaged())?;
    Ok(Some(content))
}

/// Collects cells within the limits.
#[derive(Default)]
pub(super) struct Workbook {
    /// The visible sheets that have cells.
    pub(super) sheets: Vec<Sheet>,
    /// The numbers of each sheet's hidden rows, in ascending order.
    pub(super) hidden_rows: HashMap<String, Vec<usize>>,
    /// The names of the sheets that were not read because they are hidden.
    pub(super) hidden_sheets: Vec<String>,
    /// Whether the values could be read, but not how they are displayed.
    pub(super) lacks_appearance: bool,
    is_displayed: bool,
    /// The rows of the sheet that is being read, by index.
    open: BTreeMap<usize, Vec<String>>,
    rows: usize,
    cells: usize,
    bytes: usize,
}

impl Workbook {
    fn read_xlsx(&mut self, bytes: &[u8]) -> Result<(), Explanation> {
        let mut file = Xlsx::new(Cursor::new(bytes)).map_err(|error| match error {
            calamine::XlsxError::FileNotFound(_) => other_format(),
            _ => damaged(),
        })?;
        let is_1904 = file.has_1904_epoch();
        let mut formats = HashMap::new();
        for (name, appearance) in self.visible(file.sheets_metadata(), || xlsx::scan(bytes)) {
            let mut cells = match file.worksheet_cells_reader(&name) {
                Err(calamine::XlsxError::NotAWorksheet(_)) => continue,
                cells => cells.map_err(|_| damaged())?,
            };
            while let Some((cell, style)) =
                cells.next_cell_with_style_id().map_err(|_| damaged())?
            {
                let (row, column) = cell.get_position();
                let value = Data::from(cell.get_value().clone());
                let style = cells.styles().get(style).filter(|_| self.is_displayed);
                let displayed = style.and_then(|style| {
                    let format = style.number_format.as_ref()?;
                    let id = format.format_id?;
                    let parse = || CellFormat::new(id, &format.format_code, is_1904);
                    formats.entry(id).or_insert_with(parse).as_ref()?.display(&value)
                });
                let text = numbers::text_of(&value, displayed.as_deref());
                self.put(row as usize, column as usize, text)?;
            }
            self.close(name, &appearance);
        }
        Ok(())
    }

    fn read_ranges<'a>(
        &mut self,
        mut file: impl Reader<Cursor<&'a [u8]>>,
        scan: impl FnOnce() -> Option<Vec<Appearance>>,
    ) -> Result<(), Explanation> {
        for (name, appearance) in self.visible(file.sheets_metadata(), scan) {
            let range = file.worksheet_range(&name).map_err(|_| damaged())?;
            let (top, left) = range.start().unwrap_or_default();
            for (row, column, value) in range.used_cells() {
                let position = (top as usize + row, left as usize + column);
                self.put(position.0, position.1, appearance.text_of(position, value))?;
            }
            self.close(name, &appearance);
        }
        Ok(())
    }

    fn put(&mut self, row: usize, column: usize, text: String) -> Result<(), Explanation> {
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

    fn close(&mut self, name: String, appearance: &Appearance) {
        let hidden = self.open.keys().filter(|index| appearance.is_hidden(**index));
        self.hidden_rows.insert(name.clone(), hidden.map(|index| index + 1).collect());
        let row = |(index, cells)| Row { number: index + 1, line: index + 1, cells };
        let rows: Vec<Row> = std::mem::take(&mut self.open).into_iter().map(row).collect();
        if !rows.is_empty() {
            self.sheets.push(Sheet { name, rows });
        }
    }

    /// The name and the appearance of each visible sheet.
    fn visible(
        &mut self,
        sheets: &[calamine::Sheet],
        scan: impl FnOnce() -> Option<Vec<Appearance>>,
    ) -> Vec<(String, Appearance)> {
        let scanned =
            self.is_displayed.then(scan).flatten().filter(|all| all.len() == sheets.len());
        self.lacks_appearance = scanned.is_none();
        let appearances = scanned.into_iter().flatten();
        let all = sheets.iter().zip(appearances.chain(std::iter::repeat_with(Appearance::default)));
        let mut visible = Vec::new();
        for (sheet, appearance) in all.filter(|(sheet, _)| sheet.typ == SheetType::WorkSheet) {
            match sheet.visible {
                SheetVisible::Visible => visible.push((sheet.name.clone(), appearance)),
                SheetVisible::Hidden => self.hidden_sheets.push(sheet.name.clone()),
                SheetVisible::VeryHidden => {}
            }
        }
        visible
    }
}
