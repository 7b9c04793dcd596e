//! The import of a long list of candidates. One command accepts the whole list, and further ones
//! add it in parts, so that other writes get their turn.

use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::hiring::candidate_profile::ImportedProfile;
use crate::id::{ListImportId, PersonId, PositionId};
use crate::schema_version::LIST_IMPORTS;
use crate::text_validation::Email;

/// The longest list that one command adds.
pub const DIRECT_ROWS_MAX: usize = 100;

/// The rows of each part of a longer one. Parts are stored, so changing it needs a schema version.
pub const PART_ROWS: usize = 5;

/// A row of a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CandidateRow {
    /// The id of their record, if they turn out to have none.
    pub new_id: PersonId,
    /// Their name.
    pub name: String,
    /// Their email address.
    pub email: Email,
    /// The other columns, as those of `new_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub details: Option<ImportedProfile>,
}

/// Names a stored part of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartKey {
    /// The position.
    pub position: PositionId,
    /// The list.
    pub list: ListImportId,
    /// The part's place in it, from 0.
    pub number: u32,
}

/// A command on the lists that are being imported.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ListImportCommand {
    /// Stores a list in parts, unless it would exceed a quota.
    Queue {
        /// The position.
        position: PositionId,
        /// The list.
        list: ListImportId,
        /// Its rows.
        rows: Vec<CandidateRow>,
        /// How many are not yet candidates for the position.
        added: u32,
        /// How many have no record yet.
        created: u32,
    },
    /// Deletes a part, and is refused if it is gone. In a batch, that adds each part only once.
    Take {
        /// The part.
        part: PartKey,
    },
}

impl ListImportCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Queue { .. } | Self::Take { .. } => Policy::since(LIST_IMPORTS),
        }
    }
}
