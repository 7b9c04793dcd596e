//! Builds the kit tree from YAML parser events, so that `1.10` or `no` stay as written.
//!
//! **Invariant:** the tree's depth and size are bounded, however aliases expand.

use std::collections::BTreeMap;

use greenroom_domain::error_key::ErrorKey;
use serde_saphyr::granit_parser::{ErrorKind, Event, Parser, ScalarStyle, ScanError, Span};

use super::FILE_BYTES_MAX;
use super::tree::{FileLocation, KitFileError, TreeNode, TreeValue};

/// The depth limit. A kit has five levels: table, list, table, list, string.
const DEPTH_MAX: usize = 8;

/// The size limit after expanding aliases. Real kits repeat only a few texts.
const SIZE_MAX: usize = 4 * FILE_BYTES_MAX;

pub(super) fn read(text: &str) -> Result<(TreeNode, Vec<KitFileError>), KitFileError> {
    let events = Parser::new_from_str(text);
    let mut reading =
        YamlReader { text, events, named: BTreeMap::new(), size: 0, wrong: Vec::new() };
    let root = reading.node(0)?.unwrap_or_default();
    // Expect the end of the document, then the end of the file.
    if reading.node(0)?.is_some() || reading.node(0)?.is_some() {
        let why = ErrorKey::YamlSecondDocument.explain(
            "has another document after a line `---`; put each kit into a file of its own",
        );
        return Err(KitFileError::new(FileLocation::default(), why));
    }
    Ok((TreeNode { place: FileLocation::default(), ..root }, reading.wrong))
}

/// Quotes multi-line texts, because block scalars are less exact about trailing whitespace.
pub(super) fn write(kit: &impl serde::Serialize) -> String {
    let options = serde_saphyr::ser_options! { prefer_block_scalars: false };
    let text = serde_saphyr::to_string_with_options(kit, options);
    text.expect("invariant: a kit is a table of texts and numbers")
}

struct YamlReader<'a, I> {
    text: &'a str,
    events: I,
    /// The anchored nodes, by the parser's anchor id.
    named: BTreeMap<usize, TreeNode>,
    size: usize,
    wrong: Vec<KitFileError>,
}

impl<'a, I: Iterator<Item = Result<(Event<'a>, Span), ScanError>>> YamlReader<'a, I> {
    /// The next node; `None` at the end of the enclosing collection.
    fn node(&mut self, depth: usize) -> Result<Option<TreeNode>, KitFileError> {
        while let Some(next) = self.events.next() {
            let (event, span) = next.map_err(|error| syntax(self.text, &error))?;
            let place = FileLocation::line(span.start.line());
            if depth > DEPTH_MAX {
                return Err(too_deep(place));
            }
            let (name, value) = match event {
                Event::Scalar { value, style, anchor_id, .. } => {
                    if style.is_plain() {
                        self.check_comment(&value, span);
                    }
                    (anchor_id, scalar(&value, style))
                }
                Event::SequenceStart { anchor_id, .. } => (anchor_id, self.list(depth)?),
                Event::MappingStart { anchor_id, .. } => (anchor_id, self.table(depth)?),
                Event::Alias { anchor_id, .. } => (0, self.repeated(anchor_id, depth, &place)?),
                Event::SequenceEnd { .. }
                | Event::MappingEnd { .. }
                | Event::DocumentEnd { .. }
                | Event::StreamEnd { .. } => return Ok(None),
                _ => continue,
            };
            let node = TreeNode { place, value };
            self.size += own_size(&node.value);
            if self.size > SIZE_MAX {
                let why = ErrorKey::YamlAlias
                    .explain("expands too much through `*` aliases; write the values out instead");
                return Err(KitFileError::new(node.place, why));
            }
            if name > 0 {
                self.named.insert(name, node.clone());
            }
            return Ok(Some(node));
        }
        Ok(None)
    }

    /// Reports a comment that looks like the rest of the text, as in `What is your #1 rule?`.
    fn check_comment(&mut self, value: &str, span: Span) {
        let rest = span.end.byte_offset().and_then(|end| self.text.get(end..)).unwrap_or_default();
        let Some(comment) = rest.trim_start_matches([' ', '\t']).strip_prefix('#') else { return };
        let comment = comment.lines().next().unwrap_or_default().trim_end();
        let is_complete = value.ends_with(['.', '?', '!']) || value.parse::<u32>().is_ok();
        let is_prose = value.contains(' ');
        let continues = comment.starts_with(char::is_numeric)
            || is_prose && (comment.starts_with(char::is_alphabetic) || comment.ends_with('?'));
        if continues && !is_complete {
            let key = ErrorKey::YamlComment { text: format!("#{comment}") };
            let why = key.explain(format!(
                "loses “#{comment}”, because # starts a comment; put quotes around the text"
            ));
            self.wrong.push(KitFileError::new(FileLocation::line(span.end.line()), why));
        }
    }

    fn list(&mut self, depth: usize) -> Result<TreeValue, KitFileError> {
        let mut items = Vec::new();
        while let Some(item) = self.node(depth + 1)? {
            items.push(item);
        }
        Ok(TreeValue::List(items))
    }

    fn table(&mut self, depth: usize) -> Result<TreeValue, KitFileError> {
        let mut entries = Vec::new();
        while let Some(TreeNode { place, value: key }) = self.node(depth + 1)? {
            let value = self.node(depth + 1)?.unwrap_or_default().value;
            let key = match key {
                TreeValue::Text(key) => key,
                TreeValue::Nothing => String::new(),
                TreeValue::List(_) | TreeValue::Table(_) => {
                    let detail = "has a list where a name is expected";
                    return Err(KitFileError::new(place, ErrorKey::NotASingleText.explain(detail)));
                }
            };
            entries.push((key, TreeNode { place, value }));
        }
        Ok(TreeValue::Table(entries))
    }

    fn repeated(
        &mut self,
        name: usize,
        depth: usize,
        place: &FileLocation,
    ) -> Result<TreeValue, KitFileError> {
        let Some(node) = self.named.get(&name) else {
            let detail = "has an alias that refers to itself";
            return Err(KitFileError::new(place.clone(), ErrorKey::YamlAlias.explain(detail)));
        };
        let (size, height) = measure(&node.value);
        if depth + height > DEPTH_MAX {
            return Err(too_deep(place.clone()));
        }
        // The caller counts the node's own size.
        self.size += size - own_size(&node.value);
        Ok(if self.size > SIZE_MAX { TreeValue::Nothing } else { node.value.clone() })
    }
}

