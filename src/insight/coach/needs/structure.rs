//! Tells an ad's headings and its closing notices by their form and their place, whatever they
//! are about.

use std::collections::BTreeSet;

use super::ad_lines::{AdLine, is_waived};
use super::small_print::is_about_applying;
use super::vocabulary::{HEADING_ENDS, LINKS, bare, is_verb};
use crate::cv::profile::job_description::{HEADING_WORDS, is_about_terms};
use crate::cv::profile::lines::{Line, Lines, Words};
use crate::text::lexicon::WordList;

/// A longer line that ends with a colon also states something of its own.
const LEAD_IN_WORDS_MAX: usize = 6;

/// A line of this many words that ends in one of [`SECTION_NAMES`] is a heading.
const HEADING_WORDS_MAX: usize = 4;

/// What a section lists, unlike "skills" or "experience", which also end a requirement.
const SECTION_NAMES: WordList = WordList::of(
    "accountabilities attributes characteristics competencies criteria duties expectations haves \
     highlights prerequisites qualification qualifications qualities requirement requirements \
     responsibilities traits",
);

/// The labels of facts about the job: "Interacts with: the sales team".
const FIELDS: &str = "interacts with|reports to|reporting to|supervisor|department|location|\
    work location|job type|duration|schedule|work schedule|shift|work setting|physical setting|\
    work environment|licensure|license|licence|note|disclaimer";

/// More sentences in a row that are no notice describe the job.
const BETWEEN_NOTICES_MAX: usize = 2;

/// An ad that states fewer things before its notices has its job among them.
const BODY_LINES_MIN: usize = 3;

/// The places in an ad that ask for nothing, as code points.
pub(super) struct Structure {
    /// The lines that only lead into a list: "Experience with these tools:".
    lead_ins: BTreeSet<u32>,
    /// Where the notices at its end begin.
    closing: Option<u32>,
}

impl Structure {
    pub(super) fn of(lines: &Lines<'_>) -> Structure {
        let is_lead_in = |line: &&Line| {
            line.tokens.len() <= LEAD_IN_WORDS_MAX
                && line.is_last
                && lines.signs_after(line.tokens.end - 1).contains(&':')
        };
        let lead_ins = lines.all.iter().filter(is_lead_in).map(|line| lines.span(&line.tokens).0);
        Structure { lead_ins: lead_ins.collect(), closing: closing(lines) }
    }

    /// Removes the lead-ins, and what stands among the closing notices.
    pub(super) fn keep_body(&self, all: &mut Vec<AdLine>) {
        all.retain(|line| !self.lead_ins.contains(&line.from));

        let Some(closing) = self.closing else { return };
        let body = all.iter().filter(|line| line.from < closing && line.reason.is_some());
        if body.count() >= BODY_LINES_MIN {
            all.retain(|line| line.from < closing);
        }
    }
}

/// The start of the notices that end an ad. No list of words has them all, but they stand together,
/// below the last list and with few other sentences between them.
fn closing(lines: &Lines<'_>) -> Option<u32> {
    let mut start = None;
    let mut others = 0;
    for line in lines.all.iter().rev() {
        if is_notice(&lines.text(&line.tokens)) {
            start = Some(lines.span(&line.tokens).0);
            others = 0;
        } else if line.is_bullet || others == BETWEEN_NOTICES_MAX {
            break;
        } else {
            others += 1;
        }
    }
    start
}

/// Whether it is about terms or applying, or the employer speaks of itself.
fn is_notice(text: &str) -> bool {
    let words = Words::of(text);
    is_about_terms(&words) || is_about_applying(text) || words.starts_with("we|we're|we've|our")
}

/// Whether a whole line asks something of the applicant, if only a condition.
pub(super) fn is_demand(text: &str) -> bool {
    let words = Words::of(text);
    !is_notice(text)
        && !is_waived(text)
        && !names_sections(text)
        && !words.starts_with("there|this|it")
        && words.each().any(|word| word.len() > 2 && word.starts_with(char::is_alphabetic))
}

/// Whether a text names sections, and so only sounds like a requirement: "Essential skills",
/// "Education, Licensing and Experience".
pub(super) fn names_sections(text: &str) -> bool {
    let is_usual = Words::of(text).each().all(|word| HEADING_WORDS.has(word) || LINKS.has(word));
    let is_titled =
        text.split(' ').all(|word| !word.starts_with(char::is_lowercase) || LINKS.has(word));

    let listed = text.to_lowercase().replace(" and ", ",");
    let names: Vec<&str> = listed.split([',', '&', '/']).map(str::trim).collect();
    let is_section = |word: &str| HEADING_ENDS.has(&bare(word));
    let ends = names.iter().filter(|name| name.rsplit(' ').next().is_some_and(is_section));
    is_usual
        || is_titled && ends.count() > 1 && names.iter().any(|name| is_section(name))
        || names_one_section(text)
}

/// "Ideal candidate attributes", but not "Gather user requirements" or "Skill in meeting criteria".
fn names_one_section(text: &str) -> bool {
    let words = Words::of(text);
    let words: Vec<&str> = words.each().collect();
    let Some((last, before)) = words.split_last() else { return false };

    let states_more = |word: &&str| is_verb(word) || matches!(*word, "in" | "of" | "to" | "with");
    words.len() <= HEADING_WORDS_MAX && SECTION_NAMES.has(last) && !before.iter().any(states_more)
}

/// Whether a whole line states a fact about the job after a label.
pub(super) fn is_field(line: &str) -> bool {
    let Some((label, _)) = line.split_once(':') else { return false };
    let label = Words::of(label);
    let label = label.each().collect::<Vec<_>>().join(" ");
    let first = label.split(" or ").next().unwrap_or_default();
    FIELDS.split('|').any(|field| field == first)
}
