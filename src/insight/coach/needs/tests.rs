//! Tests of what is read from an ad, and asked about it. The ads are model-written.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use greenroom_domain::practice::job_ad::JobQuestion;

use super::*;

static ENGINE: LazyLock<Engine> = LazyLock::new(Engine::built_in);

const DUTIES: [&str; 4] = [
    "Greet visitors at the front desk",
    "Process invoices and expenses in QuickBooks weekly",
    "Arrange travel and events",
    "Keep remote colleagues informed by newsletter",
];

fn needs(ad: &str) -> BTreeSet<String> {
    read(&ENGINE, ad).needs.into_iter().map(|(text, _)| text).collect()
}

fn offered(ad: &str) -> BTreeSet<String> {
    read(&ENGINE, ad).offered.into_iter().map(|(text, _)| text).collect()
}

fn set(texts: &[&str]) -> BTreeSet<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}

#[test]
fn a_list_is_read_whatever_became_of_its_line_breaks() {
    for separator in ["\n- ", "\n", "", ".", "  ", " • "] {
        let ad = format!("Office assistant\n\nResponsibilities:\n{}", DUTIES.join(separator));
        assert_eq!(
            needs(&ad.replace(":\n", &format!(":{separator}").replace(":.", ":"))),
            set(&DUTIES),
            "{ad}"
        );
    }

    let run_on = format!("Duties\n{0} {0}", DUTIES.join(" "));
    let unknown_heading = format!("Benefits\nFree tea\n\nContributions\n{}", DUTIES.join("\n"));
    for ad in [run_on, unknown_heading] {
        assert_eq!(needs(&ad), set(&DUTIES), "{ad}");
    }
}

#[test]
fn prose_gives_the_words_that_say_what_is_asked() {
    for (sentence, need) in [
        ("The Clerk will file insurance claims.", "file insurance claims"),
        ("You'll be responsible for feeding the otters.", "feeding the otters"),
        ("As our cook, you will also bake rye bread.", "bake rye bread"),
        ("The ideal candidate has experience of lambing ewes.", "experience of lambing ewes"),
        ("Duties\n- Keep our hygiene rating of ‘Good’.", "Keep our hygiene rating of ‘Good’"),
        ("Duties\n- Under supervision, repair water pumps", "repair water pumps"),
        ("Requirements\n- Knowledge of customs law is required", "Knowledge of customs law"),
        ("Duties\n- Essential Functions Repair the water pumps", "Repair the water pumps"),
        ("Duties\n- Repair the water pumps Minimum Qualifications", "Repair the water pumps"),
        ("Requirements\n- Have planned bus routes", "Have planned bus routes"),
        ("Requirements\n- At least 3 years of experience in lambing", "experience in lambing"),
        (
            "The depot is on the ring road. Repairs diesel water pumps.",
            "Repairs diesel water pumps",
        ),
        (
            "Duties\n- Prepare the monthly payroll for three sites, including the overtime of the \
             drivers, the pension deductions and the statutory reports",
            "Prepare the monthly payroll for three sites",
        ),
    ] {
        assert_eq!(needs(sentence), set(&[need]));
    }
}

#[test]
fn a_line_of_several_duties_gives_each() {
    let ad =
        "Duties include: sort incoming post; check suppliers' invoices; and book meeting rooms.";
    assert_eq!(
        needs(ad),
        set(&["sort incoming post", "check suppliers' invoices", "book meeting rooms"])
    );
}

