//! Index of a CV's employers: their names, and which are current.

use std::collections::BTreeMap;
use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;

use super::super::cv::parser::{self, CareerEntry};
use super::super::text::dates::PeriodEnd;
use super::super::text::{Document, Punctuation};
use super::topic_words::{names, stems};

/// A CV's jobs in text order, each with its first token and its employer's names.
#[derive(Debug, Default)]
pub(super) struct CvEmployers {
    posts: Vec<(usize, Vec<u32>)>,
    /// The names of current employers.
    current: Vec<u32>,
    /// The number of jobs per name.
    by_name: BTreeMap<u32, usize>,
}

impl CvEmployers {
    pub(super) fn of(document: &Document, stints: &[CareerEntry]) -> CvEmployers {
        let mut career = CvEmployers::default();
        for stint in stints {
            let employer = employer(document, stint);
            for name in &employer {
                *career.by_name.entry(*name).or_default() += 1;
            }
            if is_current(document, stints, stint) {
                career.current.extend(&employer);
            }
            career.posts.push((stint.place.start, employer));
        }
        career.posts.sort_by_key(|(start, _)| *start);
        career
    }

    pub(super) fn len(&self) -> usize {
        self.posts.len()
    }

    /// The employer's names for the line that ends at this token.
    pub(super) fn at(&self, end: usize) -> &[u32] {
        let post = self.posts.partition_point(|(start, _)| *start < end);
        post.checked_sub(1).map_or(&[], |post| &self.posts[post].1)
    }

    /// The same, and whether the employer is current.
    pub(super) fn employer(&self, end: usize) -> (&[u32], bool) {
        let names = self.at(end);
        (names, names.iter().any(|name| self.current.contains(name)))
    }

    /// Whether the CV has several jobs at an employer with this name.
    pub(super) fn is_promoted(&self, name: u32) -> bool {
        self.by_name.get(&name).is_some_and(|posts| *posts > 1)
    }
}

/// Whether a job is current: "since 2016", or "2016 –" if nothing started later.
pub(super) fn is_current(document: &Document, all: &[CareerEntry], stint: &CareerEntry) -> bool {
    let open = |at: &Range<usize>| document.tokens[at.end - 1].after == Punctuation::Break;
    let newest = || all.iter().all(|other| other.begun <= stint.begun);
    match stint.ended {
        Some(PeriodEnd::Now) => true,
        Some(PeriodEnd::At(_)) => false,
        None => stint.at.as_ref().is_some_and(open) && newest(),
    }
}

/// The stems of an employer's name; empty for a school.
pub(super) fn employer(document: &Document, stint: &CareerEntry) -> Vec<u32> {
    let Some(words) = stint.employer.clone().filter(|_| stint.kind == CareerStageKind::Work) else {
        return Vec::new();
    };
    // Ignore towns: returning to Tartu does not mean returning to its observatory.
    let town = |at: &usize| parser::is_place(document.fold_at(*at));
    let own = |words: Range<usize>| words.filter(|at| !town(at));
    let capitals: Vec<u32> =
        own(words.clone()).flat_map(|at| names(document, at..at + 1)).collect();
    // "STUDIO KWARTEL"
    if capitals.is_empty() {
        own(words).flat_map(|at| stems(document, at..at + 1)).collect()
    } else {
        capitals
    }
}
