//! Trains the entry model: which names near a date are its title and employer, and which dates
//! belong to entries.

use std::ops::Range;

use super::label_alignment::EntrySpans;
use super::perceptron::{
    FeatureIndex, NamedWeights, Perceptron, SeededRng, format_weights, mean, sum,
};
use crate::cv::parser::entry_builder::{EntryCandidates, NamePick};
use crate::cv::parser::layout::CvPage;
use crate::cv::parser::name_candidates::NameSlot;
use crate::cv::parser::tagger::{CvModels, CvSegment, LabelScores, PageScores, SegmentLabel};
use crate::cv::parser::title_employer_pairing::pairs;

const RUNS: u64 = 5;
const ROUNDS: usize = 12;
const SEEN_MIN: u32 = 10;
const DROPOUT_PERCENT: u64 = 30;
const WEIGHT_MIN: i32 = 4;

/// The margin by which the correct option must win.
const AHEAD: i32 = 10;

/// The options of one choice, each with its features and whether it is correct.
type RankingOptions = Vec<(Vec<u32>, bool)>;

/// Training examples for one ranking task.
#[derive(Default)]
struct RankingSet {
    names: FeatureIndex,
    all: Vec<RankingOptions>,
}

/// A date, with its entry's labels if it belongs to one.
struct DateExample<'a> {
    posts: &'a EntryCandidates<'a>,
    at: usize,
    truth: Option<EntryTruth>,
}

struct EntryTruth {
    names: [Option<Range<usize>>; 2],
    /// The employer is the same as for the previous date.
    again: bool,
}

/// Trains on the first model's out-of-fold predictions.
pub(super) fn learn(
    pages: &[CvPage<'_>],
    tagged: &[(PageScores, Vec<CvSegment>)],
    stages: &[Vec<EntrySpans>],
) -> NamedWeights {
    let posts = pages
        .iter()
        .zip(tagged)
        .map(|(page, (scores, pieces))| EntryCandidates::of(page, scores, pieces));
    let posts: Vec<EntryCandidates<'_>> = posts.collect();
    let examples = posts.iter().zip(stages).map(|(posts, stages)| examples(posts, stages));
    let examples: Vec<Vec<DateExample<'_>>> = examples.collect();

    let mut singles = RankingSet::default();
    for example in examples.iter().flatten().filter(|example| example.truth.is_some()) {
        for slot in NameSlot::ALL {
            let options = example.singles(slot, &mut singles.names);
            singles.all.push(options);
        }
    }
    let single = singles.learn();
    let mut weights = singles.weights(single);

    // Stage two: the choice for one date depends on the choices for the others.
    let models = CvModels::parse(&format_weights(2, &weights));
    let (mut both, mut picked) = (RankingSet::default(), Vec::new());
    for (posts, examples) in posts.iter().zip(&examples) {
        let best = posts.best(models.posts());
        let votes = posts.vote(&best);
        for example in examples {
            let own = &best[example.at];
            let (mut options, mut all) = (RankingOptions::new(), Vec::new());
            for ranks in pairs(own) {
                let picks = [0, 1].map(|slot| own[slot][ranks[slot]].1);
                let seen = both.names.seen(|emit| {
                    posts.emit_pair_features(example.at, own, &votes, ranks, emit);
                });
                options.push((seen, NameSlot::ALL.iter().all(|slot| example.has(*slot, picks))));
                all.push(picks);
            }
            both.all.push(options);
            picked.push(all);
        }
    }
    let pair = both.learn();

    // Stage three: whether a date belongs to an entry depends on its chosen names.
    let mut times = RankingSet::default();
    for (n, example) in examples.iter().flatten().enumerate() {
        let best = best(&pair, &both.all[n], |_| Some(0)).unwrap_or(0);
        let picks = picked[n][best];
        let seen =
            times.names.seen(|emit| example.posts.emit_entry_features(example.at, picks, emit));
        let is_post = example.truth.is_some();
        times.all.push(vec![(seen, is_post), (Vec::new(), !is_post)]);
    }
    let time = times.learn();
    weights.extend(both.weights(pair));
    weights.extend(times.weights(time));
    weights.sort_unstable();
    weights
}

/// A labelled example for each date of a page.
fn examples<'a>(posts: &'a EntryCandidates<'a>, stages: &[EntrySpans]) -> Vec<DateExample<'a>> {
    let is_time = |what: &SegmentLabel| {
        matches!(what, SegmentLabel::Time(_) | SegmentLabel::Begin(_) | SegmentLabel::End(_))
    };
    let mut last: Option<Range<usize>> = None;
    let mut truth = |times: &[usize]| {
        // If an entry's start and end were parsed as two dates, it belongs to the first.
        let is_own = |stage: &&EntrySpans| {
            let first = stage.iter().find(|(_, what)| is_time(what));
            first.is_some_and(|(units, _)| times.contains(&units.start))
        };
        let stage = stages.iter().find(is_own)?;
        let find = |slot: NameSlot| {
            let found = stage.iter().find(|(_, what)| NameSlot::of(*what) == Some(slot));
            found.map(|(units, _)| units.clone())
        };
        let names = NameSlot::ALL.map(find);
        let again = names[1].is_some() && names[1] == last;
        last = names[1].clone();
        Some(EntryTruth { names, again })
    };
    let all = posts.anchors.iter().enumerate();
    all.map(|(at, anchor)| DateExample { posts, at, truth: truth(&anchor.times) }).collect()
}

impl DateExample<'_> {
    /// Whether the pick for this slot is correct.
    fn has(&self, slot: NameSlot, picks: [NamePick; 2]) -> bool {
        let Some(truth) = &self.truth else { return false };
        let name = &truth.names[slot as usize];
        match picks[slot as usize] {
            NamePick::None => name.is_none(),
            NamePick::Again => truth.again,
            NamePick::Name(at) => name.as_ref() == Some(&self.posts.names.all[at].units),
        }
    }

    fn singles(&self, slot: NameSlot, names: &mut FeatureIndex) -> RankingOptions {
        let (posts, at) = (self.posts, self.at);
        let mut options = RankingOptions::new();
        for pick in [NamePick::None, NamePick::Again] {
            let again = pick == NamePick::Again;
            if !again || slot == NameSlot::Employer && posts.can_share_employer(at) {
                let seen = names.seen(|emit| posts.emit_absent_features(at, slot, again, emit));
                options.push((seen, self.has(slot, [pick; 2])));
            }
        }
        for name in posts.anchors[at].names.clone() {
            let seen = names.seen(|emit| {
                posts.names.emit_features(posts.page, name, slot, emit);
                posts.emit_features(at, name, slot, emit);
            });
            options.push((seen, self.has(slot, [NamePick::Name(name); 2])));
        }
        options
    }
}

