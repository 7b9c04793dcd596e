//! Finds the words behind a verdict. A cheap prior picks a few passages for each key point, and
//! the reader tests them one by one, until it has a good one.

use std::sync::LazyLock;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::content_check::Content;
use greenroom_inference::embedding::cosine;
use greenroom_inference::entailment::{Inference, ModelError};
use greenroom_insight::EntailmentVerdict;

use super::{Checker, Verdict};
use crate::clauses::{self, Span};
use crate::models::Entailment;
use crate::thresholds::{QUOTE_ATTENTION, QUOTE_CONTRAST, QUOTE_ORDER};
use crate::words::{self, Phrases};
use crate::{notes, wording};

/// The passages that are tried for a key point.
const CANDIDATES: usize = 4;

/// The same where attention or shared words rank them.
const FEW_CANDIDATES: usize = 3;

/// No other passage is tried after one that reaches this.
pub(super) const SURE: Milli = Milli::whole(4);

/// The same for passages with a prior. A later one seldom beats it.
const GOOD_WITH_PRIOR: Milli = Milli::whole(-2);

/// A passage with fewer words, such as "That really helped", can fit any key point by accident. It
/// is chosen only if the model prefers it to all other candidates.
const SHORT_BELOW_WORDS: usize = 6;

/// The prior cannot choose between passages that are this close.
const PRIOR_TIE: Milli = Milli(500);

/// The key points that one sentence is quoted for. A quote under every point explains none.
const SHARED_MAX: usize = 2;

static ANNOUNCEMENTS: LazyLock<Phrases> = LazyLock::new(|| {
    Phrases::of(
        "let me tell you|let me share|let me give you|like to share|like to tell you|\
         story to share|can give you an example|can think of _ example|i have many",
    )
});

/// A longer sentence goes on to tell something.
const ANNOUNCEMENT_WORDS_MAX: usize = 18;

/// A passage with its log-odds.
type Scored = (Milli, Span);

