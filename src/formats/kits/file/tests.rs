//! Tests with valid and invalid kit files.

use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::interviews::kit::{Competency, KitQuestion};
use proptest::prelude::*;
use serde_json::Value;

use super::*;
use crate::kits;

const TOML: &str = r#"title = "Baker"
role = "Baker"

[[competencies]]
name = "Oven"
anchors = ["a", "b", "c", "d", "e"]

[[questions]]
text = "How hot is it?"
competency = "Oven"
"#;

const YAML: &str = "title: Baker
role: Baker
competencies:
  - name: Oven
    anchors: &all [a, b, c, d, e]
questions:
  - text: How hot is it?
    competency: Oven
";

const CSV: &str =
    "kind,id,name or question,about,level 1,level 2,level 3,level 4,level 5,competency
title,,Baker
role,,Baker
competency,,Oven,,a,b,c,d,e
question,,How hot is it?,,,,,,,Oven
";

/// The errors, one line each.
fn wrong(format: KitFormat, text: &str) -> Vec<String> {
    let (_, wrong) = draft(format, text);
    wrong.iter().map(|one| format!("{}: {}", one.field, one.detail)).collect()
}

#[test]
fn all_formats_parse_to_the_same_kit() {
    let kit = read(KitFormat::Toml, TOML).unwrap();
    assert_eq!((kit.id.as_str(), kit.questions[0].id.as_str()), ("baker", "how-hot-is-it"));
    assert_eq!(kit.questions[0].competency, "oven");
    assert_eq!(read(KitFormat::Yaml, YAML).as_ref(), Ok(&kit));
    assert_eq!(read(KitFormat::Csv, CSV).as_ref(), Ok(&kit));
}

#[test]
fn every_built_in_kit_round_trips() {
    for kit in kits::built_in() {
        for format in KitFormat::ALL {
            let text = write(kit, format);
            let again = read(format, &text).unwrap();
            assert_eq!(again, *kit, "{format:?}\n{text}");
            assert_eq!(again.essential(), kit.essential(), "{format:?}\n{text}");
            assert!(format == KitFormat::Csv || again.code() == kit.code(), "{format:?}\n{text}");
        }
    }
}

#[test]
fn a_sheet_is_read_however_it_was_saved() {
    let kit = read(KitFormat::Csv, CSV).unwrap();
    let rows: Vec<Vec<&str>> = CSV.lines().map(|line| line.split(',').collect()).collect();
    let turned = |between: &str, end: &str| {
        let line = |row: &Vec<&str>| {
            let mut cells: Vec<&str> = row.iter().copied().chain([""; 10]).take(10).collect();
            cells.reverse();
            [cells.join(between), between.repeat(3), end.to_owned()].concat()
        };
        rows.iter().map(line).collect::<String>()
    };
    for text in [
        format!("\u{FEFF}{}\r\n\r\n", CSV.replace('\n', "\r\n")),
        turned(";", "\r\n") + ";;;;\r\n",
        turned("\t", "\r"),
        CSV.replace("level ", "Level_").replace("kind,id", " KIND ,\"Id\""),
        format!("sep=;\r\n{}", CSV.replace(',', ";")),
        format!("Exported on 3 May, by Ida\n,,\n{}", CSV.replace(',', "|")),
        CSV.replace("kind", "type").replace("name or question", "Question"),
        CSV.replace("competency,,", ",,").replace("question,,", ",,"),
        CSV.replace("competency,,Oven,,a,b,c,d,e", "Competency,,,,a,b,c,d,e, Oven "),
    ] {
        assert_eq!(read(KitFormat::Csv, &text).as_ref(), Ok(&kit), "{text}");
    }
}

#[test]
fn plain_question_list_parses_as_a_draft() {
    for text in ["What, if any, burns?\nWho bakes?", "Questions\nWhat, if any, burns?\nWho bakes?"]
    {
        let text = text.replace("What, if any, burns?", "\"What, if any, burns?\"");
        let (kit, _) = draft(KitFormat::Csv, &text);
        let texts: Vec<String> = kit.unwrap().questions.into_iter().map(|one| one.text).collect();
        assert_eq!(texts, ["What, if any, burns?", "Who bakes?"]);
        assert_eq!(wrong(KitFormat::Csv, &text), ["a row of the kind “title”: must not be empty",]);
    }
    let text = "Competency;Question\nOven;How hot?\nOven;How long?\nDough;How much?\n";
    let (kit, _) = draft(KitFormat::Csv, text);
    let kit = kit.unwrap();
    let asked: Vec<&str> = kit.questions.iter().map(|one| one.competency.as_str()).collect();
    assert_eq!(asked, ["oven", "oven", "dough"]);
    let titled = read(KitFormat::Csv, &format!("Baker\n{text}")).unwrap();
    assert_eq!(titled.role, "Baker");
    assert!(titled.competencies.iter().all(|one| one.anchors.len() == 5));
}

