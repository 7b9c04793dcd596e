//! Checking what an answer says: rubrics, the word-overlap check, the content model, installation.

pub(crate) mod tiny;

mod advice;
mod corrections;
mod deletion;
mod dismissals;
mod downloads;
mod drafts;
mod failures;
mod feedback;
mod findings;
mod follow_ups;
mod full_practice;
mod install;
mod job_feedback;
mod job_plans;
mod job_rounds;
mod job_series;
mod kept_answers;
mod key_points;
mod load;
mod model;
mod needs;
mod nodes;
mod practice;
mod preparation;
mod questions;
mod retries;
mod rooms;
mod score;
mod shares;
mod stories;
mod stories_storage;
mod story_drafts;
mod tellings;
mod unsure;
mod voice;

use serde_json::Value;

use crate::node::{greenroom, run};

/// The results of `greenroom score` with these arguments; it must exit with `code`.
#[track_caller]
fn score(args: &[&str], lines: &[Value], code: i32) -> Vec<Value> {
    let input: String = lines.iter().map(|line| format!("{line}\n")).collect();
    let output = run(greenroom().arg("score").args(args), input.as_bytes());
    assert_eq!(output.status.code(), Some(code), "{}", String::from_utf8_lossy(&output.stderr));
    let lines = output.stdout.split(|byte| *byte == b'\n').filter(|line| !line.is_empty());
    lines.map(|line| serde_json::from_slice(line).unwrap()).collect()
}

fn statuses(result: &Value) -> Vec<&str> {
    let points = result["content"]["points"].as_array().unwrap();
    points.iter().map(|point| point["status"].as_str().unwrap()).collect()
}

/// The words of an answer that a point or red flag quotes.
fn quoted(answer: &str, span: &Value) -> String {
    let [from, to] = ["from", "to"].map(|end| span[end].as_u64().unwrap() as usize);
    answer.chars().take(to).skip(from).collect()
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or_else(|| panic!("{value} is no number"))
}
