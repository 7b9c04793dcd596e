//! Parser for dates and periods in CVs and answers: "Mar 2019 – present", "03/2018 to 11/2020",
//! "2017-19", "since 2021".

mod short_year;
#[cfg(test)]
mod tests;
mod vocabulary;

use std::ops::Range;

use greenroom_domain::limit;
use short_year::two_digit_end;
use vocabulary::{MONTHS, NOW, ROMAN, SEASONS, SINCE, TO};

use super::{Document, Punctuation};

/// A year with an optional month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct YearMonth {
    /// The year.
    pub(crate) year: i64,
    /// The month, 1 to 12, if given.
    pub(crate) month: Option<i64>,
}

/// The end of a period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PeriodEnd {
    /// It ended at this date.
    At(YearMonth),
    /// It is ongoing.
    Now,
}

/// A period between two dates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DatePeriod {
    /// Its tokens.
    pub(crate) tokens: Range<usize>,
    /// Its start.
    pub(crate) from: YearMonth,
    /// Its end.
    pub(crate) to: PeriodEnd,
}

impl YearMonth {
    /// Months since year 0. A bare year counts as July.
    pub(crate) fn months(self) -> i64 {
        self.year * 12 + self.month.unwrap_or(7) - 1
    }

    /// `2019` or `2019-03`.
    pub(crate) fn written(self) -> String {
        match self.month {
            Some(month) => format!("{}-{month:02}", self.year),
            None => self.year.to_string(),
        }
    }
}

/// The periods of a text in reading order.
pub(crate) fn periods(document: &Document) -> Vec<DatePeriod> {
    let mut found = Vec::new();
    let mut at = 0;
    while at < document.tokens.len() && found.len() < limit::PERIODS_MAX {
        match period_at(document, at).or_else(|| short_range(document, at)) {
            Some(period) => {
                at = period.tokens.end;
                found.push(period);
            }
            None => at += 1,
        }
    }
    found
}

fn period_at(document: &Document, start: usize) -> Option<DatePeriod> {
    if SINCE.has(document.fold_at(start)) {
        let (from, end) =
            date_at(document, start + 1).or_else(|| short_date(document, start + 1))?;
        return Some(DatePeriod { tokens: start..end, from, to: PeriodEnd::Now });
    }
    // "Present - 2019"
    let word = document.fold_at(start);
    if is_now(word) && document.tokens[start].after == Punctuation::Break {
        let (from, end) = date_at(document, start + 1)?;
        return Some(DatePeriod { tokens: start..end, from, to: PeriodEnd::Now });
    }
    // "June-August 2017", "January to June 2013", "5 - 11/2012": both ends share the year.
    let named = month(document.fold_at(start));
    if let Some(first) = named.or_else(|| bare_month(document, start)) {
        let last = start + 1 + usize::from(TO.has(document.fold_at(start + 1)));
        if (named.is_none() || month(document.fold_at(last)).is_some())
            && let Some((to, end)) = date_at(document, last)
            && to.month.is_some_and(|last| first <= last)
        {
            let from = YearMonth { month: Some(first), ..to };
            return Some(DatePeriod { tokens: start..end, from, to: PeriodEnd::At(to) });
        }
    }
    let short = short_date(document, start);
    let (from, after) = short.or_else(|| date_at(document, start))?;
    if let Some(years) = school_years(document, start, from) {
        return Some(years);
    }
    let ending = |next: usize| match short {
        Some(_) => short_date(document, next),
        None => date_at(document, next),
    };
    let last = &document.tokens[after - 1];
    let word = document.fold_at(after);
    let joined = is_dash(last.after);
    let next = match word {
        "and" if start > 0 && document.fold_at(start - 1) == "between" => after + 1,
        // "2018 - till date", "a la fecha"
        _ if TO.has(word) => {
            let more = (after + 1..after + 3).take_while(|at| TO.has(document.fold_at(*at)));
            after + 1 + more.count()
        }
        _ if joined => after,
        // Two cells of a table.
        _ if from.month.is_some() && last.after != Punctuation::Comma => {
            let to = ending(after).filter(|(to, _)| to.month.is_some() && *to > from);
            let now = is_now(word);
            return match to {
                Some((to, end)) => {
                    Some(DatePeriod { tokens: start..end, from, to: PeriodEnd::At(to) })
                }
                None => {
                    now.then(|| DatePeriod { tokens: start..after + 1, from, to: PeriodEnd::Now })
                }
            };
        }
        _ => return None,
    };
    if NOW.has(document.fold_at(next)) {
        return Some(DatePeriod { tokens: start..next + 1, from, to: PeriodEnd::Now });
    }
    if let Some((to, end)) = ending(next) {
        let fits = to.months() + 6 >= from.months();
        return fits.then_some(DatePeriod { tokens: start..end, from, to: PeriodEnd::At(to) });
    }
    two_digit_end(document, start, from, last.to, next)
}

