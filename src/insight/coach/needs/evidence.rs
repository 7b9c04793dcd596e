//! Decides whether a clause is work that a person does, or a skill that a story could show. The
//! lists are model-written.
//!
//! **Invariant:** a clause counts only if it has one of the forms here, in a place that suits the
//! form. Headings, notices and conditions have endless wordings, so they are not recognised, but
//! fail to match. A missed duty costs little, because the person can add it.

use super::ad_lines::AdLine;
use super::clause::Clause;
use super::questions::names_qualification;
use super::vocabulary::{
    LINKS, bare, is_form_of, is_general, is_opener, is_titled, is_verb, opens_with_verb,
};
use crate::cv::profile::job_description::HEADING_WORDS;
use crate::cv::profile::lines::Words;
use crate::text::lexicon::WordList;

/// Verbs that begin a condition, a rule or a promise as often as a task.
const WEAK_VERBS: WordList = WordList::of(
    "accept achieve adhere agree apply attend bring carry collaborate comply contribute \
     demonstrate display exercise follow grow hold leverage move observe obtain participate \
     partner pull qualify receive request submit uphold visit work",
);

/// Verbs that begin a task only where the ad lists duties. Among requirements they state what a
/// person must be fit or allowed to do: "Operate a keyboard", "Provide two references".
const DUTY_VERBS: WordList = WordList::of(
    "act complete drive ensure fly handle keep load maintain make meet operate own perform \
     provide read report select take type unload use utilise utilize",
);

/// Tasks whose verb alone is no evidence.
const TASK_PHRASES: &str = "carry out|carries out|carrying out|follow up|follows up|following up";

/// Verbs that name the colleagues, so that the task comes later: "Work with buyers to plan orders".
const TEAM_VERBS: WordList = WordList::of("collaborate partner work");

/// Nouns and adjectives that take the subject of a skill after them: "knowledge of", "skilled in".
const BEFORE_SUBJECT: WordList = WordList::of(
    "adept background competence competent confident experience experienced expertise familiar \
     familiarity knowledge knowledgeable proficiency proficient skill skilled skills understanding \
     versed",
);
const PREPOSITIONS: WordList = WordList::of("across as at in of using with within");

/// Nouns that can also follow their subject: "payroll experience".
const AFTER_SUBJECT: WordList = WordList::of("experience expertise knowledge proficiency skills");

/// Personal qualities that interviewers ask a story about.
const QUALITIES: &str = "attention to detail*|eye for detail|detail oriented|teamwork|team player|\
    leadership|problem solving|problem solver|time management|communicator|multitask*|multi task*|\
    work under pressure|work well under pressure|work independently|stay calm|remain calm|\
    track record";

/// Words before the noun that names a skill: "Strong written and verbal communication [skills]".
const MODIFIERS_MAX: usize = 7;

/// Words that a heading without a bullet can have, whatever its case.
const HEADING_WORDS_MAX: usize = 2;

/// Words that point elsewhere in the ad or the CV, so that the clause says nothing by itself.
const POINTERS: &str = "year|years|yrs|months|duties|responsibilities|essential functions|\
    other tasks|other projects|other work|other related|additional tasks|special projects|\
    the following|the above|this position|this role|this job|the position|the role|limited to|\
    this requirement";

/// Words with which a clause goes on after its verb, so that a later "is" has another subject.
const SUBORDINATE: WordList = WordList::of(
    "after as assure assures before check confirm ensure ensures ensuring how if once so sure that \
     until verify verifies what when where whether which while who",
);
const FINITE: WordList = WordList::of(
    "are can could does has include includes is isn't may might must offers shall should was were \
     will would",
);

/// How a clause states what is asked for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// A verb of work with its object: "Repair water pumps".
    Task,
    /// "Knowledge of customs law", "Able to plan shifts", "Kubernetes".
    Skill,
}

/// The form of a clause of `line`. `None` if nothing shows it to be a task or a skill.
pub(super) fn form(clause: &Clause, line: &AdLine) -> Option<Form> {
    let text = &clause.text;
    let words = Words::of(text);
    // Unlike in `words`, "hands-on" stays one word.
    let each: Vec<String> = text.split([' ', '/']).map(bare).filter(|it| !it.is_empty()).collect();
    let each: Vec<&str> = each.iter().map(String::as_str).collect();
    let may_be_heading = is_titled(text) || each.len() <= HEADING_WORDS_MAX;
    let is_apart = line.is_bullet && clause.is_first || clause.had_subject;
    if !is_phrase(text) || names_qualification(&words) || may_be_heading && !is_apart {
        return None;
    }

    let is_duty = clause.had_subject || !line.is_requirement();
    let has_label = text.split(' ').take(HEADING_WORDS_MAX + 1).any(|word| word.ends_with(':'));
    let is_stated = opens_with_verb(text) && !is_titled(text) && !has_label;
    if is_stated && is_task(&each, is_duty) && each.iter().any(|word| !is_general(word)) {
        return Some(Form::Task);
    }

    // Outside the requirements, other first words may be a subject: "Norvale lends expertise in".
    let is_listed = clause.had_subject || line.is_requirement() && !line.is_prose;
    let opens_plainly = each.first().is_some_and(|word| is_general(word) || is_opener(word));
    let is_stated = (is_listed || opens_plainly || words.starts_with(QUALITIES)) && is_skill(&each);
    let is_named = line.is_bullet && line.is_skill_name;
    (is_stated || is_named).then_some(Form::Skill)
}

