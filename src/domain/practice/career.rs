//! Career history as its owner entered it, to correct or confirm what was parsed from their CV.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error_key::ErrorKey;
use crate::refusal::{FieldError, Refusal};
use crate::{limit, text_validation};

/// The kind of a career stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CareerStageKind {
    /// A job, paid or unpaid.
    #[default]
    Work,
    /// Education.
    Study,
}

/// One job or course of study.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct CareerStage {
    /// Work or study.
    pub kind: CareerStageKind,
    /// The title, or the degree.
    pub role: Option<String>,
    /// The employer, or the school.
    pub employer: Option<String>,
    /// The start, as `2019` or `2019-03`.
    pub begun: Option<String>,
    /// The end; `None` if ongoing.
    pub ended: Option<String>,
}

/// A career history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Career {
    /// Jobs and studies.
    pub stages: Vec<CareerStage>,
    /// Skills by name.
    pub skills: Vec<String>,
}

/// Parses `2019` or `2019-03` into a year and an optional month.
pub fn moment(written: &str) -> Option<(i64, Option<i64>)> {
    let digits = |part: &str, length: usize| {
        let whole = part.len() == length && part.bytes().all(|byte| byte.is_ascii_digit());
        part.parse::<i64>().ok().filter(|_| whole)
    };
    let (year, month) = match written.split_once('-') {
        Some((year, month)) => (year, Some(digits(month, 2)?)),
        None => (written, None),
    };
    let year = digits(year, 4).filter(|year| (1900..=2100).contains(year))?;
    month.is_none_or(|month| (1..=12).contains(&month)).then_some((year, month))
}

impl Career {
    /// Validates and normalises the career.
    ///
    /// # Errors
    ///
    /// A refusal that lists every invalid field.
    pub fn validated(self) -> Result<Career, Refusal> {
        let mut errors: Vec<FieldError> = Vec::new();
        let mut keep = |field: &str, checked: Result<Option<String>, FieldError>| match checked {
            Ok(text) => text,
            Err(error) => {
                errors.push(FieldError { field: field.to_owned(), ..error });
                None
            }
        };
        let (stages, skills) = (self.stages.len(), self.skills.len());
        let stage = |(n, stage): (usize, CareerStage)| {
            let mut name = |part: &str, value: Option<String>| {
                let field = format!("stages[{n}].{part}");
                keep(&field, text_validation::optional_name(&field, value.as_deref()))
            };
            let (role, employer) = (name("role", stage.role), name("employer", stage.employer));
            let (begun, ended) = (name("begun", stage.begun), name("ended", stage.ended));
            for (part, date) in [("begun", &begun), ("ended", &ended)] {
                if date.as_deref().is_some_and(|date| moment(date).is_none()) {
                    let field = format!("stages[{n}].{part}");
                    let detail = "must be a year or a month, such as 2019 or 2019-03";
                    keep(
                        &field,
                        Err(text_validation::wrong(&field, detail).with_key(ErrorKey::NotAMonth)),
                    );
                }
            }
            if role.is_none() && employer.is_none() {
                let field = format!("stages[{n}].role");
                keep(
                    &field,
                    Err(text_validation::wrong(&field, "enter the title or the employer")
                        .with_key(ErrorKey::TitleOrEmployerRequired)),
                );
            }
            CareerStage { kind: stage.kind, role, employer, begun, ended }
        };
        let career = Career {
            stages: self
                .stages
                .into_iter()
                .take(limit::OWN_STAGES_MAX)
                .enumerate()
                .map(stage)
                .collect(),
            skills: Vec::new(),
        };
        let skill = |(n, skill): (usize, String)| {
            let field = format!("skills[{n}]");
            keep(&field, text_validation::optional_name(&field, Some(&skill)))
        };
        let all = self.skills.into_iter().take(limit::OWN_SKILLS_MAX).enumerate();
        let career = Career { skills: all.filter_map(skill).collect(), ..career };
        for (field, found, max) in
            [("stages", stages, limit::OWN_STAGES_MAX), ("skills", skills, limit::OWN_SKILLS_MAX)]
        {
            if found > max {
                let detail = format!("has {found} entries, but at most {max} are allowed");
                let key = ErrorKey::TooMany { max };
                errors.push(text_validation::wrong(field, detail).with_key(key));
            }
        }
        if errors.is_empty() { Ok(career) } else { Err(Refusal::fields(errors)) }
    }
}
