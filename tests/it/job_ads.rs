//! Practising for a job ad: saved ads, the choice of questions, and the practice loop.

use std::io::Read;

use serde_json::{Value, json};

use crate::api::{Api, items, text};
use crate::deadline::until_idle;
use crate::fixtures;
use crate::org::shared;

pub(crate) const ADS: &str = "/api/v1/me/job-ads";

/// Model-written, like the CV.
pub(crate) const AD: &str = "Warehouse supervisor\n\n\
    Harbour Foods has supplied shops since 1980.\n\n\
    Your tasks\n- Plan the shifts of twelve pickers\n\n\
    Requirements\n- 3 years of experience in stock control\n- Good Excel skills\n\
    - Attention to detail\n- A valid driving licence\n- We offer 30 days of holiday\n\n\
    Please send your CV by 1 May.";

pub(crate) const CV: &str = "Experience\nShift leader, Northwind Logistics, 2019 - 2023\n\
    - Cut picking errors by 40% in one year\n\nSkills: Excel, SAP";

/// Saves an ad and returns its path.
pub(crate) async fn save(api: &Api, ad: &str) -> String {
    format!("{ADS}/{}", text(&api.post(ADS, json!({"text": ad})).await.ok(201)["id"]))
}

/// Ticks the first three lines that a job's ad offers.
pub(crate) async fn tick_lines(api: &Api, ad: &str) {
    let needs = format!("{ad}/needs");
    let offered = api.get(&needs).await.ok(200)["offered"].take();
    api.put(&needs, json!({"items": offered.as_array().unwrap()[..3]})).await.ok(200);
}

pub(crate) fn column(rows: &Value, name: &str) -> Vec<String> {
    rows.as_array().unwrap().iter().map(|row| text(&row[name])).collect()
}

async fn plan(api: &Api, ad: &str) -> Value {
    api.post(&format!("{ad}/practices"), json!({})).await.ok(201)
}

fn interview(plan: &Value, rest: &str) -> String {
    format!("/api/v1/interviews/{}{rest}", text(&plan["interview_id"]))
}

#[tokio::test]
async fn questions_follow_the_ad_and_the_cv_and_their_rubrics_reach_the_report() {
    let api = shared().await.person("candidate").await.api;
    let context = json!({"cv_text": CV, "job_description": "Requirements:\n- Welding"});
    api.put("/api/v1/me/context", context).await.ok(200);
    let ad = save(&api, AD).await;
    let plan = plan(&api, &ad).await;
    assert_eq!(api.get(&interview(&plan, "/job")).await.ok(200), plan);
    let quotes = [
        "Shift leader, Northwind Logistics, 2019 - 2023",
        "Plan the shifts of twelve pickers",
        "experience in stock control",
        "Cut picking errors by 40% in one year",
        "Good Excel skills",
        "Attention to detail",
        "Skills: Excel, SAP",
    ];
    assert_eq!(column(&plan["questions"], "quote"), quotes);
    let questions = plan["questions"].as_array().unwrap();
    for at in [1, 2, 4, 5] {
        assert!(text(&questions[at]["text"]).contains(&format!("“{}”", quotes[at])));
    }
    assert_eq!(questions[6]["looks_for"][0], "I used SAP in a specific piece of work.");

    api.post(&interview(&plan, "/start"), json!({})).await.ok(200);
    let answer = async |question: &Value| {
        let body = json!({"question_id": question["question_id"], "text": fixtures::ANSWER});
        let saved = api.post(&interview(&plan, "/answers"), body).await.ok(201);
        interview(&plan, &format!("/answers/{}", text(&saved["answer_id"])))
    };
    answer(&questions[0]).await;
    let first = answer(&questions[1]).await;
    let follow_up = api.post(&format!("{first}/follow-up"), json!({"covered": [1, 2]})).await;
    assert!(text(&follow_up.ok(201)["text"]).contains("one occasion"));
    answer(&follow_up.ok(201)).await;
    let second = answer(&api.post(&format!("{first}/retry"), json!({})).await.ok(201)).await;
    let content = api.get(&format!("{second}/content")).await.ok(200);
    assert_eq!(json!(column(&content["points"], "text")), questions[1]["looks_for"]);
    api.post(&interview(&plan, "/finish"), json!({})).await.ok(200);
    let report = until_idle("the report", async || {
        let reply = api.get(&interview(&plan, "/report")).await;
        (reply.status == 200).then(|| reply.ok(200))
    })
    .await;
    let covered = [quotes[1], quotes[2], quotes[4], quotes[5], "A valid driving licence"];
    assert_eq!(column(&report["coverage"], "name"), covered);
    let status = column(&report["coverage"], "status");
    assert_eq!([&status[0], &status[2]], ["thin", "none"]);
    assert_eq!(report["role"], "Warehouse supervisor");

    // The report does not depend on the saved ad.
    assert_eq!(api.delete(&ad).await.status, 204);
    assert_eq!(api.get(&interview(&plan, "/report")).await.ok(200), report);
}

