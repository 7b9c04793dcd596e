//! Chooses the questions of a practice for a job: for lines of the ad, and for claims in the CV.
//!
//! **Invariant:** a question is a built-in one, or a template with at most a name filled in. The
//! line of the ad or the CV is its reason, and never part of its text in a practice.
//! **Invariant:** every question has a rubric with one follow-up question per point, and a text and
//! a topic that no other question of the practice has.

mod ad_line;
mod candidates;
mod cv_claims;
mod employer;
pub(super) mod for_kit;
mod phrases;
mod run_on_lists;
pub(super) mod templates;
mod topics;

use ad_line::AdLine;
use candidates::{Candidate, Matcher, best, on_any_line};
use employer::Employer;
use greenroom_domain::interviews::kit::{Kit, KitQuestion};
use greenroom_domain::practice::career::Career;
use greenroom_domain::practice::job_ad::{JobQuestion, Origin, Reason};
use phrases::words_of;
pub use templates::GAP_OPENING;
use topics::TABLE;

use super::BankQuestion;
use super::nearest_kit::Job;
use crate::cv::profile::lines::Lines;
use crate::cv::profile::{JobProfile, RequirementWeight, job_description};
use crate::engine::Engine;
use crate::text::Document;
use crate::text::language_detection::is_foreign;

/// Questions of one practice: about half an hour with their follow-ups.
pub const QUESTIONS_MAX: usize = 7;

/// Bytes of a line that can be asked about. A longer one is a paragraph.
pub const LINE_BYTES_MAX: usize = 400;

/// Questions on the lines of an ad in a practice with a style.
pub(super) const AD_QUESTIONS_MAX: usize = 4;

/// What the questions are chosen from.
#[derive(Clone, Copy, Debug, Default)]
pub struct Sources<'a> {
    /// The job ad.
    pub ad: &'a str,
    /// The CV; may be empty.
    pub cv: &'a str,
    /// The career as its owner corrected it.
    pub career: Option<&'a Career>,
    /// The quotes of recent practices for this ad. Other lines come first.
    pub asked_before: &'a [String],
    /// The built-in kits.
    pub kits: &'a [Kit],
    /// The coach's bank.
    pub bank: &'a [BankQuestion],
}

/// All questions for a job, each list from the best.
#[derive(Debug, Default)]
pub struct Ranked {
    /// The nearest role, with those of its questions that suit the job.
    pub role: Option<Kit>,
    /// At most one for each topic of the ad. A line gets a second only after all had a first.
    pub on_ad: Vec<JobQuestion>,
    /// Those on the same topics, to swap in.
    pub others: Vec<JobQuestion>,
    /// Those on claims in the CV.
    pub on_cv: Vec<JobQuestion>,
}

/// An ad with the lines that can be asked about.
struct ReadAd<'a> {
    document: Document,
    job: JobProfile,
    /// Its requirements, then its duties.
    lines: Vec<AdLine>,
    matcher: Matcher<'a>,
    /// The nearest role, with those of its questions that suit the job.
    role: Option<Kit>,
}

/// Questions that are ranked: enough for a job's list.
const RANKED_MAX: usize = 20;

/// What a line loses for each recent practice that asked about it.
const ASKED_BEFORE: i32 = 20;

/// What a line gains because the person added it.
const ADDED: i32 = 60;

/// Words of a first line that may be the job title.
const HEADING_WORDS_MAX: usize = 12;

/// Whether a text is in English and has a requirement or a duty.
pub fn is_ad(engine: &Engine, text: &str) -> bool {
    let engine = engine.call();
    let ad = job_description::read(engine.lexicon(), engine.skills(), text);
    let has_lines = !ad.job.requirements.is_empty() || !ad.duties.is_empty();
    has_lines && !is_foreign(&Document::read(engine.lexicon(), text))
}

/// The lines of an ad that can be asked about, each once: its requirements, then its duties.
pub fn requirements(engine: &Engine, ad: &str) -> Vec<(String, Reason)> {
    let (engine, sources) = (engine.call(), Sources { ad, ..Sources::default() });
    let read = ReadAd::of(&engine, &sources, Job::default());
    read.lines.iter().map(|line| (line.plain(), line.reason)).collect()
}