#[test]
fn terms_conditions_headings_and_repeats_are_no_needs() {
    for other in [
        "- Perform other duties as assigned",
        "- Carry out additional tasks as directed",
        "Requirements\n- 5+ years of relevant experience\n- Typing: 2 years",
        "Requirements\n- Submit a cover letter and three references",
        "\nServe smiles with sparkle and style! Bring joy to the neighbourhood!",
        "- Work Monday to Friday, 9 to 5",
        "- Front Desk Operations",
        "- Visit the careers page of the council to apply\n- Take advantage of our canteen",
        "Requirements\n- Able to read and write\n- Meets the requirements of the county",
        "- Receives general direction from the Town Clerk",
        "- Work to Elmfield Council standards",
        "Requirements\n- Ability to attend night meetings\n- EXPERIENCE, TRAINING, AND LICENSES",
        "- Working alongside a friendly vicar",
        "- Greet all visitors who come to the front desk",
        "Requirements\n- High school diploma or equivalent\n- Able to lift 50 lbs",
        "Physical Requirements\n- Operate office machinery\n- Identify wires by colour",
        "Requirements\n- Fit and reliable\n- Healthy, fit and keen\n- A good level of fitness",
        "Requirements\n- Used to manual labour in all weathers\n- A current police check",
        "Requirements\n- Attractive remuneration\n- Above award wages\n- Great work/life balance",
        "Requirements\n- Elmfield Council also offer excellent staff benefits to the candidate",
        "\nThis job is not for someone who:\n- Needs close supervision at the counter",
        "\nWORK ENVIRONMENTPrivate office beside the archive",
        "Benefits\n- Dental insurance\n- Generous parental leave",
        "Norvale is an equal opportunity employer. Visit our website for details.",
        "Requirements\n- Must be 25+\n- Able to reach the top shelf\n- A degree in history",
        "Requirements\n- Must be between the ages of 17 and 35",
        "Requirements\n- At least six months of office experience",
        "\nSupplemental Questions\n\n01\nSelect the level of your experience with spreadsheets.",
        "\nWe want you to do well. Applicants can request an adjustment before the test.",
        "\nWe advise against chatbots, because they:\n- often sound alike\n- overstate your skills",
    ] {
        let found = offered(&format!("Clerk\n\nDuties\n- {}\n{other}", DUTIES[0]));
        assert_eq!(found, set(&DUTIES[..1]), "{other}");
    }
}

/// The lines among `lines` that an ad offers, each under `heading` in an ad of its own.
fn offered_among<'a>(heading: &str, lines: &[&'a str]) -> Vec<&'a str> {
    let is_offered = |line: &&str| {
        let ad = format!("Clerk\n\nDuties\n- {}\n\n{heading}\n- {line}", DUTIES[0]);
        offered(&ad) != set(&DUTIES[..1])
    };
    lines.iter().copied().filter(is_offered).collect()
}

#[test]
fn physical_demands_and_working_conditions_are_not_offered() {
    let lines = [
        "Must be in sound physical condition",
        "Comfortable working at heights and in confined spaces",
        "Able to shift crates of 20kg",
        "Able to push and pull laden trolleys",
        "Carry, push and reach for cartons all day",
        "Able to hear the oven's alarm",
        "Good hand-eye coordination",
        "Must tolerate a loud and dusty mill floor",
        "Regular exposure to cleaning chemicals",
        "Happy to wear a hairnet and steel toecaps",
        "Able to use the stairs to the loft",
        "Work outdoors whatever the season",
    ];
    for heading in ["Requirements", "Responsibilities"] {
        assert_eq!(offered_among(heading, &lines), [""; 0], "{heading}");
    }
}

#[test]
fn conditions_of_eligibility_and_availability_are_not_offered() {
    let lines = [
        "Must hold work authorization for Canada",
        "Must live within ten miles of the depot",
        "On-call cover in turn with two colleagues",
        "Able to cover early and late shifts",
        "Ready to start at 6am",
        "Willingness to travel, whatever your experience",
        "A wired internet connection of 50 Mbps",
        "A nursing licence in good standing",
        "A current pharmacist's licence",
        "Interacts with: growers, hauliers and the port authority",
    ];
    for heading in ["Requirements", "Responsibilities"] {
        assert_eq!(offered_among(heading, &lines), [""; 0], "{heading}");
    }
}

#[test]
fn a_line_without_the_form_of_a_task_or_a_skill_is_not_offered_whatever_it_is_about() {
    let lines = [
        "Free of any allergy to feathers",
        "Able to squeeze through a narrow hatch",
        "Must own a pair of waders",
        "Membership of the Guild of Thatchers",
        "Completion of an approved farriery course",
        "Open to a posting on the islands",
        "Pass the county's swimming assessment",
        "Hold a shotgun permit",
        "A sauna on every floor",
        "The harbour and its people",
        "Some posts have further conditions",
    ];
    for heading in ["Requirements", "Responsibilities"] {
        assert_eq!(offered_among(heading, &lines), [""; 0], "{heading}");
    }
}

#[test]
fn a_verb_that_can_state_a_condition_counts_only_among_the_duties() {
    let lines = ["Operate the bottling line", "Provide first-line advice to tenants"];
    assert_eq!(offered_among("Responsibilities", &lines), lines);
    assert_eq!(offered_among("Requirements", &lines), [""; 0]);
}

