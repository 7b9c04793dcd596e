//! Layout analysis of a CV: its words and dates, its lines, and the parts that punctuation splits
//! them into.

use std::ops::Range;

use greenroom_domain::limit;

use super::local_dates::LocalDate;
use super::vocabulary;
pub(super) use super::word_gap::Gap;
use crate::text::Document;
use crate::text::dates::{self, DatePeriod, PeriodEnd, YearMonth};
use crate::text::lexicon::WordList;

/// A date expression.
#[derive(Clone, Debug)]
pub(super) enum CvDate {
    /// A period with a start and an end.
    Period(DatePeriod),
    /// A single date, which may be a start, an end or the whole period.
    One(YearMonth),
}

/// A word, or a whole date expression.
#[derive(Clone, Debug)]
pub(super) struct CvUnit {
    pub(super) tokens: Range<usize>,
    pub(super) time: Option<CvDate>,
    pub(super) line: usize,
    pub(super) part: usize,
    /// The word's categories, as a bit set.
    pub(super) kinds: u32,
    /// `C` capitalised, `A` all capitals, `w` lower case, `N` number, `t` date (also its end on the
    /// next line).
    pub(super) shape: char,
    /// The separator before it.
    pub(super) gap: Gap,
}

/// A non-empty line.
#[derive(Debug)]
pub(super) struct CvLine {
    pub(super) units: Range<usize>,
    pub(super) parts: Range<usize>,
    /// It starts with a bullet; `*` and `+` do not count.
    pub(super) item: bool,
    /// It ends with a full stop or semicolon.
    pub(super) closed: bool,
    /// It is in the first person.
    pub(super) personal: bool,
    /// Its first date unit.
    pub(super) time: Option<usize>,
    /// The union of its words' categories.
    pub(super) kinds: u32,
    /// The section, from the last heading above it.
    pub(super) section: char,
    /// It is a section heading.
    pub(super) heading: bool,
    /// It contains an email address or URL.
    pub(super) contact: bool,
    /// Distance in lines to the nearest date above and below.
    pub(super) above: usize,
    pub(super) below: usize,
}

/// The words between two separators.
#[derive(Debug)]
pub(super) struct LinePart {
    pub(super) units: Range<usize>,
    pub(super) kinds: u32,
    pub(super) shape: char,
}

/// An analysed CV.
#[derive(Debug)]
pub(super) struct CvPage<'a> {
    pub(super) document: &'a Document,
    pub(super) units: Vec<CvUnit>,
    pub(super) parts: Vec<LinePart>,
    pub(super) lines: Vec<CvLine>,
    /// Indexes of date units, and of units after an empty line.
    times: Vec<usize>,
    blanks: Vec<usize>,
}

/// Company suffixes.
pub(super) const LEGAL: WordList = WordList::of("inc llc llp ltd plc gmbh corp pvt pte");

/// Distances to a date are capped at this many lines.
const NEAR: usize = 5;

impl CvDate {
    pub(super) fn from(&self) -> YearMonth {
        match self {
            CvDate::Period(period) => period.from,
            CvDate::One(date) => *date,
        }
    }

    pub(super) fn to(&self) -> PeriodEnd {
        match self {
            CvDate::Period(period) => period.to,
            CvDate::One(date) => PeriodEnd::At(*date),
        }
    }
}

/// Counts the sorted indexes that are in a range.
fn within(places: &[usize], range: Range<usize>) -> usize {
    let before = |at: usize| places.partition_point(|place| *place < at);
    before(range.end).saturating_sub(before(range.start))
}

