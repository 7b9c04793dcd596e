//! Tests of contradiction detection.

use super::*;
use crate::Engine;

/// The rules that report a conflict between a CV and an answer.
fn rules(before: &str, now: &str) -> Vec<String> {
    rules_of(now, AnswerInput { cv: Some(before.to_owned()), ..AnswerInput::default() })
}

fn rules_of(answer: &str, before: AnswerInput) -> Vec<String> {
    let input = AnswerInput { answer: answer.to_owned(), ..before };
    Engine::built_in().analyse(&input).conflicts.into_iter().map(|c| c.rule).collect()
}

#[test]
fn conflicts_are_reported_with_their_rule() {
    for (before, now, rule) in [
        ("The pilot was finished on time.", "The pilot was not finished on time.", "negation"),
        ("Skills: AutoCAD, Excel", "I have never worked with AutoCAD.", "negation.never"),
        ("I've been a smith for ten years.", "I'm a smith, five years now.", "number.experience"),
        (
            "Cook, Hotel Aurel, 2018 - 2022. Team of 6.",
            "At the Aurel I had twenty people under me.",
            "number.team_size",
        ),
        ("Nurse, Harlow Practice, since 2019", "I've been at Harlow since 2012.", "date.start"),
        ("Clerk, Pinder & Co, 2016 - 2020", "I'm still at Pinder.", "date.end"),
        ("Clerk, Pinder & Co, 2016 - 2020", "In 2022 I was a clerk at Pinder.", "date.end"),
        (
            "Nurse at Harlow, 2021 to today. Before that Oakline Hospital, 2015-2021.",
            "I've been at Harlow since 2017.",
            "date.start",
        ),
    ] {
        assert_eq!(rules(before, now), [rule], "{before} / {now}");
    }
}

#[test]
fn sub_team_and_promotion_are_not_conflicts() {
    let team = "Workshop foreman, Lindqvist Motors, 2016 - Present\n- Led a team of 18 people";
    for (before, now) in [
        (team, "I had to let three people go."),
        (team, "I trained four people on my team myself."),
        (
            "Okafor & Lind\n2009 - Present\nPartner\nAssociate",
            "I became a partner at Okafor & Lind in 2018, after nine years as an associate.",
        ),
        (
            "Osteria Lume, Torino\n2012 - Present\nHead Chef\nLine Cook",
            "I became head chef at Osteria Lume in 2019.",
        ),
        (
            "Team Lead, Kestrel Insurance, 2017 - Present",
            "I joined Kestrel Insurance in 2013 and moved up to team lead in 2017.",
        ),
        (
            "Sato Ceramics\nForeman\n2016 - Present",
            "I joined Sato Ceramics in 2010 as an apprentice and became a foreman in 2016.",
        ),
    ] {
        assert_eq!(rules(before, now), Vec::<String>::new(), "{before} / {now}");
    }
}

#[test]
fn start_and_end_dates_are_compared_between_answers() {
    let rules = |before: &str, now: &str| {
        let earlier = Some(vec![before.to_owned()]);
        rules_of(now, AnswerInput { earlier, ..AnswerInput::default() })
    };
    let joined = "I joined Kestrel Insurance in 2017.";
    assert_eq!(rules(joined, "I joined Kestrel Insurance in 2013."), ["date.start"]);
    assert_eq!(rules("I left Globex in 2019.", "I left Globex in 2015."), ["date.end"]);
    for now in [
        "I joined Kestrel Insurance in 2013 and came back to Kestrel in 2017.",
        "I became a team lead at Kestrel in 2020.",
        "I joined Kestrel in the autumn of 2016.",
        "My brother joined Kestrel Insurance in 2013.",
        "I left Kestrel Insurance in 2022.",
        "I joined the Kestrel choir in 2020.",
    ] {
        assert_eq!(rules(joined, now), Vec::<String>::new(), "{now}");
    }
    let moved = "I moved to Leeds in 2012.";
    assert_eq!(rules(moved, "I started in Leeds in 2019."), Vec::<String>::new());
}

#[test]
fn bare_no_denies_the_subject_of_the_question() {
    let input = AnswerInput {
        question: Some("Have you worked with Excel macros?".to_owned()),
        answer: "No, a colleague did that.".to_owned(),
        cv: Some("Automated the report with own Excel macros.".to_owned()),
        ..AnswerInput::default()
    };
    assert_eq!(Engine::built_in().analyse(&input).conflicts.len(), 1);
    let other = AnswerInput { question: Some("Have you used Revit?".to_owned()), ..input };
    assert_eq!(Engine::built_in().analyse(&other).conflicts, []);
}

