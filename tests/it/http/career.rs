//! A person's corrected career history replaces the parsed one until their CV changes.

use hyper::Method;
use serde_json::{Value, json};

use super::cv::upload;
use crate::api::{Api, items, text};
use crate::fixtures;
use crate::org::{Org, shared};

const PROFILE: &str = "/api/v1/me/profile";
const CV: &str = "Experience\nNurse, Oak Ward, 2015 - 2019\nSkills: Excel";

async fn with_cv(api: &Api, cv: &str) {
    api.put("/api/v1/me/context", json!({"cv_text": cv})).await.ok(200);
}

fn posts(profile: &Value) -> Vec<[String; 2]> {
    let name = |stage: &Value, part: &str| text(&stage[part]["text"]);
    let stages = profile["cv"]["stages"].as_array().unwrap();
    stages.iter().map(|stage| [name(stage, "role"), name(stage, "employer")]).collect()
}

#[tokio::test]
async fn corrected_career_replaces_the_parsed_one_until_the_cv_changes() {
    let org = Org::start().await;
    let person = org.person("candidate").await;
    let api = &person.api;
    let career = json!({"stages": [
        {"role": "Ward manager", "employer": "Oak Ward", "begun": "2015-02", "ended": null},
        {"kind": "study", "role": "Diploma", "employer": "Leeds College", "ended": "2014"},
    ], "skills": ["Excel", "Patience"]});
    api.put(PROFILE, career.clone()).await.refused(409, "conflict.state");
    with_cv(api, CV).await;
    let read = api.get(PROFILE).await.ok(200);
    assert_eq!(
        (&read["cv"]["confirmed"], read["cv"]["years"].as_f64()),
        (&json!(false), Some(4.0))
    );
    assert_eq!(posts(&read), [["Nurse", "Oak Ward"]]);

    let profile = api.put(PROFILE, career).await.ok(200);
    assert_eq!(api.get(PROFILE).await.ok(200), profile);
    assert_eq!(profile["cv"]["confirmed"], true);
    assert_eq!(posts(&profile), [["Ward manager", "Oak Ward"], ["Diploma", "Leeds College"]]);
    assert_eq!(profile["cv"]["stages"][1]["kind"], "study");
    assert_eq!((&profile["cv"]["years"], &profile["cv"]["goes_on"]), (&json!(null), &json!(true)));

    // Other context fields can change freely, but a new CV discards the correction.
    api.put("/api/v1/me/context", json!({"cv_text": CV, "target_role": "Nurse"})).await.ok(200);
    assert_eq!(api.get(PROFILE).await.ok(200)["cv"]["confirmed"], true);
    let archive = api.get("/api/v1/me/export").await;
    assert!(archive.body.windows(11).any(|name| name == b"career.json"));
    upload(api, "cv.txt", "", b"Driver, Acme, 2011 - 2013").send().await.ok(200);
    let other = api.get(PROFILE).await.ok(200);
    assert_eq!(
        (&other["cv"]["confirmed"], posts(&other)),
        (&json!(false), vec![["Driver", "Acme"].map(str::to_owned)])
    );

    // It is erased with the person.
    let one = json!({"stages": [{"role": "Driver"}]});
    api.put(PROFILE, one).await.ok(200);
    org.admin.api.call(Method::DELETE, &format!("/api/v1/people/{}", person.id)).send().await;
}

#[tokio::test]
async fn invalid_career_is_rejected_with_field_errors() {
    let api = &shared().await.person("candidate").await.api;
    with_cv(api, CV).await;
    for (stage, field) in [
        (json!({"role": "Nurse", "begun": "March 2019"}), "stages[0].begun"),
        (json!({"role": "Nurse", "ended": "2019-13"}), "stages[0].ended"),
        (json!({"begun": "2019"}), "stages[0].role"),
        (json!({"role": "x".repeat(5_000)}), "stages[0].role"),
    ] {
        let reply = api.put(PROFILE, json!({"stages": [stage]})).await;
        let errors = reply.refused(400, "input.invalid")["errors"].clone();
        assert_eq!(errors[0]["field"], field, "{errors}");
    }
    let many: Vec<Value> = (0..101).map(|n| json!({"role": format!("Post {n}")})).collect();
    api.put(PROFILE, json!({"stages": many})).await.refused(400, "input.invalid");
    api.put(PROFILE, json!({"stages": [], "years": 3})).await.refused(400, "input.unknown_field");
    let read = api.get(PROFILE).await.ok(200);
    assert_eq!(read["cv"]["confirmed"], false, "nothing was kept");
}

