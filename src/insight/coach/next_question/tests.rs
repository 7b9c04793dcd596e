//! Tests of question choice: follow-ups, coverage and difficulty.

use greenroom_domain::interviews::analysis::Hint;

use super::*;
use crate::{AnswerInput, Engine};

fn id(n: u128) -> QuestionId {
    format!("019a0b1c-2d3e-7f40-8a5b-{n:012x}").parse().unwrap()
}

fn turn(n: u128, text: &str, competency: Option<&str>, answer: Option<&str>) -> PracticeTurn {
    let analysed = |answer: &str| {
        let (question, answer) = (Some(text.to_owned()), answer.to_owned());
        let input = AnswerInput { question, answer: answer.clone(), ..AnswerInput::default() };
        PracticeAnswer { text: answer, analysis: Some(Engine::built_in().analyse(&input)) }
    };
    PracticeTurn {
        question_id: id(n),
        text: text.to_owned(),
        competency: competency.map(str::to_owned),
        open: answer.is_none(),
        about: None,
        answer: answer.map(analysed),
    }
}

fn bank() -> Vec<BankQuestion> {
    let question = |n: usize, competency: &str, difficulty: u8| BankQuestion {
        id: format!("q-{n}"),
        competency: competency.to_owned(),
        difficulty,
        text: format!("Tell me about {competency} at level {difficulty}, number {n}."),
        ..BankQuestion::default()
    };
    let all = [("teamwork", 1), ("teamwork", 2), ("teamwork", 3), ("risk", 1), ("risk", 3)];
    all.iter().enumerate().map(|(n, (name, level))| question(n, name, *level)).collect()
}

fn next(
    turns: &[PracticeTurn],
    planned: &[(QuestionId, String, Option<String>)],
    scores: &[i64],
) -> NextQuestion {
    let scores: Vec<Milli> = scores.iter().map(|score| Milli::whole(*score)).collect();
    let bank = bank();
    let practice = PracticeState { turns, planned, scores: &scores, heard: &[], bank: &bank };
    let first = choose(&practice);
    assert_eq!(first, choose(&practice), "the same practice, the same question");
    first.expect("a question")
}

const QUESTION: &str = "Tell me about a process that you improved.";

const WHOLE: &str = "Our returns desk lost two parcels in ten. I mapped every step with the night \
    shift, removed the second scan and taught nine colleagues the new order. As a result missing \
    parcels fell from 20% to 4% within six weeks.";

#[test]
fn probe_targets_the_missing_part() {
    let group = "The company had a problem with late orders. The team worked on it together and \
        everyone did their part. In the end the orders were on time again and management was \
        pleased with the team.";
    let chosen = next(&[turn(1, QUESTION, None, Some(group))], &[], &[]);
    assert_eq!(chosen.because.rule, "probe.own_part", "{chosen:?}");
    assert_eq!((chosen.because.about, chosen.planned), (Some(id(1)), None));
    let open_end = "I mapped every step of the returns desk with the night shift.";
    let mut answered = turn(1, QUESTION, None, Some(open_end));
    let analysis = answered.answer.as_mut().and_then(|past| past.analysis.as_mut()).unwrap();
    analysis.hints = vec![Hint {
        code: "structure.result".to_owned(),
        text: String::new(),
        from: Some(0),
        to: Some(open_end.len() as u32),
    }];
    let chosen = next(&[answered], &[], &[]);
    assert_eq!(chosen.because.rule, "probe.result", "{chosen:?}");
    assert_eq!(chosen.text, "What came of it in the end, and how do you know?");
    let asked = "Which decision was hard, and what did you choose?";
    let unweighed = "I decided to move the queue. It was hard because it was late.";
    let chosen = next(&[turn(1, asked, None, Some(unweighed))], &[], &[]);
    assert_eq!(chosen.because.rule, "probe.trade_off");
    let declined = "I would rather not talk about that, sorry.";
    let chosen = next(&[turn(1, QUESTION, None, Some(declined))], &[], &[]);
    assert_eq!(chosen.because.rule, "probe.declined");
}