#[tokio::test]
async fn an_ad_has_the_same_requirements_with_any_line_break() {
    let api = shared().await.person("candidate").await.api;
    let requirements = async |ad: &str| {
        let path = format!("{}/requirements", save(&api, ad).await);
        column(&api.get(&path).await.ok(200)["items"], "text")
    };
    let expected = requirements(AD).await;
    assert!(expected.iter().any(|line| line == "Good Excel skills"), "{expected:?}");

    for line_break in ["\r\n", "\r", "\u{b}", "\u{2028}", "\u{2029}"] {
        assert_eq!(requirements(&AD.replace('\n', line_break)).await, expected, "{line_break:?}");
    }
}

#[tokio::test]
async fn without_a_cv_all_questions_are_about_the_ad_and_the_next_practice_opens_with_another() {
    let api = shared().await.person("candidate").await.api;
    let tools = "Python Java SQL Kotlin PHP Perl Haskell Erlang Clojure Lua MATLAB Fortran COBOL \
        Docker";
    let duties: String = tools.split(' ').map(|it| format!("- Build tools in {it}\n")).collect();
    let ad = save(&api, &format!("Duties:\n{duties}")).await;
    let first = plan(&api, &ad).await;
    assert_eq!(column(&first["questions"], "reason"), ["duty"; 7]);
    api.post(&interview(&first, "/start"), json!({})).await.ok(200);
    let (asked, next) = (column(&first["questions"], "quote"), plan(&api, &ad).await);
    assert!(!asked.contains(&text(&next["questions"][0]["quote"])));
}

#[tokio::test]
async fn a_jobs_list_has_reasons_and_a_question_is_swapped_and_put_back_in_its_place() {
    let org = shared().await;
    let api = org.person("candidate").await.api;
    api.put("/api/v1/me/context", json!({"cv_text": CV})).await.ok(200);
    let ad = save(&api, AD).await;
    tick_lines(&api, &ad).await;
    let list = format!("{ad}/questions");
    let first = api.get(&list).await.ok(200);
    let at = items(&first).iter().position(|item| item["quote"].is_string()).unwrap();
    let (old, new) = (&first["items"][at], &first["spares"][0]);
    assert_eq!(old["quote"], "Plan the shifts of twelve pickers");
    assert_eq!(first["items"][at + 3]["reason"], "cv_achievement");

    let path = |question: &Value| format!("{list}/{}", text(&question["id"]));
    let place = |question: &Value| format!("{}/place", path(question));
    let swap = json!({"position": at, "replaces": old["id"]});
    let mut swapped = first["items"].clone();
    swapped[at] = new.clone();
    for _ in 0..2 {
        api.put(&place(new), swap.clone()).await.ok(204);
        assert_eq!(api.get(&list).await.ok(200)["items"], swapped);
    }
    api.delete(&path(new)).await.ok(204);
    api.put(&place(old), json!({"position": at})).await.ok(204);
    assert_eq!(api.get(&list).await.ok(200), first);

    org.admin.api.get(&list).await.refused(404, "not_found");
    org.admin.api.put(&place(new), swap.clone()).await.refused(404, "not_found");
    api.put(&format!("{list}/none/place"), swap).await.refused(404, "not_found");
    assert_eq!(api.put(&place(new), json!({"position": -1})).await.status, 400);
    assert!(!api.get(&list).await.ok(200).to_string().contains("picking errors"));
}

