//! Parses shares and fractions in words: "halved", "a third less", "one in ten", "half an hour".

use super::{Amount, AmountUnit, counted};
use crate::text::lexicon::{WordClass, WordList, small_number};
use crate::text::{Document, Punctuation};

/// Words after "a third" that make it a share, unlike "a third party".
const SHARE: WordList =
    WordList::of("of less fewer more as lower higher faster slower smaller cheaper");

/// Words after "half" that make it a share, unlike "half past two".
const HALF: WordList = WordList::of("of less the as my our your his her their");

/// The share, factor or fractional duration that starts at this token.
pub(crate) fn share_at(document: &Document, at: usize) -> Option<Amount> {
    let word = document.fold_at(at);
    let (value, unit) = match word {
        // "She doubled up on the late shift"
        "doubled" if document.fold_at(at + 1) != "up" => (100, AmountUnit::Percent),
        "tripled" => (200, AmountUnit::Percent),
        "quadrupled" => (300, AmountUnit::Percent),
        "halved" => (50, AmountUnit::Percent),
        "twice" if document.fold_at(at + 1) == "as" => (2, AmountUnit::Times),
        _ => return one_in(document, at).or_else(|| fraction(document, at)),
    };
    Some(Amount { range: at..at + 1, value: value * 1000, unit })
}

/// "Half of", "by a quarter", "two thirds", "a quarter of an hour".
fn fraction(document: &Document, at: usize) -> Option<Amount> {
    let word = document.fold_at(at);
    let whole_number =
        small_number(word).filter(|(_, multiplies)| !multiplies).map(|(count, _)| count);
    let (count, part) = match word {
        "half" => (1, at),
        "a" => (1, at + 1),
        _ => (whole_number?, at + 1),
    };
    let whole = parts(document.fold_at(part))?;
    // "By nearly a quarter", "by more than half"
    const ABOUT: WordList =
        WordList::of("about almost around just more nearly over roughly than well");
    let before = (0..at).rev().map(|at| document.fold_at(at)).find(|word| !ABOUT.has(word));
    let before = before.unwrap_or_default();
    // "By half-term"
    if document.tokens[part].after == Punctuation::Joint {
        return None;
    }
    let next = document.fold_at(part + 1);
    let article = part + 1 + usize::from(next == "of");
    let period = document.tokens.get(article + 1).filter(|token| token.bits.any(WordClass::PERIOD));
    if let (Some(period), "a" | "an") = (period, document.fold_at(article)) {
        let unit = AmountUnit::Period(period.stem);
        return Some(Amount { range: at..article + 2, value: count * 1000 / whole, unit });
    }
    let share = match word {
        "half" => HALF.has(next) || matches!(before, "by" | "in"),
        // "From a fifth to a twentieth"
        "a" => {
            let ends = next == "to" || document.tokens[part].after >= Punctuation::Comma;
            SHARE.has(next) || before == "by" || matches!(before, "from" | "to") && ends
        }
        _ => true,
    };
    let value = count * 100_000 / whole;
    share.then_some(Amount { range: at..part + 1, value, unit: AmountUnit::Percent })
}

/// The denominator of a fraction word.
fn parts(word: &str) -> Option<i64> {
    Some(match word.trim_end_matches('s') {
        "half" => 2,
        "third" => 3,
        "quarter" => 4,
        "fifth" => 5,
        "tenth" => 10,
        "twentieth" => 20,
        _ => return None,
    })
}

/// "One sheet in ten", "nine out of ten guests".
fn one_in(document: &Document, at: usize) -> Option<Amount> {
    let few = number(document, at)?;
    let noun = !matches!(document.fold_at(at + 1), "in" | "out");
    let link = at + 1 + usize::from(noun);
    let all = match (document.fold_at(link), document.fold_at(link + 1)) {
        ("out", "of") => link + 2,
        ("in", _) => link + 1,
        _ => return None,
    };
    // "One in a hundred"
    let a = document.fold_at(all) == "a";
    let (mut many, mut end) = (if a { 1 } else { number(document, all)? }, all + 1);
    match small_number(document.fold_at(end)) {
        Some((hundred, true)) => (many, end) = (many * hundred, end + 1),
        // "One in twenty-five"
        Some((more @ 1..=9, false)) if many >= 20 && many % 10 == 0 => {
            (many, end) = (many + more, end + 1);
        }
        _ if a => return None,
        _ => {}
    }
    // "Three people in five teams", "two jobs in 2019"
    let continues = document.tokens[end - 1].after < Punctuation::Comma;
    let counts = noun && continues && counted(document, end).is_some();
    let near = (at..end - 1).all(|at| document.tokens[at].after < Punctuation::Comma);
    // "We sold nine in ten days"
    let time = continues && document.bits_at(end).any(WordClass::PERIOD);
    let share = near && !counts && !time && few < many && many <= 1_000;
    share.then(|| Amount { range: at..end, value: few * 100_000 / many, unit: AmountUnit::Percent })
}

/// Parses a one-word integer.
fn number(document: &Document, at: usize) -> Option<i64> {
    let word = document.fold_at(at);
    match small_number(word) {
        Some((count, false)) => Some(count),
        Some(_) => None,
        None => word.parse().ok().filter(|count| (1..=1_000).contains(count)),
    }
}
