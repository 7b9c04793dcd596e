//! Built-in kits fill in what a user's kit may leave out. `src/formats/kits.rs` validates the rest.

use toml::{Table, Value};

use super::tree;

/// A kit must fit a one-hour interview.
const MINUTES_MAX: i64 = 60;

fn has_text(value: Option<&Value>) -> bool {
    value.and_then(Value::as_str).is_some_and(|text| !text.trim().is_empty())
}

#[test]
fn every_kit_is_complete_and_fits_an_hour() {
    for name in tree::entries("assets/kits").iter().filter(|name| name.ends_with(".toml")) {
        let kit: Table = tree::read(&format!("assets/kits/{name}")).parse().unwrap();
        assert!(kit.get("version").and_then(Value::as_integer) > Some(0), "{name} lacks a version");
        assert!(has_text(kit.get("description")), "{name} lacks a description");
        for competency in kit["competencies"].as_array().unwrap() {
            assert!(has_text(competency.get("about")), "{name}: a competency lacks `about`");
        }
        let mut total = 0;
        for question in kit["questions"].as_array().unwrap() {
            let id = &question["id"];
            let probe = question.get("probes").and_then(|probes| probes.get(0));
            assert!(has_text(probe), "{name}: {id} lacks probes");
            let minutes = question.get("minutes").and_then(Value::as_integer);
            total += minutes.unwrap_or_else(|| panic!("{name}: {id} lacks minutes"));
        }
        assert!(total <= MINUTES_MAX, "{name} takes {total} minutes");
    }
}

#[test]
fn no_part_of_a_code_template_is_blank() {
    let code: Table = tree::read("assets/kits/code/coding.toml").parse().unwrap();
    for (id, languages) in &code {
        for (language, template) in languages.as_table().unwrap() {
            for part in ["starter", "tests", "solution"] {
                assert!(has_text(template.get(part)), "{id}.{language} lacks `{part}`");
            }
        }
    }
}
