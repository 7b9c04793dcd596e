//! Workbooks as their users see them: number formats, hidden rows, and columns to choose from.

use greenroom_formats::documents::{displayed_sheets_of, sheets_of};
use proptest::prelude::*;
use serde_json::{Value, json};

use super::{PREVIEW, names, position};
use crate::corpora::corpus;
use crate::imports::form;
use crate::imports::workbooks::{formatted_xlsx, rows, xlsx};
use crate::org::{fresh_email, shared};

fn fixture(name: &str) -> Vec<u8> {
    corpus("spreadsheet").into_iter().find(|(file, _)| file.ends_with(name)).unwrap().1
}

#[test]
fn spreadsheet_corpus_is_read_or_refused() {
    for (name, bytes) in corpus("spreadsheet") {
        assert_eq!(displayed_sheets_of(&bytes).is_ok(), name.starts_with("good-"), "{name}");
    }
}

/// A number in a format, as it is displayed and as it is stored.
fn texts(number: &str, code: &str) -> [String; 2] {
    let book = formatted_xlsx(&[("A", format!("<row><c s=\"1\"><v>{number}</v></c></row>"))], code);
    [displayed_sheets_of(&book), sheets_of(&book)].map(|all| all.unwrap()[0].rows[0].cell(0).into())
}

#[test]
fn numbers_are_read_as_displayed_without_losing_digits() {
    for (number, code, wanted) in [
        ("2025550101", r"[<=9999999]###\-####;\(###\)\ ###\-####", "(202) 555-0101"),
        ("612345678", "0#\" \"##\" \"##\" \"##\" \"##", "06 12 34 56 78"),
        ("491715550102", r"\+General", "+491715550102"),
        ("1715550101", r"0000\/0000000", "0171/5550101"),
        ("1715550101", r#""+49 "0"#, "+49 1715550101"),
        ("1715550101", r"\00", "01715550101"),
        ("46328", r"dd\/mm\/yyyy", "02/11/2026"),
        ("42", r#""ID-"0000"#, "ID-0042"),
        ("0.855", "0.0%", "85.5%"),
        ("1.005", "0.00", "1.01"),
        ("52000", r"[$£-809]#,##0", "£52,000"),
        ("-7.5", r#"_("$"* #,##0.00_);_("$"* \(#,##0.00\)"#, "$(7.50)"),
        ("0.30000000000000004", "General", "0.3"),
        ("4.91715550102E11", "0.00E+00", "491715550102"),
        ("491715550102", "@", "491715550102"),
        ("491715550102", "yyyy-mm-dd", "491715550102"),
        ("1234567890123456", "General", "1234567890123456"),
        ("5", ";;;", "5"),
        ("46328", r"dd\.mm\.yyyy", "02.11.2026"),
        ("46328.604166666664", "d mmm yyyy h:mm AM/PM", "2 Nov 2026 2:30 PM"),
        ("46328", r"[$-F800]dddd\,\ mmmm\ dd\,\ yyyy", "2026-11-02"),
    ] {
        assert_eq!(texts(number, code)[0], wanted, "{number} as {code}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    /// Kits and external ids use the stored number.
    #[test]
    fn digit_masks_keep_every_digit(
        number in "[1-9][0-9]{0,14}",
        mask in r#"(\\?\+)?[0#]{1,5}((\\[ ./-]|"[ ./-]"|" / "|[ -])[0#]{1,4}){0,3}"#,
    ) {
        let [displayed, stored] = texts(&number, &mask);
        let digits = displayed.replace(|c: char| !c.is_ascii_digit(), "");
        prop_assert_eq!([digits.trim_start_matches('0'), &stored], [number.as_str(); 2]);
        prop_assert!(digits.len() >= mask.matches('0').count());
        prop_assert_eq!(displayed.starts_with('+'), mask.contains('+'));
    }

    #[test]
    fn no_format_code_loses_a_cell(
        number in -1e7..1e7_f64,
        code in r#"[0#?.,%/;@*_\\"\[\]$<=ymdhsE+€ -]{1,12}"#,
    ) {
        prop_assert!(!texts(&number.to_string(), &code)[0].is_empty());
    }
}

#[tokio::test]
async fn saved_workbooks_are_previewed_as_they_look() {
    let manager = shared().await.person("manager").await.api;
    let preview = async |name: &str| {
        form(&manager, PREVIEW, (name, &fixture(name)), Value::Null).send().await.ok(200)
    };
    let column = |list: &Value, field: &str| -> Value {
        list["rows"].as_array().unwrap().iter().map(|row| row[field].clone()).collect()
    };
    let list = preview("forms-names-lost.xlsx").await;
    assert_eq!(column(&list, "name"), json!(["Mira Tolland", "Jonas Reede"]));
    let list = preview("recruiter-address-for-candidate.xlsx").await;
    assert_eq!(column(&list, "email"), json!(["mira@mail.example", ""]));
    // The page sends a skipped row again below the header's text.
    let text = [&list["header"], &list["rows"][1]].map(|row| row["text"].as_str().unwrap());
    let again = manager.post(PREVIEW, json!({"csv": text.join("\n")})).await.ok(200);
    assert_eq!(column(&again, "email"), json!([""]));
    let files = [("xlsx-leading-zeros.xlsx", None), ("zeros.ods", Some(3)), ("zeros.xls", Some(3))];
    for (name, hidden) in files {
        let list = preview(name).await;
        assert_eq!(column(&list, "phone"), json!(["07700 900123", "+491715550102"]), "{name}");
        let other = json!([["Postcode", "02134"], ["Test score", "85%"], ["Grade", "0.3"]]);
        assert_eq!(list["rows"][0]["other"], other, "{name}");
        assert_eq!(list["hidden_rows"]["lines"][0].as_u64(), hidden, "{name}");
    }
}

#[tokio::test]
async fn choices_are_offered_and_a_client_without_any_is_warned() {
    let manager = shared().await.person("manager").await.api;
    let [a, b, c, d] = ["a", "b", "c", "d"].map(fresh_email);
    let hidden = rows(&format!("Cy|{c}|Di|{d}")).replace("<row>", "<row hidden=\"1\">");
    let book = xlsx(&[("A", rows(&format!("Name|Email|Name|Email\nAl|{a}|Bo|{b}")) + &hidden)]);
    let send = async |path: &str, options| {
        form(&manager, path, ("list.xlsx", &book), options).send().await.ok(200)
    };
    let preview = send(PREVIEW, Value::Null).await;
    let choice = &preview["column_choice"];
    assert_eq!(choice["options"][1]["examples"], json!(["Bo", "Di"]));

    let path = position(&manager).await;
    let warnings = json!([choice["detail"], preview["hidden_rows"]["detail"]]);
    assert_eq!(send(&path, Value::Null).await["warnings"], warnings);
    assert_eq!(names(&manager, &path).await, ["Al", "Cy"]);

    let path = position(&manager).await;
    let answers = json!({"columns": choice["options"][1]["columns"], "skip_hidden": true});
    assert_eq!(send(PREVIEW, answers.clone()).await["rows"][0]["email"], json!(b));
    let reason = json!({"key": "row_hidden", "args": {}});
    let wrong = json!([{"line": 3, "detail": "the row is hidden in the sheet", "reason": reason}]);
    assert_eq!(send(&path, answers).await, json!({"added": 1, "known": 0, "wrong": wrong}));
    assert_eq!(names(&manager, &path).await, ["Bo"]);
}
