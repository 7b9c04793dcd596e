//! Restores the line breaks that an ad lost when it was copied: "Greet guestsAnswer the phone".
//!
//! **Invariant:** only white space changes, and a table loses the ticks at the ends of its rows.

use super::vocabulary::{HEADING_ENDS, LINKS, bare, is_opener, is_verb};
use crate::text::lexicon::WordList;

/// A longer line may be several items with only a space between them.
const ITEM_BYTES_MAX: usize = 240;

/// Words of the shortest item that is split off at a space.
const ITEM_WORDS_MIN: usize = 3;

/// Words of a heading that is split off a sentence.
const HEADING_WORDS_MAX: usize = 4;

/// A shorter verb after a name may be a part of it: "QuickBooks".
const VERB_BYTES_MIN: usize = 6;

/// A shorter word before a capital is a prefix or an abbreviation: "eBay", "Ph.D".
const WORD_BYTES_MIN: usize = 3;

/// Two longer words without a space are no name such as "BuilderTrend".
const NAME_BYTES_MAX: usize = 14;

/// A longer word in capitals is a heading, and no start of a name such as "HTMLElement".
const ACRONYM_BYTES_MAX: usize = 6;

/// Words that begin a sentence or a heading, and no part of a name.
const STARTS: WordList = WordList::of(
    "about as at benefits candidate candidates duration duties education flexible if job location \
     need not our qualifications reliable required requirements responsibilities salary the this \
     we what when who why you your",
);

/// The starts of an item that end no compound, as "Solving" does in "Problem-Solving".
const AFTER_DASH: [&str; 6] =
    ["-Ability", "-Excellent", "-Must", "-Proficien", "-Responsible", "-Strong"];

/// The marks in the columns of a person specification: essential, desirable, how it is assessed.
const TICKS: [&str; 11] = ["X", "x", "✓", "✔", "√", "E", "D", "A", "I", "A/I", "AF/I"];

/// Rows that end in ticks, and so are a table. One "Class A" is none.
const TICKED_ROWS_MIN: usize = 3;

pub(super) fn restore(ad: &str) -> String {
    let ad = without_table(ad);
    let unglued: String = ad.split_inclusive(char::is_whitespace).map(unglue).collect();
    unglued
        .lines()
        .map(|line| split_at_spaces(&split_at_heading(line)))
        .collect::<Vec<_>>()
        .join("\n")
}

/// Puts each wrapped cell of a table with ticks on one line, without them.
fn without_table(ad: &str) -> String {
    let is_ticked = |line: &str| without_ticks(line).len() < line.trim_end().len();
    let rows = ad.lines().filter(|line| is_ticked(line)).count();
    if rows < TICKED_ROWS_MIN || !ad.to_lowercase().contains("essential") {
        return ad.to_owned();
    }

    let (mut text, mut is_open) = (String::new(), false);
    for line in ad.lines() {
        let goes_on = is_open && line.starts_with(char::is_lowercase);
        text.push(if goes_on { ' ' } else { '\n' });
        text.push_str(without_ticks(line));
        is_open = !is_ticked(line) && !line.trim().is_empty();
    }
    text
}

fn without_ticks(line: &str) -> &str {
    let mut rest = line.trim_end();
    while let Some((start, last)) = rest.rsplit_once([' ', '\t'])
        && TICKS.contains(&last)
    {
        rest = start.trim_end();
    }
    rest
}

/// Breaks a run of characters without a space wherever a new line began.
fn unglue(run: &str) -> String {
    if run.contains("://") || run.contains('@') {
        return run.to_owned();
    }

    let (mut text, mut start, mut previous) = (String::new(), 0, ' ');
    for (at, c) in run.char_indices() {
        let may_begin = c.is_uppercase() || c == '-' || c.is_numeric() && !previous.is_numeric();
        let (left, right) = (&run[start..at], &run[at..]);
        if at > 0 && (begins_with_bullet(previous, right) || may_begin && is_seam(left, right)) {
            text.push('\n');
            start = at;
        }
        text.push(c);
        previous = c;
    }
    text
}

fn begins_with_bullet(previous: char, text: &str) -> bool {
    let is_star = text.strip_prefix('*').is_some_and(|rest| rest.starts_with(char::is_uppercase));
    text.starts_with('§') || previous == '.' && text == "o " || is_star && previous != '*'
}