#[test]
fn a_term_of_employment_in_the_form_of_a_task_or_a_skill_is_not_offered() {
    let lines = [
        "Maintain a current nursing licence",
        "Unload crates of up to 50 lbs",
        "Answer the helpline at weekends",
        "Excellent English writing skills",
        "A degree or experience in surveying",
        "Build your reputation with us",
    ];
    for heading in ["Requirements", "Responsibilities"] {
        assert_eq!(offered_among(heading, &lines), [""; 0], "{heading}");
    }
}

#[test]
fn work_that_the_applicant_has_done_is_offered() {
    let done = ["You have led a team", "You have managed budgets", "You have built REST APIs"];
    assert_eq!(offered_among("Requirements", &done), done);

    let conditions = ["You have a car", "You have completed a degree", "You have lived here"];
    assert_eq!(offered_among("Requirements", &conditions), [""; 0]);
}

#[test]
fn a_skill_may_have_the_words_of_a_condition() {
    let lines = [
        "Experience of noise surveys",
        "Experience of booking travel for directors",
        "Ability to plan shifts for forty drivers",
        "Experience gathering requirements",
    ];
    assert_eq!(offered_among("Requirements", &lines), lines);
}

#[test]
fn a_heading_is_no_part_of_its_item() {
    for (line, item) in [
        (
            "- Market Research: Track what rivals charge for bread",
            "Track what rivals charge for bread",
        ),
        ("Numeracy-Ability to price a roof from drawings", "Ability to price a roof from drawings"),
        ("- Knowledge of: SAP and Sage", "Knowledge of: SAP and Sage"),
    ] {
        assert_eq!(offered(&format!("Requirements\n{line}")), set(&[item]));
    }
}

#[test]
fn a_line_that_names_sections_or_leads_into_a_list_is_not_offered() {
    let asked = ["Knowledge of charity law", "Technical Writing Skills"];
    for heading in [
        "Skills, Education, and Experience",
        "Education, Work Experience, And Professional Certifications",
        "Essential skills and experience",
        "Preferred",
        "Desirable personal traits",
        "Minimum requirement",
        "Experience with these databases:",
    ] {
        let ad = format!("Clerk\n\nRequirements\n- {}\n- {heading}\n- {}", asked[0], asked[1]);
        assert_eq!(offered(&ad), set(&asked), "{heading}");
    }
}

#[test]
fn a_sentence_among_the_closing_notices_is_offered_only_by_an_ad_without_a_list() {
    let closing = "Norvale is an equal opportunity employer. The successful candidate will \
        complete the county's induction questionnaire. Please send your CV by Friday.";
    let ad = format!("Clerk\n\nDuties\n- {}\n\n{closing}", DUTIES.join("\n- "));
    assert_eq!(offered(&ad), set(&DUTIES));

    let ad = "We offer 30 days of holiday. The Clerk will file insurance claims. Apply today.";
    assert_eq!(offered(ad), set(&["file insurance claims"]));
}

#[test]
fn a_duty_may_have_the_words_of_small_print() {
    for duty in [
        "Advise managers on adjustments for disabled applicants",
        "Select the timber for each staircase",
        "Fit and repair kitchen cabinets",
        "Assess the fitness level of new members",
        "Negotiate competitive rates with carriers",
        "Operate a forklift to lift and carry pallets",
        "Record fridge temperatures",
        "Gather user requirements",
    ] {
        assert_eq!(offered(&format!("Duties\n- {duty}")), set(&[duty]));
    }
}

#[test]
fn conditions_are_offered_if_the_ad_has_nothing_else() {
    let conditions = ["A valid driving licence", "Able to lift 50 lbs"];
    let others = "We are seeking a qualified helper.\n- There is no night duty required";
    let ad = format!("Helper\n\nRequirements\n- {}\n- {others}", conditions.join("\n- "));
    assert_eq!((needs(&ad), offered(&ad)), (set(&[]), set(&conditions)));
}

#[test]
fn list_items_of_any_form_are_needs_if_the_ad_has_no_task_or_skill() {
    let ad = "Helper\n\nRequirements\n- A steady hand\n- A valid driving licence";
    assert_eq!(needs(ad), set(&["A steady hand"]));
}

#[test]
fn a_table_gives_whole_cells_without_their_ticks() {
    let ad = "Clerk\n\nPerson Specification\nAttributes Essential Desirable\n\
        Experience of sorting letters and\nparcels X X\n\
        Experience of running a petty cash box ✓\nKnowledge of charity law E A/I";
    let cells = [
        "Experience of sorting letters and parcels",
        "Experience of running a petty cash box",
        "Knowledge of charity law",
    ];
    assert_eq!(offered(ad), set(&cells));
}