/// Whether this punctuation can join two dates. "2018- 2019" and "2018 ~ 2019" give `Sign`.
fn is_dash(mark: Punctuation) -> bool {
    matches!(mark, Punctuation::Joint | Punctuation::Sign | Punctuation::Break)
}

/// A month number that takes its year from the end of the period: "5 - 11/2012".
fn bare_month(document: &Document, at: usize) -> Option<i64> {
    let next = document.tokens.get(at + 1).filter(|next| next.number)?;
    let whole = next.after == Punctuation::Joint && year(document.fold_at(at + 2)).is_some();
    let joined = whole && document.tokens[at].after == Punctuation::Break;
    // "Project 1: 05/2015", "NVQ Level 3 - 09/2012"
    let counts =
        at.checked_sub(1).is_some_and(|last| document.tokens[last].after <= Punctuation::Sign);
    month_number(document.fold_at(at)).filter(|_| joined && !counts)
}

/// Parses "03/21", which is a date only when paired with another one or with "now".
fn short_date(document: &Document, at: usize) -> Option<(YearMonth, usize)> {
    let token = document.tokens.get(at)?;
    // "04.13 – 09.16"
    if let Some((month, year)) = document.fold_at(at).split_once('.') {
        let month =
            month_number(month).filter(|_| month.len() == 2 && token.after == Punctuation::Break);
        let ends = at > 0 && document.tokens[at - 1].after == Punctuation::Break;
        let month =
            month.or_else(|| month_number(document.fold_at(at).get(..2)?).filter(|_| ends))?;
        return Some((in_year(short_year(year)?, month), at + 1));
    }
    let joined = token.number && token.after == Punctuation::Joint;
    let month = month_number(document.fold_at(at)).filter(|_| joined)?;
    let year = short_year(document.fold_at(at + 1))?;
    let next = document.fold_at(at + 2);
    let whole = document.tokens[at + 1].after != Punctuation::Joint || NOW.has(next) || {
        // "06/23-09/23"
        month_number(next).is_some() && short_year(document.fold_at(at + 3)).is_some()
    };
    whole.then_some((YearMonth { year, month: Some(month) }, at + 2))
}

/// "2008/09 to 2012/13"
fn school_years(document: &Document, start: usize, from: YearMonth) -> Option<DatePeriod> {
    school_year(document, start).filter(|_| TO.has(document.fold_at(start + 2)))?;
    let to = PeriodEnd::At(school_year(document, start + 3)?);
    Some(DatePeriod { tokens: start..start + 5, from: YearMonth { month: None, ..from }, to })
}

/// The end of a school year such as "2019/20".
fn school_year(document: &Document, at: usize) -> Option<YearMonth> {
    let first = year(document.fold_at(at))?;
    let joined = document.tokens[at].after == Punctuation::Joint;
    let next = short_year(document.fold_at(at + 1)).filter(|year| joined && *year == first + 1)?;
    Some(YearMonth { year: next, month: None })
}

