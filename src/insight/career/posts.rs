//! Posts and studies, put together around the times of a CV.
//!
//! People write a post in one line or in four and in any order, but the same way throughout. So all
//! names near a time are weighed as its title and as its employer: by what the first model says of
//! them, by their place, and by what stands in the same place beside the other times.

use std::collections::HashMap;
use std::ops::Range;

use super::model::{Model, Piece, Said, What};
use super::names::{Names, Slot, level};
use super::page::{Page, Time};
use super::seen::See;
use crate::domain::career::Kind;
use crate::insight::dates::{Date, End, is_now};
use crate::insight::lexicon::List;

/// A time that may be a post's.
#[derive(Clone, Debug)]
pub(super) struct Anchor {
    /// The unit of its time, or of its beginning and of its end.
    pub(super) times: Vec<usize>,
    /// The first model took it for a post's.
    pub(super) tagged: bool,
    /// How likely it is a post's, of work and of studies.
    pub(super) likely: [i32; 2],
    pub(super) begun: Option<Date>,
    pub(super) ended: Option<End>,
    /// The names near it.
    pub(super) names: Range<usize>,
    /// How surely an employer stands above the first time of its section, and below the last one.
    ends: [i32; 2],
}

/// What is taken for a title, or for an employer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Pick {
    /// The CV does not say.
    None,
    /// The employer of the post before.
    Again,
    /// A name, by its number.
    Name(usize),
}

/// A pick and its weight.
type Weighed = (i32, Pick);

/// The best picks for a time, for each of [`Slot::ALL`].
pub(super) type Best = [Vec<Weighed>; 2];

/// What may be a post in a CV.
#[derive(Debug)]
pub(super) struct Posts<'a> {
    pub(super) page: &'a Page<'a>,
    pub(super) names: Names,
    pub(super) anchors: Vec<Anchor>,
    /// How likely what stands in a place beside a time is a title, and an employer: for each time,
    /// and the sum for all with their number.
    there: HashMap<(usize, Place), [i32; 2]>,
    like: HashMap<Place, ([i32; 2], i32)>,
}

/// Lines from a time, parts from the line's beginning or from the time, and how many parts.
pub(super) type Place = (i32, i32, usize);

/// Names are looked for in so many lines to each side of a time, and no more names than that.
const LINES: usize = 4;
const NAMES: usize = 120;

/// Times that are looked at: more than anybody had posts. Publications have more.
const TIMES_MAX: usize = 200;

/// A year alone stands in its middle, so an end may seem to lie before its beginning.
const YEAR_ALONE: i64 = 6;

/// Titles and employers that are looked at together.
const BEST: usize = 6;

/// A name that is surely one counts no more than this for its place.
const SURE: i32 = 4_000;

