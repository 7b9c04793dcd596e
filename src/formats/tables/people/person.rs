//! Builds a person from a row whose columns are mapped.

use greenroom_domain::csv::unescape;
use greenroom_domain::error_key::{ErrorKey, Explanation, Reason};
use greenroom_domain::text_validation::{self, in_one_line};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::addresses::{
    AT_SIGNS, deliverable, has_address, is_bare_address, mailboxes, without_address,
};
use super::class_list::ListedStudent;
use super::headings::ColumnField;
use super::values::is_east_asian;
use super::vocabulary::BIRTH_NAMES;
use crate::tables::words::key;
use crate::tables::{Row, delimited};

/// What spreadsheets show in place of a value that they could not compute.
const ERRORS: [&str; 6] = ["#N/A", "#REF!", "#VALUE!", "#NAME?", "#DIV/0!", "#NULL!"];

/// A row of a list of people.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ListedPerson {
    /// The line of a text, or the row of a spreadsheet. One line may list several people.
    pub line: usize,
    /// The row as text, to correct and send again.
    pub text: String,
    /// Empty if the row has no name.
    pub name: String,
    /// Normalised, unless the row has a problem. In a class list it can be empty.
    pub email: String,
    /// The phone number as written.
    #[schema(required)]
    pub phone: Option<String>,
    /// Where the application came from.
    #[schema(required)]
    pub source: Option<String>,
    /// The id in another system. It is also in `other`.
    #[serde(skip)]
    pub id: Option<String>,
    /// The heading and value of every other filled cell.
    #[schema(value_type = Vec<Vec<String>>)]
    pub other: Vec<(String, String)>,
    /// Set in a class list that is a table.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub student: Option<ListedStudent>,
    /// Why the row cannot be imported.
    #[schema(required)]
    pub problem: Option<String>,
    /// The key of `problem`.
    #[schema(required)]
    pub reason: Option<Reason>,
}

impl ListedPerson {
    /// Validates a name and an address.
    pub fn new(line: usize, text: &str, name: &str, address: &str) -> ListedPerson {
        let name = Some(in_one_line(&without_address(name, address)));
        let name = name.filter(|name| !is_bare_address(name));
        let mut person = ListedPerson {
            line,
            text: text.trim().to_owned(),
            name: name.unwrap_or_default(),
            email: address.trim().to_owned(),
            ..ListedPerson::default()
        };
        match deliverable(address) {
            Ok(email) => {
                email.as_str().clone_into(&mut person.email);
                if let Some(problem) = name_problem(&person.name) {
                    person.reject(problem);
                }
            }
            Err(_) if person.email.is_empty() => {
                let detail = "the row has no email address";
                person.reject(ErrorKey::RowWithoutAddress.explain(detail));
            }
            Err(detail) => {
                let key = ErrorKey::RowAddressInvalid { text: person.email.clone() };
                person.reject(key.explain(detail));
            }
        }
        person
    }

    /// The same for `Name <address>`. A different address in place of the name stays the name, so
    /// that the preview shows it.
    pub(super) fn from_mailbox(line: usize, text: &str, name: &str, address: &str) -> ListedPerson {
        let mut person = ListedPerson::new(line, text, name, address);
        let name = in_one_line(name);
        let is_repeated = deliverable(&name).is_ok_and(|email| email.as_str() == person.email);
        if is_bare_address(&name) && !is_repeated && name_problem(&name).is_none() {
            person.name = name;
        }
        person
    }

    /// The name, or else the part of the address before the @.
    pub fn display_name(&self) -> &str {
        if self.name.is_empty() {
            self.email.split('@').next().unwrap_or_default()
        } else {
            &self.name
        }
    }

    pub(super) fn rejected(mut self, problem: Explanation) -> ListedPerson {
        self.reject(problem);
        self
    }

    /// Marks the row as one that cannot be imported.
    pub fn reject(&mut self, Explanation { detail, reason }: Explanation) {
        (self.problem, self.reason) = (Some(detail), Some(reason));
    }
}

pub(super) fn name_problem(name: &str) -> Option<Explanation> {
    let Explanation { detail, reason } = if name.contains('\u{fffd}') {
        let key = ErrorKey::RowNameUnreadable { name: name.into() };
        key.explain("has characters that cannot be read; save the file as “CSV UTF-8”")
    } else if name.split(' ').any(|word| ERRORS.contains(&word)) {
        let key = ErrorKey::RowNameFormula { name: name.into() };
        key.explain("is a spreadsheet error; correct the formula")
    } else if name.starts_with('"') && name.matches('"').count() == 1 {
        let key = ErrorKey::RowNameMisquoted { name: name.into() };
        key.explain("has an opening quote (\") without a closing one")
    } else {
        let detail = text_validation::optional_name("name", Some(name)).err()?.detail;
        ErrorKey::RowNameInvalid { name: name.into() }.explain(detail)
    };
    let detail = format!("the name “{name}” {}", detail.replace("too long:", "is too long:"));
    Some(Explanation { detail, reason })
}

