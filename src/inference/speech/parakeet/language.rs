//! The language and alphabet of a text. Parakeet can neither be told a language nor report one.

use whatlang::{Detector, Lang};

/// The model's languages, except Maltese, which the detector lacks.
const DETECTED: [(Lang, &str); 24] = [
    (Lang::Bul, "bg"),
    (Lang::Ces, "cs"),
    (Lang::Dan, "da"),
    (Lang::Deu, "de"),
    (Lang::Ell, "el"),
    (Lang::Eng, "en"),
    (Lang::Spa, "es"),
    (Lang::Est, "et"),
    (Lang::Fin, "fi"),
    (Lang::Fra, "fr"),
    (Lang::Hrv, "hr"),
    (Lang::Hun, "hu"),
    (Lang::Ita, "it"),
    (Lang::Lit, "lt"),
    (Lang::Lav, "lv"),
    (Lang::Nld, "nl"),
    (Lang::Pol, "pl"),
    (Lang::Por, "pt"),
    (Lang::Ron, "ro"),
    (Lang::Rus, "ru"),
    (Lang::Slk, "sk"),
    (Lang::Slv, "sl"),
    (Lang::Swe, "sv"),
    (Lang::Ukr, "uk"),
];

/// The expected language, unless the text is clearly in another.
pub(super) fn of<'a>(text: &str, expected: Option<&'a str>) -> Option<&'a str> {
    let found =
        Detector::with_allowlist(DETECTED.map(|(language, _)| language).into()).detect(text);
    let found = found.filter(|found| expected.is_none() || found.is_reliable()).map(|it| it.lang());
    DETECTED.iter().find(|(known, _)| Some(*known) == found).map(|(_, code)| *code).or(expected)
}

/// Whether a text has letters that a language does not use. All of them use Latin ones for names.
pub(super) fn has_other_alphabet(text: &str, language: &str) -> bool {
    text.chars().any(|letter| match letter {
        '\u{370}'..='\u{3ff}' => language != "el",
        '\u{400}'..='\u{4ff}' => !["bg", "ru", "uk"].contains(&language),
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_clear_text_overrules_the_expected_language() {
        let german = "Ich habe die Abteilung drei Jahre geleitet und die Kosten deutlich gesenkt.";
        assert_eq!([of(german, Some("en")), of(german, None)], [Some("de"); 2]);
        assert_eq!([of("Okay, Kafka.", Some("en")), of("", None)], [Some("en"), None]);
        assert!(has_other_alphabet("Да", "en") && !has_other_alphabet("Да, Kafka", "uk"));
    }
}
