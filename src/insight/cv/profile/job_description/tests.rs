//! Tests of what is read from job ads. The ads are model-written.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use crate::Engine;
use crate::coach::job_questions::{QUESTIONS_MAX, Sources, choose};

fn requirements(ad: &str) -> Vec<String> {
    Engine::built_in().job(ad).requirements.into_iter().map(|one| one.text).collect()
}

#[test]
fn benefits_blurb_legal_text_and_instructions_are_no_requirements() {
    for other in [
        "- We offer 30 days of holiday",
        "- 28 days of holiday and a pension",
        "What we offer you\n- Python courses\n- A bicycle",
        "Why Harbour Foods?\nYou will be able to grow with us",
        "We have 40 years of experience in catering.",
        "About Harbour Foods\nHarbour Foods has a track record of growth.",
        "All qualified applicants are considered without regard to age.",
        "To apply, you must send your CV by 1 May.",
        "Salary: depends on 3 years of experience",
    ] {
        let ad = format!("Cook\nRequirements\n- Knowledge of food safety\n\n{other}");
        assert_eq!(requirements(&ad), ["Knowledge of food safety"], "{other}");
    }
}

#[test]
fn a_paragraph_ends_a_list_without_bullets() {
    let prose = "The kitchen was rebuilt last year and looks out over the harbour. ".repeat(4);
    let ad = format!("Requirements\nGood knife skills\n{prose}\nMore jobs from this employer");
    assert_eq!(requirements(&ad), ["Good knife skills"]);
}

#[test]
fn list_items_are_read_whole_whatever_their_layout() {
    for (list, expected) in [
        ("Strong writing skills\nC# and .NET", ["Strong writing skills", "C# and .NET"]),
        ("1. A B.S. in biology\n2) Good C++", ["A B.S. in biology", "Good C++"]),
        ("• Wound care • Knowledge of pension law", ["Wound care", "Knowledge of pension law"]),
    ] {
        assert_eq!(requirements(&format!("**What you'll need:**\n{list}")), expected);
    }
}

#[test]
fn the_title_is_never_a_list_item() {
    for (ad, title) in [
        ("- Mentor junior engineers\n- Report to the manager", None),
        ("Responsibilities\nSupport the head chef", None),
        ("Harbour Foods\nSous chef - Leeds\nDuties:\n- Lead a team", Some("Sous chef")),
        ("Reports to: Head chef\nJob title: Pastry cook", Some("Pastry cook")),
        ("We are seeking a friendly dental hygienist to join us.", Some("dental hygienist")),
    ] {
        assert_eq!(Engine::built_in().job(ad).title.as_deref(), title, "{ad}");
    }
}

fn any_text() -> impl Strategy<Value = String> {
    const PIECES: &str = "\n|\n- |\n1. |•|:|. |, | | | |(|)|$|{}|Requirements|Duties|Job title|\
        experience|ability to|years of|of|Manage|planning|Excel|C++|é😀|cut costs by 9%|\
        is required|seeking|Nurse, Oak Ward, 2019 - 2021|the|and";
    let piece = prop::sample::select(PIECES.split('|').collect::<Vec<_>>());
    prop::collection::vec(piece, 0..60).prop_map(|pieces| pieces.join(" "))
}

fn seeded() -> ProptestConfig {
    ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::with_cases(200) }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn any_text_gives_distinct_questions_with_real_quotes(ad in any_text(), cv in any_text()) {
        let sources = Sources { ad: &ad, cv: &cv, ..Sources::default() };
        let questions = choose(&Engine::built_in(), &sources);
        prop_assert!(questions.len() <= QUESTIONS_MAX);
        for (at, one) in questions.iter().enumerate() {
            let source = if one.reason.is_in_ad() { &ad } else { &cv };
            let source = source.split_whitespace().collect::<Vec<_>>().join(" ");
            prop_assert!(source.contains(&one.quote), "{:?}", one.quote);
            prop_assert!(one.question.follow_up(0).is_some());
            prop_assert!(questions[..at].iter().all(|old| old.question.text != one.question.text));
        }
    }
}

#[test]
fn a_heading_may_begin_with_the_job_title() {
    let ad = "***Welder***\n\nWelder Job Requirements\nMIG and TIG welding\n\
              Reading of technical drawings\nSend resume to the workshop\n";
    let job = crate::Engine::built_in().job(ad);
    assert_eq!(job.title.as_deref(), Some("Welder"));
    let found: Vec<&str> = job.requirements.iter().map(|one| one.text.as_str()).collect();
    assert_eq!(found, ["MIG and TIG welding", "Reading of technical drawings"]);
}