/// The questions for an ad, in the order in which to ask them. Empty if the ad is not in English or
/// has no requirement or duty to ask about. If no line calls for a question of its own, the first
/// gets a general one.
pub fn choose(engine: &Engine, sources: &Sources<'_>) -> Vec<JobQuestion> {
    choose_for(engine, sources, Job::default(), None)
}

/// Like [`choose`], for a saved job. With `lines`, each of them and no other gets a question, and
/// those that the ad does not have are asked about first.
pub fn choose_for(
    engine: &Engine,
    sources: &Sources<'_>,
    job: Job<'_>,
    lines: Option<&[String]>,
) -> Vec<JobQuestion> {
    let engine = engine.call();
    let ad = ReadAd::of(&engine, sources, job);

    let mut candidates = ad.candidates(lines);
    if candidates.is_empty() {
        let open = ad.lines.iter().filter(|line| !line.is_qualification());
        let first = open.min_by_key(|line| line.is_bonus());
        candidates.extend(first.into_iter().flat_map(on_any_line));
    }
    ad.arrange(candidates)
}

/// The questions for one practice of a series: on the ad or the chosen `lines`, the best first, and
/// then on the CV. `recent` has the texts not to repeat.
pub fn unasked(
    engine: &Engine,
    sources: &Sources<'_>,
    job: Job<'_>,
    lines: Option<&[String]>,
    recent: &[String],
) -> Vec<JobQuestion> {
    let engine = engine.call();
    let ad = ReadAd::of(&engine, sources, job);
    let mut candidates = ad.candidates(lines);
    candidates.retain(|one| !recent.contains(&one.question.question.text));
    let (mut questions, mut on_cv) = ad.take(candidates, RANKED_MAX);
    on_cv.retain(|one| !sources.asked_before.contains(&one.quote));
    questions.extend(on_cv);
    questions
}

/// The nearest role, with those of its questions that suit the job.
pub fn role(engine: &Engine, sources: &Sources<'_>, job: Job<'_>) -> Option<Kit> {
    let engine = engine.call();
    let ad = ReadAd::of(&engine, sources, job);
    ad.role
}

/// All questions for a job's list.
pub fn rank(engine: &Engine, sources: &Sources<'_>, job: Job<'_>) -> Ranked {
    let engine = engine.call();
    let ad = ReadAd::of(&engine, sources, job);
    let mut candidates = ad.candidates(None);
    let (mut on_ad, on_cv) = ad.take(candidates.clone(), RANKED_MAX);
    // An ad in prose has several topics in one line.
    let is_taken = |one: &&Candidate| on_ad.iter().any(|it| it.question == one.question.question);
    let taken: Vec<&String> = candidates.iter().filter(is_taken).map(|one| &one.topic).collect();
    let left = candidates.iter().filter(|one| !taken.contains(&&one.topic)).cloned().collect();
    on_ad.extend(best(left, RANKED_MAX - on_ad.len()).into_iter().map(|one| one.question));
    candidates.sort_by_key(|one| -one.rank);
    let mut others: Vec<JobQuestion> = Vec::new();
    for Candidate { question, .. } in candidates {
        let is_new =
            on_ad.iter().chain(&others).all(|old| old.question.text != question.question.text);
        if is_new && others.len() < RANKED_MAX {
            others.push(question);
        }
    }
    Ranked { role: ad.role, on_ad, others, on_cv }
}

impl<'a> ReadAd<'a> {
    fn of(engine: &'a Engine, sources: &'a Sources<'a>, job: Job<'_>) -> ReadAd<'a> {
        let read = |text: &str| Document::read(engine.lexicon(), text);
        let document = read(sources.ad);
        let text = if is_foreign(&document) { "" } else { sources.ad };
        let ad = job_description::read(engine.lexicon(), engine.skills(), text);
        let employer = Employer::of(&Lines::read(&document));
        let requirements = ad.job.requirements.iter().map(|line| match line.weight {
            RequirementWeight::Must => (line, Reason::Requirement),
            RequirementWeight::Nice => (line, Reason::Preferred),
        });
        let mut lines: Vec<AdLine> = Vec::new();
        for (line, reason) in requirements.chain(ad.duties.iter().map(|it| (it, Reason::Duty))) {
            let line = AdLine::read(engine, &line.text, reason);
            if line.is_askable(&employer) && lines.iter().all(|old| old.plain() != line.plain()) {
                lines.push(line);
            }
        }

