//! Locates a CV's labelled entries in its text, to produce training labels.

use std::ops::Range;

use super::EntryLabel;
use crate::cv::parser::layout::{CvDate, CvPage};
use crate::cv::parser::tagger::{ALL, CvSegment, SegmentLabel};
use crate::text::Document;
use crate::text::dates::{PeriodEnd, YearMonth};
use crate::text::lexicon::Lexicon;

/// The spans of each entry.
pub(super) fn stages(
    page: &CvPage<'_>,
    lexicon: &Lexicon,
    labels: &[EntryLabel],
) -> Vec<EntrySpans> {
    let mut taken: Vec<CvSegment> = Vec::new();
    let find = |labels: &EntryLabel| {
        let stage = stage(page, lexicon, labels, &taken);
        add(&mut taken, &stage);
        stage
    };
    labels.iter().map(find).collect()
}

/// The true segmentation of a CV, in order.
pub(super) fn pieces(page: &CvPage<'_>, stages: &[EntrySpans]) -> Vec<CvSegment> {
    let mut pieces: Vec<CvSegment> = Vec::new();
    stages.iter().for_each(|stage| add(&mut pieces, stage));
    let mut taken = vec![false; page.units.len()];
    pieces.iter().for_each(|piece| taken[piece.units.clone()].fill(true));
    let rest = (0..page.units.len()).filter(|at| !taken[*at]);
    pieces.extend(rest.map(|at| CvSegment { what: 0, units: at..at + 1 }));
    pieces.sort_unstable_by_key(|piece| piece.units.start);
    pieces
}

/// Adds spans that are still free. One employer may head several jobs.
fn add(pieces: &mut Vec<CvSegment>, stage: &EntrySpans) {
    for (units, what) in stage {
        let what = ALL.iter().position(|one| one == what).unwrap_or(0) as u8;
        if is_free(pieces, units) {
            pieces.push(CvSegment { what, units: units.clone() });
        }
    }
}

fn is_free(pieces: &[CvSegment], units: &Range<usize>) -> bool {
    let is_disjoint =
        |piece: &CvSegment| piece.units.end <= units.start || units.end <= piece.units.start;
    pieces.iter().all(is_disjoint)
}

pub(super) type EntrySpans = Vec<(Range<usize>, SegmentLabel)>;

/// Finds an entry's title, employer and dates where they are closest together, because a summary
/// may repeat the latest job.
fn stage(
    page: &CvPage<'_>,
    lexicon: &Lexicon,
    label: &EntryLabel,
    taken: &[CvSegment],
) -> EntrySpans {
    let find = |words: &Option<String>, what: SegmentLabel| -> Vec<EntrySpans> {
        let places = words.iter().flat_map(|words| places(page, lexicon, words));
        let mut found: Vec<EntrySpans> = places.map(|place| vec![(place, what)]).collect();
        found.retain(|one| what == SegmentLabel::Employer(label.kind) || is_free(taken, &one[0].0));
        if found.is_empty() { vec![Vec::new()] } else { found }
    };
    let roles = find(&label.role, SegmentLabel::Role(label.kind));
    let employers = find(&label.employer, SegmentLabel::Employer(label.kind));
    let mut times = times(page, label);
    times.retain(|time| time.iter().all(|(units, _)| is_free(taken, units)));
    if times.is_empty() {
        times.push(Vec::new());
    }
    let mut best: Option<(usize, EntrySpans)> = None;
    for role in &roles {
        for employer in &employers {
            for time in &times {
                let all: EntrySpans =
                    [role, employer, time].into_iter().flatten().cloned().collect();
                let low = all.iter().map(|(units, _)| units.start).min().unwrap_or(0);
                let high = all.iter().map(|(units, _)| units.end).max().unwrap_or(0);
                // Overlapping spans rank last.
                let length: usize = all.iter().map(|(units, _)| units.len()).sum();
                let spread = if high - low < length { usize::MAX } else { high - low };
                if best.as_ref().is_none_or(|(least, _)| spread < *least) {
                    best = Some((spread, all));
                }
            }
        }
    }
    best.map(|(_, all)| all).unwrap_or_default()
}

/// All occurrences of these words.
fn places(page: &CvPage<'_>, lexicon: &Lexicon, words: &str) -> Vec<Range<usize>> {
    let wanted = Document::read(lexicon, words);
    let count = wanted.tokens.len();
    let same =
        |first: usize| (0..count).all(|n| page.document.fold_at(first + n) == wanted.fold_at(n));
    let starts =
        page.units.iter().enumerate().filter(|(_, unit)| count > 0 && same(unit.tokens.start));
    let place = |(start, unit): (usize, &crate::cv::parser::layout::CvUnit)| {
        let end = unit.tokens.start + count;
        start..page.units.partition_point(|unit| unit.tokens.end <= end).max(start + 1)
    };
    starts.map(place).collect()
}

/// Candidate spans for an entry's dates: one period, or a separate start and end.
fn times(page: &CvPage<'_>, label: &EntryLabel) -> Vec<EntrySpans> {
    let kind = label.kind;
    let is = |date: YearMonth, label: &str| {
        let date = date.written();
        date == label || label.len() == 4 && date.starts_with(label)
    };
    let from = |time: &CvDate| label.begun.as_deref().is_some_and(|begun| is(time.from(), begun));
    let to = |time: &CvDate| match (label.ended.as_deref(), time.to()) {
        (Some(ended), PeriodEnd::Now) => ended == "now",
        (Some(ended), PeriodEnd::At(date)) => is(date, ended),
        (None, _) => false,
    };
    let find = |fits: &dyn Fn(&CvDate) -> bool| -> Vec<Range<usize>> {
        let units = page.units.iter().enumerate();
        let fitting = units.filter(|(_, unit)| unit.time.as_ref().is_some_and(fits));
        fitting.map(|(at, _)| at..at + 1).collect()
    };
    let whole = find(&|time| from(time) && to(time));
    if !whole.is_empty() {
        return whole.into_iter().map(|at| vec![(at, SegmentLabel::Time(kind))]).collect();
    }
    let one = |time: &CvDate| matches!(time, CvDate::One(_));
    let begins = find(&|time| one(time) && from(time));
    let ends = find(&|time| one(time) && to(time));
    let begin = |at: &Range<usize>| (at.clone(), SegmentLabel::Begin(kind));
    let end = |at: &Range<usize>| (at.clone(), SegmentLabel::End(kind));
    let is_current = label.ended.as_deref().is_none_or(|ended| ended == "now");
    match (begins.is_empty(), ends.is_empty()) {
        (false, false) => {
            let pairs = begins.iter().flat_map(|from| ends.iter().map(move |to| (from, to)));
            pairs.map(|(from, to)| vec![begin(from), end(to)]).collect()
        }
        (false, true) if is_current => begins.iter().map(|at| vec![begin(at)]).collect(),
        (true, false) if label.begun.is_none() => ends.iter().map(|at| vec![end(at)]).collect(),
        _ => Vec::new(),
    }
}
