//! Finds the words of a line that say what is asked for: "The clerk will [file the claims] daily".

use super::NEED_BYTES_MAX;
use super::evidence::is_work_done;
use super::vocabulary::{
    HEADING_ENDS, LINKS, bare, is_opener, is_titled, is_verb, opens_with_verb,
};
use crate::cv::job_titles::is_occupation;
use crate::cv::profile::lines::Words;
use crate::text::lexicon::WordList;

/// A clause that is no longer than this is left whole.
const SHORT_BYTES: usize = 100;

/// Words that a clause keeps when it is shortened.
const KEPT_WORDS_MIN: usize = 5;

/// Bytes that it keeps, unless it ends at one of the best places.
const KEPT_BYTES_MIN: usize = 45;

/// Words of a label before a colon or a dash, and of what has to follow it.
const LABEL_WORDS_MAX: usize = 5;
const LABELLED_WORDS_MIN: usize = 4;

/// Words of a statement that are read: far more than a need and its subject have.
const STATEMENT_WORDS_MAX: usize = 120;

/// Words of a sentence before its duty or requirement.
const SUBJECT_WORDS_MAX: usize = 24;

/// Words for the applicant or the job, beside an occupation.
const APPLICANT: WordList = WordList::of(
    "applicant applicants candidate candidates duties employee focus he holder incumbent \
     individual job person position purpose responsibilities responsibility role she someone you",
);

/// The last words of headings, with which no statement begins or ends.
const SECTIONS: WordList = WordList::of("duties qualifications requirements responsibilities");

/// The words of a number of years, beside digits.
const AMOUNTS: WordList = WordList::of(
    "a at eight five four have least min minimum more must of one or over plus possess requires \
     seven six ten than three to two",
);

/// What stands between the applicant and a duty.
const BEFORE_DUTY: &str = "will|would|shall|also|primarily|be|is|are|responsible for|\
    accountable for|tasked with|expected to|involves|involve|includes|include|\
    but are not limited to|but not limited to|to|who";

/// What stands between the applicant and a requirement.
const BEFORE_REQUIREMENT: &str = "have|has|possess|possesses|bring|brings|need|requires|with";
const MODALS: &str = "will|would|must|should|also|ideally|need to";

/// How a sentence begins that says when or where a duty is done, up to a comma.
const SETTINGS: &str = "under|as|in|when|if|reporting|with|through|on|at";

/// Where a long clause can end, from the best place.
const ENDS: [&str; 3] = [
    "including|to include|such as|in order to|to ensure|so that|in accordance with|which|while|\
     according to|\
     as well as|preferably|ideally|e.g|i.e|ensuring|in compliance with|as directed|as needed|\
     with a focus|with an emphasis|with the ability|and other",
    "by|through|using|utilizing|that|to support|to meet|to help|to achieve|to provide|to drive|\
     to maintain|to improve|and ensure|based on|related to|when|who",
    "for|within|across|with",
];

/// What only says how much a requirement matters, or when a duty is due.
const TAILS: &str = "required|preferred|essential|desirable|desired|a plus|a must|a bonus|\
    an advantage|an asset|helpful|beneficial|as needed|as required|as assigned|as necessary|\
    as directed|as requested|when needed|when necessary|but not required|etc|and more|\
    and/or|or|and";
const BEFORE_TAIL: &str = "is|are|would be|will be|strongly|highly|also|considered";

/// A part of a line.
pub(super) struct Clause {
    pub(super) text: String,
    /// Whether the sentence had the applicant as its subject, which was removed.
    pub(super) had_subject: bool,
    /// Whether it is the first of its line.
    pub(super) is_first: bool,
}

/// The statements of a line, which semicolons separate. One that stays too long is left out.
pub(super) fn of(line: &str) -> impl Iterator<Item = Clause> {
    let mut parts: Vec<Vec<&str>> = Vec::new();
    let (mut part, mut is_in_brackets) = (Vec::new(), false);
    for word in line.split(' ') {
        if part.len() < STATEMENT_WORDS_MAX {
            part.push(word);
        }
        is_in_brackets = (is_in_brackets || word.contains('(')) && !word.contains(')');
        if word.ends_with(';') && part.len() > 2 && !is_in_brackets {
            parts.push(std::mem::take(&mut part));
        }
    }

    let parts = parts.into_iter().chain([part]).enumerate();
    parts.filter_map(|(at, part)| clause(skip(&part, "and|or"), at == 0))
}

