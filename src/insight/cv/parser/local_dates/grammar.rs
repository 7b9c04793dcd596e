//! Parses the dates and periods of one line. Each rule also returns the index after its words.

use super::words::{self, Meaning, Word};
use crate::text::dates::{PeriodEnd, YearMonth};

/// The words of the longest phrase: "en la actualidad".
const PHRASE_WORDS_MAX: usize = 3;

const DASHES: &str = "-‐‑‒–—―−－~～〜→";

/// The words of a line.
pub(super) struct DateLine(pub(super) Vec<Word>);

impl DateLine {
    pub(super) fn period(&self, start: usize) -> Option<(YearMonth, PeriodEnd, usize)> {
        // Later in a line, the German "ab" may be the end of "Volvo AB".
        let is_from = start == 0 && self.word(0) == "ab";
        let since = self.after(start, Meaning::Since).or(is_from.then_some(1));
        let first = since.unwrap_or(start);
        let Some((from, next)) = self.date(first) else {
            return self.within_year(first).or_else(|| self.with_unknown_months(first));
        };
        let last = self.after_link(next);
        if let Some((to, end)) = last.and_then(|at| self.date(at)) {
            // In "LIST 2016 - 2019", a name only looks like an abbreviated month.
            let is_even = to.month.is_some() || self.named_month(first).is_none();
            let fits = is_even && to.months() + 6 >= from.months();
            return fits.then_some((from, PeriodEnd::At(to), end));
        }
        let now = last.and_then(|at| self.after(at, Meaning::Now));
        Some((from, PeriodEnd::Now, now.or(since.and(Some(next)))?))
    }

    /// "janv. – févr. 2021"
    fn within_year(&self, start: usize) -> Option<(YearMonth, PeriodEnd, usize)> {
        let (month, next) = self.named_month(start)?;
        let last = self.after_link(next).filter(|at| self.named_month(*at).is_some())?;
        let (to, end) = self.date(last).filter(|(to, _)| to.month >= Some(month))?;
        Some((YearMonth { month: Some(month), ..to }, PeriodEnd::At(to), end))
    }

    /// "rujan 2016 – veljača 2021" gives the years.
    fn with_unknown_months(&self, start: usize) -> Option<(YearMonth, PeriodEnd, usize)> {
        let date = |at: usize| {
            let is_word = self.word(at).starts_with(char::is_alphabetic);
            let (year, end) = self.year(at + 1).filter(|_| is_word && self.is_close(at + 1))?;
            Some((YearMonth { year, month: None }, end))
        };
        let (from, next) = date(start).filter(|_| start == 0 || !self.is_close(start))?;
        let (to, end) = date(next).filter(|_| self.has_dash(next) && self.date(next).is_none())?;
        let is_english = matches!(self.word(next), "expected" | "anticipated");
        (from <= to && !is_english).then_some((from, PeriodEnd::At(to), end))
    }

    pub(super) fn date(&self, start: usize) -> Option<(YearMonth, usize)> {
        let after_day = || {
            self.number(start, 31)?;
            let next = start + 1 + usize::from(matches!(self.word(start + 1), "er" | "de"));
            self.month_first(next).filter(|_| self.is_close(next))
        };
        self.year_first(start).or_else(|| self.month_first(start)).or_else(after_day)
    }

    /// "févr. 2021", "marzo de 2021", "03 / 2021", "tháng 3 năm 2021"
    fn month_first(&self, start: usize) -> Option<(YearMonth, usize)> {
        let numbered = || {
            let at = start + usize::from(self.word(start) == "thang");
            let is_joined = at > start || !self.gap(at + 1).trim().is_empty();
            Some((self.number(at, 12).filter(|_| is_joined)?, at + 1))
        };
        let (month, next) = self.named_month(start).or_else(numbered)?;
        let next = next + usize::from(matches!(self.word(next), "de" | "del" | "nam"));
        let (year, end) = self.year(next).filter(|_| self.is_close(next))?;
        Some((YearMonth { year, month: Some(month) }, end))
    }