/// Parses the date that starts at a token. Also returns the index after it.
pub(crate) fn date_at(document: &Document, at: usize) -> Option<(YearMonth, usize)> {
    let word = document.fold_at(at);
    let token = document.tokens.get(at)?;
    if !token.number {
        return named_date(document, at);
    }
    if token.cut && word.len() == 2 {
        return Some((YearMonth { year: short_year(word)?, month: None }, at + 1));
    }
    if let Some((first, last)) = word.rsplit_once('.') {
        // "03.2019", "01.03.2019", "01.03.19", "2019.03"
        let (first, last) = if year(first).is_some() { (last, first) } else { (first, last) };
        let day = first.contains('.') && last.len() == 2;
        let month = month_number(first.rsplit('.').next()?)?;
        let year = if day { short_year(last) } else { year(last) };
        return Some((in_year(year?, month), at + 1));
    }
    let next_word = document.fold_at(at + 1);
    // "01/'21"
    let named = at.checked_sub(1).is_some_and(|last| month(document.fold_at(last)).is_some());
    let cut = !named && document.tokens.get(at + 1).is_some_and(|next| next.cut);
    if cut && let Some((year, month)) = short_year(next_word).zip(month_number(word)) {
        return Some((in_year(year, month), at + 2));
    }
    // "03. 2021"
    if let Some((year, month)) = year(next_word)
        .zip(month_number(word))
        .filter(|_| token.after == Punctuation::Stop && word.len() == 2)
    {
        return Some((in_year(year, month), at + 2));
    }
    if token.after == Punctuation::Joint && word.len() <= 2 {
        if let Some(year) = year(next_word) {
            return Some((in_year(year, month_number(word)?), at + 2));
        }
        // "01/03/2019" is day first, unless the second number cannot be a month. Also
        // "12-Mar-2022".
        let year = year(document.fold_at(at + 2))?;
        let month = month(next_word).or_else(|| month_number(next_word));
        return Some((in_year(year, month.or_else(|| month_number(word))?), at + 3));
    }
    match year(word) {
        Some(year) => Some(year_first(document, at, year)),
        None => {
            // "12 March 2019", "1st June 2016"
            let named =
                is_day(word) && token.after == Punctuation::Space && month(next_word).is_some();
            named.then(|| date_at(document, at + 1))?
        }
    }
}

fn is_day(word: &str) -> bool {
    let endings = ["st", "nd", "rd", "th"];
    let number = endings.iter().find_map(|ending| word.strip_suffix(ending)).unwrap_or(word);
    number.parse().is_ok_and(|day: u32| (1..=31).contains(&day))
}

fn in_year(year: i64, month: i64) -> YearMonth {
    YearMonth { year, month: Some(month) }
}

/// A date that begins with a month's name.
fn named_date(document: &Document, at: usize) -> Option<(YearMonth, usize)> {
    let (word, next_word) = (document.fold_at(at), document.fold_at(at + 1));
    let token = &document.tokens[at];
    // In "Instructor II 2011" the numeral is a job grade.
    let last = at.checked_sub(1).map(|last| &document.tokens[last]);
    let grade = last.is_some_and(|last| last.capital && last.after == Punctuation::Space);
    if ROMAN.has(word) && token.after <= Punctuation::Joint && !grade {
        let month = ROMAN.words().position(|one| one == word)? as i64 + 1;
        return Some((in_year(year(next_word)?, month), at + 2));
    }
    // "Summer 2015", "spring '18", "winter of 2012"
    if SEASONS.has(word) && token.after < Punctuation::Break {
        let next = at + 1 + usize::from(matches!(next_word, "of" | "de"));
        let cut = document.tokens.get(next).is_some_and(|next| next.cut);
        let short = || short_year(document.fold_at(next)).filter(|_| cut);
        let year = year(document.fold_at(next)).or_else(short)?;
        return Some((YearMonth { year, month: None }, next + 1));
    }
    // "July2018", "Dec25, 2008", "Jun16 - Present"
    let (name, number) =
        word.split_at(word.find(|c: char| c.is_ascii_digit()).unwrap_or(word.len()));
    let month = month(name)?;
    if !number.is_empty() {
        if let Some(year) =
            year(next_word).filter(|_| is_day(number) && token.after == Punctuation::Comma)
        {
            return Some((in_year(year, month), at + 2));
        }
        return Some((in_year(year(number).or_else(|| short_year(number))?, month), at + 1));
    }
    let next = document.tokens.get(at + 1)?;
    // "March 30,2017"
    if let Some((_, last)) = next_word.split_once(',').filter(|(day, _)| is_day(day)) {
        return Some((in_year(year(last)?, month), at + 2));
    }
    // "March 1, 2018", "March 1st 2018", "diciembre de 2016"
    let far = year(document.fold_at(at + 2));
    let day = is_day(next_word)
        && (next.after == Punctuation::Comma || next.after == Punctuation::Space && far.is_some());
    if day && !spans(document, at)
        || far.is_some() && (day || matches!(next_word, "de" | "of" | "del"))
    {
        return Some((in_year(far?, month), at + 3));
    }
    // "Jan 2022", "Jan '22", "Jan-22". In "Jan 22 - Mar 23" the numbers are years; alone, 22 is a
    // day.
    let short =
        matches!(token.after, Punctuation::Sign | Punctuation::Joint) || spans(document, at);
    let year = year(next_word).or_else(|| short_year(next_word).filter(|_| short))?;
    Some((in_year(year, month), at + 2))
}