#[tokio::test]
async fn a_job_without_a_title_is_kept_and_asks_for_a_check() {
    let api = &shared().await.person("candidate").await.api;
    let cv = "Mira Tolland\nEmployment History\nFieldflow (Sep. 2022 — Jun. 2025)\n\
        As an Office Manager, I ran the front office and looked after the supplier contracts.\n\
        Kettle (Apr. 2017 — Aug. 2022)\n\
        As the first hire in the back office, I set up the invoice routine.\n\
        Norvale (Jan. 2015 — Mar. 2017)\nI looked after visitors and bookings at a busy depot.";
    with_cv(api, cv).await;
    let read = api.get(PROFILE).await.ok(200);
    let employers = [0, 1, 2].map(|n| &read["cv"]["stages"][n]["employer"]["text"]);
    assert_eq!(employers, ["Fieldflow", "Kettle", "Norvale"]);
    assert_eq!(read["cv"]["needs_check"], true);
}

#[tokio::test]
async fn europass_and_linkedin_exports_are_read_without_doubt() {
    let api = &shared().await.person("candidate").await.api;
    upload(api, "cv.pdf", "", include_bytes!("../../documents/europass.pdf")).send().await.ok(200);
    let read = api.get(PROFILE).await.ok(200);
    let expected = [
        ["OFFICE MANAGER", "FIELDFLOW FINANCE"],
        ["ACCOUNTS CLERK", "KETTLE FOODS"],
        ["RECEPTIONIST", "NORVALE"],
        ["BA BUSINESS STUDIES", "University of Northby"],
    ];
    assert_eq!(posts(&read), expected);
    assert_eq!(read["cv"]["needs_check"], false);

    let jobs = [("Chef", "Norvale", 2019), ("Cook", "Norvale", 2017), ("Porter", "Quayo", 2015)];
    let layouts = [
        "TITLE at FIRM\nDATES (2 years)",
        "DATES - Cork, Ireland\nTITLE\tFIRM\nWebsite: https://food.example",
        "FIRM\nCity: Cork | Country: Ireland\n[ DATES ]\tTITLE\nServed lunch.",
        "Dates\tDATES\nOccupation or position held\tTITLE\n\
         Name and address of employer\tFIRM, 3 Quay Street, Cork",
    ];
    let write = |layout: &str| {
        let job = |(title, firm, year): (&str, &str, u32)| {
            let dates = format!("May {year} - April {}", year + 2);
            layout.replace("TITLE", title).replace("FIRM", firm).replace("DATES", &dates)
        };
        jobs.map(job).join("\n")
    };
    let grouped = "Norvale\n4 years\nChef (nights)\nMay 2019 - April 2021 (2 years)\nBallyvore\n\
        Cook\nMay 2017 - April 2019 (2 years)\nCork, Ireland\n\
        Quayo\nPorter\nMay 2015 - April 2017 (2 years)";
    for cv in layouts.map(write).into_iter().chain([grouped.to_owned()]) {
        with_cv(api, &format!("Mira Tolland\nExperience\n{cv}")).await;
        let read = api.get(PROFILE).await.ok(200);
        assert_eq!(posts(&read), jobs.map(|(title, firm, _)| [title, firm]), "{cv}");
        assert_eq!(read["cv"]["needs_check"], false, "{cv}");
    }
}

#[tokio::test]
async fn uncertain_job_causes_no_contradiction_until_it_is_confirmed() {
    let api = &shared().await.person("candidate").await.api;
    with_cv(api, "WORK EXPERIENCE\n2017 - 2021\nACCOUNTS CLERK KETTLE FOODS\nPaid invoices.").await;
    let read = api.get(PROFILE).await.ok(200);
    assert_eq!(read["cv"]["needs_check"], true);
    assert_eq!(read["cv"]["stages"][0]["uncertain"], json!(["role", "employer"]));
    let practice = fixtures::started(api).await;
    let statement = "I joined Kettle Foods in 2010.";
    let answer = fixtures::answer(api, &practice, 0, statement).await;
    assert_eq!(answer["analysis"]["conflicts"], json!([]));
    let ledger = async || items(&api.get("/api/v1/me/ledger").await.ok(200));
    assert_eq!(ledger().await.len(), 0);

    let career = json!({"stages": [
        {"role": "ACCOUNTS CLERK", "employer": "KETTLE FOODS", "begun": "2017", "ended": "2021"},
    ]});
    assert_eq!(api.put(PROFILE, career).await.ok(200)["cv"]["needs_check"], false);
    assert_eq!(ledger().await[0]["rule"], "date.start");
    let answer = fixtures::answer(api, &practice, 1, statement).await;
    assert_eq!(answer["analysis"]["conflicts"][0]["rule"], "date.start");
}
