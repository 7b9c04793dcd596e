//! Compares phone numbers by their last digits, so that the country code may be left out.
//!
//! Numbers are stored as typed. Only the web app has each country's dialling rules, because the
//! Rust ports of libphonenumber would add over a dozen crates to the build.

use crate::search::fold;

/// Fewer digits are an extension or a time of day.
const DIGITS_MIN: usize = 6;

/// The longest international number with the longest usual prefix.
const DIGITS_MAX: usize = 17;

/// The longest country code.
const CODE_DIGITS_MAX: usize = 3;

/// One number in a text.
struct Written {
    /// Without leading zeros, which spreadsheets drop.
    digits: String,
    has_code: bool,
}

/// A search text, if it is only a phone number.
pub fn in_query(text: &str) -> Option<String> {
    (!text.contains(char::is_alphabetic) && !numbers(text).is_empty()).then(|| text.to_owned())
}

/// Whether two texts have a number in common.
pub fn is_same(one: &str, other: &str) -> bool {
    let others = numbers(other);
    let is_shared = |one: &Written| others.iter().any(|it| one.extends(it) || it.extends(one));
    numbers(one).iter().any(is_shared)
}

/// The digits at the end of each number in a text. Numbers that are the same have the same ones.
/// The search index stores them.
pub(crate) fn endings(text: &str) -> Vec<String> {
    let long = numbers(text).into_iter().filter(|number| number.digits.len() >= DIGITS_MIN);
    let shared = DIGITS_MIN - CODE_DIGITS_MAX;
    long.map(|number| number.digits[number.digits.len() - shared..].to_owned()).collect()
}

impl Written {
    /// Whether it is the other number, with at most a country code and a national zero more.
    fn extends(&self, other: &Written) -> bool {
        if other.digits.len() < DIGITS_MIN {
            return false;
        }
        if other.has_code {
            let with_zero = |at| [&other.digits[..at], "0", &other.digits[at..]].concat();
            return self.digits == other.digits
                || (1..=CODE_DIGITS_MAX).any(|at| self.digits == with_zero(at));
        }

        let code = self.digits.strip_suffix(&other.digits);
        code.is_some_and(|code| code.strip_suffix('0').unwrap_or(code).len() <= CODE_DIGITS_MAX)
    }
}

/// The numbers in a text. A slash divides either one number or two.
fn numbers(text: &str) -> Vec<Written> {
    let written = |run: &str| {
        let digits: String = run.chars().filter_map(digit).collect();
        let is_number = (DIGITS_MIN..=DIGITS_MAX).contains(&digits.len());
        let has_code = run.starts_with('+') || digits.starts_with("00");
        is_number.then(|| Written { digits: digits.trim_start_matches('0').to_owned(), has_code })
    };

    let text = fold(text).replace('+', ",+");
    let mut found = Vec::new();
    for run in text.split(|c: char| digit(c).is_none() && !" +()./ー".contains(c)) {
        match written(run) {
            Some(number) => found.push(number),
            None => found.extend(run.split('/').filter_map(written)),
        }
    }
    found
}

/// Western, Arabic and Persian digits.
fn digit(c: char) -> Option<char> {
    let is_digit = matches!(c, '0'..='9' | '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}');
    char::from_digit(u32::from(c) % 16, 10).filter(|_| is_digit)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_number_is_the_same_with_and_without_its_country_code() {
        for (one, other, expected) in [
            ("+44 (0)7700 900456", "07700-900456 after 5", true),
            ("0049 30 23125 010", "030/23125010", true),
            ("0044 7700 900456", "+44 07700 900456", true),
            ("447700900456", "07700 900111 / 07700 900456", true),
            ("1 (202) 555-0101 x12", "２０２.５５５.０１０１", true),
            ("+44 7700 900456", "+49 7700 900456", false),
            ("0113 496 0123", "0114 496 0123", false),
            ("0000000000", "0000000000", false),
        ] {
            assert_eq!(is_same(one, other), expected, "{one}");
        }
    }

    proptest! {
        #[test]
        fn other_text_does_not_hide_a_number(text in "[+0-9 (/é٣]{0,30}") {
            let both = format!("{text}, 07700 900456");
            prop_assert!(is_same(&both, "+447700900456"));
        }
    }
}
