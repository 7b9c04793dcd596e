//! Limits a connection's incoming frame rate and its number of malformed frames.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};

use super::protocol::{self, BadFrame, ClientFrame, close};

/// What to do with a client's frame.
#[derive(Debug)]
pub enum FrameDecision {
    /// Pass it to the room; the second field is its type.
    Pass(ClientFrame, &'static str),
    /// Send a refusal.
    Refuse(String, RefusalCode),
    /// Send a refusal and close the connection.
    RefuseAndClose(String, RefusalCode, u16),
}

/// Enforces the frame rates of a socket and its person, and the limit on malformed frames.
#[derive(Debug)]
pub struct FrameLimiter {
    own: TokenBucket,
    person: PersonFrameRate,
    bad: VecDeque<Instant>,
}

/// The frame rate of one person in one room, shared by that person's sockets.
#[derive(Clone, Debug)]
pub struct PersonFrameRate(Arc<Mutex<TokenBucket>>);

/// A token bucket that also counts consecutive seconds of flooding.
#[derive(Debug)]
struct TokenBucket {
    per_second: u32,
    tokens: f64,
    refilled: Instant,
    second: Instant,
    frames: u32,
    seconds_over: u64,
}

/// The rate limiter's decision on a frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum BucketResult {
    Pass,
    TooFast,
    /// Twice the rate for several seconds, which is no longer a burst.
    Flood,
}

impl FrameLimiter {
    /// A limiter with a full bucket.
    pub fn new(per_second: u32, person: PersonFrameRate, now: Instant) -> FrameLimiter {
        FrameLimiter { own: TokenBucket::new(per_second, now), person, bad: VecDeque::new() }
    }

    /// Checks and parses a text frame.
    pub fn check_text(&mut self, text: &str, now: Instant) -> FrameDecision {
        let (verdict, rate) = match self.own.take(now) {
            BucketResult::Pass => self.person.take(now),
            verdict => (verdict, self.own.per_second),
        };
        let too_fast = || {
            let detail = format!("more than {rate} frames a second; slow down");
            Refusal::new(RefusalCode::RateLimited, detail)
        };
        match verdict {
            BucketResult::Flood => {
                let refused = protocol::refused(None, &too_fast());
                FrameDecision::RefuseAndClose(refused, RefusalCode::RateLimited, close::TOO_FAST)
            }
            BucketResult::TooFast => {
                let id = protocol::read(text).ok().and_then(|(frame, _)| match frame {
                    ClientFrame::Act { id, .. } => Some(id),
                    _ => None,
                });
                let refused = protocol::refused(id.as_deref(), &too_fast());
                FrameDecision::Refuse(refused, RefusalCode::RateLimited)
            }
            BucketResult::Pass => match protocol::read(text) {
                Ok((frame, kind)) => FrameDecision::Pass(frame, kind),
                Err(bad) => self.refuse(bad, now),
            },
        }
    }

    /// Checks a binary frame. `None` means valid audio for an open stream; audio is limited by its
    /// duration, not by frame count.
    pub fn check_binary(
        &mut self,
        bytes: usize,
        has_audio_stream: bool,
        now: Instant,
    ) -> Option<FrameDecision> {
        let detail = match bytes {
            _ if !has_audio_stream => {
                "binary frames carry audio, but no audio stream is open; send `listen` first"
            }
            0 => "this audio frame is empty",
            1..=limit::SOUND_BYTES_MAX if bytes.is_multiple_of(2) => return None,
            1..=limit::SOUND_BYTES_MAX => {
                "this audio frame ends in the middle of a sample; each has 16 bits"
            }
            _ => "this audio frame is too long; see `limits` in `welcome` for the maximum",
        };
        let refusal = Refusal::new(RefusalCode::FrameBad, detail);
        Some(self.refuse(BadFrame { id: None, refusal }, now))
    }

    fn refuse(&mut self, bad: BadFrame, now: Instant) -> FrameDecision {
        let code = bad.refusal.code;
        let frame = protocol::refused(bad.id.as_deref(), &bad.refusal);
        if code != RefusalCode::FrameBad {
            return FrameDecision::Refuse(frame, code);
        }
        let window = Duration::from_secs(limit::BAD_FRAMES_SECONDS);
        while self.bad.front().is_some_and(|at| now.duration_since(*at) >= window) {
            self.bad.pop_front();
        }
        self.bad.push_back(now);
        if self.bad.len() >= limit::BAD_FRAMES_MAX {
            return FrameDecision::RefuseAndClose(frame, code, close::BAD_FRAMES);
        }
        FrameDecision::Refuse(frame, code)
    }
}

impl PersonFrameRate {
    /// The shared rate of a person whose sockets may each send `per_socket` frames per second.
    pub fn new(per_socket: u32, now: Instant) -> PersonFrameRate {
        let per_second = per_socket.saturating_mul(limit::PERSON_RATE_FACTOR);
        PersonFrameRate(Arc::new(Mutex::new(TokenBucket::new(per_second, now))))
    }

    fn take(&self, now: Instant) -> (BucketResult, u32) {
        let mut rate = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        (rate.take(now), rate.per_second)
    }
}

impl TokenBucket {
    fn new(per_second: u32, now: Instant) -> TokenBucket {
        let tokens = f64::from(per_second) * f64::from(limit::BURST_SECONDS);
        TokenBucket { per_second, tokens, refilled: now, second: now, frames: 0, seconds_over: 0 }
    }

