//! Finds the built-in role that is nearest to a job.
//!
//! **Invariant:** only the person or a job title chooses a role. The rest of an ad also describes
//! the employer and the colleagues, so it can only rule a role out, or decide between two that share
//! a title. A question of the wrong trade is worse than a general one.

mod names;
mod terms;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use greenroom_domain::interviews::kit::Kit;
use serde::Deserialize;

use self::names::Names;
use super::kit_library::words_of;
use super::needs::Need;
use super::practice_plan::{CODING_KIT, COMMON_KIT};
use crate::cv::job_titles::is_occupation;
use crate::engine::Engine;
use crate::text::lexicon::WordList;

/// The kit for a job that no role is near.
pub const NO_ROLE: &str = "any-job";

/// A trade's own kit comes before this one: a graduate nurse is a nurse.
const FIRST_JOB: &str = "first-job";

/// Nouns that name a job only together with a field.
const RANKS: WordList = WordList::of(
    "adviser advisor agent aide apprentice assistant associate attendant clerk colleague \
     consultant coordinator crew director executive hand head helper intern laborer labourer lead \
     leader manager member officer operative personnel president professional rep representative \
     specialist staff supervisor team trainee volunteer vp worker",
);

/// Ranks whose holders organise or sell a trade's work, and do not do it.
const DESK_RANKS: WordList =
    WordList::of("adviser advisor consultant coordinator rep representative");

/// Fields that end in one of these still name the trade beside a second field: "marketing and
/// loyalty manager", but not "kitchen and bath consultant".
const DEPARTMENTS: WordList = WordList::of(
    "accounting accounts admin administration catering housekeeping hr marketing payroll \
     recruitment resources sales service warehouse",
);

/// Other words of a title that say nothing about the trade.
const MODIFIERS: WordList = WordList::of(
    "1 2 3 1st 2nd 3rd casual day deputy entry experienced full general graduate i ii iii job jr \
     junior level needed night of part principal relief remote required seasonal senior shift sr \
     temporary time vacancy vice wanted weekend",
);

/// One of these joins a job to its subject.
const BEFORE_SUBJECT: WordList = WordList::of("de in of");

/// What comes before one of these is the name of an employer.
const ORGANISATIONS: WordList = WordList::of(
    "academy agency associates association co college company corp corporation council county \
     foundation group hospital inc institute limited llc llp ltd partners plc services society \
     solutions trust union university",
);

/// A line with one of these is a sentence, or the name of an employer.
const NOT_IN_HEADING: WordList =
    WordList::of("about an are as by experience is must our the we will you your");

/// No title comes after a line with one of these.
const SECTIONS: WordList =
    WordList::of("duties qualifications reports requirements responsibilities tasks");

/// The words before and after a name that show it to be the employer's.
const AROUND_EMPLOYER: [(&str, &str); 6] = [
    ("At ", ","),
    ("At ", " we "),
    ("", " is hiring"),
    ("", " is looking for"),
    ("", " is recruiting"),
    ("", " is seeking"),
];

/// The title is within this many lines, after the employer and the place.
const HEADING_LINES: usize = 3;

/// A longer line is a sentence.
const HEADING_BYTES_MAX: usize = 80;

/// A heading that names no known occupation is no title with more words, or with one of these.
const UNKNOWN_WORDS_MAX: usize = 6;
const LABELS: WordList = WordList::of("description job overview position role summary title");

/// A shorter ad says too little for a missing word to rule a role out.
const FULL_AD_WORDS_MIN: usize = 60;

/// One sign of another trade may describe the employer, as in "a school with a nursery".
const SIGNS_MIN: usize = 2;

/// An entry of `assets/questions/kit-keywords.toml`, which explains the fields.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Keywords {
    titles: Names,
    fields: Names,
    hands_on: bool,
    not: Names,
    search: Names,
    in_ad: Names,
    not_in_ad: Names,
    in_place_of: Substitute,
}

/// When a kit takes the titles of other roles that an ad has put in doubt.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Substitute {
    roles: Vec<String>,
    signs: Names,
    unless: Names,
}

static KEYWORDS: LazyLock<BTreeMap<String, Keywords>> = LazyLock::new(|| {
    toml::from_str(include_str!("../../../assets/questions/kit-keywords.toml"))
        .expect("invariant: a test reads the file")
});

/// What a person has said about a job, beside its ad.
#[derive(Clone, Copy, Debug, Default)]
pub struct Job<'a> {
    /// If it names no occupation, the title in the ad counts.
    pub title: &'a str,
    /// The id of the kit that they chose as its role.
    pub role: Option<&'a str>,
    /// What it asks for, as they have it. If there is none, the needs are read from the ad.
    pub needs: &'a [Need],
}