#[tokio::test]
async fn another_role_keeps_the_persons_work_and_holds_for_later_practices() {
    let org = shared().await;
    let api = org.person("candidate").await.api;
    let ad = save(&api, AD).await;
    let list = format!("{ad}/questions");
    let first = api.get(&list).await.ok(200);
    assert_eq!(first["role"]["id"], "warehouse-supervisor");

    let of_kit = |list: &Value, kit: &str| -> Vec<String> {
        items(list).iter().filter(|it| it["kit_id"] == kit).map(|it| text(&it["id"])).collect()
    };
    let noted = of_kit(&first, "warehouse-supervisor").remove(0);
    let notes = json!({"text": "The recount in May", "revision": 0});
    api.put(&format!("/api/v1/me/questions/{noted}/notes"), notes).await.ok(200);
    let removed = of_kit(&first, "common-questions").remove(0);
    api.delete(&format!("{list}/{removed}")).await.ok(204);

    // A new title leaves a stored list, and so its role, as it is.
    api.patch(&ad, json!({"title": "Cashier"})).await.ok(200);
    assert_eq!(api.get(&list).await.ok(200)["role"]["id"], "warehouse-supervisor");
    assert_eq!(
        api.get(&format!("{ad}/requirements")).await.ok(200)["kit"]["id"],
        "warehouse-supervisor"
    );
    let retail = column(&api.get("/api/v1/kits/retail").await.ok(200)["questions"], "text");
    let practice = api.post(&format!("{ad}/practices"), json!({"style": "mock"})).await.ok(201);
    let asked = column(&api.get(&interview(&practice, "")).await.ok(200)["questions"], "text");
    assert!(asked.iter().all(|question| !retail.contains(question)), "{asked:?}");

    let role = format!("{ad}/role");
    for _ in 0..2 {
        api.put(&role, json!({"role_id": "driver"})).await.ok(204);
        let changed = api.get(&list).await.ok(200);
        assert_eq!(changed["role"]["id"], "driver");
        assert_eq!(of_kit(&changed, "warehouse-supervisor"), [noted.as_str()]);
        assert!(of_kit(&changed, "driver").len() >= 2);
        assert!(!column(&changed["items"], "id").contains(&removed));
        assert_eq!(items(&changed).last(), items(&first).last());
    }

    let driving = column(&api.get("/api/v1/kits/driver").await.ok(200)["questions"], "text");
    let practice = api.post(&format!("{ad}/practices"), json!({"style": "mock"})).await.ok(201);
    let asked = column(&api.get(&interview(&practice, "")).await.ok(200)["questions"], "text");
    assert!(asked.iter().any(|question| driving.contains(question)), "{asked:?}");

    let wrong = api.put(&role, json!({"role_id": "coding"})).await;
    assert_eq!(wrong.wrong_fields("input.invalid"), ["role_id"]);
    org.admin.api.put(&role, json!({"role_id": "retail"})).await.refused(404, "not_found");
}

#[tokio::test]
async fn added_and_removed_questions_outlast_every_change_of_role() {
    let api = shared().await.person("candidate").await.api;
    let ad = save(&api, AD).await;
    let list = format!("{ad}/questions");
    let choose = async |role: &str| {
        api.put(&format!("{ad}/role"), json!({"role_id": role})).await.ok(204);
        api.get(&list).await.ok(200)
    };
    let first_of = |list: &Value, kit: &str| {
        text(&items(list).iter().find(|it| it["kit_id"] == kit).unwrap()["id"])
    };

    let added = first_of(&choose("driver").await, "driver");
    let removed = first_of(&choose("warehouse-supervisor").await, "warehouse-supervisor");
    api.put(&format!("{list}/{added}"), json!({})).await.ok(204);
    api.delete(&format!("{list}/{removed}")).await.ok(204);
    let mut edited = column(&api.get(&list).await.ok(200)["items"], "id");

    for role in ["driver", "warehouse-supervisor", "driver", "retail"] {
        let ids = column(&choose(role).await["items"], "id");
        assert!(ids.contains(&added) && !ids.contains(&removed), "{role}");
    }

    let mut last = column(&choose("warehouse-supervisor").await["items"], "id");
    last.sort();
    edited.sort();
    assert_eq!(last, edited);
}

#[tokio::test]
async fn an_ad_that_names_only_its_trade_gets_that_trades_questions() {
    let api = shared().await.person("candidate").await.api;
    let ad = save(&api, "Line cook\n\nWe offer 30 days of holiday. Apply today.").await;
    assert_eq!(api.get(&format!("{ad}/questions")).await.ok(200)["role"]["id"], "cook");
}

