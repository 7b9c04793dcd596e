//! Hints for improving an answer, most useful first.
//!
//! A hint is given only if its precision on held-out model-written answers is high enough (mostly
//! 90%). Precision on real answers is lower (`docs/evaluation.md`), and many gaps go unreported.
//! The exception is the request to say more after only a few words. A hint never judges the person.

use greenroom_domain::interviews::analysis::{Hint, QuestionType, Sentence, StarPart};
use greenroom_domain::limit;

use super::model::{Predictions, ScoringModels};
use super::question_parts;
use super::signals::AnswerDocument;
use crate::text::lexicon::{WordClass, WordList};
use crate::text::{Document, Punctuation, cut};

/// Minimum words for a score, unless the question asks for a fact.
pub(crate) const WORDS_MIN: usize = 8;

/// More hints at once would not be followed.
const HINTS_MAX: usize = 4;

/// Whether an answer is too short to check for gaps.
pub(crate) fn is_too_short(answer: &Document) -> bool {
    answer.tokens.iter().filter(|token| !token.repeated).count() < WORDS_MIN
}

/// Parts that a story may lack: the model's label, the hint's code and the advice.
const MISSING_PARTS: [(&str, &str, &str); 4] = [
    ("result", "structure.result", "What came of it? Say how it ended, in a sentence."),
    ("action", "structure.action", "What did you do? Tell it step by step."),
    ("own_part", "ownership.own_part", "Which part of this was yours? Say what you did yourself."),
    ("setting", "structure.situation", "Where and when was this? A sentence sets the scene."),
];

/// 95% of stories about one occasion reach this setting score, and 10% of general descriptions.
const OCCASION: i64 = 600;

/// The advice for a general description.
pub(crate) const ONE_OCCASION: &str =
    "Take one time that it happened: what did you do, and how did it end?";

/// Wording weaknesses: the label, the hint's code and the advice.
const CORRECTIONS: [(&str, &str, &str); 3] = [
    ("repeated", "wording.repeated", "This was said before; leave it out, or add what is new."),
    ("long", "wording.long", "This sentence is long; cut it in two."),
    ("filler", "wording.filler", "Pause here instead of filling the pause."),
];

/// The code point range that a hint refers to.
type HintSpan = Option<(u32, u32)>;

/// An answer's hints, most useful first.
pub(crate) fn give(
    reading: &AnswerDocument,
    learned: &ScoringModels,
    read: &Predictions,
    sentences: &[Sentence],
    question: Option<&Document>,
) -> Vec<Hint> {
    let mut hints = Vec::new();
    if reading.document.tokens.is_empty() {
        return hints;
    }
    let asked = question.is_some();
    if let Some(question) = question.filter(|_| is_too_short(&reading.document)) {
        return invite(&reading.document, read, question).into_iter().collect();
    }
    if asked && learned.can_report(read, "declined") {
        hints.push(hint("answered.declined", declined(&reading.document, read.asks), None));
        return hints;
    }
    if asked && learned.is_vague(read) && !is_private(&reading.document) {
        hints.extend(vague(read.asks));
    }
    if read.is_event() {
        // If no other person is mentioned, the speaker's own part is clear.
        const OTHERS: WordList = WordList::of(
            "team others everybody everyone together they them colleague colleagues manager boss",
        );
        let document = &reading.document;
        let has_class = |class| document.tokens.iter().any(|token| token.bits.any(class));
        let others = (0..document.tokens.len()).any(|at| OTHERS.has(document.fold_at(at)));
        let alone = has_class(WordClass::I) && !has_class(WordClass::WE) && !others;
        let missing = MISSING_PARTS.iter().filter(|(name, ..)| learned.lacks(read, name));
        let mut missing = missing.filter(|(name, ..)| !alone || *name != "own_part");
        if lacks_example(read) {
            // One concrete example would supply all the missing parts.
            hints.extend(missing.next().map(|(_, code, _)| hint(code, ONE_OCCASION, None)));
        } else {
            hints
                .extend(missing.map(|(name, code, text)| {
                    hint(code, text, missing_part_span(name, sentences))
                }));
        }
    }
    if asked && hints.is_empty() && learned.can_report(read, "partial") {
        // If the answer is closest to the question's last part, that part is covered.
        let covers_last_part = read.near.is_nearest_to_last();
        let open = question.filter(|_| !covers_last_part).and_then(last_asked);
        let text = match open {
            Some(part) => {
                format!("Read the question once more. Did you answer this too: “{part}”?")
            }
            None => "Read the question once more: is every part of it answered?".to_owned(),
        };
        hints.push(hint("answered.part", &text, None));
    }
    for (weak, code, text) in CORRECTIONS {
        let is_weak = |sentence: &&Sentence| sentence.weak.iter().any(|known| known == weak);
        if let Some(sentence) = sentences.iter().find(is_weak) {
            hints.push(hint(code, text, Some((sentence.from, sentence.to))));
        }
    }
    hints.truncate(HINTS_MAX);
    hints
}

/// Whether a story was asked for but the answer only generalises.
pub(crate) fn lacks_example(read: &Predictions) -> bool {
    read.is_event() && read.of("setting") < OCCASION
}