#[test]
fn complete_answer_gets_no_probe_and_no_question_gets_two() {
    let whole = turn(1, QUESTION, None, Some(WHOLE));
    assert_eq!(next(std::slice::from_ref(&whole), &[], &[]).because.rule, "next.bank");
    let thin = "We talked about it and then it went on and nobody was really against the plan \
        that the others had made, so we did it that way in the end and moved the desk.";
    let first = turn(1, QUESTION, None, Some(thin));
    assert!(next(std::slice::from_ref(&first), &[], &[]).because.rule.starts_with("probe."));
    let probed =
        PracticeTurn { about: Some(id(1)), ..turn(2, "Which part was yours?", None, Some(thin)) };
    let turns = [first, probed];
    assert_eq!(next(&turns, &[], &[]).because.rule, "next.bank", "one probe for each question");
}

#[test]
fn only_a_follow_up_preempts_an_open_question() {
    let bank = bank();
    let choose = |turns: &[PracticeTurn]| {
        let practice = PracticeState { turns, planned: &[], scores: &[], heard: &[], bank: &bank };
        super::choose(&practice)
    };
    let open = turn(2, "And the next one?", None, None);
    assert_eq!(choose(&[turn(1, QUESTION, None, Some(WHOLE)), open.clone()]), None);
    let declined = turn(1, QUESTION, None, Some("I would rather not talk about that, sorry."));
    assert_eq!(choose(&[declined.clone(), open]).unwrap().because.about, Some(id(1)));
    let probe = PracticeTurn { about: Some(id(7)), ..turn(2, "Which part was yours?", None, None) };
    assert_eq!(choose(&[declined, probe]), None, "one follow-up at a time");
}

#[test]
fn planned_questions_come_first_with_uncovered_competencies_ahead() {
    let planned =
        |n: u128, competency: &str| (id(n), format!("Question {n}."), Some(competency.to_owned()));
    let shown = turn(1, QUESTION, Some("risk"), Some(WHOLE));
    let plan = [planned(2, "risk"), planned(3, "teamwork")];
    let chosen = next(std::slice::from_ref(&shown), &plan, &[]);
    assert_eq!((chosen.planned, chosen.because.rule.as_str()), (Some(id(3)), "next.not_shown"));
    assert!(chosen.because.text.contains("teamwork"));
    let chosen = next(&[shown], &plan[..1], &[]);
    assert_eq!((chosen.planned, chosen.because.rule.as_str()), (Some(id(2)), "next.planned"));
    // A skipped question does not cover its competency.
    let skipped = PracticeTurn { open: false, ..turn(1, QUESTION, Some("risk"), None) };
    assert_eq!(next(&[skipped], &plan, &[]).planned, Some(id(2)));
}

#[test]
fn bank_choice_follows_the_score_trend_and_prefers_new_competencies() {
    for (scores, level) in [
        (&[][..], 1),
        (&[55], 2),
        (&[80, 82], 3),
        (&[58, 60, 68, 70], 3),
        (&[70, 68, 60, 58], 2),
        (&[90, 40, 50, 45, 48], 2),
        (&[50, 48, 40, 41], 1),
        (&[90, 90, 20, 20, 20, 20], 1),
    ] {
        let chosen = next(&[], &[], scores);
        assert!(chosen.text.contains(&format!("level {level}")), "{scores:?}: {chosen:?}");
        assert!(chosen.because.text.ends_with('.'), "{chosen:?}");
    }
    let first = next(&[], &[], &[]);
    let asked = turn(1, &first.text, None, Some(WHOLE));
    let second = next(&[asked], &[], &[]);
    assert!(first.text.contains("teamwork") && second.text.contains("risk"), "{second:?}");
}

#[test]
fn questions_do_not_repeat_and_previously_asked_ones_come_later() {
    let bank = bank();
    let asked_before = [bank[0].text.clone()];
    let mut turns = Vec::new();
    let mut texts = std::collections::BTreeSet::new();
    for n in 0..bank.len() {
        let practice = PracticeState {
            turns: &turns,
            planned: &[],
            scores: &[],
            heard: &asked_before,
            bank: &bank,
        };
        let chosen = choose(&practice).unwrap();
        assert!(n > 0 || chosen.text != asked_before[0], "it was asked the other day");
        assert!(texts.insert(chosen.text.clone()), "{}", chosen.text);
        turns.push(PracticeTurn { open: false, ..turn(n as u128, &chosen.text, None, None) });
    }
    let practice = PracticeState {
        turns: &turns,
        planned: &[],
        scores: &[],
        heard: &asked_before,
        bank: &bank,
    };
    assert_eq!(choose(&practice), None, "the bank is at its end");
}
