//! Finds a person's name and address in a text, and distinguishes them from other people's.

use std::ops::Range;

use greenroom_domain::operations::privacy::ERASED_TEXT;
use greenroom_domain::search::fold;

/// The characters that one match may span: more than the longest name or address.
const MATCH_CHARS_MAX: usize = 400;

/// The person who is erased.
pub(super) struct Identity {
    pub(super) name: String,
    /// Their proven address.
    pub(super) email: String,
    /// Whether they are or were a member of staff or a coach.
    pub(super) is_staff: bool,
}

/// What is known about a text besides its words.
#[derive(Default)]
pub(super) struct Context {
    /// The person wrote it.
    pub(super) is_author: bool,
    /// The person is in the interview or group, or is the author or mentioned.
    pub(super) took_part: bool,
    /// Its author mentioned the person with an @.
    pub(super) is_mentioned: bool,
    /// Nothing shows that its author knew the person by this name, so only the address is removed.
    pub(super) is_name_doubtful: bool,
    /// It belongs to a group in which the person chose their name, which may be any phrase.
    pub(super) needs_evidence: bool,
    /// The folded names of the other people whom it can mean.
    pub(super) others: Vec<String>,
}

impl Identity {
    /// Replaces their address and full name. A part of the name, or a name that another person
    /// shares, is replaced only in a mention of them and in their own signature.
    pub(super) fn redact(&self, text: &str, context: &Context) -> String {
        let mut found =
            if context.is_name_doubtful { Vec::new() } else { self.names_in(text, context) };
        found.extend(find(text, &fold(&self.email)));
        found.sort_by_key(|range| range.start);

        let mut redacted = String::new();
        let mut copied = 0;
        for range in found {
            if range.start >= copied {
                redacted += &text[copied..range.start];
                redacted += ERASED_TEXT;
            }
            copied = copied.max(range.end);
        }
        redacted + &text[copied..]
    }

    fn names_in(&self, text: &str, context: &Context) -> Vec<Range<usize>> {
        let full_name = fold(&self.name);
        let mut found = Vec::new();

        for term in self.name.split_whitespace().map(fold).chain([full_name.clone()]) {
            let words = format!(" {term} ");
            let sharing = context.others.iter().filter(|it| format!(" {it} ").contains(&words));
            let sharing: Vec<_> = sharing.collect();
            let longer = sharing.iter().filter(|other| other.len() > term.len());
            let taken: Vec<_> = longer.flat_map(|other| find(text, other)).collect();
            let has_namesake = sharing.iter().any(|it| **it == term || !term.contains(' '));

            found.extend(find(text, &term).into_iter().filter(|range| {
                let is_meant = (context.is_mentioned && text[..range.start].ends_with('@'))
                    || (context.is_author && is_signature(text, range, has_namesake))
                    || (term == full_name
                        && !has_namesake
                        && (!context.needs_evidence || self.is_identified(text, range))
                        && self.is_distinctive(&text[range.clone()], context));
                is_meant && !taken.iter().any(|other| other.contains(&range.start))
            }));
        }
        found
    }

    /// Whether more than equal words ties a match to the person: capitals within a sentence, an @
    /// before it, their address after it, or a proven address that has every word of the name.
    fn is_identified(&self, text: &str, name: &Range<usize>) -> bool {
        let email = fold(&self.email);
        let mailbox = email.split('@').next().unwrap_or_default();
        let rest = text[name.end..].trim_start_matches([' ', ',', ':', '(', '<']);

        is_proper_noun(text, name)
            || text[..name.start].ends_with('@')
            || fold(rest).starts_with(&email)
            || fold(&self.name).split([' ', '-']).all(|word| mailbox.contains(word))
    }

    /// Whether their whole name, written like this, is unlikely to be ordinary words.
    fn is_distinctive(&self, written: &str, context: &Context) -> bool {
        match written.rsplit_once(char::is_whitespace) {
            // A member can join a group as "well done".
            Some((_, last)) => self.is_staff || !last.starts_with(char::is_lowercase),
            None => {
                // Scripts without capitals often write a full name without a space.
                let is_caseless =
                    |c: char| c.is_alphabetic() && !c.is_lowercase() && !c.is_uppercase();
                written.chars().all(is_caseless) || (context.is_author && written == self.name)
            }
        }
    }
}

