//! The career that a CV tells: posts and studies with title, employer and dates.
//!
//! People lay a CV out in more ways than anybody can write rules for, so what a word is was learned
//! from model-written, model-labelled CVs (`assets/careers`): a linear model over the word, those
//! beside it, the marks around it and the place of its line. `posts` and `pairs` put titles and
//! employers to times.

mod gap;
pub mod lab;
mod model;
mod names;
mod page;
mod pairs;
mod posts;
mod seen;
mod stays;
mod words;

use std::ops::Range;
use std::sync::LazyLock;

use super::calibration::built_in::unpacked;
use super::dates::{Date, End};
use super::text::Document;
use crate::domain::career::Kind;
pub(super) use stays::{Mention, Stay};

use model::Models;
use page::Page;
use posts::Posts;

/// A stage with its words as tokens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Found {
    pub(super) kind: Kind,
    pub(super) role: Option<Range<usize>>,
    pub(super) employer: Option<Range<usize>>,
    pub(super) begun: Option<Date>,
    /// Nothing where it is not told.
    pub(super) ended: Option<End>,
    /// Where its time stands.
    pub(super) at: Option<Range<usize>>,
    /// All of its own words, or its time alone where they stand far apart.
    pub(super) place: Range<usize>,
}

static MODELS: LazyLock<Models> = LazyLock::new(|| {
    Models::parse(&unpacked(include_bytes!(concat!(env!("OUT_DIR"), "/careers-1"))))
});

/// The stages that a CV tells, in the order of the text.
pub(super) fn read(document: &Document) -> Vec<Found> {
    let page = Page::read(document);
    let (said, pieces) = MODELS.words(&page);
    let mut found = Posts::of(&page, &said, &pieces).read(MODELS.posts());
    let is_new = |post: &Found, found: &[Found]| {
        let apart = |one: &Range<usize>| one.end <= post.place.start || post.place.end <= one.start;
        let own = |one: &Found| {
            [&one.role, &one.employer].into_iter().flatten().all(apart) && apart(&one.place)
        };
        found.iter().all(own)
    };
    let undated = pairs::undated(&page, &pieces, !found.is_empty()).into_iter();
    let more: Vec<Found> = undated.filter(|post| is_new(post, &found)).collect();
    found.extend(more);
    found.sort_by_key(|post| post.place.start);
    let all = found.clone();
    found.retain(|post| !post.is_whole_time(&all) && !page.is_running(post.place.start));
    found
}

impl Found {
    /// Whether this is no post of its own but the time of all at an employer, with one's title:
    /// "Hotel Bristol, 2011 to 2023", and below it the posts there.
    fn is_whole_time(&self, all: &[Found]) -> bool {
        let end = |post: &Found| match post.ended? {
            End::At(date) => Some((date.year, date.month.unwrap_or(12))),
            End::Now => Some((i64::MAX, 0)),
        };
        let others =
            || all.iter().filter(|other| *other != self && other.employer == self.employer);
        let within = |other: &Found| {
            other.role == self.role && other.begun >= self.begun && end(other) <= end(self)
        };
        // Otherwise it alone tells when somebody came.
        let is_first = || others().any(|other| other.begun == self.begun);
        let dated = self.role.is_some() && self.begun.is_some() && self.ended.is_some();
        dated && others().any(within) && is_first()
    }
}

/// What is surely said of an employer and a time.
pub(super) fn stay(document: &Document, mention: &Mention) -> Stay {
    MODELS.stays().stay(document, mention)
}

/// Whether a word is the name of a town or a country.
pub(super) fn is_place(folded: &str) -> bool {
    words::kinds(folded) & words::PLACE > 0
}
