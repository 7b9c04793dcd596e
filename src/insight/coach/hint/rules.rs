//! Rules for live hints. Each detects one thing that the unfinished answer still lacks.
//!
//! A rule waits for a minimum number of words, because a story may reach its point late. The
//! minimum is lower at higher intensity.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::Signal;

use super::{HintSeverity, PartialAnswer, conflicts};
use crate::engine::ParsedAnswer;
use crate::scoring::hints::{ONE_OCCASION, lacks_example};
use crate::{AnswerInput, Engine};

/// A rule for one live hint.
pub(crate) struct HintRule {
    /// Stable id.
    pub(crate) id: &'static str,
    /// The code of the advice.
    pub(crate) code: &'static str,
    pub(crate) severity: HintSeverity,
    /// Lower ones win.
    pub(crate) priority: u8,
    /// Seconds before it can fire again.
    pub(crate) cooldown_s: u64,
    /// Minimum words at intensity 1, 2 and 3. `None` disables the rule at that intensity.
    pub(crate) words: [Option<usize>; 3],
    pub(crate) finds: fn(&HintContext<'_>) -> Option<RuleMatch>,
}

/// A rule's advice and the span that it refers to.
pub(crate) struct RuleMatch {
    pub(crate) text: String,
    pub(crate) place: Option<(u32, u32)>,
}

/// All rules, by priority: contradictions, then what a listener needs to follow the answer, then
/// what makes it strong, then polish.
pub(crate) const RULES: &[HintRule] = &[
    HintRule {
        id: "coach.contradiction",
        code: "conflict.reconcile",
        severity: HintSeverity::High,
        priority: 0,
        cooldown_s: 35,
        words: [Some(6), Some(6), Some(6)],
        finds: contradiction,
    },
    HintRule {
        id: "coach.off_question",
        code: "relevance.focus",
        severity: HintSeverity::High,
        priority: 1,
        cooldown_s: 30,
        words: [Some(80), Some(60), Some(45)],
        finds: off_question,
    },
    HintRule {
        id: "coach.no_result",
        code: "structure.result",
        severity: HintSeverity::High,
        priority: 2,
        cooldown_s: 30,
        words: [Some(140), Some(110), Some(85)],
        finds: no_result,
    },
    HintRule {
        id: "coach.no_own_action",
        code: "ownership.own_part",
        severity: HintSeverity::Medium,
        priority: 3,
        cooldown_s: 25,
        words: [None, Some(45), Some(30)],
        finds: no_own_action,
    },
    HintRule {
        id: "coach.no_alternative",
        code: "trade_off.weigh",
        severity: HintSeverity::Medium,
        priority: 4,
        cooldown_s: 24,
        words: [None, Some(55), Some(40)],
        finds: no_alternative,
    },
    HintRule {
        id: "coach.no_setting",
        code: "structure.situation",
        severity: HintSeverity::Medium,
        priority: 5,
        cooldown_s: 24,
        words: [None, Some(50), Some(35)],
        finds: no_setting,
    },
    HintRule {
        id: "coach.fillers",
        code: "filler_rate.pause",
        severity: HintSeverity::Low,
        priority: 6,
        cooldown_s: 20,
        words: [None, None, Some(30)],
        finds: fillers,
    },
];

/// Listeners notice more fillers per hundred words than this.
const FILLERS: Milli = Milli::whole(6);

/// Maximum code points quoted from an earlier statement.
const QUOTE_CHARS_MAX: usize = 90;

/// Words that mark a question about a trade-off.
pub(crate) const WEIGHING: &[&str] = &[
    "alternative",
    "alternatives",
    "choice",
    "choose",
    "chose",
    "compromise",
    "decide",
    "decided",
    "decision",
    "decisions",
    "option",
    "options",
    "prioritise",
    "prioritize",
    "trade-off",
    "trade-offs",
    "tradeoff",
    "tradeoffs",
    "versus",
];

/// Below this trade-off value, about one story in fifty names an alternative.
pub(crate) const CONSIDERED: Milli = Milli::whole(15);

/// A partial answer, analysed once for all rules.
pub(crate) struct HintContext<'a> {
    engine: &'a Engine,
    partial: &'a PartialAnswer<'a>,
    whole: ParsedAnswer,
}

