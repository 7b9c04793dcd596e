//! Contradictions in employment dates, between answers and the CV or between two answers.
//!
//! Only employers with dates in the CV are checked, and only times that no job there allows. An
//! earlier date near another job's start is skipped unless the wording is explicit, because the CV
//! may have been misparsed.

mod mentions;

use std::collections::BTreeMap;
use std::ops::Range;

use greenroom_domain::career::CareerStageKind;
use mentions::{employers, rises, times};

use super::super::cv::parser::{self, CareerEntry, EmployerMention, TenureClaim};
use super::super::text::dates::{PeriodEnd, YearMonth};
use super::super::text::{Document, Punctuation};
use super::Clash;
use super::employer_index::{employer, goes_on};
use super::employment_statements::{PLAIN, is_aside, is_one_event, now, own, plain};
use super::tenure::{self, Tenure};
use super::topic_words::{is_loose, names};

/// A CV's tenures by employer name, or an answer's claims about dates.
#[derive(Debug, Default)]
pub(super) struct EmploymentDates {
    posts: BTreeMap<u32, EmployerTenure>,
    /// Years in which a job started.
    changes: Vec<i64>,
    told: Vec<DateClaim>,
    /// Time at an employer that is mentioned in passing. It may be part of a longer stay.
    tenures: Vec<Tenure>,
}

/// All jobs at one employer, in months.
#[derive(Clone, Debug)]
struct EmployerTenure {
    from: i64,
    /// `None` while one is current.
    to: Option<i64>,
    /// The length of the shortest job, since a claim may refer to just one.
    least: i64,
    /// The first and last month of each job, since a claim may refer to just one.
    edges: Vec<i64>,
    span: (u32, u32),
}

/// A claim about the employer with these names.
#[derive(Debug)]
struct DateClaim {
    names: Vec<u32>,
    /// The names without towns: two moves to Leeds need not involve the same employer.
    firm: Vec<u32>,
    what: DateClaimKind,
    /// The wording is unambiguous.
    plain: bool,
    /// Promotion dates in the same sentence. The CV's entry may start at one of them.
    rose: Vec<YearMonth>,
    span: (u32, u32),
}

#[derive(Clone, Copy, Debug)]
enum DateClaimKind {
    /// Employed there at that date.
    In(YearMonth),
    Began(YearMonth),
    Left(YearMonth),
    /// Employed there for this many months in total.
    For(i64),
    /// Still employed there.
    Still,
    /// No longer employed there.
    Gone,
}

/// Tolerance for dates recalled from memory.
const NEAR_MONTHS: i64 = 6;

/// Tolerance for joining and leaving, which may mean the first day, the notice or a move.
const EDGE_MONTHS: i64 = 12;

/// Maximum names and times per text, since every pair is checked.
const TOLD_MAX: usize = 20;

/// Maximum words before the date in an answer that is just a date.
const OPENING: usize = 3;

impl EmploymentDates {
    pub(super) fn of_cv(document: &Document, stints: &[CareerEntry]) -> EmploymentDates {
        let mut found = EmploymentDates::default();
        for stint in stints {
            let Some(from) = stint.begun else { continue };
            let to = match stint.ended {
                // A single date may be the whole period or only its start.
                Some(PeriodEnd::At(date)) if date == from => continue,
                Some(PeriodEnd::At(date)) => Some(last(date)),
                _ if goes_on(document, stints, stint) => None,
                _ => continue,
            };
            if stint.kind == CareerStageKind::Work {
                found.changes.push(from.year);
            }
            let span = document.span(stint.place.clone());
            for name in employer(document, stint) {
                let least = to.map_or(i64::MAX, |to| to - first(from) + 1);
                let edges = [Some(first(from)), to].into_iter().flatten().collect();
                let post = EmployerTenure { from: first(from), to, least, edges, span };
                let Some(all) = found.posts.get_mut(&name) else {
                    found.posts.insert(name, post);
                    continue;
                };
                all.least = all.least.min(post.least);
                all.edges.extend(post.edges);
                all.from = all.from.min(post.from);
                all.to = all.to.zip(to).map(|(a, b)| a.max(b));
            }
        }
        found
    }

    /// Extracts claims about employers. "There" refers to the one named in the question.
    pub(super) fn of_speech(document: &Document, asked: &[u32]) -> EmploymentDates {
        let (employers, times) = (employers(document, asked), times(document));
        let mut told = Self::claims(document, &employers, &times);
        told.extend(since(document, asked, &times));
        let lengths = times.iter().filter_map(|(time, what)| match what {
            DateClaimKind::For(months) => Some((time.clone(), *months)),
            _ => None,
        });
        EmploymentDates {
            told,
            tenures: tenure::find(document, &employers, lengths),
            ..EmploymentDates::default()
        }
    }

