//! Whom a class list invites. The lists are model-written.

use serde_json::{Value, json};

use super::{Class, list};
use crate::api::text;
use crate::org::shared;

/// The cells of two students: name, first and last name, and address; then a parent's name and
/// address, how they are related, and the address of a member of staff.
const CELLS: [(char, [&str; 2]); 9] = [
    ('N', ["Ida Marsh", "Tom Vidal"]),
    ('F', ["Ida", "Tom"]),
    ('L', ["Marsh", "Vidal"]),
    ('e', ["s41@uni.example", "s72@uni.example"]),
    ('P', ["Ruth Marsh", "Paco Vidal"]),
    ('p', ["r.marsh@home.example", "vidal@home.example"]),
    ('q', ["ruth.marsh@home.example", "paco.vidal@home.example"]),
    ('R', ["Mother", "Father"]),
    ('x', ["wc1@uni.example", "wc2@uni.example"]),
];
const STUDENTS: [&str; 2] = ["Ida Marsh s41@uni.example", "Tom Vidal s72@uni.example"];

fn table(header: &str, columns: &str) -> String {
    let values = |column| CELLS.iter().find(|(key, _)| *key == column).map_or([""; 2], |it| it.1);
    let row = |n: usize| columns.chars().map(|it| values(it)[n]).collect::<Vec<_>>().join(",");
    format!("{header}\n{}\n{}", row(0), row(1))
}

/// The response, and who is on the group's list after it.
async fn invite(class: &Class, body: Value) -> (Value, Vec<String>) {
    let path = class.group_path("/invitations");
    let response = class.coach.api.post(&path, body).await.ok(200);
    let person = |row: &Value| format!("{} {}", text(&row["name"]), text(&row["email"]));
    (response, list(&class.coach, &path).await.iter().map(person).collect())
}

#[tokio::test]
async fn students_are_invited_at_their_own_addresses() {
    let class = Class::new(shared().await).await;
    for (header, columns) in [
        ("Participant,Work coach email,Participant email", "Nxe"),
        ("Student Name,Parent Email,Student Email", "Npe"),
        ("Name,Family email,Advisor email,University email", "Npxe"),
        ("Pupil,Contact 1 Name,Contact 1 Email,Email", "NPpe"),
        ("Student,Guardian email,SIS Login ID", "Npe"),
        ("Last Name,First Name,Username", "LFe"),
        ("Name,Email,Relationship,Parent email", "NeRp"),
        ("Name,Work email,Personal email", "Nex"),
        ("Schüler/in,E-Mail Erziehungsberechtigte/r,Schul-E-Mail", "Npe"),
        ("Nom de l’élève,Prénom de l’élève,Courriel mère,Courriel de l’élève", "LFpe"),
        ("Alumno/a,Correo del padre,Dirección de correo", "Npe"),
        ("Naam,E-mail ouder,E-mail leerling", "Npe"),
        ("Nome,Email genitore,Email studente", "Npe"),
    ] {
        let (response, invited) = invite(&class, json!({"text": table(header, columns)})).await;
        assert_eq!(response["skipped"], json!([]), "{header}");
        assert_eq!(invited, STUDENTS, "{header}");
    }
}

#[tokio::test]
async fn doubtful_addresses_are_skipped_until_the_column_is_named() {
    let class = Class::new(shared().await).await;
    for (header, columns, key) in [
        ("Name,Parent Email", "Np", "third_party_column"),
        ("Name,Probation officer email", "Nx", "third_party_column"),
        ("Student,Guardian,Email", "NPp", "third_party_column"),
        ("Student,Contact,Relationship,Email", "NPRp", "third_party_column"),
        ("Student,Contact name,Contact email", "NPp", "third_party_column"),
        ("Name,Contact name,Contact email", "NPp", "third_party_column"),
        ("Name,Contact name,Contact email", "NPq", "third_party_column"),
        ("Student,Student email,Home email", "N-p", "third_party_column"),
        ("Name,Home email,School email", "Npe", "choose_email_column"),
        ("Parent Email", "p", "third_party_column"),
        ("Name,Grandma email", "Np", "third_party_column"),
        ("Student,Guardian,Contact email", "NPp", "third_party_column"),
        ("Name,Relationship,Contact email", "NRp", "third_party_column"),
        ("Name,Email,Home email", "N-p", "third_party_column"),
        ("Name,Email 1,Email 2", "Npe", "choose_email_column"),
        ("Name,Email,Email", "Npe", "choose_email_column"),
        ("Namn,E-post vårdnadshavare", "Np", "third_party_column"),
        ("", "Npe", "choose_email_column"),
    ] {
        let (response, invited) = invite(&class, json!({"text": table(header, columns)})).await;
        assert!(invited.is_empty(), "{header}: {invited:?}");
        assert_eq!(response["skipped"][1]["reason"]["key"], key, "{header}");
    }

    let body = json!({"text": table("", "Npe"), "columns": ["name", "ignore", "email"]});
    assert_eq!(invite(&class, body).await.1, STUDENTS);
}

