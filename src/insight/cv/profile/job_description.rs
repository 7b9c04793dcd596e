//! Job description parser. Extracts requirements with their weight and years of experience.

mod boilerplate;
mod free_headings;
mod page_text;
mod sections;
mod title;
mod verbs;

use std::collections::BTreeSet;
use std::ops::Range;

pub(crate) use boilerplate::is_about_terms;
use boilerplate::is_boilerplate;
use free_headings::{begins_with_verb, is_in_duty_list};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::limit;
pub(crate) use sections::HEADING_WORDS;
use sections::{Heading, Section};
use serde::{Deserialize, Serialize};
pub(crate) use verbs::VERBS;

use super::lines::{Line, Lines, Words};
use super::skills::{SkillIndex, SkillMatch};
use crate::scoring::signals::{Amount, AmountUnit, amounts};
use crate::text::Document;
use crate::text::lexicon::Lexicon;

/// How much a requirement matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RequirementWeight {
    /// Required.
    Must,
    /// Nice to have.
    Nice,
}

/// A requirement in a job description.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Requirement {
    /// Its text.
    pub text: String,
    /// The names of the skills that it mentions.
    pub skills: Vec<String>,
    /// Years of experience required.
    pub years: Option<Milli>,
    /// How much it matters.
    pub weight: RequirementWeight,
    /// First code point.
    pub from: u32,
    /// One past the last code point.
    pub to: u32,
}

/// A parsed job description.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct JobProfile {
    /// In the order of the text.
    pub requirements: Vec<Requirement>,
    /// The first job title found.
    pub title: Option<String>,
    /// The most years that any requirement asks for.
    pub years: Option<Milli>,
    /// Whether all requirements were kept. A very long list is truncated.
    pub complete: bool,
}

/// A job ad with what questions can be asked about.
pub(crate) struct Ad {
    pub(crate) job: JobProfile,
    /// What the job involves, in the order of the text.
    pub(crate) duties: Vec<Requirement>,
    /// The first code point of each sentence outside its lists and its boilerplate.
    pub(crate) prose: BTreeSet<u32>,
}

/// What a line of an ad states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Statement {
    Requirement(RequirementWeight),
    Duty,
}

/// Phrases with which a sentence asks for something.
const ASKS: &str = "must|required|is essential|are essential|preferred|desirable|an advantage|\
    a plus|an asset|experience in|experience with|experience of|experience as|experience working|\
    years of experience|years experience|years' experience|previous experience|prior experience|\
    knowledge of|understanding of|ability to|able to|proficien*|fluen*|familiar with|\
    familiarity with|expertise in|background in|track record|skilled in|degree in|\
    bachelor*|diploma|licence|license|certification|qualification|ideal candidate*|\
    successful candidate|you have|you bring|you need|you will need|you'll need|you should|\
    you will have|you'll have|communication skills|requirements include";

/// The employer speaks of the person that it is looking for, and not of itself.
const SEEKS: &str = "looking for|seeking|seek|we need|we require|we expect|we want|hiring a*";

/// What follows a number of years that are not experience.
const OTHER_YEARS: &str = "of age|old|olds|or older|or over|ago|degree|college|contract|fixed term";

/// More years of experience than any ad asks for. They are the employer's own.
const YEARS_MAX: Milli = Milli::whole(20);

/// Words of a list item. A longer paragraph without a bullet is prose.
const ITEM_WORDS_MAX: usize = 40;

/// Words of a title that is recognised by its first word alone.
const TITLE_WORDS_MAX: usize = 3;

/// The title that [`read`] finds, without the work of reading the rest.
pub(crate) fn read_title(lexicon: &Lexicon, text: &str) -> Option<String> {
    let document = Document::read(lexicon, text);
    let lines = Lines::read(&document);
    title::find(&lines).map(|at| lines.text(&at))
}

