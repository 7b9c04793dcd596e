//! Which columns of a table are the candidate's. The tables are model-written.

use greenroom_formats::tables::people::{self, ListOptions, ListedPerson, PeopleList};
use proptest::prelude::*;

/// In a table, a capital letter stands for a name and a small one for that person's address.
const PEOPLE: [(&str, &str); 10] = [
    ("M", "Mira Tolland"),
    ("m", "mira@x.org"),
    ("J", "Jonas Reede"),
    ("j", "jr84@x.org"),
    ("A", "Ada Kern"),
    ("a", "ada@firm.org"),
    ("B", "Ben Osei"),
    ("b", "osei@firm.org"),
    ("m2", "tolland@y.org"),
    ("-", "anonymous"),
];

fn read(table: &str) -> PeopleList {
    let cell = |cell| PEOPLE.iter().find(|(short, _)| *short == cell).map_or(cell, |one| one.1);
    let lines =
        table.split('|').map(|line| line.split(',').map(cell).collect::<Vec<_>>().join(","));
    people::from_text(&lines.collect::<Vec<_>>().join("\n"), &ListOptions::default()).unwrap()
}

fn imported(list: &PeopleList) -> String {
    let short = |text: &str| {
        PEOPLE.iter().find(|(_, long)| *long == text).map_or(text, |one| one.0).to_owned()
    };
    let person = |row: &ListedPerson| short(&row.name) + &short(&row.email);
    let valid = list.rows.iter().filter(|row| row.problem.is_none());
    valid.map(person).collect::<Vec<_>>().join(" ")
}

