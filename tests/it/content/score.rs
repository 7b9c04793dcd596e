//! `greenroom score` with a rubric and without a model.

use greenroom_formats::kits;
use serde_json::{Value, json};

use super::{number, quoted, score, statuses};
use crate::fixtures::{self, check_analysis};

const QUESTION: &str = "What is the difference between TCP and UDP?";
const REFERENCE: &str = "TCP is connection-oriented and guarantees ordered delivery. UDP is \
    connectionless and has lower latency.";
const RIGHT: &str = "Well, they differ a lot. TCP is connection-oriented and guarantees that \
    delivery is ordered, while UDP is connectionless, which gives it lower latency.";

fn factual(answer: &str) -> Value {
    json!({"id": 1, "question": QUESTION, "reference": REFERENCE, "answer": answer})
}

#[test]
fn a_factual_answer_is_scored_against_its_reference() {
    let swapped = RIGHT.replace("TCP", "#").replace("UDP", "TCP").replace('#', "UDP");
    let results = score(&[], &[factual(RIGHT), factual(&swapped)], 0);
    let [right, swapped] = &results[..] else { panic!("two lines") };
    results.iter().for_each(check_analysis);
    assert_eq!(right["content"]["method"], "lexical");
    assert_eq!((statuses(right), statuses(swapped)), (vec!["covered"; 2], vec!["unknown"; 2]));
    let point = &right["content"]["points"][1];
    assert_eq!(point["text"], "UDP is connectionless and has lower latency.");
    assert!(quoted(RIGHT, point).starts_with("TCP is") && quoted(RIGHT, point).ends_with('.'));
    assert!(number(&right["score"]) > number(&swapped["score"]) + 25.0, "{right}\n{swapped}");
}

#[test]
fn a_short_correct_answer_is_scored_and_older_calibrations_ignore_content() {
    let question = "How else can you solve a problem that recursion solves?";
    let line = |answer| {
        json!({"id": 1, "question": question, "asks": "knowledge", "reference": "By iteration.",
            "answer": answer})
    };
    let results = score(&[], &[line("Iteratively."), line("With pointers.")], 0);
    results.iter().for_each(check_analysis);
    assert!(number(&results[0]["score"]) >= 80.0 && number(&results[1]["score"]) <= 20.0);

    let older = concat!(env!("CARGO_WORKSPACE_DIR"), "/assets/calibration/core-10.toml");
    let plain = json!({"id": 1, "question": QUESTION, "answer": RIGHT});
    let results = score(&["--calibration", older], &[factual(RIGHT), plain, line("Loops.")], 0);
    assert_eq!(results[0]["content"]["method"], "lexical");
    assert_eq!(results[0]["drivers"], results[1]["drivers"]);
    assert_eq!(results[2]["status"], "insufficient");
}

#[test]
fn reciting_the_rubric_of_a_story_or_plan_gains_nothing() {
    let kits = kits::built_in();
    let kit = kits.iter().find(|kit| kit.id == "backend-engineer").unwrap();
    for id in ["outage", "live-migration"] {
        let question = kit.questions.iter().find(|question| question.id == id).unwrap();
        let answer = question.looks_for.join(" ");
        let named = json!({"id": 1, "kit_id": kit.id, "question_id": id, "answer": answer});
        let plain =
            json!({"id": 1, "question": question.text, "asks": question.asks, "answer": answer});
        let results = score(&[], &[named, plain], 0);
        let points = question.looks_for.iter().map(|t| json!({"text": t, "status": "unknown"}));
        let points: Vec<Value> = points.collect();
        assert_eq!(
            results[0]["content"],
            json!({"method": "none", "score": null, "points": points})
        );
        assert_eq!(results[1]["content"], json!({"method": "none", "score": null, "points": []}));
        assert_eq!(results[0]["score"], results[1]["score"]);
    }
}

#[test]
fn text_that_is_not_english_is_reported_as_not_checked() {
    let german = "TCP ist verbindungsorientiert und garantiert die Reihenfolge, aber UDP ist das \
        nicht und hat eine geringere Latenz.";
    let result = &score(&[], &[factual(german)], 0)[0];
    assert_eq!((&result["score"], &result["content"]["score"]), (&Value::Null, &Value::Null));
    assert_eq!(result["answered"]["label"], Value::Null);
    let hints = result["hints"].as_array().unwrap();
    assert_eq!((hints.len(), &hints[0]["code"]), (1, &json!("content.not_english")));
    let short = &score(&[], &[factual("TCP ist zuverlässiger.")], 0)[0];
    assert_eq!(short["feedback"]["next"]["kind"], "language");
}

#[test]
fn a_bad_rubric_is_refused_with_its_cause() {
    let rows = [
        (json!({"kit_id": "backend-engineer"}), "go together"),
        (json!({"kit_id": "baker", "question_id": "outage"}), "backend-engineer"),
        (json!({"kit_id": "backend-engineer", "question_id": "bread"}), "outage"),
        (json!({"looks_for": vec!["a"; 21]}), "looks_for: at most 20"),
        (json!({"red_flags": vec!["a"; 9]}), "red_flags: at most 8"),
        (json!({"reference": "a".repeat(2_001)}), "2000"),
    ];
    let line = |(rubric, _): &(Value, &str)| {
        let mut line = rubric.clone();
        (line["id"], line["answer"]) = (json!(1), json!(fixtures::ANSWER));
        line
    };
    let results = score(&[], &rows.iter().map(line).collect::<Vec<_>>(), 1);
    assert_eq!(results.len(), rows.len());
    for (result, (_, cause)) in results.iter().zip(&rows) {
        assert!(result["error"]["detail"].as_str().unwrap().contains(cause), "{result}");
    }
}