    fn claims(
        document: &Document,
        employers: &[(Range<usize>, Vec<u32>)],
        times: &[(Range<usize>, DateClaimKind)],
    ) -> Vec<DateClaim> {
        let mut told = Vec::new();
        for (place, names) in employers {
            let mut tell = |what, until: &Range<usize>, plain: bool| {
                let (first, last) = (place.start.min(until.start), place.end.max(until.end));
                let of = |at: usize| document.sentences.partition_point(|one| one.end <= at);
                let start = document.sentences[of(first)].start;
                let words = start..document.sentences[of(last - 1)].end;
                if is_loose(document, first..last) || is_aside(document, words.clone()) {
                    return;
                }
                let within = |(at, what): &(Range<usize>, DateClaimKind)| match what {
                    DateClaimKind::In(date) if words.contains(&at.start) => Some(*date),
                    _ => None,
                };
                let rises = rises(document, words.clone());
                let rose = times.iter().filter(|_| rises).filter_map(within).collect();
                // "I became a partner at X in 2018"
                let what = match what {
                    DateClaimKind::Began(date) if rises => DateClaimKind::In(date),
                    what => what,
                };
                let town = |at: &usize| parser::is_place(document.fold_at(*at));
                let firm = place.clone().filter(|at| !town(at));
                let firm = firm.flat_map(|at| self::names(document, at..at + 1)).collect();
                let (names, span) = (names.clone(), document.span(words));
                told.push(DateClaim { names, firm, what, plain, rose, span });
            };
            match now(document, place) {
                Some(true) => tell(DateClaimKind::Still, place, true),
                Some(false) => tell(DateClaimKind::Gone, place, true),
                None => {}
            }
            for (time, what) in times {
                let length = matches!(what, DateClaimKind::For(_));
                // A duration ("nine years there") must follow the name or share its sentence.
                let ends = |at: usize| document.tokens[at].after >= Punctuation::Stop;
                if length && time.end <= place.start && (time.start..place.start).any(ends) {
                    continue;
                }
                let mention = EmployerMention { name: place.clone(), time: time.clone(), length };
                let plain = plain(document, &mention);
                // "My manager joined X in 2010"
                let own = own(document, &mention);
                let weighed =
                    || if own { parser::stay(document, &mention) } else { TenureClaim::Not };
                let stay = plain.unwrap_or_else(weighed);
                let mut tell = |what, time| tell(what, time, plain.is_some());
                match (stay, *what) {
                    (TenureClaim::There, what @ DateClaimKind::In(_)) => tell(what, time),
                    // "I left X, where I had begun in 2012" describes two events.
                    (TenureClaim::Began | TenureClaim::Left, _)
                        if !is_one_event(document, &mention) => {}
                    (TenureClaim::Began, DateClaimKind::In(date)) => {
                        tell(DateClaimKind::Began(date), time)
                    }
                    (TenureClaim::Left, DateClaimKind::In(date)) => {
                        tell(DateClaimKind::Left(date), time)
                    }
                    (TenureClaim::Stayed, what) => tell(what, time),
                    _ => {}
                }
            }
        }
        told
    }

    /// The tenures that are longer than the CV allows.
    pub(super) fn tenures(&self, before: &EmploymentDates) -> Vec<Clash> {
        let clash = |tenure: &Tenure| {
            let post = tenure.names.iter().find_map(|name| before.posts.get(name))?;
            let is_longer = tenure.months > post.to? - post.from;
            let rule = post.against(DateClaimKind::For(tenure.months)).filter(|_| is_longer)?;
            Some(Clash { before: post.span, now: tenure.span, rule })
        };
        self.tenures.iter().filter_map(clash).collect()
    }

    pub(super) fn compare(&self, before: &EmploymentDates) -> Vec<Clash> {
        let clash = |told: &DateClaim| {
            let post = told.names.iter().find_map(|name| before.posts.get(name))?;
            let rule = post.against(told.what)?;
            // Another job starts near that time, so the CV may have been misparsed.
            let near =
                |date: YearMonth| before.changes.iter().any(|one| one.abs_diff(date.year) < 2);
            let known = match told.what {
                DateClaimKind::In(date) | DateClaimKind::Began(date) => {
                    !told.plain && rule == "date.start" && near(date)
                }
                _ => false,
            };
            let rose = rule == "date.start" && told.rose.iter().any(|date| post.turns(*date));
            (!known && !rose).then_some(Clash { before: post.span, now: told.span, rule })
        };
        let with_cv = self.told.iter().filter_map(clash);
        with_cv.chain(self.told.iter().filter_map(|told| told.against(before))).collect()
    }

