//! Trains the second-stage models on the answer model's outputs.

use greenroom_domain::interviews::analysis::QuestionType;

use super::data::{AugmentPhrases, LabelledAnswer};
use super::ridge_regression::{Hyperparameters, TrainingSet};
use super::{ParsedExample, augmentation, out_of_fold, write_line};
use crate::scoring::model::embeddings::TopicModel;
use crate::scoring::model::features::Features;
use crate::scoring::model::grade::VerdictBonus;
use crate::scoring::model::linear::ModelOutputs;
use crate::scoring::model::{ANSWER_OUTPUTS, ANSWERED, GRADE, feature_extraction};
use crate::text::Document;
use crate::text::lexicon::Lexicon;

const VERDICT: Hyperparameters = Hyperparameters { penalty: 15.0, prune_below: 50.0 };
const LACKING: Hyperparameters = Hyperparameters { penalty: 5.0, prune_below: 0.0 };

/// Grade bonus in thousandths for a clear, partial and declined answer; word features explain the
/// rest. The verdict model judges this best, so it is removed from their target. Least squares on
/// held-out answers gives similar values.
const ADDS: [i64; ANSWERED] = [1_000, 300, -800];

/// The verdict bonus of an example. A mismatched pair gets a typical bonus, so that the other
/// features must explain its low grade.
pub(super) fn added(row: &LabelledAnswer) -> i64 {
    const ORDINARY: i64 = 600;
    let of = ANSWER_OUTPUTS.iter().zip(ADDS).find(|(name, _)| **name == row.answered);
    if row.is_mismatched { ORDINARY } else { of.map_or(0, |(_, adds)| adds) }
}

/// Trains the verdict model on out-of-fold predictions.
pub(super) fn learn_verdict(
    lexicon: &Lexicon,
    known: &[ParsedExample<'_>],
    (predicted, topics): (&[ModelOutputs], &[TopicModel]),
    around: &AugmentPhrases,
    file: &mut String,
) -> (Vec<ModelOutputs>, [VerdictBonus; ANSWERED]) {
    let mut examples = TrainingSet::default();
    let mut of: Vec<usize> = (0..known.len()).collect();
    let judges = |at: usize| known[at].row.measures_precision;
    let mut add = |at: usize, question: &Document, answered: &str| {
        let asked = known[at].asked(question, topics);
        let found = feature_extraction::verdict(&predicted[at], asked, Features::named());
        let wanted =
            std::array::from_fn(
                |k| if k < GRADE && ANSWER_OUTPUTS[k] == answered { 1_000 } else { 0 },
            );
        examples.add(found, wanted, known[at].row.counts);
    };
    for (at, known) in known.iter().enumerate() {
        add(at, &known.question, &known.row.answered);
    }
    for at in (0..known.len()).filter(|at| judges(*at)) {
        if let Some((question, is_clear)) =
            augmentation::asked_more(known[at].row, around, of.len())
        {
            let answered = if is_clear { "clear" } else { "partial" };
            add(at, &Document::read(lexicon, &question), answered);
            of.push(at);
        }
    }
    let judged = |at: usize| judges(of[at]);
    file.push_str("[verdict]\n");
    examples.write(&examples.fit(VERDICT, judged), GRADE, file);
    let mut verdicts = out_of_fold(&examples, VERDICT, &judged, &|at| known[of[at]].fold);
    verdicts.truncate(known.len());
    file.push_str("[worth]\n");
    let bonuses = ADDS.map(|adds| VerdictBonus { adds, usual: 0 });
    for (name, bonuses) in ANSWER_OUTPUTS.iter().zip(bonuses) {
        write_line(file, name, [bonuses.adds, bonuses.usual]);
    }
    (verdicts, bonuses)
}

/// Trains the model for what a story lacks on out-of-fold predictions.
pub(super) fn learn_lacking(
    known: &[ParsedExample<'_>],
    predicted: &[ModelOutputs],
    file: &mut String,
) -> Vec<ModelOutputs> {
    let mut examples = TrainingSet::default();
    for (ParsedExample { row, .. }, predicted) in known.iter().zip(predicted) {
        let lacks = |name: &str| !row.has.iter().any(|has| has == name);
        let wanted =
            std::array::from_fn(|k| i64::from(k > GRADE && lacks(ANSWER_OUTPUTS[k])) * 1_000);
        examples.add(feature_extraction::lacking(predicted, Features::named()), wanted, row.counts);
    }
    let is_story =
        |at: usize| known[at].row.asks == QuestionType::Story && !known[at].row.is_mismatched;
    file.push_str("[lacking]\n");
    examples.write(&examples.fit(LACKING, is_story), ANSWER_OUTPUTS.len(), file);
    out_of_fold(&examples, LACKING, &is_story, &|at| known[at].fold)
}
