//! Job description parser. Extracts requirements with their weight and years of experience.

mod sections;
mod title;

use std::ops::Range;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::limit;
use sections::{Heading, Section};
use serde::{Deserialize, Serialize};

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
}

/// What a line of an ad states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Statement {
    Requirement(RequirementWeight),
    Duty,
}

/// Equal-opportunity text, application instructions and pay. No other words outweigh these.
const NEVER: &str = "equal opportunit*|equal employment|without regard|regardless of|\
    reasonable accommodation*|reasonable adjustment*|sexual orientation|national origin|\
    protected veteran*|affirmative action|not discriminate|e verify|privacy notice|privacy policy|\
    apply now|apply today|apply online|apply here|apply via|apply by|please apply|\
    to apply please|you to apply|need to apply|encouraged to apply|how to apply|your cv|\
    your resume|your application|cover letter|covering letter|closing date|shortlisted|\
    please send|please email|please contact|please submit|please note|click|contact us|\
    hear from you|https|http|www|we offer|we provide|we also offer|in return|on offer|\
    you will receive|you'll receive|you will get|you'll get|per hour|per annum|\
    based on experience|depending on experience|dependent on experience|commensurate|\
    salary range|pay range|pay rate|competitive salary|competitive pay|base salary|\
    send resume*|email resume*|submit resume*|fax resume*|send cv*|email cv*|\
    job alert*|previous instructions|above instructions|system prompt";

/// Benefits and terms. A job in insurance or payroll may ask for knowledge of them.
const BENEFITS: &str = "days of holiday|days holiday|days of vacation|days vacation|\
    annual leave|paid holiday*|paid vacation|paid time off|paid leave|paid training|parental leave|\
    sick pay|pto|401|401k|pension|health insurance|dental insurance|vision insurance|\
    life insurance|medical insurance|medical dental|stock options|gym membership|free parking|\
    free lunch*|employee discount*|staff discount*|flexible hours|flexible working|\
    flexible schedule|salary|perks|benefits package|signing bonus|sign on bonus|\
    career progression|career advancement|growth opportunities|full time position|\
    part time position|full time job|full time role";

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

/// Words of a list item. A longer paragraph without a bullet is prose.
const ITEM_WORDS_MAX: usize = 40;

pub(crate) fn read(lexicon: &Lexicon, skills: &SkillIndex, text: &str) -> Ad {
    let document = Document::read(lexicon, text);
    let lines = Lines::read(&document);
    let (hits, amounts) = (skills.find(&document, text), amounts(&document));
    let title = title::find(&lines);
    let job = JobProfile {
        title: title.as_ref().map(|at| lines.text(at)),
        complete: true,
        ..JobProfile::default()
    };
    let mut ad = Ad { job, duties: Vec::new() };
    let (mut section, mut has_items, mut needs_bullet) = (Section::Prose, false, false);
    for line in &lines.all {
        let mut line = line.clone();
        match sections::heading(&lines, &line) {
            Some(Heading::Opens(opened, rest)) => {
                (section, line.tokens.start) = (opened, rest);
                (has_items, needs_bullet) = (false, false);
            }
            Some(Heading::Field) => continue,
            None => {}
        }
        if line.tokens.is_empty() || title.as_ref() == Some(&line.tokens) {
            continue;
        }
        // Prose after a list no longer belongs to the list's heading.
        let is_item = line.is_bullet || !needs_bullet && line.paragraph_words <= ITEM_WORDS_MAX;
        needs_bullet |= line.is_bullet || has_items && !is_item;
        has_items |= is_item;
        let within = if is_item || section == Section::Ignored { section } else { Section::Prose };
        let mut found = requirement(&lines, &line.tokens, skills, &hits, &amounts);
        let words = lines.words(&line.tokens);
        match classify(&words, &line, within, &found).filter(|_| !is_boilerplate(&words, within)) {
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
        matches!(amount.unit, AmountUnit::Period(_))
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
    if is_one_word {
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
        Section::Ignored => None,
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

/// Whether a line is about benefits, the company, equal opportunity or how to apply.
fn is_boilerplate(words: &Words, section: Section) -> bool {
    let is_subject = words.has("knowledge of|experience in|experience with|experience of");
    let is_company = words.starts_with("we|we're|we've|our|at our|founded|established|since|join")
        || words.has("we are|we're|we have|we've|is a leading|is one of|our mission|company is");
    let is_addressed = words.has(SEEKS) || words.has("ideal candidate*|you must|you will need");
    words.has(NEVER)
        || words.has(BENEFITS) && !is_subject && (section != Section::Duties || words.has("days"))
        || is_company && !is_addressed
        || words.starts_with("no|if you|if this|interested|ready to|don't|come|apply to|to apply")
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