/// A date that begins with its year.
fn year_first(document: &Document, at: usize, year: i64) -> (YearMonth, usize) {
    let (token, next_word) = (&document.tokens[at], document.fold_at(at + 1));
    // "2016 May", but not "2016 May 2017"
    if let Some(month) = month(next_word).filter(|_| token.after == Punctuation::Space) {
        let joined = document.tokens[at + 1].after <= Punctuation::Joint;
        let next = document.tokens.get(at + 2).is_some_and(|next| next.number);
        if !(joined && next) {
            return (in_year(year, month), at + 2);
        }
    }
    // "2019-03" has a month, "2019-20" an end.
    let joined = token.after == Punctuation::Joint && next_word.len() == 2;
    let Some(month) = month_number(next_word).filter(|_| joined) else {
        return (YearMonth { year, month: None }, at + 1);
    };
    // "2019-03-15"
    let day = document.tokens[at + 1].after == Punctuation::Joint
        && document.fold_at(at + 2).len() == 2
        && document.tokens[at + 2].number;
    (in_year(year, month), at + 2 + usize::from(day))
}

/// Whether a month and a number are one end of a period in a CV.
fn spans(document: &Document, at: usize) -> bool {
    let dash = |at: usize| {
        document.tokens.get(at).is_some_and(|token| token.number && is_dash(token.after))
    };
    let named = |at: usize| month(document.fold_at(at)).is_some();
    // "Feb 18 – till now"
    let next = at + 2 + usize::from(TO.has(document.fold_at(at + 2)));
    // "June 10-August 15 2019" are days.
    let days = year(document.fold_at(at + 4)).is_some()
        && document.tokens[at + 3].after <= Punctuation::Comma
        && is_day(document.fold_at(at + 3));
    let begins = dash(at + 1) && (named(at + 2) && !days || NOW.has(document.fold_at(next)));
    begins || at > 1 && dash(at - 1) && named(at - 2)
}

/// Parses "2006-10" as a range of years, if no other date follows.
fn short_range(document: &Document, at: usize) -> Option<DatePeriod> {
    let from = year(document.fold_at(at))?;
    let next_word = document.fold_at(at + 1);
    let joined = document.tokens[at].after == Punctuation::Joint && next_word.len() == 2;
    let year = from / 100 * 100 + next_word.parse::<i64>().ok().filter(|_| joined)?;
    let date = |year| YearMonth { year, month: None };
    let to = PeriodEnd::At(date(year));
    // "2001-05-12" is a day.
    let day = document.tokens[at + 1].after == Punctuation::Joint;
    (year > from && !day).then(|| DatePeriod { tokens: at..at + 2, from: date(from), to })
}

/// Whether a word marks a period as ongoing.
pub(crate) fn is_now(word: &str) -> bool {
    NOW.has(word) && word != "date"
}

fn year(word: &str) -> Option<i64> {
    let whole = word.len() == 4 && word.bytes().all(|b| b.is_ascii_digit());
    word.parse().ok().filter(|year| whole && (1950..=2100).contains(year))
}

/// Expands a two-digit year. No career in a CV starts before 1950.
fn short_year(word: &str) -> Option<i64> {
    let year: i64 = word.parse().ok().filter(|_| word.len() == 2)?;
    Some(if year < 50 { 2000 + year } else { 1900 + year })
}

fn month_number(word: &str) -> Option<i64> {
    word.parse().ok().filter(|month| (1..=12).contains(month) && word.len() <= 2)
}

fn month(word: &str) -> Option<i64> {
    MONTHS.iter().position(|names| names.has(word)).map(|place| place as i64 + 1)
}
