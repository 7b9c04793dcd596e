//! Reads jobs that are headed only by an employer and dates. The tagger drops them, or takes the
//! employer for a title.

use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;

use super::CareerEntry;
use super::doubts::Doubt;
use super::layout::{CvLine, CvPage};
use super::layout_job::period_of;
use super::vocabulary::JOB;
use crate::text::lexicon::WordList;

/// Words of a time between jobs.
const GAPS: WordList = WordList::of("break gap leave sabbatical travel travelling unemployed");

/// Adds or corrects such jobs, if all jobs of the CV have this layout.
pub(super) fn complete(page: &CvPage<'_>, entries: &mut Vec<(CareerEntry, Vec<Doubt>)>) {
    let lines = page.lines.iter().filter(|line| line.section == 'W' && !line.closed);
    let dated = lines.filter_map(|line| Some((line, period_of(page, line)?)));
    let names: Option<Vec<_>> = dated.map(|(line, period)| name_in(page, line, period)).collect();
    for name in names.unwrap_or_default() {
        let period = &page.units[name.end];
        let is_gap = name.clone().any(|at| GAPS.has(page.word(Some(at))));
        let Some(time) = period.time.as_ref().filter(|_| !is_gap) else { continue };
        let job = CareerEntry {
            kind: CareerStageKind::Work,
            role: None,
            employer: Some(page.tokens(&name)),
            begun: Some(time.from()),
            ended: Some(time.to()),
            at: Some(period.tokens.clone()),
            place: period.tokens.clone(),
        };
        let has_dates = |entry: &CareerEntry| {
            entry.at.as_ref().is_some_and(|at| at.contains(&period.tokens.start))
        };
        entries.retain(|(entry, _)| {
            !(has_dates(entry) && entry.employer.is_none() && entry.role == job.employer)
        });
        if !entries.iter().any(|(entry, _)| has_dates(entry)) {
            entries.push((job, vec![Doubt::Role]));
        }
    }
}

/// The name before the dates, if it is no title, stands alone, and a description follows.
fn name_in(page: &CvPage<'_>, line: &CvLine, period: usize) -> Option<Range<usize>> {
    let name = line.units.start..period;
    let next = page.lines.get(page.units[period].line + 1)?;
    let fits = !name.is_empty()
        && period + 1 == line.units.end
        && page.units[name.start].part == page.units[period - 1].part
        && matches!(page.units[name.start].shape, 'A' | 'C')
        && !page.has_kind(&name, JOB)
        && !page.is_place(&name)
        && (next.personal || next.closed || next.item);
    fits.then_some(name)
}
