//! The work history that a CV's owner sees. Exports with a fixed layout are read by rules, and
//! everything else by the tagger.

use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;

use super::doubts::{Doubt, Evidence};
use super::layout::{CvLine, CvPage, Gap};
use super::layout_job::{LayoutJob, period_of};
use super::{CareerEntry, MODELS, europass, linkedin, local_dates, local_layout, untitled};
use crate::text::{Document, cut};

/// The entries of a CV with what is uncertain about them.
pub(crate) struct History {
    /// In text order.
    pub(crate) entries: Vec<CareerEntry>,
    /// For each entry, the parts that may be wrong.
    pub(crate) doubts: Vec<Vec<Doubt>>,
    /// The tokens of lines that look like a job's dates, but belong to no entry.
    pub(crate) unread: Vec<Range<usize>>,
    /// The tagger's own entries, as [`super::read`] returns them.
    pub(crate) tagged: Vec<CareerEntry>,
}

/// Words of a line with a job's dates and names. A longer one is prose.
const HEADER_WORDS_MAX: usize = 16;

pub(crate) fn read(document: &Document) -> History {
    let mut page = CvPage::read(document);
    let has_headings = local_layout::mark_headings(&mut page);
    let local = local_dates::find(&page);
    if local.is_empty() && !has_headings {
        return of_page(&page);
    }
    let mut page = CvPage::with_dates(document, &local);
    local_layout::mark_headings(&mut page);
    let mut history = of_page(&page);
    for (entry, doubts) in history.entries.iter().zip(&mut history.doubts) {
        let mut guesses = local.iter().filter(|date| date.is_guess);
        if guesses.any(|date| entry.at.as_ref() == Some(&date.tokens))
            && !doubts.contains(&Doubt::Dates)
        {
            doubts.push(Doubt::Dates);
        }
    }
    History { tagged: super::read(document), ..history }
}

fn of_page(page: &CvPage<'_>) -> History {
    let (scores, pieces) = MODELS.words(page);
    let tagged = super::entries(page, &scores, &pieces);
    let exported = linkedin::jobs(page);
    let jobs = if exported.is_empty() { europass::jobs(page) } else { exported };
    let mut all: Vec<_> = jobs.iter().filter_map(|job| job.entry(page)).collect();
    let is_replaced = |entry: &CareerEntry| match &entry.at {
        Some(at) => jobs.iter().any(|job| at.contains(&page.units[job.period].tokens.start)),
        // Among such jobs, an undated one is a line of a description.
        None => !jobs.is_empty() && entry.kind == CareerStageKind::Work,
    };
    let evidence = Evidence { page, scores: &scores, entries: &tagged };
    let others = tagged.iter().filter(|entry| !is_replaced(entry));
    all.extend(others.map(|entry| (entry.clone(), evidence.doubts(entry))));
    untitled::complete(page, &mut all);
    local_layout::add_studies(page, &mut all);
    for (entry, doubts) in &mut all {
        local_layout::mark_study(page, entry, doubts);
        local_layout::split_names(page, entry, doubts);
        local_layout::split_at_space(page, entry, doubts);
        local_layout::split_at_comma(page, entry, doubts);
    }
    all.sort_by_key(|(entry, _)| entry.place.start);
    let (entries, doubts): (Vec<_>, _) = all.into_iter().unzip();
    let unread = page.lines.iter().filter(|line| is_unread(page, line, &entries));
    let unread = unread.map(|line| page.tokens(&line.units)).collect();
    History { entries, doubts, unread, tagged }
}

impl LayoutJob {
    fn entry(&self, page: &CvPage<'_>) -> Option<(CareerEntry, Vec<Doubt>)> {
        let period = &page.units[self.period];
        let time = period.time.as_ref()?;
        let entry = CareerEntry {
            kind: CareerStageKind::Work,
            role: Some(page.tokens(&without_note(page, &self.title))),
            employer: Some(page.tokens(&without_note(page, &self.employer))),
            begun: Some(time.from()),
            ended: Some(time.to()),
            at: Some(period.tokens.clone()),
            place: period.tokens.clone(),
        };
        let doubts = if self.is_certain { Vec::new() } else { vec![Doubt::Role, Doubt::Employer] };
        Some((entry, doubts))
    }
}

/// A name without a note in brackets at its end: "Cook (part-time)".
fn without_note(page: &CvPage<'_>, name: &Range<usize>) -> Range<usize> {
    let text = cut(&page.document.text, page.document.span(page.tokens(name)));
    let is_open = text.rfind('(') > text.rfind(')');
    let bracket = (name.start + 1..name.end).find(|at| page.gap(*at) == Gap::Bracket);
    name.start..bracket.filter(|_| is_open).unwrap_or(name.end)
}

fn is_unread(page: &CvPage<'_>, line: &CvLine, entries: &[CareerEntry]) -> bool {
    let time = period_of(page, line).and_then(|at| page.units[at].time.as_ref());
    let Some(time) = time else { return false };
    let tokens = page.tokens(&line.units);
    // An employer's total period begins with its first job.
    let covers = |entry: &CareerEntry| {
        entry.begun == Some(time.from())
            || entry.at.as_ref().is_some_and(|at| tokens.contains(&at.start))
    };
    line.section == 'W'
        && !line.item
        && !line.closed
        && line.units.len() <= HEADER_WORDS_MAX
        && !entries.iter().any(covers)
}
