//! Tests of which questions an ad gets. The ads and CVs are model-written.

use std::sync::LazyLock;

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

pub(super) static KITS: LazyLock<Vec<Kit>> = LazyLock::new(|| {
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

pub(super) static BANK: LazyLock<Vec<BankQuestion>> =
    LazyLock::new(|| read::<QuestionFile<_>>("questions/practice.toml").questions);

static ENGINE: LazyLock<Engine> = LazyLock::new(Engine::built_in);

fn sources<'a>(ad: &'a str, cv: &'a str) -> Sources<'a> {
    Sources { ad, cv, kits: &KITS, bank: &BANK, ..Sources::default() }
}

fn on_ad(title: &str, line: &str, cv: &str) -> Vec<String> {
    let ad = format!("{title}\n\nRequirements\n- {line}");
    let ranked = rank(&ENGINE, &sources(&ad, cv), Job::default());
    ranked.on_ad.into_iter().map(|one| one.question.text).collect()
}

#[test]
fn a_line_gets_a_question_of_its_trade_or_about_its_skill() {
    for (title, line, words) in [
        ("Staff nurse", "Administers medicines as prescribed", "one of the tablets"),
        ("Bookkeeper", "Reconciling the bank each week", "did not reconcile"),
        ("Teacher", "Plans and delivers lively lessons", "a lesson you planned"),
        ("Storekeeper", "Inventory management is second nature", "you have in stock control?"),
        ("Clerk", "Wizard-level MS Excel", "in which you used Excel."),
        ("Data analyst", "Experience with SQL in small teams", "in which you used SQL."),
        ("Developer", "Two years as a React developer", "in which you used React."),
    ] {
        let asked = on_ad(title, line, "");
        assert!(matches!(&asked[..], [one] if one.contains(words)), "{line}: {asked:?}");
    }
}

#[test]
fn a_line_without_a_good_match_gets_no_question() {
    for (title, line) in [
        ("Data analyst", "Works beside React engineers"),
        ("Data analyst", "Partners with developers who write Java and Kotlin"),
        ("Account executive", "Experience selling Salesforce"),
        ("Electrician", "Reconciles differences of opinion"),
        ("Clerk", "GCSE grade C in maths and Excel"),
        ("Clerk", "A degree in data entry"),
        ("Clerk", "An award-winning team known for its attention to detail"),
        ("Clerk", "Able to work weekends under pressure"),
        ("Clerk", "Knowledge of sauces"),
        ("Clerk", "Experience with Excel is a bonus"),
    ] {
        assert_eq!(on_ad(title, line, ""), [""; 0], "{line}");
    }
}

#[test]
fn a_skill_that_the_cv_lacks_is_asked_as_such() {
    let cv = "I have built the reports for a shop in PostgreSQL and Python, and did the stocktake.";
    for (line, gap) in [
        ("Experience with Tableau", Some("with Tableau.")),
        ("Python and Tableau", Some("with Tableau.")),
        ("Experience of cash handling", Some("in handling cash and payments.")),
        ("Experience with Java or Python", None),
        ("Good SQL", None),
        ("Experience of stock control", None),
    ] {
        let asked = &on_ad("Clerk", line, cv)[0];
        let about = asked.strip_prefix(GAP_OPENING).and_then(|it| it.split(" What").next());
        assert_eq!(about, gap, "{asked}");
        assert!(!on_ad("Clerk", line, "")[0].starts_with(GAP_OPENING));
    }
}

#[test]
fn no_question_or_rubric_has_words_of_a_line() {
    let ad = "Clerk\n\nRequirements\n- Knowledge of zorbing\n- Excel for zorbing reports";
    let sources = sources(ad, "Experience\n- Cut zorbing errors by 40% in one year");
    let lines = ["Knowledge of zorbing", "Zorbing at weekends"].map(String::from);
    let chosen = choose_for(&ENGINE, &sources, Job::default(), Some(&lines[..]));
    let quotes: Vec<&str> = chosen.iter().map(|one| one.quote.as_str()).collect();
    assert_eq!(quotes[1..], [&lines[1], &lines[0]]);
    for one in chosen.into_iter().chain(choose(&ENGINE, &sources)) {
        assert!(!format!("{:?}", one.question).contains("orbing"), "{one:?}");
    }
}

#[test]
fn an_ad_without_a_match_is_still_an_ad_and_gets_a_practice() {
    let ad = "Cook\n\nRequirements\n- Knowledge of sauces\n- A way with fish";
    assert!(is_ad(&ENGINE, ad) && !is_ad(&ENGINE, "We offer 30 days of holiday."));
    assert_eq!(choose(&ENGINE, &sources(ad, "")).len(), 1);
}

#[test]
fn the_job_title_chooses_the_role_and_the_employer_never_does() {
    for (heading, role) in [
        ("Elmfield Hospital\nYouth worker", "social-and-youth-work"),
        ("Elmfield Hospital\nChaplain", "any-job"),
        ("Premier Cleaners\nReceptionist", "office-administration"),
        ("Premier Cleaners - Gardener", "any-job"),
        ("The Happy Chef\nGardener", "any-job"),
        ("Cook County\nLibrarian", "any-job"),
        ("Gardener at The Happy Chef", "any-job"),
        ("Gardener - Harbour Hotel", "any-job"),
        ("Warehouse operative", "warehouse"),
        ("Forklift driver", "warehouse"),
        ("HGV driver class 2", "driver"),
        ("Nurse recruiter", "human-resources"),
        ("Nursery nurse", "childcare"),
        ("Veterinary nurse", "any-job"),
        ("Interior designer", "any-job"),
        ("Director of marketing", "marketing"),
        ("Marketing Exec", "marketing"),
        ("Asst Store Mgr", "retail"),
        ("Online Marketing & Events Manager - Retail", "marketing"),
        ("Payroll and benefits officer", "accounts-office"),
        ("Kitchen and bath consultant", "any-job"),
        ("Sales and use tax manager", "any-job"),
        ("Sales assistant", "retail"),
        ("Graduate nurse", "nurse-or-carer"),
        ("Graduate surveyor", "first-job"),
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
        ("Express Couriers\nLifeguard\n\nAt Express Couriers we have a pool.", "any-job"),
        ("Cook\n\nAt Cook County, we serve lunch.", "hospitality"),
        ("Office Cleaners\n\nAt Norvale, we work hard.", "cleaning"),
    ] {
        assert_eq!(Job::default().nearest(&ENGINE, ad), role, "{ad}");

        let title = crate::coach::kit_draft::title(&ENGINE, ad).unwrap();
        assert_eq!(Job { title: &title, ..Job::default() }.nearest(&ENGINE, ad), role, "{title}");
    }
}

#[test]
fn a_role_that_spans_trades_keeps_the_questions_of_this_one() {
    let has_allergy = |title: &str| {
        let kit = role(&ENGINE, &sources("", ""), Job { title, ..Job::default() }).unwrap();
        assert_eq!(kit.id, "hospitality");
        kit.questions.iter().any(|question| question.id == "food-allergy")
    };
    assert!(has_allergy("Sous chef") && !has_allergy("Hotel receptionist"));
}
