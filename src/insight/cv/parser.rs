//! CV parser. Extracts jobs and studies with title, employer and dates.
//!
//! CV layouts vary too much for rules, so words are tagged by a linear model trained on
//! model-written, model-labelled CVs (`tests/training/cvs`). Its features are the word, its
//! neighbours, the punctuation and the line's position. `entry_builder` and
//! `title_employer_pairing` then assign titles and employers to dates.

mod doubts;
mod employment_classifier;
mod entry_builder;
mod europass;
mod features;
pub(crate) mod history;
mod layout;
mod layout_job;
mod linkedin;
mod local_dates;
mod local_layout;
pub mod model_training;
mod name_candidates;
mod tagger;
mod title_employer_pairing;
mod untitled;
mod vocabulary;
mod word_gap;

use std::ops::Range;
use std::sync::LazyLock;

pub use doubts::Doubt;
pub(crate) use employment_classifier::{EmployerMention, TenureClaim};
use entry_builder::EntryCandidates;
use greenroom_domain::practice::career::CareerStageKind;
use layout::CvPage;
use tagger::{CvModels, CvSegment, PageScores};

use crate::calibration::built_in::unpacked;
use crate::text::Document;
use crate::text::dates::{PeriodEnd, YearMonth};

/// A job or course of study, as token ranges.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CareerEntry {
    pub(crate) kind: CareerStageKind,
    pub(crate) role: Option<Range<usize>>,
    pub(crate) employer: Option<Range<usize>>,
    pub(crate) begun: Option<YearMonth>,
    /// `None` if the CV gives no end.
    pub(crate) ended: Option<PeriodEnd>,
    /// The tokens of its dates.
    pub(crate) at: Option<Range<usize>>,
    /// All of its tokens, or only its dates if its parts are far apart.
    pub(crate) place: Range<usize>,
}

static MODELS: LazyLock<CvModels> = LazyLock::new(|| {
    CvModels::parse(&unpacked(include_bytes!(concat!(env!("OUT_DIR"), "/careers-1"))))
});

/// Extracts the entries of a CV, in text order. Released calibrations depend on the result, so
/// improvements belong in [`history`].
pub(crate) fn read(document: &Document) -> Vec<CareerEntry> {
    let page = CvPage::read(document);
    let (scores, pieces) = MODELS.words(&page);
    entries(&page, &scores, &pieces)
}

fn entries(page: &CvPage<'_>, scores: &PageScores, pieces: &[CvSegment]) -> Vec<CareerEntry> {
    let mut found = EntryCandidates::of(page, scores, pieces).read(MODELS.posts());
    let is_new = |post: &CareerEntry, found: &[CareerEntry]| {
        let is_disjoint =
            |one: &Range<usize>| one.end <= post.place.start || post.place.end <= one.start;
        let own = |one: &CareerEntry| {
            [&one.role, &one.employer].into_iter().flatten().all(is_disjoint)
                && is_disjoint(&one.place)
        };
        found.iter().all(own)
    };
    let undated = title_employer_pairing::undated(page, pieces, !found.is_empty()).into_iter();
    let more: Vec<CareerEntry> = undated.filter(|post| is_new(post, &found)).collect();
    found.extend(more);
    found.sort_by_key(|post| post.place.start);
    let all = found.clone();
    found.retain(|post| !post.is_whole_time(&all) && !page.is_running(post.place.start));
    found
}

impl CareerEntry {
    /// Whether this entry only summarises the total time at an employer: "Hotel Bristol, 2011 to
    /// 2023", followed by the individual jobs.
    fn is_whole_time(&self, all: &[CareerEntry]) -> bool {
        let end = |post: &CareerEntry| match post.ended? {
            PeriodEnd::At(date) => Some((date.year, date.month.unwrap_or(12))),
            PeriodEnd::Now => Some((i64::MAX, 0)),
        };
        let others =
            || all.iter().filter(|other| *other != self && other.employer == self.employer);
        let within = |other: &CareerEntry| {
            other.role == self.role && other.begun >= self.begun && end(other) <= end(self)
        };
        // Keep it if no other entry has its start date.
        let is_first = || others().any(|other| other.begun == self.begun);
        let dated = self.role.is_some() && self.begun.is_some() && self.ended.is_some();
        dated && others().any(within) && is_first()
    }
}

/// Classifies a mention of an employer and a time.
pub(crate) fn classify_tenure(document: &Document, mention: &EmployerMention) -> TenureClaim {
    MODELS.tenure_model().classify_tenure(document, mention)
}

/// Whether a word names a town or a country.
pub(crate) fn is_place(folded: &str) -> bool {
    vocabulary::kinds(folded) & vocabulary::PLACE > 0
}
