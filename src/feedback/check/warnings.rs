//! Finds wrong facts and the red flags that an answer states outright.
//!
//! This is no check of conduct: the models miss misconduct that is told calmly in a good story.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::QuestionType::{Intro, Motivation, Opinion};
use greenroom_domain::interviews::content_check::{Content, PointStatus, RedFlag, RubricPoint};
use greenroom_inference::entailment::{Inference, ModelError};
use greenroom_insight::EntailmentVerdict;

use super::Checker;
use super::quotes::{SURE, first_few};
use super::series::{Series, is_close};
use crate::clauses::Span;
use crate::thresholds::{OPPOSITE, OPPOSITE_SENTENCE, RED_FLAG, RED_FLAG_ALONE, SMALL};
use crate::{gap, notes};

/// Words above which the model often finds what no sentence says.
const LONG_WORDS: usize = 80;

/// The small model's estimates are seldom further than this from its full pass. A warning always
/// rests on a full pass.
const MARGIN: Milli = Milli::whole(2);

impl Checker<'_> {
    /// The content with its score and warnings, from the reader's results for the key points.
    pub(super) fn score_and_warn(&self, read: &[Inference]) -> Result<Content, ModelError> {
        let is_sure = |one: &&Inference| {
            one.verdict.entailed >= self.models.thresholds.beyond_doubt && self.can_confirm()
        };
        let is_half_made = 2 * read.iter().filter(is_sure).count() >= read.len().max(1);
        let statements: Vec<&str> = self.task.statements().collect();
        let (points, flags) = statements.split_at(read.len());
        let text = self.without_admissions();
        let series = Series::new(self.models.for_warnings(), text, self.sentences.clone());
        let is_doubted = self.task.can_be_contradicted() || !is_half_made;
        let found: Vec<Inference> = if self.models.contradiction.is_some() && is_doubted {
            points.iter().map(|point| self.test_point(&series, point)).collect::<Result<_, _>>()?
        } else {
            read.to_vec()
        };
        let first = self.task.conclude(&Vec::from_iter(found.iter().map(|one| one.verdict)));
        let is_confirmed = is_half_made && !has_contradiction(&first) || first.is_confirmed();
        let looks_sound = is_confirmed || self.is_long_with_a_point(&first);
        let merged = read.iter().zip(&found).map(|(read, found)| EntailmentVerdict {
            entailed: read.verdict.entailed,
            ..found.verdict
        });
        let mut content = self.task.conclude(&merged.collect::<Vec<_>>());
        let has_wrong_fact = has_contradiction(&content);

        // People may see themselves and their motives in any way.
        if !matches!(self.input.asks, Some(Intro | Motivation | Opinion)) {
            self.mark_contradictions(&mut content, &found, is_confirmed, looks_sound)?;
        }

        content.red_flags = self.red_flags(&series, flags, looks_sound)?;
        let mistakes = notes::of(&content).into_iter().flat_map(|notes| &notes.mistakes);
        for mistake in mistakes.filter_map(|mistake| mistake.says.as_deref()) {
            if content.red_flags.is_empty() && !flags.contains(&mistake) {
                content.red_flags = self.red_flags(&series, &[mistake], looks_sound)?;
            }
        }
        // A wrong fact already counts against the score.
        if !content.red_flags.is_empty() || has_contradiction(&content) && !has_wrong_fact {
            content.score = content.score.map(|score| Milli(score.0 / 4));
        }
        Ok(content)
    }

    /// The score of facts follows their log-odds. For other points only the thresholds count.
    fn test_point(&self, series: &Series<'_>, point: &str) -> Result<Inference, ModelError> {
        if self.task.can_be_contradicted() {
            return series.test_in_full(point);
        }
        series.test(point, |estimate| {
            estimate.contradicted + MARGIN >= OPPOSITE
                || is_close(estimate.entailed, SMALL.long.confirmed, Milli(MARGIN.0 / 2))
        })
    }

    /// An admitted gap is never a warning, so the model that warns does not get to read it.
    fn without_admissions(&self) -> String {
        gap::without(&self.input.answer, &self.admissions)
    }

    fn is_long_with_a_point(&self, content: &Content) -> bool {
        let has_point = content.points.iter().any(|point| point.status == PointStatus::Covered);
        self.words() > LONG_WORDS && has_point && !has_contradiction(content)
    }

    /// Of the sentences behind a result, the one that scores highest by itself.
    fn best_sentence(
        &self,
        found: &Inference,
        statement: &str,
        score: fn(&EntailmentVerdict) -> Milli,
    ) -> Result<Option<(Milli, Span)>, ModelError> {
        let mut sentences = found.attended.clone();
        sentences.retain(|sentence| !gap::is_admitted(&self.admissions, *sentence));
        self.best_of(self.models.for_warnings(), &first_few(&sentences), &[statement], score, SURE)
    }

    /// The statements that the answer entails. One that no sentence says spans the whole answer.
    fn red_flags(
        &self,
        series: &Series<'_>,
        flags: &[&str],
        looks_sound: bool,
    ) -> Result<Vec<RedFlag>, ModelError> {
        let mut raised = Vec::new();
        for &text in flags {
            let found = series.test(text, |estimate| estimate.entailed + MARGIN >= RED_FLAG)?;
            if found.verdict.entailed < RED_FLAG {
                continue;
            }

            let best = self.best_sentence(&found, text, |verdict| verdict.entailed)?;
            let reaching = |needed| best.filter(|(score, _)| *score >= needed);
            let is_doubtful = looks_sound && found.verdict.entailed < RED_FLAG_ALONE;
            if is_doubtful && reaching(RED_FLAG).is_none() {
                continue;
            }
            let whole = self.sentences.first().zip(self.sentences.last()).map(|(a, b)| (a.0, b.1));
            let span = reaching(SMALL.quote).map(|(_, span)| span).or(whole);
            raised.extend(span.map(|(from, to)| RedFlag { text: text.to_owned(), from, to }));
        }
        Ok(raised)
    }

    /// Marks a point of a story or a plan whose opposite is said both by the whole answer and by
    /// one sentence. Facts have their own, higher threshold, and only get their quote here.
    fn mark_contradictions(
        &self,
        content: &mut Content,
        of_points: &[Inference],
        is_confirmed: bool,
        looks_sound: bool,
    ) -> Result<(), ModelError> {
        // The models hear the opposite of any point in "I don't know".
        let can_be_opposite = !content.has_reference && !self.is_non_answer;

        for (point, found) in content.points.iter_mut().zip(of_points) {
            // A sound story may admit to a step that was left out. A sound plan has no need to.
            let is_plan = point.text.starts_with("I would");
            let is_sound = if is_plan { is_confirmed } else { looks_sound };
            // A phrase such as "the cause" is not a statement, and has no opposite.
            let is_open_to_doubt = can_be_opposite && !is_sound && point.text.starts_with("I ");
            let is_marked = point.status == PointStatus::Contradicted;
            if !(is_marked || is_open_to_doubt && found.verdict.contradicted >= OPPOSITE) {
                continue;
            }
            let best = self.best_sentence(found, &point.text, |verdict| verdict.contradicted)?;
            if let Some((_, span)) = best.filter(|(score, _)| *score >= OPPOSITE_SENTENCE) {
                *point = RubricPoint::new(&point.text, PointStatus::Contradicted, Some(span));
            }
        }
        Ok(())
    }
}

fn has_contradiction(content: &Content) -> bool {
    content.points.iter().any(|point| point.status == PointStatus::Contradicted)
}
