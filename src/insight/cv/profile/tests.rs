//! Tests of CV and job description parsing.

use greenroom_domain::interviews::analysis::{Conflict, ConflictState, Quote, Severity};
use greenroom_domain::practice::career::Career;

use super::*;
use crate::Engine;
use crate::cv::parser::model_training as training;

const CV: &str = "Linh Pham\nlinh@example.org\n\nExperience\n\
    Senior Nurse, St Mary Hospital, Mar 2019 – present\n\
    Ran the evening rota of 14 people.\nStaff nurse at Northgate Clinic (2014-2019)\n\
    Care assistant\nGreen Meadow Home\n06/2011 – 02/2014\n\n\
    Skills: wound care, triage, Excel (6 years), German\n";

fn profile(text: &str) -> CvProfile {
    Engine::built_in().profile(text)
}

#[test]
fn entries_have_title_employer_and_dates() {
    let profile = profile(CV);
    let read: Vec<String> = profile.stages.iter().map(format_stage).collect();
    assert_eq!(
        read,
        [
            "senior nurse | st mary hospital | 2019-03 | now",
            "staff nurse | northgate clinic | 2014 | 2019",
            "care assistant | green meadow home | 2011-06 | 2014-02",
        ]
    );
    assert!(profile.goes_on);
    let chars: Vec<char> = CV.chars().collect();
    for named in profile.stages.iter().flat_map(|stage| stage.role.iter().chain(&stage.employer)) {
        let words: String = chars[named.from as usize..named.to as usize].iter().collect();
        assert_eq!(words, named.text);
    }
}

/// Formats an entry like a label line, in lower case because some layouts use capitals.
fn format_stage(stage: &ProfileStage) -> String {
    let text = |named: &Option<NamedSpan>| named.as_ref().map(|named| named.text.to_lowercase());
    let none = || "null".to_owned();
    let is_current = stage.begun.is_some() && stage.ended.is_none();
    let ended = if is_current { Some("now".to_owned()) } else { stage.ended.clone() };
    let parts = [text(&stage.role), text(&stage.employer), stage.begun.clone(), ended];
    let kind = if stage.kind == CareerStageKind::Study { " | study" } else { "" };
    parts.map(|part| part.unwrap_or_else(none)).join(" | ") + kind
}

#[test]
fn most_jobs_in_held_out_cvs_are_parsed_exactly() {
    let file = include_str!("../../../../tests/insight/careers.txt");
    let cvs = training::parse(file).expect("labelled CVs");
    let judged = training::judge(&cvs);
    let share = judged.right * 100 / judged.told;
    assert!(share >= 74, "{} of {}: {:#?}", judged.right, judged.told, judged.wrong);
}

fn read(text: &str) -> Vec<String> {
    profile(text).stages.iter().map(format_stage).collect()
}

#[test]
fn jobs_are_grouped_under_the_preceding_employer() {
    let museum = "Work\nCity Museum, Ghent\nCurator (2019-2024)\nAssistant Curator (2015-2019)\n\
        Guide (2012-2015)\nOpera House, Ghent\nUsher (2010-2012)";
    assert_eq!(
        read(museum),
        [
            "curator | city museum | 2019 | 2024",
            "assistant curator | city museum | 2015 | 2019",
            "guide | city museum | 2012 | 2015",
            "usher | opera house | 2010 | 2012",
        ]
    );
    let barn = "Experience\nRed Barn Foods\nPlant Manager\nJan 2021 - Dec 2024\nShift Lead\n\
        Mar 2017 - Dec 2020\nOperator\nJun 2013 - Feb 2017\nWaiter\nCafe Sole\n\
        May 2011 - May 2013";
    assert_eq!(
        read(barn)[2..],
        ["operator | red barn foods | 2013-06 | 2017-02", "waiter | cafe sole | 2011-05 | 2013-05",]
    );
}

#[test]
fn undated_jobs_are_parsed_with_their_employers() {
    let porter = "Experience\nNight Porter, Regent Hotel\n• Checked in late guests\n\
        Waiter, Cafe Sole\n• Served 40 tables";
    let porter = read(porter);
    assert_eq!(
        porter,
        ["night porter | regent hotel | null | null", "waiter | cafe sole | null | null"]
    );
    assert_eq!(
        read("Work\nTailor | Atelier Moreau\nSeamstress | Theatre Royal"),
        ["tailor | atelier moreau | null | null", "seamstress | theatre royal | null | null"]
    );
    assert!(read("Barber\nThe outlook from my shop is nice, and I sketch each cut.").is_empty());
}

