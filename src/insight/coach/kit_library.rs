//! The built-in questions as a library for kits, each with a competency and its rating levels.

use std::cmp::Reverse;
use std::sync::LazyLock;

use greenroom_domain::interviews::kit::{Competency, Kit, KitQuestion};
use greenroom_domain::limit;
use serde::Deserialize;

use super::BankQuestion;
use super::practice_plan::COMMON_KIT;

/// The kit whose questions suit every job.
const ANY_JOB_KIT: &str = "any-job";

/// The competency of questions about the needs of a job.
pub(super) const JOB_SKILLS: &str = "job-skills";

/// Minutes for a question that states none: an example and its follow-ups.
const MINUTES: u32 = 6;

/// The same for a common question, which has a short answer.
const COMMON_MINUTES: u32 = 4;

/// A search word keeps at least this many bytes when its ending is dropped.
const STEM_BYTES_MIN: usize = 4;

/// `assets/questions/competencies.toml`, which explains the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CompetencyFile {
    groups: Vec<Group>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Group {
    #[serde(default)]
    questions: Vec<String>,
    competency: Competency,
}

static GENERAL: LazyLock<CompetencyFile> = LazyLock::new(|| {
    toml::from_str(include_str!("../../../assets/questions/competencies.toml"))
        .expect("invariant: a test reads the file")
});

/// A question that is ready to be added to a kit.
#[derive(Clone, Debug)]
pub struct LibraryEntry<'a> {
    /// It has minutes and probes.
    pub question: KitQuestion,
    /// What it assesses.
    pub competency: &'a Competency,
    /// The kit of its trade. `None` if it suits any job.
    pub trade: Option<&'a Kit>,
}

impl<'a> LibraryEntry<'a> {
    fn new(mut question: KitQuestion, competency: &'a Competency, trade: Option<&'a Kit>) -> Self {
        question.competency.clone_from(&competency.id);
        question.minutes = question.minutes.or(Some(MINUTES));
        if question.probes.is_empty() {
            question.probes = question.follow_ups.iter().take(limit::PROBES_MAX).cloned().collect();
        }
        LibraryEntry { question, competency, trade }
    }

    /// The entry for a question about a need.
    pub(super) fn for_need(question: KitQuestion) -> Option<Self> {
        let question = KitQuestion { id: "need".to_owned(), ..question };
        Some(Self::new(question, general(JOB_SKILLS)?, None))
    }

    fn of_kit(kit: &'a Kit, question: &KitQuestion) -> Option<Self> {
        let name = format!("{}/{}", kit.id, question.id);
        let minutes = question.minutes.or((kit.id == COMMON_KIT).then_some(COMMON_MINUTES));
        let question = KitQuestion { minutes, ..question.clone() };
        if let Some(group) = GENERAL.groups.iter().find(|group| group.questions.contains(&name)) {
            return Some(Self::new(question, &group.competency, None));
        }
        let competency = kit.competencies.iter().find(|one| one.id == question.competency)?;
        let is_general = kit.id == ANY_JOB_KIT || kit.id == COMMON_KIT;
        Some(Self::new(question, competency, (!is_general).then_some(kit)))
    }

    fn of_bank(one: BankQuestion) -> Option<Self> {
        let competency = general(&one.competency)?;
        let question = KitQuestion {
            id: one.id,
            text: one.text,
            looks_for: one.looks_for,
            follow_ups: one.follow_ups,
            example: one.example,
            reference: one.reference,
            red_flags: one.red_flags,
            ..KitQuestion::default()
        };
        Some(Self::new(question, competency, None))
    }
}

fn general(id: &str) -> Option<&'static Competency> {
    GENERAL.groups.iter().map(|group| &group.competency).find(|one| one.id == id)
}

/// The questions of the bank, then those of the kits.
pub fn entries<'a>(kits: &'a [Kit], bank: &[BankQuestion]) -> Vec<LibraryEntry<'a>> {
    let mut all: Vec<LibraryEntry<'a>> =
        bank.iter().cloned().filter_map(LibraryEntry::of_bank).collect();
    for kit in kits {
        all.extend(kit.questions.iter().filter_map(|one| LibraryEntry::of_kit(kit, one)));
    }
    all
}

/// The entries that have every word in their question, competency, keywords or kit title. Matches
/// in the first two come first, and among them the questions for any job.
pub fn search<'a>(mut all: Vec<LibraryEntry<'a>>, text: &str) -> Vec<LibraryEntry<'a>> {
    let words = words_of(text);
    let count = |text: &str| {
        let own = words_of(text);
        words.iter().filter(|word| own.iter().any(|one| one.starts_with(stem(word)))).count()
    };
    let shown = |one: &LibraryEntry<'_>| format!("{} {}", one.question.text, one.competency.name);
    all.retain(|one| {
        let kit = one.trade.map_or("", |kit| kit.title.as_str());
        let (id, focus) = (&one.competency.id, one.question.focus.join(" "));
        count(&format!("{} {kit} {id} {focus}", shown(one))) == words.len()
    });
    all.sort_by_cached_key(|one| (Reverse(count(&shown(one))), one.trade.is_some()));
    all
}

/// The words of a text, in lower case.
pub(super) fn words_of(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect()
}

fn stem(word: &str) -> &str {
    let mut rests = ["ies", "ing", "ed", "es", "s"].iter().filter_map(|end| word.strip_suffix(end));
    rests.find(|rest| rest.len() >= STEM_BYTES_MIN).unwrap_or(word)
}
