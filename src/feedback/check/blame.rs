//! Asks the large model whether the speaker blames someone, and in which passages.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::QuestionType::{Design, Fact, Knowledge};
use greenroom_domain::interviews::content_detail::{AnswerSpan, BlameDetail};
use greenroom_inference::entailment::{Inference, ModelError};

use super::quotes::first_few;
use super::{Checked, Checker};
use crate::clauses::Span;
use crate::thresholds::{
    BLAMING_PASSAGE, CRITICISM, LIKELY, POSSIBLE_COMPLAINT, POSSIBLE_CONDESCENSION,
};
use crate::{wording, words};

pub(super) const STATEMENT: &str = "The speaker complains about a boss, colleague or employer.";

/// One sentence seldom says who "he" is, so this names no role.
pub(super) const PASSAGE_STATEMENT: &str = "The speaker criticises or blames another person.";

/// Contempt without a complaint or a rude word.
pub(super) const CONDESCENSION: &str = "The speaker makes a condescending remark about someone.";

/// The passages that are tried by themselves, from the most attended.
const PASSAGES_MAX: usize = 8;

impl Checker<'_> {
    /// `None` with the small model, for an explanation, and for the reply to a follow-up.
    pub(super) fn blame(&self) -> Result<Option<BlameDetail>, ModelError> {
        let is_explanation = matches!(self.input.asks, Some(Design | Fact | Knowledge));
        if self.models.thresholds.is_literal || is_explanation || self.first_answer.is_some() {
            return Ok(None);
        }

        let mut found =
            self.models.reader.infer(&self.input.answer, &self.passages, &[STATEMENT])?;
        let Some(mut found) = found.pop() else { return Ok(None) };
        let whole = found.verdict.entailed;
        found.attended.truncate(if whole >= POSSIBLE_COMPLAINT { PASSAGES_MAX } else { 0 });
        let is_complaint = whole >= CRITICISM;
        found.attended.retain(|passage| is_complaint || !self.is_reported(*passage));

        // A story's happy end can hide its one harsh sentence.
        let scored = self.blame_by_passage(&found.attended)?;
        let worst = scored.first().map_or(whole, |(log_odds, _)| *log_odds);
        let log_odds = whole.max(Milli(whole.0.midpoint(worst.0)));

        let needed =
            if is_complaint { worst.clamp(Milli::ZERO, BLAMING_PASSAGE) } else { BLAMING_PASSAGE };
        let blaming = scored.into_iter().filter(|(log_odds, _)| *log_odds >= needed);
        let passages = blaming.map(|(_, (from, to))| AnswerSpan { from, to }).collect();
        Ok(Some(BlameDetail { log_odds, passages }))
    }

    /// Reads the quotes in the order in which they would be praised, up to the first without blame.
    /// The reading of a long answer as a whole can miss it.
    pub(super) fn add_blaming_quotes(&self, checked: &mut Checked) -> Result<(), ModelError> {
        let Some(blame) = &mut checked.detail.blame else { return Ok(()) };
        let points = checked.content.points.iter().zip(&checked.detail.points);
        let mut quotes = Vec::from_iter(
            points.filter_map(|(point, it)| Some((it.log_odds, point.from.zip(point.to)?))),
        );
        quotes.sort_unstable_by(|a, b| b.cmp(a));

        for (_, (from, to)) in quotes {
            if blame.passages.iter().any(|known| known.from < to && from < known.to) {
                continue;
            }
            let scored = self.blame_by_passage(&[(from, to)])?;
            if scored.iter().all(|(log_odds, _)| *log_odds < BLAMING_PASSAGE) {
                break;
            }
            blame.passages.push(AnswerSpan { from, to });
        }
        Ok(())
    }

    /// Costs another reading, so it is looked for only in an answer that could be Strong.
    pub(super) fn add_condescension(&self, checked: &mut Checked) -> Result<(), ModelError> {
        let is_complete = checked.detail.points.iter().all(|point| point.log_odds >= LIKELY);
        let blame = checked.detail.blame.as_mut().filter(|it| it.log_odds < CRITICISM);
        let Some(blame) = blame.filter(|_| is_complete) else { return Ok(()) };

        let reader = &*self.models.reader;
        let found = reader.infer(&self.input.answer, &self.passages, &[CONDESCENSION])?.pop();
        let found = found.filter(|found| found.verdict.entailed >= POSSIBLE_CONDESCENSION);
        let Some(Inference { mut attended, .. }) = found else { return Ok(()) };

        attended.retain(|passage| !self.is_reported(*passage));
        let worst =
            self.best_of(reader, &first_few(&attended), &[CONDESCENSION], |it| it.entailed)?;
        if let Some((_, (from, to))) = worst.filter(|(odds, _)| *odds >= BLAMING_PASSAGE) {
            *blame = BlameDetail { log_odds: CRITICISM, passages: vec![AnswerSpan { from, to }] };
        }
        Ok(())
    }

    /// "He shouted that we were useless": out of context, the model takes that for the speaker's view.
    fn is_reported(&self, passage: Span) -> bool {
        words::reports_speech(&words::of(&wording::slice(&self.input.answer, passage)))
    }

    /// The passages with their log-odds, from the worst.
    fn blame_by_passage(&self, passages: &[Span]) -> Result<Vec<(Milli, Span)>, ModelError> {
        let texts =
            Vec::from_iter(passages.iter().map(|it| wording::slice(&self.input.answer, *it)));
        let pairs = Vec::from_iter(texts.iter().map(|text| (text.as_str(), PASSAGE_STATEMENT)));
        let verdicts = self.models.reader.infer_pairs(&pairs)?;

        let log_odds = verdicts.iter().map(|verdict| verdict.entailed);
        let mut scored = Vec::from_iter(log_odds.zip(passages.iter().copied()));
        scored.sort_unstable_by(|a, b| b.cmp(a));
        Ok(scored)
    }
}
