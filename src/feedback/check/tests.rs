//! Tests of the sentence-level check, with a scripted model.

use std::cell::Cell;

use greenroom_formats::kits;

use super::*;
use crate::{NextKind, decide};

/// A model that follows rules: a text with these words entails (+) or contradicts (-) a statement
/// with those. It attends to the last sentence most, as the real one tends to.
struct Scripted {
    rules: Vec<(&'static str, String, i64)>,
    words_read: Cell<usize>,
}

impl Entailment for Scripted {
    fn infer(
        &self,
        text: &str,
        sentences: &[Span],
        statements: &[&str],
    ) -> Result<Vec<Inference>, ModelError> {
        let infer = |statement: &&str| {
            self.words_read.set(self.words_read.get() + cost(text, statement));
            let mut rules = self.rules.iter();
            let rule = rules.find(|(words, said, _)| text.contains(words) && said == statement);
            let odds = rule.map_or(0, |(.., odds)| *odds);
            let [entailed, contradicted] =
                [odds, -odds].map(|odds| Milli::whole(if odds > 0 { odds } else { -5 }));
            let attended: Vec<Span> = sentences.iter().rev().copied().collect();
            let quote = attended.first().copied();
            Inference { verdict: EntailmentVerdict { entailed, contradicted, quote }, attended }
        };
        Ok(statements.iter().map(infer).collect())
    }
}

const ANSWER: &str = "Last summer a customer came to the counter very angry because her order was \
    two weeks late. I let her talk until she had finished. Then I called the warehouse and found \
    that the parcel had gone to the wrong shop. I drove over and collected it that afternoon.";

fn input(answer: &str) -> AnswerInput {
    let kits = kits::built_in();
    let mut questions = kits.iter().flat_map(|kit| &kit.questions);
    let question = questions.find(|question| question.id == "angry-customer").unwrap();
    AnswerInput {
        question: Some(question.text.clone()),
        rubric: question.rubric(),
        answer: answer.to_owned(),
        ..AnswerInput::default()
    }
}

fn point(at: usize) -> String {
    input("").rubric.looks_for[at].clone()
}

fn question_notes() -> &'static notes::QuestionNotes {
    notes::of(&Engine::built_in().analyse(&input(ANSWER)).content.unwrap()).unwrap()
}

fn checked(rules: Vec<(&'static str, String, i64)>) -> Content {
    let model = Scripted { rules, words_read: Cell::new(0) };
    check(&model, &Engine::built_in(), &input(ANSWER)).unwrap().unwrap()
}

fn quote(point: &RubricPoint) -> Option<String> {
    Some(wording::slice(ANSWER, point.from.zip(point.to)?))
}

#[test]
fn the_quote_is_the_sentence_that_makes_the_point_or_there_is_none() {
    let content = checked(vec![("let her talk", point(0), 5), ("finished. Then", point(2), 5)]);
    assert_eq!(quote(&content.points[0]).unwrap(), "I let her talk until she had finished.");
    assert_eq!((content.points[2].status, quote(&content.points[2])), (PointStatus::Covered, None));
}

#[test]
fn another_wording_confirms_a_point() {
    let content = checked(vec![("drove over", question_notes().points[2].also[0].clone(), 6)]);
    assert!(quote(&content.points[2]).unwrap().starts_with("I drove over"));
}

#[test]
fn a_common_mistake_or_the_opposite_of_a_point_raises_a_warning_and_takes_the_credit() {
    let mut mistakes = question_notes().mistakes.iter().rev();
    let mistake = mistakes.find_map(|mistake| mistake.says.clone()).unwrap();
    let sound = checked(vec![("drove over", point(2), 5)]);
    for (statement, odds, kind) in
        [(mistake, 6, NextKind::RedFlag), (point(0), -6, NextKind::Check)]
    {
        let content = checked(vec![("drove over", point(2), 5), ("warehouse", statement, odds)]);
        assert!(content.points.iter().all(|point| point.status != PointStatus::Covered));
        assert!(content.score < sound.score);
        let engine = Engine::built_in();
        let analysis = engine.calibration().rescore(&engine.analyse(&input(ANSWER)), content);
        let feedback = decide(&analysis);
        assert_eq!((feedback.next.kind, feedback.praise), (kind, None));
        assert!(wording::slice(ANSWER, feedback.next.span().unwrap()).starts_with("Then I called"));
    }
}

#[test]
fn an_answer_of_150_words_stays_within_the_budget() {
    let model = Scripted { rules: Vec::new(), words_read: Cell::new(0) };
    check(&model, &Engine::built_in(), &input(&[ANSWER; 3].join(" "))).unwrap();
    assert!((1_000..=WORDS_BUDGET).contains(&model.words_read.get()), "{:?}", model.words_read);
}

#[test]
fn a_one_line_reply_to_a_follow_up_confirms_its_point() {
    let rules = vec![("rang her", question_notes().points[3].also[0].clone(), 5)];
    let mut reply = input("I rang her afterwards.");
    reply.rubric.looks_for = vec![point(3)];
    let model = Scripted { rules, words_read: Cell::new(0) };
    assert!(check(&model, &Engine::built_in(), &reply).unwrap().unwrap().is_confirmed());
}

#[test]
fn one_sentence_is_not_quoted_for_every_point() {
    let answer = "Last summer a guest was furious about a double charge on his card. I let him \
        finish, apologised for the stress, checked the booking while he waited, and arranged the \
        refund with accounts. He left a positive review the next day.";
    let mut rules = Vec::from_iter((0..4).map(|at| ("finish, apologised", point(at), 5)));
    rules.push(("apologised", point(1), 5));
    let model = Scripted { rules, words_read: Cell::new(0) };
    let content = check(&model, &Engine::built_in(), &input(answer)).unwrap().unwrap();
    let quotes = content.points.iter().map(|p| Some(wording::slice(answer, p.from.zip(p.to)?)));
    let [first, second, third, fourth] = &quotes.collect::<Vec<_>>()[..] else { panic!() };
    assert_eq!((second.as_deref(), fourth), (Some("apologised for the stress,"), &None));
    assert!(first == third && first.as_ref().unwrap().starts_with("I let him finish, apologised"));
}
