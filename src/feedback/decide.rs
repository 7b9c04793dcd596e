//! Decides the band, the praise and the one next step for an answer.

use greenroom_domain::analysis::{Analysis, Hint, QuestionType, ScoreStatus};
use greenroom_domain::content_check::{CheckMethod, Content, PointStatus, RubricPoint};
use greenroom_domain::fixed_point::Milli;
use serde::Serialize;
use utoipa::ToSchema;

use crate::{notes, wording};

/// What the person is told about one answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct Feedback {
    /// Null if the content was not checked.
    #[schema(required)]
    pub band: Option<Band>,
    /// Null if no key point was confirmed.
    #[schema(required)]
    pub praise: Option<Praise>,
    /// The one thing to do next.
    pub next: NextStep,
}

/// How good an answer is, from the weakest to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = FeedbackBand)]
pub enum Band {
    /// It has a warning, or does not answer the question.
    Rethink,
    /// Fewer than half of the key points are confirmed.
    Developing,
    /// At least half are.
    Good,
    /// All are.
    Strong,
}

/// What worked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = FeedbackPraise)]
pub struct Praise {
    /// One sentence.
    pub text: String,
    /// First code point of the words that earned it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from: Option<u32>,
    /// One past their last code point.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to: Option<u32>,
}

/// The one thing to do next.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = FeedbackNextStep)]
pub struct NextStep {
    /// What it is about.
    pub kind: NextKind,
    /// The advice.
    pub text: String,
    /// The index of the key point that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub point: Option<usize>,
    /// First code point of the words to look at.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from: Option<u32>,
    /// One past their last code point.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to: Option<u32>,
}

/// What a next step is about, from the most urgent to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = FeedbackKind)]
pub enum NextKind {
    /// A warning: something that a sound answer does not say.
    RedFlag,
    /// A warning: a wrong fact, or the opposite of a key point.
    Check,
    /// The answer is not in English.
    Language,
    /// The question was not answered.
    Relevance,
    /// The answer is too short.
    More,
    /// A key point that was not confirmed.
    Point,
    /// Structure or wording.
    Form,
    /// A harder question, after a complete answer.
    Stretch,
}

impl Band {
    /// Its name for display.
    pub const fn title(self) -> &'static str {
        match self {
            Band::Rethink => "Needs a rethink",
            Band::Developing => "Developing",
            Band::Good => "Good",
            Band::Strong => "Strong",
        }
    }
}

impl NextKind {
    /// Whether this is a warning.
    pub const fn is_warning(self) -> bool {
        matches!(self, NextKind::RedFlag | NextKind::Check)
    }
}

impl NextStep {
    fn new(kind: NextKind, text: impl Into<String>) -> NextStep {
        NextStep { kind, text: text.into(), point: None, from: None, to: None }
    }

    /// The code points to look at, if any.
    pub fn span(&self) -> Option<(u32, u32)> {
        self.from.zip(self.to)
    }
}

/// Hints on wording hold whatever an answer says. The others guess at what it lacks, which
/// confirmed key points overrule.
const WORDING_HINTS: [&str; 2] = ["wording.repeated", "wording.filler"];

/// The relevance below which an answer that confirms no point is taken to be off topic.
const OFF_TOPIC_BELOW: Milli = Milli::whole(30);

/// The feedback on an analysed answer.
pub fn decide(analysis: &Analysis) -> Feedback {
    decide_with_claims(analysis, &[])
}

/// The feedback on an answer, with the key points that the person says they made. Those count for
/// the band and the next step of a checked answer. They earn no praise, and outweigh no warning.
pub fn decide_with_claims(analysis: &Analysis, claims: &[usize]) -> Feedback {
    let mut content = analysis.content.clone().unwrap_or_default();
    withhold_credit(&mut content);
    let praise = praise(&content);
    if is_checked(&content) {
        let points = content.points.iter_mut().enumerate();
        for (_, point) in points.filter(|(at, _)| claims.contains(at)) {
            if point.status == PointStatus::Unknown {
                point.status = PointStatus::Covered;
            }
        }
    }
    let confirmed = content.points.iter().filter(|point| is_confirmed(point)).count();
    let next = warning(analysis, &content)
        .or_else(|| {
            not_an_answer(analysis).filter(|step| confirmed == 0 || step.kind == NextKind::Language)
        })
        .or_else(|| open_point(&content))
        .or_else(|| form(analysis, &content))
        .unwrap_or_else(|| stretch(analysis, &content));
    let band = match next.kind {
        NextKind::Language => None,
        _ if !is_checked(&content) => None,
        NextKind::RedFlag | NextKind::Check | NextKind::Relevance => Some(Band::Rethink),
        _ if confirmed == content.points.len() => Some(Band::Strong),
        _ if 2 * confirmed >= content.points.len() => Some(Band::Good),
        _ => Some(Band::Developing),
    };
    Feedback { band, praise: band.and(praise), next }
}

/// Takes the confirmed points from an answer with a warning. A reckless plan can entail a point
/// that none of its sentences makes.
pub fn withhold_credit(content: &mut Content) {
    let mut statuses = content.points.iter().map(|point| point.status);
    if content.red_flags.is_empty() && !statuses.any(|status| status == PointStatus::Contradicted) {
        return;
    }
    for point in content.points.iter_mut().filter(|point| is_confirmed(point)) {
        *point = RubricPoint::new(&point.text, PointStatus::Unknown, None);
    }
}

/// Word overlap finds few points of a correct answer in other words, so it can only pass one.
fn is_checked(content: &Content) -> bool {
    match content.method {
        CheckMethod::None => false,
        CheckMethod::Lexical => content.is_confirmed(),
        CheckMethod::Model | CheckMethod::Llm => !content.points.is_empty(),
    }
}

