//! Finds the questions that a line of an ad calls for, and ranks them.

use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::practice::job_ad::{JobQuestion, Origin, Reason};

use super::ad_line::AdLine;
use super::employer::Employer;
use super::phrases::{Phrases, words_of};
use super::templates::{self, SkillKind};
use super::topics::{TABLE, Trade};
use super::{Sources, for_quote};
use crate::engine::Engine;
use crate::text::Document;

/// A possible question about a line of the ad.
#[derive(Clone)]
pub(super) struct Candidate {
    pub(super) question: JobQuestion,
    /// What it is about: the name of a skill, or the questions of a topic.
    pub(super) topic: String,
    pub(super) group: Group,
    pub(super) rank: i32,
}

/// Questions of one group sound alike. The number is that of the wording.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Group {
    OfTrade,
    OfEveryJob,
    Skill(SkillKind, usize),
    Gap,
    AnyLine(usize),
}

/// What the lines of one ad are matched with.
pub(super) struct Matcher<'a> {
    pub(super) engine: &'a Engine,
    pub(super) sources: &'a Sources<'a>,
    pub(super) trades: Vec<&'static Trade>,
    pub(super) employer: Employer,
    /// `None` without a CV in English.
    pub(super) cv: Option<Document>,
    pub(super) cv_skills: Vec<&'static str>,
}

/// What each earlier question of the same group takes off a rank.
const SAME_GROUP: i32 = 3;

/// A line loses a point for this many words, and for this many before its phrase: a long line is
/// about more than one question covers.
const WORDS_PER_POINT: usize = 6;

/// What is sold, or sought in others, is not used by the applicant.
const NOT_USED: &str = "sell|selling|sold|recruiting|hiring|competitor*|our product*|our platform";

/// A line with one of these is satisfied by any of its tools.
const ALTERNATIVES: &str = "or|such as|e g|eg|like|one of|any of|etc";

impl Matcher<'_> {
    /// The questions that a line calls for.
    pub(super) fn of_line(&self, line: &AdLine) -> Vec<Candidate> {
        if line.is_qualification() {
            return Vec::new();
        }
        let (all, own) = (words_of(&line.document), line.own_words());
        let cv = self.cv.as_ref().map(words_of);
        let mut found = self.on_tools(line, &own, cv.as_deref());
        for trade in &self.trades {
            let (words, group) =
                if trade.is_general() { (&all, Group::OfEveryJob) } else { (&own, Group::OfTrade) };
            for (names, phrases) in &trade.topics {
                let Some(at) = phrases.find(words) else { continue };
                let questions = names.split(' ').filter_map(|id| trade.question(self.sources, id));
                found.extend(questions.enumerate().map(|(n, question)| {
                    Candidate::new(line, question, names, group, at + n * WORDS_PER_POINT)
                }));
            }
            for (name, phrases) in &trade.skills {
                let Some(at) = phrases.find(&own) else { continue };
                let is_lacking = cv.as_ref().is_some_and(|cv| phrases.find(cv).is_none());
                // A duty is not a requirement, and few CVs spell out each one.
                let is_gap = is_lacking && line.reason != Reason::Duty;
                found.extend(on_skill(line, SkillKind::Activity, name, at, is_gap));
            }
        }
        found
    }

    fn on_tools(&self, line: &AdLine, own: &[&str], cv: Option<&[&str]>) -> Vec<Candidate> {
        let skills = self.engine.skills();
        let hits = skills.find(&line.document, &line.text).into_iter();
        let named = hits.map(|hit| (skills.name(hit.skill), hit.first)).filter(|(name, at)| {
            skills.is_tool(name)
                && TABLE.can_be_used(name)
                && !own[*at].is_empty()
                && !self.employer.is_named_in(name)
                && !line.words.has(NOT_USED)
        });
        let is_lacking = |name: &str| {
            let is_implied = |cv| {
                TABLE.implied_tools.get(name).is_some_and(|by: &Phrases| by.find(cv).is_some())
            };
            cv.is_some_and(|cv| !self.cv_skills.contains(&name) && !is_implied(cv))
        };
        let mut tools: Vec<_> = named.map(|(name, at)| (name, at, is_lacking(name))).collect();
        if line.words.has(ALTERNATIVES) && tools.iter().any(|(.., is_gap)| !is_gap) {
            tools.retain(|(.., is_gap)| !is_gap);
        }
        let questions = |(name, at, is_gap)| on_skill(line, SkillKind::Tool, name, at, is_gap);
        tools.into_iter().flat_map(questions).collect()
    }
}

impl Candidate {
    /// `at` is the place in the line of the words that call for the question.
    fn new(line: &AdLine, question: KitQuestion, topic: &str, group: Group, at: usize) -> Self {
        let weight = match line.reason {
            Reason::Requirement => 30,
            Reason::Duty => 29,
            _ => 23,
        };
        let (fit, origin) = match group {
            Group::Gap if line.reason == Reason::Requirement => (13, Origin::Template),
            Group::OfTrade => (13, Origin::BuiltIn),
            Group::Skill(..) | Group::Gap => (8, Origin::Template),
            Group::OfEveryJob => (2, Origin::BuiltIn),
            Group::AnyLine(_) => (-25, Origin::Template),
        };
        let vagueness = ((line.document.tokens.len() + at) / WORDS_PER_POINT) as i32;
        let question = for_quote(question, line.reason, &line.text, origin);
        Candidate { question, topic: topic.to_owned(), group, rank: weight + fit - vagueness }
    }

    fn repeats(&self, other: &Candidate) -> bool {
        self.question.question.text == other.question.question.text
            || self.question.quote == other.question.quote
            || self.topic == other.topic
    }
}

/// Questions that suit any line, because they only point to it.
pub(super) fn on_any_line(line: &AdLine) -> impl Iterator<Item = Candidate> {
    templates::for_any_line().map(|(wording, question)| {
        Candidate::new(line, question, &line.text, Group::AnyLine(wording), 0)
    })
}

/// Takes the best candidate again and again, one for each line and topic. Ties go to the earlier.
pub(super) fn best(mut candidates: Vec<Candidate>, count: usize) -> Vec<Candidate> {
    let mut chosen = Vec::new();
    while chosen.len() < count {
        let Some(at) = (0..candidates.len()).rev().max_by_key(|at| candidates[*at].rank) else {
            break;
        };
        let taken = candidates.remove(at);
        candidates.retain(|other| !other.repeats(&taken));
        for other in candidates.iter_mut().filter(|other| other.group == taken.group) {
            other.rank -= if taken.group == Group::Gap { 2 * SAME_GROUP } else { SAME_GROUP };
        }
        chosen.push(taken);
    }
    chosen
}

fn on_skill(line: &AdLine, kind: SkillKind, name: &str, at: usize, is_gap: bool) -> Vec<Candidate> {
    if is_gap {
        return vec![Candidate::new(line, templates::for_gap(kind, name), name, Group::Gap, at)];
    }
    let questions = templates::for_skill(kind, name).into_iter().enumerate();
    questions.map(|(n, one)| Candidate::new(line, one, name, Group::Skill(kind, n), at)).collect()
}
