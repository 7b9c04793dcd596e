//! Lists of people in the layouts and encodings in which they arrive.

use proptest::prelude::*;

use super::people::{self, ListOptions, PeopleList};
use super::{Row, delimited, encoding};

fn list(text: &str) -> PeopleList {
    people::from_text(text, &ListOptions::default()).unwrap()
}

/// Each row as `name <address>`, or as its line if it is rejected.
fn summary(list: &PeopleList) -> String {
    let row = |row: &people::ListedPerson| match row.problem {
        None => format!("{} <{}>", row.name, row.email),
        Some(_) => format!("line {}", row.line),
    };
    list.rows.iter().map(row).collect::<Vec<_>>().join("; ")
}

#[test]
fn an_address_in_place_of_a_name_is_shown_unless_it_repeats_the_address() {
    assert_eq!(summary(&list("<a@x.org( me@y.org")), "me@y.org <a@x.org>");
    assert_eq!(summary(&list("me@y.org <a@x.org>")), "me@y.org <a@x.org>");
    assert_eq!(summary(&list("'A@x.org' <a@x.org>")), " <a@x.org>");
}

#[test]
fn one_person_is_read_the_same_from_every_layout() {
    for text in [
        "Inès Roux, i@x.org",
        "i@x.org\tInès Roux\n",
        "Inès;Roux;i@x.org",
        "i@x.org, Inès, Roux",
        "7,Inès,Roux,+33 1 23 45 67,i@x.org",
        "Inès Roux i@x.org",
        "Name: Inès Roux, Email: i@x.org",
        "Inès Roux (I@X.org)",
        "Inès Roux [mailto:i@x.org]",
        "1. Inès Roux – i@x.org.",
        "- Inès Roux, 'i@x.org'",
        "To: 'Inès Roux' <i@x.org<mailto:i@x.org>>;",
        "=?utf-8?q?In=C3=A8s_Roux?= <i@x.org>",
        "Inès Roux <i@x.org>, 555 0101",
        "Inès Roux, mailto:i@x.org?subject=Hello",
        "Candidate ID,First Name,Last Name,Job,Phone,Email\r\n7,Inès,Roux,Cook,555 0101,i@x.org",
        "\u{feff}sep=;\r\nName;Vorname;E-Mail-Adresse\r\nRoux;Inès;i@x.org\r\n;;\r\n",
        "Nombre|Apellidos|Correo electrónico\rInès|Roux|i@x.org",
        "Candidate\nMay, by source\n\nemail_address,firstName,LAST NAME\ni@x.org,Inès,Roux",
        "Name,Recruiter email,Candidate email,Candidate name\nCook,r@x.org,i@x.org,Inès Roux",
        "Name,Given Name,E-mail 1 - Type,E-mail 1 - Value\nInès Roux,Inès,Home,i@x.org",
        "Name,Work email,Personal email\nInès Roux,,i@x.org",
        "Name,Email\n\"Inès\nRoux\", \"i@x.org\"",
        "Name,Contact\nInès Roux,i@x.org",
        "Email\nInès Roux <i@x.org>",
        "Name,Email\nInès,Roux,i@x.org\nName,Email",
        "| Name | Email |\n|---|---|\n| Inès Roux | i@x.org |",
        "\"Name,Email\"\n\"Inès Roux,i@x.org\"",
    ] {
        let list = list(text);
        assert_eq!(summary(&list), "Inès Roux <i@x.org>", "{text}");
        assert_eq!((list.warnings, list.questions), (vec![], vec![]), "{text}");
    }
}

#[test]
fn every_row_and_address_is_read_or_rejected() {
    for (text, wanted) in [
        ("Al <a@x.org>; Bo <b@x.org>, c@x.org", "Al <a@x.org>; Bo <b@x.org>;  <c@x.org>"),
        ("Ek, Al <a@x.org>; \"Li, Bo\" <b@x.org>", "Ek, Al <a@x.org>; Li, Bo <b@x.org>"),
        ("Al <a@x.org>, Bo\n Li <b@x.org>", "Al <a@x.org>; Bo Li <b@x.org>"),
        ("Somebody; Bo <b@x.org>", "line 1; Bo <b@x.org>"),
        ("a@x.org b@x.org,c@x.org", " <a@x.org>;  <b@x.org>;  <c@x.org>"),
        ("Al, a@x.org, Bo, b@x.org", "Al <a@x.org>; Bo <b@x.org>"),
        ("Al, a@x.org, a@y.org", "Al <a@x.org>; line 1"),
        ("a@x.org\nBo, b@x.org\nc@x.org;Cy", " <a@x.org>; Bo <b@x.org>; Cy <c@x.org>"),
        ("Al, a(at)x.org\nBo, b@x.org", "line 1; Bo <b@x.org>"),
        ("Al, a@x..org\nBo, b@\nO'Neil, o'neil@x.org", "line 1; line 2; O'Neil <o'neil@x.org>"),
        ("Name,Email\nAl Ek,al ek@x.org\n#N/A,b@x.org", "line 2; line 3"),
        (
            "Name,Email\n\"Al,a@x.org\nBo,b@x.org\n\"Cy\",c@x.org",
            "line 2; Bo <b@x.org>; Cy <c@x.org>",
        ),
        ("Email,Name\na@x.org,Ek, Al\nb@x.org,\"Li, Bo\"", "line 2; Li, Bo <b@x.org>"),
        ("By r@x.org\nName,Email,Note\nAl,a@x.org,\"1\n2\"\nTotal", "line 1; Al <a@x.org>; line 5"),
        ("Company,Email\nAcme,a@x.org", " <a@x.org>"),
        ("姓,名,メール\n山田,花子,h@x.org", "山田花子 <h@x.org>"),
    ] {
        assert_eq!(summary(&list(text)), wanted, "{text}");
    }
}