#[tokio::test]
async fn an_unknown_occupation_takes_its_title_from_the_heading_and_gets_no_role() {
    let api = shared().await.person("candidate").await.api;
    for (heading, title) in [
        ("Thatcher & Hedger", "Thatcher & Hedger"),
        ("Harbour Catering Ltd\nFishmonger", "Fishmonger"),
        ("About the job\nJob title: Farrier", "Farrier"),
        ("Steeplejack (nights, four days a week) - Port Talbot", "Steeplejack"),
        ("Tour Guide\nThe Tour Guide will meet groups.\nFriendly\nA born leader", "Tour Guide"),
        ("Come and grow with us!", "Untitled job"),
    ] {
        let ad = save(&api, &format!("{heading}\n\nRequirements\n- Attention to detail")).await;
        assert_eq!(api.get(&ad).await.ok(200)["title"], title);
        assert_eq!(api.get(&format!("{ad}/questions")).await.ok(200)["role"]["id"], "any-job");
    }
}

#[tokio::test]
async fn the_plan_for_a_short_ad_asks_only_once_why_one_applies() {
    let api = shared().await.person("candidate").await.api;
    let ad = save(&api, "Van driver\n\nRequirements\n- Knowledge of Leeds").await;

    let asked = column(&api.get(&format!("{ad}/questions")).await.ok(200)["items"], "text");
    assert_eq!(asked.iter().filter(|text| text.starts_with("Why do you want")).count(), 1);
}

#[tokio::test]
async fn a_drafted_kit_quotes_tasks_and_not_the_setting() {
    let ad = "Organist\n\nDuties\n- You’ll be working with kind and gifted people\n\
        - Working alongside a friendly vicar\n- Thursday evenings and Sunday mornings\n\
        - Rehearse new anthems with the choir";
    let draft = shared().await.admin.api.post("/api/v1/kit-suggestions", json!({"ad": ad})).await;

    let mut quoted = column(&draft.ok(200)["kit"]["questions"], "text");
    quoted.retain(|question| question.contains('“'));
    assert!(matches!(&quoted[..], [one] if one.contains("Rehearse new")), "{quoted:?}");
}

#[tokio::test]
async fn ads_are_private_limited_exported_and_erased() {
    let org = shared().await;
    let (api, other) = (org.person("candidate").await.api, org.admin.api.clone());
    for wrong in [" ", "We offer 30 days of holiday.", &AD.repeat(200)] {
        let refused = api.post(ADS, json!({"text": wrong})).await;
        assert!((400..500).contains(&refused.status), "{wrong}");
        assert_eq!(refused.json()["errors"][0]["field"], "text");
    }
    let ad = save(&api, AD).await;
    let plan = plan(&api, &ad).await;
    let title = json!({"title": "Night supervisor"});
    for reply in [
        other.get(&ad).await,
        other.patch(&ad, title.clone()).await,
        other.delete(&ad).await,
        other.post(&format!("{ad}/practices"), json!({})).await,
        other.get(&interview(&plan, "/job")).await,
    ] {
        assert_eq!(reply.status, 404);
    }
    assert_eq!(api.patch(&ad, title).await.ok(200)["title"], "Night supervisor");

    let export = api.get("/api/v1/me/export").await.body.to_vec();
    let mut zip = zip::ZipArchive::new(std::io::Cursor::new(export)).unwrap();
    let in_practice = format!("interviews/{}/job.json", text(&plan["interview_id"]));
    for (file, field) in [("job-ads.json", "text"), (in_practice.as_str(), "ad_text")] {
        let mut rows = String::new();
        zip.by_name(file).unwrap().read_to_string(&mut rows).unwrap();
        assert_eq!(column(&serde_json::from_str(&rows).unwrap(), field), [AD]);
    }

    for _ in 1..20 {
        save(&api, "- Knowledge of baking").await;
    }
    api.post(ADS, json!({"text": AD})).await.refused(409, "conflict.state");
    assert_eq!(items(&api.get(ADS).await.ok(200))[19]["title"], "Night supervisor");
    let counts = &api.delete("/api/v1/me").await.ok(200)["counts"];
    assert_eq!((&counts["job_ad"], &counts["job_practice"]), (&json!(20), &json!(1)));
}