fn is_confirmed(point: &RubricPoint) -> bool {
    point.status == PointStatus::Covered
}

/// Praises the most important confirmed point, and prefers one that has a quote.
fn praise(content: &Content) -> Option<Praise> {
    let span = |point: &RubricPoint| point.from.zip(point.to).filter(|_| point.answer_id.is_none());
    let confirmed = content.points.iter().enumerate().filter(|(_, point)| is_confirmed(point));
    let (at, point) = confirmed.min_by_key(|(_, point)| span(point).is_none())?;
    let text = notes::of_point(content, at)
        .map_or_else(|| wording::praise(&point.text), |notes| notes.praise.clone());
    let (from, to) = span(point).unzip();
    Some(Praise { text, from, to })
}

/// The model can be wrong, so a warning says how the answer may sound and accuses nobody.
fn warning(analysis: &Analysis, content: &Content) -> Option<NextStep> {
    if let Some(flag) = content.red_flags.first() {
        let mut mistakes = notes::of(content).into_iter().flat_map(|notes| &notes.mistakes);
        let text = match mistakes.find(|mistake| mistake.says.as_ref() == Some(&flag.text)) {
            Some(mistake) => {
                let sounds_like = wording::in_sentence(&mistake.text);
                format!("This could sound like {sounds_like}. {}", mistake.advice)
            }
            None => format!(
                "Look at this again. An interviewer could hear it as “{}”.",
                wording::without_stop(&flag.text)
            ),
        };
        // A flag that spans several sentences rests on none of them, and is not quoted.
        let sentences = analysis.sentences.iter();
        let spanned = sentences.filter(|one| flag.from <= one.from && one.to <= flag.to).count();
        let (from, to) = Some((flag.from, flag.to)).filter(|_| spanned < 2).unzip();
        return Some(NextStep { from, to, ..NextStep::new(NextKind::RedFlag, text) });
    }
    let at = content.points.iter().position(|point| point.status == PointStatus::Contradicted)?;
    let RubricPoint { text: point, from, to, .. } = &content.points[at];
    let text = match notes::of_point(content, at).filter(|_| !content.has_reference) {
        Some(notes) => format!(
            "Look at this again. It seems to go against a key point: {}.",
            wording::in_sentence(&notes.label)
        ),
        None => format!("Check this. It seems to go against “{}”.", wording::without_stop(point)),
    };
    let step = NextStep::new(NextKind::Check, text);
    Some(NextStep { point: Some(at), from: *from, to: *to, ..step })
}

fn not_an_answer(analysis: &Analysis) -> Option<NextStep> {
    let hint = |code: &str| analysis.hints.iter().find(|hint| hint.code == code);
    if hint("content.not_english").is_some() {
        let text = "Feedback is for answers in English. Compare your answer with the key points \
            and the example yourself.";
        return Some(NextStep::new(NextKind::Language, text));
    }
    if let Some(hint) = hint("answered.declined") {
        return Some(NextStep::new(NextKind::Relevance, &hint.text));
    }
    let is_read = analysis.content.as_ref().is_some_and(is_checked);
    let relevance = analysis.signals.get("relevance").and_then(|signal| signal.value);
    let is_short = analysis.status == ScoreStatus::Insufficient || hint("answered.more").is_some();
    if is_read && !is_short && relevance.is_some_and(|value| value < OFF_TOPIC_BELOW) {
        let text = "This may not answer what was asked. Read the question again, and answer it in \
            your first sentence.";
        return Some(NextStep::new(NextKind::Relevance, text));
    }
    let text = "Take your time, and say a little more: a few sentences in your own words.";
    is_short.then(|| NextStep::new(NextKind::More, text))
}

/// Key points are listed by importance, so this is the first one that was not confirmed.
fn open_point(content: &Content) -> Option<NextStep> {
    let at = content.points.iter().position(|point| !is_confirmed(point));
    let at = at.filter(|_| is_checked(content))?;
    let text = notes::of_point(content, at)
        .map_or_else(|| wording::advice(&content.points[at].text), |notes| notes.advice.clone());
    Some(NextStep { point: Some(at), ..NextStep::new(NextKind::Point, text) })
}

fn form(analysis: &Analysis, content: &Content) -> Option<NextStep> {
    let applies = |hint: &&Hint| {
        let is_notice = hint.code.starts_with("content.") || hint.code.starts_with("conflicts.");
        if is_checked(content) { WORDING_HINTS.contains(&hint.code.as_str()) } else { !is_notice }
    };
    if let Some(Hint { text, from, to, .. }) = analysis.hints.iter().find(applies) {
        return Some(NextStep { from: *from, to: *to, ..NextStep::new(NextKind::Form, text) });
    }
    let text = "Compare your answer with the key points, and add any that you left out.";
    let can_compare = !is_checked(content) && !content.points.is_empty();
    can_compare.then(|| NextStep::new(NextKind::Form, text))
}

fn stretch(analysis: &Analysis, content: &Content) -> NextStep {
    let general = match analysis.asks {
        Some(QuestionType::Story) | None => "What would you do differently today, and why?",
        Some(QuestionType::Knowledge | QuestionType::Fact) => {
            "When has this mattered in your work?"
        }
        Some(QuestionType::Design | QuestionType::Hypothetical) => {
            "What could go wrong with your plan, and what would you do then?"
        }
        Some(_) => "Which example from your own experience shows this best?",
    };
    let question = notes::of(content).map_or(general, |notes| &notes.stretch);
    NextStep::new(NextKind::Stretch, format!("Try a harder question: {question}"))
}

#[cfg(test)]
mod tests;
