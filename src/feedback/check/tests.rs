//! Tests of the check, with a scripted model.

use std::cell::RefCell;
use std::sync::{Arc, Mutex};

use greenroom_formats::kits;
use greenroom_inference::entailment::SentenceFeatures;
use greenroom_insight::EntailmentVerdict;

use super::*;
use crate::heads::HEAD_STATEMENT;
use crate::models::{Encoder, Entailment, Estimator};
use crate::thresholds::{LARGE, SMALL, Thresholds};
use crate::{AnswerContext, NextKind, decide, wording};

mod estimates;
mod findings;
mod jobs;

type Rules = Vec<(&'static str, String, i64)>;

/// A model that follows rules: a text with these words entails (+) or contradicts (-) a statement
/// with those. It attends to the last sentence most, as the real one tends to.
struct Scripted {
    rules: Rules,
    texts_read: Arc<Mutex<Vec<String>>>,
}

impl Entailment for Scripted {
    fn infer(
        &self,
        text: &str,
        sentences: &[Span],
        statements: &[&str],
    ) -> Result<Vec<Inference>, ModelError> {
        let infer = |statement: &&str| {
            self.texts_read.lock().unwrap().push(text.to_owned());
            let mut rules = self.rules.iter();
            let rule = rules.find(|(words, said, _)| text.contains(words) && said == statement);
            let entailed = Milli::whole(rule.map_or(-9, |(.., odds)| *odds));
            let contradicted = Milli::whole(rule.map_or(-9, |(.., odds)| -*odds));
            let attended: Vec<Span> = sentences.iter().rev().copied().collect();
            let quote = attended.first().copied();
            Inference { verdict: EntailmentVerdict { entailed, contradicted, quote }, attended }
        };
        Ok(statements.iter().map(infer).collect())
    }

    fn infer_with_estimator(
        &self,
        _: &str,
        _: &[Span],
        _: &str,
    ) -> Result<Option<(Inference, Estimator<'_>)>, ModelError> {
        Ok(None)
    }

    fn infer_pairs(&self, pairs: &[(&str, &str)]) -> Result<Vec<EntailmentVerdict>, ModelError> {
        pairs.iter().map(|(text, said)| Ok(self.infer(text, &[], &[said])?[0].verdict)).collect()
    }

    fn head_features(&self, sentences: &[&str]) -> Result<Vec<SentenceFeatures>, ModelError> {
        let pairs = Vec::from_iter(sentences.iter().map(|text| (*text, HEAD_STATEMENT)));
        let verdicts = self.infer_pairs(&pairs)?.into_iter();
        Ok(verdicts.map(|it| SentenceFeatures { entailed: it.entailed, values: vec![] }).collect())
    }
}

/// An encoder for which texts are alike if both have this word, or both lack it.
struct Topic(&'static str);

impl Encoder for Topic {
    fn encode(&self, texts: &[&str]) -> Result<Vec<Vec<f32>>, ModelError> {
        let has_word = texts.iter().map(|text| text.contains(self.0));
        Ok(has_word.map(|has| vec![f32::from(has), f32::from(!has)]).collect())
    }
}

fn models(rules: Rules, thresholds: &'static Thresholds) -> ContentModels {
    ContentModels::new(Box::new(Scripted { rules, texts_read: Arc::default() }), thresholds)
}

fn run(models: &ContentModels, input: &AnswerInput) -> Checked {
    check(models, &Engine::built_in(), input, None, &|_, _| ()).unwrap().unwrap()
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

fn checked(rules: Rules) -> Content {
    run(&models(rules, &SMALL), &input(ANSWER)).content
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
fn a_measurable_result_is_confirmed_only_by_words_with_a_figure() {
    let result = "My work had a measurable result.";
    let large = models(vec![("Complaints fell", result.to_owned(), 5)], &LARGE);
    for (ending, expected) in [
        ("Complaints fell by half.", PointStatus::Covered),
        ("Complaints fell a lot.", PointStatus::Unknown),
    ] {
        let mut answer = input(&format!("{ANSWER} {ending}"));
        answer.rubric.looks_for = vec![point(0), result.to_owned()];
        assert_eq!(run(&large, &answer).content.points[1].status, expected, "{ending}");
    }
}

#[test]
fn another_wording_confirms_a_point_for_the_small_model() {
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
        let feedback = decide(&analysis, &AnswerContext::default());
        assert_eq!((feedback.next.kind, feedback.praise), (kind, None));
        assert!(wording::slice(ANSWER, feedback.next.span().unwrap()).starts_with("Then I called"));
    }
}

#[test]
fn a_non_answer_is_not_the_opposite_of_a_point() {
    for answer in ["Um I don't really know.", "That has never happened to me."] {
        let content = run(&models(vec![("", point(0), -6)], &SMALL), &input(answer)).content;
        assert!(
            content.points.iter().all(|point| point.status == PointStatus::Unknown),
            "{answer}"
        );
    }
}

#[test]
fn a_wrong_fact_after_a_doubt_keeps_its_warning() {
    let fact = "An index makes writes slower.";
    let question = "What does an index do to writes, and what does it make faster?";
    let mut input = input("I'm not sure, but I think an index makes writes faster");
    input.question = Some(question.to_owned());
    input.rubric.looks_for = vec![fact.to_owned()];
    input.rubric.reference = Some(fact.to_owned());

    let analysis = Engine::built_in().analyse(&input);
    assert_eq!(Exchange::new(question, &input.answer, &analysis).response(), Response::NonAnswer);

    let models = models(vec![("writes faster", fact.to_owned(), -9)], &SMALL);
    assert_eq!(run(&models, &input).content.points[0].status, PointStatus::Contradicted);
}

#[test]
fn the_large_model_reads_the_answer_once_per_point_and_reports_each_verdict_at_once() {
    let rules = vec![("let her talk", point(0), 1), ("drove over", point(2), -3)];
    let texts_read = Arc::<Mutex<Vec<String>>>::default();
    let reader = Box::new(Scripted { rules, texts_read: texts_read.clone() });
    let contradiction = Some(models(Vec::new(), &SMALL).reader);
    let models = ContentModels { contradiction, ..ContentModels::new(reader, &LARGE) };
    let seen = RefCell::new(Vec::new());
    let progress = |_, verdict| seen.borrow_mut().push((texts_read.lock().unwrap().len(), verdict));
    let checked =
        check(&models, &Engine::built_in(), &input(ANSWER), None, &progress).unwrap().unwrap();
    use Verdict::{Confirmed, NotHeard, Unsure};
    assert_eq!(seen.take(), [(1, Confirmed), (2, NotHeard), (3, Unsure), (4, NotHeard)]);
    assert_eq!(texts_read.lock().unwrap().iter().filter(|text| *text == ANSWER).count(), 4);
    let AnswerSpan { from, to } = checked.detail.points[2].maybe.unwrap();
    assert!(wording::slice(ANSWER, (from, to)).starts_with("I drove over"));
    assert_eq!(checked.content.points[2].status, PointStatus::Unknown);
}

#[test]
fn the_companion_warns_for_a_reader_without_a_contradiction_label() {
    let mut large = models(vec![("drove over", point(2), 5)], &LARGE);
    large.contradiction = Some(models(vec![("warehouse", point(0), -6)], &SMALL).reader);
    let points = run(&large, &input(ANSWER)).content.points;
    assert_eq!(
        (points[0].status, points[2].status),
        (PointStatus::Contradicted, PointStatus::Unknown)
    );
}

#[test]
fn an_answer_that_is_nearer_to_another_question_is_off_topic_unless_it_makes_enough_points() {
    let (built_in, own) = (input("").question, Some("How did you calm a customer?".to_owned()));
    for (question, word, made, is_off_topic) in [
        (&built_in, "customer", 0, false),
        (&built_in, "lady", 0, true),
        (&built_in, "lady", 1, true),
        (&built_in, "lady", 4, false),
        (&own, "lady", 0, true),
        (&own, "lady", 1, false),
    ] {
        let rules = (0..4).map(|at| ("drove over", point(at), if at < made { 1 } else { -3 }));
        let mut large = models(rules.collect(), &LARGE);
        let answer = ANSWER.replace("customer", word);
        let input = AnswerInput { question: question.clone(), ..input(&answer) };
        assert_eq!(run(&large, &input).detail.off_topic, None);

        large.encoder = Some(Box::new(Topic("customer")));
        let Checked { content, detail } = run(&large, &input);
        assert_eq!(detail.off_topic, Some(is_off_topic), "{question:?}, {word}, {made}");
        assert_eq!(content.points[0].status == PointStatus::Covered, made > 0);
    }
}

#[test]
fn an_unlikely_point_in_a_long_answer_is_ticked_only_with_a_quote() {
    let answer = input(&format!("{ANSWER} {}", "It rained all day in the town. ".repeat(15)));
    for (words, status) in
        [("It rained", PointStatus::Covered), ("finished. Then", PointStatus::Unknown)]
    {
        let checked = run(&models(vec![(words, point(2), -2)], &LARGE), &answer);
        assert_eq!(checked.content.points[2].status, status);
        assert_eq!(checked.detail.points[2].maybe.is_some(), status == PointStatus::Unknown);
    }
}

#[test]
fn a_sentence_that_only_announces_the_story_is_not_quoted() {
    let opening = "Let me tell you how I drove over.";
    let mut large = models(vec![("drove over", point(2), 9)], &LARGE);
    large.encoder = Some(Box::new(Topic("no such word")));
    let answer = format!("{opening} {}", ANSWER.replace("drove over", "went there"));
    let found = &run(&large, &input(&answer)).content.points[2];
    assert_eq!((found.status, found.from), (PointStatus::Covered, None));
}

#[test]
fn a_reply_is_also_read_as_the_end_of_the_first_answer() {
    let large = models(vec![("afternoon. I rang her", point(3), 3)], &LARGE);
    let mut reply = input("I rang her the next day.");
    reply.rubric.looks_for = vec![point(3)];
    assert!(!run(&large, &reply).content.is_confirmed());
    let engine = Engine::built_in();
    let setting = AnswerSetting { first_answer: Some(ANSWER), job: None };
    let stage = |paused| check_stage(&large, &engine, &reply, setting, paused, &|_, _| ());
    let Ok(CheckStage::Paused(paused)) = stage(None) else { panic!("it did not pause") };
    let Ok(CheckStage::Done(Some(checked))) = stage(Some(paused)) else { panic!("no result") };
    assert!(checked.content.is_confirmed());
}

#[test]
fn a_one_line_reply_to_a_follow_up_confirms_its_point() {
    let rules = vec![("rang her", question_notes().points[3].also[0].clone(), 5)];
    let mut reply = input("I rang her afterwards.");
    reply.rubric.looks_for = vec![point(3)];
    assert!(run(&models(rules, &SMALL), &reply).content.is_confirmed());
}

#[test]
fn one_sentence_is_not_quoted_for_every_point() {
    let answer = "Last summer a guest was furious about a double charge on his card. I let him \
        finish, apologised for the stress, checked the booking while he waited, and arranged the \
        refund with accounts. He left a positive review the next day.";
    let mut rules = Vec::from_iter((0..4).map(|at| ("finish, apologised", point(at), 5)));
    rules.push(("apologised", point(1), 5));
    let content = run(&models(rules, &SMALL), &input(answer)).content;
    let quotes = content.points.iter().map(|p| Some(wording::slice(answer, p.from.zip(p.to)?)));
    let [first, second, third, fourth] = &quotes.collect::<Vec<_>>()[..] else { panic!() };
    assert_eq!((second.as_deref(), fourth), (Some("apologised for the stress,"), &None));
    assert!(first == third && first.as_ref().unwrap().starts_with("I let him finish, apologised"));
}

#[test]
fn two_stages_give_the_same_result_with_the_same_runs_of_the_model() {
    let rules = vec![("let her talk", point(0), 1), ("drove over", point(2), -3)];
    let texts_read = Arc::<Mutex<Vec<String>>>::default();
    let reader = Box::new(Scripted { rules, texts_read: texts_read.clone() });
    let (large, engine) = (ContentModels::new(reader, &LARGE), Engine::built_in());
    let whole = run(&large, &input(ANSWER));
    let read_for_whole = std::mem::take(&mut *texts_read.lock().unwrap());
    let stage = |paused| {
        check_stage(&large, &engine, &input(ANSWER), Default::default(), paused, &|_, _| ())
    };
    let CheckStage::Paused(paused) = stage(None).unwrap() else { panic!("it did not pause") };
    use Verdict::{Confirmed, NotHeard, Unsure};
    assert_eq!(paused.verdicts(), [Confirmed, NotHeard, Unsure, NotHeard]);
    assert_eq!(texts_read.lock().unwrap().len(), 4);
    assert_eq!(stage(Some(paused)).unwrap(), CheckStage::Done(Some(whole)));
    assert_eq!(*texts_read.lock().unwrap(), read_for_whole);
}

#[test]
fn a_check_does_not_pause_on_a_verdict_that_a_passage_may_change() {
    let rules = vec![("drove over", question_notes().points[2].also[0].clone(), 6)];
    let (small, input) = (models(rules, &SMALL), input(ANSWER));
    let stage =
        check_stage(&small, &Engine::built_in(), &input, Default::default(), None, &|_, _| ());
    assert_eq!(stage.unwrap(), CheckStage::Done(Some(run(&small, &input))));
}
