//! Joins the lines that a PDF or an email has wrapped.

use greenroom_domain::limit::QUESTION_BYTES_MAX;

use super::line::{Line, LineKind};
use super::markers::Marker;
use super::wording::{
    asks, breaks_off, ends_with_colon, is_label, is_prompt, is_request, starts_lower_case,
};
use crate::kits::file::prose::{ends_question, ends_sentence};
use crate::tables::words::WordList;

/// A shorter line did not reach the margin of a narrow column, or of a page.
const COLUMN_BYTES_MIN: usize = 40;
const PAGE_BYTES_MIN: usize = 65;

/// The lines within which a wrapped sentence ends.
const SENTENCE_LINES_MAX: usize = 6;

/// Without a dictionary, only these starts of words keep a hyphen at the end of a line.
static COMPOUNDS: WordList =
    WordList::new("self problem decision long short cross non co follow fast high part full");

pub(super) fn join(lines: &[Line]) -> Vec<Line> {
    let last_item = lines.iter().rposition(|line| line.marker.is_some());
    let has_plain_questions = lines
        .iter()
        .find(|line| !line.is_clutter() && asks(&line.text) && !ends_with_colon(&line.text))
        .is_some_and(Line::is_plain);
    let mut joined: Vec<Line> = Vec::new();
    let mut open = 0;

    for (index, line) in lines.iter().enumerate() {
        let is_probe = joined.get(open).is_some_and(|above| above.marker >= Some(Marker::Letter));
        let is_next_question = has_plain_questions && is_probe && is_request(&line.text);
        let is_inside = Some(index) < last_item;
        match joined
            .get_mut(open)
            .filter(|above| !is_next_question && continues(above, &lines[index..], is_inside))
        {
            Some(above) => append(&mut above.text, &line.text),
            None => {
                // A sentence goes on after a page's footer.
                if !line.is_clutter() {
                    open = joined.len();
                }
                joined.push(line.clone());
            }
        }
    }
    joined
}

/// Whether the first line of `rest` belongs to `above`. `is_inside` says that more items follow.
fn continues(above: &Line, rest: &[Line], is_inside: bool) -> bool {
    let line = &rest[0];
    let can_grow = matches!(above.kind, LineKind::Text | LineKind::Probe | LineKind::Note)
        && !above.is_emphasised()
        && (1..=QUESTION_BYTES_MAX).contains(&above.text.len());
    if !can_grow || !line.is_plain() {
        return false;
    }

    let start = above.text.as_str();
    let text = line.text.as_str();
    let is_lower = starts_lower_case(text);
    let is_item = above.marker.is_some() && !line.follows_gap;
    let is_indented = line.indent > above.indent && !line.follows_gap;
    if above.kind == LineKind::Note && !is_lower && asks(text) {
        return false;
    }
    if is_item && start.rfind('(') > start.rfind(')') && text.contains(')') {
        return true;
    }

    if ends_sentence(start) {
        let is_aside = text.starts_with('(') && ends_question(text.trim_end_matches(')'));
        let is_second_sentence = (asks(text) || is_aside || leads_to_question(rest))
            && (is_inside || is_indented || !ends_question(start));
        return is_item && (is_lower && !asks(text) || is_second_sentence);
    }

    if !is_lower && (line.follows_gap || is_request(text)) {
        return is_item && !is_label(start) && (ends_with_colon(start) || breaks_off(start));
    }
    if is_item && is_lower || breaks_off(start) && !(is_request(text) && starts_lower_case(start)) {
        return true;
    }

    let is_long = start.len() >= COLUMN_BYTES_MIN;
    let is_begun = !is_label(start) && !starts_lower_case(start);
    if is_lower {
        let is_wrapped = reaches_full_stop(rest) && (is_long || !is_request(text));
        let is_full = start.len() >= PAGE_BYTES_MIN && !is_request(text);
        return is_begun && (is_wrapped || is_indented || is_full);
    }
    if !is_item {
        return start.len() >= PAGE_BYTES_MIN
            && ends_sentence(text)
            && !is_prompt(text)
            && text.split(' ').count() <= 2;
    }
    is_begun && (is_indented || ends_question(text) || is_long && reaches_full_stop(rest))
}

/// Whether full lines run on to a question, as those of a scenario do.
fn leads_to_question(lines: &[Line]) -> bool {
    let runs_on = |pair: &&[Line]| {
        pair[0].text.len() >= COLUMN_BYTES_MIN && pair[1].is_plain() && !pair[1].follows_gap
    };
    let mut pairs = lines.windows(2).take(SENTENCE_LINES_MAX).take_while(runs_on);
    pairs.any(|pair| ends_question(&pair[1].text))
}

/// Whether a sentence ends before another line starts a new one.
fn reaches_full_stop(lines: &[Line]) -> bool {
    let goes_on = |line: &&Line| line.is_plain() && starts_lower_case(&line.text);
    let more = lines[1..].iter().take(SENTENCE_LINES_MAX).take_while(goes_on);
    let last = lines[..1]
        .iter()
        .chain(more)
        .find(|line| ends_sentence(&line.text) || !line.text.contains(' '));
    last.is_some_and(|line| ends_sentence(&line.text))
}

fn append(text: &mut String, more: &str) {
    let is_unspaced = |c: char| matches!(c, '\u{3000}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}');
    let broken = text.strip_suffix('-').filter(|start| start.ends_with(char::is_alphabetic));

    if let Some(start) = broken {
        let word = start.rsplit(' ').next().unwrap_or_default();
        let is_compound = COMPOUNDS.has(word) || word.contains('-') || word.ends_with("ez");
        if !is_compound && starts_lower_case(more) {
            text.pop();
        }
    } else if !(text.ends_with(is_unspaced) && more.starts_with(is_unspaced)) {
        text.push(' ');
    }
    text.push_str(more);
}