impl<'a> CvPage<'a> {
    pub(super) fn read(document: &'a Document) -> CvPage<'a> {
        CvPage::with_dates(document, &[])
    }

    /// Reads a page on which these dates, in text order, replace any others in their place.
    pub(super) fn with_dates(document: &'a Document, local: &[LocalDate]) -> CvPage<'a> {
        let text: Vec<char> = document.text.chars().collect();
        let mut page = CvPage {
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
                Some(period) => (period.tokens.clone(), Some(CvDate::Period(period))),
                None => match dates::date_at(document, at) {
                    Some((date, end)) => (at..end, Some(CvDate::One(date))),
                    None => (at..at + 1, None),
                },
            };
            let next = local.get(local.partition_point(|date| date.tokens.start < at));
            let (tokens, time) = match next.filter(|date| date.tokens.start < tokens.end) {
                Some(date) => (at..date.tokens.end, Some(date.time.clone())),
                None => (tokens, time),
            };
            at = tokens.end;
            page.push(&text, tokens, time);
        }
        for at in page.times.clone() {
            page.continue_line(&text, at);
        }
        page.times.retain(|at| page.units[*at].time.is_some());
        page.measure(&text);
        page
    }

    /// Completes a date whose cell ends with a dash: "2021 –". The end may be in the first or last
    /// cell of the next line.
    fn continue_line(&mut self, text: &[char], at: usize) {
        let unit = &self.units[at];
        let Some(CvDate::One(from)) = unit.time else { return };
        let following = self.between(text, unit.tokens.end).iter();
        let cell: Vec<char> = following.take_while(|c| !"\n\t".contains(**c)).copied().collect();
        let ends = cell.len() < self.between(text, unit.tokens.end).len()
            || cell.ends_with(&[' '; 3])
            || at + 1 == self.units.len();
        if !ends || !matches!(cell.iter().collect::<String>().trim(), "-" | "–" | "—") {
            return;
        }
        let end = |at: usize| match self.units[at].time {
            Some(CvDate::One(to)) if to >= from => Some((at, PeriodEnd::At(to))),
            None if dates::is_now(self.word(Some(at))) => Some((at, PeriodEnd::Now)),
            _ => None,
        };
        // The end must fill its cell: "Won the award in 2021" ends nothing.
        let alone = |at: &usize| self.gap(*at) >= Gap::Cell && self.gap(at + 1) >= Gap::Cell;
        let below =
            self.lines.get(unit.line + 1).map(|line| [line.units.start, line.units.end - 1]);
        let found = below.into_iter().flatten().filter(alone).find_map(end);
        let to = found.map_or(PeriodEnd::Now, |(_, to)| to);
        self.units[at].time =
            Some(CvDate::Period(DatePeriod { tokens: unit.tokens.clone(), from, to }));
        if let Some((rest, _)) = found {
            (self.units[rest].time, self.units[rest].shape) = (None, 't');
        }
    }

    /// Counts the dates among these units.
    pub(super) fn times_in(&self, units: Range<usize>) -> usize {
        within(&self.times, units)
    }

    /// Whether an empty line precedes any of these units.
    pub(super) fn is_parted(&self, units: Range<usize>) -> bool {
        within(&self.blanks, units) > 0
    }

    /// The separator before a unit, or a blank line after the last one.
    pub(super) fn gap(&self, at: usize) -> Gap {
        self.units.get(at).map_or(Gap::Blank, |unit| unit.gap)
    }

    /// Whether a token is in a running header or footer: a line with "CV" or "page" that ends in a
    /// page number.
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
        // A trailing date is not a page number: "CV writer, 03/2019 – 06/20".
        self.units[line.units.end - 1].time.is_none()
            && numbers(tokens.end - 1)
            && (tokens.start..tokens.end - 1).any(names)
    }

    /// The tokens of some units.
    pub(super) fn tokens(&self, units: &Range<usize>) -> Range<usize> {
        self.units[units.start].tokens.start..self.units[units.end - 1].tokens.end
    }

    /// The units of some tokens.
    pub(super) fn units_of(&self, tokens: &Range<usize>) -> Range<usize> {
        let before = |token: usize| self.units.partition_point(|unit| unit.tokens.start < token);
        before(tokens.start)..before(tokens.end)
    }

    /// Whether any of these units has one of these categories.
    pub(super) fn has_kind(&self, units: &Range<usize>, kinds: u32) -> bool {
        self.units[units.clone()].iter().any(|unit| unit.kinds & kinds > 0)
    }

