//! Rule: every built-in question kit has the keys that the domain reads, and no others. So has
//! the code of its questions, which is in a file of the same name under `code/`.

use toml::{Table, Value};

use super::tree::Violation;

/// The keys of a kit, a competency and a question. Those with `?` are optional.
const KIT: &[&str] =
    &["id", "version", "title", "role", "description", "competencies", "questions"];
const COMPETENCY: &[&str] = &["id", "name", "about", "anchors"];
const QUESTION: &[&str] = &[
    "id",
    "text",
    "competency",
    "looks_for?",
    "focus?",
    "probes",
    "minutes",
    "asks?",
    "follow_ups?",
    "example?",
    "reference?",
    "red_flags?",
];

/// The keys of a question's code in one language.
const TEMPLATE: &[&str] = &["starter", "tests", "solution"];

const LEVELS: usize = 5;
const QUESTIONS_MIN: usize = 6;

/// A kit must fit a one-hour interview.
const MINUTES_MAX: i64 = 60;

/// Finds all violations in one kit.
pub(crate) fn check(path: &str, text: &str) -> Vec<Violation> {
    let mut wrong = Vec::new();
    match text.parse::<Table>() {
        Ok(kit) => check_kit(path, &kit, &mut wrong),
        Err(error) => wrong.push(format!("is not valid TOML: {error}")),
    }
    wrong.into_iter().map(|text| Violation::new(path, 0, text)).collect()
}

/// Finds all violations in the code of one kit.
pub(crate) fn check_code(path: &str, text: &str, kit: &str) -> Vec<Violation> {
    let mut wrong = Vec::new();
    match (text.parse::<Table>(), kit.parse::<Table>()) {
        (Ok(code), Ok(kit)) => check_templates(&code, &kit, &mut wrong),
        (Err(error), _) | (_, Err(error)) => wrong.push(format!("is not valid TOML: {error}")),
    }
    wrong.into_iter().map(|text| Violation::new(path, 0, text)).collect()
}

fn check_templates(code: &Table, kit: &Table, wrong: &mut Vec<String>) {
    let questions = tables(kit, "questions");
    let ids: Vec<&str> = questions.iter().filter_map(|one| one.get("id")?.as_str()).collect();
    for (id, languages) in code {
        let Some(languages) = languages.as_table().filter(|_| ids.contains(&id.as_str())) else {
            wrong.push(format!("`{id}` must be a table named after a question of the kit"));
            continue;
        };
        for (language, template) in languages {
            match template.as_table() {
                Some(template) => keys(&format!("{id}.{language}"), template, TEMPLATE, wrong),
                None => wrong.push(format!("`{id}.{language}` must be a table")),
            }
        }
    }
}

fn check_kit(path: &str, kit: &Table, wrong: &mut Vec<String>) {
    keys("the kit", kit, KIT, wrong);
    let name = path.rsplit('/').next().and_then(|name| name.strip_suffix(".toml"));
    if kit.get("id").and_then(Value::as_str) != name {
        wrong.push("its `id` must match the file name".to_owned());
    }
    if kit.get("version").and_then(Value::as_integer).is_none_or(|version| version < 1) {
        wrong.push("its `version` must be a positive integer".to_owned());
    }
    let competencies = tables(kit, "competencies");
    for (n, competency) in competencies.iter().enumerate() {
        keys(&format!("competencies[{n}]"), competency, COMPETENCY, wrong);
        let anchors = competency.get("anchors").and_then(Value::as_array);
        if anchors.map(Vec::len) != Some(LEVELS) {
            wrong.push(format!("competencies[{n}] must have {LEVELS} anchors"));
        }
    }
    let ids: Vec<_> = competencies.iter().map(|one| one.get("id")).collect();
    let questions = tables(kit, "questions");
    if questions.len() < QUESTIONS_MIN {
        wrong.push(format!(
            "it has {} questions and needs at least {QUESTIONS_MIN}",
            questions.len()
        ));
    }
    let minutes = questions.iter().filter_map(|one| one.get("minutes")?.as_integer()).sum::<i64>();
    if minutes > MINUTES_MAX {
        wrong.push(format!("its questions take {minutes} minutes and the limit is {MINUTES_MAX}"));
    }
    for (n, question) in questions.iter().enumerate() {
        keys(&format!("questions[{n}]"), question, QUESTION, wrong);
        if !ids.contains(&question.get("competency")) {
            wrong.push(format!("questions[{n}] names a competency that the kit does not have"));
        }
    }
}

