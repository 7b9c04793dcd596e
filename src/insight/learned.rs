//! What was learned from model-written, model-labelled answers: the kind of a question, the part
//! that each sentence plays, whether the question was answered, and a grade from 1 to 5.
//!
//! Linear models over words, kinds of words and plain facts. Their weights are whole numbers in a
//! file that can be read; `lab` makes it from the model-labelled text in `assets/reading`.
//!
//! **Invariant:** what is said is a sum over what stands in the text: the same on every machine.
//! **Invariant:** a statement is made only from the threshold on at which it was right often enough
//! on answers that the models had not seen.

mod features;
mod file;
mod grade;
mod kinds;
pub mod lab;
mod linear;
mod rarity;
mod topics;
mod views;

use std::collections::HashMap;
use std::ops::Range;

use super::text::Document;
use crate::domain::analysis::{Asks, Star};
use crate::domain::number::Milli;
use features::{Features, Units};
pub(super) use grade::Grade;
use grade::Worth;
use kinds::{beside_by, best_kind, nearer, only};
use linear::{Linear, Outputs, SIGNALS, Seen};
use rarity::Rarity;
use topics::{Near, Topics};
use views::Asked;

/// The parts of a story, in the order of a model's outputs.
const LABELS: [&str; 6] = ["situation", "task", "action", "result", "reflection", "other"];

const STARS: [Star; 6] =
    [Star::Situation, Star::Task, Star::Action, Star::Result, Star::Reflection, Star::Other];

/// What is said of an answer as a whole, in the order of its model's outputs.
const SAID: [&str; 12] = [
    "clear",
    "partial",
    "declined",
    "grade",
    "setting",
    "action",
    "result",
    "figure",
    "own_part",
    "reason",
    "alternative",
    "lesson",
];

const CLEAR: usize = 0;

/// So many of the first names in [`SAID`] say whether the question is answered.
const ANSWERED: usize = 3;

const GRADE: usize = 3;

/// The name under which weights say how much the next best statement counts; older ones do not.
const NEXT_BEST: &str = "next best";

/// The name under which weights say from where on a story leaves its end open. Older ones do not,
/// and read as they always did: each word of a stammer, and without a look at how near words lie
/// that answer another kind of question.
const OPEN_END: &str = "open end";

/// Words that fit another kind of question by so much more may answer this one, which is not said
/// of them: a salary is no reason to come.
const BESIDE: i64 = 400;

/// Words that lie this near to a question may answer it all the same: "Why did you leave?" takes a
/// story. Of 1,500 stories beside other questions 21 do.
const TOGETHER: i64 = 300;

/// Nine in ten answers that were learned from have no more words.
const USUAL_WORDS_MAX: usize = 160;

/// Questions with more words ask for several things that overlap; what of them is open cannot be
/// told.
const ASKED_WORDS_MAX: usize = 35;

/// Fewer words than this are short, which is no fault.
const VAGUE_WORDS_MIN: usize = 25;

/// The signals that a grade is told by; a feature's name begins with its signal and a stroke, and
/// what has none is wording.
pub(super) const TOLD_BY: [&str; SIGNALS] = [
    "wording",
    "relevance",
    "structure",
    "ownership",
    "quantified_evidence",
    "specificity",
    "causal",
    "length_words",
];

/// All models.
#[derive(Clone, Debug, Default)]
pub(super) struct Learned {
    question: Linear,
    sentence: Linear,
    order: Linear,
    /// Which kinds of questions such words answer.
    fits: Linear,
    /// Whether an answer could be anybody's.
    vague: Linear,
    answer: Linear,
    /// Whether a question is answered, by what `answer` says; older weights have none.
    verdict: Linear,
    /// What a story lacks, by what `answer` says; older weights have none.
    lacking: Linear,
    /// What it is worth that a question is answered, in part, or not. Older weights know that of
    /// clear answers alone, and those that know no words of the question of none.
    worth: [Worth; ANSWERED],
    rarity: Rarity,
    /// What questions and answers are about; older weights do not know.
    topics: Topics,
    /// What each signal adds to the grade of an ordinary answer to a kind of question.
    usual: HashMap<Asks, [i64; SIGNALS]>,
    /// The distance from the predicted grade within which 80% of model-labelled grades lie.
    apart: HashMap<Asks, i64>,
    /// From which output on a statement is made.
    say: HashMap<String, i64>,
}

