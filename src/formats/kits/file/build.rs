//! Builds a kit from the parsed tree. It keeps everything readable and reports all errors at once,
//! each with its location.

mod defaults;
mod extras;

use std::collections::{BTreeMap, BTreeSet};
use std::str::FromStr;

use greenroom_config::did_you_mean;
use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::interviews::kit::{Competency, Kit, KitQuestion};
use greenroom_domain::limit;
use icu_normalizer::ComposingNormalizerBorrowed;

pub use self::defaults::KitDefaults;
use super::prose;
use super::tree::{FileLocation, KitFileError, TreeNode, TreeValue, plain, with_line_feeds};

/// The field names. A string in place of a table sets the first field.
pub(super) const KIT: [&str; 8] =
    ["title", "id", "version", "role", "description", "practice", "competencies", "questions"];
const COMPETENCY: [&str; 4] = ["name", "id", "about", "anchors"];
const QUESTION: [&str; 14] = [
    "text",
    "id",
    "competency",
    "looks_for",
    "focus",
    "probes",
    "minutes",
    "asks",
    "follow_ups",
    "example",
    "reference",
    "red_flags",
    "code",
    "essential",
];

/// The length limit of a generated id, leaving space for a numeric suffix.
const GENERATED_ID_CHARS: usize = 56;

pub(super) fn kit(root: TreeNode, defaults: &KitDefaults) -> (Kit, Vec<KitFileError>) {
    let mut builder = KitBuilder::default();
    let [title, id, version, role, description, practice, competencies, questions] =
        builder.fields("", root, KIT);
    let most = limit::KIT_COMPETENCIES_MAX;
    let competencies = builder.items("competencies", competencies, most);
    let questions = builder.items("questions", questions, limit::QUESTIONS_AT_START_MAX);
    let mut kit = Kit {
        id: builder.text("id", id),
        version: builder.parsed("version", version, "a whole number").unwrap_or_default(),
        title: builder.text("title", title),
        role: builder.text("role", role),
        description: builder.text("description", description),
        practice: builder.boolean("practice", practice),
        competencies: Vec::new(),
        questions: Vec::new(),
    };
    for (n, node) in competencies.into_iter().enumerate() {
        kit.competencies.push(builder.competency(&format!("competencies[{n}]"), node));
    }
    for (n, node) in questions.into_iter().enumerate() {
        kit.questions.push(builder.question(n, node));
    }
    if kit.id.is_empty() {
        kit.id = generate_id(&kit.title);
    }
    if kit.competencies.is_empty() {
        defaults.fill_competency(&mut kit);
        builder.competencies_of_questions(&mut kit);
    }
    defaults.fill_role_and_levels(&mut kit);
    builder.ids("competencies", kit.competencies.iter_mut().map(|one| (&mut one.id, &*one.name)));
    builder.ids("questions", kit.questions.iter_mut().map(|one| (&mut one.id, &*one.text)));
    builder.link(&mut kit);
    builder.levels(&kit);
    builder.rules(&kit);
    (kit, builder.wrong)
}

/// Tracks the location of each field and the errors. Paths are those of [`Kit::validate`].
#[derive(Default)]
struct KitBuilder {
    places: BTreeMap<String, FileLocation>,
    paths: BTreeSet<String>,
    wrong: Vec<KitFileError>,
}

impl KitBuilder {
    fn wrong(&mut self, path: &str, why: Explanation) {
        self.paths.insert(path.to_owned());
        self.wrong.push(KitFileError::new(self.place(path), why));
    }

    /// The location of a path, or of its nearest ancestor if it is missing.
    fn place(&self, path: &str) -> FileLocation {
        let whole = path.ends_with(']') && !path.contains('.');
        let part = path.rsplit(['.', '[']).find(|part| !part.ends_with(']')).filter(|_| !whole);
        let mut around = path;
        loop {
            match (self.places.get(around), around.rfind(['.', '['])) {
                (Some(place), _) => return part.map_or(place.clone(), |part| place.part(part)),
                (None, Some(at)) => around = &around[..at],
                (None, None) if around.is_empty() => return FileLocation::default(),
                (None, None) => around = "",
            }
        }
    }