impl<'a> Job<'a> {
    /// The id of the role's kit, or [`NO_ROLE`].
    pub fn nearest(self, engine: &Engine, ad: &str) -> &'a str {
        let by_title = || role_in(ad, self.title).or_else(|| role_in(ad, &title_in(engine, ad)?));
        self.role.or_else(|| checked(by_title()?, ad)).unwrap_or(NO_ROLE)
    }
}

/// A title's role, unless the ad shows that the title may mean another trade. Then it is that
/// trade's role if the ad leaves no doubt, as for a teacher in a nursery.
fn checked(role: &'static str, ad: &str) -> Option<&'static str> {
    let Some(Keywords { in_ad, not_in_ad, .. }) = KEYWORDS.get(role) else { return Some(role) };
    let words = words_of(ad);
    let needs_proof = !in_ad.0.is_empty() && words.len() >= FULL_AD_WORDS_MIN;
    let is_in_doubt = needs_proof && !in_ad.is_in(&words) || not_in_ad.is_in(&words);
    if !is_in_doubt {
        return Some(role);
    }

    let takes_over = |Substitute { roles, signs, unless }: &Substitute| {
        roles.iter().any(|id| id == role)
            && signs.places(&words).count() >= SIGNS_MIN
            && !unless.is_in(&words)
    };
    KEYWORDS.iter().find(|(_, it)| takes_over(&it.in_place_of)).map(|(id, _)| id.as_str())
}

/// The kits that can be a job's role, including [`NO_ROLE`].
pub fn roles(kits: &[Kit]) -> impl Iterator<Item = &Kit> {
    kits.iter().filter(|kit| kit.id != COMMON_KIT && kit.id != CODING_KIT)
}

/// The job titles and search words of a built-in kit.
pub fn keywords(kit_id: &str) -> Vec<String> {
    let lists =
        KEYWORDS.get(kit_id).into_iter().flat_map(|it| [&it.titles, &it.fields, &it.search]);
    lists.flat_map(|names| &names.0).map(|name| name.join(" ")).collect()
}

/// The job title in an ad. A heading corrects the ad's parser, which lacks some of the roles'
/// titles and can take "Premier Cleaners" for one.
pub fn title_in(engine: &Engine, ad: &str) -> Option<String> {
    let ad = after_employer(ad);
    let parsed = engine.job_title(ad).map(|title| terms::without(&title).to_owned());
    if let Some(field) = parsed.as_deref().and_then(|title| field_above(ad, title)) {
        return Some(field.to_owned());
    }

    for line in headings(ad) {
        if parsed.as_deref().is_some_and(|title| line.contains(title) && is_title(title)) {
            return parsed;
        }
        if line.len() <= HEADING_BYTES_MAX && !line.contains(':') && is_title(line) {
            return Some(without_details(line).to_owned());
        }
    }

    // "The Tour Presenter will" confirms a heading. What the parser found lower down is less sure.
    let confirmed = heading(ad).filter(|name| {
        ad.contains(&format!("The {name} will ")) || ad.contains(&format!("As a {name},"))
    });
    confirmed.map(str::to_owned).or(parsed)
}

/// The heading, if it names the trade of a title that has no role and stands only in a sentence:
/// "Application Support" above "We are looking for an application analyst".
fn field_above<'a>(ad: &'a str, title: &str) -> Option<&'a str> {
    let has_role = |text: &str| role_of(text).is_some_and(|id| id != NO_ROLE);
    if has_role(title) || headings(ad).any(|line| line.starts_with(title)) {
        return None;
    }

    let own = words_of(title);
    let shares_word = |name: &str| words_of(name).iter().any(|word| own.contains(word));
    heading(ad).filter(|name| !name.contains(title) && shares_word(name) && has_role(name))
}

/// The part of a long heading that names the job: "[Rigger] (nights, four days a week) - Leeds".
fn without_details(line: &str) -> &str {
    if words_of(line).len() <= UNKNOWN_WORDS_MAX {
        return line;
    }
    let pieces = line.split(" - ").flat_map(|piece| piece.split(['(', ')', '|', '–', '—']));
    let pieces: Vec<&str> = pieces.map(str::trim).filter(|piece| !piece.is_empty()).collect();
    pieces.iter().find(|piece| is_title(piece)).or(pieces.first()).copied().unwrap_or(line)
}

