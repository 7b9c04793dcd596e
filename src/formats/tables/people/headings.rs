//! Recognises the column headings of lists of people.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::vocabulary::{
    EMAIL_STEMS, EMAIL_VARIANTS, FAMILIES, FILLERS, GENDER_ENDINGS, HEADINGS, HOUSEHOLDS,
    PHONE_STEMS, RELATIVES, SUBJECTS, THIRD_PARTIES, VARIANTS,
};
use crate::tables::words::fold;

/// What a column contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ColumnField {
    /// The full name, or the part that no other column has.
    Name,
    /// The first name.
    FirstName,
    /// A middle name or a particle such as "van".
    MiddleName,
    /// The last name.
    LastName,
    /// The email address.
    Email,
    /// The phone number.
    Phone,
    /// Where the application came from.
    Source,
    /// The id in another system.
    Id,
    /// Anything else. It is kept under its heading.
    Other,
    /// Not imported.
    Ignore,
}

/// Phrases that name a field within a longer heading, such as a form's question. The first match
/// counts.
const PHRASES: [(ColumnField, &str); 6] = [
    (ColumnField::Email, "email,mail,mailadresse,emailadresse,mailadres,courriel,correo"),
    (ColumnField::Phone, "phone,tel,contact number,whatsapp,whats app"),
    (ColumnField::Name, "full name,first and last,first name and,name and surname,first last"),
    (ColumnField::FirstName, "first name,given name"),
    (ColumnField::LastName, "last name,family name,surname"),
    (
        ColumnField::Name,
        "your name,their name,referral name,referral s name,friend s name,nominee name,\
         candidate name,candidate s name,name of the person,name of the candidate",
    ),
];

/// The longest heading that is looked at. This keeps long cells cheap.
const HEADING_BYTES_MAX: usize = 200;

/// How well a heading matches its field. The best one wins if several columns match.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// "Which email can we use?" It counts only if the values fit.
    Loose,
    /// "Work email"
    Variant,
    /// "Email"
    Plain,
    /// "Candidate email"
    Explicit,
}

/// The field of a heading. One that is about another person, such as "Recruiter email", has none.
pub(super) fn field_of(heading: &str) -> Option<(ColumnField, Rank)> {
    if heading.len() > HEADING_BYTES_MAX || heading.contains('@') && !heading.contains('(') {
        return None;
    }
    exact_field(heading).or_else(|| {
        let field = loose_field(heading).filter(|_| !is_third_party(heading))?;
        Some((field, Rank::Loose))
    })
}

/// Whether a heading is about somebody other than the listed person.
pub(super) fn is_third_party(heading: &str) -> bool {
    let words = owner_words(heading);
    let names_actor = |pair: &[String]| {
        pair[0].ends_with("ed") && pair[0] != "contacted" && pair[1] == "by"
            || pair == ["reports", "to"]
            || pair == ["referred", "you"]
    };
    words.iter().any(|word| THIRD_PARTIES.has(word))
        || words.windows(2).any(names_actor)
        || is_relative(heading)
}

/// Whether a heading is about a relative of the listed person.
pub(super) fn is_relative(heading: &str) -> bool {
    let words = owner_words(heading);
    let is_family = words.iter().any(|word| FAMILIES.has(word)) && mentions_email(heading);
    // Schools number a pupil's guardians: "Contact 1 Email".
    let is_numbered = |three: &[String]| three[0] == "contact" && three[1].parse::<u8>().is_ok();

    is_family || words.iter().any(|word| RELATIVES.has(word)) || words.windows(3).any(is_numbered)
}

/// Whether a heading names an address that may be the family's, as "Home email" does.
pub(super) fn is_household(heading: &str) -> bool {
    owner_words(heading).iter().any(|word| HOUSEHOLDS.has(word))
}

/// Whether a heading has a word for an email address, of any person.
pub(super) fn mentions_email(heading: &str) -> bool {
    heading.len() <= HEADING_BYTES_MAX && loose_field(heading) == Some(ColumnField::Email)
}

/// Whether a heading is a form's question to the listed person, or names that person.
pub(super) fn is_about_subject(heading: &str) -> bool {
    let pronouns = ["you", "your", "ihre", "deine", "votre", "ton", "tu", "su"];
    let is_subject = |word: &String| SUBJECTS.has(word) || pronouns.contains(&word.as_str());
    heading.contains('?') || owner_words(heading).iter().any(is_subject)
}

/// The words of a heading that can say whose column it is.
fn owner_words(heading: &str) -> Vec<String> {
    let heading = &heading[..heading.floor_char_boundary(HEADING_BYTES_MAX)];
    // A remark, as in "Email (for our recruiter to reach you)", says nothing about the owner.
    let is_remark = |words: Vec<String>| words.len() > 3 && !RELATIVES.has(&words[0]);
    let remark = heading.split_once('(').filter(|(_, remark)| is_remark(words(remark)));
    words(remark.map_or(heading, |(start, _)| start))
}

