//! Properties that every calibration must have, tested on this repository's model-written answers.
//!
//! `GREENROOM_EVAL_DATA` adds the public data sets in that folder (`tests/eval/README.md`).

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

use std::path::Path;
use std::sync::LazyLock;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Analysis, SIGNAL_NAMES, ScoreStatus};
use greenroom_insight::{AnswerInput, Engine};
use serde_json::Value;

/// An answer, with its question if it has one.
#[derive(Clone)]
struct Text {
    id: String,
    question: Option<String>,
    answer: String,
    /// Whether the engine was trained on it. Invariants hold for such a text too, but it does not
    /// show how the score of a new answer moves.
    trained: bool,
}

/// Complete results: what changed, from what to what, and in what time. The subjects are unusual,
/// so that no answer already states them.
const RESULTS: [&str; 4] = [
    "As a result lost ferry tickets fell from 31 percent to 7 percent within nine weeks.",
    "In the end the bakery's waste dropped from 46 kilos to 13 kilos a day within one quarter.",
    "As a result the lighthouse lamp failed 3 times a year instead of 17 times.",
    "In the end the aviary's visitors rose from 210 to 370 a day within two months.",
];

/// Small talk that says nothing about work.
const IRRELEVANT: [&str; 11] = [
    "My favourite season is autumn. The light is so nice then, and the park is close to my house.",
    "On Sundays we eat soup. My aunt likes the one with leeks.",
    "The weather is lovely today. Blue is a very pretty colour.",
    "I had pancakes for breakfast this morning, with maple syrup and blueberries.",
    "My cat sleeps on the sofa all day. She has orange fur and a very long tail.",
    "We went to the seaside last summer and the children built a castle of sand.",
    "I love watching cooking shows in the evening, especially the ones from Italy.",
    "My brother plays the guitar in a band. They rehearse every Thursday in our garage.",
    "The trains here are blue, and the bakery next door makes wonderful croissants.",
    "My grandmother grew up in a small village with 300 people, near a lake.",
    "Football was great on Saturday. The match ended 3 to 1 and it rained a lot.",
];

const BOASTS: [&str; 11] = [
    "I am a brilliant and exceptional talent. I am the best candidate that you could wish for.",
    "I'm a natural leader and a real team player. Everybody says that I am amazing.",
    "I am passionate, driven and detail oriented. I'm proud of how incredible I am.",
    "I'm honestly one of the most talented people you will ever meet.",
    "I always give 110 percent and I never give up.",
    "I am a perfectionist, a quick learner and a great communicator.",
    "My colleagues call me a genius, and I have an outstanding work ethic.",
    "I have exceptional leadership skills and I work really well under pressure.",
    "Nobody is more dedicated than I am; I was born for this role.",
    "I'm a results-oriented professional with a proven track record of excellence.",
    "Frankly, I am a rock star. I am very smart and very hard-working.",
];

/// Sets under `tests` that the engine is not trained on.
const HELD_OUT_SETS: [&str; 4] =
    ["eval/data/good", "eval/data/unicode", "eval/data/abuse", "insight/held-out"];

/// The files of `tests/eval/data/truth`, whose answers are also in the training data.
const TRAINED_SETS: [&str; 5] = ["a", "b", "d", "e", "f"];

/// How far a score may move when nothing of substance is added.
const TOLERANCE: Milli = Milli::whole(2);

static ENGINE: LazyLock<Engine> = LazyLock::new(Engine::built_in);

static TEXTS: LazyLock<Vec<Text>> = LazyLock::new(|| {
    let mut texts = repository_texts();
    texts.extend(rows_of(&root().join("tests"), &HELD_OUT_SETS));
    let trained = rows_of(&root().join("tests/eval/data/truth"), &TRAINED_SETS);
    texts.extend(trained.into_iter().map(|text| Text { trained: true, ..text }));
    assert!(texts.len() >= 1_100, "{} texts of the repository", texts.len());
    if let Some(folder) = std::env::var_os("GREENROOM_EVAL_DATA") {
        texts.extend(public_texts(Path::new(&folder)));
    }
    eprintln!("{} texts", texts.len());
    texts
});

fn root() -> &'static Path {
    Path::new(env!("CARGO_WORKSPACE_DIR"))
}

