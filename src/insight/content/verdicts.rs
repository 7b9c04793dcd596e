//! The statements that an entailment model checks against an answer, and what its verdicts mean.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::content_check::{
    CheckMethod, Content, PointStatus, RedFlag, RubricPoint,
};
use greenroom_domain::limit;

use super::{ContentSubject, quote};

/// The work for an entailment model on one answer. The answer is the premise.
#[derive(Clone, Debug)]
pub struct ContentTask {
    /// The result without a model.
    lexical: Content,
    red_flags: Vec<String>,
    sentences: Vec<(u32, u32)>,
    can_be_contradicted: bool,
    is_hollow: bool,
}

/// What a model found for one statement. Both numbers are log-odds, which unlike
/// probabilities still differ when the model is nearly sure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EntailmentVerdict {
    /// Log-odds that the answer entails the statement.
    pub entailed: Milli,
    /// Log-odds that the answer contradicts it.
    pub contradicted: Milli,
    /// The sentence of the answer that the verdict rests on; `None` if nothing was checked.
    pub quote: Option<(u32, u32)>,
}

/// The threshold for a covered point: a probability of 88%.
const COVERED_MIN: Milli = Milli::whole(2);

/// A red flag needs 98 %. Objecting to a sound answer costs more than missing a mistake.
const RED_FLAG_MIN: Milli = Milli::whole(4);

/// A contradiction needs 99.3%, because models also mistake different wording for one.
const CONTRADICTED_MIN: Milli = Milli::whole(5);

/// Credit rises linearly from none at minus these log-odds to full at plus them.
const SURE: i64 = 5_000;

/// A form score below this is nearer to grade 2 than to grade 3. Answers that only recite the
/// rubric's words score there, and a model finds every point in them.
const HOLLOW_BELOW: Milli = Milli(37_500);

impl ContentTask {
    /// `None` if the rubric has nothing to check.
    pub(crate) fn new(subject: &ContentSubject<'_>, form: Milli) -> Option<ContentTask> {
        let (lexical, answer) = (subject.check(), subject.answer);
        let red_flags = subject.rubric.red_flags.iter().take(limit::RED_FLAGS_MAX);
        let task = ContentTask {
            lexical,
            red_flags: red_flags.cloned().collect(),
            sentences: answer.sentences.iter().map(|range| quote(answer, range.clone())).collect(),
            can_be_contradicted: subject.can_be_contradicted(),
            is_hollow: form < HOLLOW_BELOW && !subject.is_factual(),
        };
        let has_work = task.statements().any(|statement| !statement.trim().is_empty());
        (has_work && !task.sentences.is_empty()).then_some(task)
    }

    /// The hypotheses: the points, then the red flags.
    pub fn statements(&self) -> impl Iterator<Item = &str> {
        let points = self.lexical.points.iter().map(|point| &point.text);
        points.chain(&self.red_flags).map(String::as_str)
    }

    /// The result without a model, which lists the points.
    pub fn without_model(&self) -> &Content {
        &self.lexical
    }

    /// Whether the points state facts that an answer can get wrong.
    pub fn can_be_contradicted(&self) -> bool {
        self.can_be_contradicted
    }

    /// The spans of the answer that can be quoted, in order.
    pub fn sentences(&self) -> &[(u32, u32)] {
        &self.sentences
    }

    /// Whether a point can count as made. It cannot in an answer that only recites the rubric.
    pub fn can_confirm(&self) -> bool {
        !self.is_hollow
    }

    /// The result, from one verdict per statement.
    pub fn conclude(&self, verdicts: &[EntailmentVerdict]) -> Content {
        let (of_points, of_flags) =
            verdicts.split_at(self.lexical.points.len().min(verdicts.len()));
        let point =
            |(point, verdict): (&RubricPoint, &EntailmentVerdict)| match self.status(verdict) {
                // Keep the word overlap result, unless the model leans towards a contradiction.
                PointStatus::Unknown if verdict.contradicted <= Milli::ZERO => point.clone(),
                status => RubricPoint::new(&point.text, status, verdict.quote),
            };
        let points: Vec<RubricPoint> =
            self.lexical.points.iter().zip(of_points).map(point).collect();
        let raised = self.red_flags.iter().zip(of_flags).filter_map(|(text, verdict)| {
            let (from, to) = verdict.quote.filter(|_| verdict.entailed >= RED_FLAG_MIN)?;
            Some(RedFlag { text: text.clone(), from, to })
        });
        let red_flags: Vec<RedFlag> = raised.collect();
        let score = self.score(of_points, !red_flags.is_empty());
        Content { method: CheckMethod::Model, score, points, red_flags, ..self.lexical }
    }

    fn status(&self, verdict: &EntailmentVerdict) -> PointStatus {
        match verdict.quote {
            None => PointStatus::Unknown,
            _ if verdict.entailed >= COVERED_MIN && !self.is_hollow => PointStatus::Covered,
            _ if verdict.contradicted >= CONTRADICTED_MIN && self.can_be_contradicted => {
                PointStatus::Contradicted
            }
            _ => PointStatus::Unknown,
        }
    }

    /// What one point earns, in thousandths of a point out of 100. A wrong fact earns less than
    /// one that was left out.
    fn credit(&self, verdict: &EntailmentVerdict) -> i64 {
        let scaled = |log_odds: Milli| (log_odds.0.clamp(-SURE, SURE) + SURE) * 50_000 / SURE;
        if self.can_be_contradicted {
            (scaled(verdict.entailed) + scaled(-verdict.contradicted)) / 2
        } else {
            scaled(verdict.entailed)
        }
    }

    fn score(&self, points: &[EntailmentVerdict], has_red_flag: bool) -> Option<Milli> {
        let checked = points.iter().filter(|verdict| verdict.quote.is_some());
        let entailed: i64 = checked.clone().map(|verdict| self.credit(verdict)).sum();
        let entailed = entailed.checked_div(checked.count() as i64)?;
        let score = match self.lexical.score {
            // On factual answers word overlap agrees better with people's grades than the model.
            Some(lexical) => (2 * lexical.0 + entailed) / 3,
            None if self.is_hollow => entailed.min(HOLLOW_BELOW.0),
            None => entailed,
        };
        Some(Milli(if has_red_flag { score / 4 } else { score }))
    }
}
