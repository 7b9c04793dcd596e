//! Adds the candidates' locations, links and imported fields to an export.

use std::collections::BTreeMap;

use greenroom_domain::hiring::candidate_profile::{CandidateDetails, FIELDS_MAX};
use greenroom_domain::language::Language;
use greenroom_export::message;
use greenroom_export::spreadsheet::{Sheet, SheetCell};

/// Two of the widest imports. Each candidate can have labels of their own, and every column costs
/// a cell in each row.
const COLUMNS_MAX: usize = 2 * FIELDS_MAX;

/// Appends the `fixed` columns, then one for each other label that occurs. `fields` has the labels
/// and values of each row. A title that is taken gets the `suffix`.
pub(super) fn append(
    sheet: &mut Sheet,
    language: Language,
    fixed: Vec<String>,
    fields: Vec<impl IntoIterator<Item = (String, String)>>,
    suffix: &str,
) {
    let blank = SheetCell::Text(String::new());
    let Sheet { header, rows } = sheet;
    let add = |header: &mut Vec<String>, label: &String| {
        let is_taken = header.contains(label);
        header.push(if is_taken { format!("{label} ({suffix})") } else { label.clone() });
        header.len() - 1
    };
    let mut columns: BTreeMap<String, usize> =
        fixed.iter().map(|label| (label.clone(), add(header, label))).collect();
    for (row, fields) in rows.iter_mut().zip(fields) {
        for (mut label, mut value) in fields {
            if columns.len() >= COLUMNS_MAX && !columns.contains_key(&label) {
                value = format!("{label}: {value}");
                label = message!(language, "export-other-fields");
            }
            let column = *columns.entry(label).or_insert_with_key(|label| add(header, label));
            row.resize(header.len(), blank.clone());
            let earlier = row[column].text();
            let text = if earlier.is_empty() { value } else { format!("{earlier}\n{value}") };
            row[column] = SheetCell::Text(text);
        }
    }
    for row in rows {
        row.resize(header.len(), blank.clone());
    }
}

pub(super) fn fields(
    language: Language,
    details: CandidateDetails,
) -> impl Iterator<Item = (String, String)> {
    // Exhaustive, so that a new field is not forgotten. The phone and source have fixed columns.
    let CandidateDetails { phone: _, source: _, location, links, other } = details;
    let location = location.map(|location| (message!(language, "export-location"), location));
    let links = links.into_iter().map(move |link| (message!(language, "export-links"), link));
    let other = other.into_iter().map(|field| (field.label, field.value));
    location.into_iter().chain(links).chain(other)
}
