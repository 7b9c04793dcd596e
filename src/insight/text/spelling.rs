//! Rules about the characters of a single word.

/// Whether a character continues the current word or number.
pub(super) fn belongs(c: char, from_here: &str, in_number: bool) -> bool {
    if c.is_alphanumeric() || ('\u{300}'..='\u{36f}').contains(&c) {
        return true;
    }
    let next = from_here[c.len_utf8()..].chars().next();
    match c {
        '\'' | '’' => !in_number && next.is_some_and(char::is_alphabetic),
        '.' | ',' => in_number && next.is_some_and(|n| n.is_ascii_digit()),
        _ => false,
    }
}

/// Appends a word in lower case with a straight apostrophe.
pub(super) fn fold_into(word: &str, folded: &mut String) {
    for c in word.chars() {
        match c {
            '’' => folded.push('\''),
            'A'..='Z' => folded.push(c.to_ascii_lowercase()),
            _ if c.is_ascii() => folded.push(c),
            _ => folded.extend(c.to_lowercase()),
        }
    }
}

/// Whether a word is a filler of any length, which no list could cover: "uhhhm", "errrm".
pub(super) fn is_drawn_out_sound(folded: &str) -> bool {
    const SOUNDS: [&str; 8] = ["um", "uh", "uhm", "er", "erm", "ah", "hm", "m"];
    let mut once = String::new();
    for c in folded.chars().take(24) {
        if !"uhmera".contains(c) {
            return false;
        }
        if !once.ends_with(c) {
            once.push(c);
        }
    }
    folded.len() > 1 && SOUNDS.contains(&once.as_str())
}

pub(super) fn is_abbreviation(folded: &str) -> bool {
    const SHORT: [&str; 16] = [
        "dr", "mr", "mrs", "ms", "prof", "vs", "st", "jr", "sr", "approx", "e", "g", "eg", "ie",
        "dept", "u",
    ];
    SHORT.contains(&folded)
}
