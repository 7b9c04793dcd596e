//! Tests of which role a job title chooses, on `tests/insight/occupations.toml`.

use std::path::Path;

use super::*;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Job titles by the id of their kit.
type Titles = BTreeMap<String, Vec<String>>;

#[derive(Deserialize)]
struct Table {
    occupations: Vec<Occupation>,
    others: Titles,
}

#[derive(Deserialize)]
struct Occupation {
    name: String,
    titles: Titles,
}

fn table() -> Table {
    let text = std::fs::read_to_string(format!("{ROOT}/tests/insight/occupations.toml")).unwrap();
    toml::from_str(&text).unwrap()
}

/// The titles that choose another kit, whether they are typed or head an ad.
fn mismatches(engine: &Engine, titles: &Titles) -> Vec<String> {
    let mut found = Vec::new();
    for (kit, titles) in titles {
        for title in titles {
            let typed = Job { title, ..Job::default() }.nearest(engine, "");
            let ad = format!("{title}\n\nWe offer 25 days of holiday.");
            let in_ad = Job::default().nearest(engine, &ad);
            if typed != kit.as_str() || in_ad != kit.as_str() {
                found.push(format!("{title}: {typed} if typed and {in_ad} in an ad, not {kit}"));
            }
        }
    }
    found
}

#[test]
fn the_titles_of_the_hundred_most_common_occupations_choose_their_kit() {
    let engine = Engine::built_in();
    let occupations = table().occupations;
    assert_eq!(occupations.len(), 100);

    let mut wrong = Vec::new();
    for Occupation { name, titles } in &occupations {
        assert!(!titles.is_empty() && !titles.contains_key(NO_ROLE), "{name}");
        wrong.extend(mismatches(&engine, titles));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn other_titles_choose_their_own_kit_however_an_ad_writes_them() {
    let wrong = mismatches(&Engine::built_in(), &table().others);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_title_is_the_part_of_its_heading_that_names_the_job() {
    let engine = Engine::built_in();
    for (ad, title, role) in [
        ("Rigger (nights, four days a week) - Port Talbot", "Rigger", "construction-worker"),
        ("Norvale Steel | Rigger (nights, four days a week)", "Rigger", "construction-worker"),
        (
            "Application Support\n\nNorvale is looking for an Application Analyst who likes SQL.",
            "Application Support",
            "it-support",
        ),
        ("Marketing\n\nWe are looking for an interpreter to join us.", "interpreter", NO_ROLE),
    ] {
        assert_eq!(title_in(&engine, ad).as_deref(), Some(title));
        assert_eq!(Job::default().nearest(&engine, ad), role, "{ad}");
    }
}

#[test]
fn a_teacher_gets_the_childcare_kit_only_if_the_ad_leaves_no_doubt() {
    let engine = Engine::built_in();
    for (text, role) in [
        ("Plan each day for our toddlers, and follow the child care regulations.", "childcare"),
        ("Teach in a school with its own nursery.", NO_ROLE),
        ("Teach first grade, beside our nursery and our toddler group.", NO_ROLE),
        ("Plan lessons for thirty students.", "teacher"),
    ] {
        let ad = format!("Lead Teacher\n\n{text}");
        assert_eq!(Job::default().nearest(&engine, &ad), role, "{text}");
    }
}

#[test]
fn a_support_manager_in_social_care_does_not_get_the_customer_support_kit() {
    let ad = "Support Manager\n\nReview each client's care plan with their family.";
    assert_eq!(Job::default().nearest(&Engine::built_in(), ad), NO_ROLE);
}

#[test]
fn a_desk_job_does_not_get_the_kit_of_the_hands_on_trade_that_it_serves() {
    let engine = Engine::built_in();
    for (title, role) in [
        ("Laboratory Coordinator", NO_ROLE),
        ("Coordinator, Laboratory", NO_ROLE),
        ("Kitchen Consultant", NO_ROLE),
        ("Pharmacy Representative", NO_ROLE),
        ("Laboratory Assistant", "laboratory"),
        ("Marketing Coordinator", "marketing"),
    ] {
        assert_eq!(Job { title, ..Job::default() }.nearest(&engine, ""), role, "{title}");
    }
}

#[test]
fn a_sales_manager_without_a_team_gets_the_sales_kit() {
    let about = "Norvale makes paper sacks for bakeries and mills. ".repeat(8);
    for (text, role) in [
        ("Win new business in your territory.", "sales"),
        ("Lead a team that wins new business in your territory.", "sales-manager"),
        ("Write the yearly plan.", NO_ROLE),
    ] {
        let ad = format!("Sales Manager\n\n{about}{text}");
        assert_eq!(Job::default().nearest(&Engine::built_in(), &ad), role, "{text}");
    }
}

#[test]
fn the_keywords_name_only_kits_that_exist() {
    let replaced = KEYWORDS.values().flat_map(|it| &it.in_place_of.roles);
    for id in KEYWORDS.keys().chain(replaced) {
        assert!(Path::new(&format!("{ROOT}/assets/kits/{id}.toml")).exists(), "{id}");
    }
}