    fn take(&mut self, now: Instant) -> BucketResult {
        let elapsed_seconds = now.saturating_duration_since(self.second).as_secs();
        if elapsed_seconds > 0 {
            let over = self.frames >= self.per_second.saturating_mul(2);
            self.seconds_over =
                if over && elapsed_seconds == 1 { self.seconds_over + 1 } else { 0 };
            self.second += Duration::from_secs(elapsed_seconds);
            self.frames = 0;
        }
        self.frames += 1;
        if self.seconds_over >= limit::FLOOD_SECONDS {
            return BucketResult::Flood;
        }
        // Timestamps from a person's sockets may arrive slightly out of order.
        let passed = now.saturating_duration_since(self.refilled).as_secs_f64();
        self.refilled = self.refilled.max(now);
        let rate = f64::from(self.per_second);
        self.tokens = (self.tokens + passed * rate).min(rate * f64::from(limit::BURST_SECONDS));
        if self.tokens < 1.0 {
            return BucketResult::TooFast;
        }
        self.tokens -= 1.0;
        BucketResult::Pass
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PING: &str = r#"{"type":"ping","at":1}"#;

    fn new_limiter(person: &PersonFrameRate, now: Instant) -> FrameLimiter {
        FrameLimiter::new(limit::FRAMES_PER_SECOND, person.clone(), now)
    }

    fn code(received: FrameDecision) -> (Option<RefusalCode>, Option<u16>) {
        match received {
            FrameDecision::Pass(..) => (None, None),
            FrameDecision::Refuse(_, code) => (Some(code), None),
            FrameDecision::RefuseAndClose(_, code, close) => (Some(code), Some(close)),
        }
    }

    #[test]
    fn third_bad_frame_within_a_minute_closes_the_socket() {
        let start = Instant::now();
        let mut limiter =
            new_limiter(&PersonFrameRate::new(limit::FRAMES_PER_SECOND, start), start);
        assert_eq!(code(limiter.check_text("[]", start)), (Some(RefusalCode::FrameBad), None));
        assert_eq!(code(limiter.check_text("{}", start)), (Some(RefusalCode::FrameBad), None));
        let later = start + Duration::from_secs(61);
        assert_eq!(code(limiter.check_text("x", later)), (Some(RefusalCode::FrameBad), None));
        let unasked = limiter.check_binary(2, false, later).unwrap();
        assert_eq!(code(unasked), (Some(RefusalCode::FrameBad), None));
        assert_eq!(code(limiter.check_text("1", later)), (Some(RefusalCode::FrameBad), Some(4400)));
    }

    #[test]
    fn audio_frame_needs_whole_samples_and_an_open_stream() {
        let now = Instant::now();
        for (bytes, passes) in [(0, false), (1, false), (2, true), (32_768, true), (32_770, false)]
        {
            let mut limiter =
                new_limiter(&PersonFrameRate::new(limit::FRAMES_PER_SECOND, now), now);
            assert_eq!(limiter.check_binary(bytes, true, now).is_none(), passes, "{bytes}");
            assert!(limiter.check_binary(bytes, false, now).is_some(), "{bytes}");
        }
        let mut limiter = new_limiter(&PersonFrameRate::new(limit::FRAMES_PER_SECOND, now), now);
        let many = 10 * limit::FRAMES_PER_SECOND;
        assert!((0..many).all(|_| limiter.check_binary(640, true, now).is_none()));
        assert_eq!(
            code(limiter.check_text(PING, now)),
            (None, None),
            "no frame of text was counted"
        );
    }

    #[test]
    fn a_burst_passes_a_flood_is_refused_and_then_closed() {
        let start = Instant::now();
        let mut limiter =
            new_limiter(&PersonFrameRate::new(limit::FRAMES_PER_SECOND, start), start);
        for _ in 0..limit::BURST_SECONDS * limit::FRAMES_PER_SECOND {
            assert_eq!(code(limiter.check_text(PING, start)), (None, None));
        }
        assert_eq!(code(limiter.check_text(PING, start)), (Some(RefusalCode::RateLimited), None));
        let mut closed = None;
        for ms in (0..7_000).step_by(5) {
            let (_, close) = code(limiter.check_text(PING, start + Duration::from_millis(ms)));
            closed = closed.or(close.map(|close| (ms, close)));
        }
        let (ms, close) = closed.unwrap();
        assert_eq!(close, 4429);
        assert!((5_000..6_100).contains(&ms), "{ms}");
    }

    #[test]
    fn one_persons_sockets_share_a_rate_and_another_person_has_their_own() {
        let start = Instant::now();
        let person = PersonFrameRate::new(limit::FRAMES_PER_SECOND, start);
        let mut limiters: Vec<FrameLimiter> =
            (0..32).map(|_| new_limiter(&person, start)).collect();
        let other = PersonFrameRate::new(limit::FRAMES_PER_SECOND, start);
        let mut other_limiter = new_limiter(&other, start);
        let (mut passed, mut closed) = (0, 0);
        // Each socket keeps its own rate for ten seconds; together they are four times too fast.
        for ms in (0..10_000).step_by(20) {
            let now = start + Duration::from_millis(ms);
            for limiter in &mut limiters {
                match code(limiter.check_text(PING, now)) {
                    (None, None) => passed += 1,
                    (Some(RefusalCode::RateLimited), None) => {}
                    (Some(RefusalCode::RateLimited), Some(4429)) => closed += 1,
                    other => panic!("{other:?}"),
                }
            }
            assert_eq!(code(other_limiter.check_text(PING, now)), (None, None));
        }
        let rate = limit::PERSON_RATE_FACTOR * limit::FRAMES_PER_SECOND;
        assert!((rate * 2..=rate * 13).contains(&passed), "{passed}");
        assert!(closed > 0, "who keeps on is closed");
    }
}
