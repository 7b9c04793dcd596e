//! Interviewer metrics: talk share, question forms, kit adherence and potentially unlawful
//! questions.
//!
//! It reports numbers and quotes and does not judge a person. A question about a protected
//! characteristic may be justified (an offered adjustment, a legally required check), so each
//! finding gives its reason and an alternative.
//!
//! **Invariant:** these are pure functions of their input.

mod kit_adherence;
mod question_form;
mod unlawful_questions;
mod unlawful_translations;
mod word_patterns;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::Evidence;
pub use kit_adherence::Adherence;
pub use question_form::QuestionForm;
use serde::Serialize;
use unlawful_questions::UnlawfulPhrases;
pub use unlawful_questions::UnlawfulQuestion;
pub use unlawful_translations::warning_in;

use super::engine::Engine;
use super::text::Document;

/// One speaker's turn in a live interview. Pass turns oldest first.
#[derive(Clone, Copy, Debug)]
pub struct InterviewTurn<'a> {
    /// Whether an interviewer spoke, rather than the candidate.
    pub interviewer: bool,
    /// What was said.
    pub text: &'a str,
}

/// A question with its position in its turn.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AskedQuestion {
    /// Index of the turn.
    pub turn: usize,
    /// Its form.
    pub form: QuestionForm,
    /// Its span, in code points of the turn.
    pub evidence: Evidence,
}

/// Metrics for the interviewers of one interview.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct InterviewerFigures {
    /// The percentage of words spoken by interviewers; null if there are no words.
    pub talk_share: Option<Milli>,
    /// Every question, at most [`QUESTIONS_MAX`].
    pub asked: Vec<AskedQuestion>,
    /// The number of open questions.
    pub open: usize,
    /// The number of closed questions.
    pub closed: usize,
    /// The number of leading questions.
    pub leading: usize,
    /// How closely the kit was followed; null without a kit.
    pub adherence: Option<Adherence>,
    /// Whether the transcript was too long to analyse in full.
    pub is_cut: bool,
    /// Questions about protected characteristics.
    pub unlawful: Vec<UnlawfulQuestion>,
}

/// Maximum questions reported. A two-hour interview has about sixty, and a pasted catalogue must
/// not inflate the result.
pub const QUESTIONS_MAX: usize = 200;

impl Engine {
    /// Computes the interviewer metrics. `kit` holds the planned questions.
    pub fn figures(&self, turns: &[InterviewTurn<'_>], kit: &[&str]) -> InterviewerFigures {
        let engine = self.call();
        let (lexicon, phrases) = (engine.lexicon(), UnlawfulPhrases::new());
        let mut figures = InterviewerFigures::default();
        let (mut own, mut all) = (0, 0);
        let mut spoken: Vec<Document> = Vec::new();
        for (index, turn) in turns.iter().enumerate() {
            if lexicon.effort().is_over() {
                figures.is_cut = true;
                break;
            }
            let document = Document::read(lexicon, turn.text);
            all += document.tokens.len() as i64;
            if !turn.interviewer {
                continue;
            }
            own += document.tokens.len() as i64;
            figures.asked.extend(forms(&document, index));
            figures.unlawful.extend(phrases.find(&document, index));
            spoken.push(document);
        }
        figures.is_cut |= figures.asked.len().max(figures.unlawful.len()) > QUESTIONS_MAX;
        figures.asked.truncate(QUESTIONS_MAX);
        figures.unlawful.truncate(QUESTIONS_MAX);
        let count =
            |form: QuestionForm| figures.asked.iter().filter(|asked| asked.form == form).count();
        (figures.open, figures.closed) = (count(QuestionForm::Open), count(QuestionForm::Closed));
        figures.leading = count(QuestionForm::Leading);
        figures.talk_share = (all > 0).then(|| Milli(own * 100_000 / all));
        figures.adherence =
            (!kit.is_empty()).then(|| kit_adherence::compare(lexicon, &spoken, kit));
        figures
    }

    /// Checks a draft question for protected characteristics.
    pub fn concerns(&self, question: &str) -> Vec<UnlawfulQuestion> {
        let document = Document::read(self.call().lexicon(), question);
        let mut found = UnlawfulPhrases::new().find(&document, 0);
        found.truncate(QUESTIONS_MAX);
        found
    }
}

/// [`Engine::figures`] of the built-in engine.
pub fn figures(turns: &[InterviewTurn<'_>], kit: &[&str]) -> InterviewerFigures {
    Engine::built_in().figures(turns, kit)
}

/// [`Engine::concerns`] of the built-in engine.
pub fn concerns(question: &str) -> Vec<UnlawfulQuestion> {
    Engine::built_in().concerns(question)
}

/// The questions of a turn.
fn forms(document: &Document, turn: usize) -> Vec<AskedQuestion> {
    let asked = document.sentences.iter().filter_map(|sentence| {
        let form = question_form::of(document, sentence)?;
        let (from, to) = document.span(sentence.clone());
        Some(AskedQuestion {
            turn,
            form,
            evidence: Evidence { from, to, rule: form.rule().to_owned() },
        })
    });
    asked.take(QUESTIONS_MAX).collect()
}

#[cfg(test)]
mod tests;
