//! The engine's entry points for parsing CVs and job descriptions.

use std::sync::Arc;

use greenroom_domain::interviews::analysis::Analysis;
use greenroom_domain::practice::career::Career;

use super::{AnswerInput, Engine};
use crate::consistency::scope;
use crate::cv::parser;
use crate::cv::profile::corrections::{self, MisparsedSpans};
use crate::cv::profile::job_description::{self, JobProfile};
use crate::cv::profile::{self, CvProfile, ReviewedProfile, UnreliableEntries, review};
use crate::text::Document;

impl Engine {
    /// A CV in parts.
    pub fn profile(&self, text: &str) -> CvProfile {
        self.reviewed_profile(text, None).profile
    }

    /// A CV in parts, with what its owner should check. Their own `career` leaves nothing to check.
    pub fn reviewed_profile(&self, text: &str, career: Option<&Career>) -> ReviewedProfile {
        review::read(&Document::read(self.call().lexicon(), text), self.skills(), text, career)
    }

    /// [`Engine::reviewed_profile`] for a CV that will be read again.
    pub(crate) fn cached_profile(
        &self,
        text: &str,
        career: Option<&Career>,
    ) -> Arc<ReviewedProfile> {
        let corrections = format!("{career:?}");
        self.cached(&[text, corrections.as_str()], || self.reviewed_profile(text, career))
    }

    /// Finds the entries of a CV that must not cause a contradiction warning.
    pub fn unreliable_entries(&self, cv: &str, career: Option<&Career>) -> UnreliableEntries {
        UnreliableEntries::of(&self.reviewed_profile(cv, career))
    }

    /// Removes the conflicts of an analysis that compare different things, or depend on an
    /// uncertain or misread CV entry. [`Engine::analyse`] keeps them, because the results of a
    /// calibration never change.
    pub fn drop_unreliable_conflicts(&self, input: &AnswerInput, analysis: &mut Analysis) {
        analysis.conflicts.retain(|conflict| !scope::differs(self.call().lexicon(), conflict));
        let Some(cv) = &input.cv else { return };
        if analysis.conflicts.iter().any(review::depends_on_history) {
            let unreliable = self.unreliable_entries(cv, input.career.as_ref());
            analysis.conflicts.retain(|conflict| !unreliable.caused(conflict));
        }
    }

    /// A job description in parts.
    pub fn job(&self, text: &str) -> JobProfile {
        job_description::read(self.call().lexicon(), self.skills(), text).job
    }

    /// The title of [`Engine::job`].
    pub(crate) fn job_title(&self, text: &str) -> Option<String> {
        job_description::read_title(self.call().lexicon(), text)
    }

    /// Parses a CV and applies its owner's corrections.
    pub fn told_profile(&self, text: &str, career: &Career) -> CvProfile {
        self.reviewed_profile(text, Some(career)).profile
    }

    /// Finds the parts of a CV that its owner corrected.
    pub fn corrected(&self, cv: &str, career: &Career) -> MisparsedSpans {
        let document = Document::read(self.call().lexicon(), cv);
        corrections::corrected(&profile::stages(&document, cv, &parser::read(&document)), career)
    }
}
