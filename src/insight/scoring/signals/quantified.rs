//! Quantified evidence: figures that measure something, each counted once.
//!
//! Amounts, counts, durations, shares and both ends of "from 9 to 4" count. Years, times of day,
//! ages, labels ("room 7"), durations that say when, and very small counts do not. The figures are
//! not verified.

use std::collections::BTreeSet;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Evidence, Signal};

use super::{Amount, AmountUnit, AnswerDocument, signal};
use crate::text::lexicon::{WordClass, WordList};

/// Maximum words between the two ends of "from … to …".
const FROM_TO_WORDS: usize = 10;

/// The smallest count that is a measurement, in thousandths. "Two colleagues" is just narrative.
const MANY: i64 = 4_000;

/// Units that make any amount a measurement.
const SCALES: WordList = WordList::of(
    "ms kb mb gb tb km kg kilo kilos litre litres metre metres meter meters mile miles gram grams \
     degree degrees hz mph cm mm sqft kw",
);

/// Qualifiers that may come between a preposition and a duration.
const ABOUT: WordList =
    WordList::of("about around under just only nearly almost roughly maybe some over");

/// Counts the distinct figures.
pub(super) fn measure(reading: &AnswerDocument) -> Signal {
    let mut evidence: Vec<Evidence> = Vec::new();
    let mut seen: BTreeSet<(i64, AmountUnit)> = BTreeSet::new();
    let amounts = super::amounts(&reading.document);
    for (at, amount) in amounts.iter().enumerate() {
        let before = at.checked_sub(1).map(|before| &amounts[before]);
        let range = before.and_then(|before| range(reading, before, amount));
        let end = range == Some(true);
        if end || range.is_none() && measures(reading, amount, !seen.is_empty()) {
            let rule = if end { "quantified.change" } else { "quantified.number_and_unit" };
            evidence.push(reading.evidence(amount.range.clone(), rule));
            seen.insert((amount.value, amount.unit));
        }
    }
    signal(Milli::whole(seen.len() as i64), evidence)
}

/// Whether an amount is a measurement. `again` says that an earlier one was found.
fn measures(reading: &AnswerDocument, amount: &Amount, again: bool) -> bool {
    let fold = |at: usize| reading.document.fold_at(at);
    let (start, end) = (amount.range.start, amount.range.end);
    let before = |far: usize| start.checked_sub(far).map_or("", fold);
    match amount.unit {
        AmountUnit::Year => false,
        AmountUnit::Period(_) => is_length(reading, amount),
        AmountUnit::People(_) | AmountUnit::Count(_) => {
            let unit = fold(end - 1).trim_start_matches(|c: char| !c.is_alphabetic());
            // "Class 9b"
            let label = end - start == 1 && unit.len() < 2;
            SCALES.has(unit) || amount.value >= MANY && !label || before(1) == "only"
        }
        AmountUnit::Bare => {
            const HOURS: i64 = 24_000;
            let step = before(1) == "by" && amount.value > HOURS;
            let rate = matches!(fold(end), "a" | "per")
                && reading.document.bits_at(end + 1).any(WordClass::PERIOD);
            // "Forty kilos a day, and now it's ten"
            let instead = before(1) == "of" && before(2) == "instead";
            let now = (1..5).any(|far| before(far) == "now") && !is_clock(reading, amount);
            step || rate || again && (instead || now)
        }
        _ => true,
    }
}

/// Whether a duration is a length ("for six months", "it took two hours") rather than a point in
/// time ("in three years", "3 months ago", "one day").
fn is_length(reading: &AnswerDocument, amount: &Amount) -> bool {
    const WHEN: WordList =
        WordList::of("after during per every each first last next past the since on");
    const THEN: WordList = WordList::of("ago later earlier before after old from");
    const PLANS: WordList =
        WordList::of("will i'll we'll would i'd want wants see hope plan going");
    const SHORT: WordList = WordList::of("second seconds minute minutes hour hours");
    let fold = |at: usize| reading.document.fold_at(at);
    let opens = (0..amount.range.start).rev().map(fold).find(|word| !ABOUT.has(word));
    let opens = opens.unwrap_or_default();
    let short = SHORT.has(fold(amount.range.end - 1));
    // "I finished the roof in three days"; "in five years I see myself abroad"
    let sentence = reading.document.sentence_at(amount.range.start);
    let planned = || sentence.clone().any(|at| PLANS.has(fold(at)));
    let when = WHEN.has(opens) || matches!(opens, "in" | "within") && !short && planned();
    let one_day = fold(amount.range.start) == "one"
        && !matches!(opens, "for" | "by" | "took" | "to" | "from");
    !when && !one_day && !THEN.has(fold(amount.range.end))
}

