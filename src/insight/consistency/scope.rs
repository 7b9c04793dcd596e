//! Recognises two figures that count different things: two roles, or a part and its total.
//!
//! The rules link figures by one shared word, so they report "eight years as a chef" against "three
//! years as a sous chef". A calibration's results never change, so this runs after them.

use std::collections::BTreeSet;
use std::ops::Range;

use greenroom_domain::interviews::analysis::Conflict;

use super::super::scoring::signals::{Amount, AmountUnit, amounts};
use super::super::text::lexicon::{Lexicon, WordList};
use super::super::text::{Document, Punctuation};
use super::topic_words::all_stems;

/// Words that make a title another job.
const RANKS: WordList = WordList::of(
    "acting aide apprentice assistant associate chief commis deputy director executive head intern \
     junior lead manager principal senior sous student supervisor trainee vice volunteer",
);

/// Words that do not narrow what a figure counts.
const GENERAL: WordList = WordList::of(
    "actually almost already altogether career certified employed employees experience fact field \
     good industry job least licensed life months nearly now overall people point profession \
     professional professionally qualified registered roughly staff team total trade work worked \
     working year years",
);

/// Words before a role, a subject or a place.
const OPENERS: WordList = WordList::of("am as at been for i'm in of on was with");
const ARTICLES: WordList = WordList::of("a an the their our");

/// Every pair of figures is compared, and a quote with more is a list.
const FIGURES_MAX: usize = 8;

/// Words further from a figure do not describe it.
const REACH_WORDS: usize = 14;

/// A number, and the stems that say what it counts.
struct Figure {
    value: i64,
    scope: BTreeSet<u32>,
    ranks: BTreeSet<u32>,
    /// All stems around it.
    context: BTreeSet<u32>,
}

/// Whether both quotes of a conflict can be true, because they count different things.
pub(crate) fn differs(lexicon: &Lexicon, conflict: &Conflict) -> bool {
    let differs: fn(&Document, &Document, bool) -> bool = match conflict.rule.as_str() {
        "number.experience" => |a, b, _| years_differ(a, b),
        "date.length" => |a, b, _| is_part_of_job(a, b),
        "number.team_size" => teams_differ,
        _ => return false,
    };
    let [a, b] = [&conflict.a, &conflict.b].map(|quote| Document::read(lexicon, &quote.text));
    differs(&a, &b, conflict.a.source == "cv")
}

fn years_differ(a: &Document, b: &Document) -> bool {
    all_pairs(&periods(a), &periods(b), |a, b| {
        let is_other_rank = !a.ranks.is_subset(&b.context) || !b.ranks.is_subset(&a.context);
        a.value == b.value || is_other_rank || a.is_part_of(b) || b.is_part_of(a)
    })
}

/// "Two years at X in the pastry section", against eight years at X in the CV.
fn is_part_of_job(entry: &Document, answer: &Document) -> bool {
    let years = (0..entry.tokens.len()).filter_map(|at| entry.fold_at(at).parse::<i64>().ok());
    let years = years.filter(|year| (1900..2100).contains(year));
    let Some((first, last)) = years.clone().min().zip(years.max()) else { return false };
    let job = Figure::new(entry, (last - first) * 1000, &[], 0..entry.tokens.len());
    all_pairs(&periods(answer), &[job], Figure::is_part_of)
}

/// A CV is taken to give the whole team, whatever it calls its members.
fn teams_differ(a: &Document, b: &Document, a_is_cv: bool) -> bool {
    let [one, other] = [a, b].map(|document| {
        let after_as = (0..document.tokens.len()).filter(|at| document.fold_at(*at) == "as");
        all_stems(document, after_as.flat_map(|at| phrase(document, at)))
    });
    let is_other_role = !one.is_empty() && !other.is_empty() && one != other;
    is_other_role
        || all_pairs(&teams(a), &teams(b), |a, b| b.is_part_of(a) || !a_is_cv && a.is_part_of(b))
}

fn all_pairs(a: &[Figure], b: &[Figure], holds: impl Fn(&Figure, &Figure) -> bool) -> bool {
    let is_read = [a, b].iter().all(|figures| (1..=FIGURES_MAX).contains(&figures.len()));
    is_read && a.iter().all(|a| b.iter().all(|b| holds(a, b)))
}

/// The lengths of time in a quote, in thousandths of a year.
fn periods(document: &Document) -> Vec<Figure> {
    let figure = |amount: Amount| {
        let value = match document.fold_at(amount.range.end - 1) {
            unit if unit.starts_with("year") => amount.value,
            unit if unit.starts_with("month") => amount.value / 12,
            _ => return None,
        };
        let clause = clause(document, &amount);
        Some(Figure::new(document, value, &phrases(document, clause.clone()), clause))
    };
    amounts(document).into_iter().filter_map(figure).collect()
}

/// The head counts in a quote, each with the words for who was counted and where.
fn teams(document: &Document) -> Vec<Figure> {
    let figure = |amount: Amount| {
        let clause = clause(document, &amount);
        let mut scope = phrase(document, amount.range.start);
        scope.extend(phrases(document, amount.range.end..clause.end));
        // The rule has compared the employers already.
        scope.retain(|at| !document.tokens[*at].capital);
        Figure::new(document, amount.value, &scope, clause)
    };
    let is_count = |one: &Amount| matches!(one.unit, AmountUnit::People(_) | AmountUnit::Bare);
    amounts(document).into_iter().filter(is_count).map(figure).collect()
}

/// The words around a figure, up to the next statement on each side.
fn clause(document: &Document, amount: &Amount) -> Range<usize> {
    const JOINS: WordList = WordList::of("and because but including so then where which");
    let goes_on = |at: &usize| !JOINS.has(document.fold_at(*at));
    let Range { start, end } = amount.range;
    let first = (0..start).rev().take(REACH_WORDS).take_while(goes_on).last();
    let last = (end..document.tokens.len()).take(REACH_WORDS).take_while(goes_on).last();
    first.unwrap_or(start)..last.map_or(end, |at| at + 1)
}

/// The roles, subjects and places among these words.
fn phrases(document: &Document, words: Range<usize>) -> Vec<usize> {
    let openers = words.filter(|at| OPENERS.has(document.fold_at(*at)));
    openers.flat_map(|at| phrase(document, at)).collect()
}

/// The content words that directly follow a word, or its article.
fn phrase(document: &Document, opener: usize) -> Vec<usize> {
    let start = opener + 1 + usize::from(ARTICLES.has(document.fold_at(opener + 1)));
    let goes_on = |at: &usize| {
        document.tokens[at - 1].after < Punctuation::Comma && !all_stems(document, [*at]).is_empty()
    };
    let words = (start..document.tokens.len()).take(REACH_WORDS).take_while(goes_on);
    words.filter(|at| !GENERAL.has(document.fold_at(*at))).collect()
}

impl Figure {
    fn new(document: &Document, value: i64, scope: &[usize], context: Range<usize>) -> Figure {
        let stem = |at: &usize| document.tokens[*at].stem;
        Figure {
            value,
            scope: scope.iter().map(stem).collect(),
            ranks: scope.iter().filter(|at| RANKS.has(document.fold_at(**at))).map(stem).collect(),
            context: context.map(|at| stem(&at)).collect(),
        }
    }

    /// Whether it is smaller, and limited by a word that the other lacks.
    fn is_part_of(&self, total: &Figure) -> bool {
        self.value < total.value && !self.scope.is_subset(&total.context)
    }
}
