//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

#![allow(missing_docs, reason = "the current types are documented")]

use greenroom_domain::compat::{FieldError, Freeze, Refusal};

use crate::kits::file::KitFormat;
use crate::tables::people::{self, ListColumn, ListLine};

#[doc(hidden)]
impl KitFormat {
    /// Now [`Self::from_name`].
    pub fn parse(text: &str) -> Result<KitFormat, Refusal> {
        Self::from_name(text).freeze()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, utoipa::ToSchema)]
pub struct ListedPerson {
    pub line: usize,
    pub text: String,
    pub name: String,
    pub email: String,
    #[schema(required)]
    pub phone: Option<String>,
    #[schema(required)]
    pub source: Option<String>,
    #[serde(skip)]
    pub id: Option<String>,
    #[schema(value_type = Vec<Vec<String>>)]
    pub other: Vec<(String, String)>,
    #[schema(required)]
    pub problem: Option<String>,
}

impl ListedPerson {
    pub fn new(line: usize, text: &str, name: &str, address: &str) -> Self {
        people::ListedPerson::new(line, text, name, address).into()
    }

    pub fn display_name(&self) -> &str {
        if self.name.is_empty() {
            self.email.split('@').next().unwrap_or_default()
        } else {
            &self.name
        }
    }
}

impl From<people::ListedPerson> for ListedPerson {
    fn from(row: people::ListedPerson) -> Self {
        let people::ListedPerson {
            line, text, name, email, phone, source, id, other, problem, ..
        } = row;
        Self { line, text, name, email, phone, source, id, other, problem }
    }
}

impl From<ListedPerson> for people::ListedPerson {
    fn from(row: ListedPerson) -> Self {
        let ListedPerson { line, text, name, email, phone, source, id, other, problem } = row;
        Self { line, text, name, email, phone, source, id, other, problem, ..Self::default() }
    }
}

#[derive(Clone, Debug, Default, serde::Serialize, utoipa::ToSchema)]
pub struct PeopleList {
    pub rows: Vec<ListedPerson>,
    pub columns: Vec<ListColumn>,
    #[schema(required)]
    pub header: Option<ListLine>,
    pub titles: Vec<ListLine>,
    pub sheets: Vec<String>,
    #[schema(required)]
    pub sheet: Option<String>,
    #[schema(required)]
    pub encoding: Option<String>,
    pub warnings: Vec<String>,
    pub questions: Vec<FieldError>,
}

impl From<people::PeopleList> for PeopleList {
    fn from(list: people::PeopleList) -> Self {
        let people::PeopleList {
            rows,
            columns,
            header,
            titles,
            sheets,
            sheet,
            encoding,
            warnings,
            ..
        } = list;
        let rows = rows.into_iter().map(Into::into).collect();
        let questions = list.questions.freeze();
        Self { rows, columns, header, titles, sheets, sheet, encoding, warnings, questions }
    }
}

impl From<PeopleList> for people::PeopleList {
    fn from(list: PeopleList) -> Self {
        let PeopleList { rows, columns, header, titles, sheets, sheet, encoding, warnings, .. } =
            list;
        let rows = rows.into_iter().map(Into::into).collect();
        let questions = list.questions.into_iter().map(Into::into).collect();
        Self {
            rows,
            columns,
            header,
            titles,
            sheets,
            sheet,
            encoding,
            warnings,
            questions,
            ..Self::default()
        }
    }
}

impl PeopleList {
    pub fn reject_duplicates(&mut self) {
        let mut list = people::PeopleList::from(std::mem::take(self));
        list.reject_duplicates();
        *self = list.into();
    }
}