#[test]
fn a_guess_comes_with_a_warning_and_loses_no_cell() {
    for (text, name) in [
        ("Al Ek, Night porter, a@x.org", "Al Ek"),
        ("7,Al,Ek,Night porter,a@x.org", "Al Ek"),
        ("First name,Sippe,Email\nAl,Ek,a@x.org", "Al"),
        ("Name,Work email,Home email\nAl,a@x.org,a@y.org", "Al"),
        ("Name,Email\nAl,a@x.org ::: a@y.org", "Al"),
        ("Who,Email\nAl,a@x.org", "Al"),
        ("?ucja, l@x.org", "?ucja"),
        ("RenÃ©e, r@x.org", "RenÃ©e"),
        ("Al, a@gmail", "Al"),
    ] {
        let list = list(text);
        assert_eq!((list.rows[0].name.as_str(), list.warnings.len()), (name, 1), "{text}");
    }
    let row =
        list("Email,Mobile,Home phone,Source,\na@x.org,'+44 1,=\"007\",Fair,9").rows.remove(0);
    assert_eq!((row.phone.as_deref(), row.source.as_deref()), (Some("+44 1"), Some("Fair")));
    let other = [("Home phone", "007"), ("Column 5", "9")];
    assert_eq!(row.other, other.map(|(label, value)| (label.to_owned(), value.to_owned())));
}

#[test]
fn headings_are_read_whatever_their_case_accents_and_endings() {
    for text in [
        "AD;SOYADI;E-POSTA;CEP TELEFONU\nAl;Ek;a@x.org;555 0101",
        "Nom du candidat(e);ADRESSE ELECTRONIQUE;Tél. portable\nAl Ek;a@x.org;555 0101",
        "Bewerbername;E-Mail Betreuer/in;E-Mail Bewerber*in;Tel.-Nr.\nAl Ek;r@x.org;a@x.org;555 0101",
        "職種,お名前,担当者メール,Ｅｍａｉｌ,携帯番号\n看護師,Al Ek,r@x.org,a@x.org,555 0101",
    ] {
        let list = list(text);
        assert_eq!(summary(&list), "Al Ek <a@x.org>", "{text}");
        assert_eq!(list.rows[0].phone.as_deref(), Some("555 0101"), "{text}");
        assert!(list.warnings.is_empty(), "{text}: {:?}", list.warnings);
    }
}

#[test]
fn unknown_headings_get_a_guess_and_a_choice() {
    for header in ["Swydd,Enw,Cyfenw,E-bost,Ffôn", "Swydd,Enw,Nazwisko,Email,Ffôn"] {
        let list = list(&format!("{header}\nNyrs,Al,Ek,a@x.org,029 555 0101\nNyrs,Bo,Li,b@x.org,"));
        assert_eq!(summary(&list), "Al Ek <a@x.org>; Bo Li <b@x.org>", "{header}");
        assert_eq!(list.rows[0].phone.as_deref(), Some("029 555 0101"));
        let choice = list.name_choice.unwrap();
        assert_eq!(choice.options[0].examples, ["Al Ek", "Bo Li"]);
        assert!(choice.options.iter().any(|option| option.examples == ["Ek", "Li"]));
    }
    for first in ["Al Ek,Pending", "Al,fehlt", "Al,A.x.org"] {
        assert_eq!(summary(&list(&format!("{first}\nBo Li,b@x.org"))), "line 1; Bo Li <b@x.org>");
    }
}

#[test]
fn other_columns_of_an_english_list_are_not_taken_for_names_or_phones() {
    for header in ["Name,Username,Email,SSN", "First,School,Email,Reference"] {
        let list = list(&format!("{header}\nAda,aking,aking@x.org,012-34-5678"));
        assert_eq!(summary(&list), "Ada <aking@x.org>", "{header}");
        assert_eq!(list.rows[0].phone, None);
    }
}

#[test]
fn a_corrected_or_unusual_address_is_reported() {
    for (written, email) in [
        ("İDA@MAİL.ORG", "ida@mail.org"),
        ("ｉｄａ＠mail．org", "ida@mail.org"),
        ("ida@maıl.org", "ida@maıl.org"),
        ("id\u{430}@mail.org", "id\u{430}@mail.org"),
    ] {
        for text in [format!("Name,Email\nIda,{written}"), format!("Ida，{written}")] {
            let list = list(&text);
            assert_eq!(summary(&list), format!("Ida <{email}>"));
            assert!(list.warnings[0].contains(written), "{text}");
        }
    }
    assert!(list("Ida, IDA@Bücher.example").warnings.is_empty());
}