pub(crate) fn read(lexicon: &Lexicon, skills: &SkillIndex, text: &str) -> Ad {
    let document = Document::read(lexicon, text);
    let lines = Lines::read(&document);
    let (hits, amounts) = (skills.find(&document, text), amounts(&document));
    let title = title::find(&lines).map(|at| lines.text(&at));
    let job = JobProfile { title: title.clone(), complete: true, ..JobProfile::default() };
    let mut ad = Ad { job, duties: Vec::new(), prose: BTreeSet::new() };
    let (mut section, mut has_items, mut needs_bullet) = (Section::Prose, false, false);
    let mut is_long_duty = false;
    for (at, line) in lines.all.iter().enumerate().skip(page_text::ad_start(&lines)) {
        let mut line = line.clone();
        let has_begun = !ad.duties.is_empty() || !ad.job.requirements.is_empty();
        if !line.is_bullet && title == Some(lines.text(&line.tokens)) {
            continue;
        }
        match heading(&lines, at, section, has_begun) {
            Some(Heading::Opens(opened, rest)) => {
                (section, line.tokens.start) = (opened, rest);
                (has_items, needs_bullet) = (false, false);
            }
            Some(Heading::Field | Heading::Unknown) => continue,
            None => {}
        }
        if line.tokens.is_empty()
            || is_lead_in(&lines, &line)
            || title == Some(lines.text(&line.tokens))
        {
            continue;
        }
        line.is_bullet &= section != Section::Prose || !page_text::is_row_value(&lines, &line);
        // Prose after a list no longer belongs to the list's heading.
        if line.is_first {
            is_long_duty = section == Section::Duties && begins_with_verb(&lines, &line);
        }
        let fits = is_long_duty || line.paragraph_words <= ITEM_WORDS_MAX;
        let is_item = line.is_bullet || !needs_bullet && fits;
        needs_bullet |= line.is_bullet || has_items && !is_item;
        has_items |= is_item;
        let is_closed = matches!(section, Section::Ignored | Section::Page);
        let within = match if is_item || is_closed { section } else { Section::Prose } {
            Section::Prose if !line.is_bullet && is_in_duty_list(&lines, at) => Section::Duties,
            within => within,
        };
        let mut found = requirement(&lines, &line.tokens, skills, &hits, &amounts);
        let words = lines.words(&line.tokens);
        if is_boilerplate(&words, within) {
            continue;
        }
        if within == Section::Prose && !line.is_bullet {
            ad.prose.insert(found.from);
        }
        match classify(&words, &line, within, &found) {
            None => {}
            Some(Statement::Duty) if ad.duties.len() < limit::REQUIREMENTS_MAX => {
                ad.duties.push(found);
            }
            Some(Statement::Requirement(weight))
                if ad.job.requirements.len() < limit::REQUIREMENTS_MAX =>
            {
                found.weight = weight;
                ad.job.years = ad.job.years.max(found.years);
                ad.job.requirements.push(found);
            }
            Some(_) => ad.job.complete = false,
        }
    }
    ad
}

/// What the line at `at` is, unless it is a statement. `has_begun` tells if one came before.
fn heading(lines: &Lines<'_>, at: usize, current: Section, has_begun: bool) -> Option<Heading> {
    let line = &lines.all[at];
    let words = lines.words(&line.tokens);
    let opens = |section| Heading::Opens(section, line.tokens.end);
    if has_begun && page_text::ends_ad(line, &words) {
        return Some(opens(Section::Page));
    }
    match sections::heading(lines, line) {
        Some(Heading::Unknown) | None if page_text::is_field(lines, at) => Some(Heading::Field),
        Some(Heading::Unknown) => Some(opens(free_headings::by_list(lines, at, current))),
        None if page_text::is_label(line, &words) => Some(Heading::Field),
        None => free_headings::opened(lines, at, current)
            .or_else(|| is_requirements_title(lines, line, &words).then_some(current))
            .map(opens),
        known => known,
    }
}

/// Whether a line only leads into a list, as after the label in "Skills: What you have:".
fn is_lead_in(lines: &Lines<'_>, line: &Line) -> bool {
    lines.signs_after(line.tokens.end - 1).contains(&':')
        && lines.words(&line.tokens).starts_with("what|who|this|these")
}

