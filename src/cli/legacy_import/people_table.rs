//! Reads the `--people` table, which supplies the addresses and names that the stores lack.

use std::collections::HashMap;
use std::path::Path;

use greenroom_domain::text_validation::Email;
use greenroom_formats::documents;
use greenroom_formats::tables::people::{self, ListedPerson};

use super::json_stream;
use crate::exit::CliError;
use crate::output;

/// The address and name of each legacy user id. Skipped rows are reported on stderr.
pub(super) async fn read(
    path: &Path,
) -> Result<HashMap<String, (Email, Option<String>)>, CliError> {
    let wrong = |why: String| {
        CliError::refused(format!("{} is not a valid table of people", path.display()))
            .why(why)
            .next("write one line per person: user id, email address, name")
    };
    let bytes = std::fs::read(path).map_err(|error| json_stream::unreadable(path, &error))?;
    let list = if documents::is_spreadsheet(&bytes) {
        let sheets = documents::extract_sheets(&bytes).await;
        let sheets = sheets.map_err(|fault| wrong(fault.to_string()))?;
        let sheets = sheets.map_err(|refusal| wrong(refusal.detail))?;
        people::with_ids(|options| people::from_sheets(&sheets, options))
    } else {
        people::with_ids(|options| people::from_bytes(&bytes, options))
    };
    let list = list.map_err(wrong)?;
    let note = |what: &str| output::note(&format!("{}: {what}", path.display()));
    list.warnings.iter().for_each(|warning| note(warning));
    let mut addresses = HashMap::new();
    for ListedPerson { line, id, email, name, .. } in list.rows {
        let Some(id) = id.filter(|_| email.contains('@')) else {
            note(&format!("line {line} is skipped, because it lacks an id or an email address"));
            continue;
        };
        let email = people::deliverable(&email);
        let email = email.map_err(|why| wrong(format!("line {line}: {why}")))?;
        let name = Some(name).filter(|name| !name.is_empty());
        if let Some((earlier, _)) = addresses.insert(id.clone(), (email.clone(), name))
            && earlier != email
        {
            note(&format!("line {line} replaces the earlier address of the id {id}"));
        }
    }
    Ok(addresses)
}
