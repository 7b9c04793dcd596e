//! What erasing a member who never confirmed their address does to a class list.

use hyper::Method;
use serde_json::{Value, json};

use super::erasure::gone_from_files;
use super::files_with;
use crate::api::{Api, Reply, items, text};
use crate::deadline::until;
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::{Org, PASSWORD, Person, token_of};

const LINK: &str = "/groups/join#";

/// A group that the admin coaches, with a class list.
struct List<'a> {
    org: &'a Org,
    path: String,
    token: String,
}

impl<'a> List<'a> {
    /// `rows` has lines of a student number, a name and an address.
    async fn of(org: &'a Org, rows: &str) -> List<'a> {
        let group = org.admin.api.post("/api/v1/groups", json!({"name": "Autumn"})).await.ok(201);
        let path = format!("/api/v1/groups/{}", text(&group["id"]));
        let list = json!({"text": format!("Student number,Name,Email\n{rows}")});
        org.admin.api.post(&format!("{path}/invitations"), list).await.ok(200);
        List { org, path, token: token_of(&group["join_url"]) }
    }

    async fn join_by(&self, token: &str, name: &str, email: &str) -> Person {
        let api = self.org.node.api();
        let form = json!({"token": token, "display_name": name, "email": email,
            "password": format!("{PASSWORD} {}", name.len()), "separate_account": true});
        Person::of(&api, api.post("/api/v1/groups/join/account", form).await.ok(200))
    }

    async fn join(&self, name: &str, email: &str) -> Person {
        self.join_by(&self.token, name, email).await
    }

    async fn rows(&self) -> Vec<Value> {
        items(&self.org.admin.api.get(&format!("{}/table", self.path)).await.ok(200))
    }

    async fn numbers(&self) -> Value {
        self.rows().await.iter().map(|row| row["student_number"].clone()).collect()
    }

    fn check_path(&self) -> String {
        format!("{}/list-check", self.path)
    }

    async fn has_task(&self) -> bool {
        self.org.admin.api.get(&self.path).await.ok(200)["check_list"] == true
    }

    /// The coach's answer to the task: the rows with these student numbers are erased members'.
    async fn answer(&self, numbers: &[&str]) -> Value {
        let task = self.org.admin.api.get(&self.check_path()).await.ok(200);
        let rows = task["rows"].as_array().unwrap().iter();
        let chosen = rows.filter(|row| numbers.iter().any(|it| row["student_number"] == *it));
        let ids = Vec::from_iter(chosen.map(|row| &row["row_id"]));
        json!({"erased_at": task["erased_at"], "row_ids": ids})
    }

    async fn check(&self, answer: Value) -> Reply {
        self.org.admin.api.post(&self.check_path(), answer).await
    }

    /// The student numbers of the rows that the task points to.
    async fn likely(&self) -> Value {
        let task = self.org.admin.api.get(&self.check_path()).await.ok(200);
        let rows = task["rows"].as_array().unwrap().iter().filter(|row| row["likely"] == true);
        rows.map(|row| row["student_number"].clone()).collect()
    }

    /// The table, the invitations and the export, as text.
    async fn shown(&self) -> String {
        let mut all = String::new();
        for page in ["table", "invitations", "export"] {
            let reply = self.org.admin.api.get(&format!("{}/{page}", self.path)).await;
            assert_eq!(reply.status, 200, "{page}");
            all += &reply.text();
        }
        all
    }
}

async fn with_mail() -> (Org, SmtpServer) {
    let org = Org::start().await;
    let smtp = SmtpServer::open().await;
    let settings = json!({"host": "127.0.0.1", "port": smtp.port, "security": "none",
        "from": "careers@example.org"});
    org.admin.api.put("/api/v1/admin/mail", settings).await.ok(200);
    (org, smtp)
}

async fn personal_link(smtp: &SmtpServer, to: &str) -> String {
    let find = async || smtp.emails_to(to).into_iter().find(|email| email.contains(LINK));
    let email = until("the invitation", find).await;
    email.split_once(LINK).unwrap().1.split_whitespace().next().unwrap().to_owned()
}

async fn open(api: &Api, token: &str) -> Reply {
    api.post("/api/v1/groups/join/check", json!({"token": token})).await
}

async fn erase(member: Person) {
    member.api.delete("/api/v1/me").await.ok(200);
}

/// Lists a student in a new group. A stranger with the listed name, one with the listed address, and
/// the student with both join by the shared link, and are erased. Only the last may take the row.
///
/// `mark` is a word of letters and digits that no other call uses. Returns the student's traces.
pub(crate) async fn erase_class_row(org: &Org, mark: &str) -> Vec<String> {
    let surname = format!("Quxolatl{mark}");
    let number = format!("00{mark}zyn");
    let email = format!("ivo.{}@uni.example", mark.to_lowercase());
    let list = List::of(org, &format!("{number},Ivo {surname},{email}")).await;
    let traces = vec![surname.clone(), number, email.clone()];

    let name = format!("Ivo {surname}");
    // Several callers share one node, and each erases the account with this address.
    let private = format!("private.{}@example.net", mark.to_lowercase());
    for (name, email) in [(name.as_str(), private.as_str()), ("Kai Berg", email.as_str())] {
        erase(list.join(name, email).await).await;
        let shown = list.shown().await;
        assert!(traces.iter().all(|it| shown.contains(it)), "{name} took the row: {shown}");

        assert_eq!(list.likely().await, json!([traces[1]]), "the coach is asked");
        list.check(list.answer(&[]).await).await.ok(204);
        assert!(!list.has_task().await);
    }

    erase(list.join(&name, &email).await).await;
    let shown = list.shown().await;
    assert!(!traces.iter().any(|it| shown.contains(it)), "the student is still listed: {shown}");
    traces
}

#[tokio::test]
async fn a_row_goes_with_its_student_and_not_with_a_stranger() {
    for org in [Org::start().await, with_mail().await.0] {
        let traces = erase_class_row(&org, "One").await;
        gone_from_files(&org.node, &traces).await;
    }
}

#[tokio::test]
async fn the_row_leaves_a_backup_from_before_its_student_joined() {
    let (org, smtp) = with_mail().await;
    let list = List::of(&org, "00417zyn,William Quxolatl,wq@uni.example").await;
    personal_link(&smtp, "wq@uni.example").await;
    let backup = org.admin.api.post("/api/v1/admin/backups", json!({})).await.ok(201);
    let traces = ["Quxolatl", "00417zyn", "wq@uni.example"].map(str::to_owned);
    let name = text(&backup["file"]);
    let found = files_with(&org.node.data_dir(), &traces);
    assert!(found.iter().any(|line| line.contains(&name)), "{found:?}");

    erase(list.join("William Quxolatl", "wq@uni.example").await).await;
    gone_from_files(&org.node, &traces).await;
}

#[tokio::test]
async fn the_personal_link_forgets_the_name_and_still_admits_the_mailboxs_owner() {
    let (org, smtp) = with_mail().await;
    let list = List::of(&org, "1,Kara Berg,kb1@uni.example").await;
    let token = personal_link(&smtp, "kb1@uni.example").await;
    erase(list.join("Kara Berg", "kb1@uni.example").await).await;

    let page = open(&org.node.api(), &token).await.ok(200);
    assert_eq!((&page["name"], &page["invitee"]), (&json!("Autumn"), &Value::Null));
    list.join_by(&token, "Kara Berg", "kb1@uni.example").await;

    org.admin.api.post(&format!("{}/link", list.path), json!({})).await.ok(200);
    open(&org.node.api(), &token).await.refused(404, "not_found");
}

#[tokio::test]
async fn a_typed_address_takes_no_row_that_may_be_another_persons() {
    let (org, smtp) = with_mail().await;
    let staff = org.person("manager").await;
    let rows = "1,Kai Berg,kb2@uni.example\n2,Kara Berg,kb1@uni.example";
    let list = List::of(&org, &format!("{rows}\n3,Ola Dahl,{}", staff.email)).await;
    let token = personal_link(&smtp, "kb1@uni.example").await;

    erase(list.join("Jonas Berg", "kb1@uni.example").await).await;
    erase(list.join("Ola Dahl", &staff.email).await).await;
    let elsewhere = List::of(&org, "9,Eli Fox,ef@uni.example").await;
    erase(elsewhere.join("Kara Berg", "kb1@uni.example").await).await;
    let impostor = list.join("Kara Berg", "kb1@uni.example").await;
    list.join("Kara M. Berg", "kb1@uni.example").await;
    erase(impostor).await;

    let numbers = list.numbers().await.to_string();
    assert!(["\"1\"", "\"2\"", "\"3\""].iter().all(|it| numbers.contains(it)), "{numbers}");
    assert_eq!(open(&org.node.api(), &token).await.ok(200)["invitee"]["name"], "Kara Berg");
}

#[tokio::test]
async fn a_name_that_only_begins_like_the_listed_one_takes_no_row() {
    let org = Org::start().await;
    let list = List::of(&org, "1,Pauline Lindner,lindner@uni.example").await;
    let paul = list.join("Paul Lindner", "lindner@uni.example").await;

    let preview = paul.api.get("/api/v1/me/erasure").await.ok(200);
    assert_eq!(preview["class_lists"], json!(["Autumn"]));
    erase(paul).await;
    assert_eq!(list.numbers().await, json!(["1"]));
}

#[tokio::test]
async fn a_listed_student_who_types_a_classmates_address_leaves_her_the_row() {
    let org = Org::start().await;
    let list = List::of(&org, "1,Kai Berg,kb2@uni.example\n2,Kara Berg,kb1@uni.example").await;
    let kai = list.join("Kai Berg", "kb1@uni.example").await;
    let preview = kai.api.get("/api/v1/me/erasure").await.ok(200);
    assert_eq!(preview["class_lists"], Value::Null, "her row is not offered to him");

    let kara = list.join("Kara Berg", "kb1@uni.example").await;
    let rows = list.rows().await;
    let hers = rows.iter().find(|row| row["student_number"] == "2").unwrap();
    assert_eq!(hers["person_id"], kara.id);

    erase(kara).await;
    assert!(!list.shown().await.contains("Kara"));
}

#[tokio::test]
async fn a_name_alone_takes_no_row_until_a_coach_confirms_it() {
    let org = Org::start().await;
    let rows = "1,Ivo Quxolatl,iq@uni.example\n2,Kara Berg,kb@uni.example\n3,Li Wei,lw@uni.example";
    let list = List::of(&org, rows).await;
    org.admin.api.post("/api/v1/admin/backups", json!({})).await.ok(201);
    erase(list.join("Li Wei", "lw@uni.example").await).await;
    assert!(!list.has_task().await, "the erasure took his row");

    let impostor = list.join("Kara Berg", "private@example.net").await;
    let preview = impostor.api.get("/api/v1/me/erasure").await.ok(200);
    impostor.api.delete("/api/v1/me?class_rows=true").await.ok(200);
    assert_eq!(list.numbers().await, json!(["2", "1"]));
    assert_eq!(org.admin.api.get("/api/v1/me/reviews").await.ok(200)["check_list"], true);

    let group = org.admin.api.post("/api/v1/groups", json!({"name": "No list"})).await.ok(201);
    let other = list.join_by(&token_of(&group["join_url"]), "Eli Fox", "ef@example.net").await;
    assert_eq!(other.api.get("/api/v1/me/erasure").await.ok(200), preview, "it shows no list");

    // An answer from before the next erasure leaves that one open.
    let earlier = list.answer(&[]).await;
    erase(list.join("Ivo Quxolatl", "private@example.net").await).await;
    list.check(earlier).await.ok(204);
    assert_eq!(list.likely().await, json!(["1"]));

    let member = list.join("Zed Zwickel", "zz@example.net").await;
    let answer = list.answer(&["1"]).await;
    member.api.get(&list.check_path()).await.refused(403, "access.denied");
    member.api.post(&list.check_path(), answer.clone()).await.refused(403, "access.denied");
    assert_eq!(member.api.get(&list.path).await.ok(200)["check_list"], Value::Null);

    for is_replayed in [false, true] {
        let call = org.admin.api.call(Method::POST, &list.check_path());
        let reply = call.key("one-check-of-the-list").json(&answer).send().await;
        assert_eq!((reply.status, reply.is_replayed()), (204, is_replayed));
    }
    assert!(!list.has_task().await);

    // A name that fits no row still gets a task, which keeps nothing of the member.
    erase(member).await;
    assert!(list.has_task().await);
    assert_eq!((list.likely().await, list.numbers().await), (json!([]), json!(["2"])));
    let traces = ["Quxolatl", "iq@uni.example", "Zwickel", "zz@example.net"];
    gone_from_files(&org.node, &traces.map(str::to_owned)).await;
}

#[tokio::test]
async fn a_check_takes_no_row_from_a_member_who_has_joined_meanwhile() {
    let org = Org::start().await;
    let list = List::of(&org, "1,Kara Berg,kb@uni.example\n2,Li Wei,lw@uni.example").await;
    erase(list.join("Kara Berg", "private@example.net").await).await;
    let answer = list.answer(&["1", "2"]).await;

    list.join("Kara Berg", "kb@uni.example").await;
    assert_eq!(list.check(answer).await.status, 409);
    assert_eq!(list.numbers().await, json!(["1", "2"]));

    // Once all have joined, a late student does not bring the task back.
    list.join("Li Wei", "lw@uni.example").await;
    let late = json!({"text": "Eli Fox, ef@uni.example"});
    org.admin.api.post(&format!("{}/invitations", list.path), late).await.ok(200);
    assert!(!list.has_task().await);
}

#[tokio::test]
async fn a_later_list_gives_a_student_no_classmates_row_either() {
    let org = Org::start().await;
    let list = List::of(&org, "9,Eli Fox,ef@uni.example").await;
    list.join("Kai Berg", "kb1@uni.example").await;

    let rows = "Student number,Name,Email\n1,Kai Berg,kb2@uni.example\n2,Kara Berg,kb1@uni.example";
    let path = format!("{}/invitations", list.path);
    org.admin.api.post(&path, json!({"text": rows})).await.ok(200);
    let rows = list.rows().await;
    let hers = rows.iter().find(|row| row["student_number"] == "2").unwrap();
    assert_eq!(hers["person_id"], Value::Null);
}

#[tokio::test]
async fn a_row_that_a_coach_matched_goes_under_any_name() {
    let (org, _smtp) = with_mail().await;
    let list = List::of(&org, "1,Zhang Wei,zw@uni.example").await;
    let member = list.join("David", "zw@uni.example").await;
    let row = format!("{}/rows/{}/member", list.path, text(&list.rows().await[0]["row_id"]));
    org.admin.api.put(&row, json!({"person_id": member.id})).await.ok(204);

    erase(member).await;
    assert_eq!(list.numbers().await, json!([]));
}

#[tokio::test]
async fn a_row_under_another_name_stays_until_a_coach_or_an_admin_erases_it() {
    let (org, smtp) = with_mail().await;
    let rows = "1,Robert Zwickel,rz@uni.example\n2,Margaret Quill,mq@uni.example";
    let list = List::of(&org, rows).await;
    let token = personal_link(&smtp, "rz@uni.example").await;

    let bobby = list.join("Bobby", "rz@uni.example").await;
    let preview = bobby.api.get("/api/v1/me/erasure").await.ok(200);
    assert_eq!(preview["class_lists"], json!(["Autumn"]));
    assert!(!preview.to_string().contains("Zwickel"), "{preview}");
    bobby.api.delete("/api/v1/me?class_rows=true").await.ok(200);
    assert!(list.shown().await.contains("Zwickel"), "a member cannot claim it");

    list.check(list.answer(&["1"]).await).await.ok(204);
    open(&org.node.api(), &token).await.refused(404, "not_found");

    let peggy = format!("/api/v1/people/{}", list.join("Peggy", "mq@uni.example").await.id);
    let preview = org.admin.api.get(&format!("{peggy}/erasure")).await.ok(200);
    assert_eq!(preview["class_lists"], json!(["Autumn"]));
    org.admin.api.delete(&format!("{peggy}?class_rows=true")).await.ok(204);
    gone_from_files(&org.node, &["Zwickel", "Margaret Quill"].map(str::to_owned)).await;
}

#[tokio::test]
async fn the_choice_takes_no_row_from_a_person_who_has_an_account() {
    let org = Org::start().await;
    let staff = org.person("manager").await;
    let rows = format!("1,Kara Berg,kb@uni.example\n2,Ola Dahl,{}", staff.email);
    let list = List::of(&org, &rows).await;
    let strangers =
        [list.join("Kai", "kb@uni.example").await, list.join("Kai", &staff.email).await];
    list.join("Kara Berg", "kb@uni.example").await;

    for stranger in strangers {
        let path = format!("/api/v1/people/{}?class_rows=true", stranger.id);
        org.admin.api.delete(&path).await.ok(204);
    }
    let numbers = list.numbers().await.to_string();
    assert!(numbers.contains("\"1\"") && numbers.contains("\"2\""), "{numbers}");
}
