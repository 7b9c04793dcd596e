//! Ranks the questions to practise on one day.
//!
//! **Invariant:** it sees only attempts from before that day, so answering changes no pick.

use serde::Serialize;
use utoipa::ToSchema;

use crate::local_time::DAY_MS;
use crate::time::Time;

/// Questions a day: about ten minutes.
pub const DAILY_QUESTIONS: usize = 3;

/// Untried questions a day without a date. The third is a repetition.
const UNTRIED_WITHOUT_DATE: usize = 2;

/// Days until a question is due again, after one, two and more good answers in a row.
pub const INTERVALS: [i64; 3] = [2, 4, 8];

/// How the last attempt at a question went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Below Good.
    Weak,
    /// No grade, and no ticked point.
    Unchecked,
    /// Good or better, this many times in a row.
    Ready(usize),
}

/// Why a question is picked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PickReason {
    /// It was not answered before today.
    Untried,
    /// Its last answer was below Good.
    Weak,
    /// Its last answer has no grade, and no ticked point.
    Unchecked,
    /// It is ready, and was answered long enough ago to fade.
    Due,
    /// It is ready, and nothing is more urgent.
    Refresh,
}

/// The untried questions to answer today so that all are seen before the interview.
pub fn untried_quota(untried: usize, days_left: Option<i64>) -> usize {
    match days_left.and_then(|days| usize::try_from(days).ok()) {
        None => UNTRIED_WITHOUT_DATE.min(untried),
        // The day itself is for warming up.
        Some(0) => 0,
        Some(days) => untried.div_ceil(days),
    }
}

/// The index of every question, the most useful first. `last` has each question's last attempt
/// before `midnight`, the start of the day. Untried questions keep their order.
pub fn rank(
    last: &[Option<(Time, Outcome)>],
    midnight: Time,
    days_left: Option<i64>,
) -> Vec<(usize, PickReason)> {
    let [mut untried, mut weak, mut due, mut rest] = [const { Vec::new() }; 4];
    let longest = days_left.filter(|days| *days >= 0).unwrap_or(i64::MAX);
    for (n, attempt) in last.iter().enumerate() {
        match *attempt {
            None => untried.push((n, PickReason::Untried)),
            Some((_, Outcome::Weak)) => weak.push((n, PickReason::Weak)),
            Some((_, Outcome::Unchecked)) => weak.push((n, PickReason::Unchecked)),
            Some((at, Outcome::Ready(streak))) => {
                let interval = INTERVALS[streak.clamp(1, INTERVALS.len()) - 1].min(longest);
                if at < midnight.plus_ms((1 - interval) * DAY_MS) {
                    due.push((n, PickReason::Due));
                } else {
                    rest.push((n, PickReason::Refresh));
                }
            }
        }
    }
    for tried in [&mut weak, &mut due, &mut rest] {
        tried.sort_by_cached_key(|(n, _)| last[*n].map(|(at, _)| at));
    }
    let later = untried.split_off(untried_quota(untried.len(), days_left));
    // Two weak ones to each that is due, so that neither kind starves the other.
    let (mut ranked, mut due) = (untried, due.into_iter());
    for pair in weak.chunks(2) {
        ranked.extend(pair.iter().copied().chain(due.next()));
    }
    ranked.extend(due.chain(later).chain(rest));
    ranked
}

#[cfg(test)]
mod tests {
    use super::PickReason::{Due, Refresh, Unchecked, Untried, Weak};
    use super::*;

    fn noon(day: i64, outcome: Outcome) -> Option<(Time, Outcome)> {
        Some((Time(day * DAY_MS + DAY_MS / 2), outcome))
    }

    #[test]
    fn three_a_day_see_every_question_before_the_date_however_they_go() {
        for outcome in [Outcome::Weak, Outcome::Unchecked, Outcome::Ready(1)] {
            for (count, date) in [(14, 5), (14, 9), (20, 7), (3, 1), (60, 30)] {
                let mut last = vec![None; count];
                for day in 0..date + 3 {
                    assert!(day < date || last.iter().all(Option::is_some), "{count} by {date}");
                    let ranked = rank(&last, Time(day * DAY_MS), Some(date - day));
                    assert_eq!(ranked.len(), count);
                    for (n, _) in &ranked[..DAILY_QUESTIONS] {
                        last[*n] = noon(day, outcome);
                    }
                }
            }
        }
    }

    #[test]
    fn the_time_left_decides_between_new_questions_and_repetition() {
        let last = [noon(1, Outcome::Ready(1)), noon(9, Outcome::Weak), None, None, None];
        for (days_left, expected) in [
            (Some(10), [(2, Untried), (1, Weak), (0, Due)]),
            (Some(1), [(2, Untried), (3, Untried), (4, Untried)]),
            (Some(0), [(1, Weak), (0, Due), (2, Untried)]),
            (Some(-1), [(2, Untried), (3, Untried), (1, Weak)]),
            (None, [(2, Untried), (3, Untried), (1, Weak)]),
        ] {
            assert_eq!(rank(&last, Time(10 * DAY_MS), days_left)[..3], expected, "{days_left:?}");
        }
    }

    #[test]
    fn good_answers_in_a_row_lengthen_the_interval_unless_the_date_is_near() {
        let on = |day, outcome, left| rank(&[noon(0, outcome)], Time(day * DAY_MS), left)[0].1;
        for (streak, due) in [(1, 2), (2, 4), (7, 8)] {
            let ready = Outcome::Ready(streak);
            assert_eq!((on(due - 1, ready, None), on(due, ready, None)), (Refresh, Due));
            assert_eq!(on(1, ready, Some(1)), Due);
        }
        assert_eq!(on(1, Outcome::Unchecked, None), Unchecked);
    }
}
