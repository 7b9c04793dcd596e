//! Anchors: a plain description of each signal's value, and advice for raising it.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::Signal;

/// A lower bound and the description that applies from it.
type SignalAnchor = (i64, &'static str);

// Anchors only describe what was counted or what the words resemble. Claims that something is
// missing are often wrong on real answers (`docs/evaluation.md`).
const STRUCTURE: &[SignalAnchor] = &[
    (0, "Little of it reads like a setting, something done or an outcome."),
    (45, "Some of it reads like a setting, something done or an outcome."),
    (75, "It reads like a whole story: a setting, what was done, and what came of it."),
];
const OWNERSHIP: &[SignalAnchor] = &[
    (0, "Few words tell the speaker's part from that of others."),
    (50, "Some of what was done reads as the speaker's own."),
    (80, "It reads as if the speaker did it."),
];
const QUANTIFIED: &[SignalAnchor] = &[
    (0, "No figure that measures something."),
    (1, "A figure with its unit."),
    (2, "A measured change, or several figures."),
];
const SPECIFICITY: &[SignalAnchor] = &[
    (0, "Few exact words, names or figures."),
    (40, "Some of it is exact."),
    (60, "Much of it is exact."),
];
const TRADE_OFF: &[SignalAnchor] = &[
    (0, "Few words like those that weigh one way against another."),
    (40, "It reads as if another way was considered."),
];
const CAUSAL: &[SignalAnchor] =
    &[(0, "Few words like those that give reasons."), (60, "It reads as if reasons are given.")];
/// Lower values get no anchor, because half of those answers do address the question.
const RELEVANCE: &[SignalAnchor] = &[(75, "It reads like answers to the question.")];
const WORDING: &[SignalAnchor] = &[
    (0, "Words like these are more common in answers that a language model graded low."),
    (40, "Words as in most answers."),
    (60, "Words like these are more common in answers that a language model graded high."),
];
/// Lower is better here: the first anchor whose upper bound is not exceeded applies.
const FILLERS: &[SignalAnchor] = &[
    (0, "No fillers."),
    (2, "A few fillers, as in most speech."),
    (6, "Fillers are noticeable."),
    (1_000_000, "Fillers are frequent."),
];

/// Adds the anchor and the advice to a signal that has a value.
pub(crate) fn describe(name: &str, signal: &mut Signal) {
    let Some(value) = signal.value else { return };
    let (ladder, next) = match name {
        "structure" => (STRUCTURE, "Tell how it began, what was done, and what came of it."),
        "ownership" => (OWNERSHIP, "Say what you did yourself."),
        "quantified_evidence" => {
            (QUANTIFIED, "Name a figure that you know: how many, how long, how much.")
        }
        "specificity" => (SPECIFICITY, "Name things: the tool, the place, the sort of customer."),
        "trade_off" => (TRADE_OFF, "Say what else was possible, and why it was not done."),
        "causal" => (CAUSAL, "Give your reasons."),
        "relevance" => (RELEVANCE, "Say early what was asked for."),
        // No advice: word statistics are not actionable.
        "wording" => (WORDING, ""),
        "filler_rate" => return describe_fillers(value, signal),
        _ => return,
    };
    let above = ladder.partition_point(|(from, _)| Milli::whole(*from) <= value);
    signal.anchor = above.checked_sub(1).map(|at| ladder[at].1.to_owned());
    signal.next = (above < ladder.len() && !next.is_empty()).then(|| next.to_owned());
}

fn describe_fillers(value: Milli, signal: &mut Signal) {
    let at = FILLERS.iter().position(|(to, _)| value <= Milli::whole(*to)).unwrap_or(0);
    // One or two fillers are "a few", however short the answer is.
    let at = if (1..=2).contains(&signal.evidence.len()) { at.min(1) } else { at };
    signal.anchor = Some(FILLERS[at].1.to_owned());
    signal.next = (at > 0).then(|| "Pause instead of filling.".to_owned());
}

#[cfg(test)]
mod tests {
    use super::*;

    fn described(name: &str, value: i64) -> (String, bool) {
        let mut signal = Signal { value: Some(Milli::whole(value)), ..Signal::default() };
        describe(name, &mut signal);
        (signal.anchor.expect("every value meets an anchor"), signal.next.is_some())
    }

    #[test]
    fn the_anchor_is_the_highest_one_met() {
        assert_eq!(described("structure", 50), (STRUCTURE[1].1.to_owned(), true));
        assert_eq!(described("causal", 90), (CAUSAL[1].1.to_owned(), false));
        assert_eq!(described("filler_rate", 0), (FILLERS[0].1.to_owned(), false));
        assert_eq!(described("filler_rate", 5), (FILLERS[2].1.to_owned(), true));
    }
}
