//! Refusals, people and candidates' details as released.
//!
//! They convert through JSON. A new field of a product type needs no change here, provided that it
//! is optional or has a serde default, as stored values require anyway.

use std::fmt;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::frozen::{Freeze, through_json};
use crate::accounts::person::{self, Role};
use crate::hiring::candidate_profile::{self, CandidateField, ImportedProfile};
use crate::refusal::{self, RefusalCode};
use crate::{id::PersonId, permission::Actor, text_validation::Email, time::Time};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FieldError {
    pub field: String,
    pub detail: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    pub code: RefusalCode,
    pub detail: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub fields: Vec<FieldError>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Person {
    pub id: PersonId,
    pub email: Email,
    pub display_name: String,
    pub role: Role,
    pub disabled: bool,
    pub joined: bool,
    pub created_at: Time,
    pub invite_expires_at: Option<Time>,
    pub invite_generation: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CandidateDetails {
    #[schema(required)]
    pub phone: Option<String>,
    #[schema(required)]
    pub location: Option<String>,
    #[schema(required)]
    pub source: Option<String>,
    pub links: Vec<String>,
    pub other: Vec<CandidateField>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CandidateDetailsPatch {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub links: Option<Vec<String>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other: Option<Vec<CandidateField>>,
}

macro_rules! same_json {
    ($($module:ident::$name:ident),*) => {$(
        impl From<$name> for $module::$name {
            fn from(released: $name) -> Self {
                through_json(&released).expect("invariant: a new field has a default")
            }
        }

        impl From<$module::$name> for $name {
            fn from(current: $module::$name) -> Self {
                through_json(&current).expect("invariant: released fields keep their JSON")
            }
        }

        impl Freeze for $module::$name {
            type Released = $name;

            fn freeze(self) -> $name {
                self.into()
            }
        }
    )*};
}

same_json!(refusal::FieldError, refusal::Refusal, person::Person);
same_json!(candidate_profile::CandidateDetails, candidate_profile::CandidateDetailsPatch);

impl Refusal {
    pub fn new(code: RefusalCode, detail: impl Into<String>) -> Self {
        refusal::Refusal::new(code, detail).into()
    }

    pub fn field(field: &str, detail: impl Into<String>) -> Self {
        refusal::Refusal::field(field, detail).into()
    }

    pub fn fields(fields: Vec<FieldError>) -> Self {
        refusal::Refusal::fields(fields.into_iter().map(Into::into).collect()).into()
    }

    pub fn not_found(noun: &str) -> Self {
        refusal::Refusal::not_found(noun).into()
    }

    pub fn conflict(detail: impl Into<String>) -> Self {
        refusal::Refusal::conflict(detail).into()
    }

    pub fn denied(detail: impl Into<String>) -> Self {
        refusal::Refusal::denied(detail).into()
    }

    #[must_use]
    pub fn about(self, field: &str) -> Self {
        refusal::Refusal::from(self).about(field).into()
    }
}

impl From<FieldError> for Refusal {
    fn from(error: FieldError) -> Self {
        Self::fields(vec![error])
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        refusal::Refusal::from(self.clone()).fmt(f)
    }
}

impl std::error::Error for Refusal {}

impl Person {
    pub fn can_interview(&self) -> bool {
        person::Person::from(self.clone()).can_interview()
    }

    pub fn is_invited(&self, now: Time) -> bool {
        person::Person::from(self.clone()).is_invited(now)
    }

    pub fn may_visit(&self) -> bool {
        person::Person::from(self.clone()).may_visit()
    }
}

impl From<&Person> for Actor {
    fn from(released: &Person) -> Self {
        Self::from(&person::Person::from(released.clone()))
    }
}

impl CandidateDetails {
    pub fn update(&mut self, patch: &CandidateDetailsPatch) {
        self.change(|details| details.update(&patch.clone().into()));
    }

    pub fn fill_in(&mut self, row: &ImportedProfile) -> Result<(), Refusal> {
        self.change(|details| details.fill_in(row)).freeze()
    }

    pub fn keeps(&self, earlier: &Self) -> bool {
        candidate_profile::CandidateDetails::from(self.clone()).keeps(&earlier.clone().into())
    }

    fn change<T>(&mut self, edit: impl FnOnce(&mut candidate_profile::CandidateDetails) -> T) -> T {
        let mut current = self.clone().into();
        let result = edit(&mut current);
        *self = current.into();
        result
    }
}

impl CandidateDetailsPatch {
    pub fn validated(&self) -> Result<Self, Refusal> {
        Ok(candidate_profile::CandidateDetailsPatch::from(self.clone()).validated()?.into())
    }
}
