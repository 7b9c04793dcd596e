//! Reads a list of questions with numbers, bullets or Markdown headings. The first heading is the
//! title, later ones are competencies, and nested items are probes.
//!
//! It reads lines and not CommonMark, because lists pasted from a word processor are not Markdown.

use greenroom_domain::error_key::ErrorKey;

use super::columns;
use super::prose::{self, chinese_section, ends_question, ends_sentence};
use super::tree::{FileLocation, KitFileError, TreeNode, TreeValue, with_line_feeds};
use crate::tables::Row;

struct Question {
    /// `None` if it is no list item, so that every item below it is a probe.
    indent: Option<usize>,
    place: FileLocation,
    text: String,
    competency: String,
    probes: Vec<String>,
}

/// Whether a text is such a list, given its rows as a table.
pub(super) fn is_list(text: &str, rows: &[Row]) -> bool {
    let is_marked = |line: &str| item(line).or(heading(line)).is_some();
    let lines = || text.split(['\n', '\r']);
    lines().any(is_marked)
        && !lines().any(|line| line.starts_with('"'))
        && columns::find_header(rows).is_none_or(|(at, _)| is_marked(rows[at].cell(0)))
}

pub(super) fn read(text: &str) -> (TreeNode, Vec<KitFileError>) {
    let text = with_line_feeds(text);
    let has_words = |line: &str| line.contains(char::is_alphanumeric);
    let body = || text.lines().filter(|line| has_words(line) && heading(line).is_none());
    // Between list items, a plain sentence is a remark.
    let is_itemised = body().filter_map(item).count() * 2 >= body().count();
    let mut root = Vec::new();
    let mut questions: Vec<Question> = Vec::new();
    let mut warnings = Vec::new();
    let mut competency = String::new();
    let mut previous = 0;
    for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| has_words(line)) {
        let place = FileLocation::line(number);
        let depth =
            line.replace(['\t', '\u{3000}'], "    ").chars().take_while(|c| *c == ' ').count();
        let indent = item(line).map(|_| depth);
        let words = unformatted(line);
        let is_plain = indent.is_none() && heading(line).is_none();
        let is_wrapped = depth > 0 || words.starts_with(char::is_lowercase);
        let is_label = !is_plain || is_itemised || words.ends_with([':', '：']);
        match questions.last_mut().filter(|last| last.competency == competency) {
            Some(last) if is_plain && is_wrapped && previous + 1 == number => {
                last.probes.last_mut().unwrap_or(&mut last.text).push_str(&format!(" {words}"));
            }
            // Numbers that are aligned on the right differ by one space.
            Some(last) if indent > last.indent.map(|own| own + 1) => last.probes.push(words),
            _ if indent.is_none() && is_label && !ends_sentence(&words) => {
                let name = words.trim_end_matches([':', '：']).trim_end().to_owned();
                if previous == 0 && !has_sibling(line, &text) {
                    root.push(("title".to_owned(), text_node(&place, name)));
                } else {
                    competency = name;
                }
            }
            _ if is_plain && is_itemised && !ends_question(&words) => {
                let detail = "is no list item and is not imported";
                warnings
                    .push(KitFileError::warning(place, ErrorKey::ParagraphIgnored.explain(detail)));
            }
            _ => {
                let (competency, probes) = (competency.clone(), Vec::new());
                questions.push(Question { indent, place, text: words, competency, probes });
            }
        }
        previous = number;
    }
    let whole = |value| TreeNode { place: FileLocation::default(), value };
    let questions = TreeValue::List(questions.into_iter().map(Question::into_node).collect());
    root.push(("questions".to_owned(), whole(questions)));
    (whole(TreeValue::Table(root)), warnings)
}

impl Question {
    fn into_node(self) -> TreeNode {
        let Question { place, text, competency, probes, .. } = self;
        let probes = probes.into_iter().map(|probe| text_node(&place, probe)).collect();
        let fields = [
            ("text", text_node(&place, text)),
            ("competency", text_node(&place, competency)),
            ("probes", TreeNode { place: place.clone(), value: TreeValue::List(probes) }),
        ];
        let fields = fields.map(|(name, node)| (name.to_owned(), node));
        TreeNode { place, value: TreeValue::Table(fields.into()) }
    }
}

fn text_node(place: &FileLocation, text: String) -> TreeNode {
    TreeNode { place: place.clone(), value: TreeValue::Text(text) }
}

/// Whether another heading has this line's level, so that it names a section and not the kit.
fn has_sibling(line: &str, text: &str) -> bool {
    let level = |line: &str| line.chars().take_while(|c| *c == '#').count();
    chinese_section(line).is_some()
        || level(line) > 0 && text.lines().filter(|other| level(other) == level(line)).count() > 1
}

fn heading(line: &str) -> Option<&str> {
    chinese_section(line)
        .or_else(|| line.strip_prefix('#')?.trim_start_matches('#').strip_prefix(' '))
}

/// The text after a bullet or a number.
fn item(line: &str) -> Option<&str> {
    prose::item(line).filter(|_| chinese_section(line).is_none())
}

/// A line without its markers and bold type.
fn unformatted(line: &str) -> String {
    // A single pair of asterisks is code, as in `**kwargs`.
    let has_bold = line.matches("**").count() > 1;
    let line = if has_bold { line.replace("**", "") } else { line.to_owned() };
    let text = heading(&line).unwrap_or(&line);
    let text = item(text).unwrap_or(text);
    text.trim_start_matches("[ ]").trim_start_matches("[x]").trim().to_owned()
}
