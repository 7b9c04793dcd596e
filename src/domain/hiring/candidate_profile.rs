//! What the organisation stores about a candidate besides interviews: details and their history.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error_key::ErrorKey;
use crate::id::PersonId;
use crate::refusal::{FieldError, Refusal};
use crate::text_validation::{in_one_line, optional_prose, wrong};

/// A phone number, location, source or field name.
pub const LINE_BYTES_MAX: usize = 200;

/// Links of one candidate: a few profiles and a portfolio.
pub const LINKS_MAX: usize = 10;

/// One link. Longer URLs do not work in every browser.
pub const LINK_BYTES_MAX: usize = 2_000;

/// Imported fields of one candidate: more than the widest export of an applicant tracking system.
pub const FIELDS_MAX: usize = 300;

/// The value of an imported field, which may be a cover letter.
pub const FIELD_BYTES_MAX: usize = 20_000;

/// Comments on one candidate. The page shows all of them.
pub const COMMENTS_MAX: usize = 200;

/// One comment: about 650 words.
pub const COMMENT_BYTES_MAX: usize = 4_000;

/// Changes that the timeline keeps for one application. The oldest are deleted first.
pub const CHANGES_MAX: usize = 200;

/// Interviews on a candidate's page: several applications with every round.
pub const INTERVIEWS_SHOWN_MAX: usize = 100;

/// How long after its last change a profile is kept when the person is no longer a candidate. A
/// candidate who was just added and then removed by mistake can be added again.
pub const UNUSED_PROFILE_DAYS: i64 = 30;

/// The column headings that fill in the location.
const LOCATION_LABELS: [&str; 3] = ["location", "city", "current location"];

/// A candidate's contact details and source.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CandidateDetails {
    /// The phone number, as it was entered.
    #[schema(required)]
    pub phone: Option<String>,
    /// Where they live.
    #[schema(required)]
    pub location: Option<String>,
    /// How they came to apply, such as a referral or a job board.
    #[schema(required)]
    pub source: Option<String>,
    /// Web addresses.
    pub links: Vec<String>,
    /// Other imported columns.
    pub other: Vec<CandidateField>,
}

/// An imported column that has no field of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CandidateField {
    /// The column's heading.
    pub label: String,
    /// The candidate's cell.
    pub value: String,
}

/// Changes to a candidate's details. Omitted fields are unchanged, and empty ones are cleared.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CandidateDetailsPatch {
    /// The phone number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The location.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    /// The source.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// All links. One without a scheme gets `https://`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub links: Option<Vec<String>>,
    /// All other fields.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other: Option<Vec<CandidateField>>,
}

/// What an imported row says about a candidate, besides their name and email address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedProfile {
    /// The candidate.
    pub person: PersonId,
    /// The phone number.
    pub phone: Option<String>,
    /// The source.
    pub source: Option<String>,
    /// The remaining columns, as heading and value.
    pub other: Vec<(String, String)>,
}

/// A change that the timeline records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProfileChange {
    /// The name was corrected.
    Name,
    /// The email address was corrected.
    Email,
    /// Other details were edited.
    Details,
    /// A CV was uploaded.
    CvUploaded,
    /// The CV was deleted.
    CvDeleted,
}

impl ProfileChange {
    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            ProfileChange::Name => "name",
            ProfileChange::Email => "email",
            ProfileChange::Details => "details",
            ProfileChange::CvUploaded => "cv_uploaded",
            ProfileChange::CvDeleted => "cv_deleted",
        }
    }
}

impl CandidateDetails {
    /// Applies a validated patch.
    pub fn update(&mut self, patch: &CandidateDetailsPatch) {
        let lines = [
            (&mut self.phone, &patch.phone),
            (&mut self.location, &patch.location),
            (&mut self.source, &patch.source),
        ];
        for (stored, new) in lines {
            if let Some(new) = new {
                *stored = Some(new.clone()).filter(|new| !new.is_empty());
            }
        }
        if let Some(links) = &patch.links {
            self.links.clone_from(links);
        }
        if let Some(other) = &patch.other {
            self.other.clone_from(other);
        }
    }

    /// Whether these details still have every value of the earlier ones.
    pub fn keeps(&self, earlier: &CandidateDetails) -> bool {
        let kept =
            |now: &Option<String>, before: &Option<String>| before.is_none() || now == before;
        kept(&self.phone, &earlier.phone)
            && kept(&self.location, &earlier.location)
            && kept(&self.source, &earlier.source)
            && earlier.links.iter().all(|link| self.links.contains(link))
            && earlier.other.iter().all(|field| self.other.contains(field))
    }

