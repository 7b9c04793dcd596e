//! The schemas of the types in `insight::cv::profile`, as they are serialised.

#![expect(dead_code, reason = "these types exist only for their schemas")]

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::practice::career::CareerStageKind;
use greenroom_insight::cv::profile::Doubt;
use utoipa::ToSchema;

/// A CV, parsed into parts. Offsets count code points.
#[derive(ToSchema)]
pub(crate) struct CvProfile {
    skills: Vec<CvSkill>,
    stages: Vec<CvStage>,
    /// Years in jobs that have ended. Overlaps count once.
    #[schema(required)]
    years: Option<Milli>,
    /// Whether a job is ongoing.
    goes_on: bool,
    /// False if the CV was too long to read in full.
    complete: bool,
    /// Whether its owner has confirmed or corrected it.
    confirmed: bool,
    /// Whether a stage is uncertain or may be missing, so that its owner should check them.
    needs_check: bool,
    /// Lines that look like the dates of a job, but belong to no stage.
    unread: Vec<TextSpan>,
}

/// A skill that a CV mentions.
#[derive(ToSchema)]
pub(crate) struct CvSkill {
    name: String,
    #[schema(required)]
    years: Option<Milli>,
    from: u32,
    to: u32,
}

/// A job or a course of study.
#[derive(ToSchema)]
pub(crate) struct CvStage {
    kind: CareerStageKind,
    /// The job title or the degree.
    #[schema(required)]
    role: Option<TextSpan>,
    /// The employer or the school.
    #[schema(required)]
    employer: Option<TextSpan>,
    /// `2019` or `2019-03`.
    #[schema(required)]
    begun: Option<String>,
    #[schema(required)]
    ended: Option<String>,
    /// The parts that may have been misread. Until its owner confirms it, such a stage causes no
    /// question and no contradiction.
    uncertain: Vec<Doubt>,
    from: u32,
    to: u32,
}

/// A passage and its offsets.
#[derive(ToSchema)]
pub(crate) struct TextSpan {
    text: String,
    from: u32,
    to: u32,
}

/// A job description, parsed into parts. Offsets count code points.
#[derive(ToSchema)]
pub(crate) struct JobProfile {
    requirements: Vec<JobRequirement>,
    #[schema(required)]
    title: Option<String>,
    /// The most years of experience that it asks for.
    #[schema(required)]
    years: Option<Milli>,
    /// False if it was too long to read in full.
    complete: bool,
}

/// A requirement of a job description.
#[derive(ToSchema)]
pub(crate) struct JobRequirement {
    text: String,
    skills: Vec<String>,
    #[schema(required)]
    years: Option<Milli>,
    /// `must` or `nice`.
    weight: String,
    from: u32,
    to: u32,
}
