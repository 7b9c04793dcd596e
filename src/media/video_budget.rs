//! Estimates the video bitrate that a viewer's connection can carry, which its senders then obey.
//!
//! Congestion cuts the budget to less than what got through. Calm raises it, slowly near the rate
//! at which it failed. Only when it cannot go lower does `congestion` turn video off.

use std::time::Duration;

/// Loss from which the budget is cut. Random loss below it is repaired by resends.
const LOSS_CONGESTED: f32 = 0.1;

/// Delay above the usual round-trip time from which the budget is cut, mostly before any loss.
const QUEUE_DELAY_CONGESTED: Duration = Duration::from_millis(200);

/// How much the usual round-trip time may rise per second, so that a longer route becomes usual.
const BASELINE_DRIFT: Duration = Duration::from_millis(2);

/// The share of the delivered rate that remains after a cut, which lets the queue drain.
const CUT: f32 = 0.7;

/// The most of one second's video that counts as queued, because a busy client also adds delay.
const QUEUED_SHARE_MAX: f32 = 0.5;

/// The seconds that a cut takes to show in the measurements.
const SETTLE_SECONDS: u32 = 2;

/// The calm seconds before the budget grows.
const CALM_SECONDS: u32 = 4;

/// Growth per second near the rate that failed, and elsewhere.
const GROWTH: [f32; 2] = [1.02, 1.1];

/// The bits per second above which a budget limits nothing: five cameras and a screen.
const UNLIMITED: f32 = 3_000_000.0;

/// The video that one viewer can receive. Rates are in bits per second.
#[derive(Default)]
pub(super) struct VideoBudget {
    limit: Option<f32>,
    /// The lowest rate to which the viewer's present videos can be reduced; 0 without any.
    pub(super) floor: u32,
    /// The video bytes that were forwarded since the last measurement.
    pub(super) forwarded_bytes: usize,
    /// What got through at the last cut.
    ceiling: f32,
    baseline_rtt: Option<Duration>,
    last_delay: Duration,
    settle_seconds: u32,
    calm_seconds: u32,
}

impl VideoBudget {
    /// Records one second's loss and round-trip time. Returns whether a cut is still taking effect.
    pub(super) fn measure(&mut self, loss: Option<f32>, rtt: Option<Duration>) -> bool {
        let sent = 8.0 * std::mem::take(&mut self.forwarded_bytes) as f32;
        let (loss, floor) = (loss.unwrap_or(0.0), self.floor as f32);
        let (delay, growth) = self.queue_delay(rtt);
        let is_congested = delay >= QUEUE_DELAY_CONGESTED || loss >= LOSS_CONGESTED;
        self.calm_seconds = if is_congested { 0 } else { self.calm_seconds.saturating_add(1) };
        let is_settling = self.settle_seconds > 0;
        self.settle_seconds = self.settle_seconds.saturating_sub(1);
        // The first cut may rest on a second that was congested only at its end.
        let is_worsening = loss >= LOSS_CONGESTED || growth >= QUEUE_DELAY_CONGESTED.as_secs_f32();
        let can_cut = self.floor > 0 && self.limit.is_none_or(|limit| limit > floor);
        if can_cut && is_congested && (is_worsening || !is_settling) {
            // What was neither lost nor added to the queue.
            let delivered = sent * (1.0 - loss) * (1.0 - growth.clamp(0.0, QUEUED_SHARE_MAX));
            let highest = if is_settling { self.ceiling } else { self.limit.unwrap_or(UNLIMITED) };
            self.ceiling = delivered.min(highest);
            self.limit = Some((CUT * self.ceiling).max(floor));
            if !is_settling {
                self.settle_seconds = SETTLE_SECONDS;
            }
            return true;
        }
        if is_settling || self.floor == 0 {
            return is_settling;
        }
        if let Some(limit) = self.limit.filter(|_| self.calm_seconds >= CALM_SECONDS) {
            let is_near = (0.75 * self.ceiling..1.3 * self.ceiling).contains(&limit);
            let grown = limit * GROWTH[usize::from(!is_near)];
            self.limit = (grown < UNLIMITED).then_some(grown);
        }
        false
    }

