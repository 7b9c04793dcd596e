//! The CV tagger. Finds the highest-scoring split of a CV into labelled segments.
//!
//! It is a semi-Markov model (Sarawagi and Cohen 2004): a segment is scored by its words, its
//! boundaries, its length and the previous label.

use std::collections::HashMap;
use std::fmt::{self, Arguments, Write as _};
use std::hash::{BuildHasherDefault, Hasher};
use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;

use super::features::EmitFeature;
use super::layout::{CvDate, CvPage, CvUnit, Gap};
use crate::text::lexicon::Fnv;
use crate::weights_row::WeightsRow;

/// The label of a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SegmentLabel {
    Other,
    /// A title, or a degree.
    Role(CareerStageKind),
    /// An employer, or a school.
    Employer(CareerStageKind),
    /// An entry's whole period.
    Time(CareerStageKind),
    Begin(CareerStageKind),
    End(CareerStageKind),
}

pub(super) const ALL: [SegmentLabel; 11] = [
    SegmentLabel::Other,
    SegmentLabel::Role(CareerStageKind::Work),
    SegmentLabel::Employer(CareerStageKind::Work),
    SegmentLabel::Role(CareerStageKind::Study),
    SegmentLabel::Employer(CareerStageKind::Study),
    SegmentLabel::Time(CareerStageKind::Work),
    SegmentLabel::Begin(CareerStageKind::Work),
    SegmentLabel::End(CareerStageKind::Work),
    SegmentLabel::Time(CareerStageKind::Study),
    SegmentLabel::Begin(CareerStageKind::Study),
    SegmentLabel::End(CareerStageKind::Study),
];

/// One score per label in [`ALL`].
pub(super) type LabelScores = [i32; ALL.len()];

/// Consecutive units with one label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CvSegment {
    /// The label's index in [`ALL`].
    pub(super) what: u8,
    pub(super) units: Range<usize>,
}

impl CvSegment {
    pub(super) fn is(&self) -> SegmentLabel {
        ALL[usize::from(self.what)]
    }
}

/// The model's scores for a page.
#[derive(Debug)]
pub(super) struct PageScores {
    /// Per unit: its own scores, and those for a segment that starts or ends there.
    pub(super) own: Vec<LabelScores>,
    pub(super) begins: Vec<LabelScores>,
    pub(super) ends: Vec<LabelScores>,
    /// Transition scores between labels, by the separator between them.
    pub(super) follows: [[LabelScores; ALL.len()]; Gap::ALL.len()],
    /// Segment-shape scores, indexed by [`outline`].
    pub(super) outlines: [LabelScores; OUTLINES],
}

/// Maximum words in a name.
pub(super) const WORDS_MAX: usize = 14;

/// The number of segment shapes: lengths times inner separators times boundaries.
pub(super) const OUTLINES: usize = 7 * 4 * 2 * 2;

/// The shape index of a segment: its length, its strongest inner separator, and whether punctuation
/// delimits each end.
pub(super) fn outline(units: &[CvUnit], piece: &Range<usize>, within: Gap) -> usize {
    let edge = |at: usize| {
        usize::from(units.get(at).is_none_or(|unit| unit.gap >= Gap::Comma || unit.time.is_some()))
    };
    let length = match piece.len() {
        short @ 1..=4 => short - 1,
        5..=6 => 4,
        7..=8 => 5,
        _ => 6,
    };
    let within = match within {
        Gap::Space | Gap::Joint | Gap::Stop => 0,
        Gap::Comma => 1,
        Gap::Bracket | Gap::Dash | Gap::Colon | Gap::Cell => 2,
        Gap::Line | Gap::Blank => 3,
    };
    ((length * 4 + within) * 2 + edge(piece.start)) * 2 + edge(piece.end)
}