fn clause(part: &[&str], is_first: bool) -> Option<Clause> {
    let labelled = without_label(without_next_heading(without_heading(part)));
    let own = without_subject(labelled);

    let words = without_length(own.unwrap_or_else(|| without_setting(labelled)));
    let words = without_tail(shortened(without_tail(words)));
    let text = words.join(" ");
    let text = text.trim_end_matches([',', ';', ':', '.', ' ', '-', '–', '—']);
    let is_whole = text.matches('(').count() == text.matches(')').count();
    (is_whole && (1..=NEED_BYTES_MAX).contains(&text.len())).then(|| Clause {
        text: text.to_owned(),
        had_subject: own.is_some(),
        is_first,
    })
}

/// The number of words of the first phrase with which `words` begin.
fn starts(words: &[&str], phrases: &str) -> Option<usize> {
    let first = bare(words.first()?);
    let mut phrases = phrases.split('|').filter(|phrase| phrase.starts_with(&first));
    phrases.find_map(|phrase| {
        let count = phrase.split(' ').count();
        words.get(..count)?.iter().map(|word| bare(word)).eq(phrase.split(' ')).then_some(count)
    })
}

fn skip<'a, 'w>(mut words: &'a [&'w str], phrases: &str) -> &'a [&'w str] {
    while let Some(count) = starts(words, phrases) {
        words = &words[count..];
    }
    words
}

fn is_dash(word: &str) -> bool {
    matches!(word, "-" | "–" | "—" | "--")
}

fn is_capitalised(word: &str) -> bool {
    word.starts_with(char::is_uppercase)
}

/// "Essential Job Functions Count the shelves".
fn without_heading<'a, 'w>(words: &'a [&'w str]) -> &'a [&'w str] {
    let is_in_title = |word: &&&str| is_capitalised(word) || matches!(**word, "and" | "&" | "of");
    let titled = words.iter().take(LABEL_WORDS_MAX).take_while(is_in_title).count();

    let ends_heading = |count: &usize| {
        let (last, rest) = (words[count - 1], &words[*count..]);
        let [next, _, ..] = rest else { return false };
        let is_start = opens_with_verb(&rest.join(" ")) || is_opener(&bare(next));
        let is_apart = last.ends_with(':') || is_capitalised(next) && !last.ends_with(',');

        is_apart && SECTIONS.has(&bare(last))
            || is_apart && is_start && rest.len() > 2 && HEADING_ENDS.has(&bare(last))
    };
    (1..=titled).rfind(ends_heading).map_or(words, |count| &words[count..])
}

/// "Count the shelves Minimum Qualifications".
fn without_next_heading<'a, 'w>(words: &'a [&'w str]) -> &'a [&'w str] {
    let titled = words.iter().rev().take_while(|word| is_capitalised(word)).count();
    let rest = &words[..words.len() - titled];

    let is_heading = words.last().is_some_and(|last| SECTIONS.has(&bare(last)));
    if is_heading && rest.len() > 2 && can_end(rest) { rest } else { words }
}

/// "At least 3 years of [experience in payroll]". An interviewer asks about the work, and reads its
/// length in the CV.
fn without_length<'a, 'w>(words: &'a [&'w str]) -> &'a [&'w str] {
    let is_amount = |word: &&&str| {
        let word = bare(word);
        word.split('-').all(|part| !part.starts_with(char::is_alphabetic) || AMOUNTS.has(part))
    };
    let count = words.iter().take_while(is_amount).count();
    let Some(unit) = starts(&words[count..], "years|year|year's|yrs") else { return words };

    let rest = skip(&words[count + unit..], "or more|minimum|of");
    let names_experience = rest.iter().any(|word| bare(word) == "experience");
    if count > 0 && names_experience && !LINKS.has(&bare(rest[0])) { rest } else { words }
}

/// "Stock: count the shelves weekly", but not "Knowledge of: SAP".
fn without_label<'a, 'w>(words: &'a [&'w str]) -> &'a [&'w str] {
    let mut label = words.iter().take(LABEL_WORDS_MAX + 1);
    let Some(at) = label.position(|word| word.ends_with(':') || is_dash(word)) else {
        return words;
    };

    let rest = &words[at + 1..];
    let is_statement = rest.len() >= LABELLED_WORDS_MIN
        && (opens_with_verb(&rest.join(" "))
            || is_opener(&bare(rest[0]))
            || without_subject(rest).is_some());
    let is_label = is_statement || is_run_in_heading(&words[..=at], rest);
    if is_label && !LINKS.has(&bare(words[at])) { rest } else { words }
}

