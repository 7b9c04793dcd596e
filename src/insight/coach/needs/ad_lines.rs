//! The lines of an ad that may ask something of the applicant.

use greenroom_domain::limit;
use greenroom_domain::practice::job_ad::Reason;

use super::employer::Employer;
use super::sentences::Sentences;
use super::small_print::{is_about_applying, is_condition};
use super::structure::{is_demand, is_field};
use super::{NEED_BYTES_MAX, OFFERED_MAX, layout};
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
}

/// A list item or a sentence.
pub(super) struct AdLine {
    pub(super) text: String,
    /// `None` if the ad's parser takes it for neither a requirement nor a duty.
    pub(super) reason: Option<Reason>,
    /// Whether it is outside the ad's lists.
    pub(super) is_prose: bool,
    /// Its first code point.
    pub(super) from: u32,
}

/// A line that waives something asks for nothing, unless it still prefers it.
const WAIVED: &str = "not required|not necessary|not needed|not essential|isn't required|\
    isn't necessary|no experience|no prior experience|no previous experience|don't need|\
    do not need";
const PREFERRED: &str =
    "prefer*|desirable|advantage*|a plus|an asset|bonus|helpful|ideally|nice to";

/// The employer praises itself or the job.
const PRAISE: &str = "award winning|leading provider|market leader|industry leader|we pride|\
    fastest growing|opportunity to|opportunities to learn|opportunities to grow|opportunity for|\
    chance to|will join|you'll join|be joining|be part of a|enjoy a|you'll enjoy|you will enjoy|\
    your career|ongoing training|full training|you will learn|you'll learn|will be trained|\
    will be supported|you'll be supported|we believe|we value|we empower|we use|our stack|\
    our tech stack|access to|supportive team that|mentorship from|mentoring from|be mentored|\
    change lives|changing lives|change the world|shape the future|something bigger|be yourself|\
    whole self|best self|love what|come work|come grow|grow with|your future|your potential|\
    your passion|your dream*|your journey|next level|have fun|having fun|work hard play";

impl AdLines {
    pub(crate) fn read(engine: &Engine, ad: &str) -> AdLines {
        let engine = engine.call();
        let ad = if is_foreign(&Document::read(engine.lexicon(), ad)) { "" } else { ad };
        let text = layout::restore(ad);
        let parsed = job_description::read(engine.lexicon(), engine.skills(), &text);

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
                all.push(AdLine { text, reason, is_prose: parsed.prose.contains(&from), from });
            }
        }

        let sentences = Sentences::read(&Document::read(engine.lexicon(), &text));
        all.retain(|line| !sentences.is_about_conditions(line.from));
        let unlisted = sentences
            .about_job(&parsed.prose)
            .filter(|it| all.iter().all(|old| old.from != it.from));
        let unlisted: Vec<AdLine> = unlisted.take(limit::REQUIREMENTS_MAX).collect();
        all.extend(unlisted);
        all.retain(|line| !is_about_applying(&line.text) && !is_field(&line.text));
        sentences.structure.keep_body(&mut all);

        let sentences = sentences.into_texts();
        let pasted = plain(&ad.split_whitespace().collect::<Vec<_>>().join(" "));
        let employer = Employer::of(&plain(&text), title_in(&engine, ad).as_deref(), &sentences);
        AdLines { job: parsed.job, all, sentences, employer, pasted }
    }

    /// The whole lines that can be asked about: the requirements, then the duties.
    pub(crate) fn listed(&self) -> impl Iterator<Item = (&str, Reason)> {
        let is_listed = |line: &&AdLine| {
            line.text.len() <= LINE_BYTES_MAX
                && !is_waived(&line.text)
                && is_askable(&line.text)
                && !self.employer.is_subject_of(&line.text)
        };
        self.all.iter().filter(is_listed).filter_map(|line| Some((&*line.text, line.reason?)))
    }

    /// Its requirements whatever they ask, for an ad that has nothing to talk about.
    pub(super) fn conditions(&self) -> Vec<(String, Reason)> {
        let mut found: Vec<(String, Reason)> = Vec::new();
        for text in self.job.requirements.iter().map(|line| plain(&line.text)) {
            let is_new = found.iter().all(|(old, _)| !old.eq_ignore_ascii_case(&text));
            if is_new && text.len() <= NEED_BYTES_MAX && is_demand(&text) {
                found.push((text, Reason::Requirement));
            }
        }
        found.truncate(OFFERED_MAX);
        found
    }
}

/// A text without the marks of bold text, which ads that are copied as Markdown have.
pub(super) fn plain(text: &str) -> String {
    text.replace("**", "")
}

pub(super) fn is_waived(text: &str) -> bool {
    let words = Words::of(text);
    words.has(WAIVED) && !words.has(PREFERRED)
}

/// Whether a text asks for something that a person can show in an interview.
pub(super) fn is_askable(text: &str) -> bool {
    !is_condition(text) && !Words::of(text).has(PRAISE)
}