/// The strongest separator within a segment.
pub(super) fn widest(units: &[CvUnit], piece: &Range<usize>) -> Gap {
    let gaps = units[piece.clone()].iter().skip(1).map(|unit| unit.gap);
    gaps.max().unwrap_or(Gap::Space)
}

/// Whether a segment with this label can start at this unit.
fn can_be(unit: &CvUnit, what: SegmentLabel) -> bool {
    match what {
        SegmentLabel::Other => true,
        SegmentLabel::Role(_) | SegmentLabel::Employer(_) => unit.shape != 't',
        SegmentLabel::Time(_) => unit.time.is_some(),
        SegmentLabel::Begin(_) | SegmentLabel::End(_) => matches!(unit.time, Some(CvDate::One(_))),
    }
}

/// The highest-scoring segmentation of a page (Viterbi).
pub(super) fn cut(units: &[CvUnit], scores: &PageScores) -> Vec<CvSegment> {
    const NEVER: i64 = i64::MIN / 4;
    // Prefix sums of the unit scores.
    let mut before = vec![[0; ALL.len()]];
    for own in &scores.own {
        let sums = before[before.len() - 1];
        before.push(std::array::from_fn(|what| sums[what] + i64::from(own[what])));
    }
    let mut best = vec![[(NEVER, 0); ALL.len()]; units.len() + 1];
    best[0][0].0 = 0;
    // Per unit and label: the best score for starting there, and the previous label.
    let mut begun: Vec<[(i64, usize); ALL.len()]> = Vec::with_capacity(units.len());
    for last in 0..units.len() {
        let follows = &scores.follows[units[last].gap as usize];
        begun.push(std::array::from_fn(|what| {
            let sum = |ended: usize| best[last][ended].0 + i64::from(follows[ended][what]);
            // Ties go to the first.
            let ended = (0..ALL.len()).rev().max_by_key(|ended| sum(*ended)).unwrap_or(0);
            (sum(ended) + i64::from(scores.begins[last][what]), ended)
        }));
        let mut within = Gap::Space;
        for start in (last.saturating_sub(WORDS_MAX - 1)..=last).rev() {
            if start < last {
                within = within.max(units[start + 1].gap);
                let timed = units[start].shape == 't' || units[last].shape == 't';
                if timed || within == Gap::Blank {
                    break;
                }
            }
            let outline = &scores.outlines[outline(units, &(start..last + 1), within)];
            for what in usize::from(start < last)..ALL.len() {
                if !can_be(&units[start], ALL[what]) {
                    continue;
                }
                let own = before[last + 1][what] - before[start][what];
                let whole = i64::from(scores.ends[last][what]) + i64::from(outline[what]);
                let sum = begun[start][what].0 + own + whole;
                if sum > best[last + 1][what].0 {
                    best[last + 1][what] = (sum, start);
                }
            }
        }
    }
    let mut pieces = Vec::new();
    let mut end = units.len();
    let mut what = (0..ALL.len()).rev().max_by_key(|what| best[end][*what].0).unwrap_or(0);
    while end > 0 {
        let start = best[end][what].1;
        pieces.push(CvSegment { what: what as u8, units: start..end });
        (end, what) = (start, begun[start][what].1);
    }
    pieces.reverse();
    pieces
}

/// Scores as a title and as an employer, relative to no label, each for work and for study.
pub(super) type NameScores = [[i32; 2]; 2];

/// Scores these units as one segment.
pub(super) fn likely(units: &[CvUnit], scores: &PageScores, piece: &Range<usize>) -> NameScores {
    let (start, last) = (piece.start, piece.end - 1);
    let outline = &scores.outlines[outline(units, piece, widest(units, piece))];
    let sum = |of: &[LabelScores], what: usize| {
        of[piece.clone()].iter().map(|sums| sums[what]).sum::<i32>()
    };
    let nothing = sum(&scores.own, 0) + sum(&scores.begins, 0) + sum(&scores.ends, 0);
    // Indexes into [`ALL`].
    [[1, 3], [2, 4]].map(|labels| {
        labels.map(|what| {
            let edges = scores.begins[start][what] + scores.ends[last][what];
            sum(&scores.own, what) + edges + outline[what] - nothing
        })
    })
}