impl<'a> Posts<'a> {
    pub(super) fn of(page: &'a Page<'a>, said: &Said, pieces: &[Piece]) -> Posts<'a> {
        let names = Names::read(page, said, pieces);
        let anchors = anchors(page, said, pieces);
        let (there, like) = Default::default();
        let mut posts = Posts { page, names, anchors, there, like };
        for at in 0..posts.anchors.len() {
            posts.anchors[at].names = posts.near(&posts.anchors[at]);
            for name in posts.anchors[at].names.clone() {
                let own = Slot::ALL
                    .map(|slot| slot.in_any(&posts.names.all[name].likely).clamp(-SURE, SURE));
                for place in posts.places(at, name) {
                    let best = posts.there.entry((at, place)).or_insert(own);
                    *best = [0, 1].map(|slot| best[slot].max(own[slot]));
                }
            }
        }
        let sections: Vec<char> = (0..posts.anchors.len()).map(|at| posts.section(at)).collect();
        let mut first = 0;
        for same in sections.chunk_by(|one, next| one == next) {
            let all = first..first + same.len();
            let time = |at: usize| posts.anchors[at].times[0];
            let above = posts.employer(first, 0..time(first));
            let below = posts.employer(all.end - 1, time(all.end - 1)..usize::MAX);
            first = all.end;
            posts.anchors[all].iter_mut().for_each(|anchor| anchor.ends = [above, below]);
        }
        for ((_, place), own) in &posts.there {
            let (sums, count) = posts.like.entry(*place).or_default();
            sums.iter_mut().zip(own).for_each(|(sum, own)| *sum += own);
            *count += 1;
        }
        posts
    }

    /// The names near a time.
    fn near(&self, anchor: &Anchor) -> Range<usize> {
        let page = self.page;
        let line = |at: usize| page.units[anchor.times[at]].line;
        let first = line(0).saturating_sub(LINES);
        let last = (line(anchor.times.len() - 1) + LINES).min(page.lines.len() - 1);
        let before = |unit: usize| self.names.all.partition_point(|name| name.units.start < unit);
        let at = before(anchor.times[0]);
        let from = before(page.lines[first].units.start).max(at.saturating_sub(NAMES));
        from..before(page.lines[last].units.end).min(at + NAMES)
    }

    /// How surely an employer's name stands near a time, within these units.
    fn employer(&self, anchor: usize, within: Range<usize>) -> i32 {
        let names = self.names.all[self.anchors[anchor].names.clone()].iter();
        let sure = names.filter(|name| within.contains(&name.units.start)).map(|name| {
            let [title, employer] = Slot::ALL.map(|slot| slot.in_any(&name.likely));
            level(employer.min(employer - title))
        });
        sure.max().unwrap_or(-1).clamp(-1, 3)
    }

    pub(super) fn place(&self, anchor: usize, name: usize) -> Place {
        let time = &self.page.units[self.anchors[anchor].times[0]];
        let name = &self.names.all[name];
        let line = self.page.units[name.units.start].line;
        let lines = line as i32 - time.line as i32;
        let from = if lines == 0 { time.part } else { self.page.lines[line].parts.start };
        (lines, (name.parts.start as i32 - from as i32).clamp(-5, 5), name.parts.len())
    }

    /// The place, and one that names the line and the number of parts only.
    fn places(&self, anchor: usize, name: usize) -> [Place; 2] {
        let place = self.place(anchor, name);
        [place, (place.0, i32::MAX, place.2)]
    }

    /// What is seen of a name beside a time.
    pub(super) fn look(&self, anchor: usize, name: usize, slot: Slot, see: See<'_>) {
        let page = self.page;
        let own = &self.names.all[name];
        let first = &page.units[own.units.start];
        let line = &page.lines[first.line];
        let closes = page.gap(own.units.end);
        let (lines, parts, count) = self.place(anchor, name);
        let tag = own.tag.map_or(0, |tag| 1 + u8::from(tag != slot));
        see(format_args!("{slot} at {lines} {parts}"));
        see(format_args!("{slot} at {lines} {parts} {count} {tag}"));
        see(format_args!("{slot} at {lines} {} {closes}", first.gap));
        let (timed, item) = (u8::from(line.time.is_some()), u8::from(line.item));
        see(format_args!("{slot} at {lines} line {timed}{item}{}", u8::from(line.closed)));
        let time = self.anchors[anchor].times[0];
        let (low, high) = (time.min(own.units.start), time.max(own.units.start));
        let times = page.times_in(low + 1..high).min(3);
        let blank = u8::from(page.is_parted(low + 1..high + 1));
        see(format_args!("{slot} between {times} {blank} {}", lines.signum()));
        let [above, below] = [low, high].map(|at| page.units[at].line);
        let headed = page.lines[above + 1..below + 1].iter().any(|line| line.heading);
        let [above, below] = self.anchors[anchor].ends;
        see(format_args!("{slot} side {} {above} {below}", lines.signum()));
        see(format_args!("{slot} headed {} {}", u8::from(headed), lines.signum()));
        // Another time may be nearer.
        let timed_line = |line: Option<usize>| {
            line.and_then(|at| page.lines.get(at)).is_some_and(|line| line.time.is_some())
        };
        let above = (1..=LINES).find(|far| timed_line(first.line.checked_sub(*far))).unwrap_or(9);
        let below = (1..=LINES).find(|far| timed_line(Some(first.line + far))).unwrap_or(9);
        see(format_args!("{slot} times {lines} {above} {below} {timed}"));
        let likely = level(slot.in_any(&own.likely));
        for (place, of) in self.places(anchor, name).into_iter().zip(["place", "line"]) {
            // The time's own names do not count.
            let own = self.there.get(&(anchor, place)).map_or(0, |own| own[slot as usize]);
            let (sums, count) = self.like.get(&place).copied().unwrap_or_default();
            let others = count - 1;
            let mean = (sums[slot as usize] - own).checked_div(others).map_or(9, level);
            let share = others * 4 / (self.anchors.len() as i32 - 1).max(1);
            see(format_args!("{slot} like {of} {mean} {}", share.min(4)));
            see(format_args!("{slot} like {of} {mean} likely {likely}"));
        }
    }

    /// What is seen where a post has no title or employer of its own.
    pub(super) fn look_at_none(&self, anchor: usize, slot: Slot, again: bool, see: See<'_>) {
        let none = if again { "again" } else { "none" };
        let names = &self.names.all[self.anchors[anchor].names.clone()];
        let best = names.iter().map(|name| level(slot.in_any(&name.likely))).max().unwrap_or(-9);
        see(format_args!("{slot} {none}"));
        see(format_args!("{slot} {none} {best}"));
        see(format_args!("{slot} {none} of {}", self.anchors.len().min(4)));
        if again {
            let last = anchor.saturating_sub(1);
            let time = |at: usize| self.anchors.get(at).map_or(usize::MAX, |one| one.times[0]);
            let line = |at: usize| self.page.units[time(at)].line;
            see(format_args!("{slot} {none} behind {}", (line(anchor) - line(last)).min(12) / 2));
            let tagged = u8::from(self.anchors[last].tagged);
            see(format_args!("{slot} {none} section {tagged} {best}"));
            // An employer of its own would stand between the times beside it.
            let before = self.employer(anchor, time(last)..time(anchor));
            let behind = self.employer(anchor, time(anchor)..time(anchor + 1));
            let [above, below] = self.anchors[anchor].ends;
            see(format_args!("{slot} {none} beside {before} {behind}"));
            see(format_args!("{slot} {none} beside {before} {behind} ends {above} {below}"));
        }
    }

    /// What the heading above a time is about.
    fn section(&self, anchor: usize) -> char {
        let time = &self.page.units[self.anchors[anchor].times[0]];
        self.page.lines[time.line].section
    }

    /// Whether a time may be of the employer before: that one ends where a heading stands.
    pub(super) fn goes_on(&self, anchor: usize) -> bool {
        anchor.checked_sub(1).is_some_and(|last| self.section(last) == self.section(anchor))
    }

    /// The best titles and employers for all times, each for itself.
    pub(super) fn best(&self, model: &Model) -> Vec<Best> {
        // What a name shows of itself counts for all times near it.
        let mut own: Vec<Option<[i32; 2]>> = vec![None; self.names.all.len()];
        let mut all = Vec::new();
        for (at, anchor) in self.anchors.iter().enumerate() {
            all.push(Slot::ALL.map(|slot| {
                let mut options: Vec<Weighed> = Vec::new();
                options
                    .push((model.weigh(|see| self.look_at_none(at, slot, false, see)), Pick::None));
                if slot == Slot::Employer && self.goes_on(at) {
                    options.push((
                        model.weigh(|see| self.look_at_none(at, slot, true, see)),
                        Pick::Again,
                    ));
                }
                for name in anchor.names.clone() {
                    let own = own[name].get_or_insert_with(|| {
                        Slot::ALL.map(|slot| {
                            model.weigh(|see| self.names.look(self.page, name, slot, see))
                        })
                    });
                    let beside = model.weigh(|see| self.look(at, name, slot, see));
                    options.push((own[slot as usize] + beside, Pick::Name(name)));
                }
                options.sort_by_key(|one| std::cmp::Reverse(one.0));
                options.truncate(BEST);
                options
            }));
        }
        all
    }
}