#[test]
fn titles_and_extra_columns_are_reported_and_are_no_questions() {
    let rows = [
        ("Night porter,\n,\nquestion,competency\nWhy nights?,Care", "Night porter", 1),
        ("Title;Porter\nRole;Porter\nFrage;Kompetenz\nWhy nights?;Care", "Porter", 2),
        ("Interview Questions\r\nWhy nights?", "", 0),
        ("Night porter questions\nWhy nights?", "Night porter questions", 1),
        ("Frage;Kompetenz\n;Einstieg\nWhy nights?;Care\nFrage;Kompetenz", "", 1),
        ("No.,Type,Question,Notes\n1,Warm-up,Why nights?,ask first", "", 3),
    ];
    for (text, title, warnings) in rows {
        let found = preview(KitFormat::Csv, text);
        let kit = found.kit.unwrap();
        let texts: Vec<&str> = kit.questions.iter().map(|one| one.text.as_str()).collect();
        assert_eq!((kit.title.as_str(), texts), (title, vec!["Why nights?"]), "{text}");
        assert_eq!(found.warnings.len(), warnings, "{text}: {:?}", found.warnings);
        assert!(found.wrong.iter().all(|one| !one.field.starts_with("row 1")), "{:?}", found.wrong);
    }
    let commented = YAML.replace("is it?", "is it? #1 to ask").replace("Baker", "Baker # the job");
    assert_eq!(read(KitFormat::Yaml, &commented), read(KitFormat::Yaml, YAML));
}

#[test]
fn questions_need_no_punctuation_and_no_known_heading() {
    for text in
        ["Maes;Cwestiwn\nGofal;Pam y nos", "Cwestiwn\nPam y nos", "Question;Exemple\nPam y nos;Oui"]
    {
        let (kit, wrong) = draft(KitFormat::Csv, text);
        let texts: Vec<String> = kit.unwrap().questions.into_iter().map(|one| one.text).collect();
        assert_eq!(texts, ["Pam y nos"]);
        assert!(wrong.iter().all(|one| one.field.contains("title")), "{wrong:?}");
    }
}

#[test]
fn the_format_is_detected_by_extension_or_first_line() {
    for (name, text, format) in [
        ("kit.TOML", "", KitFormat::Toml),
        ("kit.csv", "id = 1", KitFormat::Csv),
        ("kit.txt", "# A kit\n\nid = \"baker\"", KitFormat::Toml),
        ("", "[[questions]]", KitFormat::Toml),
        ("", "title: Baker", KitFormat::Yaml),
        ("", "{\"title\": \"Baker\"}", KitFormat::Yaml),
        ("", "sep=;\nquestion;competency", KitFormat::Csv),
        ("", "competency,question\nHeat,How?", KitFormat::Csv),
    ] {
        assert_eq!(KitFormat::detect(name, text), format, "{name} {text}");
    }
}

