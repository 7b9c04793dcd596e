//! Spaces out the emails that a candidate can cause at will by changing a request for extra time.

use crate::time::Time;

/// The emails of a series that leave at once: a request and a few corrections.
const PROMPT_MAX: u32 = 4;

/// The pause before the next one. It doubles with each further email.
const PAUSE_MS: i64 = 15 * 60 * 1_000;

/// The pause stops growing at 16 hours, so the latest state arrives within a day.
const DOUBLINGS_MAX: u32 = 6;

/// A delayed email leaves at least this long before the interview.
const NOTICE_MS: i64 = 60 * 60 * 1_000;

/// When the next email of a series is due, after `count` of which the last was queued at `last`.
pub fn due_at((count, last): (u32, Time), starts_at: Option<Time>, now: Time) -> Time {
    let Some(excess) = count.checked_sub(PROMPT_MAX) else { return now };
    let due = last.plus_ms(PAUSE_MS << excess.min(DOUBLINGS_MAX)).max(now);
    let Some(start) = starts_at else { return due };
    let next_quarter = now.plus_ms((start.0 - now.0).rem_euclid(PAUSE_MS));
    due.min(start.plus_ms(-NOTICE_MS).max(next_quarter))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn change_every_second_for_a_day_sends_few_emails_and_the_last_by_the_start() {
        let start = Time(24 * NOTICE_MS);
        let mut sent = (0, Time(0));
        for now in (0..=start.0).step_by(1_000).map(Time) {
            if due_at(sent, Some(start), now) <= now {
                sent = (sent.0 + 1, now);
            }
        }
        assert_eq!(sent, (15, start));
    }
}
