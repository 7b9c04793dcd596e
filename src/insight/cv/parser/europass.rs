//! Reads the jobs of the Europass layouts that the tagger gets wrong.

use std::ops::Range;

use super::layout::{CvLine, CvPage, Gap};
use super::layout_job::{LayoutJob, period_of};
use super::vocabulary::{FIRM, JOB, SCHOOL};
use crate::text::cut;

/// The labels of the form that was used until 2012.
const TITLE_LABEL: &str = "occupation or position held";
const EMPLOYER_LABEL: &str = "name and address of employer";

/// Empty if the CV has another layout.
pub(super) fn jobs(page: &CvPage<'_>) -> Vec<LayoutJob> {
    let periods = page.lines.iter().filter_map(|line| period_of(page, line));
    let form: Vec<LayoutJob> = periods.clone().filter_map(|at| labelled(page, at)).collect();
    if !form.is_empty() {
        return form;
    }
    let periods = periods.filter(|at| page.lines[page.units[*at].line].section == 'W');
    if let Some(jobs) = periods.clone().map(|at| below_city(page, at)).collect() {
        return jobs;
    }
    // Dates that follow their names are above the next job's names too.
    let leads = |at: usize| page.lines[page.units[at].line.saturating_sub(1)].heading;
    if !periods.clone().next().is_some_and(leads) {
        return Vec::new();
    }
    let jobs: Vec<LayoutJob> = periods.clone().filter_map(|at| below_dates(page, at)).collect();
    let titles = jobs.iter().filter(|job| page.has_kind(&job.title, JOB)).count();
    let employers = jobs.iter().filter(|job| page.has_kind(&job.employer, JOB)).count();
    if titles > employers && jobs.len() * 2 >= periods.count() { jobs } else { Vec::new() }
}

/// Since 2020: dates and a place, then a line with the title and the employer in two fonts.
fn below_dates(page: &CvPage<'_>, period: usize) -> Option<LayoutJob> {
    let at = page.units[period].line;
    let (dates, names) = (&page.lines[at], page.lines.get(at + 1)?);
    let has_only_place = dates.units.len() == 1
        || page.is_place(&page.parts[dates.parts.end - 1].units)
            && !page.has_kind(&dates.units, JOB | FIRM | SCHOOL);
    let Range { start, end } = names.units;
    let mut cells = (start + 1..end).filter(|at| page.gap(*at) == Gap::Cell && has_tab(page, *at));
    let split = cells.next().filter(|_| cells.next().is_none())?;
    let fits = dates.units.start == period
        && has_only_place
        && names.time.is_none()
        && !names.item
        && !page.is_place(&(split..end));
    let employer = without_address(page, split..end);
    fits.then_some(LayoutJob { period, title: start..split, employer, is_certain: true })
}

fn has_tab(page: &CvPage<'_>, unit: usize) -> bool {
    cut(&page.document.text, page.document.span(page.tokens(&(unit - 1..unit + 1)))).contains('\t')
}

/// The employer, a line with "City:" or "Country:", and a line with the dates and the title.
fn below_city(page: &CvPage<'_>, period: usize) -> Option<LayoutJob> {
    let [.., employer, city, dates] = &page.lines[..=page.units[period].line] else { return None };
    let title = period + 1..dates.units.end;
    let fits = matches!(page.word(Some(city.units.start)), "city" | "country")
        && page.gap(city.units.start + 1) == Gap::Colon
        && dates.units.start == period
        && !title.is_empty();
    let employer = without_address(page, employer.units.clone());
    fits.then_some(LayoutJob { period, title, employer, is_certain: true })
}

/// A form with a label before each value, whose dates come first.
fn labelled(page: &CvPage<'_>, period: usize) -> Option<LayoutJob> {
    let is_dates = |line: &CvLine| matches!(page.word(Some(line.units.start)), "dates" | "date");
    let at = page.units[period].line;
    page.lines[at.saturating_sub(1)..=at].iter().find(|line| is_dates(line))?;
    let value = |label: &str| {
        let mut lines = page.lines[at + 1..].iter().take_while(|line| !is_dates(line));
        let line = lines.find(|line| {
            label.split(' ').zip(line.units.start..).all(|(word, at)| page.word(Some(at)) == word)
        })?;
        // The value is beside its label, or on the next line.
        let first = line.units.start + label.split(' ').count();
        Some(first..page.lines[page.units.get(first)?.line].units.end)
    };
    let (title, employer) = (value(TITLE_LABEL)?, value(EMPLOYER_LABEL)?);
    // An empty field is followed by the next label.
    let is_label = |name: &Range<usize>| {
        matches!(page.word(Some(name.start)), "main" | "name" | "type" | "dates" | "occupation")
    };
    let is_certain = !is_label(&title) && !is_label(&employer);
    Some(LayoutJob { period, title, employer: without_address(page, employer), is_certain })
}

fn without_address(page: &CvPage<'_>, name: Range<usize>) -> Range<usize> {
    let begins_address = |at: &usize| {
        page.gap(*at) == Gap::Comma || page.gap(*at).parts() && page.is_place(&(*at..name.end))
    };
    name.start..(name.start + 1..name.end).find(begins_address).unwrap_or(name.end)
}