/// Advice for an unanswered question. It never pushes the speaker to reveal private matters.
fn declined(answer: &Document, asks: QuestionType) -> &'static str {
    match asks {
        // Illness in a technical explanation is not private.
        QuestionType::Story
        | QuestionType::Motivation
        | QuestionType::Intro
        | QuestionType::Fact
        | QuestionType::Opinion
            if is_private(answer) =>
        {
            "This reads as if the question was not answered. What is private may stay so: say in a \
             sentence what you can say, and go on from there."
        }
        QuestionType::Story => {
            "This reads as if the question was not answered. Take one time when something like it \
             happened to you, and tell what you did."
        }
        QuestionType::Knowledge | QuestionType::Design => {
            "This reads as if the question was not answered. If you do not know it, say what you \
             do know that comes near, and how you would find out the rest."
        }
        _ => {
            "This reads as if the question was not answered. Say in your first sentence what was \
             asked for; the rest can follow."
        }
    }
}

/// The last part of a multi-part question, which is nearly always the one left unanswered.
fn last_asked(question: &Document) -> Option<String> {
    /// A longer part is probably a preface, and too long to quote.
    const WORDS_MAX: usize = 20;
    let last = question_parts::request_ranges(question).pop()?;
    let is_part = last.start > 0 && last.len() <= WORDS_MAX;
    is_part.then(|| cut(&question.text, question.span(last)))
}

/// The hint for a generic answer.
fn vague(asks: QuestionType) -> Option<Hint> {
    let text = match asks {
        QuestionType::Story => {
            "Many people could say this. Take one time that it happened: who was there, and what \
             did you do?"
        }
        QuestionType::Opinion | QuestionType::Motivation | QuestionType::Intro => {
            "Many people could say this. Which example or reason is only yours?"
        }
        // Knowledge and habits may legitimately be generic.
        _ => return None,
    };
    Some(hint("wording.vague", text, None))
}

/// Encourages a speaker who stopped after a few words; a list of gaps would discourage them. Not
/// used for closed questions, sensitive topics or a wish not to answer.
fn invite(answer: &Document, read: &Predictions, question: &Document) -> Option<Hint> {
    const OPEN: WordList = WordList::of("tell describe give talk share explain walk think why");
    const OPEN_BEFORE: WordList = WordList::of("would do did");
    let open = |at: usize| {
        let (word, next) = (question.fold_at(at), question.fold_at(at + 1));
        OPEN.has(word) || matches!(word, "what" | "how") && OPEN_BEFORE.has(next)
    };
    let words = answer.tokens.len();
    let asks = words > 2 && answer.tokens[words - 1].after == Punctuation::Question;
    if read.asks == QuestionType::Fact
        || is_private(answer)
        || asks
        || !(0..question.tokens.len()).any(open)
    {
        return None;
    }
    let text = "Take your time, and say a little more in your own words.";
    Some(hint("answered.more", text, None))
}

/// Whether an answer mentions a sensitive topic or a wish not to answer.
fn is_private(answer: &Document) -> bool {
    const PRIVATE: WordList = WordList::of(
        "died death dead funeral cancer ill illness sick disease depression depressed burnout \
         pregnant miscarriage divorce prison rather prefer",
    );
    (0..answer.tokens.len()).any(|at| PRIVATE.has(answer.fold_at(at)))
}

/// Where a missing part belongs: a result after the last action.
fn missing_part_span(missing: &str, sentences: &[Sentence]) -> HintSpan {
    let done = sentences.iter().rev().find(|sentence| sentence.star == StarPart::Action);
    done.filter(|_| missing == "result").map(|sentence| (sentence.from, sentence.to))
}

/// Warns that the texts were too long to compare fully, so a conflict may have been missed.
pub(crate) fn add_uncompared(hints: &mut Vec<Hint>) {
    let text = "Say it in fewer words: not all of this could be compared with your CV and earlier \
        answers, so a conflict may be missing here.";
    hints.truncate(HINTS_MAX - 1);
    hints.push(hint("conflicts.uncompared", text, None));
}

/// The only hint for a text that is not in English.
pub(crate) fn not_english() -> Hint {
    let text = "Content not checked: not English. Answer in English to get feedback.";
    hint("content.not_english", text, None)
}

/// Reports that a kit's question has more points than are checked.
pub(crate) fn add_unchecked_points(hints: &mut Vec<Hint>) {
    let text = format!(
        "Only the first {} points of this question's rubric are listed and checked.",
        limit::CONTENT_POINTS_MAX
    );
    hints.truncate(HINTS_MAX - 1);
    hints.push(hint("content.too_many_points", &text, None));
}

fn hint(code: &str, text: &str, place: HintSpan) -> Hint {
    let (code, text) = (code.to_owned(), text.to_owned());
    Hint { code, text, from: place.map(|span| span.0), to: place.map(|span| span.1) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::lexicon::Lexicon;

    #[test]
    fn last_part_of_a_multi_part_question_is_quoted() {
        for (question, part) in [
            ("Tell us about a mistake. What did you learn from it?", "What did you learn from it"),
            ("What is an index, and when would you not use one?", "when would you not use one"),
            ("Tell me about a change that you led and how it ended.", "how it ended"),
            ("Have you a licence, and would you travel to Hull?", "would you travel to Hull"),
            ("Café, tea, why?", "why"),
            ("Why do you want to work here?", ""),
            ("", ""),
        ] {
            let read = Document::read(&Lexicon::new(), question);
            assert_eq!(last_asked(&read).unwrap_or_default(), part, "{question}");
        }
    }
}
