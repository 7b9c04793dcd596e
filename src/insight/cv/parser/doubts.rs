//! Decides which parts of the tagger's entries may be wrong.

use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;
use serde::Serialize;
use utoipa::ToSchema;

use super::CareerEntry;
use super::layout::{CvLine, CvPage, Gap, LEGAL};
use super::layout_job::period_of;
use super::name_candidates::NameSlot;
use super::tagger::{PageScores, likely};
use super::vocabulary::{JOB, PLACE};
use crate::text::dates::PeriodEnd;
use crate::text::lexicon::WordList;

/// A part of a job or a course of study that may have been misread.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = CvDoubt)]
#[non_exhaustive]
pub enum Doubt {
    /// The title or the degree.
    Role,
    /// The employer or the school.
    Employer,
    /// The start or the end.
    Dates,
    /// Whether it is a job, a course of study or neither.
    Kind,
}

/// The lowest tagger score of a name that is trusted. Unknown company names score near zero.
const SCORE_MIN: i32 = -700;

/// A title with one of these needs no employer.
const SELF_EMPLOYED: WordList = WordList::of("freelance freelancer independent private self");

/// The last word of an address.
const STREETS: WordList = WordList::of("avenue boulevard lane road street terrace");

/// What the entries were read from.
pub(super) struct Evidence<'a> {
    pub(super) page: &'a CvPage<'a>,
    pub(super) scores: &'a PageScores,
    pub(super) entries: &'a [CareerEntry],
}

impl Evidence<'_> {
    pub(super) fn doubts(&self, entry: &CareerEntry) -> Vec<Doubt> {
        let checks = [
            (Doubt::Role, self.doubts_role(entry)),
            (Doubt::Employer, self.doubts_employer(entry)),
            (Doubt::Dates, self.doubts_dates(entry)),
            (Doubt::Kind, self.doubts_kind(entry)),
        ];
        checks.into_iter().filter_map(|(doubt, applies)| applies.then_some(doubt)).collect()
    }

    fn line(&self, tokens: &Range<usize>) -> &CvLine {
        &self.page.lines[self.page.units[self.page.units_of(tokens).start].line]
    }

    fn doubts_role(&self, entry: &CareerEntry) -> bool {
        let Some(role) = &entry.role else { return true };
        let is_shared = self.entries.iter().filter(|other| other.role == entry.role).count() > 1;
        is_shared || self.is_weak(&self.page.units_of(role), NameSlot::Title)
    }

    fn doubts_employer(&self, entry: &CareerEntry) -> bool {
        let Some(employer) = &entry.employer else {
            let mut title = entry.role.clone().unwrap_or_default();
            return !title.any(|at| SELF_EMPLOYED.has(self.page.document.fold_at(at)));
        };
        let (page, units) = (self.page, self.page.units_of(employer));
        // An employer with several jobs comes before all of them.
        let mut jobs = self.entries.iter().filter(|other| other.employer == entry.employer);
        let is_borrowed = jobs.next().is_some_and(|first| {
            let follows = first.role.as_ref().is_some_and(|role| role.start < employer.start);
            first != entry && (follows || self.has_unused_name(entry))
        });
        let is_title = page.has_kind(&(units.end - 1..units.end), JOB)
            && !entry.role.as_ref().is_some_and(|role| page.has_kind(&page.units_of(role), JOB));
        // "Cook, North Quay" leaves no other reading, however unusual the name is.
        let is_pair = entry.role.as_ref().is_some_and(|role| role.end == employer.start)
            && page.gap(units.start) == Gap::Comma
            && self.line(employer).parts.len() == 2;
        is_borrowed
            || is_title
            || page.is_place(&units)
            || STREETS.has(page.word(Some(units.end - 1)))
            || units.len() == 1 && LEGAL.has(page.word(Some(units.start)))
            || self.line(employer).contact && page.units[units.start].shape == 'w'
            || !is_pair && self.is_weak(&units, NameSlot::Employer)
    }

    /// Whether the title's line, or the one above, begins with a name that no entry uses.
    fn has_unused_name(&self, entry: &CareerEntry) -> bool {
        let (page, Some(role)) = (self.page, &entry.role) else { return false };
        let title = page.units_of(role).start;
        let at = page.units[title].line;
        page.lines[at.saturating_sub(1)..=at].iter().any(|line| {
            let part = &page.parts[line.parts.start];
            let first = page.tokens(&part.units).start;
            let mut names =
                self.entries.iter().flat_map(|one| one.role.iter().chain(&one.employer));
            (matches!(part.shape, 'A' | 'C') || part.units.contains(&title))
                && !(line.item || line.closed || line.heading || page.is_place(&part.units))
                && !names.any(|name| name.contains(&first))
        })
    }

    fn doubts_dates(&self, entry: &CareerEntry) -> bool {
        match (entry.begun, entry.ended) {
            (Some(begun), Some(PeriodEnd::At(ended))) => {
                // A single date may be only the start.
                let is_single = entry
                    .at
                    .as_ref()
                    .is_some_and(|at| period_of(self.page, self.line(at)).is_none());
                ended.year < begun.year || ended == begun && is_single
            }
            (Some(_), Some(PeriodEnd::Now)) => false,
            // It would be shown as ongoing.
            (Some(_), None) => self.entries.iter().any(|other| other.begun > entry.begun),
            (None, _) => {
                entry.kind == CareerStageKind::Work
                    && self.page.times_in(0..self.page.units.len()) > 0
            }
        }
    }

    /// Whether the entry is under a heading for something else.
    fn doubts_kind(&self, entry: &CareerEntry) -> bool {
        let section = |entry: &CareerEntry| self.line(&entry.place).section;
        let expected = if entry.kind == CareerStageKind::Work { 'W' } else { 'S' };
        let is_in_place =
            |other: &CareerEntry| other.kind == entry.kind && section(other) == expected;
        // A subheading such as "Key projects" may come between two jobs.
        let is_subheading = expected == 'W'
            && !matches!(section(entry), 'S' | 'V' | 'n')
            && entry
                .role
                .as_ref()
                .is_some_and(|role| self.page.has_kind(&self.page.units_of(role), JOB));
        section(entry) != expected && !is_subheading && self.entries.iter().any(is_in_place)
    }

    fn is_weak(&self, name: &Range<usize>, slot: NameSlot) -> bool {
        slot.in_any(&likely(&self.page.units, self.scores, name)) < SCORE_MIN
            || self.is_fragment(name)
    }

    /// Whether a name was cut out of a longer run of capitalised words.
    fn is_fragment(&self, name: &Range<usize>) -> bool {
        let page = self.page;
        let is_name = |at: usize| {
            matches!(page.units[at].shape, 'A' | 'C') && page.units[at].kinds & PLACE == 0
        };
        page.gap(name.start) <= Gap::Joint && is_name(name.start - 1)
            || page.gap(name.end) <= Gap::Joint && is_name(name.end)
    }
}
