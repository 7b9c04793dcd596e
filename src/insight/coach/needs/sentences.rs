//! Finds the duties that the ad's parser misses, because their heading is unusual or missing.

use std::collections::BTreeSet;
use std::ops::Range;

use greenroom_domain::practice::job_ad::Reason;

use super::ad_lines::{AdLine, plain};
use super::vocabulary::{HEADING_ENDS, opens_with_verb};
use crate::cv::profile::job_description::is_about_terms;
use crate::cv::profile::lines::{Line, Lines, Words};
use crate::text::Document;

/// Lines in a row that begin with a verb, and so are a list of duties under any heading.
const RUN_MIN: usize = 3;

/// Words of a heading.
const HEADING_WORDS_MAX: usize = 4;

/// A longer line that ends with a colon also states something of its own.
const LEAD_IN_WORDS_MAX: usize = 6;

/// The headings of what the job demands of the body.
const CONDITIONS: &str = "physical|working conditions|work conditions|work environment|\
    working environment|environmental conditions|environmental factors|environmental demands|\
    mental demands|sensory demands|sensory requirements|conditions of employment|\
    employment conditions";

/// The headings of an application form, which ends an ad.
const FORM: &str = "supplemental question*|supplementary question*|screening questions|\
    application questions|agency questions";

/// A sentence with one of these is about the job, whatever its heading.
const ABOUT_JOB: &str = "responsible for|duties include|responsibilities include|in this role|\
    year of experience as|years of experience as|candidate will be expected";

/// So is one that begins like this.
const REQUIREMENT: &str = "proficiency|proficient|knowledge of|experience in|experience with|\
    extensive experience|proven experience|working knowledge|previous experience";

/// Every sentence, heading and list item of an ad.
pub(super) struct Sentences {
    /// Each with its first code point.
    all: Vec<(u32, String)>,
    /// The first code points of those with a bullet or a number.
    bullets: BTreeSet<u32>,
    /// The code points of the sections on physical demands, of the application form, and of the
    /// lines that only lead into a list: "Experience with these tools:".
    closed: Vec<Range<u32>>,
}

impl Sentences {
    pub(super) fn read(document: &Document) -> Sentences {
        let lines = Lines::read(document);
        let mut all: Vec<(u32, String)> = Vec::new();
        for line in &lines.all {
            let text = plain(&lines.text(&line.tokens));
            match all.last_mut() {
                Some((_, last)) if matches!(&**last, "St" | "Mt") => {
                    *last = format!("{last}. {text}")
                }
                _ => all.push((lines.span(&line.tokens).0, text)),
            }
        }

        let start_of = |line: &Line| lines.span(&line.tokens).0;
        let bullets = lines.all.iter().filter(|line| line.is_bullet).map(start_of).collect();
        let is_lead_in = |line: &&Line| {
            line.tokens.len() <= LEAD_IN_WORDS_MAX
                && line.is_last
                && lines.signs_after(line.tokens.end - 1).contains(&':')
        };
        let lead_ins = lines.all.iter().filter(is_lead_in).map(start_of);
        let mut closed: Vec<Range<u32>> = lead_ins.map(|from| from..from + 1).collect();

        let mut start = None;
        for (from, text) in all.iter().filter(|(_, text)| is_short(text)) {
            let words = Words::of(text);
            let last = words.each().last().unwrap_or_default();
            let is_heading = HEADING_ENDS.has(last) || matches!(last, "demands" | "experience");
            if words.starts_with(CONDITIONS) && (is_heading || !words.starts_with("physical")) {
                start = start.or(Some(*from));
            } else if is_heading {
                closed.extend(start.take().map(|start| start..*from));
            }
        }
        closed.extend(start.map(|start| start..u32::MAX));

        let form = all.iter().find(|(_, text)| is_short(text) && Words::of(text).starts_with(FORM));
        closed.extend(form.map(|(from, _)| *from..u32::MAX));
        Sentences { all, bullets, closed }
    }

    /// Whether a code point is in a place that asks for no story, as below "Physical demands".
    pub(super) fn is_closed(&self, point: u32) -> bool {
        self.closed.iter().any(|place| place.contains(&point))
    }

    /// Whether the line that begins at a code point has a bullet or a number.
    pub(super) fn has_bullet(&self, point: u32) -> bool {
        self.bullets.contains(&point)
    }

    /// The sentences that may state a duty or a requirement. `prose` has the starts of those that
    /// are in no list, and not under a heading such as "Benefits".
    pub(super) fn about_job(&self, prose: &BTreeSet<u32>) -> impl Iterator<Item = AdLine> {
        let tasks: Vec<bool> = self.all.iter().map(|(_, text)| opens_with_verb(text)).collect();

        self.all.iter().enumerate().filter_map(move |(at, (from, text))| {
            let near = &tasks[at.saturating_sub(RUN_MIN - 1)..tasks.len().min(at + RUN_MIN)];
            let is_in_run = near.windows(RUN_MIN).any(|run| run.iter().all(|is_task| *is_task));
            // A lone order is more often "Visit our website", unless it opens a section.
            let opens_section = at > 0 && !tasks[at - 1] && is_short(&self.all[at - 1].1);
            let words = Words::of(text);

            let is_beside_task = at > 0 && tasks[at - 1] || tasks.get(at + 1) == Some(&true);
            let is_described = opens_section || is_beside_task || is_third_person(&words);

            let is_about_job = if tasks[at] {
                (is_in_run || is_described && prose.contains(from)) && !words.has("you|your")
            } else {
                prose.contains(from) || words.has(ABOUT_JOB) || words.starts_with(REQUIREMENT)
            };
            (is_about_job && !is_about_terms(&words) && !self.is_closed(*from)).then(|| AdLine {
                text: text.clone(),
                reason: is_in_run.then_some(Reason::Duty),
                is_prose: !is_in_run,
                is_bullet: self.has_bullet(*from),
                is_skill_name: false,
                from: *from,
            })
        })
    }

    pub(super) fn into_texts(self) -> Vec<String> {
        self.all.into_iter().map(|(_, text)| text).collect()
    }
}

/// "Repairs the pumps", but not "Services include catering".
fn is_third_person(words: &Words) -> bool {
    let first = words.each().next().unwrap_or_default();
    first.ends_with('s') && !first.ends_with("ss") && !words.has("include|range|vary")
}

fn is_short(text: &str) -> bool {
    text.split(' ').count() <= HEADING_WORDS_MAX
}
