//! Tells what a cell looks like, and whether two cells are about the same person.

use super::addresses::has_address;
use crate::tables::words::fold;

/// What forms and exports write in place of a missing value.
const PLACEHOLDERS: &str = "anonymous anonym anonyme anónimo anônimo anonimo anoniem anonimowy \
    匿名 n/a none null unknown tbd - – — --";

/// The characters of a name that are compared. It keeps long cells cheap.
const COMPARED_CHARS_MAX: usize = 100;

pub(super) fn is_blank(cell: &str) -> bool {
    cell.is_empty() || PLACEHOLDERS.split(' ').any(|word| word.eq_ignore_ascii_case(cell))
}

/// Whether a cell looks like a phone number. Plain digits need more than the usual id has.
pub(super) fn is_phone(cell: &str) -> bool {
    let cell = fold(cell.trim_start_matches('\'')).replace(['‐', '–', '−', 'ー'], "-");
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    let groups: Vec<usize> = cell.split(['-', '.', '/']).map(str::len).collect();
    let is_date = matches!(groups[..], [4, 1..=2, 1..=2] | [1..=2, 1..=2, 2 | 4]);
    let least = if digits == cell.len() { 9 } else { 7 };
    let is_allowed = |c: char| c.is_ascii_digit() || " +-()./".contains(c);
    (least..=15).contains(&digits) && cell.chars().all(is_allowed) && !is_date
}

/// Whether a number has a country or area code, which tells it from an id or an amount.
pub(super) fn has_dialling_code(cell: &str) -> bool {
    let cell = fold(cell.trim_start_matches('\''));
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    // US social security numbers and postcodes have nine digits, and may start with 0.
    let least = if cell.starts_with('0') && cell.contains('-') { 10 } else { 9 };
    is_phone(&cell) && cell.starts_with(['+', '0', '(']) && (least..cell.len()).contains(&digits)
}

/// Whether a text is Chinese, Japanese or Korean, where a full name needs no space.
pub(super) fn is_east_asian(text: &str) -> bool {
    text.chars().all(|c| c >= '\u{3000}' || c == ' ')
}

pub(super) fn is_name(cell: &str) -> bool {
    let letters = cell.chars().filter(|c| c.is_alphabetic()).count();
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    letters > digits && !cell.contains("://") && !cell.starts_with("www.") && !has_address(cell)
}

/// Whether a cell is a few words, of which the first and the last are capitalised.
pub(super) fn is_full_name(cell: &str) -> bool {
    let words: Vec<&str> = cell.split_whitespace().take(6).collect();
    let [first, .., last] = words[..] else { return false };
    let is_capitalised = [first, last].iter().all(|word| !word.starts_with(char::is_lowercase));
    words.len() < 6 && is_capitalised && is_name(cell) && !cell.contains(char::is_numeric)
}

/// Whether the part of an address before the @ has a word of a name in it.
pub(super) fn resembles(address: &str, name: &str) -> bool {
    let Some((local, _)) = address.split_once(['@', '＠']) else { return false };
    let parts = words(local);
    let is_in = |word: &String, part: &String| match word.len() {
        0..2 => false,
        2..4 => part == word,
        _ => part.contains(word),
    };
    words(name).iter().any(|word| parts.iter().any(|part| is_in(word, part)))
}

/// Whether the part of an address before the @ is a full name, or its first word.
pub(super) fn spells(address: &str, name: &str) -> bool {
    let local = words(address.split('@').next().unwrap_or_default()).concat();
    let words = words(name);
    is_full_name(name) && (words.first() == Some(&local) || words.concat() == local)
}

/// Whether an address starts with two initials of a name, as `aq12@` does for Ada Quill.
pub(super) fn has_initials(address: &str, name: &str) -> bool {
    let initials: Vec<char> = words(name).iter().filter_map(|word| word.chars().next()).collect();
    let letters = address.chars().take(2).map(|letter| letter.to_ascii_lowercase());
    letters.filter(|letter| initials.contains(letter)).count() == 2
}

/// The words of a name that another name lacks, such as a first name within a family.
pub(super) fn distinct_part(name: &str, other: &str) -> String {
    let shared = words(other);
    let mut own = words(name);
    own.retain(|word| !shared.contains(word));
    own.join(" ")
}

/// Whether two names have no word in common.
pub(super) fn are_unrelated(one: &str, other: &str) -> bool {
    let others = words(other);
    !words(one).iter().any(|word| others.contains(word))
}

/// The words of a text in lower case, without accents.
fn words(text: &str) -> Vec<String> {
    let plain = fold(&text.chars().take(COMPARED_CHARS_MAX).collect::<String>());
    let words = plain.split(|c: char| !c.is_alphabetic());
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}
