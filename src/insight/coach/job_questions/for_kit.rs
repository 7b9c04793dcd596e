//! Reads a job ad for an employer, who states the job title and has no CV to compare.

use greenroom_domain::kit::KitQuestion;

use super::candidates::best;
use super::phrases::words_of;
use super::topics::TABLE;
use super::{RANKED_MAX, ReadAd, Sources};
use crate::engine::Engine;
use crate::text::Document;

/// A question that a line of the ad calls for.
pub(crate) struct LineMatch {
    pub(crate) line: String,
    /// Questions with the same topic replace each other.
    pub(crate) topic: String,
    pub(crate) question: KitQuestion,
}

/// What a job calls for.
pub(crate) struct JobTopics {
    /// The best first. A question can appear several times.
    pub(crate) matches: Vec<LineMatch>,
    /// The texts of all questions of the trades that the title names.
    pub(crate) trade_questions: Vec<String>,
    /// The ids of those trades' kits.
    pub(crate) trade_kits: Vec<&'static str>,
}

pub(crate) fn read(engine: &Engine, sources: &Sources<'_>, title: &str) -> JobTopics {
    let engine = engine.call();
    let mut ad = ReadAd::of(&engine, sources);
    let title = Document::read(engine.lexicon(), title);
    let trades = TABLE.trades(&words_of(&title), &[]);
    let (mut trade_questions, mut trade_kits) = (Vec::new(), Vec::new());
    for trade in trades.iter().copied().filter(|trade| !trade.is_general()) {
        let names = trade.topics.iter().flat_map(|(names, _)| names.split(' '));
        let questions = names.filter_map(|name| trade.question(sources, name));
        trade_questions.extend(questions.map(|question| question.text));
        trade_kits.push(trade.kit.as_str());
    }
    if !trade_kits.is_empty() {
        ad.matcher.trades = trades;
    }
    let mut candidates = ad.candidates(None);
    let first = best(candidates.clone(), RANKED_MAX);
    candidates.sort_by_key(|one| -one.rank);
    let matches = first.into_iter().chain(candidates).map(|one| LineMatch {
        line: one.question.quote.replace("**", ""),
        topic: one.topic,
        question: one.question.question,
    });
    JobTopics { matches: matches.collect(), trade_questions, trade_kits }
}
