//! Decides in which language a passage is decoded.
//!
//! Language detection mistakes an accent for the speaker's first language: Mandarin speakers'
//! English gets up to 0.97 for Chinese. So another language must also give the better text.

use super::tokens::LANGUAGES;
use super::{LOG_PROBABILITY_MIN, vector};
use crate::speech::LANGUAGE_SECONDS_MIN;

/// Another language is only tried from this probability.
const LIKELY: f32 = 0.8;

/// How much higher its mean log probability must be. German, French and Spanish gain 0.3 or more
/// over the translation that a model writes when it expects English.
const ADVANTAGE_MIN: f32 = 0.25;

/// From this probability an equally good text is enough, because large models translate fluently.
const CERTAIN: f32 = 0.999;

/// The likeliest language of a passage.
#[derive(Clone, Copy, Debug)]
pub(super) struct DetectedLanguage {
    pub(super) code: &'static str,
    pub(super) probability: f32,
}

impl DetectedLanguage {
    /// Takes the logits of the language tokens. Latin is left out, because models report it for
    /// slow, accented speech.
    pub(super) fn of(logits: &[f32]) -> Option<DetectedLanguage> {
        let living = LANGUAGES.into_iter().zip(logits).filter(|(code, _)| *code != "la");
        let (code, logit) = living.max_by(|a, b| a.1.total_cmp(b.1))?;
        Some(DetectedLanguage { code, probability: (logit - vector::log_sum(logits)).exp() })
    }

    /// Whether it is worth decoding this much speech in this language too.
    pub(super) fn is_likely(self, voiced_s: f64) -> bool {
        voiced_s >= LANGUAGE_SECONDS_MIN && self.probability >= LIKELY
    }

    /// Whether the score of its `own` text shows that the speech is not in the expected language.
    pub(super) fn is_confirmed(self, own: f32, expected: f32) -> bool {
        let advantage = own - expected;
        self.probability >= CERTAIN && advantage >= 0.0
            || own >= LOG_PROBABILITY_MIN && advantage >= ADVANTAGE_MIN
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_language_must_be_likely_and_decode_better() {
        for (case, probability, seconds, own, expected, is_foreign) in [
            ("German", 0.99, 6.0, -0.14, -1.07, true),
            ("fluent translation", 0.9999, 6.0, -0.1, -0.2, true),
            ("one word", 0.99, 1.0, -0.14, -1.07, false),
            ("unsure", 0.6, 6.0, -0.3, -0.9, false),
            ("accent", 0.9999, 6.0, -1.34, -0.43, false),
            ("both are guesses", 0.97, 6.0, -0.89, -1.43, false),
        ] {
            let other = DetectedLanguage { code: "de", probability };
            let found = other.is_likely(seconds) && other.is_confirmed(own, expected);
            assert_eq!(found, is_foreign, "{case}");
        }
    }

    #[test]
    fn latin_is_never_detected() {
        let mut logits = LANGUAGES.map(|code| if code == "la" { 20.0 } else { 0.0 });
        logits[0] = 5.0;
        assert_eq!(DetectedLanguage::of(&logits).unwrap().code, "en");
    }
}