fn check(tables: &[&str], people: &str, warns: bool) {
    let wrong = tables.iter().filter_map(|table| {
        let list = read(table);
        let found = imported(&list);
        let is_right = found == people && list.warnings.is_empty() != warns;
        let report = format!("{table}: {found} {:?} {:?}", list.warnings, list.questions);
        (!is_right || !list.questions.is_empty()).then_some(report)
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn forms_and_exports_are_read_without_a_question() {
    let tables = [
        "ID,Email,Name,Full name,Email address|1,-,,M,m|2,-,,J,j",
        "ID,Email,Name,Name2,Email2|1,-,-,M,m|2,-,-,J,j",
        "ID,Email,Name,Name2,Email2|1,m,M,M,m|2,-,,J,j",
        "ID,Email,Name,Full name,Email address|1,a,A,M,m|2,a,A,J,j",
        "Email,Name,First name,Last name,Your email|-,,Mira,Tolland,m|-,,Jonas,Reede,j",
        "E-Mail,Name,Vorname,Name2,Ihre E-Mail|-,,Mira,Tolland,m|-,,Jonas,Reede,j",
        "Timestamp,Name (as in your passport),Which email can we use?|1,M,m|2,J,j",
        "Timestamp,Email Address,Tell us your full name,School name|1,m,M,A|2,j,J,B",
        "Name,Full name,Email|Night porter,M,m|Night porter,J,j",
        "Your name,Your email,Candidate name,Candidate email|A,a,M,m|B,b,J,j",
        "First name,Last name,Email,Candidate name,Candidate email|Al,Ek,a,M,m|Bo,Li,b,J,j",
        "Posting owner,Posting owner email,Name,Email,Referred by|A,a,M,m,b|B,b,J,j,a",
        "Recruiter,,Candidate,|Name,Email,Name,Email|A,a,M,m|B,b,J,j",
        "Recruiter,Recruiter,Applicant,Applicant|Name,Email,Name,Email|A,a,M,m|B,b,J,j",
        "Name,,Email,Phone|First,Last,,|Mira,Tolland,m,|Jonas,Reede,j,",
        "Name,Email,|,Work,Personal|M,m,|J,,j",
        "ID,Email Address,First Name,Last Name,Contact,|,,,,Name,Email Address|1,,,,M,m|2,,,,J,j",
        "Recruiter:,A|Name,Email,Email|M,m,|J,,j",
        ",Recruiter report|Name,Email|M,m|J,j",
        "Name,Email,Preferred name,Email opt-in|M,m,Mira,yes|J,j,Jonas,no",
        "Full name,Business name,Email,Created by|M,A,m,m|J,B,j,j",
        "Name,Email,Full name|M,m,|,j,J",
        "Store manager,,May|First name,Last name,Email|Mira,Tolland,m|Jonas,Reede,j",
        "Name,Email,Confirm email|M,m,m|J,j,j",
    ];
    check(&tables, "Mm Jj", false);
}

#[test]
fn candidate_without_an_address_gets_no_other() {
    let tables = [
        "Candidate,,Recruiter,|Name,Email,Name,Email|M,m,A,a|J,,A,a",
        ",,Emergency contact,|Name,Email,Name,Email|M,m,A,m2|J,,B,reede@x.org",
        "Bewerber,,Pate,|Name,E-Mail,Name,E-Mail|M,m,A,a|J,,B,b",
        "Name,Email,Name,Email|M,m,A,a|J,,A,a",
        "Email,Name,Email,Name|a,A,m,M|a,A,,J",
        "Name,Email,Referrer,Email|M,m,,|J,,B,x1@firm.org",
        "Name,Personal email,Contact email|M,m,a|J,,a",
        "Name,Email,Manager's email|M,m,a|J,n/a,b",
        "Name,Email,|,Candidate,Recruiter|M,m,a|J,,a",
        "Name,Email,Recruiter|M,m,A|J,a,A",
        "Name,Email,Agency email|M,m,a|J,a,a",
    ];
    check(&tables, "Mm", false);
    check(&["Name,Email,Name,Email|M,m,A,a|J,,B,b", "Name,Email,Email|M,m,a|J,,b"], "Mm", true);
    let tables = [
        "Name,Recruiter email|M,a|J,b",
        "Name,Email,Added by|M,,a|J,,b",
        "Name,Email,Notes|M,,ask ada@firm.org",
        "Email,Candidate name,Candidate email|a,M,",
        "Candidate,,Recruiter,|Name,Email,Name,Email|J,,A,a",
        "Candidate,,Recruiter,|Name,Phone,Name,Email|J,,A,a",
    ];
    check(&tables, "", true);
    for other in ["Referrer,Phone", "Friend's name,Friend's phone"] {
        let list = read(&format!("Name,Email,Phone,{other}|M,m,,A,555 0101"));
        assert_eq!(list.rows[0].phone, None, "{other}");
    }
}

#[test]
fn doubtful_table_gets_the_best_reading_and_a_warning() {
    let tables = [
        "Name,Work email,Personal email|M,m,m2|J,,j",
        "Email Address,Name,Email|m,M,m2|j,J,j",
        "Email,Name,Role,Who are you?,Email2|-,,Night porter,M,m|-,,Day porter,J,j",
        "Name,Email,Referral name,Referral email|M,m,A,a|J,j,B,b",
        "ID,Start,End,Email,Name,Full name,Email2|1,9:00,9:05,a,A,M,m|2,9:10,9:15,-,,J,j",
        "Candidate,,Recruiter,|Who,Email,Name,Email|M,m,A,a|J,j,B,b",
        "Recruiter name,Who,Email|A,M,m|B,J,j",
        "ID,Interviewer name,Interviewer email|1,M,m|2,J,j",
    ];
    check(&tables, "Mm Jj", true);
    check(&["Name,Candidate,Email|Night porter,M,m"], "Mm", true);
    check(&["Manager name,Email|A,a|B,b"], "Aa Bb", true);
    check(&["Name,Email|M,a|J,a"], "Ma Ja", true);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn only_own_addresses_are_imported_in_any_column_order(
        groups in Just(vec![0, 1, 2]).prop_shuffle(),
        role in prop::sample::select(vec![
            "Recruiter", "Hiring manager",
            "Referred by", "Agentur", "Work coach", "Carer", "Eltern", "Mère", "Tutora",
        ]),
        (has_two_rows, is_email_first, has_title) in any::<(bool, bool, bool)>(),
        has_address in any::<[bool; 2]>(),
        others in prop::array::uniform4(
            prop::sample::select(vec![["A", "a"], ["B", "b"], [""; 2]]),
        ),
    ) {
        let line = |pairs: [[&str; 2]; 3], swap: bool| {
            let pair = |n: &usize| [swap, !swap].map(|at| pairs[*n][usize::from(at)]).join(",");
            groups.iter().map(pair).collect::<Vec<_>>().join(",")
        };
        let mut lines = vec![if has_title { "Porters in May".to_owned() } else { String::new() }];
        if has_two_rows {
            lines.push(line([["Candidate", ""], [role, ""], ["Reference", ""]], false));
            lines.push(line([["Name", "Email"]; 3], is_email_first));
        } else {
            let email = format!("{role} email");
            let headings = [["Name", "Email"], [role, &email], ["Referee", "Referee e-mail"]];
            lines.push(line(headings, is_email_first));
        }
        let mut wanted = Vec::new();
        for (n, [name, email]) in [["M", "m"], ["J", "j"]].into_iter().enumerate() {
            let own = [name, if has_address[n] { email } else { "" }];
            lines.push(line([own, others[n], others[n + 2]], is_email_first));
            wanted.extend(has_address[n].then(|| own.concat()));
        }
        let list = read(&lines.join("|"));
        prop_assert_eq!((imported(&list), list.rows.len()), (wanted.join(" "), 2), "{:?}", lines);
    }
}