/// The line that stands where a title would, for an occupation that no list has.
pub fn heading(ad: &str) -> Option<&str> {
    let is_label = |text: &str| words_of(text).iter().any(|word| LABELS.has(word));
    let mut lines = headings(after_employer(ad)).map(|line| match line.split_once(": ") {
        Some((label, value)) if is_label(label) => value.trim_matches(['*', ' ']),
        _ => line,
    });
    let line = lines.find(|line| !is_label(line) && !is_employer(&words_of(line)))?;
    let line = without_details(line);

    let words = words_of(line);
    let is_prose = line.ends_with(['.', '!', '?', ':', ','])
        || line.contains(": ")
        || words.iter().any(|word| NOT_IN_HEADING.has(word));
    (!is_prose && (1..=UNKNOWN_WORDS_MAX).contains(&words.len())).then_some(line)
}

/// The ad without its first line, if its text uses that line as the employer's name. The name alone
/// cannot tell "Sparkle Cleaners" from "Office Cleaners".
fn after_employer(ad: &str) -> &str {
    let is_hiring = |name: &&str| {
        AROUND_EMPLOYER.iter().any(|(before, after)| ad.contains(&format!("{before}{name}{after}")))
    };
    let name = headings(ad).next().filter(is_hiring);
    name.and_then(|name| ad.split_once(name)).map_or(ad, |(_, rest)| rest)
}

/// The first lines of an ad, before any list, without their pay or place of work.
fn headings(ad: &str) -> impl Iterator<Item = &str> {
    let lines = ad.lines().map(|line| line.trim().trim_matches(['#', '*', ' ']));
    let first = lines.filter(|line| !line.is_empty()).take(HEADING_LINES).take_while(|line| {
        !line.starts_with(['-', '•']) && !words_of(line).iter().any(|word| SECTIONS.has(word))
    });
    first.map(terms::without)
}

/// Whether a part of a line is the name of one job.
fn is_title(line: &str) -> bool {
    parts(line).iter().any(|part| {
        let ends_in_job = part.last().is_some_and(|word| is_occupation(word))
            || by_title(part, part).is_some_and(|(end, _)| is_neutral(&part[end..]));
        let names_job = (ends_in_job && !is_plural(part)) || is_job_with_subject(part);
        names_job && !part.iter().any(|word| NOT_IN_HEADING.has(word))
    })
}

/// Whether it is a role's title that ends in its subject: "head of sales", "lecturer in law".
fn is_job_with_subject(part: &[String]) -> bool {
    let has_subject = part.windows(2).any(|pair| {
        is_occupation(&pair[0]) && !is_plural(&pair[..1]) && BEFORE_SUBJECT.has(&pair[1])
    });
    has_subject && (by_title(part, part).is_some() || by_field(part, part).is_some())
}

fn is_plural(words: &[String]) -> bool {
    words.last().is_some_and(|word| word.ends_with('s') && !word.ends_with("ss"))
}

/// The role of a job's title. The ad's parser ends a title at a dash, so its heading may say more.
fn role_in(ad: &str, title: &str) -> Option<&'static str> {
    let heading = headings(ad).find(|line| !title.is_empty() && line.starts_with(title));
    by_subject(heading.unwrap_or(title)).or_else(|| role_of(title))
}

/// The role of a title that puts its subject second: "Senior Engineer - Civil".
fn by_subject(title: &str) -> Option<&'static str> {
    let parts = parts(title);
    let [job, subject, ..] = &parts[..] else { return None };
    let job: Vec<String> = job.iter().filter(|word| !MODIFIERS.has(word)).cloned().collect();
    if subject.is_empty() || !job.last().is_some_and(|word| is_occupation(word)) {
        return None;
    }

    // A name that is only a part of it may be an employer's: "Manager - Acme Marketing".
    let turned = [subject.as_slice(), job.as_slice()].concat();
    let is_all =
        |names: &Names, words: &[String]| names.places(words).any(|at| at == (0, words.len()));
    let is_rank = matches!(&job[..], [word] if RANKS.has(word));
    let all = parts.concat();
    let by_title = allowed(&all).find(|(_, it)| is_all(&it.titles, &turned));
    let by_field = || with_fields(&all).find(|(_, it)| is_rank && is_all(&it.fields, subject));
    by_title.or_else(by_field).map(|(id, _)| id)
}

/// The first part of a title that names an occupation decides. `None` if no part names one.
fn role_of(title: &str) -> Option<&'static str> {
    let mut parts = parts(title);
    let all = parts.concat();
    // A plural is more often an employer.
    parts.sort_by_key(|part| is_plural(part));
    let names_job = |part: &[String]| part.iter().any(|word| is_occupation(word));

    let named = parts.iter().find_map(|part| match by_title(part, &all) {
        Some((_, role)) => Some(role),
        None if !names_job(part) || is_neutral(part) || is_employer(part) => None,
        None => by_field(part, &all).or(Some(NO_ROLE)),
    });
    let role = named.or_else(|| parts.iter().find_map(|part| by_field(part, &all)));

    let is_first_job = allowed(&all).any(|(id, it)| id == FIRST_JOB && it.titles.is_in(&all));
    match role {
        None | Some(NO_ROLE) if is_first_job => Some(FIRST_JOB),
        _ => role.or(names_job(&all).then_some(NO_ROLE)),
    }
}

