//! Sorts the lines of a list into its title, headings, questions, probes and the rest.

use super::line::{Line, LineKind};
use super::shape::ListShape;
use super::wording::{self, asks, is_label, is_prompt, names_list, starts_lower_case};
use super::{ListText, ListedQuestion, QuestionList};
use crate::kits::file::prose::{ends_question, ends_sentence};

struct Outline<'a> {
    shape: ListShape,
    list: QuestionList,
    heading: Option<&'a Line>,
    is_heading_used: bool,
    /// The last question below that heading.
    question: Option<&'a Line>,
    /// The note, label of probes or start of a question that the next lines may belong to.
    lead: Option<&'a Line>,
}

/// The title and the rest of a list.
pub(super) fn read(lines: &[Line]) -> (Option<ListText>, QuestionList) {
    let (clutter, lines): (Vec<&Line>, Vec<&Line>) =
        lines.iter().partition(|line| line.is_clutter());
    let shape = ListShape::new(&lines);
    let title =
        has_title(&lines, &shape).then(|| ListText { line: lines[0].number, text: name(lines[0]) });

    let list = QuestionList::default();
    let mut outline =
        Outline { shape, list, heading: None, is_heading_used: false, question: None, lead: None };
    for (index, line) in lines.iter().enumerate().skip(usize::from(title.is_some())) {
        outline.push(line, lines.get(index + 1).copied());
    }

    outline.start_section(None);
    clutter.into_iter().for_each(|line| outline.leave_out(line));
    (title, outline.list)
}

fn has_title(lines: &[&Line], shape: &ListShape) -> bool {
    let [first, second, ..] = lines else { return false };
    if first.kind != LineKind::Text || first.marker.is_some() {
        return false;
    }
    if !shape.is_heading(first, Some(second)) {
        let is_apart = second.follows_gap && lines.get(2).is_some_and(|third| !third.follows_gap);
        let is_named = wording::is_list_title(&first.text)
            || is_apart && !is_prompt(&first.text) && asks(&second.text);
        return (is_named || shape.is_itemised)
            && !ends_sentence(&first.text)
            && !asks(&first.text);
    }

    let headings = || lines[1..].windows(2).filter(|pair| shape.is_heading(pair[0], Some(pair[1])));
    let has_sibling = headings().any(|pair| pair[0].level == first.level);
    let is_above_heading = shape.is_heading(second, lines.get(2).copied());
    is_above_heading || !has_sibling && (first.level == 1 || names_list(&first.text))
}

fn name(heading: &Line) -> String {
    heading.text.trim_end_matches([':', '：']).trim_end().to_owned()
}

/// The end of a question that starts in the line above.
fn ending(line: &Line) -> Option<&str> {
    let text = line.text.trim_start_matches(['.', '…', ' ']);
    let is_ending = starts_lower_case(text) || text.starts_with("You ");
    (is_ending && line.kind == LineKind::Text && line.marker.is_some()).then_some(text)
}

impl<'a> Outline<'a> {
    fn push(&mut self, line: &'a Line, next: Option<&'a Line>) {
        let is_nested = self.question.is_some_and(|parent| self.shape.is_nested(line, parent));
        let is_heading = !is_nested && self.shape.is_heading(line, next);
        if line.kind == LineKind::Text
            && (!is_heading || ending(line).is_some())
            && self.follow_lead(line, is_nested)
        {
            return;
        }

        self.lead = None;
        match line.kind {
            LineKind::Note => {
                self.leave_out(line);
                self.lead = Some(line);
            }
            LineKind::Probe if line.text.is_empty() => self.lead = Some(line),
            LineKind::Probe => self.add_probe(line),
            _ if wording::stem(&line.text).and(next).and_then(ending).is_some() => {
                self.lead = Some(line)
            }
            _ if is_heading => self.start_section(Some(line)),
            _ if is_nested => {
                let is_answer = self.shape.is_article || line.marker.is_none();
                if is_answer && !ends_question(&line.text) {
                    self.leave_out(line)
                } else {
                    self.add_probe(line)
                }
            }
            _ if self.shape.is_remark(line, self.question) => self.leave_out(line),
            _ => self.add_question(line, line.text.clone()),
        }
    }

    /// Takes a line that belongs to the lead, and returns whether it did.
    fn follow_lead(&mut self, line: &'a Line, is_nested: bool) -> bool {
        let Some(lead) = self.lead else { return false };
        let is_next_question = !is_nested
            && self.question.is_some_and(|last| {
                last.marker == line.marker && last.is_emphasised() == line.is_emphasised()
            });
        let is_beside =
            lead.marker.is_some() && lead.marker == line.marker && line.indent <= lead.indent;

        match lead.kind {
            LineKind::Probe if !is_next_question && asks(&line.text) => self.add_probe(line),
            LineKind::Note if !is_beside => {
                let is_open = lead.is_emphasised() || wording::ends_with_colon(&lead.text);
                let is_item = is_open && (lead.is_emphasised() || !is_next_question);
                let is_prose = line.is_plain() && !is_label(&line.text);
                if !(is_nested && is_open
                    || !asks(&line.text) && !line.is_emphasised() && (is_item || is_prose))
                {
                    return false;
                }
                self.leave_out(line);
            }
            LineKind::Probe | LineKind::Note => return false,
            _ => {
                let Some((stem, ending)) = wording::stem(&lead.text).zip(ending(line)) else {
                    return false;
                };
                self.add_question(line, format!("{stem} {}", ending.replacen("You ", "you ", 1)));
            }
        }
        true
    }

    fn start_section(&mut self, heading: Option<&'a Line>) {
        if let Some(empty) = self.heading.filter(|_| !self.is_heading_used) {
            self.leave_out(empty);
        }

        self.heading = heading;
        self.is_heading_used = false;
        self.question = None;
    }

    fn add_question(&mut self, line: &'a Line, text: String) {
        let heading = self.heading.map(name).unwrap_or_default();
        self.list.questions.push(ListedQuestion {
            line: line.number,
            text,
            heading,
            probes: Vec::new(),
        });
        self.is_heading_used = true;
        self.question = Some(line);
    }

    fn add_probe(&mut self, line: &'a Line) {
        match self.list.questions.last_mut().filter(|_| self.question.is_some()) {
            Some(question) => question.probes.push(line.text.clone()),
            None => self.add_question(line, line.text.clone()),
        }
    }

    fn leave_out(&mut self, line: &Line) {
        self.list.left_out.push(ListText { line: line.number, text: line.text.clone() });
    }
}