/// Whether a text is one phrase that stands by itself, without a subject or a reader.
pub(super) fn is_phrase(text: &str) -> bool {
    let words = Words::of(text);
    let main = words.each().take_while(|word| !SUBORDINATE.has(word));

    !main.skip(1).any(|word| FINITE.has(word))
        && !words.has("i|we|we're|we'll|we've|us|you|you'll|you're|you've|your|yourself|it's")
        && !words.starts_with("this|these|there|it|they|our|if|no|not|may|might|could|would")
        && !words.has(POINTERS)
        && !text.contains(['@', '$', '£', '€', '?'])
        && !has_second_start(text)
}

/// Whether a second line begins in a text: "Stock Control Count the shelves".
fn has_second_start(text: &str) -> bool {
    let words: Vec<&str> = text.split(' ').collect();
    words.windows(3).any(|run| {
        let (before, word, after) = (bare(run[0]), bare(run[1]), bare(run[2]));
        let is_start = is_opener(&word) && run[2].starts_with(char::is_lowercase)
            || is_verb(&word) && matches!(&*after, "a" | "all" | "an" | "the")
            || is_verb(&word) && after == "and" && run[0].starts_with(char::is_uppercase)
            || is_verb(&word) && is_verb(&before) && run[2].starts_with(char::is_lowercase)
            || matches!(run[0], "experience" | "skills");
        let is_joined = LINKS.has(&before) || run[0].ends_with([',', ':']);
        is_start && run[1].starts_with(char::is_uppercase) && !is_joined
    })
}

/// Whether words begin with a verb of work and go on to its object.
fn is_task(words: &[&str], is_duty: bool) -> bool {
    let is_adverb = |word: &&&str| word.ends_with("ly") && !is_verb(word) || **word == "also";
    let words = &words[words.iter().take_while(is_adverb).count()..];
    let [verb, rest @ ..] = words else { return false };

    match rest {
        [] | ["and", _] => false,
        ["and", second, _, ..] if is_work(second) => true,
        _ if is_form_of(verb, &TEAM_VERBS) => {
            rest.iter().take(2).any(|word| *word == "with")
                && rest.windows(3).any(|run| run[0] == "to" && is_work(run[1]))
        }
        _ if is_form_of(verb, &DUTY_VERBS) => is_duty,
        _ => is_work(verb) || is_duty && begins(words, TASK_PHRASES),
    }
}

/// Whether a word is a verb that names work wherever it stands.
fn is_work(word: &str) -> bool {
    is_verb(word) && !is_form_of(word, &WEAK_VERBS) && !is_form_of(word, &DUTY_VERBS)
}

/// "Planned", "led".
pub(super) fn is_work_done(word: &str) -> bool {
    matches!(word, "built" | "led" | "run" | "sold" | "taught" | "written")
        || word.strip_suffix("ed").is_some_and(|stem| is_work(&format!("{stem}ing")))
}

/// Whether words name a skill after nothing but its modifiers.
fn is_skill(words: &[&str]) -> bool {
    let is_modifier = |word: &&&str| !LINKS.has(word) || is_article_or_conjunction(word);
    let modifiers = words.iter().take(MODIFIERS_MAX).take_while(is_modifier).count();

    (0..words.len().min(modifiers + 1)).any(|at| {
        let (before, head) = words.split_at(at);
        let is_plain = || before.iter().all(|word| is_general(word) || is_opener(word));
        match head {
            ["ability" | "able", "to", rest @ ..] => {
                is_plain() && (is_task(rest, false) || begins(rest, QUALITIES))
            }
            ["have" | "has", verb, _, ..] if at == 0 && is_work_done(verb) => true,
            [noun, link, _, ..] if BEFORE_SUBJECT.has(noun) && leads_to_subject(link) => {
                head[1..].iter().any(|word| is_subject(noun, word))
            }
            [noun, rest @ ..] if AFTER_SUBJECT.has(noun) => {
                rest.first().is_none_or(|word| LINKS.has(word))
                    && before.iter().any(|word| is_subject(noun, word))
            }
            _ => begins(head, QUALITIES) && is_plain(),
        }
    })
}

fn is_article_or_conjunction(word: &str) -> bool {
    matches!(word, "a" | "an" | "and" | "be" | "or" | "the")
}

/// "Experience [of] audits", "experience [leading] audits".
fn leads_to_subject(word: &str) -> bool {
    PREPOSITIONS.has(word) || word.ends_with("ing") && is_verb(word)
}

/// Whether a word says what a skill is about. "Communication" does so for skills, and "relevant"
/// or "essential" for nothing.
fn is_subject(noun: &str, word: &str) -> bool {
    let is_empty = HEADING_WORDS.has(word) || LINKS.has(word) || is_opener(word);
    !is_empty && (noun == "skills" || !is_general(word))
}

fn begins(words: &[&str], phrases: &str) -> bool {
    Words::of(&words.join(" ")).starts_with(phrases)
}
