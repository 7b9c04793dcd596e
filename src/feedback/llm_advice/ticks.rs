//! Joins an LLM's verdicts on the key points with the local model's.
//!
//! | The local model | The LLM quotes words that make it | The LLM says that it is not made |
//! |---|---|---|
//! | is sure of it | confirmed | confirmed |
//! | confirms it narrowly | confirmed | withheld |
//! | is unsure | confirmed | unsure |
//! | did not hear it | open | open |
//! | is not installed | confirmed | open |

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::content_check::{CheckMethod, Content, PointStatus, RubricPoint};
use greenroom_domain::interviews::content_detail::{AnswerSpan, ContentDetail};
use greenroom_domain::interviews::llm_coaching::LlmCoaching;

use super::material::CoachMaterial;
use super::overlap;
use super::reply::{CoachReply, ReplyTick};
use crate::check::Checked;
use crate::steps::has_warning;
use crate::{notes, particular};

/// The local model's log-odds from which an LLM cannot withhold its tick: a probability of 0.88.
const SURE: Milli = Milli::whole(2);

/// One sentence can make two points. A model that quotes it for more has not read them.
const POINTS_PER_QUOTE_MAX: usize = 2;

/// Whether an LLM could add anything to a result. It never lifts a warning.
pub fn can_coach(local: &Checked) -> bool {
    local.detail.coaching.is_none()
        && !local.content.points.is_empty()
        && !has_warning(&local.content)
}

impl CoachReply {
    /// Whether it has one tick for each key point.
    pub fn fits(&self, material: &CoachMaterial) -> bool {
        (material.point_count()..=material.item_count()).contains(&self.points.len())
    }

    /// Whether its ticks are not about the answer, so that the whole reply is of no use.
    pub fn is_misquoted(&self, material: &CoachMaterial) -> bool {
        let control = self.points.get(material.point_count());
        if control.is_some_and(|control| control.made == Some(true)) {
            return true;
        }

        // Scoring this would give a right answer nothing.
        let mut claims = self.points.iter().filter(|tick| tick.made == Some(true)).peekable();
        let has_claims = claims.peek().is_some();
        let never_quotes = claims.all(|tick| material.in_answer(&tick.quote).is_none());
        has_claims && never_quotes && !material.answer().is_empty()
    }

    /// The local model's result with this reply. Its score, warnings and blame stay as they are.
    pub fn join(&self, material: &CoachMaterial, model: &str, mut local: Checked) -> Checked {
        let (mut confirmed, mut has_withheld) = (Vec::new(), false);
        let points = local.content.points.iter_mut().zip(&mut local.detail.points);
        for (at, ((point, detail), tick)) in points.zip(&self.points).enumerate() {
            let is_unsure = point.status == PointStatus::Unknown && detail.maybe.is_some();
            let is_narrow = point.status == PointStatus::Covered && detail.log_odds < SURE;

            if is_unsure && let Some(span) = self.evidence(tick, material) {
                *point = covered(point, span);
                detail.maybe = None;
                confirmed.push(at);
            } else if is_narrow && tick.made == Some(false) && !material.is_cut() {
                detail.maybe = point.from.zip(point.to).map(|(from, to)| AnswerSpan { from, to });
                *point = RubricPoint::new(&point.text, PointStatus::Unknown, None);
                has_withheld = true;
            }
        }

        if has_withheld || !confirmed.is_empty() {
            local.content.method = CheckMethod::Llm;
        }
        local.detail.coaching = Some(self.coaching(material, model, &local.content, confirmed));
        local
    }

    /// The result where no local model runs. The warnings of `unchecked` stay.
    pub fn alone(&self, material: &CoachMaterial, model: &str, unchecked: &Content) -> Checked {
        let mut content = Content { method: CheckMethod::Llm, ..unchecked.clone() };
        let mut confirmed = Vec::new();
        for (at, (point, tick)) in content.points.iter_mut().zip(&self.points).enumerate() {
            if point.status == PointStatus::Contradicted {
                continue;
            }

            *point = RubricPoint::new(&point.text, PointStatus::Unknown, None);
            // The local model's rule for the job needs the encoder. This part of it does not.
            let fits_any_job = notes::job_link(unchecked, at).is_some()
                && particular::stems(&tick.quote).is_empty();
            if let Some(span) = self.evidence(tick, material).filter(|_| !fits_any_job) {
                *point = covered(point, span);
                confirmed.push(at);
            }
        }

        let share = confirmed.len() as i64 * Milli::whole(100).0;
        content.score = Some(Milli(share / content.points.len().max(1) as i64));

        let coaching = Some(self.coaching(material, model, &content, confirmed));
        Checked { content, detail: ContentDetail { coaching, ..ContentDetail::default() } }
    }

    /// The words of the answer for which a tick counts.
    fn evidence(&self, tick: &ReplyTick, material: &CoachMaterial) -> Option<AnswerSpan> {
        let place =
            |tick: &ReplyTick| material.in_answer(&tick.quote).filter(|_| tick.made == Some(true));
        let span = place(tick)?;
        let uses = self.points.iter().filter_map(place).filter(|other| overlap(*other, span));
        (uses.count() <= POINTS_PER_QUOTE_MAX).then_some(span)
    }

    fn coaching(
        &self,
        material: &CoachMaterial,
        model: &str,
        content: &Content,
        confirmed: Vec<usize>,
    ) -> Box<LlmCoaching> {
        let (praise, step) = (self.praise(material), self.step(material, content));
        Box::new(LlmCoaching { model: model.to_owned(), confirmed, praise, step })
    }
}

fn covered(point: &RubricPoint, span: AnswerSpan) -> RubricPoint {
    RubricPoint::new(&point.text, PointStatus::Covered, Some((span.from, span.to)))
}
