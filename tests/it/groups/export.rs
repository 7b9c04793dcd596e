//! The spreadsheet of a group, and that of one assignment.

use std::collections::HashMap;

use greenroom_formats::tables::delimited;
use serde_json::json;

use super::{Class, OWN_ASSIGNMENTS, list, with_hand_in};
use crate::fixtures::{ANSWER, QUESTIONS, id, path};
use crate::hiring::leaks::unpacked;
use crate::org::shared;

type Record = HashMap<String, String>;

/// The rows of a CSV file, with each cell under its heading.
async fn records(class: &Class, path: &str, separator: char) -> Vec<Record> {
    let csv = class.coach.api.get(path).await.text();
    let rows = delimited::parse(csv.trim_start_matches('\u{feff}'), Some(separator)).unwrap().rows;
    let record = |cells: Vec<String>| rows[0].cells.clone().into_iter().zip(cells).collect();
    rows[1..].iter().map(|row| record(row.cells.clone())).collect()
}

#[tokio::test]
async fn record_says_what_happened_to_everyone() {
    let org = shared().await;
    let (mut class, partial, _) = with_hand_in(org).await;
    let body = json!({"title": "Pitch", "questions": QUESTIONS[..1]});
    class.assignment = class.assign(body).await.ok(201);
    let coach = &class.coach.api;

    let deleted = class.member(org).await;
    let practice = class.handed_in(&deleted, ANSWER).await;
    class.comment(&practice, "Name the result.").await;
    assert!(deleted.api.delete(&path(&practice, "")).await.status < 300);

    let left = class.member(org).await;
    let practice = class.handed_in(&left, ANSWER).await;
    assert!(left.api.delete(&path(&practice, "/hand-in")).await.status < 300);
    left.api.delete(&class.group_path(&format!("/members/{}", left.id))).await.ok(204);

    let removed = class.member(org).await;
    class.handed_in(&removed, ANSWER).await;
    coach.delete(&class.group_path(&format!("/members/{}", removed.id))).await.ok(204);
    coach.post(&class.group_path("/invitations"), json!({"text": "ivy@example.org"})).await.ok(200);

    let rows = records(&class, &class.group_path("/export?format=csv"), ',').await;
    let row = |email: &str| rows.iter().find(|row| row["Email"] == email).unwrap();
    let summary = |email: &str| {
        let headings = ["Membership", "Assignments complete", "Week 1: Status", "Pitch: Status"];
        headings.map(|heading| row(email)[heading].as_str()).join("|")
    };
    assert_eq!(summary(&partial.email), "Member|0|Partly handed in|Not started");
    assert_eq!(summary(&deleted.email), "Member|1|Not started|Reviewed");
    assert_eq!(summary(&left.email), "Left|0|Not handed in|Taken back");
    assert_eq!(summary(&removed.email), "Removed|1|Not handed in|Handed in, removed before review");
    assert_eq!([&deleted, &removed].map(|it| &row(&it.email)["Of those, reviewed"]), ["1", "0"]);
    assert_eq!(summary("ivy@example.org"), "Invited, has not joined|0||");

    assert_eq!(row(&partial.email)["Week 1: Questions answered"], "1");
    assert_eq!(row(&partial.email)["Week 1: Completed (UTC)"], "");
    assert_eq!(row(&deleted.email)["Pitch: Notes"], "The answers were deleted.");
    assert_ne!(row(&deleted.email)["Pitch: Last reviewed (UTC)"], "");
    assert_ne!(row(&removed.email)["Left or removed (UTC)"], "");
    assert_ne!(row("ivy@example.org")["Invited (UTC)"], "");
    assert_eq!(records(&class, &class.assignment_path("/export"), ',').await.len(), 5);
}

