//! The sources and reasons that Greenroom stores by itself, in fields that staff can also fill in.

use serde::Serialize;
use utoipa::ToSchema;

/// A source or reason that Greenroom wrote. Clients translate it by this key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum StandardText {
    /// The source of a candidate who applied.
    ApplicationPage,
    /// The source of a candidate whose CV staff uploaded.
    CvUpload,
    /// The source of a candidate who was copied from another position.
    EarlierApplication,
    /// The reason for a rejection when the position closed.
    PositionClosed,
    /// The reason for a copy to which the candidate agreed when they applied.
    AgreedOnForm,
    /// The reason for a copy to which the candidate agreed later.
    AgreedWhenAsked,
}

impl StandardText {
    const ALL: [Self; 6] = [
        Self::ApplicationPage,
        Self::CvUpload,
        Self::EarlierApplication,
        Self::PositionClosed,
        Self::AgreedOnForm,
        Self::AgreedWhenAsked,
    ];

    /// Its form in the state, the journal and the API. These are released, and never change.
    pub const fn stored(self) -> &'static str {
        match self {
            Self::ApplicationPage => "Application page",
            Self::CvUpload => "CV upload",
            Self::EarlierApplication => "Earlier application",
            Self::PositionClosed => "Position closed",
            Self::AgreedOnForm => "From an earlier application. The candidate agreed on its form.",
            Self::AgreedWhenAsked => {
                "From an earlier application. The candidate was asked, and agreed."
            }
        }
    }

    /// `None` for any other text.
    pub fn from_stored(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|one| one.stored() == text)
    }
}