fn keys(of: &str, table: &Table, known: &[&str], wrong: &mut Vec<String>) {
    for key in known.iter().filter(|key| !key.ends_with('?')) {
        let empty = |value: &Value| match value {
            Value::String(text) => text.trim().is_empty(),
            Value::Array(items) => items.is_empty(),
            _ => false,
        };
        if table.get(*key).is_none_or(empty) {
            wrong.push(format!("{of} lacks `{key}`"));
        }
    }
    let names: Vec<&str> = known.iter().map(|key| key.trim_end_matches('?')).collect();
    for key in table.keys().filter(|key| !names.contains(&key.as_str())) {
        wrong.push(format!("{of} has the unknown key `{key}`; is it misspelt?"));
    }
}

fn tables<'a>(kit: &'a Table, key: &str) -> Vec<&'a Table> {
    let items = kit.get(key).and_then(Value::as_array);
    items.into_iter().flatten().filter_map(Value::as_table).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kit() -> String {
        let head = "id = \"baker\"\nversion = 1\ntitle = \"Baker\"\nrole = \"Baker\"\n\
            description = \"Bakes.\"\n[[competencies]]\nid = \"oven\"\nname = \"Oven\"\n\
            about = \"Heat.\"\nanchors = [\"a\", \"b\", \"c\", \"d\", \"e\"]\n";
        let question = |n| {
            format!(
                "[[questions]]\nid = \"q{n}\"\ntext = \"What?\"\ncompetency = \"oven\"\n\
                 probes = [\"Why?\"]\nminutes = 8\n"
            )
        };
        (0..6).fold(head.to_owned(), |kit, n| kit + &question(n))
    }

    #[test]
    fn a_kit_that_breaks_a_rule_is_reported() {
        assert_eq!(check("assets/kits/baker.toml", &kit()).len(), 0);
        assert_eq!(check("assets/kits/cook.toml", &kit()).len(), 1);
        for (from, to) in [
            ("version = 1", "version = \"1\""),
            ("title = \"Baker\"", "title = \" \""),
            ("title = \"Baker\"", "titel = \"Baker\"\ntitle = \"Baker\""),
            (", \"e\"]", "]"),
            ("id = \"q1\"\n", ""),
            ("id = \"q1\"\n", "id = \"q1\"\nlook_for = []\n"),
            ("version = 1", "version = "),
            ("minutes = 8", "minutes = 21"),
            ("probes = [\"Why?\"]", "probes = []"),
        ] {
            let broken = kit().replacen(from, to, 1);
            assert_eq!(check("assets/kits/baker.toml", &broken).len(), 1, "{to}");
        }
        let broken = kit().replacen("competency = \"oven\"", "competency = \"salt\"", 1);
        assert_eq!(check("assets/kits/baker.toml", &broken).len(), 1);
        let short = kit().rsplit_once("[[questions]]").map(|(kept, _)| kept.to_owned());
        assert_eq!(check("assets/kits/baker.toml", &short.unwrap()).len(), 1);
    }

    #[test]
    fn code_that_breaks_a_rule_is_reported() {
        let code = "[q1.python]\nstarter = \"a\"\ntests = \"b\"\nsolution = \"c\"\n";
        let count = |code: &str| check_code("assets/kits/code/baker.toml", code, &kit()).len();
        assert_eq!(count(code), 0);
        for (from, to) in [
            ("q1", "q9"),
            ("tests = \"b\"\n", ""),
            ("tests = \"b\"", "tests = \"b\"\ntest = \"b\""),
            ("[q1.python]", "[q1]\nsql = \"a\"\n[q1.python]"),
            ("\"c\"", ""),
        ] {
            assert_eq!(count(&code.replacen(from, to, 1)), 1, "{to}");
        }
    }
}