/// Whether words are capitalised as part of a longer sentence, unlike "Well Done!" or a heading.
fn is_proper_noun(text: &str, name: &Range<usize>) -> bool {
    let before = text[..name.start].rsplit(['.', '!', '?', '\n']).next().unwrap_or_default();
    let after = text[name.end..].trim_start_matches([' ', '\'', '’']);
    let is_in_sentence = before.contains(char::is_alphabetic)
        || after.starts_with(|c: char| c.is_alphabetic() && !c.is_uppercase());

    is_in_sentence && !text[name.start..].starts_with(char::is_lowercase)
}

/// Whether a name closes a text. If another person shares it, "Well done, Sam" may address them.
fn is_signature(text: &str, name: &Range<usize>, has_namesake: bool) -> bool {
    let before = text[..name.start].trim_end_matches(' ');
    let is_set_off = before.ends_with(['\n', '-', '–', '—', '~', '/', '.', '!', '?']);
    // An initial may follow.
    let is_last = text[name.end..].chars().filter(|c| c.is_alphanumeric()).nth(1).is_none();
    let is_capitalised = !text[name.start..].starts_with(char::is_lowercase);

    is_last && (is_set_off || (!has_namesake && is_capitalised && before.ends_with(',')))
}

/// Where a folded name or address appears, other than as a part of a longer one.
fn find(text: &str, term: &str) -> Vec<Range<usize>> {
    let joiners = if term.contains('@') { "-_.+" } else { "-_@" };
    let end_of_match = |from: usize| {
        let ends = text[from..].char_indices().map(|(at, c)| from + at + c.len_utf8());
        ends.take(MATCH_CHARS_MAX)
            .map(|to| (to, fold(&text[from..to])))
            .take_while(|(_, folded)| !folded.is_empty() && term.starts_with(folded.as_str()))
            .find_map(|(to, folded)| (folded == term).then_some(to))
    };

    text.char_indices()
        .filter(|(from, _)| !continues(text[..*from].chars().rev(), joiners))
        .filter_map(|(from, _)| Some(from..end_of_match(from)?))
        .filter(|range| !continues(text[range.end..].chars(), joiners))
        .collect()
}

/// Whether these neighbouring characters belong to the same word.
fn continues(mut neighbours: impl Iterator<Item = char>, joiners: &str) -> bool {
    match neighbours.next() {
        Some(c) if joiners.contains(c) => neighbours.next().is_some_and(char::is_alphanumeric),
        next => next.is_some_and(char::is_alphanumeric),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts that exactly the parts in angle brackets are replaced.
    fn check(context: &Context, marked: &str) {
        let name = "May Lée".to_owned();
        let person = Identity { name, email: "may@example.org".to_owned(), is_staff: true };
        let kept: Vec<_> = marked.split(['<', '>']).step_by(2).collect();
        assert_eq!(person.redact(&marked.replace(['<', '>'], ""), context), kept.join(ERASED_TEXT));
    }

    #[test]
    fn a_full_name_or_address_goes_in_any_spelling_but_not_out_of_a_longer_one() {
        let context = Context { others: vec![fold("Anna May Lee")], ..Context::default() };
        check(&context, "Ask <MAY LEE> (<May@example.org>). It is '<May  Lée>'s' turn.");
        check(&context, "Anna May Lee, May Lee-Roe, May Leeds, @May. May");
        check(&context, "jo.may@example.org, may@example.org.uk, <may@example.org>.");
    }

    #[test]
    fn a_part_of_the_name_goes_only_from_a_mention_or_a_signature() {
        let others = vec![fold("May Roe")];
        let mentioned = Context { is_mentioned: true, others, ..Context::default() };
        check(&mentioned, "@<lee> @<May Lée> @<may@example.org> and @May Roe in May");

        let author = Context { is_author: true, ..Context::default() };
        check(&author, "May is too late. Regards, <May>");
        check(&author, "Try again in May.");
    }

    #[test]
    fn a_namesake_keeps_their_name() {
        let others = vec![fold("May Lee")];
        let author = Context { is_author: true, others, ..Context::default() };
        check(&author, "Dear May Lee, thank you.\n<May Lée>");
        check(&author, "Well done, May!");
    }
}
