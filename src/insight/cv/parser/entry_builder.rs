//! Builds candidate jobs and studies around the dates of a CV.
//!
//! An entry may take one line or four, in any order, but a CV uses one layout throughout. So each
//! name near a date is scored as its title and as its employer, using the tagger's scores, the
//! name's position, and what is at the same position for the other dates.

use std::collections::HashMap;
use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;

use super::features::EmitFeature;
use super::layout::{CvDate, CvPage};
use super::name_candidates::{NameCandidates, NameSlot, level};
use super::tagger::{CvModel, CvSegment, PageScores, SegmentLabel};
use crate::text::dates::{PeriodEnd, YearMonth, is_now};
use crate::text::lexicon::WordList;

/// A date that may belong to an entry.
#[derive(Clone, Debug)]
pub(super) struct DateAnchor {
    /// Its unit, or the units of its start and end.
    pub(super) times: Vec<usize>,
    /// Whether the tagger labelled it as an entry's date.
    pub(super) tagged: bool,
    /// Its scores as a work date and as a study date.
    pub(super) likely: [i32; 2],
    pub(super) begun: Option<YearMonth>,
    pub(super) ended: Option<PeriodEnd>,
    /// The candidate names near it.
    pub(super) names: Range<usize>,
    /// Evidence for an employer above the first date of its section, and below the last.
    ends: [i32; 2],
}

/// The choice of a title or an employer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NamePick {
    /// The CV gives none.
    None,
    /// The previous entry's employer.
    Again,
    /// A candidate name, by index.
    Name(usize),
}

/// A pick with its score.
type ScoredPick = (i32, NamePick);

/// The best picks for a date, for each of [`NameSlot::ALL`].
pub(super) type BestPicks = [Vec<ScoredPick>; 2];

/// The candidate entries of a CV.
#[derive(Debug)]
pub(super) struct EntryCandidates<'a> {
    pub(super) page: &'a CvPage<'a>,
    pub(super) names: NameCandidates,
    pub(super) anchors: Vec<DateAnchor>,
    /// Title and employer scores by relative position: per date, and summed over all dates with
    /// their count.
    position_scores: HashMap<(usize, RelativePosition), [i32; 2]>,
    position_totals: HashMap<RelativePosition, ([i32; 2], i32)>,
}

/// Line offset from a date, part offset from the date or the line's start, and length in parts.
pub(super) type RelativePosition = (i32, i32, usize);

/// Search limits on each side of a date, in lines and in names.
const LINES: usize = 4;
const NAMES: usize = 120;

/// Maximum dates examined: more than any career has, though a publication list may exceed it.
const TIMES_MAX: usize = 200;

/// Tolerance in months. A bare year counts as mid-year, so an end can seem to precede its start.
const YEAR_ALONE: i64 = 6;

/// Top picks per slot that are scored as pairs.
const BEST: usize = 6;

/// Caps one name's contribution to the score of its position.
const NAME_SCORE_MAX: i32 = 4_000;

