//! Parses TOML into the kit tree.

use greenroom_domain::error_key::ErrorKey;
use toml::de::{DeTable, DeValue};

use super::tree::{FileLocation, KitFileError, TreeNode, TreeValue};

pub(super) fn read(text: &str) -> Result<TreeNode, Vec<KitFileError>> {
    if let Some(line) = greenroom_domain::toml_depth::too_deep(text) {
        let why = ErrorKey::NestedTooDeeply.explain("is nested too deeply for a kit");
        return Err(vec![KitFileError::new(FileLocation::line(line), why)]);
    }
    let (root, errors) = DeTable::parse_recoverable(text);
    let lines = LineIndex { ends: text.match_indices('\n').map(|(at, _)| at).collect() };
    if errors.is_empty() {
        return Ok(TreeNode { place: FileLocation::default(), value: lines.table(root.get_ref()) });
    }
    let wrong = errors.iter().map(|error| {
        let start = error.span().map_or(0, |span| span.start);
        let detail = format!("is not valid TOML: {}", error.message());
        let key = ErrorKey::Syntax { format: "TOML".into() };
        KitFileError::new(lines.place(start), key.explain(detail))
    });
    Err(wrong.collect())
}

struct LineIndex {
    /// The byte offset of each line's end.
    ends: Vec<usize>,
}

impl LineIndex {
    fn place(&self, start: usize) -> FileLocation {
        FileLocation::line(1 + self.ends.partition_point(|end| *end < start))
    }

    fn table(&self, table: &DeTable<'_>) -> TreeValue {
        let entries = table.iter().map(|(key, value)| {
            let node = TreeNode { place: self.place(key.span().start), value: self.value(value) };
            (key.get_ref().to_string(), node)
        });
        TreeValue::Table(entries.collect())
    }

    fn value(&self, value: &toml::Spanned<DeValue<'_>>) -> TreeValue {
        match value.get_ref() {
            DeValue::String(text) => TreeValue::Text(text.to_string()),
            DeValue::Integer(number) => TreeValue::Text(number.to_string()),
            DeValue::Float(number) => TreeValue::Text(number.to_string()),
            DeValue::Boolean(on) => TreeValue::Text(on.to_string()),
            DeValue::Datetime(date) => TreeValue::Text(date.to_string()),
            DeValue::Table(table) => self.table(table),
            DeValue::Array(items) => {
                let items = items.iter().map(|item| TreeNode {
                    place: self.place(item.span().start),
                    value: self.value(item),
                });
                TreeValue::List(items.collect())
            }
        }
    }
}
