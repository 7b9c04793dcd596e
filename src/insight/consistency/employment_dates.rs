//! Contradictions in employment dates, between answers and the CV or between two answers.
//!
//! Only employers with dates in the CV are checked, and only times that no job there allows. An
//! earlier date near another job's start is skipped unless the wording is explicit, because the CV
//! may have been misparsed.

mod mentions;

use std::collections::BTreeMap;
use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;
use mentions::{employers, rises, times};

use super::super::cv::parser::{self, CareerEntry, EmployerMention, TenureClaim};
use super::super::text::dates::{PeriodEnd, YearMonth};
use super::super::text::{Document, Punctuation};
use super::Clash;
use super::employer_index::{employer, is_current};
use super::employment_statements::{PLAIN, is_aside, is_one_event, now, own, plain};
use super::tenure::{self, Tenure};
use super::topic_words::{is_loose, names};

/// A CV's tenures by employer name, or an answer's claims about dates.
#[derive(Debug, Default)]
pub(super) struct EmploymentDates {
    posts: BTreeMap<u32, EmployerTenure>,
    /// Years in which a job started.
    changes: Vec<i64>,
    claims: Vec<DateClaim>,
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
    shortest: i64,
    /// The first and last month of each job, since a claim may refer to just one.
    edges: Vec<i64>,
    span: (u32, u32),
}

/// A claim about the employer with these names.
#[derive(Debug)]
struct DateClaim {
    names: Vec<u32>,
    /// The names without towns: two moves to Leeds need not involve the same employer.
    employer_names: Vec<u32>,
    what: DateClaimKind,
    /// The wording is unambiguous.
    plain: bool,
    /// Promotion dates in the same sentence. The CV's entry may start at one of them.
    promotions: Vec<YearMonth>,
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
const MENTIONS_MAX: usize = 20;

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
                _ if is_current(document, stints, stint) => None,
                _ => continue,
            };
            if stint.kind == CareerStageKind::Work {
                found.changes.push(from.year);
            }
            let span = document.span(stint.place.clone());
            for name in employer(document, stint) {
                let shortest = to.map_or(i64::MAX, |to| to - first(from) + 1);
                let edges = [Some(first(from)), to].into_iter().flatten().collect();
                let post = EmployerTenure { from: first(from), to, shortest, edges, span };
                let Some(all) = found.posts.get_mut(&name) else {
                    found.posts.insert(name, post);
                    continue;
                };
                all.shortest = all.shortest.min(post.shortest);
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
        let mut claims = Self::claims(document, &employers, &times);
        claims.extend(since(document, asked, &times));
        let lengths = times.iter().filter_map(|(time, what)| match what {
            DateClaimKind::For(months) => Some((time.clone(), *months)),
            _ => None,
        });
        EmploymentDates {
            claims,
            tenures: tenure::find(document, &employers, lengths),
            ..EmploymentDates::default()
        }
    }

    fn claims(
        document: &Document,
        employers: &[(Range<usize>, Vec<u32>)],
        times: &[(Range<usize>, DateClaimKind)],
    ) -> Vec<DateClaim> {
        let mut claims = Vec::new();
        for (place, names) in employers {
            let mut add_claim = |what, until: &Range<usize>, plain: bool| {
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
                let promotions = times.iter().filter(|_| rises).filter_map(within).collect();
                // "I became a partner at X in 2018"
                let what = match what {
                    DateClaimKind::Began(date) if rises => DateClaimKind::In(date),
                    what => what,
                };
                let town = |at: &usize| parser::is_place(document.fold_at(*at));
                let employer_names = place.clone().filter(|at| !town(at));
                let employer_names =
                    employer_names.flat_map(|at| self::names(document, at..at + 1)).collect();
                let (names, span) = (names.clone(), document.span(words));
                claims.push(DateClaim { names, employer_names, what, plain, promotions, span });
            };
            if let Some(is_there) = now(document, place) {
                let what = if is_there { DateClaimKind::Still } else { DateClaimKind::Gone };
                add_claim(what, place, true);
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
                let weighed = || {
                    if own { parser::classify_tenure(document, &mention) } else { TenureClaim::Not }
                };
                let tenure_claim = plain.unwrap_or_else(weighed);
                let what = match (tenure_claim, *what) {
                    (TenureClaim::There, what @ DateClaimKind::In(_)) => what,
                    // "I left X, where I had begun in 2012" describes two events.
                    (TenureClaim::Began | TenureClaim::Left, _)
                        if !is_one_event(document, &mention) =>
                    {
                        continue;
                    }
                    (TenureClaim::Began, DateClaimKind::In(date)) => DateClaimKind::Began(date),
                    (TenureClaim::Left, DateClaimKind::In(date)) => DateClaimKind::Left(date),
                    (TenureClaim::Stayed, what) => what,
                    _ => continue,
                };
                add_claim(what, time, plain.is_some());
            }
        }
        claims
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
        let clash = |claim: &DateClaim| {
            let post = claim.names.iter().find_map(|name| before.posts.get(name))?;
            let rule = post.against(claim.what)?;
            // Another job starts near that time, so the CV may have been misparsed.
            let near =
                |date: YearMonth| before.changes.iter().any(|one| one.abs_diff(date.year) < 2);
            let known = match claim.what {
                DateClaimKind::In(date) | DateClaimKind::Began(date) => {
                    !claim.plain && rule == "date.start" && near(date)
                }
                _ => false,
            };
            let is_promotion = rule == "date.start"
                && claim.promotions.iter().any(|date| post.changes_near(*date));
            (!known && !is_promotion).then_some(Clash { before: post.span, now: claim.span, rule })
        };
        let with_cv = self.claims.iter().filter_map(clash);
        with_cv.chain(self.claims.iter().filter_map(|claim| claim.against(before))).collect()
    }

    /// The only claim of this kind about an employer. Two would mean that the speaker returned.
    fn only(
        &self,
        employer_names: &[u32],
        is: fn(DateClaimKind) -> Option<YearMonth>,
    ) -> Option<(YearMonth, &DateClaim)> {
        let of = |claim: &&DateClaim| {
            claim.plain && claim.employer_names.iter().any(|name| employer_names.contains(name))
        };
        let mut found =
            self.claims.iter().filter(of).filter_map(|claim| Some((is(claim.what)?, claim)));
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
        let (then, claim) = before.only(&self.employer_names, is)?;
        let is_before = |a, b| last(a) + EDGE_MONTHS < first(b);
        let clash = Clash { before: claim.span, now: self.span, rule };
        (self.plain && (is_before(then, date) || is_before(date, then))).then_some(clash)
    }
}

impl EmployerTenure {
    /// Whether a job there started or ended around this date.
    fn changes_near(&self, date: YearMonth) -> bool {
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
            DateClaimKind::Began(date) | DateClaimKind::Left(date) if self.changes_near(date) => {
                None
            }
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
                let shorter = months * 5 + EDGE_MONTHS * 5 < self.shortest * 3;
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
    let is_reply = !asked.is_empty() && short && alone && own().any(|word| word == "since");
    is_reply.then(|| DateClaim {
        names: asked.to_vec(),
        employer_names: Vec::new(),
        what: DateClaimKind::Began(date),
        plain: true,
        promotions: Vec::new(),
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
