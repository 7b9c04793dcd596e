//! Reads a job ad for an employer, who states the job title and has no CV to compare.

use std::cmp::Reverse;
use std::ops::RangeInclusive;

use greenroom_domain::job_ad::Reason;
use greenroom_domain::kit::KitQuestion;

use super::ad_line::AdLine;
use super::candidates::best;
use super::phrases::words_of;
use super::topics::{TABLE, Trade};
use super::{RANKED_MAX, ReadAd, Sources, run_on_lists, templates};
use crate::engine::Engine;
use crate::text::Document;

/// General questions for lines that match no topic, with the words that hint at them.
const HINTS: [(&str, &str); 7] = [
    ("any-job/not-safe", "safety|safely|hazard*"),
    ("customer-focus-1", "customer*|client*|guests|visitors"),
    ("leadership-2", "supervise|supervises|supervising|delegat*"),
    ("planning-6", "coordinate|coordinates|coordinating|scheduling"),
    ("communication-1", "communicat*|explain*"),
    ("any-job/small-slip", "accura*|inspect*"),
    ("teamwork-1", "collaborat*|cooperat*"),
];

/// Words of a line that an interviewer can read aloud, and that says enough by itself.
const QUOTED_WORDS: RangeInclusive<usize> = 5..=24;

/// Words that begin with this many equal bytes count as one: "designs" and "designer".
const STEM_BYTES: usize = 6;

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
    /// The texts of all questions of the trades that the title names and that have a kit.
    pub(crate) trade_questions: Vec<String>,
    /// The ids of those trades' kits.
    pub(crate) trade_kits: Vec<&'static str>,
}

pub(crate) fn read(engine: &Engine, sources: &Sources<'_>, title: &str) -> JobTopics {
    let engine = engine.call();
    let text = run_on_lists::split(sources.ad);
    let sources = &Sources { ad: &text, ..*sources };
    let mut ad = ReadAd::of(&engine, sources);
    let title = Document::read(engine.lexicon(), title);
    let trades = TABLE.trades(&words_of(&title), &[]);
    let (mut trade_questions, mut trade_kits) = (Vec::new(), Vec::new());
    for trade in trades.iter().copied().filter(|trade| !trade.is_general()) {
        let names = trade.topics.iter().flat_map(|(names, _)| names.split(' '));
        let questions = names.filter_map(|name| trade.question(sources, name));
        // A trade without a kit only borrows questions: a veterinary nurse those of a ward nurse.
        if !trade.kit.is_empty() {
            trade_questions.extend(questions.map(|question| question.text));
        }
        trade_kits.push(trade.kit.as_str());
    }
    if !trade_kits.is_empty() {
        ad.matcher.trades = trades;
    }
    let mut candidates = ad.candidates(None);
    let first = best(candidates.clone(), RANKED_MAX);
    candidates.sort_by_key(|one| -one.rank);
    let is_open = |line: &&AdLine| {
        !line.is_qualification() && candidates.iter().all(|one| one.question.quote != line.text)
    };
    let open: Vec<&AdLine> = ad.lines.iter().filter(is_open).collect();
    let matches = first.into_iter().chain(candidates).map(|one| LineMatch {
        line: one.question.quote.replace("**", ""),
        topic: one.topic,
        question: one.question.question,
    });
    let matches = matches.chain(hinted(&open, sources)).chain(quoted(&open, &words_of(&title)));
    JobTopics { matches: matches.collect(), trade_questions, trade_kits }
}

fn hinted(lines: &[&AdLine], sources: &Sources<'_>) -> Vec<LineMatch> {
    let mut found = Vec::new();
    for (name, words) in HINTS {
        let Some(question) = Trade::default().question(sources, name) else { continue };
        found.extend(lines.iter().filter(|line| line.words.has(words)).map(|line| LineMatch {
            line: line.plain(),
            topic: name.to_owned(),
            question: question.clone(),
        }));
    }
    found
}

/// Questions that quote a duty or a skill, for work that the library does not know. Duties come
/// first, and among them those with words of the title.
fn quoted(lines: &[&AdLine], title: &[&str]) -> Vec<LineMatch> {
    let mut lines = lines.to_vec();
    lines.retain(|line| {
        let is_work =
            line.reason == Reason::Duty || line.words.has("experience|knowledge|ability to");
        is_work
            && QUOTED_WORDS.contains(&line.document.tokens.len())
            && !line.words.has("year|years|we|we're|us|duties|hours|attend")
    });
    lines.sort_by_cached_key(|line| {
        let words = words_of(&line.document);
        let mut stems = title.iter().filter_map(|word| word.get(..STEM_BYTES));
        let has_title = stems.any(|stem| words.iter().any(|word| word.starts_with(stem)));
        Reverse((line.reason == Reason::Duty, has_title))
    });
    let quote =
        |line: String| LineMatch { question: templates::quoting(&line), topic: line.clone(), line };
    lines.into_iter().map(AdLine::plain).map(quote).collect()
}
