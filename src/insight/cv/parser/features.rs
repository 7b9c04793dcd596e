//! Features for the CV tagger: a word, its neighbours and the position of its line.
//!
//! **Invariant:** every feature has a readable name, and its weights are looked up by that name's
//! hash.

use std::fmt::Arguments;

use super::layout::{CvDate, CvPage, CvUnit, Gap, LinePart};

/// Receives the name of each feature.
pub(super) type EmitFeature<'a> = &'a mut dyn FnMut(Arguments<'_>);

impl CvPage<'_> {
    /// The word at a unit, or a placeholder for a date, a number or the end.
    pub(super) fn word(&self, at: Option<usize>) -> &str {
        match at.and_then(|at| self.units.get(at)) {
            Some(CvUnit { time: Some(CvDate::Period(_)), .. }) => "<period>",
            Some(CvUnit { time: Some(CvDate::One(_)), .. }) => "<date>",
            Some(unit) if unit.shape == 'N' => "<number>",
            Some(unit) => self.document.fold_at(unit.tokens.start),
            None => "<end>",
        }
    }

    fn shape(&self, at: Option<usize>) -> char {
        at.and_then(|at| self.units.get(at)).map_or('-', |unit| unit.shape)
    }

    /// Emits the features of a unit.
    pub(super) fn emit_features(&self, at: usize, emit: EmitFeature<'_>) {
        let unit = &self.units[at];
        let (before, after) = (at.checked_sub(1), Some(at + 1));
        let word = self.word(Some(at));
        let (last, next) = (self.word(before), self.word(after));
        emit(format_args!("word {word}"));
        emit(format_args!("last {last}"));
        emit(format_args!("next {next}"));
        emit(format_args!("last but one {}", self.word(at.checked_sub(2))));
        emit(format_args!("next but one {}", self.word(Some(at + 2))));
        emit(format_args!("words {last} {word}"));
        emit(format_args!("words with next {word} {next}"));
        let ending = word.char_indices().rev().nth(2).map_or(word, |(at, _)| &word[at..]);
        emit(format_args!("ending {ending}"));
        emit(format_args!("shapes {}{}{}", self.shape(before), unit.shape, self.shape(after)));
        emit(format_args!("gaps {} {} {}", unit.gap, self.gap(at + 1), unit.shape));
        emit(format_args!("kinds {} {}", unit.kinds, unit.shape));
        self.emit_part_features(unit, emit);
        self.emit_line_features(at, emit);
    }

    /// Emits features of the unit's part and the neighbouring parts.
    fn emit_part_features(&self, unit: &CvUnit, emit: EmitFeature<'_>) {
        let line = &self.lines[unit.line];
        let part = &self.parts[unit.part];
        let place = unit.part - line.parts.start;
        let (kinds, shape) = (part.kinds, part.shape);
        let neighbour = |at: Option<usize>| match at.filter(|at| line.parts.contains(at)) {
            Some(at) => (self.parts[at].kinds, self.parts[at].shape),
            None => (0, '-'),
        };
        let (last, next) = (neighbour(unit.part.checked_sub(1)), neighbour(Some(unit.part + 1)));
        emit(format_args!("part {kinds}{shape} {}", part.units.len().min(7)));
        emit(format_args!("part {kinds}{shape} at {place}"));
        emit(format_args!("part {kinds}{shape} before {}{}", next.0, next.1));
        emit(format_args!("part {kinds}{shape} behind {}{}", last.0, last.1));
        let opens = self.units[part.units.start].gap;
        emit(format_args!("part {shape} between {opens} {}", self.gap(part.units.end)));
        if opens == Gap::Colon {
            emit(format_args!("label {}", self.word(part.units.start.checked_sub(1))));
        }
    }

    /// Emits features of the line, its position and the neighbouring lines.
    fn emit_line_features(&self, at: usize, emit: EmitFeature<'_>) {
        let unit = &self.units[at];
        let line = &self.lines[unit.line];
        let LinePart { kinds, shape, .. } = self.parts[unit.part];
        let place = (unit.part - line.parts.start).min(4);
        let item = u8::from(line.item);
        let (above, below) = (line.above, line.below);
        emit(format_args!("place {above}{below}{place}{item}"));
        emit(format_args!("place {above}{below}{place}{item} {shape} {kinds}"));
        emit(format_args!("place {above}{below}{place}{item} {}", line.section));
        emit(format_args!("section {} {kinds}", line.section));
        let length = line.units.len().min(30) / 5;
        let (closed, personal) = (u8::from(line.closed), u8::from(line.personal));
        emit(format_args!("line {item}{closed}{personal}{length}"));
        emit(format_args!("line {item}{closed}{personal}{length} {shape}"));
        let side = line.time.map_or('-', |time| if at < time { '<' } else { '>' });
        emit(format_args!("time {side} {shape} {kinds}"));
        let neighbour = |at: Option<usize>| {
            let line = at.and_then(|at| self.lines.get(at));
            line.map_or((0, '-'), |line| {
                let timed = if line.time.is_some() { 't' } else { ' ' };
                (line.kinds, if line.item { '*' } else { timed })
            })
        };
        let (last, next) = (neighbour(unit.line.checked_sub(1)), neighbour(Some(unit.line + 1)));
        let blank = u8::from(self.units[line.units.start].gap == Gap::Blank);
        emit(format_args!("under {}{} {kinds}{shape} {blank}", last.0, last.1));
        emit(format_args!("over {}{} {kinds}{shape}", next.0, next.1));
        // The nearest preceding lower-case word: "as a", "at", "for".
        let small = (line.units.start..at).rev().take(4).find(|at| self.units[*at].shape == 'w');
        emit(format_args!("small {} {}", self.word(small), unit.shape));
    }

    /// Emits the features for a segment that starts or ends at this unit.
    pub(super) fn edge(&self, at: usize, begins: bool, emit: EmitFeature<'_>) {
        let unit = &self.units[at];
        let (side, neighbour, gap) = if begins {
            ("begin", at.checked_sub(1), unit.gap)
        } else {
            ("end", Some(at + 1), self.gap(at + 1))
        };
        let next = self.word(neighbour);
        emit(format_args!("{side} {gap} {}{}", self.shape(neighbour), unit.shape));
        emit(format_args!("{side} {gap} {}", unit.kinds));
        emit(format_args!("{side} word {}", self.word(Some(at))));
        emit(format_args!("{side} beside {next}"));
        emit(format_args!("{side} {gap} beside {next} {}", unit.shape));
    }
}
