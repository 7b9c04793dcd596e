//! Serialises a parsed CV with what is uncertain in it. `schema` documents the fields.

use greenroom_domain::fixed_point::Milli;
use greenroom_insight::cv::profile::{
    CvProfile, Doubt, NamedSpan, ProfileStage, ReviewedProfile, Skill,
};
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct CvResponse {
    skills: Vec<Skill>,
    stages: Vec<StageResponse>,
    years: Option<Milli>,
    goes_on: bool,
    complete: bool,
    confirmed: bool,
    needs_check: bool,
    unread: Vec<NamedSpan>,
}

#[derive(Serialize)]
struct StageResponse {
    #[serde(flatten)]
    stage: ProfileStage,
    uncertain: Vec<Doubt>,
}

impl From<ReviewedProfile> for CvResponse {
    fn from(reviewed: ReviewedProfile) -> CvResponse {
        let needs_check = reviewed.needs_check();
        let ReviewedProfile { profile, doubts, unread, .. } = reviewed;
        let CvProfile { skills, stages, years, goes_on, complete, confirmed } = profile;
        let stages = stages.into_iter().zip(doubts);
        let stages = stages.map(|(stage, uncertain)| StageResponse { stage, uncertain }).collect();
        CvResponse { skills, stages, years, goes_on, complete, confirmed, needs_check, unread }
    }
}
