//! The page of a CV: its words and times, its lines and what stands between marks in them.

use std::ops::Range;

pub(super) use super::gap::Gap;
use super::words;
use crate::domain::limit;
use crate::insight::dates::{self, Date, End, Period};
use crate::insight::lexicon::List;
use crate::insight::text::Document;

/// A time as somebody wrote it.
#[derive(Clone, Debug)]
pub(super) enum Time {
    /// From then to then.
    Period(Period),
    /// One date, which may begin something, end it, or be all of it.
    One(Date),
}

/// A word, or all words of a time.
#[derive(Clone, Debug)]
pub(super) struct Unit {
    pub(super) tokens: Range<usize>,
    pub(super) time: Option<Time>,
    pub(super) line: usize,
    pub(super) part: usize,
    /// What the word is, as a set.
    pub(super) kinds: u32,
    /// Capital, all capitals, small, number, or time, of which the next line may have the end.
    pub(super) shape: char,
    /// What stands before it.
    pub(super) gap: Gap,
}

/// A line with words.
#[derive(Debug)]
pub(super) struct Line {
    pub(super) units: Range<usize>,
    pub(super) parts: Range<usize>,
    /// A sign stands before it, as before a thing in a list; `*` and `+` do not count.
    pub(super) item: bool,
    /// It ends as a sentence does.
    pub(super) closed: bool,
    /// It speaks of "I" or "we".
    pub(super) personal: bool,
    /// The first unit that is a time.
    pub(super) time: Option<usize>,
    /// What its words are, as a set.
    pub(super) kinds: u32,
    /// What the last heading above it was about.
    pub(super) section: char,
    /// It is such a heading.
    pub(super) heading: bool,
    /// It has an address on the net.
    pub(super) contact: bool,
    /// So many lines above and below stands a time.
    pub(super) above: usize,
    pub(super) below: usize,
}

/// Words between two marks.
#[derive(Debug)]
pub(super) struct Part {
    pub(super) units: Range<usize>,
    pub(super) kinds: u32,
    pub(super) shape: char,
}

/// A CV that has been looked at.
#[derive(Debug)]
pub(super) struct Page<'a> {
    pub(super) document: &'a Document,
    pub(super) units: Vec<Unit>,
    pub(super) parts: Vec<Part>,
    pub(super) lines: Vec<Line>,
    /// The units that are times, and those behind an empty line.
    times: Vec<usize>,
    blanks: Vec<usize>,
}

/// What kind of firm something is.
const LEGAL: List = List::of("inc llc llp ltd plc gmbh corp pvt pte");

/// Nothing belongs to a time that is further away.
const NEAR: usize = 5;

impl Time {
    pub(super) fn from(&self) -> Date {
        match self {
            Time::Period(period) => period.from,
            Time::One(date) => *date,
        }
    }

    pub(super) fn to(&self) -> End {
        match self {
            Time::Period(period) => period.to,
            Time::One(date) => End::At(*date),
        }
    }
}

/// How many of these sorted places lie in a range.
fn within(places: &[usize], range: Range<usize>) -> usize {
    let before = |at: usize| places.partition_point(|place| *place < at);
    before(range.end).saturating_sub(before(range.start))
}

