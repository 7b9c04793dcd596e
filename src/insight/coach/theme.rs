//! Which questions ask for the same kind of story, such as one on an upset customer.
//!
//! **Invariant:** only `assets/questions/themes.toml` relates two questions, and no model does.

use std::collections::{BTreeMap, HashMap};
use std::sync::LazyLock;

use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::practice::job_ad::{JobQuestion, Origin};
use serde::Deserialize;

use crate::cv::profile::lines::Words;

/// Words of a line of an ad that has a theme. A longer one asks for several things.
const LINE_WORDS_MAX: usize = 16;

/// A kind of story.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Theme(&'static str);

/// How a question of a built-in kit relates to the themes.
#[derive(Debug, Default)]
pub struct Relation {
    /// Any story of this theme answers it.
    pub asks_for: Option<Theme>,
    /// The themes of a story that answers it.
    pub shows: Vec<Theme>,
}

/// A theme in the file, which explains the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Listed {
    questions: String,
    #[serde(default)]
    narrower: String,
    ad: Option<String>,
}

static THEMES: LazyLock<BTreeMap<String, Listed>> = LazyLock::new(|| {
    toml::from_str(include_str!("../../../assets/questions/themes.toml"))
        .expect("invariant: a test reads the file")
});

/// By `kit/question`.
static RELATIONS: LazyLock<HashMap<&'static str, Relation>> = LazyLock::new(|| {
    let mut all: HashMap<&'static str, Relation> = HashMap::new();
    for (name, listed) in &*THEMES {
        let theme = Theme(name.as_str());
        for id in listed.questions.split_whitespace() {
            all.entry(id).or_default().asks_for = Some(theme);
        }
        for id in listed.questions.split_whitespace().chain(listed.narrower.split_whitespace()) {
            all.entry(id).or_default().shows.push(theme);
        }
    }
    all
});

/// `None` if no theme lists this question of a built-in kit.
pub fn of_question(kit_id: &str, question_id: &str) -> Option<&'static Relation> {
    RELATIONS.get(format!("{kit_id}/{question_id}").as_str())
}

/// The themes whose stories answer a question that asks for an example of a line of an ad.
pub fn of_line(made: &JobQuestion) -> Vec<Theme> {
    let is_example =
        made.origin == Origin::Template && made.question.asks == Some(QuestionType::Story);
    if is_example && made.reason.is_in_ad() { named_in(&made.quote) } else { Vec::new() }
}

fn named_in(line: &str) -> Vec<Theme> {
    let words = Words::of(line);
    if words.each().count() > LINE_WORDS_MAX {
        return Vec::new();
    }

    let named = THEMES.iter().filter(|(_, it)| it.ad.as_deref().is_some_and(|ad| words.has(ad)));
    named.map(|(name, _)| Theme(name.as_str())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_question_exists_and_asks_for_one_theme_at_most() {
        let assets = concat!(env!("CARGO_MANIFEST_DIR"), "/../../assets");
        for listed in RELATIONS.keys() {
            let (kit, id) = listed.split_once('/').unwrap();
            let read = |folder| std::fs::read_to_string(format!("{assets}/{folder}/{kit}.toml"));
            let text = read("kits").unwrap() + &read("questions/roles").unwrap_or_default();
            assert!(text.contains(&format!("\nid = \"{id}\"\n")), "{listed}");
        }

        let asking = THEMES.values().flat_map(|theme| theme.questions.split_whitespace());
        assert_eq!(asking.count(), RELATIONS.values().filter(|it| it.asks_for.is_some()).count());
    }

    #[test]
    fn a_narrower_question_gives_its_story_and_takes_none() {
        let narrower = of_question("physician", "your-clinical-error").unwrap();
        let general = of_question("common-questions", "time-you-failed").unwrap();
        assert_eq!(narrower.asks_for, None);
        assert_eq!(narrower.shows.first().copied(), general.asks_for);
    }

    #[test]
    fn only_a_short_line_that_names_a_theme_has_it() {
        assert_eq!(named_in("Able to multi-task"), [Theme("several-at-once")]);
        assert!(named_in("Other duties at the discretion of the manager").is_empty());

        let long = "Greet visitors, answer the phone, sort the post, order supplies, book rooms \
            and travel, and maintain confidentiality";
        assert!(named_in(long).is_empty());
    }
}