#[tokio::test]
async fn file_follows_the_readers_language_and_time_zone() {
    let (class, member, _) = with_hand_in(shared().await).await;
    let coach = &class.coach.api;
    let extension = class.assignment_path(&format!("/extensions/{}", member.id));
    coach.put(&extension, json!({"due_at": "2099-07-01T22:30:00Z"})).await.ok(204);
    coach.patch("/api/v1/me", json!({"language": "de"})).await.ok(200);

    let export = class.group_path("/export");
    let german =
        records(&class, &format!("{export}?format=csv&time_zone=Europe/Berlin"), ';').await;
    assert_eq!(german[0]["Week 1: Frist (Europe/Berlin)"], "2099-01-08 18:00");
    assert_eq!(german[0]["Week 1: Verlängert bis (Europe/Berlin)"], "2099-07-02 00:30");

    for (query, separator, heading) in [
        ("", ';', "Aufgabe"),
        ("?language=en", ',', "Assignment"),
        ("?language=fr", ';', "Exercice"),
        ("?language=es&separator=comma", ',', "Ejercicio"),
    ] {
        let path = class.assignment_path(&format!("/export{query}"));
        assert_eq!(records(&class, &path, separator).await[0][heading], "Week 1");
    }

    let sheet = &unpacked(&coach.get(&export).await)["xl/worksheets/sheet1.xml"];
    assert!(sheet.contains("Teilweise abgegeben") && sheet.contains("<v>2</v>"));

    member.api.get(&export).await.refused(403, "access.denied");
    for field in ["format", "time_zone"] {
        let refused = coach.get(&format!("{export}?{field}=moon")).await;
        assert_eq!(refused.wrong_fields("input.invalid"), [field]);
    }
}

#[tokio::test]
async fn improving_a_reviewed_answer_keeps_the_credit() {
    let org = shared().await;
    let class = Class::new(org).await;
    let member = class.member(org).await;
    let first = class.round(&member, &[(0, "I asked."), (1, "I waited.")]).await;
    class.comment(&first, "Whom?").await;
    class.round(&member, &[(0, "I asked the chef.")]).await;

    let rows = records(&class, &class.group_path("/export?format=csv"), ',').await;
    assert_eq!(rows[0]["Week 1: Status"], "Handed in, to review");
    assert_eq!(rows[0]["Of those, reviewed"], "1");
}

/// These cells of a person's row, with `|` between them.
fn cells(rows: &[Record], email: &str, headings: &[&str]) -> String {
    let row = rows.iter().find(|row| row.values().any(|cell| cell == email)).unwrap();
    headings.iter().map(|heading| row[*heading].as_str()).collect::<Vec<_>>().join("|")
}

#[tokio::test]
async fn only_accepted_work_earns_credit_and_no_zero_is_undecided() {
    let org = shared().await;
    let class = Class::new(org).await;
    let coach = &class.coach.api;
    let later =
        json!({"title": "Later", "questions": QUESTIONS[..1], "opens_at": "2099-01-01T00:00:00Z"});
    class.assign(later).await.ok(201);

    let mut members = Vec::new();
    for outcomes in [&["accepted"][..], &["redo"], &[]] {
        let member = class.member(org).await;
        class.round(&member, &[(0, "I asked."), (1, "I waited.")]).await;
        for outcome in outcomes {
            class.decide(&member, outcome).await.ok(204);
        }
        members.push(member);
    }
    members.extend([class.member(org).await, class.member(org).await]);
    let excuse = class.assignment_path(&format!("/excuses/{}", members[3].id));
    coach.put(&excuse, json!({})).await.ok(204);

    let credit = async || {
        let rows =
            records(&class, &class.group_path("/export?layout=credit&format=csv"), ',').await;
        let headings = ["Week 1", "Later", "Total", "Out of", "Notes"];
        members.iter().map(|it| cells(&rows, &it.email, &headings)).collect::<Vec<_>>()
    };
    assert_eq!(
        credit().await,
        [
            "1||1|1|",
            "0||0|1|Redo: Week 1.",
            "||0|1|To review: Week 1.",
            "||0|0|Excused: Week 1.",
            "||0|1|",
        ]
    );

    class.round(&members[1], &[(0, "I asked the chef."), (1, "I waited a day.")]).await;
    let overdue = json!({"title": "Week 1", "due_at": "2020-01-08T17:00:00Z"});
    coach.put(&class.assignment_path(""), overdue).await.ok(200);
    let now = credit().await;
    assert_eq!(now[1], "||0|1|To review: Week 1.");
    assert_eq!(now[4], "0||0|1|Joined after the due date: Week 1.");

    let extension = class.assignment_path(&format!("/extensions/{}", members[4].id));
    coach.put(&extension, json!({"due_at": "2099-01-01T00:00:00Z"})).await.ok(204);
    assert_eq!(credit().await[4], "||0|1|More time: Week 1.");

    let wide = records(&class, &class.group_path("/export?format=csv"), ',').await;
    let reviewed = |n: usize| cells(&wide, &members[n].email, &["Of those, reviewed"]);
    assert_eq!([reviewed(0), reviewed(1)], ["1", "0"]);

    let week = id(&class.assignment);
    let canvas =
        class.group_path(&format!("/export?layout=canvas&language=de&assignment_id={week}"));
    let start = "\u{feff}Student,ID,SIS User ID,SIS Login ID,Section,Week 1\r\n\
                 Points Possible,,,,,1\r\n";
    assert!(coach.get(&canvas).await.text().starts_with(start));
    assert_eq!(cells(&records(&class, &canvas, ',').await, &members[3].email, &["Week 1"]), "EX");
}