fn too_deep(place: FileLocation) -> KitFileError {
    KitFileError::new(place, ErrorKey::NestedTooDeeply.explain("is nested too deeply for a kit"))
}

fn own_size(value: &TreeValue) -> usize {
    1 + if let TreeValue::Text(text) = value { text.len() } else { 0 }
}

/// The total size and depth of a value.
fn measure(value: &TreeValue) -> (usize, usize) {
    let inner: Vec<(usize, usize)> = match value {
        TreeValue::Nothing | TreeValue::Text(_) => Vec::new(),
        TreeValue::List(items) => items.iter().map(|item| measure(&item.value)).collect(),
        TreeValue::Table(entries) => entries.iter().map(|(_, node)| measure(&node.value)).collect(),
    };
    let size = own_size(value) + inner.iter().map(|(size, _)| size).sum::<usize>();
    (size, inner.iter().map(|(_, height)| height + 1).max().unwrap_or(0))
}

fn scalar(text: &str, style: ScalarStyle) -> TreeValue {
    match text {
        "" | "~" | "null" | "Null" | "NULL" if style.is_plain() => TreeValue::Nothing,
        // A block scalar's final newline is not part of the text.
        _ if style.is_literal() || style.is_folded() => {
            TreeValue::Text(text.trim_end_matches('\n').to_owned())
        }
        _ => TreeValue::Text(text.to_owned()),
    }
}

fn syntax(text: &str, error: &ScanError) -> KitFileError {
    let invalid = |format: &str| {
        let key = ErrorKey::Syntax { format: format.into() };
        key.explain(format!("is not valid {format}: {}", error.info()))
    };
    let is_json = text.trim_start_matches('\u{FEFF}').trim_start().starts_with(['{', '[']);

    let why = match error.kind() {
        _ if is_json => invalid("JSON"),
        ErrorKind::MappingValueNotAllowed => {
            let key = ErrorKey::YamlNeedsQuotes { character: ":".into() };
            key.explain("has a colon inside a text; put quotes around the whole text")
        }
        ErrorKind::UnknownAnchor => {
            let detail = "has a text that begins with `*`; put quotes around the whole text";
            let key = ErrorKey::YamlNeedsQuotes { character: "*".into() };
            key.explain(detail)
        }
        ErrorKind::TabInBlockIndentation | ErrorKind::TabInIndentation => {
            ErrorKey::YamlTab.explain("begins with a tab; use spaces there")
        }
        _ => invalid("YAML"),
    };
    KitFileError::new(FileLocation::line(error.marker().line()), why)
}
