//! Contradictions in team size at an employer and in years of experience.
//!
//! If one text gives two values for the same thing, they are taken as different times or subsets,
//! and neither is compared.

use std::collections::BTreeMap;
use std::ops::Range;

use greenroom_domain::limit;

use super::super::scoring::signals::{Amount, AmountUnit, amounts};
use super::super::text::lexicon::{WordClass, WordList};
use super::super::text::{Document, Punctuation};
use super::Clash;
use super::clauses::OPEN;
use super::denials::FRONT;
use super::employer_index::CvEmployers;
use super::topic_words::{is_loose, names, stems};
use super::workplace_counts::ABOUT;

/// The numbers of one text.
#[derive(Debug, Default)]
pub(super) struct NumberClaims {
    all: Vec<NumberClaim>,
    /// Index by kind and a nearby word; `None` if the text gives several values.
    by_word: BTreeMap<(ClaimKind, u32), Option<usize>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum ClaimKind {
    Team,
    Years,
}

#[derive(Debug)]
struct NumberClaim {
    /// In thousandths.
    value: i64,
    /// The names in its sentence.
    names: Vec<u32>,
    /// It is limited to an occasion: "For the fair I led …"
    aside: bool,
    /// It may be a subset of the team: "I had to let three people go".
    part: bool,
    /// The number of jobs in its CV; 0 outside a CV.
    posts: usize,
    span: (u32, u32),
}

/// Nearby words that mark a number as partial, one of several, or from another time.
const PARTS: WordList = WordList::of(
    "each per every them first then grew from later after before by another other others more \
     between only just extra began start started beginning end once sometimes usually some when \
     project ago old last next within until least most up count include including altogether",
);

/// Words that mark a self-correction.
const CORRECTS: WordList = WordList::of("sorry meant correction misspoke");

/// Words that mark a number that changed.
const GREW: WordList = WordList::of("beginning grew grown grow left");

const LEADS: WordList =
    WordList::of("led lead manage managed supervise supervised headed ran run under had have");
const TEAM: WordList = WordList::of("team crew staff people reports employees");

/// The key that matches any team.
const ANY: u32 = 0;

/// A sentence with more names is a list.
const NAMES_MAX: usize = 10;

/// Tolerance for memory, rounding and elapsed time, in per cent of the larger number.
const NEAR: i64 = 30;

impl NumberClaims {
    /// Extracts the numbers of a text. For a CV, pass its employers.
    pub(super) fn read(document: &Document, career: Option<&CvEmployers>) -> NumberClaims {
        let mut found = NumberClaims::default();
        let mut all = amounts(document).into_iter().peekable();
        for line in document.sentences.iter().take(limit::SENTENCES_COMPARED_MAX) {
            let corrected = line.clone().any(|at| CORRECTS.has(document.fold_at(at)));
            while let Some(amount) = all.next_if(|amount| amount.range.start < line.end) {
                let kind = kind(document, line, &amount, career.is_some());
                let loose = career.is_none() && is_loose(document, amount.range.clone());
                if let Some(kind) = kind.filter(|_| !corrected && !loose) {
                    found.add(document, line, &amount, kind, career);
                }
            }
        }
        found
    }

    fn add(
        &mut self,
        document: &Document,
        line: &Range<usize>,
        amount: &Amount,
        kind: ClaimKind,
        career: Option<&CvEmployers>,
    ) {
        let (about, names) = match kind {
            ClaimKind::Years => (trades(document, line, amount.range.end), Vec::new()),
            ClaimKind::Team => (context_stems(document, line), places(document, line, career)),
        };
        let (value, span) = (amount.value, document.span(line.clone()));
        for word in about {
            let known = self.by_word.entry((kind, word)).or_insert(Some(self.all.len()));
            let same = |at: &usize| self.all.get(*at).is_none_or(|other| other.value == value);
            *known = known.filter(same);
        }
        let aside = FRONT.has(document.fold_at(line.start));
        let part = kind == ClaimKind::Team && career.is_none() && !is_whole_team(document, amount);
        let posts = career.map_or(0, CvEmployers::len);
        self.all.push(NumberClaim { value, names, aside, part, posts, span });
    }

