//! A list with what a page needs to ask about it.

use std::borrow::Cow;

use serde::Serialize;
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};

use super::{ColumnField, PeopleList};

/// The response to a preview. [`PeopleList`] is a released struct, so it cannot gain fields.
#[derive(Debug, Default, Serialize)]
pub struct ListPreview {
    /// The best reading.
    #[serde(flatten)]
    pub list: PeopleList,
    /// What the user may want to decide differently.
    #[serde(flatten)]
    pub choices: ListChoices,
}

/// The alternatives to how a list was read.
#[derive(Debug, Default, Serialize, ToSchema)]
pub struct ListChoices {
    /// Set if several columns fit the name or the address, even once `columns` is given.
    pub column_choice: Option<ColumnChoice>,
    /// Set if the sheet hides rows that could be imported.
    pub hidden_rows: Option<HiddenRows>,
}

/// Columns that fit the same field.
#[derive(Debug, Serialize, ToSchema)]
pub struct ColumnChoice {
    /// `name` or `email`.
    pub field: ColumnField,
    /// The most likely one first.
    pub options: Vec<ColumnOption>,
    /// The entry of `warnings` or `questions` that a choice settles.
    pub detail: String,
}

/// One answer to a choice of columns.
#[derive(Debug, Serialize, ToSchema)]
pub struct ColumnOption {
    /// The column's heading.
    pub heading: String,
    /// Its first values.
    pub examples: Vec<String>,
    /// The `columns` to send for this answer.
    pub columns: Vec<ColumnField>,
}

/// Rows that are hidden or filtered out in a sheet.
#[derive(Debug, Serialize, ToSchema)]
pub struct HiddenRows {
    /// The numbers of those that could be imported.
    pub lines: Vec<usize>,
    /// The entry of `warnings` that `skip_hidden` settles.
    pub detail: String,
}

/// One object under its released name: a derived `allOf` would change generated clients.
impl PartialSchema for ListPreview {
    fn schema() -> RefOr<Schema> {
        let mut schema = PeopleList::schema();
        if let RefOr::T(Schema::Object(list)) = &mut schema
            && let RefOr::T(Schema::Object(choices)) = ListChoices::schema()
        {
            list.properties.extend(choices.properties);
        }
        schema
    }
}

impl ToSchema for ListPreview {
    fn name() -> Cow<'static, str> {
        PeopleList::name()
    }

    fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        PeopleList::schemas(schemas);
        ListChoices::schemas(schemas);
    }
}

impl ListPreview {
    /// Skips the rows on the sorted `lines`, or warns of them if the user has not decided.
    pub(crate) fn mark_hidden(&mut self, lines: &[usize], skip: Option<bool>) {
        let valid = self.list.rows.iter_mut().filter(|row| row.problem.is_none());
        let hidden: Vec<_> = valid.filter(|row| lines.binary_search(&row.line).is_ok()).collect();
        let Some(first) = hidden.first().map(|row| row.line) else { return };
        let lines: Vec<usize> = hidden.iter().map(|row| row.line).collect();
        let detail = match lines.len() - 1 {
            0 => format!("row {first} is hidden in the sheet, and is imported too"),
            n => format!("row {first} and {n} more are hidden in the sheet, and are imported too"),
        };
        if skip == Some(true) {
            for row in hidden {
                row.problem = Some("the row is hidden in the sheet".to_owned());
            }
        } else if skip.is_none() {
            self.list.warnings.push(detail.clone());
        }
        self.choices.hidden_rows = Some(HiddenRows { lines, detail });
    }
}