#[test]
fn ids_come_first_or_where_the_heading_says() {
    for text in
        ["u7,i@x.org,Inès Roux", "Last Name;E-Mail;First Name;User ID\nRoux;i@x.org;Inès;u7"]
    {
        let list = people::with_ids(|options| people::from_text(text, options)).unwrap();
        assert_eq!(summary(&list), "Inès Roux <i@x.org>", "{text}");
        assert_eq!(list.rows[0].id.as_deref(), Some("u7"));
    }
}

#[test]
fn the_birth_name_stands_in_for_an_empty_surname() {
    let found = list(
        "Nom patronymique;Nom d'usage;Prénom;Courriel\n\
         DUVAL;;Zoé;zd@univ.example\nLE BRAS;MARTIN;Anaïs;am@univ.example",
    );
    assert_eq!([&found.rows[0].name, &found.rows[1].name], ["Zoé DUVAL", "Anaïs MARTIN"]);
}

#[test]
fn a_legacy_encoding_is_detected() {
    for (label, names) in [
        ("windows-1252", "Zoë O’Dwyer"),
        ("windows-1252", "João Conceição\nSøren Åberg"),
        ("windows-1250", "Paweł Wąsik"),
        ("windows-1250", "Łucja Zając"),
        ("iso-8859-2", "Paweł Wąsik"),
        ("windows-1250", "Tomáš Řezníček"),
        ("windows-1254", "Ayşe Yılmaz\nÇağla Doğan"),
        ("windows-1251", "Ольга Смирнова"),
        ("shift_jis", "山田 花子\nさとう ゆうこ"),
    ] {
        let text = format!("Name\n{names}\n");
        let bytes = encoding_rs::Encoding::for_label(label.as_bytes()).unwrap().encode(&text).0;
        assert_eq!(encoding::decode(&bytes).unwrap().text, text, "{label}");
    }
}

#[test]
fn a_guessed_encoding_is_reported_and_can_be_chosen() {
    for (label, bytes, name) in [
        ("windows-1250", &b"Ivan Kova\xe8, i@x.org"[..], "Ivan Kovač"),
        ("windows-1250", b"Anna Zieli\xf1ska, a@x.org", "Anna Zielińska"),
        ("macintosh", b"Ren\x8ee M\x9fller, r@x.org", "Renée Müller"),
        ("IBM850", b"Ren\x82e M\x81ller, r@x.org\x1a", "Renée Müller"),
    ] {
        let guessed = people::from_bytes(bytes, &ListOptions::default()).unwrap();
        assert!(guessed.encoding.is_some(), "{label}");
        assert!(guessed.warnings.iter().any(|it| it.contains("accented letters")), "{label}");

        let options = ListOptions { encoding: Some(label.to_owned()), ..ListOptions::default() };
        let chosen = people::from_bytes(bytes, &options).unwrap();
        assert_eq!(chosen.rows[0].name, name);
        assert!(chosen.warnings.is_empty(), "{label}");
    }
}

fn pieces(all: &'static str, most: usize) -> impl Strategy<Value = String> {
    let piece = prop::sample::select(all.split('~').collect::<Vec<_>>());
    prop::collection::vec(piece, 0..most).prop_map(|pieces| pieces.concat())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(500))]

    #[test]
    fn written_rows_are_read_back(
        cells in prop::collection::vec(pieces("a~é~,~;~\"~\n~\r\n~ ", 6), 0..5),
        number in 1..5_usize,
    ) {
        let row = Row { number, line: number, cells: [cells, vec!["end".to_owned()]].concat() };
        let text = delimited::text_of(std::slice::from_ref(&row), delimited::row_text);
        prop_assert_eq!(delimited::parse(&text, Some(',')).unwrap().rows, [row]);
    }

    #[test]
    fn no_address_vanishes(
        before in pieces("Al~ ~,~;~\t~\n~\"~<~>~(~)~:~a@x.org~Name~Email~é~\\", 12),
        after in pieces("Bo~ ~,~;~\t~\n~\"~<~>~(~)~:~b@x.org~Name~Email", 12),
    ) {
        let text = format!("{before} me@y.org {after}");
        let shows = |row: &people::ListedPerson| {
            let kept = [&row.email, &row.name].into_iter().chain(row.other.iter().map(|(_, v)| v));
            row.problem.is_some() || kept.into_iter().any(|value| value.contains("me@y.org"))
        };
        prop_assert!(list(&text).rows.iter().any(shows), "{:?}", text);
    }

    #[test]
    fn any_bytes_are_decoded_or_refused(bytes in prop::collection::vec(any::<u8>(), 0..40)) {
        match encoding::decode(&bytes) {
            Ok(decoded) => prop_assert!(!decoded.text.contains('\0')),
            Err(why) => prop_assert!(why.contains("not a text file")),
        }
    }
}