#[test]
fn education_does_not_count_as_work_years() {
    let studies = "Education\nBSc Physics, Ridgemont University, 2017 - 2021\n";
    let now = "Experience\nEngineer, Acme, 2021 - present\n";
    let profile = profile(&[now, studies].concat());
    assert_eq!((profile.years, profile.goes_on), (None, true));
    assert_eq!(profile.stages[1].kind, CareerStageKind::Study);
    // A heading ends the scope of the employer above it.
    let ward = "Experience\nOak Ward, Leeds\nStaff Nurse, 2014 – 2019\n\
        Education\nBSc Nursing, 2010 – 2014";
    assert_eq!(
        read(ward),
        ["staff nurse | oak ward | 2014 | 2019", "bsc nursing | null | 2010 | 2014 | study"]
    );
}

#[test]
fn owner_corrections_override_the_parsed_profile() {
    let engine = Engine::built_in();
    let text = "Nurse, Oak Ward, 2015 - 2019\nExcel";
    let stage = greenroom_domain::practice::career::CareerStage {
        role: Some("Ward manager".to_owned()),
        employer: Some("Oak Ward".to_owned()),
        begun: Some("2015-01".to_owned()),
        ended: Some("2018-01".to_owned()),
        ..Default::default()
    };
    let career =
        Career { stages: vec![stage], skills: vec!["Excel".to_owned(), "Sums".to_owned()] };
    let profile = engine.told_profile(text, &career);
    let [stage] = &profile.stages[..] else { panic!("{profile:?}") };
    assert_eq!(format_stage(stage), "ward manager | oak ward | 2015-01 | 2018-01");
    assert_eq!(stage.employer.as_ref().map(|named| (named.from, named.to)), Some((7, 15)));
    assert_eq!(stage.role.as_ref().map(|named| (named.from, named.to)), Some((0, 0)));
    assert_eq!((profile.years, profile.confirmed), (Some(Milli::whole(3)), true));
    assert_eq!(profile.skills.len(), 2);

    // The owner corrected "Nurse", so conflicts with that entry are dropped.
    let quote =
        |from, to| Quote { from, to, source: "cv".to_owned(), index: None, text: String::new() };
    let conflict = |from, to| Conflict {
        a: quote(from, to),
        b: quote(0, 1),
        rule: "role.rank".to_owned(),
        severity: Severity::Material,
        state: ConflictState::Open,
        probe: None,
    };
    let corrected = engine.corrected(text, &career);
    assert!(corrected.holds(&conflict(7, 15)) && !corrected.holds(&conflict(29, 34)));
}

#[test]
fn skills_have_years_only_where_stated() {
    let profile = profile(CV);
    let actual: Vec<(&str, Option<i64>)> = profile
        .skills
        .iter()
        .map(|skill| (skill.name.as_str(), skill.years.map(|y| y.0 / 1000)))
        .collect();
    assert_eq!(
        actual,
        [("Wound care", None), ("Triage", None), ("Excel", Some(6)), ("German", None)]
    );
}

#[test]
fn years_count_overlaps_once() {
    let two = profile("Driver, Acme, 2010-2014\nTrainer, Bell, 2012-2016\n");
    assert_eq!((two.years, two.goes_on), (Some(Milli::whole(6)), false));
    assert_eq!(profile("No dates here.").years, None);
}

#[test]
fn sentence_with_dates_is_not_an_entry() {
    assert!(profile("I was ill from 2014 to 2016 and read a lot.").stages.is_empty());
    let chef = "Pastry chef, Confiserie Almann, 2019 - March 2024. Since April 2024 ill.";
    assert_eq!(profile(chef).stages.len(), 1);
}

#[test]
fn open_ended_period_is_current() {
    let cv = "Experience\nArchitect, Omni Ltd, 2021 –\nDraughtsman, Bell Ltd, 2016 – 2021";
    assert_eq!(
        read(cv),
        ["architect | omni ltd | 2021 | now", "draughtsman | bell ltd | 2016 | 2021"]
    );
}

#[test]
fn period_may_end_on_the_next_line_and_a_bare_year_is_not_current() {
    let cv = "Experience\nApr 2016 –\tArchitect, Omni Ltd\nPresent\tDraws schools and halls.\n\
        Dec 2013 –\tDraughtsman, Bell Ltd\nMar 2016\tDrew the stairs of a station.\n\
        2012\tSite Assistant, Quay Builders";
    assert_eq!(
        read(cv),
        [
            "architect | omni ltd | 2016-04 | now",
            "draughtsman | bell ltd | 2013-12 | 2016-03",
            "site assistant | quay builders | 2012 | 2012",
        ]
    );
}