#[test]
fn errors_are_reported_with_their_location() {
    let rows = [
        (
            TOML,
            "title = ",
            "titel = ",
            "line 1: `titel` is not a known field; did you mean `title`?",
        ),
        (TOML, ", \"e\"]", "]", "line 6, anchors: has 4 levels but needs five"),
        (TOML, "\"c\"", "\" \"", "line 6, anchors: describe “Oven” at level 3"),
        (TOML, "text = \"How hot is it?\"", "text = []", "line 9, text: must be a single text"),
        (TOML, "text = \"How hot is it?\"", "minutes = 7.5", "line 9, minutes: must be a whole"),
        (TOML, "text = \"How hot is it?\"", "asks = \"poem\"", "line 9, asks: must be one of"),
        (TOML, "text = \"How hot is it?\"", "", "line 8, text: must not be empty"),
        (TOML, "competency = \"Oven\"", "competency = \"Salt\"", "line 10, competency: “Salt” is"),
        (TOML, "\"Baker\"", "Baker", "line 1: is not valid TOML: "),
        (YAML, "    competency: Oven\n", "", "line 7, competency: enter the competency that"),
        (YAML, "hot is it?", "hot: cold?", "line 7: has a colon inside a text; put quotes around"),
        (YAML, "How hot", "*How* hot", "line 7: has a text that begins with `*`; put quotes"),
        (YAML, "role: Baker", "role: Baker\nRole: Cook", "line 3, role: appears twice"),
        (YAML, "title: Baker", "title: A\n---\ntitle: B", "the file: has another document"),
        (YAML, YAML, "- Baker", "the file: does not look like a kit"),
        (CSV, "d,e", "d,", "row 4, column “level 5”: describe “Oven” at level 5"),
        (CSV, "?,,,,,,,Oven", "?,,,,,,,", "row 5, column “competency”: enter the competency"),
        (CSV, "?,,,", "?,note,,", "row 5, column “about”: does not apply to this kind"),
        (CSV, "title,,Baker\n", "", "a row of the kind “title”: must not be empty"),
        (CSV, "title,,Baker\n", "\n\"x\ny\"\n", "row 3, column “kind”: “x\ny” is not a row kind"),
        (CSV, "How hot", "\"How hot", "row 5: has an opening quote"),
        (
            CSV,
            "How hot is it?",
            "\"How \"hot\" is it?\"",
            "row 5: has a quote (\") inside quoted text",
        ),
        (CSV, "?,,,,,,,Oven", "?,,,,,,,Oven,x", "row 5: has more cells than there are headings"),
        (CSV, "about", "name", "row 1, column “name”: means the same as “name or question”"),
        (CSV, CSV, "a,b\nc,d", "row 1: must contain the column headings"),
        (CSV, CSV, "PK\u{3}\u{4}\u{FFFD}", "the file: is a spreadsheet"),
        (YAML, "hot is it?", "is your #1 rule?", "line 7: loses “#1 rule?”, because # starts"),
        (YAML, "hot is it?", "is the # of loaves?", "line 7: loses “# of loaves?”"),
        (YAML, "title: Baker", "title: Bäcker #2", "line 1: loses “#2”"),
        (CSV, CSV, " \n", "the file: is empty"),
        (CSV, "Oven", "\u{FFFD}", "line 4: has unreadable characters"),
    ];
    for (good, from, to, expected) in rows {
        let formats = [(TOML, KitFormat::Toml), (YAML, KitFormat::Yaml), (CSV, KitFormat::Csv)];
        let (_, format) = formats.into_iter().find(|(text, _)| *text == good).unwrap();
        let found = wrong(format, &good.replacen(from, to, 1));
        assert!(found.iter().any(|one| one.starts_with(expected)), "{expected}: {found:#?}");
    }
    let unused = CSV.replace("about", "notes");
    assert!(read(KitFormat::Csv, &unused).is_ok(), "nothing stands in that column");
    let column = CSV.replace("competency\n", "competency,prboes\n").replace("Oven\n", "Oven,x\n");
    let expected = "row 1, column “prboes”: is not a kit column; did you mean “probes”?";
    assert_eq!(wrong(KitFormat::Csv, &column)[0], expected);
}

#[test]
fn a_syntax_error_names_the_format_that_was_written() {
    for (text, expected) in [
        ("{\n  \"title\": \"Baker\"\n  \"role\": \"Baker\"\n}", ": is not valid JSON: "),
        ("{\"title\": \"Baker\"", ": is not valid JSON: "),
        ("title: [Baker", ": is not valid YAML: "),
    ] {
        let found = wrong(KitFormat::detect("kit.json", text), text);
        assert!(found[0].contains(expected), "{found:?}");
    }
}

