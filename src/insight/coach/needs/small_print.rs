//! Recognises the lines of an ad that no interviewer asks about: conditions, rules of the house,
//! benefits, and notices about applying. The lists are model-written.

use super::eligibility::is_eligibility;
use super::physical_demands::is_physical;
use super::vocabulary::opens_with_verb;
use crate::cv::profile::lines::Words;
use crate::text::lexicon::WordList;

/// What an employer asks of everyone, and the titles of a table's columns.
const HOUSE_RULES: &str = "other duties|extra duties|duties as assigned|miscellaneous duties|\
    miscellaneous tasks|our values|our mission|our culture|company values|company's values|\
    essential desirable";

/// Where a post stands in the organisation, as public employers put it.
const GRADING: &str = "supervision from|direction from|or designee|incumbents|this classification|\
    this class specification|will report to|you'll report to|reporting to the";

/// What an employer gives, unless the line is a task or a skill.
const PERKS: &str = "penalty rates|award rates|above award|salary packaging|work life balance|\
    uncapped|job security|weekly pay|career growth|development opportunities|\
    training opportunities|opportunities for growth|room to grow|room for growth";

/// The same, if one of [`GENEROUS`] comes just before it: "excellent staff benefits".
const REWARDS: WordList = WordList::of(
    "allowance allowances benefits bonus bonuses commission discounts earnings incentives leave \
     meals package parking pay perks rates remuneration superannuation wage wages",
);
const GENEROUS: WordList = WordList::of(
    "attractive competitive comprehensive discounted excellent fantastic free generous great \
     lucrative outstanding subsidised subsidized",
);

/// How the employer begins a promise, which sounds like a duty.
const PROMISES: &str = "enjoy a|enjoy our|earn up|earn extra|earn money|earn more|earn a|\
    get paid|grow your|build your career|take advantage|be your own|choose your|set your own|\
    make money|receive competitive|receive weekly";

/// Instructions on how to apply.
const INSTRUCTIONS: &str = "apply for this|apply at|apply through|apply in person|sign up at|\
    sign up on|sign up today|sign up here|create an account|create your|to be considered|\
    to get started";

/// What an applicant hands in. Without [`HAND_IN`], a task can be to process it.
const PAPERWORK: &str = "cover letter*|resume|résumé|cv|writing sample*|work samples|\
    of recommendation|letter of interest|references|transcripts|e verify|i 9|w 4|\
    employment eligibility|employment verification|employment application|online application|\
    application form|new hire paperwork|onboarding paperwork|social security card|\
    birth certificate|salary requirement*|salary expectation*|fingerprint*";
const HAND_IN: &str = "submit*|send|attach|upload|provide|complete|bring|present|supply|pass";

/// The words of "any other tasks as directed".
const OTHER: &str = "other|additional|any|various|miscellaneous|related|similar|ad hoc";
const TASKS: WordList =
    WordList::of("activities assignments duties functions projects responsibilities tasks");

/// A longer line has a duty of its own before those words.
const OTHER_WORDS_MAX: usize = 8;

/// How a question of an application form begins.
const FORM_QUESTIONS: &str = "are you|do you|have you|did you|can you|will you|would you|\
    which of|how many|briefly|describe your|explain your|list your|indicate your|tell us";

/// Words that show a line to be about applying.
const APPLYING: &str = "applicant*|candidates|your application*|your answers|your responses|\
    supporting statement*|personal statement*|application process|recruitment process|\
    hiring process|interview process|at interview|if you";

/// The subjects of notices to applicants. Without [`APPLYING`], they can be the job's own.
const NOTICES: &str = "adjustment*|accommodation*|disabled|disabilit*|ai|chatgpt|chatbot*|\
    artificial intelligence";

/// Whether a text states a condition, a physical demand or a rule of the house.
pub(super) fn is_condition(text: &str) -> bool {
    let words = Words::of(text);
    is_physical(text)
        || is_eligibility(text)
        || words.has(HOUSE_RULES)
        || words.has(GRADING)
        || words.starts_with("work to|works to|abide*") && words.has("standards|policies|rules")
        || words.has(PAPERWORK) && (!opens_with_verb(text) || words.starts_with(HAND_IN))
        || is_catch_all(&words)
}

fn names_benefit(words: &Words) -> bool {
    let each: Vec<&str> = words.each().collect();
    let is_praised = |at: usize| each[at.saturating_sub(2)..at].iter().any(|it| GENEROUS.has(it));
    words.has(PERKS) || (0..each.len()).any(|at| REWARDS.has(each[at]) && is_praised(at))
}

fn is_catch_all(words: &Words) -> bool {
    let ends_in_tasks = words.each().last().is_some_and(|word| TASKS.has(word));
    let is_short = words.each().count() <= OTHER_WORDS_MAX;
    words.has("duties as|tasks as|duties that may|duties which may|responsibilities as")
        || ends_in_tasks && is_short && words.has(OTHER)
}

/// Whether a whole line is a question of the form, a notice or a promise to applicants. A part of
/// it can sound like a duty: "Applicants can [request an adjustment]".
pub(super) fn is_about_applying(line: &str) -> bool {
    let words = Words::of(line);
    let is_subject = opens_with_verb(line) || words.has("experience|knowledge");
    words.starts_with(FORM_QUESTIONS)
        || words.starts_with(PROMISES)
        || words.has(INSTRUCTIONS)
        || words.each().last() == Some("apply")
        || !is_subject && words.has(NOTICES) && words.has(APPLYING)
        || !is_subject && !words.has("skills|ability|understanding") && names_benefit(&words)
}