    /// The only claim of this kind about an employer. Two would mean that the speaker returned.
    fn only(
        &self,
        firm: &[u32],
        is: fn(DateClaimKind) -> Option<YearMonth>,
    ) -> Option<(YearMonth, &DateClaim)> {
        let of = |told: &&DateClaim| told.plain && told.firm.iter().any(|name| firm.contains(name));
        let mut found = self.told.iter().filter(of).filter_map(|told| Some((is(told.what)?, told)));
        found.next().filter(|_| found.next().is_none())
    }
}

impl DateClaim {
    /// Compares joining and leaving dates between two answers.
    fn against(&self, before: &EmploymentDates) -> Option<Clash> {
        let came = |what| if let DateClaimKind::Began(date) = what { Some(date) } else { None };
        let left = |what| if let DateClaimKind::Left(date) = what { Some(date) } else { None };
        let (is, date, rule): (fn(DateClaimKind) -> Option<YearMonth>, _, _) = match self.what {
            DateClaimKind::Began(date) => (came, date, "date.start"),
            DateClaimKind::Left(date) => (left, date, "date.end"),
            _ => return None,
        };
        let (then, told) = before.only(&self.firm, is)?;
        let apart = |a, b| last(a) + EDGE_MONTHS < first(b);
        let clash = Clash { before: told.span, now: self.span, rule };
        (self.plain && (apart(then, date) || apart(date, then))).then_some(clash)
    }
}

impl EmployerTenure {
    /// Whether a job there started or ended around this date.
    fn turns(&self, date: YearMonth) -> bool {
        let near =
            |edge: &i64| first(date) - NEAR_MONTHS <= *edge && *edge <= last(date) + NEAR_MONTHS;
        self.edges.iter().any(near)
    }

    /// The rule that this claim violates, if any.
    fn against(&self, what: DateClaimKind) -> Option<&'static str> {
        let ended = |by: i64| self.to.is_some_and(|to| to < by);
        match what {
            DateClaimKind::In(date) | DateClaimKind::Began(date) | DateClaimKind::Left(date)
                if last(date) + NEAR_MONTHS < self.from =>
            {
                Some("date.start")
            }
            // Only a date with a month gets a tolerance after the end.
            DateClaimKind::In(date) | DateClaimKind::Began(date)
                if ended(first(date) - date.month.map_or(0, |_| NEAR_MONTHS)) =>
            {
                Some("date.end")
            }
            DateClaimKind::Left(date) if ended(first(date) - NEAR_MONTHS) => Some("date.end"),
            DateClaimKind::Began(date) | DateClaimKind::Left(date) if self.turns(date) => None,
            DateClaimKind::Began(date) if self.from + EDGE_MONTHS < first(date) => {
                Some("date.start")
            }
            DateClaimKind::Left(date) if self.to.is_none_or(|to| last(date) + EDGE_MONTHS < to) => {
                Some("date.end")
            }
            DateClaimKind::Still if self.to.is_some() => Some("date.end"),
            DateClaimKind::Gone if self.to.is_none() => Some("date.end"),
            DateClaimKind::For(months) => {
                let stayed = self.to? - self.from + 1;
                let longer = months * 4 > stayed * 5 + EDGE_MONTHS * 4;
                let shorter = months * 5 + EDGE_MONTHS * 5 < self.least * 3;
                (longer || shorter).then_some("date.length")
            }
            _ => None,
        }
    }
}

/// "How long have you been at X?" "Since 2018."
fn since(
    document: &Document,
    asked: &[u32],
    times: &[(Range<usize>, DateClaimKind)],
) -> Option<DateClaim> {
    let (time, what) = times.iter().min_by_key(|(time, _)| time.start)?;
    let own = || (0..time.start).map(|at| document.fold_at(at));
    let short = own().count() <= OPENING && own().all(|word| PLAIN.has(word));
    let alone = document.tokens[time.end - 1].after >= Punctuation::Comma;
    let DateClaimKind::In(date) = *what else { return None };
    let told = !asked.is_empty() && short && alone && own().any(|word| word == "since");
    told.then(|| DateClaim {
        names: asked.to_vec(),
        firm: Vec::new(),
        what: DateClaimKind::Began(date),
        plain: true,
        rose: Vec::new(),
        span: document.span(document.sentence_at(time.start)),
    })
}

/// The first month that a date can mean.
fn first(date: YearMonth) -> i64 {
    date.year * 12 + date.month.unwrap_or(1)
}

/// The last month that a date can mean.
fn last(date: YearMonth) -> i64 {
    date.year * 12 + date.month.unwrap_or(12)
}
