//! The name with which an email greets its reader.

use crate::text_validation::in_one_line;

/// Titles that are also written without a full stop.
const TITLES: &str = "capt dame dipl doctor dott dr dra drs eng engr frau herr ing lady lic lord \
    madame miss mlle mme monsieur mr mrs ms mx prof professor rev sgt sheikh shri sir smt sr sra";

/// Words that begin a longer name, and are not used alone.
const PREFIXES: &str = "abd abdel abdul abu al da de del di el la le md mohd st syed van von";

/// Common Chinese, Korean, Vietnamese and Hungarian family names, which often come first.
const FAMILY_NAMES: &str = "chan chen choi hoang hoàng huang kim kovács lee li lim lin liu lê \
    nagy ng nguyen nguyễn park pham phạm szabó tan tran trần tóth wang wong wu xu yang \
    zhang zhao zhou";

/// The first word of a name if that looks like a given name, and otherwise the whole name. A formal
/// greeting does less harm than a wrong one.
pub fn first_name(name: &str) -> String {
    let whole = in_one_line(name);
    match whole.split_once(' ') {
        Some((first, _)) if !whole.contains(',') && is_given_name(first) => first.to_owned(),
        _ => whole,
    }
}

/// Whether this is a Latin letter or a combining accent.
fn is_latin(c: char) -> bool {
    matches!(c, 'A'..='Z' | 'a'..='z' | '\u{c0}'..='\u{36f}' | '\u{1e00}'..='\u{1eff}')
}

/// Capitals mark a family name or initials. Other scripts often put the family name first.
fn is_given_name(word: &str) -> bool {
    let lower = word.to_lowercase();
    let mut excluded = [TITLES, PREFIXES, FAMILY_NAMES].into_iter().flat_map(str::split_whitespace);
    word.starts_with(char::is_uppercase)
        && word.ends_with(|c: char| is_latin(c) && !c.is_uppercase())
        && word.chars().all(|c| is_latin(c) || "-'’".contains(c))
        && !excluded.any(|other| other == lower)
}
