//! Tests of which questions an ad gets. The ads and CVs are model-written.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use greenroom_domain::interviews::kit::KitQuestion;
use serde::de::DeserializeOwned;

use super::*;

#[derive(serde::Deserialize)]
struct QuestionFile<T> {
    questions: Vec<T>,
}

const ASSETS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../assets");

fn read<T: DeserializeOwned>(file: &str) -> T {
    toml::from_str(&std::fs::read_to_string(format!("{ASSETS}/{file}")).unwrap()).unwrap()
}

static KITS: LazyLock<Vec<Kit>> = LazyLock::new(|| {
    let files = std::fs::read_dir(format!("{ASSETS}/kits")).unwrap();
    let names = files.map(|file| file.unwrap().file_name().into_string().unwrap());
    let kit = |name: String| {
        let mut kit: Kit = read(&format!("kits/{name}"));
        let more = format!("questions/roles/{name}");
        if std::path::Path::new(ASSETS).join(&more).exists() {
            kit.questions.extend(read::<QuestionFile<KitQuestion>>(&more).questions);
        }
        kit
    };
    names.filter(|name| name.ends_with(".toml")).map(kit).collect()
});

static ENGINE: LazyLock<Engine> = LazyLock::new(Engine::built_in);

fn sources<'a>(ad: &'a str, cv: &'a str) -> Sources<'a> {
    Sources { ad, cv, kits: &KITS, ..Sources::default() }
}

/// A cook's ad with six needs.
const AD: &str = "Cook\n\nDuties\n- Prepare sauces and soups\n- Fillet fish for the grill\n\
    - Order produce from local farms\n- Write the weekly menu\n- Train two apprentices in pastry\n\
    Requirements\n- Knowledge of allergen law";

fn quotes(questions: &[JobQuestion]) -> Vec<&str> {
    questions.iter().map(|one| one.quote.as_str()).collect()
}

#[test]
fn a_list_has_the_question_of_each_need_whatever_the_cv_says() {
    let ask = |(text, reason): &(String, Reason)| needs::question(&ENGINE, text, *reason, false);
    let expected: Vec<_> = needs::read(&ENGINE, AD).needs.iter().map(ask).collect();
    assert_eq!(expected.len(), 6);

    for cv in ["", "I have built the reports for a shop in PostgreSQL and Python."] {
        assert_eq!(rank(&ENGINE, &sources(AD, cv), Job::default()).on_ad, expected);
    }
}

#[test]
fn the_persons_needs_replace_those_of_the_ad() {
    let need = |text: &str, has_no_experience| Need {
        text: text.to_owned(),
        reason: Reason::Duty,
        has_no_experience,
    };
    let own = [need("Bake sourdough", false), need("Write the weekly menu", true)];
    let (sources, job) = (sources(AD, ""), Job { needs: &own, ..Job::default() });

    let listed = rank(&ENGINE, &sources, job).on_ad;
    assert_eq!(quotes(&listed), ["Bake sourdough", "Write the weekly menu"]);
    let is_new = |at: usize| needs::is_for_no_experience(&listed[at].question);
    assert_eq!((is_new(0), is_new(1)), (false, true));
    assert_eq!(choose_for(&ENGINE, &sources, job, None), listed);

    let lines = ["Write the weekly menu", "Nights", "Nights"].map(String::from);
    let chosen = choose_for(&ENGINE, &sources, job, Some(&lines));
    assert_eq!((quotes(&chosen), &chosen[1]), (vec!["Nights", &lines[0]], &listed[1]));
}

#[test]
fn a_series_takes_the_needs_in_turn_and_repeats_no_question() {
    let (mut asked_before, mut recent) = (Vec::new(), Vec::new());
    for round in 0..5 {
        let sources = Sources { asked_before: &asked_before, ..sources(AD, "") };
        let mut questions = unasked(&ENGINE, &sources, Job::default(), None, &recent);
        assert_eq!(questions.len(), 6);

        questions.truncate(AD_QUESTIONS_MAX);
        for one in questions {
            assert!(!recent.contains(&one.question.text), "{one:?}");
            recent.push(one.question.text);
            asked_before.push(one.quote);
        }
        assert!(round == 0 || BTreeSet::from_iter(&asked_before).len() == 6, "{asked_before:?}");
    }
}

#[test]
fn a_job_without_a_kit_starts_with_duties_and_one_with_a_kit_with_no_line() {
    let ad = "Requirements\n- 5 years of experience in thatching with reed\n\
        - Knowledge of listed roofs\nDuties\n- Strip old thatch\n- Fix ridges with hazel spars";
    let reasons =
        |title| Vec::from_iter(first_needs(&ENGINE, title, ad).iter().map(|it| it.reason));

    assert_eq!(reasons("Thatcher"), [Reason::Duty, Reason::Duty, Reason::Requirement]);
    assert_eq!(reasons("Cashier"), []);
}

#[test]
fn a_text_is_an_ad_if_it_asks_for_something() {
    assert!(is_ad(&ENGINE, AD) && is_ad(&ENGINE, "The cook will prepare sauces and soups."));
    assert!(!is_ad(&ENGINE, "We offer 30 days of holiday."));
}

