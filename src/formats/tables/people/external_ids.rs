//! Reads a list that gives each person's id in another system.

use super::{ColumnField, ListOptions, PeopleList};

/// Reads a list with `read`. Without a header, its columns are the id, the address and the name.
///
/// # Errors
///
/// A message for the user, if the list cannot be read or its columns are unclear.
pub fn with_ids(
    read: impl Fn(&ListOptions) -> Result<PeopleList, String>,
) -> Result<PeopleList, String> {
    let list = read(&ListOptions::default())?;
    if let Some(question) = list.questions.first() {
        let (doubt, _) = question.detail.rsplit_once("; ").unwrap_or_default();
        return Err(format!("{doubt}; save only the ids, addresses and names as “CSV UTF-8”"));
    }
    let has = |field| list.columns.iter().any(|column| column.field == field);
    let has_unknown_header =
        list.header.is_none() && list.rows.first().is_some_and(|first| !first.text.contains('@'));
    if has_unknown_header || list.header.is_some() && !has(ColumnField::Id) {
        let detail = "its heading row lacks `id` or `email`: use a heading such as id,email,name";
        return Err(detail.to_owned());
    }
    if list.header.is_some() {
        return Ok(list);
    }
    let mut columns = vec![ColumnField::Id, ColumnField::Email, ColumnField::Name];
    if list.columns.get(3).is_some_and(|column| column.field == ColumnField::LastName) {
        columns.push(ColumnField::LastName);
    }
    read(&ListOptions { columns: Some(columns), ..ListOptions::default() })
}
