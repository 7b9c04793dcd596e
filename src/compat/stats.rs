//! The released paths of `greenroom::stats`.

pub use greenroom_insight::stats::{
    Agreement, Estimate, Intraclass, RaterSeverity, RaterSeverity as Severity, RatingRow as Rated,
    RatingRow, RatingTable, RatingTable as Table, SelectionCount as Selected, SelectionCount,
    UndefinedAlpha as Undefined, UndefinedAlpha,
};
