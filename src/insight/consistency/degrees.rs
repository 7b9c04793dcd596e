//! Contradictions about academic degrees, held or unfinished.

use std::ops::Range;

use super::super::text::lexicon::{WordClass, WordList};
use super::super::text::{Document, Punctuation};
use super::Clash;
use super::topic_words::is_loose;

/// The claims about degrees in one text.
#[derive(Debug, Default)]
pub(super) struct Degrees {
    all: Vec<DegreeClaim>,
    /// Whether the text has a qualification that may be a degree.
    maybe: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum DegreeLevel {
    /// Any degree.
    Degree,
    Master,
    Doctor,
}

#[derive(Debug)]
struct DegreeClaim {
    level: DegreeLevel,
    finished: bool,
    span: (u32, u32),
}

const DOCTOR: WordList = WordList::of("phd doctorate dphil");
const MASTER: WordList =
    WordList::of("master's masters msc mba llm meng ma med mphil mtech mph mres mfa msw");
const DEGREE: WordList = WordList::of("degree bachelor bachelor's bsc beng llb bcom ba bed bfa");

/// Qualifications that may be degrees in other countries. They suppress findings of a missing
/// degree.
const MAYBE: WordList =
    WordList::of("dipl ms md jd edd bs diploma diplom licenciatura laurea magister graduated");

/// Words that mark studies as unfinished.
const OPEN: WordList = WordList::of(
    "not no without unfinished incomplete never studies student candidate expected ongoing since \
     first year",
);

const COMPLETION_VERBS: WordList =
    WordList::of("finished got took did have completed defended hold passed had do");

impl Degrees {
    pub(super) fn of_cv(document: &Document) -> Degrees {
        let mut found = Vec::new();
        for line in &document.sentences {
            let level = line.clone().filter_map(|at| level(document, at)).max();
            if let Some(level) = level {
                let open = line.clone().any(|at| OPEN.has(document.fold_at(at)));
                found.push(DegreeClaim {
                    level,
                    finished: !open,
                    span: document.span(line.clone()),
                });
            }
        }
        let driving =
            |at: usize| at > 0 && document.tokens[at].capital && !document.tokens[at - 1].capital;
        let maybe = |at: usize| {
            let word = document.fold_at(at);
            MAYBE.has(word) || word == "licence" && driving(at)
        };
        let maybe = (0..document.tokens.len()).any(maybe);
        Degrees { all: found, maybe }
    }

    pub(super) fn of_speech(document: &Document) -> Degrees {
        let mut found = Vec::new();
        for line in &document.sentences {
            if let Some(finished) = studied(document, line) {
                found.push(DegreeClaim {
                    level: DegreeLevel::Degree,
                    finished,
                    span: document.span(line.clone()),
                });
                continue;
            }
            let Some(at) = line.clone().find(|at| level(document, *at).is_some()) else { continue };
            let Some(level) = level(document, at) else { continue };
            if let Some(finished) = claims(document, line, at) {
                found.push(DegreeClaim { level, finished, span: document.span(line.clone()) });
            }
        }
        Degrees { all: found, maybe: false }
    }

    pub(super) fn compare(&self, before: &Degrees) -> Vec<Clash> {
        let clash = |now: &DegreeClaim| {
            let done = before.all.iter().filter(|then| then.finished);
            let best = done.max_by_key(|then| then.level);
            let then = match (now.finished, best) {
                (true, Some(best)) if best.level < now.level && !before.maybe => best,
                (true, None) if !before.maybe => before.all.first()?,
                (false, Some(best)) if best.level >= now.level => best,
                _ => return None,
            };
            Some(Clash { before: then.span, now: now.span, rule: "study.degree" })
        };
        self.all.iter().filter_map(clash).collect()
    }
}

fn level(document: &Document, at: usize) -> Option<DegreeLevel> {
    let (word, next) = (document.fold_at(at), document.fold_at(at + 1));
    let joint = document.tokens.get(at).is_some_and(|token| token.after == Punctuation::Joint);
    Some(match word {
        "ph" if joint && next == "d" => DegreeLevel::Doctor,
        "m" if joint && matches!(next, "sc" | "a" | "eng") => DegreeLevel::Master,
        "b" if joint && matches!(next, "sc" | "a" | "eng" | "com") => DegreeLevel::Degree,
        // "Master of Arts", but not "scrum master".
        "master" if matches!(next, "of" | "in" | "degree" | "thesis") => DegreeLevel::Master,
        word if DOCTOR.has(word) => DegreeLevel::Doctor,
        word if MASTER.has(word) => DegreeLevel::Master,
        word if DEGREE.has(word) => DegreeLevel::Degree,
        _ => return None,
    })
}

/// Whether the speaker claims (`true`) or denies (`false`) having this degree.
fn claims(document: &Document, line: &Range<usize>, at: usize) -> Option<bool> {
    const WORD_DISTANCE_MAX: usize = 5;
    let word = |at: usize| document.fold_at(at);
    let start = (line.start..at)
        .rev()
        .take(WORD_DISTANCE_MAX)
        .take_while(|at| document.tokens[*at].after < Punctuation::Comma)
        .last()?;
    // "I don't have a degree from it"
    let more = document.tokens[at].after < Punctuation::Comma && word(at + 2) == "it";
    if more || is_loose(document, at..at + 1) || word(at + 1) == "students" {
        return None;
    }
    let before = start..at;
    let got = before.clone().rev().find(|at| COMPLETION_VERBS.has(word(*at)))?;
    let subject =
        (line.start..got).rev().take(3).find(|at| document.bits_at(*at).any(WordClass::I));
    let subject = subject?;
    let not = (subject..at).any(|at| document.bits_at(at).any(WordClass::NOT));
    // Skip "a boss with a PhD", "a year of a master's" and "no teaching degree".
    let mut between = got + 1..at;
    let other = between.clone().any(|at| document.bits_at(at).any(WordClass::PREPOSITION));
    let one = not && between.any(|at| !document.bits_at(at).any(WordClass::FUNCTION));
    (!other && !one).then_some(!not)
}

/// "I graduated in law", "I never went to university".
fn studied(document: &Document, line: &Range<usize>) -> Option<bool> {
    line.clone().skip(1).find_map(|at| {
        let word = |far: usize| document.fold_at(at + far);
        let is_i = |far: usize| at >= far && document.bits_at(at - far).any(WordClass::I);
        match (word(0), word(1), word(2), word(3)) {
            ("graduated", "in" | "from", next, _) if is_i(1) && next != "school" => Some(true),
            ("never", "went", "to", "university") if is_i(1) => Some(false),
            ("never", "studied", ..) if is_i(1) => Some(false),
            _ => None,
        }
    })
}