#[test]
fn general_and_preferred_lines_only_fill_a_short_list() {
    let requirements = "Requirements\n- A team player\n- Excellent communication skills\n\
        Nice to have\n- Knowledge of charity law";
    let short = format!("Duties\n- {}\n{requirements}", DUTIES[..2].join("\n- "));
    assert_eq!(needs(&short).len(), 5);

    let more = "Order stationery\n- Take minutes at board meetings\n- Update the donor database\n\
        - Sort incoming post\n- Book meeting rooms\n- Scan archived contracts";
    let ad = format!("Duties\n- {}\n- {more}\n{requirements}", DUTIES.join("\n- "));
    let long = needs(&ad);
    assert_eq!((long.len(), offered(&ad).len()), (READ_MAX, 13));
    assert!(long.iter().all(|need| !requirements.contains(need)), "{long:?}");
}

#[test]
fn the_employer_is_named_only_without_doubt() {
    for (text, name) in [
        ("Norvale Foods Ltd\n\nNorvale Foods is a family bakery.", Some("Norvale Foods")),
        ("\nAt Riverside Trust, we house young people.", Some("Riverside Trust")),
        ("Cook - Norvale Foods, Inc.\nLeeds", Some("Norvale Foods")),
        ("Bank of Elm\n\nYou speak for Bank of Elm, and serve its members.", Some("Bank of Elm")),
        ("\nNorvale Foods, Inc. (NFI) is seeking a cook.", Some("Norvale Foods")),
        ("\nNorvale, a family-owned bakery, has two shops.", Some("Norvale")),
        ("\nNorvale is a leading maker of rye bread.", Some("Norvale")),
        ("Elmfield Hospital\n\nYou help with staffing.", Some("Elmfield Hospital")),
        ("\nQuay Staffing is hiring.", None),
        ("Leeds\n\nOur kitchen in Leeds is hiring.", None),
        ("\nThe Dishwasher is the heart of it. The Dishwasher has a mop.", None),
        ("\nSalesforce is a tool that we use.", None),
        ("\nQuay Search is seeking a cook for our client.", None),
        ("\nNorvale is hiring. Brindle is seeking a cook.", None),
    ] {
        let ad = format!("Dishwasher\n{text}\n\nDuties\n- Bake rye bread");
        assert_eq!(read(&ENGINE, &ad).employer.as_deref(), name, "{text}");
    }
}

#[test]
fn the_sentences_about_the_employer_have_no_terms_or_legal_text() {
    let about = [
        "Riverside Trust is a charity that houses young people",
        "We believe that nobody should sleep rough",
    ];
    let ad = format!(
        "Cook\n\n{}. We are looking for a cook to join us. We offer 30 days of holiday a year. \
         Riverside Trust is an equal opportunity employer.\n\nDuties\n- Bake rye bread",
        about.join(". ")
    );
    assert_eq!(read(&ENGINE, &ad).about_employer, about);
}

#[test]
fn a_question_quotes_its_need_and_its_key_points_suit_the_form() {
    for (need, point) in [
        ("Reconcile the zorb accounts", "a specific situation"),
        ("Two years of zorb sales", "hands-on experience"),
        ("Good Excel skills for zorbs", "a similar tool"),
        ("Knowledge of zorb law", "my knowledge"),
        ("A current zorb licence", "relevant training"),
        ("Calm among zorbs {}", "a specific situation"),
    ] {
        let [usual, new] = [false, true].map(|it| question(&ENGINE, need, Reason::Requirement, it));
        assert!(usual.question.looks_for[0].contains(point), "{usual:?}");
        assert!(is_for_no_experience(&new.question) && !is_for_no_experience(&usual.question));
        assert_ne!(usual.question.text, new.question.text);

        for JobQuestion { question, quote, .. } in [usual, new] {
            assert_eq!(quote, need);
            assert!(question.text.contains(&format!("“{need}”")), "{question:?}");
            assert!(!format!("{:?}", (question.looks_for, question.follow_ups)).contains("zorb"));
        }
    }
}

/// Answers and notes are stored under a question's text.
#[test]
fn the_text_of_a_question_does_not_change() {
    let text = question(&ENGINE, DUTIES[2], Reason::Duty, false).question.text;
    assert_eq!(
        text,
        "The job includes this: “Arrange travel and events”. When did doing this well make a \
         difference to someone? Tell me what you did."
    );
}
