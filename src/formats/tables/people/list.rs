//! A list of people as it was read, and the options for reading it.

use std::collections::HashMap;

use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::refusal::FieldError;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::class_list::ClassColumns;
use super::headings::ColumnField;
use super::person::ListedPerson;
use super::preview::{ColumnChoice, HiddenRows};
use super::value_filter::{ColumnValue, SkippedValue};

/// Corrections to how a list is read. Whatever is omitted is detected.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ListOptions {
    /// The field of each column, from left to right. Further columns are `other`.
    pub columns: Option<Vec<ColumnField>>,
    /// The line of the header, or 0 if there is none.
    pub header: Option<usize>,
    /// The sheet of a workbook.
    pub sheet: Option<String>,
    /// The encoding of a text file, such as `windows-1250`.
    pub encoding: Option<String>,
    /// The values whose rows are left out.
    pub skip_values: Option<Vec<SkippedValue>>,
}

/// What a list is read for. An email cannot be taken back, so invitations allow fewer guesses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ListPurpose {
    /// To store the people, or to preview that.
    Import,
    /// To show who would be invited. A choice of columns has its most likely answer.
    InvitationPreview,
    /// To invite the people. A row whose address may be another person's is rejected.
    Invitation,
}

/// A list of people, and how it was read.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct PeopleList {
    /// Every row that is not blank, a title or the header.
    pub rows: Vec<ListedPerson>,
    /// Empty if the text is no table.
    pub columns: Vec<ListColumn>,
    /// The header row.
    #[schema(required)]
    pub header: Option<ListLine>,
    /// The rows above the header.
    pub titles: Vec<ListLine>,
    /// The sheets of a workbook.
    pub sheets: Vec<String>,
    /// The sheet that was read.
    #[schema(required)]
    pub sheet: Option<String>,
    /// The encoding of a text file, if it was guessed or given.
    #[schema(required)]
    pub encoding: Option<String>,
    /// Guesses that the user should check.
    pub warnings: Vec<String>,
    /// The same warnings with their keys.
    pub keyed_warnings: Vec<Explanation>,
    /// The options that must be given before the list can be imported.
    pub questions: Vec<FieldError>,
    /// Set if several columns fit the name or the address, even once `columns` is given.
    pub column_choice: Option<ColumnChoice>,
    /// Set if no heading identifies the name or a part of it, and it can be read in several ways.
    /// Its options differ only in the columns of the name.
    pub name_choice: Option<ColumnChoice>,
    /// Set if the sheet hides rows that could be imported.
    pub hidden_rows: Option<HiddenRows>,
    /// Set if a class list is a table.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub class_columns: Option<ClassColumns>,
}

/// A column of a table.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ListColumn {
    /// Its heading, or "Column 3".
    pub heading: String,
    /// What it is read as.
    pub field: ColumnField,
    /// Its first value. Null if the column is empty.
    #[schema(required)]
    pub example: Option<String>,
    /// Its values, if it is unused and has two to six. Else absent.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub values: Vec<ColumnValue>,
}

/// A row that is no person.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ListLine {
    /// Its line.
    pub line: usize,
    /// Its cells as text.
    pub text: String,
}

impl PeopleList {
    pub(crate) fn warn(&mut self, warning: Explanation) {
        self.warnings.push(warning.detail.clone());
        self.keyed_warnings.push(warning);
    }

    /// Rejects each row whose address an earlier row has.
    pub fn reject_duplicates(&mut self) {
        let mut first_lines = HashMap::new();
        let valid = self.rows.iter_mut().filter(|person| person.problem.is_none());
        for person in valid.filter(|person| !person.email.is_empty()) {
            if let Some(&line) = first_lines.get(&person.email) {
                let email = &person.email;
                let detail = format!("{email} is listed twice, first on line {line}");
                let key = ErrorKey::RowDuplicate { email: email.clone(), line };
                person.reject(key.explain(detail));
            } else {
                first_lines.insert(person.email.clone(), person.line);
            }
        }
    }
}
