//! What a job ad asks for, in its own words. Plans, practices, kit drafts and assignments all read
//! an ad here.
//!
//! **Invariant:** a need is a part of the ad, verbatim but for white space and marks of bold text.

mod ad_lines;
mod clause;
mod employer;
mod evidence;
mod layout;
mod questions;
mod ranking;
mod sentences;
mod terms;
mod vocabulary;

pub(super) use ad_lines::AdLines;
use greenroom_domain::practice::job_ad::Reason;
pub(super) use questions::wordings;
pub use questions::{is_for_no_experience, question};
pub(super) use vocabulary::LINKS;

use super::job_questions::read_ad;
use crate::engine::Engine;

/// Needs that are read from one ad: as many as an interview asks about.
pub const READ_MAX: usize = 8;

/// Lines of an ad that a person chooses from: nearly all that a long ad has.
const OFFERED_MAX: usize = 30;

/// Lines of an ad that a plan asks about. More crowd out what the trade's interviewers ask.
pub const TICKED_MAX: usize = 3;

/// Bytes of a need that is read from an ad: two lines of a table.
pub const NEED_BYTES_MAX: usize = 160;

/// What an ad says about the job and the employer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AdSummary {
    /// The main duties and requirements, the most important first.
    pub needs: Vec<(String, Reason)>,
    /// Those and its other lines, to choose from. Conditions are among them only if the ad has
    /// nothing else.
    pub offered: Vec<(String, Reason)>,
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
    let lines = read_ad(engine, ad);
    let ranked = &lines.ranked;
    let offered = if ranked.all.is_empty() { lines.conditions() } else { ranked.all.clone() };
    AdSummary {
        needs: ranked.best.clone(),
        offered,
        about_employer: lines.employer.described_in(&lines.sentences),
        employer: lines.employer.name.clone(),
    }
}

impl AdLines {
    /// The main duties and requirements, the most important first.
    pub(super) fn needs(&self) -> Vec<Need> {
        let need = |(text, reason)| Need { text, reason, has_no_experience: false };
        self.ranked.best.iter().cloned().map(need).collect()
    }
}

#[cfg(test)]
mod tests;
