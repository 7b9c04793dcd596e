//! Reads a list of people from text or from a workbook.
//!
//! A table is read by its header, or by content if it has none. Other text is read line by line.

mod addresses;
mod class_list;
mod columns;
mod doubts;
mod external_ids;
mod header;
mod headings;
mod lines;
mod list;
mod person;
mod preview;
mod reader;
mod value_filter;
mod values;
mod vocabulary;

pub use addresses::deliverable;
pub use class_list::{ClassColumns, ClassOptions, ListedStudent};
pub use external_ids::with_ids;
use greenroom_domain::limit::PEOPLE_MAX;
pub use headings::ColumnField;
pub use list::{ListColumn, ListLine, ListOptions, ListPurpose, PeopleList};
pub use person::ListedPerson;
pub use preview::{ColumnChoice, ColumnOption, HiddenRows};
pub(crate) use reader::ListReader;
pub use value_filter::{ColumnValue, SkippedValue};

use super::Sheet;

/// Reads a text file.
///
/// # Errors
///
/// A message for the user, if the file is no list or exceeds a limit.
pub fn from_bytes(bytes: &[u8], options: &ListOptions) -> Result<PeopleList, String> {
    reader(options).bytes(bytes).map_err(|why| why.detail)
}

/// Reads pasted or decoded text.
///
/// # Errors
///
/// A message for the user, if the text is no list or exceeds a limit.
pub fn from_text(text: &str, options: &ListOptions) -> Result<PeopleList, String> {
    reader(options).text(text).map_err(|why| why.detail)
}

/// Reads the sheet that has addresses.
///
/// # Errors
///
/// A message for the user, if the sheet does not exist or exceeds a limit.
pub fn from_sheets(sheets: &[Sheet], options: &ListOptions) -> Result<PeopleList, String> {
    reader(options).sheets(sheets).map_err(|why| why.detail)
}

fn reader(options: &ListOptions) -> ListReader<'_> {
    ListReader { options, class: None, purpose: ListPurpose::Import, people_max: PEOPLE_MAX }
}
