//! Drafts an employer's kit from a job title and an ad.
//!
//! **Invariant:** a draft has a trade's specialist question only through its nearest role.

use greenroom_domain::interviews::kit::{Competency, Kit, KitQuestion};
use greenroom_domain::practice::job_ad::Reason;

use super::job_questions::{self, Sources};
use super::kit_library::{self, JOB_SKILLS, LibraryEntry, words_of};
use super::nearest_kit::{Job, NO_ROLE, heading, title_in};
use super::needs::{self, Need};
use crate::engine::Engine;

/// The questions of the phone screen. They share the draft's first competency.
const SCREEN: [&str; 3] = ["walk-through-cv", "why-this-job", "start-date"];

/// Questions for a job that leads people, and the title words that show one.
const LEADING: [&str; 2] = ["leadership-2", "leadership-3"];
const LEADERS: [&str; 7] =
    ["supervisor", "leader", "foreman", "foreperson", "superintendent", "head", "director"];

/// Questions that complete a draft if the ad calls for too few.
const FALLBACK: [&str; 7] = [
    "proud-of",
    "problem-solving-1",
    "teamwork-1",
    "planning-3",
    "small-slip",
    "teamwork-4",
    "problem-solving-5",
];

/// The phone screen, and an interview of about 45 minutes.
const QUESTIONS_MAX: usize = SCREEN.len() + 7;

/// Places that a role's questions leave for the ad's needs.
const NEED_PLACES: usize = 2;

/// Places left for general questions without a role, if the needs could fill them all.
const GENERAL_PLACES: usize = 1;

/// One for the phone screen, and as many as an interviewer can rate after one interview.
const COMPETENCIES_MAX: usize = 6;

/// More questions on one competency would crowd out the others. The needs of a job are exempt.
const PER_COMPETENCY_MAX: usize = 3;

/// A library question that suits a job.
#[derive(Clone, Debug)]
pub struct Suggestion<'a> {
    /// The question.
    pub entry: LibraryEntry<'a>,
    /// The need that it asks about, if any.
    pub need: Option<Need>,
}

/// A drafted kit, and the questions to change it with.
#[derive(Debug)]
pub struct KitDraft<'a> {
    /// It has no id yet.
    pub kit: Kit,
    /// The id of the nearest role's kit.
    pub role: String,
    /// Those for the trade, for the ad and for any job, including the ones in the kit.
    pub suggestions: Vec<Suggestion<'a>>,
}

/// The job title to suggest: the one that the ad's parser finds, or else a short first line.
pub fn title(engine: &Engine, ad: &str) -> Option<String> {
    let first = heading(ad);
    let names_another_job =
        |found: &str| first.is_some_and(|line| has_word(line, &LEADERS) && !line.contains(found));
    let found = title_in(engine, ad).filter(|found| !names_another_job(found));
    found.or_else(|| first.map(str::to_owned))
}

fn has_word(text: &str, words: &[&str]) -> bool {
    words_of(text).iter().any(|word| words.contains(&word.as_str()))
}

/// Drafts a kit. The ad may be empty.
pub fn draft<'a>(engine: &Engine, sources: &Sources<'a>, job: Job<'_>) -> KitDraft<'a> {
    let library = kit_library::entries(sources.kits, sources.bank);
    let role = job_questions::role(engine, sources, job).filter(|kit| kit.id != NO_ROLE);
    let own: &[KitQuestion] = role.as_ref().map_or(&[], |kit| kit.questions.as_slice());

    let without_need = |entry: &LibraryEntry<'a>| Suggestion { entry: entry.clone(), need: None };
    let of_role =
        own.iter().filter_map(|it| library.iter().find(|one| one.question.text == it.text));
    let mut suggestions: Vec<Suggestion<'a>> = of_role.map(without_need).collect();

    for need in job_questions::read_ad(engine, sources.ad).needs() {
        let question = needs::question(engine, &need.text, need.reason, false).question;
        let entry = LibraryEntry::for_need(question);
        suggestions.extend(entry.map(|entry| Suggestion { entry, need: Some(need) }));
    }

    for entry in library.iter().filter(|one| one.trade.is_none()) {
        if suggestions.iter().all(|old| old.entry.question.text != entry.question.text) {
            suggestions.push(without_need(entry));
        }
    }

    let kit = choose(&suggestions, own, job.title).into_kit(job.title);
    let role = role.map_or_else(|| NO_ROLE.to_owned(), |kit| kit.id);
    KitDraft { kit, role, suggestions }
}