/// "Market Research: Stay abreast of what rivals charge", but not "Tools: Jira, Git, Slack".
fn is_run_in_heading(label: &[&str], rest: &[&str]) -> bool {
    let in_lower_case = rest.iter().filter(|word| word.starts_with(char::is_lowercase)).count();

    is_titled(&label.join(" "))
        && label.last().is_some_and(|word| word.ends_with(':'))
        && rest.first().is_some_and(|word| is_capitalised(word))
        && in_lower_case >= LABELLED_WORDS_MIN
}

/// "Under supervision, repair the pumps".
fn without_setting<'a, 'w>(words: &'a [&'w str]) -> &'a [&'w str] {
    let comma = words.iter().take(SUBJECT_WORDS_MAX).position(|word| word.ends_with(','));
    let rest = comma.filter(|_| starts(words, SETTINGS).is_some()).map(|at| &words[at + 1..]);
    rest.filter(|rest| opens_with_verb(&rest.join(" "))).unwrap_or(words)
}

/// What a sentence says that the applicant does or has. `None` if it has another subject.
fn without_subject<'a, 'w>(words: &'a [&'w str]) -> Option<&'a [&'w str]> {
    if starts(words, "will|responsible for|accountable for").is_some() {
        return predicate(words);
    }
    let first = bare(words.first()?);
    let is_title = words.iter().take(3).any(|word| is_occupation(&bare(word)))
        && words.iter().take(6).any(|word| matches!(*word, "will" | "is" | "are"));
    if !is_title && (opens_with_verb(&words.join(" ")) || is_opener(&first)) {
        return None;
    }

    (0..words.len().min(SUBJECT_WORDS_MAX)).find_map(|at| {
        let word = bare(words[at].rsplit('/').next()?);
        let (rest, is_named) = (&words[at + 1..], APPLICANT.has(&word) || is_occupation(&word));
        let is_title = words[at].starts_with(char::is_uppercase)
            && starts(rest, "is responsible|will be responsible").is_some();
        let is_sentence = at == 0
            || LINKS.has(&first)
            || is_title
            || first == "we"
            || APPLICANT.has(&word)
            || starts(rest, "will|is|are").is_some();
        match &*word {
            "you'll" | "you'd" => predicate(rest),
            _ if words[at].ends_with(',') || !is_sentence || !(is_named || is_title) => None,
            _ if word == "you" || starts(rest, BEFORE_DUTY).is_some() => predicate(rest),
            // "The clerk files the claims", but not "the employee training plan".
            _ => predicate(rest)
                .filter(|own| own.len() < rest.len() || own[0].ends_with('s') && at > 0),
        }
    })
}

/// The duty or requirement in the words after the applicant.
fn predicate<'a, 'w>(words: &'a [&'w str]) -> Option<&'a [&'w str]> {
    let duty = skip(words, BEFORE_DUTY);
    let is_bringing = starts(duty, BEFORE_REQUIREMENT).is_some();
    if opens_with_verb(&duty.join(" ")) && !is_bringing {
        return Some(duty);
    }
    if Words::of(&words[..words.len() - duty.len()].join(" ")).has("responsible for") {
        return Some(duty).filter(|duty| !duty.is_empty());
    }

    let verb = skip(words, MODALS);
    let object = &verb[starts(verb, BEFORE_REQUIREMENT)?..];
    let asks = Words::of(&object.join(" "))
        .has("experience|knowledge|skills|ability|degree|background|understanding|licen*|certifi*");
    if asks {
        return Some(object);
    }

    // "You [have led a team]".
    object.first().is_some_and(|word| is_work_done(&bare(word))).then_some(verb)
}

fn is_closed(words: &[&str]) -> bool {
    let count = |sign: char| words.iter().map(|word| word.matches(sign).count()).sum::<usize>();
    count('(') == count(')')
}

fn bytes(words: &[&str]) -> usize {
    words.iter().map(|word| word.len() + 1).sum::<usize>().saturating_sub(1)
}

