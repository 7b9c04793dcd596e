//! The engine's entry points for parsing CVs and job descriptions.

use greenroom_domain::career::Career;

use super::Engine;
use crate::cv::profile::corrections::{self, MisparsedSpans};
use crate::cv::profile::job_description::{self, JobProfile};
use crate::cv::profile::{self, CvProfile};

impl Engine {
    /// A CV in parts.
    pub fn profile(&self, text: &str) -> CvProfile {
        profile::read(self.call().lexicon(), self.skills(), text)
    }

    /// A job description in parts.
    pub fn job(&self, text: &str) -> JobProfile {
        job_description::read(self.call().lexicon(), self.skills(), text).job
    }

    /// Parses a CV and applies its owner's corrections.
    pub fn told_profile(&self, text: &str, career: &Career) -> CvProfile {
        corrections::told_profile(&self.profile(text), text, career)
    }

    /// Finds the parts of a CV that its owner corrected.
    pub fn corrected(&self, cv: &str, career: &Career) -> MisparsedSpans {
        corrections::corrected(&self.profile(cv), career)
    }
}
