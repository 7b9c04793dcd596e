//! The built-in question kits.
//!
//! **Invariant:** every file in `assets/kits/` is listed here and passes `Kit::validate`, which a
//! test verifies.

pub mod file;
pub mod question_bank;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use greenroom_domain::interviews::kit::{Kit, KitQuestion, essential};
use greenroom_domain::limit;

macro_rules! built_in {
    ($($name:literal)*; without_practice_questions: $($short:literal)*) => {
        &[
            $((
                $name,
                include_str!(concat!("../../assets/kits/", $name, ".toml")),
                Some(include_str!(concat!("../../assets/questions/roles/", $name, ".toml"))),
            ),)*
            $(($short, include_str!(concat!("../../assets/kits/", $short, ".toml")), None),)*
        ]
    };
}

/// Each kit's name, its file, and the file of its practice-only questions.
const FILES: &[(&str, &str, Option<&str>)] = built_in! {
    "any-job"
    "first-job"
    "nurse-or-carer"
    "accounts-office"
    "customer-support"
    "sales"
    "teacher"
    "hospitality"
    "skilled-trades"
    "marketing"
    "human-resources"
    "project-manager"
    "backend-engineer"
    "customer-success-manager"
    "data-analyst"
    "data-engineer"
    "engineering-manager"
    "frontend-engineer"
    "product-designer"
    "product-manager"
    "qa-engineer"
    "site-reliability-engineer"
    "coding"
    "common-questions"
    "driver"
    "it-support"
    "retail"
    "warehouse"
    "cleaning"
    "childcare"
    "production-operator"
    "office-administration"
    "medical-dental-assistant"
    "legal-support"
    "social-and-youth-work"
    "mechanical-engineer";

    without_practice_questions:
    "counter-service"
    "cook"
    "operations-manager"
    "team-supervisor"
    "store-manager"
    "sales-manager"
    "software-developer"
    "accountant"
    "financial-analyst"
    "teaching-assistant"
    "security-guard"
    "police-officer"
    "firefighter"
    "business-analyst"
    "management-consultant"
    "construction-worker"
    "site-manager"
    "grounds"
    "medical-office"
    "lawyer"
    "vehicle-mechanic"
    "it-manager"
    "systems-administrator"
    "cyber-security"
    "quality-inspector"
    "healthcare-manager"
    "pharmacy"
    "purchasing"
    "supply-chain"
    "financial-adviser"
    "bank-teller"
    "insurance-claims"
    "counsellor"
    "trainer"
    "compliance"
    "leisure-attendant"
    "physician"
    "therapist"
    "hair-and-beauty"
    "property"
    "lecturer"
    "fitness"
    "animal-care"
    "laboratory"
    "graphic-designer"
    "writer"
    "communications"
    "media-production"
    "clinical-technologist"
    "surgical-services"
    "field-service"
    "machinist"
    "civil-engineer"
    "electrical-engineer"
    "industrial-engineer"
    "architect"
    "estimator"
    "farm-work"
    "dispatcher"
    "events"
    "fundraising"
    "health-and-safety"
    "underwriter"
    "scientist"
    "student-adviser"
    "school-leader"
    "behaviour-support"
    "medical-billing"
    "software-consultant"
    "machine-learning"
    "service-adviser"
    "community-programmes"
    "town-planner"
    "welder"
    "warehouse-supervisor"
};

