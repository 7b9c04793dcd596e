//! Finds the dates of a CV that `text::dates` misses or reads in part. That parser cannot learn
//! more languages, because released calibrations depend on it.

mod grammar;
#[cfg(test)]
mod tests;
mod words;

use std::ops::Range;

use grammar::DateLine;
use greenroom_domain::limit;

use super::layout::{CvDate, CvLine, CvPage};
use crate::text::dates::{DatePeriod, PeriodEnd, YearMonth};
use crate::text::lexicon::WordList;

/// Words of an English CV that the English job titles in other CVs lack.
const ENGLISH: WordList = WordList::of("the with experience employment education months");

/// A date or a period.
pub(super) struct LocalDate {
    pub(super) tokens: Range<usize>,
    pub(super) time: CvDate,
    /// Whether unknown words were taken to mean "until now".
    pub(super) is_guess: bool,
}

/// The dates that a page lacks, in text order.
pub(super) fn find(page: &CvPage<'_>) -> Vec<LocalDate> {
    let text: Vec<char> = page.document.text.chars().collect();
    let mut found = Vec::new();
    // The latest start among the finished jobs whose period ends its line.
    let mut latest = None;
    for line in &page.lines {
        let (from, to) = page.document.span(page.tokens(&line.units));
        let range = from as usize..to as usize;
        if found.len() >= limit::PERIODS_MAX || !text[range.clone()].iter().any(|c| c.is_numeric())
        {
            continue;
        }
        let dates = in_line(page, line, &DateLine(words::split(&text, range)));
        if let Some(LocalDate { tokens, time: CvDate::Period(period), .. }) = dates.last()
            && period.to != PeriodEnd::Now
            && tokens.end == page.tokens(&line.units).end
            && may_have_jobs(line)
        {
            latest = latest.max(Some(period.from));
        }
        found.extend(dates.into_iter().filter(|date| is_new(page, date)));
    }
    // The English words for "until now" are known, so others there are a remark.
    let mut words = (0..page.document.tokens.len()).map(|at| page.document.fold_at(at));
    let latest = latest.filter(|_| !words.any(|word| ENGLISH.has(word)));
    // A CV formats its jobs alike, so words in the place of the newest one's end say "until now".
    found.retain(|date| !date.is_guess || latest.is_some_and(|other| other < date.time.from()));
    found.truncate(limit::PERIODS_MAX);
    found
}

fn in_line(page: &CvPage<'_>, line: &CvLine, words: &DateLine) -> Vec<LocalDate> {
    let tokens = |range: Range<usize>| {
        let (from, to) = (words.0[range.start].span.start, words.0[range.end - 1].span.end);
        let all = &page.document.tokens;
        all.partition_point(|token| token.to as usize <= from)
            ..all.partition_point(|token| (token.from as usize) < to)
    };
    let period = |range: Range<usize>, from: YearMonth, to: PeriodEnd, is_guess: bool| {
        let tokens = tokens(range);
        let time = CvDate::Period(DatePeriod { tokens: tokens.clone(), from, to });
        LocalDate { tokens, time, is_guess }
    };
    let (mut found, mut at, count) = (Vec::new(), 0, words.0.len());
    while at < count {
        if let Some((from, to, end)) = words.period(at) {
            found.push(period(at..end, from, to, false));
            at = end;
        } else if let Some((date, end)) = words.date(at) {
            if words.ends_with_phrase(end) && may_have_jobs(line) {
                let rest = tokens(end..count);
                let is_name = page.has_kind(&page.units_of(&rest), u32::MAX)
                    || date.month.is_none() && page.document.tokens[rest.start].capital;
                found.extend((!is_name).then(|| period(at..count, date, PeriodEnd::Now, true)));
            }
            let tokens = tokens(at..end);
            // Alone, an ASCII word before a year is more often a name than an unusual month.
            if date.month.is_some()
                && tokens.clone().any(|at| !page.document.fold_at(at).is_ascii())
            {
                found.push(LocalDate { tokens, time: CvDate::One(date), is_guess: false });
            }
            at = end;
        } else {
            at += 1;
        }
    }
    found
}

/// Whether a line is under a work heading, or under none that is known.
fn may_have_jobs(line: &CvLine) -> bool {
    matches!(line.section, 'W' | 'n')
}

/// Whether the page reads less than this: none of its dates covers these tokens, or goes on.
fn is_new(page: &CvPage<'_>, date: &LocalDate) -> bool {
    let Range { start, end } = date.tokens;
    let last = page.units.get(page.units.partition_point(|unit| unit.tokens.end < end));
    last.is_some_and(|unit| {
        unit.time.is_none() || unit.tokens.start > start && unit.tokens.end == end
    })
}
