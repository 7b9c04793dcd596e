//! Reads a kit file that is a list: its headings are competencies, and nested items are probes.

use greenroom_domain::error_key::ErrorKey;

use super::line::{Line, LineKind};
use super::{ListText, ListedQuestion, QuestionList, outline};
use crate::kits::file::columns;
use crate::kits::file::tree::{FileLocation, KitFileError, TreeNode, TreeValue};
use crate::tables::Row;

/// Fifty questions with two pages of notes each. A longer file is left to the table reader.
const ROWS_MAX: usize = 5_000;

/// The kit and its warnings. `None` if the text, which has these rows, is better read as one table.
pub(in crate::kits::file) fn read(
    text: &str,
    rows: &[Row],
) -> Option<(TreeNode, Vec<KitFileError>)> {
    if rows.len() > ROWS_MAX {
        return None;
    }

    let lines = super::lines(text);
    let (title, list) = outline::read(&lines);
    let found = list.questions.len();
    let has_items = lines.iter().any(|line| line.marker.is_some() || line.is_emphasised());

    let is_list = if rows.iter().all(|row| row.width() == 1) {
        has_items || found + usize::from(title.is_some()) != rows.len()
    } else {
        has_items && !is_table(text, rows, &lines, found) || is_form(text, rows, &lines)
    };
    (is_list && found > 0).then(|| tree(title, list))
}

fn is_table(text: &str, rows: &[Row], lines: &[Line], questions: usize) -> bool {
    let count = |kind| lines.iter().filter(|line| line.kind == kind).count();
    let Some((at, _)) = columns::find_header(rows).filter(|(at, _)| rows[*at].width() > 1) else {
        return text.split(['\n', '\r']).any(|line| line.starts_with('"'));
    };

    // Word puts tabs after list markers, and between the fields of a form.
    let has_tabs = text.contains(&rows[at].cells.join("\t"));
    let is_tabbed_list = has_tabs && 2 * count(LineKind::Cell) < questions;
    let is_item = lines.iter().any(|line| line.number == rows[at].line && line.marker.is_some());
    let has_sections = count(LineKind::TableHeader) > 1 && lines.iter().any(|line| line.level > 0);
    !(is_tabbed_list || is_item || has_sections)
}

/// Whether a document has another table above its questions, or probes inside their cells.
fn is_form(text: &str, rows: &[Row], lines: &[Line]) -> bool {
    // With more known headings, it has columns that a list would lose.
    let Some((at, ..=2)) = columns::find_header(rows) else { return false };
    let header = lines.iter().find(|line| line.kind == LineKind::TableHeader);
    let has_probe = |pair: &[Line]| {
        pair[0].kind == LineKind::Cell
            && pair[1].kind == LineKind::Text
            && pair[0].number == pair[1].number
    };

    text.contains('\t')
        && header
            .is_some_and(|header| header.number > rows[at].line || lines.windows(2).any(has_probe))
}

fn tree(mut title: Option<ListText>, list: QuestionList) -> (TreeNode, Vec<KitFileError>) {
    let QuestionList { mut questions, left_out } = list;

    // A kit needs a title more than a name for its only competency.
    let only = questions[0].heading.clone();
    if title.is_none() && !only.is_empty() && questions.iter().all(|one| one.heading == only) {
        questions.iter_mut().for_each(|question| question.heading.clear());
        title = Some(ListText { line: 1, text: only });
    }

    let whole = |value| TreeNode { place: FileLocation::default(), value };
    let questions = TreeValue::List(questions.into_iter().map(question_node).collect());
    let mut root = vec![("questions".to_owned(), whole(questions))];
    root.extend(title.map(|title| ("title".to_owned(), text_node(title.line, title.text))));

    let warning = |part: ListText| {
        let why =
            ErrorKey::ParagraphIgnored.explain("is not read as a question and is not imported");
        KitFileError::warning(FileLocation::line(part.line), why)
    };
    (whole(TreeValue::Table(root)), left_out.into_iter().map(warning).collect())
}

fn question_node(ListedQuestion { line, text, heading, probes }: ListedQuestion) -> TreeNode {
    let place = FileLocation::line(line);
    let probes = probes.into_iter().map(|probe| text_node(line, probe)).collect();
    let fields = [
        ("text", text_node(line, text)),
        ("competency", text_node(line, heading)),
        ("probes", TreeNode { place: place.clone(), value: TreeValue::List(probes) }),
    ];

    let fields = fields.map(|(name, node)| (name.to_owned(), node));
    TreeNode { place, value: TreeValue::Table(fields.into()) }
}

fn text_node(line: usize, text: String) -> TreeNode {
    TreeNode { place: FileLocation::line(line), value: TreeValue::Text(text) }
}