/// Whether a line is a title such as "Required Behaviors", which only sounds like a requirement.
fn is_requirements_title(lines: &Lines<'_>, line: &Line, words: &Words) -> bool {
    let stands_alone = line.is_first && line.is_last && !line.is_bullet;
    stands_alone
        && line.tokens.len() <= TITLE_WORDS_MAX
        && lines.is_title_case(&line.tokens)
        && words.starts_with("required|preferred|essential|desirable|desired")
        && !(line.tokens.start + 1..line.tokens.end).any(|at| lines.gap(at).contains(&':'))
}

/// A line with the skills and years that it names.
fn requirement(
    lines: &Lines<'_>,
    line: &Range<usize>,
    skills: &SkillIndex,
    hits: &[SkillMatch],
    amounts: &[Amount],
) -> Requirement {
    let mut names: Vec<String> = Vec::new();
    let first = hits.partition_point(|hit| hit.first < line.start);
    for hit in hits[first..].iter().take_while(|hit| hit.first < line.end) {
        let name = skills.name(hit.skill).to_owned();
        if !names.contains(&name) {
            names.push(name);
        }
    }
    let first = amounts.partition_point(|amount| amount.range.start < line.start);
    let mut own = amounts[first..].iter().take_while(|amount| amount.range.start < line.end);
    let years = own.find(|amount| {
        let after =
            lines.words(&(amount.range.end.min(line.end)..line.end.min(amount.range.end + 2)));
        !after.starts_with(OTHER_YEARS)
            && matches!(amount.unit, AmountUnit::Period(_))
            && lines.document.fold_at(amount.range.end - 1).starts_with("year")
    });
    let (from, to) = lines.span(line);
    let years = years.map(|amount| Milli(amount.value));
    Requirement {
        text: lines.text(line),
        skills: names,
        years,
        weight: RequirementWeight::Must,
        from,
        to,
    }
}

fn classify(
    words: &Words,
    line: &Line,
    section: Section,
    found: &Requirement,
) -> Option<Statement> {
    let is_one_word = line.tokens.len() == 1 && found.skills.is_empty() && !line.is_bullet;
    if is_one_word || found.years > Some(YEARS_MAX) && section != Section::Duties {
        return None;
    }
    let asks = words.has(ASKS);
    let required = |default| Some(Statement::Requirement(weight_in(words).unwrap_or(default)));
    let is_duty = words.has("you will|you'll|responsible for|duties include");
    match section {
        Section::Requirements(weight) => required(weight),
        Section::Duties if words.starts_with(ASKS) => required(RequirementWeight::Must),
        Section::Duties => Some(Statement::Duty),
        // An ad may end with a requirement that has no heading of its own.
        Section::Ignored if !line.is_bullet && words.has("must|you will need|ideal candidate") => {
            required(RequirementWeight::Must)
        }
        Section::Ignored | Section::Page => None,
        Section::Prose if asks => required(RequirementWeight::Must),
        Section::Prose if is_duty => Some(Statement::Duty),
        Section::Prose if !found.skills.is_empty() && (line.is_bullet || words.has(SEEKS)) => {
            // "We are looking for a marketing manager to join us" names the job.
            required(RequirementWeight::Must).filter(|_| line.is_bullet || words.has("with|who"))
        }
        Section::Prose if found.years.is_some() && (line.is_bullet || words.has("experience")) => {
            required(RequirementWeight::Must)
        }
        Section::Prose => line.is_bullet.then_some(Statement::Duty),
    }
}

fn weight_in(words: &Words) -> Option<RequirementWeight> {
    let is_waived = words.has("not required|not essential|not necessary|not needed|not mandatory");
    let is_nice = words
        .has("nice to|preferred|bonus|desirable|advantage*|optional|a plus|an asset")
        || words.starts_with("ideally|useful|preferably");
    match () {
        () if is_waived => Some(RequirementWeight::Nice),
        () if words.has("must|required|essential") => Some(RequirementWeight::Must),
        () => is_nice.then_some(RequirementWeight::Nice),
    }
}

#[cfg(test)]
mod tests;
