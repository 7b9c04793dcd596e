//! Trains the classifier for statements about employment, from labelled sentences.

use super::perceptron::{
    FeatureIndex, NamedWeights, Perceptron, SeededRng, format_weights, mean, sum,
};
use crate::cv::parser::employment_classifier::{self, EmployerMention, TENURE_LABELS};
use crate::cv::parser::tagger::LabelScores;
use crate::text::Document;
use crate::text::lexicon::Lexicon;

/// Fill the name and time placeholders during training.
const NAME: &str = "Quarnex";
const DATE: &str = "2015";
const LENGTH: &str = "seven years";

/// Allowed false positives per thousand. Most statements agree with the CV, so an apparent mismatch
/// is far more often a misclassification.
const WRONG: usize = 30;

/// Required precision, in per cent, for telling joining and leaving from being employed.
const RIGHT: usize = 90;

const RUNS: u64 = 8;
const FOLDS: usize = 5;
const ROUNDS: usize = 20;
const SEEN_MIN: u32 = 4;
const DROPOUT_PERCENT: u64 = 70;
const WEIGHT_MIN: i32 = 40;

struct TenureExample {
    document: Document,
    mention: EmployerMention,
    truth: usize,
}

fn parse(lexicon: &Lexicon, line: &str) -> Option<TenureExample> {
    let (label, text) = line.split_once('\t')?;
    let truth = TENURE_LABELS.iter().position(|(name, _)| *name == label)?;
    let length = truth >= 4;
    let time = if length { LENGTH } else { DATE };
    let text = text.replacen("[X]", NAME, 1).replacen("[T]", time, 1);
    let document = Document::read(lexicon, &text);
    let find = |words: &str| {
        let first = words.split(' ').next().unwrap_or_default().to_lowercase();
        let at = (0..document.tokens.len()).find(|at| document.fold_at(*at).starts_with(&first))?;
        Some(at..at + words.split(' ').count())
    };
    let mention = EmployerMention { name: find(NAME)?, time: find(time)?, length };
    Some(TenureExample { document, mention, truth })
}

/// Trains weights from lines with a label and a text.
///
/// # Errors
///
/// Quotes the first invalid line.
pub fn learn(file: &str) -> Result<String, String> {
    let lexicon = Lexicon::new();
    let row =
        |line: &str| parse(&lexicon, line).ok_or_else(|| format!("invalid training line: {line}"));
    let rows: Vec<TenureExample> = file.lines().map(row).collect::<Result<_, _>>()?;
    let mut names = FeatureIndex::default();
    let mut seen: Vec<Vec<u32>> = Vec::new();
    for row in &rows {
        let mut own = names.seen(|emit| row.mention.emit_features(&row.document, emit));
        own.sort_unstable();
        own.dedup();
        seen.push(own);
    }
    seen.iter_mut().for_each(|seen| seen.retain(|at| names.counts[*at as usize] >= SEEN_MIN));
    // Minimal pairs are adjacent, so folds take blocks of ten.
    let fold = |at: usize| at / 10 % FOLDS;
    let count = names.all.len();
    let fit = |out: Option<usize>| {
        let own: Vec<usize> = (0..rows.len()).filter(|at| Some(fold(*at)) != out).collect();
        mean(RUNS, |start| fit(&rows, &seen, &own, count, start))
    };
    // Out-of-fold scores for each sentence.
    let mut unseen = vec![LabelScores::default(); rows.len()];
    for out in 0..FOLDS {
        let weights = fit(Some(out));
        for at in (0..rows.len()).filter(|at| fold(*at) == out) {
            unseen[at] = sum(&weights, &seen[at]);
        }
    }
    let margins = thresholds(&rows, &unseen);
    let all = names.all.into_iter().zip(fit(None));
    let counts =
        |(_, weights): &(String, LabelScores)| weights.iter().any(|one| one.abs() >= WEIGHT_MIN);
    let mut weights: NamedWeights = all.filter(counts).collect();
    weights.push(("sure".to_owned(), margins));
    weights.sort_unstable();
    Ok(format_weights(3, &weights))
}

fn fit(
    rows: &[TenureExample],
    seen: &[Vec<u32>],
    from: &[usize],
    count: usize,
    start: u64,
) -> Vec<LabelScores> {
    let mut learner = Perceptron::new(count);
    let mut chance = SeededRng(start);
    let mut order = from.to_vec();
    for _ in 0..ROUNDS {
        chance.mix(&mut order);
        for at in &order {
            let kept = chance.dropout(&seen[*at], DROPOUT_PERCENT);
            let truth = rows[*at].truth;
            let sums = sum(&learner.now, &kept);
            let all = if rows[*at].mention.length { 4..6 } else { 0..4 };
            let predicted = all.rev().max_by_key(|at| sums[*at]).unwrap_or(0);
            if predicted != truth {
                for seen in kept {
                    learner.change(seen, truth as u8, 1);
                    learner.change(seen, predicted as u8, -1);
                }
            }
            learner.step += 1;
        }
    }
    learner.average()
}

/// The decision threshold of each class.
fn thresholds(rows: &[TenureExample], scores: &[LabelScores]) -> LabelScores {
    let all = || rows.iter().zip(scores);
    let least = |length: bool, nothing: usize| {
        let wrong = all().filter(|(row, _)| row.truth == nothing);
        let mut wrong: Vec<i32> =
            wrong.map(|(_, scores)| employment_classifier::employed(scores, length)).collect();
        wrong.sort_unstable_by_key(|by| std::cmp::Reverse(*by));
        wrong.get(wrong.len() * WRONG / 1000).map_or(i32::MAX, |by| by + 1)
    };
    let mut margins = LabelScores::default();
    (margins[0], margins[5]) = (least(false, 0), least(true, 4));
    (margins[2], margins[3]) =
        (precision_threshold(rows, scores, 2), precision_threshold(rows, scores, 3));
    margins
}

/// The smallest margin at which this class reaches the required precision.
fn precision_threshold(rows: &[TenureExample], scores: &[LabelScores], kind: usize) -> i32 {
    let mut predicted: Vec<(i32, bool)> = Vec::new();
    for (row, scores) in rows.iter().zip(scores).filter(|(row, _)| (1..4).contains(&row.truth)) {
        let (best, by) = employment_classifier::kind(scores);
        predicted.extend((best == kind).then_some((by, row.truth == kind)));
    }
    predicted.sort_unstable_by_key(|one| std::cmp::Reverse(*one));
    let (mut right, mut margin_min) = (0, i32::MAX);
    for (count, (by, is_right)) in (1..).zip(predicted) {
        right += usize::from(is_right);
        if right * 100 >= count * RIGHT {
            margin_min = by;
        }
    }
    margin_min
}