/// What was read in one answer.
#[derive(Clone, Debug)]
pub(super) struct Read {
    /// What the question asks for.
    pub(super) asks: Asks,
    /// Whether it surely asks for that: "What have you contributed?" may be answered by a story,
    /// and need not.
    pub(super) is_sure: bool,
    /// Whether what is open can be told: not of a long question, and by older weights, which do not
    /// know the question's words, not of a long answer.
    is_usual: bool,
    /// One for each sentence.
    pub(super) labels: Vec<Star>,
    /// How clearly a story tells where it begins, what was done and what came of it, in
    /// thousandths: by the sentence that tells it best, so that a sentence more never takes
    /// anything away.
    pub(super) parts: [i64; 3],
    /// How much more these are words for another kind of question.
    beside: i64,
    pub(super) near: Near,
    /// How much it reads as if anybody could have said it, and the words that speak for it; of a
    /// written answer that is long enough to tell.
    pub(super) vague: Option<(i64, Vec<(u32, u32)>)>,
    said: Outputs,
    /// How much speaks for each of the first names in [`SAID`], all taken together.
    verdict: Outputs,
    /// How much speaks for its lack of each name in [`SAID`].
    lacking: Outputs,
    seen: Seen,
}

/// How much speaks for one of several statements, less a share of what speaks for the next best.
fn alone(outputs: &[i64], at: usize, share: i64) -> i64 {
    let others = outputs.iter().enumerate().filter(|(other, _)| *other != at);
    outputs[at] - others.map(|(_, said)| *said).max().unwrap_or(0) * share / 1_000
}

impl Learned {
    /// How much a question seems to ask for each kind of answer.
    fn kinds(&self, question: &Document) -> Outputs {
        let features = views::question(question, Features::default());
        self.question.outputs(&self.question.see(&features))
    }

    /// Reads an answer; without a question it is taken for a story.
    pub(super) fn read(
        &self,
        document: &Document,
        question: Option<&Document>,
        asks: Option<Asks>,
    ) -> Read {
        let kinds = match (asks, question) {
            (None, Some(question)) => self.kinds(question),
            (known, _) => only(known.unwrap_or(Asks::Story)),
        };
        let asks = best_kind(&kinds);
        let least = self.say.get("kind").copied().unwrap_or(i64::MIN);
        let is_sure = nearer(&kinds) >= least;
        let is_usual = match question {
            Some(question) if self.knows_questions() => question.tokens.len() <= ASKED_WORDS_MAX,
            _ => document.tokens.len() <= USUAL_WORDS_MAX || !self.has_verdict(),
        };
        let units = Units::of(document, !self.say.contains_key(OPEN_END));
        let (parts, outputs) = match asks {
            Asks::Story => self.labels(&units),
            _ => Default::default(),
        };
        let near =
            question.map(|question| self.topics.near(question, document)).unwrap_or_default();
        let asked = Asked {
            question,
            asks,
            older: self.because().is_none(),
            ends_last: !self.say.contains_key(NEXT_BEST),
            near,
        };
        let words = views::words(&units, Features::default());
        let fits = self.fits.outputs(&self.fits.see(&words));
        let beside = question.map_or(i64::MIN, |_| beside_by(&fits, &kinds));
        let words = views::own(document, words);
        // Speech wanders: half of what seems to be anybody's there is not.
        let tells = !document.spoken && document.tokens.len() >= VAGUE_WORDS_MIN;
        let vague = (tells && self.say.contains_key("vague")).then(|| {
            let seen = self.vague.see(&words);
            (self.vague.outputs(&seen)[0], seen.told_by(0, true))
        });
        let features = views::answer(document, &units, asked, &outputs, &self.rarity, words);
        let seen = self.answer.see(&features);
        let said = self.answer.outputs(&seen);
        let (verdict, lacking) = self.together(&said, asked);
        let mut outputs = outputs.iter();
        let label = |range| match document.is_repeat(range) {
            true => Star::Other,
            false => outputs.next().map_or(Star::Other, |outputs| self.label(outputs)),
        };
        let labels = document.sentences.iter().map(label).collect();
        Read {
            asks,
            is_sure,
            is_usual,
            labels,
            parts,
            beside,
            near,
            vague,
            said,
            verdict,
            lacking,
            seen,
        }
    }

    /// Whether the question is answered and what a story lacks, by all that was found.
    fn together(&self, said: &Outputs, asked: Asked<'_>) -> (Outputs, Outputs) {
        let verdict = match self.has_verdict() {
            true => {
                let found = views::verdict(said, asked, Features::default());
                self.verdict.outputs(&self.verdict.see(&found))
            }
            false => *said,
        };
        let lacking = match self.lacking.is_empty() {
            true => said.map(|said| -said),
            false => {
                let found = views::lacking(said, Features::default());
                self.lacking.outputs(&self.lacking.see(&found))
            }
        };
        (verdict, lacking)
    }