    /// The delay above the usual round-trip time, and by how many seconds it has grown.
    fn queue_delay(&mut self, rtt: Option<Duration>) -> (Duration, f32) {
        let Some(rtt) = rtt else { return (Duration::ZERO, 0.0) };
        let baseline = self.baseline_rtt.map_or(rtt, |last| rtt.min(last + BASELINE_DRIFT));
        self.baseline_rtt = Some(baseline);
        let delay = rtt.saturating_sub(baseline);
        let last = std::mem::replace(&mut self.last_delay, delay);
        (delay, delay.as_secs_f32() - last.as_secs_f32())
    }

    /// The rate for one of the viewer's videos, whose own floor is `floor`; `None` if it is not
    /// limited. The videos share the budget in proportion to their floors.
    pub(super) fn share(&self, floor: u32) -> Option<u32> {
        let factor = self.limit? / self.floor.max(floor) as f32;
        Some((factor.max(1.0) * floor as f32) as u32)
    }

    /// Whether the videos are limited to a few times their floor, which a viewer can see.
    pub(super) fn is_tight(&self) -> bool {
        self.limit.is_some_and(|limit| limit < 5.0 * self.floor as f32)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FLOOR: u32 = 80_000;
    const CAMERA: u32 = 900_000;

    /// Sends a camera over a line with a queue of 300 ms. Returns each second's rate and loss.
    fn run(budget: &mut VideoBudget, capacity: u32, seconds: usize) -> Vec<(u32, f32)> {
        let (capacity, mut queue) = (capacity as f32, 0.0);
        let second = |_| {
            let rate = budget.share(FLOOR).map_or(CAMERA, |share| share.min(CAMERA));
            let backlog = (queue + rate as f32 - capacity).max(0.0);
            queue = backlog.min(0.3 * capacity);
            let loss = (backlog - queue) / rate as f32;
            budget.forwarded_bytes = rate as usize / 8;
            budget.measure(Some(loss), Some(Duration::from_secs_f32(0.02 + queue / capacity)));
            (rate, loss)
        };
        (0..seconds).map(second).collect()
    }

    #[test]
    fn a_slow_line_is_filled_without_loss_and_a_fast_one_is_not_limited() {
        let mut budget = VideoBudget { floor: FLOOR, ..VideoBudget::default() };
        assert!(run(&mut budget, 5_000_000, 10).iter().all(|(rate, _)| *rate == CAMERA));
        let slow = run(&mut budget, 350_000, 120);
        assert!(slow[2..].iter().all(|(rate, loss)| *rate > 200_000 && *loss < 0.05), "{slow:?}");
        run(&mut budget, 5_000_000, 90);
        assert_eq!(budget.share(FLOOR), None);
    }

    #[test]
    fn a_growing_queue_or_continued_loss_corrects_the_first_cut_at_once() {
        for (loss, rtt_ms) in [(0.0, 820), (0.5, 320)] {
            let mut budget = VideoBudget { floor: FLOOR, ..VideoBudget::default() };
            let mut second = |loss, rtt_ms| {
                budget.forwarded_bytes = CAMERA as usize / 8;
                budget.measure(Some(loss), Some(Duration::from_millis(rtt_ms)));
                budget.share(FLOOR).unwrap_or(CAMERA)
            };
            assert_eq!(second(0.0, 20), CAMERA);
            assert!((400_000..500_000).contains(&second(0.0, 320)));
            assert!((300_000..330_000).contains(&second(loss, rtt_ms)));
        }
    }

    #[test]
    fn at_the_floor_congestion_is_left_to_turn_video_off() {
        let mut budget = VideoBudget { floor: FLOOR, ..VideoBudget::default() };
        let is_cutting: Vec<bool> = (0..5).map(|_| budget.measure(Some(0.9), None)).collect();
        assert_eq!(is_cutting, [true, true, true, false, false]);
        assert_eq!(budget.share(FLOOR), Some(FLOOR));
    }
}
