//! Model-written questions and rubrics. Points are listed by importance.
//!
//! **Invariant:** `{}` takes only a name: of a skill from our own lists, or of a post in the CV.
//! Words that are cut from a line do not fit into a sentence reliably.

use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::interviews::kit::KitQuestion;

/// How a question begins about a skill that the CV does not show.
pub const GAP_OPENING: &str = "This job asks for experience ";

/// What the name of a skill stands for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SkillKind {
    /// "Excel".
    Tool,
    /// "stock control".
    Activity,
}

/// Each point with its follow-up question. `assets/coaching/job-templates.toml` has their notes.
type Points = [(&'static str, &'static str); 3];

const TOOL_QUESTIONS: [&str; 2] = [
    "Tell me about a piece of work in which you used {}. What did you do with it, and what was the \
     result?",
    "Tell me about the hardest problem that you have solved with {}. How did it turn out?",
];
const TOOL: Points = [
    (
        "I used {} or a similar tool for a specific task.",
        "What exactly did you do with {}, or with the nearest tool that you know?",
    ),
    (
        "I solved a difficulty that came up in that work.",
        "What was hardest, and how did you solve it?",
    ),
    (
        "My work had a result that others benefited from.",
        "What was better afterwards, and for whom?",
    ),
];

const ACTIVITY_QUESTIONS: [&str; 2] = [
    "What experience do you have in {}? Talk me through a recent example.",
    "What do you find hardest about {}? Tell me about a time when you dealt with that.",
];
const ACTIVITY: Points = [
    (
        "I have hands-on experience in {} or in similar work.",
        "Where have you done this work or something like it, and what was your part?",
    ),
    (
        "I dealt with a specific difficulty in that work.",
        "What was the hardest part, and what did you do about it?",
    ),
    ("My work led to a good result.", "How did it turn out, and how do you know?"),
];

/// No point names the skill, so that admitting the gap contradicts none.
const GAP: Points = [
    ("I have done related work myself.", "What have you done that comes closest to it?"),
    (
        "What I already know would help me in this work.",
        "Which part of that experience would carry over?",
    ),
    (
        "I have a plan for learning what is new to me.",
        "What would you do in your first weeks to learn the rest?",
    ),
];

/// The numbers of these have no common divisor, so taking both in turn gives every pair.
const ANY_LINE_OPENINGS: [&str; 4] = [
    "Think about this part of the job.",
    "Let us turn to this requirement.",
    "Here is something that the job needs.",
    "Now consider this side of the work.",
];
const ANY_LINE_QUESTIONS: [&str; 5] = [
    "Tell me about a time that shows it in your own work, or the nearest that you have come.",
    "Tell me about your most recent experience of it, or of something like it.",
    "Tell me about a difficulty that you have handled in this area, or in a similar one.",
    "Tell me about a time when you did it well, or did something similar.",
    "Tell me about the experience that has prepared you best for it.",
];
const ANY_LINE: Points = [
    ("I dealt with a specific situation in my own work.", "Which one occasion shows it best?"),
    ("I took specific steps myself.", "What did you do yourself?"),
    ("What I did made a difference to other people.", "What came of it, and for whom?"),
];

/// What comes before and after a quoted duty. A kit takes them in turn.
const DUTY_QUESTIONS: [(&str, &str); 4] = [
    ("One of the duties is", "Tell me about a time when you did this, or something like it."),
    ("The job includes this", "When have you done similar work, and how did you go about it?"),
    ("Our ad says", "What has been your hardest task of this kind, and how did you handle it?"),
    ("Here is part of the job", "Talk me through a recent example from your own work."),
];

const POST: Points = [
    ("I had specific responsibilities as {}.", "What were you responsible for from day to day?"),
    (
        "I achieved a specific result in that job.",
        "Which result from that job are you proudest of?",
    ),
    (
        "That job taught me something that I can use in the new one.",
        "What from that job would help you most in this one?",
    ),
];