#[test]
fn parsing_work_is_bounded_by_file_size() {
    let deep = format!("title: {}{}", "[".repeat(200), "]".repeat(200));
    let (mut steps, mut many) = (String::from("a0: &a0 [x]\n"), String::from("a0: &a0 [x]\n"));
    for n in 1..100 {
        steps += &format!("a{n}: &a{n} [*a{}]\n", n - 1);
        many += &format!("a{n}: &a{n} [{}]\n", format!("*a{}, ", n.min(6) - 1).repeat(20));
    }
    let long = format!("a: &a {}\nb: [{}]", "x".repeat(100_000), "*a, ".repeat(10_000));
    for (text, expected) in [
        (deep, "is nested too deeply"),
        (steps, "is nested too deeply"),
        (many, "expands too much"),
        (long, "expands too much"),
        ("a: &a [*a]".to_owned(), "has an alias that refers to itself"),
        ("x".repeat(FILE_BYTES_MAX + 1), "is larger than 256 KiB"),
    ] {
        let found = wrong(KitFormat::Yaml, &text);
        assert!(found.len() == 1 && found[0].contains(expected), "{expected}: {found:?}");
    }
    let wide = format!("{}question{}", "id,".repeat(50_000), "\na".repeat(50_000));
    assert!(wrong(KitFormat::Csv, &wide)[0].starts_with("row 1: has 50001 columns"));
    let found = wrong(KitFormat::Csv, &format!("question\n{}", "a\n".repeat(100_000)));
    assert!(found.iter().any(|one| one.contains("there are 100000 but at most 50 are allowed")));
    let names: String = (0..9_000).map(|n| format!("a{n} = 1\n")).collect();
    assert_eq!(wrong(KitFormat::Toml, &names).len(), WRONG_MAX + 1);
}

#[test]
fn generated_ids_derive_from_the_text_and_are_unique() {
    let text =
        "question,id\nWhat's “new” – today?,\nWhat's new today,\nOther,whats-new-today-2\n!,\n";
    let (kit, _) = draft(KitFormat::Csv, text);
    let ids: Vec<String> = kit.unwrap().questions.into_iter().map(|one| one.id).collect();
    assert_eq!(ids, ["whats-new-today", "whats-new-today-3", "whats-new-today-2", "unnamed"]);
    let twice = wrong(KitFormat::Csv, "question,id\nOne two,a\nTwo three,a\n");
    assert!(twice.iter().any(|one| one.starts_with("row 3, column “id”: “a” is already used")));
}

#[test]
fn minutes_may_have_a_unit_or_a_zero_fraction() {
    let (kit, _) = draft(KitFormat::Csv, "question;minutes\nWhy?;7.0\nHow?;7,00\nWho?;7 min");
    let minutes: Vec<_> = kit.unwrap().questions.iter().map(|one| one.minutes).collect();
    assert_eq!(minutes, [Some(7); 3]);
}

#[test]
fn one_cell_may_hold_several_texts() {
    let head = "question,looks for,focus,probes\n";
    let row = "Why?,a | b|c,\"heat, salt\",\"- How?\n• Who?\n\"\n";
    let (kit, _) = draft(KitFormat::Csv, &[head, row].concat());
    let question = kit.unwrap().questions.remove(0);
    assert_eq!(question.looks_for, ["a", "b", "c"]);
    assert_eq!(question.focus, ["heat", "salt"]);
    assert_eq!(question.probes, ["How?", "Who?"]);
}

#[test]
fn line_endings_do_not_change_a_kit() {
    let toml = "example = \"\"\"a\nb\"\"\"\ncode.python.starter = \"\"\"\nif a:\n  b\"\"\"\n";
    let yaml = "    example: |\n      a\n      b\n    code:\n      python: \"if a:\\r\\n  b\"\n";
    for (file, starter) in [
        (format!("# A kit\n{TOML}{toml}"), Some("if a:\n  b")),
        (format!("{TOML}{}", toml.replace('"', "'")), Some("if a:\n  b")),
        (format!("{YAML}{yaml}"), Some("if a:\n  b")),
        ("question,competency,example,probes\nWhy?,Oven,\"a\nb\",\"c\nd\"\n".to_owned(), None),
    ] {
        for ending in ["\r\n", "\r", "\r\r\n"] {
            let saved = file.replace('\n', ending);
            let format = KitFormat::detect("", &saved);
            let kit = draft(format, &saved).0.unwrap();
            assert_eq!(Some(&kit), draft(format, &file).0.as_ref(), "{saved:?}");
            assert_eq!(kit.questions[0].example.as_deref(), Some("a\nb"));
            assert_eq!(kit.code().values().next().map(|code| &*code["python"].starter), starter);
        }
    }
}

