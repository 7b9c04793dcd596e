//! What a job ad asks for, in its own words. Plans, practices, kit drafts and assignments all read
//! an ad here.
//!
//! **Invariant:** a need is a part of the ad, verbatim but for white space and marks of bold text.

mod ad_lines;
mod clause;
mod employer;
mod layout;
mod questions;
mod ranking;
mod sentences;
mod vocabulary;

pub(super) use ad_lines::AdLines;
use greenroom_domain::practice::job_ad::Reason;
pub(super) use questions::wordings;
pub use questions::{is_for_no_experience, question};

use crate::engine::Engine;

/// Needs that are read from one ad: as many as an interview asks about.
pub const READ_MAX: usize = 8;

/// Bytes of a need that is read from an ad: two lines of a table.
pub const NEED_BYTES_MAX: usize = 160;

/// What an ad says about the job and the employer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AdSummary {
    /// The main duties and requirements, the most important first.
    pub needs: Vec<(String, Reason)>,
    /// The employer's name, if the ad leaves no doubt about it.
    pub employer: Option<String>,
    /// The sentences that say what the employer does or stands for.
    pub about_employer: Vec<String>,
}

/// Something that a job asks for, as a person has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Need {
    /// In the ad's words, or as they edited them.
    pub text: String,
    /// How the ad lists it.
    pub reason: Reason,
    /// Whether they said that they have no experience of it.
    pub has_no_experience: bool,
}

/// Reads an ad. It has no needs if it is not in English.
pub fn read(engine: &Engine, ad: &str) -> AdSummary {
    let lines = AdLines::read(engine, ad);
    AdSummary {
        needs: ranking::best(&lines),
        about_employer: lines.employer.described_in(&lines.sentences),
        employer: lines.employer.name,
    }
}

impl AdLines {
    /// The needs of a person who has not edited them.
    pub(super) fn needs(&self) -> Vec<Need> {
        let need = |(text, reason)| Need { text, reason, has_no_experience: false };
        ranking::best(self).into_iter().map(need).collect()
    }
}

#[cfg(test)]
mod tests;