impl Checker<'_> {
    /// For each key point that may be made, the best passage and its log-odds.
    pub(super) fn best_passages(
        &self,
        found: &[Inference],
        may_be_quoted: &dyn Fn(usize) -> bool,
    ) -> Result<Vec<Option<Scored>>, ModelError> {
        let is_wanted =
            |at: usize| self.verdict(&found[at]) != Verdict::NotHeard || self.has_second_try(at);
        let mut best = vec![None; found.len()];
        if !(0..found.len()).any(is_wanted) {
            return Ok(best);
        }
        let cosines = self.cosines(found.len())?;
        for (at, found) in found.iter().enumerate().filter(|(at, _)| is_wanted(*at)) {
            let candidates = match (&cosines, self.fitting_passages(at)) {
                (Some(cosines), _) => self.candidates(at, found, cosines),
                (None, Some(fitting)) => first_few(&Vec::from_iter(fitting.into_iter().rev())),
                (None, None) => first_few(&found.attended),
            };
            best[at] = if cosines.is_none() {
                self.best_for_point(at, &candidates, SURE)?
            } else if may_be_quoted(at) {
                self.best_for_point(at, &candidates, GOOD_WITH_PRIOR)?
            } else {
                self.likeliest(at, candidates)?
            };
        }
        Ok(best)
    }

    /// The passage to show for a point that cannot be quoted. A clear choice of the prior is not
    /// tested, and gets the lowest log-odds.
    fn likeliest(
        &self,
        point: usize,
        mut candidates: Vec<Scored>,
    ) -> Result<Option<Scored>, ModelError> {
        let Some(&(first_prior, first)) = candidates.first() else { return Ok(None) };
        if !self.is_short(first) {
            candidates.retain(|(prior, _)| *prior + PRIOR_TIE >= first_prior);
        }

        if candidates.len() == 1 {
            return Ok(Some((-Milli::MOST, first)));
        }
        self.best_for_point(point, &candidates, GOOD_WITH_PRIOR)
    }

    /// The only passages that can make a point; `None` if any can.
    fn fitting_passages(&self, point: usize) -> Option<Vec<Span>> {
        let with_figure = || self.needs_figure(point).then(|| self.passages_with_figure());
        self.job_passages(point).map(<[Span]>::to_vec).or_else(with_figure)
    }

    /// The cosines of each passage with each key point; `None` if they are of no use.
    fn cosines(&self, points: usize) -> Result<Option<Vec<Vec<f32>>>, ModelError> {
        // A prior must not confirm a point, as it would in a second try.
        let is_useful = self.passages.len() > 1 && !self.models.thresholds.is_literal;
        let Some(encoder) = self.models.encoder.as_ref().filter(|_| is_useful) else {
            return Ok(None);
        };
        let texts = self.passages.iter().map(|span| wording::slice(&self.input.answer, *span));
        let texts: Vec<String> = texts.collect();
        let statements = (0..points).map(|at| self.statement(at));
        let texts: Vec<&str> = statements.chain(texts.iter().map(String::as_str)).collect();
        let vectors = encoder.encode(&texts)?;
        let (of_points, of_passages) = vectors.split_at(points);
        let row = |passage: &Vec<f32>| of_points.iter().map(|one| cosine(one, passage)).collect();
        Ok(Some(of_passages.iter().map(row).collect()))
    }

    /// The likeliest passages for a key point, each with its prior.
    fn candidates(&self, point: usize, found: &Inference, cosines: &[Vec<f32>]) -> Vec<Scored> {
        let length = self.input.answer.chars().count() as f32;
        let rate = |(span, cosines): (&Span, &Vec<f32>)| {
            let points = cosines.len() as f32;
            let contrast = cosines[point] - cosines.iter().sum::<f32>() / points;
            let place = (span.0 + span.1) as f32 / 2.0 / length;
            let distance = (place - (point as f32 + 0.5) / points).abs();
            let prior = QUOTE_CONTRAST * contrast
                + QUOTE_ATTENTION * f32::from(found.attended.first() == Some(span))
                - QUOTE_ORDER * distance * f32::from(self.is_whole && cosines.len() > 1);
            (prior + QUOTE_CONTRAST * cosines[point], (Milli((prior * 1e3) as i64), *span))
        };
        let fitting = self.fitting_passages(point);
        let fitting = fitting.as_deref();
        let passages = self.passages.iter().zip(cosines);
        let passages = passages.filter(|(span, _)| fitting.is_none_or(|all| all.contains(span)));
        let mut ranked: Vec<(f32, Scored)> =
            passages.filter(|(span, _)| !self.only_announces(**span)).map(rate).collect();
        ranked.sort_by(|a, b| b.0.total_cmp(&a.0));
        ranked.into_iter().take(CANDIDATES).map(|(_, candidate)| candidate).collect()
    }

    /// "Let me tell you about a time when I went beyond my job" repeats a point, and shows nothing.
    fn only_announces(&self, passage: Span) -> bool {
        let words = words::of(&wording::slice(&self.input.answer, passage));
        words.len() <= ANNOUNCEMENT_WORDS_MAX && ANNOUNCEMENTS.count(&words) > 0
    }

    fn is_short(&self, passage: Span) -> bool {
        words::of(&wording::slice(&self.input.answer, passage)).len() < SHORT_BELOW_WORDS
    }

    /// Whether one passage can confirm a point that the whole answer did not.
    pub(super) fn has_second_try(&self, point: usize) -> bool {
        self.wordings(point).len() > 1 && self.can_confirm() && !self.is_withheld(point)
    }

    /// A key point, with its other wordings if the model needs them.
    fn wordings(&self, point: usize) -> Vec<&str> {
        let notes = notes::of_point(self.task.without_model(), point);
        let notes = notes.filter(|_| self.models.thresholds.is_literal);
        let also = notes.into_iter().flat_map(|notes| &notes.also).map(String::as_str);
        [self.statement(point)].into_iter().chain(also).collect()
    }

    fn best_for_point(
        &self,
        point: usize,
        passages: &[Scored],
        enough: Milli,
    ) -> Result<Option<Scored>, ModelError> {
        let mut statements = self.wordings(point);
        statements.extend(self.second_statement(point));
        self.best_of(&*self.models.reader, passages, &statements, |found| found.entailed, enough)
    }

    /// The passage that scores highest for any of the statements, with its prior. The search ends
    /// once that one scores `enough` and is not short.
    pub(super) fn best_of(
        &self,
        model: &dyn Entailment,
        passages: &[Scored],
        statements: &[&str],
        score: fn(&EntailmentVerdict) -> Milli,
        enough: Milli,
    ) -> Result<Option<Scored>, ModelError> {
        let mut best: Option<Scored> = None;
        for (prior, span) in passages {
            let text = wording::slice(&self.input.answer, *span);
            for statement in statements {
                let found = model.infer_pairs(&[(text.as_str(), *statement)])?;
                best = best.max(found.first().map(|found| (score(found) + *prior, *span)));
                if best.is_some_and(|(odds, passage)| odds >= enough && !self.is_short(passage)) {
                    return Ok(best);
                }
            }
        }
        Ok(best)
    }

    /// Quotes a clause where one sentence is quoted for several points. A sentence that is still
    /// quoted for too many then stays only with the first of them.
    pub(super) fn narrow_shared_quotes(&self, content: &mut Content) -> Result<(), ModelError> {
        let quotes: Vec<Option<Span>> = content.points.iter().map(|p| p.from.zip(p.to)).collect();
        for (at, quote) in quotes.iter().enumerate() {
            let is_shared = quotes.iter().filter(|other| *other == quote).count() > 1;
            let Some(sentence) = quote.filter(|_| is_shared) else { continue };
            let clauses = clauses::ranked(&self.input.answer, sentence, &self.wordings(at));
            let best = self.best_for_point(at, &first_few(&clauses), SURE)?;
            let clause = best.filter(|(score, _)| *score >= self.models.thresholds.clause);
            let earlier = content.points[..at].iter().filter(|p| p.from.zip(p.to) == *quote);
            let whole = quote.filter(|_| earlier.count() < SHARED_MAX);
            let point = &mut content.points[at];
            (point.from, point.to) = clause.map(|(_, clause)| clause).or(whole).unzip();
        }
        Ok(())
    }
}

/// The first passages of a ranking, with no prior.
pub(super) fn first_few(ranked: &[Span]) -> Vec<Scored> {
    ranked.iter().take(FEW_CANDIDATES).map(|span| (Milli::ZERO, *span)).collect()
}