/// Kits whose ids were free in earlier releases. An organisation may still create a kit with one.
pub const ADDED_LATER: &[&str] = &[
    "accountant",
    "animal-care",
    "architect",
    "bank-teller",
    "behaviour-support",
    "business-analyst",
    "childcare",
    "civil-engineer",
    "cleaning",
    "clinical-technologist",
    "communications",
    "community-programmes",
    "compliance",
    "construction-worker",
    "cook",
    "counsellor",
    "counter-service",
    "cyber-security",
    "dispatcher",
    "driver",
    "electrical-engineer",
    "estimator",
    "events",
    "farm-work",
    "field-service",
    "financial-adviser",
    "financial-analyst",
    "firefighter",
    "fitness",
    "fundraising",
    "graphic-designer",
    "grounds",
    "hair-and-beauty",
    "health-and-safety",
    "healthcare-manager",
    "hospitality",
    "human-resources",
    "industrial-engineer",
    "insurance-claims",
    "it-manager",
    "it-support",
    "laboratory",
    "lawyer",
    "lecturer",
    "legal-support",
    "leisure-attendant",
    "machine-learning",
    "machinist",
    "management-consultant",
    "marketing",
    "mechanical-engineer",
    "media-production",
    "medical-billing",
    "medical-dental-assistant",
    "medical-office",
    "office-administration",
    "operations-manager",
    "pharmacy",
    "physician",
    "police-officer",
    "production-operator",
    "project-manager",
    "property",
    "purchasing",
    "qa-engineer",
    "quality-inspector",
    "retail",
    "sales-manager",
    "school-leader",
    "scientist",
    "security-guard",
    "service-adviser",
    "site-manager",
    "skilled-trades",
    "social-and-youth-work",
    "software-consultant",
    "software-developer",
    "store-manager",
    "student-adviser",
    "supply-chain",
    "surgical-services",
    "systems-administrator",
    "teaching-assistant",
    "team-supervisor",
    "therapist",
    "town-planner",
    "trainer",
    "underwriter",
    "vehicle-mechanic",
    "warehouse",
    "warehouse-supervisor",
    "welder",
    "writer",
];

#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct PracticeQuestionsFile {
    questions: Vec<KitQuestion>,
}

/// The kits in display order, which are parsed on first use. They are public, so all of them allow
/// practice.
pub fn built_in() -> &'static [Kit] {
    static KITS: LazyLock<Vec<Kit>> = LazyLock::new(|| {
        let read = |text: &str| {
            let mut kit: Kit = toml::from_str(text).expect("invariant: a test reads every kit");
            kit.practice = true;
            complete(&mut kit);
            kit
        };
        FILES.iter().map(|(_, text, _)| read(text)).collect()
    });
    &KITS
}

/// The same kits, each followed by its practice-only questions. The kit library has those too.
pub fn for_practice() -> &'static [Kit] {
    static KITS: LazyLock<Vec<Kit>> = LazyLock::new(|| {
        let mut kits = built_in().to_vec();
        for (kit, (.., text)) in kits.iter_mut().zip(FILES) {
            let Some(text) = text else { continue };
            let file: PracticeQuestionsFile =
                toml::from_str(text).expect("invariant: a test reads every role's questions");
            kit.questions.extend(file.questions);
            complete(kit);
        }
        kits
    });
    &KITS
}

/// Adds the essential points and the code, which are in files of their own.
fn complete(kit: &mut Kit) {
    // Exact texts, because a lenient comparison of every pair would delay the first request.
    static MARKS: LazyLock<BTreeSet<&String>> =
        LazyLock::new(|| built_in_essential().iter().collect());
    for question in &mut kit.questions {
        let checked = question.looks_for.iter().take(limit::CONTENT_POINTS_MAX);
        question.essential = checked.filter(|point| MARKS.contains(point)).cloned().collect();
    }
    if kit.id == "coding" {
        let code = toml::from_str(include_str!("../../assets/kits/code/coding.toml"));
        kit.set_code(code.expect("invariant: a test reads the built-in code"));
    }
}

/// The texts of the essential points of all built-in kits.
fn built_in_essential() -> &'static [String] {
    static POINTS: LazyLock<Vec<String>> = LazyLock::new(|| {
        let by_kit: BTreeMap<String, Vec<String>> =
            toml::from_str(include_str!("../../assets/questions/essential-points.toml"))
                .expect("invariant: a test reads the essential points");
        by_kit.into_values().flatten().collect()
    });
    &POINTS
}