/// Fragments that have a special meaning in some format.
const PIECES: [&str; 55] = [
    "=1+1",
    "+",
    "-",
    "@",
    "＝",
    "'",
    "\"",
    "\"\"\"",
    "'''",
    ",",
    ";",
    "\t",
    "\r\n",
    "\r",
    "\n",
    "|",
    " | ",
    "[",
    "[\"a\"]",
    "]",
    "{",
    "}",
    ": ",
    " #",
    "- ",
    "&a",
    "*a",
    "!",
    "%",
    "`",
    "~",
    "null",
    "yes",
    "007",
    "1e3",
    "---",
    "...",
    "\\",
    "\\n",
    "<<",
    "?",
    " ",
    "\u{A0}",
    "\u{85}",
    "\u{2028}",
    "\u{FEFF}",
    "\u{7F}",
    "\u{1B}",
    "é",
    "😀",
    "a",
    "Tell me ",
    "2024-01-01",
    "•",
    ".",
];

fn hostile() -> impl Strategy<Value = String> {
    let pieces = prop::collection::vec(prop::sample::select(PIECES.to_vec()), 1..6);
    prop_oneof![3 => pieces.prop_map(|pieces| pieces.concat()), 1 => "[^\0\u{FFFD}]{1,40}"]
}

fn kit() -> impl Strategy<Value = Kit> {
    let texts = || prop::collection::vec(hostile(), 0..4);
    let levels = prop::collection::vec(hostile(), 5);
    let competencies = prop::collection::vec((hostile(), hostile(), levels), 1..4);
    let asks = prop::option::of(prop::sample::select(QuestionType::ALL.to_vec()));
    let rubric = (texts(), prop::option::of(hostile()), prop::option::of(hostile()), texts());
    let minutes = prop::option::of(1..30_u32);
    let question = (hostile(), texts(), texts(), texts(), minutes, asks, rubric);
    let questions = prop::collection::vec(question, 1..4);
    let own = (hostile(), hostile(), hostile(), 0..3_u32, any::<bool>());
    let competency =
        |(n, (name, about, anchors))| Competency { id: format!("c{n}"), name, about, anchors };
    let question = |(n, (text, looks_for, focus, probes, minutes, asks, rubric))| {
        let (follow_ups, example, reference, red_flags) = rubric;
        let (id, competency) = (format!("={n}"), "c1".to_owned());
        KitQuestion {
            id,
            text,
            competency,
            looks_for,
            focus,
            probes,
            minutes,
            asks,
            follow_ups,
            example,
            reference,
            red_flags,
            ..KitQuestion::default()
        }
    };
    (own, competencies, questions).prop_map(move |(own, competencies, questions)| {
        let (title, role, description, version, practice) = own;
        let competencies = (1..).zip(competencies).map(competency).collect();
        let questions = (1..).zip(questions).map(question).collect();
        let id = "kit".to_owned();
        Kit { id, version, title, role, description, practice, competencies, questions }
    })
}

/// The same value with line feeds in every text.
fn normalised(value: Value) -> Value {
    match value {
        Value::String(text) => with_line_feeds(&text).into(),
        Value::Array(items) => items.into_iter().map(normalised).collect(),
        Value::Object(all) => all.into_iter().map(|(key, one)| (key, normalised(one))).collect(),
        other => other,
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(100))]

    #[test]
    fn any_kit_round_trips_in_every_format(kit in kit()) {
        let wanted: Kit = serde_json::from_value(normalised(serde_json::json!(kit))).unwrap();
        for format in KitFormat::ALL {
            let text = write(&kit, format);
            let (read, _) = draft(format, &text);
            prop_assert_eq!(read.as_ref(), Some(&wanted), "{:?}\n{}", format, text);
        }
    }

    #[test]
    fn no_cell_starts_a_formula(kit in kit()) {
        let text = write(&kit, KitFormat::Csv);
        for row in delimited::parse(&text, Some(',')).unwrap().rows {
            for cell in row.cells {
                let starts = cell.trim_start().starts_with(['=', '+', '-', '@', '＝']);
                prop_assert!(!starts || cell.parse::<f64>().is_ok(), "{}", cell);
            }
        }
    }

    #[test]
    fn any_text_is_read_or_refused(text in prop_oneof![hostile(), any::<String>()]) {
        for format in KitFormat::ALL {
            let (kit, wrong) = draft(format, &text);
            prop_assert!(kit.is_some() || !wrong.is_empty());
        }
    }
}