/// Whether a heading says who edited a record, which may be the listed person.
pub(super) fn is_editor(heading: &str) -> bool {
    let editors = ["created", "creator", "modified", "updated", "submitted", "submitter"];
    words(heading).iter().any(|word| editors.contains(&word.as_str()))
}

/// Whether a heading only says whose column it is.
pub(super) fn is_role(heading: &str) -> bool {
    SUBJECTS.has(&words(heading).concat()) || is_third_party(heading)
}

/// Whether a heading only qualifies the one above it, as "Work" does below "Email".
pub(super) fn is_qualifier(heading: &str) -> bool {
    let heading = fold(heading);
    VARIANTS.has(&heading) || ["response", "open-ended response"].contains(&heading.as_str())
}

/// Whether a heading names one of a person's own addresses, as "Home email" and "Email 2" do.
pub(super) fn is_own_variant(heading: &str) -> bool {
    let is_variant = |word: &String| VARIANTS.has(word) || word.parse::<u8>().is_ok();
    words(heading).iter().any(|word| word != "contact" && is_variant(word))
}

/// The field that a part of a heading names: "Q2: Name", "Name (as in your passport)".
fn loose_field(heading: &str) -> Option<ColumnField> {
    let start = heading.split_once(['(', '（', '[', '/', '\n']).map(|(start, _)| start);
    let grouped = heading.rsplit_once(": ").or_else(|| heading.rsplit_once(" - "));
    let part = grouped.map(|(group, own)| if is_qualifier(own) { group } else { own });
    let named = start.into_iter().chain(part).find_map(exact_field).map(|(field, _)| field);
    named.filter(|field| *field <= ColumnField::Phone).or_else(|| {
        let text = format!(" {} ", words(heading).join(" "));
        let has = |phrases: &str| phrases.split(',').any(|one| text.contains(&format!(" {one} ")));
        let phrase = PHRASES.iter().find(|(_, phrases)| has(phrases)).map(|(field, _)| *field);
        phrase
            .or_else(|| EMAIL_STEMS.occurs_in(&text.replace(' ', "")).then_some(ColumnField::Email))
            .or_else(|| PHONE_STEMS.occurs_in(&text).then_some(ColumnField::Phone))
    })
}

/// The field of a heading that has no unknown words.
fn exact_field(heading: &str) -> Option<(ColumnField, Rank)> {
    let mut words = words(heading);
    if let Some(field) = lookup(&words) {
        return Some((field, Rank::Plain));
    }
    words.retain(|word| !FILLERS.has(word));
    let count = words.len();
    words.retain(|word| !SUBJECTS.has(word));
    let rank = if words.len() < count { Rank::Explicit } else { Rank::Plain };
    if words.is_empty() && count > 0 {
        return Some((ColumnField::Name, Rank::Variant));
    }
    if let Some(field) = lookup(&words) {
        return Some((field, rank));
    }
    words.retain(|word| !VARIANTS.has(word) && !word.starts_with(|c: char| c.is_ascii_digit()));
    if let Some(field) = lookup(&words) {
        return Some((field, Rank::Variant));
    }

    words.retain(|word| !EMAIL_VARIANTS.has(word));
    (lookup(&words) == Some(ColumnField::Email)).then_some((ColumnField::Email, Rank::Variant))
}

fn lookup(words: &[String]) -> Option<ColumnField> {
    field_named(&words.concat())
}

fn field_named(word: &str) -> Option<ColumnField> {
    HEADINGS.iter().find(|(_, headings)| headings.has(word)).map(|(field, _)| *field)
}

fn is_person(word: &str) -> bool {
    SUBJECTS.has(word) || THIRD_PARTIES.has(word) || RELATIVES.has(word)
}

/// The two parts of a compound such as “Bewerbername” or “担当者メール”.
fn compound(word: &str) -> Option<(&str, &str)> {
    if word.len() > HEADING_BYTES_MAX || field_named(word).is_some() {
        return None;
    }
    word.char_indices().map(|(at, _)| word.split_at(at)).find(|(start, end)| {
        let is_filler = !start.is_ascii() && FILLERS.has(start);
        (is_person(start) || VARIANTS.has(start) || is_filler) && field_named(end).is_some()
    })
}

/// The folded words. Splits at punctuation, before a number, and within camel case and compounds.
fn words(heading: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut before = ' ';
    for c in heading.chars() {
        if before.is_lowercase() && c.is_uppercase() || before.is_alphabetic() && c.is_numeric() {
            spaced.push(' ');
        }
        spaced.push(c);
        before = c;
    }
    let mut words: Vec<String> = Vec::new();
    let folded = fold(&spaced).replace("e-mail", "email").replace("e-post", "epost");
    for word in folded.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()) {
        if let Some((start, end)) = compound(word) {
            // After a role, 名 is the whole name and not the first name.
            words.extend([start, if end == "名" { "name" } else { end }].map(str::to_owned));
        } else if !(GENDER_ENDINGS.has(word) && words.last().is_some_and(|last| is_person(last))) {
            words.push(word.to_owned());
        }
    }
    words
}
