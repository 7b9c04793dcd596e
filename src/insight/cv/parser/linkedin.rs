//! Reads the jobs of a LinkedIn profile that was saved as a PDF.
//!
//! A job is three lines: employer, title, and dates with a duration in brackets. An employer with
//! several jobs is named once, above their total duration. Older exports have "Title at Employer".

use std::ops::Range;

use super::layout::{CvLine, CvPage, Gap};
use super::layout_job::{LayoutJob, period_of};
use super::vocabulary::JOB;
use crate::text::dates::PeriodEnd;

/// Characters from which a name may have wrapped.
const WRAP_CHARS: u32 = 56;

/// The dates of a job.
struct Period {
    unit: usize,
    line: usize,
    /// Its first month and the one after its last, if its duration is given.
    months: Option<(i64, i64)>,
}

/// An employer with several jobs.
struct Group {
    employer: Range<usize>,
    total_months: i64,
    /// The months of its jobs so far.
    jobs: Vec<(i64, i64)>,
}

impl Group {
    fn lacks_jobs(&self) -> bool {
        let first = self.jobs.iter().map(|job| job.0).min().unwrap_or(0);
        let last = self.jobs.iter().map(|job| job.1).max().unwrap_or(0);
        self.jobs.len() < 2 || last - first + 1 < self.total_months
    }
}

/// Empty if the CV has another layout.
pub(super) fn jobs(page: &CvPage<'_>) -> Vec<LayoutJob> {
    let periods: Vec<Period> = (2..page.lines.len()).filter_map(|at| period(page, at)).collect();
    if periods.iter().all(|period| period.months.is_none()) {
        return Vec::new();
    }
    let first = periods[0].line;
    let is_heading = |line: &CvLine| {
        line.heading && line.section == 'W' || page.word(Some(line.units.end - 1)) == "experience"
    };
    match page.lines[..first].iter().rev().take(5).position(is_heading) {
        Some(1) => periods.iter().filter_map(|period| on_one_line(page, period)).collect(),
        Some(2..) => {
            let jobs = on_three_lines(page, &periods);
            let titles = jobs.iter().filter(|job| page.has_kind(&job.title, JOB)).count();
            let employers = jobs.iter().filter(|job| page.has_kind(&job.employer, JOB)).count();
            if titles > 2 * employers { jobs } else { Vec::new() }
        }
        _ => Vec::new(),
    }
}

fn period(page: &CvPage<'_>, line: usize) -> Option<Period> {
    let units = &page.lines[line].units;
    let unit = period_of(page, &page.lines[line]).filter(|at| *at == units.start)?;
    let time = page.units[unit].time.as_ref()?;
    if units.len() == 1 {
        return (time.to() == PeriodEnd::Now).then_some(Period { unit, line, months: None });
    }
    let length =
        duration(page, unit + 1..units.end).filter(|_| page.gap(unit + 1) == Gap::Bracket)?;
    let from = time.from().months();
    Some(Period { unit, line, months: Some((from, from + length)) })
}

/// The months of "2 years 5 months".
fn duration(page: &CvPage<'_>, units: Range<usize>) -> Option<i64> {
    let words: Vec<&str> = page.tokens(&units).map(|at| page.document.fold_at(at)).collect();
    if words == ["less", "than", "a", "year"] {
        return Some(0);
    }
    let months = |two: &[&str]| match two {
        [count, "year" | "years"] => Some(i64::from(count.parse::<u8>().ok()?) * 12),
        [count, "month" | "months"] => Some(i64::from(count.parse::<u8>().ok()?)),
        _ => None,
    };
    words.chunks(2).map(months).sum()
}

fn on_one_line(page: &CvPage<'_>, period: &Period) -> Option<LayoutJob> {
    let (before, line) = (&page.lines[period.line - 2], &page.lines[period.line - 1]);
    let end = line.units.end;
    let split =
        |start: usize| Some((start, (start + 1..end - 1).find(|at| page.word(Some(*at)) == "at")?));
    let wrapped = || split(before.units.start).filter(|_| is_full(page, before));
    // Volunteering has the same layout.
    let (start, at) = split(line.units.start).or_else(wrapped).filter(|_| line.section != 'V')?;
    Some(LayoutJob {
        period: period.unit,
        title: start..at,
        employer: at + 1..end,
        is_certain: true,
    })
}

fn on_three_lines(page: &CvPage<'_>, periods: &[Period]) -> Vec<LayoutJob> {
    let mut jobs = Vec::new();
    let mut group: Option<Group> = None;
    for period in periods {
        let above = |lines: usize| &page.lines[period.line.saturating_sub(lines)];
        let is_wrapped =
            is_full(page, above(2)) && duration(page, above(3).units.clone()).is_some();
        let title_lines = 1 + usize::from(is_wrapped);
        let (before, further) = (above(title_lines + 1), above(title_lines + 2));
        let is_location = further.time.is_some() && is_location(page, before);
        let is_employer = is_name(page, before) && !is_location;
        if let Some(total_months) = duration(page, before.units.clone()) {
            group = Some(Group { employer: further.units.clone(), total_months, jobs: Vec::new() });
        }
        group.take_if(|group| is_employer && !group.lacks_jobs());
        let (employer, is_certain) = match &mut group {
            Some(group) => {
                let is_certain = group.lacks_jobs() || is_location || before.time.is_some();
                group.jobs.extend(period.months);
                (group.employer.clone(), is_certain)
            }
            None if is_employer => (before.units.clone(), !may_continue(page, further, before)),
            None => continue,
        };
        let title = above(title_lines).units.start..period.unit;
        let is_certain = is_certain && !page.is_place(&title);
        jobs.push(LayoutJob { period: period.unit, title, employer, is_certain });
    }
    jobs
}

fn is_location(page: &CvPage<'_>, line: &CvLine) -> bool {
    page.is_place(&page.parts[line.parts.end - 1].units)
}

fn is_full(page: &CvPage<'_>, line: &CvLine) -> bool {
    let (from, to) = page.document.span(page.tokens(&line.units));
    to - from >= WRAP_CHARS
}

fn is_lower_case(page: &CvPage<'_>, line: &CvLine) -> bool {
    let words = page.units[line.units.clone()].iter().filter(|unit| unit.shape == 'w');
    words.count() * 2 > line.units.len()
}

/// Whether a line can be a name, and not the end of a description.
fn is_name(page: &CvPage<'_>, line: &CvLine) -> bool {
    let is_prose = is_lower_case(page, line) && (line.closed || line.units.len() > 3);
    !(line.item || line.time.is_some() || is_prose || is_full(page, line))
}

/// Whether `line` may be the rest of a name that begins on the line `before`.
fn may_continue(page: &CvPage<'_>, before: &CvLine, line: &CvLine) -> bool {
    is_full(page, before)
        && !(before.closed || before.item || is_lower_case(page, before))
        && before.parts.len() <= 2
        && line.units.len() <= 3
}