/// `own` has the questions of the role, if one is near.
fn choose(all: &[Suggestion<'_>], own: &[KitQuestion], title: &str) -> Selection {
    let named =
        |id: &str| all.iter().find(|one| one.entry.trade.is_none() && one.entry.question.id == id);
    let of_role = all.iter().filter(|one| own.iter().any(|it| it.text == one.entry.question.text));
    // A candidate is not rated on what the ad only prefers.
    let is_required = |need: &Need| need.reason != Reason::Preferred;
    let on_needs = all.iter().filter(|one| one.need.as_ref().is_some_and(is_required));

    let mut chosen = Selection::default();
    chosen.fill(SCREEN.into_iter().filter_map(named), QUESTIONS_MAX);
    // In a trade with a kit, a manager often manages products, projects or accounts.
    if has_word(title, &LEADERS)
        || own.is_empty() && words_of(title).last().is_some_and(|word| word == "manager")
    {
        chosen.fill(LEADING.into_iter().filter_map(named), QUESTIONS_MAX);
    }

    chosen.fill(of_role.clone(), QUESTIONS_MAX - NEED_PLACES);
    chosen.fill(on_needs, QUESTIONS_MAX - if own.is_empty() { GENERAL_PLACES } else { 0 });
    chosen.fill(of_role, QUESTIONS_MAX);
    chosen.fill(FALLBACK.into_iter().filter_map(named), QUESTIONS_MAX);
    chosen
}

/// The questions that are chosen so far, by competency.
#[derive(Default)]
struct Selection {
    groups: Vec<(Competency, Vec<KitQuestion>)>,
    texts: Vec<String>,
}

impl Selection {
    /// Adds new questions until there are `count` in all.
    fn fill<'s, 'a: 's>(&mut self, from: impl Iterator<Item = &'s Suggestion<'a>>, count: usize) {
        for one in from {
            let text = &one.entry.question.text;
            if self.texts.len() < count && !self.texts.contains(text) && self.add(&one.entry) {
                self.texts.push(text.clone());
            }
        }
    }

    /// False if there is no room for the question or its competency.
    fn add(&mut self, entry: &LibraryEntry<'_>) -> bool {
        let (wanted, question) = (entry.competency, entry.question.clone());
        let is_same = |own: &Competency| own.id == wanted.id || own.name == wanted.name;
        match self.groups.iter().position(|(own, _)| is_same(own)) {
            Some(at) if self.groups[at].1.len() < PER_COMPETENCY_MAX || wanted.id == JOB_SKILLS => {
                let (own, questions) = &mut self.groups[at];
                questions.push(KitQuestion { competency: own.id.clone(), ..question });
            }
            None if self.groups.len() < COMPETENCIES_MAX => {
                self.groups.push((wanted.clone(), vec![question]));
            }
            _ => return false,
        }
        true
    }

    fn into_kit(self, title: &str) -> Kit {
        let (competencies, questions): (Vec<Competency>, Vec<Vec<KitQuestion>>) =
            self.groups.into_iter().unzip();
        let kit = Kit {
            id: String::new(),
            version: 0,
            title: title.to_owned(),
            role: title.to_owned(),
            description: String::new(),
            practice: false,
            competencies,
            questions: questions.concat(),
        };
        kit.normalized()
    }
}
