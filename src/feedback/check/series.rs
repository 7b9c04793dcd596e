//! Tests several statements against one text. The first gets a full pass of the model. The others
//! are estimated from it, and get a full pass only where the estimate is too close to call.

use std::cell::OnceCell;

use greenroom_domain::fixed_point::Milli;
use greenroom_inference::entailment::{Inference, ModelError};
use greenroom_insight::EntailmentVerdict;

use crate::clauses::Span;
use crate::models::{Entailment, Estimator};

/// A text and what one model has kept of it.
pub(super) struct Series<'a> {
    model: &'a dyn Entailment,
    text: String,
    sentences: Vec<Span>,
    /// Holds `None` if the model has no estimates for this text.
    first: OnceCell<Result<Option<FirstPass<'a>>, ModelError>>,
}

struct FirstPass<'a> {
    statement: String,
    found: Inference,
    estimate: Estimator<'a>,
}

impl<'a> Series<'a> {
    pub(super) fn new(model: &'a dyn Entailment, text: String, sentences: Vec<Span>) -> Self {
        Series { model, text, sentences, first: OnceCell::new() }
    }

    /// Makes this statement the first, unless there is one. Estimates depend on which it is.
    pub(super) fn start_with(&self, statement: &str) -> Result<(), ModelError> {
        self.first_pass(statement).map(drop)
    }

    /// The result for a statement, which is an estimate unless that needs a full pass.
    pub(super) fn test(
        &self,
        statement: &str,
        needs_full_pass: impl Fn(&EntailmentVerdict) -> bool,
    ) -> Result<Inference, ModelError> {
        if let Some(first) = self.first_pass(statement)? {
            if first.statement == statement {
                return Ok(first.found.clone());
            }
            let estimate = (first.estimate)(statement)?;
            if let Some(found) = estimate.filter(|found| !needs_full_pass(&found.verdict)) {
                return Ok(found);
            }
        }
        self.test_in_full(statement)
    }

    pub(super) fn test_in_full(&self, statement: &str) -> Result<Inference, ModelError> {
        Ok(self.model.infer(&self.text, &self.sentences, &[statement])?.pop().unwrap_or_default())
    }

    fn first_pass(&self, statement: &str) -> Result<Option<&FirstPass<'a>>, ModelError> {
        let model = self.model;
        let first = self.first.get_or_init(|| {
            let result = model.infer_with_estimator(&self.text, &self.sentences, statement)?;
            let statement = statement.to_owned();
            Ok(result.map(|(found, estimate)| FirstPass { statement, found, estimate }))
        });
        first.as_ref().map(Option::as_ref).map_err(ModelError::clone)
    }
}

/// Whether a full pass may be on the other side of a threshold, if estimates err by this margin.
pub(super) fn is_close(estimate: Milli, threshold: Milli, margin: Milli) -> bool {
    (estimate.0 - threshold.0).abs() < margin.0
}