/// Hashes a feature name while it is formatted, without allocating.
struct FeatureHasher(Fnv);

impl fmt::Write for FeatureHasher {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.0.write(text.as_bytes());
        Ok(())
    }
}

/// The hash of a feature name.
pub(super) fn key(name: Arguments<'_>) -> u64 {
    let mut hash = FeatureHasher(Fnv::default());
    // Hashing never fails.
    let _ = hash.write_fmt(name);
    hash.0.finish()
}

/// Weights by feature hash.
#[derive(Clone, Debug, Default)]
pub(super) struct CvModel(HashMap<u64, LabelScores, BuildHasherDefault<Fnv>>);

impl CvModel {
    pub(super) fn of(&self, name: Arguments<'_>) -> LabelScores {
        self.0.get(&key(name)).copied().unwrap_or_default()
    }

    /// Sums the weights of the features that `extract` emits.
    pub(super) fn sum(&self, extract: impl Fn(EmitFeature<'_>)) -> LabelScores {
        let mut sums = LabelScores::default();
        extract(&mut |name| {
            if let Some(weights) = self.0.get(&key(name)) {
                sums.iter_mut().zip(weights).for_each(|(sum, weight)| *sum += weight);
            }
        });
        sums
    }

    /// The same sum, for models with one output.
    pub(super) fn weigh(&self, extract: impl Fn(EmitFeature<'_>)) -> i32 {
        self.sum(extract)[0]
    }

    fn page_scores(&self, page: &CvPage<'_>) -> PageScores {
        let all = |extract: &dyn Fn(usize, EmitFeature<'_>)| -> Vec<LabelScores> {
            (0..page.units.len()).map(|at| self.sum(|emit| extract(at, emit))).collect()
        };
        PageScores {
            own: all(&|at, emit| page.emit_features(at, emit)),
            begins: all(&|at, emit| page.edge(at, true, emit)),
            ends: all(&|at, emit| page.edge(at, false, emit)),
            follows: Gap::ALL.map(|gap| {
                std::array::from_fn(|before| self.of(format_args!("after {before} {gap}")))
            }),
            outlines: std::array::from_fn(|outline| self.of(format_args!("outline {outline}"))),
        }
    }
}

/// The three models: word tagger, entry model and employment statements.
#[derive(Clone, Debug, Default)]
pub(super) struct CvModels([CvModel; 3]);

impl CvModels {
    /// Parses tab-separated lines of model number, feature name and weights.
    pub(super) fn parse(file: &str) -> CvModels {
        let mut models = CvModels::default();
        for line in file.lines() {
            let Some((model, row)) = line.split_once('\t') else { continue };
            let Some(row) = WeightsRow::parse(row) else { continue };
            let model = model.parse::<usize>().unwrap_or(1);

            let mut weights = LabelScores::default();
            for (place, weight) in weights.iter_mut().zip(row.weights()) {
                *place = i32::try_from(*weight).unwrap_or(0);
            }
            if let Some(model) = model.checked_sub(1).and_then(|at| models.0.get_mut(at)) {
                model.0.insert(key(format_args!("{}", row.name)), weights);
            }
        }
        models
    }

    /// Tags a page. Returns the scores and the best segmentation.
    pub(super) fn words(&self, page: &CvPage<'_>) -> (PageScores, Vec<CvSegment>) {
        let scores = self.0[0].page_scores(page);
        let pieces = cut(&page.units, &scores);
        (scores, pieces)
    }

    pub(super) fn posts(&self) -> &CvModel {
        &self.0[1]
    }

    pub(super) fn tenure_model(&self) -> &CvModel {
        &self.0[2]
    }
}
