//! Periods in other languages, as a CV's owner sees them.

use greenroom_domain::practice::career::CareerStageKind;
use proptest::prelude::*;

use crate::Engine;
use crate::cv::parser::Doubt;

fn cv(period: &str) -> String {
    format!(
        "Work experience\nWard Manager, Oak Clinic\n{period}\nNurse, Elm Hospital\n\
         01/2010 - 02/2012\n"
    )
}

#[test]
fn periods_are_read_in_other_languages_and_scripts() {
    let engine = Engine::built_in();
    let closed = "juill. 2016 – févr. 2021|desde julio de 2016 hasta febrero de 2021|\
        2016年7月～2021年2月|平成28年7月〜令和3年2月|2016년 7월 ~ 2021년 2월|\
        июль 2016 г. — февраль 2021 г.|يوليو ٢٠١٦ - فبراير ٢٠٢١|TEM 2016 - ŞUB 2021";
    let open = "julio de 2016 - actualmente|07.2016 – nadal|2016年7月至今|07/2016 bis dato|\
        ab 07/2016|juillet 2016 à ce jour|Temmuz 2016 - Devam ediyor";
    for (periods, begun, ended) in [
        (closed, "2016-07", Some("2021-02")),
        (open, "2016-07", None),
        ("rujan 2016 – veljača 2021", "2016", Some("2021")),
    ] {
        for period in periods.split('|') {
            let jobs = engine.reviewed_profile(&cv(period), None).profile.stages;
            let read = (jobs.len(), jobs[0].begun.as_deref(), jobs[0].ended.as_deref());
            assert_eq!(read, (2, Some(begun), ended), "{period}");
        }
    }
}

#[test]
fn an_unknown_end_of_the_newest_job_is_read_as_now_and_marked() {
    let foreign = |period| cv(period).replace("Work experience", "Berufserfahrung");
    let read = |period| Engine::built_in().reviewed_profile(&foreign(period), None);
    let newest = read("07/2016 - hadi sasa");
    assert!(newest.profile.goes_on && newest.doubts[0].contains(&Doubt::Dates));
    assert!(!read("07/2008 - hadi sasa").profile.goes_on);
    assert!(!read("07/2016 - London").profile.goes_on);
    let english = Engine::built_in().reviewed_profile(&cv("June 2021 - short contract"), None);
    assert!(!english.profile.goes_on);
}

#[test]
fn a_cv_in_another_script_has_its_jobs() {
    let text = "山田 花\n\n職歴\n2021年3月～現在\n看護師長、柳病院\n2016年9月～2021年2月\n看護師、桜病院\n";
    let jobs = Engine::built_in().reviewed_profile(text, None).profile.stages;
    let starts: Vec<_> = jobs.iter().filter_map(|job| job.begun.as_deref()).collect();
    assert_eq!(starts, ["2021-03", "2016-09"]);
    assert_eq!(jobs[0].employer.as_ref().unwrap().text, "柳病院");
}

#[test]
fn a_chinese_degree_is_no_job() {
    let text = "林晓岚\nlxl88@mail.example\n\n工作经历\n2021.03 - 至今  柳林医院  护士长\n\
                负责病房排班和用药管理，熟练使用Excel和SQL。\n\
                2016.09 - 2021.02  椴树养老院  护士\n\n教育背景\n2012.09 - 2016.06  北原大学  护理学 本科\n";
    let profile = Engine::built_in().reviewed_profile(text, None).profile;
    let kinds: Vec<_> = profile.stages.iter().map(|stage| stage.kind).collect();
    assert_eq!(kinds, [CareerStageKind::Work, CareerStageKind::Work, CareerStageKind::Study]);
    assert!(profile.goes_on);
}

proptest! {
    #[test]
    fn any_mix_of_date_parts_gives_spans_inside_the_text(
        period in "(2016|2021|٢٠٢١|3|年|月|至今|令和|févr|seit|à|تشرين|[ ./～'\n½\u{301}-]){0,24}",
    ) {
        let text = cv(&period);
        for job in Engine::built_in().reviewed_profile(&text, None).profile.stages {
            prop_assert!(job.from < job.to && job.to as usize <= text.chars().count());
        }
    }
}
