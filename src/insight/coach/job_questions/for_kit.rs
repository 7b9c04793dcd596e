//! Reads a job ad for an employer, who states the job title and has no CV to compare.

use std::cmp::Reverse;
use std::ops::RangeInclusive;

use greenroom_domain::interviews::kit::{Kit, KitQuestion};
use greenroom_domain::practice::job_ad::Reason;

use super::ad_line::AdLine;
use super::candidates::{Group, best};
use super::phrases::words_of;
use super::topics::Trade;
use super::{RANKED_MAX, ReadAd, Sources, run_on_lists, templates};
use crate::coach::nearest_kit::Job;
use crate::cv::profile::job_description::VERBS;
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

/// A line with one of these is a statement or a rule, and no task to tell a story about.
const NOT_QUOTED: &str = "year|years|we|we're|us|duties|hours|attend*|is|are|must|may|adhere*|\
    comply|complies|policies|assigned|other tasks|participate*|demonstrate*|days|monday|salary|\
    pay|paid|per hour|per week|full time|part time|location|benefits|will be|shall|this role|\
    reports to|reports directly|reporting to|the above|you|you'll|you're|you'd|they'll|join|\
    tuesday*|wednesday*|thursday*|friday*|saturday*|sunday*|certifications|graduated";

/// A line that begins like this describes the colleagues or the place.
const SETTING: &str = "working with|working in|working within|working alongside|working as|\
    working for|working under|working closely|work alongside|work in a|work as|work under|being|\
    be part|based|they|this|there";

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
    /// The nearest role, with those of its questions that suit the job.
    pub(crate) role: Option<Kit>,
}

pub(crate) fn read(engine: &Engine, sources: &Sources<'_>, job: Job<'_>) -> JobTopics {
    let engine = engine.call();
    let text = run_on_lists::split(sources.ad);
    let sources = &Sources { ad: &text, ..*sources };
    let ad = ReadAd::of(&engine, sources, job);
    let title = Document::read(engine.lexicon(), job.title);

    let mut candidates = ad.candidates(None);
    let first = best(candidates.clone(), RANKED_MAX);
    candidates.sort_by_key(|one| -one.rank);
    let is_open = |line: &&AdLine| {
        let mut own = candidates.iter().filter(|one| one.question.quote == line.text);
        !line.is_qualification()
            && !line.is_bonus()
            && own.all(|one| one.group == Group::OfEveryJob)
    };
    let open: Vec<&AdLine> = ad.lines.iter().filter(is_open).collect();
    let matches = first.into_iter().chain(candidates).map(|one| LineMatch {
        line: one.question.quote.replace("**", ""),
        topic: one.topic,
        question: one.question.question,
    });
    let matches = matches.chain(hinted(&open, sources)).chain(quoted(&open, &words_of(&title)));
    JobTopics { matches: matches.collect(), role: ad.role.clone() }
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

/// Questions that quote a duty, for work that the library does not know. Those that open with a
/// verb come first, and among them those with words of the title.
fn quoted(lines: &[&AdLine], title: &[&str]) -> Vec<LineMatch> {
    let mut lines = lines.to_vec();
    lines.retain(|line| {
        // An ad with one list has its duties among the requirements.
        (line.reason == Reason::Duty || opens_with_order(line))
            && line.plain().starts_with(char::is_alphabetic)
            && QUOTED_WORDS.contains(&line.document.tokens.len())
            && (opens_with_verb(line) || !matches!(line.document.fold_at(1), "of" | "to" | "in"))
            && !line.words.has(NOT_QUOTED)
            && !line.words.starts_with(SETTING)
    });
    lines.sort_by_cached_key(|line| {
        let words = words_of(&line.document);
        let mut stems = title.iter().filter_map(|word| word.get(..STEM_BYTES));
        let has_title = stems.any(|stem| words.iter().any(|word| word.starts_with(stem)));
        Reverse((opens_with_verb(line), has_title))
    });

    let quote = |(turn, line): (usize, String)| LineMatch {
        question: templates::quoting(&line, turn),
        topic: line.clone(),
        line,
    };
    lines.into_iter().map(AdLine::plain).enumerate().map(quote).collect()
}

/// "Prepare the samples", but not "Design experience" or "Work permit".
fn opens_with_order(line: &AdLine) -> bool {
    VERBS.has(line.document.fold_at(0))
        && !line.words.has("work|experience|skill*|knowledge|abilit*|background|required")
}

/// Whether a line begins like "Plan", "Plans" or "Planning".
fn opens_with_verb(line: &AdLine) -> bool {
    let word = line.document.fold_at(0);
    VERBS.has(word) || VERBS.has(word.trim_end_matches('s')) || word.ends_with("ing")
}
