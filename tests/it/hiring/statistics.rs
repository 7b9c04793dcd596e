//! Statistics across interviews: inter-rater agreement, rater severity and adverse impact.

use serde_json::{Value, json};

use super::{add_member, appoint, at, kit, open_guest_session, panel, position, publish, submit};
use crate::api::text;
use crate::fixtures;
use crate::org::{Person, fresh_email, shared};

/// Krippendorff's worked example: four observers, twelve units, 0 where one is missing (Computing
/// Krippendorff's Alpha-Reliability, 2011).
const OBSERVERS: [[u8; 12]; 4] = [
    [1, 2, 3, 3, 2, 1, 4, 1, 2, 0, 0, 0],
    [1, 2, 3, 3, 2, 2, 4, 1, 2, 5, 0, 3],
    [0, 3, 3, 3, 2, 3, 4, 2, 2, 5, 1, 0],
    [1, 2, 3, 3, 2, 4, 4, 1, 2, 5, 1, 0],
];

/// Each competency of an interview is one unit.
const UNITS: [&str; 4] = ["craft", "care", "calm", "cost"];

/// One observer's scorecard for one interview.
fn observed(observer: usize, interview: usize) -> Value {
    let rated = |(n, competency): (usize, &&str)| match OBSERVERS[observer][interview * 4 + n] {
        0 => json!({"competency": competency, "not_assessed": true}),
        level => json!({"competency": competency, "rating": level, "evidence": "Seen"}),
    };
    let ratings: Value = UNITS.iter().enumerate().map(rated).collect();
    json!({"ratings": ratings, "recommendation": "yes"})
}

/// An observer's mean difference from the others' mean rating, over the units that others also
/// rated, and the number of those units.
fn above_others(observer: usize) -> (f64, usize) {
    let mut apart = Vec::new();
    for (unit, own) in OBSERVERS[observer].into_iter().enumerate() {
        let own = f64::from(own);
        let others = (0..4).filter(|one| *one != observer).map(|one| OBSERVERS[one][unit]);
        let others: Vec<f64> = others.filter(|level| *level > 0).map(f64::from).collect();
        if own > 0.0 && !others.is_empty() {
            apart.push(own - others.iter().sum::<f64>() / others.len() as f64);
        }
    }
    (apart.iter().sum::<f64>() / apart.len() as f64, apart.len())
}

#[tokio::test]
async fn agreement_matches_the_published_value_and_counts_only_revealed_scorecards() {
    let org = shared().await;
    let (guest, manager) = (org.person("candidate").await, org.person("manager").await);
    let late = org.person("manager").await;
    let mut people = Vec::new();
    for _ in OBSERVERS {
        people.push(org.person("interviewer").await);
    }
    let observers: Vec<&Person> = people.iter().collect();
    let kit = publish(&people[0].api, kit(&UNITS)).await;
    let mut last = Value::Null;
    for interview in 0..3 {
        last = panel(&kit, &observers, &guest).await;
        if interview == 2 {
            // A manager who is also an interviewer there, and has not submitted yet.
            add_member(observers[0], &last, &late, "interviewer").await;
        }
        for rest in ["/start", "/finish"] {
            people[0].api.post(&fixtures::path(&last, rest), json!({})).await.ok(200);
        }
        for (n, person) in people.iter().enumerate() {
            submit(person, &last, observed(n, interview)).await;
        }
    }
    let path = format!("/api/v1/reliability?kit_id={kit}");
    let counts = async |person: &Person| {
        let agreement = person.api.get(&path).await.ok(200);
        assert_eq!((&agreement["enough"], &agreement["interviewers"]), (&json!(false), &json!([])));
        let alpha = agreement["alpha"]["value"].as_f64().unwrap();
        (
            agreement["n_interviews"].clone(),
            agreement["n_ratings"].clone(),
            (alpha * 1_000.0).round(),
        )
    };
    // The third interview is hidden from both, because one scorecard is still missing.
    for person in [&late, &manager] {
        let (interviews, ratings, _) = counts(person).await;
        assert_eq!((interviews, ratings), (json!(2), json!(31)));
    }
    let declines = fixtures::path(&last, "/scorecards/me/decline");
    late.api.post(&declines, json!({"reason": "I came late"})).await.ok(200);
    for person in [&late, &manager] {
        assert_eq!(counts(person).await, (json!(3), json!(41), 815.0));
    }

    for (n, person) in people.iter().enumerate() {
        let own = person.api.get("/api/v1/me/rating").await.ok(200);
        let (severity, ratings) = above_others(n);
        let agreement = own["severity"]["value"].as_f64().unwrap();
        // The API rounds to three decimals.
        assert!((agreement - severity).abs() <= 5e-4, "{agreement} where {severity} is right");
        assert_eq!((&own["n_ratings"], &own["enough"]), (&json!(ratings), &json!(false)));
        assert!(!text(&own["why"]).is_empty());
    }
    let latest = manager.api.get(&format!("{path}&latest=2")).await.ok(200);
    assert_eq!((&latest["n_interviews"], &latest["complete"]), (&json!(2), &json!(false)));
    let nothing = manager.api.get("/api/v1/me/rating").await.ok(200);
    assert_eq!((&nothing["n_ratings"], &nothing["severity"]["value"]), (&json!(0), &Value::Null));
    let ahead = manager.api.get(&format!("{path}&from=2100-01-01")).await.ok(200);
    assert_eq!(ahead["n_interviews"], 0);
    let wrong = manager.api.get(&format!("{path}&to=today")).await;
    assert_eq!(wrong.wrong_fields("input.invalid"), ["to"]);
    people[0].api.get(&path).await.refused(403, "access.denied");
}

