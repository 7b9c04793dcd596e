//! A parsed CV with what is uncertain in it.

use std::collections::BTreeSet;
use std::ops::Range;

use greenroom_domain::interviews::analysis::Conflict;
use greenroom_domain::practice::career::{Career, CareerStageKind};

use super::skills::SkillIndex;
use super::{CvProfile, Doubt, NamedSpan, ProfileStage, corrections, named, stages};
use crate::cv::parser::history;
use crate::text::Document;

/// A parsed CV with what its owner should check.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ReviewedProfile {
    /// The best reading.
    pub profile: CvProfile,
    /// For each of its stages, the parts that may be wrong.
    pub doubts: Vec<Vec<Doubt>>,
    /// Lines with a period, under a work heading, that belong to no stage.
    pub unread: Vec<NamedSpan>,
    /// The stages that the consistency checks compare answers with.
    compared: Vec<ProfileStage>,
}

impl ReviewedProfile {
    /// Whether a stage may be wrong or missing.
    pub fn needs_check(&self) -> bool {
        !self.unread.is_empty() || self.doubts.iter().any(|doubts| !doubts.is_empty())
    }

    /// The stages without a doubt.
    pub(crate) fn certain(&self) -> impl DoubleEndedIterator<Item = &ProfileStage> {
        let all = self.profile.stages.iter().zip(&self.doubts);
        all.filter(|(_, doubts)| doubts.is_empty()).map(|(stage, _)| stage)
    }
}

pub(crate) fn read(
    document: &Document,
    skills: &SkillIndex,
    text: &str,
    career: Option<&Career>,
) -> ReviewedProfile {
    let history = history::read(document);
    let profile = super::read(document, skills, text, &history.entries);
    let compared = stages(document, text, &history.tagged);
    if let Some(career) = career {
        let profile = corrections::told_profile(&profile, text, career);
        let doubts = vec![Vec::new(); profile.stages.len()];
        return ReviewedProfile { profile, doubts, unread: Vec::new(), compared };
    }
    let chars: Vec<char> = text.chars().collect();
    let line = |tokens: &Range<usize>| named(document, &chars, tokens);
    let mut unread: Vec<NamedSpan> = history.unread.iter().map(line).collect();
    unread.iter_mut().for_each(|line| close_bracket(line, &chars));
    ReviewedProfile { profile, doubts: history.doubts, unread, compared }
}

/// Extends a passage that ends inside brackets: "2019 (2 years".
fn close_bracket(passage: &mut NamedSpan, chars: &[char]) {
    if passage.text.contains('(') && chars.get(passage.to as usize) == Some(&')') {
        passage.text.push(')');
        passage.to += 1;
    }
}

/// The spans of the CV entries that must not cause a contradiction warning.
#[derive(Debug)]
pub struct UnreliableEntries(Vec<(u32, u32)>);

impl UnreliableEntries {
    /// The checks merge all jobs at an employer, so one that is uncertain, misread or missed makes
    /// the others there unreliable too.
    pub(crate) fn of(reviewed: &ReviewedProfile) -> UnreliableEntries {
        let ReviewedProfile { profile, compared, .. } = reviewed;
        let misread = compared.iter().filter(|one| !reviewed.certain().any(|it| agree(one, it)));
        let missed = profile.stages.iter().filter(|one| !compared.iter().any(|it| agree(one, it)));
        let is_job = |stage: &&ProfileStage| stage.kind == CareerStageKind::Work;
        let employers: BTreeSet<&str> =
            misread.chain(missed).filter(is_job).map(|stage| name(&stage.employer)).collect();
        let all = compared.iter().filter(is_job);
        let unreliable = all.filter(|stage| employers.contains(name(&stage.employer)));
        UnreliableEntries(unreliable.map(ProfileStage::span).collect())
    }

    /// Whether a conflict depends on one of these entries.
    pub fn caused(&self, conflict: &Conflict) -> bool {
        let overlaps = |(from, to): &(u32, u32)| conflict.a.from < *to && *from < conflict.a.to;
        depends_on_history(conflict) && self.0.iter().any(overlaps)
    }
}

/// Whether a conflict is with a parsed entry, and not with a sentence of the CV.
pub(crate) fn depends_on_history(conflict: &Conflict) -> bool {
    let rule = &conflict.rule;
    conflict.a.source == "cv" && (rule.starts_with("date.") || rule.starts_with("role."))
}

fn name(span: &Option<NamedSpan>) -> &str {
    span.as_ref().map_or("", |span| &span.text)
}

fn agree(one: &ProfileStage, other: &ProfileStage) -> bool {
    (one.kind, &one.begun, &one.ended) == (other.kind, &other.begun, &other.ended)
        && name(&one.role) == name(&other.role)
        && name(&one.employer) == name(&other.employer)
}

#[cfg(test)]
mod tests {
    use crate::Engine;
    use crate::coach::job_questions::{Sources, choose};

    #[test]
    fn no_question_names_an_uncertain_job() {
        let cv = "WORK EXPERIENCE\n2017 - 2021\nACCOUNTS CLERK KETTLE FOODS\nPaid invoices.";
        let is_asked = |cv: &str| {
            let ad = "Requirements\n- Knowledge of food safety";
            let chosen = choose(&Engine::built_in(), &Sources { ad, cv, ..Sources::default() });
            chosen.iter().any(|one| one.question.text.contains("KETTLE"))
        };
        assert!(!is_asked(cv));
        assert!(is_asked(&cv.replace("CLERK ", "CLERK\t")));
    }

    #[test]
    fn period_without_a_job_asks_for_a_check() {
        let cv = "Experience\nNurse, Oak Ward, 2015 - 2019\n\n2011 - 2013 (various)";
        let reviewed = Engine::built_in().reviewed_profile(cv, None);
        assert_eq!(reviewed.unread[0].text, "2011 - 2013 (various)");
        assert!(reviewed.needs_check());
    }
}