/// Reads a row. `labels` has a heading for each field.
pub(super) fn from_row(row: &Row, fields: &[ColumnField], labels: &[String]) -> ListedPerson {
    let mut names = NameParts::default();
    let (mut phone, mut source, mut id, mut other) =
        (None, None, None, Vec::<(String, String)>::new());
    let emails = || (0..fields.len()).filter(|column| fields[*column] == ColumnField::Email);
    let email = emails().find(|column| has_address(row.cell(*column)));
    let email = email.or_else(|| emails().find(|column| !row.cell(*column).is_empty()));
    for (column, (field, label)) in fields.iter().zip(labels).enumerate().take(row.cells.len()) {
        let value = cell_value(row.cell(column));
        match field {
            _ if value.is_empty() || Some(column) == email => {}
            ColumnField::Ignore => {}
            ColumnField::Name => names.full.push(value),
            ColumnField::FirstName => names.first.push(value),
            ColumnField::MiddleName => names.middle.push(value),
            ColumnField::LastName => names.last.push(value),
            ColumnField::Phone if phone.is_none() => phone = Some(in_one_line(&value)),
            ColumnField::Source if source.is_none() => source = Some(in_one_line(&value)),
            _ => {
                id = id.or_else(|| (*field == ColumnField::Id).then(|| value.clone()));
                other.push((label.clone(), value));
            }
        }
    }
    if names.last.is_empty() && names.full.is_empty() {
        let birth_name = other.iter().find(|(label, _)| BIRTH_NAMES.has(&key(label)));
        names.last.extend(birth_name.map(|(_, value)| value.clone()));
    }
    let mut name = names.joined();
    let mut address = email.map(|column| cell_value(row.cell(column))).unwrap_or_default();
    if let Some(column) = email
        && let Some((display_name, first)) = first_mailbox(&address, !name.is_empty())
    {
        if address.matches(AT_SIGNS).count() > 1 {
            other.push((labels[column].clone(), address));
        }
        (name, address) = (if name.is_empty() { display_name } else { name }, first);
    }
    let person = ListedPerson::new(row.line, &delimited::row_text(row), &name, &address);
    ListedPerson { phone, source, id, other, ..person }
}

/// The name and first address in a cell that has more than an address. If the row has a name, loose
/// words are more likely a part of the address, as in `ada byron@example.org`.
fn first_mailbox(cell: &str, has_name: bool) -> Option<(String, String)> {
    let first = mailboxes(cell).into_iter().find(|mailbox| !mailbox.address.is_empty())?;
    let is_split = has_name && !first.name.is_empty() && !cell.contains(['<', '(', '[']);
    (!is_split).then_some((first.name, first.address))
}

/// A cell without the guards that keep a spreadsheet from evaluating it: `'+44` and `="007"`.
pub(super) fn cell_value(cell: &str) -> String {
    let text = cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    text.map_or_else(|| unescape(cell), str::to_owned)
}

#[derive(Default)]
struct NameParts {
    full: Vec<String>,
    first: Vec<String>,
    middle: Vec<String>,
    last: Vec<String>,
}

impl NameParts {
    fn joined(self) -> String {
        let [full, first, middle, last] =
            [self.full, self.first, self.middle, self.last].map(|words| words.join(" "));
        let includes = |part: &str| {
            let words = |text: &str| format!(" {} ", text.to_lowercase().replace(',', " "));
            full.len() > part.len() && words(&full).contains(&words(part))
        };
        // Beside a first name, "Name" is the last name, as in German and French, and the reverse.
        let (first, last) = match (first.is_empty(), last.is_empty()) {
            (true, true) => return full,
            (false, true) if includes(&first) => return full,
            (true, false) if includes(&last) => return full,
            (false, true) => (first, full),
            (true, false) => (full, last),
            (false, false) => (first, last),
        };
        if is_east_asian(&first) && is_east_asian(&last) {
            format!("{last}{middle}{first}")
        } else {
            format!("{first} {middle} {last}").trim().to_owned()
        }
    }
}