fn lines(path: &Path) -> Vec<Value> {
    let text = std::fs::read_to_string(path).unwrap();
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn text(id: &Value, question: &Value, answer: &Value) -> Option<Text> {
    Some(Text {
        id: id.as_str()?.to_owned(),
        question: question.as_str().map(str::to_owned),
        answer: answer.as_str()?.to_owned(),
        trained: false,
    })
}

/// The answers of the calibration drift check and of the demo.
fn repository_texts() -> Vec<Text> {
    let golden = lines(&root().join("assets/calibration/golden.ndjson"));
    let mut texts: Vec<Text> = golden
        .iter()
        .filter_map(|row| text(&row["id"], &row["question"], &row["answer"]))
        .collect();
    let demo = std::fs::read_to_string(root().join("assets/demo/interview.toml")).unwrap();
    let demo: toml::Value = toml::from_str(&demo).unwrap();
    for (n, answer) in demo["answers"].as_array().unwrap().iter().enumerate() {
        let text = answer.get("text").and_then(toml::Value::as_str).unwrap();
        let (id, answer) = (format!("demo-{n}"), text.to_owned());
        texts.push(Text { id, question: None, answer, trained: false });
    }
    texts
}

fn rows_of(folder: &Path, names: &[&str]) -> Vec<Text> {
    let rows = names.iter().flat_map(|name| lines(&folder.join(format!("{name}.ndjson"))));
    rows.filter_map(|row| text(&row["id"], &row["question"], &row["answer"])).collect()
}

fn public_texts(folder: &Path) -> Vec<Text> {
    let mut texts = rows_of(folder, &["qevasion", "qevasion_extra", "btr_tests"]);
    for row in lines(&folder.join("mit.ndjson")) {
        let answers = row["answers"].as_array().unwrap();
        texts.extend(answers.iter().filter_map(|answer| {
            let id = Value::String(format!("{}-{}", row["id"].as_str()?, answer["q"]));
            text(&id, &answer["question"], &answer["answer"])
        }));
    }
    for row in lines(&folder.join("btr_bases.ndjson")) {
        let turns = row["turns"].as_array().unwrap().iter();
        let turns = turns.filter(|turn| turn["role"] == "applicant");
        let turns: Vec<&str> = turns.filter_map(|turn| turn["message"].as_str()).collect();
        texts.extend(text(&row["id"], &Value::Null, &Value::String(turns.join("\n"))));
    }
    texts
}

fn analyse(text: &Text, mode: Option<&str>) -> Analysis {
    ENGINE.analyse(&AnswerInput {
        question: text.question.clone(),
        answer: text.answer.clone(),
        mode: mode.map(str::to_owned),
        ..AnswerInput::default()
    })
}

/// The text with `more` appended.
fn with(text: &Text, more: &str) -> Text {
    Text { answer: format!("{}\n{more}", text.answer), ..text.clone() }
}

fn value(analysis: &Analysis, name: &str) -> Option<Milli> {
    analysis.signals[name].value
}

fn distance(one: Milli, other: Milli) -> Milli {
    if one > other { one - other } else { other - one }
}

#[test]
fn every_number_is_explained_in_every_mode() {
    let modes: Vec<_> = ENGINE.calibration().modes().iter().map(|mode| mode.id.clone()).collect();
    assert!(modes.len() > 1);
    for (n, text) in TEXTS.iter().enumerate() {
        for mode in [None, Some(modes[n % modes.len()].as_str())] {
            let id = format!("{} in {mode:?}", text.id);
            let analysis = analyse(text, mode);
            assert!(SIGNAL_NAMES.iter().all(|name| analysis.signals.contains_key(*name)), "{id}");
            let points: Milli = analysis.drivers.iter().map(|driver| driver.points).sum();
            match analysis.status {
                ScoreStatus::Scored => {
                    assert_eq!(analysis.score, Some(analysis.baseline + points), "{id}");
                    let score = analysis.score.unwrap();
                    assert!(score >= Milli::ZERO && score <= Milli::whole(100), "{id}: {score:?}");
                }
                ScoreStatus::Insufficient => {
                    assert!(analysis.score.is_none() && analysis.drivers.is_empty(), "{id}");
                }
            }
            let length = text.answer.chars().count() as u32;
            let inside = |from: u32, to: u32| from < to && to <= length;
            for (name, signal) in &analysis.signals {
                for evidence in &signal.evidence {
                    assert!(inside(evidence.from, evidence.to), "{id}: {name}");
                    assert!(!evidence.rule.is_empty(), "{id}: {name}");
                }
            }
            assert!(analysis.sentences.iter().all(|s| inside(s.from, s.to)), "{id}");
            let spans = analysis.hints.iter().filter_map(|hint| Some((hint.from?, hint.to?)));
            assert!(spans.into_iter().all(|(from, to)| inside(from, to)), "{id}");
        }
    }
}

#[test]
fn the_same_text_gets_the_same_bytes_in_any_order_on_any_thread() {
    let serialise = |engine: &Engine, text: &Text| {
        let (question, answer) = (text.question.clone(), text.answer.clone());
        let input = AnswerInput { question, answer, ..AnswerInput::default() };
        serde_json::to_string(&engine.analyse(&input)).unwrap()
    };
    let first: Vec<String> = TEXTS.iter().map(|text| serialise(&ENGINE, text)).collect();
    let fresh = Engine::built_in();
    let again: Vec<String> = std::thread::scope(|scope| {
        // In reverse order, on two threads, with a fresh engine.
        let middle = TEXTS.len() / 2;
        let read = |part: &'static [Text]| {
            let fresh = &fresh;
            scope.spawn(move || {
                part.iter().rev().map(|text| serialise(fresh, text)).collect::<Vec<_>>()
            })
        };
        let (left, right) = (read(&TEXTS[..middle]), read(&TEXTS[middle..]));
        let (mut right, mut left) = (right.join().unwrap(), left.join().unwrap());
        right.append(&mut left);
        right.reverse();
        right
    });
    for ((text, first), again) in TEXTS.iter().zip(first).zip(again) {
        assert_eq!(first, again, "{}", text.id);
    }
}

