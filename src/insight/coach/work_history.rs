//! What a CV's dates lead an interviewer to ask about.

use greenroom_domain::practice::career::{Career, CareerStageKind, moment};

use crate::cv::profile::ProfileStage;
use crate::engine::Engine;

/// Months without work or study that make a long gap. A search for a job can take most of a year.
const GAP_MONTHS_MIN: i64 = 12;

/// A gap that ended longer ago than this is not asked about.
const RECENT_MONTHS: i64 = 10 * 12;

/// How long a course lasted if only its end is given.
const COURSE_MONTHS: i64 = 4 * 12;

/// Both are false if there is no CV, or it could not be read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WorkHistory {
    /// Whether it has a recent long gap after the first job, or up to today.
    pub has_gap: bool,
    /// Whether it lists courses and no job.
    pub has_no_job: bool,
}

impl WorkHistory {
    /// Reads a CV. `today` begins with the year and the month, as in `2027-01-09`.
    pub fn read(engine: &Engine, cv: &str, career: Option<&Career>, today: &str) -> WorkHistory {
        let reviewed = engine.cached_profile(cv, career);
        let stages = &reviewed.profile.stages;
        // An entry that was missed could fill a gap.
        if stages.is_empty() || !reviewed.unread.is_empty() || !reviewed.profile.complete {
            return WorkHistory::default();
        }

        let now = today.get(..7).and_then(|today| month(today, 1));
        WorkHistory {
            has_gap: now.is_some_and(|now| has_gap(stages, now)),
            has_no_job: !stages.iter().any(is_job),
        }
    }
}

fn is_job(stage: &ProfileStage) -> bool {
    stage.kind == CareerStageKind::Work
}

/// The months since the year 0. `default` is the month of a bare year.
fn month(date: &str, default: i64) -> Option<i64> {
    moment(date).map(|(year, month)| 12 * year + month.unwrap_or(default))
}

/// Its first and last month. A bare year counts whole, so that no gap is invented.
fn period(stage: &ProfileStage, now: i64) -> Option<(i64, i64)> {
    let first = stage.begun.as_deref().and_then(|date| month(date, 1));
    let last = stage.ended.as_deref().and_then(|date| month(date, 12));
    match first {
        Some(first) => Some((first, last.unwrap_or(now))),
        None if is_job(stage) => None,
        None => last.map(|last| (last - COURSE_MONTHS, last)),
    }
}

fn has_gap(stages: &[ProfileStage], now: i64) -> bool {
    let jobs: Option<Vec<(i64, i64)>> =
        stages.iter().filter(|stage| is_job(stage)).map(|stage| period(stage, now)).collect();
    let Some((mut covered, _)) = jobs.and_then(|jobs| jobs.into_iter().min()) else {
        return false;
    };

    let mut periods: Vec<_> = stages.iter().filter_map(|stage| period(stage, now)).collect();
    periods.push((now, now));
    periods.sort_unstable();
    for (first, last) in periods.into_iter().filter(|(first, _)| *first <= now) {
        if first - covered > GAP_MONTHS_MIN && now - first <= RECENT_MONTHS {
            return true;
        }
        covered = covered.max(last);
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    fn has_gap(earlier: &str, later: &str, more: &str) -> bool {
        let cv = format!(
            "Experience\nShift leader, Northwind Logistics, {later}\n\
             Picker, Harbour Foods, {earlier}\n{more}"
        );
        WorkHistory::read(&Engine::built_in(), &cv, None, "2027-01-09").has_gap
    }

    #[test]
    fn a_year_between_jobs_or_since_the_last_is_a_gap() {
        assert!(has_gap("2015 - 2019", "2022 - present", ""));
        assert!(has_gap("2015 - 2019", "2019 - March 2025", ""));
    }

    #[test]
    fn bare_years_a_short_search_a_course_and_the_distant_past_make_no_gap() {
        assert!(!has_gap("2015 - 2019", "2020 - present", ""));
        assert!(!has_gap("2015 - 2019", "2019 - June 2026", ""));
        assert!(!has_gap("2001 - 2004", "2008 - present", ""));

        let course = "\nEducation\nBSc Biology, University of Leeds, 2019 - 2022";
        assert!(!has_gap("2015 - 2019", "2022 - present", course));
    }
}
