//! Commands on the CV and career that a person practises with.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::accounts::person::CandidateContext;
use crate::file::NewFile;
use crate::id::{FileId, PersonId};
use crate::practice::career::Career;
use crate::schema_version::CAREERS;

/// A command on the CV and career that a person practises with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum CvCommand {
    /// Stores a candidate's CV, job description and preferences.
    SetContext {
        /// The candidate.
        person: PersonId,
        /// The new context.
        context: Box<CandidateContext>,
    },
    /// Stores the career history that a person entered.
    SetCareer(Box<CareerUpdate>),
    /// Stores one chunk of a file; the first chunk begins an upload.
    StoreChunk {
        /// The owner.
        person: PersonId,
        /// The file.
        file: FileId,
        /// The chunk's index, from 0.
        number: u32,
        /// The bytes (base64).
        content: String,
    },
    /// Completes an upload and makes the file the person's CV.
    FinishUpload {
        /// The owner.
        person: PersonId,
        /// The file.
        file: Box<NewFile>,
        /// The extracted text.
        text: String,
    },
}

impl CvCommand {
    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::SetContext { .. } => Policy::since(1),
            Self::SetCareer(_) => Policy::since(CAREERS),
            Self::StoreChunk { .. } | Self::FinishUpload { .. } => Policy::since(3),
        }
    }
}

/// A career history entered by its owner. It is kept as long as the CV that it describes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CareerUpdate {
    /// The owner.
    pub person: PersonId,
    /// The history.
    pub career: Career,
}
