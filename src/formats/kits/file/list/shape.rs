//! Judges a line by the habits of the whole list: what is a heading, and what is nested.

use std::collections::BTreeMap;

use greenroom_domain::limit::NAME_BYTES_MAX;

use super::line::{Line, LineKind};
use super::markers::Marker;
use super::wording::{
    asks, ends_with_colon, is_label, is_prompt, is_request, names_list, names_section,
};
use crate::kits::file::prose::{ends_question, ends_sentence};

pub(super) struct ListShape {
    /// Whether the questions have markers or emphasis, so that plain text is a remark.
    pub(super) is_itemised: bool,
    /// Whether they are headings or bold, so that list items are remarks too.
    pub(super) is_article: bool,
    has_plain_questions: bool,
    has_plain_headings: bool,
    /// Whether the numbers start at 1, unlike those of questions from several sources.
    is_counted: bool,
    /// The first and the last line with each marker.
    ranges: BTreeMap<Marker, (usize, usize)>,
}

impl ListShape {
    pub(super) fn new(lines: &[&Line]) -> ListShape {
        let is_body = |line: &&Line| matches!(line.kind, LineKind::Text | LineKind::Cell);
        let body: Vec<&Line> = lines.iter().copied().filter(is_body).collect();
        let is_question = |line: &&Line| asks(&line.text) && !ends_with_colon(&line.text);
        let asking: Vec<&Line> = body.iter().copied().filter(is_question).collect();
        let plain = asking.iter().filter(|line| line.is_plain()).count();
        let emphasised = asking.iter().filter(|line| line.is_emphasised()).count();
        let items = body.iter().filter(|line| line.marker.is_some()).count();

        let mut ranges = BTreeMap::new();
        for (marker, number) in body.iter().filter_map(|line| Some((line.marker?, line.number))) {
            ranges.entry(marker).or_insert((number, number)).1 = number;
        }

        ListShape {
            is_itemised: asking.len() - plain >= plain.max(2) || 2 * items >= body.len(),
            is_article: emphasised > 1 && 2 * emphasised >= asking.len(),
            has_plain_questions: plain > 1,
            has_plain_headings: has_plain_headings(&body),
            is_counted: body.iter().any(|line| line.starts_count),
            ranges,
        }
    }

    pub(super) fn is_nested(&self, line: &Line, parent: &Line) -> bool {
        if line.kind == LineKind::Cell || line.level > 0 {
            return parent.level > 0 && line.level > parent.level;
        }
        // Numbers that are aligned on the right differ by a space or two.
        let slack = if matches!(line.marker, Some(Marker::Roman | Marker::UpperRoman))
            && line.marker == parent.marker
        {
            3
        } else {
            1
        };
        let is_indented = line.indent > parent.indent + slack;
        let Some(own) = line.marker else {
            return !line.is_bold && (parent.level > 0 || is_indented && !parent.is_plain());
        };
        if is_indented || parent.level > 0 {
            return true;
        }

        let Some(outer) = parent.marker else {
            return own >= Marker::Letter && (self.has_plain_questions || !parent.is_plain());
        };
        let alternates = self.ranges.get(&own).zip(self.ranges.get(&outer));
        let alternates = alternates.is_some_and(|((first, _), (_, last))| first < last);
        let is_outline =
            self.is_counted || matches!(own, Marker::Letter | Marker::Roman | Marker::SubBullet);
        own > outer
            && is_outline
            && line.indent + 1 >= parent.indent
            && (alternates || !line.follows_gap)
    }

    pub(super) fn is_heading(&self, line: &Line, next: Option<&Line>) -> bool {
        let text = line.text.as_str();
        if line.kind != LineKind::Text || text.len() > NAME_BYTES_MAX {
            return line.kind == LineKind::Heading;
        }
        if ends_sentence(text) && !(line.level > 0 && text.ends_with("...")) {
            return false;
        }

        let Some(next) = next else {
            return line.level > 0 && line.marker.is_none() && !asks(text);
        };
        let is_above_other =
            next.marker != line.marker || next.level != line.level || self.is_nested(next, line);
        let is_above_question = is_above_other && next.kind != LineKind::Note && asks(&next.text);
        if line.marker.is_some() {
            let has_items =
                next.kind == LineKind::Text && self.is_nested(next, line) && !self.is_article;
            let is_outer = matches!(line.marker, Some(Marker::UpperLetter | Marker::UpperRoman));
            let is_parent =
                is_above_question && (is_outer || next.marker.is_none() || line.is_emphasised());
            let is_name = is_label(text) || !asks(text) && line.is_emphasised();
            return is_name && (has_items || is_parent);
        }
        if line.is_emphasised() {
            return !asks(text)
                || line.level > 0
                    && (next.level > line.level || is_above_question && !self.is_article);
        }

        // As in “How you work” above the next number.
        let is_between_numbers = self.is_counted
            && matches!(next.marker, Some(Marker::Number(_)))
            && text.split_whitespace().count() <= 3;
        let is_set_off = self.is_itemised
            && (!next.is_plain() || line.follows_gap && ends_sentence(&next.text))
            || next.indent > line.indent + 2;
        let introduces = ends_with_colon(text) && (!is_prompt(text) || asks(&next.text));
        is_between_numbers
            || is_label(text) && (introduces || is_set_off || self.has_plain_headings)
    }

    /// Whether a line that is neither a heading nor nested is something else than a question.
    pub(super) fn is_remark(&self, line: &Line, above: Option<&Line>) -> bool {
        let text = line.text.as_str();
        if !line.is_plain() {
            return self.is_article
                && line.kind == LineKind::Text
                && !line.is_emphasised()
                && !asks(text);
        }
        if ends_with_colon(text) && (self.is_itemised || names_list(text)) {
            return true;
        }
        if !self.is_itemised {
            let is_answer = ["I ", "I’", "I'", "My ", "This question ", "("]
                .iter()
                .any(|start| text.starts_with(start));
            return is_answer
                && above.is_some()
                && (ends_sentence(text) || text.ends_with(')'))
                && !asks(text);
        }

        let is_advice =
            above.is_some_and(|above| !above.is_plain()) && line.follows_gap && ends_sentence(text);
        !ends_question(text) && (is_advice || !is_request(text))
            || self.is_article && text.contains(". ")
    }
}

/// Whether the short lines among plain questions are headings. In doubt they are prompts, such as
/// “Notice period”, because a typed list must stay what was typed.
fn has_plain_headings(lines: &[&Line]) -> bool {
    let is_name = |line: &Line| line.is_plain() && is_label(&line.text);
    let mut sections: Vec<&[&Line]> = lines.chunk_by(|_, line| !is_name(line)).collect();
    if sections.first().is_some_and(|title| title.len() == 1 && !asks(&title[0].text)) {
        sections.remove(0);
    }
    if let [[first, below @ ..]] = sections[..] {
        let has_sentences = below.len() > 1 && below.iter().all(|line| ends_sentence(&line.text));
        return has_sentences
            && names_section(&first.text)
            && !is_prompt(&first.text)
            && is_name(first);
    }
    if sections.is_empty() || !sections.iter().all(|lines| is_name(lines[0]) && lines.len() > 1) {
        return false;
    }

    let is_spaced = sections[1..].iter().all(|lines| lines[0].follows_gap && !lines[1].follows_gap);
    let is_full = sections.iter().all(|lines| lines.len() > 2);
    let is_named = sections.iter().any(|lines| names_section(&lines[0].text));
    let prompts = sections.iter().filter(|lines| is_prompt(&lines[0].text)).count();
    is_spaced || (is_full || is_named) && 2 * prompts < sections.len()
}
