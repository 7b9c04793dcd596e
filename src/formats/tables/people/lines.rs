//! Reads typed or pasted lines that do not form a table. Each line has its own layout, and may list
//! several people.

use greenroom_domain::error_key::{ErrorKey, Explanation};

use super::addresses::{Mailbox, has_address, has_brackets, is_bare_address, mailboxes};
use super::columns;
use super::headings::{is_third_party, mentions_email};
use super::list::ListPurpose;
use super::person::{self, ListedPerson};
use super::values::{is_full_name, is_phone};
use crate::tables::delimited::{self, SEPARATORS};
use crate::tables::{COLUMNS_MAX, Row};

/// The people of one line, and a warning if its layout was guessed.
pub(super) fn read(
    line: usize,
    text: &str,
    purpose: ListPurpose,
) -> (Vec<ListedPerson>, Option<Explanation>) {
    let entry = without_bullet(text.trim());
    if has_brackets(entry) {
        return (listed(line, mailboxes(entry), text, purpose), None);
    }
    let row = Row { number: line, line, cells: cells(entry) };
    let addresses = row.filled().filter(|cell| has_address(cell)).count();
    if addresses == 0 {
        let attempt = row.filled().last().filter(|_| row.filled().count() > 1);
        return (vec![ListedPerson::new(line, text, "", attempt.unwrap_or_default())], None);
    }
    let rows = std::slice::from_ref(&row);
    if !columns::is_regular(rows) || row.width() > COLUMNS_MAX {
        return (listed(line, row.filled().flat_map(mailboxes).collect(), text, purpose), None);
    }
    let mapping = columns::map(None, rows);
    let labels: Vec<String> = (0..row.width()).map(|n| columns::label(None, n)).collect();
    let person = person::from_row(&row, &mapping.fields, &labels);
    let warning = mapping.warnings.first().map(|_| {
        let detail = format!(
            "line {line} has more than a name and an address; check the name “{}”",
            person.name
        );
        let key = ErrorKey::NameGuessed { line, name: person.name.clone() };
        key.explain(detail)
    });
    (vec![ListedPerson { text: text.trim().to_owned(), ..person }], warning)
}

/// Joins the lines of a wrapped mail header, which continue with a space.
pub(super) fn unfolded(
    lines: impl Iterator<Item = (usize, String)>,
) -> impl Iterator<Item = (usize, String)> {
    let mut lines = lines.peekable();
    std::iter::from_fn(move || {
        let (line, mut text) = lines.next()?;
        let is_open = |text: &str| !text.trim_end().ends_with(['>', ',', ';']);
        let is_header = has_brackets(&text);
        while let Some((_, next)) = lines.next_if(|(_, next)| {
            is_header && is_open(&text) && next.starts_with(' ') && has_brackets(next)
        }) {
            text += &next;
        }
        Some((line, text))
    })
}

/// Removes a list marker such as `-` or `12.`.
pub(super) fn without_bullet(text: &str) -> &str {
    let is_marker = |word: &str| {
        let number = word.strip_suffix(['.', ')']).is_some_and(|n| n.parse::<u16>().is_ok());
        number || ["-", "–", "*", "•", "·"].contains(&word)
    };
    let marked = text.split_once(char::is_whitespace).filter(|(word, _)| is_marker(word));
    marked.map_or(text, |(_, rest)| rest.trim_start())
}

/// Splits a line at the first separator that isolates its addresses.
fn cells(text: &str) -> Vec<String> {
    let split = |separator: char| {
        let row = delimited::parse(text, Some(separator)).ok()?.rows.pop()?;
        (row.cells.len() > 1).then_some(row.cells)
    };
    let splits: Vec<Vec<String>> = SEPARATORS.into_iter().filter_map(split).collect();
    let isolates =
        |cells: &&Vec<String>| cells.iter().all(|cell| !has_address(cell) || is_bare_address(cell));
    splits.iter().find(isolates).or(splits.first()).cloned().unwrap_or_else(|| vec![text.into()])
}

/// Whether the words before an address give it to another person, as in `(parent: r@example.org)`.
fn labels_other(words: &str) -> bool {
    is_third_party(words) && (!is_full_name(words) || mentions_email(words))
}

/// Turns mailboxes into people. A lone name belongs to an unnamed address after it, and a phone
/// number to the person before it.
fn listed(
    line: usize,
    mailboxes: Vec<Mailbox>,
    whole: &str,
    purpose: ListPurpose,
) -> Vec<ListedPerson> {
    let mut people: Vec<ListedPerson> = Vec::new();
    let mut has_lone_name = false;
    let checks_labels = purpose != ListPurpose::Import && whole.contains(':');
    for Mailbox { mut name, address } in mailboxes {
        if let Some(last) = people.last_mut().filter(|_| address.is_empty() && is_phone(&name)) {
            last.phone.get_or_insert(name);
            continue;
        }
        let is_unnamed = name.is_empty() && !address.is_empty();
        if let Some(lone) = people.pop_if(|last| is_unnamed && last.email.is_empty()) {
            (name, has_lone_name) = (lone.name, true);
        }
        let text = match (name.as_str(), address.as_str()) {
            ("", only) | (only, "") => only.to_owned(),
            _ => format!("\"{}\" <{address}>", name.replace('"', "\\\"")),
        };
        let person = ListedPerson::from_mailbox(line, &text, &name, &address);
        if checks_labels && !people.is_empty() && !address.is_empty() && labels_other(&name) {
            let detail = format!("the address matches “{name}”; enter the person’s own");
            people.push(person.rejected(ErrorKey::RowThirdParty { column: name }.explain(detail)));
            continue;
        }
        if !has_lone_name || !name.is_empty() {
            people.push(person);
            continue;
        }

        let detail = "the row has a second address; put each person on a new line";
        let problem = ErrorKey::RowSecondAddress.explain(detail);
        // Nothing says that the first address is their own.
        if let Some(first) = people.last_mut().filter(|_| purpose != ListPurpose::Import) {
            first.text += ", ";
            first.text += &address;
            first.reject(problem);
        } else {
            people.push(person.rejected(problem));
        }
    }
    match people.as_mut_slice() {
        [] => people.push(ListedPerson::new(line, whole, "", whole)),
        [only] => whole.trim().clone_into(&mut only.text),
        _ => {}
    }
    people
}