#[tokio::test]
async fn groups_under_five_are_suppressed() {
    let org = shared().await;
    let (manager, host) = (org.person("manager").await, org.person("interviewer").await);
    let opening = position(&manager, None, &[&host]).await;
    let emails: Vec<String> = (0..10).map(|_| fresh_email("applicant")).collect();
    let body = json!({"csv": emails.join("\n")});
    let added = manager.api.post(&at(&opening, "/candidates"), body).await.ok(200);
    assert_eq!(added["added"], 10);
    let people = manager.api.get(&at(&opening, "")).await.ok(200)["people"].take();
    let path = format!("/api/v1/fairness?position_id={}", text(&opening["id"]));
    for (n, email) in emails.iter().enumerate() {
        if n == 8 {
            // Four women and four men so far.
            let small = manager.api.get(&path).await.ok(200);
            assert_eq!((&small["n"], &small["enough"]), (&json!(8), &json!(false)));
            assert_eq!(
                (&small["tables"][0]["rows"], &small["tables"][0]["left_out"]),
                (&json!([]), &json!(2))
            );
            let file = manager.api.get(&format!("{path}&format=csv")).await;
            assert!(file.status == 200 && !file.text().contains("Female"), "{}", file.text());
        }
        let all = people.as_array().unwrap();
        let person = all.iter().find(|one| one["email"] == email.as_str()).unwrap();
        let appointment = appoint(&manager, &opening, &text(&person["person_id"])).await;
        let id = text(&appointment["interview_id"]);
        let guest = open_guest_session(org, &appointment, email).await;
        let demographics = json!({"sex": if n % 2 == 0 { "female" } else { "male" }});
        let form = format!("/api/v1/interviews/{id}/demographics");
        guest.put(&form, demographics).await.ok(200);
        // Four of five women advance, and two of five men.
        let outcome = if [0, 1, 2, 3, 4, 6].contains(&n) { "advance" } else { "decline" };
        let decision = json!({"outcome": outcome, "reason": "Test", "anyway": "No scorecards"});
        let decide = format!("/api/v1/interviews/{id}/decision");
        manager.api.post(&decide, decision).await.ok(200);
    }
    let report = manager.api.get(&path).await.ok(200);
    assert_eq!((&report["n"], &report["enough"]), (&json!(10), &json!(true)));
    let rows = report["tables"][0]["rows"].as_array().unwrap();
    let lines: Value = rows
        .iter()
        .map(|row| json!([row["group"], row["n"], row["selected"], row["below_four_fifths"]]))
        .collect();
    assert_eq!(lines, json!([["Female", 5, 4, false], ["Male", 5, 2, true]]));
    let ratio = rows[1]["ratio"]["value"].as_f64().unwrap();
    assert!((ratio - 0.5).abs() < 1e-9, "{ratio}");
    let file = manager.api.get(&format!("{path}&format=csv")).await.text();
    assert!(file.contains("Sex,Male,5,2,0.400,0.500"), "{file}");
    host.api.get(&path).await.refused(403, "access.denied");
}
