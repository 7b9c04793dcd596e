//! Chooses the needs among the lines of an ad: the core duties, then the specific requirements.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::practice::job_ad::Reason;

use super::ad_lines::{AdLine, AdLines};
use super::clause::Clause;
use super::evidence::{self, Form};
use super::vocabulary::{is_general, is_opener, is_titled};
use super::{NEED_BYTES_MAX, OFFERED_MAX, READ_MAX};
use crate::cv::profile::lines::Words;
use crate::text::lexicon::stem;

/// Lines that any job could have, or that the ad only prefers, are taken only up to this number.
const READ_MIN: usize = 5;

/// An ad whose lists have this many tasks, or this many skills, gives no more from its prose, where
/// notices and the employer's praise stand.
const LISTED_MIN: usize = 3;

/// A duty that begins like this is seldom the core of a job.
const MINOR: &str = "act|acts|foster*|promot*|maintain compliance|represent*|work*|collaborat*|\
    partner*|model*|support the|serve as|serves as|refer*|notify*|help with|leads by|lead by";

/// A line that could be a need.
struct Candidate {
    text: String,
    reason: Reason,
    /// The stems of its words that are not general.
    stems: BTreeSet<String>,
    /// Whether it is taken only if the ad has too few others.
    is_filler: bool,
    /// `None` for a list item that is taken only if the ad has nothing else, such as a degree.
    form: Option<Form>,
    is_prose: bool,
    rank: i32,
}

/// The lines of an ad, the most important first.
#[derive(Default)]
pub(super) struct RankedLines {
    /// Its needs.
    pub(super) best: Vec<(String, Reason)>,
    /// Those, and then the lines that lost.
    pub(super) all: Vec<(String, Reason)>,
}

pub(super) fn rank(ad: &AdLines) -> RankedLines {
    let mut lines: Vec<&AdLine> = ad.all.iter().collect();
    lines.sort_by_key(|line| line.from);
    let mut open: Vec<Candidate> = Vec::new();
    for line in lines {
        open.extend(line.clauses().filter_map(|clause| candidate(ad, line, clause)));
    }
    keep_surest(&mut open);
    add_relevance(ad, &mut open);

    let mut ranked = RankedLines::default();
    while ranked.all.len() < OFFERED_MAX {
        let best = (0..open.len()).rev().max_by_key(|at| (!open[*at].is_filler, open[*at].rank));
        let Some(at) = best else { break };

        let taken = open.remove(at);
        open.retain(|other| !other.repeats(&taken));
        for other in &mut open {
            let is_same_kind = (other.reason == Reason::Duty) == (taken.reason == Reason::Duty);
            let shared = other.stems.intersection(&taken.stems).count() as i32;
            other.rank -= 2 * i32::from(is_same_kind) + 2 * shared;
        }

        let places = if taken.is_filler { READ_MIN } else { READ_MAX };
        if ranked.all.len() < places {
            ranked.best.push((taken.text.clone(), taken.reason));
        }
        ranked.all.push((taken.text, taken.reason));
    }
    ranked
}

/// Removes the lines with less evidence, where others make them needless.
fn keep_surest(all: &mut Vec<Candidate>) {
    if all.iter().any(|one| one.form.is_some()) {
        all.retain(|one| one.form.is_some());
    }
    for form in [Some(Form::Task), Some(Form::Skill)] {
        if all.iter().filter(|one| one.form == form && !one.is_prose).count() >= LISTED_MIN {
            all.retain(|one| one.form != form || !one.is_prose);
        }
    }
}

fn candidate(ad: &AdLines, line: &AdLine, clause: Clause) -> Option<Candidate> {
    let form = evidence::form(&clause, line);
    let Clause { text, had_subject, is_first } = clause;
    let text = with_closing_quote(text, &ad.pasted);
    let words = Words::of(&text);

    let is_item = line.is_bullet && !is_titled(&text);
    let is_usable = (form.is_some() || is_item && is_first && evidence::is_phrase(&text))
        && ad.pasted.contains(&text)
        && text.len() <= NEED_BYTES_MAX
        && (had_subject || !is_exclaimed(&text, &ad.pasted))
        && !ad.employer.is_subject_of(&text);
    if !is_usable {
        return None;
    }

    let is_task = form == Some(Form::Task);
    let opens_requirement = words.each().next().is_some_and(is_opener);
    let reason = match line.reason {
        Some(Reason::Requirement) | None if line.is_prose && is_task => Reason::Duty,
        Some(Reason::Duty) if !is_task && (had_subject || opens_requirement) => Reason::Requirement,
        reason => reason.unwrap_or(Reason::Requirement),
    };
    let stems = stems(&words);
    let count = words.each().count();
    let is_general = stems.len() < 2 && (is_task || count > 4) || stems.len() * 4 < count;
    if line.is_prose && is_general {
        return None;
    }

    let mut rank = match reason {
        Reason::Duty if is_task => 30,
        Reason::Preferred => 18,
        _ => 24,
    };
    rank += stems.len().min(4) as i32;
    rank -= 4 * i32::from(line.is_prose && had_subject);
    rank -= 5 * i32::from(!is_first);
    rank -= 7 * i32::from(words.starts_with(MINOR));
    rank -= 2 * (text.len() / 60) as i32;
    rank -= 15 * i32::from(is_general);

    let is_filler = is_general || form.is_none() || reason == Reason::Preferred;
    Some(Candidate { text, reason, stems, is_filler, form, is_prose: line.is_prose, rank })
}

/// A line ends with its last word, so it can lack the mark that closes a quotation.
fn with_closing_quote(text: String, ad: &str) -> String {
    let is_open = |(open, close): &(char, char)| text.rfind(*open) > text.rfind(*close);
    let closed = [('‘', '’'), ('“', '”')].into_iter().find(is_open);
    closed.map(|(_, mark)| format!("{text}{mark}")).filter(|it| ad.contains(it)).unwrap_or(text)
}

/// "Make every guest smile!", which is a slogan unless it is said of the applicant.
fn is_exclaimed(text: &str, ad: &str) -> bool {
    ad.contains(&format!("{text}!"))
}

fn stems(words: &Words) -> BTreeSet<String> {
    words.each().filter(|word| !is_general(word)).map(|word| stem(word).to_owned()).collect()
}

/// Prefers the first lines of a list, and those on what the title or other lines name.
fn add_relevance(ad: &AdLines, all: &mut [Candidate]) {
    let title = ad.job.title.as_ref().or(ad.sentences.first());
    let title = title.map(|title| stems(&Words::of(title))).unwrap_or_default();
    let mut lines_with: BTreeMap<String, i32> = BTreeMap::new();
    for stem in all.iter().flat_map(|one| &one.stems) {
        *lines_with.entry(stem.clone()).or_default() += 1;
    }

    let mut earlier = [0, 0];
    for one in all {
        let place = &mut earlier[usize::from(one.reason == Reason::Duty)];
        let recurring = one.stems.iter().filter(|stem| lines_with[*stem] > 2).count();
        one.rank += 3 * i32::from(!one.stems.is_disjoint(&title)) + recurring.min(3) as i32;
        one.rank -= (*place / 2).min(6);
        *place += 1;
    }
}

impl Candidate {
    /// Whether most of the particular words of the shorter one are in the other.
    fn repeats(&self, other: &Candidate) -> bool {
        let shared = self.stems.intersection(&other.stems).count();
        let (fewer, more) =
            (self.stems.len().min(other.stems.len()), self.stems.len().max(other.stems.len()));
        self.text.eq_ignore_ascii_case(&other.text)
            || shared * 3 > fewer * 2 && (shared > 1 || more < 3)
    }
}
