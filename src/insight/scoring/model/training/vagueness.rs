//! Trains the model that detects generic answers.

use super::ridge_regression::{Hyperparameters, TrainingSet};
use super::{TrainingData, fold_of, out_of_fold, write_line};
use crate::scoring::model::feature_extraction;
use crate::scoring::model::features::{FeatureTokens, Features};
use crate::text::Document;
use crate::text::lexicon::Lexicon;

const PLAN: Hyperparameters = Hyperparameters { penalty: 10.0, prune_below: 20.0 };

/// Margin above the highest-scoring false positive in training: real answers vary more than
/// model-written ones. Tuned to give no false positive on 319 real, model-labelled answers.
const SAFETY_MARGIN: i64 = 130;

impl TrainingData {
    /// Writes the weights and their threshold.
    pub(super) fn learn_vague(&self, lexicon: &Lexicon, file: &mut String) {
        let mut examples = TrainingSet::default();
        for (vague, _, answer) in &self.vague {
            let document = Document::read(lexicon, answer);
            let words =
                feature_extraction::words(&FeatureTokens::of(&document, false), Features::named());
            let seen = feature_extraction::own(&document, words);
            examples.add(seen, std::array::from_fn(|k| i64::from(*vague && k == 0) * 1000), 1);
        }
        let fold = |at: usize| fold_of(&self.vague[at].1);
        let predicted = out_of_fold(&examples, PLAN, &|_| true, &fold);
        let of = |is: bool| {
            let own = predicted.iter().zip(&self.vague).filter(move |(_, row)| row.0 == is);
            own.map(|(predicted, _)| predicted[0])
        };
        let Some(most) = of(false).max() else { return };
        let found = of(true).filter(|predicted| *predicted >= most + SAFETY_MARGIN).count();
        file.push_str(&format!(
            "# Of {} answers that anybody could have given {found} are found, and none of {} \
             others.\n[say]\n",
            of(true).count(),
            of(false).count()
        ));
        write_line(file, "vague", [most + SAFETY_MARGIN]);
        file.push_str("[vague]\n");
        examples.write(&examples.fit(PLAN, |_| true), 1, file);
    }
}