    /// A table's values in the order of `names`.
    fn fields<const N: usize>(
        &mut self,
        path: &str,
        node: TreeNode,
        names: [&str; N],
    ) -> [TreeValue; N] {
        let place = node.place;
        self.places.insert(path.to_owned(), place.clone());
        let entries = match node.value {
            TreeValue::Table(entries) => entries,
            TreeValue::Nothing => Vec::new(),
            value => vec![(names[0].to_owned(), TreeNode { place, value })],
        };
        let mut values = [const { TreeValue::Nothing }; N];
        for (name, node) in entries {
            let Some(n) = names.iter().position(|known| plain(known) == plain(&name)) else {
                let why = match did_you_mean::nearest(&name, names.into_iter()) {
                    Some(meant) => {
                        let detail =
                            format!("`{name}` is not a known field; did you mean `{meant}`?");
                        let key =
                            ErrorKey::MisspeltName { name: name.clone(), meant: meant.into() };
                        key.explain(detail)
                    }
                    None => ErrorKey::unknown_name(&name, &names).explain(format!(
                        "`{name}` is not a known field; use {}",
                        names.join(", ")
                    )),
                };
                self.wrong.push(KitFileError::new(node.place, why));
                continue;
            };
            let path =
                if path.is_empty() { names[n].to_owned() } else { [path, names[n]].join(".") };
            if self.places.insert(path.clone(), node.place).is_some() {
                self.wrong(&path, ErrorKey::Duplicate.explain("appears twice; keep only one"));
            }
            values[n] = node.value;
        }
        values
    }

    /// A list's items, up to the limit.
    fn items(&mut self, path: &str, value: TreeValue, most: usize) -> Vec<TreeNode> {
        let mut items = match value {
            TreeValue::List(items) => items,
            TreeValue::Nothing => Vec::new(),
            value => vec![TreeNode { place: self.place(path), value }],
        };
        if items.len() > most {
            let key = ErrorKey::TooMany { max: most };
            let why = key.explain(format!(
                "there are {} but at most {most} are allowed; remove some",
                items.len()
            ));
            self.wrong(path, why);
            items.truncate(most);
        }
        items
    }

    fn text(&mut self, path: &str, value: TreeValue) -> String {
        match value {
            TreeValue::Text(text) => with_line_feeds(&text),
            TreeValue::Nothing => String::new(),
            TreeValue::List(_) | TreeValue::Table(_) => {
                let detail = "must be a single text, not a list or table";
                self.wrong(path, ErrorKey::NotASingleText.explain(detail));
                String::new()
            }
        }
    }

    fn optional_text(&mut self, path: &str, value: TreeValue) -> Option<String> {
        Some(self.text(path, value)).filter(|text| !text.is_empty())
    }

    fn texts(&mut self, path: &str, value: TreeValue) -> Vec<String> {
        let items = match value {
            TreeValue::List(items) => items,
            value => vec![TreeNode { place: self.place(path), value }],
        };
        let items = items.into_iter().filter(|item| !matches!(item.value, TreeValue::Nothing));
        let item = |(n, node): (usize, TreeNode)| {
            let path = format!("{path}[{n}]");
            self.places.insert(path.clone(), node.place);
            self.text(&path, node.value)
        };
        items.enumerate().map(item).collect()
    }

    fn parsed<T: FromStr>(&mut self, path: &str, value: TreeValue, expected: &str) -> Option<T> {
        let text = self.text(path, value);
        // Spreadsheets and people write `7.0` and `7 min`.
        let number = prose::minutes(&text).map(|number| number.to_string());
        let parsed = number.as_deref().unwrap_or(text.trim()).parse().ok();
        if parsed.is_none() && !text.is_empty() {
            let key = ErrorKey::NotAWholeNumber { text: text.clone() };
            self.wrong(path, key.explain(format!("must be {expected}, not “{text}”")));
        }
        parsed
    }

