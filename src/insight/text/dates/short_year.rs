//! Periods whose end year has two digits.

use super::{DatePeriod, PeriodEnd, YearMonth};
use crate::text::Document;

/// A period whose end is the last two digits of a year.
pub(super) fn two_digit_end(
    document: &Document,
    start: usize,
    from: YearMonth,
    last_to: u32,
    next: usize,
) -> Option<DatePeriod> {
    // "2017-19", "1988–95"
    let short = Some(document.fold_at(next)).filter(|short| short.len() == 2)?;
    let year = from.year / 100 * 100 + short.parse::<i64>().ok()?;
    let joined = document.tokens[next].from == last_to + 1;
    let fits = joined && from.month.is_none() && year >= from.year;
    fits.then(|| DatePeriod {
        tokens: start..next + 1,
        from,
        to: PeriodEnd::At(YearMonth { year, month: None }),
    })
}
