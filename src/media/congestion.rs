//! Decides how much video a connection can carry, from its packet loss and delay.
//!
//! Congestion reduces video step by step and never audio. After a calm period the next higher step
//! is tried, and each failed try doubles the wait.

use std::time::Duration;

use super::messages::Quality;

/// How much video is sent over a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum VideoAllowance {
    All,
    /// The shared screen, or else one camera.
    One,
    None,
}

/// Loss from which a second counts as congested. Below it, resends and Opus's error correction
/// repair the streams.
const LOSS_CONGESTED: f32 = 0.12;

/// Average loss from which a connection is shown as fair.
const LOSS_NOTICEABLE: f32 = 0.02;

/// Delay above the lowest round-trip time from which a second counts as congested.
const QUEUE_DELAY_CONGESTED: Duration = Duration::from_millis(400);

/// Consecutive congested seconds before a step down, so that a short burst changes nothing.
const SECONDS_TO_STEP_DOWN: u32 = 2;

/// The first and the longest wait before a step up, in calm seconds.
const WAIT_SECONDS: [u32; 2] = [8, 64];

/// The state of one direction of a connection.
pub(super) struct CongestionControl {
    allowance: VideoAllowance,
    congested_seconds: u32,
    calm_seconds: u32,
    wait_seconds: u32,
    /// Whether the last step was up, and has not proved itself yet.
    probing: bool,
    average_loss: f32,
    lowest_rtt: Duration,
}

impl CongestionControl {
    pub(super) fn new() -> CongestionControl {
        CongestionControl {
            allowance: VideoAllowance::All,
            congested_seconds: 0,
            calm_seconds: 0,
            wait_seconds: WAIT_SECONDS[0],
            probing: false,
            average_loss: 0.0,
            lowest_rtt: Duration::MAX,
        }
    }

    /// Records one second's loss, as a fraction, and round-trip time.
    pub(super) fn measure(&mut self, loss: Option<f32>, rtt: Option<Duration>) {
        let loss = loss.unwrap_or(0.0);
        self.average_loss += (loss - self.average_loss) / 4.0;
        self.lowest_rtt = self.lowest_rtt.min(rtt.unwrap_or(Duration::MAX));
        let queued = rtt.unwrap_or_default().saturating_sub(self.lowest_rtt);
        if loss >= LOSS_CONGESTED || queued >= QUEUE_DELAY_CONGESTED {
            (self.congested_seconds, self.calm_seconds) = (self.congested_seconds + 1, 0);
        } else {
            (self.congested_seconds, self.calm_seconds) = (0, self.calm_seconds + 1);
        }
        if self.congested_seconds >= SECONDS_TO_STEP_DOWN {
            self.step_down();
        } else if self.calm_seconds >= self.wait_seconds {
            self.step_up();
        }
    }

    /// Forgets the congested seconds, while a lower bitrate is being tried instead of a step down.
    pub(super) fn postpone_step_down(&mut self) {
        self.congested_seconds = 0;
    }

    fn step_down(&mut self) {
        if std::mem::take(&mut self.probing) {
            self.wait_seconds = (2 * self.wait_seconds).min(WAIT_SECONDS[1]);
        }
        self.congested_seconds = 0;
        self.allowance = match self.allowance {
            VideoAllowance::All => VideoAllowance::One,
            _ => VideoAllowance::None,
        };
    }

    fn step_up(&mut self) {
        self.calm_seconds = 0;
        self.probing = self.allowance != VideoAllowance::All;
        match self.allowance {
            VideoAllowance::None => self.allowance = VideoAllowance::One,
            VideoAllowance::One => self.allowance = VideoAllowance::All,
            VideoAllowance::All => self.wait_seconds = WAIT_SECONDS[0],
        }
    }

    pub(super) fn allowance(&self) -> VideoAllowance {
        self.allowance
    }

    pub(super) fn quality(&self) -> Quality {
        match self.allowance {
            VideoAllowance::All if self.average_loss < LOSS_NOTICEABLE => Quality::Good,
            VideoAllowance::All => Quality::Fair,
            _ => Quality::Poor,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::VideoAllowance::{All, None, One};
    use super::*;

    fn run(link: &mut CongestionControl, seconds: u32, loss: f32, rtt_ms: u64) -> VideoAllowance {
        for _ in 0..seconds {
            link.measure(Some(loss), Some(Duration::from_millis(rtt_ms)));
        }
        link.allowance()
    }

    #[test]
    fn light_loss_a_long_path_and_a_short_burst_keep_all_video() {
        let mut link = CongestionControl::new();
        assert_eq!((run(&mut link, 30, 0.0, 600), link.quality()), (All, Quality::Good));
        assert_eq!((run(&mut link, 30, 0.03, 600), link.quality()), (All, Quality::Fair));
        assert_eq!(run(&mut link, 1, 0.9, 600), All);
    }

    #[test]
    fn loss_or_a_growing_queue_reduces_video_and_a_failed_try_doubles_the_wait() {
        let mut link = CongestionControl::new();
        assert_eq!(run(&mut link, 2, 0.3, 20), One);
        assert_eq!((run(&mut link, 2, 0.0, 900), link.quality()), (None, Quality::Poor));
        assert_eq!(run(&mut link, 8, 0.0, 20), One);
        assert_eq!(run(&mut link, 2, 0.3, 20), None);
        assert_eq!(run(&mut link, 15, 0.0, 20), None);
        assert_eq!(run(&mut link, 1, 0.0, 20), One);
        assert_eq!(run(&mut link, 16, 0.0, 20), All);
    }
}
