//! Chooses the questions of a practice for a job: for its needs, and for claims in the CV.
//!
//! **Invariant:** no question is chosen for what a CV leaves out.
//! **Invariant:** every question has a rubric with one follow-up question per point, and a text
//! that no other question of the practice has.

mod cv_claims;
mod phrases;
mod role_fit;
mod templates;

use std::sync::Arc;

use greenroom_domain::interviews::kit::{Kit, KitQuestion};
use greenroom_domain::practice::career::Career;
use greenroom_domain::practice::job_ad::{JobQuestion, Reason};
pub(super) use role_fit::without_specialities;
pub use templates::{ANY_RESULT, GAP_OPENING};

use super::BankQuestion;
use super::nearest_kit::{Job, NO_ROLE};
use super::needs::{self, AdLines, Need, TICKED_MAX};
use crate::cv::profile::job_description;
use crate::engine::Engine;
use crate::text::Document;
use crate::text::language_detection::is_foreign;

/// Questions of one practice: about half an hour with their follow-ups.
pub const QUESTIONS_MAX: usize = 7;

/// Bytes of a line that can be asked about. A longer one is a paragraph.
pub const LINE_BYTES_MAX: usize = 400;

/// Questions on the needs of a job in a practice with a style.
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
    /// The nearest role, with those of its questions that suit the job, the likeliest first.
    pub role: Option<Kit>,
    /// Questions for any job, to swap in when the role has no more.
    pub stand_ins: Vec<KitQuestion>,
    /// One for each need, in their order.
    pub on_ad: Vec<JobQuestion>,
    /// Those on claims in the CV.
    pub on_cv: Vec<JobQuestion>,
}

/// The lines of an ad, which are parsed once for all its uses.
pub(super) fn read_ad(engine: &Engine, ad: &str) -> Arc<AdLines> {
    engine.cached(&[ad], || AdLines::read(engine, ad))
}

/// Whether a text is in English and has a requirement or a duty.
pub fn is_ad(engine: &Engine, text: &str) -> bool {
    let engine = engine.call();
    if is_foreign(&Document::read(engine.lexicon(), text)) {
        return false;
    }

    let pasted = job_description::read(engine.lexicon(), engine.skills(), text);
    !pasted.job.requirements.is_empty()
        || !pasted.duties.is_empty()
        || !read_ad(&engine, text).needs().is_empty()
}

/// The lines of an ad that can be asked about, each once: its requirements, then its duties.
pub fn requirements(engine: &Engine, ad: &str) -> Vec<(String, Reason)> {
    read_ad(engine, ad).listed().map(|(text, reason)| (text.to_owned(), reason)).collect()
}

/// The lines of an ad that a new job starts with. A trade's kit asks better questions, so with one
/// there are none until the person ticks them.
pub fn first_needs(engine: &Engine, title: &str, ad: &str) -> Vec<Need> {
    if (Job { title, ..Job::default() }).nearest(engine, ad) != NO_ROLE {
        return Vec::new();
    }

    // A duty calls for a story more often than a requirement does.
    let mut needs = read_ad(engine, ad).needs();
    needs.sort_by_key(|need| need.reason != Reason::Duty);
    needs.truncate(TICKED_MAX);
    needs
}

/// The questions for an ad, in the order in which to ask them. Empty if the ad is not in English or
/// has no requirement or duty to ask about.
pub fn choose(engine: &Engine, sources: &Sources<'_>) -> Vec<JobQuestion> {
    choose_for(engine, sources, Job::default(), None)
}

/// Like [`choose`], for a saved job. With `lines`, they are asked about in place of its needs, and
/// those that the ad does not have come first.
pub fn choose_for(
    engine: &Engine,
    sources: &Sources<'_>,
    job: Job<'_>,
    lines: Option<&[String]>,
) -> Vec<JobQuestion> {
    let ad = read_ad(engine, sources.ad);
    let mut questions = in_turn(engine, sources, &to_ask(&ad, job, lines), &[]);
    questions.truncate(QUESTIONS_MAX);
    if questions.is_empty() {
        return questions;
    }
    let claims = cv_claims::questions(&engine.call(), sources, &ad.job, &questions);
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

/// The questions for one practice of a series: on the needs or the chosen `lines`, and then on the
/// CV. `recent` has the texts not to repeat.
pub fn unasked(
    engine: &Engine,
    sources: &Sources<'_>,
    job: Job<'_>,
    lines: Option<&[String]>,
    recent: &[String],
) -> Vec<JobQuestion> {
    let ad = read_ad(engine, sources.ad);
    let mut questions = in_turn(engine, sources, &to_ask(&ad, job, lines), recent);

    let mut on_cv = cv_claims::questions(&engine.call(), sources, &ad.job, &questions);
    on_cv.retain(|one| !sources.asked_before.contains(&one.quote));
    questions.extend(on_cv);
    questions
}

/// The nearest role, with those of its questions that suit the job.
pub fn role(engine: &Engine, sources: &Sources<'_>, job: Job<'_>) -> Option<Kit> {
    role_fit::role(engine, sources, job, &read_ad(engine, sources.ad))
}

/// All questions for a job's list.
pub fn rank(engine: &Engine, sources: &Sources<'_>, job: Job<'_>) -> Ranked {
    let ad = read_ad(engine, sources.ad);
    let ask =
        |need: &Need| needs::question(engine, &need.text, need.reason, need.has_no_experience);
    let on_ad: Vec<JobQuestion> = to_ask(&ad, job, None).iter().map(ask).collect();

    let on_cv = cv_claims::questions(&engine.call(), sources, &ad.job, &on_ad);
    let any_job = role_fit::role(engine, sources, Job { role: Some(NO_ROLE), ..job }, &ad);
    let stand_ins = any_job.map(|kit| kit.questions).unwrap_or_default();
    Ranked { role: role_fit::role(engine, sources, job, &ad), stand_ins, on_ad, on_cv }
}

/// The chosen lines, or else the person's needs, or else those of the ad.
fn to_ask(ad: &AdLines, job: Job<'_>, lines: Option<&[String]>) -> Vec<Need> {
    let needs = if job.needs.is_empty() { ad.needs() } else { job.needs.to_vec() };
    let Some(lines) = lines else { return needs };

    let listed: Vec<(&str, Reason)> = ad.listed().collect();
    let (mut added, mut known): (Vec<Need>, Vec<Need>) = (Vec::new(), Vec::new());
    for (at, text) in lines.iter().enumerate() {
        if lines[..at].contains(text) {
            continue;
        }
        let need = |reason| Need { text: text.clone(), reason, has_no_experience: false };
        let in_ad = listed.iter().find(|(line, _)| line == text).map(|(_, reason)| need(*reason));
        match needs.iter().find(|own| own.text == *text).cloned().or(in_ad) {
            Some(found) => known.push(found),
            None => added.push(need(Reason::Requirement)),
        }
    }
    [added, known].concat()
}

/// A question for each need, in a wording that is not `recent`. Those asked least come first.
fn in_turn(
    engine: &Engine,
    sources: &Sources<'_>,
    needs: &[Need],
    recent: &[String],
) -> Vec<JobQuestion> {
    let fresh =
        |need| needs::wordings(engine, need).find(|one| !recent.contains(&one.question.text));
    let mut questions: Vec<JobQuestion> = needs.iter().filter_map(fresh).collect();
    questions.sort_by_key(|one| sources.asked_before.iter().filter(|it| **it == one.quote).count());
    questions
}

#[cfg(test)]
mod tests;