#[test]
fn quotes_are_cut_from_their_sources() {
    let input = AnswerInput {
        answer: "😀 Yes. I never managed the Leeds warehouse.".to_owned(),
        earlier: Some(vec!["Café. I managed the Leeds warehouse.".to_owned()]),
        ..AnswerInput::default()
    };
    let conflicts = Engine::built_in().analyse(&input).conflicts;
    assert_eq!(conflicts.len(), 1);
    assert_eq!(conflicts[0].a.text, "I managed the Leeds warehouse");
    assert_eq!(conflicts[0].a.index, Some(0));
    assert_eq!(conflicts[0].b.text, "I never managed the Leeds warehouse");
}

#[test]
fn guests_customers_and_old_data_are_not_employment_claims() {
    let cv = "Brightwater Ltd, engineer, 2018 - 2021\nHalden, developer, 2013 - 2018";
    for answer in [
        "In 2015 I was at Brightwater for a workshop.",
        "I worked with Brightwater in 2015 when I was at Halden.",
        "I worked for Brightwater's supplier in 2015.",
        "I worked at Brightwater on a system from 2009.",
        "I worked at Brightwater with a woman who had been there since 2004.",
        "I joined Brightwater at 2015 Main Street.",
        "I worked for Brightwater in 2023 again, for three weeks.",
    ] {
        assert_eq!(rules(cv, answer), Vec::<String>::new(), "{answer}");
    }
    let twice = "Brightwater\n2018 - 2021 and 2010 - 2014\nEngineer";
    assert_eq!(rules(twice, "I worked at Brightwater in 2012."), Vec::<String>::new());
    assert_eq!(rules(cv, "I worked at Brightwater in 2015."), ["date.start"]);
}

/// Pairs from many occupations, labelled `conflict`, `no`, `near` (a near miss) or `missed` (not
/// yet detected). They are regression cases and do not measure accuracy.
const PAIRS: &str = include_str!("../../../tests/insight/ledger.tsv");

#[test]
fn promotions_parts_projects_and_other_people_are_no_conflicts() {
    for line in PAIRS.lines() {
        let parts: Vec<&str> = line.split('\t').collect();
        let [kind, before, now] = parts[..] else { panic!("{line}") };
        let found = rules(&before.replace("\\n", "\n"), now);
        assert_eq!(!found.is_empty(), kind == "conflict", "{line}: {found:?}");
    }
}

/// Answers that are each self-consistent.
const ANSWERS: &str = include_str!("../../../assets/calibration/golden.ndjson");

#[test]
fn the_end_of_an_answer_does_not_contradict_its_beginning() {
    for line in ANSWERS.lines() {
        let answer: serde_json::Value = serde_json::from_str(line).unwrap();
        let text = answer["answer"].as_str().unwrap();
        let half = text.match_indices(". ").map(|(at, _)| at + 2).find(|at| at * 2 > text.len());
        let (begun, ended) = text.split_at(half.unwrap_or(0));
        assert_eq!(rules(begun, ended), Vec::<String>::new(), "{text}");
    }
}

/// Fictional people with a CV and both consistent and contradicting answers; model-written and
/// model-labelled without access to the rules of this module.
const PEOPLE: &str = include_str!("../../../tests/insight/people.ndjson");

#[derive(serde::Deserialize)]
struct TestPersona {
    cv: String,
    fits: Vec<(String, String)>,
    wrong: Vec<(String, String, String)>,
    /// First answer, question, later answer, and whether they are consistent.
    earlier: Vec<(String, String, String, bool)>,
}

#[test]
fn paraphrasing_the_cv_raises_no_conflict() {
    let engine = Engine::built_in();
    let has_conflict = |question: &str, answer: &str, cv: Option<&str>, earlier: Option<&str>| {
        let input = AnswerInput {
            question: Some(question.to_owned()),
            answer: answer.to_owned(),
            cv: cv.map(str::to_owned),
            earlier: earlier.map(|text| vec![text.to_owned()]),
            ..AnswerInput::default()
        };
        !engine.conflicts(&input).is_empty()
    };
    let (mut found, mut all) = (0, 0);
    for line in PEOPLE.lines() {
        let person: TestPersona = serde_json::from_str(line).unwrap();
        for (question, answer) in &person.fits {
            assert!(!has_conflict(question, answer, Some(&person.cv), None), "{answer}");
        }
        for (first, question, then, fits) in &person.earlier {
            assert!(!fits || !has_conflict(question, then, None, Some(first)), "{first} / {then}");
        }
        all += person.wrong.len();
        found += person
            .wrong
            .iter()
            .filter(|(question, answer, _)| has_conflict(question, answer, Some(&person.cv), None))
            .count();
    }
    // A floor just below the recall in `docs/evaluation.md`.
    assert!(found * 100 >= all * 22, "{found} of {all}");
}