    pub(super) fn compare(&self, before: &NumberClaims) -> Vec<Clash> {
        let clash = |(about, now): (&(ClaimKind, u32), &Option<usize>)| {
            let then = &before.all[(*before.by_word.get(about)?)?];
            let now = &self.all[(*now)?];
            let (difference, larger) = ((then.value - now.value).abs(), then.value.max(now.value));
            let some = now.part && now.value < then.value;
            let far = difference >= 2_000 && difference * 100 > larger * NEAR && !some;
            let rule = match about.0 {
                ClaimKind::Team => "number.team_size",
                ClaimKind::Years => "number.experience",
            };
            (far && then.has_same_workplace(now, *about)).then_some(Clash {
                before: then.span,
                now: now.span,
                rule,
            })
        };
        self.by_word.iter().filter_map(clash).collect()
    }
}

impl NumberClaim {
    /// Whether both refer to the same workplace. Years of experience apply across workplaces.
    fn has_same_workplace(&self, now: &NumberClaim, (kind, word): (ClaimKind, u32)) -> bool {
        if kind == ClaimKind::Years || self.names.iter().any(|name| now.names.contains(name)) {
            return true;
        }
        let elsewhere = now.aside || !self.names.is_empty() && !now.names.is_empty();
        // A CV with one job needs no name. Between answers, another shared word is enough.
        !elsewhere && (self.posts == 1 || self.posts == 0 && word != ANY)
    }
}

/// What a number counts, if it is of a kind that is compared.
fn kind(document: &Document, line: &Range<usize>, amount: &Amount, cv: bool) -> Option<ClaimKind> {
    let continues = |at: &usize| document.tokens[*at].after < Punctuation::Comma;
    let before = (line.start..amount.range.start).rev().take(8).take_while(continues).last();
    let following = (amount.range.end - 1..line.end - 1).take(3).take_while(continues).last();
    let start = before.unwrap_or(amount.range.start);
    let near = start..following.map_or(amount.range.end, |at| at + 2);
    let has = |list: &WordList| near.clone().any(|at| list.has(document.fold_at(at)));
    let mine = || {
        near.clone().any(|at| {
            let next = document.fold_at(at + 1);
            match document.fold_at(at) {
                "me" => true,
                "my" => TEAM.has(next),
                _ => document.bits_at(at).any(WordClass::I) && LEADS.has(next),
            }
        })
    };
    // "Two people at first, and six by the end"; "ten, no, five"
    let grew = || {
        line.clone().any(|at| {
            let next = document.fold_at(at + 1);
            match document.fold_at(at) {
                "at" => next == "first",
                "first" => matches!(next, "year" | "months" | "month"),
                "no" => document.tokens[at].after == Punctuation::Comma,
                word => GREW.has(word),
            }
        })
    };
    let has_who = (amount.range.end..line.end).take(5).any(|at| document.fold_at(at) == "who");
    let within = amount.range.start > 0 && document.fold_at(amount.range.start - 1) == "in";
    match amount.unit {
        _ if within || has_who || has(&PARTS) || has(&OPEN) => None,
        AmountUnit::Period(_) if line.clone().any(|at| document.fold_at(at) == "when") => None,
        AmountUnit::Period(_) => {
            document.fold_at(amount.range.end - 1).starts_with("year").then_some(ClaimKind::Years)
        }
        AmountUnit::People(_) | AmountUnit::Bare if grew() => None,
        AmountUnit::People(_) | AmountUnit::Bare if mine() || cv && (has(&TEAM) || has(&LEADS)) => {
            Some(ClaimKind::Team)
        }
        _ => None,
    }
}

/// Whether the number is the whole team: "a team of six", "I had about twenty people under me".
fn is_whole_team(document: &Document, amount: &Amount) -> bool {
    let word = |at: usize| document.fold_at(at);
    let Some(at) = (0..amount.range.start).rev().find(|at| !ABOUT.has(word(*at))) else {
        return false;
    };
    LEADS.has(word(at)) || word(at) == "of" && at > 0 && TEAM.has(word(at - 1))
}

/// The sentence's distinctive stems, without words like "led" and "team" that every such claim has.
fn context_stems(document: &Document, line: &Range<usize>) -> Vec<u32> {
    let is_distinctive = |at: &usize| {
        let word = document.fold_at(*at);
        !LEADS.has(word) && !TEAM.has(word)
    };
    let words = line.clone().filter(is_distinctive).flat_map(|at| stems(document, at..at + 1));
    words.chain([ANY]).collect()
}

/// The names in the sentence, plus the CV entry's employer. Employers with several jobs are
/// excluded, because of promotions.
fn places(document: &Document, line: &Range<usize>, career: Option<&CvEmployers>) -> Vec<u32> {
    let mut found = names(document, line.clone());
    if let Some(career) = career {
        found.extend(career.at(line.end));
        found.retain(|name| !career.is_promoted(*name));
    }
    found.truncate(NAMES_MAX);
    found
}

/// What the years were spent on: "I've been a physio", "as a physio", "worked with Go". "Years of
/// welding" takes precedence.
fn trades(document: &Document, line: &Range<usize>, after: usize) -> Vec<u32> {
    if document.fold_at(after) == "of" && document.fold_at(after + 1) != "experience" {
        return stems(document, after + 1..(after + 2).min(line.end));
    }
    let trade = |at: usize| {
        let next = document.fold_at(at + 1);
        let words = match document.fold_at(at) {
            "i'm" | "am" | "been" | "as" if matches!(next, "a" | "an") => at + 2..at + 4,
            "of" | "with" | "in" => at + 1..at + 2,
            _ => return Vec::new(),
        };
        stems(document, words.start.min(line.end)..words.end.min(line.end))
    };
    line.clone().flat_map(trade).collect()
}