/// Whether one line ended with `left`, and the next began with `right`.
fn is_seam(left: &str, right: &str) -> bool {
    /// No word is longer. The limit keeps the work on one long run linear.
    const WORD_CHARS_MAX: usize = 24;
    let is_letter = |c: &char| c.is_alphabetic() || matches!(c, '\'' | '’');
    let sign = left.chars().next_back().filter(|c| !c.is_alphanumeric());
    let before = left.chars().rev().skip(usize::from(sign.is_some())).take(WORD_CHARS_MAX);
    let before: Vec<char> = before.take_while(is_letter).collect();
    let last: String = before.iter().rev().collect();
    let is_heading = HEADING_ENDS.has(&bare(&last));

    let mut after = right.chars();
    let first = after.next().unwrap_or(' ');
    if first == '-' {
        let is_item = after.next().is_none_or(|c| c.is_uppercase() || c.is_numeric() || c == ' ');
        let is_ended = matches!(sign, Some('.' | ')' | ':')) || is_heading && last.len() > 5;
        let opens_item = AFTER_DASH.iter().any(|word| right.starts_with(word));
        return is_item && (is_ended || opens_item && last.len() > WORD_BYTES_MIN);
    }
    let rest = after.take(WORD_CHARS_MAX).take_while(|c| is_letter(c) && !c.is_uppercase());
    let next = bare(&std::iter::once(first).chain(rest).collect::<String>());
    let is_start =
        is_opener(&next) || STARTS.has(&next) || is_verb(&next) && next.len() >= VERB_BYTES_MIN;
    let ends_word = last.len() >= WORD_BYTES_MIN && last.ends_with(char::is_lowercase);

    match sign {
        Some(':' | '!' | '?') => !last.is_empty() || first.is_uppercase(),
        Some(')') => first.is_uppercase(),
        Some('.') => ends_word || is_start || left.ends_with(")."),
        Some(_) => false,
        // "InDesign" is a name, and "GEDAbility" is none.
        None if is_heading && next.len() > 2 => true,
        None if !ends_word => {
            (is_start || last.len() > ACRONYM_BYTES_MAX)
                && next.len() > 2
                && !last.contains(char::is_lowercase)
        }
        None if last.starts_with(char::is_lowercase) => is_start || last.len() > WORD_BYTES_MIN,
        None => is_heading || is_start || last.len() + next.len() > NAME_BYTES_MAX,
    }
}

/// Breaks a line before a heading at its end: "We bake bread. Role Description".
fn split_at_heading(line: &str) -> String {
    let is_heading = |text: &str| {
        let words: Vec<&str> = text.split_whitespace().collect();
        words.len() <= HEADING_WORDS_MAX
            && words.iter().all(|word| word.starts_with(char::is_uppercase) || LINKS.has(word))
            && words.last().is_some_and(|word| HEADING_ENDS.has(&bare(word)))
    };
    match line.rsplit_once(". ") {
        Some((text, heading)) if is_heading(heading) => format!("{text}.\n{heading}"),
        _ => line.to_owned(),
    }
}

/// Breaks a line at two spaces before a capital, and a long one also before the start of an item.
fn split_at_spaces(line: &str) -> String {
    let is_long = line.len() > ITEM_BYTES_MAX;
    let (mut text, mut previous, mut count, mut is_wide) = (String::new(), "", 0, false);
    for word in line.split(' ') {
        if word.is_empty() {
            is_wide = true;
            text.push(' ');
            continue;
        }

        // "first item- Second item"
        if previous.len() > 1 && previous.ends_with('-') && word.starts_with(char::is_uppercase) {
            text.truncate(text.trim_end().len() - 1);
            text.push_str("\n- ");
            count = 0;
        }

        let is_apart = is_wide && count > 1 && may_end(previous);
        if word.starts_with(char::is_uppercase)
            && (is_apart || is_long && begins_item(previous, word, count))
        {
            text.truncate(text.trim_end().len());
            text.push('\n');
            count = 0;
        }
        text.push_str(word);
        text.push(' ');
        (previous, count, is_wide) = (word, count + 1, false);
    }
    text.trim_end().to_owned()
}

fn may_end(word: &str) -> bool {
    word.ends_with(['.', ':', ')', '!', '?'])
        || word.ends_with(char::is_alphanumeric) && !LINKS.has(&bare(word))
}

/// `count` is the number of words in the item so far.
fn begins_item(previous: &str, word: &str, count: usize) -> bool {
    let (last, next) = (bare(previous), bare(word));
    let is_start = is_opener(&next) || is_verb(&next);
    let is_capitalised = previous.starts_with(char::is_uppercase);

    if previous.ends_with(['.', '!', '?']) && last.len() > 2 {
        return count > 1 && (is_start || matches!(&*next, "what" | "who" | "why" | "about"));
    }
    if is_capitalised && HEADING_ENDS.has(&last) {
        return is_start && !HEADING_ENDS.has(&next);
    }
    let is_sure =
        matches!(&*next, "ability" | "must" | "excellent" | "strong" | "proven" | "familiarity");
    // "notify Service"
    let takes_name =
        is_capitalised || is_verb(&last) && !last.ends_with(['s', 'g']) && !is_opener(&next);
    is_start && count >= ITEM_WORDS_MIN && may_end(previous) && (!takes_name || is_sure)
}
