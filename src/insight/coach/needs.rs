//! What a job ad asks for, in its own words.

use greenroom_domain::practice::job_ad::Reason;

use super::job_questions::requirements;
use crate::engine::Engine;

/// Needs that are read from one ad: as many as an interview asks about.
pub const READ_MAX: usize = 8;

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

/// Reads an ad. It has no needs if it is not in English.
pub fn read(engine: &Engine, ad: &str) -> AdSummary {
    let needs = requirements(engine, ad).into_iter().take(READ_MAX).collect();
    AdSummary { needs, ..AdSummary::default() }
}