    fn boolean(&mut self, path: &str, value: TreeValue) -> bool {
        let text = self.text(path, value).to_lowercase();
        if !["", "yes", "no", "true", "false"].contains(&text.as_str()) {
            let detail = format!("must be yes or no, not “{text}”");
            self.wrong(path, ErrorKey::unknown_name(&text, &["yes", "no"]).explain(detail));
        }
        text == "yes" || text == "true"
    }

    fn competency(&mut self, path: &str, node: TreeNode) -> Competency {
        let of = |name: &str| format!("{path}.{name}");
        let [name, id, about, anchors] = self.fields(path, node, COMPETENCY);
        Competency {
            id: self.text(&of("id"), id),
            name: self.text(&of("name"), name),
            about: self.text(&of("about"), about),
            anchors: self.texts(&of("anchors"), anchors),
        }
    }

    fn question(&mut self, n: usize, node: TreeNode) -> KitQuestion {
        let path = &format!("questions[{n}]");
        let of = |name: &str| format!("{path}.{name}");
        let [text, id, competency, looks_for, focus, probes, minutes, asks, rubric @ ..] =
            self.fields(path, node, QUESTION);
        let [follow_ups, example, reference, red_flags, code, essential] = rubric;
        let code = self.question_code(n, &of("code"), code);
        let looks_for = self.texts(&of("looks_for"), looks_for);
        let marks = self.essential_points(&of("essential"), essential, &looks_for);
        let mut question = KitQuestion {
            id: self.text(&of("id"), id),
            text: self.text(&of("text"), text),
            competency: self.text(&of("competency"), competency),
            looks_for,
            follow_ups: self.texts(&of("follow_ups"), follow_ups),
            example: self.optional_text(&of("example"), example),
            reference: self.optional_text(&of("reference"), reference),
            red_flags: self.texts(&of("red_flags"), red_flags),
            focus: self.texts(&of("focus"), focus),
            probes: self.texts(&of("probes"), probes),
            minutes: self.parsed(&of("minutes"), minutes, "a whole number such as 7"),
            asks: self.asks(&of("asks"), asks),
            essential: Vec::new(),
            code,
        };
        question.mark_essential(&marks);
        question
    }

    fn asks(&mut self, path: &str, value: TreeValue) -> Option<QuestionType> {
        let text = self.text(path, value);
        let parsed = QuestionType::ALL.into_iter().find(|asks| asks.name() == plain(&text));
        if parsed.is_none() && !text.is_empty() {
            let known = QuestionType::ALL.map(QuestionType::name);
            let names = known.join(", ");
            let detail = format!("must be one of {names}, not “{text}”");
            self.wrong(path, ErrorKey::unknown_name(&text, &known).explain(detail));
        }
        parsed
    }

    /// If the file defines no competencies, creates them from the names used in questions.
    fn competencies_of_questions(&mut self, kit: &mut Kit) {
        for (n, question) in kit.questions.iter().enumerate() {
            let name = question.competency.trim();
            let known = kit.competencies.iter().any(|one| plain(&one.name) == plain(name));
            if known || kit.competencies.len() == limit::KIT_COMPETENCIES_MAX {
                continue;
            }
            let place = self.place(&format!("questions[{n}].competency"));
            self.places.insert(format!("competencies[{}]", kit.competencies.len()), place);
            let (id, about, anchors) = (String::new(), String::new(), Vec::new());
            kit.competencies.push(Competency { id, name: name.to_owned(), about, anchors });
        }
        if kit.competencies.is_empty() {
            let why = ErrorKey::CompetencyRequired
                .explain("none found; enter the competency that each question assesses");
            self.wrong("competencies", why);
        }
    }