impl<'a> Page<'a> {
    pub(super) fn read(document: &'a Document) -> Page<'a> {
        let text: Vec<char> = document.text.chars().collect();
        let mut page = Page {
            document,
            units: Vec::new(),
            parts: Vec::new(),
            lines: Vec::new(),
            times: Vec::new(),
            blanks: Vec::new(),
        };
        let mut periods = dates::periods(document).into_iter().peekable();
        let mut at = 0;
        while at < document.tokens.len() && page.units.len() < limit::CAREER_WORDS_MAX {
            while periods.next_if(|period| period.tokens.start < at).is_some() {}
            let period = periods.next_if(|period| period.tokens.start == at);
            let (tokens, time) = match period {
                Some(period) => (period.tokens.clone(), Some(Time::Period(period))),
                None => match dates::date_at(document, at) {
                    Some((date, end)) => (at..end, Some(Time::One(date))),
                    None => (at..at + 1, None),
                },
            };
            at = tokens.end;
            page.push(&text, tokens, time);
        }
        for at in page.times.clone() {
            page.go_on(&text, at);
        }
        page.times.retain(|at| page.units[*at].time.is_some());
        page.measure(&text);
        page
    }

    /// Reads on behind a date that has nothing but a dash behind it in its cell: "2021 –". When it
    /// ended may stand in the next line, at the same side of the page.
    fn go_on(&mut self, text: &[char], at: usize) {
        let unit = &self.units[at];
        let Some(Time::One(from)) = unit.time else { return };
        let behind = self.between(text, unit.tokens.end).iter();
        let cell: Vec<char> = behind.take_while(|c| !"\n\t".contains(**c)).copied().collect();
        let ends = cell.len() < self.between(text, unit.tokens.end).len()
            || cell.ends_with(&[' '; 3])
            || at + 1 == self.units.len();
        if !ends || !matches!(cell.iter().collect::<String>().trim(), "-" | "–" | "—") {
            return;
        }
        let end = |at: usize| match self.units[at].time {
            Some(Time::One(to)) if to >= from => Some((at, End::At(to))),
            None if dates::is_now(self.word(Some(at))) => Some((at, End::Now)),
            _ => None,
        };
        // In a cell of its own: "Won the award in 2021" ends nothing.
        let alone = |at: &usize| self.gap(*at) >= Gap::Cell && self.gap(at + 1) >= Gap::Cell;
        let below =
            self.lines.get(unit.line + 1).map(|line| [line.units.start, line.units.end - 1]);
        let found = below.into_iter().flatten().filter(alone).find_map(end);
        let to = found.map_or(End::Now, |(_, to)| to);
        self.units[at].time = Some(Time::Period(Period { tokens: unit.tokens.clone(), from, to }));
        if let Some((rest, _)) = found {
            (self.units[rest].time, self.units[rest].shape) = (None, 't');
        }
    }

    /// How many of some units are times.
    pub(super) fn times_in(&self, units: Range<usize>) -> usize {
        within(&self.times, units)
    }

    /// Whether an empty line stands before one of these units.
    pub(super) fn is_parted(&self, units: Range<usize>) -> bool {
        within(&self.blanks, units) > 0
    }

    /// What stands before a unit, and behind the last one.
    pub(super) fn gap(&self, at: usize) -> Gap {
        self.units.get(at).map_or(Gap::Blank, |unit| unit.gap)
    }

    /// Whether a word stands on a line that runs along the edge of a page: with a day, the CV's own
    /// name and the number of the page.
    pub(super) fn is_running(&self, token: usize) -> bool {
        const NAMES: [&str; 4] = ["vitae", "résumé", "resume", "cv"];
        let at = self.units.partition_point(|unit| unit.tokens.end <= token);
        let Some(line) = self.units.get(at).map(|unit| &self.lines[unit.line]) else {
            return false;
        };
        let tokens = self.tokens(&line.units);
        let word = |at: usize| self.document.fold_at(at);
        let numbers = |at: usize| word(at).len() <= 2 && self.document.tokens[at].number;
        let names = |at: usize| NAMES.contains(&word(at)) || word(at) == "page" && numbers(at + 1);
        // A line may end with a time: "CV writer, 03/2019 – 06/20".
        self.units[line.units.end - 1].time.is_none()
            && numbers(tokens.end - 1)
            && (tokens.start..tokens.end - 1).any(names)
    }

    /// The tokens of some units.
    pub(super) fn tokens(&self, units: &Range<usize>) -> Range<usize> {
        self.units[units.start].tokens.start..self.units[units.end - 1].tokens.end
    }

    fn push(&mut self, text: &[char], tokens: Range<usize>, time: Option<Time>) {
        let before = self.between(text, tokens.start);
        let gap = if self.units.is_empty() { Gap::Blank } else { Gap::of(before) };
        let word = self.document.fold_at(tokens.start);
        // "Acme, Inc." is one name.
        let gap = if gap == Gap::Comma && LEGAL.has(word) { Gap::Space } else { gap };
        let (units, parts) = (self.units.len(), self.parts.len());
        self.times.extend(time.is_some().then_some(units));
        self.blanks.extend((gap == Gap::Blank).then_some(units));
        if gap >= Gap::Line {
            let own = before.rsplit(|c| *c == '\n').next().unwrap_or_default();
            let opens = |c: &char| c.is_whitespace() || "(\"'“„«[#+*".contains(*c);
            self.lines.push(Line {
                units: units..units,
                parts: parts..parts,
                item: !own.iter().all(opens),
                closed: false,
                personal: false,
                time: None,
                kinds: 0,
                section: 'n',
                heading: false,
                contact: false,
                above: NEAR,
                below: NEAR,
            });
        }
        let after_time = self.units.last().is_some_and(|last| last.time.is_some());
        if gap.parts() || time.is_some() || after_time {
            self.parts.push(Part { units: units..units, kinds: 0, shape: '-' });
        }
        let (line, part) = (self.lines.len() - 1, self.parts.len() - 1);
        let shape = self.shape_of(text, &tokens, time.is_some());
        let kinds = if time.is_some() { 0 } else { words::kinds(word) };
        self.units.push(Unit { tokens, time, line, part, kinds, shape, gap });
        self.parts[part].units.end = units + 1;
        self.parts[part].kinds |= kinds;
        self.lines[line].units.end = units + 1;
        self.lines[line].parts.end = part + 1;
        self.name_together(part);
    }

    /// The last words of a part may be something that none of them is: "Mountain View".
    fn name_together(&mut self, part: usize) {
        const WORDS_MAX: usize = 3;
        let Range { start, end } = self.parts[part].units;
        for first in start.max(end.saturating_sub(WORDS_MAX))..end - 1 {
            let words: Vec<&str> = (first..end).map(|at| self.word(Some(at))).collect();
            let kinds = words::kinds(&words.join(" "));
            self.units[first..end].iter_mut().for_each(|unit| unit.kinds |= kinds);
            self.parts[part].kinds |= kinds;
        }
    }

    fn shape_of(&self, text: &[char], tokens: &Range<usize>, timed: bool) -> char {
        let token = &self.document.tokens[tokens.start];
        let word = &text[token.from as usize..token.to as usize];
        match () {
            () if timed => 't',
            () if token.number => 'N',
            () if word.len() > 1 && word.iter().all(|c| !c.is_lowercase()) => 'A',
            () if word[0].is_uppercase() => 'C',
            () => 'w',
        }
    }

    /// What stands before a token, behind the one before it.
    fn between<'b>(&self, text: &'b [char], at: usize) -> &'b [char] {
        let tokens = &self.document.tokens;
        let from = at.checked_sub(1).map_or(0, |before| tokens[before].to as usize);
        let to = tokens.get(at).map_or(text.len(), |next| next.from as usize);
        text.get(from..to).unwrap_or_default()
    }

    /// What is known of lines and parts once all are read.
    fn measure(&mut self, text: &[char]) {
        let (mut section, mut large) = ('n', false);
        for at in 0..self.lines.len() {
            let line = &self.lines[at];
            let units = &self.units[line.units.clone()];
            let tokens = units[0].tokens.start..units[units.len() - 1].tokens.end;
            // In the margin beside a text stand the large headings only.
            let cell = units.iter().skip(1).position(|unit| unit.gap == Gap::Cell);
            let first = &units[..cell.map_or(units.len(), |at| at + 1)];
            let capitals = first.iter().all(|unit| unit.shape == 'A');
            let heading =
                words::heading(self.document, &(tokens.start..first[first.len() - 1].tokens.end));
            let heading = heading.filter(|kind| cell.is_none() || capitals || "WS".contains(*kind));
            let heading = heading.filter(|_| !line.item || capitals);
            // "Achievements" below "EXPERIENCE" are a post's.
            if let Some(kind) = heading.filter(|kind| capitals || !large || "WS".contains(*kind)) {
                (section, large) = (kind, capitals);
            }
            let mut behind = self.between(text, tokens.end).iter().take_while(|c| **c != '\n');
            let closed = behind.any(|c| matches!(c, '.' | ';'));
            let personal = tokens.clone().any(|at| words::is_personal(self.document, at));
            let time = units.iter().position(|unit| unit.time.is_some());
            let from = self.document.tokens[tokens.start].from as usize;
            let to = self.document.tokens[tokens.end - 1].to as usize;
            let own = &text[from..to];
            let mail = |three: &[char]| three[1] == '@' && three[0] != ' ' && three[2] != ' ';
            let address = |three: &[char]| {
                mail(three) || *three == ['w', 'w', 'w'] || *three == [':', '/', '/']
            };
            let contact = own.windows(3).any(address);
            self.lines[at] = Line {
                units: line.units.clone(),
                parts: line.parts.clone(),
                closed,
                personal,
                time: time.map(|at| line.units.start + at),
                kinds: units.iter().fold(0, |all, unit| all | unit.kinds),
                section,
                heading: heading.is_some() && cell.is_none(),
                contact,
                ..*line
            };
        }
        // A CV without any time is another matter than a line far from one.
        let far = NEAR + usize::from(self.times.is_empty());
        let next =
            |last: usize, line: &Line| if line.time.is_some() { 0 } else { (last + 1).min(far) };
        let mut last = far;
        for line in &mut self.lines {
            last = next(last, line);
            line.above = last;
        }
        last = far;
        for line in self.lines.iter_mut().rev() {
            last = next(last, line);
            line.below = last;
        }
        for part in &mut self.parts {
            let units = &self.units[part.units.clone()];
            let all = |shapes: &str| units.iter().all(|unit| shapes.contains(unit.shape));
            part.shape = match () {
                () if all("t") => 't',
                () if all("AN") => 'A',
                () if all("CAN") => 'C',
                () if units[0].shape == 'C' => 'c',
                () => 'w',
            };
        }
    }
}
