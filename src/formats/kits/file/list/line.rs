//! Reads what each line says about itself: its indentation, marker and label.

use super::formatting;
use super::markers::{self, Marker};
use super::wording::{asks, is_label, is_request, names_note, names_probe, starts_lower_case};
use crate::kits::file::prose::{ends_sentence, is_sentence};

/// What a line is, as far as that is known without the outline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum LineKind {
    #[default]
    Text,
    /// A cell in a table's column of questions.
    Cell,
    /// A cell in its column of competencies.
    Heading,
    /// Its header row.
    TableHeader,
    /// A follow-up question. Without text, it is the label above several.
    Probe,
    /// An answer or a note, which may go on in the next lines.
    Note,
    /// Text that has no place in the outline, such as a page number.
    Clutter,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Line {
    pub(super) number: usize,
    pub(super) kind: LineKind,
    pub(super) text: String,
    pub(super) indent: usize,
    pub(super) marker: Option<Marker>,
    /// Whether its marker is the number 1.
    pub(super) starts_count: bool,
    /// The level of a Markdown heading, or 0.
    pub(super) level: usize,
    pub(super) is_bold: bool,
    pub(super) follows_gap: bool,
}

impl Line {
    pub(super) fn new(number: usize, kind: LineKind, text: &str) -> Line {
        Line { number, kind, text: text.to_owned(), ..Line::default() }
    }

    pub(super) fn is_emphasised(&self) -> bool {
        self.level > 0 || self.is_bold
    }

    pub(super) fn is_plain(&self) -> bool {
        self.kind == LineKind::Text && self.marker.is_none() && !self.is_emphasised()
    }

    pub(super) fn is_clutter(&self) -> bool {
        matches!(self.kind, LineKind::Clutter | LineKind::TableHeader)
    }
}

/// Parses raw lines. One may hold several items, and a number may be above its item.
pub(super) fn parse(raw: Vec<Line>) -> Vec<Line> {
    let texts = || raw.iter().map(|line| line.text.trim());
    let bare = || texts().filter(|text| markers::number(text, true).is_some());
    let takes_bare =
        bare().count() > 1 && bare().any(|text| text.starts_with("1 ") || text.starts_with("1.1 "));
    let has_answers = texts().filter(|text| text.starts_with("A. ")).count() > 1
        && !texts().any(|text| text.starts_with("B. "));

    let mut lines: Vec<Line> = Vec::new();
    let mut letter = (' ', None);
    for mut source in raw {
        if source.is_clutter() {
            lines.push(source);
            continue;
        }

        let text = std::mem::take(&mut source.text);
        let width = |c: char| if matches!(c, '\t' | '\u{3000}') { 4 } else { 1 };
        source.indent = text.chars().take_while(|c| c.is_whitespace()).map(width).sum();

        for item in markers::items(text.trim()).into_iter().filter(|item| !item.is_empty()) {
            let mut line = parse_item(source.clone(), item, takes_bare);
            continue_letters(&mut line, item, &mut letter);
            if has_answers && item.starts_with("A. ") {
                line.kind = LineKind::Note;
            }

            if let Some(above) = lines.pop_if(|above| is_marker_of(above, &line)) {
                line.marker = above.marker.or(Some(Marker::Number(1)));
                line.starts_count = above.starts_count || above.text == "1";
            }

            let aside = take_aside(&mut line, item);
            lines.push(line);
            lines.extend(aside);
        }
    }

    lines.retain(|line| line.kind == LineKind::Probe || line.text.contains(char::is_alphanumeric));
    lines
}

fn parse_item(mut line: Line, item: &str, takes_bare: bool) -> Line {
    let (level, text) = formatting::heading(item);
    let plain = formatting::plain(text);
    line.level = level;
    line.is_bold = matches!(formatting::after_bold(text), Some("" | ":"));

    let mut text = plain.as_str();
    if let Some((marker, rest)) = markers::split(text).or_else(|| markers::number(text, takes_bare))
    {
        let digits = text[..text.len() - rest.len()].trim_matches(|c: char| !c.is_numeric());
        line.starts_count = matches!(digits, "1" | "01" | "1.1" | "１");
        line.marker = Some(marker);

        // As in “- [ ] Why?”, “1. Q: Why?” and “1. ### Why?”.
        let second = markers::split(rest).filter(|(second, _)| {
            matches!(second, Marker::Bullet | Marker::Question) || marker == Marker::Bullet
        });
        let (inner, rest) = formatting::heading(second.map_or(rest, |(_, rest)| rest));
        line.level = level.max(inner);
        text = formatting::unwrapped(rest);
    }

    let labelled = text.split_once([':', '：']).or(line.is_emphasised().then_some((text, "")));
    if let Some((label, rest)) = labelled.filter(|_| line.kind == LineKind::Text) {
        let is_numbered = matches!(line.marker, Some(Marker::Number(_) | Marker::Question));
        if names_probe(label) && !is_numbered {
            line.kind = LineKind::Probe;
            text = formatting::unwrapped(rest.trim_start_matches(['*', '_']).trim());
        } else if names_note(label) && !is_numbered {
            line.kind = LineKind::Note;
        }
    }

    line.text = text.replace('\t', " ");
    line
}

/// After `h.`, `i.` is a letter and not a Roman numeral.
fn continue_letters(line: &mut Line, item: &str, last: &mut (char, Option<Marker>)) {
    let letter = item.chars().find(char::is_ascii_alphabetic).unwrap_or(' ');
    let is_roman = matches!(line.marker, Some(Marker::Roman | Marker::UpperRoman));
    if is_roman && u32::from(letter) == u32::from(last.0) + 1 {
        line.marker = last.1;
    }

    if matches!(line.marker, Some(Marker::Letter | Marker::UpperLetter)) {
        *last = (letter, line.marker);
    }
}

fn is_marker_of(above: &Line, line: &Line) -> bool {
    // A bare number before anything else is a page number.
    let is_number = above.text.parse::<u8>().is_ok()
        && !starts_lower_case(&line.text)
        && (asks(&line.text) || is_sentence(&line.text));
    let is_alone = above.marker.is_some() && above.text.is_empty() || is_number;
    is_alone && [above.kind, line.kind] == [LineKind::Text; 2] && line.marker.is_none()
}

/// Removes a bold topic before a question, or the explanation after a bold question.
fn take_aside(line: &mut Line, item: &str) -> Option<Line> {
    let after = formatting::after_bold(item).filter(|_| line.kind == LineKind::Text)?;
    let bold = line.text.strip_suffix(after)?.trim();
    let rest = after.trim_start_matches([':', '-', '–', '—', ' ']);
    let is_apart = bold.ends_with(':') || rest != after;
    let bold = formatting::unwrapped(bold);
    let rest = formatting::unwrapped(rest);

    let (question, aside) = if is_apart && is_label(bold) && is_request(rest) {
        (rest, bold)
    } else if asks(bold) && ends_sentence(bold) && !asks(rest) {
        (bold, rest)
    } else {
        return None;
    };

    let aside = Line::new(line.number, LineKind::Clutter, aside);
    line.text = question.to_owned();
    Some(aside)
}