#[test]
fn bare_years_are_start_dates_and_prose_does_not_end_a_period() {
    let ended = |cv: &str| -> Vec<bool> {
        profile(cv).stages.iter().map(|stage| stage.ended.is_some()).collect()
    };
    assert_eq!(ended("Experience\n2019 Nurse, Oak Ward\n2015 Carer, Elm House"), [false, false]);
    assert_eq!(
        ended("Experience\nNurse, Oak Ward\t2019 -\nWon the nursing award in 2021"),
        [false]
    );
}

#[test]
fn towns_departments_and_subheadings_are_not_employers() {
    let cv = "EXPERIENCE\nQuorra | Software Engineering Intern\n\
        June 2021 – Sep 2021 | Elk Hollow, CA\nAchievements\n• Halved the time of a build\n\
        Blimp, Inc. | Cook & Cleaner\nMay 2019 – Aug 2020 | Mountain View, CA\n\
        OUTSIDE WORK\nTreasurer, Harbour Choir, 2018 – 2022";
    assert_eq!(
        read(cv),
        [
            "software engineering intern | quorra | 2021-06 | 2021-09",
            "cook & cleaner | blimp, inc. | 2019-05 | 2020-08",
        ]
    );
}

#[test]
fn employer_name_is_not_a_skill() {
    let profile = profile("Experience\nWaiter, Java House, 2019 - 2021\nSkills: Excel");
    assert_eq!(profile.skills.iter().map(|skill| &skill.name).collect::<Vec<_>>(), ["Excel"]);
}

#[test]
fn date_in_a_page_header_or_footer_is_not_an_entry() {
    let page = |of: &str| format!("February 10, 2026\tAda Moor · {of}\n");
    let cv = "Experience\nArchitect, Omni Ltd, Jun 2017 – May 2018\n\
        • Designed the back end\n";
    let edged = [&page("Curriculum Vitae\t1"), cv, &page("Résumé\t2")].concat();
    assert_eq!(read(&edged), read(cv));
    assert_eq!(read(cv), ["architect | omni ltd | 2017-06 | 2018-05"]);
    let designer = "Experience\nPage Designer, Herald Ltd, 03/2019 – 06/2020\n";
    assert_eq!(read(designer), ["page designer | herald ltd | 2019-03 | 2020-06"]);
}

#[test]
fn job_description_yields_weighted_requirements() {
    let job = Engine::built_in().job(
        "Backend engineer\n\nAbout us\nWe make maps.\n\nRequirements:\n\
         - 5 years of Rust or Go\n- PostgreSQL and Kafka\n\nNice to have:\n- Kubernetes\n\n\
         We offer:\n- A bicycle and Python courses\n",
    );
    assert_eq!(job.title.as_deref(), Some("Backend engineer"));
    assert_eq!(job.years, Some(Milli::whole(5)));
    let actual: Vec<(Vec<String>, RequirementWeight)> =
        job.requirements.iter().map(|one| (one.skills.clone(), one.weight)).collect();
    let names = |list: &[&str]| list.iter().map(|one| (*one).to_owned()).collect::<Vec<_>>();
    assert_eq!(
        actual,
        [
            (names(&["Rust", "Go"]), RequirementWeight::Must),
            (names(&["PostgreSQL", "Kafka"]), RequirementWeight::Must),
            (names(&["Kubernetes"]), RequirementWeight::Nice),
        ]
    );
}

#[test]
fn job_description_in_prose_is_parsed() {
    let text = "We are looking for a nurse with two years of experience in intensive care. You \
        must have a driving licence. Knowledge of German is an advantage. Our house has a garden.";
    let job = Engine::built_in().job(text);
    let actual: Vec<(Option<i64>, RequirementWeight)> =
        job.requirements.iter().map(|one| (one.years.map(|y| y.0 / 1000), one.weight)).collect();
    assert_eq!(
        actual,
        [
            (Some(2), RequirementWeight::Must),
            (None, RequirementWeight::Must),
            (None, RequirementWeight::Nice)
        ]
    );
    assert_eq!(job.requirements[0].skills, ["Intensive care"]);
}

#[test]
fn explicitly_optional_requirement_is_nice_to_have() {
    let text = "Requirements:\n- Knowledge of SQL\n- Useful, but not required: experience with \
        Redis\n- A degree is not essential\n";
    let job = Engine::built_in().job(text);
    let actual: Vec<RequirementWeight> = job.requirements.iter().map(|one| one.weight).collect();
    assert_eq!(actual, [RequirementWeight::Must, RequirementWeight::Nice, RequirementWeight::Nice]);
}

#[test]
fn parsing_odd_text_does_not_panic() {
    let engine = Engine::built_in();
    for text in ["", "\n\n", "–", "2019 –", "😀 2019–2020", "at at at 2019-2020 at", "C++", ","]
    {
        engine.profile(text);
        engine.job(text);
    }
    engine.profile(&"2019-2020 ".repeat(5_000));
}
