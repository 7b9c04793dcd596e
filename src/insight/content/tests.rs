//! Which rubrics are checked without a model, what counts as overlap, and rescoring.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Analysis, QuestionType};
use greenroom_domain::interviews::content_check::{CheckMethod, Content, PointStatus, Rubric};

use crate::calibration::built_in;
use crate::{AnswerInput, Engine};

fn analyse(question: &str, asks: Option<QuestionType>, rubric: Rubric, answer: &str) -> Analysis {
    let (question, answer) = (Some(question.to_owned()), answer.to_owned());
    Engine::built_in().analyse(&AnswerInput {
        question,
        asks,
        answer,
        rubric,
        ..Default::default()
    })
}

fn against(reference: &str, answer: &str) -> Content {
    let rubric = Rubric { reference: Some(reference.to_owned()), ..Rubric::default() };
    analyse("What is a binary search tree?", None, rubric, answer).content.expect("always there")
}

#[test]
fn overlap_follows_word_forms_numbers_and_negation() {
    for (reference, answer, score, status) in [
        ("Nodes have two children.", "Each node has 2 children.", 100_000, PointStatus::Covered),
        ("Keys are sorted.", "The keys are not sorted.", 93_750, PointStatus::Unknown),
        ("Keys are sorted.", "Bananas.", 0, PointStatus::Unknown),
        ("A binary tree.", "It is a binary search tree.", 100_000, PointStatus::Unknown),
        ("A sorted tree.", "It is a tree.", 36_000, PointStatus::Unknown),
    ] {
        let content = against(reference, answer);
        assert_eq!((content.score, content.points[0].status), (Some(Milli(score)), status));
    }
    assert_eq!(
        against("It is.", "It is.").method,
        CheckMethod::None,
        "there is no term to look for"
    );
}

#[test]
fn a_reference_is_split_into_statements_and_none_is_dropped() {
    let texts = |reference: &str| -> Vec<String> {
        against(reference, "Keys.").points.into_iter().map(|point| point.text).collect()
    };
    let expected = ["Yes. Keys are sorted.", "Search is fast. Really (often)."];
    assert_eq!(texts(&expected.join(" ")), expected);
    let many: String = (0..30).map(|n| format!("Node {n} exists. ")).collect();
    assert_eq!((texts(&many).len(), texts(&many).join(" ")), (20, many.trim().to_owned()));
}

#[test]
fn only_factual_questions_are_scored_by_overlap() {
    let story = "Tell me about a time when you fixed an outage.";
    let fact = "Explain what a database index is.";
    let (personal, impersonal) = ("I restored the backup.", "A backup restores data.");
    for (question, asks, reference, point, method) in [
        (story, None, None, impersonal, CheckMethod::None),
        (story, None, Some(personal), personal, CheckMethod::None),
        (fact, Some(QuestionType::Design), Some(impersonal), impersonal, CheckMethod::None),
        (fact, Some(QuestionType::Knowledge), None, personal, CheckMethod::None),
        (fact, Some(QuestionType::Knowledge), None, impersonal, CheckMethod::Lexical),
        (fact, None, Some(impersonal), personal, CheckMethod::Lexical),
    ] {
        let (looks_for, reference) = (vec![point.to_owned()], reference.map(str::to_owned));
        let rubric = Rubric { looks_for, reference, ..Rubric::default() };
        let content = analyse(question, asks, rubric.clone(), personal).content.expect("there");
        assert_eq!(content.method, method, "{question} {rubric:?}");
        assert_eq!(content.score.is_some(), method == CheckMethod::Lexical);
    }
}

#[test]
fn rescoring_replaces_the_content_driver_and_can_be_reversed() {
    let engine = Engine::built_in();
    let rubric = Rubric { reference: Some("Keys are sorted.".to_owned()), ..Rubric::default() };
    let first = analyse("What is an index?", None, rubric, "It keeps the keys in a big tree.");
    let lexical = first.content.clone().expect("there");
    for score in [None, Some(0), Some(33_333), Some(100_000), Some(250_000)] {
        let newer =
            Content { method: CheckMethod::Llm, score: score.map(Milli), ..lexical.clone() };
        let second = engine.calibration().rescore(&first, newer.clone());
        let points: Milli = second.drivers.iter().map(|driver| driver.points).sum();
        assert_eq!(second.score, Some(second.baseline + points));
        assert!(second.score != first.score && second.score <= Some(Milli::whole(100)));
        assert_eq!(engine.calibration().rescore(&second, lexical.clone()), first);
        let other = built_in::find("core-10").expect("built in").rescore(&first, newer.clone());
        assert_eq!(other, Analysis { content: Some(newer), ..first.clone() });
    }
}

#[test]
fn points_beyond_the_limit_are_reported() {
    let rubric = Rubric { looks_for: vec!["I asked.".to_owned(); 21], ..Rubric::default() };
    let analysis = analyse("Tell me about a mistake.", None, rubric, "I asked the wrong person.");
    assert_eq!(analysis.content.expect("there").points.len(), 20);
    assert!(analysis.hints.iter().any(|hint| hint.code == "content.too_many_points"));
}
