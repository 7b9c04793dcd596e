//! Decides from a speaker's recent passages whether their speech is being stored.
//!
//! A problem outlasts its audio stream, because muting or a new question starts another stream
//! and fixes nothing.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_inference::speech::LANGUAGE_SECONDS_MIN;
use greenroom_room::speech_channel::SpeechProblem;

use super::transcript::SavedPassage;
use crate::transcription::language::SpokenLanguage;

/// Unclear speech in a row that counts as a problem. One mumbled sentence is shorter.
const UNCLEAR_SECONDS_MIN: f64 = 6.0;

/// A wait that counts as a problem: longer than the longest passage takes in real time.
const DELAY_SECONDS_MIN: u64 = 30;

/// What is known about one connection's transcription.
pub(super) struct SpeechHealth {
    language: SpokenLanguage,
    /// Set by a failed attempt, until a passage succeeds.
    pub(super) failing: Arc<AtomicBool>,
    is_full: bool,
    /// Some microphones deliver zeros while their owner listens, so one that has worked is trusted.
    has_spoken: bool,
    other_language: Option<String>,
    unclear_s: f64,
}

impl SpeechHealth {
    pub(super) fn new(language: SpokenLanguage) -> SpeechHealth {
        let failing = Arc::default();
        SpeechHealth {
            language,
            failing,
            is_full: false,
            has_spoken: false,
            other_language: None,
            unclear_s: 0.0,
        }
    }

    pub(super) fn language(&self) -> &SpokenLanguage {
        &self.language
    }

    /// Returns whether the language changed, which makes earlier findings obsolete.
    pub(super) fn set_language(&mut self, language: SpokenLanguage) -> bool {
        let is_new = language != self.language;
        if is_new {
            (self.language, self.other_language, self.unclear_s) = (language, None, 0.0);
        }
        is_new
    }

    pub(super) fn saved(&mut self, passage: &SavedPassage) {
        self.has_spoken = true;
        self.failing.store(false, Ordering::Relaxed);
        if passage.foreign.is_some() {
            self.other_language.clone_from(&passage.foreign);
        } else if passage.unclear {
            self.unclear_s += passage.voiced_s;
        } else if !passage.text.is_empty() && passage.voiced_s >= LANGUAGE_SECONDS_MIN {
            // A shorter passage, such as "okay", is stored in any language.
            (self.other_language, self.unclear_s) = (None, 0.0);
        }
    }

    pub(super) fn refused(&mut self, why: &Refusal) {
        self.is_full |= why.code == RefusalCode::RoomFull;
    }

    /// The problem to show, the most basic one first.
    pub(super) fn problem(&self, behind_s: u64, has_no_sound: bool) -> Option<SpeechProblem> {
        let problems = [
            self.is_full.then_some(SpeechProblem::Full),
            (!self.language.is_supported).then_some(SpeechProblem::UnsupportedLanguage),
            self.failing.load(Ordering::Relaxed).then_some(SpeechProblem::Failing),
            self.other_language.clone().map(|heard| SpeechProblem::OtherLanguage { heard }),
            (self.unclear_s >= UNCLEAR_SECONDS_MIN).then_some(SpeechProblem::Unclear),
            (behind_s >= DELAY_SECONDS_MIN).then_some(SpeechProblem::Delayed),
            (has_no_sound && !self.has_spoken).then_some(SpeechProblem::NoSound),
        ];
        problems.into_iter().flatten().next()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn english() -> SpeechHealth {
        SpeechHealth::new(SpokenLanguage { code: "en".to_owned(), is_supported: true })
    }

    #[test]
    fn a_speech_problem_lasts_until_a_sentence_is_stored() {
        let mut health = english();
        let german = Some(SpeechProblem::OtherLanguage { heard: "de".to_owned() });
        for (text, foreign, unclear, voiced_s, expected) in [
            ("[inaudible]", Some("de"), true, 4.0, german.clone()),
            ("Okay.", None, false, 0.5, german.clone()),
            ("", None, false, 3.0, german),
            ("Let me say it in English.", None, false, 3.0, None),
            ("[inaudible]", None, true, 4.0, None),
            ("[inaudible]", None, true, 4.0, Some(SpeechProblem::Unclear)),
            ("Is this any better?", None, false, 2.0, None),
        ] {
            let (text, foreign) = (text.to_owned(), foreign.map(str::to_owned));
            health.saved(&SavedPassage { text, words: None, unclear, foreign, voiced_s });
            assert_eq!(health.problem(0, true), expected);
        }
    }

    #[test]
    fn a_long_wait_a_dead_microphone_and_a_full_room_are_speech_problems() {
        let mut health = english();
        health.refused(&Refusal::denied("declined"));
        assert_eq!(health.problem(29, false), None);
        assert_eq!(health.problem(30, false), Some(SpeechProblem::Delayed));
        assert_eq!(health.problem(0, true), Some(SpeechProblem::NoSound));
        health.refused(&Refusal::new(RefusalCode::RoomFull, "full"));
        assert_eq!(health.problem(0, false), Some(SpeechProblem::Full));
    }
}