#[tokio::test]
async fn table_member_reminder_and_exports_agree_on_incomplete_work() {
    let (class, member, practice) = with_hand_in(shared().await).await;
    let coach = &class.coach.api;
    let overdue = json!({"title": "Week 1", "due_at": "2020-01-08T17:00:00Z"});
    coach.put(&class.assignment_path(""), overdue).await.ok(200);

    let everywhere = async || {
        let own = &list(&member, OWN_ASSIGNMENTS).await[0]["status"];
        let recipients = coach.get(&class.assignment_path("/recipients")).await.ok(200);
        let export = class.group_path("/export?format=csv&layout=");
        let credit = records(&class, &format!("{export}credit"), ',').await;
        let canvas = records(&class, &format!("{export}canvas"), ',').await;
        let wide = records(&class, &format!("{export}wide"), ',').await;
        json!({
            "table": class.table("").await["items"][0]["credits"][0],
            "member": [own["counts"], own["done"]],
            "reminded": [recipients["people"][0]["left_out"].is_null(),
                class.roster("").await["counts"]["not_handed_in"]],
            "files": [credit[0]["Week 1"], canvas[1].get("Week 1"), wide[0]["Of those, reviewed"]],
        })
    };
    let waiting = json!({"table": "to_review", "member": [false, false], "reminded": [true, 1],
        "files": ["", null, "0"]});
    assert_eq!(everywhere().await, waiting);

    class.decide(&member, "accepted").await.ok(204);
    let accepted = json!({"table": "earned", "member": [true, true], "reminded": [false, 0],
        "files": ["1", "1", "1"]});
    assert_eq!(everywhere().await, accepted);

    class.decide(&member, "redo").await.ok(204);
    let redo = json!({"table": "redo", "member": [false, false], "reminded": [true, 1],
        "files": ["0", "0", "0"]});
    assert_eq!(everywhere().await, redo);

    class.round(&member, &[(1, "I waited.")]).await;
    assert_eq!(everywhere().await, waiting, "half of the redo is handed in");

    class.decide(&member, "accepted").await.ok(204);
    member.api.delete(&path(&practice, "/hand-in")).await.ok(204);
    assert_eq!(everywhere().await, accepted, "an answer is taken back afterwards");
}

#[tokio::test]
async fn an_accepted_part_keeps_its_status_when_an_answer_changes() {
    let (class, member, _) = with_hand_in(shared().await).await;
    class.decide(&member, "accepted").await.ok(204);
    class.round(&member, &[(0, "I asked the chef.")]).await;

    let rows = records(&class, &class.assignment_path("/export"), ',').await;
    assert_eq!(rows[0]["Status"], "Partly handed in, accepted");
}

#[tokio::test]
async fn canvas_gets_no_title_that_ends_like_an_id() {
    let class = Class::new(shared().await).await;
    for title in ["Week 1", "Pitch (2027)", "Pitch (short)"] {
        class.assign(json!({"title": title, "questions": QUESTIONS[..1]})).await.ok(201);
    }

    let file = class.coach.api.get(&class.group_path("/export?layout=canvas")).await.text();
    assert!(file.contains(",Week 1,Week 1 [2],Pitch [2027],Pitch (short)\r\n"), "{file}");
}