/// The indices of the essential points among the key points of a built-in question.
pub fn essential_points(looks_for: &[String]) -> Vec<usize> {
    static MARKS: LazyLock<essential::Marks> =
        LazyLock::new(|| essential::Marks::of(built_in_essential()));
    MARKS.indices(looks_for)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Kits with too few practice-only questions for five practices, which borrow from `any-job`.
    const BORROWING: &str = "driver it-support retail warehouse cleaning childcare \
        production-operator office-administration medical-dental-assistant \
        legal-support social-and-youth-work mechanical-engineer";

    #[test]
    fn every_essential_point_is_listed_once_for_each_built_in_question_that_has_it() {
        let questions: Vec<_> = for_practice().iter().flat_map(|kit| &kit.questions).collect();
        for point in built_in_essential() {
            let owners = questions.iter().filter(|question| question.looks_for.contains(point));
            let listed = built_in_essential().iter().filter(|other| *other == point);
            assert_eq!(owners.count(), listed.count(), "{point}");
        }
        for question in &questions {
            let marked = essential::indices(&question.looks_for, &question.essential);
            assert_eq!(marked, essential_points(&question.looks_for), "{}", question.id);
        }
        for (id, marked) in [
            ("stroke-signs", vec![3]),
            ("safe-isolation", vec![0, 1, 2]),
            ("paid-twice", vec![0]),
            ("disclosure", vec![1, 2]),
        ] {
            let question = questions.iter().find(|question| question.id == id).unwrap();
            assert_eq!(
                essential::indices(&question.looks_for, &question.essential),
                marked,
                "{id}"
            );
        }
    }

    #[test]
    fn every_kit_file_is_listed_named_after_its_id_and_valid() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../assets/kits");
        let mut files: Vec<String> = std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| entry.unwrap().path())
            .filter(|path| path.is_file())
            .map(|path| path.file_stem().unwrap().to_str().unwrap().to_owned())
            .collect();
        let mut listed: Vec<String> = FILES.iter().map(|(name, ..)| (*name).to_owned()).collect();
        files.sort();
        listed.sort();
        assert_eq!(files, listed);
        let kits = built_in();
        assert!(kits.len() >= 8);
        for (kit, (name, ..)) in kits.iter().zip(FILES) {
            assert_eq!(kit.id, *name);
            assert_eq!(kit.find_problems(), [], "{name}");
            assert!(kit.questions.len() >= 6, "{name}");
            for question in &kit.questions {
                let is_whole = question.follow_up(0).is_some() && question.example.is_some();
                assert!(is_whole, "{name}: {} lacks follow-ups or an example", question.id);
            }
        }
    }

    #[test]
    fn every_role_has_enough_whole_and_distinct_questions() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../assets/questions/roles");
        let listed = FILES.iter().filter(|(.., more)| more.is_some());
        assert_eq!(std::fs::read_dir(folder).unwrap().count(), listed.count());
        let mut texts = BTreeSet::new();
        for (kit, (.., more)) in for_practice().iter().zip(FILES) {
            assert_eq!(kit.validate(), Ok(()), "{}", kit.id);
            let needed = match more {
                Some(_) if kit.id == "common-questions" => 40,
                Some(_) if BORROWING.split_whitespace().any(|id| id == kit.id) => 8,
                Some(_) => 15,
                None => 6,
            };
            assert!(kit.questions.len() >= needed, "{}", kit.id);
            for (at, question) in kit.questions.iter().enumerate() {
                let name = format!("{}/{}", kit.id, question.id);
                assert!(kit.questions[..at].iter().all(|old| old.id != question.id), "{name}");
                assert!(texts.insert(&question.text), "{name}");
                assert!(question.follow_up(0).is_some() && question.example.is_some(), "{name}");
                assert_eq!(question.rubric().validate(), Ok(()), "{name}");
            }
        }
    }

    #[test]
    fn every_question_of_the_coding_kit_has_valid_code_with_tests_and_a_solution() {
        let kit = for_practice().iter().find(|kit| kit.id == "coding").unwrap();
        assert!(kit.is_all_code());
        for question in &kit.questions {
            let templates = &question.code;
            assert_eq!(greenroom_domain::interviews::kit::code::errors(0, templates), []);
            assert!(templates.values().all(|one| one.tests.is_some() && one.solution.is_some()));
        }
    }
}