    /// What each sentence is that was not said before, one output for each part of a story; and how
    /// well its three main parts are told by the words of some sentence.
    fn labels(&self, units: &Units<'_>) -> ([i64; 3], Vec<Outputs>) {
        let mut parts = [0; 3];
        let mut first = Vec::with_capacity(units.sentences.len());
        for at in 0..units.sentences.len() {
            let seen = self.sentence.see(&views::sentence(units, at, Features::default()));
            let by_words = self.sentence.by_words(&seen);
            let [situation, task, action, result, ..] = by_words;
            for (part, told) in parts.iter_mut().zip([situation.max(task), action, result]) {
                *part = told.max(*part);
            }
            first.push(seen.with_facts(by_words));
        }
        let order = |at| {
            let features = views::order(&first, at, Features::default());
            self.order.outputs(&self.order.see(&features))
        };
        (parts, (0..first.len()).map(order).collect())
    }

    /// The part that a sentence surely plays, or none.
    fn label(&self, outputs: &Outputs) -> Star {
        let at = best_label(outputs);
        if self.is_sure(LABELS[at], self.alone(&outputs[..LABELS.len()], at)) {
            STARS[at]
        } else {
            Star::Other
        }
    }

    /// How sure words such as "because" make that a reason is given; older weights do not know.
    pub(super) fn because(&self) -> Option<Milli> {
        self.say.get("because").map(|sure| Milli(sure * 100))
    }

    /// Whether these weights are new enough to weigh all that was found together.
    pub(super) fn has_verdict(&self) -> bool {
        !self.verdict.is_empty()
    }

    /// Whether these weights know the words of a question.
    fn knows_questions(&self) -> bool {
        self.worth[CLEAR].adds != 0
    }

    /// How sure a statement is beside others; older weights look at it alone.
    fn alone(&self, outputs: &[i64], at: usize) -> i64 {
        alone(outputs, at, self.say.get(NEXT_BEST).copied().unwrap_or(0))
    }

    /// Whether a statement may be made; what was never measured is not said.
    fn is_sure(&self, statement: &str, output: i64) -> bool {
        self.say.get(statement).is_some_and(|least| output >= *least)
    }

    /// Whether a word stands in the answers that were learned from.
    pub(super) fn knows(&self, stem: u32) -> bool {
        self.rarity.known.contains_key(&stem)
    }

    /// Whether it can be said that an answer is so: `clear`, `partial`, `declined`.
    pub(super) fn says(&self, read: &Read, name: &str) -> bool {
        let may = match name {
            // Older weights do not know what an answer is about.
            "clear" => {
                let least = if self.say.contains_key(NEXT_BEST) { BESIDE } else { i64::MAX };
                !self.is_sure("beside", read.beside)
                    && read.beside < least
                    && self.say.get("near").is_none_or(|far| read.near.whole >= *far)
                    && !(read.asks == Asks::Story
                        && self.is_sure(OPEN_END, read.lacking[output_of("result")]))
            }
            // Those that do not know the question's words need to be sure at least of its kind.
            _ => read.is_usual && (read.is_sure || self.knows_questions()),
        };
        let verdict = self.alone(&read.verdict[..ANSWERED], output_of(name));
        may && self.is_sure(name, verdict)
    }

    /// Whether these are words for another kind of question. Older weights do not ask how near they
    /// lie to this one.
    fn is_beside(&self, read: &Read) -> bool {
        let near = self.say.contains_key(OPEN_END) && read.near.whole >= TOGETHER;
        self.is_sure("beside", read.beside) && !near
    }

    /// Whether it can be said that anybody could have given this answer.
    pub(super) fn is_vague(&self, read: &Read) -> bool {
        read.is_sure && read.vague.as_ref().is_some_and(|(vague, _)| self.is_sure("vague", *vague))
    }

    /// Whether it can be said that an answer lacks something.
    pub(super) fn lacks(&self, read: &Read, name: &str) -> bool {
        self.is_sure(&format!("no {name}"), read.lacking[output_of(name)])
    }
}

impl Read {
    /// Which of these clauses speak most for something, or against it.
    pub(super) fn clauses_for(
        &self,
        name: &str,
        adds: bool,
        clauses: &[Range<usize>],
    ) -> Vec<Range<usize>> {
        self.seen.told_in(output_of(name), adds, clauses)
    }

    /// The words that speak most for something, as first token and the one behind the last.
    pub(super) fn words_for(&self, name: &str, adds: bool) -> Vec<(u32, u32)> {
        self.seen.told_by(output_of(name), adds)
    }

    /// Whether the question surely asks for something that happened.
    pub(super) fn is_event(&self) -> bool {
        self.is_sure && self.asks == Asks::Story
    }

    /// How much speaks for something that an answer may have, about 0 to 1000.
    pub(super) fn of(&self, name: &str) -> i64 {
        SAID.iter().position(|known| *known == name).map_or(0, |at| self.said[at])
    }
}

fn output_of(name: &str) -> usize {
    SAID.iter().position(|known| *known == name).unwrap_or(GRADE)
}

fn best_label(outputs: &Outputs) -> usize {
    (0..LABELS.len() - 1).rev().max_by_key(|at| outputs[*at]).unwrap_or(0)
}