    /// Fills in what is missing, so that importing a file again undoes no correction. A value over
    /// its limit is shortened and ends in an ellipsis.
    pub fn fill_in(&mut self, row: &ImportedProfile) -> Result<(), Refusal> {
        let line = |text: &str| {
            Some(shortened(&in_one_line(text), LINE_BYTES_MAX)).filter(|line| !line.is_empty())
        };
        self.phone = self.phone.take().or_else(|| line(row.phone.as_deref()?));
        self.source = self.source.take().or_else(|| line(row.source.as_deref()?));
        let known = self.other.len();
        let mut has_location = false;
        for (label, value) in row.other.iter().filter(|(_, value)| !value.trim().is_empty()) {
            let label = line(label).unwrap_or_else(|| "Other".to_owned());
            if !has_location && is_location(&label) {
                has_location = true;
                self.location = self.location.take().or_else(|| line(value));
            } else if !self.other[..known].iter().any(|field| field.label == label) {
                let value = shortened(value.replace('\0', "").trim(), FIELD_BYTES_MAX);
                self.other.push(CandidateField { label, value });
            }
        }
        check_field_count(self.other.len())
    }
}

/// Whether an imported column with this heading fills in the location.
pub fn is_location(label: &str) -> bool {
    LOCATION_LABELS.iter().any(|known| known.eq_ignore_ascii_case(label))
}

/// Refuses an import that gives a candidate too many fields.
pub fn check_field_count(fields: usize) -> Result<(), Refusal> {
    if fields > FIELDS_MAX {
        let detail = format!("a candidate has at most {FIELDS_MAX} fields; remove some columns");
        let key = ErrorKey::TooManyFields { max: FIELDS_MAX };
        return Err(Refusal::field("file", detail).with_key(key));
    }
    Ok(())
}

impl CandidateDetailsPatch {
    /// The schema version that stores every field which this patch sets.
    pub(crate) fn schema_version(&self) -> u32 {
        // No `..`, so that a new field has to name its version.
        let Self { phone: _, location: _, source: _, links: _, other: _ } = self;
        crate::schema_version::RECRUITING
    }

    /// The patch in the form in which it is stored, or every error in it.
    pub fn validated(&self) -> Result<CandidateDetailsPatch, Refusal> {
        let mut errors = Vec::new();
        let mut valid = |checked: Result<String, FieldError>| {
            checked.map_err(|error| errors.push(error)).unwrap_or_default()
        };
        let line = |field, text: &str| optional_prose(field, &in_one_line(text), LINE_BYTES_MAX);
        let phone = self.phone.as_deref().map(|text| valid(line("phone", text)));
        let location = self.location.as_deref().map(|text| valid(line("location", text)));
        let source = self.source.as_deref().map(|text| valid(line("source", text)));
        let links: Option<Vec<String>> = self.links.as_ref().map(|links| {
            let given = links.iter().filter(|text| !text.trim().is_empty());
            given.take(LINKS_MAX + 1).map(|text| valid(link(text))).collect()
        });
        let other: Option<Vec<CandidateField>> = self.other.as_ref().map(|fields| {
            let given = fields.iter().filter(|field| !field.value.trim().is_empty());
            let checked = given.take(FIELDS_MAX + 1).map(|field| CandidateField {
                label: valid(line("other", &field.label)),
                value: valid(optional_prose("other", field.value.trim(), FIELD_BYTES_MAX)),
            });
            checked.collect()
        });
        if links.as_ref().is_some_and(|links| links.len() > LINKS_MAX) {
            let detail = format!("must have at most {LINKS_MAX} links");
            errors.push(wrong("links", detail).with_key(ErrorKey::TooMany { max: LINKS_MAX }));
        }
        if other.as_ref().is_some_and(|fields| fields.len() > FIELDS_MAX) {
            let detail = format!("must have at most {FIELDS_MAX} fields");
            errors.push(wrong("other", detail).with_key(ErrorKey::TooMany { max: FIELDS_MAX }));
        }
        if errors.is_empty() {
            Ok(CandidateDetailsPatch { phone, location, source, links, other })
        } else {
            Err(Refusal::fields(errors))
        }
    }
}

/// The refusal for a manager's change to an account that only an admin may make.
pub fn not_correctable() -> Refusal {
    Refusal::denied(
        "a manager can change only the name and email address of a candidate who has no account \
         of their own; ask an admin",
    )
}

fn link(text: &str) -> Result<String, FieldError> {
    crate::text_validation::web_address("links", text, LINK_BYTES_MAX)
}

fn shortened(text: &str, bytes_max: usize) -> String {
    if text.len() <= bytes_max {
        text.to_owned()
    } else {
        format!("{}…", &text[..text.floor_char_boundary(bytes_max - '…'.len_utf8())])
    }
}
