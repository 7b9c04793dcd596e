//! What a job ad asks for, in its own words.

use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::practice::job_ad::{JobQuestion, Origin, Reason};

use super::job_questions::{requirements, templates};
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

/// The question about a need, which quotes it. It depends on nothing but the arguments.
pub fn question(_: &Engine, need: &str, reason: Reason, has_no_experience: bool) -> JobQuestion {
    let mut question = templates::quoting(need, need.len());
    if has_no_experience {
        let text =
            format!("The job asks for this: “{need}”. What is the nearest that you have done?");
        question = KitQuestion { text, ..templates::for_gap(templates::SkillKind::Tool, "") };
    }
    JobQuestion { question, reason, quote: need.to_owned(), origin: Origin::Template }
}

/// Whether a question has the key points for a person without experience of its need.
pub fn is_for_no_experience(question: &KitQuestion) -> bool {
    question.looks_for == templates::for_gap(templates::SkillKind::Tool, "").looks_for
}

/// Reads an ad. It has no needs if it is not in English.
pub fn read(engine: &Engine, ad: &str) -> AdSummary {
    let needs = requirements(engine, ad).into_iter().take(READ_MAX).collect();
    AdSummary { needs, ..AdSummary::default() }
}
