//! Orders a job's questions by how likely an interviewer is to ask them.

use greenroom_domain::practice::questions::daily_plan::Likelihood;
use greenroom_services::question_index::library::Entry;

use super::scope::Scope;
use super::suggestion;

/// The usual questions that come before those on the ad: who you are, why you, and why this job.
const LEADING: usize = 3;

/// The needs at the top of a job's table, which count as its main ones.
const MAIN_NEEDS: usize = 3;

/// The likeliest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Leading,
    MainNeed,
    Usual,
    Closing,
    /// The person added it, so they expect it.
    Own,
    OtherNeed,
    Other,
}

/// The job's list, the likeliest first. Empty without a job.
pub(super) fn order(scope: &Scope) -> Vec<(&Entry, Likelihood)> {
    let Some(job) = &scope.job else { return Vec::new() };
    let (usual, closing) = (suggestion::usual(), suggestion::closing());

    // A list that is older than the job's needs has other questions on the ad.
    let on_ad = job.questions.iter().filter(|one| {
        let is_on_ad = one.for_ad.as_ref().is_some_and(|made| made.reason.is_in_ad());
        is_on_ad && !usual.contains(&one.id)
    });
    let mut needs: Vec<_> = on_ad.map(|one| one.id).collect();
    needs.sort_by_key(|id| job.on_needs.iter().position(|it| it.id == *id).unwrap_or(usize::MAX));

    let place = |entry: &Entry| {
        let is_it = |id: &_| *id == entry.id;
        match (usual.iter().position(is_it), needs.iter().position(is_it)) {
            (Some(n @ ..LEADING), _) => (Kind::Leading, n),
            (Some(n), _) => (Kind::Usual, n),
            (None, Some(n @ ..MAIN_NEEDS)) => (Kind::MainNeed, n),
            (None, Some(n)) => (Kind::OtherNeed, n),
            (None, None) if Some(entry.id) == closing => (Kind::Closing, 0),
            (None, None) if entry.is_own => (Kind::Own, 0),
            (None, None) => (Kind::Other, 0),
        }
    };
    let mut listed: Vec<_> = scope.listed().into_iter().map(|it| (it, place(it))).collect();
    listed.sort_by_key(|(_, place)| *place);

    let likelihood = |kind| match kind {
        Kind::Leading | Kind::Closing => Likelihood::Certain,
        Kind::MainNeed | Kind::Usual => Likelihood::Likely,
        Kind::Own | Kind::OtherNeed | Kind::Other => Likelihood::Possible,
    };
    listed.into_iter().map(|(entry, (kind, _))| (entry, likelihood(kind))).collect()
}
