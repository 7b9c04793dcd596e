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

/// What follows a name after a comma without being a given name, written without full stops.
const SUFFIXES: &str = "ba beng bsc bsn ceng cfa cpa dds esq ii iii iv jd jnr jr llb llm lpn ma \
    mba md meng mph msc msn msw pe pharmd phd pmp rn snr sr";

/// A name as it is spoken: "Ahrens, Dennis" becomes "Dennis Ahrens", and "Ada Obi, PhD" loses the
/// degree. Any other use of a comma stays as it is.
pub fn full_name(name: &str) -> String {
    let whole = without_suffixes(name);
    match inverted(&whole) {
        Some((family, given)) => format!("{given} {family}"),
        None => whole,
    }
}

/// The first word of a name if that looks like a given name, and otherwise the whole name. A formal
/// greeting does less harm than a wrong one.
pub fn first_name(name: &str) -> String {
    let whole = full_name(name);
    // "Ada Obi, Nurse" has the same shape as "García López, Ana".
    let is_unsure = whole.contains(',')
        || inverted(&without_suffixes(name)).is_some_and(|(family, _)| !is_one_name(family));

    match whole.split_once(' ') {
        Some((first, _)) if !is_unsure && is_given_name(first) => first.to_owned(),
        _ => whole,
    }
}

/// The family name if it is clear, and otherwise the whole name.
pub(super) fn last_name(name: &str) -> String {
    if let Some((family, _)) = inverted(&without_suffixes(name)) {
        return family.to_owned();
    }

    let whole = full_name(name);
    match whole.split_once(' ') {
        Some((first, rest)) if is_given_name(first) && is_one_name(rest) => rest.to_owned(),
        _ => whole,
    }
}

fn without_suffixes(name: &str) -> String {
    let whole = in_one_line(name);
    let mut rest = whole.as_str();
    while let Some((before, last)) = rest.rsplit_once(',') {
        let last = last.replace(['.', ' '], "").to_lowercase();
        // In "Li, Meng" it is the given name.
        if !before.trim().contains(' ') || !SUFFIXES.split_whitespace().any(|one| one == last) {
            break;
        }
        rest = before.trim_end();
    }
    rest.to_owned()
}

/// The family name and the given names of "Family, Given".
fn inverted(name: &str) -> Option<(&str, &str)> {
    let (family, given) = name.split_once(',')?;
    let is_name = |part: &str| {
        part.starts_with(char::is_alphabetic)
            && part.chars().all(|c| c.is_alphabetic() || is_latin(c) || " .-'’".contains(c))
    };
    let family = family.trim();
    let given = given.trim();

    // Capitals after a complete name are a qualification.
    let is_given = is_one_name(family) || given.contains(char::is_lowercase);
    (is_name(family) && is_name(given) && is_given).then_some((family, given))
}

/// Whether this is one word, apart from particles such as "van der".
fn is_one_name(words: &str) -> bool {
    words.rsplit(' ').skip(1).all(|word| word.starts_with(char::is_lowercase))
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
