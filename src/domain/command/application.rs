//! The commands of schema version 17, which ties a candidate's data to their application.

use serde::{Deserialize, Serialize};

use super::ProfileCommand;
use crate::application::{PositionAccess, ProfileScope};
use crate::id::{FileId, InterviewId, PersonId, PositionId, SessionId};
use crate::time::Time;

/// A command on applications and on who has access to them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ApplicationCommand {
    /// Applies a change to a candidate's profile within these scopes only.
    Scoped {
        /// The scopes. For a comment, the other positions that it may be about.
        scopes: Vec<ProfileScope>,
        /// The change.
        change: ProfileCommand,
    },
    /// Replaces a position's access settings.
    SetAccess {
        /// The position.
        position: PositionId,
        /// The settings.
        access: PositionAccess,
    },
    /// Records whose CV an unfinished upload is, so that their erasure deletes it.
    LabelUpload {
        /// The upload.
        file: FileId,
        /// The candidate.
        person: PersonId,
    },
    /// Records the interview of a guest session, so that only that interview's link can end it.
    LabelSession {
        /// The session.
        session: SessionId,
        /// The interview.
        interview: InterviewId,
    },
    /// Records up to when the author's adverse impact report counts these positions' decisions.
    AdvanceFairnessCutoff {
        /// The positions.
        positions: Vec<PositionId>,
        /// The time.
        to: Time,
    },
}

impl ApplicationCommand {
    /// See [`super::Command::is_personal`].
    pub(super) fn is_personal(&self) -> bool {
        matches!(self, Self::Scoped { change, .. } if change.is_personal())
    }

    /// See [`super::Command::is_vital`].
    pub(super) fn is_vital(&self) -> bool {
        match self {
            Self::Scoped { change, .. } => change.is_vital(),
            // It is part of signing in.
            Self::LabelSession { .. } => true,
            Self::SetAccess { .. }
            | Self::LabelUpload { .. }
            | Self::AdvanceFairnessCutoff { .. } => false,
        }
    }
}
