//! Tests of what is read from job ads. The ads are model-written.

use proptest::prelude::*;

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

fn questions(ad: &str, cv: &str) -> Vec<String> {
    let chosen = choose(&Engine::built_in(), &Sources { ad, cv, ..Sources::default() });
    chosen.into_iter().map(|one| one.question.text).collect()
}

/// The requirements, then the duties.
fn statements(ad: &str) -> Vec<String> {
    let engine = Engine::built_in();
    let ad = super::read(engine.call().lexicon(), engine.skills(), ad);
    ad.job.requirements.into_iter().chain(ad.duties).map(|one| one.text).collect()
}

#[test]
fn the_page_around_an_ad_is_not_read() {
    for (above, below) in [
        ("Hull · 2 weeks ago · Over 100 applicants\nEasy Apply\nAbout the job", "Show more"),
        ("Harbour Foods • Hull • Permanent", "Seniority level\nEntry level\nFood Production"),
        (
            "Cook page is loaded",
            "Worker Type\nFixed Term\n#LI-Hybrid\nFollow Us\nCandidate Privacy",
        ),
        ("Req ID", "Job Types: Full-time, Permanent\nReport job\nHiring Lab\nBrowse companies"),
        ("Save", "Benefits found in job post\nCommuter help\nTalent Solutions"),
        ("- Home\n- Jobs\n- Sign in", "Similar jobs\n- Line cook at Quay Grill\n- Baker"),
        ("Do you have experience in baking?\nFull job description", "Report job\nPosted today"),
    ] {
        let ad = format!("Cook\n{above}\nRequirements\nKnowledge of food safety\n{below}");
        assert_eq!(statements(&ad), ["Knowledge of food safety"], "{ad}");
    }
}

#[test]
fn a_heading_in_plain_words_opens_requirements() {
    for heading in [
        "You could be a great fit if you",
        "What You Bring to the Kitchen",
        "We'd love to hear from you if you",
        "Does this sound like you?",
        "## Your toolkit",
        "Why you're a good fit:",
    ] {
        for bullet in ["- ", ""] {
            let list = format!("{bullet}Have run a grill\n{bullet}Stay calm");
            let ad = format!("Cook\n\nAbout us\nWe feed the port.\n\n{heading}\n{list}");
            assert_eq!(requirements(&ad), ["Have run a grill", "Stay calm"], "{ad}");
        }
    }
}

#[test]
fn benefits_are_not_read_whatever_their_heading() {
    for heading in ["How we take care of you", "The Sweet Side", "And there is more:", "**Extras**"]
    {
        for bullet in ["- ", ""] {
            let list = ["Generous leave", "A book allowance", "A quiet room"];
            let list = list.map(|item| format!("{bullet}{item}\n")).concat();
            let ad = format!("Cook\nRequirements\n{bullet}Good knife skills\n\n{heading}\n{list}");
            assert_eq!(statements(&ad), ["Good knife skills"], "{ad}");
        }
    }
}

#[test]
fn a_requirement_may_have_the_words_of_boilerplate() {
    for line in [
        "Clinical competence is essential",
        "Experience moving applications from servers to the cloud",
        "A background in private healthcare",
        "Knowledge of SAP, though training is provided",
        "A degree or an equivalent combination of education and experience",
    ] {
        assert_eq!(requirements(&format!("Requirements\n- {line}")), [line]);
    }
}

#[test]
fn hiring_steps_and_perks_are_not_read_whatever_their_heading() {
    for below in [
        "From hello to day one\n- A 20-minute call\n- A trial shift\n- An interview with the chef",
        "Life is more than work.\n- Four-day week\n- Yoga on Mondays\n- Work from anywhere in May",
        "- Interviews will be held on 3 May\n- This post is subject to references",
    ] {
        let ad = format!("Cook\n\nRequirements\n- Knowledge of food safety\n\n{below}");
        assert_eq!(statements(&ad), ["Knowledge of food safety"], "{ad}");
    }
}