/// The highest-scoring option after subtracting `less`, which excludes an option with `None`.
fn best(
    weights: &[LabelScores],
    options: &RankingOptions,
    less: impl Fn(bool) -> Option<i32>,
) -> Option<usize> {
    let counting = options.iter().enumerate().filter_map(|(at, (seen, is_right))| {
        less(*is_right).map(|less| (sum(weights, seen)[0] - less, at))
    });
    counting.rev().max_by_key(|(weight, _)| *weight).map(|(_, at)| at)
}

impl RankingSet {
    /// Trains an averaged perceptron that ranks the options.
    fn learn(&mut self) -> Vec<LabelScores> {
        for (seen, _) in self.all.iter_mut().flatten() {
            seen.retain(|at| self.names.counts[*at as usize] >= SEEN_MIN);
        }
        let has_right = |at: &usize| self.all[*at].iter().any(|option| option.1);
        let counting: Vec<usize> = (0..self.all.len()).filter(has_right).collect();
        mean(RUNS, |start| {
            let mut learner = Perceptron::new(self.names.all.len());
            let mut chance = SeededRng(start);
            let mut order = counting.clone();
            for _ in 0..ROUNDS {
                chance.mix(&mut order);
                for options in order.iter().map(|at| &self.all[*at]) {
                    let less = |is_right: bool| Some(if is_right { AHEAD } else { 0 });
                    let predicted = best(&learner.now, options, less);
                    let right = best(&learner.now, options, |is_right| is_right.then_some(0));
                    for (at, by) in [(right, 1), (predicted, -1)] {
                        if let Some(at) = at.filter(|_| right != predicted) {
                            for seen in chance.dropout(&options[at].0, DROPOUT_PERCENT) {
                                learner.change(seen, 0, by);
                            }
                        }
                    }
                    learner.step += 1;
                }
            }
            learner.average()
        })
    }

    fn weights(&self, learned: Vec<LabelScores>) -> NamedWeights {
        let all = self.names.all.iter().cloned().zip(learned);
        all.filter(|(_, weights)| weights[0].abs() >= WEIGHT_MIN).collect()
    }
}
