//! Dividing by shared words. `tests/eval/outline.py` measures the real encoder.

use proptest::option::weighted;
use proptest::prelude::*;

use super::Topic::{Closing, Opening, Other, Question};
use super::*;

const GUIDE: [&str; 3] = [
    "Tell me about a production outage that you helped to resolve.",
    "How would you make a slow query faster?",
    "Describe a disagreement in a code review.",
];
const OUTAGE: &str = "Checkout failed in production for an hour. I rolled the release back, which \
    ended the outage, and then found that a migration had locked the orders.";
const QUERY: &str = "I read the plan first. A slow query usually scans a whole table, so I add an \
    index and measure whether it is faster with realistic data.";

fn guide(texts: &[&str]) -> Vec<GuideQuestion> {
    texts.iter().map(|&text| GuideQuestion { text: text.into(), ..Default::default() }).collect()
}

/// The interviewer and the candidate speak in turn.
fn talk(texts: &[&str]) -> Vec<Line> {
    let line = |(n, &text): (usize, &&str)| Line {
        by_candidate: n % 2 == 1,
        text: text.into(),
        selected: None,
    };
    texts.iter().enumerate().map(line).collect()
}

fn select(lines: &mut [Line], question: usize) {
    lines.iter_mut().for_each(|line| line.selected = Some(question));
}

/// The first line and the topic of each section.
fn sections(questions: &[&str], lines: &[Line]) -> Vec<(usize, Topic)> {
    let all = divide(&guide(questions), lines, None);
    all.iter().filter(|it| it.starts_section).map(|it| (it.lines.start, it.topic)).collect()
}

#[test]
fn follow_ups_stay_with_their_question_and_small_talk_stays_outside() {
    let lines = talk(&[
        "Hello, nice to meet you. Can you hear me?",
        "Yes, fine.",
        "Say a query is slow. What do you do to make it faster?",
        QUERY,
        "And what happened then?",
        "It took a tenth of the time, and the customer stopped calling us about the report.",
        GUIDE[0],
        OUTAGE,
        "That's all from me. Do you have any questions for us?",
        "What are the next steps?",
    ]);
    assert_eq!(
        sections(&GUIDE, &lines),
        [(0, Opening), (2, Question(1)), (6, Question(0)), (8, Closing)]
    );
    assert_eq!(likeliest(&divide(&guide(&GUIDE), &lines, None)[1..3])[0], 1);
}

#[test]
fn a_question_that_is_read_out_is_found_whatever_the_reply() {
    let lines = talk(&[GUIDE[2], "None.", GUIDE[0], "Pass.", GUIDE[2], "Still none."]);
    assert_eq!(sections(&GUIDE, &lines), [(0, Question(2)), (2, Question(0)), (4, Question(2))]);
}

#[test]
fn a_click_outweighs_the_words_and_takes_the_turn_before_it() {
    let mut lines = talk(&[GUIDE[0], OUTAGE, GUIDE[1], QUERY]);
    select(&mut lines[3..], 2);
    assert_eq!(sections(&GUIDE, &lines), [(0, Question(0)), (2, Question(2))]);
}

#[test]
fn a_forgotten_selection_ends_at_the_next_clear_question() {
    let mut lines = talk(&[GUIDE[0], OUTAGE, GUIDE[1], QUERY]);
    select(&mut lines, 0);
    let found = divide(&guide(&GUIDE), &lines, None).into_iter().map(|it| (it.topic, it.selected));
    assert_eq!(Vec::from_iter(found), [(Question(0), true), (Question(1), false)]);
}

#[test]
fn without_a_guide_each_new_question_is_a_section() {
    let lines = talk(&[
        GUIDE[0],
        &OUTAGE.repeat(3),
        "Let us move on to the database. How would you make a slow query faster?",
        &QUERY.repeat(3),
    ]);
    assert_eq!(sections(&[], &lines), [(0, Other), (2, Other)]);
}

#[test]
fn other_languages_and_scripts_are_matched_by_their_words() {
    for questions in [
        ["Warum möchten Sie bei uns arbeiten?", "Was ist Ihre größte Schwäche?"],
        ["你为什么想来我们公司？", "请介绍一个失败的项目。"],
    ] {
        let lines = talk(&[questions[1], "…", questions[0], "…"]);
        assert_eq!(sections(&questions, &lines), [(0, Question(1)), (2, Question(0))]);
    }
}

