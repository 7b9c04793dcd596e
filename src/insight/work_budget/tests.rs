//! Tests that steps grow linearly with length, even for adversarial texts.

use std::iter::repeat_with;

use super::*;
use crate::coach::{PartialAnswer, next_hint};
use crate::interviewer::InterviewTurn;
use crate::reports::competency_coverage::CoverageTarget;
use crate::reports::report::{AnsweredItem, ReportInput};
use crate::{AnswerInput, Engine};

/// A name, and a generator for the text's n-th piece.
type TextPattern = (&'static str, fn(usize) -> String);

const NOUNS: [&str; 8] = ["gate", "report", "kitchen", "ward", "parcel", "ledger", "tower", "boat"];

/// A word that is in no word list.
fn word(n: usize) -> String {
    let letters = [26 * 26, 26, 1].map(|by| char::from(b'a' + (n / by % 26) as u8));
    format!("qx{}", letters.iter().collect::<String>())
}

/// Twenty words from a set of 48, in a deterministic shuffled order.
fn some(n: usize) -> String {
    let picked = (0..20).map(|k| word((n * 31 + k * (n % 7 + 5)) % 48) + " ");
    picked.collect()
}

const KINDS: &[TextPattern] = &[
    ("said", |_| "I opened the big red gate. ".to_owned()),
    ("said and denied", |n| {
        format!("I {}opened the big red gate. ", if n.is_multiple_of(2) { "" } else { "never " })
    }),
    ("all different", |n| format!("I moved the {} of the {}. ", word(n), NOUNS[n % 8])),
    ("all denied", |n| format!("I never moved the {} of the {}. ", word(n), NOUNS[n % 8])),
    ("nearly the same", |n| format!("{} {}. ", ["She", "She never"][n % 2], some(n))),
    ("nobody", |n| format!("{} {}. ", ["A man", "Nobody"][n % 2], some(n))),
    ("opposites", |n| format!("The {} was {}. ", word(n / 2), ["open", "closed"][n % 2])),
    ("tools", |n| format!("I never used {}. I used {}. ", word(n % 60), word(n % 61))),
    ("one word without end", |_| "gate".to_owned()),
    ("one number without end", |_| "7319".to_owned()),
    ("one word", |_| "gate ".to_owned()),
    ("numbers", |n| format!("{} ", n % 1000)),
    ("counted people", |n| format!("{} people ", n % 90 + 2)),
    ("teams", |n| format!("I led {} people. ", n % 90 + 2)),
    ("changes", |n| format!("We cut the cost of the {} by {} percent. ", NOUNS[n % 8], n % 97 + 2)),
    ("corrections", |n| format!("I led 5, sorry, I meant {} {} {} people. ", n, n + 1, n + 2)),
    ("figures taken back", |n| format!("Costs fell by {} %. I made that figure up. ", n % 90)),
    ("dates", |n| format!("{} - {}, ", 1960 + n % 60, 1961 + n % 60)),
    ("stays", |n| format!("I was at Acme from {} to {}. ", 1960 + n % 60, 1961 + n % 60)),
    ("names", |n| format!("Mr{} ", word(n).to_uppercase())),
    ("joined", |n| format!("I joined Acme Q{} in {}. ", word(n % 50), 1960 + n % 60)),
    ("quoted titles", |n| format!("\"The Q{} of Q{}\", ", word(n), word(n + 5))),
    ("marks", |_| "((([{<.,;:-!?'>}]))) ".to_owned()),
    ("letters and marks", |_| "a(b[c{d'e-f/g ".to_owned()),
    ("Chinese", |_| "我从来没有打开过大红门。".to_owned()),
    ("Arabic", |_| "فتحت البوابة الحمراء. ".to_owned()),
    ("accents", |_| "e\u{301}\u{302}\u{303} ".to_owned()),
    ("lines", |n| format!("{}\n", NOUNS[n % 8])),
    ("requirements", |n| format!("- {} years of experience with Python\n", n % 9 + 1)),
    ("skills", |n| format!("{} {} years, ", ["Python", "Excel", "SQL"][n % 3], n % 9 + 1)),
    ("without an end", |n| format!("and then i moved the {} ", NOUNS[n % 8])),
    ("cues", |_| "because as a result i decided that i might be wrong instead of ".to_owned()),
    ("questions", |n| format!("What is your {}, do not ask how old are you? ", NOUNS[n % 8])),
];

fn text((_, piece): &TextPattern, bytes: usize) -> String {
    let mut n = 0;
    let pieces = repeat_with(|| {
        n += 1;
        piece(n)
    });
    let mut text = String::new();
    for piece in pieces {
        if text.len() + piece.len() > bytes {
            return text;
        }
        text.push_str(&piece);
    }
    text
}

/// The steps of each engine operation on texts of this pattern.
fn steps(engine: &Engine, kind: &TextPattern, bytes: usize) -> Vec<(&'static str, u64)> {
    let (answer, cv) = (text(kind, bytes), text(kind, bytes * 4));
    let earlier: Vec<String> = (0..5).map(|n| text(kind, bytes - n * 40)).collect();
    let texts: Vec<&str> = earlier.iter().map(String::as_str).collect();
    let input = AnswerInput {
        question: Some("Tell me about a gate that you opened.".to_owned()),
        answer: answer.clone(),
        cv: Some(cv.clone()),
        earlier: Some(earlier.clone()),
        job_description: Some(cv.clone()),
        ..AnswerInput::default()
    };
    let analysis = engine.analyse(&input);
    let item = |text: &String| AnsweredItem {
        question_id: String::new(),
        question: String::new(),
        answer_id: text.len().to_string(),
        text: text.clone(),
        at: String::new(),
        seq: 1,
        analysis: analysis.clone(),
    };
    let report = ReportInput { answers: earlier.iter().map(item).collect(), ..Default::default() };
    let wanted: Vec<CoverageTarget> =
        engine.job(&cv).requirements.into_iter().map(CoverageTarget::Requirement).collect();
    let partial = PartialAnswer { text: &answer, earlier: &earlier, ..PartialAnswer::default() };
    let turns = [
        InterviewTurn { interviewer: true, text: &cv },
        InterviewTurn { interviewer: false, text: &answer },
    ];
    let counted = |name, work: &dyn Fn(&Engine)| {
        let stop = StopSignal::default();
        work(&engine.until(&stop));
        (name, stop.steps())
    };
    vec![
        counted("analyse", &|engine| drop(engine.analyse(&input))),
        counted("meters", &|engine| drop(engine.meters(&input))),
        counted("hint", &|engine| drop(next_hint(engine, &partial, &[], 3, 0))),
        counted("ledger", &|engine| drop(engine.ledger(Some(&cv), &texts))),
        counted("profile", &|engine| drop(engine.profile(&cv))),
        counted("job", &|engine| drop(engine.job(&cv))),
        counted("report", &|engine| drop(engine.report(&report, &wanted))),
        counted("figures", &|engine| drop(engine.figures(&turns, &texts))),
    ]
}

#[test]
fn step_count_grows_linearly_with_text_length() {
    const SHORT: usize = 1_500;
    const TIMES: usize = 4;
    let engine = Engine::built_in();
    let mut steep = Vec::new();
    for kind in KINDS {
        let (short, long) = (steps(&engine, kind, SHORT), steps(&engine, kind, SHORT * TIMES));
        for ((work, short), (_, long)) in short.into_iter().zip(long) {
            // Allow for a small fixed overhead.
            let most = (short + SHORT as u64) * TIMES as u64 * 3 / 2;
            if long > most {
                steep.push(format!("{} {work}: {short} steps, then {long}", kind.0));
            }
        }
    }
    assert!(steep.is_empty(), "{}", steep.join("\n"));
}

#[test]
fn the_longest_texts_stay_far_below_the_bound() {
    let engine = Engine::built_in();
    for kind in KINDS {
        let answer = text(kind, limit::ANSWER_BYTES_MAX);
        let stop = StopSignal::default();
        let input = AnswerInput { answer, ..AnswerInput::default() };
        engine.until(&stop).analyse(&input);
        // Forty earlier answers and a CV cost about fifty times this.
        assert!(stop.steps() * 50 < limit::STEPS_MAX, "{}: {}", kind.0, stop.steps());
    }
}

#[test]
fn cancellation_stops_the_analysis_early() {
    let engine = Engine::built_in();
    let kind = &KINDS[2];
    let earlier = (0..30).map(|n| text(kind, 4_000 - n)).collect();
    let input =
        AnswerInput { answer: text(kind, 4_000), earlier: Some(earlier), ..AnswerInput::default() };
    let (all, gone) = (StopSignal::default(), StopSignal::default());
    engine.until(&all).analyse(&input);
    gone.cancel();
    engine.until(&gone).analyse(&input);
    assert!(gone.steps() * 5 < all.steps(), "{} of {}", gone.steps(), all.steps());
}

#[test]
fn incomplete_comparison_is_reported() {
    let engine = Engine::built_in();
    let long = |n: usize| (0..n).map(|n| format!("I carried {} up. ", word(n))).collect::<String>();
    let is_reported = |answer: String| {
        let input = AnswerInput {
            answer,
            cv: Some("Nurse in Leeds.".to_owned()),
            ..AnswerInput::default()
        };
        let hints = engine.analyse(&input).hints.into_iter();
        hints.map(|hint| hint.code).any(|code| code == "conflicts.uncompared")
    };
    assert!(is_reported(long(limit::SENTENCES_COMPARED_MAX + 1)));
    assert!(!is_reported(long(limit::SENTENCES_COMPARED_MAX - 1)));
    assert!(!engine.ledger(None, &[&long(500), "I moved it."]).whole);
    assert!(engine.ledger(None, &["I moved it.", "I moved it there."]).whole);
}
