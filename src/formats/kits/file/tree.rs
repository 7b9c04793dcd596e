//! A format-independent tree of strings, lists and tables, each with its location in the file.

use std::fmt;

use greenroom_domain::error_key::Explanation;
use greenroom_domain::refusal::FieldError;

/// A location as the user sees it. The default is the whole file.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FileLocation {
    /// The line or row; 0 for the whole file.
    number: usize,
    /// Whether the file has rows and columns.
    sheet: bool,
    /// The field or column.
    part: String,
    /// The heading or name in `part`, without English words.
    name: String,
}

/// A value with its location.
#[derive(Clone, Debug, Default)]
pub(super) struct TreeNode {
    pub(super) place: FileLocation,
    pub(super) value: TreeValue,
}

#[derive(Clone, Debug, Default)]
pub(super) enum TreeValue {
    /// An empty cell, or a key without a value.
    #[default]
    Nothing,
    /// Any scalar as it was written, including numbers and booleans.
    Text(String),
    List(Vec<TreeNode>),
    /// Keys with values. Each value has its key's location.
    Table(Vec<(String, TreeNode)>),
}

/// An error with its location.
#[derive(Clone, Debug)]
pub(super) struct KitFileError {
    pub(super) place: FileLocation,
    pub(super) why: Box<Explanation>,
    /// Whether it only says that something in the file was not used.
    pub(super) is_warning: bool,
}

impl FileLocation {
    pub(super) fn line(number: usize) -> FileLocation {
        FileLocation { number, ..FileLocation::default() }
    }

    /// Row 0 is the whole sheet.
    pub(super) fn row(number: usize) -> FileLocation {
        FileLocation { number, sheet: true, ..FileLocation::default() }
    }

    /// The cell of this row under a heading.
    pub(super) fn column(&self, heading: &str) -> FileLocation {
        FileLocation {
            part: format!("column “{heading}”"),
            name: heading.to_owned(),
            ..self.clone()
        }
    }

    /// The location where a field is or should be.
    pub(super) fn part(&self, name: &str) -> FileLocation {
        let part = match (self.sheet, self.number) {
            _ if !self.part.is_empty() => return self.clone(),
            // Kit properties have their own rows.
            (true, 0) => format!("a row of the kind “{name}”"),
            (true, _) => return self.column(&name.replace('_', " ")),
            (false, _) => name.to_owned(),
        };
        FileLocation { part, name: name.to_owned(), ..self.clone() }
    }
}

impl fmt::Display for FileLocation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let unit = if self.sheet { "row" } else { "line" };
        match (self.number, self.part.as_str()) {
            (0, "") => f.write_str("the file"),
            (0, part) => f.write_str(part),
            (number, "") => write!(f, "{unit} {number}"),
            (number, part) => write!(f, "{unit} {number}, {part}"),
        }
    }
}

impl KitFileError {
    pub(super) fn new(place: FileLocation, why: Explanation) -> KitFileError {
        KitFileError { place, why: Box::new(why), is_warning: false }
    }

    pub(super) fn warning(place: FileLocation, why: Explanation) -> KitFileError {
        KitFileError { is_warning: true, ..KitFileError::new(place, why) }
    }

    pub(super) fn into_field(self) -> FieldError {
        let mut error = self.why.about(&self.place.to_string());
        let FileLocation { number, sheet, name, .. } = self.place;
        if number > 0 {
            error.args.insert(if sheet { "row" } else { "line" }.to_owned(), number.into());
        }
        if !name.is_empty() {
            error.args.insert("part".to_owned(), name.into());
        }
        error
    }
}

/// Normalises a name, so that `Looks_for`, `looks-for` and `looks  for` are equal.
pub(super) fn plain(name: &str) -> String {
    let words = name.split(|c: char| c.is_whitespace() || c == '_' || c == '-');
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    words.join(" ").to_lowercase()
}

/// Converts every line break to a line feed. A file that was converted twice has `\r\r\n`.
pub(super) fn with_line_feeds(text: &str) -> String {
    text.replace("\r\r\n", "\n").replace("\r\n", "\n").replace('\r', "\n")
}
