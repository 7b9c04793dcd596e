//! Reads the `--people` table, which supplies the addresses and names that the stores lack.

use std::collections::HashMap;
use std::path::Path;

use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_formats::documents;
use greenroom_formats::tables::Sheet;
use greenroom_formats::tables::people::{self, ListedPerson, PeopleList};
use greenroom_runtime::Fault;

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
    // The stores may know the number 42 in the format 0000 as "42" or as "0042".
    let mut displayed_ids = HashMap::new();
    let list = if documents::is_spreadsheet(&bytes) {
        let displayed = documents::extract_displayed_sheets(&bytes).await;
        let rows = from_workbook(displayed).map_err(wrong)?.rows;
        displayed_ids.extend(rows.into_iter().filter_map(|row| Some((row.line, row.id?))));
        from_workbook(documents::extract_sheets(&bytes).await)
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
        if let Some(alias) = displayed_ids.remove(&line) {
            addresses.entry(alias).or_insert_with(|| (email.clone(), name.clone()));
        }
        if let Some((earlier, _)) = addresses.insert(id.clone(), (email.clone(), name))
            && earlier != email
        {
            note(&format!("line {line} replaces the earlier address of the id {id}"));
        }
    }
    Ok(addresses)
}

fn from_workbook(parsed: Result<Result<Vec<Sheet>, Refusal>, Fault>) -> Result<PeopleList, String> {
    let sheets = parsed.map_err(|fault| fault.to_string())?.map_err(|refusal| refusal.detail)?;
    people::with_ids(|options| people::from_sheets(&sheets, options))
}
