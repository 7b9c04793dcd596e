//! The demo's embedded positions and candidates.

use greenroom_domain::hiring::candidate_requests::Demographics;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct HiringScript {
    pub(super) positions: Vec<ScriptPosition>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ScriptPosition {
    pub(super) title: String,
    pub(super) description: String,
    pub(super) kit: String,
    /// The number of interviewers in each round.
    pub(super) panel: usize,
    /// The id and title of each round.
    pub(super) rounds: Vec<(String, String)>,
    pub(super) sources: Vec<String>,
    /// Work histories for CVs.
    pub(super) careers: Vec<String>,
    pub(super) candidates: Vec<ScriptCandidate>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ScriptCandidate {
    pub(super) name: String,
    pub(super) email: String,
    #[serde(default)]
    pub(super) interviews: Vec<Progress>,
    pub(super) next: Option<Screening>,
    /// A status and its reason.
    pub(super) status: Option<(String, String)>,
    /// The note of a request for extra time.
    pub(super) adjustment: Option<String>,
    pub(super) demographics: Option<Demographics>,
}

/// What the recruiter does with a candidate who has no interview.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Screening {
    Shortlist,
    BookingLink,
}

/// How far an interview gets, in order. The last four are decisions on a rated interview.
#[derive(Clone, Copy, Deserialize, PartialEq, PartialOrd)]
#[serde(rename_all = "snake_case")]
pub(super) enum Progress {
    Scheduled,
    Missed,
    Started,
    Finished,
    Rated,
    Advance,
    Hold,
    Decline,
    Offer,
}

impl HiringScript {
    pub(super) fn built_in() -> HiringScript {
        toml::from_str(include_str!("../../../assets/demo/hiring.toml"))
            .expect("invariant: the script is valid")
    }
}
