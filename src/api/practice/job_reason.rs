//! Why a question was chosen for a job, as responses show it.

use greenroom_domain::practice::job_ad::Reason;
use serde::Serialize;
use utoipa::ToSchema;

/// What kind of line a question was chosen for. The first three are in the ad.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum JobQuestionReason {
    Requirement,
    Preferred,
    Duty,
    CvPost,
    CvSkill,
    CvAchievement,
}

impl From<Reason> for JobQuestionReason {
    fn from(reason: Reason) -> JobQuestionReason {
        match reason {
            Reason::Requirement => JobQuestionReason::Requirement,
            Reason::Preferred => JobQuestionReason::Preferred,
            Reason::Duty => JobQuestionReason::Duty,
            Reason::CvPost => JobQuestionReason::CvPost,
            Reason::CvSkill => JobQuestionReason::CvSkill,
            Reason::CvAchievement => JobQuestionReason::CvAchievement,
        }
    }
}
