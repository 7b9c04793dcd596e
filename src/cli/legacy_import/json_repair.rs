//! Repairs the invalid JSON that the legacy system wrote.
//!
//! Python's `NaN` and `Infinity` become `null`. A lone surrogate, left by cutting a text inside an
//! emoji, becomes U+FFFD.
//!
//! **Invariant:** valid JSON is unchanged.

/// Python's spellings of non-finite numbers.
const NO_NUMBERS: [&[u8]; 3] = [b"NaN", b"Infinity", b"-Infinity"];

/// The length of an escape such as `\u00e9`.
const ESCAPE_BYTES: usize = 6;

/// Applies these repairs and leaves any other errors in place.
pub(super) fn repair(text: &[u8]) -> Vec<u8> {
    let mut repaired = Vec::with_capacity(text.len());
    let (mut rest, mut is_quoted) = (text, false);
    while let Some(first) = rest.first() {
        let (length, instead) = if is_quoted { quoted(rest) } else { bare(rest) };
        // An escaped quote is consumed together with its backslash, so it never gets here.
        is_quoted ^= *first == b'"';
        let (taken, left) = rest.split_at(length.min(rest.len()));
        repaired.extend_from_slice(instead.unwrap_or(taken));
        rest = left;
    }
    repaired
}

/// The length of the next token outside a string, and its replacement, if any.
fn bare(rest: &[u8]) -> (usize, Option<&'static [u8]>) {
    let found = NO_NUMBERS.iter().find(|word| rest.starts_with(word));
    found.map_or((1, None), |word| (word.len(), Some(b"null")))
}

/// The same inside a string.
fn quoted(rest: &[u8]) -> (usize, Option<&'static [u8]>) {
    match (rest[0], unit(rest)) {
        (b'\\', None) => (2, None),
        (b'\\', Some(0xd800..=0xdbff)) => match rest.get(ESCAPE_BYTES..).and_then(unit) {
            Some(0xdc00..=0xdfff) => (2 * ESCAPE_BYTES, None),
            _ => (ESCAPE_BYTES, Some(b"\\ufffd")),
        },
        (b'\\', Some(0xdc00..=0xdfff)) => (ESCAPE_BYTES, Some(b"\\ufffd")),
        (b'\\', Some(_)) => (ESCAPE_BYTES, None),
        _ => (1, None),
    }
}

/// The UTF-16 code unit of a leading `\u` escape.
fn unit(rest: &[u8]) -> Option<u16> {
    let digits = rest.get(..ESCAPE_BYTES)?.strip_prefix(b"\\u")?;
    let digits = digits.iter().all(u8::is_ascii_hexdigit).then_some(digits)?;
    u16::from_str_radix(std::str::from_utf8(digits).ok()?, 16).ok()
}

#[cfg(test)]
mod tests {
    use super::repair;

    #[test]
    fn repair_changes_only_invalid_json() {
        for (text, wanted) in [
            (r#"{"a": NaN, "b": [-Infinity,Infinity]}"#, r#"{"a": null, "b": [null,null]}"#),
            (r#"["NaN", "\"NaN", "\\", NaN]"#, r#"["NaN", "\"NaN", "\\", null]"#),
            (r#""cut \ud83d""#, r#""cut \ufffd""#),
            (r#""\ud83d\ud83d\ude00\ude00""#, r#""\ufffd\ud83d\ude00\ufffd""#),
            (r#""\\ud83d \u00e9 \n é""#, r#""\\ud83d \u00e9 \n é""#),
            (r#""\ud83"#, r#""\ud83"#),
            ("\"\\", "\"\\"),
            ("", ""),
        ] {
            assert_eq!(String::from_utf8(repair(text.as_bytes())).unwrap(), wanted, "{text}");
        }
    }
}
