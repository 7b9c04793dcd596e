//! The lines of an ad that may ask something of the applicant.

use greenroom_domain::limit;
use greenroom_domain::practice::job_ad::Reason;

use super::clause::{self, Clause};
use super::employer::Employer;
use super::questions::names_qualification;
use super::ranking::{RankedLines, rank};
use super::sentences::Sentences;
use super::terms::names_terms;
use super::vocabulary::{LINKS, is_titled};
use super::{NEED_BYTES_MAX, OFFERED_MAX, READ_MAX, evidence, layout};
use crate::coach::job_questions::LINE_BYTES_MAX;
use crate::coach::nearest_kit::title_in;
use crate::cv::profile::lines::Words;
use crate::cv::profile::{JobProfile, Requirement, RequirementWeight, job_description};
use crate::engine::Engine;
use crate::text::Document;
use crate::text::language_detection::is_foreign;

/// An ad in English. One in another language is read as empty.
pub(crate) struct AdLines {
    pub(crate) job: JobProfile,
    /// Its requirements, its duties, and then the other sentences about the job.
    pub(super) all: Vec<AdLine>,
    /// Every sentence, heading and list item.
    pub(super) sentences: Vec<String>,
    pub(super) employer: Employer,
    /// The text as it was pasted, on one line.
    pub(super) pasted: String,
    /// The lines to offer.
    pub(super) ranked: RankedLines,
    /// See [`AdLines::about_work`].
    about_work: Vec<String>,
}

/// A list item or a sentence.
pub(super) struct AdLine {
    pub(super) text: String,
    /// `None` if the ad's parser takes it for neither a requirement nor a duty.
    pub(super) reason: Option<Reason>,
    /// Whether it is outside the ad's lists.
    pub(super) is_prose: bool,
    /// Whether it has a bullet or a number, which a heading seldom has.
    pub(super) is_bullet: bool,
    /// Whether it is nothing but the names of known skills: "Python and SQL".
    pub(super) is_skill_name: bool,
    /// Its first code point.
    pub(super) from: u32,
}

/// A line that waives something asks for nothing, unless it still prefers it.
const WAIVED: &str = "not required|not necessary|not needed|not essential|isn't required|\
    isn't necessary|no experience|no prior experience|no previous experience|don't need|\
    do not need";
const PREFERRED: &str =
    "prefer*|desirable|advantage*|a plus|an asset|bonus|helpful|ideally|nice to";

impl AdLines {
    pub(crate) fn read(engine: &Engine, ad: &str) -> AdLines {
        let engine = engine.call();
        let ad = if is_foreign(&Document::read(engine.lexicon(), ad)) { "" } else { ad };
        let text = layout::restore(ad);
        let parsed = job_description::read(engine.lexicon(), engine.skills(), &text);
        let sentences = Sentences::read(&Document::read(engine.lexicon(), &text));

        let reason = |line: &Requirement| match line.weight {
            RequirementWeight::Must => Some(Reason::Requirement),
            RequirementWeight::Nice => Some(Reason::Preferred),
        };
        let requirements = parsed.job.requirements.iter().map(|line| (line, reason(line)));
        let duties = parsed.duties.iter().map(|line| (line, Some(Reason::Duty)));
        let mut all: Vec<AdLine> = Vec::new();
        for (line, reason) in requirements.chain(duties) {
            let (text, from) = (plain(&line.text), line.from);
            if all.iter().all(|old| old.text != text) {
                all.push(AdLine {
                    text,
                    reason,
                    is_prose: parsed.prose.contains(&from),
                    is_bullet: sentences.has_bullet(from),
                    is_skill_name: is_skill_name(line),
                    from,
                });
            }
        }

        all.retain(|line| !sentences.is_closed(line.from));
        let unlisted = sentences
            .about_job(&parsed.prose)
            .filter(|it| all.iter().all(|old| old.from != it.from));
        let unlisted: Vec<AdLine> = unlisted.take(limit::REQUIREMENTS_MAX).collect();
        all.extend(unlisted);

        let sentences = sentences.into_texts();
        let pasted = plain(&ad.split_whitespace().collect::<Vec<_>>().join(" "));
        let employer = Employer::of(&plain(&text), title_in(&engine, ad).as_deref(), &sentences);
        let texts = all.iter().filter(|line| line.reason.is_some()).map(|line| line.text.clone());
        let about_work = texts.filter(|text| {
            !is_waived(text) && !names_terms(&Words::of(text)) && !employer.is_subject_of(text)
        });
        let about_work = about_work.collect();

        let ranked = RankedLines::default();
        let ad = AdLines { job: parsed.job, all, sentences, employer, pasted, ranked, about_work };
        AdLines { ranked: rank(&ad), ..ad }
    }

    /// The whole lines that can be asked about, or that name a qualification: the requirements,
    /// then the duties.
    pub(crate) fn listed(&self) -> impl Iterator<Item = (&str, Reason)> {
        let is_listed = |line: &&AdLine| {
            let is_asked = |clause: Clause| {
                evidence::form(&clause, line).is_some()
                    || names_qualification(&Words::of(&clause.text))
            };
            line.text.len() <= LINE_BYTES_MAX
                && line.clauses().any(is_asked)
                && !self.employer.is_subject_of(&line.text)
        };
        self.all.iter().filter(is_listed).filter_map(|line| Some((&*line.text, line.reason?)))
    }

    /// The requirements and duties in any form, without the terms of employment.
    pub(crate) fn about_work(&self) -> impl Iterator<Item = &str> {
        self.about_work.iter().map(String::as_str)
    }

    /// Its listed requirements whatever they ask, for an ad that has nothing to talk about.
    pub(super) fn conditions(&self) -> Vec<(String, Reason)> {
        let is_condition = |line: &&AdLine| {
            line.is_requirement()
                && (line.is_bullet || !line.is_prose && !is_titled(&line.text))
                && line.text.len() <= NEED_BYTES_MAX
                && !is_waived(&line.text)
                && !Words::of(&line.text).starts_with("we|our|there|this|it")
        };
        let lines = self.all.iter().filter(is_condition).take(OFFERED_MAX);
        lines.map(|line| (line.text.clone(), Reason::Requirement)).collect()
    }
}

impl AdLine {
    /// Whether the ad's parser takes it for something that is required or preferred.
    pub(super) fn is_requirement(&self) -> bool {
        matches!(self.reason, Some(Reason::Requirement | Reason::Preferred))
    }

    /// Its clauses up to the first term of employment, which may govern the rest of the line:
    /// "On weekends: count the stock".
    pub(super) fn clauses(&self) -> impl Iterator<Item = Clause> {
        let is_waived = is_waived(&self.text);
        clause::of(&self.text).take(READ_MAX).filter(move |clause| {
            let start = self.text.find(&clause.text).unwrap_or_default();
            let so_far = self.text.get(..start + clause.text.len()).unwrap_or(&self.text);
            !is_waived && !names_terms(&Words::of(so_far))
        })
    }
}

/// A text without the marks of bold text, which ads that are copied as Markdown have.
pub(super) fn plain(text: &str) -> String {
    text.replace("**", "")
}

fn is_waived(text: &str) -> bool {
    let words = Words::of(text);
    words.has(WAIVED) && !words.has(PREFERRED)
}

fn is_skill_name(line: &Requirement) -> bool {
    let names = Words::of(&line.skills.join(" "));
    let is_known = |word: &str| LINKS.has(word) || names.each().any(|name| name == word);
    !line.skills.is_empty() && Words::of(&line.text).each().all(is_known)
}