        // The title is often not recognised, and is then usually the first line.
        let heading = text.trim_start().lines().next();
        let heading = heading.filter(|line| line.split(' ').count() <= HEADING_WORDS_MAX);
        let in_ad = ad.job.title.as_deref().or(heading).unwrap_or_default();
        let title = read(&format!("{} {in_ad}", job.title));
        let nearest = job.nearest(engine, text);
        let mut words = words_of(&title);
        let trades = TABLE.trades(nearest, &words);

        words.extend(lines.iter().filter(|line| !line.is_bonus()).flat_map(AdLine::own_words));
        let mut role = sources.kits.iter().find(|kit| kit.id == nearest).cloned();
        if let Some(kit) = &mut role {
            kit.questions.retain(|question| TABLE.suits(nearest, &question.id, &words));
        }

        let cv = Some(read(sources.cv)).filter(|cv| !cv.tokens.is_empty() && !is_foreign(cv));
        let hits = cv.iter().flat_map(|cv| engine.skills().find(cv, sources.cv));
        let cv_skills = hits.map(|hit| engine.skills().name(hit.skill)).collect();
        let matcher = Matcher { engine, sources, trades, employer, cv, cv_skills };
        ReadAd { document, job: ad.job, lines, matcher, role }
    }

    /// The possible questions on the chosen lines, which always have some, or on all but a bonus.
    fn candidates(&self, chosen: Option<&[String]>) -> Vec<Candidate> {
        let Matcher { engine, sources, employer, .. } = &self.matcher;
        let mut found = Vec::new();
        for line in &self.lines {
            if chosen.map_or(!line.is_bonus(), |chosen| chosen.contains(&line.plain())) {
                found.extend(self.matcher.of_line(line));
                found.extend(chosen.into_iter().flat_map(|_| on_any_line(line)));
            }
        }
        let is_added = |text: &&String| self.lines.iter().all(|line| line.plain() != **text);
        for text in chosen.unwrap_or_default().iter().filter(is_added) {
            let line = AdLine::read(engine, text, Reason::Requirement);
            let own = line.is_askable(employer).then(|| self.matcher.of_line(&line));
            let all = own.into_iter().flatten().chain(on_any_line(&line));
            found.extend(all.map(|one| Candidate { rank: one.rank + ADDED, ..one }));
        }
        for one in &mut found {
            let repeats = sources.asked_before.iter().filter(|old| **old == one.question.quote);
            one.rank -= ASKED_BEFORE * repeats.count() as i32;
        }
        found
    }

    /// The best questions on the ad, and those on the CV that repeat none of them.
    fn take(&self, all: Vec<Candidate>, count: usize) -> (Vec<JobQuestion>, Vec<JobQuestion>) {
        let chosen = best(all, count).into_iter().map(|one| (one.question, one.topic));
        let (on_ad, topics): (Vec<_>, Vec<_>) = chosen.unzip();
        let Matcher { engine, sources, .. } = self.matcher;
        (on_ad, cv_claims::questions(engine, sources, &self.job, &self.document, &topics))
    }

    /// Chooses among the questions on an ad, and mixes in those on the CV.
    fn arrange(&self, candidates: Vec<Candidate>) -> Vec<JobQuestion> {
        let (mut questions, claims) = self.take(candidates, QUESTIONS_MAX);
        if questions.is_empty() {
            return questions;
        }
        questions.truncate(QUESTIONS_MAX - claims.len());
        // An interview opens with the current post; the other claims alternate with the ad.
        let mut claims = claims.into_iter();
        let mut mixed = Vec::from_iter(claims.next());
        for pair in questions.chunks(2) {
            mixed.extend(pair.iter().cloned().chain(claims.next()));
        }
        mixed.extend(claims);
        mixed
    }
}

fn for_quote(question: KitQuestion, reason: Reason, quote: &str, origin: Origin) -> JobQuestion {
    JobQuestion { question, reason, quote: quote.to_owned(), origin }
}

#[cfg(test)]
mod tests;