    /// Whether these units only name a place: "Leeds, UK", "Greater Boston Area".
    pub(super) fn is_place(&self, units: &Range<usize>) -> bool {
        const AROUND: WordList =
            WordList::of("area bay city district greater hybrid metropolitan region remote");
        let is_place = |at: usize| self.units[at].kinds & vocabulary::PLACE > 0;
        units.clone().all(|at| is_place(at) || AROUND.has(self.word(Some(at))))
    }

    fn push(&mut self, text: &[char], tokens: Range<usize>, time: Option<CvDate>) {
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
            self.lines.push(CvLine {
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
            self.parts.push(LinePart { units: units..units, kinds: 0, shape: '-' });
        }
        let (line, part) = (self.lines.len() - 1, self.parts.len() - 1);
        let shape = self.shape_of(text, &tokens, time.is_some());
        let kinds = if time.is_some() { 0 } else { vocabulary::kinds(word) };
        self.units.push(CvUnit { tokens, time, line, part, kinds, shape, gap });
        self.parts[part].units.end = units + 1;
        self.parts[part].kinds |= kinds;
        self.lines[line].units.end = units + 1;
        self.lines[line].parts.end = part + 1;
        self.tag_multi_word_names(part);
    }

    /// Categorises multi-word names at the end of a part: "Mountain View".
    fn tag_multi_word_names(&mut self, part: usize) {
        const WORDS_MAX: usize = 3;
        let Range { start, end } = self.parts[part].units;
        for first in start.max(end.saturating_sub(WORDS_MAX))..end - 1 {
            let words: Vec<&str> = (first..end).map(|at| self.word(Some(at))).collect();
            let kinds = vocabulary::kinds(&words.join(" "));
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

    /// The characters between a token and the previous one.
    fn between<'b>(&self, text: &'b [char], at: usize) -> &'b [char] {
        let tokens = &self.document.tokens;
        let from = at.checked_sub(1).map_or(0, |before| tokens[before].to as usize);
        let to = tokens.get(at).map_or(text.len(), |next| next.from as usize);
        text.get(from..to).unwrap_or_default()
    }

    /// Computes the properties of lines and parts once all units are read.
    fn measure(&mut self, text: &[char]) {
        let (mut section, mut large) = ('n', false);
        for at in 0..self.lines.len() {
            let line = &self.lines[at];
            let units = &self.units[line.units.clone()];
            let tokens = units[0].tokens.start..units[units.len() - 1].tokens.end;
            // In a margin column, only main headings count.
            let cell = units.iter().skip(1).position(|unit| unit.gap == Gap::Cell);
            let first = &units[..cell.map_or(units.len(), |at| at + 1)];
            let capitals = first.iter().all(|unit| unit.shape == 'A');
            let heading = vocabulary::heading(
                self.document,
                &(tokens.start..first[first.len() - 1].tokens.end),
            );
            let heading = heading.filter(|kind| cell.is_none() || capitals || "WS".contains(*kind));
            let heading = heading.filter(|_| !line.item || capitals);
            // "Achievements" below "EXPERIENCE" is a subheading of a job.
            if let Some(kind) = heading.filter(|kind| capitals || !large || "WS".contains(*kind)) {
                (section, large) = (kind, capitals);
            }
            let mut following = self.between(text, tokens.end).iter().take_while(|c| **c != '\n');
            let closed = following.any(|c| matches!(c, '.' | ';'));
            let personal = tokens.clone().any(|at| vocabulary::is_personal(self.document, at));
            let time = units.iter().position(|unit| unit.time.is_some());
            let from = self.document.tokens[tokens.start].from as usize;
            let to = self.document.tokens[tokens.end - 1].to as usize;
            let own = &text[from..to];
            let mail = |three: &[char]| three[1] == '@' && three[0] != ' ' && three[2] != ' ';
            let address = |three: &[char]| {
                mail(three) || *three == ['w', 'w', 'w'] || *three == [':', '/', '/']
            };
            let contact = own.windows(3).any(address);
            self.lines[at] = CvLine {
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
        // Distinguish a CV without dates from a line that is far from one.
        let far = NEAR + usize::from(self.times.is_empty());
        let next =
            |last: usize, line: &CvLine| if line.time.is_some() { 0 } else { (last + 1).min(far) };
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
        self.shape_parts();
    }

    fn shape_parts(&mut self) {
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
