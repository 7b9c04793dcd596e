//! Recognises the text of the web page that an ad was copied from.

use super::super::lines::{Line, Lines, Words};
use crate::text::lexicon::WordList;

/// Words of a label. A longer line is judged as a sentence.
const LABEL_WORDS_MAX: usize = 14;

/// Words of a value in a row such as "Leeds · Hybrid · Full-time".
const VALUE_WORDS_MAX: usize = 5;

/// Phrases that only a page has.
const LABELS: &str = "minutes ago|hour ago|hours ago|day ago|days ago|week ago|weeks ago|\
    month ago|months ago|easy apply|easily apply|quick apply|clicked apply|early applicant|\
    actively reviewing|actively recruiting|actively hiring|urgently hiring|promoted by hirer|\
    responses managed|responsive employer|your profile|your job preferences|skills match|\
    match details|try premium|reactivate premium|retry premium|alumni work*|connections work|\
    connection works|out of 5|all rights reserved|use cookies|uses cookies|accept cookies|\
    all cookies|cookie settings|cookie policy|cookie preferences|terms of use|save job|\
    this job ad|share this|save this|report this job|back to jobs|back to search|view all jobs|\
    see all jobs|more jobs|skip to|forgot password|get notified|see who|see how you|tailor my|\
    help me stand|assess how you fit|job id|requisition id|job reference|req id|reference number|\
    left to apply|page is loaded|you are here";

/// How a label begins.
const OPENINGS: &str = "sign in|sign up to|log in|posted|reposted|powered by|do you have|\
    apply for this|apply on|copyright|am i a|li|job category|job posting|\
    job requisition";

/// Labels that applicant tracking systems put on the line above their value.
const FIELDS: &str = "time type|remote type|worker type|worker sub type|employee type|job type|\
    employment type|job family|job family group|job function|job category|career area|\
    scheduled weekly hours|weekly hours|work shift|primary location|additional locations|\
    management level|travel required|posting end date|work authorisation|work authorization";

/// Links that begin the footer of a page.
const FOOTERS: &str = "report job|report this job|hiring lab|career advice|browse jobs|follow us|\
    talent solutions|community guidelines|hiring insights|job activity|show less|see less";

/// A line that consists of these words and numbers is a button, a counter or a tag.
const BUTTONS: WordList = WordList::of(
    "all among applicant applicants applications applied apply associate be contract director \
     employees entry first follow followers full home hybrid internship job jobs less level \
     message mid more new now on onsite options over part permanent print promoted read remote \
     report reviews save saved search see senior share show site temporary the time verified view \
     viewed views",
);

/// The headings with which job boards introduce the employer's own text.
const AD_STARTS: &str = "about the job|full job description";

/// The headings with which a page goes on below the ad.
const AD_ENDS: &str = "similar jobs|related jobs|recommended jobs|more jobs|other jobs|\
    people also viewed|similar searches|jobs you may|you may also like|you might also like|\
    seniority level|meet the hiring team|people you can reach|referrals increase|set alert for|\
    show more show less|apply for this job|employer questions|application question*|\
    benefits found in|job search faster|unlock hiring insights|see how you compare|\
    explore other jobs|company and salary information|looking for talent";

/// The index of the first line of the ad itself.
pub(super) fn ad_start(lines: &Lines<'_>) -> usize {
    let words = |line: &Line| lines.words(&line.tokens);
    let starts = |line: &Line| line.tokens.len() == 3 && words(line).has(AD_STARTS);
    let has_labels = |at: &usize| {
        let is_page = |line: &Line| line.tokens.len() <= LABEL_WORDS_MAX && words(line).has(LABELS);
        lines.all[..*at].iter().any(is_page)
    };
    lines.all.iter().position(starts).filter(has_labels).unwrap_or(0)
}

/// Whether the page's own text begins at this line, if the ad is above it.
pub(super) fn ends_ad(line: &Line, words: &Words) -> bool {
    line.is_first && line.tokens.len() <= LABEL_WORDS_MAX && words.starts_with(AD_ENDS)
        || is_one_of(words, FOOTERS)
}

fn is_one_of(words: &Words, phrases: &str) -> bool {
    phrases.split('|').any(|phrase| phrase.split(' ').eq(words.each()))
}

/// Whether the line at `at` is a label such as "Worker Type", or the value below one.
pub(super) fn is_field(lines: &Lines<'_>, at: usize) -> bool {
    let is_short = |line: &Line| line.tokens.len() <= VALUE_WORDS_MAX;
    let is_label = |line: &Line| {
        is_short(line) && !line.is_bullet && is_one_of(&lines.words(&line.tokens), FIELDS)
    };
    is_short(&lines.all[at]) && lines.all[at.saturating_sub(1)..=at].iter().any(is_label)
}

/// Whether a line is a button, a counter, a date or another label of the page.
pub(super) fn is_label(line: &Line, words: &Words) -> bool {
    let is_button = |word: &str| BUTTONS.has(word) || word.starts_with(|c: char| c.is_numeric());
    line.tokens.len() <= LABEL_WORDS_MAX
        && (words.has(LABELS)
            || words.starts_with(OPENINGS) && !words.starts_with("li ion")
            || words.each().all(is_button))
}

/// Whether a line is a short value after a dot in the middle of a row.
pub(super) fn is_row_value(lines: &Lines<'_>, line: &Line) -> bool {
    let gap = lines.gap(line.tokens.start);
    line.tokens.start > 0
        && line.tokens.len() <= VALUE_WORDS_MAX
        && !gap.iter().any(|c| matches!(c, '\n' | ':'))
        && gap.iter().any(|c| matches!(c, '·' | '•' | '∙'))
}
