//! What the readers of fixed layouts look for and return.

use std::ops::Range;

use super::layout::{CvDate, CvLine, CvPage};

/// A job in a fixed layout, as units.
pub(super) struct LayoutJob {
    pub(super) period: usize,
    pub(super) title: Range<usize>,
    pub(super) employer: Range<usize>,
    /// Whether the layout allows no other reading of the names.
    pub(super) is_certain: bool,
}

/// A line's first date, if that is a period.
pub(super) fn period_of(page: &CvPage<'_>, line: &CvLine) -> Option<usize> {
    line.time.filter(|at| matches!(page.units[*at].time, Some(CvDate::Period(_))))
}