/// "At 3 p.m.", "by half six", "from six to seven in the morning"
fn is_clock(reading: &AnswerDocument, amount: &Amount) -> bool {
    const DAY: WordList =
        WordList::of("am pm p a.m p.m o'clock morning afternoon evening night noon midnight");
    let fold = |at: usize| reading.document.fold_at(at);
    let end = amount.range.end;
    (end..end + 3).any(|at| DAY.has(fold(at)))
}

/// If two numbers are the ends of "from … to …", whether that describes a change.
fn range(reading: &AnswerDocument, first: &Amount, second: &Amount) -> Option<bool> {
    const LINKS: WordList = WordList::of(
        "from to down up about around under over just only nearly almost roughly by some at was \
         were a an",
    );
    const AGES: WordList =
        WordList::of("children kids pupils people boys girls students aged ages");
    let (a, b) = (&first.range, &second.range);
    let fold = |at: usize| reading.document.fold_at(at);
    let from = (a.start.saturating_sub(2)..a.start).find(|at| fold(*at) == "from");
    let closed = (b.start.saturating_sub(2).max(a.end)..b.start)
        .any(|at| matches!(fold(at), "to" | "down" | "up"));
    let from = from.filter(|_| closed && b.start - a.end <= FROM_TO_WORDS)?;
    // "From port 80 to port 443"
    let labelled = |amount: &Amount| {
        let before = amount.range.start.checked_sub(1).map_or("", fold);
        amount.unit == AmountUnit::Bare && !LINKS.has(before)
    };
    let aged = from > 0
        && AGES.has(fold(from - 1))
        && matches!(second.unit, AmountUnit::Period(_) | AmountUnit::Bare);
    // Working hours.
    let office = (first.value, second.value) == (9_000, 5_000) && second.unit == AmountUnit::Bare;
    let years = office || first.unit == AmountUnit::Year || second.unit == AmountUnit::Year;
    Some(!(labelled(first) || labelled(second) || aged || years || is_clock(reading, second)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::lexicon::Lexicon;

    #[test]
    fn measurements_count_once_and_bare_numbers_do_not() {
        for (text, wanted) in [
            ("I trained 40 nurses within two weeks.", 2),
            ("In five years I see myself on a ward. We sold nine in ten days.", 1),
            ("Errors fell by 40 %. So errors really fell by 40 %.", 1),
            ("Errors fell from 9 % to 4 %, and changing a mould from ninety minutes to ten.", 4),
            ("A trolley takes less, by 20 minutes. It fell to under ten minutes.", 2),
            ("One sheet in ten was torn before, it is one in fifty now.", 2),
            ("We bought a third less meat, the bill halved, and it came down by nine hundred.", 3),
            ("Costs fell by nearly a quarter, and waste from a fifth to a twentieth.", 3),
            ("We threw away forty kilos of bread a day, and now it's maybe ten.", 2),
            ("We paid eight hundred euros instead of twelve hundred.", 2),
            ("For six months we washed two hundred and forty beds a day.", 2),
            (
                "Room 7, line 4, number 12, in 2019. Two colleagues helped, and one day it rained.",
                0,
            ),
            (
                "I moved it from Python 2 to Python 3 and from port 80 to port 443, for ISO 27001.",
                0,
            ),
            ("Three years ago we met, and by half-term we had a plan for class 9b.", 0),
            ("I was there from six to seven in the morning, by five, and worked from 9 to 5.", 0),
            ("I teach children from 7 to 12 years, at 3 p.m. in seat 14C.", 0),
            ("A third party had one of them in 2019.", 0),
        ] {
            let signal = measure(&AnswerDocument::new(&Lexicon::new(), text));
            assert_eq!(signal.value, Some(Milli::whole(wanted)), "{text} {:?}", signal.evidence);
        }
    }
}
