//! Maps a candidate's details to the columns of `candidate_profile`.

use greenroom_domain::hiring::candidate_profile::CandidateDetails;
use rusqlite::Row;

use crate::Fault;

type Field = fn(&mut CandidateDetails) -> &mut Option<String>;

/// Each single-line detail: its column, the schema version that added it (1 if it came with
/// the table) and its field. Only append, because entity tags hash them in this order.
const LINES: &[(&str, u32, Field)] = &[
    ("phone", 1, |details| &mut details.phone),
    ("location", 1, |details| &mut details.location),
    ("source", 1, |details| &mut details.source),
];

/// Reads a row of this schema version.
pub(crate) fn of_row(row: &Row<'_>, version: u32) -> Result<CandidateDetails, Fault> {
    let mut details = CandidateDetails {
        links: serde_json::from_str(&row.get::<_, String>("links")?)?,
        other: serde_json::from_str(&row.get::<_, String>("other")?)?,
        ..CandidateDetails::default()
    };
    for (column, _, field) in LINES.iter().filter(|(_, since, _)| *since <= version) {
        *field(&mut details) = row.get(*column)?;
    }
    Ok(details)
}

/// The columns and values of the single-line details that this schema version stores.
pub(crate) fn lines(
    mut details: CandidateDetails,
    version: u32,
) -> (Vec<&'static str>, Vec<Option<String>>) {
    let stored = LINES.iter().filter(|(_, since, _)| *since <= version);
    stored.map(|(column, _, field)| (*column, field(&mut details).take())).unzip()
}