/// A long clause up to the last good place that makes it short, or else the first that fits.
fn shortened<'a, 'w>(words: &'a [&'w str]) -> &'a [&'w str] {
    if bytes(words) <= SHORT_BYTES {
        return words;
    }

    let fitting =
        (KEPT_WORDS_MIN..words.len()).take_while(|at| bytes(&words[..*at]) <= NEED_BYTES_MAX);
    let places: Vec<usize> =
        fitting.filter(|at| can_end(&words[..*at]) && !ends_in_verb(&words[..*at])).collect();
    for (rank, phrases) in ENDS.iter().enumerate() {
        let is_last_resort = rank == ENDS.len() - 1;
        if is_last_resort && bytes(words) <= NEED_BYTES_MAX {
            break;
        }
        let is_end = |at: &&usize| {
            let is_other = match rank {
                0 => begins_aside(words, **at),
                _ => begins_next_task(words, **at),
            };
            (is_other || starts(&words[**at..], phrases).is_some())
                && (rank == 0 || bytes(&words[..**at]) >= KEPT_BYTES_MIN)
        };
        let ends = || places.iter().filter(is_end);
        let short = ends().rfind(|at| bytes(&words[..**at]) <= SHORT_BYTES);
        if let Some(at) = short.or_else(|| ends().next()) {
            return &words[..*at];
        }
    }

    // A sentence that lists many duties keeps its first ones.
    let is_too_long = bytes(words) > NEED_BYTES_MAX;
    let comma = places.iter().rfind(|at| is_too_long && words[**at - 1].ends_with(','));
    comma.map_or(words, |at| &words[..*at])
}

/// Whether a clause is complete with its last word.
fn can_end(words: &[&str]) -> bool {
    const NEED_MORE: WordList = WordList::of(
        "able ability are closely how if collaboratively directly ensure ensures ensuring is \
         necessary needed order related required responsible sure",
    );
    let last = words.last().map(|word| bare(word)).unwrap_or_default();
    is_closed(words) && !last.is_empty() && !LINKS.has(&last) && !NEED_MORE.has(&last)
}

/// Whether the last word is a verb whose object was cut off: "…, assisting".
fn ends_in_verb(words: &[&str]) -> bool {
    let [.., before, last] = words else { return false };
    let is_led = before.ends_with(',') || matches!(*before, "and" | "to" | "be" | "or" | "as");
    last.ends_with("ed") || is_led && is_verb(&bare(last)) && !last.ends_with([',', 's'])
}

/// Whether a second task begins at `at`: "greet the guests, and take their orders".
fn begins_next_task(words: &[&str], at: usize) -> bool {
    let is_listed = words[at - 1].ends_with(',');
    let rest = if words[at] == "and" { &words[at + 1..] } else { &words[at..] };
    let ending = |word: &str| ["ing", "s"].into_iter().find(|it| bare(word).ends_with(it));
    let [verb, object, _, ..] = rest else { return false };

    is_listed
        && is_verb(&bare(words[0]))
        && is_verb(verb)
        && ending(verb) == ending(words[0])
        && !matches!(*object, "and" | "or")
        && !words[at - 2].ends_with(',')
}

/// Whether a dash, a last bracket or a phrase such as ", keeping it tidy" begins at `at`.
fn begins_aside(words: &[&str], at: usize) -> bool {
    let word = bare(words[at]);
    let is_participle = |word: &str| word.ends_with("ing") && is_verb(word);
    let has_participle = words[..at].iter().any(|word| bare(word).ends_with("ing"));
    let is_last_bracket = words[at].starts_with('(')
        && words[at..].iter().position(|word| word.contains(')')) == Some(words.len() - at - 1);

    is_dash(words[at])
        || is_last_bracket
        || words[at - 1].ends_with(':')
        || words[at - 1].ends_with(',') && is_participle(&word) && !has_participle
}

fn without_tail<'a, 'w>(words: &'a [&'w str]) -> &'a [&'w str] {
    let strip = |words: &'a [&'w str], phrases: &str| {
        let is_tail = |at: &usize| starts(&words[*at..], phrases) == Some(words.len() - at);
        let at = (words.len().saturating_sub(3).max(1)..words.len()).find(is_tail)?;
        Some(&words[..at]).filter(|rest| is_closed(rest))
    };

    let mut rest = words;
    while let Some(shorter) = strip(rest, TAILS) {
        rest = shorter;
        while let Some(shorter) = strip(rest, BEFORE_TAIL) {
            rest = shorter;
        }
    }
    if can_end(rest) { rest } else { words }
}
