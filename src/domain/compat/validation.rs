//! The released methods that return refusals or field errors.

use super::{FieldError, Freeze, Refusal};
use crate::command::ExternalSubject;
use crate::hiring::appointment::Appointment;
use crate::hiring::candidate_requests::Adjustments;
use crate::hiring::position::{Position, Round};
use crate::hiring::scorecard::{Card, CardPatch};
use crate::interviews::content_check::Rubric;
use crate::interviews::kit::{Competency, Kit};
use crate::practice::career::Career;
use crate::search::SearchQuery;
use crate::text_validation::Email;

#[doc(hidden)]
impl ExternalSubject {
    /// Now [`Self::stale_token`].
    pub fn outdated() -> Refusal {
        Self::stale_token().freeze()
    }
}

#[doc(hidden)]
impl Appointment {
    /// Now [`Self::errors`].
    pub fn check(&self) -> Vec<FieldError> {
        self.errors().freeze()
    }
}

#[doc(hidden)]
impl Adjustments {
    /// Now [`Self::validate`].
    pub fn check(&self) -> Result<(), Vec<FieldError>> {
        self.validate().freeze()
    }
}

#[doc(hidden)]
impl Career {
    /// Now [`Self::validated`].
    pub fn checked(self) -> Result<Career, Refusal> {
        self.validated().freeze()
    }
}

#[doc(hidden)]
impl Rubric {
    /// Now [`Self::validate`].
    pub fn check(&self) -> Result<(), FieldError> {
        self.validate().freeze()
    }
}

#[doc(hidden)]
impl Kit {
    /// Now [`Self::validate`].
    pub fn check(&self) -> Result<(), Vec<FieldError>> {
        self.validate().freeze()
    }

    /// Now [`Self::find_warnings`].
    pub fn warnings(&self) -> Vec<FieldError> {
        self.find_warnings().freeze()
    }

    /// Now [`Self::find_problems`].
    pub fn problems(&self) -> Vec<FieldError> {
        self.find_problems().freeze()
    }
}

#[doc(hidden)]
impl Position {
    /// Now [`Self::validate`].
    pub fn check(&self, competencies: &[Competency]) -> Result<(), Vec<FieldError>> {
        self.validate(competencies).freeze()
    }

    /// Now [`Self::validate_by_round`].
    pub fn check_by_round<'a>(
        &self,
        competencies: impl Fn(&Round) -> &'a [Competency],
    ) -> Result<(), Vec<FieldError>> {
        self.validate_by_round(competencies).freeze()
    }
}

#[doc(hidden)]
impl CardPatch {
    /// Now [`Self::validate`].
    pub fn check(&self, competencies: &[Competency]) -> Result<(), Vec<FieldError>> {
        self.validate(competencies).freeze()
    }
}

#[doc(hidden)]
impl Card {
    /// Now [`Self::missing_fields`].
    pub fn missing(&self, competencies: &[Competency]) -> Vec<FieldError> {
        self.missing_fields(competencies).freeze()
    }
}

#[doc(hidden)]
impl SearchQuery {
    /// Now [`Self::new`].
    pub fn parse(field: &str, text: &str) -> Result<SearchQuery, FieldError> {
        Self::new(field, text).freeze()
    }
}

#[doc(hidden)]
impl Email {
    /// Now [`Self::new`].
    pub fn parse(field: &str, text: &str) -> Result<Email, FieldError> {
        Self::new(field, text).freeze()
    }
}
