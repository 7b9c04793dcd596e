//! Writes a cell's value as text: as it is stored, or as its number format displays it.

use calamine::{Data, ExcelDateTime};
use ssfmt::ast::FormatPart;
use ssfmt::{DateSystem, FormatOptions, NumberFormat};

/// Excel's limit for a format code.
const CODE_CHARS_MAX: usize = 255;

/// Spreadsheets keep 15 digits. A longer number is an id, and a format would round it.
const EXACT_BELOW: f64 = 1e15;

/// The serial number of the day after 9999-12-31.
const DATES_END: f64 = 2_958_466.0;

/// The built-in date formats that follow the settings of the reader's computer.
const REGIONAL_IDS: [u32; 2] = [14, 22];

/// Stands in for a literal slash, which ssfmt reads as a fraction bar: `0000\/000000`.
const SLASH: &str = "\u{e000}";

/// The number format of a cell style.
pub(super) struct CellFormat {
    format: NumberFormat,
    options: FormatOptions,
    is_date: bool,
}

impl CellFormat {
    /// `None` if the stored value is the better text: the format is unknown, depends on the
    /// reader's computer, or drops digits for an exponent.
    pub(super) fn new(id: u32, code: &str, is_1904: bool) -> Option<CellFormat> {
        let lower = code.to_ascii_lowercase();
        let is_regional =
            ["[$-f800]", "[$-f400]", "[$-x-sys"].iter().any(|tag| lower.contains(tag));
        let is_plain = ["general", "@"].contains(&lower.as_str());
        let is_long = code.chars().count() > CODE_CHARS_MAX;
        if is_regional || is_plain || is_long || REGIONAL_IDS.contains(&id) {
            return None;
        }
        // ssfmt moves the text before "General" behind the number, and shortens long numbers.
        let code = code.replace("General", "0.##########");
        let slash = format!("\"{SLASH}\"");
        let code = code.replace("\"/\"", &slash).replace("\\/", &format!("\\{SLASH}"));
        let format = NumberFormat::parse(&code).ok()?;
        let mut parts = format.sections().iter().flat_map(|section| &section.parts);
        if parts.any(|part| matches!(part, FormatPart::Scientific { .. })) {
            return None;
        }
        let is_date = format.sections().iter().any(ssfmt::Section::has_date_parts);
        // ssfmt has no Japanese eras.
        if is_date && ["gg", "ge"].iter().any(|era| lower.contains(era)) {
            return None;
        }
        let date_system = if is_1904 { DateSystem::Date1904 } else { DateSystem::Date1900 };
        let options = FormatOptions { date_system, ..FormatOptions::default() };
        Some(CellFormat { format, options, is_date })
    }

    /// What the sheet shows for a number; `None` for other values.
    pub(super) fn display(&self, value: &Data) -> Option<String> {
        let number = match value {
            Data::Int(number) => *number as f64,
            Data::Float(number) => *number,
            Data::DateTime(time) if self.is_date => time.as_f64(),
            _ => return None,
        };
        let range = if self.is_date { 0.0..DATES_END } else { -EXACT_BELOW..EXACT_BELOW };
        if !range.contains(&number) {
            return None;
        }
        // Spreadsheets round 1.005 up, although its binary form is slightly less.
        let is_exact = self.is_date || number.fract() == 0.0;
        let number = if is_exact { number } else { number * (1.0 + 2.0 * f64::EPSILON) };
        let mut text = self.format.try_format(number, &self.options).ok()?.replace(SLASH, "/");
        // Optional decimals leave a lone point after a whole number.
        let is_lone = |point: &usize| {
            text[..*point].ends_with(char::is_numeric) && !text[*point..].contains(char::is_numeric)
        };
        if let Some(point) = text.find('.').filter(|point| !self.is_date && is_lone(point)) {
            text.remove(point);
        }
        Some(text)
    }
}

/// The displayed text of a value, or the stored one if the display hides its digits.
pub(super) fn text_of(value: &Data, displayed: Option<&str>) -> String {
    let is_readable = |text: &&str| {
        let has_exponent = ["E+", "E-", "e+"].iter().any(|mark| {
            text.split_once(mark).is_some_and(|(before, _)| before.ends_with(char::is_numeric))
        });
        !has_exponent && text.contains(|c: char| c != '#' && !c.is_whitespace())
    };
    match (value, displayed.filter(is_readable)) {
        (Data::Float(number), _) if number.abs() >= EXACT_BELOW => number.to_string(),
        (_, Some(text)) => text.split_whitespace().collect::<Vec<_>>().join(" "),
        (Data::Float(number), _) => without_noise(*number),
        (Data::DateTime(time), _) => iso_8601(time),
        (other, _) => other.to_string(),
    }
}

/// A number with at most 15 significant digits and no exponent.
fn without_noise(number: f64) -> String {
    format!("{number:.14e}").parse().unwrap_or(number).to_string()
}

fn iso_8601(time: &ExcelDateTime) -> String {
    // A phone number in a column that is formatted for dates.
    if time.as_f64() >= DATES_END {
        return without_noise(time.as_f64());
    }
    if time.is_duration() || time.as_f64() < 1.0 {
        let seconds = (time.as_f64() * 86_400.0).round() as i64;
        return format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60);
    }
    match time.to_ymd_hms_milli() {
        (year, month, day, 0, 0, 0, _) => format!("{year}-{month:02}-{day:02}"),
        (year, month, day, hour, minute, second, _) => {
            format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
        }
    }
}
