//! How well each exchange fits each topic, in log-odds.
//!
//! Topics are numbered: the guide's questions, then the opening, the closing and anything else.

use std::collections::BTreeSet;

use crate::turns::Turn;
use crate::vectors::{Space, Vector};
use crate::weights::{self, Weights};
use crate::{GuideQuestion, phrases, title, words};

/// A reply of this length has weight 1, and one of three times the length has the most.
const USUAL_REPLY_WORDS: usize = 40;
/// Taken for a turn that was not transcribed. Four times as many count the most.
const USUAL_PROMPT_WORDS: usize = 10;
/// A question's baseline starts from that of the whole guide, as if from this many exchanges,
const PRIOR_EXCHANGES: f32 = 4.0;
/// and is at most this far above it, because an interview may be mostly about one question.
const BASELINE_LEAD_MAX: f32 = 0.08;

/// The scores of one exchange.
#[derive(Default)]
pub(crate) struct Scores {
    /// For being about each topic.
    pub(crate) fit: Vec<f32>,
    /// For being the one that raises each topic.
    pub(crate) start: Vec<f32>,
    /// For raising any topic.
    pub(crate) change: f32,
    /// The turn's cosine with each question's text.
    pub(crate) prompt_cosines: Vec<f32>,
    /// The exchange's cosine with each question and its notes.
    pub(crate) whole_cosines: Vec<f32>,
}

/// The vectors of an exchange's turn and all its text, or of a question's text and all its notes.
struct Pair {
    prompt: Vector,
    whole: Vector,
}

pub(crate) fn of(
    guide: &[GuideQuestion],
    turns: &[Turn],
    space: &Space,
    weights: &Weights,
) -> Vec<Scores> {
    let pair = |turn: &Turn| Pair {
        prompt: space.vector(&turn.prompt),
        whole: space.vector(&turn.whole()),
    };
    let said = Vec::from_iter(turns.iter().map(pair));
    let vectors = |texts: &[&str]| Vec::from_iter(texts.iter().map(|text| space.vector(text)));
    let (new_question, follow_up) = (vectors(phrases::NEW_QUESTION), vectors(phrases::FOLLOW_UP));
    let mut all = Vec::new();
    for (n, (turn, own)) in turns.iter().zip(&said).enumerate() {
        let length = Some(words::count(&turn.prompt)).filter(|&count| count > 0);
        let length = length.unwrap_or(USUAL_PROMPT_WORDS).min(4 * USUAL_PROMPT_WORDS);
        let cohesion = said[..n].last().map_or(0.0, |before| own.whole.cosine(&before.whole));
        let change = weights.change
            + weights.prompt_length * (length as f32).ln_1p()
            + weights.asks * f32::from(turn.prompt.is_empty() || title::asks(&turn.prompt))
            + weights.cohesion * cohesion
            + weights.new_question * own.prompt.nearest(&new_question)
            + weights.follow_up * own.prompt.nearest(&follow_up);
        all.push(Scores { change, ..Scores::default() });
    }
    let pair = |it: &GuideQuestion| Pair {
        prompt: space.vector(&it.text),
        whole: space.mean(&it.parts()),
    };
    add_questions(&mut all, turns, &said, &Vec::from_iter(guide.iter().map(pair)), weights);
    add_read_out(&mut all, turns, guide);
    let [opening, closing, [bias, by_length, start]] = weights.outside;
    let other = [bias, by_length + weights::UNGUIDED * f32::from(guide.is_empty()), start];
    for (texts, [bias, by_length, start]) in
        phrases::OUTSIDE.into_iter().zip([opening, closing, other])
    {
        let typical = vectors(texts);
        for ((scores, turn), own) in all.iter_mut().zip(turns).zip(&said) {
            let prior = bias + by_length * reply_weight(turn);
            scores.fit.push(prior + weights.outside_whole * own.whole.nearest(&typical));
            scores.start.push(start + weights.outside_prompt * own.prompt.nearest(&typical));
        }
    }
    all
}

fn add_questions(
    all: &mut [Scores],
    turns: &[Turn],
    said: &[Pair],
    guide: &[Pair],
    weights: &Weights,
) {
    let column = |it: &Pair| Vec::from_iter(said.iter().map(|own| own.whole.cosine(&it.whole)));
    let cosines = Vec::from_iter(guide.iter().map(column));
    let mean = cosines.iter().flatten().sum::<f32>() / (said.len() * guide.len()).max(1) as f32;
    for (question, cosines) in guide.iter().zip(&cosines) {
        // A general question, such as "Tell me about yourself", is near to everything that is said.
        let sum = cosines.iter().sum::<f32>() + PRIOR_EXCHANGES * mean;
        let baseline = (sum / (said.len() as f32 + PRIOR_EXCHANGES)).min(mean + BASELINE_LEAD_MAX);
        let with_prompt = |(own, whole): (&Pair, &f32)| whole + own.prompt.cosine(&question.whole);
        let both = Vec::from_iter(said.iter().zip(cosines).map(with_prompt));
        let peak = both.iter().copied().fold(f32::MIN, f32::max);
        for (n, scores) in all.iter_mut().enumerate() {
            let fit = weights.whole * cosines[n] + weights.above_baseline * (cosines[n] - baseline);
            scores.fit.push(fit * reply_weight(&turns[n]));
            let asked = said[n].prompt.cosine(&question.prompt);
            scores.start.push(weights.prompt * asked + weights.peak * (both[n] - peak));
            scores.prompt_cosines.push(asked);
            scores.whole_cosines.push(cosines[n]);
        }
    }
}

/// A question whose fullest sentence is read out starts a section whatever the reply.
fn add_read_out(all: &mut [Scores], turns: &[Turn], guide: &[GuideQuestion]) {
    let sets = |text: &str| {
        let all = words::split(text).filter(|word| !word.is_empty());
        [BTreeSet::from_iter(all), BTreeSet::from_iter(words::stems(text))]
    };
    let fullest = |question: &GuideQuestion| {
        let sentences = words::sentences(&question.text).into_iter().rev().map(sets);
        sentences.max_by_key(|[_, stems]| stems.len()).unwrap_or_default()
    };
    let written = Vec::from_iter(guide.iter().map(fullest));
    let share = |(written, said): (&BTreeSet<String>, &BTreeSet<String>)| {
        written.intersection(said).count() as f32 / written.len().max(1) as f32
    };
    for (scores, turn) in all.iter_mut().zip(turns) {
        let said = sets(&turn.prompt);
        for (start, written) in scores.start.iter_mut().zip(&written) {
            let share: f32 = written.iter().zip(&said).map(share).product();
            *start += weights::READ_OUT * share * share;
        }
    }
}

fn reply_weight(turn: &Turn) -> f32 {
    (turn.reply_words.min(3 * USUAL_REPLY_WORDS) as f32 / USUAL_REPLY_WORDS as f32).sqrt()
}