    /// Gives each item a unique id.
    fn ids<'a>(&mut self, list: &str, items: impl Iterator<Item = (&'a mut String, &'a str)>) {
        let mut taken = BTreeSet::new();
        let mut without = Vec::new();
        for (n, (id, text)) in items.enumerate() {
            if id.is_empty() {
                without.push((id, text));
            } else if !taken.insert(id.clone()) {
                let key = ErrorKey::IdTaken { id: id.clone() };
                let why = key.explain(format!("“{id}” is already used above; choose another id"));
                self.wrong(&format!("{list}[{n}].id"), why);
            }
        }
        for (id, text) in without {
            let generated = match generate_id(text) {
                generated if generated.is_empty() => "unnamed".to_owned(),
                generated => generated,
            };
            *id = generated.clone();
            let mut times = 1;
            while !taken.insert(id.clone()) {
                times += 1;
                *id = format!("{generated}-{times}");
            }
        }
    }

    /// Resolves each question's competency by id or name.
    fn link(&mut self, kit: &mut Kit) {
        let competencies = &kit.competencies;
        for (n, question) in kit.questions.iter_mut().enumerate() {
            let normalised = plain(&question.competency);
            let exact = competencies.iter().find(|one| one.id == question.competency);
            let named = || competencies.iter().find(|one| plain(&one.name) == normalised);
            let alike = || competencies.iter().find(|one| plain(&one.id) == normalised);
            let path = format!("questions[{n}].competency");
            match exact.or_else(named).or_else(alike) {
                Some(found) => question.competency.clone_from(&found.id),
                None if normalised.is_empty() => {
                    let detail = "enter the competency that this question assesses";
                    self.wrong(&path, ErrorKey::CompetencyRequired.explain(detail))
                }
                None => {
                    let names: Vec<&str> = competencies.iter().map(|one| &*one.name).collect();
                    let known = competencies.iter().map(|one| one.name.clone()).collect();
                    let name = question.competency.clone();
                    let why = ErrorKey::CompetencyNotInKit { name, known }.explain(format!(
                        "“{}” is not a competency of this kit; use one of these: {}",
                        question.competency,
                        names.join(", ")
                    ));
                    self.wrong(&path, why);
                }
            }
        }
    }

    fn levels(&mut self, kit: &Kit) {
        for (n, competency) in kit.competencies.iter().enumerate() {
            let path = format!("competencies[{n}].anchors");
            let (name, levels) = (&competency.name, competency.anchors.len());
            if levels != 5 {
                let detail = format!("has {levels} levels but needs five");
                self.wrong(&path, ErrorKey::FiveLevels.explain(detail));
            }
            for (level, anchor) in competency.anchors.iter().enumerate() {
                if anchor.trim().is_empty() {
                    let key =
                        ErrorKey::LevelRequired { competency: name.clone(), level: level + 1 };
                    let why = key.explain(format!("describe “{name}” at level {}", level + 1));
                    self.wrong(&format!("{path}[{level}]"), why);
                }
            }
        }
    }

    /// Applies the general kit rules, skipping fields that already have a more precise error.
    fn rules(&mut self, kit: &Kit) {
        for error in kit.find_problems() {
            // The id and the role are derived from the title, whose absence is already reported.
            let follows = error.field == "id" && kit.id.is_empty()
                || error.field == "role" && kit.role.is_empty();
            if !follows && !self.paths.contains(&error.field) {
                self.wrong(&error.field.clone(), error.into());
            }
        }
    }
}

/// A lower-case, hyphenated id from the start of a text.
fn generate_id(text: &str) -> String {
    // Some systems save an accent apart from its letter, where it would count as a separator.
    let text = ComposingNormalizerBorrowed::new_nfc().normalize(text);
    let letters = text.chars().flat_map(char::to_lowercase);
    let letters = letters.filter(|c| c.is_alphanumeric() || !matches!(c, '\'' | '’'));
    let letters: String = letters.map(|c| if c.is_alphanumeric() { c } else { '-' }).collect();
    let words: Vec<&str> = letters.split('-').filter(|word| !word.is_empty()).collect();
    let id: String = words.join("-").chars().take(GENERATED_ID_CHARS).collect();
    id.trim_end_matches('-').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decomposed_accents_do_not_change_a_generated_id() {
        for title in ["Gérant d’hôtel", "Ge\u{301}rant d’ho\u{302}tel"] {
            assert_eq!(generate_id(title), "gérant-dhôtel");
        }
    }
}
