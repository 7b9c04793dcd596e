//! The rules for quantified evidence in `core-6` and earlier, kept so that their results do not
//! change.

use std::collections::BTreeSet;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Evidence, Signal};

use super::number_parser::amounts_with;
use super::{Amount, AmountUnit, AnswerDocument, signal};
use crate::text::Document;
use crate::text::lexicon::WordList;

/// Maximum words between the two ends of "from … to …".
const FROM_TO_WORDS: usize = 10;

/// Words that mark a time of day.
const DAY: WordList = WordList::of("am pm o'clock morning afternoon evening night noon midnight");

/// Counts the figures. With `older`, it follows the rules of `core-4`.
pub(super) fn measure(reading: &AnswerDocument, older: bool) -> Signal {
    let known = older.then(|| amounts_with(&reading.document, share_at));
    let amounts = &known.unwrap_or_else(|| super::amounts(&reading.document));
    let mut evidence: Vec<Evidence> = Vec::new();
    let mut seen: BTreeSet<(i64, AmountUnit)> = BTreeSet::new();
    let mut points = 0;
    for (at, amount) in amounts.iter().enumerate() {
        let end = at > 0 && is_change(reading, &amounts[at - 1], amount, older);
        let measures = match amount.unit {
            AmountUnit::Year => false,
            AmountUnit::Bare => end || !older && is_step(reading, amount),
            AmountUnit::Period(_) => end || !is_point_in_time(reading, amount, older),
            _ => true,
        };
        if !measures {
            continue;
        }
        let rule = if end { "quantified.change" } else { "quantified.number_and_unit" };
        evidence.push(reading.evidence(amount.range.clone(), rule));
        if seen.insert((amount.value, amount.unit)) {
            points += 1 + i64::from(end);
        }
    }
    signal(Milli::whole(points), evidence)
}

/// Whether a duration says when rather than how much: "within about two weeks" and "3 months ago",
/// but not "by two weeks".
fn is_point_in_time(reading: &AnswerDocument, amount: &Amount, older: bool) -> bool {
    const OPENERS: WordList = WordList::of(
        "in within over after during for per every each first last next past the since",
    );
    const ABOUT: WordList = WordList::of("about around under just only nearly almost roughly");
    const THEN: WordList = WordList::of("ago later earlier before after");
    let fold = |at: usize| reading.document.fold_at(at);
    if older {
        return amount
            .range
            .start
            .checked_sub(1)
            .is_some_and(|at| introduces_point_in_time(fold(at)));
    }
    let before = (0..amount.range.start).rev().map(fold).find(|word| !ABOUT.has(word));
    before.is_some_and(|word| OPENERS.has(word)) || THEN.has(fold(amount.range.end))
}

/// Whether a bare number is a change: "fell by nine hundred", but "by five" is a time of day.
fn is_step(reading: &AnswerDocument, amount: &Amount) -> bool {
    const HOURS: i64 = 24_000;
    let before = amount.range.start.checked_sub(1);
    amount.value > HOURS && before.is_some_and(|at| reading.document.fold_at(at) == "by")
}

/// Whether two numbers are the ends of "from … to …".
fn is_change(reading: &AnswerDocument, first: &Amount, second: &Amount, older: bool) -> bool {
    let (a, b) = (&first.range, &second.range);
    let fold = |at: usize| reading.document.fold_at(at);
    let opened = (a.start.saturating_sub(2)..a.start).any(|at| fold(at) == "from");
    let closed = (b.start.saturating_sub(2).max(a.end)..b.start)
        .any(|at| matches!(fold(at), "to" | "down" | "up"));
    // "From six to seven in the morning"
    let clock = !older && (b.end..b.end + 3).any(|at| DAY.has(fold(at)));
    opened && closed && !clock && b.start - a.end <= FROM_TO_WORDS
}

/// Parses a relative change without a number: "doubled", "by half", "by a third".
fn share_at(document: &Document, at: usize) -> Option<Amount> {
    let before = |far: usize| at.checked_sub(far).map_or("", |at| document.fold_at(at));
    let by = if before(1) == "a" { before(2) } else { before(1) };
    let value = match (by, document.fold_at(at)) {
        (_, "doubled") => 100,
        (_, "tripled") => 200,
        (_, "quadrupled") => 300,
        (_, "halved") | ("by" | "in", "half") => 50,
        ("by", "third") => 33,
        ("by", "quarter") => 25,
        _ => return None,
    };
    Some(Amount { range: at..at + 1, value: value * 1000, unit: AmountUnit::Percent })
}

/// Whether a duration after this word says when rather than how much.
fn introduces_point_in_time(before: &str) -> bool {
    const OPENERS: WordList = WordList::of(
        "in within over after during for per every each first last next about by past the under \
        since",
    );
    OPENERS.has(before)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::lexicon::Lexicon;

    #[test]
    fn figures_with_units_count_once_and_changes_twice() {
        let value = |text: &str| {
            measure(&AnswerDocument::new(&Lexicon::new(), text), false).value.unwrap_or_default().0
                / 1000
        };
        assert_eq!(value("Room 7, line 4, number 12, in 2019."), 0);
        assert_eq!(value("I trained 40 nurses within two weeks."), 1);
        assert_eq!(value("Errors fell by 40 %. So errors really fell by 40 %."), 1);
        assert_eq!(value("Errors fell from 9 % to 4 %."), 3);
    }

    #[test]
    fn number_words_count_like_digits() {
        let value = |text: &str| {
            measure(&AnswerDocument::new(&Lexicon::new(), text), false).value.unwrap_or_default().0
                / 1000
        };
        for (text, wanted) in [
            ("A trolley takes less, by 20 minutes.", 1),
            ("It fell to under ten minutes.", 1),
            ("One sheet in ten was torn before, it is one in fifty now.", 2),
            ("We bought a third less meat, and the bill halved.", 2),
            ("Twice as many trolleys with a quarter fewer people.", 2),
            ("What took half an hour now takes a quarter of an hour.", 2),
            ("Two thirds of the parents came.", 1),
            ("The bill came down by nine hundred.", 1),
            ("Three years ago we met, and by half-term we had a plan.", 0),
            ("I was there from six to seven in the morning, in about two weeks, by five.", 0),
            ("A third party had one of them in 2019.", 0),
        ] {
            assert_eq!(value(text), wanted, "{text}");
        }
    }
}
