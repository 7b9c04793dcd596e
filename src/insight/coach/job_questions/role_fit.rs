//! Keeps those questions of a role that suit a job, the likeliest first. A role can span several
//! trades.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use greenroom_domain::interviews::kit::{Kit, KitQuestion};
use serde::Deserialize;

use super::Sources;
use super::phrases::Phrases;
use crate::coach::kit_library::words_of;
use crate::coach::nearest_kit::{Job, NO_ROLE, title_in};
use crate::coach::needs::AdLines;
use crate::engine::Engine;

/// An entry of `assets/questions/role-fit.toml`, which explains the fields.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Rule {
    pub(super) questions: String,
    speciality: bool,
    pub(super) first: String,
    title: Phrases,
    not_title: Phrases,
    ad: Phrases,
}

pub(super) static RULES: LazyLock<BTreeMap<String, Vec<Rule>>> = LazyLock::new(|| {
    toml::from_str(include_str!("../../../../assets/questions/role-fit.toml"))
        .expect("invariant: a test reads the file")
});

pub(super) fn role(
    engine: &Engine,
    sources: &Sources<'_>,
    job: Job<'_>,
    ad: &AdLines,
) -> Option<Kit> {
    let id = job.nearest(engine, sources.ad);
    let mut kit = sources.kits.iter().find(|kit| kit.id == id)?.clone();
    // The title says nothing about a role that the person chose against it.
    let is_against_title = job.role.is_some()
        && id != NO_ROLE
        && (Job { role: None, ..job }).nearest(engine, sources.ad) != id;

    let in_ad = title_in(engine, sources.ad).unwrap_or_default();
    let title = words_of(&format!("{} {in_ad}", job.title));
    let lines = ad.about_work().chain(job.needs.iter().map(|it| &*it.text));
    let all: Vec<String> = title.iter().cloned().chain(lines.flat_map(words_of)).collect();

    let mut first: Vec<&str> = Vec::new();
    for rule in RULES.get(id).into_iter().flatten() {
        if rule.is_met(&title, &all) {
            first.extend(rule.first.split_whitespace());
        } else if !is_against_title {
            kit.questions.retain(|one| rule.questions.split_whitespace().all(|id| id != one.id));
        }
    }
    kit.questions
        .sort_by_key(|one| first.iter().position(|id| *id == one.id).unwrap_or(usize::MAX));
    Some(kit)
}

/// A role's questions for a person whose job is unknown: a driver may never carry passengers.
pub(crate) fn without_specialities(kit: &Kit) -> Vec<&KitQuestion> {
    let rules = RULES.get(&kit.id).into_iter().flatten().filter(|rule| rule.speciality);
    let special: Vec<&str> = rules.flat_map(|rule| rule.questions.split_whitespace()).collect();
    kit.questions.iter().filter(|one| !special.contains(&one.id.as_str())).collect()
}

impl Rule {
    fn is_met(&self, title: &[String], all: &[String]) -> bool {
        (self.title.is_empty() || self.title.is_in(title))
            && (self.ad.is_empty() || self.ad.is_in(all))
            && !self.not_title.is_in(title)
    }
}
