//! Candidate titles and employers in a CV, and their features.

use std::fmt;
use std::ops::Range;

use super::features::EmitFeature;
use super::layout::{CvPage, Gap};
use super::tagger::{CvSegment, NameScores, PageScores, SegmentLabel, WORDS_MAX, likely};
use super::vocabulary;

/// The role of a name in an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NameSlot {
    /// A title, or a degree.
    Title,
    /// An employer, or a school.
    Employer,
}

/// A span that may be a title or an employer.
#[derive(Clone, Debug)]
pub(super) struct NameCandidate {
    pub(super) units: Range<usize>,
    pub(super) likely: NameScores,
    /// The tagger's label for it, if any.
    pub(super) tag: Option<NameSlot>,
    pub(super) parts: Range<usize>,
}

/// All candidates of a page, in text order.
#[derive(Debug)]
pub(super) struct NameCandidates {
    pub(super) all: Vec<NameCandidate>,
    /// The tagger's scores for each part of the page.
    parts: Vec<NameScores>,
}

/// A name spans at most this many parts, unless the tagger finds it: "Cook, cleaner, driver".
const PARTS_MAX: usize = 3;

/// Place names that may follow an employer without punctuation: "Albert Heijn Rotterdam".
const TOWNS_MAX: usize = 2;

/// Buckets a score on a logarithmic scale.
pub(super) fn level(by: i32) -> i32 {
    let size = (by.unsigned_abs() / 400 + 1).ilog2() as i32;
    size.min(5) * by.signum()
}

impl NameSlot {
    pub(super) const ALL: [NameSlot; 2] = [NameSlot::Title, NameSlot::Employer];

    pub(super) fn of(what: SegmentLabel) -> Option<NameSlot> {
        match what {
            SegmentLabel::Role(_) => Some(NameSlot::Title),
            SegmentLabel::Employer(_) => Some(NameSlot::Employer),
            _ => None,
        }
    }

    /// The higher of this slot's work and study scores.
    pub(super) fn in_any(self, likely: &NameScores) -> i32 {
        let [work, study] = likely[self as usize];
        work.max(study)
    }
}

impl fmt::Display for NameSlot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            NameSlot::Title => "title",
            NameSlot::Employer => "employer",
        })
    }
}

impl NameCandidate {
    /// The study score minus the work score.
    pub(super) fn studies(&self, slot: NameSlot) -> i32 {
        let [work, study] = self.likely[slot as usize];
        study - work
    }
}

impl NameCandidates {
    pub(super) fn read(
        page: &CvPage<'_>,
        scores: &PageScores,
        pieces: &[CvSegment],
    ) -> NameCandidates {
        let mut all: Vec<(Range<usize>, Option<NameSlot>)> = Vec::new();
        let tagged = pieces
            .iter()
            .filter_map(|piece| Some((piece.units.clone(), NameSlot::of(piece.is())?)));
        all.extend(tagged.map(|(units, slot)| (units, Some(slot))));
        for line in &page.lines {
            for first in line.parts.clone() {
                let parts = page.parts[first..line.parts.end].iter().take(PARTS_MAX);
                let named = parts.take_while(|part| part.shape != 't');
                all.extend(named.map(|last| (page.parts[first].units.start..last.units.end, None)));
            }
        }
        for part in page.parts.iter().filter(|part| part.shape != 't') {
            let units = part.units.clone().rev();
            let towns = units.take_while(|at| page.units[*at].kinds & vocabulary::PLACE > 0);
            all.extend(towns.take(TOWNS_MAX).map(|at| (part.units.start..at, None)));
        }
        let is_name =
            |units: &Range<usize>| page.units[units.clone()].iter().all(|unit| unit.shape != 't');
        all.retain(|(units, _)| (1..=WORDS_MAX).contains(&units.len()) && is_name(units));
        // Tagged spans sort first, so they survive deduplication.
        all.sort_unstable_by_key(|(units, tag)| (units.start, units.end, tag.is_none()));
        all.dedup_by(|next, one| next.0 == one.0);
        let name = |(units, tag): (Range<usize>, Option<NameSlot>)| NameCandidate {
            likely: likely(&page.units, scores, &units),
            parts: page.units[units.start].part..page.units[units.end - 1].part + 1,
            units,
            tag,
        };
        let parts = page.parts.iter().map(|part| likely(&page.units, scores, &part.units));
        NameCandidates { all: all.into_iter().map(name).collect(), parts: parts.collect() }
    }

