//! Divides a transcript by the questions of its guide. It does no I/O.
//!
//! `turns` groups the lines into exchanges. `scores` compares each with each topic, through the
//! sentence encoder or shared words (`vectors`). `path` finds the best sequence of topics, and
//! `confidence` decides which matches are sure.
//!
//! **Invariant:** every line is in exactly one exchange, and the work is linear in the lines.

mod confidence;
mod path;
mod phrases;
mod scores;
#[cfg(test)]
mod tests;
mod title;
mod turns;
mod vectors;
mod weights;
mod words;

use std::cmp::Reverse;
use std::collections::HashMap;
use std::ops::Range;

use confidence::Judge;
use scores::Scores;
use serde::{Deserialize, Serialize};
pub use title::interviewer_words;
use turns::Turn;
use vectors::Space;
use weights::Weights;

/// The questions that are offered in place of a wrong match.
const LIKELIEST: usize = 3;

/// After this many of the candidate's words, a weak match or talk outside the guide goes on in a
/// new section at the next question. One title would otherwise hide several subjects.
const UNSURE_WORDS_MAX: usize = 450;

/// A line of a transcript.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Line {
    /// Whether the candidate said it.
    pub by_candidate: bool,
    /// Its text, with corrections.
    pub text: String,
    /// The guide question that an interviewer had selected when it was spoken.
    pub selected: Option<usize>,
}

/// A question of the guide.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct GuideQuestion {
    /// Its text.
    pub text: String,
    /// What a strong answer contains.
    pub key_points: Vec<String>,
    /// Its planned follow-up questions.
    pub follow_ups: Vec<String>,
    /// An example of a strong answer.
    pub example: Option<String>,
}

/// What a part of a conversation is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    /// The guide question with this index.
    Question(usize),
    /// Greetings and small talk before the first question.
    Opening,
    /// The candidate's questions, next steps and goodbyes.
    Closing,
    /// A question outside the guide, or a digression.
    Other,
}

/// An interviewer's turn with the reply. It holds no text, so that it can be stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exchange {
    /// The indexes of its lines.
    pub lines: Range<usize>,
    /// The topic of its section.
    pub topic: Topic,
    /// Whether it is the first of its section.
    pub starts_section: bool,
    /// Whether an interviewer selected its section's question.
    pub selected: bool,
    /// Whether its section's question is in doubt.
    pub weak: bool,
    /// How well each guide question fits. Only differences have a meaning.
    pub scores: Vec<i16>,
}

impl GuideQuestion {
    fn parts(&self) -> [String; 4] {
        let example = self.example.clone().unwrap_or_default();
        [self.text.clone(), self.key_points.join(" "), example, self.follow_ups.join(" ")]
    }
}

impl Topic {
    fn numbered(number: usize, questions: usize) -> Topic {
        match number.checked_sub(questions) {
            None => Topic::Question(number),
            Some(0) => Topic::Opening,
            Some(1) => Topic::Closing,
            Some(_) => Topic::Other,
        }
    }
}

/// The guide questions that fit these exchanges best, the best first.
pub fn likeliest(exchanges: &[Exchange]) -> Vec<usize> {
    let total = |question: usize| -> i64 {
        let scores = exchanges.iter().filter_map(|exchange| exchange.scores.get(question));
        scores.copied().map(i64::from).sum()
    };
    let mut questions = Vec::from_iter(0..exchanges.first().map_or(0, |first| first.scores.len()));
    questions.sort_by_cached_key(|&question| Reverse(total(question)));
    questions.truncate(LIKELIEST);
    questions
}

/// The texts whose vectors [`divide`] needs. Those of earlier exchanges stay as a transcript grows.
pub fn texts(guide: &[GuideQuestion], lines: &[Line]) -> Vec<String> {
    let spoken = turns::group(lines).into_iter().flat_map(|turn| [turn.whole(), turn.prompt]);
    let typical = phrases::all().into_iter().map(str::to_owned);
    let all = typical.chain(guide.iter().flat_map(GuideQuestion::parts)).chain(spoken);
    all.filter(|text| !text.is_empty()).collect()
}

/// Gives each exchange its topic: by the unit vectors of [`texts`], or else by shared words.
pub fn divide(
    guide: &[GuideQuestion],
    lines: &[Line],
    vectors: Option<&HashMap<String, Vec<f32>>>,
) -> Vec<Exchange> {
    let turns = turns::group(lines);
    let space = vectors.map(Space::Encoder).unwrap_or_else(|| {
        let questions = guide.iter().map(|question| question.parts().join(" "));
        let documents = Vec::from_iter(turns.iter().map(Turn::whole).chain(questions));
        Space::of_stems(&documents, &phrases::all().join(" "))
    });
    let weights = if vectors.is_some() { &weights::ENCODER } else { &weights::STEMS };
    let scores = scores::of(guide, &turns, &space, weights);
    let mut judge = Judge::new(guide, &turns, &scores, &weights.confidence);
    let mut all = Vec::new();
    for run in path::best(&turns, &scores, guide.len()).chunk_by(|a, b| a == b) {
        let range = all.len()..all.len() + run.len();
        let topic = Topic::numbered(run[0], guide.len());
        let sure = match topic {
            Topic::Question(question) => judge.sure_exchanges(range.clone(), question),
            Topic::Opening | Topic::Closing | Topic::Other => run.len(),
        };
        all.extend(exchanges(&turns[range.clone()], &scores[range], topic, sure, weights));
    }
    all
}

/// Describes consecutive exchanges on one topic. Those after the first `sure` are weak, unless an
/// interviewer selected the question.
fn exchanges(
    turns: &[Turn],
    scores: &[Scores],
    topic: Topic,
    sure: usize,
    weights: &Weights,
) -> Vec<Exchange> {
    let questions = scores[0].whole_cosines.len();
    let selected =
        turns.iter().any(|it| it.follows_click && it.selected.map(Topic::Question) == Some(topic));
    let sure = if selected { turns.len() } else { sure };
    let score =
        |n: usize, topic: usize| scores[n].fit[topic] + f32::from(n == 0) * scores[n].start[topic];
    let mut words = 0;
    let mut starts_section = |n: usize| {
        let is_new = scores[n].change > weights.separate_question && !turns[n].prompt.is_empty();
        let is_overdue = words >= UNSURE_WORDS_MAX && (is_new || title::asks(&turns[n].prompt));
        let divides =
            if topic == Topic::Other { is_new || is_overdue } else { n > sure && is_overdue };
        let starts = n == 0 || n == sure || divides;
        words = turns[n].reply_words + if starts { 0 } else { words };
        starts
    };
    let exchange = |n: usize| Exchange {
        lines: turns[n].lines.clone(),
        topic,
        starts_section: starts_section(n),
        selected,
        weak: n >= sure,
        scores: (0..questions).map(|question| (10.0 * score(n, question)) as i16).collect(),
    };
    (0..turns.len()).map(exchange).collect()
}