#[tokio::test]
async fn a_lone_contact_column_is_invited_and_only_the_preview_asks() {
    let org = shared().await;
    for heading in ["Contact email", "Primary Contact Email", "Home email", "Kontakt-E-Mail"] {
        let class = Class::new(org).await;
        let body = json!({"text": table(&format!("Name,{heading}"), "Ne")});
        let path = class.group_path("/invitations/preview");
        let preview = class.coach.api.post(&path, body.clone()).await.ok(200);
        assert_eq!(preview["list"]["rows"][0]["reason"]["key"], "third_party_column", "{heading}");

        let (response, invited) = invite(&class, body).await;
        assert_eq!(response["skipped"], json!([]), "{heading}");
        assert_eq!(invited, STUDENTS, "{heading}");
    }
}

#[tokio::test]
async fn a_parents_address_in_a_typed_line_is_skipped() {
    let class = Class::new(shared().await).await;
    let lines = "Ida Marsh s41@uni.example (parent: r@home.example)\nTom Vidal s72@uni.example";

    let (response, invited) = invite(&class, json!({"text": lines})).await;
    assert_eq!(invited, STUDENTS);
    assert_eq!(response["skipped"][0]["reason"]["key"], "row_third_party");
}

#[tokio::test]
async fn a_student_without_an_address_is_listed_beside_an_empty_parents_cell() {
    let class = Class::new(shared().await).await;
    let lines = "Name,Student number,Email,Parent email\n\
                 Ida Marsh,00417,s41@uni.example,r.marsh@home.example\n\
                 Tom Vidal,00902,,";

    let (response, _) = invite(&class, json!({"text": lines})).await;
    assert_eq!(response["skipped"], json!([]));
    assert_eq!(class.table("").await["items"][1]["student_number"], "00902");
}

#[tokio::test]
async fn rows_are_left_out_by_a_column_with_few_values() {
    let class = Class::new(shared().await).await;
    let lines = "Name,Email,Section,Status,Locker\n\
                 Ida Marsh,s41@uni.example,A,Enrolled,1\n\
                 Ben Okafor,s55@uni.example,A,Dropped,2\n\
                 Tom Vidal,s72@uni.example,B,ENROLLED,3\n\
                 Mei Lind,s80@uni.example,B,,4";
    let path = class.group_path("/invitations/preview");
    let preview = class.coach.api.post(&path, json!({"text": lines})).await.ok(200);
    let offered = [2, 3, 4].map(|n| &preview["list"]["columns"][n]["values"]);
    let statuses = json!([{"value": "Enrolled", "rows": 2}, {"value": "Dropped", "rows": 1},
        {"value": "", "rows": 1}]);
    assert_eq!(json!(offered), json!([null, statuses, null]));

    let skipped = json!([{"column": 4, "value": "Dropped"}, {"column": 5, "value": "4"},
        {"column": 99, "value": "Enrolled"}]);
    let (response, invited) = invite(&class, json!({"text": lines, "skip_values": skipped})).await;
    assert_eq!(invited, STUDENTS);
    assert_eq!(response["skipped"][0]["reason"]["key"], "row_value_skipped");
}

#[tokio::test]
async fn preview_shows_who_is_new_and_stores_nothing() {
    let org = shared().await;
    let class = Class::new(org).await;
    let member = class.member(org).await;
    class.change(json!({"domains": ["uni.example"]})).await.ok(200);
    invite(&class, json!({"text": "s41@uni.example"})).await;

    let path = class.group_path("/invitations/preview");
    let body = json!({"text": "Marsh, Ida <s41@uni.example>; \
        Vidal Roca, Tom Pau (Student) <s72@uni.example>; Ek, Al <al@home.example>"});
    let preview = class.coach.api.post(&path, body.clone()).await.ok(200);
    assert_eq!(preview["known"], json!(["s41@uni.example"]));
    assert_eq!(preview["list"]["rows"][1]["name"], "Vidal Roca, Tom Pau (Student)");
    assert_eq!(preview["list"]["rows"][2]["reason"]["key"], "row_wrong_domain");
    assert_eq!(list(&class.coach, &class.group_path("/invitations")).await.len(), 1);

    member.api.post(&path, body).await.refused(403, "access.denied");
}
