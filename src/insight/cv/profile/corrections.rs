//! Applies the owner's corrections to a parsed CV.

use greenroom_domain::interviews::analysis::Conflict;
use greenroom_domain::practice::career::Career;

use super::{CvProfile, NamedSpan, ProfileStage, Skill, years};

/// Spans of a CV whose parse the owner corrected.
#[derive(Debug)]
pub struct MisparsedSpans(Vec<(u32, u32)>);

/// The profile as its owner confirmed it. A name that is not in the CV's text gets the span 0 to 0.
pub(crate) fn told_profile(read: &CvProfile, text: &str, career: &Career) -> CvProfile {
    let stages: Vec<ProfileStage> =
        career.stages.iter().map(|confirmed| stage(text, read, confirmed)).collect();
    let skill = |name: &String| {
        let known = read.skills.iter().find(|skill| skill.name == *name);
        known.cloned().unwrap_or_else(|| {
            let NamedSpan { text: name, from, to } = named(text, name);
            Skill { name, years: None, from, to }
        })
    };
    CvProfile {
        skills: career.skills.iter().map(skill).collect(),
        years: years(&stages),
        goes_on: stages.iter().any(ProfileStage::is_current),
        complete: true,
        confirmed: true,
        stages,
    }
}

/// The spans of parsed entries that differ from the owner's version.
pub(crate) fn corrected(read: &[ProfileStage], career: &Career) -> MisparsedSpans {
    let wrong = read.iter().filter(|stage| !career.stages.iter().any(|t| stage.is(t)));
    MisparsedSpans(wrong.map(ProfileStage::span).collect())
}

impl MisparsedSpans {
    /// Whether a conflict's CV quote overlaps one of these spans.
    pub fn holds(&self, conflict: &Conflict) -> bool {
        let quote = &conflict.a;
        quote.source == "cv" && self.0.iter().any(|(from, to)| quote.from < *to && *from < quote.to)
    }
}

impl ProfileStage {
    /// Whether it is a current job.
    pub(super) fn is_current(&self) -> bool {
        self.kind == super::CareerStageKind::Work && self.begun.is_some() && self.ended.is_none()
    }

    fn is(&self, confirmed: &greenroom_domain::practice::career::CareerStage) -> bool {
        let text = |named: &Option<NamedSpan>| named.as_ref().map(|named| named.text.clone());
        self.kind == confirmed.kind
            && text(&self.role) == confirmed.role
            && text(&self.employer) == confirmed.employer
            && self.begun == confirmed.begun
            && self.ended == confirmed.ended
    }

    /// The span from its first word to its last.
    pub(super) fn span(&self) -> (u32, u32) {
        let names = || self.role.iter().chain(&self.employer).map(|name| (name.from, name.to));
        names().fold((self.from, self.to), |(from, to), name| (from.min(name.0), to.max(name.1)))
    }
}

fn stage(
    text: &str,
    read: &CvProfile,
    confirmed: &greenroom_domain::practice::career::CareerStage,
) -> ProfileStage {
    if let Some(same) = read.stages.iter().find(|stage| stage.is(confirmed)) {
        return same.clone();
    }
    let name = |name: &Option<String>| name.as_ref().map(|name| named(text, name));
    let (role, employer) = (name(&confirmed.role), name(&confirmed.employer));
    let place = role.as_ref().or(employer.as_ref()).map_or((0, 0), |name| (name.from, name.to));
    ProfileStage {
        kind: confirmed.kind,
        role,
        employer,
        begun: confirmed.begun.clone(),
        ended: confirmed.ended.clone(),
        from: place.0,
        to: place.1,
    }
}

fn named(text: &str, name: &str) -> NamedSpan {
    let from = text.find(name).map(|at| text[..at].chars().count() as u32);
    let to = from.map(|from| from + name.chars().count() as u32);
    NamedSpan { text: name.to_owned(), from: from.unwrap_or(0), to: to.unwrap_or(0) }
}