impl<'a> EntryCandidates<'a> {
    pub(super) fn of(
        page: &'a CvPage<'a>,
        scores: &PageScores,
        pieces: &[CvSegment],
    ) -> EntryCandidates<'a> {
        let names = NameCandidates::read(page, scores, pieces);
        let anchors = anchors(page, scores, pieces);
        let (position_scores, position_totals) = Default::default();
        let mut posts = EntryCandidates { page, names, anchors, position_scores, position_totals };
        for at in 0..posts.anchors.len() {
            posts.anchors[at].names = posts.near(&posts.anchors[at]);
            for name in posts.anchors[at].names.clone() {
                let own = NameSlot::ALL.map(|slot| {
                    slot.in_any(&posts.names.all[name].likely)
                        .clamp(-NAME_SCORE_MAX, NAME_SCORE_MAX)
                });
                for place in posts.places(at, name) {
                    let best = posts.position_scores.entry((at, place)).or_insert(own);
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
        for ((_, place), own) in &posts.position_scores {
            let (sums, count) = posts.position_totals.entry(*place).or_default();
            sums.iter_mut().zip(own).for_each(|(sum, own)| *sum += own);
            *count += 1;
        }
        posts
    }

    /// The candidate names near a date.
    fn near(&self, anchor: &DateAnchor) -> Range<usize> {
        let page = self.page;
        let line = |at: usize| page.units[anchor.times[at]].line;
        let first = line(0).saturating_sub(LINES);
        let last = (line(anchor.times.len() - 1) + LINES).min(page.lines.len() - 1);
        let before = |unit: usize| self.names.all.partition_point(|name| name.units.start < unit);
        let at = before(anchor.times[0]);
        let from = before(page.lines[first].units.start).max(at.saturating_sub(NAMES));
        from..before(page.lines[last].units.end).min(at + NAMES)
    }

    /// Bucketed evidence for an employer's name near a date, within these units.
    fn employer(&self, anchor: usize, within: Range<usize>) -> i32 {
        let names = self.names.all[self.anchors[anchor].names.clone()].iter();
        let capped = names.filter(|name| within.contains(&name.units.start)).map(|name| {
            let [title, employer] = NameSlot::ALL.map(|slot| slot.in_any(&name.likely));
            level(employer.min(employer - title))
        });
        capped.max().unwrap_or(-1).clamp(-1, 3)
    }

    pub(super) fn place(&self, anchor: usize, name: usize) -> RelativePosition {
        let time = &self.page.units[self.anchors[anchor].times[0]];
        let name = &self.names.all[name];
        let line = self.page.units[name.units.start].line;
        let lines = line as i32 - time.line as i32;
        let from = if lines == 0 { time.part } else { self.page.lines[line].parts.start };
        (lines, (name.parts.start as i32 - from as i32).clamp(-5, 5), name.parts.len())
    }

    /// The exact position, and a coarser one with only the line and the length.
    fn places(&self, anchor: usize, name: usize) -> [RelativePosition; 2] {
        let place = self.place(anchor, name);
        [place, (place.0, i32::MAX, place.2)]
    }

    /// Emits the features of a name relative to a date.
    pub(super) fn emit_features(
        &self,
        anchor: usize,
        name: usize,
        slot: NameSlot,
        emit: EmitFeature<'_>,
    ) {
        let page = self.page;
        let own = &self.names.all[name];
        let first = &page.units[own.units.start];
        let line = &page.lines[first.line];
        let closes = page.gap(own.units.end);
        let (lines, parts, count) = self.place(anchor, name);
        let tag = own.tag.map_or(0, |tag| 1 + u8::from(tag != slot));
        emit(format_args!("{slot} at {lines} {parts}"));
        emit(format_args!("{slot} at {lines} {parts} {count} {tag}"));
        emit(format_args!("{slot} at {lines} {} {closes}", first.gap));
        let (timed, item) = (u8::from(line.time.is_some()), u8::from(line.item));
        emit(format_args!("{slot} at {lines} line {timed}{item}{}", u8::from(line.closed)));
        let time = self.anchors[anchor].times[0];
        let (low, high) = (time.min(own.units.start), time.max(own.units.start));
        let times = page.times_in(low + 1..high).min(3);
        let blank = u8::from(page.is_parted(low + 1..high + 1));
        emit(format_args!("{slot} between {times} {blank} {}", lines.signum()));
        let [above, below] = [low, high].map(|at| page.units[at].line);
        let headed = page.lines[above + 1..below + 1].iter().any(|line| line.heading);
        let [above, below] = self.anchors[anchor].ends;
        emit(format_args!("{slot} side {} {above} {below}", lines.signum()));
        emit(format_args!("{slot} headed {} {}", u8::from(headed), lines.signum()));
        // Another date may be nearer.
        let timed_line = |line: Option<usize>| {
            line.and_then(|at| page.lines.get(at)).is_some_and(|line| line.time.is_some())
        };
        let above = (1..=LINES).find(|far| timed_line(first.line.checked_sub(*far))).unwrap_or(9);
        let below = (1..=LINES).find(|far| timed_line(Some(first.line + far))).unwrap_or(9);
        emit(format_args!("{slot} times {lines} {above} {below} {timed}"));
        let likely = level(slot.in_any(&own.likely));
        for (place, of) in self.places(anchor, name).into_iter().zip(["place", "line"]) {
            // Exclude this date's own names.
            let own =
                self.position_scores.get(&(anchor, place)).map_or(0, |own| own[slot as usize]);
            let (sums, count) = self.position_totals.get(&place).copied().unwrap_or_default();
            let others = count - 1;
            let mean = (sums[slot as usize] - own).checked_div(others).map_or(9, level);
            let share = others * 4 / (self.anchors.len() as i32 - 1).max(1);
            emit(format_args!("{slot} like {of} {mean} {}", share.min(4)));
            emit(format_args!("{slot} like {of} {mean} likely {likely}"));
        }
    }

    /// Emits the features for an entry without a title or employer of its own.
    pub(super) fn emit_absent_features(
        &self,
        anchor: usize,
        slot: NameSlot,
        again: bool,
        emit: EmitFeature<'_>,
    ) {
        let none = if again { "again" } else { "none" };
        let names = &self.names.all[self.anchors[anchor].names.clone()];
        let best = names.iter().map(|name| level(slot.in_any(&name.likely))).max().unwrap_or(-9);
        emit(format_args!("{slot} {none}"));
        emit(format_args!("{slot} {none} {best}"));
        emit(format_args!("{slot} {none} of {}", self.anchors.len().min(4)));
        if again {
            let last = anchor.saturating_sub(1);
            let time = |at: usize| self.anchors.get(at).map_or(usize::MAX, |one| one.times[0]);
            let line = |at: usize| self.page.units[time(at)].line;
            emit(format_args!("{slot} {none} behind {}", (line(anchor) - line(last)).min(12) / 2));
            let tagged = u8::from(self.anchors[last].tagged);
            emit(format_args!("{slot} {none} section {tagged} {best}"));
            // Its own employer would be between the neighbouring dates.
            let before = self.employer(anchor, time(last)..time(anchor));
            let employer_after = self.employer(anchor, time(anchor)..time(anchor + 1));
            let [above, below] = self.anchors[anchor].ends;
            emit(format_args!("{slot} {none} beside {before} {employer_after}"));
            emit(format_args!(
                "{slot} {none} beside {before} {employer_after} ends {above} {below}"
            ));
        }
    }

    /// The section that a date is in.
    fn section(&self, anchor: usize) -> char {
        let time = &self.page.units[self.anchors[anchor].times[0]];
        self.page.lines[time.line].section
    }

    /// Whether a date can share the previous date's employer, which needs the same section.
    pub(super) fn can_share_employer(&self, anchor: usize) -> bool {
        anchor.checked_sub(1).is_some_and(|last| self.section(last) == self.section(anchor))
    }

    /// The best titles and employers for each date, scored independently.
    pub(super) fn best(&self, model: &CvModel) -> Vec<BestPicks> {
        // Cache each name's own score, which is the same for all dates.
        let mut own: Vec<Option<[i32; 2]>> = vec![None; self.names.all.len()];
        let mut all = Vec::new();
        for (at, anchor) in self.anchors.iter().enumerate() {
            all.push(NameSlot::ALL.map(|slot| {
                let mut options: Vec<ScoredPick> = Vec::new();
                options.push((
                    model.weigh(|emit| self.emit_absent_features(at, slot, false, emit)),
                    NamePick::None,
                ));
                if slot == NameSlot::Employer && self.can_share_employer(at) {
                    options.push((
                        model.weigh(|emit| self.emit_absent_features(at, slot, true, emit)),
                        NamePick::Again,
                    ));
                }
                for name in anchor.names.clone() {
                    let own = own[name].get_or_insert_with(|| {
                        NameSlot::ALL.map(|slot| {
                            model
                                .weigh(|emit| self.names.emit_features(self.page, name, slot, emit))
                        })
                    });
                    let relative_score =
                        model.weigh(|emit| self.emit_features(at, name, slot, emit));
                    options.push((own[slot as usize] + relative_score, NamePick::Name(name)));
                }
                options.sort_by_key(|one| std::cmp::Reverse(one.0));
                options.truncate(BEST);
                options
            }));
        }
        all
    }
}

/// Whether no nearby word marks a date as a start. A bare "2019" is the whole period.
fn is_bare(page: &CvPage<'_>, at: usize) -> bool {
    const BEGINS: WordList = WordList::of("from start started starting joined joining in ab");
    let mut near = at.saturating_sub(3)..at + 4;
    let marks_start = |near: usize| {
        let word = page.word(Some(near));
        is_now(word) || near < at && BEGINS.has(word)
    };
    !page.lines[page.units[at].line].personal && !near.any(marks_start)
}

/// The date anchors of a page. A start and the end that follows it form one anchor.
fn anchors(page: &CvPage<'_>, scores: &PageScores, pieces: &[CvSegment]) -> Vec<DateAnchor> {
    let mut anchors: Vec<DateAnchor> = Vec::new();
    let mut open: Option<(CareerStageKind, YearMonth)> = None;
    let is_period = |piece: &CvSegment| {
        let time = &page.units[piece.units.start].time;
        piece.is() == SegmentLabel::Time(CareerStageKind::Work)
            && matches!(time, Some(CvDate::Period(_)))
    };
    let periods = pieces.iter().any(is_period);
    for piece in pieces {
        let at = piece.units.start;
        let Some(time) = &page.units[at].time else { continue };
        let ends = matches!(piece.is(), SegmentLabel::End(_));
        let begun = open.take().filter(|(kind, from)| {
            piece.is() == SegmentLabel::End(*kind)
                && time.from().months() + YEAR_ALONE >= from.months()
        });
        if begun.is_some()
            && let Some(last) = anchors.last_mut()
        {
            last.times.push(at);
            last.ended = Some(time.to());
            continue;
        }
        if let SegmentLabel::Begin(kind) = piece.is() {
            open = Some((kind, time.from()));
        }
        let sum =
            |what: usize| scores.own[at][what] + scores.begins[at][what] + scores.ends[at][what];
        let likely = |labels: Range<usize>| labels.map(sum).max().unwrap_or(0) - sum(0);
        // In a CV without periods, single dates are start dates.
        let one = matches!(time, CvDate::One(_))
            && piece.is() != SegmentLabel::Time(CareerStageKind::Study)
            && !ends;
        let begins = one && (!periods || open.is_some() && !is_bare(page, at));
        anchors.push(DateAnchor {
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
