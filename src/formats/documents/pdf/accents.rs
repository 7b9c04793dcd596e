//! Composes letters with accents that are drawn as glyphs of their own.

/// Whether a character is a standalone accent.
pub(super) fn is_accent(c: char) -> bool {
    ACCENTED.iter().any(|(accent, ..)| *accent == c)
}

/// Accents, the letters that take them, and the composed letters.
const ACCENTED: [(char, &str, &str); 10] = [
    ('\u{a8}', "aeiouyAEIOUı", "äëïöüÿÄËÏÖÜï"),
    ('\u{b4}', "aeiouycnszAEIOUCNSZı", "áéíóúýćńśźÁÉÍÓÚĆŃŚŹí"),
    ('\u{60}', "aeiouAEIOUı", "àèìòùÀÈÌÒÙì"),
    ('\u{2c6}', "aeiouAEIOUı", "âêîôûÂÊÎÔÛî"),
    ('\u{2dc}', "anoANO", "ãñõÃÑÕ"),
    ('\u{2c7}', "cdenrsztCDENRSZT", "čďěňřšžťČĎĚŇŘŠŽŤ"),
    ('\u{2d8}', "agAG", "ăğĂĞ"),
    ('\u{b8}', "cstCST", "çşţÇŞŢ"),
    ('\u{2d9}', "zIZ", "żİŻ"),
    ('\u{2da}', "auAU", "åůÅŮ"),
];

/// Composes a trailing accent with the next letter, and returns the rest too. TeX draws an accent
/// before its letter.
pub(super) fn accented<'a>(text: &str, next: &'a str) -> Option<(char, &'a str)> {
    let accent = text.chars().next_back()?;
    let letter = next.chars().next()?;
    let (_, letters, whole) = ACCENTED.iter().find(|(known, ..)| *known == accent)?;
    let joined = whole.chars().nth(letters.chars().position(|known| known == letter)?)?;
    Some((joined, &next[letter.len_utf8()..]))
}