#[test]
fn duties_are_read_below_a_sentence_and_without_bullets() {
    let duties =
        ["Plan the menu each week", "Prepare lunch for the ward", "Train the two new porters"];
    for (heading, bullet) in [
        ("Benefits\n- Pension\n\nMost days go like this.", "- "),
        ("As our cook, you will:", ""),
        ("Responsibilities (including but not limited to)", ""),
        ("Job Responsibilities:\tWhat You'll Do:", ""),
        ("The kitchen is small.", ""),
    ] {
        let list = duties.map(|duty| format!("{bullet}{duty}")).join("\n");
        assert_eq!(statements(&format!("Cook\n\n{heading}\n{list}")), duties, "{heading}");
    }
}

#[test]
fn an_area_of_work_opens_no_requirements() {
    let ad = "Responsibilities\n- Plan the shifts\nGuest Experience\n- Answer complaints\n\n\
              Requirements\n- A warm manner";
    assert_eq!(requirements(ad), ["A warm manner"]);
}

#[test]
fn a_subheading_keeps_its_section() {
    let ad = "Requirements\n\nIn the kitchen\n- A steady hand\n\nWith guests\n- A warm manner";
    assert_eq!(requirements(ad), ["A steady hand", "A warm manner"]);
}

#[test]
fn disclaimers_and_the_employer_make_no_question() {
    for other in [
        "The requirements listed below are representative of the skills required.",
        "About Brindle\nBrindle feeds the port.",
    ] {
        let asked = questions(&format!("Cook\n{other}\nRequirements\n- Good Excel skills"), "");
        assert!(matches!(&asked[..], [one] if one.contains("Excel")), "{asked:?}");
    }
}

#[test]
fn no_question_repeats_another() {
    for (ad, cv) in [
        ("Duties\n- Plan the shifts\nRequirements\n- Experience of shift planning", ""),
        ("Requirements\n- Knowledge of stock control\n- Experience in stock control", ""),
        ("Requirements\n- Good Excel skills", "Skills: Excel"),
    ] {
        assert_eq!(questions(ad, cv).len(), 1, "{ad}");
    }
}

#[test]
fn the_age_of_the_employer_or_the_applicant_is_no_experience() {
    for other in [
        "With over 30 years of experience in cold storage, we lead the region.",
        "With 12 years of experience in cold storage, Norvale leads the region.",
        "Norvale has 15 years of experience in cold storage.",
        "Norvale brings decades of experience in cold storage.",
        "You will join a team with 18 years of experience in cold storage.",
        "- Over 40 years of experience in cold storage",
        "- Must be at least 18 years of age",
    ] {
        let ad =
            format!("Planner\n\n{other}\n\nRequirements\n- 2 years of experience in transport");
        assert_eq!(Engine::built_in().job(&ad).years.map(|years| years.0), Some(2_000), "{other}");
        assert_eq!(questions(&ad, "").len(), 1, "{other}");
    }
    for line in [
        "The ideal candidate has 5 years of experience in transport",
        "We need 5 years of experience in transport",
    ] {
        assert_eq!(requirements(line), [line]);
    }
}

#[test]
fn a_wrapped_item_is_read_whole_and_ends_before_a_heading() {
    for item in [
        "Confident in preparing monthly budget reports with\nMicrosoft Excel",
        "Confident in preparing budget reports with Microsoft\nExcel and presenting them well",
        "Confident in preparing budget reports with Microsoft\n  Excel",
        "Confident with Word, Outlook,\r\nExcel and Teams",
        "Experience of leading a team of\n12 people",
        "Experience of managing supplier\ncontracts",
        "Knowledge of data protection law\n(including marketing consent)",
    ] {
        let last = "Respect for all of the people that you will work with";
        let ad = format!("Requirements\n• {item}\n• {last}\nWhat we offer\n• A bicycle");
        let whole = item.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(requirements(&ad), [whole.as_str(), last]);
    }
}

fn any_text() -> impl Strategy<Value = String> {
    const PIECES: &str = "\n|\n- |\n1. |•|:|. |, | | | |(|)|$|{}|Requirements|Duties|Job title|\
        experience|ability to|years of|of|Manage|planning|Excel|C++|é😀|cut costs by 9%|\
        is required|seeking|Nurse, Oak Ward, 2019 - 2021|the|and";
    let piece = prop::sample::select(PIECES.split('|').collect::<Vec<_>>());
    prop::collection::vec(piece, 0..60).prop_map(|pieces| pieces.join(" "))
}

fn config() -> ProptestConfig {
    ProptestConfig::with_cases(200)
}

proptest! {
    #![proptest_config(config())]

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