    /// "2021", "2021年3月", "2021/3/15", "2021. március"
    fn year_first(&self, start: usize) -> Option<(YearMonth, usize)> {
        let (year, next) = self.year(start)?;
        let part = |at: usize, max: i64| {
            let unit = self.after(at + 1, Meaning::Unit);
            let is_joined = self.is_close(at) && !self.gap(at).trim().is_empty();
            // In "2016-03/2021", the number starts the next date.
            let is_own = self.has_dash(at + 1) || self.month_first(at).is_none();
            let number = self.number(at, max).filter(|_| unit.is_some() || is_joined && is_own)?;
            Some((number, unit.unwrap_or(at + 1)))
        };
        let named = || self.named_month(next).filter(|_| self.gap(next) == ". ");
        let Some((month, next)) = part(next, 12).or_else(named) else {
            return Some((YearMonth { year, month: None }, next));
        };
        Some((YearMonth { year, month: Some(month) }, part(next, 31).map_or(next, |(_, end)| end)))
    }

    fn year(&self, at: usize) -> Option<(i64, usize)> {
        let (year, next) = match self.phrases(at).find(|(is, _)| matches!(is, Meaning::Era(_))) {
            Some((Meaning::Era(zero), next)) if self.word(next) == "元" => (zero + 1, next + 1),
            Some((Meaning::Era(zero), next)) => (zero + self.number(next, 200)?, next + 1),
            _ => (self.number(at, 2100)?, at + 1),
        };
        // The Polish "r." has its full stop, unlike "R&D".
        let is_unit = self.word(next) != "r" || self.gap(next + 1).starts_with(['.', '\n']);
        let unit = self.after(next, Meaning::Unit).filter(|_| is_unit && self.is_close(next));
        (year >= 1950).then_some((year, unit.unwrap_or(next)))
    }

    fn named_month(&self, at: usize) -> Option<(i64, usize)> {
        let (first, second) = (self.word(at), self.word(at + 1));
        // Some Arabic months have two words.
        let both = || words::month(&format!("{first}{second}")).filter(|_| !first.is_ascii());
        words::month(first).map(|month| (month, at + 1)).or_else(|| Some((both()?, at + 2)))
    }

    fn number(&self, at: usize, max: i64) -> Option<i64> {
        self.word(at).parse().ok().filter(|number| (1..=max).contains(number))
    }

    /// The known phrases that start here, longest first.
    fn phrases(&self, start: usize) -> impl Iterator<Item = (Meaning, usize)> {
        (start + 1..=self.0.len().min(start + PHRASE_WORDS_MAX)).rev().filter_map(move |end| {
            let phrase: String = (start..end).map(|at| self.word(at)).collect();
            Some((words::meaning(&phrase)?, end))
        })
    }

    fn after(&self, start: usize, meaning: Meaning) -> Option<usize> {
        self.phrases(start).find(|(found, _)| *found == meaning).map(|(_, end)| end)
    }

    /// The index after the dash or the word that joins two dates.
    fn after_link(&self, at: usize) -> Option<usize> {
        self.after(at, Meaning::Until).or(self.has_dash(at).then_some(at))
    }

    /// Whether a dash and a short phrase end the line.
    pub(super) fn ends_with_phrase(&self, at: usize) -> bool {
        let is_word = |at: usize| self.word(at).starts_with(char::is_alphabetic);
        self.has_dash(at)
            && self.0.len() <= at + PHRASE_WORDS_MAX
            && (at..self.0.len()).all(|next| is_word(next) && (next == at || self.is_close(next)))
    }

    fn has_dash(&self, at: usize) -> bool {
        self.gap(at).contains(|c| DASHES.contains(c))
    }

    /// Whether a word may be in one date with the word before it.
    fn is_close(&self, at: usize) -> bool {
        let gap = self.gap(at);
        gap == "-" || gap.chars().count() <= 3 && gap.chars().all(|c| " \u{a0}./／．".contains(c))
    }

    fn word(&self, at: usize) -> &str {
        self.0.get(at).map_or("", |word| &word.folded)
    }

    fn gap(&self, at: usize) -> &str {
        self.0.get(at).map_or("\n", |word| &word.gap)
    }
}
