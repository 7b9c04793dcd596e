//! Rules for employment claims that are explicit enough to need no classifier.

use std::ops::Range;

use super::super::cv::parser::{EmployerMention, TenureClaim};
use super::super::text::lexicon::WordList;
use super::super::text::{Document, Punctuation};

/// Whether the name and the time belong to the same event.
pub(super) fn is_one_event(document: &Document, mention: &EmployerMention) -> bool {
    const NEXT: WordList =
        WordList::of("after and because before but since so then until when where which while who");
    let between = if mention.name.end < mention.time.start {
        // A "since" directly before the time is part of it.
        mention.name.end..mention.time.start - 1
    } else {
        mention.time.end..mention.name.start
    };
    let ends = |at: usize| document.tokens[at].after >= Punctuation::Comma;
    let mut gap = between.start.saturating_sub(1)..between.end;
    !gap.any(ends) && !between.clone().any(|at| NEXT.has(document.fold_at(at)))
}

/// The vocabulary of a bare claim about dates: "I was only at X for".
pub(super) const PLAIN: WordList = WordList::of(
    "i i've i'd i'm have had was been worked stayed spent joined started began came moved left \
     quit stopped work am at with for in since from until till to only just about around almost \
     nearly over more than the back by of end beginning start early late spring summer autumn \
     winter all whole a and so that",
);

/// Verbs for joining and for leaving.
const JOIN_VERBS: WordList = WordList::of("joined started began came moved");
const LEAVE_VERBS: WordList = WordList::of("left quit stopped");

/// Maximum words between a subject and its claim.
const SUBJECT_DISTANCE_MAX: usize = 8;

/// Classifies a mention if its wording is explicit.
pub(super) fn plain(document: &Document, mention: &EmployerMention) -> Option<TenureClaim> {
    let EmployerMention { name, time, length } = mention;
    let (first, last) = (name.start.min(time.start), name.end.max(time.end));
    let is_i = |at: &usize| matches!(document.fold_at(*at), "i" | "i've" | "i'd" | "i'm");
    let subject = (first..last).find(is_i);
    let start = match subject {
        Some(_) => first,
        None => (first.saturating_sub(SUBJECT_DISTANCE_MAX)..first).rev().find(is_i)?,
    };
    let own = |at: &usize| !name.contains(at) && !time.contains(at);
    let words = || (start..last).filter(own);
    let ends = (start..last - 1).any(|at| document.tokens[at].after >= Punctuation::Break);
    if ends || !words().all(|at| PLAIN.has(document.fold_at(at))) {
        return None;
    }
    // "I was at X in 2015 for a workshop"
    let more = document.tokens[last - 1].after < Punctuation::Comma;
    if more
        && matches!(document.fold_at(last), "for" | "on" | "to" | "with" | "when" | "ago" | "as")
    {
        return None;
    }
    // "I worked with X in 2022", "I almost left X"
    let turned = |at: usize| {
        let (word, next) = (document.fold_at(at), document.fold_at(at + 1));
        (word, next) == ("worked", "with")
            || matches!(word, "almost" | "nearly")
                && (JOIN_VERBS.has(next) || LEAVE_VERBS.has(next))
    };
    if words().any(turned) {
        return Some(TenureClaim::Not);
    }
    let has = |list: &WordList| words().any(|at| list.has(document.fold_at(at)));
    Some(match () {
        () if *length && (has(&JOIN_VERBS) || has(&LEAVE_VERBS)) => return None,
        () if *length => TenureClaim::Stayed,
        () if has(&JOIN_VERBS) => TenureClaim::Began,
        () if has(&LEAVE_VERBS) => TenureClaim::Left,
        () => TenureClaim::There,
    })
}

/// Whether a sentence is about a return or an internship, which a CV may omit.
pub(super) fn is_aside(document: &Document, mut sentence: Range<usize>) -> bool {
    const ASIDE: WordList = WordList::of("again returned rejoined intern internship trainee");
    sentence.any(|at| {
        let back = document.fold_at(at) == "back" && document.fold_at(at + 1) == "to";
        back || ASIDE.has(document.fold_at(at))
    })
}

/// Whether the sentence is about the speaker's own employment, rather than another person or a
/// task: "I worked with Java at X for a year".
pub(super) fn own(document: &Document, mention: &EmployerMention) -> bool {
    let sentence = document.sentence_at(mention.name.start);
    let is_i = |at: usize| matches!(document.fold_at(at), "i" | "i've" | "i'd" | "i'm" | "me");
    let task = |at: usize| {
        let with = matches!(document.fold_at(at + 1), "with" | "on" | "as");
        document.fold_at(at) == "worked" && with || document.fold_at(at) == "finished"
    };
    sentence.clone().any(is_i) && !sentence.clone().any(task)
}

/// Whether the speaker says that they are still there ("I'm still at X") or have left ("since I
/// left X").
pub(super) fn now(document: &Document, name: &Range<usize>) -> Option<bool> {
    let before = |far: usize| name.start.checked_sub(far).map_or("", |at| document.fold_at(at));
    let near = (name.start.saturating_sub(SUBJECT_DISTANCE_MAX)..name.start).rev();
    let near = near.take_while(|at| document.tokens[*at].after < Punctuation::Comma);
    let near: Vec<&str> = near.map(|at| document.fold_at(at)).collect();
    let has = |word: &str| near.contains(&word);
    let am = has("i'm") || has("i") && (has("am") || has("work"));
    let still = has("still") || has("currently") || has("moment");
    if matches!(before(1), "at" | "with" | "for") && am && still {
        return Some(true);
    }
    let word_after = |far: usize| document.fold_at(name.end - 1 + far);
    if matches!(
        (word_after(1), word_after(2), word_after(3)),
        ("let", "me", "go") | ("made", "me", "redundant")
    ) {
        return Some(false);
    }
    let verb = if matches!(before(1), "at" | "the") { 2 } else { 1 };
    let left = matches!(before(verb), "left" | "quit") || before(verb) == "stopped" && verb == 2;
    (left && before(verb + 1) == "i").then_some(false)
}