#[test]
fn the_frame_of_a_question_in_another_language_makes_no_sure_match() {
    let questions = ["Cuénteme una vez en la que tuvo que negociar.", "¿Cómo organiza su semana?"];
    let lines = talk(&["Cuénteme una vez en la que tuvo que mudarse.", "Me fui a Vigo en 2019."]);
    let first = &divide(&guide(&questions), &lines, None)[0];
    assert!(first.weak || first.topic != Question(0));
}

#[test]
fn a_match_with_a_close_rival_is_weak() {
    let weak =
        |questions: &[&str]| divide(&guide(questions), &talk(&[GUIDE[1], QUERY]), None)[0].weak;
    assert!(!weak(&GUIDE));
    assert!(weak(&[GUIDE[1], "How would you make a slow query faster, then?"]));
}

#[test]
fn a_long_weak_match_is_divided_and_a_clear_one_is_not() {
    let long = QUERY.repeat(20);
    let lines = talk(&[GUIDE[1], &long, "And what happened then?", &long]);
    assert_eq!(sections(&GUIDE, &lines), [(0, Question(1))]);
    assert_eq!(sections(&[GUIDE[1]; 2], &lines), [(0, Question(0)), (2, Question(0))]);
}

#[test]
fn a_sure_match_ends_at_a_new_question_unless_that_was_planned_or_selected() {
    let aside = "Before I forget, which databases have your previous employers been running over \
        the last few years, and who was hosting them for you?";
    let reply =
        "Mostly Postgres, hosted by a provider, with a slow query tool for reports. ".repeat(4);
    let mut lines = talk(&[GUIDE[1], QUERY, aside, &reply]);
    let mut guide = guide(&GUIDE);
    let second = |guide: &[GuideQuestion], lines: &[Line]| {
        let all = divide(guide, lines, None);
        assert!(!all[0].weak && all.iter().all(|it| it.topic == Question(1)), "{all:?}");
        (all[1].starts_section, all[1].weak)
    };
    assert_eq!(second(&guide, &lines), (true, true));
    guide[1].follow_ups.push(aside.into());
    assert_eq!(second(&guide, &lines), (false, false));
    guide[1].follow_ups.clear();
    select(&mut lines, 1);
    assert_eq!(second(&guide, &lines), (false, false));
}

#[test]
fn a_title_is_the_question_without_its_lead_in() {
    let title = |turn| interviewer_words(&talk(&[turn, "Habit."]));
    assert_eq!(
        title("Okay, thanks. What made you pick Kafka? Why?").unwrap(),
        "What made you pick Kafka?"
    );
    let long = "über ".repeat(99);
    assert!(title(&long).unwrap().ends_with("über…"));
    assert_eq!(title(""), None);
}

proptest! {
    #[test]
    fn every_line_is_in_one_exchange_and_earlier_texts_stay(
        said in prop::collection::vec(
            (any::<bool>(), "(slow |query|\\? |\\PC ){0,9}", weighted(0.1, 0..5usize)),
            0..24,
        ),
        questions in 0..=3usize,
    ) {
        let line = |(by_candidate, text, selected)| Line { by_candidate, text, selected };
        let guide = guide(&GUIDE[..questions]);
        let lines = Vec::from_iter(said.into_iter().map(line));
        let all = texts(&guide, &lines);
        let vector = |text: &String| (text.clone(), (text.len() as f32).sin_cos());
        let vectors = all.iter().map(vector).map(|(text, (x, y))| (text, vec![x, y])).collect();
        for found in [divide(&guide, &lines, None), divide(&guide, &lines, Some(&vectors))] {
            prop_assert!(found.iter().flat_map(|it| it.lines.clone()).eq(0..lines.len()));
            let mut runs = found.chunk_by(|a, b| a.topic == b.topic);
            prop_assert!(runs.all(|run| run[0].starts_section));
            let ends = found.iter().filter(|it| lines[it.lines.end - 1].by_candidate);
            for earlier in ends.map(|it| texts(&guide, &lines[..it.lines.end])) {
                prop_assert!(all.starts_with(&earlier));
            }
        }
    }
}