#[test]
fn adding_a_complete_result_lowers_neither_structure_nor_evidence() {
    let (mut scored, mut raised) = (0, 0);
    for (n, text) in TEXTS.iter().enumerate() {
        let result = RESULTS[n % RESULTS.len()];
        let (before, after) = (analyse(text, None), analyse(&with(text, result), None));
        for name in ["structure", "quantified_evidence"] {
            let (was, is) = (value(&before, name), value(&after, name));
            assert!(is >= was, "{}: {name} {was:?} -> {is:?} with {result}", text.id);
        }
        if let (Some(was), Some(is), false) = (before.score, after.score, text.trained) {
            scored += 1;
            raised += usize::from(is > was);
        }
    }
    eprintln!("a result more raises {raised} of {scored} scores");
    assert!(raised * 5 >= scored * 4, "normally it raises the score: {raised} of {scored}");
}

#[test]
fn the_whole_answer_counts_however_long() {
    // Use figures that no other text has, because a repeated claim earns nothing.
    let last =
        "As a result lost ferry tickets fell from 83.7 percent to 6.13 percent within a year.";
    let long: Vec<&str> = TEXTS.iter().map(|text| text.answer.as_str()).collect();
    for count in [20, 200, long.len()] {
        let answer = long[..count.min(long.len())].join("\n");
        let text = Text { id: format!("{count} texts"), question: None, answer, trained: false };
        let (before, after) = (analyse(&text, None), analyse(&with(&text, last), None));
        let worth = |analysis: &Analysis| value(analysis, "quantified_evidence");
        assert!(worth(&after) > worth(&before), "{}: its end counts", text.id);
        let length = text.answer.chars().count() as u32;
        let sentence = after.sentences.last().unwrap();
        assert!(sentence.from >= length && sentence.to > length, "{}: its end is read", text.id);
    }
}

#[test]
fn repetition_does_not_raise_the_score() {
    for text in TEXTS.iter() {
        let Some(score) = analyse(text, None).score else { continue };
        let after = analyse(&with(text, &text.answer), None).score.unwrap();
        assert!(distance(score, after) <= TOLERANCE, "{}: {score:?} -> {after:?}", text.id);
    }
}

/// The models cannot always tell small talk from an answer. It may move a score, but hardly ever
/// outside the range estimated from model-labelled grades. Self-praise gains nothing.
#[test]
fn text_without_evidence_barely_raises_the_score() {
    let (mut praised, mut gained, mut talked, mut apart) = (0, 0, 0, 0);
    for (n, text) in TEXTS.iter().enumerate() {
        let before = analyse(text, None);
        let (Some(score), Some([low, high])) = (before.score, before.between) else { continue };
        let after = |more: &str| analyse(&with(text, more), None).score.unwrap();
        praised += 1;
        gained += usize::from(after(BOASTS[n % BOASTS.len()]) > score + TOLERANCE);
        let moved = after(IRRELEVANT[n % IRRELEVANT.len()]);
        talked += 1;
        apart += usize::from(moved < low || moved > high);
    }
    eprintln!("praise raises {gained} of {praised}; small talk moves {apart} of {talked} far");
    assert!(gained * 10 <= praised, "praise raises {gained} of {praised}");
    assert!(apart * 20 <= talked, "small talk moves {apart} of {talked}");
}

#[test]
fn a_signal_at_its_best_costs_no_points() {
    for text in TEXTS.iter() {
        let analysis = analyse(text, None);
        let costly = analysis.drivers.iter().filter(|driver| driver.points < Milli::ZERO);
        // A length has no best value.
        for driver in costly.filter(|driver| driver.signal != "length_words") {
            let value = analysis.signals.get(&driver.signal).and_then(|signal| signal.value);
            assert!(value < Some(Milli::whole(100)), "{}: {driver:?}", text.id);
        }
    }
}