/// Whether no word says of a date that something began then: "2019" alone is all of the time.
fn is_bare(page: &Page<'_>, at: usize) -> bool {
    const BEGINS: List = List::of("from start started starting joined joining in ab");
    let mut near = at.saturating_sub(3)..at + 4;
    let says = |near: usize| {
        let word = page.word(Some(near));
        is_now(word) || near < at && BEGINS.has(word)
    };
    !page.lines[page.units[at].line].personal && !near.any(says)
}

/// The times of a page; a beginning and the end behind it are one.
fn anchors(page: &Page<'_>, said: &Said, pieces: &[Piece]) -> Vec<Anchor> {
    let mut anchors: Vec<Anchor> = Vec::new();
    let mut open: Option<(Kind, Date)> = None;
    let is_period = |piece: &Piece| {
        let time = &page.units[piece.units.start].time;
        piece.is() == What::Time(Kind::Work) && matches!(time, Some(Time::Period(_)))
    };
    let periods = pieces.iter().any(is_period);
    for piece in pieces {
        let at = piece.units.start;
        let Some(time) = &page.units[at].time else { continue };
        let ends = matches!(piece.is(), What::End(_));
        let begun = open.take().filter(|(kind, from)| {
            piece.is() == What::End(*kind) && time.from().months() + YEAR_ALONE >= from.months()
        });
        if begun.is_some()
            && let Some(last) = anchors.last_mut()
        {
            last.times.push(at);
            last.ended = Some(time.to());
            continue;
        }
        if let What::Begin(kind) = piece.is() {
            open = Some((kind, time.from()));
        }
        let sum = |what: usize| said.own[at][what] + said.begins[at][what] + said.ends[at][what];
        let likely = |whats: Range<usize>| whats.map(sum).max().unwrap_or(0) - sum(0);
        // Whoever gives no periods gives the years in which posts began.
        let one = matches!(time, Time::One(_)) && piece.is() != What::Time(Kind::Study) && !ends;
        let begins = one && (!periods || open.is_some() && !is_bare(page, at));
        anchors.push(Anchor {
            times: vec![at],
            tagged: piece.what > 0,
            likely: [likely(5..8), likely(8..11)],
            begun: (!ends).then(|| time.from()),
            ended: (!begins).then(|| time.to()),
            names: 0..0,
            ends: [0; 2],
        });
    }
    if anchors.len() > TIMES_MAX {
        anchors.retain(|anchor| anchor.tagged);
        anchors.truncate(TIMES_MAX);
    }
    anchors
}