/// The words of each part of a title, without the employer or the superior at its end.
fn parts(title: &str) -> Vec<Vec<String>> {
    let title = terms::without(title).to_lowercase();
    let mut title = title.replace('&', " and ").replace("co-ordinator", "coordinator");
    for end in [" at ", " to ", "@"] {
        title.truncate(title.find(end).unwrap_or(title.len()));
    }
    for separator in [" -", "- ", " for ", " with "] {
        title = title.replace(separator, "|");
    }
    let parts = title.split(['|', ',', ':', '/', '(', ')', '–', '—', '·']);
    parts.map(|part| words_of(part).iter().map(|word| in_full(word).to_owned()).collect()).collect()
}

fn in_full(word: &str) -> &str {
    match word {
        "assoc" => "associate",
        "asst" => "assistant",
        "coord" => "coordinator",
        "dir" => "director",
        "engr" => "engineer",
        "exec" => "executive",
        "maint" => "maintenance",
        "mgr" | "mngr" => "manager",
        "supv" | "supvr" => "supervisor",
        other => other,
    }
}

/// The role whose title ends last in a part, and where: a "nurse recruiter" is a recruiter.
fn by_title(part: &[String], all: &[String]) -> Option<(usize, &'static str)> {
    let is_rank = |at: usize| part.get(at).is_some_and(|it| RANKS.has(it.trim_end_matches('s')));

    let mut found = Vec::new();
    for (id, keywords) in allowed(all).filter(|(id, _)| *id != FIRST_JOB) {
        found.extend(keywords.titles.places(part).map(|(start, end)| (end, end - start, true, id)));
    }
    for (id, keywords) in with_fields(all) {
        for (start, end) in keywords.fields.places(part) {
            if is_rank(end) {
                found.push((end + 1, end + 1 - start, false, id));
            } else if is_rank(end + 2) && part[end] == "and" && DEPARTMENTS.has(&part[end - 1]) {
                found.push((end + 3, 0, false, id));
            }
        }
    }

    let (end, _, _, id) = found.into_iter().max()?;
    let is_other_job = part[end..].iter().any(|word| is_occupation(word) && !RANKS.has(word));
    (!is_other_job && !is_employer(&part[end..])).then_some((end, id))
}

/// The role whose field is all that a part says about the trade: "head of marketing", "cook
/// in Leeds". Of two fields, a department comes first: "sales and customer service".
fn by_field(part: &[String], all: &[String]) -> Option<&'static str> {
    let is_alone = |(start, end): (usize, usize)| {
        let after = part[end..].split(|word| word == "in").next().unwrap_or_default();
        let has_second = || {
            matches!(after, [and, second @ ..] if and == "and" && is_field(second))
                && DEPARTMENTS.has(&part[end - 1])
        };
        is_neutral(&part[..start]) && (is_neutral(after) || has_second())
    };
    with_fields(all).find(|(_, it)| it.fields.places(part).any(is_alone)).map(|(id, _)| id)
}

/// Whether some words are one field of a role, and nothing else.
fn is_field(words: &[String]) -> bool {
    KEYWORDS.values().any(|it| it.fields.places(words).any(|at| at == (0, words.len())))
}

/// The roles that no word of a title rules out.
fn allowed(title: &[String]) -> impl Iterator<Item = (&'static str, &'static Keywords)> {
    KEYWORDS.iter().filter(move |(_, it)| !it.not.is_in(title)).map(|(id, it)| (id.as_str(), it))
}

/// Those of them that a field can choose: a "laboratory coordinator" runs no tests.
fn with_fields(title: &[String]) -> impl Iterator<Item = (&'static str, &'static Keywords)> {
    let is_at_desk = title.iter().any(|word| DESK_RANKS.has(word));
    allowed(title).filter(move |(_, it)| !(it.hands_on && is_at_desk))
}

fn is_neutral(words: &[String]) -> bool {
    words.iter().all(|word| RANKS.has(word) || MODIFIERS.has(word))
}

fn is_employer(words: &[String]) -> bool {
    words.last().is_some_and(|word| ORGANISATIONS.has(word))
}

#[cfg(test)]
mod tests;
