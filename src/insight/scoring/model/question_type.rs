//! Helpers for the question-kind classifier's scores.

use greenroom_domain::interviews::analysis::QuestionType;

use super::linear::ModelOutputs;

/// One-hot scores for a question of known kind.
pub(super) fn one_hot(asks: QuestionType) -> ModelOutputs {
    std::array::from_fn(|k| i64::from(QuestionType::ALL.get(k) == Some(&asks)) * 1000)
}

/// The margin by which an answer fits another kind of question better than any plausible kind of
/// this one.
pub(super) fn off_topic_by(fits: &ModelOutputs, kinds: &ModelOutputs) -> i64 {
    /// A kind within this margin of the best is plausible.
    const NEAR: i64 = 500;
    let most = kinds.iter().max().copied().unwrap_or(0);
    let may_be = |k: &usize| kinds[*k] + NEAR > most;
    let best =
        |is: bool| (0..QuestionType::ALL.len()).filter(|k| may_be(k) == is).map(|k| fits[k]).max();
    best(false).unwrap_or(0) - best(true).unwrap_or(0)
}

/// The margin between the best kind and the runner-up.
pub(super) fn runner_up_margin(kinds: &ModelOutputs) -> i64 {
    let mut kinds = *kinds;
    kinds[..QuestionType::ALL.len()].sort_unstable_by_key(|kind| std::cmp::Reverse(*kind));
    kinds[0] - kinds[1]
}

pub(super) fn best_kind(outputs: &ModelOutputs) -> QuestionType {
    let kinds = QuestionType::ALL.into_iter().zip(outputs).rev();
    kinds.max_by_key(|(_, output)| **output).map_or(QuestionType::Story, |(kind, _)| kind)
}