#[tokio::test]
async fn canvas_gets_no_cell_that_would_clear_a_grade() {
    let org = shared().await;
    let class = Class::new(org).await;
    let undated = json!({"title": "Pitch", "questions": QUESTIONS[..1]});
    class.assign(undated).await.ok(201);
    let accepted = class.member(org).await;
    let waiting = class.member(org).await;
    for member in [&accepted, &waiting] {
        class.round(member, &[(0, "I asked."), (1, "I waited.")]).await;
    }
    class.decide(&accepted, "accepted").await.ok(204);

    let whole = class.group_path("/export?layout=canvas");
    let rows = records(&class, &whole, ',').await;
    assert!(!rows[0].contains_key("Week 1"), "{rows:?}");
    assert_eq!([&accepted, &waiting].map(|it| cells(&rows, &it.email, &["Pitch"])), ["0", "0"]);

    let week = format!("{whole}&assignment_id={}", id(&class.assignment));
    let rows = records(&class, &week, ',').await;
    assert_eq!(rows.len(), 2, "the possible points and one member");
    assert_eq!(cells(&rows, &accepted.email, &["Week 1"]), "1");

    class.decide(&waiting, "accepted").await.ok(204);
    let rows = records(&class, &whole, ',').await;
    assert_eq!(cells(&rows, &waiting.email, &["Week 1", "Pitch"]), "1|0");

    let foreign = format!("{whole}&assignment_id={}", id(&Class::new(org).await.assignment));
    class.coach.api.get(&foreign).await.refused(404, "not_found");
    let other_layout = class.coach.api.get(&week.replace("canvas", "credit")).await;
    assert_eq!(other_layout.wrong_fields("input.invalid"), ["assignment_id"]);
}

#[tokio::test]
async fn credit_follows_the_class_list_and_has_its_details_on_a_second_sheet() {
    let class = Class::new(shared().await).await;
    let coach = &class.coach.api;
    let list = "Surname,First name,Student number,Section,Email\n\
                Zhou,Amy,00417,B,amy@example.org\n\
                Álvarez,Sam,00902,A,sam.two@example.org\n\
                Álvarez,Sam,00031,B,sam.one@example.org";
    coach.post(&class.group_path("/invitations"), json!({"text": list})).await.ok(200);

    let export = class.group_path("/export?layout=credit");
    let csv = coach.get(&format!("{export}&format=csv")).await.text();
    let rest = ",,0,1,Has not joined.";
    assert_eq!(
        csv.lines().collect::<Vec<_>>(),
        [
            "\u{feff}Name,Surname,Student number,Section,Email,Week 1,Total,Out of,Notes"
                .to_owned(),
            format!("Sam Álvarez,Álvarez,00031,B,sam.one@example.org{rest}"),
            format!("Sam Álvarez,Álvarez,00902,A,sam.two@example.org{rest}"),
            format!("Amy Zhou,Zhou,00417,B,amy@example.org{rest}"),
        ]
    );

    let parts = unpacked(&coach.get(&export).await);
    assert!(parts["xl/workbook.xml"].contains("<sheet name=\"Details\" sheetId=\"2\""));
    for sheet in ["xl/worksheets/sheet1.xml", "xl/worksheets/sheet2.xml"] {
        assert!(parts[sheet].contains(">00417</t>"), "{sheet}");
    }
    assert_eq!(coach.get(&class.group_path("/export?layout=moon")).await.status, 400);
}

#[tokio::test]
async fn no_row_can_be_imported_as_another_person() {
    let org = shared().await;
    let class = Class::new(org).await;
    let coach = &class.coach.api;
    let list = "Surname,First name,Student number,Email\n\
                Lee,Sam,001,sam.one@example.org\n\
                Lee,Sam,002,sam.two@example.org\n\
                Zhou,Amy,003,amy@example.org";
    coach.post(&class.group_path("/invitations"), json!({"text": list})).await.ok(200);
    let unlisted = class.member(org).await;

    let canvas = records(&class, &class.group_path("/export?layout=canvas"), ',').await;
    let names = ["001", "002", "003"].map(|number| cells(&canvas, number, &["Student"]));
    assert_eq!(names, ["Sam Lee (001)", "Sam Lee (002)", "Amy Zhou"]);

    let moodle = class.group_path("/export?layout=credit&format=csv");
    let rows = records(&class, &moodle, ',').await;
    assert_eq!(cells(&rows, &unlisted.email, &["Student number"]), "–");

    coach.delete(&class.group_path(&format!("/members/{}", unlisted.id))).await.ok(204);
    assert_eq!(records(&class, &moodle, ',').await.len(), 3);
    let parts = unpacked(&coach.get(&class.group_path("/export?layout=credit")).await);
    assert!(parts["xl/worksheets/sheet2.xml"].contains(unlisted.email.as_str()));
}