impl HintContext<'_> {
    pub(crate) fn new<'a>(engine: &'a Engine, partial: &'a PartialAnswer<'a>) -> HintContext<'a> {
        let input = AnswerInput {
            question: partial.question.map(str::to_owned),
            asks: partial.asks,
            answer: partial.text.to_owned(),
            ..AnswerInput::default()
        };
        HintContext { engine, partial, whole: engine.read(&input) }
    }

    pub(crate) fn words(&self) -> usize {
        self.whole.reading.document.tokens.iter().filter(|token| !token.repeated).count()
    }

    /// This advice, or a request for one concrete example if the answer only generalises.
    fn or_one_occasion(&self, text: &'static str) -> &'static str {
        if lacks_example(&self.whole.read) { ONE_OCCASION } else { text }
    }

    /// Whether a story was asked for and clearly lacks this part.
    fn lacks(&self, name: &str) -> bool {
        self.whole.read.is_event() && self.engine.learned().lacks(&self.whole.read, name)
    }
}

/// The words of a question in lower case.
pub(crate) fn words_of(question: &str) -> Vec<String> {
    let question = question.to_lowercase();
    let words = question.split(|c: char| !c.is_alphanumeric() && c != '-');
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

fn found(text: &str, place: Option<(u32, u32)>) -> Option<RuleMatch> {
    Some(RuleMatch { text: text.to_owned(), place })
}

fn contradiction(view: &HintContext<'_>) -> Option<RuleMatch> {
    let conflict = conflicts(view.engine, view.partial).into_iter().next()?;
    let quote: String = conflict.a.text.chars().take(QUOTE_CHARS_MAX).collect();
    let cut = if quote.len() < conflict.a.text.len() { "…" } else { "" };
    let text = format!("Earlier you said “{quote}{cut}”. Say how the two fit together.");
    Some(RuleMatch { text, place: Some((conflict.b.from, conflict.b.to)) })
}

fn off_question(view: &HintContext<'_>) -> Option<RuleMatch> {
    let off = self::asked(view) && view.engine.learned().can_report(&view.whole.read, "declined");
    off.then_some(())?;
    found("Come to the question itself: what was asked is still open.", None)
}

fn asked(view: &HintContext<'_>) -> bool {
    view.partial.question.is_some()
}

fn no_result(view: &HintContext<'_>) -> Option<RuleMatch> {
    view.lacks("result").then_some(())?;
    found(view.or_one_occasion("Come to the end of it: what came of it?"), None)
}

fn no_own_action(view: &HintContext<'_>) -> Option<RuleMatch> {
    view.lacks("own_part").then_some(())?;
    found(view.or_one_occasion("Say what you did yourself."), None)
}

fn no_alternative(view: &HintContext<'_>) -> Option<RuleMatch> {
    let words = words_of(view.partial.question?);
    let asks = words.iter().any(|word| WEIGHING.contains(&word.as_str()));
    let named = Milli(view.whole.read.of("alternative") * 100) >= CONSIDERED;
    (asks && !named).then_some(())?;
    found("Name what else you could have done, and why you did not.", None)
}

fn no_setting(view: &HintContext<'_>) -> Option<RuleMatch> {
    view.lacks("setting").then_some(())?;
    let text = "Set the scene in a sentence: where was this, and what was to be done?";
    found(view.or_one_occasion(text), None)
}

fn fillers(view: &HintContext<'_>) -> Option<RuleMatch> {
    let signal: Signal = crate::scoring::signals::fillers(&view.whole.reading);
    (signal.value? > FILLERS).then_some(())?;
    let last = signal.evidence.last()?;
    found("Pause instead of filling: nobody minds a silent second.", Some((last.from, last.to)))
}
