//! Structured data from a CV or a job description: skills, roles, employers, dates and
//! requirements.
//!
//! Career entries come from `parser` and the rest from word lists, each with its span. Ambiguous
//! text is omitted rather than guessed, and the CV's owner can correct the result.

pub(crate) mod corrections;
pub(crate) mod job_description;
pub(crate) mod lines;
pub(crate) mod review;
pub(crate) mod skills;

use std::ops::Range;

pub use corrections::MisparsedSpans;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::limit;
use greenroom_domain::practice::career::{CareerStageKind, moment};
pub use job_description::{JobProfile, Requirement, RequirementWeight};
pub use review::{ReviewedProfile, UnreliableEntries};
use serde::Serialize;

use super::parser::CareerEntry;
pub use super::parser::Doubt;
use crate::scoring::signals::{AmountUnit, amounts};
use crate::text::dates::{PeriodEnd, YearMonth};
use crate::text::lexicon::WordList;
use crate::text::{Document, Punctuation};

/// A name with its span in the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NamedSpan {
    /// The name.
    pub text: String,
    /// First code point.
    pub from: u32,
    /// One past the last code point.
    pub to: u32,
}

/// A skill found in a CV.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Skill {
    /// Its canonical name.
    pub name: String,
    /// Years of experience, if the CV gives them.
    pub years: Option<Milli>,
    /// First code point of its first mention.
    pub from: u32,
    /// One past the last code point of that mention.
    pub to: u32,
}

/// A career entry: a job or a course of study.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ProfileStage {
    /// Work or study.
    pub kind: CareerStageKind,
    /// The title, or the degree.
    pub role: Option<NamedSpan>,
    /// The employer, or the school.
    pub employer: Option<NamedSpan>,
    /// The start, `2019` or `2019-03`; null if not given.
    pub begun: Option<String>,
    /// The end; null if ongoing or not given.
    pub ended: Option<String>,
    /// First code point of its dates, or of its names if it has no dates.
    pub from: u32,
    /// One past the last code point of that span.
    pub to: u32,
}

/// A parsed CV.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CvProfile {
    /// In the order of the text, each once.
    pub skills: Vec<Skill>,
    /// In the order of the text.
    pub stages: Vec<ProfileStage>,
    /// Total years in finished jobs, with overlaps counted once.
    pub years: Option<Milli>,
    /// Whether a job is ongoing, so that the real total is higher.
    pub goes_on: bool,
    /// Whether the whole CV was parsed and compared with answers. Very long ones are truncated.
    pub complete: bool,
    /// Whether the CV's owner has confirmed this profile.
    pub confirmed: bool,
}

/// The profile of a CV with these entries.
pub(crate) fn read(
    document: &Document,
    skills: &skills::SkillIndex,
    text: &str,
    career: &[CareerEntry],
) -> CvProfile {
    let stages = stages(document, text, career);
    let mut found: Vec<Skill> = Vec::new();
    let amounts = amounts(document);
    let hits = skills.find(document, text);
    // Ignore employers' names: serving coffee at "Java House" is not Java experience.
    let employers = || career.iter().filter_map(|stage| stage.employer.as_ref());
    let is_skill = |hit: &&skills::SkillMatch| {
        !skills::is_vague(document, hit) && !employers().any(|name| name.contains(&hit.first))
    };
    for hit in hits.iter().filter(is_skill) {
        let name = skills.name(hit.skill);
        // "Rust (6 years)", "6 years of Rust"
        let near = |at: &Range<usize>| {
            let joined = matches!(document.fold_at(at.end), "of" | "with" | "in" | "using");
            let open = document.tokens[at.end - 1].after < Punctuation::Comma;
            at.start == hit.end || open && at.end + usize::from(joined) == hit.first
        };
        // Only the numbers directly before and after the skill can apply.
        let first_after = amounts.partition_point(|amount| amount.range.start < hit.first);
        let nearby = amounts[first_after.saturating_sub(1)..].iter();
        let mut nearby = nearby.take_while(|amount| amount.range.start <= hit.end);
        let years = nearby.find(|amount| {
            let years = matches!(amount.unit, AmountUnit::Period(_))
                && document.fold_at(amount.range.end - 1).starts_with("year");
            years && near(&amount.range)
        });
        let years = years.map(|amount| Milli(amount.value));
        match found.iter_mut().find(|skill| skill.name == name) {
            Some(known) => known.years = known.years.or(years),
            None => {
                let (from, to) = document.span(hit.first..hit.end);
                found.push(Skill { name: name.to_owned(), years, from, to });
            }
        }
    }
    CvProfile {
        skills: found,
        years: years(&stages),
        goes_on: stages.iter().any(ProfileStage::is_current),
        complete: document.sentences.len() <= limit::SENTENCES_COMPARED_MAX
            && document.tokens.len() <= limit::CAREER_WORDS_MAX
            && stages.len() < limit::PERIODS_MAX
            && hits.len() < limit::SKILLS_FOUND_MAX,
        confirmed: false,
        stages,
    }
}

pub(crate) fn stages(document: &Document, text: &str, career: &[CareerEntry]) -> Vec<ProfileStage> {
    let chars: Vec<char> = text.chars().collect();
    let named = |range: &Range<usize>| named(document, &chars, range);
    career.iter().map(|found| stage(document, found, named)).collect()
}

fn stage(
    document: &Document,
    found: &CareerEntry,
    named: impl Fn(&Range<usize>) -> NamedSpan,
) -> ProfileStage {
    let ended = match found.ended {
        Some(PeriodEnd::At(date)) => Some(date.written()),
        _ => None,
    };
    let place = found.at.as_ref().unwrap_or(&found.place);
    let (from, to) = document.span(place.clone());
    ProfileStage {
        kind: found.kind,
        role: found.role.as_ref().map(&named),
        employer: found.employer.as_ref().map(&named),
        begun: found.begun.map(YearMonth::written),
        ended,
        from,
        to,
    }
}

fn named(document: &Document, chars: &[char], range: &Range<usize>) -> NamedSpan {
    let (from, to) = document.span(range.clone());
    // Keep the full stop of an abbreviation: "Plat Corp."
    const SHORT: WordList = WordList::of("corp inc ltd co pvt jr sr st dr dept univ ing dipl");
    let short = SHORT.has(document.fold_at(range.end - 1));
    let to = to + u32::from(short && chars.get(to as usize) == Some(&'.'));
    let words: String = chars[from as usize..to as usize].iter().collect();
    // A name may wrap onto the next line.
    NamedSpan { text: words.split_whitespace().collect::<Vec<_>>().join(" "), from, to }
}

/// Total years in finished jobs, counting each month once.
fn years(stages: &[ProfileStage]) -> Option<Milli> {
    // A bare year counts as mid-year.
    let months = |date: &Option<String>| {
        let (year, month) = moment(date.as_deref()?)?;
        Some(YearMonth { year, month }.months())
    };
    let work = stages.iter().filter(|stage| stage.kind == CareerStageKind::Work);
    let mut ended: Vec<(i64, i64)> =
        work.filter_map(|stage| months(&stage.begun).zip(months(&stage.ended))).collect();
    ended.sort_unstable();
    let (mut months, mut until) = (0, i64::MIN);
    for (from, to) in ended.iter().copied() {
        months += (to - from.max(until)).max(0);
        until = until.max(to);
    }
    (!ended.is_empty()).then_some(Milli(months * 1000 / 12))
}

#[cfg(test)]
mod tests;