#[test]
fn the_job_title_chooses_the_role_and_the_employer_never_does() {
    for (heading, role) in [
        ("Elmfield Hospital\nYouth worker", "social-and-youth-work"),
        ("Elmfield Hospital\nChaplain", "any-job"),
        ("Premier Cleaners\nReceptionist", "office-administration"),
        ("Premier Cleaners - Gardener", "grounds"),
        ("The Happy Chef\nGardener", "grounds"),
        ("Cook County\nInterpreter", "any-job"),
        ("Gardener at The Happy Chef", "grounds"),
        ("Gardener - Harbour Hotel", "grounds"),
        ("Warehouse operative", "warehouse"),
        ("Forklift driver", "warehouse"),
        ("HGV driver class 2", "driver"),
        ("Nurse recruiter", "human-resources"),
        ("Nursery nurse", "childcare"),
        ("Veterinary nurse", "animal-care"),
        ("Interior designer", "architect"),
        ("Fashion designer", "any-job"),
        ("Director of marketing", "marketing"),
        ("Marketing Exec", "marketing"),
        ("Asst Store Mgr", "store-manager"),
        ("Online Marketing & Events Manager - Retail", "marketing"),
        ("Payroll and benefits officer", "accounts-office"),
        ("Kitchen and bath consultant", "any-job"),
        ("Sales and use tax manager", "accountant"),
        ("Sales assistant", "retail"),
        ("Graduate nurse", "nurse-or-carer"),
        ("Graduate archivist", "first-job"),
    ] {
        let ad = format!("{heading}\n\nOur hospital's nurses give clinical care to every patient.");
        assert_eq!(Job::default().nearest(&ENGINE, &ad), role, "{heading}");
    }
}

#[test]
fn a_first_line_that_the_ad_uses_as_the_employer_is_no_title() {
    for (ad, role) in [
        ("Sparkle Cleaners\n\nSparkle Cleaners is seeking a bookkeeper.", "accounts-office"),
        ("Molly Maid\nOffice manager\n\nAt Molly Maid, we work hard.", "office-administration"),
        ("Express Couriers\nLifeguard\n\nAt Express Couriers we have a pool.", "leisure-attendant"),
        ("Cook\n\nAt Cook County, we serve lunch.", "cook"),
        ("Office Cleaners\n\nAt Norvale, we work hard.", "cleaning"),
    ] {
        assert_eq!(Job::default().nearest(&ENGINE, ad), role, "{ad}");

        let title = crate::coach::kit_draft::title(&ENGINE, ad).unwrap();
        assert_eq!(Job { title: &title, ..Job::default() }.nearest(&ENGINE, ad), role, "{title}");
    }
}

#[test]
fn a_role_that_spans_trades_keeps_the_questions_of_this_one() {
    let ad = "Duties\n- Keep the hotel's kitchen clean for its guests\n- Help in the classroom";
    for (title, question, is_asked) in [
        ("Waiter", "food-allergy", true),
        ("Hotel receptionist", "food-allergy", false),
        ("Hotel receptionist", "guest-privacy", true),
        ("Dishwasher", "busiest-shift", true),
        ("Dishwasher", "below-standard", false),
        ("Dishwasher", "guest-privacy", false),
        ("History teacher", "good-lesson", true),
        ("Maths tutor", "good-lesson", false),
    ] {
        let kit = role(&ENGINE, &sources(ad, ""), Job { title, ..Job::default() }).unwrap();
        assert_eq!(kit.questions.iter().any(|one| one.id == question), is_asked, "{title}");
    }
}

#[test]
fn an_ad_can_put_its_titles_role_in_doubt_but_not_the_persons_choice() {
    let ad = "Assistant teacher\n\nDuties\n- Feed the toddlers and read to them";
    assert_eq!(Job::default().nearest(&ENGINE, ad), "any-job");

    let chosen = Job { role: Some("teacher"), ..Job::default() };
    let whole = KITS.iter().find(|kit| kit.id == "teacher").unwrap();
    let asked = role(&ENGINE, &sources(ad, ""), chosen).unwrap();
    assert_eq!((&asked.id, asked.questions.len()), (&whole.id, whole.questions.len()));
}

#[test]
fn the_first_questions_of_a_role_are_the_core_of_this_job() {
    for (title, core) in [
        ("Care assistant", &["personal-care", "dementia-distress", "found-on-floor"][..]),
        ("Registered nurse", &["deteriorating-patient", "strange-tablet"]),
        ("Payroll clerk", &["running-a-payroll", "paid-the-wrong-amount"]),
        ("Delivery driver", &["loading-the-vehicle", "customer-at-the-door"]),
        ("Help desk technician", &["systems-you-supported", "frustrated-user"]),
        ("Bus driver", &["difficult-passenger"]),
    ] {
        let kit = role(&ENGINE, &sources("", ""), Job { title, ..Job::default() }).unwrap();
        let first: Vec<&str> = kit.questions.iter().take(8).map(|one| &*one.id).collect();
        assert!(core.iter().all(|id| first.contains(id)), "{title}: {first:?}");
    }
}

#[test]
fn every_rule_names_questions_of_its_role() {
    for (id, rules) in &*role_fit::RULES {
        let kit = KITS.iter().find(|kit| kit.id == *id).unwrap();
        assert!(without_specialities(kit).len() >= 5, "{id}");
        let lists = rules.iter().flat_map(|rule| [&rule.questions, &rule.first]);
        for name in lists.flat_map(|ids| ids.split_whitespace()) {
            assert!(kit.questions.iter().any(|one| one.id == name), "{id}/{name}");
        }
    }
}