const CV_SKILL: Points = [
    ("I used {} in a specific piece of work.", "Where did you use it, and what for?"),
    (
        "I overcame a difficulty that needed my skill in {}.",
        "What made that work demanding, and how did you manage?",
    ),
    ("My work led to a good result.", "How did it turn out?"),
];

const ACHIEVEMENT: Points = [
    ("I took specific steps myself that led to the result.", "Which steps did you take yourself?"),
    ("The figure comes from a measurement or a record.", "Where does the figure come from?"),
    ("I know what the situation was before my work.", "What was it like before you started?"),
];

/// The questions about a skill that an ad asks for.
pub(super) fn for_skill(kind: SkillKind, name: &str) -> [KitQuestion; 2] {
    match kind {
        SkillKind::Tool => TOOL_QUESTIONS.map(|text| fill(text, &TOOL, name)),
        SkillKind::Activity => ACTIVITY_QUESTIONS.map(|text| fill(text, &ACTIVITY, name)),
    }
}

/// The question about such a skill if the CV does not show it.
pub(crate) fn for_gap(kind: SkillKind, name: &str) -> KitQuestion {
    let link = if kind == SkillKind::Tool { "with" } else { "in" };
    let text = format!(
        "{GAP_OPENING}{link} {{}}. What is the nearest thing that you have done, and how would you \
         get up to speed?"
    );
    // Half of the answer is a plan, so it is not judged as a story.
    KitQuestion { asks: Some(QuestionType::Opinion), ..fill(&text, &GAP, name) }
}

/// Questions that point to the line beside them, each with the number of its second sentence. There
/// are enough for the chosen lines of five practices in a row.
pub(super) fn for_any_line() -> impl Iterator<Item = (usize, KitQuestion)> {
    (0..ANY_LINE_OPENINGS.len() * ANY_LINE_QUESTIONS.len()).map(|n| {
        let opening = ANY_LINE_OPENINGS[n % ANY_LINE_OPENINGS.len()];
        let wording = n % ANY_LINE_QUESTIONS.len();
        (wording, fill(&format!("{opening} {}", ANY_LINE_QUESTIONS[wording]), &ANY_LINE, ""))
    })
}

/// A question that quotes a whole line. It is only for kits, whose author reads it before use.
pub(crate) fn quoting(line: &str, turn: usize) -> KitQuestion {
    let (opening, question) = DUTY_QUESTIONS[turn % DUTY_QUESTIONS.len()];
    let line = line.trim_end_matches(['.', ';', ',']);
    let text = format!("{opening}: “{line}”. {question}");
    KitQuestion { text, ..fill("", &ANY_LINE, "") }
}

/// The question about a post, given as "ROLE at EMPLOYER".
pub(super) fn for_post(post: &str) -> KitQuestion {
    let text =
        "Tell me about your work as {}. What were you responsible for, and what did you achieve?";
    fill(text, &POST, &post.replace("**", ""))
}

pub(super) fn for_cv_skill(name: &str) -> KitQuestion {
    let text =
        "Your CV lists {}. Tell me about the most demanding work in which you used that skill.";
    fill(text, &CV_SKILL, name)
}

pub(super) fn for_achievement() -> KitQuestion {
    let text = "Take a result that your CV gives a figure for. How did you achieve it, and how was \
        it measured?";
    fill(text, &ACHIEVEMENT, "")
}

fn fill(text: &str, points: &Points, name: &str) -> KitQuestion {
    // "Acme Ltd." at the end of a sentence has one full stop.
    let ending = format!("{}.", name.trim_end_matches('.'));
    let filled = |text: &str| {
        if text.contains("{}.") {
            text.replacen("{}.", &ending, 1)
        } else {
            text.replacen("{}", name, 1)
        }
    };
    KitQuestion {
        text: filled(text),
        looks_for: points.iter().map(|(point, _)| filled(point)).collect(),
        follow_ups: points.iter().map(|(_, follow_up)| filled(follow_up)).collect(),
        asks: Some(QuestionType::Story),
        ..KitQuestion::default()
    }
}