    /// Emits the features of a name that do not depend on a date.
    pub(super) fn emit_features(
        &self,
        page: &CvPage<'_>,
        name: usize,
        slot: NameSlot,
        emit: EmitFeature<'_>,
    ) {
        let own = &self.all[name];
        let [title, employer] = NameSlot::ALL.map(|slot| level(slot.in_any(&own.likely)));
        let likely = [title, employer][slot as usize];
        let tag = own.tag.map_or(0, |tag| 1 + u8::from(tag != slot));
        emit(format_args!("{slot} likely {likely} {tag}"));
        emit(format_args!("{slot} likely {title} and {employer}"));
        let units = &page.units[own.units.clone()];
        let (first, last) = (&units[0], &units[units.len() - 1]);
        let (line, part) = (&page.lines[first.line], &page.parts[own.parts.start]);
        let closes = page.gap(own.units.end);
        let begins = u8::from(part.units.start == own.units.start);
        let ends = u8::from(page.parts[own.parts.end - 1].units.end == own.units.end);
        emit(format_args!("{slot} parts {} {begins}{ends}", own.parts.len()));
        let item = u8::from(line.item);
        emit(format_args!("{slot} line {item} {}", line.units.len().min(30) / 5));
        emit(format_args!("{slot} contact {}", u8::from(line.contact)));
        emit(format_args!("{slot} heading {} {}", u8::from(line.heading), line.section));
        let any = units.iter().fold(0, |all, unit| all | unit.kinds);
        let every = units.iter().fold(u32::MAX, |all, unit| all & unit.kinds);
        emit(format_args!("{slot} any {any} {}", part.shape));
        emit(format_args!("{slot} every {every} {}", units.len().min(4)));
        emit(format_args!("{slot} every {every} likely {likely}"));
        let word = |at: Option<usize>| page.word(at);
        emit(format_args!("{slot} first {}", word(Some(own.units.start))));
        emit(format_args!("{slot} last {}", word(Some(own.units.end - 1))));
        emit(format_args!("{slot} before {} {}", word(own.units.start.checked_sub(1)), first.gap));
        emit(format_args!("{slot} after {} {closes}", word(Some(own.units.end))));
        // A town may be part of a name, or follow it.
        let next = page.units.get(own.units.end).filter(|_| closes == Gap::Space);
        let next = next.map_or(0, |next| 1 + (next.kinds & vocabulary::PLACE));
        let town = last.kinds & vocabulary::PLACE;
        let small = units.len().checked_sub(2).map_or('-', |at| units[at].shape);
        emit(format_args!("{slot} town {town} {next} {small}"));
        emit(format_args!("{slot} town {town} {next} school {}", any & vocabulary::SCHOOL));
        let within = |at: &usize| line.parts.contains(at);
        let before = own.parts.start.checked_sub(1).filter(within);
        for (side, at, gap) in
            [("before", before, first.gap), ("after", Some(own.parts.end).filter(within), closes)]
        {
            let likely = at.map_or(-9, |at| level(slot.in_any(&self.parts[at])));
            let kinds = at.map_or(0, |at| page.parts[at].kinds);
            emit(format_args!("{slot} part {side} {likely} {gap}"));
            emit(format_args!("{slot} part {side} kinds {kinds} {any}"));
        }
    }
}
